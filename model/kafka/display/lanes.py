"""Lays out a state of the Kafka model as lanes, the rows of a picture: one for the controller and one for each replica.

The lane of a leader A might show the record m0 as a cell in the colour of its epoch, a mark at the high watermark, the
badges "leader" and "epoch 0", and the fact "fetch offsets: B at 1". Variables without a drawing of their own are listed
as further facts.

A `Snapshot` is the state as plain Python values, in which `quorum` is the controller's view of the partition. Which
variables it has depends on the variant of Kafka, hence the uses of `getattr` and `hasattr`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from types import SimpleNamespace
from typing import Final

from tidegauge.model.kafka.display import network
from tidegauge.model.kafka.display.phrases import epoch_starts, set_text
from tidegauge.model.kafka.display.shipped import shipped
from tidegauge.model.kafka.state import CONTROLLER_ORDER, GLOBAL_ORDER, REPLICA_ORDER
from tidegauge.model.language.drawing import Badge, CellText, Fact, Lane, Mark, Role
from tidegauge.model.language.show import Snapshot
from tidegauge.model.language.values.trees import Members, MessagesSnapshot


def lanes(
    state: Snapshot, custom: Collection[str] = (), *, _actors: Mapping[str, Sequence[str]] | None = None
) -> tuple[Lane, ...]:
    """The controller first, then the replicas, and then the actors and the history that a design declares.

    `custom` has a user's variables, such as `quorum.paused`. Only a machine has `_actors`, the actors of each variable.
    """
    actors = _actors or {}
    # A user's variables are removed here, so that their names are not mistaken for Kafka's. They are listed as extra
    # facts, like any other variable that is not among the core ones in the `*_ORDER` lists.
    shipped_state = shipped(state, custom)
    history = {} if _actors is None else _select_history(without(state, *actors), custom)
    extra_facts = _list_extra_facts(state.quorum, CONTROLLER_ORDER, custom, "quorum.") + _list_extra_facts(
        without(state, *actors, *history), GLOBAL_ORDER, custom
    )
    replicas = (
        _draw_replica(shipped_state, name, _list_extra_facts(replica, REPLICA_ORDER, custom, "replicas."))
        for name, replica in state.replicas.items()
    )
    added_lanes = [lane for variable, names in actors.items() for lane in _draw_actors(getattr(state, variable), names)]
    if history:
        added_lanes.append(_draw_fields("history", history))
    return (_draw_controller(shipped_state, extra_facts), *replicas, *added_lanes)


def _select_history(state: Snapshot, custom: Collection[str]) -> dict[str, object]:
    """Return the user's variables that no party owns, apart from messages."""
    variables = vars(state).items()
    return {name: value for name, value in variables if name in custom and not isinstance(value, MessagesSnapshot)}


def _draw_actors(value: Snapshot | Mapping[str, Snapshot], names: Sequence[str]) -> Iterator[Lane]:
    records = value.values() if isinstance(value, Mapping) else [value]
    for name, record in zip(names, records, strict=True):
        yield _draw_fields(name, vars(record))


def _draw_fields(name: str, fields: Mapping[str, object]) -> Lane:
    texts = {field.replace("_", " "): _format_value(value) for field, value in fields.items()}
    return Lane(name, facts=tuple(Fact(label, text) for label, text in texts.items() if text))


# The controller


def _draw_controller(state: Snapshot, extra_facts: Collection[Fact]) -> Lane:
    quorum = state.quorum
    facts = [Fact("ISR", set_text(quorum.isr))]
    for name, field in _SETS.items():
        if members := getattr(quorum, field, []):
            facts.append(Fact(name, set_text(members)))
    if getattr(quorum, "last_leader", None) is not None:
        facts.append(Fact("last known leader", quorum.last_leader))
    return Lane("controller", badges=_list_leader_badges(quorum), facts=(*facts, *extra_facts))


# The controller's optional sets of replicas: each label with the name of its variable.
_SETS = {
    "eligible": "eligible",
    "shutting down": "shutting_down",
    "fenced": "fenced",
    "removed": "removed",
    "to delete": "deleting",
}


