"""Specs of the Kafka model. The generic checker meets them through `plugin.py`."""
