"""The places of a machine's state that hold messages, and who may see or change each. This is trusted code."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Final, NamedTuple

from tidegauge.checker._kafka.machine.actors import CONTROLLER
from tidegauge.checker._kafka.machine.original import Pair, declared_as
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import RECEIVER, SENDER, networks
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.protocol import Cell, Step

_HOLDER, _BROKERS = "the broker that it is stored with", "any broker"


class _Stored(NamedTuple):
    """`depth` is the length of one message's path. `is_remembered` if its sender's own state has it too."""

    depth: int
    sender: str
    receiver: str
    is_remembered: bool = False


#: The originals store their messages in ordinary variables. One is there if its first field is set.
_STORED: Final = {
    "requests": _Stored(2, CONTROLLER, _BROKERS, is_remembered=True),
    "unread": _Stored(3, CONTROLLER, _BROKERS),
    "replicas.proposal": _Stored(3, _HOLDER, CONTROLLER, is_remembered=True),
    "replicas.isr_response": _Stored(3, CONTROLLER, _HOLDER),
    "replicas.late_fetch": _Stored(3, _HOLDER, _BROKERS),
    "quorum.late_copies": _Stored(3, _BROKERS, CONTROLLER),
}
_STANDS: Final = "replicas.proposal.stands"
#: These change while the message is in flight, by the step of a third party.
_HIDDEN: Final = (_STANDS, "replicas.late_fetch.restarted", "requests.isr")


def lowest(cell: Cell) -> ex.Expr:
    return ex.constant(cell.domain.low, cell.domain.sort)


def is_set(cells: Collection[Cell]) -> ex.Expr:
    return ex.disjunction(ex.negate(ex.equal(each.read(), lowest(each))) for each in cells)


def effect(step: Step | None) -> dict[int, ex.Expr]:
    return {each.cell: each.value for each in step.updates} if step else {}


@dataclass(frozen=True, eq=False)
class Place:
    """Room for one message. `ends` says where an actor is its sender or its receiver. `shipped` are the cells that the
    original has, and none for a `Messages` variable, whose first cell counts the copies. Under `per_pair`, `slots` has
    the cells of each place of its pair."""

    cells: Sequence[Cell]
    ends: Mapping[tuple[str, str], ex.Expr]
    shipped: Sequence[Cell] = ()
    is_remembered: bool = False
    slots: Sequence[Sequence[Cell]] = ()

    @property
    def is_there(self) -> ex.Expr:
        first = [each for each in self.shipped if each.path._variable == self.shipped[0].path._variable]
        return is_set(first or self.cells[:1])

    def is_end(self, end: str, parties: Collection[str]) -> ex.Expr:
        return ex.disjunction(self.ends[end, each] for each in parties)

    def seen_by(self, parties: Collection[str], awaited: Collection[int]) -> Iterator[tuple[ex.Expr, Cell]]:
        """Each cell, with where it is seen. An empty place is seen only if the original's guard reads it: `awaited`."""
        is_awaited = ex.truth(any(each.number in awaited for each in self.shipped))
        has_come = ex.disjunction((is_set(self.shipped or self.cells[:1]), is_awaited))
        receives = ex.conjunction((self.is_end(RECEIVER, parties), has_come))
        remembers = self.is_end(SENDER, parties) if self.is_remembered else ex.FALSE
        for cell in self.cells:
            if (name := cell.path._variable) not in _HIDDEN:
                yield ex.disjunction((receives, remembers)), cell
            elif name == _STANDS:  # the controller compares the request's partition epoch with its own
                yield receives, cell


