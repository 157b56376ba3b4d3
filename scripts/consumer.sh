#!/usr/bin/env bash
# Builds and starts the applications in verification/consumer, outside of the project, with what
# 'mvn deploy' has put into target/repository. The smallest one is built with Maven, and with Gradle
# if there is one, and has to be refused under Spring Boot 3 and with another Ratis. The shop, which
# has a database, runs twice under the oldest and the newest supported version of Spring Boot. The web
# application has to give the same answers with and without the starter.
# Usage: scripts/consumer.sh
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
repository=$root/target/repository
version=$(basename "$repository"/io/github/atomixspring/atomix-spring-boot-bom/*/)
[ "$version" != '*' ] \
	|| { echo "There is nothing in $repository: run 'mvn -Prelease -Dmaven.install.skip deploy' first" >&2; exit 1; }

property() {
	sed -n "s:.*<$1>\(.*\)</.*:\1:p" "$root/pom.xml"
}

boot=$(property spring-boot.version)
unsupported_boot=3.5.16
untested_ratis=3.2.1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# Not the default one, which another application on this machine may have.
address=127.0.0.1:$((20000 + RANDOM % 10000))

# These processes are short, and start sooner without the optimizing compiler.
quick=-XX:TieredStopAtLevel=1
export MAVEN_OPTS="${MAVEN_OPTS:-} $quick"

# Links what a directory has to another one, but for one entry.
link() {
	mkdir "$2"
	[ ! -d "$1" ] || find "$1" -mindepth 1 -maxdepth 1 ! -name "$3" -exec ln -s {} "$2" \;
}

# The local repository of the user, but for artifacts of this project, which stay out of it.
mvn -q -B help:evaluate -Dexpression=settings.localRepository -Doutput="$work/location"
local=$(cat "$work/location")
link "$local" "$work/local" io
link "$local/io" "$work/local/io" github
link "$local/io/github" "$work/local/io/github" atomixspring

cp -R "$root/verification/consumer" "$work/consumer"
cd "$work/consumer"

# Builds the application. Arguments go to Maven.
build() {
	rm -rf target data
	mvn -q -B -Dmaven.repo.local="$work/local" -Datomix.repository="file:$repository" \
		-Datomix.version="$version" -Dspring-boot.version="$boot" "$@" package
}

start() {
	java "$quick" -jar target/consumer.jar "$@" 2>&1 | tee output
}

expect_refusal() {
	if start "$@"; then
		echo "The application has started" >&2
		exit 1
	fi
	expect "APPLICATION FAILED TO START"
}

expect() {
	grep -qF "$1" output || { echo "The application has not printed: $1" >&2; exit 1; }
}

echo "A web application without and with the starter, which has to give the same answers:"
build -Pweb -Dother-boot.version="$boot" -Dwithout-starter
start
expect "Atomix is configured: false"
mv answers answers-without-starter
build -Pweb -Dother-boot.version="$boot"
expect_refusal --atomix.node.address="$address"
expect "atomix.cluster.single: true"
start --atomix.node.address="$address" --atomix.cluster.single=true
expect "Atomix is configured: true"
diff answers-without-starter answers || { echo "The starter has changed these answers" >&2; exit 1; }
mv answers output
expect 'GET /user as application/json: 200 {"name":"anna"}'

echo "An application that Maven builds with the starter $version:"
build
start --atomix.node.address="$address"
expect "(v$boot)"

echo "The same under Spring Boot $unsupported_boot, which has to be refused:"
build -Dother-boot.version="$unsupported_boot"
expect_refusal --atomix.node.address="$address"
expect "but this application runs on Spring Boot $unsupported_boot"

echo "The same with a jar of Ratis $untested_ratis, which a member and a client have to refuse unless it is allowed:"
build -Dother-ratis.version="$untested_ratis"
versions="ratis-metrics-api $untested_ratis instead of $(property ratis.version)"
for mode in replica client; do
	expect_refusal --atomix.mode="$mode" --atomix.cluster.members="n1=$address" --atomix.cluster.single=false
	expect "$versions"
done
start --atomix.node.address="$address" --atomix.raft.allow-untested-ratis=true
expect "$versions"

for other in "$(property spring-boot.oldest-version)" "$boot"; do
	echo "An application with a database under Spring Boot $other, and its restart:"
	build -Pshop -Dother-boot.version="$other"
	order="Order[customer=anna, status=PAID]"
	for found in null "$order"; do
		start --atomix.registry.port="${address#*:}"
		for line in "(v$other)" "Found $found" "Shipped $order" "The job has run" "The balance is 101"; do
			expect "$line"
		done
	done
done

if command -v gradle > /dev/null; then
	echo "An application that Gradle builds with the starter $version:"
	rm -rf data
	JAVA_TOOL_OPTIONS="${JAVA_TOOL_OPTIONS:-} $quick" gradle -q --no-daemon -PatomixRepository="file:$repository" -PatomixVersion="$version" run \
		--args="--atomix.node.address=$address"
fi
