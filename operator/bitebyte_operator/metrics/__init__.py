"""The operator's Prometheus metrics. Start with `catalogue`, which defines all of them."""
