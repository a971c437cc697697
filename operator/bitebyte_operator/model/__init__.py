"""The operator's immutable data types, free of IO, clocks and randomness.

Start with `cluster` (desired state) and `observed` (actual state), from which `decide` derives a
`status` and one of the `steps`. Member and cluster ids have 63 bits, so they are decimal strings.
Times are `float` seconds since the epoch, converted to and from text at the API server boundary.
"""
