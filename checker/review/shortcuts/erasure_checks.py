"""Checks that a user's edit of a shipped model has not made one of that model's simplifications unsafe.

For example, the original forgets a request in flight once it must be outdated. A real sender cannot take a request
back, but that is harmless as long as the request would be rejected anyway. An edit elsewhere may keep it valid for
longer. Forgetting it could then hide a loss, and the check would pass wrongly.

A `Shortcut` describes such a case: the `action`, the `rule` that it must keep, and the states from which it would break
the rule (`breaches`). Those must be unreachable at all the bounds that a verdict covers (its scope). This is trusted
code, with three outcomes:

    They are proved unreachable, and the report says nothing.
    A run reaches one. The model then lacks the runs in which the request still arrives, just as if the edit forbade
        them. So this is reported as a restriction (a `Difference`), which the spec must accept under `restricts`.
    Neither is shown, and the report warns with a `Finding`.

`prove_for_all_sizes` runs right after the invariants were proved for all sizes, to reuse that proof's lemmas.
`check_shortcuts` runs once the verdicts are in, and handles the rest with a nested plan.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final, NamedTuple

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.bounded import BoundedCheck, has_storable_states
from tidegauge.checker.checks.checklist import COMPARING
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import Block, Plan, Row
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS
from tidegauge.checker.core.result.difference import WEAKENS, Difference
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import scope_text
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans.conditions import wants_counterexample
from tidegauge.checker.methods.plans.shared_rows import INDUCTION, SHORT_BFS, SIDE_SAMPLING, TRIAL_BFS, learning_row
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.review.conditions import (
    has_good_verdict,
    is_machine,
    tests_vacuity,
)
from tidegauge.checker.review.scopes import list_verdict_bounds, spec_above_edited_constants
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import RESTRICTS
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelFault, SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import apply, evaluate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol, State
from tidegauge.model.language.staging.functions import adding

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.all_sizes.proof import Induction
    from tidegauge.checker.kafka.machine.edits import MachineEdits
    from tidegauge.checker.review.shortcuts.erasures import Shortcut


class _Answer(NamedTuple):
    is_proved_safe: bool
    restriction: Difference | None = None  # set if a run breaks the rule


def prove_for_all_sizes(check: MachineCheck, induction: Induction, scope: Scope) -> None:
    """Note the shortcuts that the lemmas of a finished proof show to be safe in its scope.

    The notes become the `_account` of the check's outcome, where `_judge_shortcut` finds them.
    """
    from tidegauge.checker.core.prove.all_sizes.solver import solver_tuning
    from tidegauge.checker.review.shortcuts.erasures import list_shortcuts

    # If the model or the solver refuses the bounds, nothing is noted, and `check_shortcuts` takes over.
    with suppress(*BOUNDS_ERRORS), check.clock.phase(COMPARING), solver_tuning():
        for shortcut in list_shortcuts(check.edits):
            # A step that always satisfies `exemption` need not keep the rule.
            if induction.proves_rule(shortcut.action, shortcut.rule, shortcut.exemption, shortcut.further_lemmas):
                check.note_proved(shortcut.question, scope)


def check_shortcuts(check: Conclusion, plan: Plan) -> Iterator[Finding | Difference]:
    """Report each shortcut that is not proved safe wherever an invariant holds. The plan decides at fixed bounds."""
    from tidegauge.checker.review.shortcuts.erasures import list_shortcuts

    assert check.findings is not None
    reported = {(difference.action, difference.rule): difference for difference in check.findings.differences}
    unsafe_names = set()
    for shortcut in list_shortcuts(get_edits(check.spec)):
        if shortcut.name in unsafe_names:  # one declaration covers both rules on requests
            continue
        # If the action's own edit breaks the rule in some state, that stands unless lemmas rule the state out.
        restriction = reported.get((shortcut.action, shortcut.rule_name))
        search_plan = plan
        if restriction:
            search_plan = ()
        if finding := _judge_shortcut(check, shortcut, search_plan):
            unsafe_names.add(shortcut.name)
            if not restriction:
                yield finding
        elif restriction:
            yield Finding(FindingKind.DISMISSED, "", restriction.key.question)


def _judge_shortcut(conclusion: Conclusion, shortcut: Shortcut, plan: Plan) -> Difference | Finding | None:
    """Return a restriction with its run, a warning, or None if the shortcut is safe in the scope of every verdict."""
    outcome = conclusion.build_outcome()
    already_proved = outcome._account.safe_shortcuts
    for bounds in list_verdict_bounds(outcome, conclusion.spec):
        if (shortcut.question, bounds) in already_proved:
            continue
        fixed_bounds = {name: value for name, value in bounds if isinstance(value, int)}
        is_bounded = len(fixed_bounds) == len(bounds)
        # Checks at fixed bounds can show that a shortcut is unsafe, but not that it is safe for all sizes.
        is_proved = is_bounded
        for spec in _list_specs_to_try(conclusion.spec, fixed_bounds, is_bounded):
            answer = _decide_at_bounds(spec, shortcut.question, plan, conclusion.options, conclusion.clock)
            if answer.restriction is not None:
                return answer.restriction
            is_proved = is_proved and answer.is_proved_safe
        if not is_proved:
            return _describe_open_shortcut(shortcut, scope_text(bounds))
    return None


def _list_specs_to_try(spec: Spec, fixed_bounds: dict[str, int], is_bounded: bool) -> list[Spec]:
    """Return the spec at its own bounds, where a run is cheapest to find, and then at the verdict's, if they differ.

    For a verdict on all sizes, bounds above the numbers in the edited code have to stand in.
    """
    finite_spec = spec.window()  # the same spec, but with a number for `--epochs unbounded`
    larger_spec = spec._resized(fixed_bounds) if is_bounded else spec_above_edited_constants(spec)
    if larger_spec and larger_spec.all_bounds() != finite_spec.all_bounds():
        return [finite_spec, larger_spec]
    return [finite_spec]


def _decide_at_bounds(spec: Spec, question: str, plan: Plan, options: Options, clock: Clock) -> _Answer:
    """Decide at this spec's bounds whether the shortcut is safe. Its `question` identifies it at any bounds."""
    from tidegauge.checker.review.shortcuts.erasures import list_shortcuts

    # Any counterexample will do here, and the user's limits and folders are meant for the main search only.
    options = replace(options, method=QUICK, depth=None, max_states=None, coverage=False)
    options = replace(options, scratch=None, checkpoint=None, resume=None, cluster=None)
    edits = get_edits(spec)
    # If the model or the solver refuses these bounds, the question stays open.
    with suppress(*BOUNDS_ERRORS), sized_for_proofs(), prints_aside():
        with clock.phase(COMPARING):
            full_protocol = spec.full_protocol()
            # A `Shortcut` has the steps and formulas of one size, so get the version for these bounds.
            shortcut = next((shortcut for shortcut in list_shortcuts(edits) if shortcut.question == question), None)
            if shortcut is None:  # at these bounds, no step of the action erases a message
                return _Answer(is_proved_safe=True)
            # `breaches` pairs each step with the condition under which it breaks the rule. The goal is the invariant
            # that none of these conditions is ever true.
            is_safe = ex.negate(ex.disjunction(states for _, states in shortcut.breaches))
            goal = Predicate(shortcut.name, Formula(Shape.ATOM, is_safe), place=None, summary="")
            if _follows_from_lemmas(full_protocol, goal, shortcut, options.kept()):
                return _Answer(is_proved_safe=True)
        # The quick proof has failed. If a state is small enough for a search, run the plan on this goal alone.
        if has_storable_states(full_protocol):
            protocol = replace(full_protocol, invariants=(goal,), witnesses=(), progress=())
            search = BoundedCheck(protocol, full_protocol, spec=None, options=options, clock=clock)
            search.run_plan(plan)
            if trace := search.trace_to(goal):
                return _Answer(is_proved_safe=False, restriction=_describe_run(edits, shortcut, trace))
            search.raise_if_stopped()
            return _Answer(is_proved_safe=search.verdict(goal).verdict is Verdict.HOLDS)
    return _Answer(is_proved_safe=False)


