"""Says who may see or change each message in flight, in a user's edited copy of a shipped model (the original).

Messages are just variables of the model, so an edit could cheat. Say that A has sent B a message. A step of B may read
and consume it. A step of A that erases it might make the design pass, but no real sender can do that.

`locality.py` looks for such steps. It calls `list_slots` for the places that can hold one message. For a step
and its `participants` (the brokers, or the controller, that take it), `cells_visible_to` says what it may read, and
`may_change_slot` whether its writes are allowed. The answers are formulas over the cells, the integers of the state
before the step, for a SAT solver to check.

A slot has one of two forms:

    shipped    An ordinary variable of the original, listed in its description. The copy may add fields to it.
    declared   An entry of a `Messages` variable that the user has added, selected by the message's kind and key
               fields. Its first cell counts the equal messages in flight, and the rest are the payload. With
               the option `per_pair`, the slots from one sender to one receiver form a queue, their channel.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Final, TypeAlias

from tidegauge.checker.kafka.machine.comparison.actors import TIME
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    is_any_set,
    reset_value,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.originals.description import (
    BROKERS,
    CONTROLLER,
    HOLDER,
    ActionKind,
    MessageLayout,
)
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Range, Scalar
from tidegauge.model.language.messages.messages import RECEIVER, SENDER, Kind, networks
from tidegauge.model.language.protocol import Cell, Step
from tidegauge.model.language.staging.step_invariants import substitute_cells

# The model stores no partition epoch. In its place, this flag says that an ISR request's epochs are still current.
_STANDS: Final = "replicas.proposal.stands"
ANNOUNCED_ISR: Final = "requests.isr"
#: The model changes these fields in flight, so to see one would be to learn of someone else's step: that the controller
#: has changed the partition, that a follower has restarted, or that a new leader has read and cleared `requests.isr`.
_HIDDEN_FIELDS: Final = (_STANDS, "replicas.late_fetch.restarted", ANNOUNCED_ISR)

#: Conditions that together allow a step's change of a slot.
_AllowedCase: TypeAlias = tuple[ex.Expr, ...]


@dataclass(frozen=True, eq=False)
class MessageSlot:
    """The cells that can hold one message."""

    cells: Sequence[Cell]
    #: For example, `ends[SENDER, "A"]` is the condition that A has sent the message.
    ends: Mapping[tuple[str, str], ex.Expr]
    #: Those of the cells that the original has. A `Messages` variable has none.
    shipped_cells: Sequence[Cell] = ()
    #: Whether its sender can still see it, as a leader knows the ISR that it has asked for.
    is_remembered: bool = False
    #: With `per_pair`, the cells of each slot of its channel, oldest first. `channels.py` has the rules for those.
    channel: Sequence[Sequence[Cell]] = ()
    #: In a `Messages` variable, the value of each field that is a number.
    numeric_fields: Mapping[str, ex.Expr] = field(default_factory=dict)
    #: Likewise, the value of each field that names a broker.
    broker_fields: Mapping[str, ex.Expr] = field(default_factory=dict)
    #: The fields that only the model has in this form, since it changes them in flight.
    hidden_fields: Collection[str] = ()

    @property
    def is_occupied(self) -> ex.Expr:
        """The condition that it holds a message: that the first field is set, or that the count is not 0."""
        # A field that is a set has several cells. They share `_variable`, the path without its keys.
        first_field = [
            cell for cell in self.shipped_cells if cell.path._variable == self.shipped_cells[0].path._variable
        ]
        return is_any_set(first_field or self.cells[:1])

    def is_end(self, end: str, participants: Collection[str]) -> ex.Expr:
        """Return the condition that a participant is this end of the message: `SENDER` or `RECEIVER`."""
        return ex.disjunction(self.ends[end, actor] for actor in participants)

    def cells_visible_to(
        self, participants: Collection[str], read_by_original: Collection[int]
    ) -> Iterator[tuple[ex.Expr, Cell]]:
        """Yield (condition, cell) for each cell that the participants may see under that condition.

        A receiver sees a message, but cannot see that none is on its way. So it sees an empty slot only if the
        original's guard reads that too. `read_by_original` has the numbers of the cells that this guard reads.
        """
        original_looks = ex.truth(any(cell.number in read_by_original for cell in self.shipped_cells))
        # This is wider than `is_occupied`: an announcement that there is no leader has its first field unset.
        can_look = ex.disjunction((is_any_set(self.shipped_cells or self.cells[:1]), original_looks))
        receives = ex.conjunction((self.is_end(RECEIVER, participants), can_look))
        remembers = self.is_end(SENDER, participants) if self.is_remembered else ex.FALSE
        # The sender erases an outdated ISR request, so the controller may use only one that stands.
        stands = ex.conjunction(cell.read() for cell in self.cells if cell.path._variable == _STANDS)
        for cell in self.cells:
            if cell.path._variable not in self.hidden_fields:
                yield ex.disjunction((ex.conjunction((receives, stands)), remembers)), cell
            elif cell.path._variable == _STANDS:  # the controller compares the request's partition epoch with its own
                yield receives, cell


def erases_announcements(machines: MachinePair) -> bool:
    """Whether a broker may clear the ISR that was announced to it, as the original's `become_leader` does."""
    announced = {cell.number for cell in cells_of(machines.copy, ANNOUNCED_ISR)}
    steps = [step for step in machines.copy.steps if CONTROLLER not in machines.participants(step)]
    # A copy may be staged without its unedited actions.
    lacks_reader = all(step.action not in machines.base.list_actions(ActionKind.TAKEOVER) for step in steps)
    return lacks_reader or any(announced & assignments_of(step).keys() for step in steps)


