"""Finds the turns of a loop in which a test holds, if the test's form shows that they are consecutive.

`batches.py` asks this of the test under which a loop appends. The test may read the length of the list that grows:

    for i in range(n):
        if i == len(log):
            log.append(batch[i])

The list keeps its old length until the test first holds, here in the turn `len(log)`. From then on it grows as fast as
i, so `i - len(log)` stays the same, and the test holds until the loop ends.

Each comparison is read as `margin >= 0`. How the margin grows with the loop's variable and with the length says
whether the comparison limits the first or the last of those turns.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial, reduce
from typing import Final, NamedTuple

from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.loops import Loop
from tidegauge.model.language.symbolic.terms import Op, Term

add: Final = partial(t.arithmetic, Op.ADD)
subtract: Final = partial(t.arithmetic, Op.SUBTRACT)
_minimum: Final = partial(t.arithmetic, Op.MINIMUM)
_maximum: Final = partial(t.arithmetic, Op.MAXIMUM)
_ONE: Final = t.constant(1)


class Turns(NamedTuple):
    """The turns from `first` up to, but without, `end`. There are some exactly where `condition` holds."""

    condition: Term
    first: Term
    end: Term

    def count_before(self, key: Term) -> Term:
        """Return how many of these turns precede the turn `key`."""
        return t.choose(self.condition, _maximum(subtract(_minimum(key, self.end), self.first), t.ZERO), t.ZERO)


def find_turns(loop: Loop, test: Term, lengths: Mapping[Term, Term]) -> Turns | None:
    """Return the turns in which the test holds, or None if they may not be consecutive.

    `lengths` has the terms that grow by one in each of those turns, each with its value in the first.
    """
    key = loop.variable
    conjuncts = test.args if test.op is Op.AND else (test,)
    # The margins, by their growth with the key and with the length. Each is taken at key 0, before any list has grown.
    margins: dict[tuple[int, int] | None, list[Term]] = {(1, 0): [], (1, -1): [], (-1, 0): [], (0, -1): [], (-1, 1): []}
    for comparison in (conjunct for conjunct in conjuncts if key in conjunct.free):
        if not (comparison_margins := _list_margins(comparison)):
            return None
        for margin in comparison_margins:
            if (growth := measure_growth(margin, key, lengths)) not in margins:
                return None
            margins[growth].append(t.substitute(margin, {key: t.ZERO, **lengths}))
    start, stop = loop.over.args
    # `key >= 2` and `key >= len(log)` stay true once they hold.
    first = reduce(_maximum, (subtract(t.ZERO, margin) for margin in (*margins[1, 0], *margins[1, -1])), start)
    # `key <= 5` and `len(log) <= 5` stay false once they fail.
    last_turns = (*margins[-1, 0], *(add(first, margin) for margin in margins[0, -1]))
    end = reduce(_minimum, (add(last_turn, _ONE) for last_turn in last_turns), stop)
    # `key <= len(log)` keeps the truth that it has in the first turn.
    in_first_turn = (t.compare(Op.AT_MOST, first, margin) for margin in margins[-1, 1])
    in_every_turn = (conjunct for conjunct in conjuncts if key not in conjunct.free)
    return Turns(t.both(*in_every_turn, *in_first_turn, t.compare(Op.LESS, first, end)), first, end)


def _list_margins(comparison: Term) -> list[Term]:
    """List numbers that are all at least 0 exactly where the comparison holds. Any other condition gives none."""
    match comparison.op, comparison.args:
        case Op.AT_MOST, (low, high):
            return [subtract(high, low)]
        case Op.LESS, (low, high):
            return [subtract(subtract(high, low), _ONE)]
        case Op.EQUAL, (lhs, rhs):
            return [subtract(lhs, rhs), subtract(rhs, lhs)]
        case Op.NOT, (opposite,) if opposite.op in (Op.AT_MOST, Op.LESS):
            return [subtract(t.constant(-1), margin) for margin in _list_margins(opposite)]
    return []


def measure_growth(number: Term, key: Term, lengths: Mapping[Term, Term]) -> tuple[int, int] | None:
    """Return how a sum grows with the key and with the lengths, or None if anything else in it varies between turns."""
    summands = [*_list_varying_summands(number, key, sign=1)]
    if any(summand is not key and summand not in lengths for summand, _ in summands):
        return None
    with_key = sum(sign for summand, sign in summands if summand is key)
    with_lengths = sum(sign for summand, sign in summands if summand is not key)
    return with_key, with_lengths


def _list_varying_summands(number: Term, key: Term, sign: int) -> Iterator[tuple[Term, int]]:
    if number.op in (Op.ADD, Op.SUBTRACT):
        lhs, rhs = number.args
        yield from _list_varying_summands(lhs, key, sign)
        yield from _list_varying_summands(rhs, key, sign if number.op is Op.ADD else -sign)
    elif key in number.free:
        yield number, sign
