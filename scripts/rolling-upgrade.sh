#!/usr/bin/env bash
# Upgrades clusters of processes from the last release to the working tree, one by one under load, and
# takes them back while the feature level is held: fixed members with TLS, and instances with a registry.
# The database is a temporary PostgreSQL where Debian's pg_virtualenv is installed, or else H2.
# Usage: scripts/rolling-upgrade.sh JAR [option of Maven ...]
# JAR is the sample application of that release. 'scripts/release-checks.sh upgrades' builds it for you.
# With '-Dtest=RollingUpgradeTests#members*' or '...#instances*', only one of the setups is upgraded.
set -euo pipefail
sample=$(realpath -e "${1:?the jar of the sample to upgrade from is missing}")
root=$(cd "$(dirname "$0")/.." && pwd)
shift
cd "$root"
tests=(mvn -q -B -Pquick -pl atomix-core -Dtest=RollingUpgradeTests -Dupgrade.sample="$sample" -DtrimStackTrace=false
	-Dmaven.test.redirectTestOutputToFile=false "$@" test)
if command -v pg_virtualenv > /dev/null; then
	# shellcheck disable=SC2016 # The variables are those that pg_virtualenv sets for the inner shell.
	pg_virtualenv -t bash -c '"$@" "-Dupgrade.postgresql=jdbc:postgresql://localhost:$PGPORT/postgres?user=$PGUSER&password=$PGPASSWORD"' \
		bash "${tests[@]}"
else
	"${tests[@]}"
fi
