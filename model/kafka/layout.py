"""Tells the shared properties and lemmas which variables and messages a design has.

One definition of a property serves every machine, and the full model. While it is turned into a formula, two globals
answer for the design at hand:

    layout.has_retention                       whether a log can start at a later offset than 0
    rules.is_stored(state, replica, offset)    a function that the design supplies

They hold no data. Each access reads `mechanisms`, the dict of keyword arguments of the function that is being staged.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any, Final, cast

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language import Protocol, Record
from tidegauge.model.language.staging.draft import Draft, being_staged, draft_of
from tidegauge.model.language.values.containers import view

#: The key of the layout in `mechanisms`. No parameter can request it, and no plugin can provide it.
SELECTED: Final = "selected features"
#: The key of the overrides of one call, as in `crash(state, replica, recovery=mine)`. They are searched first.
PASSED: Final = "passed rules"


@dataclass(frozen=True)
class Layout:
    """The defaults describe the small machine."""

    has_acknowledgements: bool = True  # `acknowledged` and `visible`
    can_crash: bool = True  # brokers stop uncleanly
    has_crashes: bool = True  # `replicas.up`, which a user's code may also declare where no broker crashes
    has_broker_epochs: bool = True  # `replicas.registration`
    has_fencing: bool = True  # `quorum.fenced`
    has_eligible_replicas: bool = True  # `quorum.eligible`
    has_isr_requests: bool = True  # `replicas.proposal`

    # The machine with late messages has these.
    has_last_leader: bool = False  # `quorum.last_leader`
    has_isr_responses: bool = False  # `replicas.isr_response`, `unread` and `quorum.late_copies`

    # The machine with storage has these.
    has_shutdowns: bool = False  # `quorum.shutting_down`
    marks_clean_stops: bool = False  # `replicas.clean`
    has_retention: bool = False  # `replicas.log_start` and `deleted_records`
    excuses_deleted: bool = False  # the invariants do not miss a record that was deleted on purpose

    # Only the full model has these.
    can_reassign: bool = False  # an operator removes replicas
    has_removals: bool = False  # `quorum.removed`, which a user's code may also declare
    can_change_min_isr: bool = False  # `quorum.min_insync`
    has_failed_directories: bool = False  # `quorum.lost_directories`
    has_late_responses: bool = False  # `replicas.answers`
    has_compaction: bool = False  # `replicas.compacted`
    counts_recovered: bool = False  # `replicas.recovered`
    drops_known_requests: bool = False  # `replicas.known_record`
    keeps_whole_cache: bool = False  # after a crash, the epoch cache may be ahead of the log
    caches_at_first_append: bool = False  # a new leader has no entry for its epoch until it writes


class Lookup:
    """An object whose attributes are found by a function, each time that they are read."""

    def __init__(self, find: Callable[[str], Any]) -> None:
        self._find = find

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):  # tools probe the globals of a module
            raise AttributeError(name)
        return self._find(name)


def get_layout() -> Any:
    """Return the layout for the function being staged. One that a caller has passed takes precedence."""
    mechanisms: Any = draft_of("a function of the Kafka model").mechanisms
    selection = mechanisms.get(PASSED, mechanisms).get(SELECTED) or mechanisms.get(SELECTED)
    if selection is None:
        what = "this function of the full Kafka model cannot run in another protocol"
        raise ModelError(what, instead="Write its assignments in your own file, or extend the model with a mechanism")
    return selection


def get_rule(name: str) -> Any:
    """Return the current rule or bound of this name. Only `initial`, a custom start state, may be missing."""
    mechanisms: Any = draft_of(f"the rule {name}").mechanisms
    if name in (passed := mechanisms.get(PASSED, ())):
        return passed[name]
    if name not in mechanisms and name != "initial":
        raise ModelError(
            f"the protocol has no mechanism {name!r}", instead=nearest(name, filter(str.isidentifier, mechanisms))
        )
    return mechanisms.get(name)


layout: Final = cast(Layout, Lookup(lambda name: getattr(get_layout(), name)))
rules: Final[Any] = Lookup(get_rule)


@contextmanager
def view_state(protocol: Protocol, mechanisms: Mapping[str, object]) -> Iterator[Any]:
    """Give a symbolic state of the protocol, on which Kafka's functions return expressions over its cells."""
    draft = Draft([cell.read() for cell in protocol.cells])
    draft.mechanisms = mechanisms
    with being_staged(draft):
        yield view(Record(**protocol.variables), draft, 0)
