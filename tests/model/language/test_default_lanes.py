"""How a protocol is drawn that does not say how: a lane for each individual, and one for whatever all share."""

from __future__ import annotations

from typing import Any

from tidegauge.model.language import Map, Option, Range, Record, Scalarset, Sequence, Set, protocol
from tidegauge.model.language.drawing import Badge, CellText, Fact, Lane, Role
from tidegauge.model.language.lanes import drawn
from tidegauge.model.language.show import from_json

NODE, DISK = Scalarset("Node", 2), Scalarset("Disk", 1)
VOTES = {"votes": Map(NODE, Option(NODE)), "leader": Option(NODE), "asleep": Set(NODE), "round": Range(0, 3)}


def lanes(variables: dict[str, Any], **state: Any) -> tuple[Lane, ...]:
    model = protocol("drawn", variables=variables, actions=[], invariants=[])
    return drawn(model, from_json(model, state))


def test_what_maps_say_and_who_is_named() -> None:
    assert lanes(VOTES, votes={"A": None, "B": "A"}, leader="A", asleep=["B"], round=2) == (
        Lane("round", facts=(Fact("round", "2"),)),
        Lane("A", badges=(Badge("leader", Role.NOTE),), facts=(Fact("votes", "none"),)),
        Lane("B", badges=(Badge("asleep", Role.NOTE),), facts=(Fact("votes", "A"),)),
    )


def test_the_first_sequence_becomes_blocks() -> None:
    entry = Record(id=Range(0, 3), term=Range(0, 3)).written("{id}/{term}")
    node = Record(log=Sequence(entry, 2), acks=Sequence(Range(0, 3), 2), term=Range(0, 3))
    log = [{"id": 1, "term": 2}]
    one, other = lanes(
        {"nodes": Map(NODE, node)},
        nodes={"A": {"log": log, "acks": [3], "term": 2}, "B": {"log": [], "acks": [], "term": 0}},
    )
    assert one == Lane("A", cells=(CellText("1/2"),), facts=(Fact("acks", "[3]"), Fact("term", "2")))
    assert other.cells == ()


def test_individuals_of_several_sets_are_distinguished() -> None:
    drawn_lanes = lanes({"node": NODE, "disk": Map(DISK, Range(0, 1))}, node="B", disk={"A": 0})
    assert [lane.name for lane in drawn_lanes] == ["Disk A", "Node A", "Node B"]
