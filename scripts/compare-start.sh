#!/bin/sh
# Compares the start of the sample with that of a release: as a jar, with the archive of
# deploy/image/train.sh, and with that and without the optimizing compiler. Package the sample
# and the benchmarks first. See docs/internals/benchmarks.md.
set -eu

release=${1:?Usage: compare-start.sh SAMPLE-JAR-OF-A-RELEASE [ROUNDS]}
root=$(cd "$(dirname "$0")/.." && pwd)
target=$root/atomix-spring-sample/target
jar=atomix-spring-sample.jar

"$root/deploy/image/train.sh" "$target/$jar" "$target/trained"
trained="$target/trained/$jar;@$target/trained/java.options"
exec java -XX:TieredStopAtLevel=1 -cp "$root/verification/atomix-benchmarks/target/atomix-benchmarks.jar" \
	io.github.atomixspring.benchmarks.StartBenchmark "${2:-2}" \
	"release=$release" "jar=$target/$jar" "trained=$trained" "trained, C1=$trained;-XX:TieredStopAtLevel=1"
