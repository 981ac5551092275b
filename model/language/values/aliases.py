"""Makes a local variable that refers to a part of the state behave as it would in ordinary Python.

    me = state.nodes[n]      # `me` reads and writes the state
    state.nodes[k] = fresh   # if k == n, `me` must keep the old record
    me.term                  # gives: the old term if k == n, else the current term of node n

That takes work, because the state is not made of objects. Assigning a record overwrites its leaves, and `k == n` may
hold in some states only.

So `me` reaches the draft through an `Alias`, which remembers when it was looked up. Time counts the replacements of
containers. The container classes in `containers` and `composites` make these calls for the three lines above:

1. `_part` makes the alias for `me`, at time 0.
2. `_addresses` finds the leaves of node k. `_release` logs their old values under time 0, and the time becomes 1.
3. `load` undoes the replacements from time 0 on. `store` would refuse to write to a record that has left the state.

There is one exception, on which released protocols rely:

    state.nodes[n] = where(newer, fresh, me)
    me.vote = x              # meant for `state.nodes[n]`; Python would lose it where `newer` holds

`Composite._replace` sees that the branch `me` is the target itself, and calls its `_follow`. From then on, `me` counts
as looked up after the replacement, and has the new value. If the action reads `me` but never assigns through it, it
could mean either value, and is refused.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.staging.clashes import REPLACED, Clash, Effect
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.sources import Source


@dataclass(frozen=True, slots=True)
class Replacement:
    """A log entry: where `condition` holds, a container was replaced while one of its leaves held `old`.

    `depth` is the length of the container's path, such as 2 for `state.nodes[k]`. `place` is the source line.
    """

    time: int
    depth: int
    condition: Expr
    old: Expr
    place: SourceLocation | None


@dataclass(slots=True)
class Followed:
    """Records how a reference is used after it has followed its location through the replacement at `time`."""

    time: int
    place: SourceLocation | None
    # the first read for which the old and the new value differ
    read_at: SourceLocation | None = None
    is_written: bool = False

    def want_unambiguous(self) -> None:
        """Raise `ModelError` if the reference was read, and no assignment through it shows which value is meant."""
        if self.read_at and not self.is_written:
            raise ModelError(
                "this could mean the value before or after it was replaced",
                where=self.read_at,
                why=f"It was replaced at {self.place}",
                instead="Look it up again for the new value, or take copy_of(...) beforehand for the old one",
            )


class AliasHistory:
    """The replacements of containers in one draft, which all of its aliases share."""

    def __init__(self) -> None:
        self.time = 0  # how many containers have been replaced
        self.replacements: dict[int, list[Replacement]] = {}  # by leaf, oldest first
        self._followed: list[Followed] = []

    def record_replacement(self, targets: dict[int, Expr], width: int, depth: int, cells: list[Expr]) -> None:
        """Log the old values of a container of `width` leaves, and advance the time.

        `targets` maps the first leaf of each possible target to the condition under which it is replaced.
        """
        location = here()
        for base, condition in targets.items():
            if condition is ex.FALSE:
                continue
            for leaf in range(base, base + width):
                replacement = Replacement(self.time, depth, condition, cells[leaf], location)
                self.replacements.setdefault(leaf, []).append(replacement)
        self.time += 1

    def follow_latest_replacement(self) -> Followed:
        """Return a new record for the uses of a reference, which `require_unambiguous_reads` will check."""
        use = Followed(self.time - 1, here())
        self._followed.append(use)
        return use

    def require_unambiguous_reads(self) -> None:
        """Once the action has run, raise `ModelError` if a read could mean either an old value or its replacement."""
        for use in self._followed:
            use.want_unambiguous()


class _Draft(Source, Protocol):
    """What references share through `draft.Draft`."""

    cells: list[Expr]
    # the condition of the enclosing `if` and `when` blocks
    _scope: Expr
    _aliases: AliasHistory


class Alias:
    """The draft as one reference sees it. A symbolic container reads and assigns its numbered leaves through this.

    `times` says when each part of the reference's path was looked up: for `state.nodes[n]`, first `nodes` and then
    `[n]`. `past` is set only in a snapshot, and has the time and the draft's values when that was taken. `followed` has
    an entry for each `_follow` of this reference, or of one that it was looked up through.
    """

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
        """Return the alias for a container inside this one, which is being looked up now."""
        return Alias(self._draft, (*self._times, self._draft._aliases.time), self._past, self._followed)

    def _frozen(self) -> Alias:
        """Return a snapshot for a sequence's element, whose slot a later `pop` may refill.

        The caller wraps it in a read-only view, so `store` is never called on a snapshot.
        """
        past = self._past or (self._draft._aliases.time, self._draft.cells.copy())
        return Alias(self._draft, self._times, past, self._followed)

    def _follow(self) -> None:
        """Follow the location through the latest replacement, by treating the path as looked up afresh."""
        history = self._draft._aliases
        self._times = (history.time,) * len(self._times)
        self._followed = (*self._followed, history.follow_latest_replacement())

    def load(self, leaf: int) -> Expr:
        """Return a leaf's value, or its old value in the states where its container has been replaced."""
        # Even a frozen reference loads from the draft, which tracks what the action has read.
        value = self._draft.load(leaf)
        if self._past:
            _, past_cells = self._past
            value = past_cells[leaf]
        if leaf in self._draft._aliases.replacements:
            # The earliest replacement is applied last, so that it wins.
            for replacement in reversed(self._list_replacements(leaf)):
                value = ex.choose(replacement.condition, replacement.old, value)
            # Had the reference not followed a replacement, it would give that replacement's old value. So the read is
            # ambiguous if the two differ.
            for use in self._followed:
                if any(
                    replacement.time == use.time and replacement.old is not value
                    for replacement in self._draft._aliases.replacements[leaf]
                ):
                    use.read_at = use.read_at or here()
        return value

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:
        """Assign to a leaf. That is a model error in the states where its container has been replaced."""
        draft = self._draft
        for use in self._followed:
            use.is_written = True
        for replacement in self._list_replacements(leaf):
            # `when` has the conditions under which this leaf is the target, if a key depends on the state.
            is_stale = ex.conjunction((*when, replacement.condition))
            if is_stale is ex.TRUE:
                raise ModelError(
                    "this changes a value that was replaced, and is no longer part of the state",
                    where=here(),
                    why=f"It was replaced at {replacement.place}",
                    instead="Look it up again after that assignment",
                )
            # Where `is_stale` is true (1), the step fails at this line, and the leaf keeps its value.
            draft.forbid(leaf, Clash(is_stale, 1, REPLACED, _effect=Effect.STOPS))
            value = ex.choose(replacement.condition, draft.cells[leaf], value)
        draft.store(leaf, value)

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        """Pass on to the draft that `value`, such as a map's key, must be proved to lie in `domain`."""
        self._draft.rely_on(value, domain, what)

    def forbid(self, leaf: int, clash: Clash) -> None:
        """Pass on to the draft an error that occurs only in some states, and so cannot simply be raised."""
        self._draft.forbid(leaf, clash)

    def _addresses(self, leaf: int) -> dict[int, Expr]:
        """Map the leaf to the condition under which this reference still reaches it in the state."""
        return {leaf: ex.negate(ex.disjunction(replacement.condition for replacement in self._list_replacements(leaf)))}

    def _release(self, addresses: dict[int, Expr], width: int) -> None:
        """Log the old values of a container of `width` leaves that is about to be overwritten.

        `addresses` maps the first leaf of each possible target to the condition under which it is the target.
        """
        draft = self._draft
        targets = {base: ex.conjunction((draft._scope, is_target)) for base, is_target in addresses.items()}
        draft._aliases.record_replacement(targets, width, depth=len(self._times), cells=draft.cells)

    def _list_replacements(self, leaf: int) -> list[Replacement]:
        """List the replacements of this container, or of an enclosing one, since it was looked up, earliest first."""
        log = self._draft._aliases.replacements.get(leaf)
        if not log:
            return []
        times = self._times
        end_time = self._past[0] if self._past else self._draft._aliases.time
        # Replacing something deeper, such as `me.log`, changes `me` but does not detach it. Any other replacement
        # counts if it came after that part of the path was looked up, and before any snapshot.
        return [
            replacement
            for replacement in log
            if replacement.depth <= len(times) and times[replacement.depth - 1] <= replacement.time < end_time
        ]
