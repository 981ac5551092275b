"""The study of Apache Kafka: specs of the full model, the overview of its releases, and tools for operators."""
