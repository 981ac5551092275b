"""Lays out the picture of a state as rows, called lanes, for the pictures of traces and state graphs.

A protocol may supply its own `draws_state` function. Otherwise the layout follows from the types of its variables. With
`logs: Map(Node, Sequence(...))`, `leader: Option(Node)` and `epoch: Range(...)`, each node gets a lane with its log as
a row of blocks, one node's lane has the badge "leader", and `epoch` gets a lane of its own.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.language import callbacks
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.drawing import Badge, CellText, Fact, Lane
from tidegauge.model.language.messages.messages import Messages
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import drawn_as_declared, shown_values
from tidegauge.model.language.values.arguments import node_domain, node_names, numbered_nodes
from tidegauge.model.language.values.trees import listing, show_value


def drawn(protocol: Protocol, state: State) -> tuple[Lane, ...]:
    """Return the lanes of a state. If the protocol's own function fails, return the default lanes and the error."""
    if protocol.draws_state is None:
        return default_lanes(protocol, state)
    try:
        return drawn_as_declared(protocol, state)
    except ModelError as error:
        error_lane = Lane("draws_state", facts=(Fact("failed", callbacks.remark(error)),))
        return (*default_lanes(protocol, state), error_lane)


def default_lanes(protocol: Protocol, state: State) -> tuple[Lane, ...]:
    """Return a lane for each variable that belongs to no participant, followed by a lane for each participant."""
    values = shown_values(protocol, state)
    shared_names = [name for name, domain in protocol.variables.items() if _find_owner_domain(protocol, domain) is None]
    # Participants are interchangeable individuals (scalarsets), and any other values that send or receive messages.
    participant_domains = dict.fromkeys((*protocol.scalarsets, *numbered_nodes(protocol)))
    return (
        *(_draw_shared_variable(name, protocol.variables[name], values[name]) for name in shared_names),
        *(
            _draw_participant(protocol, values, participants, code)
            for participants in participant_domains
            for code in participants.codes()
        ),
    )


def _draw_shared_variable(name: str, domain: Domain, value: Any) -> Lane:
    if not isinstance(domain, Messages):
        return _build_lane(name, [(name, domain, value)])
    # A network gets one line of text (a `Fact`) for each message, labelled with the message's kind.
    texts = ((kind.noun, text) for kind in domain._kinds.values() for text in listing(kind, value[kind.name]).parts)
    return Lane(name, facts=tuple(Fact(*kind_and_text) for kind_and_text in texts))


def _find_owner_domain(protocol: Protocol, domain: Domain) -> Scalar | None:
    """Return the domain of the participants that a variable is keyed by or names, or None for a shared variable."""
    match domain:
        case Map(key) | Set(key):
            return _find_owner_domain(protocol, key)
        case Scalar():
            return node_domain(protocol, domain)
        case _:
            return None


def _draw_participant(protocol: Protocol, values: dict[str, Any], participants: Scalar, code: int) -> Lane:
    """Draw one participant, with its entry of each map, and a badge for each scalar or set that holds it."""
    member = participants.show(code)
    parts: list[_Part] = []
    badges: list[Badge] = []
    for name, domain in protocol.variables.items():
        if _find_owner_domain(protocol, domain) != participants:
            continue
        if isinstance(domain, Map):
            parts += _split_into_fields(name, domain.value, values[name][member])
        elif member == values[name] or (isinstance(domain, Set) and member in values[name]):
            badges.append(Badge(name))
    return _build_lane(node_names(protocol, participants)[code], parts, tuple(badges))


#: Something to read on a lane: its name, its domain, and its value with scalars as text.
_Part = tuple[str, Domain, Any]


def _split_into_fields(name: str, domain: Domain, value: Any) -> Iterator[_Part]:
    if isinstance(domain, Record):
        yield from ((field, part, value[field]) for field, part in domain.fields.items())
    else:
        yield name, domain, value


def _build_lane(name: str, parts: list[_Part], badges: tuple[Badge, ...] = ()) -> Lane:
    """Draw the first sequence with short elements as blocks, and all other parts as text."""
    track = next((part for part in parts if _fits_in_blocks(part[1])), None)
    facts = (
        Fact(label, show_value(value, domain)) for label, domain, value in parts if track is None or label != track[0]
    )
    return Lane(name, None if track is None else _draw_blocks(track), badges=badges, facts=tuple(facts))


def _fits_in_blocks(domain: Domain) -> bool:
    """Return whether this is a sequence of scalars, or of records that declare a short format."""
    if not isinstance(domain, Sequence):
        return False
    return isinstance(domain.element, Scalar) or (isinstance(domain.element, Record) and bool(domain.element.form))


def _draw_blocks(part: _Part) -> tuple[CellText, ...]:
    _, domain, items = part
    assert isinstance(domain, Sequence)
    return tuple(CellText(show_value(item, domain.element)) for item in items)
