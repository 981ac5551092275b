"""Chooses what the reports of `tidegauge gate`, the CI check of specs, say in the terminal, in Markdown and in HTML.

A report has a `heading`, such as "FAILED: 1 of 3 specs", then `entries`, each with a sentence such as "Durability is
violated in 6 steps.", and finally `notes`.

The input for each spec is a `SpecResult`, here called `judged`. Its `outcome` has the checker's verdicts, or is None if
there are none. Its findings compare them with what the spec expects: `surprises` are the mismatches, and `notices` only
warn. A finding whose `fact` is "is violated in 6 steps" has the `sentence` "Durability is violated in 6 steps; the spec
expects: holds".
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker._base.shipped_files import shipped_name
from tidegauge.checker._base.text import Line, agreeing, count_text, listed, steps_text
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._commands.report.findings import (
    Repository,
    place_in_spec,
    shown_place,
    status,
    status_label,
    time_text,
)
from tidegauge.checker._commands.report.labels import is_warning, label_of
from tidegauge.checker._commands.report.meaning import meaning_notes
from tidegauge.checker._commands.report.one_screen.verdicts import describe_good_verdict
from tidegauge.checker._commands.suite.judgement import PRECEDENCE, Finding, Gate, Kind, SpecResult
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.cause import cause_of
from tidegauge.checker._explain.story import same_story
from tidegauge.checker.spec._internal.meaning import gloss, name_project
from tidegauge.model.errors import ExitCode, SourceLocation

_AT_A_VIOLATION: Final = (Stopped.REFUTED, Stopped.FAIL_FAST, Stopped.FIRST_FOUND)
#: Matches the values at the end of "fetch(follower=B), which is disabled by `…` in mine.py:9, where failed = true."
_WHERE_CLAUSE: Final = re.compile(r", where .*?(?=\. |\.$)")


class Item(NamedTuple):
    label: str
    finding: Finding
    place: str
    is_warning: bool


class Entry:
    """One spec's part of the report: a summary (`sentence`), findings (`items`) and counterexamples (`traces`).

    A check that stops at a violation leaves other properties open. Those findings are kept apart in `folded`, and share
    the one sentence `undecided`.
    """

    def __init__(self, judged: SpecResult, repository: Repository) -> None:
        self.judged = judged
        #: For headings. Files and JSON have `judged.name`.
        self.name = name_project(judged.name, Path(judged.file))
        self.time = time_text(judged)
        self.status = status_label(status(judged))
        #: Whether the terminal prints it as fully as `tidegauge check` would. The shipped specs are too many for that.
        self.is_shown_in_full = judged.outcome is not None and not shipped_name(Path(judged.file))
        findings = sorted((*judged.surprises, *judged.notices), key=lambda finding: is_warning(judged, finding))
        self.folded = [finding for finding in findings if _follows_from_violation(judged, finding)]
        self.items = [_make_item(judged, finding, repository) for finding in findings if finding not in self.folded]
        # Lost data matters more than a stuck state (`_stall`), however short the trace to that.
        traces = sorted(judged.counterexamples.values(), key=lambda trace: (bool(trace._stall), len(trace.steps)))
        # With its spec attached, a trace can be explained by comparing the user's rules with Kafka's.
        self._all_traces = [replace(trace, _spec=judged.spec) for trace in traces]
        # One run may violate several invariants (`same_story`), and is then shown only once.
        self.traces = [
            trace
            for index, trace in enumerate(self._all_traces)
            if not any(same_story(trace, earlier) for earlier in traces[:index])
        ]

    @property
    def undecided(self) -> str:
        names = [finding.name for finding in self.folded if finding.name in self.judged.predicates]
        return f"Not decided, since the check stopped at the counterexample: {listed(names)}." if names else ""

    def lines(self, trace: Trace, width: int) -> Iterator[Line]:
        """Yield the text of a counterexample, headed by every property that the same run violates."""
        from tidegauge.checker._explain.trace_text import counterexample_lines, failure_lines

        assert self.judged.spec is not None
        traces = [other_trace for other_trace in self._all_traces if same_story(other_trace, trace)]
        yield from failure_lines(self.judged.spec, traces, width)
        yield from counterexample_lines(self.judged.spec, traces, width)

    @property
    def sentence(self) -> str:
        """The summary: the first violation with its cause, else the first unexpected finding, else what passed."""
        spec = self.judged.spec
        outcome = self.judged.outcome
        violated = [finding.name for finding in self.judged.surprises if finding.kind is Kind.VIOLATED]
        if spec and (
            trace := next((candidate for candidate in self._all_traces if candidate.predicate.name in violated), None)
        ):
            return self._describe_violation(trace, meaning=gloss(spec, trace.predicate))
        # An inconclusive spec says what was decided, and then what was not.
        if self.judged.exit_code is ExitCode.INCONCLUSIVE and (decided := self._describe_expected_results()):
            return f"{decided} {_take_first_sentence(self.items[0].finding.sentence)}"
        if self.judged.surprises or not (spec and outcome):
            return "".join(_take_first_sentence(item.finding.sentence) for item in self.items[:1])
        return self._describe_expected_results() or "."  # an empty sentence, if the spec has no verdict to list

    def _describe_violation(self, trace: Trace, meaning: str) -> str:
        """Return, for example, "Durability (its meaning) is violated in 6 steps: step 5 truncates m0, …"."""
        cause = cause_of(trace)
        violation = f"{trace.predicate.name}{meaning and f' ({meaning})'} is violated in {steps_text(len(trace.steps))}"
        is_liveness = trace.is_about_runs
        if not is_liveness:
            return f"{violation}: {cause.summary}." if cause else f"{violation}."
        obstacles = self._describe_obstacles(trace)
        diff: list[str] = []
        if cause and len(cause.steps) == 1:
            # Show two lines of the edit's diff. Among several steps, that would single out the first.
            diff = [f"`{text}`" for text in cause.sentences if text[:2] in ("- ", "+ ")]
        how_run_continues = _take_first_sentence(trace.ending)
        return " ".join((f"{violation}.", how_run_continues, *obstacles, *diff[:2]))

    def _describe_obstacles(self, trace: Trace) -> list[str]:
        """Say why a run makes no progress: "Stuck at fetch(follower=B), which is disabled by `…` in mine.py:9."

        If no such step is known, say which steps the user's code forbids in general.
        """
        if disabled_steps := trace.reason().missing:
            return [f"Stuck at {_WHERE_CLAUSE.sub('', text)}" for text in disabled_steps]
        return [_take_first_sentence(item.finding.fact) for item in self.items if item.finding.kind is Kind.RESTRICTED]

    def select_expected_verdicts(self, outcome: Outcome) -> tuple[InvariantOutcome, ...]:
        unexpected = {finding.name for finding in self.judged.surprises}
        decided = (invariant for invariant in outcome.invariants if invariant.verdict is not Verdict.INCONCLUSIVE)
        return tuple(invariant for invariant in decided if invariant.name not in unexpected)

    def _describe_expected_results(self) -> str:
        """Say what went as expected. Invariants with the same verdict are listed together."""
        spec = self.judged.spec
        outcome = self.judged.outcome
        if not (spec and outcome):
            return ""
        names: dict[str, list[str]] = {}
        for invariant in self.select_expected_verdicts(outcome):
            names.setdefault(describe_good_verdict(spec, invariant), []).append(invariant.name)
        parts = [f"{listed(group)}: {text}" for text, group in names.items()]
        parts += [finding.fact for finding in self.judged.findings if finding.name == "proof" and finding.passed]
        if outcome._scenarios:
            parts.append(f"{count_text(len(outcome._scenarios), 'scenarios')} passed")
        return f"{'; '.join(parts)}." if parts else ""


def _take_first_sentence(sentences: str) -> str:
    return f"{sentences.split('. ')[0].rstrip('.')}."


def _follows_from_violation(judged: SpecResult, finding: Finding) -> bool:
    """Return whether the finding is inconclusive only because the check ended at a counterexample."""
    if not (judged.outcome and judged.counterexamples and (stopped := judged.outcome.explored.stopped)):
        return False
    # The search either stopped because of a violation, or had no invariant left to decide.
    is_over = stopped in _AT_A_VIOLATION or all(
        invariant.verdict is Verdict.VIOLATED for invariant in judged.outcome.invariants
    )
    # The finding's text must blame that stop, or say that the check was skipped.
    return is_over and finding.is_inconclusive and any(why in finding.fact for why in (stopped.text, "not checked"))


def _make_item(judged: SpecResult, finding: Finding, repository: Repository) -> Item:
    place = place_in_spec(judged, finding)
    if shipped_name(Path(place.file)) and not shipped_name(Path(judged.file)):  # the user cannot edit that
        place = SourceLocation(judged.file, 0)
    return Item(label_of(judged, finding), finding, shown_place(place, repository), is_warning(judged, finding))


def entries(gate: Gate, repository: Repository) -> list[Entry]:
    """Return an entry for each spec, the worst result first."""
    order = (*PRECEDENCE, ExitCode.PASSED)
    return [
        Entry(spec_result, repository)
        for spec_result in sorted(gate.specs, key=lambda spec_result: order.index(spec_result.exit_code))
    ]


def heading(gate: Gate) -> str:
    failed = sum(bool(spec_result.exit_code) for spec_result in gate.specs)
    specs = count_text(len(gate.specs), "specs")
    qualifier = f" {agreeing(failed, 'are')} inconclusive" if gate.exit_code is ExitCode.INCONCLUSIVE else ""
    return f"FAILED: {failed} of {specs}{qualifier}" if failed else f"PASSED: {specs}"


def notes(gate: Gate, without: Collection[str] = ()) -> Iterator[str]:
    """What was left out, and what qualifies the good verdicts of all specs but those named in `without`."""
    for file in gate.skipped:
        # In a folder with specs, the gate checks a Python file only through a TOML spec that refers to it.
        why = "a design that no spec names" if file.lower().endswith(".py") else "hidden or not a spec"
        yield f"Skipped ({why}): {file}"
    passed = [spec_result.outcome for spec_result in gate.specs if spec_result.outcome and not spec_result.surprises]
    # An invariant is not exercised if no run reaches the situation that it is about, so that it holds trivially.
    if unexercised := [
        invariant.unexercised for outcome in passed for invariant in outcome.invariants if invariant.unexercised
    ]:
        bounds = " or ".join(dict.fromkeys(gap.bound for gap in unexercised if gap.bound))
        hold = f"{count_text(len(unexercised), 'invariants')} {agreeing(len(unexercised), 'hold')}"
        yield f"{hold}, not exercised at these bounds{bounds and f' (raise {bounds})'}, as expected."
    yield from meaning_notes(spec_result for spec_result in gate.specs if spec_result.name not in without)
    yield from gate.remarks
