"""Checks that a spec's model can do whatever Kafka's real classes do, for `conform fuzz --against`.

A Java harness, reached through the function `ask`, drives Kafka through a random sequence of events (a walk), and
returns a `Replay`: each event with Kafka's state after it. A `Follower` searches for steps of the model through the
same states. Suppose that Kafka's in-sync replicas are {A} after event 40, while the model can only get to {A, B}. Then
the model has a gap, and its verdicts may not apply to Kafka.

`compare_walks` is the main loop. It gets an `Outcome` for each walk from `Model.compare`, cuts a walk on which the
model is stuck to a short example with `shrink`, and adds up the totals in a `Comparison`.

A spec need not model everything. It may leave out a kind of event, such as a reassignment, or a case that arises from
the order of events, such as a delayed response. The harness is told to avoid both.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, field, replace
from itertools import pairwise
from typing import Final, Literal

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.study.operations.conform.comparison import NOBODY, Ask
from tidegauge.checker.study.operations.conform.follow import Broken, Follower, Stuck
from tidegauge.checker.study.operations.conform.mapping import extra_epochs, list_unmodelled_events, observations
from tidegauge.checker.study.operations.conform.run_files import GROUP_OF, KINDS, Event, Replay, Step, parse_replay
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka.bounds import LARGEST_BOUND
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.study.staging.build import assemble, stage

#: The bound on records and epochs is the first of these that a run fits into.
SIZES: Final = (4, 8, 16, 32)
#: The harness keeps almost every walk within this size. Compiling the next would cost more than thousands of walks.
_SIZE_FOR_WALKS: Final = 16
#: The limits of the search for the model's steps: for an attempt at shrinking, a walk, and the verdict on a single run.
_STATES_FOR_AN_ATTEMPT: Final = 2_000
STATES_FOR_A_WALK: Final = 30_000
STATES_FOR_A_RUN: Final = 300_000
#: Shrinking takes far longer than a walk, and several walks of a kind may not end in the same run.
_MAX_SHRINKS_PER_KIND: Final = 2
_WALKS_PER_BATCH: Final = 20

# Why a comparison gave up: the run outgrew the model's bounds, the search ran out of states, the spec does not model an
# event, or Kafka threw an exception.
Reason = Literal["bounds", "search-limit", "left-out", "exception"]


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of comparing one run, of which the model followed the first `length` events.

    `stuck` has the state of Kafka that the model did not reach. That is a `gap`, unless `cut_short` says why the
    comparison gave up. `breaks` names the clause of the spec's assumption (a condition on how the cluster is operated)
    that the last followed event broke. The comparison ends at such an event.
    """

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
            if (new_leader := step.state["controller"]["leader"]) not in (leader, NOBODY):
                if has_lost_power:
                    return True
                leader = new_leader
        return False

    @property
    def differences(self) -> list[tuple[str, ...]]:
        """The variables in which the model's nearest state differs from Kafka's, such as `("quorum", "isr")`."""
        if self.stuck is None:
            return []
        model = self.stuck.nearest
        kafka = self.stuck.observation.compared
        paths = (path for path, value in kafka.items() if model.get(path, value) != value)
        # Cut each path down to its variable: ("quorum", NAME) for the controller, ("replicas", BROKER, NAME) for a
        # broker, and otherwise just the name.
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
        if self.has_assumption:  # only record a breach: a forbidden step would look like a gap
            spec = spec.changed(features={"assumption": "watched"})
        source = spec.protocol_source
        if not isinstance(source, KafkaSource) or not (
            source.rules.controller == "kraft" and source.rules.has_eligible_replicas and source.rules.acks == "all"
        ):
            what = f"walks run with KRaft, eligible leader replicas and acks=all, and {self.name} does not"
            raise UsageError(what, instead="Use a spec such as releases/kafka-4.3")
        self._source = source
        # The names of the events and cases that the spec does not model.
        self.outside = list_unmodelled_events(spec.all_features())
        self.bounds: Bounds | None = None
        self._follower: Follower | None = None

    def compare(self, run: Replay, most_states: int | None = None, largest: int = SIZES[-1]) -> Outcome:
        """Compare the run until an event is outside the spec's features, or exceeds `largest` records or epochs."""
        replicas = self._count_needed_replicas([run])
        length, size, reason = self._measure_comparable_prefix(run, replicas, largest)
        follower = self._ensure_follower(replicas, size)
        # If the model cannot delay a response, a fetch and its response are compared as one event.
        delays_responses = "delayed-fetch-response" not in self.outside
        kafka_states = observations(replace(run, steps=run.steps[:length]), replicas, delays_responses=delays_responses)
        # The result is None if the model has reached every state, and `Broken` if a step broke the assumption.
        stuck = follower.follow(kafka_states, most_states or STATES_FOR_A_RUN)
        if isinstance(stuck, Broken):
            return Outcome(run, stuck.observation.length, breaks=stuck.clause)
        if stuck:
            # The unreached state came after `length` events. Do not count the last `events`, which led to that state.
            followed_length = max(0, stuck.observation.length - len(stuck.observation.events))
            return Outcome(run, followed_length, stuck, None if stuck.is_proved else "search-limit")
        return Outcome(run, length, None, reason)

    def prepare(self, runs: Sequence[Replay], largest: int) -> None:
        """Stage (compile) the model once for all these runs, instead of again for each larger run."""
        replicas = self._count_needed_replicas(runs)
        self._ensure_follower(replicas, max(self._measure_comparable_prefix(run, replicas, largest)[1] for run in runs))

    def _count_needed_replicas(self, runs: Sequence[Replay]) -> int:
        """Return 4 once any run has needed the extra broker of a reassignment, and otherwise 3."""
        if self.bounds and self.bounds.replicas == 4:
            return 4
        steps = (step for run in runs for step in run.steps)
        return 4 if "reassign" not in self.outside and any(map(_is_reassigned, steps)) else 3

    def _measure_comparable_prefix(self, run: Replay, replicas: int, largest: int) -> tuple[int, int, Reason | None]:
        """How many events can be compared, the most records or leader epochs in these, and why the rest cannot."""
        records = 0
        size = 0
        # The model needs epoch 0, and one more to remove a fourth broker at the start.
        initial_epochs = extra_epochs(replicas) + 1
        for length, step in enumerate(run.steps):
            kind = step.event.event
            records += kind == "write" and step.error == "NONE"
            needed_size = max(size, records, step.state["controller"]["leader_epoch"] + initial_epochs)
            if needed_size > largest:
                return length, size, "bounds"
            # Stop at an event that the spec does not model. Two kinds are exempt: the harness inserts them to avoid a
            # case, and by themselves they change nothing.
            if kind in self.outside and kind not in ("fetch-disconnect", "checkpoint"):
                return length, size, "left-out"
            size = needed_size
        if run.violation and run.violation.exception:
            return len(run.steps) - 1, size, "exception"
        return len(run.steps), size, None

    def _ensure_follower(self, replicas: int, needed_size: int) -> Follower:
        """Return a follower whose model is large enough, and compile a new model only if the current one is too small.

        Larger bounds change no verdict, so the largest model so far serves all smaller runs.
        """
        old_bounds = self.bounds
        if (
            self._follower is None
            or old_bounds is None
            or old_bounds.replicas < replicas
            or old_bounds.records < needed_size
        ):
            size = next(size for size in SIZES if size >= max(needed_size, old_bounds.records if old_bounds else 0))
            counts = dict.fromkeys(("log_size", "records", "epochs"), size)
            counts |= dict.fromkeys(("crashes", "losses"), LARGEST_BOUND)
            used_bounds = {
                name: count for name, count in counts.items() if name not in self._source.rules.unused_bounds
            }
            # A setting that can change starts at its highest value, and the model's first step lowers it.
            bounds = Bounds(replicas, min_insync=2 if "set-min-isr" in self.outside else 3, **used_bounds)
            self._follower = Follower(self._stage_actions(bounds))
            self.bounds = bounds
        return self._follower

    def _stage_actions(self, bounds: Bounds) -> Protocol:
        """Leave out the properties, which can take longer to stage than the actions. Custom code may need them
        staged.
        """
        if self._source.code:
            with sized_for_proofs():  # no states are stored, so their size is no concern
                return replace(self._source, size=bounds, initial=None).protocol().selecting((), ())
        model = assemble(self._source.variant, bounds)
        model.parts[:] = [part for part in model.parts if isinstance(part, ActionFunction)]
        return stage(model)


