"""`tidegauge disk`, which reads the log directories of a stopped cluster and predicts what a restart loses.

`diagnosis.py` drives the work: `inventory.py` matches the directories with the metadata, `examine.py` compares each
partition's replicas, and `plan.py` chooses an order in which to start the brokers. Nothing in the directories is
written, locked or created. The formats are those of Kafka 3.9 to 4.4.
"""
