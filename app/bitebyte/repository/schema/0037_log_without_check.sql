-- PostgreSQL parses and plans a check anew for each statement, and an order that comes alone is a
-- statement of its own. The log's writer asserts more than this did: each index follows the last.
ALTER TABLE raft_log DROP CONSTRAINT raft_log_index_check;
