"""One way in which custom code departs from the shipped protocol. Every kind but `CHANGES` is a restriction."""

from __future__ import annotations

from typing import Final, NamedTuple

from tidegauge.model.errors import SourceLocation

BLOCKS: Final = "blocks"
REMOVES: Final = "removes"
REPLACES: Final = "replaces"  # the initial state, or a property
#: It spends a bound sooner, records less history or alters a message in flight, which ends runs or hides their losses.
WEAKENS: Final = "weakens"
CHANGES: Final = "changes"


class Difference(NamedTuple):
    """`place` is the line of the guard or assignment, and `variable` what is assigned."""

    action: str
    kind: str
    place: SourceLocation | None = None
    variable: str = ""
    what: str = ""  # of a `Weakening`
    text: str = ""  # follows the line, in place of the usual sentence

    @property
    def name(self) -> str:
        """Under `restricts`. To declare a stricter guard must not also excuse what the action does to the question."""
        return f"{self.action}:{self.variable}" if self.what else self.action
