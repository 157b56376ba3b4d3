# shellcheck shell=bash disable=SC2034
# Sourced by the scripts that check the compiled classes under other versions of Spring Boot, in the
# root of the project. Sets 'versions' to their arguments, or else to the oldest one.

property() {
	sed -n "s:.*<$1>\(.*\)</.*:\1:p" pom.xml
}

oldest=$(property spring-boot.oldest-version)
[ $# -gt 0 ] || set -- "$oldest"
versions=("$@")

# Runs Maven with the libraries of a version of Spring Boot. It compiles nothing, since the compiler
# would choose other methods there than it has for the published classes.
# Usage: maven_under VERSION MODULE ARGUMENT...
maven_under() {
	local cloud=spring-cloud-commons.version
	[ "$1" != "$oldest" ] || cloud=spring-cloud-commons.oldest-version
	# The phase 'compile' only lets the modules find each other's classes.
	mvn -q -B -Pquick -pl "$2" -am -Dspring-boot.version="$1" -Dspring-cloud-commons.version="$(property $cloud)" \
		-Dmaven.main.skip -Dmaven.resources.skip -Dflatten.skip compile "${@:3}"
}
