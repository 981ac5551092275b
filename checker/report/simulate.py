"""The report of `simulate`: what random walks violated, how much they covered, and that this is no proof."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path

from tidegauge.checker.base.text import (
    Style,
    count_text,
    listed,
    rate_text,
    seconds_text,
)
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.heuristics.simulate.simulation import Simulation
from tidegauge.checker.report import runs
from tidegauge.checker.report.blocks import (
    GAP,
    Block,
    Cell,
    Fact,
    Heading,
    Paragraph,
    Table,
)
from tidegauge.checker.report.facts import Occasion, list_facts
from tidegauge.checker.report.verdicts import STYLE_OF, describe_violations, list_answers, list_verdicts


def describe_simulation(result: Result, simulation: Simulation, stored: Mapping[str, Path]) -> Iterator[Block]:
    """Yield the whole report. `stored` has the files of the traces, by name."""
    spec = result.spec
    outcome = result.outcome
    yield from (Heading(_format_headline(spec_display_name(spec), simulation), 1, STYLE_OF[outcome.verdict]), GAP)
    yield from (*list_facts(result, Occasion.PARTIAL), *_describe_walks(simulation), GAP)
    yield Table((), [*list_verdicts(result, outcome.invariants, is_brief=False), *list_answers(outcome)])
    yield from _count_actions(simulation)
    if traces := runs.sort_traces(outcome):
        yield from (*runs.show_run_in_full(spec, traces), GAP, *runs.compare_with_base(result))
        yield from runs.suggest_commands(spec, traces, stored)
    else:
        yield from runs.suggest_witness_trace(result, stored)


def _format_headline(name: str, simulation: Simulation) -> str:
    outcome = simulation.outcome
    walks = count_text(simulation.walks, "random walks")
    violated = [invariant for invariant in outcome.invariants if invariant.verdict is Verdict.VIOLATED]
    if violated:
        return f"{name}: VIOLATED. {describe_violations(violated)}. Found on {walks}; shorter traces may exist."
    # Walks prove nothing, so `HOLDS` can only mean that the targets of `--reach` were reached.
    if outcome.verdict is Verdict.HOLDS:
        return f"{name}: REACHED, on {walks}. Shorter traces may exist."
    what = "No violation was found" if outcome.invariants else "The target was not reached"
    return f"{name}: INCONCLUSIVE. {what} on {walks}, which is not a proof."


def _describe_walks(simulation: Simulation) -> Iterator[Fact]:
    explored = simulation.outcome.explored
    how_many = "all" if simulation.ended == simulation.walks else f"{simulation.ended:,}"
    ended = f"; {how_many} ended early with no step enabled" if simulation.ended else ""
    yield Fact("walks", f"{simulation.walks:,} to depth {simulation.depth}, seed {simulation.seed}{ended}")
    # A model error (`FAULT`) has a row of its own.
    stop_reason = simulation.stopped if simulation.stopped is not Stopped.FAULT else None
    yield Fact("ended early", f"{stop_reason.text}" if stop_reason else "", Style.WARNING)
    rate = rate_text(explored.generated / explored.seconds if explored.seconds else 0)
    yield Fact("time", f"{seconds_text(explored.seconds)} of walking, {rate} steps a second")


def _count_actions(simulation: Simulation) -> Iterator[Block]:
    """Say how often each action was taken."""
    counts: Counter[str] = Counter()
    for name, count in simulation.outcome.explored.steps_taken.items():
        counts[simulation._written_names.get(name, name)] += count
    total = sum(counts.values())
    count_width = len(f"{max(counts.values(), default=0):,}")
    yield from (GAP, Heading(f"Steps taken, {total:,} in all:"))
    shares = {name: f"{count:{count_width},}  {100 * count / total:4.1f} %" for name, count in counts.items() if count}
    yield Table((), [[Cell(name), Cell(share)] for name, share in shares.items()])
    if untaken := [name for name, count in counts.items() if not count]:
        yield Paragraph(f"Never taken: {listed(untaken)}.", Style.WARNING, "  ")
