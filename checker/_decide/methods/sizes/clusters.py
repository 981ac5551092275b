"""Proves a machine for every cluster, or else searches the clusters in which it is most likely to be wrong.

A machine is a user's edited copy of a shipped state machine, and a cluster is a number of replicas with a min ISR. A
leader that commits as soon as `len(isr) >= 2` is safe with min ISR 2, and wrong with min ISR 3. So once the invariants
hold at the spec's own bounds, the plan `MACHINE` calls:

1. `prove_for_any_cluster`, an inductive proof in which both numbers are symbolic;
2. `search_cti_cluster`, in the smallest cluster in which that proof has a counterexample to induction (CTI);
3. `search_fallback_clusters`, in a few fixed clusters such as five replicas with min ISR 3.

Only the proof can change a verdict. A violation in another cluster becomes a warning.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.sliced import flags_text
from tidegauge.checker._base.text import steps_text
from tidegauge.checker._core.evidence.verdict import Evidence, Inductive
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.other_bounds import TOO_LARGE, resized, with_aids, without_report
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.findings import shortcuts
from tidegauge.checker._decide.methods.sizes import growth
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.guesses import NO_AIDS
from tidegauge.checker.spec._internal.meaning import cluster_text
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.wording import checking

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.all_sizes.attempt import Attempt

ONE_CLUSTER: Final = "The proof is for one cluster"


def any_cluster_induction(check: MachineCheck, solver_budget: int | None = None) -> Iterator[Evidence]:
    """Yield a proof for any cluster and all sizes, or say in `check.single_cluster_reason` why there is none.

    A proof is rejected if the edit assumes more in other clusters than in its own. For example, the guard `len(isr) <=
    3` blocks nothing with three replicas, but would hide runs with five.
    """
    from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
    from tidegauge.checker._decide.methods.sizes.assumptions import Comparison
    from tidegauge.checker._decide.methods.sizes.attempt import attempt_at

    small_spec = check.at(check.table.SMALL)
    edits = traits_of(small_spec.protocol_source).edits()
    parameterized_source = edits.in_any_cluster() if edits else None
    # The proof assumes that min ISR <= replicas. Otherwise it would not cover the spec's own cluster.
    if parameterized_source is None or not check.is_in_a_cluster:
        return
    if check.aids.has_history:
        check.one_cluster = f"{ONE_CLUSTER}, because it needs the history of epochs."
        return
    try:
        with tuned():
            parameterized_spec = replace(small_spec, protocol_source=parameterized_source)
            solver = Context(budget=solver_budget)
            attempt = attempt_at(
                parameterized_spec, check.lifted, check.options, check.clock, solver, with_lemmas=False, aids=check.aids
            )
            # Advancing this generator runs the proof, up to the first step that fails.
            if next(attempt.failed_steps(), None):
                _note_failure(check, attempt)
                return
        if attempt.certificate:
            extra_assumption = Comparison(check, attempt.finite, attempt.unreached).in_other_clusters()
            if extra_assumption:
                check.one_cluster = f"{ONE_CLUSTER}: {extra_assumption}"
                return
    except TOO_LARGE as error:
        # Line 0 stands for a whole file.
        location = f"{error.where.portable.removesuffix(':0')}: " if error.where else ""
        check.one_cluster = f"{ONE_CLUSTER}, because of {location}{error.what}."
        return
    # Name the unproved invariants, or else the unproved lemmas. If there are none, the sentence is empty.
    unproved_names = [name for name in attempt.failures if name in check.safety] or [*attempt.failures]
    check.one_cluster = " ".join(
        f"In other clusters, {name} is not proved: {attempt.failures[name]}." for name in unproved_names
    )
    if attempt.certificate:
        proof = Inductive.for_all_sizes(attempt.certificate, small_spec)
        shortcuts.prove_for_all_sizes(check, attempt.induction, proof.scope)
        yield proof


def _note_failure(check: MachineCheck, attempt: Attempt) -> None:
    """Record the step at which the proof failed, and the smallest cluster in which that step fails."""
    from tidegauge.checker._core.prove.all_sizes.audit import MOST_REPLICAS
    from tidegauge.checker._core.prove.induction import IN_DOMAINS

    broken_name = attempt.failure.name
    action = attempt.failure.step.partition("(")[0]
    consequence = "meet a model error" if broken_name == IN_DOMAINS else f"break {broken_name}, which the proof needs"
    with check.clock.phase("trying other clusters"):
        cluster = attempt.induction.smallest_cluster(attempt.failure, MOST_REPLICAS)
    if cluster is None:
        check.one_cluster = f"{ONE_CLUSTER}: in others, {action} might {consequence}."
        return
    check.one_cluster = f"{ONE_CLUSTER}: with {cluster_text(*cluster)}, {action} may {consequence}."
    if broken_name != IN_DOMAINS:
        check.suspect = check.table.in_cluster(*cluster, check.lifted)


def in_suspect_cluster(check: MachineCheck, plan: Plan) -> None:
    """Search the cluster in which the proof has failed, to see whether the failure is a real bug."""
    assert check.suspect is not None
    with suppress(*TOO_LARGE):
        if _is_fruitless(check, check.suspect, plan):
            check.one_cluster += " A short search there found no loss."


def in_probed_clusters(check: MachineCheck, plan: Plan) -> None:
    """Search each of a few fixed clusters, and stop at the first violation.

    A cluster is skipped if the edited actions preserve the lemmas there at tiny bounds, which is cheap to test. Lemmas
    that were learned from sampled states may be false in other clusters, so if the proof needed those, none is skipped.
    """
    from tidegauge.checker._core.prove.all_sizes.goals import TINY

    lemmas_are_reusable = check.is_written or (check.own.account.aids != NO_AIDS and not check.is_open)
    for bounds in check.table.PROBES:
        with suppress(*TOO_LARGE):
            tiny_spec = resized(check.spec, {**bounds, **TINY}, check.safety)
            if not lemmas_are_reusable or growth.fails(check, with_aids(tiny_spec, check.aids), check.edits.actions()):
                _is_fruitless(check, bounds, plan)
        if check.warnings:
            return


def _is_fruitless(check: MachineCheck, bounds: Mapping[str, int], plan: Plan) -> bool:
    """Search another cluster, and add a warning for a violation. Return True if there is no violation or model
    error.
    """
    spec = resized(check.spec, bounds, check.safety)
    subcheck = check.bounded(without_report(spec)).run_plan(plan)
    if trace := next(map(subcheck.trace_to, subcheck.refuted), None):
        violation = f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}"
        command = f"{checking(check.spec)} {flags_text(dict(bounds))}"
        cluster = cluster_text(*(bounds[name] for name in CLUSTER))
        check.warnings.append(Caveat(CaveatKind.OTHER_CLUSTER, f"With {cluster}, {violation}: `{command}`."))
    subcheck.raise_limit()
    return not (subcheck.refuted or subcheck.has_fault)
