"""Retention, batches, compaction and tiered storage."""

#: Values of `batched_records`; 0 is a batch of one.
FIRST = 1
SECOND = 2
#: Values of `compacted`. An empty batch has no record, but is fetched and carries its offset and epoch.
INTACT = 0
EMPTY_BATCH = 1
GAP = 2
