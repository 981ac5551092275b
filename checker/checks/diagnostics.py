"""What a method may yield besides evidence and caveats, such as the step at which a proof has failed.

The running check keeps these diagnostics in order. A plan's condition asks for them by type, as in
`check.latest(ClusterProofFailure)`, and `outcome/` puts them into words. `judged` never sees a diagnostic, so none can
make a property hold.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tidegauge.checker.core.result.findings import Findings
    from tidegauge.checker.core.result.outcome import Exercise
    from tidegauge.model.errors import ModelFault, SourceLocation


@dataclass(frozen=True)
class Diagnostic:
    """The base class. Since it is frozen, every dataclass that derives from it must be frozen too."""


# The proof at fixed bounds


class InductionFailed(Diagnostic):
    """A claim that the proof needs is false initially, or has a CTI. The check's `notes` have the details."""


# The proof for all sizes


class SizeProofFailure(Diagnostic):
    """A reason why there may be no proof for all sizes."""


@dataclass(frozen=True)
class SizeStepFailed(SizeProofFailure):
    """An action was not shown to preserve a claim. The proof may go on without that claim."""

    action: str
    claim: str
    is_over_budget: bool
    #: False if the proof has auxiliaries, which may just be wrong.
    suggests_bug: bool


@dataclass(frozen=True)
class SizesRefused(SizeProofFailure):
    """The user's code needs a concrete bound."""

    error_message: str


@dataclass(frozen=True)
class UntranslatableLemma(SizeProofFailure):
    """A lemma has no form with symbolic bounds."""

    name: str
    reason: str


@dataclass(frozen=True)
class ShortcutNeeded(SizeProofFailure):
    """Even at small bounds, the lemmas do not survive a fault that undoes one of the original's shortcuts."""

    fault: str
    claim: str


@dataclass(frozen=True)
class HarsherLossFound(Diagnostic):
    """With the original's shortcuts undone, a run violates an invariant. The last phase reports it."""


@dataclass(frozen=True)
class HarsherLemmasFound(Diagnostic):
    """New lemmas prove the invariants at the base bounds with the original's shortcuts undone."""


# The proof for any cluster


class ClusterProofFailure(Diagnostic):
    """A reason why some claim is proved only for the spec's own cluster."""


class HistoryNeeded(ClusterProofFailure):
    """The proof was not tried, since the prover supports history variables only in a fixed cluster."""


@dataclass(frozen=True)
class ClustersRefused(ClusterProofFailure):
    """The model or the solver refuses an unknown cluster."""

    error_message: str
    location: SourceLocation | None


@dataclass(frozen=True)
class ClusterStepFailed(ClusterProofFailure):
    """An action has a CTI."""

    action: str
    #: The claim that the action may break, or None if it may meet a model error.
    claim: str | None
    #: The smallest cluster with that CTI, if it is known.
    cluster: tuple[int, int] | None
    #: Whether the action is a fault that undoes one of the original's shortcuts.
    is_fault: bool = False


@dataclass(frozen=True)
class ClusterAssumption(ClusterProofFailure):
    """The induction succeeds, but the edit may assume more in other clusters than in its own."""

    description: str


@dataclass(frozen=True)
class ClaimsDropped(ClusterProofFailure):
    """Claims were dropped before any step was tried, as when they cannot be stated with unknown sizes."""

    reasons_by_claim: Mapping[str, str]


# A machine in other clusters and at larger bounds


@dataclass(frozen=True)
class ClusterSearched(Diagnostic):
    """A search has found no violation in this cluster."""

    cluster: tuple[int, int]


@dataclass(frozen=True)
class ClusterViolated(Diagnostic):
    """An invariant is violated in this cluster. A check at `bounds` can reproduce that."""

    cluster: tuple[int, int]
    invariant: str
    step_count: int
    bounds: Mapping[str, int]


@dataclass(frozen=True)
class CoveredActions(Diagnostic):
    """These actions were seen to run only beyond the base bounds, or without the original's shortcuts."""

    names: frozenset[str]


# The phases after the invariants


@dataclass(frozen=True)
class RecoveryModelError(Diagnostic):
    """The check of `Recoverability` has met this error, which is in the spec's terms."""

    error: ModelFault


@dataclass(frozen=True)
class UnreachedThresholds(Diagnostic):
    """The bounds of the verdict on recovery are too small to reach these thresholds."""

    by_property: Mapping[str, Exercise]


@dataclass(frozen=True)
class CodeCompared(Diagnostic):
    """The spec's own caveats, and how the user's code differs from the shipped rules that it replaces."""

    findings: Findings


@dataclass(frozen=True)
class PromptRunsSearched(Diagnostic):
    """The search of prompt runs has ended without a stuck state."""

    gap: str = ""  # why it has given up, if it has
    records: int = 0  # the most that its runs could write
    readings: str = ""  # such as "100 read as 2", if it has searched a copy with lowered numbers
