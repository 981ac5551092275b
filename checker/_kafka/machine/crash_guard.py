"""Whether a copy's crashes have Kafka's assumption in every cluster. This is trusted code.

The assumption is the guard `len(recovering) < min_insync` of `lose_power`. At min ISR 2, the stronger guard
`len(recovering) < min(min_insync, 2)` is staged as the same expression. So only the symbolic forms, in which min ISR
and the number of brokers are unknown, can tell them apart.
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
    in_any_cluster = replace(source, is_crowd=True)
    originals = [*_conditions(replace(in_any_cluster, is_original=True), ["lose_power"], fixed)]
    return all(each in originals for each in _conditions(in_any_cluster, crashes, fixed))


def _conditions(source: MachineSource, actions: Collection[str], fixed: Collection[str]) -> Iterator[set[Formula]]:
    """Yield for each step of these actions the parts of its guard that read `recovering`."""
    form, _ = symbolic_machine(source, fixed)
    functions = [each for each in form.action_functions if each.function.__name__ in actions]
    steps = System(replace(form, action_functions=functions)).steps
    for step in (each for each in steps if each.action.name in actions):  # the network adds its own
        for case in step.cases():  # one for each way in which its brokers may be equal
            yield set(filter(_reads_recovering, f.conjuncts(case.guard)))


def _reads_recovering(condition: Formula) -> bool:
    return any(each.kind is f.CELL and each.value.path[0] == "recovering" for each in f.walk([condition]))
