"""What `tidegauge show` prints: a protocol's variables, and the source that each action and property runs."""
