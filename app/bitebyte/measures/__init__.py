"""Parses free-text recipe amounts such as `1 1/2 oz` or `juice of ½`. Start with `parser`."""
