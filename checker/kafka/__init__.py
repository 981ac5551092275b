"""What the checker knows of Kafka: the specs of the full model, machines, and what a user's code restricts."""
