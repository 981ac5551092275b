"""`tidegauge new`: starter projects for the Kafka model, and for other protocols."""
