"""The corrections of wrong results that changed a staged model. A checkpoint from before one of them cannot resume.

Add an entry whenever a correction changes a `Protocol.content_hash`. Checkpoints store the names: never change one.

A `Subject` is what the user chose about a model. It `sets` a feature that is not at its default, `customises` one that
has a rule in the user's Python, and `checks` a property that is selected or that custom code may use.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from tidegauge.checker._core.explore.origin.subject import Subject


@dataclass(frozen=True, slots=True)
class Correction:
    """One correction of the model, and the searches that it changes.

    The checkpoints of releases before 0.3.0 do not name their spec. Another state layout or number of steps shows that
    one is of another spec, unless the correction `changes_layout` or `changes_steps` itself.
    """

    name: str
    release: str  # the first that has it
    sentence: str  # what was wrong
    concerns: Callable[[Subject], bool]  # must be true of every search whose model it changes
    changes_layout: bool = False
    changes_steps: bool = False


# Each of these says whether the correction of its name concerns a search.


def _reads_before_truncation(subject: Subject) -> bool:
    # Only with these settings, or with custom rules, does the correction change the two invariants.
    is_affected = subject.initial or subject.sets("reads") or subject.features.get("answer_fencing") == "none"
    return subject.checks("NoVisibleRollback", "OnlyCommittedIsRead") and bool(is_affected or subject.customises())


def _deletion_exemptions(subject: Subject) -> bool:
    changed = ("NoDivergenceBelowHighWatermark", "QuietReplicasAgree", "WeakIsr", "StrongIsr", "LossIsCertain")
    return subject.sets("retention", "compaction", "batches") and subject.checks(*changed, "LogIsReadable")


def _compaction_exemptions(subject: Subject) -> bool:
    changed = ("NoAcknowledgedLoss", "NoVisibleRollback", "WeakIsr", "StrongIsr", "LossIsCertain")
    return subject.sets("compaction") and (subject.sets("retention") or subject.checks(*changed))


def _consumer_exemptions(subject: Subject) -> bool:
    changed = ("NoUndetectedTruncation", "ConsumerNeverRewinds")
    return subject.sets("retention") and subject.sets("consumer") and subject.checks(*changed)


CORRECTIONS: Final = (
    Correction(
        "delayed-fetch-responses",
        "0.2.0",
        "A delayed fetch response kept the record of the one that it replaced, and ignored cache_cleaning.",
        lambda subject: subject.features.get("fetch_answers") == "may-be-late",
    ),
    Correction(
        "custom-rules",
        "0.2.0",
        "Custom acks, election, restart, crash and positions rules lost behaviour.",
        lambda subject: subject.customises("acks", "election", "restart", "crash", "positions"),
        changes_layout=True,
        changes_steps=True,
    ),
    Correction(
        "reads-before-truncation",
        "0.2.0",
        "NoVisibleRollback and OnlyCommittedIsRead skipped followers that had yet to truncate.",
        _reads_before_truncation,
    ),
    Correction(
        "min-insync-without-producers",
        "0.2.0",
        "min_insync was ignored with acks=unobserved.",
        lambda subject: not subject.sets("acks") and subject.is_kafka and subject.bounds.get("min_insync", 1) != 1,
    ),
    Correction(
        "values-of-different-domains",
        "0.2.0",
        "In custom code, sequences over different ranges compared unequal, and none could be confused with 0.",
        lambda subject: subject.has_custom_code,
    ),
    Correction(
        "retry-acknowledgements",
        "0.3.0",
        "A success response to a retry did not count as an acknowledgement.",
        lambda subject: subject.sets("retries"),
    ),
    Correction(
        "deletion-exemptions",
        "0.3.0",
        "Invariants that compare or read logs excused missing records that were not deleted on purpose.",
        _deletion_exemptions,
    ),
    Correction(
        "compaction-exemptions",
        "0.3.0",
        "Invariants excused a compacted record even if the record that superseded it was lost.",
        _compaction_exemptions,
        changes_layout=True,
    ),
    Correction(
        "consumer-exemptions",
        "0.3.0",
        "The consumer's invariants excused every offset below the log start.",
        _consumer_exemptions,
    ),
    Correction(
        "deletion-during-a-fetch",
        "0.3.0",
        "With tiered storage, a DeleteRecords during a fetch did not count as one.",
        lambda subject: subject.sets("tiering") and subject.sets("response_log_start"),
    ),
    Correction(
        "custom-handlers",
        "0.3.0",
        "The handlers of custom mechanisms missed some events, or ran before an event was finished.",
        lambda subject: subject.mechanisms > 0 or subject.customises("positions"),
    ),
    Correction(
        "custom-crash-bound",
        "0.3.0",
        "A custom crash rule that did not count its crashes ignored the bound crashes.",
        lambda subject: subject.customises("crash"),
    ),
    Correction(
        "python-semantics",
        "0.3.0",
        "In custom code, a value could be clamped, dropped or changed after it was read, without a model error.",
        lambda subject: subject.has_custom_code,
    ),
    Correction(
        "custom-proposals",
        "0.4.0",
        "Custom code that assigned a leader's ISR or proposal kept the ISR messages, which bypass it.",
        lambda _subject: False,  # such a search resumes with them; the name tells the later checkpoints apart
    ),
    Correction(
        "custom-commits",
        "0.5.0",
        "A commit by custom code was not acknowledged, and careful-operation excluded an unclean registration.",
        lambda _subject: False,  # such a search resumes under its original rules
    ),
)
