"""HTTP below ASGI: connections, their bounds, and the short way (docs/internals/performance.md)."""
