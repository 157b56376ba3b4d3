#!/usr/bin/env bash
# Checks that what 'mvn -Prelease deploy' has put into target/repository has all that Maven Central asks for.
# Usage: scripts/published.sh
set -euo pipefail
cd "$(dirname "$0")/../target/repository" || exit
status=0

missing() {
	echo "$1 has no $2" >&2
	status=1
}

while read -r pom; do
	for element in name description url licenses scm developers; do
		grep -q "^  <${element}[ >]" "$pom" || missing "$pom" "<$element>"
	done
	grep -q '^  <packaging>pom<' "$pom" && continue
	for kind in '' -sources -javadoc; do
		jar=${pom%.pom}$kind.jar
		if [ ! -f "$jar" ]; then
			missing "$pom" "$(basename "$jar")"
			continue
		fi
		files=$(jar tf "$jar")
		for file in META-INF/LICENSE META-INF/NOTICE; do
			grep -qx "$file" <<< "$files" || missing "$jar" "$file"
		done
		if [ "$kind" = -javadoc ] && grep -q 'atomixspring/internal/' <<< "$files"; then
			echo "$jar documents internal packages" >&2
			status=1
		fi
	done
done < <(find . -name '*.pom')
exit "$status"
