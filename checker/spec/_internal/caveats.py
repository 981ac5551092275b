"""The caveats that can qualify a verdict, such as "holds, but the action `elect` is never enabled".

A check collects caveats in one list. The reports and `tidegauge gate` (the CI check) read that list, and each caveat's
kind tells them where to show it. A new kind needs a line here, and code that records it.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable
from typing import Final, NamedTuple, Self

from tidegauge.checker.spec._internal.keys import LARGER_SIZES, RESTRICTS
from tidegauge.model.errors import SourceLocation


class Requirement(enum.StrEnum):
    """What a machine's pass needs. `_core/results/requirements.py` has the table, with the scope of each."""

    PROPERTIES = "properties"
    RESTRICTIONS = "restrictions"
    KNOWLEDGE = "what actors know"
    RULES = "rules on steps"
    SHORTCUTS = "shortcuts"
    DISK = "disk"
    NETWORK = "network"
    THRESHOLDS = "thresholds"
    CLUSTERS = "other clusters"


#: The requirements that the comparison with the original decides.
COMPARED_REQUIREMENTS: Final = (Requirement.RESTRICTIONS, Requirement.KNOWLEDGE, Requirement.RULES, Requirement.DISK)


class CaveatPlacement(enum.Enum):
    """Where reports put a caveat. The JSON of a check lists all of them."""

    ON_REQUEST = enum.auto()  # It appears only where a report asks for this kind.
    WARNING = enum.auto()  # The model differs from the model that the user asked for.
    ASIDE = enum.auto()  # It warns about something that the user did not ask about.
    HEADLINE = enum.auto()  # It stands beside the verdict, because `holds` may be vacuous.


