"""Whether a cluster can lose acknowledged data, from its settings: files, groups of topics, scenarios, results."""
