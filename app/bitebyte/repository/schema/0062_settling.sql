-- A bar's queued orders that ask for a kind, in pages.
CREATE TABLE movable_orders (
    bar_id             uuid   NOT NULL,
    page               text   NOT NULL,
    orders             json   NOT NULL,
    day_begins_ms      bigint,
    overflows_until_ms bigint NOT NULL,
    PRIMARY KEY (bar_id, page)
);

ALTER TABLE ingredients
    ADD COLUMN awaited        bigint  NOT NULL DEFAULT 0,
    ADD COLUMN is_never_named boolean NOT NULL DEFAULT false;
