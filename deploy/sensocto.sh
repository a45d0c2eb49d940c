#!/bin/sh
# Runs a sensocto command with the service's account, settings and data. It is installed as /usr/local/sbin/sensocto.
set -eu

# The package's Node is the fallback, as in the unit.
PATH=$PATH:/usr/sbin:/opt/sensocto/node_modules/.bin

if [ "$(id -u)" != 0 ]; then
	echo "This command controls the Sensocto service. Run it with sudo." >&2
	exit 77
fi

# This script hides a globally installed package, from which the operator may want to upgrade the service.
if [ "${1:-}" = install ]; then
	exec "$(PATH=/usr/local/bin:/usr/bin:/opt/sensocto/node_modules/.bin && command -v sensocto)" "$@"
fi

# As in the unit.
export DATA_DISK_FILE=/var/lib/sensocto-service/data-disk.json

cd /opt/sensocto
umask 077
exec runuser -u sensocto -- node_modules/.bin/sensocto "$@"
