"""`make soak`: days of a busy bar on three real nodes, and what grows in them
(docs/internals/soak.md)."""
