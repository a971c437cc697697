# Brings the database of an earlier PostgreSQL to that of this image. Read by start.sh, which holds the
# volume's lock all the while. The embedded server does the same in postgres_upgrade.py.
#
#     postgres              the database in use
#     postgres.upgrading/   where the new one is made, as `to`
#     postgres.earlier      what was in use before, once the new one is complete
#
# The database in use is only read, and moves aside when the new one is complete and on disk. A start that
# was interrupted before that moment begins again; after it, the next one puts the new one in its place.

making=$volume/postgres.upgrading
earlier=$volume/postgres.earlier
room_to_work_mib=${BITEBYTE_UPGRADE_ROOM_MIB:-256} # an empty database, and the log of filling it

# Where the programs of version $1 are.
programs_of() {
    echo "${BITEBYTE_POSTGRES_VERSIONS:-/usr/lib/postgresql}/$1/bin"
}

finish_upgrade() {
    if [ ! -e "$data" ] && [ -e "$earlier" ] && [ -e "$making/to" ]; then
        mv "$making/to" "$data"
        sync "$volume"
    fi
}

# The earlier database stays until the new one has written a checkpoint of its own: then the new version
# has worked with these very data, and holds what the earlier one lacks. To go back to that would be to
# forget orders that were confirmed, and votes that were given.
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

# The database of version $1 becomes one of ours.
upgrade() {
    [ ! -f "$data/upgraded_at" ] || rm -rf "$earlier" # of the upgrade before this one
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
