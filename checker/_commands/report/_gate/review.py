"""Chooses what the page for a design review says. `gate --report` and `--summary` have one for each project.

Its reader has neither the files nor the manual. So the page says what each property means, and spells out what the
terminal's report only names. The sentences on assumptions and declarations are the caveats' own.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker._base.cache import version_of
from tidegauge.checker._base.shipped_files import shipped_name
from tidegauge.checker._base.text import listed, one_line, text_of
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.analysis.edit_mutation import recall_table
from tidegauge.checker._commands.report._gate.blocks import Block, Code, Picture, Review, Table
from tidegauge.checker._commands.report._gate.content import Entry, entries
from tidegauge.checker._commands.report._gate.design import describe_design, quote_spec
from tidegauge.checker._commands.report.edit_mutants import summarise_table
from tidegauge.checker._commands.report.findings import Repository
from tidegauge.checker._commands.report.one_screen.scope import list_conditions
from tidegauge.checker._commands.report.one_screen.verdicts import describe_good_verdict
from tidegauge.checker._commands.suite.digest import compute_digest, list_project_files
from tidegauge.checker._commands.suite.judgement import About, Gate, Kind
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.results.requirements import RequirementRow, Status, list_requirements
from tidegauge.checker._core.trace.trace_file import StoredTrace, reread
from tidegauge.checker._explain.story import same_story
from tidegauge.checker._explain.trace_text import counterexample_lines, failure_lines
from tidegauge.checker.options import SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind, CaveatPlacement, Requirement
from tidegauge.checker.spec.user_protocol import UserSource

_WIDTH: Final = 110
_STATUS_TEXTS: Final = {
    "passed": "Each checked property has the result that the spec expects, within the scope and assumptions below. "
    "Whatever else the title or a comment claims is not checked.",
    "inconclusive": "The design has not passed, since the check left something undecided.",
    "error": "The design was not checked, because of an error.",
}
#: What the words of a verdict mean.
_SCOPES: Final = {
    "proved": '"Proved" means that a SAT or SMT solver has checked an induction, with auxiliary invariants (lemmas).',
    "all sizes": '"All sizes" means any number of records, leader epochs and crashes. Brackets give what is fixed.',
    "any cluster": '"Any cluster" means any number of replicas and any min ISR.',
    "within bounds": '"Within bounds" covers every run at the sizes that are named, and says nothing of larger ones.',
}
#: The terminal's labels that need more words.
_LABELS: Final = {
    "assumes": "It is assumed that",
    "fixes": "Unlike released Kafka",
    "merges": "Modelled as one step",
    "bounds": "Bounds of the check",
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


def build_reviews(gate: Gate, repository: Repository, flags: Sequence[str], options: Options) -> dict[str, Review]:
    """Return a page for each of the user's specs and each shipped design, by the spec's name.

    `flags` are those of the gate's command line that can change its result. Raises `TidegaugeError` if a run cannot be
    replayed.
    """
    return {
        entry.judged.name: _build_review(entry, flags, options)
        for entry in entries(gate, repository)
        if not shipped_name(Path(entry.judged.file)) or (entry.judged.spec and entry.judged.spec.code)
    }


def _build_review(entry: Entry, flags: Sequence[str], options: Options) -> Review:
    spec = entry.judged.spec
    outcome = entry.judged.outcome
    sections = {"Verdict": [*_describe_verdict(entry, flags)]}
    if spec:
        sections["Design"] = [*describe_design(spec)]
    if spec and outcome:
        sections["What is assumed, and what was only searched"] = [*_describe_assumptions(spec, outcome)]
        sections["Scenarios and counterexamples"] = [*_describe_runs(entry, spec, outcome)]
        if not entry.judged.counterexamples:  # a wrong design says nothing about its alternatives
            sections["What breaks if a line is changed"] = [*_describe_mutants(spec, options)]
    sections["Repeating the check"] = [*_describe_repetition(entry, flags)]
    sections = {heading: [*filter(_has_content, blocks)] for heading, blocks in sections.items()}
    title = spec.title if spec else ""
    return Review(entry.name, title, entry.status, {heading: blocks for heading, blocks in sections.items() if blocks})


def _has_content(block: Block) -> bool:
    return bool(block.rows if isinstance(block, Table) else block)


def _describe_verdict(entry: Entry, flags: Sequence[str]) -> Iterator[Block]:
    judged = entry.judged
    yield _STATUS_TEXTS.get(entry.status, f"The design has not passed. {entry.sentence}")
    if not judged.exit_code and judged.traces:
        yield "The spec expects a violation, so this pass does not mean that the design is right."
    if any(flag.startswith("--invariant") for flag in flags):
        yield "The gate ran with --invariant, so it checked only some of the spec's properties."
    if "--update" in flags:
        yield "The gate ran with --update, which makes the spec expect what was found. The spec below is from before."
    if judged.spec and judged.predicates:
        results = _describe_results(entry, judged.spec)
        meanings = {name: predicate.summary or "Not stated." for name, predicate in judged.predicates.items()}
        rows = [(name, meanings.get(name, ""), text) for name, text in results.items()]
        yield Table(("Property", "Meaning", "Result"), rows)
        good_results = " ".join(text for text in results.values() if text.startswith("holds"))
        yield " ".join(meaning for words, meaning in _SCOPES.items() if words in good_results)
    # A property's problem is in the table above, and a declared restriction is among the assumptions.
    problems = [item for item in entry.items if item.finding.about is not About.INVARIANT]
    problems = [item for item in problems if item.finding.kind is not Kind.CHANGED]
    yield Table(("Problem", "Details", "Line"), [(item.label, item.finding.sentence, item.place) for item in problems])


def _describe_results(entry: Entry, spec: Spec) -> dict[str, str]:
    """Return each property's verdict with its scope, also for those that the spec or a flag has left out."""
    results = dict.fromkeys(spec.invariants, "not decided")
    # The full model offers dozens of properties, of which no spec checks all.
    if isinstance(spec.protocol_source, UserSource):
        vocabulary = spec.vocabulary()._with_optional_properties
        names = (*vocabulary.invariants, *vocabulary.progress)
        results |= {name: "not checked" for name in names if name not in results}
    for finding in entry.judged.findings:
        if finding.about is About.INVARIANT and finding not in entry.folded:
            results[finding.name] = finding.text.removeprefix("is ")
    if outcome := entry.judged.outcome:
        for invariant in entry.select_expected_verdicts(outcome):
            results[invariant.name] = describe_good_verdict(spec, invariant)
            if invariant.verdict is Verdict.HOLDS and invariant.method == SEARCH:
                results[invariant.name] += ", by a complete search"
    return results


