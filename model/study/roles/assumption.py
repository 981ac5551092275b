"""The assumption of careful operation, which limits crashes and what operators do (docs/study/kafka-model.md).

A broker that stops uncleanly, as in a power loss, may lose records. It is in `state.recovering` until it has rejoined
the in-sync replicas (ISR). Kafka cannot survive too many such stops, so a spec may assume the five `CLAUSES`, numbered
in that order. With min ISR 2, for example, clause 1 forbids B to stop uncleanly while A is recovering.

The first three clauses keep a replica that is not recovering in the ISR or among the eligible leader replicas (ELR), so
the controller never has to fall back on the last known leader. The others exclude further ways to elect a replica that
has lost records.

An action makes its change, and then calls the function here for the clause that it could break. Such a function, like
`few_recover`, returns nothing. Its effect on a step that breaks the clause depends on `features.assumption`:

    careful-operation   the step is disabled
    watched             the step is allowed, and `state.broken` names the first clause broken
    none                no effect

`features.has_clauses` is true in the first two modes. It is false in an action that exists only for a custom election.
`state.quorum` is the controller's view of the partition.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NamedTuple

from tidegauge.model.kafka.state import Replica, State
from tidegauge.model.language import Number, SetValue, Truth, any_of, minimum, require, where
from tidegauge.model.language.values.sizeless import key_count
from tidegauge.model.study.extension.context import bounds, features
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.extension.rejoining import Before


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
    """Return the current min.insync.replicas, capped at the number of replicas."""
    wanted = state.quorum.min_insync if features.min_insync_change == "any" else bounds.min_insync
    return minimum(wanted, key_count(state.replicas))


def _assigned(state: State, replicas: SetValue) -> SetValue:
    """Leave out the replicas that a reassignment has removed from the partition."""
    return replicas.minus(state.quorum.removed) if features.has_removals else replicas


def are_few_recovering(state: State) -> Truth:
    return _assigned(state, state.recovering).size < _min_isr(state)


def has_enough(state: State) -> Truth:
    # This is clause 3. By clause 1, fewer than min ISR of these are recovering, so an intact replica is electable.
    electable = state.quorum.isr.union(state.quorum.eligible)
    return _assigned(state, electable.union(state.recovering)).size >= _min_isr(state)


def count_unclean_stop(state: State, replica: Replica) -> None:
    if features.has_clauses:
        state.recovering.add(replica)
        few_recover(state)


def few_recover(state: State) -> None:
    """Enforce clause 1, after an unclean stop, a new assignment or a new min ISR."""
    if features.has_clauses:
        _assume(state, "unclean-stops", are_few_recovering(state))


def isr_has_min_isr(state: State) -> None:
    """Enforce clauses 2 and 1 after min ISR is set. That empties the ELR, so the ISR alone must be large enough."""
    if features.has_clauses:
        _assume(state, "min-isr", state.quorum.isr.size >= _min_isr(state))
        few_recover(state)


def enough_remain(state: State) -> None:
    """Enforce clause 3, after a replica is removed."""
    if features.has_clauses:
        _assume(state, "reassignment", has_enough(state))


def break_clause(state: State, clause: str) -> None:
    """Mark a step that breaks the clause in every state, such as an unclean election."""
    if features.has_clauses:
        _assume(state, clause, False)


def may_break_clauses(variant: Features) -> bool:
    """Whether the model should include the actions that call `break_clause`. They could never run otherwise."""
    return bool(variant.assumption != "careful-operation")


def keeps_stale_elr() -> bool:
    """Whether the ELR can have members although the ISR is large enough.

    That happens if an operator switches ELR off and then lowers min ISR. It is modelled only if nothing is assumed.
    """
    return features.has_elr_switch and features.assumption == "none"


def is_already_broken(state: State) -> None:
    """Disable this step unless a clause is already broken. It is for steps that occur only after ELR was off."""
    if features.has_clauses:
        # The mode is `watched` here, since `careful-operation` never switches ELR off and so has no such steps.
        require(state.broken != "none")


def note_rejoined(state: State, before: Before) -> None:
    """Remove from `state.recovering` the brokers that this step leaves running and in the controller's ISR.

    `before` has the ISR and the recovering brokers as the step began, and in `down` those of them that were down.
    """
    # `rejoining.py` calls this at the end of every step that may end a recovery, including a user's.
    was_in = _settled(before)
    was_recovering = before.recovering
    was_down = before.down
    running = _settled(state.quorum).filter(lambda replica: state.replicas[replica].up)
    # Remove only the brokers of `running` for which this step has changed something, so that the formula of an
    # unrelated step does not assign `recovering`. These brokers have stopped and restarted within the step:
    bounced = running.intersection(state.recovering.minus(was_recovering))
    # The others have either just entered the ISR, or just come up while in it.
    still = state.recovering.minus(running.minus(was_in)).minus(running.intersection(was_down))
    state.recovering = still.minus(bounced)


def _settled(quorum: Any) -> Any:
    """Return the brokers that need not rejoin: the ISR and, under the assumption, those no longer assigned."""
    return quorum.isr.union(quorum.removed) if features.assumption != "none" and features.has_removals else quorum.isr
