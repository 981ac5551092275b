"""`tidegauge new`: starter projects for the Kafka model."""
