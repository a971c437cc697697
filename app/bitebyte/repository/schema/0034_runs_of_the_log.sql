-- In a rush one row stands for `run_length` entries of one term, of which `index` is the last. Its
-- `data` is theirs, compressed (log_rows.py).
ALTER TABLE raft_log ADD COLUMN run_length smallint NOT NULL DEFAULT 1;

-- Runs are kept out of line, in pieces of 2 KB: a vacuum after as many bytes as for single entries.
ALTER TABLE raft_log SET (
    toast.autovacuum_vacuum_scale_factor = 0,
    toast.autovacuum_vacuum_threshold = 4000,
    toast.autovacuum_vacuum_insert_threshold = -1,
    toast.vacuum_truncate = off
);
