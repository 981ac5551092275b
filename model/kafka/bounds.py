"""How large the model is."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from typing import Final

from tidegauge.model.errors import UsageError

LARGEST_BOUND: Final = 1_000


@dataclass(frozen=True, slots=True)
class Bounds:
    """The size of a Kafka model.

    `records` is how many records producers may write, and `log_size` how many one log can hold. `epochs` counts the
    leader epochs, including epoch 0. `crashes` limits the crashes of all brokers together, and `losses` the crashes
    that lose records. `min_insync` is min.insync.replicas."""

    replicas: int = 3
    log_size: int = 2
    records: int = 2
    epochs: int = 3
    crashes: int = 0
    min_insync: int = 1
    losses: int = 0

    def __post_init__(self) -> None:
        for name, value in asdict(self).items():
            least = 0 if name in ("crashes", "losses") else 1
            if isinstance(value, bool) or not isinstance(value, int):
                raise UsageError(f"the bound {name} is {value!r}", key=name, instead="Give a whole number")
            if not least <= value <= LARGEST_BOUND:
                raise UsageError(
                    f"the bound {name} is {value}", key=name, instead=f"Give a number from {least} to {LARGEST_BOUND}"
                )


#: The bounds that can be unknown, each with its least value. The number of replicas is unknown only on request.
LEAST: Final = {"log_size": 1, "records": 1, "epochs": 1, "crashes": 0, "min_insync": 1, "losses": 0}
