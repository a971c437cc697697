#!/bin/sh
# Makes the database where there is none yet, brings one of an earlier PostgreSQL to this one, refuses
# what is not ours, sets aside what is damaged, and becomes PostgreSQL.
set -eu

volume=${BITEBYTE_VOLUME:-/var/lib/bitebyte}
data=$volume/postgres
settings=$(dirname "$0")
major=$(postgres --version | sed 's/.* \([0-9]*\)\..*/\1/')

refuse() {
    echo "BiteByte: $*" >&2
    exit 78 # EX_CONFIG: starting again does not help
}

. "$settings/upgrade.sh"
. "$settings/volume.sh"
trap "exit 130" INT # the first process of a container gets no signal that it has not asked for

# The pod that was here before may still be running, if it was deleted by force: two servers would
# write to one database, and each would take the other's process number for its own, since both are 1
# of their container. A lock of the kernel's is seen across containers. PostgreSQL inherits it, with
# every process that it starts.
exec 9> "$volume/postgres.lock"
if ! flock --nonblock 9; then
    echo "BiteByte: another PostgreSQL is still using $data; waiting for it to exit" >&2
    flock 9
fi

spend_reserve
finish_upgrade
obey_node
[ ! -O "$data" ] || rmdir "$data" 2> /dev/null || true # if somebody has emptied it
if [ ! -e "$data" ]; then
    # Beside its place, then one rename: a start that was interrupted leaves no half of a database.
    rm -rf "$volume"/postgres.new-*
    fresh=$volume/postgres.new-$$
    echo "BiteByte: creating a new database in $data" >&2
    initdb --pgdata="$fresh" --username=bitebyte --auth-local=peer --auth-host=reject \
        --data-checksums --wal-segsize=4 --encoding=UTF8 --locale=C --no-instructions > /dev/null
    # Unless it is told so, this server ends with 0 after an error too, such as a full disk.
    echo 'CREATE DATABASE bitebyte' |
        postgres --single -D "$fresh" -c log_min_messages=error -c exit_on_error=on postgres > /dev/null
    sync "$fresh"/* "$fresh"
    mv "$fresh" "$data"
    sync "$volume"
fi

# First of all: of another user's folder nobody can see what is in it.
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
