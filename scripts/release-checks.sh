#!/usr/bin/env bash
# Runs what a release needs beyond CI, and ends with a table of all checks. It leaves out those that
# have passed on this commit, so calling it again resumes it.
# Usage: scripts/release-checks.sh [--any-commit] [--list] [--minutes N] [STEP|CHECK ...]
#   STEP          long, mutants, seeds, mysql, faults or upgrades. The default is all of them.
#   CHECK         A name in the table, such as faults/kill-leader, or its start up to a slash.
#   --any-commit  Also accepts checks that have passed on another commit.
#   --list        Prints the names of the chosen checks instead of running them.
#   --minutes N   Begins no check after N minutes. With 0, it only prints the table.
# The results and logs go to $RELEASE_CHECKS_DIR, or else to .release-checks.
# The exit code is 0 only if all chosen checks have passed.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
directory=$(realpath -m "${RELEASE_CHECKS_DIR:-$root/.release-checks}")
cd "$root"
# A check that is interrupted gets no result.
trap 'exit 130' INT TERM HUP

results=$directory/results
suite=verification/atomix-faults/target/atomix-faults.jar
# The fault suite has this exit code too.
skipped=3
# The last release, which is the only one from which a cluster upgrades while it runs.
release=2233761d

fail() {
	echo "$1" >&2
	exit 2
}

# Prints the commit, and a checksum of the changes that are not committed.
current_commit() {
	local changes
	changes=$(git status --porcelain && git diff HEAD)
	echo "$(git rev-parse --short=8 HEAD)${changes:++$(cksum <<< "$changes" | cut -d ' ' -f 1)}"
}

list_checks() {
	# The steps 'seeds' and 'upgrades' run the two classes that are left out.
	git grep -l -F '@Tag("long")' -- '*Tests.java' | sed -E 's,.*/(.*)\.java,long/\1,' \
		| grep -v -x -e long/SimulationTests -e long/JobsUpgradeIntegrationTests || return
	echo mutants seeds mysql
	java -jar "$suite" --list | sed 's,^,faults/,' || return
	echo faults/red-gate
	echo upgrades/members upgrades/registry upgrades/jobs
}

# Usage: without_skips MODULE CLASS COMMAND...
# Maven also succeeds if tests are skipped or none is found, so this reads the report of the class.
without_skips() {
	local reports=$1/target/surefire-reports
	rm -f "$reports"/TEST-*."$2".xml
	"${@:3}" || return 1
	grep -q '<testsuite .* tests="[1-9].* skipped="0"' "$reports"/TEST-*."$2".xml || return $skipped
}

# Usage: long_test CLASS [option of Maven ...]
long_test() {
	local module
	module=$(git grep -l -F '@Tag("long")' -- "*/$1.java" | sed 's,/src/.*,,')
	without_skips "$module" "$1" mvn -B -Pquick,long -pl "$module" -am -Dtest="$1" -Dgroups=long \
		-Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.redirectTestOutputToFile=false \
		-Dsample.jar="$root/atomix-spring-sample/target/atomix-spring-sample.jar" "${@:2}" test
}

# Usage: build_sample COMMIT JAR
build_sample() (
	work=$(mktemp -d) || exit
	trap 'rm -rf "$work"' EXIT
	git archive "$1" | tar -x -C "$work" && cd "$work" \
		&& mvn -B -q -DskipChecks -Dmaven.test.skip -pl atomix-spring-sample -am package \
		&& mv atomix-spring-sample/target/atomix-spring-sample.jar "$2"
)

# Usage: upgrade SCENARIO
upgrade() {
	local sample=$directory/releases/$release.jar
	[ -f "$sample" ] || build_sample "$release" "$sample" || return 1
	local roll=(without_skips atomix-core RollingUpgradeTests scripts/rolling-upgrade.sh "$sample")
	case $1 in
		members) "${roll[@]}" '-Dtest=RollingUpgradeTests#members*' ;;
		registry) "${roll[@]}" '-Dtest=RollingUpgradeTests#instances*' ;;
		jobs) long_test JobsUpgradeIntegrationTests -Dupgrade.sample="$sample" ;;
	esac
}

