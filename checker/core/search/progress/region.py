"""Extracts the part of the state graph in which a run can put off a liveness property's goal, with its fairness.

`findings.py` builds this region, and `lasso.py` searches it for a fair run that violates the property. Its states are
renumbered from 0, as nodes. With the goal Q and the premise P, they are:

    always_eventually(Q)     the states without Q
    eventually_always(Q)     all states, since a violating run only has to return to a state without Q again and again
    leads_to(P, Q)           the states without Q; `lasso.py` then finds those that follow a state with P

`Marks` is a Boolean mask over states, nodes or edges.

`StoredGraph` is the complete search. Its `marks` gives such a mask for each condition, and its `edges` computes the
edges from some states, in compressed sparse rows: those of the i-th state go from `starts[i]` up to `starts[i + 1]`.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cached_property

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.core.search.explore.core.edges import Edges, chosen
from tidegauge.checker.core.search.explore.core.search_loop import LinkLoop
from tidegauge.checker.core.search.progress.graph import Graph, Marks, Nodes
from tidegauge.checker.core.search.progress.stored import StateIndices, StoredGraph
from tidegauge.model.language.expr import TRUE
from tidegauge.model.language.protocol import Course, Fairness, LivenessProperty, Protocol

OUTSIDE = -1
"""The target of an edge that leaves the region, and the number of a step without fairness."""


@dataclass(frozen=True)
class FairSteps:
    """The weak and strong fairness conditions of a protocol, numbered from 0.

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
        # `protocol.awaited` lists the steps of each fairness condition.
        fair_steps = [step for steps in protocol.awaited for step in steps]
        numbers = np.full(len(protocol.steps), OUTSIDE, np.int32)
        for number, steps in enumerate(protocol.awaited):
            numbers[[step.number for step in steps]] = number
        # A step's `fair_where` is the condition on the state under which its fairness applies.
        conditions = list(dict.fromkeys(step.fair_where for step in fair_steps if step.fair_where is not TRUE))
        states_by_condition = dict(zip(conditions, graph.marks(conditions), strict=True)) if conditions else {}
        only_in = {
            step.number: states_by_condition[step.fair_where]
            for step in fair_steps
            if step.fair_where in states_by_condition
        }
        is_strong = [protocol.action_named[step.action].fairness is Fairness.STRONG for step, *_ in protocol.awaited]
        # If there are more fair steps than conditions, some steps share a condition.
        return cls(numbers, np.array(is_strong, np.bool_), only_in, any_will_do=len(fair_steps) > len(is_strong))

    def awaited(self, edges: Edges, sources: Nodes) -> NDArray[np.int32]:
        """For each edge, the number of its fairness condition if that applies in the edge's source, or else -1."""
        conditions = self.numbers[edges.steps]
        for step, is_fair_in in self.only_in.items():
            step_edges = np.flatnonzero(edges.steps == step)
            # `sources` gives an edge's node, and `edges.sources` that node's state.
            is_exempt = ~is_fair_in[edges.sources[sources[step_edges]]]
            conditions[step_edges[is_exempt]] = OUTSIDE
        return conditions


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
    undisturbed   whether a cycle may use only edges with fairness, so that other steps eventually cease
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
        """Return the subgraph of the edges among these nodes that a cycle may use, without parallel edges."""
        # `chosen` filters in machine code, and returns the new `starts` and `targets`. The nodes keep their numbers.
        return Graph(*chosen(self.whole.starts, self.whole.targets, self.rounds, nodes, self.loop))

    @cached_property
    def resting(self) -> Marks:
        """The nodes in which a fair run may stop, because they have no edge with fairness (with `goes_on`, no edge
        at all).
        """
        # Count the edges that forbid a stop. A node has none if the count is the same at both ends of its row.
        running_count = np.zeros(len(self.awaited) + 1, np.int32)
        np.cumsum((self.awaited != OUTSIDE) | self.goes_on, out=running_count[1:])
        counts = running_count[self.whole.starts]
        is_resting: Marks = counts[1:] == counts[:-1]
        return is_resting

    @property
    def with_weak_fairness(self) -> Region:
        """The same, with weak fairness in place of strong fairness."""
        return replace(self, is_strong=np.zeros_like(self.is_strong))


def region_of(graph: StoredGraph, liveness: LivenessProperty, fair: FairSteps, goes_on: bool) -> Region:
    """Return the region of a property, without regard to whether the premise was true on the path to a state."""
    premise = TRUE if liveness.premise is None else liveness.premise.expr
    has_goal, has_premise = graph.marks([liveness.expr, premise])
    is_pending = np.ones(len(graph), np.bool_) if liveness.course is Course.EVENTUALLY_ALWAYS else ~has_goal
    states = np.flatnonzero(is_pending).astype(np.uint32)
    edges = graph.edges(states)
    region_graph = Graph(edges.starts, _renumber_targets(edges, is_pending))
    return Region(
        states=states,
        whole=region_graph,
        steps=edges.steps,
        awaited=fair.awaited(edges, region_graph.sources),
        is_strong=fair.is_strong,
        any_will_do=fair.any_will_do,
        missed=~has_goal[states],
        premised=has_premise[states],
        undisturbed=liveness.undisturbed,
        # An undisturbed run eventually takes only fair steps, so it may stop although another step is enabled.
        goes_on=goes_on and not liveness.undisturbed,
        loop=graph.loop,
    )


def _renumber_targets(edges: Edges, is_pending: Marks) -> Nodes:
    """Return the edges' targets as nodes of the region, or `OUTSIDE`."""
    if len(edges.sources) == len(is_pending):  # the region has every state, so the numbers stay
        return edges.targets.view(np.int32)
    node_of_state = np.cumsum(is_pending, dtype=np.int32) - 1
    node_of_state[~is_pending] = OUTSIDE
    return node_of_state[edges.targets]


def nodes_of(marks: Marks) -> Nodes:
    """Return the marked nodes in ascending order."""
    return np.flatnonzero(marks).astype(np.int32)
