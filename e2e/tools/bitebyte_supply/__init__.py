"""What BiteByte is made of, and what is known of that: docs/supply-chain.md."""
