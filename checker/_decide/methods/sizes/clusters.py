"""A machine in other clusters than its own: the proof for all of them, or else a search where a loss is likeliest.

A *loss* is a counterexample to an invariant. The *suspect* cluster is the smallest in which the proof fails, and the
*probes* are a few fixed ones, such as five replicas with min ISR 3. `check.one_cluster` gets the report's sentence on
why the verdict is not for any cluster.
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


def any_cluster_induction(check: MachineCheck, work: int | None = None) -> Iterator[Evidence]:
    """Make the proof for any cluster, or note why there is none.

    It counts only if the edit assumes no more in other clusters than in its own."""
    from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
    from tidegauge.checker._decide.methods.sizes.assumptions import Comparison
    from tidegauge.checker._decide.methods.sizes.attempt import attempt_at

    spec = check.at(check.table.SMALL)
    edits = traits_of(spec.protocol_source).edits()
    crowd = edits.in_any_cluster() if edits else None
    if crowd is None or not check.is_in_a_cluster:  # the proof would not cover the spec's own cluster
        return
    if check.aids.has_history:
        check.one_cluster = f"{ONE_CLUSTER}, because it needs the history of epochs."
        return
    try:
        with tuned():
            general = replace(spec, protocol_source=crowd)
            context = Context(budget=work)
            attempt = attempt_at(
                general, check.lifted, check.options, check.clock, context, with_lemmas=False, aids=check.aids
            )
            if next(attempt.failed_steps(), None):
                _note_failure(check, attempt)
                return
        if attempt.certificate:
            assumed = Comparison(check, attempt.finite, attempt.unreached).in_other_clusters()
            if assumed:
                check.one_cluster = f"{ONE_CLUSTER}: {assumed}"
                return
    except TOO_LARGE as error:
        place = f"{error.where.portable.removesuffix(':0')}: " if error.where else ""  # line 0 is no line
        check.one_cluster = f"{ONE_CLUSTER}, because of {place}{error.what}."
        return
    # Name the unproved invariants, or else the unproved lemmas. If there are none, the sentence is empty.
    left = [name for name in attempt.failures if name in check.safety] or [*attempt.failures]
    check.one_cluster = " ".join(f"In other clusters, {name} is not proved: {attempt.failures[name]}." for name in left)
    if attempt.certificate:
        proof = Inductive.for_all_sizes(attempt.certificate, spec)
        shortcuts.prove_for_all_sizes(check, attempt.induction, proof.scope)
        yield proof


def _note_failure(check: MachineCheck, attempt: Attempt) -> None:
    """Note the failed step, and the smallest cluster in which it fails."""
    from tidegauge.checker._core.prove.all_sizes.audit import MOST_REPLICAS
    from tidegauge.checker._core.prove.induction import IN_DOMAINS

    claim = attempt.failure.name
    action = attempt.failure.step.partition("(")[0]
    harm = "meet a model error" if claim == IN_DOMAINS else f"break {claim}, which the proof needs"
    with check.clock.phase("trying other clusters"):
        cluster = attempt.induction.smallest_cluster(attempt.failure, MOST_REPLICAS)
    if cluster is None:
        check.one_cluster = f"{ONE_CLUSTER}: in others, {action} might {harm}."
        return
    check.one_cluster = f"{ONE_CLUSTER}: with {cluster_text(*cluster)}, {action} may {harm}."
    if claim != IN_DOMAINS:
        check.suspect = check.table.in_cluster(*cluster, check.lifted)


def in_suspect_cluster(check: MachineCheck, plan: Plan) -> None:
    """Run the plan where the proof for any cluster has failed."""
    assert check.suspect is not None
    with suppress(*TOO_LARGE):
        if _is_fruitless(check, check.suspect, plan):
            check.one_cluster += " A short search there found no loss."


def in_probed_clusters(check: MachineCheck, plan: Plan) -> None:
    """Run the plan in each of the probes, until it finds a loss.

    A probe is skipped if the edited actions preserve the lemmas there at tiny bounds. Learned lemmas may be false
    in other clusters, so if the proof needed those, none is skipped."""
    from tidegauge.checker._core.prove.all_sizes.goals import TINY

    has_lemmas = check.is_written or (check.own.account.aids != NO_AIDS and not check.is_open)
    for bounds in check.table.PROBES:
        with suppress(*TOO_LARGE):
            tiny = resized(check.spec, {**bounds, **TINY}, check.safety)
            if not has_lemmas or growth.fails(check, with_aids(tiny, check.aids), check.edits.actions()):
                _is_fruitless(check, bounds, plan)
        if check.warnings:
            return


def _is_fruitless(check: MachineCheck, bounds: Mapping[str, int], plan: Plan) -> bool:
    """Run the plan in another cluster, and return whether it found nothing wrong.

    A counterexample there is no evidence, and gives a warning."""
    spec = resized(check.spec, bounds, check.safety)
    other = check.bounded(without_report(spec)).run_plan(plan)
    if trace := next(map(other.trace_to, other.refuted), None):
        found = f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}"
        command = f"{checking(check.spec)} {flags_text(dict(bounds))}"
        cluster = cluster_text(*(bounds[name] for name in CLUSTER))
        check.warnings.append(Caveat(CaveatKind.OTHER_CLUSTER, f"With {cluster}, {found}: `{command}`."))
    other.raise_limit()
    return not (other.refuted or other.has_fault)