def _describe_assumptions(spec: Spec, outcome: Outcome) -> Iterator[Block]:
    findings = outcome._findings(spec)
    # A caveat with a notice is among the verdict's problems.
    caveats = Findings(tuple(findings.caveats(*(kind for kind in CaveatKind if not kind.notice))))
    # A verdict that holds states its own bounds.
    states_bounds = any(invariant.verdict is Verdict.HOLDS for invariant in outcome.invariants)
    rows = [
        (_LABELS.get(label, label.capitalize()), text)
        for label, text in list_conditions(outcome._spec or spec, None, caveats)
        if not (label == "bounds" and states_bounds)
    ]
    rows.append(("Declared restrictions and changed effects", findings.intended))
    rows += _explain_declarations(spec, findings)
    rows.append(("May make a pass vacuous", caveats.text(CaveatPlacement.HEADLINE)))
    for invariant in outcome.invariants:
        limits = (*invariant._provisos, caveats.text(CaveatKind.SKIPS, name=invariant.name))
        rows.append((f"Limits of {invariant.name}", " ".join(limits).strip()))
    yield Table((), [(label, text) for label, text in rows if text])
    if requirements := list_requirements(spec, outcome):
        yield (
            'An edit could pass by assuming too much, so the check also asks these questions. "Shown" means yes, by '
            'the proof or search in the last column. A search may miss a bug. "Declared" means that the spec accepts '
            "an exception."
        )
        answers = [(_QUESTIONS[row.name], row.status, describe_scope(row)) for row in requirements]
        yield Table(("Question", "Answer", "Scope"), answers)


