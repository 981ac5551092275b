"""Chooses what the reports of `tidegauge gate`, the CI check of specs, say in the terminal, in Markdown and in HTML.

A report has a `heading`, such as "FAILED: 1 of 3 specs", then `entries`, each with a sentence such as "Durability is
violated in 6 steps.", and finally `notes`.
"""

from __future__ import annotations

import textwrap
from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker.base.shipped_files import shipped_name
from tidegauge.checker.base.text import Style, agreeing, count_text, listed, steps_text
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.suite.gated import Gate, GatedSpec
from tidegauge.checker.core.result.finding_kinds import Effect, Finding, FindingKind
from tidegauge.checker.core.result.meaning import gloss, name_project
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.result.result import PRECEDENCE, Result
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.story import same_story
from tidegauge.checker.report.blocks import Block
from tidegauge.checker.report.findings import (
    Repository,
    place_in_own_spec,
    shown_place,
    status,
    status_label,
    time_text,
)
from tidegauge.checker.report.headline import join_sentences
from tidegauge.checker.report.labels import describe_kind
from tidegauge.checker.report.meaning import list_footnotes
from tidegauge.checker.report.runs import show_run
from tidegauge.checker.report.verdicts import describe_verdict
from tidegauge.model.errors import ExitCode

_AT_A_VIOLATION: Final = (Stopped.REFUTED, Stopped.FAIL_FAST, Stopped.FIRST_FOUND)
_LONGEST_SUMMARY: Final = 200  # characters of a finding, which the report has in full further down
_STYLES: Final = {ExitCode.PASSED: Style.GOOD, ExitCode.INCONCLUSIVE: Style.WARNING}


class Item(NamedTuple):
    label: str
    finding: Finding
    place: str
    style: Style


class Entry:
    """One spec's part of the report: a summary (`sentence`), findings (`items`) and counterexamples (`traces`).

    A check that stops at a violation leaves other properties open. Those findings are kept apart in `folded`, and share
    the one sentence `undecided`.
    """

    def __init__(self, gated: GatedSpec, repository: Repository) -> None:
        self.gated = gated
        #: For headings. Files and JSON have `gated.name`.
        self.name = name_project(gated.name, Path(gated.file))
        self.time = time_text(gated)
        self.status = status_label(status(gated))
        self.style = _STYLES.get(gated.exit_code, Style.BAD)
        #: Whether the terminal prints it as fully as `tidegauge check` would. The shipped specs are too many for that.
        self.is_shown_in_full = gated.result is not None and not shipped_name(Path(gated.file))
        findings = sorted((*gated.surprises, *gated.notices), key=lambda finding: finding.effect is not Effect.FAILS)
        self.folded = [finding for finding in findings if _follows_from_violation(gated, finding)]
        self.items = [_make_item(gated, finding, repository) for finding in findings if finding not in self.folded]
        # Lost data matters more than a stuck state (`_stall`), however short the trace to that.
        traces = sorted(gated.counterexamples.values(), key=lambda trace: (bool(trace._stall), len(trace.steps)))
        # With its spec attached, a trace can be explained by comparing the user's rules with Kafka's.
        self._all_traces = [replace(trace, _spec=gated.spec) for trace in traces]
        # One run may violate several invariants (`same_story`), and is then shown only once.
        self.traces = [
            trace
            for index, trace in enumerate(self._all_traces)
            if not any(same_story(trace, earlier) for earlier in traces[:index])
        ]

    @property
    def undecided(self) -> str:
        names = [finding.name for finding in self.folded if finding.name in self.gated.predicates]
        return f"Not decided, since the check stopped at the counterexample: {listed(names)}." if names else ""

    def list_same_traces(self, trace: Trace) -> list[Trace]:
        """Return a counterexample's trace for every property that the same run violates."""
        return [other for other in self._all_traces if same_story(other, trace)]

    def show_trace(self, trace: Trace) -> Iterator[Block]:
        assert self.gated.spec is not None
        return show_run(self.gated.spec, self.list_same_traces(trace))

    @property
    def sentence(self) -> str:
        """The summary: the first violation with its cause, else the first unexpected finding, else what passed."""
        gated = self.gated
        violated = [finding.name for finding in gated.surprises if finding.kind is FindingKind.VIOLATED]
        for trace in self._all_traces:
            if gated.spec and trace.predicate.name in violated:
                return _describe_violation(trace, meaning=gloss(gated.spec, trace.predicate))
        # An inconclusive spec says what was decided, and then what was not.
        has_passed_in_part = gated.exit_code in (ExitCode.PASSED, ExitCode.INCONCLUSIVE)
        expected_results = self._describe_expected_results(gated.result) if gated.result and has_passed_in_part else ""
        problem = self.items[0].finding.sentence if gated.surprises and self.items else ""
        return join_sentences(expected_results, textwrap.shorten(problem, _LONGEST_SUMMARY, placeholder=" …"))

    def select_expected_verdicts(self, result: Result) -> list[InvariantOutcome]:
        unexpected = {finding.name for finding in self.gated.surprises}
        decided = (
            invariant for invariant in result.outcome.invariants if invariant.verdict is not Verdict.INCONCLUSIVE
        )
        return [invariant for invariant in decided if invariant.name not in unexpected]

    def _describe_expected_results(self, result: Result) -> str:
        """Say what went as expected. Invariants with the same verdict are listed together."""
        names: dict[str, list[str]] = {}
        for invariant in self.select_expected_verdicts(result):
            names.setdefault(describe_expected_verdict(result, invariant), []).append(invariant.name)
        parts = [f"{listed(group)}: {text}" for text, group in names.items()]
        parts += [finding.text for finding in result.judgements if finding.kind is FindingKind.PROVED]
        statuses = Counter(scenario.status for scenario in result.outcome._scenarios)
        parts += [f"{count_text(count, 'scenarios')} {status}" for status, count in statuses.items()]
        return f"{'; '.join(parts)}." if parts else ""


