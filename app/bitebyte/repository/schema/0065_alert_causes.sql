-- The order that caused a low-stock alert.
ALTER TABLE alerts ADD COLUMN order_id text NOT NULL DEFAULT '';
CREATE INDEX alerts_by_order ON alerts (order_id) WHERE order_id <> '';
