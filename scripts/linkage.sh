#!/usr/bin/env bash
# Checks that the compiled classes of the published modules link against the libraries, optional
# ones included, that the oldest supported Spring Boot brings.
# Usage: scripts/linkage.sh [VERSION_OF_SPRING_BOOT...], after 'mvn compile'
set -euo pipefail
cd "$(dirname "$0")/.."
source scripts/boot-versions.sh
modules=(atomix-core atomix-spring-boot-autoconfigure atomix-spring-boot-starter-test)
quick=-XX:TieredStopAtLevel=1

status=0
for boot in "${versions[@]}"; do
	maven_under "$boot" atomix-spring-boot-starter-test \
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
