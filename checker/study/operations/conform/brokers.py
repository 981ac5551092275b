"""Tests that the model describes Kafka's real replication code, by running both side by side for `tidegauge conform`.

A Java program hosts Kafka's Partition, UnifiedLog and AbstractFetcherThread. The callback `ask` sends it a list of
commands, and returns the brokers' state after each. The model plays the controller. A move is a command for a broker,
or a step of the controller.

Take the move "B fetches". Kafka's leader may also advance its high watermark during that fetch, which is a separate
step in the model. Such steps, which brokers take by themselves, are called hidden. So the move passes if the model's
fetch, followed by any hidden steps, leads to a state that matches Kafka's (`Likeness.is_like`). Otherwise it gives a
`Difference`, with the moves that reproduce it.

`compare` tries every move in every state within the bounds, and `replay` retests one stored difference. The graph
`Walked` remembers where each move led and which are untried. Its `Node` pairs the model's `state` with Kafka's, which
is JSON text in `brokers` and parsed in `real`. Real brokers cannot jump to a saved state, so they return to a node only
by repeating moves.
"""

from __future__ import annotations

import json
import time
from collections import Counter, deque
from collections.abc import Iterable, Iterator, Set
from dataclasses import asdict
from itertools import pairwise
from typing import Any, Final, TypeAlias

from tidegauge.checker.base.limits import resident_memory
from tidegauge.checker.base.observer import SILENT, Observer, Progress
from tidegauge.checker.base.text import count_text
from tidegauge.checker.study.operations.conform.commands import HIDDEN, Move, moves, start
from tidegauge.checker.study.operations.conform.comparison import NOBODY, Ask, Comparison, Difference, Question
from tidegauge.checker.study.operations.conform.likeness import Likeness
from tidegauge.checker.study.operations.conform.walked import Edge, Node, Walked
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import successors
from tidegauge.model.language.protocol import State, Step
from tidegauge.model.language.show import sentence

#: The Java program.
PROGRAM: Final = "Brokers"
#: The name of the initial pseudo-move.
START: Final = "start"
#: Stop at this many differences, which usually share a cause.
ENOUGH: Final = 1_000
VARIANT: Final = "kraft/kafka-4"

#: States of the model, each a hidden step after the one before.
Path: TypeAlias = "tuple[State, ...]"
#: A move after which Kafka matches no state of the model: the node before it, its name, and Kafka's answer.
Parting: TypeAlias = "tuple[Node, str, Any]"


