"""Describes one way in which a user's code departs from the shipped protocol.

`steps.py` finds most differences, and `design.py` turns them into sentences such as "policy.py:12 blocks elect in some
states". Every kind but `CHANGES` is a restriction: it takes behaviour away, so that an invariant may hold for the wrong
reason. A restriction gets a warning unless the spec lists its `name` under the key `restricts`.
"""

from __future__ import annotations

from typing import Final, NamedTuple

from tidegauge.checker.core.result.finding_kinds import Requirement
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.calls.roles import get_written_name

#: A step cannot run in some state in which the shipped one can.
BLOCKS: Final = "blocks"
#: An action is gone.
REMOVES: Final = "removes"
#: The initial state, or a property, is not the shipped one.
REPLACES: Final = "replaces"
#: A step uses up a bound sooner, records less history or alters a message in flight. That ends runs early, or hides
#: their violations.
WEAKENS: Final = "weakens"
#: A step has another effect.
CHANGES: Final = "changes"
#: The rule of a step that a stricter guard blocks.
GUARD: Final = "guard"
#: The rule of a step that may run without effect.
LOST_EFFECT: Final = "lost effect"


class Cause(NamedTuple):
    """One fact about an action from which findings on several variables follow. `ACTION:NAME` declares them all."""

    name: str
    description: str  # completes "lets the action …", with {} for the variables


class Key(NamedTuple):
    action: str
    kind: str
    rule: str
    variable: str
    place: SourceLocation | None = None

    @property
    def question(self) -> str:
        """Identifies the restriction at whichever lines, for a note that lemmas rule it out."""
        return f"{self.rule} of {self.action}:{self.variable}"


class Difference(NamedTuple):
    """One difference, of one of the kinds above."""

    action: str  # or `start` for the initial state, or a property's name
    kind: str
    place: SourceLocation | None = None  # the line of the guard or assignment
    variable: str = ""  # what is assigned
    # If the step breaks a modelling rule, such as that every commit is recorded: the words after "lets ACTION …".
    what: str = ""
    text: str = ""  # if set, the wording that replaces the default for this kind
    is_remote: bool = False  # the step uses a variable of another broker or the controller
    # The step can still run, but may do nothing. That is declared like a stricter guard, so its kind is `BLOCKS`.
    has_lost_effect: bool = False
    requirements: tuple[Requirement, ...] = (Requirement.RESTRICTIONS,)  # the rows of the table that it breaks
    rule: str = ""  # the modelling rule that `what` puts into words
    remedy: str = ""  # how to avoid this restriction, without a full stop
    cause: Cause | None = None
    # It blocks a step that a recovery may need, so a verdict on `Recoverability` can stand in for its declaration.
    delays_recovery: bool = False
    guard_text: str = ""  # in that case, the condition with its line, if it is a guard

    @property
    def name(self) -> str:
        """The name that declares this under `restricts`: `ACTION`, or `ACTION:VARIABLE` if a modelling rule is broken.

        The two differ, so that declaring a stricter guard does not also excuse, say, a commit that is not recorded.
        """
        action = get_written_name(self.action)
        return f"{action}:{self.variable}" if self.what else action

    @property
    def key(self) -> Key:
        """Identifies the difference at any sizes, whatever its wording."""
        return Key(self.action, self.kind, self.rule, self.variable, self.place)
