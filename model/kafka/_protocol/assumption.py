"""Careful operation: the assumption on unclean stops, extended to what operators do (docs/kafka-model.md).

Each clause is a guard, and so allows less than Kafka does. The first three keep one replica in the ISR or the ELR that
is not recovering, so the last known leader is never needed. The others exclude ways to elect a replica that has lost
records.

`state.quorum` is the controller's view of the partition. `features` has the spec's choice of Kafka's behaviours.

A broker is in `state.recovering` from an unclean stop until it rejoins the ISR. Actions call the functions here after a
change that could break a clause. `features.has_clauses` is false if the spec neither assumes nor watches them.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NamedTuple

from tidegauge.model.kafka._extension.context import bounds, features
from tidegauge.model.kafka._extension.features import Features
from tidegauge.model.kafka._extension.rejoining import Before
from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.language import Number, SetValue, Truth, any_of, minimum, require, where
from tidegauge.model.language._internal.sizeless import key_count


class Clause(NamedTuple):
    text: str
    applies: Callable[[Features], bool]


CLAUSES: Final = {
    "unclean-stops": Clause(
        "fewer than min ISR assigned brokers have stopped uncleanly or lost a disk and not yet rejoined the ISR",
        lambda _: True,
    ),
    "min-isr": Clause(
        "min ISR is never set above the size of the ISR", lambda variant: variant.min_insync_change == "any"
    ),
    "reassignment": Clause(
        "a reassignment leaves at least min ISR replicas in the ISR, in the ELR or counted in (1)",
        lambda variant: variant.reassignment != "none",
    ),
    "elr": Clause("ELR stays on, and no election is unclean", lambda _: True),
    "dropped-directory": Clause(
        "no directory is dropped from log.dirs", lambda variant: variant.failed_directory == "dropped"
    ),
}


def clauses_text(variant: Features) -> str:
    clauses = [clause.text for clause in CLAUSES.values() if clause.applies(variant)]
    return "; ".join(f"({number}) {clause}" for number, clause in enumerate(clauses, start=1))


def _assume(state: State, clause: str, is_kept: Truth | bool) -> None:
    """Disable a step that breaks the clause. With `assumption=watched`, allow it and record the first clause broken."""
    if features.assumption == "careful-operation":
        require(is_kept)
    else:
        state.broken = where(any_of(is_kept, state.broken != "none"), state.broken, clause)


def _min_isr(state: State) -> Number:
    wanted = state.quorum.min_insync if features.min_insync_change == "any" else bounds.min_insync
    return minimum(wanted, key_count(state.replicas))


def _assigned(state: State, replicas: SetValue) -> SetValue:
    return replicas.minus(state.quorum.removed) if features.has_removals else replicas


def are_few_recovering(state: State) -> Truth:
    return _assigned(state, state.recovering).size < _min_isr(state)


def has_enough(state: State) -> Truth:
    electable = state.quorum.isr.union(state.quorum.eligible)
    return _assigned(state, electable.union(state.recovering)).size >= _min_isr(state)


def count_unclean_stop(state: State, replica: Replica) -> None:
    if features.has_clauses:
        state.recovering.add(replica)
        few_recover(state)


def few_recover(state: State) -> None:
    """Clause 1, after an unclean stop, a new assignment or a new min ISR."""
    if features.has_clauses:
        _assume(state, "unclean-stops", are_few_recovering(state))


def isr_has_min_isr(state: State) -> None:
    """Clause 2. Setting min ISR empties the ELR, unless a topic's own setting is repeated, which needs no step."""
    if features.has_clauses:
        _assume(state, "min-isr", state.quorum.isr.size >= _min_isr(state))
        few_recover(state)


def enough_remain(state: State) -> None:
    """Clause 3, after a replica is removed."""
    if features.has_clauses:
        _assume(state, "reassignment", has_enough(state))


def break_clause(state: State, clause: str) -> None:
    """Clauses 4 and 5 forbid whole actions, and so does clause 2. Only a variant that `may_break_clauses` has them."""
    if features.has_clauses:
        _assume(state, clause, False)


def may_break_clauses(variant: Features) -> bool:
    return bool(variant.assumption != "careful-operation")


def keeps_stale_elr() -> bool:
    """If min ISR fell while ELR was off, the ELR lasts until the partition changes. An assumption excludes that."""
    return features.has_elr_switch and features.assumption == "none"


def is_already_broken(state: State) -> None:
    """The proved model lacks the step, which follows from a time without ELR."""
    if features.has_clauses:
        require(state.broken != "none")


def note_rejoined(state: State, before: Before) -> None:
    """A broker has rejoined once it is up and in the controller's ISR, even in the step in which it stopped. `before`
    has these variables as the step began, and in `down` the recovering brokers that were down."""
    was_in, was_recovering, was_down = _settled(before), before.recovering, before.down
    running = _settled(state.quorum).filter(lambda replica: state.replicas[replica].up)
    # Stated as changes, so that a step that makes none of them does not touch the variable.
    # A recovery ends in three ways: the broker stopped and restarted within this step (`bounced`), it entered the ISR
    # while running, or it came up while in the ISR.
    bounced = running.intersection(state.recovering.minus(was_recovering))
    still = state.recovering.minus(running.minus(was_in)).minus(running.intersection(was_down))
    state.recovering = still.minus(bounced)


def _settled(quorum: Any) -> Any:
    """Under careful operation, a broker that is no longer assigned need not rejoin."""
    return quorum.isr.union(quorum.removed) if features.assumption != "none" and features.has_removals else quorum.isr
