"""Formats the report of `conform`: how much was compared, and the steps that lead to each difference.

A difference is an input (`question`) that Kafka's classes and the model answer differently. The question's keys tell
what was tested: "bounds" for brokers, "cache" for the epoch cache, "reset" for the consumer, and otherwise elections.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.text import BLANK, Line, Style, count_text, labelled, line, listed, seconds_text, wrapped
from tidegauge.checker.study.operations.conform.comparison import NAMES, NOBODY, Comparison, Difference, Question
from tidegauge.checker.study.operations.conform.report_brokers import brokers_lines
from tidegauge.model.errors import ExitCode

SCHEMA: Final = "tidegauge/conformance/1"

#: How many differences are printed; the file has all of them.
MAX_SHOWN: Final = 3


def exit_code(comparisons: Iterable[Comparison]) -> ExitCode:
    """Any difference is a failure."""
    return ExitCode.FAILED if any(comparison.differences for comparison in comparisons) else ExitCode.PASSED


def conform_document(version: str, comparisons: Sequence[Comparison], stored: Path | None) -> dict[str, Any]:
    """Everything as data; its form is fixed by `docs/result.schema.json`. `stored` has the differences."""
    return {
        "schema": SCHEMA,
        "kafka": version,
        "exit_code": int(exit_code(comparisons)),
        "compared": [
            {
                "name": comparison.name,
                "bounds": comparison.bounds,
                "states": comparison.states,
                "states_are": comparison.states_name,
                "questions": comparison.questions,
                "differences": len(comparison.differences),
                "beyond": dict(comparison.beyond),
            }
            for comparison in comparisons
        ],
        "stored": None if stored is None else stored.as_posix(),
    }


def conform_lines(
    version: str, comparisons: Sequence[Comparison], stored: Path | None, seconds: float, width: int
) -> Iterator[Line]:
    """The verdict, the counts, and the first differences of each part."""
    count = sum(len(comparison.differences) for comparison in comparisons)
    if count:
        yield line(f"Kafka {version} and the model differ: {count_text(count, 'differences')}.", Style.BAD)
    else:
        yield line(f"Kafka {version} conforms to the model.", Style.GOOD)
    for comparison in comparisons:
        states = count_text(comparison.states, comparison.states_name)
        extent = f"{states}, {count_text(comparison.questions, 'comparisons')} ({comparison.bounds})"
        yield from labelled(comparison.name, f"{extent}: {_format_difference_count(comparison)}", width)
        yield from labelled("", _describe_model_only_states(comparison), width)
    yield from labelled("time", seconds_text(seconds), width)
    for comparison in comparisons:
        yield from difference_lines(version, comparison.differences, width)
    if stored:
        yield from (BLANK, line(f"Saved in {stored}"))


def _format_difference_count(comparison: Comparison) -> str:
    return count_text(len(comparison.differences), "differences") if comparison.differences else "no difference"


def _describe_model_only_states(comparison: Comparison) -> str:
    """Describe `beyond`: the model's states that Kafka never reaches, by the step that it would already have taken."""
    if not comparison.beyond:
        return ""
    pending_steps = listed([f"{step} is pending in {count:,}" for step, count in comparison.beyond if step])
    state_count = count_text(sum(count for _, count in comparison.beyond), "states")
    return f"The model allows {state_count} that Kafka never reaches: {pending_steps}."


def replay_lines(version: str, asked: int, differences: Sequence[Difference], width: int) -> Iterator[Line]:
    """Which of the stored differences remain."""
    if not differences:
        yield line(
            f"Kafka {version} and the model agree: none of {count_text(asked, 'differences')} is left.", Style.GOOD
        )
        return
    yield line(
        f"Kafka {version} and the model differ: {len(differences):,} of {count_text(asked, 'differences')}.", Style.BAD
    )
    yield from difference_lines(version, differences, width)


def difference_lines(version: str, differences: Sequence[Difference], width: int) -> Iterator[Line]:
    """The first few differences, each as the steps that lead there, and both answers."""
    for difference in differences[:MAX_SHOWN]:
        yield BLANK
        if "bounds" in difference.question:
            yield from brokers_lines(version, difference, width)
            continue
        for text in _narrate_steps(difference):
            yield from wrapped(text, width, margin="  ")
        yield from labelled(f"Kafka {version}", _describe_answer(difference.kafka), width, Style.BAD)
        allowed = "; or ".join(map(_describe_answer, difference.model)) or "cannot happen"
        yield from labelled("the model", allowed, width, Style.GOOD)


