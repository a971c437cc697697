"""Measures how long each command and quote blocks the event loop at its size limits."""
