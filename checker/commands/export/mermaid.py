"""A trace as a Mermaid sequence diagram, which GitHub and many editors draw inline in Markdown.

The protocol defines how a step is drawn (`language/sequence_diagram.py`); this module only writes Mermaid's syntax.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.base.text import printable, wrap
from tidegauge.checker.commands.export.picture.summary import describe_case
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.flights import declared_flights
from tidegauge.model.language.messages.network import Dropped
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import drawn_step
from tidegauge.model.language.values.arguments import node_names

LINE: Final = 46  # columns of a text
WIDE_LINE: Final = 72  # of a text over all participants
EMPTY: Final = "#160;"
NAMELESS: Final = "state"  # the participant for notes if the protocol names none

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
        self._steps = [
            drawn_step(trace.protocol, step, before, after)
            for step, before, after in zip(trace.steps, trace.states, trace.states[1:], strict=False)
        ]
        for flight in declared_flights(trace)[0]:  # Mermaid's arrows take no time, so each is drawn where it ends
            if flight.ended and flight.is_lost:
                self._steps[flight.ended - 1] += (Dropped((), f"lost: {flight.message.text}", flight.message),)
            elif flight.ended:
                self._steps[flight.ended - 1] = (flight.message, *self._steps[flight.ended - 1])
        participants = _order_participants(trace.protocol, [element for step in self._steps for element in step])
        self._ids = {name: _make_identifier(name, index) for index, name in enumerate(participants)}

    def render_lines(self, title: str) -> Iterator[str]:
        yield "sequenceDiagram"
        yield f"    accTitle: {_escape_text(title)}"
        for name, identity in self._ids.items():
            yield f"    participant {identity}" + ("" if identity == name else f" as {_escape_text(name)}")
        yield f"    Note over {self._format_span(())}: {_wrap_and_escape(title, WIDE_LINE)}"  # a title would be cut off
        cause = cause_of(self._trace)
        for number, step in enumerate(self._steps, start=1):
            # The steps of a liveness violation repeat from the state `loop` onwards.
            if self._trace.loop == number - 1:
                yield "    loop forever"
            for index, element in enumerate(step):
                yield f"    {self._render_element(element, '' if index else f'{number}. ')}"
            # A cause may lie in an attempt to recover, which is not drawn. It then follows the last step.
            if cause and min(cause.step, len(self._steps)) == number:
                yield from self._render_highlight((cause.heading, *cause.texts), "230, 160, 0")
        if self._trace.loop is not None and self._trace.loop < len(self._steps):
            yield "    end"
        if self._trace.is_counterexample:
            yield from self._render_violation()

    def _render_element(self, element: Drawn, prefix: str) -> str:
        match element:
            case Message(sender, receiver, text, is_answer):
                arrow = "-->>" if is_answer else "->>"
                return f"{self._ids[sender]}{arrow}{self._ids[receiver]}: {_wrap_and_escape(prefix + text)}"
            case Dropped(_, text, Message(sender, receiver, _, is_answer)):
                arrow = "--x" if is_answer else "-x"
                return f"{self._ids[sender]}{arrow}{self._ids[receiver]}: {_wrap_and_escape(prefix + text)}"
            case Note(over, text):
                return f"Note over {self._format_span(over)}: {_wrap_and_escape(prefix + text)}"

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


def _order_participants(protocol: Protocol, elements: list[Drawn]) -> list[str]:
    """Return the participants. A scalarset (a set of interchangeable names, such as the replicas) comes after the
    other participants, with all its members or none.
    """
    mentioned_names = dict.fromkeys(name for element in elements for name in _list_participants(element))
    members = [node_names(protocol, scalarset).values() for scalarset in protocol.scalarsets]
    shown_members = [name for group in members if mentioned_names.keys() & set(group) for name in group]
    return [name for name in mentioned_names if name not in shown_members] + shown_members or [NAMELESS]


def _list_participants(element: Drawn) -> tuple[str, ...]:
    match element:
        case Message(sender, receiver) | Dropped(message=Message(sender, receiver)):
            return sender, receiver
        case Note(over):
            return over


def _make_identifier(name: str, index: int) -> str:
    """The name itself, where Mermaid cannot take it for anything else."""
    return name if _PLAIN_NAME.fullmatch(name) and not _RESERVED.fullmatch(name) else f"p_{index}"


def _wrap_and_escape(text: str, width: int = LINE) -> str:
    return "<br/>".join(map(_escape_text, wrap(text, width))) or EMPTY


def _escape_text(text: str) -> str:
    """Replace whatever Mermaid or HTML might read as syntax by its character code. Mermaid allows no empty text."""
    return _UNSAFE_CHARACTER.sub(lambda match: f"#{ord(match.group())};", printable(text).replace("\n", " ")) or EMPTY
