"""Counterexamples without a search: stored runs, lifted to the protocol's number of replicas.

The runs are hints. A result is always a trace that the evaluator has replayed on the protocol itself. It need not be a
shortest one, and finding none says nothing.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.limits import want_time
from tidegauge.checker._core.trace import Trace, compact
from tidegauge.checker._decide.methods.replayer import Replayer, Run, recast, without_needless_steps
from tidegauge.checker._operations.assess.settings import LOSS
from tidegauge.checker.spec.shipped import counterexamples_folder
from tidegauge.model.language.protocol import Protocol

#: Runs begin in the initial state in which A leads. `losses.txt` explains this mark.
_NEEDED: Final = "!"


@dataclass(frozen=True, slots=True)
class Loss:
    """A counterexample as plain data. `document` is that of its file, if it has been made."""

    invariant: str
    run: Run
    document: Mapping[str, Any] | None = None

    def trace_in(self, protocol: Protocol) -> Trace:
        (invariant,) = (each for each in protocol.invariants if each.name == self.invariant)
        return compact.replayed({"steps": list(self.run)}, protocol, invariant)


@cache
def stored_runs() -> tuple[Run, ...]:
    """Those of `losses.txt`, then the shipped counterexamples of the releases."""
    blocks = Path(__file__).with_name("losses.txt").read_text(encoding="utf-8").split("\n\n")
    runs = [tuple(line for line in block.splitlines() if not line.startswith("#")) for block in blocks]
    shipped = sorted(counterexamples_folder().glob(f"releases-*-{LOSS}.json"))
    runs += [tuple(json.loads(path.read_bytes())["steps"]) for path in shipped]
    return tuple(dict.fromkeys(filter(None, runs)))


def steps_of(runs: Iterable[Run], replicas: int) -> set[str]:
    """Those that `replayed` may try."""
    return {text for run in runs for each in _recast(run, replicas) for text in each}


def replayed(protocol: Protocol, replicas: int, runs: Iterable[Run]) -> Trace | None:
    """A counterexample of the first invariant that has one at the end of a run, without needless steps."""
    replayer = Replayer(protocol)
    actions = {_NEEDED + step.action for step in protocol.steps}
    usable = [run for run in runs if all(text.partition("(")[0] in actions for text in run if text[0] == _NEEDED)]
    for invariant in protocol.invariants:
        ends = ([*replayer.follow(each, skips=True)][-1] for run in usable for each in _recast(run, replicas))
        for trace in replayer.met(ends, [invariant]):
            return without_needless_steps(trace)
    return None


def _recast(run: Run, replicas: int) -> Iterator[Run]:
    want_time()
    return recast(tuple(text.lstrip(_NEEDED) for text in run), replicas)
