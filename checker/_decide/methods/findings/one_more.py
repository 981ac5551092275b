"""The search for a violation that needs one more message in flight than a machine's `per_pair` allows.

`per_pair` limits how many messages of a kind are in flight from one actor to another. A design may be safe only because
of that limit, which a real network does not have.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.outcome.bounded import outcome_of
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of

_FOUND: Final = "This run has one more message in flight than per_pair allows. A real network has no such limit."
_FAULTY: Final = "With one more message in flight than per_pair allows, the search for a loss met a model error."


def search(check: Conclusion, plan: Plan) -> None:
    """Run the plan with each `per_pair` raised by one. A counterexample replaces the verdicts on the invariants."""
    edits = traits_of(check.spec.protocol_source).edits()
    assert edits is not None
    safety = tuple(name for name in check.spec.invariants if name not in check.spec.vocabulary().progress)
    spec = replace(check.spec, protocol_source=edits.with_one_more_per_pair(), invariants=safety, reachable=())
    options = replace(check.options, method=QUICK)
    raised = BoundedCheck.of(spec, options, check.clock, Command(tests_vacuity=False))
    # With chosen bounds, the verdict and its trace name them, and so show the raised limit.
    raised.scope = replace(raised.scope, is_chosen=True)
    if raised.run_plan(plan).refuted:
        assert check.first is not None
        found = outcome_of(raised, QUICK)
        others = (each for each in check.first.invariants if each.name not in safety)
        check.first = replace(found, invariants=(*found.invariants, *others))
        check.notes.append(Caveat(CaveatKind.SIZES, _FOUND))
    raised.raise_limit()
    if raised.has_fault and not raised.refuted:
        check.notes.append(Caveat(CaveatKind.LARGER_BOUNDS, _FAULTY))
