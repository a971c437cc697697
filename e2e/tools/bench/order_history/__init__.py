"""Measures how the order history scales, and what its indexes cost."""
