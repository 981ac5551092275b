"""Writes a `StateGraph` as DOT or GraphML, for `formats.py`. Only this module imports networkx.

A node or edge is "aside" if it is not on the trace, and a `Flight` is one message from its sending to its receipt or
loss. Every attribute is a string, and nothing depends on time or hashing, so the same graph always gives the same
bytes.
"""

from __future__ import annotations

import io
import json
from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.text import printable, wrap
from tidegauge.checker.commands.export.labels import edge_label, edge_sentence, node_label, parameters
from tidegauge.checker.commands.export.state_graph import Edge, Node, StateGraph
from tidegauge.checker.explain.record_history import identity
from tidegauge.model.language.drawing import Lane
from tidegauge.model.language.flights import Flight
from tidegauge.model.language.lanes import drawn
from tidegauge.model.language.show import to_json

NAME: Final = "tidegauge"

_GRAPH: Final = {"fontname": "Helvetica", "fontsize": "14", "labelloc": "t", "ranksep": "0.35", "nodesep": "0.3"}
_NODE: Final = {
    "fontname": "Helvetica",
    "fontsize": "11",
    "shape": "box",
    "style": "rounded,filled",
    "color": "#52606d",
    "fillcolor": "#ffffff",
    "fontcolor": "#1f2933",
    "margin": "0.12,0.07",
}
_EDGE: Final = {
    "fontname": "Helvetica",
    "fontsize": "11",
    "color": "#52606d",
    "fontcolor": "#1f2933",
    "arrowsize": "0.7",
}
_INITIAL: Final = {"fillcolor": "#e6eef7", "color": "#1f4e79"}
_VIOLATING: Final = {"fillcolor": "#fdecea", "color": "#b3261e", "penwidth": "2.5"}
_CAUSE: Final = {"fillcolor": "#fff4dc", "color": "#8a5a00", "penwidth": "2.5"}
_ASIDE: Final = {"style": "rounded,filled,dashed", "color": "#9aa5b1", "fillcolor": "#f5f7fa", "fontcolor": "#616e7c"}
_TRACE_EDGE: Final = {"weight": "50", "penwidth": "2"}  # the trace goes straight down, whatever else there is
_ASIDE_EDGE: Final = {"style": "dashed", "color": "#9aa5b1", "fontcolor": "#616e7c"}
_MESSAGE_EDGE: Final = {"style": "dotted", "color": "#0b5cad", "fontcolor": "#0b5cad", "fontsize": "9", "weight": "0"}
_ARROWHEADS: Final = {"received": "vee", "lost": "tee", "replaced": "tee", "removed": "tee", "in flight": "odot"}


# DOT


def dot(graph: StateGraph) -> str:
    """The graph as Graphviz reads it, labels and colours included."""
    graph_style = {**_GRAPH, "label": _join_label_lines([graph.title, ""], "\\n")}
    statements = [("graph", graph_style), ("node", _NODE), ("edge", _EDGE)]
    for node_index, node in enumerate(graph.nodes):
        statements.append((_name_node(node_index), _style_node(graph, node_index, node)))
    statements += [(_name_edge(edge.source, edge.target), _style_edge(graph, edge)) for edge in graph.edges]
    for source, target, flight in graph._messages:
        text = _join_label_lines([f" {line}" for line in wrap(_describe_message(flight), 30)], "\\l")
        style = {"label": text, **_MESSAGE_EDGE, "arrowhead": _ARROWHEADS[flight.fate]}
        statements.append((_name_edge(source, target), style))
    body = "".join(f"{subject} [{_format_attributes(style)}];\n" for subject, style in statements)
    return f'digraph "{NAME}" {{\n{body}}}\n'


def _describe_message(flight: Flight) -> str:
    fate = "" if flight.fate == "received" else f" ({flight.fate})"
    return f"{flight.message.sender} → {flight.message.receiver}: {flight.label}{fate}"


def _style_node(graph: StateGraph, node_index: int, node: Node) -> dict[str, str]:
    style = {**(_ASIDE if node.is_aside else {}), **(_INITIAL if node.is_initial else {})}
    if node.broken:  # the invariants that are false here
        style.update(_VIOLATING)
    elif node.is_cause:
        style.update(_CAUSE)
    lines = node_label(graph, node_index)
    if node.state and not node.is_aside and (logs := list(_format_logs(drawn(graph.protocol, node.state)))):
        title, *details = lines
        lines = [title, "", *logs]
        if details:
            lines += ["", *details]
        style["fontname"] = "Courier"
    return {"label": _join_label_lines(lines, "\\l"), "tooltip": _escape_for_dot(_state_text(graph, node)), **style}


