"""Methods that go beyond the bounds and the cluster of the spec."""