def _find_message_slots(machines: MachinePair) -> Iterator[MessageSlot]:
    message_variables = networks(machines.copy.variables)
    hidden_fields = {name for name in _HIDDEN_FIELDS if name != ANNOUNCED_ISR or erases_announcements(machines)}
    # Group the cells by the path of their message, such as `("replicas", "A", "proposal")`.
    cells_by_path: dict[tuple[str, ...], list[Cell]] = defaultdict(list)
    for cell in machines.copy.cells:
        names = cell.path.names
        if network := message_variables.get(names[0]):  # the path has the variable, the kind, and then the key fields
            cells_by_path[names[: 2 + len(network._kinds[names[1]].keys)]].append(cell)
        elif layout := find_layout(machines, cell):
            cells_by_path[names[: layout.depth]].append(cell)

    for path, cells in cells_by_path.items():
        if network := message_variables.get(path[0]):
            yield _make_declared_slot(machines, network._kinds[path[1]], path, cells_by_path)
        elif layout := find_layout(machines, cells[0]):
            shipped_cells = [cell for cell in cells if cell.number in machines.shared_cells]
            slot = _make_shipped_slot(machines, layout, cells, shipped_cells)
            yield replace(slot, hidden_fields=hidden_fields & {cell.path._variable for cell in cells})


def find_layout(machines: MachinePair, cell: Cell) -> MessageLayout | None:
    layouts = machines.base.messages
    return layouts.get(cell.path.names[0]) or layouts.get(declared_name(cell))


def _make_declared_slot(
    machines: MachinePair, kind: Kind, path: tuple[str, ...], cells_by_path: Mapping[tuple[str, ...], Sequence[Cell]]
) -> MessageSlot:
    """Return the slot at this path of a `Messages` variable. `cells_by_path` has the cells of every slot."""
    cells = cells_by_path[path]
    # `kind.ends` has a sender or receiver that is the same for all messages of the kind, such as the controller.
    keys = dict(zip(kind.keys, path[2:], strict=True)) | dict(kind.ends)
    ends = {
        (end, party): _is_party_at_end(machines, kind, keys, cells, end, party)
        for end in (SENDER, RECEIVER)
        for party in (*machines.parties, TIME)
    }
    # Under `per_pair`, the last key is the message's position in its channel.
    channel = [cells_by_path[*path[:-1], str(position)] for position in range(kind.per_pair)]
    numbers = _read_fields(kind, keys, cells, lambda domain: isinstance(domain, Range))
    brokers = _read_fields(kind, keys, cells, lambda domain: domain.sort == "Replica")
    return MessageSlot(cells, ends, channel=channel, numeric_fields=numbers, broker_fields=brokers)


def _make_shipped_slot(
    machines: MachinePair, layout: MessageLayout, cells: Sequence[Cell], shipped_cells: Sequence[Cell]
) -> MessageSlot:
    """Return the slot of one of the original's messages, with the sender and receiver that its layout gives it."""
    holder = cells[0].path.names[1]
    actors_by_role = {CONTROLLER: [CONTROLLER], HOLDER: [holder], BROKERS: machines.brokers}
    roles = (SENDER, layout.sender), (RECEIVER, layout.receiver)
    actors = *machines.parties, TIME
    ends = {(end, actor): ex.truth(actor in actors_by_role[role]) for end, role in roles for actor in actors}
    return MessageSlot(cells, ends, shipped_cells, layout.is_remembered)


def list_slots(machines: MachinePair) -> list[MessageSlot]:
    """Return every message slot of the copy."""
    return [*_find_message_slots(machines)]


def new_slots_by_kind(machines: MachinePair) -> dict[str, list[MessageSlot]]:
    """Return the slots of each kind of message that the copy adds, by the name that declares the kind."""
    kinds = defaultdict(list)
    for slot in list_slots(machines):
        if not slot.shipped_cells:
            kinds[declared_name(slot.cells[0])].append(slot)
    return kinds


