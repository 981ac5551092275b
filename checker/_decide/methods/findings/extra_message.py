"""Searches for a violation that needs one more message in flight than the user's model allows.

To keep a model finite, `per_pair` limits how many messages of a kind are in flight from one actor to another. A design
may be safe only because of that limit, which a real network does not have. For example, with `per_pair=1` a request and
its retry are never in flight together.

`plans/conclusion.py` runs this search when the check would otherwise pass. The search only samples, so finding nothing
proves nothing.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.checklist import CAVEATS_TITLE, Checklist
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.outcome.bounded import build_bounded_outcome
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind, Requirement

_VIOLATION_NOTE: Final = (
    "This run has one more message in flight than per_pair allows. A real network has no such limit."
)
_MODEL_ERROR_NOTE: Final = (
    "With one more message in flight than per_pair allows, the search for a loss met a model error."
)


def build_relaxed_check(spec: Spec, options: Options, clock: Clock) -> BoundedCheck:
    """Return a check of the spec's invariants with each `per_pair` raised by one."""
    edits = spec._edits
    assert edits is not None
    # Leave out the temporal properties (`progress`), which sampling cannot refute. They keep their verdicts.
    invariant_names = tuple(name for name in spec.invariants if name not in spec.vocabulary().progress)
    spec = replace(spec, protocol_source=edits.with_one_more_per_pair(), invariants=invariant_names, reachable=())
    check = BoundedCheck.from_spec(spec, replace(options, method=QUICK), clock, Command(tests_vacuity=False))
    return replace(check, has_chosen_bounds=True)  # so that the report shows the raised limit


def search_with_extra_message(conclusion: Conclusion, search_plan: Plan) -> Iterator[Caveat]:
    """Search with each `per_pair` raised by one. A counterexample replaces the verdicts on the invariants."""
    with Checklist(conclusion.clock.observer, CAVEATS_TITLE).show_side_work(
        "Searching with one more message in flight"
    ):
        relaxed_check = build_relaxed_check(conclusion.spec, conclusion.options, conclusion.clock).run_plan(search_plan)
    if relaxed_check.violated_invariants:
        conclusion.overturn_invariants(build_bounded_outcome(relaxed_check, QUICK))
        yield Caveat(CaveatKind.SIZES, _VIOLATION_NOTE)
    # If a time limit, a memory limit or Ctrl-C has ended the search, it ends the whole check too.
    relaxed_check.raise_if_stopped()
    if relaxed_check.has_model_error and not relaxed_check.violated_invariants:
        yield Caveat(CaveatKind.LARGER_BOUNDS, _MODEL_ERROR_NOTE, requirements=(Requirement.NETWORK,))
