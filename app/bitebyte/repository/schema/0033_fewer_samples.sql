-- By default a table is sampled for the planner whenever a tenth of it has changed: in a rush at each
-- visit, and each time 3,000 of its pages are read. These tables keep their shape as they grow.
ALTER TABLE orders SET (autovacuum_analyze_scale_factor = 1);
ALTER TABLE idempotency_records SET (autovacuum_analyze_scale_factor = 1);
-- The log is read by its index alone, and its vacuums tell the planner how long it is.
ALTER TABLE raft_log SET (autovacuum_analyze_scale_factor = 20);
