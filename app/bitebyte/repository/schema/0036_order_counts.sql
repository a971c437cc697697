-- How many rows of `orders` have which status, for the metrics. To count them would be to read each,
-- and the first read of a row writes its page again. It is no part of the state: a member that takes
-- in a snapshot counts for itself (snapshot_stage.py).
CREATE TABLE order_counts (
    status      text COLLATE "C" PRIMARY KEY,
    order_count bigint NOT NULL
) WITH (fillfactor = 10, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000);

INSERT INTO order_counts SELECT status, count(*) FROM orders GROUP BY status;

-- Its argument is what a row of `changed` counts: 1 or -1.
CREATE FUNCTION count_orders() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO order_counts SELECT status, count(*) * TG_ARGV[0]::integer FROM changed GROUP BY status
    ON CONFLICT (status) DO UPDATE SET order_count = order_counts.order_count + EXCLUDED.order_count;
    RETURN NULL;
END
$$;

CREATE TRIGGER count_inserted AFTER INSERT ON orders REFERENCING NEW TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION count_orders('1');
CREATE TRIGGER count_updated AFTER UPDATE ON orders REFERENCING NEW TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION count_orders('1');
CREATE TRIGGER uncount_updated AFTER UPDATE ON orders REFERENCING OLD TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION count_orders('-1');
CREATE TRIGGER uncount_deleted AFTER DELETE ON orders REFERENCING OLD TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION count_orders('-1');
