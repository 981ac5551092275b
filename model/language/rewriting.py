"""Changes to many cells at once, for normalisers and renamings."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any

from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.composites import load
from tidegauge.model.language._internal.containers import RecordValue
from tidegauge.model.language._internal.draft import or_symbolic
from tidegauge.model.language.domains import INT, Field, Key, Leaf, Length, Part, Path, Scalar, Slot
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.gaps import lowest
from tidegauge.model.language.scalars import Number, Truth, number
from tidegauge.model.language.shapes import leaves_of


@or_symbolic
def reset(record: Any, *fields: str) -> None:
    """Give these fields of a record, or these variables of the state, their lowest values: false, none, empty."""
    for name in fields:
        domain, offset = record._field(name)
        if not isinstance(domain, Scalar):
            source = record._source._part()
            source._release(source._addresses(record._base + offset), len(leaves_of(domain)))
        for at, leaf in enumerate(leaves_of(domain), start=record._base + offset):
            record._source.store(at, lowest(leaf.domain))


class Numbers:
    """One kind of number, such as epochs, wherever it occurs in a state: as the value of the fields whose names match
    one of the shell patterns `values`, and as the key of the maps and sets whose names match one of `keys`."""

    def __init__(self, values: Iterable[str], keys: Iterable[str]) -> None:
        self._values = tuple(values)
        self._keys = tuple(keys)
        self._paths: set[tuple[Part, ...]] = set()  # further fields, maps and sets

    def _also_of(self, domain: Scalar, declared: Iterable[Leaf]) -> Numbers:
        """These numbers, and also the values and keys that are declared with this very domain."""
        more = Numbers(self._values, self._keys)
        for leaf in declared:
            parts = leaf.path.parts
            more._paths |= {parts} if leaf.domain.without_none is domain else set()
            more._paths |= {parts[:at] for at, key in enumerate(parts) if isinstance(key, Key) and key.domain is domain}
        return more

    def occurs(self, state: RecordValue, wanted: Number) -> Truth:
        """Whether a field holds the number, or a map has anything but the lowest values under it."""
        cells = _cells(state)
        found = []
        for leaf in leaves_of(state._domain):
            value = cells[leaf.path]
            if self._is_value(leaf.path, value):
                found.append(ex.conjunction((_is_used(leaf.path, cells), ex.equal(value, wanted.expr))))
            for _, key in self._keys_in(leaf.path):
                is_set = ex.negate(ex.equal(value, lowest(leaf.domain)))
                found.append(ex.conjunction((ex.equal(ex.constant(key.code), wanted.expr), is_set)))
        return Truth(Formula(Shape.ATOM, ex.disjunction(found)))

    def renumber(self, state: RecordValue, new: Callable[[Number], Number]) -> None:
        """Replace each number by its `new` one. If two keys get the same number, the entry of the higher one stays."""
        cells = _cells(state)
        moved = {}
        for path, value in cells.items():
            if self._is_value(path, value):
                value = ex.choose(_is_used(path, cells), new(number(value)).expr, value)
            parts = list(path.parts)
            for at, key in self._keys_in(path):
                parts[at] = Key(key.domain, new(number(ex.constant(key.code))).expr.value)
            moved[Path(tuple(parts))] = value
        for at, leaf in enumerate(leaves_of(state._domain), start=state._base):
            if (value := moved.get(leaf.path, lowest(leaf.domain))) is not cells[leaf.path]:
                state._source.store(at, value)

    def _is_value(self, path: Path, value: ex.Expr) -> bool:
        return value.sort == INT and not isinstance(path.parts[-1], Length) and self._has(path.parts, self._values)

    def _keys_in(self, path: Path) -> Iterator[tuple[int, Key]]:
        for at, part in enumerate(path.parts):
            if isinstance(part, Key) and part.domain.sort == INT and self._has(path.parts[:at], self._keys):
                yield at, part

    def _has(self, parts: tuple[Part, ...], patterns: Sequence[str]) -> bool:
        name = next(part.name for part in reversed(parts) if isinstance(part, Field))
        return parts in self._paths or any(fnmatchcase(name, pattern) for pattern in patterns)


def _cells(state: RecordValue) -> dict[Path, ex.Expr]:
    return {leaf.path: value for leaf, value in zip(leaves_of(state._domain), load(state), strict=True)}


def _is_used(path: Path, cells: Mapping[Path, ex.Expr]) -> ex.Expr:
    """False for the unused slots of sequences."""
    return ex.conjunction(
        ex.less(ex.constant(part.index), cells[Path((*path.parts[:at], Length()))])
        for at, part in enumerate(path.parts)
        if isinstance(part, Slot)
    )
