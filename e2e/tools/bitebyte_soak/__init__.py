"""The soak test (`make soak`): runs days of bar traffic on three real nodes and checks for
resource leaks. See docs/internals/soak.md."""
