"""Gives the one verdict that `check`, the gate, pytest and the library share. This code is trusted.

That every property holds is not enough for a pass. A leader may read what it cannot know, an action may never run, or
four replicas may lose a record. `judgement.py` has a finding for each of those, and `give_verdict` says which of them
fail. A gate also compares with `[expect]`. The other front ends call `judge_design`, which expects everything to hold.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from itertools import filterfalse
from typing import Final

from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.suite.judgement import PRECEDENCE, About, Finding, Kind, SpecResult, judge, notices_of
from tidegauge.checker._commands.suite.proofs import judge_proof
from tidegauge.checker._commands.suite.unused import inspected, unused_by, without_used
from tidegauge.checker._core.results.outcome import Explored, Objection, Outcome
from tidegauge.checker._core.results.requirements import list_requirements
from tidegauge.checker._decide.analyses.scenarios import run_scenarios, scenario_failure_outcome
from tidegauge.checker._decide.check import decided
from tidegauge.checker._decide.command import CHECK, Command
from tidegauge.checker._decide.methods.action_coverage import find_running_actions
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Expectation, Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import RESTRICTS
from tidegauge.model.errors import ExitCode

#: These notices never fail: what the spec declares, and code that no property depends on.
_HARMLESS: Final = (Kind.CHANGED, Kind.UNSELECTED, Kind.UNUSED)
#: These fail only if the spec lists what its code `restricts`, as a machine's does by default.
_WITH_RESTRICTS: Final = (Kind.RESTRICTED, Kind.UNSEEN, Kind.UNCOMPARED)
#: These make the result inconclusive, and not failed.
_UNDECIDED: Final = (Kind.AMBIGUOUS, Kind.UNSEEN, Kind.UNCOMPARED, Kind.CANNOT_FAIL, Kind.UNLIMITED)
_LACKS_DECLARATION: Final = "the spec lacks a declaration"
_MAY_BE_VACUOUS: Final = "the result may be vacuous"
#: How a headline ends for each finding that the verdicts of the properties do not show.
_SUMMARIES: Final = {
    Kind.OTHER_CLUSTER: "the design fails in another cluster",
    Kind.RESTRICTED: _LACKS_DECLARATION,
    Kind.ASSUMED: _LACKS_DECLARATION,
    Kind.UNPROVED_SHORTCUT: _LACKS_DECLARATION,
    Kind.UNEXERCISED: _MAY_BE_VACUOUS,
    Kind.UNREACHED: _MAY_BE_VACUOUS,
    Kind.IDLE: _MAY_BE_VACUOUS,
    Kind.UNHANDLED: _MAY_BE_VACUOUS,
    Kind.NOT_IDLE: "an action under never_enabled can run",
    Kind.MERGED: "the model merges steps that should be separate",
    Kind.MISNAMED: "the code has a wrong name",
    Kind.ERROR: "the proof under [certify] has an error",
    Kind.INCONCLUSIVE: "a question is open",
}


def list_findings(spec: Spec, outcome: Outcome, unreduced: Explored | None = None) -> SpecResult:
    """Return the findings and the notices, which `give_verdict` has yet to sort."""
    # A cached outcome may lack the caveats about the spec, so work them out once for all reports.
    outcome = replace(outcome, _code_findings=outcome._spec_findings(spec))
    judged = SpecResult(
        spec.name,
        str(spec.path),
        judge(spec, outcome, unreduced),
        spec,
        _omit_declared_idle(spec, outcome),
        notices=(*notices_of(spec, inspected(spec, outcome)), *unused_by(spec)),
    )
    # A run from a state that was found on disks cannot use every action, and no code of the user's is to blame.
    if traits_of(spec.protocol_source).has_initial() and not spec.code:
        return _omit_findings(judged, lambda finding: finding.kind is Kind.IDLE)
    return judged


def _omit_findings(judged: SpecResult, is_excused: Callable[[Finding], bool]) -> SpecResult:
    findings = tuple(filterfalse(is_excused, judged.findings))
    return replace(judged, findings=findings, notices=tuple(filterfalse(is_excused, judged.notices)))


def _omit_declared_idle(spec: Spec, outcome: Outcome) -> Outcome:
    names = tuple(name for name in outcome.never_enabled if name not in spec.never_enabled)
    return replace(outcome, never_enabled=names)


def give_verdict(judged: SpecResult) -> SpecResult:
    """Turn each notice that keeps a design from passing into a finding."""
    spec = judged.spec
    outcome = judged.outcome
    if spec is None or outcome is None:
        return judged
    tolerated_kinds = _list_tolerated_kinds(spec, outcome)
    findings = [*judged.findings]
    notices = []
    for notice in judged.notices:
        if notice.kind in tolerated_kinds:
            notices.append(notice)
        else:
            findings.append(replace(notice, kind=Kind.INCONCLUSIVE) if notice.kind in _UNDECIDED else notice)
    # The notices explain a failure, but only the table can allow a machine's pass.
    if all(finding.passed for finding in findings):
        findings += (
            Finding(About.SPEC, row.name, Kind.INCONCLUSIVE, f'The requirement "{row.name}" is {row.status}.')
            for row in list_requirements(spec, outcome)
            if not row.is_met
        )
    return replace(judged, findings=tuple(dict.fromkeys(findings)), notices=tuple(notices))


def _list_tolerated_kinds(spec: Spec, outcome: Outcome) -> set[Kind]:
    kinds = {*_HARMLESS}
    if RESTRICTS not in spec.document.data:
        kinds.update(_WITH_RESTRICTS)
        # A proof with inferred lemmas has replaced the search that would show whether each action runs. A user's own
        # protocol cannot opt in through `restricts`, so there an unseen action is always inconclusive.
        if outcome._account.learned and not traits_of(spec.protocol_source).is_shipped:
            kinds.remove(Kind.UNSEEN)
    return kinds


def add_objections(judged: SpecResult) -> Outcome:
    """Return the outcome with the findings that keep it from passing, and that its properties do not show."""
    outcome = judged.outcome
    assert outcome is not None
    if outcome.verdict is Verdict.VIOLATED:
        return outcome
    objections = (
        Objection(finding.kind.value, _SUMMARIES[finding.kind], finding.sentence, _get_exit_code(judged, finding))
        for finding in judged.surprises
        if finding.kind in _SUMMARIES and not (finding.is_inconclusive and outcome._is_undecided)
    )
    gravest_first = sorted(objections, key=lambda objection: PRECEDENCE.index(objection.exit_code))
    return replace(outcome, _objections=tuple(gravest_first))


def _get_exit_code(judged: SpecResult, finding: Finding) -> ExitCode:
    if finding.kind is Kind.ERROR:
        return judged.code
    return ExitCode.INCONCLUSIVE if finding.is_inconclusive else ExitCode.FAILED


# The front ends that compare with no expectation


def check_design(spec: Spec, options: Options, observer: Observer) -> Outcome:
    """Run the spec's scenarios, check it if they pass, and judge the outcome."""
    scenario_failure = scenario_failure_outcome(spec, run_scenarios(spec))
    return scenario_failure or judge_design(spec, decide_design(spec, options, observer, CHECK), options)


