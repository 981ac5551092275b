"""Saves a project's latest counterexample, so that the next `tidegauge check` can replay it before any search.

A user who edits a design to fix a bug then learns at once if the same run still fails. `check.py` saves the
counterexample, and the plans call `replay_last_counterexample`. The cache is not trusted: the saved run counts only if
it still violates its property when it is replayed on the edited protocol.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from tidegauge.checker.base.cache import key_of, source_hash
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.result.account import LAST
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.trace import compact
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ModelFault, TraceError
from tidegauge.model.sources import source_text


class SavedCounterexample(NamedTuple):
    """A run that has violated an invariant, or that has ended in a state from which there is no recovery."""

    property_name: str
    ends_stuck: bool
    #: The number of its initial state under "start", and the texts of its steps under "steps".
    run: dict[str, object]
    #: The bounds of the run. Empty if they were the spec's own.
    bounds: dict[str, int]
    #: The texts of the spec's files at that time, which show whether one has been edited since.
    file_contents: list[str]


def _project_key(spec: Spec) -> str:
    """Return a cache key from the paths of the spec's files, and not their contents, so that it survives an edit."""
    return key_of(source_hash(), *(str(path.resolve()) for path in spec.files))


def save_counterexample(spec: Spec, options: Options, outcome: Outcome) -> None:
    """Save the outcome's first counterexample.

    If that was itself replayed from the cache, the entry stays as it is, so that a second check gives the same report.
    """
    if outcome._account.replayed == LAST:
        return
    for verdict in outcome.invariants:
        trace = verdict.trace
        # The check may add properties of its own. Only a property that the spec selects is worth replaying.
        if trace and verdict.name in spec.invariants:
            run = {"start": trace.protocol.initial.index(trace.states[0]), "steps": list(run_of(trace))}
            saved = SavedCounterexample(
                verdict.name, verdict._is_stall, run, dict(trace.bounds), [*map(source_text, spec.files)]
            )
            remember(options.kept(), _project_key(spec), saved)
            return


def load_last_counterexample(spec: Spec, options: Options, command: Command) -> SavedCounterexample | None:
    """Return the stored counterexample, if a file has been edited since.

    It is of no use if the spec expects a violation, or if `--depth` asks for a short trace."""
    if not (command.replays_last and spec._expects_all_to_hold and options.depth is None):
        return None
    saved = recall(options.kept(), _project_key(spec), SavedCounterexample)
    return saved if saved and saved.file_contents != [*map(source_text, spec.files)] else None


def replay_last_counterexample(check: BoundedCheck) -> Iterator[Evidence]:
    """Replay the stored counterexample at this check's bounds. It need not be a shortest one."""
    if check.spec is None:
        return
    saved = load_last_counterexample(check.spec, check.options, check.command)
    if saved is None or saved.property_name not in check.spec.invariants:
        return
    for goal in check.protocol.properties:
        if goal.name == saved.property_name:
            # The replay raises if the run is now impossible or harmless, and the check then goes on as usual. `QUICK`
            # marks a trace as perhaps not the shortest, and the note `LAST` tells the report where it came from.
            with suppress(TraceError, ModelFault), check.clock.phase("replaying"):
                yield check.confirm_trace(compact.replayed(saved.run, check.protocol, goal), QUICK)
                check.update_notes(replayed=LAST)
