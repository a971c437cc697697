-- A vacuum for new rows freezes them, and so writes each of their pages again, whole. These rows do not
-- stay: answers and events are deleted, and every order is changed, which brings a vacuum anyway.
ALTER TABLE orders SET (autovacuum_vacuum_insert_threshold = -1);
ALTER TABLE idempotency_records SET (autovacuum_vacuum_insert_threshold = -1);
-- As in the log, the room of deleted events is needed again at once.
ALTER TABLE applied_entry SET (
    autovacuum_vacuum_insert_threshold = -1,
    vacuum_truncate = off,
    toast.autovacuum_vacuum_insert_threshold = -1,
    toast.vacuum_truncate = off
);
