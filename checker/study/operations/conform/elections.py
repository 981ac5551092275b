"""Compares every partition state of Kafka's PartitionChangeBuilder, under every next event, with the model.

In this part of `tidegauge conform`, Kafka's partitions are explored breadth-first from new partitions. `ask` sends the
Java program questions such as "broker 0 leads the ISR [0, 1] and is fenced". Kafka answers "broker 1 leads the ISR
[1]", and the model's steps must give the same. A model state is a tuple of integers, whose `quorum` is the controller.

`controllers.py` subclasses `Elections` to test Kafka's full controller. It passes further `features`, and overrides
`events` and `answers`. Only there do brokers register cleanly or time out together, operators elect by hand, and
leaders send outdated requests. Only the full controller reports which brokers are fenced (`with_fenced`).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, fields, replace
from itertools import combinations, permutations, product
from typing import Any, ClassVar, Final, TypeAlias

from tidegauge.checker.study.operations.conform.comparison import NAMES, NOBODY, Ask, Comparison, Difference, Question
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import Protocol, apply
from tidegauge.model.language.evaluate import enabled
from tidegauge.model.language.protocol import State, Step

REPLICAS: Final = (0, 1, 2)

#: The election rules, each with its rule for a restarted broker. The last two use eligible leader replicas.
RULES: Final = {
    "clean": "leaves-isr",
    "unclean": "leaves-isr",
    "eligible": "leaves-isr-and-elr",
    "last-known": "leaves-isr-and-elr",
}

#: The model's actions that an event may be; the first parameter of each is the broker that it is about. An event that
#: is not listed, such as an outdated request, must change nothing.
ACTIONS: Final = {
    "fence": ("fence", "fence_leader", "fence_leader_and_elect"),
    "unfence": ("unfence", "unfence_and_elect"),
    "register": ("register", "register_uncleanly", "register_uncleanly_and_elect"),
    "register-cleanly": ("register", "register_cleanly"),
    "alter": ("controller_alters_isr",),
    "prefer": ("elect_preferred",),
    "elect-by-hand": ("elect_by_hand",),
}


@dataclass(frozen=True, slots=True)
class Partition:
    """One partition as the controller has it. Brokers are numbers in ascending order, `NOBODY` is none."""

    leader: int
    isr: tuple[int, ...]
    elr: tuple[int, ...]
    last_leader: int
    fenced: tuple[int, ...]


#: What happens, and to which brokers: one is fenced, unfenced, or registers after an unclean stop; the leader asks for
#: another ISR (`alter`); an operator requests the preferred leader.
Event: TypeAlias = "tuple[str, tuple[int, ...]]"

#: Where each partition came from: the one before, what happened to it, and Kafka's answer; nothing for a new one.
_Predecessors: TypeAlias = "dict[Partition, tuple[Partition, Event, Any] | None]"


def compare(ask: Ask) -> Comparison:
    """Compare under every election rule with every min.insync.replicas."""
    settings = product(RULES, range(1, len(REPLICAS) + 1))
    bounds = f"{len(REPLICAS)} replicas, min.insync.replicas 1 to {len(REPLICAS)}, {len(RULES)} rules"
    return combined("elections", bounds, [Elections(rule, min_insync).explore(ask) for rule, min_insync in settings])


def combined(name: str, bounds: str, explored: Sequence[Explored]) -> Comparison:
    """Sum up the explorations under several settings, with the shortest differences first."""
    partitions, changes = (sum(getattr(run, name) for run in explored) for name in ("partitions", "changes"))
    differences = [difference for run in explored for difference in run.differences]
    differences.sort(key=lambda difference: len(difference.before))
    return Comparison(name, bounds, partitions, "partitions", changes, tuple(differences))


def case_of(question: Question) -> tuple[Partition, Event]:
    """What a question is about."""
    partition = Partition(**{field.name: _hashable(question[field.name]) for field in fields(Partition)})
    return partition, (question["event"], tuple(question["brokers"]))


def _hashable(value: Any) -> Any:
    return tuple(value) if isinstance(value, list) else value


def new_partitions() -> Iterator[Partition]:
    """New partitions: every live broker is in the ISR, and the first of them leads."""
    for fenced in subsets(REPLICAS):
        isr = tuple(broker for broker in REPLICAS if broker not in fenced)
        if isr:
            yield Partition(isr[0], isr, (), NOBODY, fenced)


def events(partition: Partition) -> Iterator[Event]:
    """The possible next events."""
    active = tuple(broker for broker in REPLICAS if broker not in partition.fenced)
    yield from (("fence", (broker,)) for broker in active)
    for broker in partition.fenced:
        yield from (("unfence", (broker,)), ("register", (broker,)))
    yield "prefer", ()
    if partition.leader != NOBODY:
        yield from (("alter", isr) for isr in subsets(active) if partition.leader in isr and isr != partition.isr)


def subsets(brokers: Sequence[int]) -> Iterator[tuple[int, ...]]:
    """Every subset, in order."""
    for size in range(len(brokers) + 1):
        yield from combinations(brokers, size)


@dataclass(frozen=True, slots=True)
class Explored:
    """How many partitions Kafka has made, and how many changes of them were compared."""

    partitions: int
    changes: int
    differences: tuple[Difference, ...]


class Elections:
    """One rule of election and one min.insync.replicas: Kafka's partitions explored, and the model's answers."""

    #: The Java program.
    program: ClassVar[str] = "Rules"

    def __init__(self, rule: str, min_insync: int, **features: str) -> None:
        self._settings = {"program": self.program, "rule": rule, "min_insync": min_insync}
        rules = {"election": rule, "restart": RULES[rule], "election_order": "assignment", **features}
        # Each question starts at epoch 0, and fencing all three brokers can take three more epochs.
        bounds = Bounds(replicas=3, log_size=1, records=1, epochs=4, crashes=1, min_insync=min_insync)
        self._model = _Model(kafka(NAMED_VARIANTS["kraft/kip-966"].changed(rules), bounds))

    def explore(self, ask: Ask) -> Explored:
        """Explore breadth-first from new partitions, but not past a difference."""
        predecessors: _Predecessors = dict.fromkeys(new_partitions())
        level = list(predecessors)
        changes = 0
        differences: list[Difference] = []
        while level:
            cases = [(partition, event) for partition in level for event in self.events(partition)]
            answers = ask([self.question(*case) for case in cases])
            changes = changes + len(cases)
            level = []
            for (partition, event), answer in zip(cases, answers, strict=True):
                if new_differences := self.differing(partition, event, answer):
                    before = tuple(self._trace_back(partition, predecessors))
                    differences += (replace(difference, before=before) for difference in new_differences)
                elif (after := _build_next_partition(partition, event, answer)) not in predecessors:
                    predecessors[after] = partition, event, answer
                    level.append(after)
        return Explored(len(predecessors), changes, tuple(differences))

    def differing(self, partition: Partition, event: Event, answer: Any) -> list[Difference]:
        """Return the difference, if any. It is also one if the model allows a choice where Kafka has a fixed rule."""
        allowed = self.answers(partition, event)
        if answer in allowed and (len(allowed) == 1 or _has_a_choice(event)):
            return []
        return [Difference(self.question(partition, event), answer, tuple(allowed))]

    def _trace_back(self, partition: Partition, predecessors: _Predecessors) -> list[tuple[Question, Any]]:
        path = []
        while predecessor := predecessors[partition]:
            partition, event, answer = predecessor
            path.append((self.question(partition, event), answer))
        return path[::-1]

    def events(self, partition: Partition) -> Iterator[Event]:
        """The possible next events."""
        return events(partition)

    def question(self, partition: Partition, event: Event) -> Question:
        """Return the case in the form that the Java program reads."""
        kind, brokers = event
        return {**self._settings, **asdict(partition), "event": kind, "brokers": brokers}

    def answers(self, partition: Partition, event: Event) -> list[Any]:
        """The model's possible next partitions, in the form of Kafka's answer."""
        return self._model.answers(partition, event)


def _has_a_choice(event: Event) -> bool:
    """Whether the model leaves the outcome open on purpose: whom an operator elects, or who is fenced first."""
    kind, brokers = event
    return kind == "elect-by-hand" or (kind == "fence" and len(brokers) > 1)


def _build_next_partition(partition: Partition, event: Event, answer: Any) -> Partition:
    """Kafka's resulting partition, and the fenced brokers, which only the full controller reports."""
    kind, brokers = event
    fenced = set(partition.fenced)
    if kind == "fence":
        fenced.update(brokers)
    elif kind == "unfence":
        fenced.difference_update(brokers)
    still_fenced = answer.get("fenced", sorted(fenced))
    return Partition(
        answer["leader"], tuple(answer["isr"]), tuple(answer["elr"]), answer["last_leader"], tuple(still_fenced)
    )


