"""Lets a user's design redefine the terms in which Kafka's safety proof is stated.

A design that elects other replicas, for example, marks a function with `@restates("electable")`. The shipped lemmas
then use that function through `Terms.value`. Actions and invariants never see these terms. Only `assigned`
changes a property, `Recoverability`.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Truth, all_of
from tidegauge.model.language.marks import Function
from tidegauge.model.language.staging.source_location import definition

ASSIGNED: Final = "assigned"
MAY_LACK: Final = "may_lack"
#: Each term with its parameters after the state.
TERMS: Final = {
    "electable": ("replica",),
    "can_commit": ("leader",),
    "waits_for": ("leader", "follower"),
    "starts_able_to_commit": ("epoch",),
    "starts_waiting_for": ("epoch", "follower"),
    "counts": ("replica", "offset"),
    MAY_LACK: ("replica", "offset"),
    ASSIGNED: ("replica",),
}


class Members(NamedTuple):
    """A set of replicas, of which lemmas only ask who is in it."""

    has: Callable[[Replica], Truth]


@dataclass(frozen=True, eq=False)
class Terms:
    """`used` collects the terms that lemmas have asked for, whether or not they are restated."""

    restated: Mapping[str, Function] = field(default_factory=dict)
    used: set[str] = field(default_factory=set)

    def value(self, term: str, default: Truth, *arguments: Any) -> Truth:
        """Return the user's form of the term for these arguments, or `default` if the term is not restated."""
        self.used.add(term)
        if (function := self.restated.get(term)) is None:
            return default
        if not isinstance(value := function(*arguments), Truth | bool):
            what = f"this restates {term}, and gives no truth value"
            raise ModelError(what, where=definition(function), instead="Return a condition")
        return all_of(value)
