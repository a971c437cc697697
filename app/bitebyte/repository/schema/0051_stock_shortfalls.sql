-- What open orders need beyond the stock on hand, and what staff last said about the level.
ALTER TABLE ingredients
    ADD COLUMN shortfall bigint NOT NULL DEFAULT 0,
    ADD COLUMN counted_at_ms bigint NOT NULL DEFAULT 0,
    ADD COLUMN last_correction text NOT NULL DEFAULT '',
    ADD COLUMN corrected_at_ms bigint NOT NULL DEFAULT 0;
