"""Walks over Kafka's classes that a spec's model must follow, and the shortest run for each kind of gap."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, field, replace
from itertools import pairwise
from typing import Final, Literal

from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._kafka.spec.source import KafkaSource
from tidegauge.checker._operations.conform.comparison import NOBODY, Ask
from tidegauge.checker._operations.conform.follow import Broken, Follower, Stuck
from tidegauge.checker._operations.conform.mapping import extra_epochs, observations, outside
from tidegauge.checker._operations.conform.run_files import GROUP_OF, KINDS, Event, Replay, Step, replay_of
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._staging.build import stage
from tidegauge.model.kafka.bounds import LARGEST_BOUND
from tidegauge.model.kafka.protocol import assemble
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Protocol

#: The bound on records and epochs is the first of these that a run fits into.
SIZES: Final = (4, 8, 16, 32)
#: Recorder.java keeps almost every walk within it. Staging the next size would take longer than thousands of walks.
_SIZE_FOR_WALKS: Final = 16
#: The limits of the search for the model's steps: for an attempt at shrinking, a walk, and the verdict on a single run.
_STATES_FOR_AN_ATTEMPT: Final = 2_000
STATES_FOR_A_WALK: Final = 30_000
STATES_FOR_A_RUN: Final = 300_000
#: Shrinking takes far longer than a walk, and several walks of a kind may not end in the same run.
_SHRUNK_OF_A_KIND: Final = 2
_BATCH: Final = 20

Reason = Literal["bounds", "search-limit", "left-out", "exception"]


@dataclass(frozen=True, slots=True)
class Outcome:
    """The model followed the first `length` events of `run`. It did not follow the next if there is a `gap`, and was
    not compared further if the run was `cut_short`. Either may say where it was `stuck`. If the last of them
    `breaks` a clause of the spec's assumption, the run ends there."""

    run: Replay
    length: int
    stuck: Stuck | None = None
    cut_short: Reason | None = None
    breaks: str | None = None

    @property
    def gap(self) -> Stuck | None:
        return None if self.cut_short else self.stuck

    @property
    def acknowledged(self) -> int:
        return len(self.run.steps[self.length - 1].state["acknowledged"]) if self.length else 0

    @property
    def elections(self) -> int:
        states = (self.run.initial, *(step.state for step in self.run.steps[: self.length]))
        leaders = (state["controller"]["leader"] for state in states)
        return sum(new not in (old, NOBODY) for old, new in pairwise(leaders))

    @property
    def is_at_risk(self) -> bool:
        """Whether a record was acknowledged, then a broker lost power, and then another leader was elected."""
        leader = self.run.initial["controller"]["leader"]
        has_lost_power = False
        for step in self.run.steps[: self.length]:
            has_lost_power |= step.event.event == "power-loss" and bool(step.state["acknowledged"])
            if (new := step.state["controller"]["leader"]) not in (leader, NOBODY):
                if has_lost_power:
                    return True
                leader = new
        return False

    @property
    def differences(self) -> list[tuple[str, ...]]:
        """The variables in which the model's nearest state differs from Kafka's, such as `("quorum", "isr")`."""
        if self.stuck is None:
            return []
        model = self.stuck.nearest
        kafka = self.stuck.observation.compared
        paths = (path for path, value in kafka.items() if model.get(path, value) != value)
        return list(dict.fromkeys(path[: {"quorum": 2, "replicas": 3}.get(path[0], 1)] for path in paths))

    @property
    def kind(self) -> str:
        """The event and the first variable that differs, as `metadata-proposal`; empty unless the model is stuck."""
        if self.stuck is None:
            return ""
        words = (self.stuck.observation.events[0].event, *(path[-1] for path in self.differences[:1]))
        return "-".join(words).replace("_", "-")


