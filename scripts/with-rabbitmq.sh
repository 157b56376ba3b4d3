#!/usr/bin/env bash
# Installs RabbitMQ from conda-forge into a temporary directory, and runs a command while it listens on
# loopback. The command finds its port in RABBITMQ_TEST_PORT, without which the tests of RabbitMQ are skipped.
# It needs micromamba. The broker also takes the two ports after that one.
# Usage: scripts/with-rabbitmq.sh COMMAND [ARGUMENT...]
set -euo pipefail
port=${RABBITMQ_TEST_PORT:-22672}

fail() {
	echo "$1" >&2
	exit 1
}

# The start script of RabbitMQ has children, so each server gets a process group, which is killed as a whole.
start() {
	set -m
	"$@" < /dev/null >> "$log" 2>&1 &
	groups+=("-$!")
	disown
	set +m
}

start_broker() {
	local programs=$work/programs deadline=$((SECONDS + 300))
	printf '%s\n' "listeners.tcp.1 = 127.0.0.1:$port" "distribution.listener.interface = 127.0.0.1" \
		"log.console = true" "log.file = false" > "$work/rabbitmq.conf"
	echo '[].' > "$work/plugins"
	local settings=(env "PATH=$programs/bin:$PATH" "HOME=$work" ERL_EPMD_ADDRESS=127.0.0.1 "ERL_EPMD_PORT=$((port + 1))"
		"RABBITMQ_DIST_PORT=$((port + 2))" RABBITMQ_NODENAME=test@localhost "RABBITMQ_CONFIG_FILE=$work/rabbitmq.conf"
		"RABBITMQ_ENABLED_PLUGINS_FILE=$work/plugins" "RABBITMQ_MNESIA_BASE=$work/data" "RABBITMQ_LOG_BASE=$work/logs"
		# By default, Erlang spins on each processor while it waits.
		"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none")
	# Erlang would start its port mapper as a daemon, which would outlive this script.
	start "${settings[@]}" epmd
	start "${settings[@]}" "$programs/lib/rabbitmq/sbin/rabbitmq-server"
	until grep -q 'Server startup complete' "$log"; do
		if ! kill -0 -- "${groups[1]}" 2> /dev/null || [ "$SECONDS" -ge "$deadline" ]; then
			fail "RabbitMQ has not started with RABBITMQ_TEST_PORT=$port: $(tail -n 50 "$log")"
		fi
		sleep 1
	done
}

[ $# -gt 0 ] || fail "Usage: scripts/with-rabbitmq.sh COMMAND [ARGUMENT...]"
command -v micromamba > /dev/null || fail "Install micromamba, with which this script gets RabbitMQ from conda-forge."
work=$(mktemp -d)
log=$work/rabbitmq.log
groups=()
trap '[ ${#groups[@]} -eq 0 ] || kill -KILL -- "${groups[@]}" 2> /dev/null || true; rm -rf "$work"' EXIT
touch "$log"
micromamba create -y -q -p "$work/programs" --override-channels -c conda-forge "rabbitmq-server=4"
start_broker
RABBITMQ_TEST_PORT=$port "$@"
