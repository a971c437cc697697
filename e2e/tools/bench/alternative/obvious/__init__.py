"""The obvious baseline: normalised tables, foreign keys and one statement per step."""
