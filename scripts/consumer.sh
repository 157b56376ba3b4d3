#!/usr/bin/env bash
# Builds and starts an application outside of the project, verification/consumer, with what
# 'mvn deploy' has put into target/repository: with Maven under each supported version of
# Spring Boot, and with Gradle if there is one. Under Spring Boot 3 the start has to be refused.
# Usage: scripts/consumer.sh
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
repository=$root/target/repository
version=$(ls "$repository/io/github/atomixspring/atomix-spring-boot-bom" | grep -v maven-metadata) \
	|| { echo "There is nothing in $repository: run 'mvn -Prelease -Dmaven.install.skip deploy' first" >&2; exit 1; }
boot=$(sed -n 's:.*<spring-boot.version>\(.*\)</.*:\1:p' "$root/pom.xml")
# Beside that one. README.md and SpringBootVersionCheck name the supported versions, too.
other_boots=(4.0.10 4.2.0)
unsupported_boot=3.5.16
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# Not the default one, which another application on this machine may have.
address=127.0.0.1:$((20000 + RANDOM % 10000))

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

# These processes are short, and start sooner without the optimizing compiler.
quick=-XX:TieredStopAtLevel=1

# Builds the application. Arguments go to Maven.
build() {
	rm -rf target data
	MAVEN_OPTS="${MAVEN_OPTS:-} $quick" mvn -q -B -Dmaven.repo.local="$work/local" -Datomix.repository="file:$repository" \
		-Datomix.version="$version" -Dspring-boot.version="$boot" "$@" package
}

start() {
	java "$quick" -jar target/consumer.jar --atomix.node.address="$address" 2>&1 | tee output
}

expect() {
	grep -qF "$1" output || { echo "The application has not printed: $1" >&2; exit 1; }
}

echo "An application that Maven builds with the starter $version:"
build
start
expect "(v$boot)"

for other in "${other_boots[@]}"; do
	echo "The same under Spring Boot $other:"
	build -Dother-boot.version="$other"
	start
	expect "(v$other)"
done

echo "The same under Spring Boot $unsupported_boot, which has to be refused:"
build -Dother-boot.version="$unsupported_boot"
if start; then
	echo "The application has started" >&2
	exit 1
fi
expect "APPLICATION FAILED TO START"
expect "but this application runs on Spring Boot $unsupported_boot"

if command -v gradle > /dev/null; then
	echo "An application that Gradle builds with the starter $version:"
	rm -rf data
	gradle -q --no-daemon -PatomixRepository="file:$repository" -PatomixVersion="$version" run \
		--args="--atomix.node.address=$address"
fi
