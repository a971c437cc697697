"""Routes for the shelf, its kinds and To check. Read `shelf.py` first."""
