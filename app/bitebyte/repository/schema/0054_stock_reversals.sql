-- Reversed deliveries and waste entries, and the versions and order of the entries around them.
CREATE TABLE stock_reversals (
    movement_id    uuid   PRIMARY KEY,
    reversing_id   uuid   NOT NULL,
    bar_id         uuid   NOT NULL,
    ingredient_id  uuid   NOT NULL,
    delivery_id    uuid,
    delta_base     bigint NOT NULL,
    count_id       uuid,
    precision_base bigint NOT NULL,
    actor_id       text   NOT NULL,
    at_ms          bigint NOT NULL
);
CREATE INDEX stock_reversals_by_bar ON stock_reversals (bar_id);

CREATE TABLE ledger_versions (
    ingredient_id uuid   PRIMARY KEY,
    version       bigint NOT NULL,
    at_ms         bigint NOT NULL
);

CREATE TABLE ledger_ties (
    entry_id      uuid   NOT NULL,
    ingredient_id uuid   NOT NULL,
    version       bigint NOT NULL,
    PRIMARY KEY (ingredient_id, entry_id)
);

-- The number of a bar's ingredient aliases, so that the state machine can enforce their limit.
CREATE TABLE alias_counts (
    bar_id      uuid   PRIMARY KEY,
    alias_count bigint NOT NULL
);
