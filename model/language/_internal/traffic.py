"""What a step does with messages, read off the states before and after it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field

from tidegauge.model.errors import ModelFault
from tidegauge.model.language._internal.arguments import individuals_of, node_names
from tidegauge.model.language._internal.messages import RECEIVER, SENDER, Kind, networks
from tidegauge.model.language._internal.trees import shown_message
from tidegauge.model.language.domains import Record, Scalar
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.protocol import Protocol, State, Step


@dataclass(frozen=True)
class Letter:
    """One message in a variable, without its number of copies. Equal messages of one pair are one letter."""

    variable: str
    kind: Kind
    cells: range = field(compare=False)
    codes: tuple[int, ...]
    key: tuple[int, ...] = field(default=(), compare=False)

    @property
    def region(self) -> range:
        """The cells of its slot, or of all slots of its pair."""
        if not self.kind.per_pair:
            return self.cells
        start = self.cells.start - self.key[-1] * len(self.cells)
        return range(start, start + self.kind.per_pair * len(self.cells))


@dataclass(frozen=True)
class Traffic:
    """`received` are the step's parameters. It also needs those that it `read`, to be enabled or to have its effect.
    `sent` and `removed` have an entry for each copy. `fault` is "lose" or "duplicate" for a step of the network."""

    received: list[Letter]
    read: list[Letter]
    sent: list[Letter]
    removed: list[Letter]
    fault: str


def _slots(protocol: Protocol, state: State) -> Iterator[tuple[Letter, int]]:
    places = Record(**protocol.variables).places
    for variable, domain in networks(protocol.variables).items():
        for name, kind in domain._kinds.items():
            start = places[variable][1] + domain.places[name][1]
            for each in kind.slots(iter(state[start:]), start):
                yield Letter(variable, kind, each.cells, each.codes, each.key), each.copies


def contents(protocol: Protocol, state: State) -> dict[Letter, int]:
    return Counter(letter for letter, copies in _slots(protocol, state) for _ in range(copies))


def parameters(protocol: Protocol, step: Step, before: State) -> dict[str, Letter]:
    """The messages that a step is given, by the names of their parameters."""
    action = protocol.action_named[step.action]
    found = {}
    given = dict(zip((each.name for each in action.parameters), step.arguments, strict=True))
    for name, wanted in action._messages.items():
        key = tuple(given[f"{name}_{each}"] for each in wanted.keys)
        letters = (each for each, _ in _slots(protocol, before) if each.kind.origin is wanted.origin)
        found[name] = next(each for each in letters if each.key == key)
    return found


def traffic(protocol: Protocol, step: Step, before: State, after: State) -> Traffic:
    old = contents(protocol, before)
    new = contents(protocol, after)
    received = list(dict.fromkeys(parameters(protocol, step, before).values()))
    sent = [each for each, copies in new.items() for _ in range(copies - old.get(each, 0))]
    removed = [each for each, copies in old.items() for _ in range(copies - new.get(each, 0))]
    state = before
    read: list[Letter] = []
    emptied: set[int] = set()
    others = [each for each, copies in _slots(protocol, before) if copies and each not in received]
    for each in reversed(others):  # as few as will do, such as one quorum
        without = (*state[: each.cells.start], *each.kind.empty, *state[each.cells.stop :])
        if _has_effect(protocol, step, without, after, emptied.union(each.region)):
            state = without
            emptied.update(each.region)
        else:
            read.insert(0, each)
    faults = (verb for each in received for verb in each.kind.faults if step.action == f"{verb}_{each.kind.name}")
    return Traffic(received, read, sent, removed, next(faults, ""))


def _has_effect(protocol: Protocol, step: Step, before: State, after: State, ignored: set[int]) -> bool:
    try:
        found = apply(protocol, step, before) if enabled(step, before) else None
    except ModelFault:
        return False
    return found is not None and all(
        a == b or at in ignored for at, (a, b) in enumerate(zip(found, after, strict=True))
    )


def actors(protocol: Protocol, step: Step, before: State, after: State) -> tuple[str, ...]:
    """Who takes a step: the receivers of its messages and the individuals that it names, or else who sends in it."""
    named = [end_of(protocol, each, RECEIVER) for each in parameters(protocol, step, before).values()]
    named += individuals_of(protocol, step)
    if not any(named) and networks(protocol.variables):
        named = [end_of(protocol, each, SENDER) for each in traffic(protocol, step, before, after).sent]
    return tuple(dict.fromkeys(filter(None, named)))


def end_of(protocol: Protocol, letter: Letter, role: str) -> str:
    """The participant that a message names as its sender or receiver, if any."""
    domain = letter.kind.record.fields.get(role)
    if not isinstance(domain, Scalar):
        return letter.kind.ends.get(role, "")
    shown: str = shown_message(letter.kind, letter.codes)[role]
    whose = domain.without_none
    return next((name for code, name in node_names(protocol, whose).items() if whose.show(code) == shown), "")
