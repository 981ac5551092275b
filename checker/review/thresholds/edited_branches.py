"""Looks for a stuck state just after each branch of an edit, which random runs may seldom take.

KAFKA-12996 strands a follower in a branch that only a long run with four records reaches. Sampling finds such a run if
it has that branch as its goal. A branch without a run proves nothing, and is not reported.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.checks.bounded import BoundedCheck, has_storable_states
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.methods.recovery import examine_end_of_run
from tidegauge.checker.methods.sampling import make_sampler
from tidegauge.checker.spec import Spec
from tidegauge.model.language import expr as ex
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.parts import Branch
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Predicate


def search_after_branches(check: RecoveryCheck, max_states: int) -> Iterator[Evidence]:
    protocol = check.spec.full_protocol()
    if not has_storable_states(protocol):
        return
    goals = _list_goals(check.spec)
    for start in range(0, len(goals), PREDICATE_LIMIT):
        witnesses = tuple(goals[start : start + PREDICATE_LIMIT])
        watched = replace(protocol, invariants=(), witnesses=witnesses, progress=())
        sampler = make_sampler(BoundedCheck(watched, watched, None, check.options, check.clock))
        for witness in witnesses:
            if check.is_over:
                return
            if trace := sampler.advance(max_states, [witness.name]):
                yield from examine_end_of_run(check, trace)


def _list_goals(spec: Spec) -> list[Predicate]:
    """Return the states in which a step takes it, for each side of each test that an edit follows."""
    edits = get_edits(spec)
    cases: dict[Branch, list[ex.Expr]] = defaultdict(list)
    for step in edits.as_written().steps:
        for branch, condition in step._branches:
            if edits.leads_to_edit(branch.place):
                cases[branch].append(ex.conjunction((step.enabled, condition)))
    return [
        Predicate(f"branch {number}", Formula(Shape.ATOM, ex.disjunction(states)), place=None, summary="")
        for number, states in enumerate(cases.values())
    ]
