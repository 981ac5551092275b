"""Finds the designs whose large numbers cannot be lowered, because they imply a number that is not written.

With 100 read as 2 and 500 as 4, `lag + 100 >= 500` becomes `lag >= 2`. The lags between 100 and 400 then have no
counterpart, so the copy would hide a bug there.
"""

from __future__ import annotations

from functools import lru_cache

from tidegauge.checker.kafka.machine.loading.source import MachineSource
from tidegauge.checker.kafka.machine.loading.symbolic import symbolic_machine
from tidegauge.checker.spec.lowered_bounds import LARGEST_SEARCHED
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.domains import INT
from tidegauge.model.language.symbolic import Op, Term, walk


@lru_cache(maxsize=4)
def has_unwritten_number(source: MachineSource, _function: object, written: frozenset[int]) -> bool:
    """Look in the actions' formulas. A design without them has no proof for all sizes, so its copy is still useful."""
    try:
        with prints_aside():
            form, _ = symbolic_machine(source, CLUSTER)
            cases = [case for action in (form.initial(), *form.actions()) for case in action.cases]
    except ModelError:
        return False
    for term in walk(root for case in cases for root in (*case.guard, *case.updates.values())):
        numbers = _list_large_summands(term)
        if len(numbers) > 1 or any(written.isdisjoint((number - 1, number, number + 1)) for number in numbers):
            return True
    return False


def _list_large_summands(term: Term) -> list[int]:
    """Return the large constants of a sum, or of both sides of a comparison."""
    if term.op in (Op.ADD, Op.SUBTRACT, Op.EQUAL, Op.LESS, Op.AT_MOST):
        return [number for operand in term.args for number in _list_large_summands(operand)]
    # Every machine has the mirrored offset, which marks a cut beyond the log end.
    if term.op is not Op.CONSTANT or term.domain.sort != INT or term.value == Policy._mirrored(0):
        return []
    return [abs(term.value)] if abs(term.value) > LARGEST_SEARCHED else []
