#!/usr/bin/env bash
# Runs the compiled tests that depend on other libraries' internals, under the oldest
# supported Spring Boot. The JPA refresh uses Hibernate's SPI, whose behavior changes even in patch
# releases. TESTS names other test classes.
# Usage: scripts/jpa-tests.sh [VERSION_OF_SPRING_BOOT...], after 'mvn test-compile'
set -euo pipefail
cd "$(dirname "$0")/.."
source scripts/boot-versions.sh
module=atomix-spring-boot-autoconfigure
tests=${TESTS:-HiddenRowsTests,LoadedRowsTests,LockedEntitiesTests,NestedArgumentsTests,RareMappingsTests,ReadOnlySnapshotTests,SecondLevelCacheTests}
reports=$module/target/surefire-reports

# The core has none of the tests, so Maven cannot be told to insist on them.
all_have_run() {
	local test
	for test in ${tests//,/ }; do
		grep -qs "/spring-boot-$1.jar" "$reports"/TEST-*."$test-boot-$1.xml" || { echo "$test has not run" >&2; return 1; }
	done
}

status=0
for boot in "${versions[@]}"; do
	rm -f "$reports"/*"-boot-$boot"[.-]*
	if maven_under "$boot" "$module" surefire:test -Dtest="$tests" -Dsurefire.failIfNoSpecifiedTests=false \
		-Dsurefire.forkCount=1 -Dsurefire.reportNameSuffix="boot-$boot" && all_have_run "$boot"; then
		echo "The tests pass under Spring Boot $boot"
	else
		echo "The tests fail under Spring Boot $boot" >&2
		status=1
	fi
done
exit "$status"
