"""What the checker knows of Kafka: machines, truncation policies, and what a user's code restricts."""
