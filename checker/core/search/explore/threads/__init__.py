"""A store split into shards, so that several threads can search at once.

Each level of the search is cut into pieces. Workers expand a piece into one bucket of successors for each shard, insert
each shard's buckets in the order of the pieces, and arrange the new states in the order in which they were generated.
Every state therefore gets the same parent as with one worker. A search in memory with just two threads has a single
shard, because inserting is less than half of the work.
"""
