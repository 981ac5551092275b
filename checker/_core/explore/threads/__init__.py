"""A store split into shards, so that several threads can search at once."""
