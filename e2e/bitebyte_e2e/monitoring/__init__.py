"""Runs real monitoring servers, and checks dashboards and alerts against injected faults."""
