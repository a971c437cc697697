"""The servers that a node talks to: backup stores, reverse proxies and webhook receivers."""
