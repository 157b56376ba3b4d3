#!/usr/bin/env bash
# Checks that the compiled classes of the published modules link against the libraries, optional
# ones included, that the oldest and the newest supported Spring Boot bring. It compiles nothing,
# since the compiler would choose other methods there than it has for the published classes.
# Usage: scripts/linkage.sh [VERSION_OF_SPRING_BOOT...], after 'mvn compile'
set -euo pipefail
cd "$(dirname "$0")/.."
modules=(atomix-core atomix-spring-boot-autoconfigure atomix-spring-boot-starter-test)
quick=-XX:TieredStopAtLevel=1

property() {
	sed -n "s:.*<$1>\(.*\)</.*:\1:p" pom.xml
}

oldest=$(property spring-boot.oldest-version)
[ $# -gt 0 ] || set -- "$oldest" "$(property spring-boot.newest-version)"
status=0
for boot in "$@"; do
	cloud=$(property spring-cloud-commons.version)
	[ "$boot" != "$oldest" ] || cloud=$(property spring-cloud-commons.oldest-version)
	# The phase 'compile' only lets the modules find each other's classes.
	MAVEN_OPTS="${MAVEN_OPTS:-} $quick" mvn -q -B -Pquick -pl atomix-spring-boot-starter-test -am \
		-Dspring-boot.version="$boot" -Dspring-cloud-commons.version="$cloud" \
		-Dmaven.main.skip -Dmaven.resources.skip -Dflatten.skip compile \
		dependency:build-classpath -DincludeScope=compile -Dmdep.outputFile="target/class-path-$boot"
	classes=("${modules[@]/%//target/classes}")
	path=$(printf '%s:' "${classes[@]}"; for module in "${modules[@]}"; do printf '%s:' "$(cat "$module/target/class-path-$boot")"; done)
	[[ $path == *"/spring-boot-$boot.jar:"* ]] || { echo "The class path lacks Spring Boot $boot" >&2; exit 1; }
	if java "$quick" -cp "${path%:}" verification/linkage/LinkCheck.java "${classes[@]}"; then
		echo "The classes link against the libraries of Spring Boot $boot"
	else
		echo "The classes do not link against the libraries of Spring Boot $boot" >&2
		status=1
	fi
done
exit "$status"
