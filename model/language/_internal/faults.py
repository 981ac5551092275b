"""The model errors of one step, kept so that the rest of the step cannot hide them.

The search notices an error as a cell outside its domain after an enabled step. A later assignment could bring the cell
back, and a later `require` could disable the step because of a value that is already wrong.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.clashes import Clash, Effect
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import Known, assuming, span


class Faults:
    """Clashes by leaf, in the stages that `Effect` describes."""

    def __init__(self) -> None:
        self.reported: dict[int, list[Clash]] = {}
        self.unread: dict[int, list[Clash]] = {}
        self.overflows: list[tuple[int, Clash]] = []
        self.widens_guard = False
        self._outside: dict[int, list[Clash]] = {}  # need reporting only if the leaf returns to its domain
        self._suspected: list[Expr] = []
        self._failures: list[Expr] = []

    def add(self, leaf: int, clash: Clash) -> None:
        if clash.occurs is ex.FALSE:
            return
        clash = replace(clash, _place=here())
        if clash._effect in (Effect.STOPS, Effect.CHANGES):
            self.reported.setdefault(leaf, []).append(clash)
        if clash._effect is Effect.STOPS:
            self._suspected.append(clash.occurs)
        elif clash._effect is Effect.OVERFLOWS:
            self.overflows.append((leaf, clash))
        else:
            self.unread.setdefault(leaf, []).append(clash)

    def read(self, leaf: int) -> None:
        for clash in self.unread.pop(leaf):
            self._use(leaf, clash)

    def read_overflow(self, condition: Expr) -> None:
        """Where the condition holds, the step needs an element for which a sequence had no capacity left."""
        if condition is ex.FALSE:
            return
        for leaf, clash in self.overflows:
            self._use(leaf, clash.under(condition))

    def _use(self, leaf: int, clash: Clash) -> None:
        self._suspected.append(clash.occurs)
        if clash._effect is not Effect.CHANGES:
            self._outside.setdefault(leaf, []).append(clash)

    def failed(self, known: Callable[[], Known]) -> Expr:
        """Where the step has gone wrong so far."""
        if self._suspected:
            facts = known()
            self._failures += [each for each in self._suspected if may_hold(each, facts)]
            self._suspected.clear()
        return ex.disjunction(self._failures) if self._failures else ex.FALSE

    def of(self, leaf: int, value: Expr, domain: Scalar, known: Known) -> list[Clash]:
        """The clashes that must be reported for a leaf that ends with this value."""
        if leaf not in self.reported and leaf not in self._outside:
            return []
        found = [each for each in self.reported.get(leaf, ()) if self.is_possible(each, known)]
        known = self.trusted(known)
        for each in self._outside.get(leaf, ()):
            if may_hold(each.occurs, known) and (local := assuming(known, [(each.occurs, True)])) is not None:
                low, high = span(value, local)
                if max(low, domain.low) <= min(high, domain.high):
                    found.append(each)
        return found

    def is_possible(self, clash: Clash, known: Known) -> bool:
        return clash.is_possible(self.trusted(known))

    def trusted(self, known: Known) -> Known:
        """The facts of a guard do not hold where the step is enabled only because it has failed."""
        return {} if self.widens_guard else known


def may_hold(condition: Expr, known: Known, depth: int = 3) -> bool:
    """False if ranges rule it out."""
    local = None if condition is ex.FALSE else assuming(known, [(condition, True)])
    if local is None or depth == 0:
        return local is not None
    if condition.op is Op.NOT and condition.args[0].op is Op.AND:
        return any(may_hold(ex.negate(part), local, depth - 1) for part in condition.args[0].args)
    if condition.op in (Op.AND, Op.OR):
        return (all if condition.op is Op.AND else any)(may_hold(part, local, depth - 1) for part in condition.args)
    atom = condition.args[0] if condition.op is Op.NOT else condition
    if atom.op not in (Op.LESS, Op.EQUAL):
        return True
    for arg in atom.args:
        low, high = span(arg, local)
        if low > high:
            return False
    return True
