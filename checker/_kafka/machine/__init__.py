"""An edited copy of a state machine, checked as a variant of Kafka."""
