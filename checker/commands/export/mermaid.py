"""A trace as a Mermaid sequence diagram, which GitHub and many editors draw inline in Markdown.

`explain/diagram.py` says what each step draws, and this module only writes Mermaid's syntax. Mermaid's arrows take no
time, so each stands in the step that ends it, or in the step that sends it if it is still in flight.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.base.text import printable, wrap
from tidegauge.checker.commands.export.picture.summary import describe_case
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.diagram import Diagram, Event, diagram_of
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.sequence_diagram import Note
from tidegauge.model.language.values.arguments import node_names

LINE: Final = 46  # columns of a text
WIDE_LINE: Final = 72  # of a text over all participants
EMPTY: Final = "#160;"
NAMELESS: Final = "state"  # the participant for notes if the protocol names none
#: By a message's fate. A response has a further dash.
_ARROWS: Final = {"received": "->>", "lost": "-x", "replaced": "-x", "removed": "-x", "in flight": "-)"}

_PLAIN_NAME: Final = re.compile(r"[A-Za-z][A-Za-z0-9]*")
# `wrap:` is a command to Mermaid.
_UNSAFE_CHARACTER: Final = re.compile(r"""[^\w .,:()\[\]{}=+*/!?|'→-]|:(?! )|(?<=wrap):""")
_RESERVED: Final = re.compile(
    "activate|actor|and|alt|as|autonumber|box|break|create|critical|deactivate|destroy|details|else|end|link|links|loop"
    "|note|off|opt|option|over|par|participant|properties|rect|title|acctitle|accdescr|sequencediagram",
    re.IGNORECASE,
)


def mermaid(trace: Trace, title: str) -> str:
    """The diagram, under a title."""
    return "\n".join(_Diagram(trace).render_lines(title)) + "\n"


class _Diagram:
    def __init__(self, trace: Trace) -> None:
        self._trace = trace
        diagram = diagram_of(trace, (), (), needs_messages=False)
        assert diagram is not None
        self._steps = [[*_list_elements(diagram, number)] for number in range(len(trace.states))]
        participants = _order_participants(trace.protocol, diagram.participants)
        self._ids = {name: _make_identifier(name, index) for index, name in enumerate(participants)}

    def render_lines(self, title: str) -> Iterator[str]:
        yield "sequenceDiagram"
        yield f"    accTitle: {_escape_text(title)}"
        for name, identity in self._ids.items():
            yield f"    participant {identity}" + ("" if identity == name else f" as {_escape_text(name)}")
        yield f"    Note over {self._format_span(())}: {_wrap_and_escape(title, WIDE_LINE)}"  # a title would be cut off
        cause = cause_of(self._trace)
        last = len(self._trace.steps)
        for number, step in enumerate(self._steps):
            # The steps of a liveness violation repeat from the state `loop` onwards.
            if self._trace.loop == number - 1:
                yield "    loop forever"
            for index, element in enumerate(step):
                yield f"    {self._render_element(element, '' if index or not number else f'{number}. ')}"
            # A cause may lie in an attempt to recover, which is not drawn. It then follows the last step.
            if cause and min(cause.step, last) == number:
                yield from self._render_highlight((cause.heading, *cause.texts), "230, 160, 0")
        if self._trace.loop is not None and self._trace.loop < last:
            yield "    end"
        if self._trace.is_counterexample:
            yield from self._render_violation()

    def _render_element(self, element: Event | Note, prefix: str) -> str:
        text = _wrap_and_escape(prefix + element.text)
        if isinstance(element, Note):
            return f"Note over {self._format_span(element.over)}: {text}"
        message = element.flight.message
        arrow = "-" * message.is_answer + _ARROWS[element.flight.fate]
        return f"{self._ids[message.sender]}{arrow}{self._ids[message.receiver]}: {text}"

    def _format_span(self, over: tuple[str, ...]) -> str:
        """Mermaid's notes stand over one participant, or over all from one to another."""
        names = list(self._ids)
        indices = sorted(names.index(name) for name in over) or [0, len(names) - 1]
        return ",".join(self._ids[names[index]] for index in dict.fromkeys((indices[0], indices[-1])))

    def _render_violation(self) -> Iterator[str]:
        notes = [f"{self._trace.predicate.name} is violated", *filter(None, (self._trace.ending,))]
        if case := describe_case(self._trace.reason()):
            notes.append(f"fails{case}")
        yield from self._render_highlight(notes, "200, 40, 30")

    def _render_highlight(self, texts: Sequence[str], colour: str) -> Iterator[str]:
        note = "<br/>".join(_wrap_and_escape(text, WIDE_LINE) for text in texts)
        yield f"    rect rgba({colour}, 0.2)"
        yield f"    Note over {self._format_span(())}: {note}"
        yield "    end"


def _list_elements(diagram: Diagram, number: int) -> Iterator[Event | Note]:
    """Yield a step's notes, and an event with its full text for each arrow that stands in the step."""
    for element in diagram.rows[number]:
        if isinstance(element, Note):
            yield element
        elif element.flight.ended == number:
            yield Event(element.flight, diagram.label_end(element))
        elif element.text and element.flight.ended is not None:
            yield Note((element.flight.message.sender,), f"sends {element.text}")
    for flight in diagram.flights:
        if flight.sent == number and flight.ended is None:
            yield Event(flight, f"in flight: {flight.label}")


def _order_participants(protocol: Protocol, mentioned_names: Sequence[str]) -> list[str]:
    """Return the participants. A scalarset (a set of interchangeable names, such as the replicas) comes after the
    other participants, with all its members or none.
    """
    members = [node_names(protocol, scalarset).values() for scalarset in protocol.scalarsets]
    shown_members = [name for group in members if set(mentioned_names) & set(group) for name in group]
    return [name for name in mentioned_names if name not in shown_members] + shown_members or [NAMELESS]


def _make_identifier(name: str, index: int) -> str:
    """The name itself, where Mermaid cannot take it for anything else."""
    return name if _PLAIN_NAME.fullmatch(name) and not _RESERVED.fullmatch(name) else f"p_{index}"


def _wrap_and_escape(text: str, width: int = LINE) -> str:
    return "<br/>".join(map(_escape_text, wrap(text, width))) or EMPTY


def _escape_text(text: str) -> str:
    """Replace whatever Mermaid or HTML might read as syntax by its character code. Mermaid allows no empty text."""
    return _UNSAFE_CHARACTER.sub(lambda match: f"#{ord(match.group())};", printable(text).replace("\n", " ")) or EMPTY
