"""The labels of the nodes and edges of a state graph, which the DOT, GraphML and JSON Lines writers share.

A full state is too long for a label, so a node lists only how it differs from another state, `node.since`.
"""

from __future__ import annotations

from tidegauge.checker.base.text import wrap
from tidegauge.checker.commands.export.state_graph import Edge, StateGraph
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.domains import Json
from tidegauge.model.language.protocol import State
from tidegauge.model.language.show import Change, differences, sentence

LINE = 52  # columns of a label
MOST_CHANGES = 12


def node_label(graph: StateGraph, place: int) -> list[str]:
    """Return the lines for the node with the index `place`: its number, what is violated, and what has changed."""
    node = graph.nodes[place]
    title = []
    if not node.is_aside:  # states off the trace have no number
        title.append("initial state" if node.is_initial else f"state {place}")
    change_lines = []
    if node.since and node.state:
        change_lines = _list_changes(graph, node.since, node.state)
    return [*title, *(line for remark in node.remarks for line in wrap(remark, LINE)), *change_lines]


def _list_changes(graph: StateGraph, before: State, after: State) -> list[str]:
    lines = [f"{change.path}: {_format_change(graph, change)}" for change in differences(graph.protocol, before, after)]
    excess = len(lines) - MOST_CHANGES
    return lines if excess < 2 else [*lines[:MOST_CHANGES], f"({excess} more changes)"]


def _format_change(graph: StateGraph, change: Change) -> str:
    """Omit the old value in a graph of all reachable states, where it need not be that of a predecessor."""
    return change.after if graph.is_whole else f"{change.before} → {change.after}"


def edge_label(graph: StateGraph, edge: Edge) -> list[str]:
    """The sentence of the step, with its number if it has one."""
    text = edge_sentence(graph, edge)
    return wrap(text if edge.number is None else f"{edge.number}. {text}", LINE)


def edge_sentence(graph: StateGraph, edge: Edge) -> str:
    """The sentence of an edge's step, or its name if it leads to a model error."""
    before = graph.nodes[edge.source].state
    after = graph.nodes[edge.target].state
    if before is None or after is None:
        return name_step(graph.protocol, edge.step)
    return sentence(graph.protocol, edge.step, before, after)


def parameters(graph: StateGraph, edge: Edge) -> dict[str, Json]:
    """The parameters of an edge's step, as in a stored trace."""
    declared = graph.protocol.action_named[edge.step.action].parameters
    return {
        parameter.name: parameter.domain.to_json(code)
        for parameter, code in zip(declared, edge.step.arguments, strict=True)
    }
