"""Every command and quote at its limits: how long it holds the event loop."""
