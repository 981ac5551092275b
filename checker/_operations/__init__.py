"""The tools for real Kafka: its files, its classes and its clusters. Each has its command in `cli`, and a `report`."""
