"""Short lemmas, as Python source, that are false in a given state.

Each forbids one or two comparisons that hold there. The keys of maps and sets become quantified variables, so a lemma
that is guessed from one replica or offset is about all of them.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import Any, Final

from tidegauge.model.language.domains import BOOL, INT, Field, Key, Length, Option, Record, Scalar, Scalarset, Set
from tidegauge.model.language.protocol import Cell, Protocol, State

#: Until a lemma is written out, a quantified variable is its number between two `@`.
_VARIABLE: Final = re.compile(r"@(\d+)@")
_RELATIONS: Final = {"==": operator.eq, "!=": operator.ne, "<": operator.lt, "<=": operator.le}
_OPPOSITES: Final = {"==": "!=", "!=": "==", "<": ">=", "<=": ">"}


@dataclass(frozen=True, slots=True)
class _Term:
    """Its `values` are in the given state, and then in each sample."""

    source: str
    domain: Scalar
    values: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class _Atom:
    """A condition that holds in the given state. `samples` has a bit for each sample in which it holds too."""

    source: str
    opposite: str
    samples: int


class Candidates:
    """Lemmas about some `cells` that exclude `state`, but none of the reachable `samples` for the same keys."""

    def __init__(self, protocol: Protocol, cells: Sequence[Cell], state: State, samples: Sequence[State]) -> None:
        self._variables = Record(**protocol.variables)
        self._count = len(samples) + 1
        self._keys: dict[Key, str] = {}  # each with the source of what it ranges over
        self._terms = [
            _Term(source, cell.domain, tuple(each[cell.number] for each in (state, *samples)))
            for cell in cells
            if (source := self._source(cell))
        ]

    def bodies(self) -> list[str]:
        """The expressions, simplest first."""
        atoms = list(self._atoms())
        single = [self._quantified(each.opposite) for each in atoms if not each.samples]
        pairs = [(a, b) for a, b in combinations(atoms, 2) if a.samples and b.samples and not a.samples & b.samples]
        double = [self._implication(*pair) for pair in pairs]
        return list(dict.fromkeys((*sorted(single, key=len), *sorted(double, key=len))))

    def _source(self, cell: Cell) -> str:
        """Empty for an element of a sequence, which may be out of use."""
        source = "state"
        domain: Any = self._variables
        for part in cell.path.parts:
            if isinstance(part, Field):
                source, domain = f"{source}.{part.name}", domain.fields[part.name]
            elif isinstance(part, Key):
                members = f"{source}.members()" if isinstance(domain, Set) else source
                known = (each for key, each in self._keys.items() if key.domain == part.domain and "@" not in each)
                self._keys.setdefault(part, next(known, members))
                variable = f"@{list(self._keys).index(part)}@"
                if isinstance(domain, Set):
                    return f"{source}.has({variable})"
                source, domain = f"{source}[{variable}]", domain.value
            else:
                return f"{source}.length" if isinstance(part, Length) else ""
        return source

    def _atoms(self) -> Iterator[_Atom]:
        keys = [self._fixed(f"@{n}@", key.domain, key.code) for n, key in enumerate(self._keys)]
        for at, term in enumerate(self._terms):
            if term.domain.sort == BOOL:
                texts = (term.source, f"~{term.source}")[:: 1 if term.values[0] else -1]
                yield _Atom(texts[0], texts[1], _bits(value == term.values[0] for value in term.values[1:]))
                continue
            others = (each for each in (*keys, *self._terms[:at]) if each.domain.sort == term.domain.sort)
            for other in others:
                yield from _compared(term, other, ("<", "<=") if term.domain.sort == INT else ("==", "!="))
                yield from _compared(other, term, ("<", "<=") if term.domain.sort == INT else ())
            for constant in self._constants(term):
                yield from _compared(term, constant, ("==", "!="))

    def _constants(self, term: _Term) -> Iterator[_Term]:
        """Its lowest value and its present one, unless that would name a member of a scalarset."""
        domain = term.domain
        for code in sorted({domain.low, term.values[0]}):
            if isinstance(domain, Option) and code == domain.low:
                yield self._fixed("none", domain, code)
            elif not isinstance(domain.without_none, Scalarset):
                literal = repr(domain.to_json(code))
                yield self._fixed(_VARIABLE.sub(r"\\x40\1\\x40", literal), domain, code)  # a name is no variable

    def _fixed(self, source: str, domain: Scalar, code: int) -> _Term:
        return _Term(source, domain, (code,) * self._count)

    def _implication(self, one: _Atom, other: _Atom) -> str:
        if "none" in one.source and "none" not in other.source:  # "then it is not none" reads best as the conclusion
            one, other = other, one
        return self._quantified(f"implies(\n    {one.source},\n    {other.opposite},\n)")

    def _quantified(self, body: str) -> str:
        ranges, used = list(self._keys.items()), {int(each) for each in _VARIABLE.findall(body)}
        for number in reversed(range(len(ranges))):  # a range mentions only earlier variables
            used |= {int(each) for each in _VARIABLE.findall(ranges[number][1]) if number in used}
        if not used:
            return body
        names: dict[int, str] = {}
        for number in sorted(used):
            domain = ranges[number][0].domain
            stem = re.sub(r"\W", "_", domain.name.lower()) if isinstance(domain, Scalarset) else "key"
            same = sum(name.rstrip("0123456789") == stem for name in names.values())
            names[number] = f"{stem}{same + 1}" if same else stem
        lines = [*body.splitlines(), *(f"for @{number}@ in {ranges[number][1]}" for number in sorted(used))]
        source = "all_of(\n" + "".join(f"    {each}\n" for each in lines) + ")"
        return _VARIABLE.sub(lambda found: names[int(found[1])], source)


def _compared(left: _Term, right: _Term, relations: Sequence[str]) -> Iterator[_Atom]:
    for sign in relations:
        holds = map(_RELATIONS[sign], left.values, right.values)
        if next(holds):
            opposite = f"{left.source} {_OPPOSITES[sign]} {right.source}"
            yield _Atom(f"{left.source} {sign} {right.source}", opposite, _bits(holds))


def _bits(truths: Iterator[bool]) -> int:
    return sum(truth << at for at, truth in enumerate(truths))
