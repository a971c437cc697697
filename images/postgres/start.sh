#!/bin/sh
# Prepares the data directory, then runs PostgreSQL. It creates a missing database, upgrades an
# older one, quarantines a damaged one, and refuses a directory that it cannot use.
set -eu

volume=${BITEBYTE_VOLUME:-/var/lib/bitebyte}
data=$volume/postgres
settings=$(dirname "$0")
major=$(postgres --version | sed 's/.* \([0-9]*\)\..*/\1/')

refuse() {
    echo "BiteByte: $*" >&2
    exit 78 # EX_CONFIG: a restart will not help
}

. "$settings/upgrade.sh"
. "$settings/volume.sh"
trap "exit 130" INT # PID 1 ignores signals for which it has no handler

# A force-deleted pod may still be running, and two servers must not write to one database.
# PostgreSQL's own PID file cannot prevent that, because each server is PID 1 in its container. A
# kernel lock works across containers, and PostgreSQL and its child processes inherit it.
exec 9> "$volume/postgres.lock"
if ! flock --nonblock 9; then
    echo "BiteByte: another PostgreSQL is still using $data; waiting for it to exit" >&2
    flock 9
fi

spend_reserve
finish_upgrade
obey_node
[ ! -O "$data" ] || rmdir "$data" 2> /dev/null || true # an emptied directory counts as missing
if [ ! -e "$data" ]; then
    # Create the database under another name and rename it, so that an interrupted start leaves no
    # partial database.
    rm -rf "$volume"/postgres.new-*
    fresh=$volume/postgres.new-$$
    echo "BiteByte: creating a new database in $data" >&2
    initdb --pgdata="$fresh" --username=bitebyte --auth-local=peer --auth-host=reject \
        --data-checksums --wal-segsize=4 --encoding=UTF8 --locale=C --no-instructions > /dev/null
    # Without exit_on_error, single-user mode exits with 0 even after an error such as a full disk.
    echo 'CREATE DATABASE bitebyte' |
        postgres --single -D "$fresh" -c log_min_messages=error -c exit_on_error=on postgres > /dev/null
    sync "$fresh"/* "$fresh"
    mv "$fresh" "$data"
    sync "$volume"
fi

# Check the owner first, because another user's directory cannot be inspected.
[ -O "$data" ] ||
    refuse "$data is not owned by user $(id -u). The volume's fsGroup must be $(id -g)."
set_aside_for "$(damaged files)"
[ -f "$data/PG_VERSION" ] ||
    refuse "$data exists but is not a PostgreSQL database. Move it away, or restore it."
found=$(cat "$data/PG_VERSION")
if [ "$found" = "$major" ]; then
    forget_earlier
    set_aside_for "$(damaged try -c config_file="$settings/postgresql.conf" bitebyte)"
elif [ "$found" -lt "$major" ] && [ -x "$(programs_of "$found")/postgres" ]; then
    upgrade "$found"
else
    refuse "$data was created by PostgreSQL $found, but this image has $major. Use an image with $found."
fi

listen_to_node
exec postgres -D "$data" -c config_file="$settings/postgresql.conf" -c hba_file="$settings/pg_hba.conf"
