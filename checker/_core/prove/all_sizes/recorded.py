"""What the proof of a similar protocol needed. It is advice: its names only pick among the prover's own formulas."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker._base.shapes import has_shape, read_object
from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.counting import Comparison, Counted
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.instances import Instance, Move
from tidegauge.checker._core.prove.all_sizes.stored import Digests
from tidegauge.model.language.domains import INT

_LETTERS: Final = 8
#: In place of a step, for what the lemmas imply.
CONSEQUENCES: Final = "consequences"


class Record(NamedTuple):
    """The names of further premises, and the moves. An instance is written `[quantifier, index, what to add]`. A
    comparison is `[[count, count], [is complement, is complement], listed indices]`, with "" for the empty set."""

    premises: Sequence[str] = ()
    moves: Sequence[Any] = ()


#: Those of one step, by the name of a claim, or of a goal if that is a hint.
Records: TypeAlias = Mapping[str, Record]

_Move: TypeAlias = tuple[str, str, int] | tuple[tuple[str, str], tuple[bool, bool], list[str]]
_File: TypeAlias = dict[str, dict[str, tuple[list[str], list[_Move]]]]


def read_records(path: Path) -> dict[str, Records]:
    """By step. A file that is missing or damaged has none."""
    steps = read_object(path)
    if not has_shape(steps, _File):
        return {}
    return {step: {name: Record(*each) for name, each in records.items()} for step, records in steps.items()}


class Names(Digests):
    """Short digests of closed formulas."""

    def __init__(self) -> None:
        super().__init__()
        self._formulas: dict[str, Formula] = {}
        self.name(f.ZERO)

    def _noted(self, node: Any, digest: str) -> None:
        if not node.free:
            self._formulas[digest[:_LETTERS]] = node

    def name(self, formula: Formula) -> str:
        return self._text(formula)[:_LETTERS]

    def moves(self, record: Record, unknowns: Collection[Formula]) -> Iterator[Move]:
        """Those whose parts still exist. Each may add to the `unknowns`, which a later one is about."""
        done = 0

        def find(name: str) -> Formula | None:
            nonlocal done
            if name not in self._formulas:
                for each in islice(unknowns, done, None):
                    self.name(each)
                done = len(unknowns)
            return self._formulas.get(name)

        waiting = [*record.moves]
        while waiting:
            left = []
            for each in waiting:
                if move := _move(find, *each):
                    yield move
                else:
                    left.append(each)
            waiting = left if len(left) < len(waiting) else []


def _move(find: Callable[[str], Formula | None], one: Any, other: Any, rest: Any) -> Move | None:
    if isinstance(rest, int):
        quantifier, index = find(one), find(other)
        if quantifier and index and quantifier.kind is f.ALL and index.sort == INT:
            return Instance(quantifier, f.add(index, f.constant(rest)))
        return None
    tallies = {name: each for name in one if name and (each := find(name)) and each.kind is f.COUNT}
    listed = tuple(each for name in rest if (each := find(name)) and each.sort == INT)
    if not tallies or tallies.keys() != {*one} - {""} or len(listed) < len(rest):
        return None
    low, high, _ = next(iter(tallies.values())).args
    if any(each.args[:2] != (low, high) for each in tallies.values()):
        return None
    sets = [Counted(low, high, tallies.get(name), bool(flag)) for name, flag in zip(one, other, strict=True)]
    return Comparison(sets[0], sets[1], listed)
