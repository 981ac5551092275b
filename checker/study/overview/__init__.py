"""`tidegauge overview`: the truncation policies and the current Kafka release, on one screen."""
