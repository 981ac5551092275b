"""Helps a model to make equivalent states equal, so that a search visits fewer of them.

`reset` clears values that nothing will read again. `Numbers` renumbers one kind of number throughout the state. For
example, a state that mentions only the epochs 0 and 2 can be merged with the one that has 0 and 1. With
`Numbers(values=["*epoch"], keys=["requests"])`, `occurs` shows that epoch 1 is unused. `renumber` then turns
`leader_epoch = 2` into 1, and moves `requests[2]` to `requests[1]`.

The nested state is stored as a flat array of scalars, called leaves or cells. Each holds a formula, since this code
runs once for all states. A record is a window on that array (`_source`) from the position `_base` on, and `leaves_of`
lists the leaves of its type (`_domain`). Each leaf has a path: in `replicas[A].log[0].epoch`, the names are `Field`
parts, A is a map's `Key`, and 0 is a sequence's `Slot`. A sequence has a fixed number of slots, and one more leaf for
its `Length`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Field, Key, Leaf, Length, Part, Path, Scalar, Slot
from tidegauge.model.language.missing_values import lowest
from tidegauge.model.language.scalars import Number, number
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.staging.draft import or_symbolic
from tidegauge.model.language.values.composites import load
from tidegauge.model.language.values.containers import RecordValue
from tidegauge.model.language.values.defaults import refuse_reset_of_default


# With unknown bounds there are no leaves, and `@or_symbolic` switches to another implementation.
@or_symbolic
def reset(record: Any, *fields: str) -> None:
    """Set the named fields of a record, or of the state, to their lowest values: false, none, empty or the start of a
    range. For example, `reset(own, "isr")` empties a broker's ISR."""
    for name in fields:
        domain, offset = record._field(name)
        refuse_reset_of_default(record._domain, name)
        if not isinstance(domain, Scalar):
            # After `old = own.log; reset(own, "log")`, `old` must keep its records, as after an assignment in Python.
            # So tell the storage that the container at these positions is being replaced.
            source = record._source._part()
            source._release(source._addresses(record._base + offset), len(leaves_of(domain)))
        for index, leaf in enumerate(leaves_of(domain), start=record._base + offset):
            record._source.store(index, lowest(leaf.domain))


class Numbers:
    """One kind of number, such as epochs, wherever it occurs in a state: as the value of the fields whose names match
    one of the shell patterns `values`, and as the key of the maps and sets whose names match one of `keys`."""

    def __init__(self, values: Iterable[str], keys: Iterable[str]) -> None:
        self._value_patterns = tuple(values)
        self._key_patterns = tuple(keys)
        self._paths: set[tuple[Part, ...]] = set()  # further fields, maps and sets

    def _including_domain(self, domain: Scalar, leaves: Iterable[Leaf]) -> Numbers:
        """Return a copy that also recognises the numbers by their declared type, whatever their fields are called."""
        extended = Numbers(self._value_patterns, self._key_patterns)
        for leaf in leaves:
            parts = leaf.path.parts
            # Add the leaf if it has that type, optional or not, and each enclosing map or set whose keys have it.
            extended._paths |= {parts} if leaf.domain.without_none is domain else set()
            extended._paths |= {
                parts[:index] for index, key in enumerate(parts) if isinstance(key, Key) and key.domain is domain
            }
        return extended

    def renumber(self, state: RecordValue, new: Callable[[Number], Number]) -> None:
        """Replace each number by its `new` one. If two keys get the same number, the entry of the higher one stays."""
        cells = _load_cells(state)
        new_cells = {}
        for path, value in cells.items():
            if self._holds_number(path, value):
                # An unused slot of a sequence must keep its lowest value, so that equal sequences stay equal states.
                value = ex.choose(_is_used(path, cells), new(number(value)).expr, value)
            # Move the value to the path with the renumbered keys. Keys are constants, so their new numbers are known
            # now.
            parts = list(path.parts)
            for index, key in self._find_number_keys(path):
                parts[index] = Key(key.domain, new(number(ex.constant(key.code))).expr.value)
            new_cells[Path(tuple(parts))] = value
        # An entry to which no key has moved is cleared.
        for index, leaf in enumerate(leaves_of(state._domain), start=state._base):
            if (value := new_cells.get(leaf.path, lowest(leaf.domain))) is not cells[leaf.path]:
                state._source.store(index, value)

    def _holds_number(self, path: Path, value: ex.Expr) -> bool:
        """Return whether a leaf's value is such a number. The length of a sequence of them is not."""
        return (
            value.sort == INT
            and not isinstance(path.parts[-1], Length)
            and self._matches(path.parts, self._value_patterns)
        )

    def _find_number_keys(self, path: Path) -> Iterator[tuple[int, Key]]:
        """Yield the keys in a path that are such numbers, each with its position in the path."""
        for index, part in enumerate(path.parts):
            if (
                isinstance(part, Key)
                and part.domain.sort == INT
                and self._matches(path.parts[:index], self._key_patterns)
            ):
                yield index, part

    def _matches(self, parts: tuple[Part, ...], patterns: Sequence[str]) -> bool:
        # A path such as `replicas[A].log[0].epoch` consists of fields, keys and slots. Its last field names it.
        name = next(part.name for part in reversed(parts) if isinstance(part, Field))
        return parts in self._paths or any(fnmatchcase(name, pattern) for pattern in patterns)


def _load_cells(state: RecordValue) -> dict[Path, ex.Expr]:
    return {leaf.path: value for leaf, value in zip(leaves_of(state._domain), load(state), strict=True)}


def _is_used(path: Path, cells: Mapping[Path, ex.Expr]) -> ex.Expr:
    """Return the condition that a path does not lie beyond the length of any sequence that it passes through."""
    return ex.conjunction(
        ex.less(ex.constant(part.index), cells[Path((*path.parts[:index], Length()))])
        for index, part in enumerate(path.parts)
        if isinstance(part, Slot)
    )
