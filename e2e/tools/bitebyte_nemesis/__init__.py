"""Random faults on real processes, drawn from a seed, while a bar is busy:
docs/internals/fault-injection.md.

`schedule` says what happens, `faults` and `member_changes` do it to the `machine`s of a `stage`,
`play` is one round and `judge` its verdict. Each round runs in a `sandbox`.
"""
