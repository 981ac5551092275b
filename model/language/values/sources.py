"""Decides where a read or an assignment in a model really goes, such as that of `state.nodes[state.leader].term`.

A model's code runs on formulas that stand for all states at once, so it is not known which node leads. With nodes A and
B, the read gives "A's term if the leader is A, else B's". Assigning 3 changes both terms: A's becomes "3 if the leader
is A, else as before", and B's likewise.

Records, maps, sets and sequences need not know this. Each is a row of numbered scalars, called leaves, which it reads
and assigns through a `Source`:

    draft.Draft   the state itself, which every assignment ultimately reaches; its leaves are called cells
    Chosen        an entry whose key depends on the state, as above
    Computed      a temporary value, such as `a | b`, which cannot be assigned
    Elements      an element of a sequence, which is read-only
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NoReturn, Protocol, TypeAlias

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.staging.clashes import Clash
from tidegauge.model.language.staging.source_location import here

#: A location that a symbolic key may select: the condition under which it does, and the location's first leaf.
Candidate: TypeAlias = "tuple[Expr, int]"


class Source(Protocol):
    """Numbered leaves that can be read and perhaps assigned."""

    def load(self, leaf: int) -> Expr: ...

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:
        """Assign to a leaf. The leaf is the target where all of `when` hold, and elsewhere `value` is its old value."""

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        """Record the obligation that `value` lies in `domain`. `what` names the value in the error message.

        Interval analysis must prove this once the step is staged, since a missing entry has no cell to signal an error.
        """

    def forbid(self, leaf: int, clash: Clash) -> None:
        """Make the step a model error, reported for this leaf, in the states where `clash.occurs` holds.

        A clash is an error with a condition, since an action runs once for all states and cannot simply raise.
        """

    # The next five methods make references behave as in Python:
    #
    #     me = state.nodes[n]      `_part` gives `me` a source of its own.
    #     state.nodes[n].term = 1  `me` sees this change. A source from `_frozen` would not.
    #     state.nodes[n] = fresh   `_addresses` finds the record's cells, and `_release` saves their values for `me`.
    #
    # `aliases.Alias` does that work. These defaults suit values outside the state, which cannot be replaced.
    def _part(self) -> Source:
        """Return the source for a nested container that is being looked up now."""
        return self

    def _frozen(self) -> Source:
        """Return a source that keeps the leaves as they are now."""
        return self

    def _addresses(self, leaf: int) -> dict[int, Expr]:  # noqa: ARG002  # a source's signature
        """Map each cell of the state that a leaf may refer to, to the condition under which it does."""
        return {}

    def _release(self, addresses: dict[int, Expr], width: int) -> None:  # noqa: ARG002  # a source's signature
        """Save the old values of a container of `width` leaves, which begins at one of these cells."""
        return

    def _follow(self) -> None:
        """Undo the latest `_release` for this reference, so that it sees the new value.

        After `state.nodes[n] = where(newer, fresh, me)`, this lets `me` go on standing for `state.nodes[n]`.
        """
        return


class Computed(Source):
    """The leaves of a value that is not stored anywhere.

    A set has a leaf for each possible member, but `isr.including(leader)` may also contain none, which has no leaf.
    `strays` maps the number of each such member to the condition that it is there. The set operations read it.
    """

    def __init__(self, exprs: tuple[Expr, ...], strays: dict[int, Expr] | None = None) -> None:
        self._exprs = exprs
        self._strays = {code: flag for code, flag in (strays or {}).items() if flag is not ex.FALSE}

    def load(self, leaf: int) -> Expr:
        return self._exprs[leaf]

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:  # noqa: ARG002  # a source's signature
        raise ModelError(
            "a computed value cannot be assigned to", where=here(), instead="Assign to a part of the state"
        )

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        pass  # storing is refused anyway

    def forbid(self, leaf: int, clash: Clash) -> None:
        pass


class Elements(Source):
    """A read-only view of a sequence's elements.

    An assignment by offset could fill a slot beyond the length, and equal sequences would no longer be equal states.
    `before_read` is an optional callback for each read, which sequences themselves do not use.
    """

    def __init__(self, source: Source, before_read: Callable[[], None] = lambda: None) -> None:
        self._source = source
        self._before_read = before_read

    def load(self, leaf: int) -> Expr:
        self._before_read()
        return self._source.load(leaf)

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:  # noqa: ARG002  # a source's signature
        refuse_element()

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        pass  # storing is refused anyway

    def forbid(self, leaf: int, clash: Clash) -> None:
        pass


def refuse_element() -> NoReturn:
    raise ModelError(
        "an element of a sequence cannot be assigned to",
        where=here(),
        instead="Use append(...), pop(...) and truncate(...), or keep what changes in a Map",
    )


class DefaultLeaves(list[Expr]):
    """The leaves that `m.get(key, default)` gives for a missing key. Changing that result changes them."""

    def __call__(self, leaf: int) -> Expr:
        return self[leaf]


class Chosen(Source):
    """One of several locations of equal shape, selected by a symbolic key.

    A read is a chain of if-then-else over the `places`, which ends in `otherwise(leaf)` for a key that matches none. An
    assignment updates every location under its condition, and needs the `key` to be in the domain that comes with it.
    """

    def __init__(
        self,
        source: Source,
        places: tuple[Candidate, ...],
        otherwise: Callable[[int], Expr],
        key: tuple[Expr, Scalar] | None = None,
    ) -> None:
        self._source = source
        self._places = places
        self._otherwise = otherwise
        self._key = key

    def load(self, leaf: int) -> Expr:
        value = self._otherwise(leaf)
        for condition, base in reversed(self._places):
            value = ex.choose(condition, self._source.load(base + leaf), value)
        return value

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:
        # With a key that matches no location, the assignment would vanish, so the key must be proved valid.
        if self._key is not None:
            self._source.rely_on(*self._key, "the key of this assignment")
        for condition, base in self._places:
            old_value = self._source.load(base + leaf)
            self._source.store(base + leaf, ex.choose(condition, value, old_value), (*when, condition))
        # As in Python, changing the result of `m.get(key, default)` changes the default if the key is missing.
        if isinstance(self._otherwise, DefaultLeaves):
            self._otherwise[leaf] = value

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        self._source.rely_on(value, domain, what)

    def forbid(self, leaf: int, clash: Clash) -> None:
        for condition, base in self._places:
            self._source.forbid(base + leaf, clash.under(condition))

    def _part(self) -> Source:
        return Chosen(self._source._part(), self._places, self._otherwise, self._key)

    def _frozen(self) -> Source:
        return Chosen(self._source._frozen(), self._places, self._otherwise, self._key)

    def _addresses(self, leaf: int) -> dict[int, Expr]:
        return {
            cell: ex.conjunction((condition, inner_condition))
            for condition, base in self._places
            for cell, inner_condition in self._source._addresses(base + leaf).items()
        }

    def _release(self, addresses: dict[int, Expr], width: int) -> None:
        self._source._release(addresses, width)

    def _follow(self) -> None:
        self._source._follow()
