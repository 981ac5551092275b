"""An edited copy of `model/replication.py`, checked as a variant of Kafka."""
