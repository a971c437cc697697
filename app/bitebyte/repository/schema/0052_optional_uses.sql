-- The optional ingredients of an order, and how much of each its drinks took.
ALTER TABLE orders ADD COLUMN optional_uses json NOT NULL DEFAULT '[]';
