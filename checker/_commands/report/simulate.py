"""The report of `simulate`: what random walks violated, how much they covered, and that this is no proof."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path

from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Style,
    count_text,
    faint,
    grid,
    labelled,
    line,
    listed,
    plain,
    rate_text,
    seconds_text,
    wrapped,
)
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._commands.report.check import STYLE_OF, found_lines, model_lines, story_lines, violations_text
from tidegauge.checker._heuristics.simulate.simulation import Simulation
from tidegauge.checker.spec import Spec


def simulation_report(spec: Spec, found: Simulation, stored: Mapping[str, Path], width: int) -> tuple[Line, ...]:
    """The whole report. `stored` says where traces have been stored."""
    return tuple(_generate_lines(spec, found, stored, width))


def _generate_lines(spec: Spec, simulation: Simulation, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    yield from wrapped(_format_headline(spec, simulation), width, STYLE_OF[simulation.outcome.verdict])
    yield BLANK
    yield from model_lines(spec, width)
    yield from _format_walks(simulation, width)
    yield from _format_witnesses(simulation, width)
    if simulation.outcome.fault is not None:
        yield from labelled("fault", str(simulation.outcome.fault), width, Style.WARNING)
    yield BLANK
    # A random walk need not be a shortest trace, so the expected lengths do not apply.
    yield from found_lines(replace(spec, expect={}), simulation.outcome, width)
    yield from _format_action_counts(simulation, width)
    yield from story_lines(spec, simulation.outcome, stored, width)


def _format_headline(spec: Spec, simulation: Simulation) -> str:
    outcome = simulation.outcome
    walks = count_text(simulation.walks, "random walks")
    violated = [invariant for invariant in outcome.invariants if invariant.verdict is Verdict.VIOLATED]
    if violated:
        return f"{spec.name}: VIOLATED. {violations_text(violated)}. Found on {walks}; shorter traces may exist."
    # Walks prove nothing, so `HOLDS` can only mean that the targets of `--reach` were reached.
    if outcome.verdict is Verdict.HOLDS:
        return f"{spec.name}: REACHED, on {walks}. Shorter traces may exist."
    what = "No violation was found" if outcome.invariants else "The target was not reached"
    return f"{spec.name}: INCONCLUSIVE. {what} on {walks}, which is not a proof."


def _format_walks(simulation: Simulation, width: int) -> Iterator[Line]:
    explored = simulation.outcome.explored
    how_many = "all" if simulation.ended == simulation.walks else f"{simulation.ended:,}"
    ended = f"; {how_many} ended early with no step enabled" if simulation.ended else ""
    yield from labelled(
        "walks", f"{simulation.walks:,} to depth {simulation.depth}, seed {simulation.seed}{ended}", width
    )
    # A model error (`FAULT`) has a row of its own.
    stop_reason = simulation.stopped if simulation.stopped is not Stopped.FAULT else None
    yield from labelled("ended early", f"{stop_reason.text}" if stop_reason else "", width, Style.WARNING)
    rate = rate_text(explored.generated / explored.seconds if explored.seconds else 0)
    yield from labelled("time", f"{seconds_text(explored.seconds)} of walking, {rate} steps a second", width)


def _format_witnesses(simulation: Simulation, width: int) -> Iterator[Line]:
    """List the conditions that some run should reach, except the user's queries, which have rows of their own."""
    witnesses = {
        name: steps for name, steps in simulation.outcome.witnesses.items() if name not in simulation.outcome.sought
    }
    reached = [name for name, steps in witnesses.items() if steps is not None]
    missed = [name for name, steps in witnesses.items() if steps is None]
    yield from labelled("reached", ", ".join(reached), width)
    yield from labelled("not reached", ", ".join(missed), width, Style.WARNING)


def _format_action_counts(simulation: Simulation, width: int) -> Iterator[Line]:
    """How often each action was taken."""
    counts = simulation.outcome.explored.steps_taken
    total = sum(counts.values())
    count_width = len(f"{max(counts.values(), default=0):,}")
    yield BLANK
    yield line(f"Steps taken, {total:,} in all:", Style.HEADING)
    rows = [(name, count) for name, count in counts.items() if count]
    yield from grid(
        [
            [plain(name), plain(f"{count:{count_width},}"), faint(_format_percentage(count, total))]
            for name, count in rows
        ]
    )
    untaken = [name for name, count in counts.items() if not count]
    if untaken:
        yield from wrapped(f"Never taken: {listed(untaken)}.", width, Style.WARNING, margin="  ")


def _format_percentage(count: int, total: int) -> str:
    return f"{100 * count / total:4.1f} %"
