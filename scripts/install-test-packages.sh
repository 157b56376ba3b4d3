#!/usr/bin/env bash
# As root on Debian or Ubuntu, installs a browser, databases, PgBouncer, curl and promtool for the tests,
# iproute2 for the network namespaces of the fault suite, and ShellCheck. Elsewhere it only says what is missing.
# Usage: scripts/install-test-packages.sh
set -euo pipefail

# The package prometheus would start a server, so only the tool is taken out of it.
# Newer distributions have a package for the tool alone.
install_promtool() {
	local directory
	directory=$(mktemp -d)
	chown _apt "$directory"
	(cd "$directory" && { apt-get download -qq promtool 2> /dev/null || apt-get download -qq prometheus; })
	dpkg-deb -x "$directory"/*.deb "$directory/files"
	install "$directory/files/usr/bin/promtool" /usr/local/bin
	rm -r "$directory"
}

missing=()
command -v chromium > /dev/null || missing+=(chromium)
command -v chromedriver > /dev/null || missing+=(chromium-driver)
compgen -G '/usr/lib/postgresql/*/bin/postgres' > /dev/null || missing+=(postgresql)
[ -x /usr/sbin/mariadbd ] || missing+=(mariadb-server)
[ -x /usr/sbin/pgbouncer ] || missing+=(pgbouncer)
command -v ip > /dev/null || missing+=(iproute2)
command -v curl > /dev/null || missing+=(curl)
command -v shellcheck > /dev/null || missing+=(shellcheck)
packages=("${missing[@]}")
command -v promtool > /dev/null || missing+=(promtool)
[ ${#missing[@]} -gt 0 ] || exit 0
if [ "$(id -u)" -eq 0 ] && command -v apt-get > /dev/null; then
	echo "Installing ${missing[*]}"
	apt-get update -qq || echo "The lists of packages cannot be updated: trying those that are there"
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}" > /dev/null
	command -v promtool > /dev/null || install_promtool
else
	echo "Not installed: ${missing[*]}. Tests that need them are skipped."
fi
