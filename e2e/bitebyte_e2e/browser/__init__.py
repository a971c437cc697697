"""Drives the site in real browsers, and measures its pages."""
