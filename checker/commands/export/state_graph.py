"""States and steps as a graph: of a trace, of a trace with the steps that were not taken, of everything reachable.

A graph is plain data here; `graph.py` makes DOT and GraphML of it, `jsonl.py` JSON Lines.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from tidegauge.checker.commands.export.picture.summary import describe_case
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.last_step import holds_on_arrival, violating_step
from tidegauge.checker.core.trace.reason import reason_for
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.diagram import follow
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate, successors
from tidegauge.model.language.flights import Flight
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step
from tidegauge.model.language.staging.step_invariants import StepInvariant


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
    is_cause: bool = False  # the step to it is blamed for the violation, as when it truncates a needed record


@dataclass(frozen=True, slots=True)
class Edge:
    """A step between two nodes, given by their indices. `number` counts the steps of a trace from 1."""

    source: int
    target: int
    step: Step
    number: int | None = None
    is_aside: bool = False


@dataclass(frozen=True, slots=True)
class StateGraph:
    """Nodes and edges in the order of discovery. `is_whole` means that the graph has all reachable states, so that
    labels give values in place of changes.
    """

    protocol: Protocol
    title: str
    nodes: tuple[Node, ...]
    edges: tuple[Edge, ...]
    is_whole: bool = False
    #: The messages of a trace, each with the indices of the nodes that its edge joins.
    _messages: tuple[tuple[int, int, Flight], ...] = field(default=(), compare=False, kw_only=True)


def node_of(
    protocol: Protocol, state: State, predicates: tuple[Predicate, ...], since: State | None, is_initial: bool
) -> Node:
    """Build a node that says which predicates are false in `state`, or on the step to it from `since`, and why."""
    memo: Memo = {}
    broken = tuple(predicate for predicate in predicates if not holds_on_arrival(predicate, since, state, memo))
    remarks = tuple(line for predicate in broken for line in _describe_violation(protocol, predicate, state, since))
    names = tuple(predicate.name for predicate in broken)
    return Node(state, since, is_initial, broken=names, remarks=remarks)


def _describe_violation(protocol: Protocol, predicate: Predicate, state: State, before: State | None) -> Iterator[str]:
    reason = reason_for(protocol, predicate, state, before)
    yield f"{predicate.name} is violated"
    if case := describe_case(reason):
        yield f"fails{case}"


# A trace


def of_trace(trace: Trace, title: str, choices: bool = False, *, messages: bool = False) -> StateGraph:
    """The states of a trace, one node each, even if a state occurs twice. With `choices` also the steps that could have
    been taken instead, but not those after the last state: the trace ends there. With `messages`, DOT and
    GraphML also get an edge for each message; `edges` has only steps."""
    predicates: tuple[Predicate, ...] = ()
    if trace.is_counterexample and not trace.is_about_runs:  # no single state violates a liveness property
        predicates = (trace.predicate,)
    predecessors = (None, *trace.states)
    nodes = [
        node_of(trace.protocol, state, predicates, predecessors[index], is_initial=not index)
        for index, state in enumerate(trace.states)
    ]
    edges = [Edge(index, index + 1, step, index + 1) for index, step in enumerate(trace.steps)]
    # Mark the step that is to blame. The explanation of a stuck run goes on with steps that try to recover, and may
    # blame one of those. They are not drawn, so the last node gets the mark instead.
    if cause := cause_of(trace):
        cause_index = min(cause.step, len(trace.steps))
        node = nodes[cause_index]
        nodes[cause_index] = replace(node, remarks=(cause.heading, *cause.texts, *node.remarks), is_cause=True)
    if trace.is_about_runs:
        _close_lasso(trace, nodes, edges)
    if choices:
        untaken_steps = _UntakenSteps(trace, predicates, nodes, edges)
        untaken_steps.add_to_graph()
    # Step n leads to node n, except that the last step of a cycle leads back to an earlier node.
    node_after_step = [0, *(edge.target for edge in edges[: len(trace.steps)])]
    flights: list[Flight] = []  # the messages, each with the numbers of the steps that sent and ended it
    if messages:
        flights, _ = follow(trace)
    message_edges = tuple((*_find_message_endpoints(flight, node_after_step), flight) for flight in flights)
    return StateGraph(trace.protocol, title, tuple(nodes), tuple(edges), _messages=message_edges)


def _find_message_endpoints(flight: Flight, node_after_step: list[int]) -> tuple[int, int]:
    """Return the nodes after a message's sending and after its receipt or loss. A message still in flight ends at
    the last node, and one that is delivered within a step runs along that step.
    """
    is_within_one_step = flight.sent == flight.ended
    source = node_after_step[flight.sent - 1 if is_within_one_step else flight.sent]
    target = node_after_step[-1 if flight.ended is None else flight.ended]
    return source, target


def _close_lasso(trace: Trace, nodes: list[Node], edges: list[Edge]) -> None:
    """Mark the nodes in which a counterexample to liveness stays forever. `trace.loop` says how the run goes on:

    - None: the goal is unreachable from the last state, so that state is marked.
    - The last state's index: the system may stop there, so again that state is marked.
    - An earlier index: the last state equals that one. Its node is dropped, and the last step closes the marked cycle.
    """
    last = len(trace.steps)
    if trace.loop is not None and trace.loop < last:
        nodes.pop()
        edges[-1] = replace(edges[-1], target=trace.loop)
    for index in range(last if trace.loop is None else trace.loop, len(nodes)):
        nodes[index] = replace(nodes[index], broken=(trace.predicate.name,), remarks=("forever", *nodes[index].remarks))


@dataclass(slots=True)
class _UntakenSteps:
    """The steps that a trace does not take."""

    trace: Trace
    predicates: tuple[Predicate, ...]
    nodes: list[Node]
    edges: list[Edge]
    node_indices: dict[State, int] = field(default_factory=dict)

    def add_to_graph(self) -> None:
        for index, state in enumerate(self.trace.states):
            self.node_indices.setdefault(state, index)
        for index, taken_step in enumerate(self.trace.steps):
            self._add_choices(index, taken_step)

    def _add_choices(self, index: int, taken_step: Step) -> None:
        protocol = self.trace.protocol
        state = self.trace.states[index]
        memo: Memo = {}
        for step in protocol.steps:
            if step.number != taken_step.number and enabled(step, state, memo):
                self.edges.append(Edge(index, self._find_or_add_target(state, step), step, is_aside=True))

    def _find_or_add_target(self, state: State, step: Step) -> int:
        protocol = self.trace.protocol
        try:
            successor = apply(protocol, step, state)
        except ModelFault as fault:
            return self._add_node(Node(None, is_aside=True, remarks=("model error", fault.what)))
        if successor not in self.node_indices:
            node = node_of(protocol, successor, self.predicates, state, is_initial=False)
            self.node_indices[successor] = self._add_node(replace(node, is_aside=True))
        return self.node_indices[successor]

    def _add_node(self, node: Node) -> int:
        self.nodes.append(node)
        return len(self.nodes) - 1


# Everything that can be reached


def reachable(protocol: Protocol, title: str, most: int) -> StateGraph:
    """Return every reachable state and every step between them, in breadth-first order, without symmetry reduction.

    Raises `UsageError` as soon as there are more than `most` states, and `ModelFault` if a step leaves a domain.
    """
    node_indices: dict[State, int] = {}
    edges = []
    frontier = list(dict.fromkeys(protocol.initial))
    node_indices.update((state, index) for index, state in enumerate(frontier))
    for state in frontier:  # grows meanwhile
        for step, successor in successors(protocol, state):
            if successor not in node_indices:
                node_indices[successor] = len(frontier)
                frontier.append(successor)
            edges.append(Edge(node_indices[state], node_indices[successor], step))
        if len(frontier) > most:
            raise too_large(f"there are more than {most:,} states at these bounds", "Choose smaller bounds")
    start, *_ = frontier
    nodes = (_build_reachable_node(protocol, state, None if state == start else start) for state in frontier)
    return StateGraph(protocol, title, tuple(nodes), tuple(edges), is_whole=True)


def _build_reachable_node(protocol: Protocol, state: State, since: State | None) -> Node:
    """Many steps may lead to this node, so a step invariant is marked where its violating step begins."""
    state_invariants = tuple(invariant for invariant in protocol.invariants if not isinstance(invariant, StepInvariant))
    node = node_of(protocol, state, state_invariants, since, state in protocol.initial)
    for invariant in (invariant for invariant in protocol.invariants if isinstance(invariant, StepInvariant)):
        if not evaluate(invariant.expr, state) and (step := violating_step(protocol, invariant, state)):
            remark = f"{name_step(protocol, step)} violates {invariant.name}"
            node = replace(node, broken=(*node.broken, invariant.name), remarks=(*node.remarks, remark))
    return node


def too_large(what: str, instead: str) -> UsageError:
    """Return the error for a graph that is too large for a picture, and for most tools that read graphs."""
    return UsageError(
        what, why="The graph would be too large to read", instead=f"{instead}, or allow more with --max-size"
    )
