-- How far each of the other members is known to have come: one whose log is shorter runs on an old
-- copy of its volume. This member's own knowledge, so no part of the state, snapshots or backups.
CREATE TABLE member_held_index (
    member_id  bigint PRIMARY KEY,
    held_index bigint NOT NULL
) WITH (fillfactor = 10);
