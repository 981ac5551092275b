"""The places of a machine's state that hold messages, and who may see or change each. This is trusted code.

A *place* is the cells that can hold one message, and its *ends* are the sender and the receiver. There are two sorts:

- The originals store their messages in ordinary variables. For example, `replicas[A].proposal` is A's ISR request to
  the controller, and `unread` is the metadata log. Such a place has *shipped* cells, and a copy may add fields to them.
- A copy's own `Messages` variable has one place for each kind and key. Its first cell is the *count* of equal messages
  in flight. Under `per_pair`, the places from one sender to one receiver form a list, their *channel*.

The machines store no partition epoch. In its place, an ISR request has the flag `stands` while its epochs are current,
and `quorum.late_copies` has the current requests from closed connections. To *outdate* all requests is to clear both.

A step's *parties* are the actors that take it (`actors.py`), and `machines` is always the copy beside its original.
Most functions here return a condition on the state before a step, which `locality.py` gives to SAT.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final, NamedTuple, TypeAlias

from tidegauge.checker._kafka.machine.actors import CONTROLLER
from tidegauge.checker._kafka.machine.cells import cells_of, effect, is_set, lowest, value_after
from tidegauge.checker._kafka.machine.original import Pair, declared_as
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import RECEIVER, SENDER, Kind, networks
from tidegauge.model.language._internal.step_invariants import substituted
from tidegauge.model.language.domains import Range
from tidegauge.model.language.protocol import Cell, Step

#: Beside the controller, these can be an end of an original's message.
_HOLDER: Final = "the broker that it is stored with"
_BROKERS: Final = "any broker"


class _Stored(NamedTuple):
    """How an original stores one kind of message."""

    depth: int  # the length of one message's path: 3 for `replicas[A].proposal`
    sender: str
    receiver: str
    is_remembered: bool = False  # whether a real sender would have it in its own state too


#: By the variable. Such a message is there if its first field is set.
_STORED: Final = {
    "requests": _Stored(depth=2, sender=CONTROLLER, receiver=_BROKERS, is_remembered=True),
    "unread": _Stored(depth=3, sender=CONTROLLER, receiver=_BROKERS),
    "replicas.proposal": _Stored(depth=3, sender=_HOLDER, receiver=CONTROLLER, is_remembered=True),
    "replicas.isr_response": _Stored(depth=3, sender=CONTROLLER, receiver=_HOLDER),
    "replicas.late_fetch": _Stored(depth=3, sender=_HOLDER, receiver=_BROKERS),
    "quorum.late_copies": _Stored(depth=3, sender=_BROKERS, receiver=CONTROLLER),
}
_STANDS: Final = "replicas.proposal.stands"
#: A third party changes these fields while the message is in flight, so to see one would be to learn of its step.
_HIDDEN: Final = (_STANDS, "replicas.late_fetch.restarted", "requests.isr")

#: Conditions that together allow a step's change of a place.
_Way: TypeAlias = tuple[ex.Expr, ...]


@dataclass(frozen=True, eq=False)
class Place:
    """The cells that can hold one message."""

    cells: Sequence[Cell]
    #: By an end and an actor, the condition that the actor is that end.
    ends: Mapping[tuple[str, str], ex.Expr]
    #: Those of the cells that the original has. A `Messages` variable has none.
    shipped: Sequence[Cell] = ()
    #: Whether its sender can still see it, as a leader knows the ISR that it has asked for.
    is_remembered: bool = False
    #: Under `per_pair`, the cells of each place of its channel, oldest first. `channels.py` has the rules for those.
    channel: Sequence[Sequence[Cell]] = ()
    #: In a `Messages` variable, the value of each field that is a number.
    numbers: Mapping[str, ex.Expr] = field(default_factory=dict)

    @property
    def is_there(self) -> ex.Expr:
        """The condition that it holds a message: that the first field is set, or that the count is not 0."""
        first_field = [each for each in self.shipped if each.path._variable == self.shipped[0].path._variable]
        return is_set(first_field or self.cells[:1])

    def is_end(self, end: str, parties: Collection[str]) -> ex.Expr:
        """Return the condition that one of the parties is this end of the message."""
        return ex.disjunction(self.ends[end, each] for each in parties)

    def seen_by(self, parties: Collection[str], read_by_twin: Collection[int]) -> Iterator[tuple[ex.Expr, Cell]]:
        """Yield each cell that the parties may see, after the condition under which they do.

        A receiver sees a message, but cannot see that none is on its way. So it sees an empty place only if the
        original's guard reads that too. `read_by_twin` has the numbers of the cells that this guard reads.
        """
        twin_looks = ex.truth(any(each.number in read_by_twin for each in self.shipped))
        can_look = ex.disjunction((is_set(self.shipped or self.cells[:1]), twin_looks))
        receives = ex.conjunction((self.is_end(RECEIVER, parties), can_look))
        remembers = self.is_end(SENDER, parties) if self.is_remembered else ex.FALSE
        for cell in self.cells:
            if cell.path._variable not in _HIDDEN:
                yield ex.disjunction((receives, remembers)), cell
            elif cell.path._variable == _STANDS:  # the controller compares the request's partition epoch with its own
                yield receives, cell


def places(machines: Pair, actors: Sequence[str]) -> Iterator[Place]:
    """Yield every place of the copy. `actors` are the names of the brokers, and the controller."""
    nets = networks(machines.copy.variables)
    # Group the cells by the path of their message, such as `("replicas", "A", "proposal")`.
    by_path: dict[tuple[str, ...], list[Cell]] = defaultdict(list)
    for cell in machines.copy.cells:
        names = cell.path.names
        if net := nets.get(names[0]):  # the path has the variable, the kind, and then the key fields
            by_path[names[: 2 + len(net._kinds[names[1]].keys)]].append(cell)
        elif stored := _STORED.get(names[0]) or _STORED.get(declared_as(cell)):
            by_path[names[: stored.depth]].append(cell)

    for path, cells in by_path.items():
        if net := nets.get(path[0]):
            yield _new_place(net._kinds[path[1]], path, by_path, actors)
        # Without a shipped cell, it is a new variable that only has the name of another original's message.
        elif shipped := [each for each in cells if each.number in machines.shared]:
            yield _shipped_place(cells, shipped, actors)


def _new_place(
    kind: Kind, path: tuple[str, ...], by_path: Mapping[tuple[str, ...], Sequence[Cell]], actors: Sequence[str]
) -> Place:
    """Return the place at this path of a `Messages` variable. `by_path` has the cells of every place."""
    cells = by_path[path]
    keys = dict(zip(kind.keys, path[2:], strict=True)) | dict(kind.ends)
    ends = {(end, actor): _is_named(keys, cells, end, actor) for end in (SENDER, RECEIVER) for actor in actors}
    # Under `per_pair`, the last key is the message's position in its channel.
    channel = [by_path[*path[:-1], str(position)] for position in range(kind.per_pair)]
    return Place(cells, ends, channel=channel, numbers=_numbers(kind, keys, cells))


def _shipped_place(cells: Sequence[Cell], shipped: Sequence[Cell], actors: Sequence[str]) -> Place:
    """Return the place of one of the original's messages, with the ends that `_STORED` gives it."""
    variable, holder, *_ = cells[0].path.names
    stored = _STORED.get(variable) or _STORED[declared_as(cells[0])]
    who = {CONTROLLER: [CONTROLLER], _HOLDER: [holder], _BROKERS: {*actors} - {CONTROLLER}}
    roles = (SENDER, stored.sender), (RECEIVER, stored.receiver)
    ends = {(end, actor): ex.truth(actor in who[role]) for end, role in roles for actor in actors}
    return Place(cells, ends, shipped, stored.is_remembered)


