"""Progress properties: whether a goal stays reachable, and whether fair runs reach it (liveness)."""