def _read_fields(
    kind: Kind, keys: Mapping[str, str], cells: Sequence[Cell], is_wanted: Callable[[Scalar], bool]
) -> dict[str, ex.Expr]:
    """Return the value of each field of a wanted type. It is a cell of the payload, or a key, and so a constant."""
    depth = len(cells[0].path.names) - 1  # the length of the message's own path
    # Skip the first cell, which is the count. Below, `address` is the key fields without the position in a channel.
    payload = (cell for cell in cells[1:] if is_wanted(cell.domain.without_none))
    values = {".".join(cell.path.names[depth:]): cell.read() for cell in payload}
    for name, domain in kind.address.items():
        if is_wanted(domain.without_none):
            # The path has the key as text, so find the value that is written that way.
            values[name] = next(
                ex.constant(code, domain.sort) for code in domain.codes() if domain.show(code) == keys[name]
            )
    return values


def _is_party_at_end(
    machines: MachinePair, kind: Kind, keys: Mapping[str, str], cells: Sequence[Cell], end: str, party: str
) -> ex.Expr:
    """Return the condition that a message of a `Messages` variable has the party as this end.

    The end is a field of the payload, or else it is fixed for the slot, in `keys`. If it is neither, any actor matches.
    """

    def is_named(domain: Scalar, text: str) -> bool:
        # A name of a broker means that broker, although a declared actor may have the same key.
        parties = machines.list_parties_named(domain, text)
        return party in (parties[:1] if text in parties else parties)

    depth = len(cells[0].path.names) - 1  # the length of the message's own path
    for cell in cells:
        if cell.path.names[depth:] == (end,):
            codes = (code for code in cell.domain.codes() if is_named(cell.domain, cell.domain.show(code)))
            return ex.disjunction(ex.equal(cell.read(), ex.constant(code, cell.domain.sort)) for code in codes)
    return ex.truth(is_named(kind.keys[end], keys[end]) if end in kind.keys else keys.get(end, party) == party)


def may_change_slot(
    slot: MessageSlot, step: Step, participants: Collection[str], original_step: Step | None, peer_steps: Sequence[Step]
) -> ex.Expr:
    """Return the condition that the step only sends a participant's message to this slot, or consumes one for it.

    To a message of the original, it may also do what `original_step` does, which has the same action and arguments. A
    new step has `peer_steps` instead, which are the original's steps of the same participants.
    """
    change = _SlotChange(slot, step, participants)
    allowed_cases = [*change.general_cases()]
    if slot.shipped_cells:
        allowed_cases += change.replacing_cases(original_step)
        allowed_cases += change.original_cases(original_step, peer_steps)
    else:
        allowed_cases += change.counting_cases()
    return ex.disjunction(map(ex.conjunction, allowed_cases))