def _is_reassigned(step: Step) -> bool:
    """Whether the step needs the fourth broker (number 3), which only a reassignment brings in."""
    return step.event.event == "reassign" or step.event.broker == 3


@dataclass(slots=True)
class Gap:
    """The `shortest` run with a gap of one kind, and the number of walks that had one."""

    shortest: Outcome
    walks: int = 0


@dataclass(slots=True)
class Comparison:
    """The settings and running totals of one `conform fuzz --against`.

    `events`, `acknowledged` and `elections` count what the model followed, in all walks. A walk is `followed` if it had
    no gap and was not cut short. Of those walks, `broken` counts the ones that ended by breaking the spec's assumption,
    by clause, and `violations` the others in which Kafka itself violated a property.
    """

    version: str
    seed: int
    model: Model
    # The groups of events that `--events` allows, such as "network" and "crash".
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
    #: Careful walks skip events that would break the assumption. `recoveries` counts how they end once faults stop.
    is_careful: bool = field(default=False, kw_only=True)
    recoveries: Counter[str] = field(default_factory=Counter, kw_only=True)
    # The number of walks that could have lost data, as `Outcome.is_at_risk` defines it.
    at_risk: int = field(default=0, kw_only=True)

    def shortest_runs(self) -> list[tuple[str, Gap]]:
        """The gaps by kind, shortest first, and then the other kinds that are undecided."""
        runs = (self.undecided | self.gaps).items()
        return sorted(
            runs,
            key=lambda kind_and_gap: (
                kind_and_gap[0] not in self.gaps,
                kind_and_gap[1].shortest.length,
                kind_and_gap[0],
            ),
        )

    @property
    def left_out(self) -> list[str]:
        """What the spec lacks, and the kinds that `--events` did not ask for."""
        unwanted = (kind for kind, group in GROUP_OF.items() if group not in self.groups)
        return list(dict.fromkeys((*self.model.outside, *unwanted)))


