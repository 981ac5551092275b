"""Searches for what a machine's good verdict may hide: a broker that cannot crash, or a message that must arrive."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Verdict
from tidegauge.checker._core.restrictions.difference import BLOCKS, Difference
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._decide import plans
from tidegauge.checker._decide.bounded_check import BoundedCheck
from tidegauge.checker._decide.recovery import FAILURES, RecoveryCheck, above_the_edit
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.checker.spec._internal.keys import ANY_CRASH, RELIABLE
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate


def with_world(spec: Spec, edits: Edits, outcome: Outcome, options: Options, clock: Clock) -> Outcome:
    """Adds what the searches find. A limit that ends them leaves the outcome open."""
    holding = [each.name for each in outcome.invariants if each.verdict is Verdict.HOLDS]
    if not holding or (outcome.verdict is not Verdict.HOLDS and spec._is_hopeful):
        return outcome
    options = replace(options, method=QUICK, depth=None, max_states=None, coverage=False)
    options = replace(options, scratch=None, checkpoint=None, resume=None, cluster=None)
    try:
        outcome = outcome._noting(*blocked_crash(spec, options, clock))
        return outcome._noting(*lost_message(spec, edits, options, clock)) if RECOVERABILITY in holding else outcome
    except KeyboardInterrupt as interruption:
        stopped = reason_of(interruption)
        why = f"What the design assumes of the disk and the network is not checked: {stopped.text}."
        return outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, why, stopped))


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


def lost_message(spec: Spec, edits: Edits, options: Options, clock: Clock) -> Iterator[Caveat]:
    """A stuck state that follows the loss of a message which the spec does not declare to be reliable."""
    declared = spec.document.data.get(RELIABLE, [])
    if not (kinds := [name for name in edits.world().lossless() if name not in declared]):
        return
    check = RecoveryCheck(replace(spec, protocol_source=edits.losing(kinds)), options, clock)
    try:
        trace = check.run_plan([check.look()]).result().trace
    except FAILURES as error:
        what = f"No search was made for a stall after a lost {listed(kinds)} ({error}). Make them lossy."
        yield Caveat(CaveatKind.UNDECLARED, what, RELIABLE)
        return
    if trace:
        taken = [step.action for step in trace.steps if step.action.startswith("lose ")]
        lost = [name for name in kinds if any(each.endswith(f".{name}") for each in taken)] or kinds
        what = f"If {listed(lost)} can be lost, the partition is stuck after: {'; '.join(run_of(trace))}."
        advice = f"Send it again, and write .lossy() after Messages(…). Or write {RELIABLE} = "
        yield Caveat(
            CaveatKind.UNDECLARED, f"{what} {trace.ending} {advice}{json.dumps([*declared, *lost])}.", RELIABLE
        )
