"""The project's last counterexample, which `check` replays first after an edit. The store is not trusted."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from tidegauge.checker._base.cache import key_of, source_hash
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.account import LAST
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace import compact
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.model._sources import source_text
from tidegauge.model.errors import ModelFault, TraceError


class LastRun(NamedTuple):
    """`texts` are those of the files that it was found in."""

    name: str
    is_stall: bool
    run: dict[str, object]
    bounds: dict[str, int]
    texts: list[str]


def _key(spec: Spec) -> str:
    return key_of(source_hash(), *(str(each.resolve()) for each in spec.files))


def keep_counterexample(spec: Spec, options: Options, outcome: Outcome) -> None:
    """Stores the first trace, unless it is the stored one: a second check must give the report of the first."""
    found = next((each for each in outcome.invariants if each.trace and each.name in spec.invariants), None)
    if found and (trace := found.trace) and outcome._account.replayed != LAST:
        run = {"start": trace.protocol.initial.index(trace.states[0]), "steps": list(run_of(trace))}
        last = LastRun(found.name, found._is_stall, run, dict(trace.bounds), [*map(source_text, spec.files)])
        remember(options.kept(), _key(spec), last)


def last_run(spec: Spec, options: Options, command: Command) -> LastRun | None:
    """None unless a file has been edited since. A limit on depth asks another question."""
    is_wanted = command.replays_last and spec._is_hopeful and options.depth is None
    last = recall(options.kept(), _key(spec), LastRun) if is_wanted else None
    return last if last and last.texts != [*map(source_text, spec.files)] else None


def last_counterexample(check: BoundedCheck) -> Iterator[Evidence]:
    """Replays it at today's bounds. Its length says nothing."""
    if last := check.spec and last_run(check.spec, check.options, check.command):
        goals = (each for each in check.protocol.properties if each.name == last.name)
        for goal in goals if last.name in check.spec.invariants else ():
            with suppress(TraceError, ModelFault), check.clock.phase("replaying"):
                yield check.reached(compact.replayed(last.run, check.protocol, goal), QUICK)
                check.note(replayed=LAST)
