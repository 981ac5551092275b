"""Finds the shortcuts on which a design may depend only at larger sizes. Verdicts rely on this file.

In `next_epoch < 5 or not proposal.stands`, staging with four epochs folds away the use of `proposal`. So a proof for
all sizes also reads the formulas with unknown bounds before it leaves a fault out.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.kafka.machine.comparison.actors import list_roles
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER, Treatment
from tidegauge.checker.review.disk.crash_guard import has_fixed_limit


def find_needed_undoings(
    pair: MachinePair, system: System, invariants: Iterable[Formula], edited_actions: Collection[str]
) -> Iterator[Treatment]:
    formulas = [*invariants]
    for step in system.steps:
        name = step.action.name
        if name in edited_actions and list_roles(pair.copy, pair.action_roles, name) == [CONTROLLER]:
            formulas.append(step.guard)
            formulas += (value for path, value in system.changes(step).items() if "proposal" not in path)
    if any(node.kind is f.CELL and "proposal" in node.value.path for node in f.walk(formulas)):
        yield Treatment.KEEP_REQUESTS
    if not has_fixed_limit(system, FaultModel(pair).crash_actions()):
        yield Treatment.ELECT_LAST_LEADER
