"""Says what a machine's check knows while it has neither a proof nor a counterexample. No verdict depends on this.

The user gets the same lines while the check goes on, and in the report if it ends undecided.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from tidegauge.checker.base.notes import report_interim_result
from tidegauge.checker.base.text import agreeing, count_text, listed, steps_text
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.core.result.certify.review import Review, UnprovedClaim
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.execution import Execution
from tidegauge.checker.methods.walks import Walks
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.wording import in_words
from tidegauge.model.language.calls.wording import name_step

_MOST_ALTERNATIVES: Final = 8
_MOST_STEPS: Final = 6
_MOST_EDITED_LINES: Final = 4
_SHOWN_BOUNDS: Final = ("log_size", "epochs", "crashes")


def describe_searches(check: BoundedCheck) -> tuple[str, ...]:
    """Return a line for each kind of search that has found nothing so far."""
    walks = check.compute_once(Walks)
    searched_states = max((each.statistics.explored.distinct or 0 for each in check.search_statistics), default=0)
    rows = [
        ("breadth first", searched_states, _describe_sizes(check.bounds)),
        ("sampled", check.notes.sampling.states if check.notes.sampling else 0, "the same, or less"),
    ]
    if walks.finished_states:
        rows.append(("random walks", walks.finished_states, f"up to {_describe_sizes(walks.staged.bounds)}"))
    lines = [f"  {name:<13} {count_text(states, 'states'):>18}  {sizes}" for name, states, sizes in rows if states]
    cluster = in_words({name: check.bounds[name] for name in CLUSTER})
    return (f"Searched without finding a violation ({cluster}):", *lines) if lines else ()


def _describe_sizes(bounds: Mapping[str, int]) -> str:
    return in_words({name: bounds[name] for name in _SHOWN_BOUNDS if name in bounds})


def describe_obstacle(review: Review) -> tuple[str, ...]:
    """Return lines on the first claim that stands in the way of a proof."""
    first = next(iter(review.unproved_claims), None)
    if not (first and first.run) or first.is_user_written:
        return tuple(review.format_lines(max_claims=1))
    others = [claim.name for claim in review.unproved_claims[1:] if claim.run]
    also_false = f"{listed(others)} {agreeing(len(others), 'are')} false too. " if others else ""
    return *_describe_false_lemma(review, first, first.run), f"  {also_false}The design may be safe for another reason."


def _describe_false_lemma(review: Review, lemma: UnprovedClaim, run: Trace) -> Iterator[str]:
    from tidegauge.checker.heuristics.learn.false_part import write_false_clause

    yield f"Kafka's proof needs {lemma.name}."
    alternatives = write_false_clause(run.protocol, run.predicate.expr, run.states[-1])
    if 0 < len(alternatives) <= _MOST_ALTERNATIVES:
        yield from ("  It demands, for example:", f"    {' or '.join(alternatives)}")
    else:
        yield f"  {' '.join(lemma.summary.split())}"
    if not run.steps:
        yield "  Your initial state makes that false."
        return
    steps = [name_step(run.protocol, step) for step in run.steps[-_MOST_STEPS:]]
    ending = ", which end in" if len(steps) < len(run.steps) else ":"
    yield f"  Your design makes that false in {steps_text(len(run.steps))}{ending} {'; '.join(steps)}."
    places, diff = review.find_edited_lines(Execution(run.protocol, run.steps[-1], run.states[-2]))
    if places:
        yield f"  The last step is edited at {listed(places)}."
        yield from (f"    {line}" for line in diff if len(diff) <= _MOST_EDITED_LINES)


def announce_undecided(check: BoundedCheck) -> None:
    assert check.spec is not None
    notes = check.notes
    lines = (
        f"So far, {spec_display_name(check.spec)} is NOT PROVED. No violation was found, and no search was complete.",
        *describe_searches(check),
        *notes.obstacle,
        notes.next_step,
        f"  {notes.review_command}",
        "The check goes on, since longer searches may yet find a proof or a bug. Ctrl-C stops it.",
    )
    for line in lines:
        report_interim_result(check.clock.observer, line)
