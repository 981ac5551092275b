"""States and steps as a graph: of a trace, of a trace with the steps that were not taken, of everything reachable.

A graph is plain data here; `graph.py` makes DOT and GraphML of it, `jsonl.py` JSON Lines.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from tidegauge.checker._core.trace import Trace
from tidegauge.checker._core.trace.last_step import holds_on_arrival, violating_step
from tidegauge.checker._core.trace.reason import reason_for
from tidegauge.checker._explain.cause import cause_of
from tidegauge.checker._explain.diagram import Flight, follow
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate, step_text, successors
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step


@dataclass(frozen=True, slots=True)
class Node:
    """A state. `since` is the state that its label compares it with, none for a label without differences. `broken` are
    the invariants that are false here, `remarks` the details. `is_aside` means that the state is not on the trace. A
    node without a state stands for a model error, which `remarks` describe."""

    state: State | None
    since: State | None = None
    is_initial: bool = False
    is_aside: bool = False
    broken: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()
    is_cause: bool = False  # the step to it breaks the safety argument


@dataclass(frozen=True, slots=True)
class Edge:
    """A step between two nodes, by their places. `number` counts the steps of a trace from 1; none for others."""

    source: int
    target: int
    step: Step
    number: int | None = None
    is_aside: bool = False


@dataclass(frozen=True, slots=True)
class StateGraph:
    """Nodes and edges in the order in which they were met. `is_whole`: of everything, so that labels give values where
    those of a trace give changes."""

    protocol: Protocol
    title: str
    nodes: tuple[Node, ...]
    edges: tuple[Edge, ...]
    is_whole: bool = False
    #: The messages of a trace, each with the places of the nodes that its edge joins.
    _messages: tuple[tuple[int, int, Flight], ...] = field(default=(), compare=False, kw_only=True)


def node_of(
    protocol: Protocol, state: State, predicates: tuple[Predicate, ...], since: State | None, is_initial: bool
) -> Node:
    """A node that knows which of the predicates are false in it, or on the step to it `since` another, and why."""
    memo: Memo = {}
    broken = tuple(each for each in predicates if not holds_on_arrival(each, since, state, memo))
    remarks = tuple(line for each in broken for line in _remarks(protocol, each, state, since))
    names = tuple(each.name for each in broken)
    return Node(state, since, is_initial, broken=names, remarks=remarks)


def _remarks(protocol: Protocol, predicate: Predicate, state: State, before: State | None) -> Iterator[str]:
    reason = reason_for(protocol, predicate, state, before)
    yield f"{predicate.name} is violated"
    if reason.bindings:
        yield f"fails for {reason.bindings_text}"


# A trace


def of_trace(trace: Trace, title: str, choices: bool = False, *, messages: bool = False) -> StateGraph:
    """The states of a trace, one node each, even if a state occurs twice. With `choices` also the steps that could have
    been taken instead, but not those after the last state: the trace ends there. With `messages`, DOT and
    GraphML also get an edge for each message; `edges` has only steps."""
    predicates: tuple[Predicate, ...] = ()
    if trace.is_counterexample and not trace.is_about_runs:  # no single state violates a liveness property
        predicates = (trace.predicate,)
    before = (None, *trace.states)
    nodes = [
        node_of(trace.protocol, state, predicates, before[place], is_initial=not place)
        for place, state in enumerate(trace.states)
    ]
    edges = [Edge(place, place + 1, step, place + 1) for place, step in enumerate(trace.steps)]
    if cause := cause_of(trace):
        at = min(cause.step, len(trace.steps))  # an attempt to recover is no part of the graph
        node = nodes[at]
        nodes[at] = replace(node, remarks=(cause.heading, *cause.texts, *node.remarks), is_cause=True)
    if trace.is_about_runs:
        _end_as_run(trace, nodes, edges)
    if choices:
        aside = _Aside(trace, predicates, nodes, edges)
        aside.add()
    places = [0, *(edge.target for edge in edges[: len(trace.steps)])]
    flights = follow(trace)[0] if messages else ()
    joined = tuple((*_joined(each, places), each) for each in flights)
    return StateGraph(trace.protocol, title, tuple(nodes), tuple(edges), _messages=joined)


def _joined(flight: Flight, places: list[int]) -> tuple[int, int]:
    """From the state after the send to that after the receipt or loss, else the last; within a step, along the step."""
    return places[flight.sent - (flight.sent == flight.ended)], places[-1 if flight.ended is None else flight.ended]


def _end_as_run(trace: Trace, nodes: list[Node], edges: list[Edge]) -> None:
    """A lasso returns to one of its nodes. The nodes in which the run stays are marked as violating the property."""
    last = len(trace.steps)
    if trace.loop is not None and trace.loop < last:
        nodes.pop()
        edges[-1] = replace(edges[-1], target=trace.loop)
    for place in range(last if trace.loop is None else trace.loop, len(nodes)):
        nodes[place] = replace(nodes[place], broken=(trace.predicate.name,), remarks=("forever", *nodes[place].remarks))


@dataclass(slots=True)
class _Aside:
    """The steps that a trace does not take."""

    trace: Trace
    predicates: tuple[Predicate, ...]
    nodes: list[Node]
    edges: list[Edge]
    places: dict[State, int] = field(default_factory=dict)

    def add(self) -> None:
        for place, state in enumerate(self.trace.states):
            self.places.setdefault(state, place)
        for place, taken in enumerate(self.trace.steps):
            self._add_choices(place, taken)

    def _add_choices(self, place: int, taken: Step) -> None:
        protocol = self.trace.protocol
        state = self.trace.states[place]
        memo: Memo = {}
        for step in protocol.steps:
            if step.number != taken.number and enabled(step, state, memo):
                self.edges.append(Edge(place, self._target(state, step), step, is_aside=True))

    def _target(self, state: State, step: Step) -> int:
        protocol = self.trace.protocol
        try:
            after = apply(protocol, step, state)
        except ModelFault as fault:
            return self._added(Node(None, is_aside=True, remarks=("model error", fault.what)))
        if after not in self.places:
            node = node_of(protocol, after, self.predicates, state, is_initial=False)
            self.places[after] = self._added(replace(node, is_aside=True))
        return self.places[after]

    def _added(self, node: Node) -> int:
        self.nodes.append(node)
        return len(self.nodes) - 1


# Everything that can be reached


def reachable(protocol: Protocol, title: str, most: int) -> StateGraph:
    """Every reachable state and every step between them, in the order of breadth-first search, in the individuals' own
    names. Raises `UsageError` as soon as there are more than `most` states, `ModelFault` where a step leaves a domain.
    """
    places: dict[State, int] = {}
    edges = []
    frontier = list(dict.fromkeys(protocol.initial))
    places.update((state, place) for place, state in enumerate(frontier))
    for state in frontier:  # grows meanwhile
        for step, after in successors(protocol, state):
            if after not in places:
                places[after] = len(frontier)
                frontier.append(after)
            edges.append(Edge(places[state], places[after], step))
        if len(frontier) > most:
            raise too_large(f"there are more than {most:,} states at these bounds", "Choose smaller bounds")
    start, *_ = frontier
    nodes = (_node_of_whole(protocol, state, None if state == start else start) for state in frontier)
    return StateGraph(protocol, title, tuple(nodes), tuple(edges), is_whole=True)


def _node_of_whole(protocol: Protocol, state: State, since: State | None) -> Node:
    """Many steps may lead to this node, so a step invariant is marked where its violating step begins."""
    of_states = tuple(each for each in protocol.invariants if not isinstance(each, StepInvariant))
    node = node_of(protocol, state, of_states, since, state in protocol.initial)
    for each in (each for each in protocol.invariants if isinstance(each, StepInvariant)):
        if not evaluate(each.expr, state) and (step := violating_step(protocol, each, state)):
            remark = f"{step_text(protocol, step)} violates {each.name}"
            node = replace(node, broken=(*node.broken, each.name), remarks=(*node.remarks, remark))
    return node


def too_large(what: str, instead: str) -> UsageError:
    """Too much for a picture, and for most tools that read graphs."""
    return UsageError(
        what, why="The graph would be too large to read", instead=f"{instead}, or allow more with --max-size"
    )
