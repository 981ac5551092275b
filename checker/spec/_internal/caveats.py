"""What can qualify a verdict. A new kind needs a line here, and code that notes it."""

from __future__ import annotations

import enum
from typing import NamedTuple, Self

from tidegauge.model.errors import SourceLocation


class Shown(enum.Enum):
    """Where reports put a caveat. The JSON of a check lists all of them."""

    ON_REQUEST = enum.auto()  # a report asks for this kind by name
    WARNING = enum.auto()  # the model differs from the one that the user asked for
    ASIDE = enum.auto()  # a warning about what was not asked
    HEADLINE = enum.auto()  # `holds` may be vacuous


class CaveatKind(enum.StrEnum):
    """The value is the name in JSON. `notice` is the value of the gate's `Kind`, if the gate has a notice for it."""

    shown: Shown
    notice: str

    def __new__(cls, value: str, shown: Shown = Shown.ON_REQUEST, notice: str = "") -> Self:
        kind = str.__new__(cls, value)
        kind._value_, kind.shown, kind.notice = value, shown, notice
        return kind

    # From the spec
    ASSUMES = "assumes"
    IN_FLIGHT = "messages in flight"  # the bound that `per_pair` sets, which is printed with each verdict
    FIXES = "fixes"
    MERGES = "merges"
    MERGED = "merged"
    WEAKENED = "weakened"
    SKIPS = "skips"
    FALLBACK = "merged steps", Shown.WARNING, "merged steps"
    MISNAMED = "wrong name", Shown.WARNING, "wrong name"
    AMBIGUOUS = "ambiguous code", Shown.ON_REQUEST, "ambiguous code"
    UNLIMITED = "bound ignored", Shown.WARNING, "bound ignored"
    OLDER_RULES = "older rules", Shown.WARNING
    NOT_COMPARED = "not compared", Shown.ON_REQUEST, "custom code not compared"
    RESTRICTED = "restricted"
    UNDECLARED = "undeclared assumption", Shown.WARNING, "undeclared assumption"  # named by the key to list it under

    # From the check
    SIZES = "sizes"
    OTHER_CLUSTER = "other cluster", Shown.ASIDE
    LARGER_BOUNDS = "restricted at larger bounds", Shown.ASIDE
    UNPROVED_SHORTCUT = "unproved shortcut", Shown.ASIDE, "unproved shortcut"  # named as `restricts` declares it
    LOSSES_OPEN = "open with lost messages", Shown.ASIDE
    STALL = "stuck state", Shown.ASIDE
    UNUSED_RUN = "unused run", Shown.ASIDE, "code not used"
    UNEXERCISED = "not exercised", Shown.HEADLINE
    IDLE = "never enabled", Shown.HEADLINE
    UNSEEN = "not seen", Shown.HEADLINE
    NEVER_WRITTEN = "never written", Shown.HEADLINE
    CANNOT_FAIL = "cannot fail", Shown.HEADLINE, "cannot fail"


class Caveat(NamedTuple):
    """`name` is the property, feature or key that it is about."""

    kind: CaveatKind
    text: str
    name: str = ""
    place: SourceLocation | None = None

    def __str__(self) -> str:
        return f"{self.place.portable}: {self.text}" if self.place else self.text