class _SlotChange:
    """What one step does to one slot. Its methods yield the cases in which that is allowed."""

    def __init__(self, slot: MessageSlot, step: Step, participants: Collection[str]) -> None:
        self._slot = slot
        self._step = step
        self._participants = participants
        # This turns an expression into its value after the step, in terms of the state before the step.
        self._after = partial(substitute_cells, values=assignments_of(step))
        self._empty_values = {cell.number: reset_value(cell) for cell in slot.cells}
        # The conditions that after the step a participant is the sender, and that no message is there.
        self._sends = self._after(slot.is_end(SENDER, participants))
        self._is_gone = ex.negate(self._after(slot.is_occupied))

    def _has_same_effect(self, cells: Iterable[Cell], other: Step | None = None) -> ex.Expr:
        """Return the condition that the step does to the cells what the other does. None leaves them alone."""
        return ex.conjunction(ex.equal(self._after(cell.read()), value_after(other, cell)) for cell in cells)

    def general_cases(self) -> Iterator[_AllowedCase]:
        """A step may leave the slot alone, or send to an empty slot."""
        yield (self._has_same_effect(self._slot.cells),)
        yield self._sends, ex.negate(self._slot.is_occupied)

    def counting_cases(self) -> Iterator[_AllowedCase]:
        """In a `Messages` variable, a receiver may lower the count by one, and a sender of the same may raise it."""
        count = self._slot.cells[0].read()
        keeps_payload = self._has_same_effect(self._slot.cells[1:])
        receives = self._slot.is_end(RECEIVER, self._participants)
        # The guard must need the message. Otherwise the step could clear the network, which no receiver can do.
        needs_message = ex.negate(substitute_cells(self._step.enabled, self._empty_values))
        takes_one = ex.equal(self._after(count), ex.add(count, ex.constant(-1)))
        yield receives, needs_message, takes_one, ex.disjunction((keeps_payload, self._is_gone))
        yield self._sends, keeps_payload, ex.less(count, self._after(count))

    def replacing_cases(self, original_step: Step | None) -> Iterator[_AllowedCase]:
        """A sender may replace a message that the original's step assigns, and the controller any of its own.

        For example, `delay_fetch` overwrites the follower's last late fetch, and a change by the controller may
        overwrite its last metadata record. But a new action of a follower may not overwrite that late fetch.
        """
        slot = self._slot
        original_assigns = slot.shipped_cells[0].number in assignments_of(original_step)
        controller_sends = CONTROLLER in self._participants and slot.ends[SENDER, CONTROLLER] is ex.TRUE
        if not original_assigns and not controller_sends:
            return
        # It must send even if the slot is empty, or else it could alter a message in flight. That does not apply to the
        # metadata log, which is a queue: there, a record's slot depends on which slots are empty.
        sends_afresh = ex.negate(self._is_gone)
        if "unread" not in slot.cells[0].path.names:
            sends_afresh = substitute_cells(sends_afresh, self._empty_values)
        yield self._sends, sends_afresh
        # It may empty the slot where the original's step leaves it empty.
        is_like_original = ex.equal(
            self._after(slot.is_occupied), substitute_cells(slot.is_occupied, assignments_of(original_step))
        )
        yield self._sends, self._is_gone, is_like_original

    def original_cases(self, original_step: Step | None, peer_steps: Sequence[Step]) -> Iterator[_AllowedCase]:
        """A step may do to the shipped cells what the original's step does, or for a new step, an enabled peer step.

        So a leader's new action may reset its `proposal` where the original's would, but not on a mere timeout.
        """
        slot = self._slot
        # The original sets no precedent for a field that the user has added to the message, so that has its own rule.
        if slot.is_remembered:
            # The sender may clear the field as it removes the message. The controller may not write to a `proposal`,
            # since the leader would see that without any response.
            may_change_added = ex.conjunction((self._sends, self._is_gone))
        else:
            # A receiver may change the field, as when a leader reads a record of `unread` and moves the others up. The
            # sender may do so only as it removes the message: a follower cannot alter its late fetch on the way.
            may_change_added = ex.disjunction((ex.negate(self._sends), self._is_gone))
        keeps_added = self._has_same_effect(cell for cell in slot.cells if cell not in slot.shipped_cells)
        # Only a step that writes to this slot can serve as a precedent.
        for reference_step in [original_step] if original_step else peer_steps:
            if any(cell.number in assignments_of(reference_step) for cell in slot.shipped_cells):
                is_enabled = ex.TRUE if original_step else reference_step.enabled
                does_the_same = self._has_same_effect(slot.shipped_cells, reference_step)
                yield is_enabled, does_the_same, ex.disjunction((keeps_added, may_change_added))


def sends_isr_request(machines: MachinePair, step: Step) -> ex.Expr:
    """Return the condition that the step makes an ISR request stand, even if none stood before."""
    flags = cells_of(machines.copy, _STANDS)
    stands_afterwards = substitute_cells(is_any_set(flags), assignments_of(step))
    return substitute_cells(stands_afterwards, {flag.number: ex.FALSE for flag in flags})


def split_off_outdating(step: Step, cells: Sequence[Cell]) -> tuple[ex.Expr, Step]:
    """Return the condition that the step outdates every ISR request, and the step without its updates that do so.

    When the controller begins a partition epoch, it clears flags in requests that it neither sends nor receives. The
    caller allows that if all are cleared, and applies the ordinary rules to the rest of the step.
    """
    flags = [cell for cell in cells if cell.path._variable in (_STANDS, "quorum.late_copies")]
    outdates_all = ex.negate(substitute_cells(is_any_set(flags), assignments_of(step)))
    other_updates = tuple(update for update in step.updates if all(update.cell != cell.number for cell in flags))
    return outdates_all, replace(step, updates=other_updates)


def split_off_forgetting(step: Step, cells: Sequence[Cell], broker: str) -> tuple[ex.Expr, Step]:
    """Return the condition that the broker forgets its ISR request and the response, and the rest of the step.

    Any broker can do that, unless it goes by whether the request stands, which it cannot see. Whether the request may
    then vanish from the network is for `isr_requests_stay_in_flight` to say.
    """
    paths = [("replicas", broker, name) for name in ("proposal", "isr_response")]
    request = {cell.number: cell for cell in cells if cell.path.names[:3] in paths}
    remembers = substitute_cells(is_any_set(request.values()), assignments_of(step))
    flags = [number for number, cell in request.items() if cell.path._variable == _STANDS]
    cases = (substitute_cells(remembers, dict.fromkeys(flags, stands)) for stands in (ex.FALSE, ex.TRUE))
    other_updates = tuple(update for update in step.updates if update.cell not in request)
    return ex.negate(ex.disjunction(cases)), replace(step, updates=other_updates)
