"""What BiteByte is made of, and what is known of that: docs/internals/supply-chain.md."""
