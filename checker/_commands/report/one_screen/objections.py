"""Words why a design does not pass although no property has a counterexample, for the reports of `check`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker._base.text import BLANK, Line, Style, labelled, listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.report.one_screen.inconclusive import explain_inconclusive
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.model.errors import ExitCode


def name_result(verdict: Verdict, exit_code: ExitCode) -> str:
    """Return the word with which a headline begins."""
    return verdict.value.upper() if verdict.exit_code is exit_code else "NOT PASSED"


def summarise_objections(outcome: Outcome) -> str:
    """Return the headline after the design's name."""
    result = name_result(outcome.verdict, outcome.exit_code)
    summaries = listed([*dict.fromkeys(objection.summary for objection in outcome._objections)])
    if outcome.verdict is Verdict.VIOLATED:
        return f"{result}. No property is violated in your own cluster, but {summaries}."
    return f"{result}. No counterexample was found, but {summaries}. {explain_inconclusive(outcome)}".rstrip()


def format_problems(outcome: Outcome, warnings: Sequence[str], has_warnings: bool, width: int) -> Iterator[Line]:
    """Yield a row for each warning, unless the report `has_warnings` already, and for each further objection."""
    texts = [] if has_warnings else [*warnings]
    texts += (objection.text for objection in outcome._objections if objection.text not in " ".join(warnings))
    label = "problem" if outcome._objections else "warning"
    for text in dict.fromkeys(texts):
        yield from (BLANK, *labelled(label, text, width, Style.WARNING))
