"""Chooses what the page for a design review says. `gate --report` and `--summary` have one for each project.

Its reader has neither the files nor the manual. So the page says what each property means, and spells out what the
terminal's report only names. The sentences on assumptions and declarations are the caveats' own.
"""

from __future__ import annotations

import shlex
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker._base.cache import version_of
from tidegauge.checker._base.shipped_files import shipped_name
from tidegauge.checker._base.text import Style, listed, one_line
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.analysis.mutant_results import MutationReport
from tidegauge.checker._commands.report._gate.content import Entry, describe_expected_verdict, entries
from tidegauge.checker._commands.report._gate.design import describe_design, quote_spec
from tidegauge.checker._commands.report.blocks import (
    Block,
    Cell,
    Code,
    Fact,
    Heading,
    Paragraph,
    Picture,
    Table,
    has_content,
)
from tidegauge.checker._commands.report.edit_mutants import summarise_table
from tidegauge.checker._commands.report.facts import Occasion, list_facts
from tidegauge.checker._commands.report.findings import Repository
from tidegauge.checker._commands.report.runs import show_run
from tidegauge.checker._commands.suite.digest import compute_digest, list_project_files
from tidegauge.checker._commands.suite.gated import Gate
from tidegauge.checker._core.results.outcome import PROOF
from tidegauge.checker._core.results.requirements import RequirementRow, Status
from tidegauge.checker._core.results.result import Result
from tidegauge.checker._core.trace.trace_file import StoredTrace, reread
from tidegauge.checker._explain.story import same_story
from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.findings import About, FindingKind, Requirement
from tidegauge.checker.spec._internal.meaning import Extent
from tidegauge.checker.spec.user_protocol import UserSource

_STATUS_TEXTS: Final = {
    "passed": "Each checked property has the result that the spec expects, within the scope and assumptions below. "
    "Whatever else the title or a comment claims is not checked.",
    "inconclusive": "The design has not passed, since the check left something undecided.",
    "error": "The design was not checked, because of an error.",
}
_PROVED: Final = '"Proved" means that a SAT or SMT solver has checked an induction, with auxiliary invariants (lemmas).'
_ALL_SIZES: Final = '"All sizes" means any number of records, leader epochs and crashes. Brackets give what is fixed.'
_BOUNDS: Final = '"Within bounds" covers every run at the sizes that are named, and says nothing of larger ones.'
#: What the words of a verdict mean.
_SCOPES: Final = {
    Extent.STATED: [_BOUNDS],
    Extent.CHOSEN: [_BOUNDS],
    Extent.ALL_SIZES: [_ALL_SIZES],
    Extent.ANY_CLUSTER: [_ALL_SIZES, '"Any cluster" means any number of replicas and any min ISR.'],
}
#: The terminal's labels that need more words.
_LABELS: Final = {
    "assumes": "It is assumed that",
    "fixes": "Unlike released Kafka",
    "merges": "Modelled as one step",
    "bounds": "Bounds of the check",
    "vacuous": "May make a pass vacuous",
    "your edit": "Declared restrictions and changed effects",
    "custom code": "Declared restrictions and changed effects",
}
_QUESTIONS: Final = {
    Requirement.PROPERTIES: "Is each checked property decided? If recovery is checked, does it last?",
    Requirement.RESTRICTIONS: "Does the edit keep every step of the original possible?",
    Requirement.KNOWLEDGE: "Does each actor use only what it can know?",
    Requirement.RULES: "Does each step keep to the rules of the model?",
    Requirement.SHORTCUTS: "Is the edit safe without the original's simplifications?",
    Requirement.DISK: "Does the edit assume no more of crashes and the disk than the original?",
    Requirement.NETWORK: "Does the edit cope with lost and further messages?",
    Requirement.THRESHOLDS: "Do the checked sizes reach every number in the edit?",
    Requirement.CLUSTERS: "Does the design work with other clusters, written as (replicas, min ISR)?",
}


def build_reviews(
    gate: Gate, repository: Repository, flags: Sequence[str], recall_mutants: Callable[[Spec], MutationReport | None]
) -> dict[str, list[Block]]:
    """Return a page for each of the user's specs and each shipped design, by the spec's name.

    `flags` are those of the gate's command line that can change its result. Raises `TidegaugeError` if a run cannot be
    replayed.
    """
    return {
        entry.gated.name: [*_describe_review(entry, flags, recall_mutants)]
        for entry in entries(gate, repository)
        if not shipped_name(Path(entry.gated.file)) or (entry.gated.spec and entry.gated.spec.code)
    }


