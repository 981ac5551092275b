"""Starts the later parts of a check on spare cores, while the main process proves the invariants.

The parts are the proof of recovery within bounds, and each row of a machine's plans that checks harsher versions. Such
a row is rehearsed: it runs as if every property had been proved. When its turn comes, the main process takes over what
it has yielded, provided that the rehearsal's premises have come true. A rehearsal that overturns a verdict gives no
result, so the main process itself finds each counterexample that changes a verdict. This code is trusted.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.cache import IN_USE
from tidegauge.checker.base.cgroup import has_room_for_workers
from tidegauge.checker.base.limits import most_memory
from tidegauge.checker.base.observer import Stoppable
from tidegauge.checker.base.parts import Parts
from tidegauge.checker.base.processes import processes_for
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.choose_plan import tries_all_sizes
from tidegauge.checker.checks.command import CHECK, Command
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.diagnostics import ClusterAssumption, ClusterStepFailed
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.partial_results import PARTIAL_RESULTS, PartialResults, current_results
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.checks.rows import MethodResult, Row, is_met
from tidegauge.checker.checks.spec_variants import list_edited_actions, states_cluster
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.finding_kinds import Finding
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.methods.plans.recovery_plans import BRIEF_RECOVERY, RECOVERY
from tidegauge.checker.methods.plans.shared_rows import INDUCTION
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.review.clusters.losses import OTHER_CLUSTERS
from tidegauge.checker.review.clusters.stuck_states import STUCK_CLUSTERS
from tidegauge.checker.review.plan import HARSHER_VERSIONS
from tidegauge.checker.review.properties.unstable import STABILITY
from tidegauge.checker.review.scopes import list_holding, list_proved
from tidegauge.checker.review.shortcuts.undone import WITHOUT_SHORTCUTS, get_lemma_notes
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.internal.switches import switched
from tidegauge.model.language.recovery import RECOVERABILITY

#: About the most that a process takes for one part.
_BYTES_PER_PROCESS: Final = 2**30
#: A worker gets a row by its name, since a row has functions that cannot be sent.
_ROWS: Final = {row.name: row for row in (STUCK_CLUSTERS, STABILITY, WITHOUT_SHORTCUTS, OTHER_CLUSTERS)}


def count_spare_workers(spec: Spec, options: Options) -> int:
    """Return how many processes may work beside the main one without sharing a core or scarce memory."""
    wanted_count = max(options.workers, options._processes_for_parts)
    if wanted_count == 1 or not spec._expects_all_to_hold or options.memory_limit or not has_room_for_workers():
        return 0
    affordable_count = (most_memory() or 0) // _BYTES_PER_PROCESS
    return max(0, min(processes_for(wanted_count, wanted_count), affordable_count) - 1)


class LaterParts:
    """The parts of the check whose request is this conclusion."""

    def __init__(self, request: Conclusion, parts: Parts) -> None:
        self.parts = parts
        self._request = request
        self._options = replace(request.options, workers=1, _processes_for_parts=1)

    def start(
        self, key: str, function: Callable[..., object], spec: Spec, *more: object, is_urgent: bool = False
    ) -> None:
        self.parts.start(key, _run_part, function, spec, self._options, *more, is_urgent=is_urgent)

    def start_recovery(self, is_urgent: bool = False) -> None:
        # A proof for the lossy network covers the spec's own network too, so one part answers both questions.
        if (recovery := self._request.recovery) and len(recovery.spec.invariants) > 1:
            spec = (recovery.lossy_check or recovery).spec
            self.start(RECOVERABILITY, prove_recovery, spec, is_urgent=is_urgent)

    def start_ready(self, check: Group) -> None:
        """Start the parts of a machine that need no more than this check has. Its cheap searches have found no bug."""
        request = self._request
        notes = Account()
        rows = [STUCK_CLUSTERS, STABILITY]
        if isinstance(check, MachineCheck):  # the proof at the base bounds has shown which lemmas the design needs
            notes = check.base_check.notes
            rows.append(WITHOUT_SHORTCUTS)
            # With new actions, the original's plans of recovery seldom fit, and the part is then needed soon.
            self.start_recovery(is_urgent=bool(check.edits.new_actions()))
            has_no_general_proof = check.auxiliaries.has_history or check.edits.in_any_cluster() is None
            if has_no_general_proof and not states_cluster(check.spec):
                self.start(OTHER_CLUSTERS.name, _rehearse_other_clusters, check.spec)
        elif not tries_all_sizes(request.spec, request.options, request.command):
            self.start_recovery(is_urgent=True)
        as_if_proved = _suppose_proved(request.spec, self._options, request.command, notes)
        for row in rows:
            if all(is_met(condition, as_if_proved) for condition in (*HARSHER_VERSIONS.when, *row.when)):
                self.start(row.name, _rehearse_finding, request.spec, row.name, request.command, get_lemma_notes(notes))

    def take_results(self, check: Group, row: Row) -> Sequence[MethodResult] | None:
        """Return what the row yields on this check, if a rehearsal has shown that."""
        if _ROWS.get(row.name) is not row:
            return None
        if isinstance(check, Conclusion):  # the turns of these two are over
            self.parts.drop(RECOVERABILITY)
            self.parts.drop(OTHER_CLUSTERS.name)
        with self._request.clock.phase("searching deeper"):
            premises, results = self.parts.take(row.name) or (None, None)
        return results if premises == _list_premises(check, row) else None


def _run_part(function: Callable[..., object], spec: Spec, options: Options, *more: object) -> object:
    """Give a part the cache, and keep its verdicts out of the report, also if the main process runs it."""
    main_results = current_results()
    own_results = PartialResults()
    try:
        with switched(IN_USE, options.kept()), switched(PARTIAL_RESULTS, own_results):
            return function(spec, options, *more)
    finally:
        main_results.is_interrupted |= own_results.is_interrupted


def _list_premises(check: Group, row: Row) -> tuple[object, ...]:
    """Return those of the check's earlier results on which the row's answer depends."""
    if isinstance(check, MachineCheck):
        failures = check.latest(ClusterStepFailed), check.latest(ClusterAssumption)
        # The edited actions matter only to a cheap test that needs the written lemmas.
        return failures, check.written_lemmas_suffice and list_edited_actions(check.spec, check.base_check.notes)
    assert isinstance(check, Conclusion)
    if row is WITHOUT_SHORTCUTS:
        return (
            check.tried_all_sizes,
            list_holding(check),
            list_proved(check),
            get_lemma_notes(check.build_outcome()._account),
        )
    return (check.tried_all_sizes,)


def _suppose_proved(spec: Spec, options: Options, command: Command, notes: Account) -> Conclusion:
    """Return a conclusion in which the invariants and recovery hold. Only a rehearsal may see it."""
    conclusion = Conclusion(spec, options, options.clock(Stoppable()), command)
    names = (name for name in spec.invariants if name not in (*spec.vocabulary().progress, RECOVERABILITY))
    is_for_all_sizes = tries_all_sizes(spec, options, command)
    bounds = tuple((name, UNBOUNDED) for name in SIZES) if is_for_all_sizes else ()
    verdicts = tuple(InvariantOutcome(name, Verdict.HOLDS, _bounds=bounds) for name in names)
    outcome = replace(unfinished((), Stopped.SETTLED), invariants=verdicts, _account=notes)
    conclusion.finish_main_phase(outcome, is_for_all_sizes)
    if RECOVERABILITY in spec.invariants:
        conclusion.record_recovery(InvariantOutcome(RECOVERABILITY, Verdict.HOLDS, is_about_runs=True, _bounds=bounds))
    return conclusion


def _rehearse(check: Group, row: Row) -> tuple[object, Sequence[MethodResult]] | None:
    """Return the premises, and what the row yields. A run with lowered numbers is left out, to be shown when found."""
    premises = _list_premises(check, row)
    results = [*check.call_method(row)]
    has_run = any(isinstance(result, Finding) and result.run for result in results)
    return None if has_run else (premises, results)


def _rehearse_finding(
    spec: Spec, options: Options, row_name: str, command: Command, notes: Account
) -> tuple[object, Sequence[MethodResult]] | None:
    conclusion = _suppose_proved(spec, options, command, notes)
    holding_names = list_holding(conclusion)
    rehearsal = _rehearse(conclusion, _ROWS[row_name])
    return rehearsal if list_holding(conclusion) == holding_names else None


def _rehearse_other_clusters(spec: Spec, options: Options) -> tuple[object, Sequence[MethodResult]] | None:
    clock = options.clock(Stoppable())
    base_check = BoundedCheck.from_spec(spec, replace(options, method=QUICK), clock, CHECK)
    base_check.run_plan([INDUCTION]).raise_if_stopped()  # this shows whether the written lemmas suffice
    check = MachineCheck(spec, spec.invariants, options, clock, CHECK, base_check=base_check)
    check.note_unedited({*spec.vocabulary().actions} - {*get_edits(spec).actions()})
    return _rehearse(check, OTHER_CLUSTERS)


def prove_recovery(spec: Spec, options: Options) -> tuple[InvariantOutcome | RecoveryNotProved, object] | None:
    """Return a proof of `Recoverability` or the reason why there is none, with its candidate. A trace gives None.

    For a machine, a long attempt is wasted if the invariants stay unproved, since the check cannot pass then. That may
    not be known yet, so try briefly, and let the main process retry a failure.
    """
    check = RecoveryCheck(spec, options, options.clock(Stoppable()))
    try:
        outcome = check.run_plan(BRIEF_RECOVERY if spec._is_machine else RECOVERY).verdict_or_raise()
    except RecoveryNotProved as failure:
        return None if spec._is_machine else (failure, check.candidate)
    return (outcome, check.candidate) if outcome.verdict is Verdict.HOLDS else None
