"""What the checker knows of the Kafka model: its specs and settings, `overview`, and the starter projects of `new`."""
