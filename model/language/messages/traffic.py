"""Works out which messages a step of a trace receives, reads, sends and removes.

`show` and `flights` use the result for a step's sentence and its arrows in a sequence diagram. A step does not record
its sends, so they are found by comparing the states before and after it. Outside a call, a send that leaves its kind's
messages exactly as they were is therefore not seen.

A state is a tuple of integer cells. Each `Kind` of message has a table there, with a slot for each value of its key
fields. If `vote` has the key `sender` and a further field `term`, then each sender has a slot of two cells: the number
of copies, and the term. A `per_pair` kind instead has a queue of slots for each sender and receiver, in which messages
move up when an older one is removed.

To find what a step reads, the other messages are removed one at a time, and the step is run again. If a leader needs
two of three votes, one vote can go without changing the outcome, and the other two count as read.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field

from tidegauge.model.errors import ModelFault
from tidegauge.model.language.calls.roles import MessageRole
from tidegauge.model.language.domains import Record, Scalar
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.messages.messages import RECEIVER, SENDER, Kind, networks
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.values.arguments import name_declared_actor, name_first_node, node_names
from tidegauge.model.language.values.trees import shown_message


@dataclass(frozen=True)
class Letter:
    """One message in a state, without its number of copies.

    A vote of node 1 in term 2 has the `codes` (1, 2), one for each field, and lies in the slot with the `key` (1,).
    The slot's `key` and `cells` are not compared, so that a message stays the same when it moves up in a queue.
    """

    variable: str
    kind: Kind
    cells: range = field(compare=False)
    codes: tuple[int, ...]
    key: tuple[int, ...] = field(default=(), compare=False)
    older_copies: int = field(default=0, compare=False)  # the equal messages before it in its queue

    @property
    def is_pause(self) -> bool:
        return self.kind.call is not None and self.kind.call.role is MessageRole.PAUSE

    @property
    def region(self) -> range:
        """The cells of its slot or, for a `per_pair` kind, of all slots between its sender and receiver."""
        if not self.kind.per_pair:
            return self.cells
        position_in_queue = self.key[-1]
        start = self.cells.start - position_in_queue * len(self.cells)
        return range(start, start + self.kind.per_pair * len(self.cells))


@dataclass(frozen=True)
class Traffic:
    """What one step does with messages.

    `received` are the step's arguments, and `read` the other messages that it needs to be enabled or to have its
    effect. `sent` and `removed` have an entry for each copy. `fault` is "lose" or "duplicate" for a step of the
    network.
    """

    received: list[Letter]
    read: list[Letter]
    sent: list[Letter]
    removed: list[Letter]
    fault: str

    @property
    def dropped(self) -> list[Letter]:
        """The messages that leave the network although the step has not used them."""
        return [*(Counter(self.removed) - Counter([*self.received, *self.read])).elements()]

    @property
    def replaced(self) -> list[Letter]:
        """The dropped messages to whose queue the step sends. A send to a full queue pushes the oldest message out."""
        queues = [message.region for message in self.sent if message.kind.per_pair]
        return [message for message in self.dropped if message.region in queues]

    def without_calls(self) -> Traffic:
        groups = self.received, self.read, self.sent, self.removed
        received, read, sent, removed = ([message for message in group if not message.kind.call] for group in groups)
        return Traffic(received, read, sent, removed, self.fault)


def _read_slots(protocol: Protocol, state: State) -> Iterator[tuple[Letter, int]]:
    """Yield the message in every slot with its number of copies, which is 0 for an empty slot."""
    layout = Record(**protocol.variables).places
    for variable, domain in networks(protocol.variables).items():
        _, network_start = layout[variable]
        for name, kind in domain._kinds.items():
            _, table_offset = domain.places[name]
            start = network_start + table_offset
            counts = Counter[tuple[int, ...]]()
            for slot in kind.slots(iter(state[start:]), start):
                yield Letter(variable, kind, slot.cells, slot.codes, slot.key, counts[slot.codes]), slot.copies
                counts[slot.codes] += slot.copies


def count_messages(protocol: Protocol, state: State) -> dict[Letter, int]:
    return Counter(message for message, copies in _read_slots(protocol, state) for _ in range(copies))


def parameters(protocol: Protocol, step: Step, before: State) -> dict[str, Letter]:
    """The messages that a step is given, by the names of their parameters."""
    action = protocol.action_named[step.action]
    messages = {}
    arguments = dict(zip((parameter.name for parameter in action.parameters), step.arguments, strict=True))
    for name, kind in action._messages.items():
        # A message parameter `m` has an argument for each key field, such as `m_sender`. `origin` identifies a kind
        # across the copies that `lossy()` and the like make.
        key = tuple(arguments[f"{name}_{key_field}"] for key_field in kind.keys)
        candidates = (message for message, _ in _read_slots(protocol, before) if message.kind.origin is kind.origin)
        messages[name] = next(message for message in candidates if message.key == key)
    return messages


def traffic(protocol: Protocol, step: Step, before: State, after: State) -> Traffic:
    counts_before = count_messages(protocol, before)
    counts_after = count_messages(protocol, after)
    received = list(dict.fromkeys(parameters(protocol, step, before).values()))
    sent = [message for message, copies in counts_after.items() for _ in range(copies - counts_before.get(message, 0))]
    removed = [*(Counter(counts_before) - Counter(counts_after)).elements()]
    # Of equal messages in a queue, the one that the step has received goes first, and otherwise the oldest.
    for message in received:
        if message in removed:
            removed[removed.index(message)] = message
    state = before
    read: list[Letter] = []
    emptied_cells: set[int] = set()
    others = [message for message, copies in _read_slots(protocol, before) if copies and message not in received]
    for message in reversed(others):  # keep only the messages that the step needs, such as one quorum
        state_without = (*state[: message.cells.start], *message.kind.empty, *state[message.cells.stop :])
        # The comparison ignores the emptied slots, which are bound to differ. In a queue it ignores all slots, since
        # the step may shift the messages there.
        if _has_same_effect(protocol, step, state_without, after, emptied_cells.union(message.region)):
            state = state_without
            emptied_cells.update(message.region)
        elif not message.kind.call:  # only the step that takes a call's message can use it
            read.insert(0, message)
    # A message that replaces an equal one changes no count, but shows in the state that lacks the old message. A
    # design's own action may send only if that message is absent, so its queue must have changed too.
    replaceable = [
        message
        for message in others
        if message.kind.per_pair
        and message.kind.is_lossy
        and (message.kind.call or any(before[cell] != after[cell] for cell in message.region))
    ]
    if replaceable and enabled(step, state):
        new_messages = count_messages(protocol, apply(protocol, step, state)).keys() - count_messages(protocol, state)
        resent = dict.fromkeys(message for message in replaceable if message in new_messages - {*sent})
        sent += resent
        removed += resent
    faults = (
        verb for message in received for verb in message.kind.faults if step.action == f"{verb}_{message.kind.name}"
    )
    return Traffic(received, read, sent, removed, next(faults, ""))


def _has_same_effect(protocol: Protocol, step: Step, before: State, after: State, ignored_cells: set[int]) -> bool:
    try:
        successor = apply(protocol, step, before) if enabled(step, before) else None
    except ModelFault:
        return False
    return successor is not None and all(
        actual == expected or cell in ignored_cells
        for cell, (actual, expected) in enumerate(zip(successor, after, strict=True))
    )


def name_actor(protocol: Protocol, step: Step, messages: Traffic) -> str:
    """Name who takes a step by its `by=`, or else by the ends of its messages. Return "" if neither says.

    A parameter says nothing by itself, since `grant(client)` may well be a step of the server. Nor does testing or
    removing a message, which its sender may do too. Only Kafka's model, which lists its own messages in flight, has the
    convention that an action names its broker first.
    """
    if messages.fault:
        return ""
    if actor := name_declared_actor(protocol, step):
        return _find_alias(protocol, step, actor)
    for group, role in ((messages.received, RECEIVER), (messages.sent, SENDER)):
        names = {name_endpoint(protocol, message, role) for message in group} - {""}
        if len(names) == 1:
            return names.pop()
    return name_first_node(protocol, step) if protocol._presentation.in_flight else ""


def is_taken_by_another(protocol: Protocol, message: Letter, actor: str) -> bool:
    """Whether the actor of a step that has this message as an argument is known not to be its receiver.

    That holds for its sender, and for another node. Any other name may be a second name of the receiver.
    """
    sender, receiver = (name_endpoint(protocol, message, role) for role in (SENDER, RECEIVER))
    if message.kind.call or not actor or receiver in ("", actor):
        return False
    domain = message.kind.record.fields.get(RECEIVER)
    nodes = node_names(protocol, domain.without_none).values() if isinstance(domain, Scalar) else ()
    return actor == sender or actor in nodes


def _find_alias(protocol: Protocol, step: Step, name: str) -> str:
    """Return what messages call the step's declared actor. They may say "Server" for the class `ServerState`.

    All of the actor's actions count, so that it has one name in every step. To pick one of several names, or a name
    that another actor has too, would be a guess.
    """
    actor = protocol.action_named[step.action]._by
    if actor is None or name != actor._class_name:
        return name
    aliases: set[str] = set()
    taken_names: set[str] = set()
    for action in protocol.actions:
        # An actor that takes back its own message is not that message's receiver.
        own_names = {end for other in protocol.actions if other._by is action._by for end in other._sender_names}
        handled = (kind for kind in action._messages.values() if kind.ends.get(SENDER) not in own_names)
        receivers = {kind.ends[RECEIVER] for kind in handled if RECEIVER in kind.ends}
        if action._by is actor:
            aliases |= {*receivers, *action._sender_names}
        elif action._by is not None:
            taken_names |= {*receivers, *action._sender_names, action._by._class_name}
    kinds = (kind for network in networks(protocol.variables).values() for kind in network._kinds.values())
    is_name_an_end = any(name in kind.ends.values() for kind in kinds)
    aliases -= taken_names
    return aliases.pop() if len(aliases) == 1 and not is_name_an_end else name


def name_endpoint(protocol: Protocol, message: Letter, role: str) -> str:
    """Return the participant that a message names in this role, "sender" or "receiver", or "" if it names none."""
    domain = message.kind.record.fields.get(role)
    if not isinstance(domain, Scalar):
        # No field names one node for the role, but the kind may declare a fixed name, such as receiver="Controller".
        return message.kind.ends.get(role, "")
    # The field reads "A", but a diagram may call that participant "Client A". A field that is none matches nobody.
    field_text: str = shown_message(message.kind, message.codes)[role]
    nodes = domain.without_none
    return next((name for code, name in node_names(protocol, nodes).items() if nodes.show(code) == field_text), "")
