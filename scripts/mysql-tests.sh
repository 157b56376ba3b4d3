#!/usr/bin/env bash
# Installs MySQL from conda-forge into a temporary directory, and runs the tests of the registry, the
# archive, the outbox, fencing, exactlyOnce and failover URLs on it. Most are those of MariaDB, which has
# the same SQL.
# It needs micromamba. The server listens on loopback, on MYSQL_TEST_PORT. TESTS names other test classes.
# Usage: scripts/mysql-tests.sh [VERSION_OF_MYSQL]
set -euo pipefail
cd "$(dirname "$0")/.."
version=${1:-8.4}
port=${MYSQL_TEST_PORT:-22306}
tests=${TESTS:-JdbcClusterRegistryTests,MariaDb*Tests}

fail() {
	echo "$1" >&2
	exit 1
}

clean_up() {
	[ -z "$server" ] || kill "$server" 2> /dev/null || true
	wait
	rm -rf "$work"
}

start_server() {
	local log=$work/mysqld.log deadline
	local mysqld=("$work/mysql/bin/mysqld" --no-defaults --datadir="$work/data" --skip-log-bin)
	if [ "$(id -u)" -eq 0 ]; then
		chown nobody "$work"
		mysqld+=(--user=nobody)
	fi
	"${mysqld[@]}" --initialize-insecure > "$log" 2>&1 || fail "MySQL cannot create its data: $(cat "$log")"
	"${mysqld[@]}" --bind-address=127.0.0.1 --port="$port" --socket="$work/socket" --mysqlx=OFF >> "$log" 2>&1 &
	server=$!
	deadline=$((SECONDS + 120))
	until grep 'ready for connections' "$log"; do
		if ! kill -0 "$server" 2> /dev/null || [ $SECONDS -ge $deadline ]; then
			fail "MySQL has not started with MYSQL_TEST_PORT=$port: $(cat "$log")"
		fi
		sleep 1
	done
}

command -v micromamba > /dev/null || fail "Install micromamba, with which this script gets MySQL from conda-forge."
server=
work=$(mktemp -d)
trap clean_up EXIT
micromamba create -y -q -p "$work/mysql" --override-channels -c conda-forge "mysql-server=$version"
start_server
rm -f ./*/target/surefire-reports/TEST-*-mysql.xml
# One class runs at a time, because some of them count the blocked statements of the whole server.
mvn -B -Pquick -pl atomix-spring-boot-autoconfigure -am -Dtest="$tests" -Dsurefire.failIfNoSpecifiedTests=false \
	-Dsurefire.forkCount=1 -Dsurefire.reportNameSuffix=mysql -Dmysql.port="$port" \
	-Dregistry.jdbc.url="jdbc:mysql://127.0.0.1:$port/registry?createDatabaseIfNotExist=true&user=root" test
# Maven also succeeds if a class is not found, or all its tests are skipped.
IFS=, read -r -a classes <<< "$tests"
for class in "${classes[@]}"; do
	# shellcheck disable=SC2086 # The name of a class may be a pattern.
	grep -qs '<testsuite .* tests="[1-9].* skipped="0"' ./*/target/surefire-reports/TEST-*.$class-mysql.xml \
		|| fail "$class has not run in full."
done
