"""Reports a counterexample with lowered numbers, as a finding that `checks/lowered_verdicts.py` weighs."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.notes import Provisional, report_interim_result
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, LoweredRun, Requirement
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.compact import replayed, run_of
from tidegauge.checker.core.trace.trace_file import render
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.lowered_bounds import describe_readings, without_readings
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.wording import in_words
from tidegauge.model.language.recovery import RECOVERABILITY


def report_lowered_run(spec: Spec, trace: Trace, observer: object) -> Finding:
    """Show the run to a waiting user, and return it as a caveat on this spec, which has the real numbers."""
    bounds = dict(trace.bounds)
    # The search may have used a protocol without sentences or lemmas, which a stored trace needs.
    protocol = replace(spec._resized(bounds), invariants=(trace.predicate.name,)).protocol()
    (goal,) = protocol.invariants or protocol.progress
    steps = {"start": trace.protocol.initial.index(trace.states[0]), "steps": [*run_of(trace)]}
    trace = replace(replayed(steps, protocol, goal), bounds=trace.bounds)
    own_bounds = spec.all_bounds()
    setting = {
        name: size for name, size in without_readings(bounds).items() if name in CLUSTER or name not in own_bounds
    }
    is_prompt = bool(trace._stall and trace._stall.runs.clause.slow_steps)
    readings = describe_readings(bounds)
    run = LoweredRun(trace.predicate.name, readings, tuple(setting.items()), render(trace, spec), is_prompt)
    is_stuck = run.property_name == RECOVERABILITY
    text = f"With {run.readings}"
    if not setting.items() <= own_bounds.items():
        text += f" ({in_words(setting)})"
    text += ", the partition is stuck" if is_stuck else f", {run.property_name} fails"
    text += f" in {steps_text(len(trace.steps))}: {'; '.join(run_of(trace))}".removesuffix(": ") + "."
    if is_stuck:
        text += f" {trace.ending}"
    if any(setting[name] != own_bounds[name] for name in CLUSTER):
        text += " If your design is for one cluster, state it under [bounds]."
    if current_results().announcer:
        report_interim_result(observer, Provisional(f"So far: {text} Still open: the real numbers."))
    return Finding(FindingKind.OPEN, text, requirements=(Requirement.THRESHOLDS,), run=run)
