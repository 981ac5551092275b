"""Reads the log directories of a stopped cluster, and predicts what a restart loses.

Nothing in the directories is written, locked or created. Formats are those of Kafka 3.9 to 4.4.
"""
