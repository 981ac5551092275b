"""Proposed fixes for Kafka's bugs, as edits that are applied to its sources from Maven."""
