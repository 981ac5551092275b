"""Finds what a good verdict may hide: a broker that cannot crash, and how custom code differs from the original.

Each method adds its findings to the `Conclusion`. A user's machine can pass by assuming too much. For example,
`require(kept >= own.on_disk)` in `lose_power` rules out every crash once `on_disk` is beyond the log's end.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._base.notes import tell_decided
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.restrictions.design import COMPARING, above_its_numbers, assumed_by
from tidegauge.checker._core.restrictions.difference import BLOCKS, Difference
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.findings.stalls import above_the_edit
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import ANY_CRASH
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate


def with_the_original(check: Conclusion) -> None:
    """Note the spec's caveats, and compare its code with the rules that it replaces."""
    outcome = check.outcome()
    if check.spec.code:
        tell_decided(check.clock.observer, outcome)  # this may take longer than a stopped process is given
        check.clock.observer.phase(COMPARING)
    check.findings = outcome._about(check.spec)


def blocked_crash(check: Conclusion, plan: Plan) -> None:
    """Look for a run after which a broker's own new variables allow it no crash.

    The plan runs at the spec's bounds, and then above the numbers of the edit."""
    options = replace(check.options, method=QUICK, depth=None, max_states=None, coverage=False)
    options = replace(options, scratch=None, checkpoint=None, resume=None, cluster=None)
    for sized in filter(None, (check.spec, above_the_edit(check.spec))):
        with check.clock.phase("staging"), prints_aside():
            edits = traits_of(sized.protocol_source).edits()
            assert edits is not None
            blocked = edits.world().without_crash()
            whole = sized.full_protocol()
        # The invariant that no broker is kept from crashing. A counterexample to it is the run that is looked for.
        goal = Predicate(ANY_CRASH, Formula(Shape.ATOM, ex.negate(ex.disjunction(blocked.values()))), None, "")
        asked = replace(whole, invariants=(goal,), witnesses=(), progress=())
        search = BoundedCheck(asked, whole, None, options, check.clock).run_plan(plan)
        if trace := search.trace_to(goal):
            broker = next(name for name, states in blocked.items() if evaluate(states, trace.states[-1]))
            run = "; ".join(run_of(trace)) or "the start"
            text = f"lets {broker}'s own variables rule out every crash of {broker}, after: {run}"
            check.notes.append(Difference(ANY_CRASH, BLOCKS, edits.crash_line(), text=text))
            return
        search.raise_limit()


def wider_scopes(check: Conclusion) -> list[tuple[dict[str, int], set[str]]]:
    """Return the scopes in which invariants hold, other than the scope that the report shows.

    Each is a pair: the bounds that have a number, and the names of those that are lifted. The cluster's bounds never
    count as lifted, since `sizes/assumptions.py` has compared the other clusters."""
    outcome = check.outcome()
    shown = outcome._spec or check.spec
    holding = (each for each in outcome.invariants if each.verdict is Verdict.HOLDS and not each.is_about_runs)
    scopes = []
    for bounds in dict.fromkeys(each._bounds for each in holding):
        numbers = {name: value for name, value in bounds if isinstance(value, int)}
        lifted = {name for name, _ in bounds} - {*numbers, *CLUSTER}
        is_shown = lifted == set(shown.unbounded) and numbers.items() <= shown.all_bounds().items()
        if not is_shown:
            scopes.append((numbers, lifted))
    return scopes


def at_larger_bounds(check: Conclusion) -> None:
    """Warn of what the edit assumes in `wider_scopes`, but not at the bounds that the report shows.

    That fails no gate, since a project that passes must not start to fail when a proof reaches further."""
    shown = check.outcome()._spec or check.spec
    for numbers, lifted in wider_scopes(check):
        with check.clock.phase(COMPARING):
            # Each has a sentence for everything that the edit restricts, or takes a crash to keep.
            further = assumed_by(above_its_numbers(shown._resized(numbers), lifted))
            reported = assumed_by(above_its_numbers(shown.window(), shown.unbounded))
        if sentences := [each for each in further if each not in reported]:
            text = f"The edit assumes more at the bounds of the verdict than at the first ones. {' '.join(sentences)}"
            check.notes.append(Caveat(CaveatKind.LARGER_BOUNDS, f"{text} That can hide a loss."))
