"""Counterexamples without a search: stored runs, lifted to the protocol's number of replicas.

The runs are hints. A result is always a trace that the evaluator has replayed on the protocol itself. It need not be a
shortest one, and finding none says nothing.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, partial
from itertools import combinations_with_replacement, product
from pathlib import Path
from string import ascii_uppercase
from typing import Any, Final, TypeAlias

from tidegauge.checker._operations.assess.settings import LOSS
from tidegauge.checker.limits import want_time
from tidegauge.checker.simulate._internal.walks import without_idle
from tidegauge.checker.spec.shipped import counterexamples_folder
from tidegauge.checker.trace import Trace, compact, replay
from tidegauge.model.language.evaluate import apply, enabled, evaluate, step_text
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

#: Steps as `step_text` writes them, from the initial state in which A leads. `losses.txt` explains two marks.
Run: TypeAlias = tuple[str, ...]
#: For each replica of a run, the protocol's replicas that take its steps.
_Cast: TypeAlias = Mapping[str, Sequence[str]]

_REPLICA: Final = re.compile(r"(?<=[={])([A-Z])\b")
_NEEDED, _REPEATED = "!", "*"


@dataclass(frozen=True, slots=True)
class Loss:
    """A counterexample as plain data. `document` is that of its file, if it has been made."""

    invariant: str
    run: Run
    document: Mapping[str, Any] | None = None

    def trace_in(self, protocol: Protocol) -> Trace:
        (invariant,) = (each for each in protocol.invariants if each.name == self.invariant)
        return compact.replayed({"steps": list(self.run)}, protocol, invariant)


def run_of(trace: Trace) -> Run:
    return tuple(step_text(trace.protocol, step) for step in trace.steps)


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
    return {text for run in runs for cast in _casts(run, replicas) for text in _lifted(run, cast)}


def replayed(protocol: Protocol, replicas: int, runs: Iterable[Run]) -> Trace | None:
    """A counterexample of the first invariant that has one along a run, without needless steps."""
    steps, start = {step_text(protocol, step): step for step in protocol.steps}, protocol.initial[0]
    actions = {step.action for step in protocol.steps}
    ends = []
    for run in runs:
        if any(text[1:].partition("(")[0] not in actions for text in run if text.startswith(_NEEDED)):
            continue
        for cast in _casts(run, replicas):
            want_time()
            taken, end = _followed(protocol, start, (steps[text] for text in _lifted(run, cast) if text in steps))
            ends.append((taken, end))
            if not evaluate(protocol.invariants[0].expr, end):
                return _shortened(protocol, protocol.invariants[0], taken)
    for invariant, (taken, end) in product(protocol.invariants[1:], ends):
        if not evaluate(invariant.expr, end):
            return _shortened(protocol, invariant, taken)
    return None


def _shortened(protocol: Protocol, invariant: Predicate, taken: list[Step]) -> Trace:
    follow = partial(replay, protocol, invariant, protocol.initial[0])
    return follow(without_idle(follow(taken), taken))


def _casts(run: Run, replicas: int) -> Iterator[_Cast]:
    """A stays A, and every other replica imitates one of the run's others. With fewer replicas, some have no actor."""
    leader, others = "A", ascii_uppercase[1:replicas]
    roles = sorted({name for text in run for name in _REPLICA.findall(text)} - {leader})
    for chosen in combinations_with_replacement(roles or [""], len(others)):
        actors = list(zip(others, chosen, strict=True))
        yield {leader: [leader], **{role: [name for name, played in actors if played == role] for role in roles}}


def _lifted(run: Run, cast: _Cast) -> Iterator[str]:
    """Each step once for every choice of actors."""
    replicas = sum(map(len, cast.values()))
    for text in run:
        parts = _REPLICA.split(text.lstrip(_NEEDED + _REPEATED))
        steps = list(map("".join, product(*(cast.get(part, [part]) for part in parts))))
        yield from steps * (replicas if text.startswith(_REPEATED) else 1)


def _followed(protocol: Protocol, state: State, steps: Iterable[Step]) -> tuple[list[Step], State]:
    """The steps that are enabled when their turn comes, and the state after them."""
    taken = []
    for step in steps:
        if enabled(step, state):
            taken.append(step)
            state = apply(protocol, step, state)
    return taken, state
