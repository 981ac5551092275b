"""The order of released features, variables and properties: checkpoints and positional arguments depend on it.

Names that are not listed come last, so a new mechanism adds nothing here.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, TypeVar

Value = TypeVar("Value")

FEATURE_ORDER: Final = """
    start truncation truncates synchrony truncation_fencing fetch_fencing isr_expansion isr_change positions
    truncates_for fetched_epoch diverging_fetch fetch_answers answer_fencing epoch_cache cache_cleaning request_check
    commit_waits_for commit_allowed controller election election_by_hand isr_shrink election_order crash flush recovery
    restart request_fencing admission checkpoint shutdown isr_members reassignment removal reads latest_offset acks
    acknowledges
"""
PROPERTY_ORDER: Final = """
    LeaderInIsr WeakIsr StrongIsr NoAcknowledgedLoss NoDivergenceBelowHighWatermark NoVisibleRollback
    OffsetEpochIdentifiesRecord NoEpochAheadOfReplica OnlyCommittedIsRead LatestOffsetNeverBack IsrIsRunning
    LossIsCertain QuietReplicasAgree QuietMeansAnswered QuietMeansLed LastEpochIsInForce LedIfPossible ElectedInThisLife
    RequestsStandForNow EligibleIfNeeded EnoughMayLead LastLeaderIsKnown StoppedMeansFenced NothingLeftBehind
    CountedInThisEpoch LeaderHasTruncated AnsweredInThisEpoch AnswersAreWhole FlushedIsInLog CountedIsFlushed
    RecordBelowHighWatermark SecondElection EpochsUsedUp RecordAcknowledged RecordVisible CrashHappened
    TruncationPending LeaderAtWork QuietWithARecord RecordReplaced
"""


def in_order(named: Mapping[str, Value], order: str) -> dict[str, Value]:
    return {**{name: named[name] for name in order.split() if name in named}, **named}