def describe_scope(row: RequirementRow) -> str:
    """Leave out the note unless the requirement is met, since the note may call an unfinished check a proof."""
    if row.status is Status.DECLARED:
        return f"Needed {row.scope}, except as declared. {row.note}"
    return f"Checked {row.scope}. {row.note}" if row.is_met else f"Needed {row.scope}."


def _explain_declarations(spec: Spec, findings: Findings) -> Iterator[tuple[str, str]]:
    """Quote what each declared shortcut or open question stands for, since `Findings.intended` only names them."""
    texts = {finding.name: finding.text for finding in findings.found}
    if spec._edits and spec._declared_shortcuts:
        texts |= {undoing.declaration: undoing.explanation for undoing in spec._edits.list_undoings()}
    for name in findings._declared_open:
        yield f"Declared: {name}", f"The spec accepts this warning: {texts[name]}"


def _describe_runs(entry: Entry, spec: Spec, outcome: Outcome) -> Iterator[Block]:
    """Yield the counterexamples, whether they were expected or not, and then the scenarios."""
    texts = {**entry.judged.traces, **outcome._lowered_traces}
    stored_traces = {name: reread(text, spec) for name, text in texts.items()}
    # With its spec attached, a trace can be explained by comparing the user's rules with Kafka's.
    traces = {name: replace(stored.trace, _spec=spec) for name, stored in stored_traces.items()}
    for name, trace in traces.items():
        names = [other_name for other_name in traces if same_story(traces[other_name], trace)]
        if name == names[0]:  # one run may violate several properties
            same_traces = [traces[other_name] for other_name in names]
            lines = [*failure_lines(spec, same_traces, _WIDTH)]
            lines += counterexample_lines(spec, same_traces, _WIDTH, abridges=False)
            caption = f"Counterexample to {listed([same_trace.predicate.name for same_trace in same_traces])}"
            if name in outcome._lowered_traces:
                caption += ", in a copy whose large numbers are read as small ones"
            yield Code(caption, text_of(lines))
            yield Picture(replace(stored_traces[name], trace=trace))
    for scenario in outcome._scenarios:
        result = f"fails: {scenario.failure}" if scenario.failure else "passes."
        caption = f"The scenario {scenario.name}, a run that the spec requires to be possible, {result}"
        yield Code(caption, _number_steps(scenario.trace.sentences()))
        yield Picture(StoredTrace(scenario.trace, spec, ""))


def _number_steps(sentences: Sequence[str]) -> str:
    return "\n".join(f"{number}. {one_line(sentence)}" for number, sentence in enumerate(sentences, start=1))


def _describe_mutants(spec: Spec, options: Options) -> Iterator[Block]:
    if report := recall_table(spec, options):
        yield f"tidegauge mutate has made {summarise_table(spec, report)}"
        rows = [(result.mutant.place.portable, result.mutant.shown, result.how) for result in report.results]
        yield Table(("Line", "Change", "Counterexample"), rows)
        for result in report.killed:
            caption = f"If, at {result.mutant.place.portable}, {result.mutant.shown}, then {result.how}"
            yield Code(caption, _number_steps(result._steps))


def _describe_repetition(entry: Entry, flags: Sequence[str]) -> Iterator[Block]:
    rows = [("Checked by", f"the model checker tidegauge {version_of('tidegauge')}")]
    file = Path(entry.judged.file)
    commands = [shlex.join(["tidegauge", "gate", shipped_name(file) or file.name, *flags])]
    if spec := entry.judged.spec:
        rows.append(("Digest of the files", compute_digest(spec)))
        commands.insert(0, f"{shlex.join(['sha256sum', *list_project_files(spec)])} | sha256sum  # prints the digest")
    yield Table((), rows)
    yield Code("With that version, in the folder of the design's files", "\n".join(map(one_line, commands)), "sh")
    if spec and spec.code:
        yield from quote_spec(spec)
