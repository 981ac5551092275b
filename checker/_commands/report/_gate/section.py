"""Prints one spec's part of the CI log of `tidegauge gate`, which compares each spec's results with what it expects.

Suppose that a spec expects Durability and Agreement to hold, and an edit breaks Durability. The section has the spec's
name, that failure with its file and line, and the counterexample. Then come Agreement's verdict, if it was decided, and
the command that explains the saved counterexample.

The `Entry` has the content. Its `judged.outcome` is the raw result of the check, if there is one, and `judged.findings`
are the gate's statements about that result. `items` are those statements that need attention, failures before warnings.
`is_shown_in_full` is false for the specs that come with tidegauge, which are too many to list what went well.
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
        # The search and each undecided property would all repeat why the check gave up. Say it once, and skip their
        # items below.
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
        # `CHANGED` lists what the user's code changes or restricts on purpose.
        if finding.kind is Kind.CHANGED and entry.is_shown_in_full:
            continue  # `_format_expected_results` prints that.
        yield from wrapped(f"{label}: {finding.sentence}", width, Style.WARNING if is_warning else Style.BAD, "  ")
        yield line(place, Style.FAINT, "    ")
        if finding.kind is Kind.ERROR and (quotation := quote_source(finding.place)):
            yield line(quotation, margin="  ")  # Wrapped code would read as part of the message.
    for trace in entry.traces:
        yield from (BLANK, *entry.lines(trace, width))
    # Name the properties that were left open because the check stopped at a counterexample.
    yield from wrapped(entry.undecided, width, Style.FAINT)
    if spec and outcome and entry.is_shown_in_full:
        yield from _format_expected_results(entry, spec, outcome, width)
    yield from next_step
    # End with a `tidegauge explain` command for each saved counterexample.
    if stored and spec:
        yield from (BLANK, *(line(f"  {explaining(spec, path)}") for path in stored.values()))


def _format_expected_results(entry: Entry, spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """Yield the verdicts that are as expected, followed by labelled rows that say how far they can be relied on."""
    qualifications = outcome._findings(spec)
    if verdicts := entry.select_expected_verdicts(outcome):
        yield from (BLANK, *verdict_lines(spec, replace(outcome, invariants=verdicts), width))
    rows = []
    # Say under which conditions the invariants hold. A kind of caveat that has a `notice` is left out, since the gate
    # lists it as an item of its own.
    if any(invariant.verdict is Verdict.HOLDS for invariant in outcome.invariants):
        caveats = qualifications.caveats(*(kind for kind in CaveatKind if not kind.notice))
        rows = [*format_conditions(spec, outcome, Findings(tuple(caveats)), width, without=("bounds",))]
    # List what the user's code does on purpose: the restrictions that the spec declares, and changed effects.
    rows += labelled(qualifications.subject, qualifications.intended, width)
    # Add what the verdict on recovery assumes.
    rows += format_provisos(outcome, width)
    for finding in entry.judged.findings:
        if finding.name == "proof" and finding.passed:
            rows += labelled("proof", finding.fact, width)
    if rows:
        yield from (BLANK, *rows)
