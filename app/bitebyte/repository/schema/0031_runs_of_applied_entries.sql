-- In a rush one row stands for `run_length` entries, of which `index` is the last. Their hashes and
-- events are in `run`, which is compressed already (applied_entries.py).
ALTER TABLE applied_entry
    ADD COLUMN run_length integer NOT NULL DEFAULT 1,
    ADD COLUMN run bytea;
ALTER TABLE applied_entry ALTER COLUMN run SET STORAGE EXTERNAL;

-- Every step of an order changes its status, which is indexed: room on its page spares nothing.
ALTER TABLE orders RESET (fillfactor);
