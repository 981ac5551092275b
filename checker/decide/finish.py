"""Turns the outcome of a check into the `Result` that reports read, so that no report needs a solver."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import caveats_of
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.result.requirements import list_requirements
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.kafka.restrictions.design import find_code_findings, gather_findings
from tidegauge.checker.spec import Spec


def finish_result(spec: Spec, outcome: Outcome) -> Result:
    """Return the result without judgements. Actions that the spec lists under `never_enabled` are no finding."""
    idle_actions = tuple(name for name in outcome.never_enabled if name not in spec.never_enabled)
    outcome = replace(outcome, _code_findings=find_code_findings(spec, outcome), never_enabled=idle_actions)
    findings = gather_findings(spec, outcome)
    return Result(spec, outcome, findings, tuple(list_requirements(spec, outcome, findings)))


def finish_without_comparison(spec: Spec, outcome: Outcome) -> Result:
    """Return the result of a command that judges no design, and so need not compare the user's code with Kafka's."""
    return finish_result(spec, replace(outcome, _code_findings=Findings(tuple(caveats_of(spec)))))
