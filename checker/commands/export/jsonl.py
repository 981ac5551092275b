"""A graph of states as JSON Lines: one object a line, to be read without reading everything.

    {"kind": "graph", "title": …, "states": 12, "steps": 30}
    {"kind": "state", "id": 0, "initial": true, "violates": [], "state": {…}}
    {"kind": "step", "source": 0, "target": 1, "action": …, "parameters": {…}, "sentence": …}

States come first, in the order of their ids; what a state looks like is as in a stored trace.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

from tidegauge.checker.commands.export.labels import edge_sentence, parameters
from tidegauge.checker.commands.export.state_graph import Edge, Node, StateGraph
from tidegauge.model.language.show import to_json


def jsonl(graph: StateGraph) -> str:
    """Return the text of the file, for the format `jsonl` of `formats.py`."""
    return "".join(f"{json.dumps(record, ensure_ascii=False)}\n" for record in _generate_records(graph))


def _generate_records(graph: StateGraph) -> Iterator[dict[str, Any]]:
    yield {"kind": "graph", "title": graph.title, "states": len(graph.nodes), "steps": len(graph.edges)}
    yield from (_encode_state(graph, node_index, node) for node_index, node in enumerate(graph.nodes))
    yield from (_encode_step(graph, edge) for edge in graph.edges)


def _encode_state(graph: StateGraph, node_index: int, node: Node) -> dict[str, Any]:
    state = None if node.state is None else to_json(graph.protocol, node.state)
    return {
        "kind": "state",
        "id": node_index,
        "initial": node.is_initial,
        "violates": list(node.broken),
        "state": state,
    }


def _encode_step(graph: StateGraph, edge: Edge) -> dict[str, Any]:
    return {
        "kind": "step",
        "source": edge.source,
        "target": edge.target,
        "action": edge.step.action,
        "parameters": parameters(graph, edge),
        "sentence": edge_sentence(graph, edge),
    }
