"""Access that ends: with a staff role, or with age."""
