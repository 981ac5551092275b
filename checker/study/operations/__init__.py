"""The tools that work on real Kafka: its files, its Java classes and its clusters. Each subpackage is one command."""
