-- Deliveries, the prices paid for ingredients without a pack, and recipes of house-made ones.
CREATE TABLE deliveries (
    id             uuid   PRIMARY KEY,
    bar_id         uuid   NOT NULL,
    received_by    uuid   NOT NULL,
    received_at_ms bigint NOT NULL,
    note           text   NOT NULL,
    lines          json   NOT NULL
);
CREATE INDEX deliveries_by_bar ON deliveries (bar_id, received_at_ms, id);

CREATE TABLE purchase_prices (
    ingredient_id uuid   PRIMARY KEY,
    quantity_base bigint NOT NULL,
    cost_minor    bigint NOT NULL
);

CREATE TABLE batch_recipes (
    bar_id  uuid PRIMARY KEY,
    recipes json NOT NULL
);
