"""Places concurrent orders, records the responses and checks them against each node's state."""
