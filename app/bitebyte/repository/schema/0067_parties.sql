-- Stored parties. NULL marks a guest or table that still has an inferred party.
CREATE TABLE parties (
    id           uuid   PRIMARY KEY,
    bar_id       uuid   NOT NULL,
    seated_at_ms bigint NOT NULL,
    tab_id       text   NOT NULL,
    guest_ids    json   NOT NULL
);

ALTER TABLE guests ADD COLUMN party_id text;
ALTER TABLE seatings ADD COLUMN open_party_id text;
ALTER TABLE order_tabs ADD COLUMN moved_to_id text NOT NULL DEFAULT '';
ALTER TABLE tabs
    ADD COLUMN party_id     text NOT NULL DEFAULT '',
    ADD COLUMN outsider_ids json NOT NULL DEFAULT '[]';