class Replication:
    """The model at some bounds, and the exploration of Kafka's brokers beside it."""

    def __init__(self, bounds: Bounds) -> None:
        self.bounds = bounds
        self._protocol = kafka(NAMED_VARIANTS[VARIANT], bounds)
        self._likeness = Likeness(self._protocol, bounds)
        self._successor_cache: dict[State, list[tuple[Step, State]]] = {}

    def compare(self, ask: Ask, observer: Observer = SILENT, enough: int = ENOUGH) -> Comparison:
        """Explore every state and move of Kafka's brokers, but not past a difference. Stops at `enough` differences."""
        starts = [self._start(number, ask) for number in range(len(self._protocol.initial))]
        graph = Walked(starts)
        mismatches = list[Parting]()
        for start_node in starts:
            if self._likeness.is_like(start_node.state, start_node.real):
                graph.add(start_node, self._moves(start_node))
            else:
                mismatches.append((start_node, START, start_node.real))
        start_time = time.monotonic()
        while len(mismatches) < enough and (node := graph.next_untried()):
            observer.progress(_progress(graph, node, time.monotonic() - start_time))
            self._restart_and_go_to(node, graph, ask)
            mismatches += self._walk(node, graph, ask)
        return self._build_comparison(starts, graph, mismatches)

    def _walk(self, node: Node, graph: Walked, ask: Ask) -> Iterator[Parting]:
        """Continue from that node while an untried move is nearby and Kafka matches the model."""
        while (route := graph.way_onwards(node)) is not None:
            node = self._repeat_moves(node, route, ask)
            name, move = graph.untried[node].popitem()
            answer = _apply_to_kafka(node, move, ask)
            path = self._find_matching_path(node, move, answer)
            if path is None:
                yield node, name, answer
                return
            end = Node(path[-1], _encode_json(answer))
            if end not in graph.edges:
                graph.add(end, self._moves(end))
            graph.connect(node, Edge(name, move.command, path, end))
            node = end

    def _restart_and_go_to(self, node: Node, graph: Walked, ask: Ask) -> None:
        """Bring new Kafka brokers to that node."""
        route = graph.way_to(node)
        start_node = route[0][0] if route else node
        ask(self._build_start_commands(start_node.state))
        self._repeat_moves(start_node, [edge for _, edge in route], ask)

    def _repeat_moves(self, node: Node, route: list[Edge], ask: Ask) -> Node:
        """Repeat moves. Kafka's brokers must reach the same states as before."""
        commands = [edge.command for edge in route if edge.command is not None]
        end = route[-1].end if route else node
        assert not commands or _encode_json(ask(commands)[-1]) == end.brokers, (
            "Kafka's brokers behaved differently on replay"
        )
        return end

    def replay(self, difference: Difference, ask: Ask) -> list[Difference]:
        """Repeat the moves of a stored difference, and return the difference if it remains."""
        start_number = difference.question["start"]
        node = self._start(start_number, ask)
        route = list[tuple[Node, Edge]]()
        if not self._likeness.is_like(node.state, node.real):
            return [self._build_difference(start_number, route, (node, START, node.real))]
        for name in (*(question["move"] for question, _ in difference.before), difference.question["move"]):
            move = self._moves(node).get(name)
            if move is None:  # Kafka took another path that the model allows
                return []
            answer = _apply_to_kafka(node, move, ask)
            path = self._find_matching_path(node, move, answer)
            if path is None:
                return [self._build_difference(start_number, route, (node, name, answer))]
            edge = Edge(name, move.command, path, Node(path[-1], _encode_json(answer)))
            route.append((node, edge))
            node = edge.end
        return []

    # One move

    def _build_start_commands(self, state: State) -> list[Question]:
        leader = self._likeness.value(state, "quorum", "leader")
        return start(self.bounds.replicas, self.bounds.min_insync, leader)

    def _start(self, number: int, ask: Ask) -> Node:
        state = self._protocol.initial[number]
        return Node(state, _encode_json(ask(self._build_start_commands(state))[-1]))

    def _moves(self, node: Node) -> dict[str, Move]:
        return moves(self._likeness, node.state, node.real, self._steps(node.state))

    def _steps(self, state: State) -> list[tuple[Step, State]]:
        """The model's enabled steps."""
        if state not in self._successor_cache:
            self._successor_cache[state] = list(successors(self._protocol, state))
        return self._successor_cache[state]

    def _find_matching_path(self, node: Node, move: Move, answer: Any) -> Path | None:
        """The states through which the model matches the move; nothing if it cannot."""
        if "error" in answer:
            return None
        paths = self._expand_hidden_steps(_list_model_outcomes(node, move))
        return next((path for path in paths if self._likeness.is_like(path[-1], answer)), None)

    def _expand_hidden_steps(self, outcomes: Iterable[State]) -> Iterator[Path]:
        """These states and their successors by hidden steps, nearest first."""
        seen = dict.fromkeys(outcomes)
        waiting: deque[Path] = deque((state,) for state in seen)
        while waiting:
            path = waiting.popleft()
            yield path
            for step, after in self._steps(path[-1]):
                if step.action in HIDDEN and after not in seen:
                    seen[after] = None
                    waiting.append((*path, after))

    # Results

    def _build_comparison(self, starts: list[Node], graph: Walked, mismatches: list[Parting]) -> Comparison:
        differences = []
        for mismatch in mismatches:
            route = graph.way_to(mismatch[0])
            differences.append(
                self._build_difference(starts.index(route[0][0] if route else mismatch[0]), route, mismatch)
            )
        model_only_counts: tuple[tuple[str, int], ...] = ()
        # A difference cuts the exploration short, so the count of unreached states would mean nothing.
        if not mismatches:
            model_only_counts = self._count_model_only_states({node.state for node in graph.edges})
        return Comparison(
            "brokers",
            bounds_text(self.bounds),
            len(graph.edges),
            "states",
            len(mismatches) + graph.moves,
            tuple(sorted(differences, key=lambda difference: len(difference.before))),
            model_only_counts,
        )

    def _build_difference(self, number: int, route: list[tuple[Node, Edge]], mismatch: Parting) -> Difference:
        """The moves from that initial state, and both sides' results of the last one. The model's closest result comes
        first; each lists the parts in which it differs from Kafka's."""
        node, name, answer = mismatch
        # `START` is no real move, so describe it by the last command of the setup, which should give the initial state.
        move = self._moves(node).get(name, Move(self._build_start_commands(node.state)[-1], (node.state,)))
        model_states = [path[-1] for path in self._expand_hidden_steps(_list_model_outcomes(node, move))]
        differing_fields = list[list[str]]()
        if "error" not in answer:
            model_states.sort(key=lambda state: sum(map(len, self._likeness.differing(state, answer))))
            differing_fields = self._likeness.differing(model_states[0], answer)
        # This is the failing move, with all that `replay` needs. "at" has Kafka's state before the move.
        question = {
            "program": PROGRAM,
            "bounds": asdict(self.bounds),
            "start": number,
            "move": name,
            "command": move.command,
            "at": node.real,
            "parted": differing_fields,
        }
        # These are the moves that lead there, each with the model's steps in words ("told") and Kafka's state
        # afterwards.
        before = (
            (
                {"move": edge.name, "command": edge.command, "told": self._describe_path(start.state, edge.path)},
                edge.end.real,
            )
            for start, edge in route
        )
        return Difference(question, answer, tuple(map(self._likeness.brokers, model_states)), tuple(before))

    def _describe_path(self, state: State, path: Path) -> list[str]:
        """A sentence for each step of the model."""
        sentences = []
        for before, after in pairwise((state, *path)):
            step = next((step for step, reached in self._steps(before) if reached == after), None)
            if step is not None:
                sentences.append(sentence(self._protocol, step, before, after))
        return sentences

    def _count_model_only_states(self, reached: Set[State]) -> tuple[tuple[str, int], ...]:
        """Search the whole model, and count the states that were never paired with a state of Kafka.

        Kafka may pass through a state in the middle of a move. So the states are grouped by the first hidden action
        that is enabled in them, or under "" if there is none.
        """
        visited_states = dict.fromkeys(self._protocol.initial)
        waiting = deque(visited_states)
        count_by_action = Counter[str]()
        while waiting:
            state = waiting.popleft()
            steps = self._steps(state)
            new_states = {after: None for _, after in steps if after not in visited_states}
            visited_states.update(new_states)
            waiting.extend(new_states)
            if state not in reached:
                count_by_action[next((step.action for step, _ in steps if step.action in HIDDEN), "")] += 1
        return tuple(sorted(count_by_action.items(), reverse=True))


