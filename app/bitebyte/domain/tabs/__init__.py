"""Who owes what, who has paid, and what is in the till (docs/running-a-bar/tabs.md,
docs/running-a-bar/till.md)."""
