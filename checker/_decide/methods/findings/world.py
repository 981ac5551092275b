"""Searches for what a machine's good verdict may hide: a broker that cannot crash, or a guard for longer logs."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.restrictions.design import COMPARING, above_its_numbers, assumed_by
from tidegauge.checker._core.restrictions.difference import BLOCKS, Difference
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._decide import plans
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.recovery import above_the_edit
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import ANY_CRASH
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate


def with_world(spec: Spec, outcome: Outcome, options: Options, clock: Clock) -> Outcome:
    """Adds what the searches find. Raises the limit that ends them."""
    holding = [each.name for each in outcome.invariants if each.verdict is Verdict.HOLDS]
    if not holding or (outcome.verdict is not Verdict.HOLDS and spec._is_hopeful):
        return outcome
    options = replace(options, method=QUICK, depth=None, max_states=None, coverage=False)
    options = replace(options, scratch=None, checkpoint=None, resume=None, cluster=None)
    return outcome._noting(*blocked_crash(spec, options, clock), *at_larger_bounds(spec, outcome, clock))


def blocked_crash(spec: Spec, options: Options, clock: Clock) -> Iterator[Difference]:
    """A run after which a broker's own new variables allow it no crash."""
    for sized in filter(None, (spec, above_the_edit(spec))):
        with clock.phase("staging"), prints_aside():
            edits = traits_of(sized.protocol_source).edits()
            if not (edits and (blocked := edits.world().without_crash())):
                return
            whole = sized.full_protocol()
        goal = Predicate(ANY_CRASH, Formula(Shape.ATOM, ex.negate(ex.disjunction(blocked.values()))), None, "")
        check = BoundedCheck(replace(whole, invariants=(goal,), witnesses=(), progress=()), whole, None, options, clock)
        if trace := check.run_plan(plans.short_refutation(check)).trace_to(goal):
            broker = next(name for name, states in blocked.items() if evaluate(states, trace.states[-1]))
            run = "; ".join(run_of(trace)) or "the start"
            text = f"lets {broker}'s own variables rule out every crash of {broker}, after: {run}"
            yield Difference(ANY_CRASH, BLOCKS, edits.line("lose_power", None), text=text)
            return
        if check.limit:
            raise check.limit


def at_larger_bounds(spec: Spec, outcome: Outcome, clock: Clock) -> Iterator[Caveat]:
    """Warn of what the edit assumes only at the bounds of a verdict, if those are not the spec's.

    These fail no gate, since a project that passes must not start to fail when a proof reaches further."""
    shown = outcome._spec or spec
    scopes = [each._bounds for each in outcome.invariants if each.verdict is Verdict.HOLDS and not each.is_about_runs]
    for bounds in dict.fromkeys(scopes):
        numbers = {name: value for name, value in bounds if isinstance(value, int)}
        lifted = {name for name, _ in bounds} - {*numbers, *CLUSTER}
        if lifted == {*shown.unbounded} and numbers.items() <= shown.all_bounds().items():
            continue
        with clock.phase(COMPARING):
            further = assumed_by(above_its_numbers(shown._resized(numbers), lifted))
            known = assumed_by(above_its_numbers(shown.window(), shown.unbounded))
        if sentences := [each for each in dict.fromkeys(further) if each not in known]:
            text = f"The edit assumes more at the bounds of the verdict than at the first ones. {' '.join(sentences)}"
            yield Caveat(CaveatKind.LARGER_BOUNDS, f"{text} That can hide a loss.")
