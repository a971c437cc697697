"""A model of many clusters on a Saturday night. It tries the design of docs/reference/scale.md, of
which the product has nothing yet; none of the product's code runs in it."""
