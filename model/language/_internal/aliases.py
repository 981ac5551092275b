"""References to parts of the state, which behave like Python's.

After `own = state.replicas[r]`, `own` reads and writes the state. Assigning to `state.replicas[r]` or `state.replicas`
puts another value there, and `own` keeps the old one. With symbolic keys that happens in some states only, so the draft
lists each replacement with its condition, and a reference knows when each step of its path was looked up.

There is one exception, on which released protocols rely. After `state.nodes[n] = where(newer, fresh, me)`, an action
that goes on to assign through `me` means the place, because Python would lose the assignment. One that only reads `me`
could mean either value, and is refused.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.clashes import REPLACED, Clash, Effect
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.sources import Source
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr


@dataclass(frozen=True, slots=True)
class Replacement:
    """Where `condition` holds, the container `depth` steps below the state was replaced, and a leaf held `old`."""

    time: int
    depth: int
    condition: Expr
    old: Expr
    place: SourceLocation | None


@dataclass(slots=True)
class Followed:
    """How a reference was used after it stayed with its place through the replacement at `time`."""

    time: int
    place: SourceLocation | None
    read_at: SourceLocation | None = None
    is_written: bool = False

    def want_unambiguous(self) -> None:
        if self.read_at and not self.is_written:
            raise ModelError(
                "this could mean the value before or after it was replaced",
                where=self.read_at,
                why=f"It was replaced at {self.place}",
                instead="Look it up again for the new value, or take copy_of(...) beforehand for the old one",
            )


class _Draft(Source, Protocol):
    """What references share through `draft.Draft`."""

    cells: list[Expr]
    _scope: Expr
    _time: int
    _replaced: dict[int, list[Replacement]]
    _followed: list[Followed]


class Alias:
    """The draft as a reference sees it. `times` has an entry for each step of the path. A frozen reference has the
    `past`: the time and the cells when it was frozen."""

    __slots__ = ("_draft", "_followed", "_past", "_times")

    def __init__(
        self,
        draft: _Draft,
        times: tuple[int, ...],
        past: tuple[int, list[Expr]] | None = None,
        followed: tuple[Followed, ...] = (),
    ) -> None:
        self._draft = draft
        self._times = times
        self._past = past
        self._followed = followed

    def _part(self) -> Alias:
        return Alias(self._draft, (*self._times, self._draft._time), self._past, self._followed)

    def _frozen(self) -> Alias:
        past = self._past or (self._draft._time, self._draft.cells.copy())
        return Alias(self._draft, self._times, past, self._followed)

    def _follow(self) -> None:
        draft = self._draft
        draft._followed.append(Followed(draft._time - 1, here()))
        self._times = (draft._time,) * len(self._times)
        self._followed = (*self._followed, draft._followed[-1])

    def load(self, leaf: int) -> Expr:
        value = self._draft.load(leaf)
        if self._past:
            value = self._past[1][leaf]
        if leaf in self._draft._replaced:
            for each in reversed(self._replacements(leaf)):
                value = ex.choose(each.condition, each.old, value)
            for use in self._followed:
                if any(each.time == use.time and each.old is not value for each in self._draft._replaced[leaf]):
                    use.read_at = use.read_at or here()
        return value

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:
        draft = self._draft
        for use in self._followed:
            use.is_written = True
        for each in self._replacements(leaf):
            is_stale = ex.conjunction((*when, each.condition))
            if is_stale is ex.TRUE:
                raise ModelError(
                    "this changes a value that was replaced, and is no longer part of the state",
                    where=here(),
                    why=f"It was replaced at {each.place}",
                    instead="Look it up again after that assignment",
                )
            draft.forbid(leaf, Clash(is_stale, 1, REPLACED, _effect=Effect.STOPS))
            value = ex.choose(each.condition, draft.cells[leaf], value)
        draft.store(leaf, value)

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        self._draft.rely_on(value, domain, what)

    def forbid(self, leaf: int, clash: Clash) -> None:
        self._draft.forbid(leaf, clash)

    def _addresses(self, leaf: int) -> dict[int, Expr]:
        return {leaf: ex.negate(ex.disjunction(each.condition for each in self._replacements(leaf)))}

    def _release(self, addresses: dict[int, Expr], width: int) -> None:
        draft = self._draft
        place = here()
        for base, there in addresses.items():
            condition = ex.conjunction((draft._scope, there))
            if condition is ex.FALSE:
                continue
            for leaf in range(base, base + width):
                replacement = Replacement(draft._time, len(self._times), condition, draft.cells[leaf], place)
                draft._replaced.setdefault(leaf, []).append(replacement)
        draft._time += 1

    def _replacements(self, leaf: int) -> list[Replacement]:
        """Those of this value, or of one around it, since it was looked up; the earliest first."""
        listed = self._draft._replaced.get(leaf)
        if not listed:
            return []
        times = self._times
        now = self._past[0] if self._past else self._draft._time
        return [each for each in listed if each.depth <= len(times) and times[each.depth - 1] <= each.time < now]
