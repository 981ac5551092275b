"""Builds one spec's part of the CI log of `tidegauge gate`.

A user's spec first gets the verdicts that are as expected, as `check` would print them. The shipped specs are too many
for that. A section ends with what needs the user's attention: each failure with its file and line, the counterexample,
and the command that explains the saved counterexample.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path

from tidegauge.checker.base.text import Style, listed
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.finding_kinds import Effect, FindingKind
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.options import SEARCH
from tidegauge.checker.report.advice import advise_next_step, advise_on_failed_proof, explain_failed_proof
from tidegauge.checker.report.blocks import GAP, Block, Fact, Heading, Paragraph, Table, Verbatim
from tidegauge.checker.report.error_stream import quote_source
from tidegauge.checker.report.facts import Occasion, list_facts, summarise_assumptions
from tidegauge.checker.report.gate_pages.content import Entry
from tidegauge.checker.report.headline import explain_inconclusive
from tidegauge.checker.report.verdicts import list_verdicts
from tidegauge.checker.spec.wording import explaining


def describe_section(entry: Entry, stored: Mapping[str, Path]) -> Iterator[Block]:
    """`stored` has the files of the spec's unexpected counterexamples."""
    result = entry.gated.result
    yield from (GAP, Heading(entry.name))
    if result and entry.is_shown_in_full and (verdicts := entry.select_expected_verdicts(result)):
        yield Table((), [*list_verdicts(result, verdicts, is_brief=True)])
        if any(invariant.verdict is Verdict.HOLDS for invariant in verdicts):
            yield from _qualify_verdicts(result)
        yield GAP
    outcome = result.outcome if result and result.outcome.verdict is Verdict.INCONCLUSIVE else None
    summarised_names = []
    if outcome:
        # Each undecided property has an item that says why the check gave up, and so has the search as a whole. Give
        # the reason once, and skip those items below.
        open_names = [invariant.name for invariant in outcome.invariants if invariant.verdict is Verdict.INCONCLUSIVE]
        summarised_names = [SEARCH, *open_names]
        yield Paragraph(f"inconclusive: {explain_inconclusive(outcome)}", Style.WARNING, "  ")
        yield from (Fact("not decided", listed(open_names)), *explain_failed_proof(outcome._account))
    yield from _list_items(entry, summarised_names)
    for trace in entry.traces:
        yield from (GAP, *entry.show_trace(trace))
    yield Paragraph(entry.undecided, Style.FAINT)
    if outcome:
        yield from (*advise_on_failed_proof(outcome._account), Paragraph(advise_next_step(outcome)))
    if result:
        yield from (GAP, *(Verbatim(explaining(result.spec, path)) for path in stored.values()))


def _qualify_verdicts(result: Result) -> Iterator[Block]:
    yield from list_facts(result, Occasion.PASS, printed=result.judgements)
    yield from (Fact("proof", finding.text) for finding in result.judgements if finding.kind is FindingKind.PROVED)
    yield Paragraph(summarise_assumptions(result))


def _list_items(entry: Entry, summarised_names: list[str]) -> Iterator[Block]:
    """Yield the notices and then the failures. A section that is shown in full has the declarations already."""
    for label, finding, place, style in sorted(entry.items, key=lambda item: item.finding.effect is not Effect.WARNS):
        is_summarised = finding.is_inconclusive and finding.name in summarised_names
        if is_summarised or (finding.kind is FindingKind.CHANGED and entry.is_shown_in_full):
            continue
        yield from (Paragraph(f"{label}: {finding.sentence}", style, "  "), Verbatim(place, Style.FAINT, "    "))
        if finding.kind is FindingKind.ERROR:
            yield Verbatim(quote_source(finding.place))