def _list_leader_badges(quorum: Snapshot) -> tuple[Badge, ...]:
    if quorum.leader_epoch is None:
        return (Badge("no leader yet"),)
    leader_badge = Badge("no leader") if quorum.leader is None else Badge(f"leader {quorum.leader}", Role.LEADER)
    return (leader_badge, Badge(f"epoch {quorum.leader_epoch}"))


# Replicas


def _draw_replica(state: Snapshot, name: str, extra_facts: Collection[Fact]) -> Lane:
    replica = state.replicas[name]
    lane = Lane(
        name,
        cells=tuple(_cell(state, offset, record) for offset, record in enumerate(replica.log)),
        marks=_marks(replica),
        badges=tuple(_badges(state, name)),
        facts=(*_facts(state, name), *extra_facts),
        dimmed=not _is_up(replica),
        _implied_facts=(_describe_own_isr(replica),),
    )
    return draw_log_start(state, replica, lane) if hasattr(replica, "log_start") else lane


def draw_log_start(state: Snapshot, broker: Snapshot, lane: Lane) -> Lane:
    marks = (*lane.marks, Mark(broker.log_start, "log start", "start")) if broker.log_start else lane.marks
    return without_records(replace(lane, marks=marks), range(broker.log_start), "del")


_ABSENT: Final = {"del": "deleted", "tier": "in remote storage only", "gap": "compacted", "empty": "an empty batch"}


def without_records(lane: Lane, offsets: Collection[int], text: str) -> Lane:
    """Show `text` in place of the records at these offsets. A lane has one cell for each offset of the log."""
    meaning = _ABSENT.get(text, "")
    cells = (
        CellText(text, cell.colour, meaning=meaning) if offset in offsets else cell
        for offset, cell in enumerate(lane.cells or ())
    )
    return replace(lane, cells=tuple(cells))


def _is_up(replica: Snapshot) -> bool:
    return bool(getattr(replica, "up", True))


def _cell(state: Snapshot, offset: int, record: Snapshot) -> CellText:
    is_acknowledged = getattr(state, "acknowledged", {}).get(record.id) == offset
    mark, meaning = ("✓", "acknowledged") if is_acknowledged else ("", "")
    return CellText(record.id, record.epoch, f"e{record.epoch}", mark, meaning)


def _marks(replica: Snapshot) -> tuple[Mark, ...]:
    marks = [Mark(replica.high_watermark, "high watermark", "HW")]
    if hasattr(replica, "flushed"):
        marks.append(Mark(replica.flushed, "flushed", "flushed", _is_optional=True))
    return tuple(marks)


def _badges(state: Snapshot, name: str) -> list[Badge]:
    replica = state.replicas[name]
    quorum = state.quorum
    badges = []
    if not _is_up(replica):
        badges.append(Badge("down", Role.DOWN))
    if replica.leader == name:
        is_current = (quorum.leader, quorum.leader_epoch) == (name, replica.leader_epoch)
        badges.append(Badge("leader", Role.LEADER) if is_current else Badge("stale leader", Role.STALE))
    elif replica.leader is not None:
        badges.append(Badge(f"follows {replica.leader}"))
    if replica.leader_epoch is not None:
        badges.append(Badge(f"epoch {replica.leader_epoch}"))
    if name in quorum.isr:
        badges.append(Badge("ISR", Role.MEMBER))
    if getattr(replica, "truncating", False):
        badges.append(Badge("truncating"))
    return badges


