"""Finds counterexamples for `decide.py` without a search, by replaying runs that are known to lose data.

A run is a list of steps as text, which starts with replica A as the leader. It is adapted to the protocol's number of
replicas, and steps that are not enabled are skipped. So a run is only a hint, and a result is always a real trace of
the protocol itself. The trace need not be the shortest, and finding none says nothing.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.limits import want_time
from tidegauge.checker.base.shipped_files import (
    counterexamples_folder,
)
from tidegauge.checker.core.trace import Trace, compact
from tidegauge.checker.methods.replayer import Replayer, Run, adapt_to_replicas, drop_needless_steps
from tidegauge.checker.study.operations.assess.settings import LOSS
from tidegauge.model.language.protocol import Protocol

#: A run is tried only if the protocol has the action of every step that starts with this mark.
_REQUIRED_MARK: Final = "!"


@dataclass(frozen=True, slots=True)
class Loss:
    """A counterexample as plain data, for the cache. `document` is the content of its trace file, once that is made."""

    invariant: str
    run: Run
    document: Mapping[str, Any] | None = None

    def trace_in(self, protocol: Protocol) -> Trace:
        (invariant,) = (candidate for candidate in protocol.invariants if candidate.name == self.invariant)
        return compact.replayed({"steps": list(self.run)}, protocol, invariant)


@cache
def stored_runs() -> tuple[Run, ...]:
    """Return the runs of `losses.txt`, and then the shipped counterexamples of Kafka's releases."""
    blocks = Path(__file__).with_name("losses.txt").read_text(encoding="utf-8").split("\n\n")
    runs = [tuple(line for line in block.splitlines() if not line.startswith("#")) for block in blocks]
    shipped_files = sorted(counterexamples_folder().rglob(f"releases-*-{LOSS}.json"))
    runs += [tuple(json.loads(path.read_bytes())["steps"]) for path in shipped_files]
    return tuple(dict.fromkeys(filter(None, runs)))


def collect_candidate_steps(runs: Iterable[Run], replicas: int) -> set[str]:
    """Return every step that `replayed` may try."""
    return {text for run in runs for adapted_run in _adapt_to_replicas(run, replicas) for text in adapted_run}


def replayed(protocol: Protocol, replicas: int, runs: Iterable[Run]) -> Trace | None:
    """Return a counterexample of the first invariant that is false at the end of a run, without needless steps."""
    replayer = Replayer(protocol)
    # The names get the mark too, so that a step such as `!crash(...)` can be looked up as it is written.
    actions = {_REQUIRED_MARK + step.action for step in protocol.steps}
    usable_runs = [
        run for run in runs if all(text.partition("(")[0] in actions for text in run if text[0] == _REQUIRED_MARK)
    ]
    for invariant in protocol.invariants:
        run_ends = (
            [*replayer.follow_run(adapted_run, skip_disabled=True)][-1]
            for run in usable_runs
            for adapted_run in _adapt_to_replicas(run, replicas)
        )
        for trace in replayer.traces_to_goals(run_ends, [invariant]):
            return drop_needless_steps(trace)
    return None


def _adapt_to_replicas(run: Run, replicas: int) -> Iterator[Run]:
    # raises once the time limit has passed
    want_time()
    return adapt_to_replicas(tuple(text.lstrip(_REQUIRED_MARK) for text in run), replicas)
