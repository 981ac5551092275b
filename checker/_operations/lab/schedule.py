"""Reorders a counterexample so that it postpones nothing that Kafka does at once. The result is replayed in the model.

The rules are those of Partition (4.3.1, read):

- A leader asks to add a follower while it serves that follower's fetch, unless its metadata has the follower as fenced.
- It advances the high watermark in the events of `_ADVANCING` and when a fetch offset changes, and at no other time.
- It then also waits for an unfenced follower outside the ISR that has been caught up within the lag time.
- It removes all lagging followers in one request.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._core.trace.last_step import holds_on_arrival
from tidegauge.checker._core.trace.trace_file import parameters_of
from tidegauge.checker._operations.lab import fitting, metadata
from tidegauge.checker._operations.lab.metadata import SERVED_FETCHES
from tidegauge.checker._operations.lab.predictions import ModelState
from tidegauge.model.language.evaluate import apply, enabled, step_text
from tidegauge.model.language.protocol import State
from tidegauge.model.language.show import to_json

#: Leaders, each with a follower.
_Pairs: TypeAlias = frozenset[tuple[str, str]]

SHRINKS: Final = ("propose_shrink", "propose_shrink_of_several")
_ADVANCING: Final = (
    "write",
    "become_leader",
    "leader_learns_isr",
    "leader_replays_partition",
    "leader_replays_known_change",
)
#: Kafka takes these within the event before them.
_WITHIN: Final = ("advance_high_watermark", "propose_expansion", "flush")
_MOST_SCHEDULES: Final = 30_000


def leaving(given: Mapping[str, Any]) -> list[str]:
    """The followers that one of the `SHRINKS` removes."""
    return list(given.get("followers") or [given["follower"]])


def rescheduled(trace: Trace) -> tuple[Trace, str]:
    """A counterexample to the same property, and a note if it is another one or if none was found."""
    search = _Search(trace)
    original = [step_text(trace.protocol, step) for step in trace.steps]
    if search.accepts(original):
        return trace, ""
    found = search.first(tuple(_with_detours(search, original)))
    if found is None:
        return trace, "The trace postpones what Kafka does at once, and lab found no order of its steps without that."
    for index in reversed(range(len(found))):
        shorter = [*found[:index], *found[index + 1 :]]
        if found.count(found[index]) > original.count(found[index]) and search.accepts(shorter):
            found = shorter
    again = replay(trace.protocol, trace.predicate, trace.states[0], [search.steps[text] for text in found])
    changes = {"added": Counter(found) - Counter(original), "left out": Counter(original) - Counter(found)}
    how = listed(["reordered", *(f"{steps.total()} {word}" for word, steps in changes.items() if steps)])
    return again, f"To match when Kafka acts, the trace's steps were {how}. The model has the same violation that way."


def _with_detours(search: _Search, texts: Sequence[str]) -> Iterator[str]:
    """The steps, with those that Kafka may need around an ISR change."""
    trace = search.trace
    for text, state in zip(texts, trace.states, strict=False):
        shown: ModelState = to_json(trace.protocol, state)
        action, given = search.named(text)
        around = [text]
        if action in SHRINKS:
            for name in _lagging(shown, given):
                fetches = ("fetch_nothing_if_matching", "send_fetch", "receive_nothing")
                around[-1:-1] = [f"{each}(follower={name}, leader={given['leader']})" for each in fetches]
        elif action == "propose_expansion":
            name = given["follower"]
            fetches = ("send_fetch", "fetch_nothing_if_matching", "fetch_unanswered")
            around[:0] = [f"{each}(follower={name}, leader={given['leader']})" for each in fetches]
            if name in shown["quorum"]["fenced"]:
                around = [f"unfence(replica={name})", *around, f"fence(replica={name})"]
        yield from (each for each in around if each in search.steps)


def _lagging(state: ModelState, shrink: Mapping[str, Any]) -> list[str]:
    """The followers that are to stay, though the leader has not seen them at its log end."""
    own = state["replicas"][shrink["leader"]]
    staying = (name for name in own["isr"] if name not in (shrink["leader"], *leaving(shrink)))
    return [name for name in staying if own["positions"][name] != len(own["log"])]


@dataclass(frozen=True, slots=True)
class _Run:
    """A schedule so far, with what Kafka has and the model does not: the followers that are `fenced` in each leader's
    metadata, those that it counts as `caught_up`, and the leader that is about to advance its high watermark."""

    state: State
    shown: tuple[ModelState, ...]
    texts: tuple[str, ...] = ()
    fenced: _Pairs = frozenset()
    caught_up: _Pairs = frozenset()
    advancing: str | None = None
    is_violated: bool = False


class _Search:
    """Steps are given by their text."""

    def __init__(self, trace: Trace) -> None:
        self.trace = trace
        self.steps = {step_text(trace.protocol, step): step for step in trace.protocol.steps}
        self._named: dict[str, fitting.Step] = {}
        self._has_lag_timer = any(step.action in SHRINKS for step in trace.steps)
        start: ModelState = to_json(trace.protocol, trace.states[0])
        fenced = frozenset(pair for leader in start["replicas"] for pair in _inactive(start, leader))
        self._start = _Run(trace.states[0], (start,), fenced=fenced)

    def named(self, text: str) -> fitting.Step:
        if text not in self._named:
            self._named[text] = self.steps[text].action, parameters_of(self.trace.protocol, self.steps[text])
        return self._named[text]

    def accepts(self, texts: Sequence[str]) -> bool:
        run = self._start
        for text in texts:
            if text not in self._choices(run, [text]):
                return False
            run = self._after(run, text)
        return run.is_violated

    def first(self, pool: tuple[str, ...]) -> list[str] | None:
        """Depth first, preferring the given order. Each step is used at most once, unless Kafka takes it by itself."""
        stack = [(self._start, pool)]
        seen: set[object] = set()
        while stack and len(seen) < _MOST_SCHEDULES:
            run, left = stack.pop()
            if run.is_violated:
                return list(run.texts)
            key = run.state, left, run.fenced, run.caught_up, run.advancing, self._expansion(run)
            if key in seen:
                continue
            seen.add(key)
            for text in reversed(self._choices(run, left)):
                index = left.index(text) if text in left else len(left)
                stack.append((self._after(run, text), left[:index] + left[index + 1 :]))
        return None

    def _choices(self, run: _Run, wanted: Sequence[str]) -> list[str]:
        expansion = self._expansion(run)
        optional = []
        if expansion:
            given = self.named(expansion)[1]
            if (given["leader"], given["follower"]) not in run.fenced:
                return [expansion]
            before = run.shown[-2]
            can_read_metadata = metadata.is_current(before, given["leader"])
            if can_read_metadata and given["follower"] in fitting.candidates(before) and expansion in wanted:
                optional = [expansion]
        advance = f"advance_high_watermark(leader={run.advancing})"
        if run.advancing and self._is_enabled(run, advance) and not _waits(run, run.advancing):
            return [*optional, advance]
        free = (text for text in dict.fromkeys(wanted) if _is_forcible(run.shown[-1], self.named(text)))
        return [*optional, *(text for text in free if self._is_enabled(run, text))]

    def _is_enabled(self, run: _Run, text: str) -> bool:
        return text in self.steps and enabled(self.steps[text], run.state)

    def _expansion(self, run: _Run) -> str | None:
        """The request that the model allows after the fetch that has just been served."""
        action, given = self.named(run.texts[-1]) if run.texts else ("", {})
        if action not in SERVED_FETCHES:
            return None
        text = f"propose_expansion(leader={given['leader']}, follower={given['follower']})"
        return text if self._is_enabled(run, text) else None

    def _after(self, run: _Run, text: str) -> _Run:
        protocol = self.trace.protocol
        action, given = self.named(text)
        state = apply(protocol, self.steps[text], run.state)
        shown = (*run.shown, to_json(protocol, state))
        texts = (*run.texts, text)
        read = metadata.delivery(shown, [self.named(each) for each in texts])
        if action == "propose_expansion" and (given["leader"], given["follower"]) in run.fenced:
            read = given["leader"], len(texts)
        fenced = run.fenced
        if read:
            fenced = frozenset(pair for pair in fenced if pair[0] != read[0]) | _inactive(shown[read[1]], read[0])
        advancing = run.advancing if action in _WITHIN else None
        if action in _ADVANCING or (action in SERVED_FETCHES and _moves_offset(shown, given)):
            advancing = given["leader"]
        caught_up = self._caught_up(run.caught_up, (action, given), shown[-1])
        is_violated = not holds_on_arrival(self.trace.predicate, run.state, state)
        return _Run(state, shown, texts, fenced, caught_up, advancing, is_violated)

    def _caught_up(self, pairs: _Pairs, step: fitting.Step, state: ModelState) -> _Pairs:
        """Without the lag timer, having been in the ISR at any time is recent enough."""
        action, given = step
        if action in SERVED_FETCHES:
            own = state["replicas"][given["leader"]]
            if not self._has_lag_timer or own["positions"][given["follower"]] == len(own["log"]):
                return pairs | {(given["leader"], given["follower"])}
        if action in SHRINKS:
            return pairs - {(given["leader"], name) for name in leaving(given)}
        if action == "become_leader":
            return frozenset(pair for pair in pairs if pair[0] != given["leader"])
        return frozenset(pair for pair in pairs if state["replicas"][pair[1]].get("up", True))


def _inactive(state: ModelState, leader: str) -> _Pairs:
    return frozenset((leader, name) for name in state["replicas"].keys() - fitting.candidates(state))


def _moves_offset(states: Sequence[ModelState], fetch: Mapping[str, Any]) -> bool:
    before, after = (state["replicas"][fetch["leader"]]["positions"][fetch["follower"]] for state in states[-2:])
    return bool(before != after)


def _waits(run: _Run, leader: str) -> bool:
    own = run.shown[-1]["replicas"][leader]
    awaited = (name for of, name in run.caught_up - run.fenced if of == leader)
    return any((own["positions"][name] or 0) <= own["high_watermark"] for name in awaited)


def _is_forcible(state: ModelState, step: fitting.Step) -> bool:
    """Whether lab can bring it about at a time of its choosing."""
    action, given = step
    if action in SHRINKS:
        return not _lagging(state, given)
    if action == "leader_reads_min_insync":
        return metadata.has_read_partition(state, given["leader"])
    return action not in ("advance_high_watermark", "propose_expansion")