class _Model:
    """Finds the partitions to which an event can lead in the model. Without an enabled step, nothing changes."""

    def __init__(self, protocol: Protocol) -> None:
        self._protocol = protocol
        self._cells = {cell.path.names: cell.number for cell in protocol.cells}
        self._steps: dict[tuple[str, int], list[Step]] = {}
        for step in protocol.steps:
            self._steps.setdefault((step.action, step.arguments[0] if step.arguments else NOBODY), []).append(step)

    def answers(self, partition: Partition, event: Event, with_fenced: bool = False) -> list[Any]:
        kind, brokers = event
        state = self._build_state(partition, event)
        if kind == "fence":  # the controller fences one after the other
            orders = [self._apply_in_order(state, ACTIONS[kind], order) for order in permutations(brokers)]
            after = [reached for order in orders for reached in order]
        else:
            # Choose the broker that the model's action takes first. The preferred leader is the first replica.
            special_actors = {"alter": (partition.leader,), "prefer": REPLICAS[:1], "elect-by-hand": REPLICAS}
            actors = special_actors.get(kind, brokers)
            after = [
                reached for actor in actors for reached in self._list_successors(state, ACTIONS.get(kind, ()), actor)
            ]
        answers = [self._read_partition(reached, with_fenced) for reached in after or [state]]
        return [answer for number, answer in enumerate(answers) if answer not in answers[:number]]

    def _apply_in_order(self, state: State, actions: Sequence[str], brokers: Sequence[int]) -> list[State]:
        reached = [state]
        for broker in brokers:
            reached = [after for before in reached for after in self._list_successors(before, actions, broker)]
        return reached

    def _list_successors(self, state: State, actions: Sequence[str], broker: int) -> list[State]:
        steps = [step for action in actions for step in self._steps.get((action, broker), ())]
        return [apply(self._protocol, step, state) for step in steps if enabled(step, state)]

    def _build_state(self, partition: Partition, event: Event) -> State:
        """Brokers are up unless they register, and the leader has asked for the ISR that the event says."""
        kind, brokers = event
        state = list(self._protocol.initial[0])
        value_by_path: dict[tuple[str, ...], int] = {
            ("quorum", "leader"): partition.leader,
            ("quorum", "last_leader"): partition.last_leader,
        }
        for broker, name in enumerate(NAMES):
            value_by_path["quorum", "isr", name] = broker in partition.isr
            value_by_path["quorum", "eligible", name] = broker in partition.elr
            value_by_path["quorum", "fenced", name] = broker in partition.fenced
            value_by_path["replicas", name, "leader"] = partition.leader
            value_by_path["replicas", name, "up"] = not (kind.startswith("register") and broker in brokers)
            value_by_path["replicas", name, "clean"] = kind == "register-cleanly" and broker in brokers
            if kind == "alter":
                leader = NAMES[partition.leader]
                value_by_path["replicas", leader, "proposal", "isr", name] = broker in brokers
                value_by_path["replicas", leader, "proposal", "stands"] = True  # the request's epochs are current
        for path, value in value_by_path.items():
            if path in self._cells:
                state[self._cells[path]] = int(value)
        return tuple(state)

    def _read_partition(self, state: State, with_fenced: bool) -> dict[str, Any]:
        def value(*path: str) -> int:
            """Variables that a rule does not need are not there."""
            return state[self._cells[path]] if path in self._cells else NOBODY

        def members(field: str) -> list[int]:
            return [broker for broker, name in enumerate(NAMES) if value("quorum", field, name) > 0]

        return {
            "leader": value("quorum", "leader"),
            "isr": members("isr"),
            "elr": members("eligible"),
            "last_leader": value("quorum", "last_leader"),
            "new_epoch": value("quorum", "leader_epoch") > 0,  # the first leader's is 0
            **({"fenced": members("fenced")} if with_fenced else {}),
        }
