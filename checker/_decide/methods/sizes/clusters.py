"""A machine in other clusters than its own: the proof for all of them, or else a search where a loss is likeliest."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.sliced import flags_text
from tidegauge.checker._base.text import steps_text
from tidegauge.checker._core.evidence.verdict import Evidence, Inductive
from tidegauge.checker._decide.groups.all_sizes import SMALL, BoundedPlan
from tidegauge.checker._decide.groups.liveness import resized
from tidegauge.checker._decide.methods.sizes import growth
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import cluster_text, is_for_any_cluster
from tidegauge.checker.spec.proof import CLUSTER, COUNTS
from tidegauge.checker.spec.wording import checking

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.all_sizes.attempt import Attempt
    from tidegauge.checker._decide.groups.machine import MachineCheck

#: For when no failed proof leads to a loss. `len(isr) >= 2` fails in the first, and a leader that waits for two
#: followers in the second.
PROBES: Final = ({"replicas": 3, "min_insync": 3}, {"replicas": 5, "min_insync": 3, "log_size": 2, "records": 2})
_ONE: Final = "The proof is for one cluster"


def any_cluster_induction(check: MachineCheck) -> Iterator[Evidence]:
    """Makes the proof, or notes why there is none."""
    from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
    from tidegauge.checker._decide.methods.sizes.assumptions import further_assumption
    from tidegauge.checker._decide.methods.sizes.attempt import attempt_at

    spec, (replicas, quorum) = check.at(SMALL), (check.spec.all_bounds()[name] for name in CLUSTER)
    edits = traits_of(spec.protocol_source).edits()
    if not (edits and (crowd := edits.in_any_cluster()) and quorum <= replicas):
        check.one_cluster = f"{_ONE}, as it always is for this machine." if quorum <= replicas else ""
        return
    try:
        with tuned():
            general = replace(spec, protocol_source=crowd)
            attempt = attempt_at(general, check.lifted, check.options, check.clock, Context(), with_lemmas=False)
            if next(attempt.failed_steps(), None):
                _note_failure(check, attempt)
                return
        if attempt.certificate and (assumed := further_assumption(check, attempt.system, attempt.unreached)):
            check.one_cluster = f"{_ONE}: {assumed}"
            return
    except growth.TOO_LARGE as error:
        place = f"{error.where.portable.removesuffix(':0')}: " if error.where else ""
        check.one_cluster = f"{_ONE}, because of {place}{error.what}."
        return
    left = [name for name in attempt.failures if name in check.safety] or [*attempt.failures]
    check.one_cluster = " ".join(f"In other clusters, {name} is not proved: {attempt.failures[name]}." for name in left)
    if attempt.certificate:
        yield Inductive.for_all_sizes(attempt.certificate, spec)


def _note_failure(check: MachineCheck, attempt: Attempt) -> None:
    from tidegauge.checker._core.prove.all_sizes.audit import MOST_REPLICAS
    from tidegauge.checker._core.prove.induction import IN_DOMAINS

    claim, action = attempt.failure.name, attempt.failure.step.partition("(")[0]
    harm = "meet a model error" if claim == IN_DOMAINS else f"break {claim}, which the proof needs"
    with check.clock.phase("trying other clusters"):
        cluster = attempt.induction.smallest_cluster(attempt.failure, MOST_REPLICAS)
    if cluster is None:
        check.one_cluster = f"{_ONE}: in others, {action} might {harm}."
    else:
        check.suspect = None if claim == IN_DOMAINS else _searched(check, *cluster)
        check.one_cluster = f"{_ONE}: with {cluster_text(*cluster)}, {action} may {harm}."


def _searched(check: MachineCheck, replicas: int, quorum: int) -> dict[str, int]:
    """Enough crashes to lose every copy, and the shorter logs the more replicas there are."""
    bounds = {"replicas": replicas, "min_insync": quorum}
    bounds |= {name: quorum - 1 for name in COUNTS if name in check.lifted and quorum - 1 > SMALL[name]}
    if replicas > 5:
        return bounds | {"log_size": 1, "records": 1, "epochs": 2}
    return bounds | ({"log_size": 2, "records": 2} if replicas > 3 else {})


def other_clusters(check: MachineCheck, plan: BoundedPlan) -> Iterator[Evidence]:
    """Runs the plan where the proof has failed. Without a loss there, it tries each probe at which an edited action
    breaks a written lemma. If the proof needed learned ones, that is every probe."""
    from tidegauge.checker._core.prove.all_sizes.goals import TINY

    if check.has_own_cluster or all(is_for_any_cluster(each._bounds) for each in check.verdicts):
        return
    with suppress(*growth.TOO_LARGE):
        if check.suspect and _is_fruitless(check, check.suspect, plan):
            check.one_cluster += " A short search there found no loss."
    for bounds in PROBES if (edited := check.edits.actions()) else ():
        with suppress(*growth.TOO_LARGE):
            tiny = resized(check.spec, bounds | TINY, check.safety)
            if not check.warnings and (not check.is_written or growth.fails(check, tiny, edited)):
                _is_fruitless(check, bounds, plan)
    yield from ()


def _is_fruitless(check: MachineCheck, bounds: Mapping[str, int], plan: BoundedPlan) -> bool:
    """Runs the plan. Only a counterexample gives a warning."""
    spec = resized(check.spec, bounds, check.safety)
    bare = traits_of(spec.protocol_source).for_induction(None)  # no trace is shown, so the original is not needed
    other = check.bounded(replace(spec, protocol_source=bare, reachable=()))
    for trace in filter(None, map(other.trace_to, other.run_plan(plan(other)).refuted[:1])):
        found = f"{trace.predicate.name} is violated in {steps_text(len(trace.steps))}"
        command = f"{checking(check.spec)} {flags_text(dict(bounds))}"
        cluster = cluster_text(*(bounds[name] for name in CLUSTER))
        check.warnings.append(Caveat(CaveatKind.OTHER_CLUSTER, f"With {cluster}, {found}: `{command}`."))
    if other.limit:
        raise other.limit
    return not (other.refuted or other.has_fault)
