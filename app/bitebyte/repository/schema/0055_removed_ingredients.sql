-- A removed or merged ingredient keeps its row, because the ledger and past orders name it.
ALTER TABLE ingredients
    ADD COLUMN removed_at_ms bigint NOT NULL DEFAULT 0,
    ADD COLUMN merged_into_id text NOT NULL DEFAULT '';
