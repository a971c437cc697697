-- For the order history's filters (reads/order_filter.py). `python -m bench.order_history` measures
-- how long these take to build, and what they cost an order.
CREATE INDEX orders_by_day ON orders (bar_id, business_day, placed_at_ms);
CREATE INDEX orders_by_number ON orders (number, bar_id, status, placed_at_ms);