def _narrate_steps(difference: Difference) -> Iterator[str]:
    question = difference.question
    if "cache" in question:
        event_text = _CACHE_EVENTS[question["ask"]].format(**question)
        yield f"The epoch cache is {_describe_answer(question['cache'])}. {event_text}"
        return
    if "reset" in question:
        yield f"{_CONSUMER} {_CONSUMER_EVENTS[question['event']]}".format(**question)
        return
    first_question = difference.before[0][0] if difference.before else question
    yield (
        f"Election rule: {question['rule']}; min.insync.replicas={question['min_insync']}. Initially "
        f"{_describe_answer(first_question)}; fenced: {_list_broker_names(first_question['fenced']) or 'none'}."
    )
    for number, (event, answer) in enumerate(difference.before, start=1):
        yield f"{number}. {_describe_event(event)}: {_describe_answer(answer)}."
    yield f"{len(difference.before) + 1}. {_describe_event(question)}:"


_CACHE_EVENTS: Final = {
    "assign": "Epoch {epoch} begins at offset {offset}:",
    "trim": "The log start moves to offset {offset}:",
    "lineage": "The log ends at {offset}. Is a segment with epoch starts {segment} and end {end} in its lineage?",
    "truncate": "The log is truncated to offset {offset}:",
    "end_offset_for": "Where does epoch {epoch} end, if the log ends at offset {offset}?",
}
_CONSUMER: Final = "The position is offset {offset}, epoch {epoch}; leader epoch {leader_epoch}; reset policy {reset}."
_CONSUMER_EVENTS: Final = {
    "assignment": "The partition is assigned:",
    "new_leader": "The leader changes:",
    "new_leader_during_reset": "The leader changes during a reset:",
    "response": "The leader responds that epoch {end_epoch} ends at {end_offset}:",
    "stale_response": "The previous leader responds that epoch {end_epoch} ends at {end_offset}:",
}
_EVENTS: Final = {
    "fence": "{brokers} is fenced",
    "unfence": "{brokers} is unfenced",
    "register": "{brokers} registers after an unclean shutdown",
    "register-cleanly": "{brokers} registers after a clean shutdown",
    "alter": "The leader proposes ISR {isr}",
    "alter-outdated": "The leader proposes ISR {isr} with a stale partition epoch",
    "alter-with-earlier-life": "The leader proposes ISR {isr} with stale broker epochs",
    "alter-without-lives": "The leader proposes ISR {isr} without broker epochs",
    "prefer": "An operator requests a preferred leader election",
    "elect-by-hand": "An operator requests an unclean election",
}


def _describe_event(question: Question) -> str:
    brokers = question["brokers"]
    return _EVENTS[question["event"]].format(
        brokers=_list_broker_names(brokers), isr=f"{{{_join_with_commas(brokers)}}}"
    )


def _describe_answer(answer: Any) -> str:
    """A partition, a cache, an epoch and its end; or what Kafka has thrown."""
    if isinstance(answer, bool):
        return "yes" if answer else "no"
    if not isinstance(answer, Mapping):
        pairs = [f"{epoch}:{start}" for epoch, start in answer] if _is_cache(answer) else None
        return f"epoch {answer[0]}, end offset {answer[1]}" if pairs is None else f"[{' '.join(pairs)}]"
    if "error" in answer:
        return f"throws {answer['error']}"
    if "phase" in answer:
        return ("{phase} at offset {offset}, epoch {epoch}" if "offset" in answer else "{phase}").format(**answer)
    leader = "no leader" if answer["leader"] == NOBODY else f"{NAMES[answer['leader']]} leads"
    epoch = " a new epoch" if answer.get("new_epoch") and answer["leader"] != NOBODY else ""
    eligible = f", ELR {{{_join_with_commas(answer['elr'])}}}" if answer["elr"] else ""
    last_leader = f", last known leader {NAMES[answer['last_leader']]}" if answer["last_leader"] != NOBODY else ""
    return f"{leader}{epoch}, ISR {{{_join_with_commas(answer['isr'])}}}{eligible}{last_leader}"


def _is_cache(answer: Sequence[Any]) -> bool:
    return all(isinstance(entry, Sequence) for entry in answer)


def _join_with_commas(brokers: Iterable[int]) -> str:
    return ", ".join(NAMES[broker] for broker in brokers)


def _list_broker_names(brokers: Iterable[int]) -> str:
    return listed([NAMES[broker] for broker in brokers])
