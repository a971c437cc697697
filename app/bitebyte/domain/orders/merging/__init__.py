"""Merges and removes ingredients, which changes the stock, the menu and orders in one command."""
