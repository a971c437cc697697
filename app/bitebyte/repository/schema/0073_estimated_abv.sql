-- Whether an ingredient's ABV is only the usual one of its kind.
ALTER TABLE ingredient_contents ADD COLUMN abv_is_estimate boolean NOT NULL DEFAULT false;
