-- Which part of a split the tab is, and of how many. Both are 0 on other tabs.
ALTER TABLE tabs
    ADD COLUMN split_part_number bigint NOT NULL DEFAULT 0,
    ADD COLUMN split_part_count bigint NOT NULL DEFAULT 0;
