"""A model of many clusters on a Saturday night, which tests the design in
docs/internals/sharding.md. It runs none of the product's code."""
