#!/usr/bin/env bash
# Upgrades clusters of processes from the software of a commit, or of the jar of
# atomix-core of a release, to that of the working tree, one by one under load and with
# an old client all along: fixed members, which are also taken back, and instances with a
# registry if the release has one, which then turn persistence on and are all killed. The
# database is a temporary PostgreSQL where Debian's pg_virtualenv is installed, or else H2.
# Usage: scripts/rolling-upgrade.sh COMMIT|JAR [option of Maven ...]
# With '-Dtest=RollingUpgradeTests#members*', only the fixed members are upgraded. That
# scenario also checks that the new options of tasks wait for the feature level.
set -euo pipefail
: "${1:?the commit or the jar to upgrade from is missing}"
root=$(cd "$(dirname "$0")/.." && pwd)
source "$root/scripts/old-library.sh" "$@"
shift
cd "$root"
tests=(mvn -q -B -Pquick -pl atomix-core -Dtest=RollingUpgradeTests -Dupgrade.from="$library" -DtrimStackTrace=false
	-Dmaven.test.redirectTestOutputToFile=false "$@" test)
if command -v pg_virtualenv > /dev/null; then
	# shellcheck disable=SC2016 # The variables are those that pg_virtualenv sets for the inner shell.
	pg_virtualenv -t bash -c '"$@" "-Dupgrade.postgresql=jdbc:postgresql://localhost:$PGPORT/postgres?user=$PGUSER&password=$PGPASSWORD"' \
		bash "${tests[@]}"
else
	"${tests[@]}"
fi
