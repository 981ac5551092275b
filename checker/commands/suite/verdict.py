"""Gives the one verdict that `check`, the gate, pytest and the library share. This code is trusted.

`judge_outcome` compares a check with the spec's `[expect]`, as a gate does. The other front ends call `judge_design`,
which expects everything to hold. Either gives a `Result`, whose judgements decide the exit code.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Verdict, blame_stop
from tidegauge.checker.commands.suite.judgement import judge, warn_of_idle_actions
from tidegauge.checker.commands.suite.notices import list_notices
from tidegauge.checker.commands.suite.proofs import judge_proof
from tidegauge.checker.commands.suite.unused import unused_by, without_used
from tidegauge.checker.core.result.finding_kinds import About, Finding, FindingKind
from tidegauge.checker.core.result.outcome import Explored, Outcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.decide.analyses.scenarios import run_scenarios, scenario_failure_outcome
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.command import CHECK, Command
from tidegauge.checker.decide.finish import finish_result
from tidegauge.checker.decide.methods.action_coverage import find_running_actions
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Expectation, Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import RESTRICTS
from tidegauge.checker.spec.proof import ALL_SIZES


def judge_outcome(
    spec: Spec, outcome: Outcome, unreduced: Explored | None = None, proof: Finding | None = None
) -> Result:
    """Return the result with every finding that has an effect on a pass. `proof` is the one for `[certify]`."""
    result = finish_result(spec, outcome)
    judgements = [*judge(spec, outcome, result.findings, unreduced)]
    if proof:
        judgements.append(proof)
    notices = (*list_notices(result), *warn_of_idle_actions(spec, outcome), *unused_by(spec))
    judgements += (notice._replace(is_tolerated=_is_tolerated(notice, result)) for notice in notices)
    # The notices explain a failure, but only the table can allow a machine's pass.
    judgements += (
        Finding(FindingKind.UNMET, f'The requirement "{row.name}" is {row.status}.', row.name)
        for row in result.requirements
        if not row.is_met
    )
    result = replace(result, judgements=tuple(dict.fromkeys(judgements)))
    # A run from a state that was found on disks cannot use every action, and no code of the user's is to blame.
    if traits_of(spec.protocol_source).has_initial() and not spec.code:
        return result.omit_judgements(lambda finding: finding.kind is FindingKind.IDLE_ACTION)
    return result


def _is_tolerated(notice: Finding, result: Result) -> bool:
    # A proof with inferred lemmas has replaced the search that would show whether each action runs. A user's own
    # protocol cannot opt in through `restricts`, so there an unseen action is always inconclusive.
    is_own_protocol = not traits_of(result.spec.protocol_source).is_shipped
    if notice.kind is FindingKind.UNSEEN_ACTION and result.outcome._account.learned and is_own_protocol:
        return False
    return notice.kind.needs_restricts and RESTRICTS not in result.spec.document.data


# The front ends that compare with no expectation


def check_design(spec: Spec, options: Options, observer: Observer, command: Command = CHECK) -> Result:
    """Run the spec's scenarios, check it if they pass, and judge the outcome."""
    scenario_failure = scenario_failure_outcome(spec, run_scenarios(spec))
    return judge_design(spec, scenario_failure or decide_design(spec, options, observer, command), options)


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


def judge_design(spec: Spec, outcome: Outcome, options: Options) -> Result:
    """Return the result with its judgements. A mere search for a condition is a question, and gets none."""
    is_question = outcome.sought and not outcome.invariants
    if outcome.verdict is Verdict.VIOLATED or is_question or outcome.was_interrupted:
        return finish_result(spec, outcome)
    strict_spec = _expect_all_to_hold(spec)
    # The project's own gate has made the proofs of the shipped specs.
    proof = judge_proof(strict_spec, options) if spec.proof and not spec.section else None
    result = judge_outcome(strict_spec, outcome, proof=proof)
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