def new_kinds(machines: Pair) -> dict[str, list[Place]]:
    """Return the places of each kind of message that a typed copy adds, by the name that declares the kind."""
    kinds = defaultdict(list)
    if machines.base.is_typed:
        brokers = [cell.path.names[1] for cell in cells_of(machines.copy, "replicas.up")]
        for place in places(machines, [*brokers, CONTROLLER]):
            if not place.shipped:
                kinds[declared_as(place.cells[0])].append(place)
    return kinds


def _numbers(kind: Kind, keys: Mapping[str, str], cells: Sequence[Cell]) -> dict[str, ex.Expr]:
    """Return the value of each field that is a number. It is a cell of the payload, or a key, and so a constant."""
    depth = len(cells[0].path.names) - 1  # the length of the message's own path
    payload = (cell for cell in cells[1:] if isinstance(cell.domain.without_none, Range))
    numbers = {".".join(cell.path.names[depth:]): cell.read() for cell in payload}
    for name, domain in kind.address.items():
        if isinstance(domain.without_none, Range):
            numbers[name] = next(ex.constant(each) for each in domain.codes() if domain.show(each) == keys[name])
    return numbers


def _is_named(keys: Mapping[str, str], cells: Sequence[Cell], end: str, actor: str) -> ex.Expr:
    """Return the condition that a message of a `Messages` variable has the actor as this end.

    The end is a field of the payload, or else it is fixed for the place, in `keys`. If it is neither, any actor is it.
    """
    depth = len(cells[0].path.names) - 1  # the length of the message's own path
    for cell in cells:
        if cell.path.names[depth:] == (end,):
            codes = (each for each in cell.domain.codes() if cell.domain.show(each) == actor)
            return ex.disjunction(ex.equal(cell.read(), ex.constant(each, cell.domain.sort)) for each in codes)
    return ex.truth(keys.get(end, actor) == actor)