class CaveatKind(enum.StrEnum):
    """The value is the kind's name in JSON. `notice` is the kind of notice that the CI check gives for it, if any.

    Each member is written as the arguments of `__new__`: its name, then optionally its placement and its notice. Users
    see both strings, whereas the member's own name is only for the code, so the three need not agree.
    """

    shown: CaveatPlacement | None
    notice: str

    def __new__(cls, value: str, shown: CaveatPlacement | None = CaveatPlacement.ON_REQUEST, notice: str = "") -> Self:
        kind = str.__new__(cls, value)
        kind._value_ = value
        kind.shown = shown
        kind.notice = notice
        return kind

    # These follow from the spec and its code.
    ASSUMES = "assumes"  # The model has only the runs that meet an assumption about faults or operators.
    IN_FLIGHT = "messages in flight"  # The number of messages between two nodes is limited.
    FIXES = "fixes"  # The model includes fixes that Kafka has not released.
    # The model may merge several of Kafka's steps into one atomic step, which can hide a bug.
    MERGES = "merges"  # a summary of all merged steps
    MERGED = "merged"  # one group of merged steps
    WEAKENED = "weakened"  # Steps are merged although the spec's name suggests otherwise.
    SKIPS = "skips"  # An invariant leaves out cases that a stronger invariant covers.
    # The checker has merged steps by itself, since separate ones would bypass the user's code or make states too large.
    FALLBACK = "merged steps", CaveatPlacement.WARNING, "merged steps"
    # The user's code has a wrong name for a parameter, or for a choice of a feature.
    MISNAMED = "wrong name", CaveatPlacement.WARNING, "wrong name"
    # Building the model gave a warning that a line of the user's code can be read in two ways.
    AMBIGUOUS = "ambiguous code", CaveatPlacement.ON_REQUEST, "ambiguous code"
    # For example: "The custom crash rule is not limited by losses = 0."
    UNLIMITED = "bound ignored", CaveatPlacement.WARNING, "bound ignored"
    # A trace or checkpoint from before tidegauge 0.5.0 is reopened with the model that it had then.
    OLDER_RULES = "older rules", CaveatPlacement.WARNING
    # An error or a time limit prevented the comparison that finds which of Kafka's behaviour the user's code rules out.
    NOT_COMPARED = "not compared", CaveatPlacement.ON_REQUEST, "custom code not compared"
    RESTRICTED = "restricted"  # If this action never runs, custom code may be the reason.
    # For example, a new variable survives crashes, but the spec does not list it under `durable`. `name` is that key.
    UNDECLARED = "undeclared assumption", CaveatPlacement.WARNING, "undeclared assumption"

    # These are found during the check.
    SIZES = "sizes"  # what is known beyond the checked bounds
    UNDONE = "undone shortcut"  # The counterexample needs a step that the machine leaves out.
    # A property is violated with another number of replicas or min ISR.
    OTHER_CLUSTER = "other cluster", CaveatPlacement.ASIDE, "other cluster"
    # For example: "At some larger size, the edit may block or weaken write."
    LARGER_BOUNDS = "restricted at larger bounds", CaveatPlacement.ASIDE, "inconclusive"
    # A requirement is neither shown nor refuted. If the caveat has a `name`, a spec can list that under `restricts`.
    OPEN = "open", CaveatPlacement.ASIDE, "inconclusive"
    # The shipped model erases an ISR request once the controller is sure to refuse it. After the user's edit, that is
    # no longer proved. To accept the risk, the user lists the caveat's `name` under the spec's key `restricts`.
    UNPROVED_SHORTCUT = "unproved shortcut", CaveatPlacement.ASIDE, "unproved shortcut"
    # It is neither proved nor refuted that the partition recovers if the user's new messages can be lost.
    LOSSES_OPEN = "open with lost messages", CaveatPlacement.ASIDE, "inconclusive"
    # The spec lists the steps of an expected counterexample, and the check has not used them.
    UNUSED_RUN = "unused run", CaveatPlacement.ASIDE, "code not used"
    UNEXERCISED = "not exercised", CaveatPlacement.HEADLINE  # The bounds are too small to reach a case that matters.
    IDLE = "never enabled", CaveatPlacement.HEADLINE  # An action is proved never to run.
    UNSEEN = "not seen", CaveatPlacement.HEADLINE  # No search has seen an action run.
    NEVER_WRITTEN = "never written", CaveatPlacement.HEADLINE  # No step changes a variable.
    CANNOT_FAIL = "cannot fail", CaveatPlacement.HEADLINE, "cannot fail"  # An invariant is true whatever the state.

    # These have no placement, since only the table of requirements shows them. `name` is the requirement.
    FINISHED = "finished", None  # All the work for it is done.
    CHECKED = "checked", None  # The text says how it was checked.
    NOT_ASKED = "not asked", None  # The spec has asked for less, as by stating its cluster.
    # For these two, `name` is the `question` of a restriction's key.
    DISMISSED = "dismissed", None  # Lemmas rule it out.
    EXAMPLE = "example", None  # The text gives a state in which it occurs, if one was found.
    # A crash keeps the variable with this `name`, whether or not the spec declares that.
    KEPT = "kept", None


#: Precedes the property in the name of a lowered run's file.
LOWERED_PREFIX: Final = "lowered_"


class LoweredRun(NamedTuple):
    """A counterexample to a copy of the design whose large numbers are lowered."""

    property_name: str
    readings: str  # such as "100 read as 2"
    #: The bounds that a proof for all sizes must cover to overrule it: the cluster, and whatever made the copy harsher.
    setting: tuple[tuple[str, int], ...]
    trace_text: str

    @property
    def trace_name(self) -> str:
        return LOWERED_PREFIX + self.property_name


class Caveat(NamedTuple):
    """One remark on a verdict. `name` is the property, feature or key that it is about, and `place` its source line."""

    kind: CaveatKind
    text: str
    name: str = ""
    place: SourceLocation | None = None
    requirements: tuple[Requirement, ...] = ()  # the rows of the table that it keeps from being shown
    run: LoweredRun | None = None

    def __str__(self) -> str:
        return f"{self.place.portable}: {self.text}" if self.place else self.text


def leave_open(
    requirements: Iterable[Requirement],
    subject: str,
    problem: str,
    place: SourceLocation | None = None,
    advice: str = "Make the number small",
) -> Caveat:
    """Return the caveat that an action, or recovery, is not checked at larger sizes."""
    name = f"{subject}:{LARGER_SIZES}"
    text = f'{problem} {advice}, or add "{name}" to {RESTRICTS}.'
    return Caveat(CaveatKind.OPEN, text, name, place, tuple(requirements))
