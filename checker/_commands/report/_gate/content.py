"""What the terminal, the Markdown summary and the page all say about a gate."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Final, NamedTuple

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
from tidegauge.checker._commands.report.one_screen.verdicts import holds_text
from tidegauge.checker._commands.suite.judgement import PRECEDENCE, Finding, Gate, Kind, SpecResult
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.cause import cause_of
from tidegauge.checker._explain.story import same_story
from tidegauge.checker.spec._internal.meaning import gloss
from tidegauge.checker.spec.shipped import shipped_name
from tidegauge.model.errors import ExitCode, SourceLocation

_AT_A_VIOLATION: Final = (Stopped.REFUTED, Stopped.FAIL_FAST, Stopped.FIRST_FOUND)
_VALUES: Final = re.compile(r", where .*?(?=\. |\.$)")


class Item(NamedTuple):
    label: str
    finding: Finding
    place: str
    is_warning: bool


class Entry:
    """One spec. `folded` has the findings that are inconclusive only because a property is violated."""

    def __init__(self, judged: SpecResult, repository: Repository) -> None:
        self.judged = judged
        self.name = judged.name
        self.time = time_text(judged)
        self.status = status_label(status(judged))
        found = sorted((*judged.surprises, *judged.notices), key=lambda each: is_warning(judged, each))
        self.folded = [each for each in found if _follows_from_violation(judged, each)]
        self.items = [_item(judged, each, repository) for each in found if each not in self.folded]
        # A loss matters more than a stall, however short.
        traces = sorted(judged.counterexamples.values(), key=lambda each: (bool(each._stall), len(each.steps)))
        self._all = [replace(each, _spec=judged.spec) for each in traces]
        self.traces = [one for at, one in enumerate(self._all) if not any(same_story(one, e) for e in traces[:at])]

    @property
    def undecided(self) -> str:
        names = [each.name for each in self.folded if each.name in self.judged.predicates]
        return f"Not decided, since the check stopped at the counterexample: {listed(names)}." if names else ""

    def lines(self, trace: Trace, width: int) -> Iterator[Line]:
        from tidegauge.checker._commands.report.one_screen.counterexample import counterexample_lines, failure_lines

        assert self.judged.spec is not None
        traces = [each for each in self._all if same_story(each, trace)]
        yield from failure_lines(self.judged.spec, traces, width)
        yield from counterexample_lines(self.judged.spec, traces, width)

    @property
    def sentence(self) -> str:
        spec = self.judged.spec
        outcome = self.judged.outcome
        violated = [each.name for each in self.judged.surprises if each.kind is Kind.VIOLATED]
        if spec and (trace := next((each for each in self._all if each.predicate.name in violated), None)):
            meaning = gloss(spec, trace.predicate)
            cause = cause_of(trace)
            what = f"{trace.predicate.name}{meaning and f' ({meaning})'} is violated in {steps_text(len(trace.steps))}"
            if trace.is_about_runs:
                stuck = [f"Stuck at {_VALUES.sub('', each)}" for each in trace.reason().missing]
                stuck = stuck or [_first(e.finding.fact) for e in self.items if e.finding.kind is Kind.RESTRICTED]
                cause_lines = cause.sentences if cause else ()
                diff = [f"`{text}`" for text in cause_lines if text[:2] in ("- ", "+ ")]
                return " ".join((f"{what}.", _first(trace.ending), *stuck, *diff[:2]))
            return f"{what}: {cause.summary}." if cause else f"{what}."
        if self.judged.exit_code is ExitCode.INCONCLUSIVE and (decided := self._decided()):
            return f"{decided} {_first(self.items[0].finding.sentence)}"
        if self.judged.surprises or not (spec and outcome):
            return "".join(_first(each.finding.sentence) for each in self.items[:1])
        return self._decided() or "."

    def _decided(self) -> str:
        """The properties that are as expected."""
        spec = self.judged.spec
        outcome = self.judged.outcome
        if not (spec and outcome):
            return ""
        names: dict[str, list[str]] = {}
        unexpected = {each.name for each in self.judged.surprises}
        for each in (each for each in outcome.invariants if each.name not in unexpected):
            expected = f"violated, as expected ({steps_text(each.steps or 0)})"
            text = holds_text(spec, each) if each.verdict is Verdict.HOLDS else expected
            names.setdefault(text, []).append(each.name)
        parts = [f"{listed(some)}: {text}" for text, some in names.items()]
        parts += [each.fact for each in self.judged.findings if each.name == "proof" and each.passed]
        if outcome._scenarios:
            parts.append(f"{count_text(len(outcome._scenarios), 'scenarios')} passed")
        return f"{'; '.join(parts)}." if parts else ""


def _first(sentences: str) -> str:
    return f"{sentences.split('. ')[0].rstrip('.')}."


def _follows_from_violation(judged: SpecResult, finding: Finding) -> bool:
    if not (judged.outcome and judged.counterexamples and (stopped := judged.outcome.explored.stopped)):
        return False
    is_over = stopped in _AT_A_VIOLATION or all(each.verdict is Verdict.VIOLATED for each in judged.outcome.invariants)
    return is_over and finding.is_inconclusive and any(why in finding.fact for why in (stopped.text, "not checked"))


def _item(judged: SpecResult, finding: Finding, repository: Repository) -> Item:
    place = place_in_spec(judged, finding)
    if shipped_name(Path(place.file)) and not shipped_name(Path(judged.file)):  # the user cannot edit that
        place = SourceLocation(judged.file, 0)
    return Item(label_of(judged, finding), finding, shown_place(place, repository), is_warning(judged, finding))


def entries(gate: Gate, repository: Repository) -> list[Entry]:
    """The worst first."""
    order = (*PRECEDENCE, ExitCode.PASSED)
    return [Entry(each, repository) for each in sorted(gate.specs, key=lambda each: order.index(each.exit_code))]


def heading(gate: Gate) -> str:
    failed = sum(bool(each.exit_code) for each in gate.specs)
    specs = count_text(len(gate.specs), "specs")
    how = f" {agreeing(failed, 'are')} inconclusive" if gate.exit_code is ExitCode.INCONCLUSIVE else ""
    return f"FAILED: {failed} of {specs}{how}" if failed else f"PASSED: {specs}"


def notes(gate: Gate) -> Iterator[str]:
    """What was left out, and what qualifies the good verdicts."""
    why = "hidden or not a spec", "a machine that no spec names"
    yield from (f"Skipped ({why[file.lower().endswith('.py')]}): {file}" for file in gate.skipped)
    passed = [each.outcome for each in gate.specs if each.outcome and not each.surprises]
    if missing := [found.unexercised for outcome in passed for found in outcome.invariants if found.unexercised]:
        bounds = " or ".join(dict.fromkeys(each.bound for each in missing if each.bound))
        hold = f"{count_text(len(missing), 'invariants')} {agreeing(len(missing), 'hold')}"
        yield f"{hold}, not exercised at these bounds{bounds and f' (raise {bounds})'}. --strict fails on that."
    yield from (*meaning_notes(gate.specs), *gate.remarks)
