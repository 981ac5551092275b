"""Where a sharded store keeps its rows: memory, scratch files or a checkpoint."""
