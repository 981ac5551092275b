"""Prints one spec's part of the CI log of `tidegauge gate`, which compares each spec's results with what it expects.

Suppose that a spec expects Durability and Agreement to hold, and an edit breaks Durability. The section has the spec's
name, and Agreement's verdict if it was decided. It ends with what needs the user's attention: the failure with its file
and line, the counterexample, and the command that explains the saved counterexample.

The `Entry` chooses the content, and this module lays it out. The gate's result for the spec, `entry.judged`, has a
finding for each expectation, whether it was met or not. `entry.items` has only the failures and warnings to print.

What went well is listed only for a user's specs (`is_shown_in_full`), since the shipped specs are too many.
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
from tidegauge.checker._commands.report.one_screen.scope import format_caveats
from tidegauge.checker._commands.report.one_screen.verdicts import verdict_lines
from tidegauge.checker._commands.suite.judgement import Kind
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec.wording import explaining


def format_section(entry: Entry, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """Yield the section. `stored` has the files of the spec's unexpected counterexamples."""
    spec = entry.judged.spec  # None if it could not be loaded
    outcome = entry.judged.outcome  # the checker's verdicts, or None if the check did not finish
    yield from (BLANK, *wrapped(entry.name, width, Style.HEADING))
    results: list[Line] = []
    if spec and outcome and entry.is_shown_in_full:
        results += _format_expected_results(entry, spec, outcome, width)
    problems = [*_format_problems(entry, outcome, width)]
    if results and problems:
        results.append(BLANK)
    yield from (*results, *problems)
    # End with a `tidegauge explain` command for each saved counterexample.
    if stored and spec:
        yield from (BLANK, *(line(f"  {explaining(spec, path)}") for path in stored.values()))


def _format_problems(entry: Entry, outcome: Outcome | None, width: int) -> Iterator[Line]:
    summarised_names = []
    next_step: list[Line] = []
    if outcome and outcome.verdict is Verdict.INCONCLUSIVE:
        # Each undecided property has an item that says why the check gave up, and so has the check as a whole, under
        # the name "search". Give the reason once, and skip those items below.
        open_names = [invariant.name for invariant in outcome.invariants if invariant.verdict is Verdict.INCONCLUSIVE]
        summarised_names = ["search", *open_names]
        yield from wrapped(f"inconclusive: {explain_inconclusive(outcome)}", width, Style.WARNING, "  ")
        yield from labelled("not decided", listed(open_names), width)
        failed_proof, next_step = explain_failed_proof(outcome, width)
        if advice := advise_next_step(outcome):
            next_step += (BLANK, *wrapped(advice, width))
        yield from failed_proof
    notices_first = sorted(entry.items, key=lambda item: item.finding not in entry.judged.notices)
    for label, finding, place, is_warning in notices_first:
        if finding.is_inconclusive and finding.name in summarised_names:
            continue
        # The user's code changes what a step does, or forbids steps as the spec declares under `restricts`.
        is_intended_change = finding.kind is Kind.CHANGED
        if is_intended_change and entry.is_shown_in_full:
            continue  # `_format_expected_results` prints the same text as its row "custom code".
        yield from wrapped(f"{label}: {finding.sentence}", width, Style.WARNING if is_warning else Style.BAD, "  ")
        yield line(place, Style.FAINT, "    ")
        if finding.kind is Kind.ERROR and (quotation := quote_source(finding.place)):
            yield line(quotation, margin="  ")  # Wrapped code would read as part of the message.
    for trace in entry.traces:
        yield from (BLANK, *entry.lines(trace, width))
    # Name the properties that were left open because the check stopped at a counterexample.
    yield from wrapped(entry.undecided, width, Style.FAINT)
    yield from next_step


def _format_expected_results(entry: Entry, spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """Yield the verdicts that are as expected, followed by labelled rows that say how far they can be relied on.

    The rows look like this, and those with nothing to say are left out:

        assumes      <what the model takes for granted>
        recovery     <the limits of the verdict that the partition can recover>
        custom code  Custom code changes the effect of fetch on high_watermark.
        proof        proved by induction (…): Durability
    """
    # These are not the gate's findings, but the checker's: its caveats, and what the user's code changes.
    qualifications = outcome._findings(spec)
    if verdicts := entry.select_expected_verdicts(outcome):
        yield from (BLANK, *verdict_lines(spec, replace(outcome, invariants=verdicts), width))
    rows = []
    if any(invariant.verdict is Verdict.HOLDS for invariant in outcome.invariants):
        # Build "assumes" and similar rows. Leave out the bounds, which each verdict states, and the kinds of caveat
        # that become a warning (`notice`), which `_format_problems` prints.
        unprinted_kinds = (kind for kind in CaveatKind if not kind.notice)
        unprinted_caveats = Findings(tuple(qualifications.caveats(*unprinted_kinds)))
        rows = [*format_caveats(spec, outcome, unprinted_caveats, width)]
    custom_code_label = qualifications.subject
    intended_changes = qualifications.intended
    rows += labelled(custom_code_label, intended_changes, width)
    # A spec with a `[certify]` table also asks the gate for a proof.
    for gate_result in entry.judged.findings:
        if gate_result.name == "proof" and gate_result.passed:
            rows += labelled("proof", gate_result.fact, width)
    if rows:
        yield from (BLANK, *rows)
