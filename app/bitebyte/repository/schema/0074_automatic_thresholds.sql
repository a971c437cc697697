-- Who has chosen a low-stock threshold, and what an automatic one is computed from.
ALTER TABLE ingredients
    ADD COLUMN threshold_source      text   NOT NULL DEFAULT '',
    ADD COLUMN unused_threshold_base bigint,
    ADD COLUMN threshold_pour_base   bigint NOT NULL DEFAULT 0;

CREATE TABLE menu_pours (
    bar_id      uuid PRIMARY KEY,
    drinks      json    NOT NULL,
    is_complete boolean NOT NULL
);
