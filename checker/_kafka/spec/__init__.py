"""Specs of the Kafka model. The generic checker meets them in `spec/_internal/choice.py`."""
