"""Says what a counterexample with lowered numbers means for the verdict on the real design.

Such a run is about another design, so it is never a violation. A proof for the real numbers overrules it. Without one,
the result is inconclusive. No proof covers prompt runs.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.notes import Provisional, report_interim_result
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Verdict
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, LoweredRun, Requirement
from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.core.result.outcome import InvariantOutcome, Outcome
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.compact import replayed, run_of
from tidegauge.checker.core.trace.trace_file import render
from tidegauge.checker.decide.partial_results import current_results
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import LARGER_SIZES
from tidegauge.checker.spec.lowered_bounds import describe_readings, without_readings
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.unbounded import UNBOUNDED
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


def judge_lowered_runs(outcome: Outcome) -> Outcome:
    """Drop the runs that the real numbers have made pointless, and let each other run keep the outcome from passing."""
    verdicts = {verdict.name: verdict for verdict in outcome.invariants}
    reason_count = len(outcome.reservations)
    findings = []
    for finding in outcome._search_findings:
        if run := finding.run if isinstance(finding, Finding) else None:
            verdict = verdicts.get(run.property_name)
            if verdict and (verdict.trace or _overrules(verdict, run)):
                continue
            if finding.kind is FindingKind.OPEN:
                text = (
                    f"{run.property_name} fails with {run.readings}, and no proof for the real numbers rules that out."
                )
                outcome = outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, text))
                if verdict and (run.is_prompt or not is_for_all_sizes(verdict._bounds)):
                    verdicts[verdict.name] = InvariantOutcome(
                        verdict.name,
                        Verdict.INCONCLUSIVE,
                        is_about_runs=verdict.is_about_runs,
                        remark=f"fails with {run.readings}",
                    )
        findings.append(finding)
    # The advice to declare larger sizes would not make such a design pass.
    if len(outcome.reservations) > reason_count:
        findings = [finding for finding in findings if not finding.name.endswith(f":{LARGER_SIZES}")]
    return replace(outcome, invariants=tuple(verdicts.values()), _search_findings=tuple(findings))


def _overrules(verdict: InvariantOutcome, run: LoweredRun) -> bool:
    covers_setting = all(dict(verdict._bounds).get(name) in (size, UNBOUNDED) for name, size in run.setting)
    is_proved = verdict.verdict is Verdict.HOLDS and is_for_all_sizes(verdict._bounds)
    return is_proved and covers_setting and not run.is_prompt
