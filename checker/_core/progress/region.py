"""The states in which a property's goal is pending, with their steps. A fair run that stays there violates it.

The *region* is a graph of these states, renumbered from 0 as its *nodes*. Which states they are depends on the
property:

    always_eventually(Q)     states without Q
    eventually_always(Q)     all states; a run that breaks it comes through one without Q again and again
    leads_to(P, Q)           states without Q that can be reached, without Q, from one with P

Q is the *goal*, and P the *premise*. `region_of` takes every state without Q, and `lasso.py` finds those that follow P.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.explore.core.edges import Edges, chosen
from tidegauge.checker._core.explore.core.search_loop import LinkLoop
from tidegauge.checker._core.progress.graph import Graph, Marks, Nodes
from tidegauge.checker._core.progress.stored import StateIndices, StoredGraph
from tidegauge.model.language.expr import TRUE
from tidegauge.model.language.protocol import Course, Fairness, LivenessProperty, Protocol

OUTSIDE = -1
"""The target of an edge that leaves the region, and the number of a step without fairness."""


@dataclass(frozen=True)
class FairSteps:
    """The fairness conditions of a protocol. A step is *awaited* in a state if it is enabled and one of them applies.

    numbers       for each step, the number of its condition, or -1 if it has none
    is_strong     for each condition, whether it is strong fairness
    only_in       for each step that is fair only in some states, those states
    any_will_do   whether some steps share a condition, which taking any of them satisfies
    """

    numbers: NDArray[np.int32]
    is_strong: Marks
    only_in: dict[int, Marks]
    any_will_do: bool

    @classmethod
    def of(cls, protocol: Protocol, graph: StoredGraph) -> FairSteps:
        """Number the protocol's fairness conditions, and find the states in which each applies."""
        fair = [step for steps in protocol.awaited for step in steps]
        numbers = np.full(len(protocol.steps), OUTSIDE, np.int32)
        for number, steps in enumerate(protocol.awaited):
            numbers[[step.number for step in steps]] = number
        # A step's `fair_where` is the condition on the state under which its fairness applies.
        conditions = list(dict.fromkeys(step.fair_where for step in fair if step.fair_where is not TRUE))
        marks = dict(zip(conditions, graph.marks(conditions), strict=True)) if conditions else {}
        only_in = {step.number: marks[step.fair_where] for step in fair if step.fair_where in marks}
        strong = [protocol.action_named[step.action].fairness is Fairness.STRONG for step, *_ in protocol.awaited]
        return cls(numbers, np.array(strong, np.bool_), only_in, any_will_do=len(fair) > len(strong))

    def awaited(self, edges: Edges, sources: Nodes) -> NDArray[np.int32]:
        """For each edge, the number of its fairness condition if that applies in the edge's source, or else -1."""
        numbers = self.numbers[edges.steps]
        for step, states in self.only_in.items():
            places = np.flatnonzero(edges.steps == step)
            # `sources` gives an edge's node, and `edges.sources` that node's state.
            is_exempt = ~states[edges.sources[sources[places]]]
            numbers[places[is_exempt]] = OUTSIDE
        return numbers


@dataclass(frozen=True)
class Region:
    """The part of the state graph in which a property's goal is pending.

    states        for each node, its index in the search
    whole         all edges from these nodes; those that leave the region have the target -1
    steps         for each edge, its step
    awaited       for each edge, the number of its fairness condition, or -1
    is_strong     as in `FairSteps`
    any_will_do   as in `FairSteps`
    missed        the nodes in which the goal is false
    premised      the nodes in which the premise is true
    undisturbed   whether a cycle may use only awaited edges
    goes_on       whether a run may stop only at a node without edges
    loop          the compiled code that filters edges
    """

    states: StateIndices
    whole: Graph
    steps: NDArray[np.uint16]
    awaited: NDArray[np.int32]
    is_strong: Marks
    any_will_do: bool
    missed: Marks
    premised: Marks
    undisturbed: bool
    goes_on: bool
    loop: LinkLoop

    @cached_property
    def inside(self) -> Marks:
        """The edges that stay in the region."""
        is_inside: Marks = self.whole.targets != OUTSIDE
        return is_inside

    @cached_property
    def rounds(self) -> Marks:
        """The edges that a cycle may use."""
        return self.inside & (self.awaited != OUTSIDE) if self.undisturbed else self.inside

    def bonds(self, nodes: Marks) -> Graph:
        """The graph of the edges among these nodes that a cycle may use, without parallel edges."""
        return Graph(*chosen(self.whole.starts, self.whole.targets, self.rounds, nodes, self.loop))

    @cached_property
    def resting(self) -> Marks:
        """The nodes in which no step is awaited, so that the system may stop there."""
        # Count the edges that forbid a stop. A node has none if the count is the same at both ends of its row.
        before = np.zeros(len(self.awaited) + 1, np.int32)
        np.cumsum((self.awaited != OUTSIDE) | self.goes_on, out=before[1:])
        counts = before[self.whole.starts]
        is_resting: Marks = counts[1:] == counts[:-1]
        return is_resting

    @property
    def with_weak_fairness(self) -> Region:
        """The same, with weak fairness in place of strong fairness."""
        return replace(self, is_strong=np.zeros_like(self.is_strong))


def region_of(graph: StoredGraph, liveness: LivenessProperty, fair: FairSteps, goes_on: bool) -> Region:
    """The states in which a property's goal may be pending, whether or not the premise was met on the path to them."""
    premise = TRUE if liveness.premise is None else liveness.premise.expr
    goal, premised = graph.marks([liveness.expr, premise])
    is_pending = np.ones(len(graph), np.bool_) if liveness.course is Course.EVENTUALLY_ALWAYS else ~goal
    states = np.flatnonzero(is_pending).astype(np.uint32)
    edges = graph.edges(states)
    whole = Graph(edges.starts, _renumbered(edges, is_pending))
    return Region(
        states=states,
        whole=whole,
        steps=edges.steps,
        awaited=fair.awaited(edges, whole.sources),
        is_strong=fair.is_strong,
        any_will_do=fair.any_will_do,
        missed=~goal[states],
        premised=premised[states],
        undisturbed=liveness.undisturbed,
        goes_on=goes_on and not liveness.undisturbed,
        loop=graph.loop,
    )


def _renumbered(edges: Edges, is_pending: Marks) -> Nodes:
    """The targets of edges, as nodes of the region."""
    if len(edges.sources) == len(is_pending):  # the region has every state, so the numbers stay
        return edges.targets.view(np.int32)
    places = np.cumsum(is_pending, dtype=np.int32) - 1
    places[~is_pending] = OUTSIDE
    return places[edges.targets]


def nodes_of(marks: Marks) -> Nodes:
    """The nodes that are marked, ascending."""
    return np.flatnonzero(marks).astype(np.int32)
