"""The terms of Kafka's argument that a machine may state in its own way. Only lemmas see them."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

from tidegauge.model.kafka.core.state import Replica
from tidegauge.model.language import Truth, all_of
from tidegauge.model.language.marks import Function

#: Each term with its parameters after the state.
TERMS: Final = {
    "electable": ("replica",),
    "can_commit": ("leader",),
    "waits_for": ("leader", "follower"),
    "starts_able_to_commit": ("epoch",),
    "starts_waiting_for": ("epoch", "follower"),
    "counts": ("replica", "offset"),
}


class Members(NamedTuple):
    """A set of replicas, of which lemmas only ask who is in it."""

    has: Callable[[Replica], Truth]


@dataclass(frozen=True, eq=False)
class Terms:
    """`used` collects the terms that lemmas have asked for, whether or not they are restated."""

    restated: Mapping[str, Function] = field(default_factory=dict)
    used: set[str] = field(default_factory=set)

    def value(self, term: str, usual: Truth, *arguments: Any) -> Truth:
        self.used.add(term)
        return all_of(self.restated[term](*arguments)) if term in self.restated else usual