def decide_design(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Do all the work that a gate would do for a pass."""
    # A machine's check that judges idle actions stops at its first counterexample, which `--all` must not.
    judges_idle = command.judges_idle or (spec.is_as_written and (command.may_stop_early or not spec._edits))
    command = replace(command, judges_idle=judges_idle, seeks_stuck_state=True)
    outcome = decided(spec, options, observer, command)
    # A check that expects a violation leaves out some searches, which a pass needs.
    if outcome.verdict is Verdict.HOLDS and not spec._expects_all_to_hold:
        return decided(_expect_all_to_hold(spec), options, observer, replace(command, announces=False))
    return outcome


def judge_design(spec: Spec, outcome: Outcome, options: Options) -> Outcome:
    """Return the outcome with its objections. A search for a condition is a question, and gets none."""
    if outcome.verdict is Verdict.VIOLATED or outcome.sought or outcome.was_interrupted:
        return _omit_declared_idle(spec, outcome)
    spec = _expect_all_to_hold(spec)
    judged = list_findings(spec, outcome)
    if not spec.is_as_written:
        judged = _excuse_by_flags(judged, spec, options)
    # The project's own gate has made the proofs of the shipped specs.
    if spec.proof and not spec.section:
        proof, code = judge_proof(spec, options)
        judged = replace(judged, findings=(*judged.findings, proof), code=code)
    return add_objections(give_verdict(judged))


def _expect_all_to_hold(spec: Spec) -> Spec:
    return replace(spec, expect=dict.fromkeys(spec.invariants, Expectation()), counts=None)


def _excuse_by_flags(judged: SpecResult, spec: Spec, options: Options) -> SpecResult:
    """Excuse what is idle only because of a bound that the user gave, as `restart` is with `--crashes 0`.

    The spec's list `never_enabled` is about its own bounds and rules, and so is not tested.
    """
    excused_actions = {*spec.never_enabled}
    written_bounds = (spec.written_source or spec.protocol_source).bounds()
    written_spec = spec._resized({name: size for name, size in written_bounds.items() if name in spec.all_bounds()})
    if written_spec.protocol_source != spec.window().protocol_source:
        idle = (finding for finding in (*judged.surprises, *judged.notices) if finding.about is About.ACTION)
        idle_actions = {finding.name for finding in idle} - excused_actions
        excused_actions |= find_running_actions(written_spec, idle_actions, options)
        (judged,) = without_used([judged], [written_spec])
    return _omit_findings(judged, lambda finding: finding.about is About.ACTION and finding.name in excused_actions)