def _follows_from_lemmas(protocol: Protocol, goal: Predicate, shortcut: Shortcut, cache: Cache) -> bool:
    """Whether induction proves the goal with only the shortcut's lemmas, which is far quicker than with all.

    Such a proof covers the runs without a model error. The verdict itself has shown that there are no others.
    """
    from tidegauge.checker.core.prove.induction import prove_inductive

    lemmas = [lemma for lemma in protocol.lemmas if lemma._declared_name in shortcut.lemmas]
    if shortcut.further_lemmas:
        # `adding` turns the lemmas' Python functions into formulas. Without other sources, only those are built.
        lemmas += adding(replace(protocol, lemma_sources=()), shortcut.further_lemmas, {}).lemmas
    certificate = prove_inductive(protocol, [*lemmas, goal], cache=cache)
    return goal.name in certificate.names


def _describe_open_shortcut(shortcut: Shortcut, scope: str) -> Finding:
    action = get_written_name(shortcut.action)
    text = (
        f"The edit may let {action} {shortcut.what}. No such run was found, but none is ruled out {scope}. "
        f'That can hide a loss. Add a lemma that rules it out, or add "{shortcut.name}" to {RESTRICTS}.'
    )
    return Finding(shortcut.open_kind, text, shortcut.name, requirements=(Requirement.SHORTCUTS,))


