"""House-made ingredients: saving their recipes, and making a batch."""
