"""Chooses what the page for a design review says. `gate --report` and `--summary` have one for each project.

Its reader has neither the files nor the manual. So the page says what each property means, and spells out what the
terminal's report only names. The sentences on assumptions and declarations are the caveats' own.
"""

from __future__ import annotations

import os
import shlex
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker.base.cache import version_of
from tidegauge.checker.base.shipped_files import shipped_name
from tidegauge.checker.base.text import Style, one_line
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.commands.analysis.mutant_results import MutationReport
from tidegauge.checker.commands.suite.digest import compute_digest, list_project_files
from tidegauge.checker.commands.suite.gated import Gate, GatedSpec
from tidegauge.checker.core.result.finding_kinds import About, Effect, FindingKind
from tidegauge.checker.core.result.meaning import Extent
from tidegauge.checker.core.result.outcome import PROOF
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.options import SEARCH
from tidegauge.checker.report.blocks import (
    Block,
    Cell,
    Code,
    Fact,
    Heading,
    Paragraph,
    Quoting,
    Table,
    has_content,
)
from tidegauge.checker.report.edit_mutants import summarise_table
from tidegauge.checker.report.facts import Occasion, list_facts
from tidegauge.checker.report.findings import Repository
from tidegauge.checker.report.gate_pages.content import Entry, Item, describe_expected_verdict, entries
from tidegauge.checker.report.gate_pages.design import describe_design, quote_spec
from tidegauge.checker.report.gate_pages.questions import answer_questions
from tidegauge.checker.report.gate_pages.review_runs import describe_runs, number_steps
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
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
    "your edit": "Restrictions and changed effects",
    "custom code": "Restrictions and changed effects",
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
        if _is_design(entry.gated)
    }


def _is_design(gated: GatedSpec) -> bool:
    """A name that leads to no file, as after a typing error, is no design. Only the index reports it."""
    if shipped_name(Path(gated.file)):
        return bool(gated.spec and gated.spec.code)
    return gated.spec is not None or os.path.lexists(gated.file)


def _describe_review(
    entry: Entry, flags: Sequence[str], recall_mutants: Callable[[Spec], MutationReport | None]
) -> Iterator[Block]:
    spec = entry.gated.spec
    yield Heading(f"{entry.name}: {entry.status.upper()}", 1, entry.style)
    yield Paragraph(spec.title if spec else "", Style.FAINT)
    yield from _add_heading("Why it has not passed", _describe_failure(entry))
    yield from _add_heading("Verdict", _describe_verdict(entry, flags))
    if spec:
        yield from _add_heading("Design", describe_design(spec))
    if result := entry.gated.result:
        yield from _add_heading("What is assumed, and what was only searched", _describe_assumptions(result))
        yield from _add_heading("Runs that the spec expects", describe_runs(entry, result, are_failures=False))
        # A wrong design says nothing about its alternatives.
        if not entry.gated.counterexamples and (mutants := recall_mutants(result.spec)):
            yield from _add_heading("What breaks if a line is changed", _describe_mutants(result.spec, mutants))
    yield from _add_heading("Repeating the check", _describe_repetition(entry, flags))


def _add_heading(heading: str, blocks: Iterable[Block]) -> list[Block]:
    content = [*filter(has_content, blocks)]
    return [Heading(heading), *content] if content else []


def _describe_failure(entry: Entry) -> Iterator[Block]:
    if result := entry.gated.result:
        yield from describe_runs(entry, result, are_failures=True)
    yield _tabulate_problems(item for item in entry.items if item.finding.exit_code)


def _tabulate_problems(items: Iterable[Item]) -> Table:
    """A property's problem is in the table of verdicts, and a declared restriction is among the assumptions."""
    rows = [
        [Cell(label), Cell(Quoting(finding.sentence)), Cell(place)]
        for label, finding, place, _ in items
        if finding.about is not About.INVARIANT and finding.kind is not FindingKind.CHANGED
    ]
    return Table(("Problem", "Details", "Line"), rows)


def _describe_verdict(entry: Entry, flags: Sequence[str]) -> Iterator[Block]:
    gated = entry.gated
    yield Paragraph(Quoting(_STATUS_TEXTS.get(entry.status, f"The design has not passed. {entry.sentence}")))
    if not gated.exit_code and gated.result and gated.result.traces:
        yield Paragraph("The spec expects a violation, so this pass does not mean that the design is right.")
    if any(flag.startswith("--invariant") for flag in flags):
        yield Paragraph("The gate ran with --invariant, so it checked only some of the spec's properties.")
    if "--update" in flags:
        effect = "which makes the spec expect what was found"
        yield Paragraph(f"The gate ran with --update, {effect}. The spec below is from before.")
    if gated.spec and gated.predicates:
        rows = [_build_property_row(entry, name, text) for name, text in _describe_results(entry, gated.spec).items()]
        yield Table(("Property", "Meaning", "Result"), rows)
    if gated.result:
        yield Paragraph(" ".join(dict.fromkeys(_explain_words(gated.result))))
    yield _tabulate_problems(item for item in entry.items if not item.finding.exit_code)


def _build_property_row(entry: Entry, name: str, verdict: str) -> list[Cell]:
    meaning = ""
    if predicate := entry.gated.predicates.get(name):
        meaning = predicate.summary or (f"As defined at {predicate.place.portable}." if predicate.place else "")
    if any(finding.name == name and finding.effect is Effect.FAILS for finding in entry.gated.surprises):
        return [Cell(name, Style.BAD), Cell(meaning), Cell(Quoting(verdict), Style.BAD, is_unexpected=True)]
    return [Cell(name), Cell(meaning), Cell(Quoting(verdict))]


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
        yield Fact(_LABELS.get(fact.label, fact.label.capitalize()), Quoting(fact.text), fact.style)
        if fact.label == "fixes":
            yield from _explain_fixes(result.spec)
    # The row on declarations only names each shortcut or open question.
    texts = {finding.name: finding.text for finding in findings.found}
    for name in findings._declared_open:
        yield Fact(f"Declared: {name}", Quoting(f"The spec accepts this warning: {texts[name]}"))
    for invariant in result.outcome.invariants:
        limits = (
            *(proviso.text for proviso in invariant._provisos),
            findings.text(FindingKind.SKIPS, name=invariant.name),
        )
        yield Fact(f"Limits of {invariant.name}", Quoting(" ".join(limits).strip()))
    yield from answer_questions(result)


def _explain_fixes(spec: Spec) -> Iterator[Fact]:
    summaries = traits_of(spec.protocol_source).unreleased_fixes()
    return (Fact(f"The {name} bug", f"{summary}.") for name, summary in summaries.items())


def _describe_mutants(spec: Spec, report: MutationReport) -> Iterator[Block]:
    if report._is_outdated:
        yield Paragraph("The table of tidegauge mutate is left out, since it was made before the files last changed.")
        return
    yield Paragraph(f"tidegauge mutate has made {summarise_table(spec, report)}")
    rows = [
        [Cell(result.mutant.place.portable), Cell(Quoting(result.mutant.shown)), Cell(result.how)]
        for result in report.results
    ]
    yield Table(("Line", "Change", "Counterexample"), rows)
    for result in report.killed:
        yield Heading(Quoting(f"If, at {result.mutant.place.portable}, {result.mutant.shown}, then {result.how}"), 3)
        yield number_steps(result._steps)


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