def may_change(place: Place, step: Step, parties: Collection[str], twin: Step | None, peers: Sequence[Step]) -> ex.Expr:
    """Return the condition that the step only sends a message of its parties to this place, or consumes one for them.

    To a message of the original, it may also do what its `twin` does. A new step has `peers` instead, which are the
    original's steps of its parties.
    """
    change = _Change(place, step, parties)
    ways = [*change.for_any_message()]
    if place.shipped:
        ways += change.by_replacing(twin)
        ways += change.like_the_original(twin, peers)
    else:
        ways += change.by_counting()
    return ex.disjunction(map(ex.conjunction, ways))


class _Change:
    """What one step does to one place. Its methods yield the ways in which that is allowed."""

    def __init__(self, place: Place, step: Step, parties: Collection[str]) -> None:
        self._place = place
        self._step = step
        self._parties = parties
        self._after = partial(substituted, values=effect(step))
        self._if_empty = {each.number: lowest(each) for each in place.cells}
        # The conditions that after the step a party is the sender, and that no message is there.
        self._sends = self._after(place.is_end(SENDER, parties))
        self._is_gone = ex.negate(self._after(place.is_there))

    def _agrees(self, cells: Iterable[Cell], other: Step | None = None) -> ex.Expr:
        """Return the condition that the step does to the cells what the other does. None leaves them alone."""
        return ex.conjunction(ex.equal(self._after(each.read()), value_after(other, each)) for each in cells)

    def for_any_message(self) -> Iterator[_Way]:
        """A step may leave the place alone, or send to an empty one."""
        yield (self._agrees(self._place.cells),)
        yield self._sends, ex.negate(self._place.is_there)

    def by_counting(self) -> Iterator[_Way]:
        """In a `Messages` variable, a receiver may lower the count by one, and a sender of the same may raise it."""
        count = self._place.cells[0].read()
        is_same = self._agrees(self._place.cells[1:])
        receives = self._place.is_end(RECEIVER, self._parties)
        # The guard must need the message. Otherwise the step could clear the network, which no receiver can do.
        needs = ex.negate(substituted(self._step.enabled, self._if_empty))
        takes_one = ex.equal(self._after(count), ex.add(count, ex.constant(-1)))
        yield receives, needs, takes_one, ex.disjunction((is_same, self._is_gone))
        yield self._sends, is_same, ex.less(count, self._after(count))

    def by_replacing(self, twin: Step | None) -> Iterator[_Way]:
        """A sender may replace a message that the original replaces: one that the twin assigns, or the controller's.

        For example, `delay_fetch` overwrites the follower's last late fetch.
        """
        place = self._place
        twin_assigns = place.shipped[0].number in effect(twin)
        controller_sends = CONTROLLER in self._parties and place.ends[SENDER, CONTROLLER] is ex.TRUE
        if not twin_assigns and not controller_sends:
            return
        # It must send even if the place is empty, or else it could alter a message in flight. That does not apply to
        # the metadata log, which is a queue: there, a record's place depends on which are empty.
        sends_whole = ex.negate(self._is_gone)
        if "unread" not in place.cells[0].path.names:
            sends_whole = substituted(sends_whole, self._if_empty)
        yield self._sends, sends_whole
        # It may empty the place where the twin leaves it empty.
        is_like_twin = ex.equal(self._after(place.is_there), substituted(place.is_there, effect(twin)))
        yield self._sends, self._is_gone, is_like_twin

    def like_the_original(self, twin: Step | None, peers: Sequence[Step]) -> Iterator[_Way]:
        """A step may do to the shipped cells what its twin does. A new step may do what an enabled peer does."""
        place = self._place
        # When may it also change a field that the copy has added to the message?
        if place.is_remembered:
            # Only as its sender ends it, as a leader resets its `proposal` on the response. If the controller could
            # mark that request, the leader would see the mark without any message.
            may_change_added = ex.conjunction((self._sends, self._is_gone))
        else:
            # A receiver always may, as a leader moves the records of `unread` up when it reads one. A sender may only
            # as the message ends: a follower cannot alter its late fetch on the way.
            may_change_added = ex.disjunction((ex.negate(self._sends), self._is_gone))
        keeps_added = self._agrees(each for each in place.cells if each not in place.shipped)
        for original in [twin] if twin else peers:
            if any(each.number in effect(original) for each in place.shipped):
                is_enabled = ex.TRUE if twin else original.enabled
                does_the_same = self._agrees(place.shipped, original)
                yield is_enabled, does_the_same, ex.disjunction((keeps_added, may_change_added))


def apart_from_outdating(step: Step, cells: Sequence[Cell]) -> tuple[ex.Expr, Step]:
    """Return the condition that the step outdates every ISR request, and the step without its updates that do so."""
    flags = [each for each in cells if each.path._variable in (_STANDS, "quorum.late_copies")]
    outdates_all = ex.negate(substituted(is_set(flags), effect(step)))
    rest = tuple(each for each in step.updates if all(each.cell != cell.number for cell in flags))
    return outdates_all, replace(step, updates=rest)
