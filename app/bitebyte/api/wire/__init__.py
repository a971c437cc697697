"""HTTP below ASGI: connections, their bounds, and the short way (decision 0011)."""
