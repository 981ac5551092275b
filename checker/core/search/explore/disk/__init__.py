"""Where a sharded store keeps its rows: memory, scratch files or a checkpoint.

Most duplicates of a state are in the last three levels of the search, so older rows can be paged out. When even the
hash tables no longer fit in memory, the shards take turns: each rebuilds its table from disk, and then inserts a large
bucket of successors. Files are only appended to, so a checkpoint need only record their lengths and checksums. That
record is written after the data has reached the disk.
"""
