"""Runs the test tiers that `e2e/tiers.toml` declares. See docs/internals/testing.md."""
