"""Retention, batches, compaction and tiered storage."""

#: Values of `batched_records`; 0 is a batch of one.
FIRST, SECOND = 1, 2
#: Values of `compacted`. An empty batch has no record, but is fetched and carries its offset and epoch.
INTACT, EMPTY_BATCH, GAP = 0, 1, 2
