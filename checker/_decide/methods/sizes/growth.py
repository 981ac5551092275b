"""Proves the invariants for all sizes and, if that fails, chooses the finite bounds at which to look for a bug.

In a proof for all sizes, the log length, the number of epochs and similar bounds are symbolic. The plans in
`plans/machine.py` and `plans/larger_bounds.py` call `prove_for_all_sizes` for that proof.

`specs_with_cti` goes through a fixed series of growing bounds. Where the invariants and lemmas are inductive there can
be no bug, and looking for a counterexample to induction (CTI) is much cheaper than a search. So only bounds with a CTI
are searched. For example, a bug under `if offset > 5` gives no CTI with logs of three records, so the search starts
with longer logs.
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


def all_sizes_induction(check: AllSizesCheck, solver_budget: int | None, plan: Plan = ()) -> Iterator[Evidence]:
    """Yield a proof for all sizes, or the counterexamples that `search_plan` finds whenever a step of the proof fails.

    After such a failure the proof could still succeed with fewer lemmas, but a bug is likelier and cheaper to find.
    `solver_budget` limits the work on each step. If there is no proof, `check.no_proof_reason` tells the user why.
    """
    from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
    from tidegauge.checker._decide.methods.sizes.assumptions import Comparison
    from tidegauge.checker._decide.methods.sizes.attempt import attempt_at

    small_spec = check.at(check.table.SMALL)
    try:
        with tuned():
            solver = Context(budget=solver_budget)
            attempt = attempt_at(
                small_spec, check.lifted, check.options, check.clock, solver, with_lemmas=False, aids=check.aids
            )
            # This generator runs the proof, and pauses at each step that fails. A step is written "action(arguments)".
            for step in attempt.failed_steps():
                action = step.partition("(")[0]
                if attempt.failure.is_over_budget:
                    check.obstacle = f"The proof for all sizes ran out of its budget at {action}."
                elif not check.failed_action:  # later failures follow from the first
                    check.obstacle += f" At {action}, this is not shown: {attempt.failure.name}."
                # Auxiliaries are lemmas and history variables that the checker has added. The proof needs all of them,
                # so a retry is useless. They may also just be wrong, so their failure is no sign of a bug.
                if check.aids != NO_AIDS:
                    return
                check.failed_action = action
                yield from check.evidence_of(plan)
                if check.is_refuted or attempt.failure.is_over_budget:
                    return
    except ModelError as error:  # the user's code needs a concrete bound
        check.obstacle = f"There is no proof for all sizes: {error}"
        return
    if attempt.formless_lemmas and not check.failed_action:  # a lemma has no form with symbolic bounds
        lemma_name = attempt.formless_lemmas[0]
        check.obstacle = f"There is no proof for all sizes: {lemma_name} {attempt.failures[lemma_name]}."
    if attempt.certificate and isinstance(check, MachineCheck):
        # An edit can make the invariants hold by disabling an action at larger sizes. The report warns of that.
        check.may_block = Comparison(check, attempt.finite, attempt.unreached).may_block()
    if attempt.certificate:
        proof = Inductive.for_all_sizes(attempt.certificate, small_spec)
        if isinstance(check, MachineCheck):
            shortcuts.prove_for_all_sizes(check, attempt.induction, proof.scope)
        yield proof


def not_inductive(check: AllSizesCheck, set_replicas: Callable[[Spec], Spec]) -> Iterator[Spec]:
    """Yield the spec at each of the growing bounds at which induction fails.

    Go on after the first, since a CTI may be reachable only at larger bounds. `set_replicas` chooses the number of
    replicas for the test of induction. The yielded specs keep their own number.
    """
    check.grown.add(replicas_of(set_replicas(check.spec)))
    # Bounds that differ only in a number that the spec fixes, such as its crashes, are tried once.
    unique_bounds = {tuple(bounds[name] for name in check.lifted): bounds for bounds in check.table.growing()}
    specs = [check.searched_at(bounds) for bounds in unique_bounds.values()]
    suspect_actions = []
    if check.failed_action:
        suspect_actions.append(check.failed_action)
    has_failed_proof = check.failed_action or (check.small and check.small.unproved)
    # If induction succeeds at the largest bounds, skip the smaller bounds. None would mean "unknown".
    if not has_failed_proof and fails(check, set_replicas(specs[-1]), suspect_actions) is False:
        return
    for spec in specs:
        if fails(check, set_replicas(spec), suspect_actions):
            yield spec


def not_inductive_with_fewest(check: AllSizesCheck) -> Iterator[Spec]:
    return not_inductive(check, with_fewest_replicas)


def not_inductive_with_all(check: AllSizesCheck) -> Iterator[Spec]:
    return not_inductive(check, lambda spec: spec)


def replicas_of(spec: Spec) -> int:
    return spec.all_bounds()[CROWD]


def fails(check: AllSizesCheck, spec: Spec, actions: Collection[str]) -> bool | None:
    """Return whether an action breaks a lemma or an invariant at the spec's bounds, or None if they are too large to
    tell.

    Test only the suspect actions. If the protocol has none of them, test the actions with the user's code, or else all.
    """
    from tidegauge.checker._core.prove.first_failure import first_failure

    with suppress(*TOO_LARGE), check.clock.phase("trying larger bounds"), prints_aside():
        protocol = for_induction(spec, actions or None)  # only these actions; None means all
        if protocol.action_named.keys().isdisjoint(actions):
            protocol = for_induction(spec)
        present_suspects = protocol.action_named.keys() & actions
        tested_actions = present_suspects or custom_actions(protocol) or protocol.action_named
        steps = [step for step in protocol.steps if step.action in tested_actions]
        hypothesis = (*protocol.lemmas, *protocol.selecting(spec.invariants).invariants)
        return first_failure(protocol, hypothesis, steps) is not None
    return None
