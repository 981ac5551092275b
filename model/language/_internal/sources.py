"""Where the leaves of a composite value come from: a computed value, one of several places, the elements of a sequence.

The state being staged is a source too (`draft.Draft`), the only one that assignments ultimately reach.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NoReturn, Protocol, TypeAlias

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.clashes import Clash
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr

#: The condition under which a place is the one meant, and the place's first leaf.
Candidate: TypeAlias = "tuple[Expr, int]"


class Source(Protocol):
    """Numbered leaves that can be read and perhaps assigned."""

    def load(self, leaf: int) -> Expr: ...

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:
        """`when` says where the leaf is the one meant; elsewhere `value` is what it holds already."""

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        """An assignment makes sense only where `value`, which is `what`, lies in `domain`. Ranges must show that it
        does once the step has been staged: a cell that is not there cannot report a model error."""

    def forbid(self, leaf: int, clash: Clash) -> None:
        """The step is a model error, reported for this leaf, in the states where the clash occurs."""

    def _part(self) -> Source:
        """The source of a container inside this one that is looked up now (see `aliases`)."""
        return self

    def _frozen(self) -> Source:
        """The leaves as they are now."""
        return self

    def _addresses(self, leaf: int) -> dict[int, Expr]:  # noqa: ARG002  # a source's signature
        """The cells of the state that a leaf may be, each with its condition."""
        return {}

    def _release(self, addresses: dict[int, Expr], width: int) -> None:  # noqa: ARG002  # a source's signature
        """The containers that begin at these cells are about to be replaced."""
        return

    def _follow(self) -> None:
        """This reference stays with its place, which has just been assigned `where(condition, other, reference)`."""
        return


class Computed(Source):
    """The leaves of a value that is not stored anywhere. A computed set may have `strays`: members outside its domain,
    by code, each with its condition."""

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
    """The elements of a sequence, which are read only: assigned by offset, a place beyond the length could come to hold
    something, and then equal sequences would no longer be equal states."""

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


class Default(list[Expr]):
    """The leaves that `m.get(key, default)` gives for a missing key. Changing that result changes them."""

    def __call__(self, leaf: int) -> Expr:
        return self[leaf]


class Chosen(Source):
    """One of several equally shaped places, by a symbolic key (with the domain that it must be in when something is
    assigned). A key that fits none reads as `otherwise` says, leaf by leaf."""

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
        if self._key is not None:
            self._source.rely_on(*self._key, "the key of this assignment")
        for condition, base in self._places:
            old = self._source.load(base + leaf)
            self._source.store(base + leaf, ex.choose(condition, value, old), (*when, condition))
        if isinstance(self._otherwise, Default):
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
            cell: ex.conjunction((condition, inner))
            for condition, base in self._places
            for cell, inner in self._source._addresses(base + leaf).items()
        }

    def _release(self, addresses: dict[int, Expr], width: int) -> None:
        self._source._release(addresses, width)

    def _follow(self) -> None:
        self._source._follow()
