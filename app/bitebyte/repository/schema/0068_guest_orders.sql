-- A guest's latest orders, whose tickets follow them to another table.
ALTER TABLE guests ADD COLUMN order_ids json NOT NULL DEFAULT '[]';
