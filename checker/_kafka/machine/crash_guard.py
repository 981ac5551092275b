"""Checks that a user's edited state machine limits crashes as the shipped original does, in clusters of every size.

Kafka's proof assumes the guard `len(recovering) < min_insync` of the crash action `lose_power`. A stronger guard would
hide losses, so the proof for all clusters asks this module first. At min ISR 2, the stronger guard `len(recovering) <
min(min_insync, 2)` simplifies to the same expression as Kafka's. So the guards are compared as formulas in which min
ISR and the number of brokers are symbolic.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._kafka.machine.source import MachineSource
from tidegauge.checker._kafka.machine.symbolic import symbolic_machine


def has_original_guard(source: MachineSource, crashes: Collection[str], fixed: Collection[str]) -> bool:
    """Whether each of these actions has just the original's conditions on `recovering`, and no further one.

    The bounds in `fixed` keep their values. The others, and the cluster, are unknown.
    """
    # The source is a recipe for the machine. One flag makes its cluster symbolic, and the other selects the original.
    in_any_cluster = replace(source, is_any_cluster=True)
    original_conditions = [*_conditions_on_recovering(replace(in_any_cluster, is_original=True), ["lose_power"], fixed)]
    return all(
        conditions in original_conditions for conditions in _conditions_on_recovering(in_any_cluster, crashes, fixed)
    )


def _conditions_on_recovering(
    source: MachineSource, actions: Collection[str], fixed: Collection[str]
) -> Iterator[set[Formula]]:
    """Yield for each step of these actions the parts of its guard that read `recovering`."""
    # The form has the machine's Python functions, and `System` turns them into formulas. Pass it only the crashes.
    form, _ = symbolic_machine(source, fixed)
    functions = [action for action in form.action_functions if action.function.__name__ in actions]
    steps = System(replace(form, action_functions=functions)).steps
    # skip the network's added actions
    for step in (step for step in steps if step.action.name in actions):
        for case in step.cases():  # one for each way in which its brokers may be equal
            yield set(filter(_reads_recovering, f.conjuncts(case.guard)))


def _reads_recovering(condition: Formula) -> bool:
    # A `CELL` node reads the state, and its path begins with the variable's name.
    return any(node.kind is f.CELL and node.value.path[0] == "recovering" for node in f.walk([condition]))