# Usage: run CHECK LOG
run() {
	local name=${1#*/}
	case $1 in
		long/*) long_test "$name" ;;
		mutants) mvn -B -Pquick,mutation -DskipUnitTests -pl atomix-spring-boot-autoconfigure -am test ;;
		# Unlike the other tests, these run long enough to gain from the optimizing compiler.
		seeds) long_test SimulationTests '-Dtest.jvm-arguments=-Xms1g -Xmx1g -XX:+UseSerialGC' ;;
		mysql) scripts/mysql-tests.sh ;;
		faults/red-gate) java -jar "$suite" --red-gate ;;
		faults/*) java -jar "$suite" --faults "$name" --report "${2%.log}.html" ;;
		upgrades/*) upgrade "$name" ;;
	esac > "$2" 2>&1 < /dev/null
}

run_and_record() {
	local began=$SECONDS date log result=passed
	date=$(date -u +%FT%TZ)
	log=$directory/logs/${1//\//-}-${date//:/}.log
	echo "Running $1, with the log $log"
	run "$1" "$log" || if [ $? -eq $skipped ]; then result=SKIPPED; else result=FAILED; fi
	[ "$(current_commit)" = "$commit" ] || fail "The sources have changed while $1 ran. Run the script again."
	echo "$1 $result $commit $date $((SECONDS - began))" >> "$results"
	echo "$1: $result"
}

has_passed() {
	local result on
	read -r _ result on _ < <(awk -v check="$1" '$1 == check' "$results" | tail -n 1)
	[[ $result == passed && ($on == "$commit" || $any_commit == true) ]]
}

print_table() {
	awk -v checks="${checks[*]}" -v commit="$commit" '
		{ failures[$1] += (last[$1] ~ / FAILED /); last[$1] = $0 }
		END {
			format = "%-48s %-8s %-19s %-20s %7s%s\n"
			printf "\n" format, "Check", "Result", "Commit", "Started", "Seconds", ""
			count = split(checks, names)
			for (i = 1; i <= count; i++) {
				name = names[i]
				ran = split(last[name], row)
				other = ran && row[3] != commit ""
				passed[other] += (row[2] == "passed")
				notes = (other ? "  ANOTHER COMMIT" : "") (failures[name] ? "  earlier failures: " failures[name] : "")
				printf format, name, (ran ? row[2] : "NOT RUN"), row[3], row[4], row[5], notes
			}
			printf "Of %d checks, %d have passed on %s, %d on another commit, and %d have not passed.\n",
				count, passed[0], commit, passed[1], count - passed[0] - passed[1]
		}' "$results"
}

any_commit=false
list=false
minutes=
names=()
while [ $# -gt 0 ]; do
	case $1 in
		--any-commit) any_commit=true ;;
		--list) list=true minutes=0 ;;
		--minutes) [[ ${2:-} =~ ^(0|[1-9][0-9]*)$ ]] || fail "--minutes needs a number."; minutes=$2; shift ;;
		-*) fail "$(sed -n '2,/^set/s/^# //p' scripts/release-checks.sh)" ;;
		*) names+=("$1") ;;
	esac
	shift
done
[ ${#names[@]} -gt 0 ] || names=(long mutants seeds mysql faults upgrades)

mkdir -p "$directory/logs" "$directory/releases"
touch "$results"
commit=$(current_commit)
if [[ $minutes != 0 || ! -f $suite ]]; then
	echo "Building $commit" >&2
	mvn -B -q -Pquick -DskipTests -pl atomix-spring-sample,verification/atomix-faults -am package >&2
fi
listed=$(list_checks)
mapfile -t checks <<< "${listed// /$'\n'}"
chosen=()
for name in "${names[@]}"; do
	before=${#chosen[@]}
	for check in "${checks[@]}"; do
		[[ $check/ != "$name"/* ]] || chosen+=("$check")
	done
	[ ${#chosen[@]} -gt "$before" ] || fail "There is no step or check '$name'. The option --list prints them."
done
if $list; then
	printf '%s\n' "${chosen[@]}"
	exit
fi

status=0
for check in "${chosen[@]}"; do
	if ! has_passed "$check" && [[ -z $minutes || $SECONDS -lt $((minutes * 60)) ]]; then
		run_and_record "$check"
	fi
	has_passed "$check" || status=1
done
print_table
exit $status
