"""What a checkpoint records of its spec, and why a later release cannot resume it."""