class Model:
    """A spec's rules at whatever bounds the runs need. Raises `UsageError` if they are not those of the harness's
    cluster."""

    def __init__(self, spec: Spec) -> None:
        self.name = spec.name
        self.has_assumption = spec.all_features().get("assumption", "none") != "none"
        if self.has_assumption:  # without the guards, a step outside the assumption is no gap
            spec = spec.changed(features={"assumption": "watched"})
        source = spec.protocol_source
        if not isinstance(source, KafkaSource) or not (
            source.rules.controller == "kraft" and source.rules.has_eligible_replicas and source.rules.acks == "all"
        ):
            what = f"walks run with KRaft, eligible leader replicas and acks=all, and {self.name} does not"
            raise UsageError(what, instead="Use a spec such as releases/kafka-4.3")
        self._source = source
        self.outside = outside(spec.all_features())
        self.bounds: Bounds | None = None
        self._follower: Follower | None = None

    def compare(self, run: Replay, most_states: int | None = None, largest: int = SIZES[-1]) -> Outcome:
        """As far as the spec's features and the `largest` bounds go."""
        replicas = self._replicas([run])
        length, size, reason = self._end(run, replicas, largest)
        follower = self._sized(replicas, size)
        delays_responses = "delayed-fetch-response" not in self.outside
        seen = observations(replace(run, steps=run.steps[:length]), replicas, delays_responses=delays_responses)
        stuck = follower.follow(seen, most_states or STATES_FOR_A_RUN)
        if isinstance(stuck, Broken):
            return Outcome(run, stuck.observation.length, breaks=stuck.clause)
        if stuck:
            followed = max(0, stuck.observation.length - len(stuck.observation.events))
            return Outcome(run, followed, stuck, None if stuck.is_proved else "search-limit")
        return Outcome(run, length, None, reason)

    def prepare(self, runs: Sequence[Replay], largest: int) -> None:
        """Stage the model once for all these runs, instead of again for each that is larger."""
        replicas = self._replicas(runs)
        self._sized(replicas, max(self._end(run, replicas, largest)[1] for run in runs))

    def _replicas(self, runs: Sequence[Replay]) -> int:
        if self.bounds and self.bounds.replicas == 4:
            return 4
        steps = (step for run in runs for step in run.steps)
        return 4 if "reassign" not in self.outside and any(map(_is_reassigned, steps)) else 3

    def _end(self, run: Replay, replicas: int, largest: int) -> tuple[int, int, Reason | None]:
        """How many events can be compared, the most records or leader epochs in these, and why the rest cannot."""
        records = 0
        size = 0
        first = extra_epochs(replicas) + 1
        for length, step in enumerate(run.steps):
            kind = step.event.event
            records += kind == "write" and step.error == "NONE"
            needed = max(size, records, step.state["controller"]["leader_epoch"] + first)
            if needed > largest:
                return length, size, "bounds"
            # Recorder.java adds these two to avoid a case, and by themselves they change nothing.
            if kind in self.outside and kind not in ("fetch-disconnect", "checkpoint"):
                return length, size, "left-out"
            size = needed
        if run.violation and run.violation.exception:
            return len(run.steps) - 1, size, "exception"
        return len(run.steps), size, None

    def _sized(self, replicas: int, needed: int) -> Follower:
        """Larger bounds change no verdict, so the largest protocol so far serves all smaller runs."""
        old = self.bounds
        if self._follower is None or old is None or old.replicas < replicas or old.records < needed:
            size = next(size for size in SIZES if size >= max(needed, old.records if old else 0))
            counts = dict.fromkeys(("log_size", "records", "epochs"), size)
            counts |= dict.fromkeys(("crashes", "losses"), LARGEST_BOUND)
            used = {name: count for name, count in counts.items() if name not in self._source.rules.unused_bounds}
            # A setting that can change starts at its highest value, and the model's first step lowers it.
            bounds = Bounds(replicas, min_insync=2 if "set-min-isr" in self.outside else 3, **used)
            self._follower = Follower(self._staged(bounds))
            self.bounds = bounds
        return self._follower

    def _staged(self, bounds: Bounds) -> Protocol:
        """Without its properties, which can take longer to stage than the actions. Custom code may need them."""
        if self._source.code:
            with sized_for_proofs():  # no states are stored, so their size is no concern
                return replace(self._source, size=bounds, initial=None).protocol().selecting((), ())
        model = assemble(self._source.variant, bounds)
        model.parts[:] = [part for part in model.parts if isinstance(part, ActionFunction)]
        return stage(model)


def _is_reassigned(step: Step) -> bool:
    return step.event.event == "reassign" or step.event.broker == 3


@dataclass(slots=True)
class Gap:
    """The `shortest` run with a gap of one kind, and the number of walks that had one."""

    shortest: Outcome
    walks: int = 0


@dataclass(slots=True)
class Comparison:
    """`events`, `acknowledged` and `elections` count what the model followed, in all walks. A walk is `followed` only
    if the model followed it to its end. For `violations` of them that was a violation, and those in `broken` ended
    before any, at the event that broke a clause of the assumption."""

    version: str
    seed: int
    model: Model
    groups: tuple[str, ...]
    walks: int = 0
    followed: int = 0
    violations: int = 0
    events: int = 0
    acknowledged: int = 0
    elections: int = 0
    cut_short: Counter[Reason] = field(default_factory=Counter)
    broken: Counter[str] = field(default_factory=Counter)
    gaps: dict[str, Gap] = field(default_factory=dict)
    #: Shrunk runs for which the search neither found the model's steps nor ruled them out.
    undecided: dict[str, Gap] = field(default_factory=dict)
    is_interrupted: bool = False
    #: Careful walks skip what would break a clause. `recoveries` counts how they ended.
    is_careful: bool = field(default=False, kw_only=True)
    recoveries: Counter[str] = field(default_factory=Counter, kw_only=True)
    at_risk: int = field(default=0, kw_only=True)

    def shortest_runs(self) -> list[tuple[str, Gap]]:
        """The gaps by kind, shortest first, and then the other kinds that are undecided."""
        runs = (self.undecided | self.gaps).items()
        return sorted(runs, key=lambda each: (each[0] not in self.gaps, each[1].shortest.length, each[0]))

    @property
    def left_out(self) -> list[str]:
        """What the spec lacks, and the kinds that `--events` did not ask for."""
        unwanted = (kind for kind, group in GROUP_OF.items() if group not in self.groups)
        return list(dict.fromkeys((*self.model.outside, *unwanted)))


