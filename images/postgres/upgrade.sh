# Upgrades an older database to this image's PostgreSQL version. start.sh sources this file and
# holds the volume's lock throughout. The embedded server uses repository/postgres/upgrade.py.
#
#     postgres              the database in use
#     postgres.upgrading/   the work directory; the new database is built in its `to` folder
#     postgres.earlier      the old database, once the new one is complete
#
# The database in use is only read. It is moved aside once the new one is complete and synced to
# disk. An upgrade that is interrupted before then starts over; after that, the next start finishes
# it.

making=$volume/postgres.upgrading
earlier=$volume/postgres.earlier
room_to_work_mib=${BITEBYTE_UPGRADE_ROOM_MIB:-256} # for an empty database and the upgrade's WAL

# Prints the directory with the programs of PostgreSQL version $1.
programs_of() {
    echo "${BITEBYTE_POSTGRES_VERSIONS:-/usr/lib/postgresql}/$1/bin"
}

finish_upgrade() {
    if [ ! -e "$data" ] && [ -e "$earlier" ] && [ -e "$making/to" ]; then
        mv "$making/to" "$data"
        sync "$volume"
    fi
}

# The old database is kept until the new one has written its own checkpoint. By then the new version
# has run on this data and holds newer writes, so going back would lose confirmed orders and Raft
# votes.
forget_earlier() {
    rm -rf "$making"
    [ -f "$data/upgraded_at" ] || return 0
    checkpoint=$(LC_ALL=C pg_controldata -D "$data" | sed -n 's/^Latest checkpoint location: *//p')
    if [ -n "$checkpoint" ] && [ "$checkpoint" != "$(cat "$data/upgraded_at")" ]; then
        rm -rf "$earlier"
        rm "$data/upgraded_at"
    fi
}

require_room() {
    used_mib=$(du -sm "$data" | cut -f 1)
    missing_mib=$((used_mib + room_to_work_mib - $(free_mib)))
    [ "$missing_mib" -le 0 ] ||
        refuse "$data uses PostgreSQL $1. Upgrading to $major makes a copy, which needs $missing_mib MiB more" \
            "free space. Expand the volume or, if other members have the data, give this" \
            "one a new volume. Until then, use a PostgreSQL $1 image."
}

# Upgrades the database from version $1 to this image's version.
upgrade() {
    [ ! -f "$data/upgraded_at" ] || rm -rf "$earlier" # left over from the previous upgrade
    [ ! -e "$earlier" ] ||
        refuse "$data and $earlier both exist, and neither uses PostgreSQL $major. An older image" \
            "created a database during an unfinished upgrade. Move away the one you do not need."
    rm -rf "$making"
    require_room "$1"
    echo "BiteByte: upgrading $data from PostgreSQL $1 to $major" >&2
    mkdir "$making"
    if ! said=$(sh "$settings/upgrade-postgres.sh" \
        "$(programs_of "$1")" "$data" "$making" "$settings/pg_hba.conf" 2>&1); then
        rm -rf "$making"
        echo "$said" >&2
        echo "BiteByte: the upgrade failed. $data is unchanged and still works with a PostgreSQL $1 image." >&2
        exit 1
    fi
    mv "$data" "$earlier"
    mv "$making/to" "$data"
    sync "$volume"
    rm -rf "$making"
}
