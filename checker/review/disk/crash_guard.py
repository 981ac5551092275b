"""Checks that a user's edited state machine limits crashes as the shipped original does, in clusters of every size.

Kafka's proof assumes the guard `len(recovering) < min_insync` of the crash action `lose_power`. A stronger guard would
hide losses, so the proof for all clusters asks this module first. At min ISR 2, the stronger guard `len(recovering) <
min(min_insync, 2)` simplifies to the same expression as Kafka's. So the guards are compared as formulas in which min
ISR and the number of brokers are symbolic.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.kafka.machine.edits import MachineEdits
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND


def has_original_guard(
    copy: System, original: System, crashes: Collection[str], original_crashes: Collection[str]
) -> bool:
    """Whether each of these actions has just the original's conditions on `recovering`, and no further one.

    `original` has only the actions that the copy has edited. If it lacks `lose_power`, the copy's is the same.
    """
    original_conditions = [*_conditions_on_recovering(original, original_crashes)]
    original_conditions = original_conditions or [*_conditions_on_recovering(copy, original_crashes)]
    return all(conditions in original_conditions for conditions in _conditions_on_recovering(copy, crashes))


def has_fixed_limit(copy: System, crashes: Collection[str]) -> bool:
    """Whether each of these actions has a limit on `recovering` in which no other variable and no size takes part."""
    for conditions in _conditions_on_recovering(copy, crashes):
        names = {node.value.path[0] for node in f.walk(conditions) if node.kind is f.CELL}
        names &= copy.record.fields.keys()  # a count has a cell of its own
        names |= {node.value.name for node in f.walk(conditions) if node.kind is f.BOUND}
        if names - {REPLICAS_BOUND, MIN_ISR_BOUND} != {"recovering"}:
            return False
    return True


def _conditions_on_recovering(system: System, actions: Collection[str]) -> Iterator[set[Formula]]:
    """Yield for each step of these actions the parts of its guard that read `recovering`."""
    for step in (step for step in system.steps if step.action.name in actions):
        for case in step.cases():  # one for each way in which its brokers may be equal
            yield set(filter(_reads_recovering, f.conjuncts(case.guard)))


def _reads_recovering(condition: Formula) -> bool:
    # A `CELL` node reads the state, and its path begins with the variable's name.
    return any(node.kind is f.CELL and node.value.path[0] == "recovering" for node in f.walk([condition]))


def has_other_limit_on_crashes(edits: MachineEdits, system: System, original: System) -> bool:
    """Whether a crash may be limited as in the original only in the spec's cluster.

    An edited guard `len(recovering) < 2` equals the original's with min ISR 2, but assumes more with 3.
    """
    fault_model = edits.fault_model()
    return fault_model.has_original_assumption() and not has_original_guard(
        system, original, fault_model.crash_actions(), edits.source.base.crashes
    )