def _describe_review(
    entry: Entry, flags: Sequence[str], recall_mutants: Callable[[Spec], MutationReport | None]
) -> Iterator[Block]:
    spec = entry.gated.spec
    yield Heading(f"{entry.name}: {entry.status.upper()}", 1, entry.style)
    yield Paragraph(spec.title if spec else "", Style.FAINT)
    yield from _add_heading("Verdict", _describe_verdict(entry, flags))
    if spec:
        yield from _add_heading("Design", describe_design(spec))
    if result := entry.gated.result:
        yield from _add_heading("What is assumed, and what was only searched", _describe_assumptions(result))
        yield from _add_heading("Scenarios and counterexamples", _describe_runs(result))
        # A wrong design says nothing about its alternatives.
        if not entry.gated.counterexamples and (mutants := recall_mutants(result.spec)):
            yield from _add_heading("What breaks if a line is changed", _describe_mutants(result.spec, mutants))
    yield from _add_heading("Repeating the check", _describe_repetition(entry, flags))


def _add_heading(heading: str, blocks: Iterable[Block]) -> list[Block]:
    content = [*filter(has_content, blocks)]
    return [Heading(heading), *content] if content else []


def _tabulate(header: Sequence[str], rows: Iterable[Sequence[str]]) -> Table:
    return Table(header, [[*map(Cell, row)] for row in rows])


def _describe_verdict(entry: Entry, flags: Sequence[str]) -> Iterator[Block]:
    gated = entry.gated
    yield Paragraph(_STATUS_TEXTS.get(entry.status, f"The design has not passed. {entry.sentence}"))
    if not gated.exit_code and gated.result and gated.result.traces:
        yield Paragraph("The spec expects a violation, so this pass does not mean that the design is right.")
    if any(flag.startswith("--invariant") for flag in flags):
        yield Paragraph("The gate ran with --invariant, so it checked only some of the spec's properties.")
    if "--update" in flags:
        effect = "which makes the spec expect what was found"
        yield Paragraph(f"The gate ran with --update, {effect}. The spec below is from before.")
    if gated.spec and gated.predicates:
        meanings = {name: predicate.summary or "Not stated." for name, predicate in gated.predicates.items()}
        rows = [(name, meanings.get(name, ""), text) for name, text in _describe_results(entry, gated.spec).items()]
        yield _tabulate(("Property", "Meaning", "Result"), rows)
    if gated.result:
        yield Paragraph(" ".join(dict.fromkeys(_explain_words(gated.result))))
    # A property's problem is in the table above, and a declared restriction is among the assumptions.
    problems = [item for item in entry.items if item.finding.about is not About.INVARIANT]
    problems = [item for item in problems if item.finding.kind is not FindingKind.CHANGED]
    yield _tabulate(
        ("Problem", "Details", "Line"), [(item.label, item.finding.sentence, item.place) for item in problems]
    )


def _explain_words(result: Result) -> Iterator[str]:
    for invariant in result.outcome.invariants:
        if invariant.verdict is Verdict.HOLDS and invariant.method == PROOF:
            yield _PROVED
        if invariant.verdict is Verdict.HOLDS and result.checked_spec.stated_bounds():
            yield from _SCOPES[invariant._extent]


def _describe_results(entry: Entry, spec: Spec) -> dict[str, str]:
    """Return each property's verdict with its scope, also for those that the spec or a flag has left out."""
    results = dict.fromkeys(spec.invariants, "not decided")
    # The full model offers dozens of properties, of which no spec checks all.
    if isinstance(spec.protocol_source, UserSource):
        vocabulary = spec.vocabulary()._with_optional_properties
        names = (*vocabulary.invariants, *vocabulary.progress)
        results |= {name: "not checked" for name in names if name not in results}
    for finding in entry.gated.findings:
        if finding.about is About.INVARIANT and finding not in entry.folded:
            results[finding.name] = finding.sentence
    if result := entry.gated.result:
        for invariant in entry.select_expected_verdicts(result):
            results[invariant.name] = describe_expected_verdict(result, invariant)
            if invariant.verdict is Verdict.HOLDS and invariant.method == SEARCH:
                results[invariant.name] += ", by a complete search"
    return results


