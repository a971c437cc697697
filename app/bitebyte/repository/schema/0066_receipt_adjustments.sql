-- Marks a receipt that only moves a custom amount, with its tax, between the charges of a tab.
ALTER TABLE receipts ADD COLUMN is_adjustment boolean NOT NULL DEFAULT false;
