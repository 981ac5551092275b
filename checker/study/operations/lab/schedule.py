"""Reorders a counterexample so that `tidegauge lab` can make real brokers follow it.

The model may postpone what Kafka does at once. A trace may say "B fetches, C is fenced, A advances the high watermark",
but a real leader advances while it serves the fetch. The last two steps must then change places.

`rescheduled` keeps a trace that Kafka can already follow. Otherwise it pools the trace's steps with some extra ones,
and searches depth first for an order that still violates the property. `_list_next_steps` says what Kafka allows next,
and `_extend_run` takes a step. States are read as JSON, in which `quorum` is the controller. To shrink or expand is to
remove or add members of the ISR (in-sync replicas). These rules were read in Kafka 4.3.1's Partition:

    - A leader asks to add a follower while serving its fetch, unless its metadata has the follower as fenced.
    - It advances the high watermark only in the events of `_ADVANCING`, and when a fetch offset changes.
    - It then also waits for an unfenced follower outside the ISR that has been caught up within the lag time.
    - It removes all lagging followers in one request.

Lab also decides how far each leader has read the metadata log. A leader normally reads at once that B is fenced, but
not that B is unfenced again. When B then fetches, lab has a choice: leave the leader behind, or let it read the log
first, so that it asks to add B. A broker that is removed or shutting down (inactive) is treated like a fenced one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, TypeAlias

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.last_step import holds_on_arrival
from tidegauge.checker.core.trace.trace_file import parameters_of
from tidegauge.checker.study.operations.lab import fitting, metadata
from tidegauge.checker.study.operations.lab.metadata import SERVED_FETCHES
from tidegauge.checker.study.operations.lab.predictions import ModelState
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
_PART_OF_PREVIOUS_EVENT: Final = ("advance_high_watermark", "propose_expansion", "flush")
_MOST_SCHEDULES: Final = 30_000


def leaving(given: Mapping[str, Any]) -> list[str]:
    """The followers that one of the `SHRINKS` removes."""
    return list(given.get("followers") or [given["follower"]])


def rescheduled(trace: Trace) -> tuple[Trace, str]:
    """Return a counterexample to the same property, with a note if the steps have changed or no order was found."""
    search = _Search(trace)
    original = [step_text(trace.protocol, step) for step in trace.steps]
    if search.accepts(original):
        return trace, ""
    schedule = search.find_schedule(tuple(_add_helper_steps(search, original)))
    if schedule is None:
        return trace, "The trace postpones what Kafka does at once, and lab found no order of its steps without that."
    # Drop the added steps that turn out to be unnecessary.
    for index in reversed(range(len(schedule))):
        shorter = [*schedule[:index], *schedule[index + 1 :]]
        if schedule.count(schedule[index]) > original.count(schedule[index]) and search.accepts(shorter):
            schedule = shorter
    new_trace = replay(trace.protocol, trace.predicate, trace.states[0], [search.steps[text] for text in schedule])
    changes = {"added": Counter(schedule) - Counter(original), "left out": Counter(original) - Counter(schedule)}
    summary = listed(["reordered", *(f"{steps.total()} {word}" for word, steps in changes.items() if steps)])
    return (
        new_trace,
        f"To match when Kafka acts, the trace's steps were {summary}. The model has the same violation that way.",
    )


def _add_helper_steps(search: _Search, texts: Sequence[str]) -> Iterator[str]:
    """Yield the trace's steps, with extra steps that Kafka may need around an ISR change.

    A fetch is either one step (`fetch_…`), or `send_fetch` followed by `receive_…`. Before a shrink, whole fetches are
    offered. An expansion happens while the leader serves the fetch, so it needs no response.
    """
    trace = search.trace
    for text, state in zip(texts, trace.states, strict=False):
        state_json: ModelState = to_json(trace.protocol, state)
        action, arguments = search.parse_step(text)
        nearby_steps = [text]
        if action in SHRINKS:
            # Kafka would remove every lagging follower, so let those that are to stay fetch before the shrink.
            for name in _find_lagging_followers(state_json, arguments):
                fetches = ("fetch_nothing_if_matching", "send_fetch", "receive_nothing")
                nearby_steps[-1:-1] = [f"{fetch}(follower={name}, leader={arguments['leader']})" for fetch in fetches]
        elif action == "propose_expansion":
            # Kafka asks only while serving an unfenced follower. Offer a fetch first, and lift any fencing meanwhile.
            name = arguments["follower"]
            fetches = ("send_fetch", "fetch_nothing_if_matching", "fetch_unanswered")
            nearby_steps[:0] = [f"{fetch}(follower={name}, leader={arguments['leader']})" for fetch in fetches]
            if name in state_json["quorum"]["fenced"]:
                nearby_steps = [f"unfence(replica={name})", *nearby_steps, f"fence(replica={name})"]
        # Models differ in their actions for a fetch, so keep the steps that this one has.
        yield from (step for step in nearby_steps if step in search.steps)


def _find_lagging_followers(state: ModelState, shrink: Mapping[str, Any]) -> list[str]:
    """The followers that are to stay, though the leader has not seen them at its log end."""
    leader_state = state["replicas"][shrink["leader"]]
    staying = (name for name in leader_state["isr"] if name not in (shrink["leader"], *leaving(shrink)))
    # `positions` has each follower's fetch offset, as the leader last saw it.
    return [name for name in staying if leader_state["positions"][name] != len(leader_state["log"])]


@dataclass(frozen=True, slots=True)
class _Run:
    """A schedule so far, with what Kafka has and the model does not: the followers that are `fenced` in each leader's
    metadata, those that it counts as `caught_up`, and the leader that is about to advance its high watermark."""

    state: State
    json_states: tuple[ModelState, ...]
    texts: tuple[str, ...] = ()
    fenced: _Pairs = frozenset()
    caught_up: _Pairs = frozenset()
    advancing: str | None = None
    is_violated: bool = False


class _Search:
    """Searches the orders that Kafka allows. A step is identified by its text, such as "fence(replica=B)"."""

    def __init__(self, trace: Trace) -> None:
        self.trace = trace
        self.steps = {step_text(trace.protocol, step): step for step in trace.protocol.steps}
        self._named: dict[str, fitting.Step] = {}
        # Only a trace with a shrink needs followers to time out for lagging.
        self._has_lag_timer = any(step.action in SHRINKS for step in trace.steps)
        start: ModelState = to_json(trace.protocol, trace.states[0])
        fenced = frozenset(pair for leader in start["replicas"] for pair in _pair_with_inactive(start, leader))
        self._start = _Run(trace.states[0], (start,), fenced=fenced)

    def parse_step(self, text: str) -> fitting.Step:
        if text not in self._named:
            self._named[text] = self.steps[text].action, parameters_of(self.trace.protocol, self.steps[text])
        return self._named[text]

    def accepts(self, texts: Sequence[str]) -> bool:
        """Whether Kafka can take the steps in exactly this order, and they end in the violation."""
        run = self._start
        for text in texts:
            if text not in self._list_next_steps(run, [text]):
                return False
            run = self._extend_run(run, text)
        return run.is_violated

    def find_schedule(self, pool: tuple[str, ...]) -> list[str] | None:
        """Depth first, preferring the given order. Each step is used at most once, unless Kafka takes it by itself."""
        stack = [(self._start, pool)]
        seen: set[object] = set()
        while stack and len(seen) < _MOST_SCHEDULES:
            run, unused_steps = stack.pop()
            if run.is_violated:
                return list(run.texts)
            key = run.state, unused_steps, run.fenced, run.caught_up, run.advancing, self._find_due_expansion(run)
            if key in seen:
                continue
            seen.add(key)
            for text in reversed(self._list_next_steps(run, unused_steps)):
                index = unused_steps.index(text) if text in unused_steps else len(unused_steps)
                stack.append((self._extend_run(run, text), unused_steps[:index] + unused_steps[index + 1 :]))
        return None

    def _list_next_steps(self, run: _Run, available_steps: Sequence[str]) -> list[str]:
        """Return the steps that may come next. A step that Kafka takes at once goes before the available steps."""
        expansion = self._find_due_expansion(run)
        optional_steps = []
        if expansion:
            arguments = self.parse_step(expansion)[1]
            if (arguments["leader"], arguments["follower"]) not in run.fenced:
                return [expansion]
            # The leader still takes the follower for fenced, and asks only if it reads the metadata before the fetch.
            # Lab cannot allow that if the leader would also learn of an ISR or min ISR earlier than in the model.
            before_fetch = run.json_states[-2]
            can_read_metadata = metadata.is_current(before_fetch, arguments["leader"])
            if (
                can_read_metadata
                and arguments["follower"] in fitting.find_active_replicas(before_fetch)
                and expansion in available_steps
            ):
                optional_steps = [expansion]
        # If the last event makes a leader advance its high watermark, no unrelated step may come first.
        advance = f"advance_high_watermark(leader={run.advancing})"
        if run.advancing and self._is_enabled(run, advance) and not _is_waiting_for_follower(run, run.advancing):
            return [*optional_steps, advance]
        forcible_steps = (
            text for text in dict.fromkeys(available_steps) if _is_forcible(run.json_states[-1], self.parse_step(text))
        )
        return [*optional_steps, *(text for text in forcible_steps if self._is_enabled(run, text))]

    def _is_enabled(self, run: _Run, text: str) -> bool:
        return text in self.steps and enabled(self.steps[text], run.state)

    def _find_due_expansion(self, run: _Run) -> str | None:
        """The request that the model allows after the fetch that has just been served."""
        action, arguments = self.parse_step(run.texts[-1]) if run.texts else ("", {})
        if action not in SERVED_FETCHES:
            return None
        text = f"propose_expansion(leader={arguments['leader']}, follower={arguments['follower']})"
        return text if self._is_enabled(run, text) else None

    def _extend_run(self, run: _Run, text: str) -> _Run:
        protocol = self.trace.protocol
        action, arguments = self.parse_step(text)
        state = apply(protocol, self.steps[text], run.state)
        json_states = (*run.json_states, to_json(protocol, state))
        texts = (*run.texts, text)
        fenced = self._update_fenced(run.fenced, texts, json_states)
        # The chance to advance the high watermark lasts only until the event that gave it is over.
        advancing = run.advancing if action in _PART_OF_PREVIOUS_EVENT else None
        if action in _ADVANCING or (action in SERVED_FETCHES and _moves_offset(json_states, arguments)):
            advancing = arguments["leader"]
        caught_up = self._update_caught_up(run.caught_up, (action, arguments), json_states[-1])
        is_violated = not holds_on_arrival(self.trace.predicate, run.state, state)
        return _Run(state, json_states, texts, fenced, caught_up, advancing, is_violated)

    def _update_fenced(self, pairs: _Pairs, texts: Sequence[str], states: Sequence[ModelState]) -> _Pairs:
        """Return the (leader, follower) pairs in which the leader takes the follower for fenced after these steps."""
        steps = [self.parse_step(text) for text in texts]
        action, arguments = steps[-1]
        # Some steps make a leader read the metadata log. In `become_leader`, for example, it reads up to its election.
        metadata_read = metadata.find_metadata_read(states, steps)
        # To ask for a follower that it took for fenced, the leader must have read the whole log.
        if action == "propose_expansion" and (arguments["leader"], arguments["follower"]) in pairs:
            metadata_read = arguments["leader"], len(steps)
        if not metadata_read:
            return pairs
        reader, last_step_read = metadata_read
        other_pairs = frozenset((leader, follower) for leader, follower in pairs if leader != reader)
        return other_pairs | _pair_with_inactive(states[last_step_read], reader)

    def _update_caught_up(self, pairs: _Pairs, step: fitting.Step, state: ModelState) -> _Pairs:
        """Return the (leader, follower) pairs in which the follower counts as recently caught up after a step.

        A served fetch adds a pair. If followers can time out, it must be a fetch at the log's end. A pair ends when the
        leader asks to remove the follower or starts a new epoch, or when the follower goes down.
        """
        action, arguments = step
        if action in SERVED_FETCHES:
            leader_state = state["replicas"][arguments["leader"]]
            if not self._has_lag_timer or leader_state["positions"][arguments["follower"]] == len(leader_state["log"]):
                return pairs | {(arguments["leader"], arguments["follower"])}
        if action in SHRINKS:
            return pairs - {(arguments["leader"], name) for name in leaving(arguments)}
        if action == "become_leader":
            return frozenset(pair for pair in pairs if pair[0] != arguments["leader"])
        return frozenset(pair for pair in pairs if state["replicas"][pair[1]].get("up", True))


def _pair_with_inactive(state: ModelState, leader: str) -> _Pairs:
    return frozenset((leader, name) for name in state["replicas"].keys() - fitting.find_active_replicas(state))


def _moves_offset(states: Sequence[ModelState], fetch: Mapping[str, Any]) -> bool:
    before, after = (state["replicas"][fetch["leader"]]["positions"][fetch["follower"]] for state in states[-2:])
    return bool(before != after)


def _is_waiting_for_follower(run: _Run, leader: str) -> bool:
    """Whether an unfenced, recently caught-up follower holds back the high watermark, by not having fetched past it."""
    leader_state = run.json_states[-1]["replicas"][leader]
    awaited = (name for pair_leader, name in run.caught_up - run.fenced if pair_leader == leader)
    return any((leader_state["positions"][name] or 0) <= leader_state["high_watermark"] for name in awaited)


def _is_forcible(state: ModelState, step: fitting.Step) -> bool:
    """Return whether lab can bring the step about at a time of its choosing."""
    action, arguments = step
    if action in SHRINKS:
        return not _find_lagging_followers(state, arguments)
    if action == "leader_reads_min_insync":
        # A leader reads the metadata log in order, so it cannot skip the partition's records to get to the setting.
        return metadata.has_read_partition(state, arguments["leader"])
    return action not in ("advance_high_watermark", "propose_expansion")
