#!/usr/bin/env bash
# Has a release write data of all kinds into directories, backups, a registry and an archive,
# and keeps it with what the release answers, for the tests that open it with all later
# ones: atomix-core/src/test/resources/released/NAME.
# Usage: scripts/keep-data.sh NAME COMMIT|JAR [option of Maven ...]
set -euo pipefail
name=${1:?the name of the release is missing}
: "${2:?the commit or the jar of the release is missing}"
shift
root=$(cd "$(dirname "$0")/.." && pwd)
source "$root/scripts/old-library.sh" "$@"
shift
cd "$root"
mvn -q -B -Pquick "$@" -pl atomix-core -Dtest=KeepReleasedDataTests -Dkeep.from="$library" -Dkeep.as="$name" test
