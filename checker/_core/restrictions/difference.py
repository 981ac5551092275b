"""One way in which custom code departs from the shipped protocol. Every kind but `CHANGES` is a restriction."""

from __future__ import annotations

from typing import Final, NamedTuple

from tidegauge.model.errors import SourceLocation

#: A step cannot run in some state in which the shipped one can.
BLOCKS: Final = "blocks"
#: An action is gone.
REMOVES: Final = "removes"
#: The initial state, or a property, is not the shipped one.
REPLACES: Final = "replaces"
#: It spends a bound sooner, records less history or alters a message in flight, which ends runs or hides their losses.
WEAKENS: Final = "weakens"
#: A step has another effect.
CHANGES: Final = "changes"


class Difference(NamedTuple):
    """One difference, of one of the kinds above."""

    action: str  # or `start`, or a property
    kind: str
    place: SourceLocation | None = None  # the line of the guard or assignment
    variable: str = ""  # what is assigned
    what: str = ""  # if a machine's rule is broken, the words after "lets the action …"
    text: str = ""  # follows the line, in place of the usual sentence
    is_remote: bool = False  # the step uses another actor's variable
    is_merged: bool = False  # it does so as a fetch does, which merges a request with its handling

    @property
    def name(self) -> str:
        """What declares it under `restricts`: `ACTION`, or `ACTION:VARIABLE` if a machine's rule is broken.

        The two differ, so that to declare a stricter guard does not also excuse, say, a commit that is not recorded.
        """
        return f"{self.action}:{self.variable}" if self.what else self.action
