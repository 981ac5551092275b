"""Puts the diagnostics of a check for all sizes into words. `sizes.py` chooses which of them a report needs."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tidegauge.checker.checks.diagnostics import (
    ClaimsDropped,
    ClusterAssumption,
    ClusterProofFailure,
    ClustersRefused,
    ClusterStepFailed,
    HistoryNeeded,
    ShortcutNeeded,
    SizeProofFailure,
    SizesRefused,
    SizeStepFailed,
    UntranslatableLemma,
)
from tidegauge.checker.core.result.meaning import cluster_text
from tidegauge.checker.review.clusters.wording import name_action
from tidegauge.model.errors import InternalError

SINGLE_CLUSTER_PREFIX: Final = "The proof is for one cluster"
_INDUCTION_FAILS: Final = "No counterexample was found, and the induction for all sizes fails."


def describe_size_failures(failures: Sequence[SizeProofFailure]) -> str:
    """Say what has ended the proof for all sizes, or else name its first failed step, from which the others follow."""
    match failures:
        case [*_, SizeStepFailed(action, is_over_budget=True)]:
            return f"The proof for all sizes ran out of its budget at {name_action(action)}."
        case [*_, ShortcutNeeded(fault, claim)]:
            return f"The proof needs a shortcut of the original: {claim} may not survive {name_action(fault)}."
        case [*_, SizesRefused(error_message)]:
            return f"There is no proof for all sizes: {error_message}"
        case [*_, UntranslatableLemma(name, reason)]:
            return f"There is no proof for all sizes: {name} {reason}."
        case [SizeStepFailed(action, claim), *_]:
            return f"{_INDUCTION_FAILS} At {name_action(action)}, this is not shown: {claim}."
    return _INDUCTION_FAILS


def describe_cluster_failure(failure: ClusterProofFailure) -> str:
    match failure:
        case HistoryNeeded():
            return f"{SINGLE_CLUSTER_PREFIX}, because it needs the history of epochs."
        case ClustersRefused(error_message, location):
            if location:
                error_message = f"{location.portable.removesuffix(':0')}: {error_message}"  # line 0 is a whole file
            return f"{SINGLE_CLUSTER_PREFIX}, because of {error_message}."
        case ClusterStepFailed(action, claim, cluster):
            consequence = f"break {claim}, which the proof needs" if claim else "meet a model error"
            if cluster is None:
                return f"{SINGLE_CLUSTER_PREFIX}: in others, {name_action(action)} might {consequence}."
            return f"{SINGLE_CLUSTER_PREFIX}: with {cluster_text(*cluster)}, {name_action(action)} may {consequence}."
        case ClusterAssumption(description):
            return f"{SINGLE_CLUSTER_PREFIX}: {description}"
        case ClaimsDropped(reasons):
            return " ".join(f"In other clusters, {name} is not proved: {reason}." for name, reason in reasons.items())
    raise InternalError(f"{failure} has no wording")