def places(pair: Pair, actors: Sequence[str]) -> Iterator[Place]:
    shared, nets, slots = {*pair.shared}, networks(pair.copy.variables), defaultdict[tuple[str, ...], list[Cell]](list)
    for cell in pair.copy.cells:
        variable, *rest = names = cell.path.names
        if variable in nets:
            slots[names[: 2 + len(nets[variable]._kinds[rest[0]].keys)]].append(cell)
        elif stored := _STORED.get(variable) or _STORED.get(declared_as(cell)):
            slots[names[: stored.depth]].append(cell)
    for (variable, first, *rest), cells in slots.items():
        if variable in nets:
            kind = nets[variable]._kinds[first]
            named = dict(zip(kind.keys, rest, strict=True)) | dict(kind.ends)
            ends = {(e, at): _names(named, cells, e, at) for e in (SENDER, RECEIVER) for at in actors}
            yield Place(cells, ends, slots=[slots[variable, first, *rest[:-1], str(at)] for at in range(kind.per_pair)])
        elif shipped := [each for each in cells if each.number in shared]:
            stored = _STORED.get(variable) or _STORED[declared_as(cells[0])]
            who = {CONTROLLER: [CONTROLLER], _HOLDER: [first], _BROKERS: {*actors} - {CONTROLLER}}
            roles = (SENDER, stored.sender), (RECEIVER, stored.receiver)
            ends = {(end, at): ex.truth(at in who[role]) for end, role in roles for at in actors}
            yield Place(cells, ends, shipped, stored.is_remembered)


def _names(keys: Mapping[str, str], cells: Sequence[Cell], end: str, actor: str) -> ex.Expr:
    """Where a message of a `Messages` variable has the actor as this end. Without such a field, anybody is."""
    for cell in (each for each in cells if each.path.names[len(cells[0].path.names) - 1 :] == (end,)):
        codes = (each for each in cell.domain.codes() if cell.domain.show(each) == actor)
        return ex.disjunction(ex.equal(cell.read(), ex.constant(each, cell.domain.sort)) for each in codes)
    return ex.truth(keys.get(end, actor) == actor)


def may_change(place: Place, step: Step, parties: Collection[str], twin: Step | None, peers: Sequence[Step]) -> ex.Expr:
    """Where the step only sends a message of its parties, or consumes one for them. To a message of the original, it
    may also do what its `twin` does. A new step has `peers` instead: the original's steps of its parties."""
    after, if_free = partial(substituted, values=effect(step)), {each.number: lowest(each) for each in place.cells}

    def agree(cells: Iterable[Cell], other: Step | None = None) -> ex.Expr:
        return ex.conjunction(ex.equal(after(e.read()), effect(other).get(e.number, e.read())) for e in cells)

    sends, ends = after(place.is_end(SENDER, parties)), ex.negate(after(place.is_there))
    ways = [(agree(place.cells),), (sends, ex.negate(place.is_there))]
    if not place.shipped:
        copies, is_same = place.cells[0].read(), agree(place.cells[1:])
        needs = ex.negate(substituted(step.enabled, if_free))  # else it sweeps the network, which no receiver can do
        takes_one = ex.equal(after(copies), ex.add(copies, ex.constant(-1)))
        ways.append((place.is_end(RECEIVER, parties), needs, takes_one, ex.disjunction((is_same, ends))))
        return ex.disjunction(map(ex.conjunction, (*ways, (sends, is_same, ex.less(copies, after(copies))))))
    # Where the original replaces a message, so may the step, but only with one that it would also send to a free place.
    if place.shipped[0].number in effect(twin) or place.is_end(SENDER, {CONTROLLER} & {*parties}) is ex.TRUE:
        is_like_twin = ex.equal(*(substituted(place.is_there, effect(each)) for each in (step, twin)))
        is_whole = substituted(ex.negate(ends), {} if "unread" in place.cells[0].path.names else if_free)
        ways += (sends, is_whole), (sends, ends, is_like_twin)
    # New fields end with their message, or move up in the receiver's queue, unless the sender would see that.
    may_add = ex.conjunction((sends, ends)) if place.is_remembered else ex.disjunction((ex.negate(sends), ends))
    added = ex.disjunction((agree(each for each in place.cells if each not in place.shipped), may_add))
    writers = (e for e in ([twin] if twin else peers) if any(each.number in effect(e) for each in place.shipped))
    ways += ((ex.TRUE if twin else each.enabled, agree(place.shipped, each), added) for each in writers)
    return ex.disjunction(map(ex.conjunction, ways))


def apart_from_outdating(step: Step, cells: Sequence[Cell]) -> tuple[ex.Expr, Step]:
    """Where it outdates every ISR request, as a new partition epoch does, and the rest of the step."""
    marks = [each for each in cells if each.path._variable in (_STANDS, "quorum.late_copies")]
    rest = tuple(each for each in step.updates if all(each.cell != cell.number for cell in marks))
    return ex.negate(substituted(is_set(marks), effect(step))), replace(step, updates=rest)
