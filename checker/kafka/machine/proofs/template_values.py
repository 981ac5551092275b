"""The values that guessed lemmas speak of, and how to tell an epoch, an offset and a record's id apart."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple, TypeAlias

from tidegauge.checker.core.prove.guesses import Atom
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Option, Scalar

#: With these bounds, an epoch, an offset and a record's id have different domains. So a domain shows what a number is.
DISTINCT_BOUNDS: Final = {"log_size": 7, "epochs": 12, "records": 14}
LAST_EPOCH: Final = DISTINCT_BOUNDS["epochs"] - 1
#: The largest value of each type of number, at those bounds.
LARGEST_BY_TYPE: Final = {
    "Epoch": LAST_EPOCH,
    "Offset": DISTINCT_BOUNDS["log_size"],
    "RecordId": DISTINCT_BOUNDS["records"] - 1,
}


class Entries(NamedTuple):
    """A list with the type of a broker's log."""

    text: str
    first_cell: int


class Value(NamedTuple):
    """A scalar that atoms compare."""

    text: str
    expr: ex.Expr
    domain: Scalar  # at `DISTINCT_BOUNDS`
    is_new: bool  # whether the copy has added it
    length_of: Entries | None = None

    @property
    def number_text(self) -> str:
        """Python for the value that can be ordered. The machine's `number` turns None into -1."""
        return f"number({self.text})" if isinstance(self.domain, Option) else self.text


#: The brokers of one instance, each by its role, which is the Python for it: `{"m.sender": "A", "m.receiver": "B"}`.
BrokersByRole: TypeAlias = Mapping[str, str]
#: Each atom's Python, with its expression in one instance.
Atoms: TypeAlias = dict[Atom, ex.Expr]


def has_type(domain: Scalar, type_name: str) -> bool:
    return domain.sort == INT and domain.high == LARGEST_BY_TYPE[type_name]


def group_by_type(values: Iterable[Value]) -> dict[str, list[Value]]:
    """Return the epochs, the offsets and the ids among the values."""
    values = [*values]
    return {name: [value for value in values if has_type(value.domain, name)] for name in LARGEST_BY_TYPE}
