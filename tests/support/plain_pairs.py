"""Random protocols on `per_pair` as source text, and their meaning on Python's lists. Nothing is from tidegauge."""

from contextlib import suppress
from itertools import product
from types import SimpleNamespace

NODES = ("A", "B")
FIELDS = {"sender": NODES, "receiver": NODES, "bit": (0, 1), "who": NODES}
KINDS = ("ping", "pong")


class RandomPairs:
    """`kinds` has the fields and the limit of each. A pong's receiver may be fixed. The other variables are `seen` (a
    bit) and `last` (a node or none)."""

    def __init__(self, rng):
        self.rng, self.kinds = rng, {}
        for name in KINDS:
            ends = ["sender"] if name == "pong" and rng.random() < 0.3 else ["sender", "receiver"]
            fields = [*ends, *rng.sample(["bit", "who"], rng.randint(0, 2))]
            self.kinds[name] = SimpleNamespace(fields=fields, most=rng.choice([1, 2, 2, 3]))
        self.actions = {f"act{at}": self.action(given) for at, given in enumerate([None, *KINDS, "ping"])}

    def action(self, given):
        self.given = given
        lines = [] if given else [self.send(each) for each in KINDS]
        for _ in range(self.rng.randint(1, 4)):
            if self.rng.random() < 0.3:
                lines += [f"with when({self.question()}):", f"    {self.statement()}"]
            else:
                lines.append(self.statement())
        return given, lines

    def value(self, field):
        carried = self.kinds[self.given].fields if self.given else []
        if field in carried and self.rng.random() < 0.6:  # so that a step often meets its message's own pair
            return f"m.{field}"
        own = ["0", "1", "s.seen"] if field == "bit" else ["me", "where(s.last != none, s.last, me)"]
        return self.rng.choice([*own, *(f"m.{each}" for each in carried if FIELDS[each] == FIELDS[field])])

    def arguments(self, kind, share=1):
        return ", ".join(f"{each}={self.value(each)}" for each in self.kinds[kind].fields if self.rng.random() < share)

    def send(self, kind):
        return f"s.net.{kind}.send({self.arguments(kind)})"

    def question(self):
        kind, method = self.rng.choice(KINDS), self.rng.choice(["any", "all", "count"])
        field = self.rng.choice(self.kinds[kind].fields)
        asked = f"s.net.{kind}.{method}(lambda x: x.{field} == {self.value(field)}, {self.arguments(kind, 0.4)})"
        return f"{asked} == {self.rng.randint(1, 2)}" if method == "count" else asked

    def statement(self):
        kind = self.rng.choice([*KINDS, self.given or "ping"])
        options = [self.send(kind), self.send(kind), f"s.net.{kind}.discard({self.arguments(kind, 0.7)})"]
        options.append(f"s.seen = where({self.question()}, 1 - s.seen, 0)")
        options.append(f"s.last = where(s.last == me, s.last, {self.value('who')})")
        if self.given:
            options += [f"s.net.{self.given}.discard(m)"] * 3
        return self.rng.choice(options)

    def source(self, name):
        given, lines = self.actions[name]
        message = f", m: Net.{given}" if given else ""
        return "\n    ".join([f"def {name}(s, me: Node{message}):", *lines])


class Lists:
    """One kind: for each pair a list of messages, the oldest first. A message is a dict."""

    def __init__(self, kind, messages):
        self.kind, self.held = kind, {pair: [] for pair in product(NODES, (*NODES, None))}
        for each in messages:
            self.of(each).append(each)

    def of(self, message):
        return self.held[message["sender"], message.get("receiver")]

    def messages(self, **fields):
        return [each for held in self.held.values() for each in held if fields.items() <= each.items()]

    def parameters(self):
        return [SimpleNamespace(**m, whole=m, at=at) for held in self.held.values() for at, m in enumerate(held)]

    def send(self, **fields):
        self.of(fields).append(fields)
        del self.of(fields)[: -self.kind.most]

    def discard(self, message=None, **fields):
        if message is None:
            for each in self.messages(**fields):
                self.of(each).remove(each)
        elif self.of(message.whole)[message.at :][:1] == [message.whole]:
            del self.of(message.whole)[message.at]
        else:
            with suppress(ValueError):
                self.of(message.whole).remove(message.whole)

    def count(self, holds, **fields):
        return sum(holds(SimpleNamespace(**each)) for each in self.messages(**fields))

    def any(self, holds, **fields):
        return self.count(holds, **fields) > 0

    def all(self, holds, **fields):
        return self.count(holds, **fields) == len(self.messages(**fields))


def successors(made, state):
    """Each action's name with a state after it. States are as JSON has them."""
    names = {"where": lambda test, one, other: one if test else other, "none": None}
    calls = []
    for name, (kind, _) in made.actions.items():
        exec(f"from __future__ import annotations\n{made.source(name).replace('with when(', 'if (')}", names)
        given = [[each] for each in Lists(made.kinds[kind], state["net"][kind]).parameters()] if kind else [[]]
        calls += [(name, names[name], [me, *message]) for me, message in product(NODES, given)]
    for name, kind in made.kinds.items():
        for each in Lists(kind, state["net"][name]).parameters():
            calls.append((f"lose_{name}", lambda s, at, m: getattr(s.net, at).discard(m), [name, each]))
    for name, function, arguments in calls:
        net = {each: Lists(kind, state["net"][each]) for each, kind in made.kinds.items()}
        after = SimpleNamespace(seen=state["seen"], last=state["last"], net=SimpleNamespace(**net))
        function(after, *arguments)
        yield name, {**vars(after), "net": {each: lists.messages() for each, lists in net.items()}}
