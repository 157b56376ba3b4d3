#!/usr/bin/env bash
# Has a release write data of all kinds into directories, backups, a registry and an archive,
# and certificates that prove a secret. It keeps them with what the release answers, for the
# tests that open them with all later ones: src/test/resources/released/NAME of atomix-core and,
# for jobs, the outbox, completion marks, caches and an export, of
# atomix-spring-boot-autoconfigure. JAR is that of atomix-core, in a built checkout or in a
# Maven repository, where the jar of the other module is found too.
# Usage: scripts/keep-data.sh NAME COMMIT|JAR [option of Maven ...]
set -euo pipefail
name=${1:?the name of the release is missing}
: "${2:?the commit or the jar of the release is missing}"
shift
root=$(cd "$(dirname "$0")/.." && pwd)
module=atomix-spring-boot-autoconfigure
source "$root/scripts/old-library.sh" "$@"
shift
cd "$root"
spring=${library//atomix-core/$module}
[[ -f $spring ]] || { echo "$spring is missing: build that module of the release too" >&2; exit 1; }
mvn -q -B -Pquick "$@" -pl "$module" -am -Dtest='KeepReleased*Tests' -Dkeep.from="$library" -Dkeep.spring="$spring" \
	-Dkeep.as="$name" test
