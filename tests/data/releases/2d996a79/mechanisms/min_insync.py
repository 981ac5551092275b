"""Brokers use min.insync.replicas=1 while the controller's ELR uses the spec's 2."""


def install(model):
    model.override("min_insync", 1)
