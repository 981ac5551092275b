"""The proof for all sizes, and the growing bounds at which a failure of it may show as a bug.

The *growing bounds* are a fixed series with ever longer logs, more epochs and more crashes. A bug cannot be at bounds
at which induction succeeds, and that is cheap to test. So only the others are sampled.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress

from tidegauge.checker._core.evidence.verdict import Evidence, Inductive
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.other_bounds import TOO_LARGE, with_fewest_replicas
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.actions import custom_actions
from tidegauge.checker._decide.methods.findings import shortcuts
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.guesses import NO_AIDS
from tidegauge.checker.spec._internal.symbolic import for_induction
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelError
from tidegauge.model.language._symbolic.terms import CROWD


def all_sizes_induction(check: AllSizesCheck, work: int | None, plan: Plan = ()) -> Iterator[Evidence]:
    """Make the proof, with at most so much `work` for a step, and run the plan whenever a step fails.

    The proof could then still succeed with fewer lemmas, but a bug is likelier and cheaper to find. `check.obstacle`
    gets the report's sentence on why there is no proof."""
    from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
    from tidegauge.checker._decide.methods.sizes.assumptions import Comparison
    from tidegauge.checker._decide.methods.sizes.attempt import attempt_at

    spec = check.at(check.table.SMALL)
    try:
        with tuned():
            context = Context(budget=work)
            attempt = attempt_at(
                spec, check.lifted, check.options, check.clock, context, with_lemmas=False, aids=check.aids
            )
            for step in attempt.failed_steps():
                action = step.partition("(")[0]
                if attempt.failure.is_over_budget:
                    check.obstacle = f"The proof for all sizes ran out of its budget at {action}."
                elif not check.failed_action:  # later failures follow from the first
                    check.obstacle += f" At {action}, this is not shown: {attempt.failure.name}."
                if check.aids != NO_AIDS:  # no guess can be spared, and their failure is no sign of a bug
                    return
                check.failed_action = action
                yield from check.evidence_of(plan)
                if check.is_refuted or attempt.failure.is_over_budget:
                    return
    except ModelError as error:  # the code needs the value of a bound, which a search can give it
        check.obstacle = f"There is no proof for all sizes: {error}"
        return
    if attempt.formless_lemmas and not check.failed_action:  # a lemma has no symbolic form
        name = attempt.formless_lemmas[0]
        check.obstacle = f"There is no proof for all sizes: {name} {attempt.failures[name]}."
    if attempt.certificate and isinstance(check, MachineCheck):
        check.may_block = Comparison(check, attempt.finite, attempt.unreached).may_block()
    if attempt.certificate:
        proof = Inductive.for_all_sizes(attempt.certificate, spec)
        if isinstance(check, MachineCheck):
            shortcuts.prove_for_all_sizes(check, attempt.induction, proof.scope)
        yield proof


def not_inductive(check: AllSizesCheck, with_replicas: Callable[[Spec], Spec]) -> Iterator[Spec]:
    """Give the spec at each of the growing bounds at which induction fails, since elsewhere there is no bug.

    A step may fail from a state that only larger bounds reach, so the bounds go on rising. `with_replicas` sets the
    number of replicas with which induction is tried."""
    check.grown.add(replicas_of(with_replicas(check.spec)))
    # Bounds that differ only in a number that the spec fixes, such as its crashes, are tried once.
    distinct = {tuple(bounds[name] for name in check.lifted): bounds for bounds in check.table.growing()}
    specs = [check.searched_at(bounds) for bounds in distinct.values()]
    actions = []
    if check.failed_action:
        actions.append(check.failed_action)
    has_failed = check.failed_action or (check.small and check.small.unproved)
    if not has_failed and fails(check, with_replicas(specs[-1]), actions) is False:  # and not merely unknown
        return  # what is inductive at the largest bounds is not tried at the others
    for spec in specs:
        if fails(check, with_replicas(spec), actions):
            yield spec


def not_inductive_with_fewest(check: AllSizesCheck) -> Iterator[Spec]:
    return not_inductive(check, with_fewest_replicas)


def not_inductive_with_all(check: AllSizesCheck) -> Iterator[Spec]:
    return not_inductive(check, lambda same: same)


def replicas_of(spec: Spec) -> int:
    return spec.all_bounds()[CROWD]


def fails(check: AllSizesCheck, spec: Spec, actions: Collection[str]) -> bool | None:
    """Whether an action breaks a lemma or an invariant at the spec's bounds. None if those are too large to tell.

    It tries the given actions. If the protocol has none of them, it tries those with custom code, or else all."""
    from tidegauge.checker._core.prove.first_failure import first_failure

    with suppress(*TOO_LARGE), check.clock.phase("trying larger bounds"), prints_aside():
        whole = for_induction(spec, actions or None)  # it stages only these actions, and None means all
        if whole.action_named.keys().isdisjoint(actions):
            whole = for_induction(spec)
        present = whole.action_named.keys() & actions
        names = present or custom_actions(whole) or whole.action_named
        steps = [each for each in whole.steps if each.action in names]
        claims = (*whole.lemmas, *whole.selecting(spec.invariants).invariants)
        return first_failure(whole, claims, steps) is not None
    return None
