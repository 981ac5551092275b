"""A store whose shards are held by the members of a Ray cluster."""