def outcomes(ask: Ask, comparison: Comparison, walks: int) -> Iterator[Outcome]:
    """Of the comparison's next walks, up to that many in all. It does not record them."""
    request = {"do": "record-walk", "seed": comparison.seed, "left_out": comparison.left_out}
    request |= {"careful": True} if comparison.is_careful else {}
    for first in range(comparison.walks, walks, _BATCH):
        numbers = range(first, min(walks, first + _BATCH))
        runs = list(map(replay_of, ask([{**request, "number": number} for number in numbers])))
        comparison.model.prepare(runs, _SIZE_FOR_WALKS)
        for run in runs:
            yield comparison.model.compare(run, STATES_FOR_A_WALK, _SIZE_FOR_WALKS)


def compare_walks(ask: Ask, comparison: Comparison, walks: int, observer: Observer = SILENT) -> None:
    """Take that many walks and record them in `comparison`. Ctrl-C ends it early and keeps what was found."""
    shrunk = Counter[str]()
    try:
        observer.phase("walking")
        for outcome in outcomes(ask, comparison, walks):
            shortest = _up_to_gap(outcome) if outcome.gap else None
            if outcome.stuck and shrunk[outcome.kind] < _SHRUNK_OF_A_KIND:
                shrunk[outcome.kind] += 1
                shortest = shrink(ask, comparison, outcome)
            _count(comparison, outcome, shortest)
            observer.done(comparison.walks, walks, "walks")
    except KeyboardInterrupt:
        comparison.is_interrupted = True


def _up_to_gap(outcome: Outcome) -> Outcome:
    assert outcome.stuck is not None
    steps = outcome.run.steps[: outcome.stuck.observation.length]
    return replace(outcome, run=replace(outcome.run, steps=steps, violation=None))


def _count(comparison: Comparison, outcome: Outcome, shortest: Outcome | None) -> None:
    """A gap in a shrunk run is reported even if the search could not decide the walk that it came from."""
    comparison.walks += 1
    if shortest and shortest.stuck:
        gap = (comparison.gaps if shortest.gap else comparison.undecided).setdefault(shortest.kind, Gap(shortest))
        gap.shortest = min(gap.shortest, shortest, key=lambda each: each.length)
        gap.walks += bool(outcome.gap)
    if outcome.cut_short:
        comparison.cut_short[outcome.cut_short] += 1
    elif not outcome.gap:
        comparison.followed += 1
        if outcome.breaks:
            comparison.broken[outcome.breaks] += 1
        elif outcome.run.violation:
            comparison.violations += 1
    if outcome.run.recovery:
        comparison.recoveries[outcome.run.recovery] += 1
    comparison.at_risk += outcome.is_at_risk
    comparison.events += outcome.length
    comparison.acknowledged += outcome.acknowledged
    comparison.elections += outcome.elections


def shrink(ask: Ask, comparison: Comparison, outcome: Outcome) -> Outcome:
    """A run on which the model is stuck in the same way, and from which no event or adjacent pair can be removed.
    The attempts search little, so that run may not have the gap after all: then it is the shortest known to have it."""
    kind = outcome.kind
    best = outcome
    proved = outcome

    def events() -> list[Event]:
        assert best.stuck is not None
        return [step.event for step in best.run.steps[: best.stuck.observation.length]]

    def attempt(fewer: list[Event]) -> None:
        nonlocal best, proved
        (response,) = ask([{"do": "record", "left_out": comparison.left_out, "events": list(map(asdict, fewer))}])
        if len(response["steps"]) < len(events()):
            tried = comparison.model.compare(replay_of(response), _STATES_FOR_AN_ATTEMPT)
            if tried.kind == kind:
                best = tried
                proved = tried if tried.gap else proved

    before = None
    while before != events():
        before = events()
        for name in dict.fromkeys(event.event for event in before):
            attempt([event for event in events() if event.event != name])
        for span in (64, 32, 16, 8, 4, 2, 1):
            for start in reversed(range(0, len(events()) - span, span if span > 2 else 1)):
                attempt(events()[:start] + events()[start + span :])
    shortest = comparison.model.compare(_up_to_gap(best).run)
    if proved.gap and not (shortest.gap and shortest.kind == kind):
        return _up_to_gap(proved)
    return _up_to_gap(shortest) if shortest.stuck else shortest


def left_out_cases(ask: Ask, model: Model, outcome: Outcome) -> list[str]:
    """The cases outside the spec that a stored run has before the model is stuck. Only walks avoid them."""
    if outcome.stuck is None:
        return []
    steps = _up_to_gap(outcome).run.steps
    cases = [name for name in model.outside if name not in KINDS]
    request = {"do": "record", "events": [asdict(step.event) for step in steps]}
    avoiding = map(replay_of, ask([{**request, "left_out": [case]} for case in cases]))
    states = [step.state for step in steps]
    return [
        case
        for case, run in zip(cases, avoiding, strict=True)
        if [step.state for step in run.steps[: len(steps)]] != states
    ]