def _facts(state: Snapshot, name: str) -> list[Fact]:
    """What the replica believes, unless the controller's lane or its own log says the same."""
    replica = state.replicas[name]
    quorum = state.quorum
    facts = []
    if replica.leader == name and replica.isr != quorum.isr:
        facts.append(_describe_own_isr(replica))
    if hasattr(replica, "proposal") and replica.proposal.isr:
        facts.append(Fact("asks for ISR", set_text(replica.proposal.isr)))
    if replica.leader == name and (offsets := ", ".join(_format_fetch_offsets(state, replica))):
        facts.append(Fact("fetch offsets", offsets))
    if (
        replica.leader == name
        and hasattr(replica, "min_insync")
        and replica.min_insync != getattr(quorum, "min_insync", replica.min_insync)
    ):
        facts.append(Fact("its min ISR", str(replica.min_insync)))
    if hasattr(replica, "epoch_cache") and not _is_cache_implied_by_log(replica, name):
        facts.append(Fact("epoch cache", epoch_starts(replica.epoch_cache)))
    return facts


def _describe_own_isr(replica: Snapshot) -> Fact:
    return Fact("its ISR", set_text(replica.isr))


def _format_fetch_offsets(state: Snapshot, replica: Snapshot) -> Iterator[str]:
    for name, offset in getattr(replica, "positions", {}).items():
        if offset is not None:
            end = len(state.replicas[name].log)
            yield f"{name} at {offset}" + (f" (stale: its log ends at {end})" if end < offset else "")


def _is_cache_implied_by_log(replica: Snapshot, name: str) -> bool:
    """The cache has where each epoch of the log starts, and perhaps a leader's own epoch at the log end."""
    # Going backwards leaves each epoch with its first offset.
    starts = {str(record.epoch): offset for offset, record in reversed(list(enumerate(replica.log)))}
    leader_entry = {str(replica.leader_epoch): len(replica.log)} if replica.leader == name else {}
    return {epoch: start for epoch, start in replica.epoch_cache.items() if start is not None} in (
        starts,
        leader_entry | starts,
    )


# Variables of further mechanisms


def without(state: Snapshot, *variables: str) -> Snapshot:
    """The state without global variables that a mechanism draws itself."""
    return SimpleNamespace(**{name: value for name, value in vars(state).items() if name not in variables})


#: Variables that only properties and proofs read.
_HISTORY = """
    recovering deleted_records expired_records lost_directories first_min_insync removal_epochs reassignment_epochs
    last_offsets recovered
"""


def _list_extra_facts(record: Snapshot, drawn: str, custom: Collection[str], prefix: str = "") -> list[Fact]:
    """Return a fact for each variable of `record` that is not drawn in another way.

    `drawn` has the names to skip, separated by spaces. `prefix` is the record's path as `custom` spells it, such as
    `quorum.`. A user's variable is shown even if its name is one that would be skipped.
    """
    # Also skip the proofs' bookkeeping, messages in flight, and what `_facts` and `draw_log_start` show of a replica.
    elsewhere = f"{_HISTORY} {network.VARIABLES} {'min_insync log_start' if prefix == 'replicas.' else ''}".split()
    if getattr(record, "checkpointed", None) == 0:  # idle until the first checkpoint
        elsewhere.append("checkpointed")
    hidden = [name for name in (*drawn.split(), *elsewhere) if prefix + name not in custom]
    hidden += [name for name, value in vars(record).items() if isinstance(value, MessagesSnapshot)]  # drawn as messages
    texts = {name: _format_value(value) for name, value in vars(record).items() if name not in hidden}
    return [Fact(name.replace("min_insync", "min ISR").replace("_", " "), text) for name, text in texts.items() if text]


def _format_value(value: object, form: str = "{}") -> str:
    """Format the parts of a value that are in use, leaving out None, False, empty sets and maps of zeros."""
    match value:
        case SimpleNamespace():
            return _format_value(vars(value), form)
        case dict():
            parts = []
            for key, element in value.items():
                if text := _format_value(element, "({})"):
                    parts.append(key if element is True else f"{key} {text}")
            return form.format(", ".join(parts)) if parts and any(element != 0 for element in value.values()) else ""
        case list():
            text = ", ".join(_format_value(element, "({})") or "-" for element in value)
            return text and (f"{{{text}}}" if isinstance(value, Members) else f"[{text}]")
        case bool() | None:
            return "true" if value else ""
        case _:
            return str(value)
