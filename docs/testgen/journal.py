"""An implementation of design.py. It has no bounds, and commits as part of an append."""


class WrongEpochError(Exception):
    """A store rejects a request because of its epoch."""


class Journal:
    """Keeps a log on each store."""

    def __init__(self, stores):
        self.epochs = dict.fromkeys(stores, 0)
        self.logs = {store: [] for store in stores}
        self.committed = 0

    def fence(self, store, epoch):
        if epoch <= self.epochs[store]:
            raise WrongEpochError
        self.epochs[store] = epoch

    def append(self, store, epoch, record):
        if epoch != self.epochs[store]:
            raise WrongEpochError
        self.logs[store].append(record)
        self.committed = min(len(log) for log in self.logs.values())
