"""Checks that a proof of recovery within bounds has met the edit: some run within them must take each edited branch.

Suppose that a follower gives up if it has diverged below the leader's log start. That takes four records, so a proof
for three is true, and says nothing about the new line. No number in the edit shows this. A guard that holds back a step
of the original, or a new action, counts as a branch too, since the same bug can be written as a `require`. This code is
trusted.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from tidegauge.checker.core.result.difference import BLOCKS, GUARD, Difference
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.decide.groups.bounded import BoundedCheck, has_storable_states
from tidegauge.checker.decide.groups.checklist import CAVEATS_TITLE, Checklist
from tidegauge.checker.decide.groups.conclusion import Conclusion
from tidegauge.checker.decide.groups.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.decide.groups.rows import Plan
from tidegauge.checker.decide.methods.findings.shortcuts import list_verdict_bounds
from tidegauge.checker.decide.methods.recovery import examine_end_of_run
from tidegauge.checker.decide.methods.recovery_all_sizes import excludes_branch
from tidegauge.checker.decide.methods.sampling import make_sampler
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.restrictions.design import gather_findings
from tidegauge.checker.options import AUTO
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.internal.findings import Finding, Requirement, leave_open
from tidegauge.checker.spec.internal.meaning import is_for_all_sizes
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.parts import Branch
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Predicate, Protocol


class _Goal(NamedTuple):
    """The states in which a step takes one branch of the edit."""

    action: str
    place: SourceLocation | None
    states: ex.Expr
    event: str  # completes "No run was found in which …"
    branch: Branch | None = None  # None for a guard of an original action


def check_edited_branches(conclusion: Conclusion, max_states: int, plan: Plan) -> Iterator[Finding]:
    """Leave open each branch that no run takes, unless a stuck state is found with one more record."""
    assert conclusion.recovery is not None
    assert conclusion.recovery_verdict is not None
    bounds = {name: size for name, size in conclusion.recovery_verdict._bounds if isinstance(size, int)}
    spec = replace(conclusion.spec._resized(bounds), method=AUTO)
    with Checklist(conclusion.clock.observer, CAVEATS_TITLE).show_side_work("Looking for runs through the edit"):
        goals = _list_goals(conclusion, spec)
        traces = _find_runs(conclusion, spec, goals, max_states)
        untaken = [
            goal
            for goal, trace in zip(goals, traces, strict=True)
            if trace is None
            and _is_satisfiable(spec.full_protocol(), goal.states)
            and not (goal.branch and excludes_branch(conclusion.recovery, goal.branch))
        ]
        if untaken and (verdict := _find_stuck_with_another_record(conclusion, spec, untaken, max_states, plan)):
            conclusion.record_recovery(verdict)
            return
    # A helper's line may hold back several actions, and needs only one warning.
    for goal in {goal.place: goal for goal in reversed(untaken)}.values():
        problem = (
            f"Recovery is proved only within bounds, and no run within them was found in which {goal.event}. "
            "Beyond them, the partition may get stuck."
        )
        # Only the lemmas of a proof for all sizes can exempt a line.
        has_lemmas = conclusion.recovery.invariant_proof is not None
        advice = "Add a lemma that rules this out" if has_lemmas else "Remove this case if it cannot occur"
        yield leave_open([Requirement.THRESHOLDS], get_written_name(goal.action), problem, goal.place, advice)


def _list_goals(conclusion: Conclusion, spec: Spec) -> list[_Goal]:
    with conclusion.clock.phase("staging"), prints_aside():
        goals = (*_list_branches(spec), *_list_new_guards(spec), *_list_guards(conclusion, spec))
    return [goal for goal in goals if goal.states is not ex.FALSE]


def _list_branches(spec: Spec) -> Iterator[_Goal]:
    """Yield each side of each test that an edit follows, under the name of the first action that has it."""
    edits = get_edits(spec)
    actions: dict[Branch, str] = {}
    cases: dict[Branch, list[ex.Expr]] = defaultdict(list)
    for step in edits.as_written().steps:
        for branch, condition in step._branches:
            actions.setdefault(branch, step.action)
            cases[branch].append(ex.conjunction((step.enabled, condition)))
    for branch, action in actions.items():
        if edits.leads_to_edit(branch.place):
            event = f"this test is {'true' if branch.is_true else 'false'}"
            yield _Goal(action, branch.place, ex.disjunction(cases[branch]), event, branch)


def _list_new_guards(spec: Spec) -> Iterator[_Goal]:
    """Yield each edited line with a guard of a new action, and the states in which that line is the first to fail."""
    edits = get_edits(spec)
    protocol = edits.as_written()
    actions: dict[SourceLocation, str] = {}
    cases: dict[SourceLocation, list[ex.Expr]] = defaultdict(list)
    for step in edits.list_new_steps():
        if protocol.action_named[step.action]._is_fault:  # no recovery needs a fault
            continue
        for index, guard in enumerate(step.guard):
            if guard.place and edits.leads_to_edit(guard.place):
                actions.setdefault(guard.place, step.action)
                earlier_guards = (earlier_guard.expr for earlier_guard in step.guard[:index])
                cases[guard.place].append(ex.conjunction((*earlier_guards, ex.negate(guard.expr))))
    for place, action in actions.items():
        event = f"this line holds back {get_written_name(action)}"
        yield _Goal(action, place, ex.disjunction(cases[place]), event, Branch(place, None, is_true=False))


def _list_guards(conclusion: Conclusion, spec: Spec) -> Iterator[_Goal]:
    """Yield the guards that hold back a step of the original. Lemmas for all sizes may have dismissed some."""
    edits = get_edits(spec)
    actions = edits.as_written().action_named
    outcome = conclusion.build_outcome()
    findings = gather_findings(conclusion.spec, outcome)
    # A guard that is dismissed only within bounds may block a step beyond them, so such dismissals are dropped.
    # A dismissal covers the bounds of every verdict, so one verdict for all sizes is enough.
    if not any(map(is_for_all_sizes, list_verdict_bounds(outcome, conclusion.spec))):
        differences = (finding for finding in findings.found if isinstance(finding, Difference))
        findings = replace(findings, found=tuple(differences))
    blocks = {block.action: block for block in findings.differences if block.kind == BLOCKS and block.action in actions}
    for name, block in blocks.items():
        if not actions[name]._is_fault:  # no recovery needs a fault
            any_block = edits.find_blocking_states(name, needs_effect=True, elects=False)
            # An action whose guards are dismissed is still listed if it can lose its effect.
            is_dismissed = findings.is_dismissed(block.key._replace(rule=GUARD))
            guards = {} if is_dismissed else edits.find_blocking_guards(name)
            # A guard that runs often meet must not stand in for one that they never do.
            for place, states in ((block.place, any_block), *guards.items()):
                yield _Goal(name, place, states, f"this line holds back {name}")


def _find_runs(conclusion: Conclusion, spec: Spec, goals: Sequence[_Goal], max_states: int) -> Iterator[Trace | None]:
    """Yield for each goal a run that the evaluator has confirmed, or None if sampling finds none."""
    protocol = spec.full_protocol()
    if not has_storable_states(protocol):
        yield from (None for _ in goals)
        return
    for start in range(0, len(goals), PREDICATE_LIMIT):
        witnesses = tuple(
            Predicate(f"branch {number}", Formula(Shape.ATOM, goal.states), place=None, summary="")
            for number, goal in enumerate(goals[start : start + PREDICATE_LIMIT])
        )
        watched = replace(protocol, invariants=(), witnesses=witnesses, progress=())
        sampler = make_sampler(BoundedCheck(watched, watched, None, conclusion.options, conclusion.clock))
        yield from (sampler.advance(max_states, [witness.name]) for witness in witnesses)


def _is_satisfiable(protocol: Protocol, states: ex.Expr) -> bool:
    """Whether any state at these bounds is such a state. `recovery_thresholds.py` deals with the other branches."""
    from tidegauge.checker.core.prove.answers import Proved
    from tidegauge.checker.core.prove.sat import SatSolver
    from tidegauge.checker.core.prove.symbolic import arbitrary

    state = arbitrary(protocol.cells)
    with SatSolver(state) as solver:
        return solver.prove(-state.holds(states)) != Proved()


def _find_stuck_with_another_record(
    conclusion: Conclusion, spec: Spec, untaken: Sequence[_Goal], max_states: int, plan: Plan
) -> InvariantOutcome | None:
    """Run the plan, and then test the runs that take the missing branches there, which random runs seldom do."""
    bounds = spec.all_bounds()
    missing = {(goal.action, goal.place, goal.branch) for goal in untaken}
    with suppress(*RECOVERY_ERRORS):
        larger_spec = spec._resized({name: bounds[name] + 1 for name in ("log_size", "records")})
        check = RecoveryCheck(larger_spec, conclusion.options, conclusion.clock).run_plan(plan)
        larger_goals = _list_goals(conclusion, larger_spec)
        goals = [goal for goal in larger_goals if (goal.action, goal.place, goal.branch) in missing]
        traces = filter(None, _find_runs(conclusion, larger_spec, goals, max_states))
        while not (check.is_refuted or check.limit) and (trace := next(traces, None)):
            for evidence in examine_end_of_run(check, trace):
                check.add_evidence(evidence)
        verdict = check.verdict_or_raise()
        return verdict if verdict.trace else None
    return None
