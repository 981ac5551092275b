"""Several specs at once: compared, swept over sizes, and checked against their expectations."""