def _describe_assumptions(result: Result) -> Iterator[Block]:
    findings = result.findings
    for fact in list_facts(result, Occasion.REVIEW, printed=result.judgements):
        yield replace(fact, label=_LABELS.get(fact.label, fact.label.capitalize()))
    # The row on declarations only names each shortcut or open question.
    texts = {finding.name: finding.text for finding in findings.found}
    for name in findings._declared_open:
        yield Fact(f"Declared: {name}", f"The spec accepts this warning: {texts[name]}")
    for invariant in result.outcome.invariants:
        limits = (
            *(proviso.text for proviso in invariant._provisos),
            findings.text(FindingKind.SKIPS, name=invariant.name),
        )
        yield Fact(f"Limits of {invariant.name}", " ".join(limits).strip())
    if result.requirements:
        yield Paragraph(
            'An edit could pass by assuming too much, so the check also asks these questions. "Shown" means yes, by '
            'the proof or search in the last column. A search may miss a bug. "Declared" means that the spec accepts '
            "an exception."
        )
        answers = [(_QUESTIONS[row.name], row.status, describe_scope(row)) for row in result.requirements]
        yield _tabulate(("Question", "Answer", "Scope"), answers)


def describe_scope(row: RequirementRow) -> str:
    """Leave out the note unless the requirement is met, since the note may call an unfinished check a proof."""
    if row.status is Status.DECLARED:
        return f"Needed {row.scope}, except as declared. {row.note}"
    return f"Checked {row.scope}. {row.note}" if row.is_met else f"Needed {row.scope}."


def _describe_runs(result: Result) -> Iterator[Block]:
    """Yield the counterexamples, whether they were expected or not, and then the scenarios."""
    spec = result.spec
    lowered_traces = result.outcome._lowered_traces
    stored_traces = {name: reread(text, spec) for name, text in {**result.traces, **lowered_traces}.items()}
    # With its spec attached, a trace can be explained by comparing the user's rules with Kafka's.
    traces = {name: replace(stored.trace, _spec=spec) for name, stored in stored_traces.items()}
    for name, trace in traces.items():
        names = [other_name for other_name in traces if same_story(traces[other_name], trace)]
        if name == names[0]:  # one run may violate several properties
            same_traces = [traces[other_name] for other_name in names]
            caption = f"Counterexample to {listed([same_trace.predicate.name for same_trace in same_traces])}"
            if name in lowered_traces:
                caption += ", in a copy whose large numbers are read as small ones"
            yield from (Heading(caption, 3), *show_run(spec, same_traces, abridges=False))
            yield Picture(replace(stored_traces[name], trace=trace))
    for scenario in result.outcome._scenarios:
        ending = f"fails: {scenario.failure}" if scenario.failure else "passes."
        yield Heading(f"The scenario {scenario.name}, a run that the spec requires to be possible, {ending}", 3)
        yield from (_number_steps(scenario.trace.sentences()), Picture(StoredTrace(scenario.trace, spec, "")))


def _number_steps(sentences: Sequence[str]) -> Code:
    return Code("\n".join(f"{number}. {one_line(sentence)}" for number, sentence in enumerate(sentences, start=1)))


def _describe_mutants(spec: Spec, report: MutationReport) -> Iterator[Block]:
    yield Paragraph(f"tidegauge mutate has made {summarise_table(spec, report)}")
    rows = [(result.mutant.place.portable, result.mutant.shown, result.how) for result in report.results]
    yield _tabulate(("Line", "Change", "Counterexample"), rows)
    for result in report.killed:
        yield Heading(f"If, at {result.mutant.place.portable}, {result.mutant.shown}, then {result.how}", 3)
        yield _number_steps(result._steps)


def _describe_repetition(entry: Entry, flags: Sequence[str]) -> Iterator[Block]:
    yield Fact("Checked by", f"the model checker tidegauge {version_of('tidegauge')}")
    file = Path(entry.gated.file)
    commands = [shlex.join(["tidegauge", "gate", shipped_name(file) or file.name, *flags])]
    if spec := entry.gated.spec:
        yield Fact("Digest of the files", compute_digest(spec))
        commands.insert(0, f"{shlex.join(['sha256sum', *list_project_files(spec)])} | sha256sum  # prints the digest")
    yield Heading("With that version, in the folder of the design's files", 3)
    yield Code("\n".join(map(one_line, commands)), "sh")
    if spec and spec.code:
        yield from quote_spec(spec)
