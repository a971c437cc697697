-- The kind that the host chose for a bottle whose name does not give it.
ALTER TABLE ingredient_contents ADD COLUMN counts_as text;
