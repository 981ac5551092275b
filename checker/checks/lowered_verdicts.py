"""Says what a counterexample with lowered numbers means for the verdict on the real design.

Such a run is about another design, so it is never a violation. A proof for the real numbers overrules it. Without one,
the result is inconclusive. No proof covers prompt runs.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Verdict
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, LoweredRun
from tidegauge.checker.core.result.meaning import is_for_all_sizes
from tidegauge.checker.core.result.outcome import InvariantOutcome, Outcome
from tidegauge.checker.spec.keys import LARGER_SIZES
from tidegauge.checker.spec.unbounded import UNBOUNDED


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
