#!/bin/sh
# Unpacks the jar of a Spring Boot application and records the classes of its start in an
# AOT cache. See docs/production/platforms.md.
#
# Put the JVM options of production into JAVA_TOOL_OPTIONS, or Java may ignore the cache.
# Start it with the same Java: java @DIRECTORY/java.options -jar DIRECTORY/NAME.jar
set -eu

if [ $# -lt 2 ]; then
	echo "Usage: train.sh JAR DIRECTORY [ARGUMENT OF THE APPLICATION...]" >&2
	exit 2
fi
jar=$1
mkdir -p "$2"
directory=$(cd "$2" && pwd)
shift 2

archive=$directory/classes.aot
rm -f "$archive" "$directory/java.options"
java -Djarmode=tools -jar "$jar" extract --force --destination "$directory"
# Java would warn of each class that it leaves out.
java "-XX:AOTCacheOutput=$archive" '-Xlog:aot*=error' -Dspring.context.exit=onRefresh \
	-jar "$directory/$(basename "$jar")" "$@"
if [ ! -s "$archive" ]; then
	echo "Java has not written $archive" >&2
	exit 1
fi
echo "\"-XX:AOTCache=$archive\"" > "$directory/java.options"
