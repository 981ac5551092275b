"""Gives the one verdict that `check`, the gate, pytest and the library share. This code is trusted.

A gate calls `judge_outcome` to compare a check with the spec's `[expect]`. The other front ends call `conclude_design`,
which expects everything to hold. Either gives a `Result`, whose judgements decide the exit code.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Verdict, blame_stop
from tidegauge.checker.checks.command import CHECK, Command
from tidegauge.checker.commands.suite.proofs import judge_proof
from tidegauge.checker.core.result.finding_kinds import About
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.decide.analyses.scenarios import run_scenarios, scenario_failure_outcome
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.finish import finish_result, judge_outcome
from tidegauge.checker.methods.action_coverage import find_running_actions
from tidegauge.checker.options import Options
from tidegauge.checker.review.code.inspection import inspect_outcome
from tidegauge.checker.review.code.unused import without_used
from tidegauge.checker.review.comparison.design import with_code_findings
from tidegauge.checker.spec import Expectation, Spec
from tidegauge.checker.spec.proof import ALL_SIZES


def check_design(spec: Spec, options: Options, observer: Observer, command: Command = CHECK) -> Result:
    """Run the spec's scenarios, check it if they pass, and judge the outcome."""
    scenario_failure = scenario_failure_outcome(spec, run_scenarios(spec))
    return conclude_design(spec, scenario_failure or decide_design(spec, options, observer, command), options)


def decide_design(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Do all the work that a gate would do for a pass."""
    # A machine's check that judges idle actions stops at its first counterexample, which `--all` must not.
    judges_idle = command.judges_idle or (spec.is_as_written and (command.may_stop_early or not spec._is_machine))
    command = replace(command, judges_idle=judges_idle, seeks_stuck_state=True)
    outcome = decided(spec, options, observer, command)
    # A check that expects a violation leaves out some searches, which a pass needs.
    if outcome.verdict is Verdict.HOLDS and not spec._expects_all_to_hold:
        return decided(_expect_all_to_hold(spec), options, observer, replace(command, announces=False))
    # `--all` chooses no bounds, so if it finds nothing to list, the design still needs its proof for all sizes.
    if outcome.verdict is Verdict.HOLDS and command.finds_endings and spec._is_machine and spec.method == ALL_SIZES:
        return replace(decide_design(spec, options, observer, CHECK), threats=outcome.threats)
    return outcome


def conclude_design(spec: Spec, outcome: Outcome, options: Options) -> Result:
    """Do what a pass needs beside the check, and judge the outcome.

    A mere search for a condition is a question, and gets no judgements.
    """
    is_question = outcome.sought and not outcome.invariants
    if outcome.verdict is Verdict.VIOLATED or is_question or outcome.was_interrupted:
        return finish_result(spec, with_code_findings(spec, outcome))
    strict_spec = _expect_all_to_hold(spec)
    # The project's own gate has made the proofs of the shipped specs.
    proof = judge_proof(strict_spec, options) if spec.proof and not spec.section else None
    result = judge_outcome(strict_spec, inspect_outcome(strict_spec, outcome), proof=proof)
    if not spec.is_as_written:
        result = _excuse_by_flags(result, options)
    return replace(finish_result(spec, result.outcome), judgements=result.judgements)


def attach_judgement(result: Result) -> Outcome:
    """Return the outcome with the result's verdict and exit code, and with each objection as a reason."""
    outcome = result.outcome
    for objection in result.objections:
        outcome = outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, objection.sentence))
    return replace(outcome, _judgement=(result.verdict, result.exit_code))


def _expect_all_to_hold(spec: Spec) -> Spec:
    return replace(spec, expect=dict.fromkeys(spec.invariants, Expectation()), counts=None)


def _excuse_by_flags(result: Result, options: Options) -> Result:
    """Excuse what is idle only because of a bound that the user gave, as `restart` is with `--crashes 0`.

    The spec's list `never_enabled` is about its own bounds and rules, and so is not tested.
    """
    spec = result.spec
    excused_actions = {*spec.never_enabled}
    written_bounds = (spec.written_source or spec.protocol_source).bounds()
    written_spec = spec._resized({name: size for name, size in written_bounds.items() if name in spec.all_bounds()})
    if written_spec.protocol_source != spec.window().protocol_source:
        idle = (finding for finding in result.judgements if finding.about is About.ACTION)
        idle_actions = {finding.name for finding in idle} - excused_actions
        try:
            excused_actions |= find_running_actions(written_spec, idle_actions, options)
        except LimitReached as limit:  # the actions may well run, so they leave the result open and do not fail it
            excused_actions |= idle_actions
            reason = blame_stop(ReasonKind.REQUEST, "The search for idle actions did not finish", limit.stopped)
            result = replace(result, outcome=result.outcome.with_reason(reason))
        (result,) = without_used([result], [written_spec])
    return result.omit_judgements(lambda finding: finding.about is About.ACTION and finding.name in excused_actions)
