"""Formats the output of `conform fuzz --against`, and of `conform replay` for its runs.

These commands run Kafka's real classes through random events (a walk), and search for steps of the model through the
same states. Where the search is `stuck`, the report lists the events and what differs, as in "ISR: {A, B}, but {A} in
Kafka". That is a gap in the model if the search was complete, and otherwise undecided.

A `Comparison` has the totals of many walks, and the shortest run for each kind of gap. `comparison_lines` turns it into
text, and `comparison_document` into JSON. An `Outcome` is the result of one run, which `outcome_lines` reports.

A spec may have an assumption: a list of rules (clauses) on how the cluster is operated. Careful walks skip the events
that would break one. They end by stopping all faults, and Kafka must then recover and acknowledge a new write, which is
counted as "caught-up".
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.text import BLANK, Line, Style, count_text, labelled, line, seconds_text, wrapped
from tidegauge.checker.study.operations.conform.against_model import Comparison, Model, Outcome
from tidegauge.checker.study.operations.conform.comparison import NOBODY
from tidegauge.checker.study.operations.conform.mapping import Values, extra_epochs
from tidegauge.checker.study.operations.conform.report_fuzz import steps_lines
from tidegauge.checker.study.operations.conform.run_files import BROKERS
from tidegauge.model.errors import ExitCode
from tidegauge.model.study.roles.assumption import CLAUSES

SCHEMA: Final = "tidegauge/fuzz-against/1"

_REASONS: Final = {
    "bounds": "more records or leader epochs than the model is staged for",
    "search-limit": "the search for the model's steps reached its limit",
    "left-out": "an event is outside the spec's features",
    "exception": "Kafka threw an exception",
}
# The report's words for the model's variables. ISR is the in-sync replicas, and ELR the eligible leader replicas.
_VARIABLES: Final = {
    "isr": "ISR",
    "eligible": "ELR",
    "last_leader": "last known leader",
    "fenced": "fenced brokers",
    "removed": "unassigned brokers",
    "proposal": "pending ISR expansion",
    "shutting_down": "brokers in controlled shutdown",
    "min_insync": "min ISR",
    "elr_off": "ELR feature",
    "up": "status",
    "acknowledged": "acknowledged records",
}


def exit_code(comparison: Comparison) -> ExitCode:
    """Random walks prove nothing, so a comparison never passes. A careful walk must also recover without a loss."""
    is_harmed = comparison.is_careful and comparison.recoveries["caught-up"] < comparison.walks
    return ExitCode.FAILED if comparison.gaps or is_harmed else ExitCode.INCONCLUSIVE


def comparison_document(comparison: Comparison, saved_paths: Mapping[str, Path]) -> dict[str, Any]:
    """Return JSON as in `docs/result.schema.json`. `saved_paths` has the file for each kind of gap."""
    counts = ("walks", "followed", "violations", "events", "acknowledged", "elections")
    runs = [
        {
            "kind": kind,
            "walks": gap.walks,
            "length": len(gap.shortest.run.steps),
            "differences": list(_describe_differences(gap.shortest)),
            "stored": saved_paths[kind].as_posix() if kind in saved_paths else None,
        }
        for kind, gap in comparison.shortest_runs()
    ]
    return {
        "schema": SCHEMA,
        "kafka": comparison.version,
        "spec": comparison.model.name,
        "exit_code": int(exit_code(comparison)),
        "seed": comparison.seed,
        "left_out": comparison.left_out,
        "bounds": comparison.model.bounds and asdict(comparison.model.bounds),
        **{name: getattr(comparison, name) for name in counts},
        "cut_short": dict(sorted(comparison.cut_short.items())),
        "assumption_broken": dict(sorted(comparison.broken.items())) if comparison.model.has_assumption else None,
        "at_risk": comparison.at_risk,
        "recoveries": dict(sorted(comparison.recoveries.items())) if comparison.is_careful else None,
        "stopped": "interrupted" if comparison.is_interrupted else None,
        "gaps": [run for run in runs if run["kind"] in comparison.gaps],
        "undecided": [run for run in runs if run["kind"] not in comparison.gaps],
    }


def comparison_lines(
    comparison: Comparison, saved_paths: Mapping[str, Path], seconds: float, width: int
) -> Iterator[Line]:
    """How much was followed, then the shortest run for each kind of gap."""
    share = f"{comparison.followed:,} of {count_text(comparison.walks, 'walks')}"
    followed = f"{comparison.model.name} followed {share} of Kafka {comparison.version}"
    if comparison.gaps:
        yield from wrapped(f"{followed}, and has {count_text(len(comparison.gaps), 'gaps')}.", width, Style.BAD)
    else:
        yield from wrapped(f"{followed}. No gap was found; this is not a proof.", width)
    counts = _counts_text(comparison.events, comparison.acknowledged, comparison.elections)
    yield from labelled("followed", f"{counts}; seed {comparison.seed}", width)
    if comparison.model.has_assumption:
        yield from labelled("assumption", _describe_broken_clauses(comparison), width)
    if comparison.is_careful:
        at_risk = f"{count_text(comparison.at_risk, 'walks')} acknowledged a record, lost power and changed leader"
        yield from labelled("at risk", at_risk, width)
        stuck = (f"{count:,} {how}" for how, count in sorted(comparison.recoveries.items()) if how != "caught-up")
        healed = f"{count_text(comparison.recoveries['caught-up'], 'walks')} ended with a new acknowledged write"
        yield from labelled("recovery", "; ".join((healed, *stuck)), width)
    if comparison.violations:
        within = ", within the assumption" if comparison.model.has_assumption else ""
        yield from labelled("violated", f"in Kafka, in {comparison.violations:,} of the followed walks{within}", width)
    cut_reasons = (
        f"{count_text(count, 'walks')}: {_REASONS[why]}" for why, count in sorted(comparison.cut_short.items())
    )
    # `labelled` prints nothing if its text is empty.
    yield from labelled("cut short", "; ".join(cut_reasons), width, Style.WARNING)
    yield from labelled("left out", ", ".join(comparison.left_out), width)
    if bounds := comparison.model.bounds:
        size = f"{bounds.replicas} replicas, {bounds.records} records, {bounds.epochs} epochs"
        yield from labelled("bounds", f"up to {size}", width)
    yield from labelled("stopped", "interrupted" if comparison.is_interrupted else "", width, Style.WARNING)
    yield from labelled("time", seconds_text(seconds), width)
    for kind, gap in comparison.shortest_runs():
        yield BLANK
        frequency = f"in {count_text(gap.walks, 'walks')}" if gap.walks else "in a walk that was cut short"
        shrunk_length = count_text(len(gap.shortest.run.steps), "events")
        name, style = (kind, Style.BAD) if gap.shortest.gap else (f"{kind} (undecided)", Style.WARNING)
        yield from wrapped(f"{name}: {frequency}, shrunk to {shrunk_length}", width, style)
        yield from _gap_lines(gap.shortest, width)
        if kind in saved_paths:
            yield line(str(saved_paths[kind]), margin="  ")
    if saved_paths:
        yield from (BLANK, line("To run one again: tidegauge conform replay FILE"))


def _describe_broken_clauses(comparison: Comparison) -> str:
    clauses = ", ".join(f"{clause} {count:,}" for clause, count in sorted(comparison.broken.items()))
    ended = f"{comparison.broken.total():,} of the followed walks ended at an event that breaks it"
    return f"{ended}: {clauses}" if clauses else "no followed walk breaks it"


def outcome_lines(version: str, model: Model, outcome: Outcome, cases: Sequence[str], width: int) -> Iterator[Line]:
    """Report the replay of a stored run. `cases` are behaviours in that run which the spec does not model."""
    run = f"this run of Kafka {version}"
    if outcome.gap:
        yield from wrapped(f"{model.name} cannot follow {run}.", width, Style.BAD)
    elif outcome.cut_short:
        where = f"at event {outcome.length + 1}: {_REASONS[outcome.cut_short]}"
        yield from wrapped(f"The comparison of {model.name} with {run} was cut short {where}.", width, Style.WARNING)
    elif outcome.breaks:
        where = f"up to event {outcome.length}, which breaks its assumption that {CLAUSES[outcome.breaks].text}"
        yield from wrapped(f"{model.name} follows {run} {where}.", width, Style.WARNING)
    else:
        yield from wrapped(f"{model.name} follows {run}.", width, Style.GOOD)
    yield from labelled("followed", _counts_text(outcome.length, outcome.acknowledged, outcome.elections), width)
    if cases:
        cause = f"by the spec, but in this run, and so a possible cause: {', '.join(cases)}"
        yield from labelled("left out", cause, width, Style.WARNING)
    if outcome.run.skipped:
        yield from labelled("skipped", f"{count_text(outcome.run.skipped, 'events')} that could not happen", width)
    yield BLANK
    yield from _gap_lines(outcome, width) if outcome.stuck else steps_lines(outcome.run, width)


def _counts_text(events: int, acknowledged: int, elections: int) -> str:
    counts = ((events, "events"), (acknowledged, "acknowledgements"), (elections, "elections"))
    return ", ".join(count_text(*count_and_noun) for count_and_noun in counts)


def _gap_lines(outcome: Outcome, width: int) -> Iterator[Line]:
    """Yield the events up to the state of Kafka that the model did not reach, and how the model's nearest state
    differs.
    """
    assert outcome.stuck is not None
    length = outcome.stuck.observation.length
    yield from steps_lines(replace(outcome.run, steps=outcome.run.steps[:length], violation=None), width)
    event_name = f"event {length}" if length else "the start"
    if outcome.gap:
        yield from wrapped(
            f"No steps of the model follow {event_name}. Its nearest state:", width, Style.BAD, margin="  "
        )
    else:
        yield from wrapped(
            f"No steps were found for {event_name}. The nearest state:", width, Style.WARNING, margin="  "
        )
    for difference in _describe_differences(outcome):
        yield from wrapped("{variable}: {model}, but {kafka} in Kafka".format(**difference), width, margin=" " * 8)


def _describe_differences(outcome: Outcome) -> Iterator[dict[str, str]]:
    """Yield the name of each variable that differs where the model is stuck, with its value in Kafka and in the
    model.
    """
    assert outcome.stuck is not None
    kafka = outcome.stuck.observation.compared
    model = outcome.stuck.nearest
    # Values are keyed by path, such as ("quorum", "isr", "A") for the controller's ISR, so this counts the replicas.
    # With a fourth replica, the model spends one epoch on removing it.
    epoch_offset = extra_epochs(sum(path[:2] == ("quorum", "isr") for path in kafka))
    for variable in outcome.differences:
        name = _VARIABLES.get(variable[-1], variable[-1].replace("_", " "))
        paths = [path for path in kafka if path[: len(variable)] == variable]
        yield {
            "variable": f"{variable[1]}'s {name}" if variable[0] == "replicas" else name,
            "kafka": _value_text(variable, paths, kafka, epoch_offset),
            "model": _value_text(variable, paths, model, epoch_offset),
        }


def _value_text(variable: tuple[str, ...], paths: list[tuple[str, ...]], values: Values, epoch_offset: int) -> str:
    """Format a variable. `paths` name its compared parts, and the model's epochs are `epoch_offset` above Kafka's."""
    match variable[-1]:
        case "log":
            offsets = range(values.get((*variable[:2], "log_start"), 0), values[*variable, "length"])
            entries = (
                (values[*variable, str(offset), "id"], values[*variable, str(offset), "epoch"]) for offset in offsets
            )
            return f"[{', '.join(f'm{record} of epoch {epoch - epoch_offset}' for record, epoch in entries)}]"
        case "acknowledged":
            # Each record has the offset at which it was acknowledged, or else `NOBODY`, the code for none.
            return f"{{{', '.join(f'{path[-1]} at {values[path]}' for path in paths if values[path] != NOBODY)}}}"
        case "up":
            return "running" if values[variable] else "down"
        case "elr_off":
            return "disabled" if values[variable] else "enabled"
        # A set has no value of its own, but a flag for each member.
        case _ if variable not in values:
            return f"{{{', '.join(path[-1] for path in paths if values[path])}}}"
        case _ if values[variable] == NOBODY:
            return "none"
        case "leader" | "last_leader":
            return BROKERS[values[variable]]
        case name:
            return str(values[variable] - epoch_offset if name == "leader_epoch" else values[variable])
