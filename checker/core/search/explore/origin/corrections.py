"""The list of bug fixes in tidegauge that changed a model, so that an older checkpoint of that model cannot resume.

If a checkpoint's model has another hash than today's model, `origin.py` uses this list to tell the user which fixes may
be the cause, unless another difference explains it. Add an entry whenever a fix changes a `Protocol.content_hash`.
Checkpoints store the names, so never change a name.

Each entry tests the user's `ModelChoices` to see whether it affects a search. Quoted names are features of the Kafka
model (`"retention"`) or its invariants (`"WeakIsr"`).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from tidegauge.checker.core.search.explore.origin.model_choices import ModelChoices


@dataclass(frozen=True, slots=True)
class Correction:
    """One fix of the model, with a test for the searches that it changes.

    The checkpoints of releases before 0.3.0 do not name their spec. If such a checkpoint has another state layout or
    number of steps, it belongs to another spec, unless the fix itself `changes_layout` or `changes_steps`.
    """

    name: str
    release: str  # the first release with the fix
    description: str  # what was wrong
    affects: Callable[[ModelChoices], bool]  # must be true of every search whose model it changes
    changes_layout: bool = False
    changes_steps: bool = False


# Each of these functions says whether a fix in the list below affects a search. `sets_any` is true if one of the
# features is not at its default, and `checks_any` if one of the invariants is selected or custom code may use it.


def _is_hit_by_reads_fix(choices: ModelChoices) -> bool:
    # Only with these settings, or with custom rules, does the correction change the two invariants.
    is_affected = choices.initial or choices.sets_any("reads") or choices.features.get("answer_fencing") == "none"
    return choices.checks_any("NoVisibleRollback", "OnlyCommittedIsRead") and bool(
        is_affected or choices.has_custom_rule()
    )


def _is_hit_by_deletion_fix(choices: ModelChoices) -> bool:
    changed_invariants = (
        "NoDivergenceBelowHighWatermark",
        "QuietReplicasAgree",
        "WeakIsr",
        "StrongIsr",
        "LossIsCertain",
    )
    return choices.sets_any("retention", "compaction", "batches") and choices.checks_any(
        *changed_invariants, "LogIsReadable"
    )


def _is_hit_by_compaction_fix(choices: ModelChoices) -> bool:
    changed_invariants = ("NoAcknowledgedLoss", "NoVisibleRollback", "WeakIsr", "StrongIsr", "LossIsCertain")
    # With retention too, the fix affects the search whichever invariants are checked.
    return choices.sets_any("compaction") and (choices.sets_any("retention") or choices.checks_any(*changed_invariants))


def _is_hit_by_consumer_fix(choices: ModelChoices) -> bool:
    changed_invariants = ("NoUndetectedTruncation", "ConsumerNeverRewinds")
    return choices.sets_any("retention") and choices.sets_any("consumer") and choices.checks_any(*changed_invariants)


CORRECTIONS: Final = (
    Correction(
        "delayed-fetch-responses",
        "0.2.0",
        "A delayed fetch response kept the record of the one that it replaced, and ignored cache_cleaning.",
        lambda choices: choices.features.get("fetch_answers") == "may-be-late",
    ),
    Correction(
        "custom-rules",
        "0.2.0",
        "Custom acks, election, restart, crash and positions rules lost behaviour.",
        lambda choices: choices.has_custom_rule("acks", "election", "restart", "crash", "positions"),
        changes_layout=True,
        changes_steps=True,
    ),
    Correction(
        "reads-before-truncation",
        "0.2.0",
        "NoVisibleRollback and OnlyCommittedIsRead skipped followers that had yet to truncate.",
        _is_hit_by_reads_fix,
    ),
    Correction(
        "min-insync-without-producers",
        "0.2.0",
        "min_insync was ignored with acks=unobserved.",
        lambda choices: not choices.sets_any("acks") and choices.is_kafka and choices.bounds.get("min_insync", 1) != 1,
    ),
    Correction(
        "values-of-different-domains",
        "0.2.0",
        "In custom code, sequences over different ranges compared unequal, and none could be confused with 0.",
        lambda choices: choices.has_custom_code,
    ),
    Correction(
        "retry-acknowledgements",
        "0.3.0",
        "A success response to a retry did not count as an acknowledgement.",
        lambda choices: choices.sets_any("retries"),
    ),
    Correction(
        "deletion-exemptions",
        "0.3.0",
        "Invariants that compare or read logs excused missing records that were not deleted on purpose.",
        _is_hit_by_deletion_fix,
    ),
    Correction(
        "compaction-exemptions",
        "0.3.0",
        "Invariants excused a compacted record even if the record that superseded it was lost.",
        _is_hit_by_compaction_fix,
        changes_layout=True,
    ),
    Correction(
        "consumer-exemptions",
        "0.3.0",
        "The consumer's invariants excused every offset below the log start.",
        _is_hit_by_consumer_fix,
    ),
    Correction(
        "deletion-during-a-fetch",
        "0.3.0",
        "With tiered storage, a DeleteRecords during a fetch did not count as one.",
        lambda choices: choices.sets_any("tiering") and choices.sets_any("response_log_start"),
    ),
    Correction(
        "custom-handlers",
        "0.3.0",
        "The handlers of custom mechanisms missed some events, or ran before an event was finished.",
        lambda choices: choices.mechanisms > 0 or choices.has_custom_rule("positions"),
    ),
    Correction(
        "custom-crash-bound",
        "0.3.0",
        "A custom crash rule that did not count its crashes ignored the bound crashes.",
        lambda choices: choices.has_custom_rule("crash"),
    ),
    Correction(
        "python-semantics",
        "0.3.0",
        "In custom code, a value could be clamped, dropped or changed after it was read, without a model error.",
        lambda choices: choices.has_custom_code,
    ),
    Correction(
        "custom-proposals",
        "0.4.0",
        "Custom code that assigned a leader's ISR or proposal kept the ISR messages, which bypass it.",
        lambda _choices: False,  # it resumes with the messages; the name only identifies later checkpoints
    ),
    Correction(
        "custom-commits",
        "0.5.0",
        "A commit by custom code was not acknowledged, and careful-operation excluded an unclean registration.",
        lambda _choices: False,  # such a search resumes under its original rules
    ),
    Correction(
        "calls-of-a-stopping-broker",
        "0.15.0",
        "A broker that stopped and then awaited lost its request under try, or ran the lines after the await.",
        lambda choices: "waiting_calls" in choices.bounds,
    ),
)
