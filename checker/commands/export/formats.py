"""The table of formats in which `tidegauge export` and the library write traces and state graphs.

Each writer imports its module on first use, so that listing the formats loads no graph or template library.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final, TypeAlias

from tidegauge.checker.commands.export.options import WITH_MESSAGES, WITH_PANELS
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.trace.trace_file import StoredTrace, render
from tidegauge.checker.explain.story import heading

if TYPE_CHECKING:
    from tidegauge.checker.commands.export.state_graph import StateGraph

CHOICES: Final = "--with choices"
ALL_SHORTEST: Final = "--all-shortest"
MBT: Final = "--mbt"


@dataclass(frozen=True, slots=True)
class ExportOptions:
    """What to export beside the trace. `choices` adds the steps that were not taken, `mbt` the fields for
    model-based testing, `messages` an edge for each message, and `panels` the state after every step. `shortest` is
    the graph of all shortest counterexamples, which is drawn in place of the trace.
    """

    choices: bool = False
    shortest: StateGraph | None = None
    mbt: bool = False
    messages: bool = False
    panels: bool = False


Writer: TypeAlias = Callable[[StoredTrace, ExportOptions], str]


@dataclass(frozen=True, slots=True)
class Format:
    """A format with its description (`what`), its file suffixes (`endings`) and the flags it supports (`honours`)."""

    what: str
    write: Writer
    endings: tuple[str, ...]
    honours: tuple[str, ...] = ()


def _format_title(stored: StoredTrace) -> str:
    return heading([stored.trace], spec_display_name(stored.spec))


def _build_graph(stored: StoredTrace, options: ExportOptions) -> StateGraph:
    from tidegauge.checker.commands.export.state_graph import of_trace

    return options.shortest or of_trace(stored.trace, _format_title(stored), options.choices, messages=options.messages)


def _write_dot(stored: StoredTrace, options: ExportOptions) -> str:
    from tidegauge.checker.commands.export.graph import dot

    return dot(_build_graph(stored, options))


def _write_graphml(stored: StoredTrace, options: ExportOptions) -> str:
    from tidegauge.checker.commands.export.graph import graphml

    return graphml(_build_graph(stored, options))


def _write_mermaid(stored: StoredTrace, _options: ExportOptions) -> str:
    from tidegauge.checker.commands.export.mermaid import mermaid

    return mermaid(stored.trace, _format_title(stored))


def _write_itf(stored: StoredTrace, options: ExportOptions) -> str:
    from tidegauge.checker.commands.export.itf import itf

    name = stored.spec.name  # programs read this file, so it has the spec's name and not the project's
    return itf(stored.trace, name, heading([stored.trace], name), options.mbt)


def _write_json(stored: StoredTrace, _options: ExportOptions) -> str:
    return render(stored.trace, stored.spec)


def _write_svg(stored: StoredTrace, options: ExportOptions) -> str:
    from tidegauge.checker.commands.export.svg import svg

    return svg(stored, panels=options.panels)


def _write_html(stored: StoredTrace, _options: ExportOptions) -> str:
    from tidegauge.checker.commands.export.page import page

    return page(stored)


FORMATS: Final[dict[str, Format]] = {
    "dot": Format("Graphviz", _write_dot, (".dot", ".gv"), (CHOICES, ALL_SHORTEST, WITH_MESSAGES)),
    "graphml": Format("yEd, Gephi, networkx", _write_graphml, (".graphml",), (CHOICES, ALL_SHORTEST, WITH_MESSAGES)),
    "mermaid": Format("a sequence diagram for Markdown", _write_mermaid, (".mmd", ".mermaid")),
    "itf": Format("Apalache's and Quint's traces", _write_itf, (".itf.json",), (MBT,)),
    "json": Format("the trace, replayed on the current model", _write_json, (".json",)),
    "svg": Format("one picture", _write_svg, (".svg",), (WITH_PANELS,)),
    "html": Format("a page to step through", _write_html, (".html", ".htm")),
}


def _write_graph_as_dot(graph: StateGraph) -> str:
    from tidegauge.checker.commands.export.graph import dot

    return dot(graph)


def _write_graph_as_graphml(graph: StateGraph) -> str:
    from tidegauge.checker.commands.export.graph import graphml

    return graphml(graph)


def _write_graph_as_jsonl(graph: StateGraph) -> str:
    from tidegauge.checker.commands.export.jsonl import jsonl

    return jsonl(graph)


#: What a graph of all reachable states can be written as.
GRAPH_FORMATS: Final[dict[str, Callable[[StateGraph], str]]] = {
    "dot": _write_graph_as_dot,
    "graphml": _write_graph_as_graphml,
    "jsonl": _write_graph_as_jsonl,
}


def format_for(file: str) -> str | None:
    """The format that a file name's suffix implies: itf for `x.itf.json`."""
    format_by_suffix = {suffix: name for name, file_format in FORMATS.items() for suffix in file_format.endings}
    matching_suffixes = [suffix for suffix in format_by_suffix if file.lower().endswith(suffix)]
    return format_by_suffix[max(matching_suffixes, key=len)] if matching_suffixes else None
