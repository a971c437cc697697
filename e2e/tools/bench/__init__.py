"""`make bench`: a served order against release 3, and order placement against two baselines, in one
run on one machine. docs/reference/benchmarks.md gives the method."""
