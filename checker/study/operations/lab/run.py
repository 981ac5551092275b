"""Replays a model's trace on a new Kafka cluster for `tidegauge lab run`, and compares Kafka with the model.

Suppose that the model says that the acknowledged record m0 gets lost. `open_cluster` provides a driver, the object that
controls and queries the real brokers. `_force_move` makes them take one step of the plan, and compares their leader,
ISR and logs (a `View`) with the model's. After the last step, `_execute_plan` ends all faults and reads the partition
back. The run passes if everything matched and m0 is indeed gone.

With a protective setting (`controls`) or the user's patched Kafka classes (`_patch`), the goal is the opposite: nothing
may be lost. A scenario is a plan without a trace, so it has no predictions to compare.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from tidegauge.checker.base.files import require_folder
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.study.operations.lab.cluster import Intervention, Pause, RunningCluster
from tidegauge.checker.study.operations.lab.driver import Driver
from tidegauge.checker.study.operations.lab.nodes import LabError, Nodes
from tidegauge.checker.study.operations.lab.pauses import Pauser
from tidegauge.checker.study.operations.lab.plan import Move, Plan
from tidegauge.checker.study.operations.lab.predictions import (
    EpochAnswer,
    View,
    deleted_in,
    differences,
    epoch_answers,
    surviving_records,
    view_of,
)
from tidegauge.checker.study.operations.lab.properties import History, Violation, judge
from tidegauge.checker.study.operations.lab.relay import Relay
from tidegauge.checker.study.operations.lab.settings import Settings, broker_id, name_of
from tidegauge.checker.study.operations.lab.workspace import workspace
from tidegauge.model.errors import ExitCode, OutputError


@dataclass(frozen=True, slots=True)
class StepResult:
    """`differences` names the fields of the two views that disagree."""

    step: str
    predicted: View
    observed: View
    differences: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class EpochQuery:
    """An OffsetsForLeaderEpoch request and its response."""

    replica: str
    current_leader_epoch: int
    leader_epoch: int
    predicted: EpochAnswer
    observed: EpochAnswer


@dataclass(frozen=True, slots=True)
class Records:
    """What producers had acknowledged, what a consumer read once the cluster had recovered, and what was deleted on
    purpose."""

    acknowledged: tuple[str, ...]
    read_back: tuple[str, ...]
    deleted: tuple[str, ...] = ()

    @property
    def lost(self) -> tuple[str, ...]:
        return tuple(value for value in self.acknowledged if value not in (*self.read_back, *self.deleted))


@dataclass(frozen=True, slots=True)
class LabResult:
    """`predicted` is None if the trace ends without a running leader, and `violation` if it is no counterexample.
    The steps of a scenario have the observed view on both sides. Only a patched run has `_accepts_writes`."""

    name: str
    settings: Settings
    brokers: int
    steps: tuple[StepResult, ...]
    predicted: Records | None
    observed: Records
    queries: tuple[EpochQuery, ...]
    violation: Violation | None = None
    interventions: tuple[Intervention, ...] = ()
    pauses: tuple[Pause, ...] = ()
    # What clients saw during the run, from which the violation is judged.
    _history: History = field(default_factory=History, kw_only=True)
    _notes: tuple[str, ...] = field(default=(), kw_only=True)
    _is_scenario: bool = field(default=False, kw_only=True)
    _accepts_writes: bool | None = field(default=None, kw_only=True)

    @property
    def first_difference(self) -> int | None:
        """The number of the step at which Kafka departed from the trace."""
        return next((number for number, step in enumerate(self.steps, start=1) if step.differences), None)

    @property
    def _follows_trace(self) -> bool:
        predicted = self.predicted or self.observed
        return (
            self.first_difference is None
            and (predicted.read_back, predicted.lost) == (self.observed.read_back, self.observed.lost)
            and all(query.predicted == query.observed for query in self.queries)
        )

    @property
    def as_predicted(self) -> bool:
        """Kafka followed the trace, and clients saw the violation that it claims."""
        return self._follows_trace and (self.violation is None or self.violation.outcome == "observed")

    @property
    def passed(self) -> bool:
        """A control run or a patched one passes if clients see neither a loss nor the violation, and a patched
        partition goes on accepting writes. Any other run passes if it goes as predicted."""
        return self._exit_code == ExitCode.PASSED

    @property
    def _exit_code(self) -> ExitCode:
        outcome = self.violation.outcome if self.violation else None
        if self.settings.controls or self.settings._patch:
            failed = bool(self.observed.lost) or outcome == "observed" or self._accepts_writes is False
        else:
            failed = not self._follows_trace or outcome == "not-observed"
        if failed:
            return ExitCode.FAILED
        return ExitCode.INCONCLUSIVE if outcome == "not-checked" else ExitCode.PASSED


def run_plan(plan: Plan, keep: Path | None = None, observer: Observer = SILENT) -> LabResult:
    """The nodes' files stay in `keep`, if given. Raises `MissingError`, `OutputError` and `LabError`."""
    if keep is not None:
        require_folder(keep)
        if keep.exists() and any(keep.iterdir()):
            raise OutputError(f"{keep} is not empty", instead="Give --keep a new or empty directory")
    observer.phase(f"starting Kafka {plan.settings.version}")
    with open_cluster(plan, keep) as driver:
        result = _execute_plan(plan, driver, observer)
        observer.phase("stopping Kafka")
        driver._nodes.save_class_archive()
    return result