def _progress(graph: Walked, node: Node, elapsed: float) -> Progress:
    rate = len(graph.edges) / max(elapsed, 0.001)
    return Progress(
        graph.distance(node), len(graph.edges), graph.moves, graph.waiting, rate, resident_memory(), elapsed
    )


def bounds_text(bounds: Bounds) -> str:
    """`2 replicas, log size 2, 2 records, 3 epochs`."""
    return (
        f"{bounds.replicas} replicas, log size {bounds.log_size}, {count_text(bounds.records, 'records')}, "
        f"{bounds.epochs} epochs, min.insync.replicas {bounds.min_insync}"
    )


def _apply_to_kafka(node: Node, move: Move, ask: Ask) -> Any:
    """Kafka's brokers after the move; they do not notice what the controller does."""
    return node.real if move.command is None else ask([move.command])[0]


def _list_model_outcomes(node: Node, move: Move) -> list[State]:
    """Return the states that the model allows right after the move, before any hidden steps.

    These include the unchanged state in two cases, in which Kafka's broker may do nothing although the model's acts.
    """
    may_stand_still = False
    # A "replay" command makes a broker apply a record of the controller, which it must never skip.
    if move.command is not None and move.command["do"] != "replay":
        broker = node.real[move.command["broker"]]
        cache = broker["epoch_cache"]
        leader = broker["leader"]
        # The first case: the broker or its leader has learned that the partition has no leader.
        is_leaderless = leader == NOBODY or node.real[leader]["leader"] == NOBODY
        # The second case: a follower has yet to forget an epoch without records. The cache lists (epoch, start offset),
        # so such an epoch starts at or beyond the log's end.
        has_empty_epoch = move.command["do"] == "fetch" and bool(cache) and cache[-1][1] >= len(broker["log"])
        may_stand_still = is_leaderless or has_empty_epoch
    if may_stand_still:
        return [*move.outcomes, node.state]
    return [*move.outcomes]


def _encode_json(value: Any) -> str:
    return json.dumps(value)
