#!/bin/sh
# Compares the start of the sample's jar with that of a release, and judges the goals for the start.
# With --trained, it also starts the sample with the archive of deploy/image/train.sh, with and without
# the optimizing compiler. Package the sample and the benchmarks first. See docs/internals/benchmarking.md.
set -eu

train=false
if [ "${1:-}" = --trained ]; then
	train=true
	shift
fi
release=${1:?Usage: compare-start.sh [--trained] SAMPLE-JAR-OF-A-RELEASE [ROUNDS]}
root=$(cd "$(dirname "$0")/.." && pwd)
target=$root/atomix-spring-sample/target
jar=atomix-spring-sample.jar

set -- "${2:-3}" "release=$release" "jar=$target/$jar"
if "$train"; then
	"$root/deploy/image/train.sh" "$target/$jar" "$target/trained"
	trained="$target/trained/$jar;@$target/trained/java.options"
	set -- "$@" "trained=$trained" "trained, C1=$trained;-XX:TieredStopAtLevel=1"
fi
exec java -XX:TieredStopAtLevel=1 -cp "$root/verification/atomix-benchmarks/target/atomix-benchmarks.jar" \
	io.github.atomixspring.benchmarks.StartBenchmark "$@"