def outcomes(ask: Ask, comparison: Comparison, walks: int) -> Iterator[Outcome]:
    """Yield the outcomes of the next walks, up to `walks` in all, without recording them in `comparison`."""
    request = {"do": "record-walk", "seed": comparison.seed, "left_out": comparison.left_out}
    request |= {"careful": True} if comparison.is_careful else {}
    for first_walk in range(comparison.walks, walks, _WALKS_PER_BATCH):
        numbers = range(first_walk, min(walks, first_walk + _WALKS_PER_BATCH))
        runs = list(map(parse_replay, ask([{**request, "number": number} for number in numbers])))
        comparison.model.prepare(runs, _SIZE_FOR_WALKS)
        for run in runs:
            yield comparison.model.compare(run, STATES_FOR_A_WALK, _SIZE_FOR_WALKS)


def compare_walks(ask: Ask, comparison: Comparison, walks: int, observer: Observer = SILENT) -> None:
    """Take that many walks and record them in `comparison`. Ctrl-C ends it early and keeps what was found."""
    shrinks_by_kind = Counter[str]()
    try:
        observer.phase("walking")
        for outcome in outcomes(ask, comparison, walks):
            shortest = _truncate_at_gap(outcome) if outcome.gap else None
            if outcome.stuck and shrinks_by_kind[outcome.kind] < _MAX_SHRINKS_PER_KIND:
                shrinks_by_kind[outcome.kind] += 1
                shortest = shrink(ask, comparison, outcome)
            _record_outcome(comparison, outcome, shortest)
            observer.done(comparison.walks, walks, "walks")
    except KeyboardInterrupt:
        comparison.is_interrupted = True


