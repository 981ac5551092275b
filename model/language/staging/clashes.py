"""Records a mistake in a model that happens in some states only, so that a check can report it if it reaches one.

An action's Python runs on symbolic values, which stand for all states at once. So `log.append(x)` cannot raise an error
for a full log: the length is not known yet. For a log of capacity 3, it instead records a `Clash` whose `value` is the
expression for the length, and whose `code` is 3. The module `updates` later builds these records into the step, and
`error_text` words the error.

A state is a list of integers, called cells, and most clashes are attached to the cell that is being assigned. A cell's
path, such as `replicas[A].epoch`, names it for the user, and its domain is the set of values that it may hold.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Leaf, Path
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.parts import Cell
from tidegauge.model.language.ranges import Known, assuming, span

# The phrase for `me.term = 1` after `me = nodes[n]; nodes[n] = fresh`, when `me` is no longer part of the state.
REPLACED = "changes a value that was replaced in"
# The phrases for a set with a member that its type does not allow, such as none in a set of replicas.
STRAY = "assigns a member outside the domain to"
MAY_STRAY = "this set may have a member which is outside its domain"
NO_CELL = -1  # in place of a cell's number, if the error is not about a stored value


class Misuse(str):
    """An error phrase that carries advice on what to write `instead`. It is a string so that it fits `Clash.what`.

    Used directly, it is about a network message, as in "sends copy 3 of", and `error_text` appends that message.
    """

    instead: str

    def __new__(cls, what: str, instead: str = "") -> Misuse:
        text = super().__new__(cls, what)
        text.instead = instead
        return text


class Raised(Misuse):
    """A complete phrase with advice, as for a Python exception. It always comes with `NO_CELL`, so no name is added."""


class Effect(enum.Enum):
    """Says whether the rest of the action can still make the mistake harmless.

    A later `require(...)` that is false disables the step, so that its mistake never happens. But that must not excuse
    the mistake if Python would not have got that far, or if the test may rest on the wrong value.
    """

    # Python would stop here with an exception, as in a pop from an empty list. No later `require` excuses that.
    STOPS = enum.auto()
    # Storing the value changes its meaning but keeps it in range: an optional 1..3 stores none as 0, so assigning the
    # number 0 turns it into none. A later `require` excuses that only if the cell has not been read in between.
    CHANGES = enum.auto()
    # The cell leaves its range, as a length does in `log.truncate(-1)`. Until the cell is read, a `require` excuses
    # that, and so does overwriting the cell.
    LEAVES = enum.auto()
    # An append to a full list loses the element. The action may still read the length and the other elements, and
    # repair the list by truncating it. Only a use of the lost element cannot be excused.
    OVERFLOWS = enum.auto()


@dataclass(frozen=True, slots=True)
class Clash:
    """An error that occurs in the states where `condition` holds and `value` equals `code`.

    `what` stands between the names of the step and the cell in the message, as "assigns none to" does.
    """

    value: Expr
    code: int
    what: str
    condition: Expr = ex.TRUE
    _effect: Effect = Effect.CHANGES
    _place: SourceLocation | None = None

    @property
    def occurs(self) -> Expr:
        return ex.conjunction((self.condition, ex.equal(self.value, ex.constant(self.code, self.value.sort))))

    def under(self, condition: Expr) -> Clash:
        """Restrict the clash to the states in which a further condition holds."""
        return replace(self, condition=ex.conjunction((condition, self.condition)))

    def is_possible(self, known: Known) -> bool:
        """Return False if the `known` lower and upper limits of expressions show that this error cannot happen."""
        # Tighten the limits by assuming the condition, which gives None if it cannot be true.
        narrowed_ranges = None if self.occurs is ex.FALSE else assuming(known, [(self.condition, True)])
        if narrowed_ranges is None:
            return False
        # The error remains possible if the offending number lies within the limits of the value.
        low, high = span(self.value, narrowed_ranges)
        return low <= self.code <= high


def error_text(what: str, number: int, cells: Sequence[Leaf | Cell]) -> str:
    """Describe what a step does wrong to a cell. An error about a whole set is attached to the set's first cell."""
    if number == NO_CELL:
        return what if isinstance(what, Raised) else f"{what} a set"
    path = cells[number].path
    if what == STRAY or isinstance(what, Misuse):
        # Name the whole set or the whole message, of which the cell is one part.
        path = Path(path.parts[:-1])
    return f"{what} {path}"


def any_occurs(clashes: Iterable[Clash]) -> Expr:
    return ex.disjunction(clash.occurs for clash in clashes)