def _format_logs(lanes: tuple[Lane, ...]) -> Iterator[str]:
    """Yield a line for each replica's lane that has a log, such as `A  [m0 e0]|[m1 e1]  HW 1, leader`. It is plain
    text, since programs other than Graphviz read labels too.
    """
    tracks = {}
    for lane in (lane for lane in lanes if lane.cells is not None):
        cells = [*(f"[{identity(cell)}{cell.mark}]" for cell in lane.cells or ()), ""]
        # A lane is one participant's drawing, and its cells are log records. Its first mark, such as the high
        # watermark, becomes the bar.
        bar = lane.marks[0].offset if lane.marks else None
        tracks[lane] = "".join(f"{'|' if offset == bar else ' '}{cell}" for offset, cell in enumerate(cells))
    for lane, track in tracks.items():
        words = ", ".join(
            (*(f"{mark.label} {mark.offset}" for mark in lane.marks), *(badge.text for badge in lane.badges))
        )
        name_width = max(len(other_lane.name) for other_lane in tracks)
        track_width = max(map(len, tracks.values()))
        yield f"{lane.name:{name_width}} {track:{track_width}} {words}"


def _style_edge(graph: StateGraph, edge: Edge) -> dict[str, str]:
    label_lines = [f" {line}" for line in edge_label(graph, edge)]  # the space keeps it off the line
    attributes = {"label": _join_label_lines(label_lines, "\\l")}
    if edge.is_aside:
        attributes.update(_ASIDE_EDGE)
    elif edge.number:
        attributes.update(_TRACE_EDGE)
    return attributes


def _join_label_lines(lines: list[str], end: str) -> str:
    """A label of several lines, each with `end` as Graphviz writes ends of lines: to the left, or centred."""
    return "".join(f"{_escape_for_dot(line)}{end}" for line in lines)


def _escape_for_dot(text: str) -> str:
    """Escape backslashes, quotes and HTML entities, which Graphviz interprets even in a quoted string."""
    text = printable(text).replace("&", "&amp;").replace("\\", "\\\\").replace('"', '\\"')
    return text.replace("\n", "\\n")


def _format_attributes(attributes: dict[str, str]) -> str:
    """The values must already be escaped."""
    return ", ".join(f'{name}="{value}"' for name, value in attributes.items())


def _name_edge(source: int, target: int) -> str:
    return f"{_name_node(source)} -> {_name_node(target)}"


# GraphML


def graphml(graph: StateGraph) -> str:
    """The graph as GraphML; states and parameters are attributes in JSON."""
    import networkx  # here, since it takes longer to import than DOT takes to write

    xml_graph = networkx.MultiDiGraph(title=printable(graph.title))
    for node_index, node in enumerate(graph.nodes):
        xml_graph.add_node(_name_node(node_index), **_make_values_printable(_node_attributes(graph, node_index, node)))
    for number, edge in enumerate(graph.edges):
        attributes = _make_values_printable(_edge_attributes(graph, edge))
        xml_graph.add_edge(_name_node(edge.source), _name_node(edge.target), f"e{number}", **attributes)
    for number, (source, target, flight) in enumerate(graph._messages):
        xml_graph.add_edge(
            _name_node(source), _name_node(target), f"m{number}", **_make_values_printable(_message_attributes(flight))
        )
    buffer = io.BytesIO()
    networkx.write_graphml_xml(xml_graph, buffer, named_key_ids=False)
    return buffer.getvalue().decode("utf-8") + "\n"


def _node_attributes(graph: StateGraph, node_index: int, node: Node) -> dict[str, str]:
    return {
        "label": "\n".join(node_label(graph, node_index)),
        "state": _state_text(graph, node),
        "initial": _format_flag(node.is_initial),
        "aside": _format_flag(node.is_aside),
        "violates": ", ".join(node.broken),
        "cause": _format_flag(node.is_cause),
    }


def _edge_attributes(graph: StateGraph, edge: Edge) -> dict[str, str]:
    return {
        "kind": "step",
        "label": edge_sentence(graph, edge),
        "action": edge.step.action,
        "parameters": json.dumps(parameters(graph, edge), ensure_ascii=False),
        "step": "" if edge.number is None else str(edge.number),
        "aside": _format_flag(edge.is_aside),
    }


def _message_attributes(flight: Flight) -> dict[str, str]:
    return {
        "kind": "message",
        "label": _describe_message(flight),
        "sender": flight.message.sender,
        "receiver": flight.message.receiver,
        "sent": str(flight.sent),
        "ended": "" if flight.ended is None else str(flight.ended),
        "fate": "lost" if flight.is_replaced else flight.fate,
        "replaced": "true" if flight.is_replaced else "false",
        "abandoned": "" if flight.abandoned is None else str(flight.abandoned),
    }


def _make_values_printable(attributes: dict[str, str]) -> dict[str, str]:
    return {name: printable(value) for name, value in attributes.items()}


def _state_text(graph: StateGraph, node: Node) -> str:
    return "" if node.state is None else json.dumps(to_json(graph.protocol, node.state), ensure_ascii=False)


def _format_flag(value: bool) -> str:
    return "yes" if value else "no"


def _name_node(node_index: int) -> str:
    return f"s{node_index}"