def _truncate_at_gap(outcome: Outcome) -> Outcome:
    assert outcome.stuck is not None
    steps = outcome.run.steps[: outcome.stuck.observation.length]
    return replace(outcome, run=replace(outcome.run, steps=steps, violation=None))


def _record_outcome(comparison: Comparison, outcome: Outcome, shortest: Outcome | None) -> None:
    """A gap in a shrunk run is reported even if the search could not decide the walk that it came from."""
    comparison.walks += 1
    if shortest and shortest.stuck:
        gap = (comparison.gaps if shortest.gap else comparison.undecided).setdefault(shortest.kind, Gap(shortest))
        gap.shortest = min(gap.shortest, shortest, key=lambda candidate: candidate.length)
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
    """Remove events for as long as the model stays stuck in the same way, as in delta debugging.

    Each attempt gets only a small search, so the final run may turn out to have no gap. In that case, return the
    shortest run whose gap was proved.
    """
    kind = outcome.kind
    best = outcome
    best_with_gap = outcome

    def events() -> list[Event]:
        assert best.stuck is not None
        return [step.event for step in best.run.steps[: best.stuck.observation.length]]

    def attempt(fewer_events: list[Event]) -> None:
        """Run Kafka on these events, and keep the run if it is shorter and the model is stuck in the same way."""
        nonlocal best, best_with_gap
        (response,) = ask(
            [{"do": "record", "left_out": comparison.left_out, "events": list(map(asdict, fewer_events))}]
        )
        if len(response["steps"]) < len(events()):
            trial_outcome = comparison.model.compare(parse_replay(response), _STATES_FOR_AN_ATTEMPT)
            if trial_outcome.kind == kind:
                best = trial_outcome
                best_with_gap = trial_outcome if trial_outcome.gap else best_with_gap

    previous_events = None
    while previous_events != events():
        previous_events = events()
        # First drop all events of one kind, and then ever shorter stretches of the run.
        for name in dict.fromkeys(event.event for event in previous_events):
            attempt([event for event in events() if event.event != name])
        for span in (64, 32, 16, 8, 4, 2, 1):
            for start in reversed(range(0, len(events()) - span, span if span > 2 else 1)):
                attempt(events()[:start] + events()[start + span :])
    # Judge the final run with a search of the full size.
    shortest = comparison.model.compare(_truncate_at_gap(best).run)
    if best_with_gap.gap and not (shortest.gap and shortest.kind == kind):
        return _truncate_at_gap(best_with_gap)
    return _truncate_at_gap(shortest) if shortest.stuck else shortest


def left_out_cases(ask: Ask, model: Model, outcome: Outcome) -> list[str]:
    """Return the cases outside the spec, such as a delayed response, that a stored run has before the model is stuck.

    Only walks avoid such cases. The run has a case if Kafka's states change when the harness is told to avoid that
    case.
    """
    if outcome.stuck is None:
        return []
    steps = _truncate_at_gap(outcome).run.steps
    # `KINDS` has the kinds of event, so the other names are cases.
    cases = [name for name in model.outside if name not in KINDS]
    request = {"do": "record", "events": [asdict(step.event) for step in steps]}
    runs_avoiding_case = map(parse_replay, ask([{**request, "left_out": [case]} for case in cases]))
    states = [step.state for step in steps]
    return [
        case
        for case, run in zip(cases, runs_avoiding_case, strict=True)
        if [step.state for step in run.steps[: len(steps)]] != states
    ]
