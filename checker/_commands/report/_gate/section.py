"""One spec's section in the text report of a gate (the CI check of specs).

A team reads it in a CI log, so it has the layout of `check`: what has failed, then a line for each verdict, the
labelled caveats, and the next step.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path

from tidegauge.checker._base.text import BLANK, Line, Style, labelled, line, listed, wrapped
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report._gate.content import Entry
from tidegauge.checker._commands.report.check import explain_failed_proof
from tidegauge.checker._commands.report.error_stream import quote_source
from tidegauge.checker._commands.report.one_screen.inconclusive import advise_next_step, explain_inconclusive
from tidegauge.checker._commands.report.one_screen.scope import format_conditions, format_provisos
from tidegauge.checker._commands.report.one_screen.verdicts import verdict_lines
from tidegauge.checker._commands.suite.judgement import Kind
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec.wording import explaining


def format_section(entry: Entry, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """Yield the section. `stored` has the files of the spec's unexpected counterexamples."""
    spec = entry.judged.spec
    outcome = entry.judged.outcome
    summarised_names = []
    next_step: list[Line] = []
    yield from (BLANK, *wrapped(entry.name, width, Style.HEADING))
    if outcome and outcome.verdict is Verdict.INCONCLUSIVE:
        # The search and each open property have a finding with the same reason, which is given once in their place.
        open_names = [invariant.name for invariant in outcome.invariants if invariant.verdict is Verdict.INCONCLUSIVE]
        summarised_names = ["search", *open_names]
        yield from wrapped(f"inconclusive: {explain_inconclusive(outcome)}", width, Style.WARNING, "  ")
        yield from labelled("not decided", listed(open_names), width)
        failed_proof, next_step = explain_failed_proof(outcome, width)
        if advice := advise_next_step(outcome):
            next_step += (BLANK, *wrapped(advice, width))
        yield from failed_proof
    for label, finding, place, is_warning in entry.items:
        if finding.is_inconclusive and finding.name in summarised_names:
            continue
        if finding.kind is Kind.CHANGED and entry.is_shown_in_full:
            continue  # It has a row among the caveats.
        yield from wrapped(f"{label}: {finding.sentence}", width, Style.WARNING if is_warning else Style.BAD, "  ")
        yield line(place, Style.FAINT, "    ")
        if finding.kind is Kind.ERROR and (quotation := quote_source(finding.place)):
            yield line(quotation, margin="  ")  # Wrapped code would read as part of the message.
    for trace in entry.traces:
        yield from (BLANK, *entry.lines(trace, width))
    yield from wrapped(entry.undecided, width, Style.FAINT)
    if spec and outcome and entry.is_shown_in_full:
        yield from _format_expected_results(entry, spec, outcome, width)
    yield from next_step
    if stored and spec:
        yield from (BLANK, *(line(f"  {explaining(spec, path)}") for path in stored.values()))


def _format_expected_results(entry: Entry, spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """Yield the verdicts that are as expected, and the caveats that the gate has not already listed as findings."""
    findings = outcome._findings(spec)
    if verdicts := entry.select_expected_verdicts(outcome):
        yield from (BLANK, *verdict_lines(spec, replace(outcome, invariants=verdicts), width))
    rows = []
    if any(invariant.verdict is Verdict.HOLDS for invariant in outcome.invariants):
        caveats = findings.caveats(*(kind for kind in CaveatKind if not kind.notice))
        rows = [*format_conditions(spec, outcome, Findings(tuple(caveats)), width, without=("bounds",))]
    rows += labelled(findings.subject, findings.intended, width)
    rows += format_provisos(outcome, width)
    for finding in entry.judged.findings:
        if finding.name == "proof" and finding.passed:
            rows += labelled("proof", finding.fact, width)
    if rows:
        yield from (BLANK, *rows)
