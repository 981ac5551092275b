"""The searches and proofs that go beyond a spec's bounds: to longer logs, more epochs and other numbers of replicas."""
