"""Keeps the later lines of a model's action from hiding an error that an earlier line has made.

A search notices an error only when a variable is out of range after a step. It would miss this one from a state in
which n is 0:

    state.log.truncate(state.n - 1)
    state.flag = state.log.length < 0  # uses the impossible length -1
    state.log = []  # back in range

So `updates.py` signals the error explicitly: where n is 0, it makes the step assign an out-of-range length after all. A
later `require(c)` could hide the error too, by disabling the step. So that condition is widened to "c, or the step has
already gone wrong".

`Faults` collects what those two remedies need, while the action is staged:

1. At the `truncate`, `add` records a `Clash` that `occurs` where n is 0. It is harmless until the length is used.
2. At the second line, `read` notes that use. From now on, `failed` tells each `require` that n = 0 has gone wrong.
3. At the end, `of` sees that the length is back in range, and so returns the error for signalling.

A `leaf` is the number of a cell, here the length. `known` has the ranges that the step's guard implies. After
`require(state.n > 0)`, they would rule this error out.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import Known, assuming, span
from tidegauge.model.language.staging.clashes import Clash, Effect
from tidegauge.model.language.staging.source_location import here


class Faults:
    """The possible errors of one step, by leaf. Each has one of four effects:

    Effect      Example                                       The step has gone wrong         Signalled explicitly
    STOPS       a pop from an empty list                      at once                         always
    CHANGES     0 turns into none in an optional 1..3         once the leaf is read           always
    LEAVES      `truncate(-1)` makes a length negative        once the leaf is read           if used, then hidden
    OVERFLOWS   an append to a full list loses the element    once that element is needed     if used, then hidden
    """

    def __init__(self) -> None:
        # The errors that are always signalled, since no later assignment can repair them.
        self.reported: dict[int, list[Clash]] = {}
        # The wrong values that the step has not read yet.
        self.unread: dict[int, list[Clash]] = {}
        # The appends to a sequence that may be full.
        self.overflows: list[tuple[int, Clash]] = []
        # `Draft.require` sets this if it follows a possible error. The step is then enabled wherever that error occurs.
        self.widens_guard = False
        # The out-of-range values and overflows that the step has used, and that a later assignment may hide.
        self._outside: dict[int, list[Clash]] = {}
        # The conditions under which the step has gone wrong. `failed` moves each from the first list to the second,
        # unless the known ranges rule it out.
        self._suspected: list[Expr] = []
        self._failures: list[Expr] = []

    def add(self, leaf: int, clash: Clash) -> None:
        """Record a possible error at the model's current line."""
        if clash.occurs is ex.FALSE:
            return
        clash = replace(clash, _place=here())
        # These two leave no value out of range, so the search would never notice them by itself.
        if clash._effect in (Effect.STOPS, Effect.CHANGES):
            self.reported.setdefault(leaf, []).append(clash)
        # An exception derails the step at once. The other errors do so only when their result is used.
        if clash._effect is Effect.STOPS:
            self._suspected.append(clash.occurs)
        elif clash._effect is Effect.OVERFLOWS:
            self.overflows.append((leaf, clash))
        else:
            self.unread.setdefault(leaf, []).append(clash)

    def read(self, leaf: int) -> None:
        """Record that the step reads a leaf that may hold a wrong value."""
        for clash in self.unread.pop(leaf):
            self._note_wrong_value_used(leaf, clash)

    def copy_unread(self) -> dict[int, list[Clash]]:
        return {leaf: list(errors) for leaf, errors in self.unread.items()}

    def mark_unread(self, earlier_errors: dict[int, list[Clash]]) -> None:
        """Count the wrong values from `copy_unread` as unread again, beside those that were stored since."""
        for leaf, errors in earlier_errors.items():
            self.unread[leaf] = list(dict.fromkeys((*errors, *self.unread.get(leaf, ()))))

    def read_overflow(self, condition: Expr) -> None:
        """Record that, where the condition holds, the step needs an element that did not fit into its sequence."""
        if condition is ex.FALSE:
            return
        # The caller does not say which sequence it reads, and may be reading a copy. So every overflow counts, though
        # only in the states where both it and the condition occur.
        for leaf, clash in self.overflows:
            self._note_wrong_value_used(leaf, clash.under(condition))

    def _note_wrong_value_used(self, leaf: int, clash: Clash) -> None:
        self._suspected.append(clash.occurs)
        # `add` has already put an error of the kind `CHANGES` into `reported`.
        if clash._effect is not Effect.CHANGES:
            self._outside.setdefault(leaf, []).append(clash)

    def failed(self, known: Callable[[], Known]) -> Expr:
        """Return the condition under which the step has gone wrong so far."""
        if self._suspected:
            # `known` is a function, since the ranges are seldom needed. Even a widened guard may be assumed here: the
            # states that widening has let through are in `_failures` already.
            known_ranges = known()
            self._failures += [condition for condition in self._suspected if may_hold(condition, known_ranges)]
            self._suspected.clear()
        return ex.disjunction(self._failures) if self._failures else ex.FALSE

    def of(self, leaf: int, value: Expr, domain: Scalar, known: Known) -> list[Clash]:
        """List the errors that must be signalled explicitly for a leaf that ends with this value."""
        if leaf not in self.reported and leaf not in self._outside:
            return []
        errors = [clash for clash in self.reported.get(leaf, ()) if self.is_possible(clash, known)]
        known = self.trusted(known)
        for clash in self._outside.get(leaf, ()):
            # Consider only the states in which the error occurs, if there are any.
            if (
                may_hold(clash.occurs, known)
                and (narrowed_ranges := assuming(known, [(clash.occurs, True)])) is not None
            ):
                # If the final value may be back in its domain where the error occurs, the search would miss the error.
                low, high = span(value, narrowed_ranges)
                if max(low, domain.low) <= min(high, domain.high):
                    errors.append(clash)
        return errors

    def is_possible(self, clash: Clash, known: Known) -> bool:
        return clash.is_possible(self.trusted(known))

    def trusted(self, known: Known) -> Known:
        """Return the ranges that are safe to assume: none, if an error can make the step run despite a false guard."""
        return {} if self.widens_guard else known


def may_hold(condition: Expr, known: Known, depth: int = 3) -> bool:
    """Return False if interval analysis, looking `depth` levels into the condition, shows that it cannot hold."""
    # `assuming` narrows the ranges to where the condition is true, and gives None for a contradiction.
    narrowed_ranges = None if condition is ex.FALSE else assuming(known, [(condition, True)])
    if narrowed_ranges is None or depth == 0:
        return narrowed_ranges is not None
    # "Not (a and b)" can hold only if "not a" or "not b" can.
    if condition.op is Op.NOT and condition.args[0].op is Op.AND:
        return any(may_hold(ex.negate(part), narrowed_ranges, depth - 1) for part in condition.args[0].args)
    if condition.op in (Op.AND, Op.OR):
        return (all if condition.op is Op.AND else any)(
            may_hold(part, narrowed_ranges, depth - 1) for part in condition.args
        )
    atom = condition.args[0] if condition.op is Op.NOT else condition
    if atom.op not in (Op.LESS, Op.EQUAL):
        return True
    # `span` computes the lowest and highest value of each side of the comparison. An empty range is a contradiction.
    for arg in atom.args:
        low, high = span(arg, narrowed_ranges)
        if low > high:
            return False
    return True
