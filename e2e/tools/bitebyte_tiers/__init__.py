"""Runs the test tiers that `e2e/tiers.toml` declares: docs/internals/testing.md."""
