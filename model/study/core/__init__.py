"""The types that custom code works with: the state, the bundles of rules, and a given initial state."""