def _describe_run(edits: MachineEdits, shortcut: Shortcut, trace: Trace) -> Difference:
    """Return the restriction that a trace shows. The trace ends just before the step that breaks the rule."""
    last_step = next(step for step, states in shortcut.breaches if evaluate(states, trace.states[-1]))
    run = "; ".join(name_step(trace.protocol, step) for step in (*trace.steps, last_step))
    remedy = f"The original's shortcut in that step is unsafe in this run: {run}"
    place = _find_cause(edits, trace) or edits.responsible_edit(shortcut.action, None)
    # `WEAKENS` is the kind of difference that can end runs early or hide their violations.
    return Difference(
        shortcut.action,
        WEAKENS,
        place,
        shortcut.variable,
        shortcut.what,
        requirements=(Requirement.SHORTCUTS,),
        rule=shortcut.rule_name,
        remedy=remedy,
    )


def _find_cause(edits: MachineEdits, trace: Trace) -> SourceLocation | None:
    """Return the line of the last edit that the trace needs. If it needs no single edit, return its first."""

    def still_fails(state: State, steps_done: int) -> bool:
        """Replay the rest of the trace from another state, skipping disabled steps, and test for the same failure."""
        with suppress(ModelFault):
            for step in trace.steps[steps_done:]:
                if evaluate(step.enabled, state):
                    state = apply(trace.protocol, step, state)
            return not evaluate(trace.predicate.expr, state)
        return False

    # A deviation is a step at which the copy differs from the original. The trace needs that edit if the rest of the
    # run no longer fails from the state to which the original would have gone. There is no such state if the
    # deviation is an edit of the initial state.
    place = None
    for deviation in edits.find_deviations(trace.steps, trace.states):
        if place is None or (
            deviation.original_successor and not still_fails(deviation.original_successor, deviation.number)
        ):
            place = deviation.place
    return place


#: Decides whether a breach is reachable: by searches, induction and sampling, and as a last resort by new lemmas.
_SHORTCUT: Final[Plan] = [
    SHORT_BFS,
    INDUCTION,
    Block([*SIDE_SAMPLING, TRIAL_BFS, learning_row(budgets.FIRST_LEARNING)], when=[wants_counterexample]),
]


SHORTCUTS: Final = Row("shortcuts", check_shortcuts, when=[tests_vacuity, is_machine, has_good_verdict], plan=_SHORTCUT)
