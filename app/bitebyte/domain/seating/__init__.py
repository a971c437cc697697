"""How guests sit down: table codes, and parties."""
