"""What the checker asks about an edited copy of a shipped protocol."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple
from typing import Protocol as Interface

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, State, Step


class Weakening(NamedTuple):
    """It is one if any state satisfies `states`. `what` completes "lets the action …"."""

    action: str
    variable: str
    what: str
    place: SourceLocation
    states: Expr


class Edits(Interface):
    def as_written(self) -> Protocol:
        """The copy without Kafka's properties and lemmas, which is quicker to stage."""

    def variables(self) -> Collection[str]:
        """Those that a weakening can name."""

    def actions(self) -> Collection[str]:
        """Those that run an edited line, even if that makes no difference at these bounds."""

    def largest_number(self) -> int:
        """Of those in the edited lines, the new bounds and the new domains."""

    def weakenings(self) -> Iterator[Weakening]:
        """The ways in which a step of the copy may change the question."""

    def line(self, action: str, place: SourceLocation | None) -> SourceLocation:
        """The edit behind a difference that shows at this line."""

    def is_edited(self, place: SourceLocation) -> bool: ...

    def change(self, place: SourceLocation) -> str:
        """Completes "the edit …"."""

    def causes(self, steps: Sequence[Step], states: Sequence[State]) -> Iterator[tuple[int, SourceLocation, str]]:
        """Each step of a trace that departs from the original: its number, the edit, and what the original does."""
