"""Records of what the proof of a similar protocol needed, which the prover tries first.

A record lists *moves*: the instances of quantifiers, and the comparisons of sets, that the solver was given. It names
their formulas by digest. It is only advice, since those names can only pick among the prover's own formulas.

A formula is *closed* if it has no free variable. The `unknowns` are those that the solver has met so far.
"""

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

#: The length of a formula's name, which is the start of its digest.
_LETTERS: Final = 8
#: The key that stands in place of a step, for the records of the proofs that the lemmas imply a goal.
CONSEQUENCES: Final = "consequences"


class Record(NamedTuple):
    """What one proof needed: the names of further premises, and the moves.

    An instance is written `[quantifier, index, what to add]`. A comparison is written
    `[[count, count], [is complement, is complement], listed indices]`, with "" for the empty set.
    """

    premises: Sequence[str] = ()
    moves: Sequence[Any] = ()


#: The records of one step, by the name of a claim, or of a goal if that is a hint.
Records: TypeAlias = Mapping[str, Record]

_Move: TypeAlias = tuple[str, str, int] | tuple[tuple[str, str], tuple[bool, bool], list[str]]
_Find: TypeAlias = Callable[[str], Formula | None]
_File: TypeAlias = dict[str, dict[str, tuple[list[str], list[_Move]]]]


def read_records(path: Path) -> dict[str, Records]:
    """Read the records of each step. A file that is missing or damaged has none."""
    steps = read_object(path)
    if not has_shape(steps, _File):
        return {}
    return {step: {name: Record(*each) for name, each in records.items()} for step, records in steps.items()}


class Names(Digests):
    """Names closed formulas by short digests, and finds again each that it has seen."""

    def __init__(self) -> None:
        super().__init__()
        self._formulas: dict[str, Formula] = {}
        self.name(f.ZERO)

    def _noted(self, node: Any, digest: str) -> None:
        if not node.free:
            self._formulas[digest[:_LETTERS]] = node

    def name(self, formula: Formula) -> str:
        """Return the name of a formula. From then on, it and its closed parts can be found by their names."""
        return self._text(formula)[:_LETTERS]

    def moves(self, record: Record, unknowns: Collection[Formula]) -> Iterator[Move]:
        """Yield the moves of a record whose formulas still exist.

        As the caller makes a move, it may add to the `unknowns`. A later move may be about those.
        """
        named = 0  # how many of the unknowns have a name

        def find(name: str) -> Formula | None:
            nonlocal named
            if name not in self._formulas:
                for each in islice(unknowns, named, None):
                    self.name(each)
                named = len(unknowns)
            return self._formulas.get(name)

        # Go through the remaining moves again, for as long as a pass finds one.
        waiting = [*record.moves]
        while waiting:
            left = []
            for each in waiting:
                is_instance = isinstance(each[-1], int)  # a comparison ends in a list
                move = _instance(find, *each) if is_instance else _comparison(find, *each)
                if move:
                    yield move
                else:
                    left.append(each)
            if len(left) == len(waiting):
                return
            waiting = left


def _instance(find: _Find, quantifier_name: str, index_name: str, offset: int) -> Instance | None:
    """Return the instance with these names, unless one is unknown or names a formula of the wrong sort."""
    quantifier = find(quantifier_name)
    index = find(index_name)
    if not quantifier or not index:
        return None
    if quantifier.kind is f.ALL and index.sort == INT:
        return Instance(quantifier, f.add(index, f.constant(offset)))
    return None


def _comparison(
    find: _Find, counts: Sequence[str], complements: Sequence[bool], indices: Sequence[str]
) -> Comparison | None:
    """Return the comparison with these names, unless one is unknown or names a formula of the wrong sort."""
    found = {name: find(name) for name in counts if name}
    tallies = {name: each for name, each in found.items() if each and each.kind is f.COUNT}
    listed = tuple(each for each in map(find, indices) if each and each.sort == INT)
    is_complete = len(tallies) == len(found) and len(listed) == len(indices)
    if not (tallies and is_complete):
        return None
    # Both sets must be subsets of the same range.
    low, high, _ = next(iter(tallies.values())).args
    if any(each.args[:2] != (low, high) for each in tallies.values()):
        return None
    sets = [Counted(low, high, tallies.get(name), bool(flag)) for name, flag in zip(counts, complements, strict=True)]
    return Comparison(sets[0], sets[1], listed)
