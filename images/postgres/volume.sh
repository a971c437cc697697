# Handles a damaged or full volume. start.sh sources this file and holds the volume's lock
# throughout.
#
# The node cannot write to the volume, so it sends requests as files next to the socket (see
# repository/postgres/quarantine.py):
#
#     bitebyte-aside       from this script: the path to which it would move the running database
#     bitebyte-set-aside   from the node: the same path, once a majority works without that database
#     bitebyte-prune       from the node: it has all the data, so older damaged copies can be deleted

notes=${PGHOST:-}
reserve=$volume/postgres.reserve
reserve_mib=64 # to replay the log and write a checkpoint, or for a new database

damaged() {
    action=$1
    shift
    sh "$settings/damaged-postgres.sh" "$action" "$data" "$@"
}

free_mib() {
    df -Pm "$volume" | awk 'NR == 2 { print $4 }'
}

# Frees the reserve on a full volume, so that PostgreSQL can start and the node can report the
# problem.
spend_reserve() {
    if [ -e "$reserve" ] && [ "$(free_mib)" -lt "$reserve_mib" ]; then
        echo "BiteByte: $volume is full; releasing the $reserve_mib MiB reserved in $reserve" >&2
        rm "$reserve"
    fi
}

keep_reserve() {
    if [ ! -e "$reserve" ] && [ "$(free_mib)" -ge $((4 * reserve_mib)) ]; then
        fallocate --length "${reserve_mib}MiB" "$reserve" || true # some file systems lack fallocate
    fi
}

# If $1 names a reason, quarantines the database and restarts the script without it.
set_aside_for() {
    [ -n "$1" ] || return 0
    aside=$(damaged next)
    damaged set-aside || refuse "$data is damaged ($1) and could not be moved aside."
    echo "BiteByte: $data is damaged ($1). Moving it to $aside" >&2
    exec sh "$0"
}

# A request names the quarantine path, so it applies to only one database: the next gets another
# path.
is_ordered_aside() {
    [ -n "$notes" ] && [ -e "$notes/bitebyte-set-aside" ] &&
        [ "$(cat "$notes/bitebyte-set-aside")" = "$(damaged next)" ]
}

obey_node() {
    if [ -e "$data" ] && is_ordered_aside; then
        damaged prune
        set_aside_for "see the node's log for details"
    fi
    [ -z "$notes" ] || rm -f "$notes/bitebyte-set-aside" "$notes/bitebyte-prune"
}

# Starts a background loop that handles the node's requests while the server runs. The loop must
# exit with 0, because PostgreSQL treats a failed child process as a crash.
listen_to_node() {
    [ -n "$notes" ] && damaged next > "$notes/bitebyte-aside" || return 0
    (
        set +e
        while kill -0 $$; do
            keep_reserve
            ! is_ordered_aside || kill -QUIT $$ # immediate shutdown: do not write to a damaged database
            [ ! -e "$notes/bitebyte-prune" ] || { rm "$notes/bitebyte-prune" && damaged prune; }
            sleep 2
        done
        exit 0
    ) 9>&- > /dev/null 2>&1 &
}