@contextlib.contextmanager
def open_cluster(plan: Plan, keep: Path | None) -> Iterator[RunningCluster]:
    """The plan's cluster, with no node started yet. Leaving the block kills them all."""
    with contextlib.ExitStack() as stack:
        space = stack.enter_context(workspace())
        brokers = [*plan.brokers, *filter(None, [plan.settings._spare])]
        nodes = stack.enter_context(contextlib.closing(Nodes(plan.settings, brokers, space, keep or space.folder)))
        nodes.folder.mkdir(parents=True, exist_ok=True)
        # On leaving, raise if a patched node has logged that its classes do not fit Kafka's.
        stack.callback(nodes._require_linked)
        driver: RunningCluster
        # `Driver` orders messages through a proxy, the relay. Without one, `Pauser` uses signals such as SIGSTOP.
        if plan.settings._has_relay:
            driver = Driver(plan.settings, nodes, stack.enter_context(contextlib.closing(Relay(nodes.ports))))
        else:
            driver = Pauser(plan.settings, nodes)
        stack.callback(driver.close)
        yield driver


def _execute_plan(plan: Plan, driver: RunningCluster, observer: Observer) -> LabResult:
    with _label_errors("setup"):
        for operation in plan.setup:
            operation(driver)
        driver.mark()
        driver._read_everywhere()
    observer.phase("replaying")
    steps: list[StepResult] = []
    # This stays true until Kafka first differs from the model. The remaining steps are run even then.
    on_trace = True
    for number, move in enumerate(plan.moves, start=1):
        with _label_errors(f"step {number}, {move.text}"):
            steps.append(_force_move(plan, move, driver, on_trace))
        on_trace = on_trace and not steps[-1].differences
        observer.done(number, len(plan.moves), "steps")
    observer.phase("recovering")
    final_state = plan.moves[-1].state if plan.moves else plan.start
    surviving = None if plan._is_scenario else surviving_records(final_state)
    predicted = (
        None if surviving is None else Records(view_of(final_state).acknowledged, surviving, deleted_in(final_state))
    )
    with _label_errors("recovery"):
        read_back = driver.recover()
        # If Kafka has followed the trace, also ask brokers where each epoch ends, to compare with the model's answers.
        queries: list[EpochQuery] = []
        if predicted and on_trace:
            for name, current, epoch, model_answer in epoch_answers(final_state):
                kafka_answer = driver.epoch_end(broker_id(name), current, epoch)
                queries.append(EpochQuery(name, current, epoch, model_answer, kafka_answer))
        history = driver._finish()
        accepts_writes = driver._accepts_writes() if plan.settings._patch else None
    return LabResult(
        plan.name,
        plan.settings,
        len(driver._brokers),
        tuple(steps),
        predicted,
        Records(history.acknowledged, read_back, history.deleted),
        tuple(queries),
        judge(plan._violates, history) if plan._violates else None,
        tuple(driver._interventions),
        tuple(driver._pauses),
        _history=history,
        _notes=(*plan._notes, *driver._skipped),
        _is_scenario=plan._is_scenario,
        _accepts_writes=accepts_writes,
    )


@contextlib.contextmanager
def _label_errors(phase: str) -> Iterator[None]:
    try:
        yield
    except (LabError, ConnectionError, TimeoutError) as error:
        raise LabError(f"{phase}: {error}", instead="--keep DIR saves the nodes' logs") from error


def _force_move(plan: Plan, move: Move, driver: RunningCluster, on_trace: bool) -> StepResult:
    predicted = None if plan._is_scenario else view_of(move.state)
    for operation in move.operations:
        operation(driver)
    if predicted and on_trace and plan.settings._has_relay:  # no operation of `Driver` waits for acknowledgements
        driver.poll(lambda: set(predicted.acknowledged) <= set(driver.acknowledged()))
    # End the step, and note what a consumer can read from each broker, from which a violation is judged.
    driver.mark()
    driver._read_everywhere()
    observed = _observe(plan, driver)
    if predicted is None:
        return StepResult(move.text, observed, observed, ())
    # An ISR shrinks on a real timer. If that drops the wrong follower, the run has failed, and not the model.
    wrongly_removed = set(predicted.isr) - set(observed.isr)
    if on_trace and plan.settings.shrinks and move.action == "controller_alters_isr" and wrongly_removed:
        raise LabError("the leader's lag timer expired out of turn, and it requested a different ISR")
    return StepResult(move.text, predicted, observed, differences(predicted, observed, _unknown_elr(plan)))


def _unknown_elr(plan: Plan) -> frozenset[str]:
    """Return the brokers whose ELR membership is not compared.

    Setting up the replacement of a replica leaves the brokers that start fenced in the ELR.
    """
    quorum = plan.start["quorum"]
    if quorum.get("adding"):
        return frozenset(quorum["fenced"])
    return frozenset()


def _observe(plan: Plan, driver: RunningCluster) -> View:
    partition = driver.partition()
    return View(
        name_of(partition.leader) if partition.leader >= 0 else None,
        partition.leader_epoch,
        tuple(sorted(map(name_of, partition.isr))),
        tuple(sorted(map(name_of, partition.elr))),
        driver.acknowledged(),
        {name_of(broker): driver.log(broker) for broker in plan.brokers},
        driver._get_consumed_values(),
    )
