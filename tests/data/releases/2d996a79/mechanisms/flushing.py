"""A disk that ignores fsync: a power loss may take flushed records."""


def install(model):
    model.override("flushing", False)
