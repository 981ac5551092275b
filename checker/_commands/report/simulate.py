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
    return tuple(_lines(spec, found, stored, width))


def _lines(spec: Spec, found: Simulation, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    yield from wrapped(_headline(spec, found), width, STYLE_OF[found.outcome.verdict])
    yield BLANK
    yield from model_lines(spec, width)
    yield from _walks(found, width)
    yield from _witnesses(found, width)
    if found.outcome.fault is not None:
        yield from labelled("fault", str(found.outcome.fault), width, Style.WARNING)
    yield BLANK
    yield from found_lines(replace(spec, expect={}), found.outcome, width)  # a random walk need not be a shortest trace
    yield from _actions(found, width)
    yield from story_lines(spec, found.outcome, stored, width)


def _headline(spec: Spec, found: Simulation) -> str:
    outcome = found.outcome
    walks = count_text(found.walks, "random walks")
    fallen = [each for each in outcome.invariants if each.verdict is Verdict.VIOLATED]
    if fallen:
        return f"{spec.name}: VIOLATED. {violations_text(fallen)}. Found on {walks}; shorter traces may exist."
    if outcome.verdict is Verdict.HOLDS:
        return f"{spec.name}: REACHED, on {walks}. Shorter traces may exist."
    what = "No violation was found" if outcome.invariants else "The target was not reached"
    return f"{spec.name}: INCONCLUSIVE. {what} on {walks}, which is not a proof."


def _walks(found: Simulation, width: int) -> Iterator[Line]:
    explored = found.outcome.explored
    how_many = "all" if found.ended == found.walks else f"{found.ended:,}"
    ended = f"; {how_many} ended early with no step enabled" if found.ended else ""
    yield from labelled("walks", f"{found.walks:,} to depth {found.depth}, seed {found.seed}{ended}", width)
    early = found.stopped if found.stopped is not Stopped.FAULT else None
    yield from labelled("ended early", f"{early.text}" if early else "", width, Style.WARNING)
    rate = rate_text(explored.generated / explored.seconds if explored.seconds else 0)
    yield from labelled("time", f"{seconds_text(explored.seconds)} of walking, {rate} steps a second", width)


def _witnesses(found: Simulation, width: int) -> Iterator[Line]:
    witnesses = {name: steps for name, steps in found.outcome.witnesses.items() if name not in found.outcome.sought}
    met = [name for name, steps in witnesses.items() if steps is not None]
    missed = [name for name, steps in witnesses.items() if steps is None]
    yield from labelled("reached", ", ".join(met), width)
    yield from labelled("not reached", ", ".join(missed), width, Style.WARNING)


def _actions(found: Simulation, width: int) -> Iterator[Line]:
    """How often each action was taken."""
    taken = found.outcome.explored.steps_taken
    total = sum(taken.values())
    longest = len(f"{max(taken.values(), default=0):,}")
    yield BLANK
    yield line(f"Steps taken, {total:,} in all:", Style.HEADING)
    rows = [(name, count) for name, count in taken.items() if count]
    yield from grid([[plain(name), plain(f"{count:{longest},}"), faint(_share(count, total))] for name, count in rows])
    never = [name for name, count in taken.items() if not count]
    if never:
        yield from wrapped(f"Never taken: {listed(never)}.", width, Style.WARNING, margin="  ")


def _share(count: int, total: int) -> str:
    return f"{100 * count / total:4.1f} %"