def describe_expected_verdict(result: Result, invariant: InvariantOutcome) -> str:
    if invariant.verdict is Verdict.VIOLATED:
        return f"violated, as expected ({steps_text(invariant.steps or 0)})"
    return describe_verdict(result, invariant)


def _describe_violation(trace: Trace, meaning: str) -> str:
    """Return, for example, "Durability (its meaning) is violated in 6 steps: step 5 truncates m0, …"."""
    violation = f"{trace.predicate.name}{meaning and f' ({meaning})'} is violated in {steps_text(len(trace.steps))}"
    cause = cause_of(trace)
    if trace.is_about_runs:
        obstacles = (f"Stuck at {text}" for text in trace.reason().missing)
        # Show two lines of the edit's diff. Among several steps, that would single out the first.
        quotation = cause.sentences if cause and len(cause.steps) == 1 else ()
        diff = [f"`{text}`" for text in quotation if text.startswith(("- ", "+ "))]
        return join_sentences(f"{violation}.", trace.ending, *obstacles, *diff[:2])
    caveat = "A shorter trace may exist." if trace._may_be_long and trace.steps else ""
    return join_sentences(f"{violation}: {cause.summary}." if cause else f"{violation}.", caveat)


def _follows_from_violation(gated: GatedSpec, finding: Finding) -> bool:
    """Return whether the finding is inconclusive only because the check ended at a counterexample."""
    if not (gated.result and gated.counterexamples and finding.kind is FindingKind.CUT_SHORT):
        return False
    # The search either stopped because of a violation, or had no invariant left to decide.
    outcome = gated.result.outcome
    are_violated = (invariant.verdict is Verdict.VIOLATED for invariant in outcome.invariants)
    return outcome.explored.stopped in _AT_A_VIOLATION or all(are_violated)


def _make_item(gated: GatedSpec, finding: Finding, repository: Repository) -> Item:
    place = place_in_own_spec(gated, finding)
    kind = describe_kind(gated, finding)
    label = f"notice ({kind})" if finding.effect is Effect.WARNS else kind
    style = Style.BAD if finding.effect is Effect.FAILS else Style.WARNING
    return Item(label, finding, shown_place(place, repository), style)


def entries(gate: Gate, repository: Repository) -> list[Entry]:
    """Return an entry for each spec, the worst result first."""
    gated_specs = sorted(gate.specs, key=lambda gated: PRECEDENCE.index(gated.exit_code))
    return [Entry(gated, repository) for gated in gated_specs]


def heading(gate: Gate) -> str:
    failed = sum(bool(gated.exit_code) for gated in gate.specs)
    specs = count_text(len(gate.specs), "specs")
    qualifier = f" {agreeing(failed, 'are')} inconclusive" if gate.exit_code is ExitCode.INCONCLUSIVE else ""
    return f"FAILED: {failed} of {specs}{qualifier}" if failed else f"PASSED: {specs}"


def notes(gate: Gate, without: Collection[str] = ()) -> Iterator[str]:
    """What was left out, and what qualifies the good verdicts of all specs but those named in `without`."""
    for file in gate.skipped:
        # In a folder with specs, the gate checks a Python file only through a TOML spec that refers to it.
        why = "a design that no spec names" if file.lower().endswith(".py") else "hidden or not a spec"
        yield f"Skipped ({why}): {file}"
    passed = [gated.result.outcome for gated in gate.specs if gated.result and not gated.surprises]
    # An invariant is not exercised if no run reaches the situation that it is about, so that it holds trivially.
    if unexercised := [
        invariant.unexercised for outcome in passed for invariant in outcome.invariants if invariant.unexercised
    ]:
        bounds = " or ".join(dict.fromkeys(gap.bound for gap in unexercised if gap.bound))
        hold = f"{count_text(len(unexercised), 'invariants')} {agreeing(len(unexercised), 'hold')}"
        yield f"{hold}, not exercised at these bounds{bounds and f' (raise {bounds})'}, as expected."
    results = (gated.result for gated in gate.specs if gated.result and gated.name not in without)
    yield from list_footnotes(results, with_rules=True)
    yield from gate.remarks
