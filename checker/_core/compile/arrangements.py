"""Emits code that tries every order of the members whose keys tie, and keeps the smallest state.

The *members* are interchangeable, such as the replicas, and each has a *key* that does not depend on their names. This
is step 3 of `canonical.py`. The members are already sorted by key, so those that tie are neighbours, and form *runs*.
Each order differs from the one before by one swap of neighbours. For a run of three:

    ABC -> ACB -> CAB -> CBA -> BCA -> BAC

That is the method of plain changes (Knuth, The Art of Computer Programming 4A, 7.2.1.2, algorithm P). A counter says
which swap is next. It has a *digit* of radix r for the r-th member of each run, from the second on: how many of the
earlier members that one has passed on its way to the left. Above, the digit of C counts 0, 1, 2. Then the digit of B
steps once, and that of C counts back.

The digits of all runs form one counter. Once a run has been through all its orders, its digits have reversed direction,
so it retraces its steps after another run has made one.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from typing import TypeAlias

from llvmlite import ir

from tidegauge.checker._core.compile.expressions import BIT, WORD, load_words, store_words, word
from tidegauge.checker._core.compile.orbits import Sorting, Swap
from tidegauge.checker._core.compile.swaps import SwapWriter

#: The words of a state, or one bit for each swap.
Values: TypeAlias = Sequence[ir.Value]


class Arrangements:
    """Emits the end of `canonical`, which turns a sorted state with ties into the representative.

    The loop's variables are on the stack, because the loop rarely runs and registers are worth more elsewhere.
    """

    def __init__(self, writer: SwapWriter, sortings: Sequence[Sorting], words: Values) -> None:
        self.writer = writer
        self.build = writer.builder
        self.sortings = sortings
        self.swaps: list[Swap] = [swap for sorting in sortings for swap in sorting.swaps]
        self.words = words
        # For each digit: the first swap of its run, its radix, its value, and the direction in which it counts.
        self.first, self.radix, self.value, self.direction = (self._array(len(self.swaps)) for _ in range(4))
        self.current = self._array(len(words))
        self.best = self._array(len(words))
        self.count = self._array(1)  # of digits
        self.digit = self._array(1)  # one more than the index of the current digit
        self.offset = self._array(1)  # how many later members of the current run wait at its left end

    def emit(self, ties: Values, out: ir.Value) -> None:
        """Emit code that writes the smallest order to `out`.

        `ties` has a bit for each swap: whether its members' keys are equal.
        """
        build = self.build
        tied, arrange, unchanged, end = self._blocks("tied", "arrange", "unchanged", "end")
        build.cbranch(reduce(build.or_, ties), tied, unchanged)
        build.position_at_end(tied)
        build.cbranch(self.writer.changes_any(self.words, self.swaps, ties), arrange, unchanged)
        build.position_at_end(unchanged)
        self._leave(self.words, out)
        build.position_at_end(arrange)
        self._start(ties)
        self._loop(end)
        build.position_at_end(end)
        self._leave(self._read(self.best), out)

    def _leave(self, words: Values, out: ir.Value) -> None:
        """Write the result and return."""
        store_words(self.build, out, words)
        self.build.ret_void()

    def _start(self, ties: Values) -> None:
        """Begin with the present order, and create a digit for each tie."""
        store_words(self.build, self.current, self.words)
        store_words(self.build, self.best, self.words)
        count = word(0)
        number = 0
        remaining = iter(ties)
        for sorting in self.sortings:
            run = word(0)  # ties in a row, up to here
            for _ in sorting.swaps:
                tie = next(remaining)
                number += 1
                run = self.build.select(tie, self.build.add(run, word(1)), word(0))
                # Without a tie `count` stays the same, so the next digit overwrites these entries.
                self._put(self.first, count, self.build.sub(word(number), run))
                self._put(self.radix, count, self.build.add(run, word(1)))
                self._put(self.value, count, word(0))
                self._put(self.direction, count, word(1))
                count = self.build.add(count, self.build.zext(tie, WORD))
        self._put(self.count, word(0), count)

    # The loop, and the blocks that it is made of

    def _loop(self, end: ir.Block) -> None:
        """Emit the counter's loop. Each pass steps the last digit that can step, and the loop ends when none can.

        visit      begin at the last digit
        pick       end if no digit is left
        consider   go to `step` if this digit can step, and otherwise to `turn`
        turn       reverse it, and `pick` the one before it
        step       swap two neighbours, and `visit` the new order
        """
        build = self.build
        visit, pick, consider, turn, step = self._blocks("visit", "pick", "consider", "turn", "step")
        build.branch(visit)
        build.position_at_end(visit)
        self._put(self.digit, word(0), self._get(self.count, word(0)))
        self._put(self.offset, word(0), word(0))
        build.branch(pick)
        build.position_at_end(pick)
        build.cbranch(build.icmp_unsigned("==", self._get(self.digit, word(0)), word(0)), end, consider)
        build.position_at_end(consider)
        self._consider(turn, step)
        build.position_at_end(turn)
        self._turn(pick)
        build.position_at_end(step)
        self._step(visit)

    def _place(self) -> ir.Value:
        """The index of the current digit."""
        return self.build.sub(self._get(self.digit, word(0)), word(1))

    def _next(self) -> ir.Value:
        """The value of the current digit if it made one more step."""
        place = self._place()
        return self.build.add(self._get(self.value, place), self._get(self.direction, place))

    def _consider(self, turn: ir.Block, step: ir.Block) -> None:
        """Branch to `turn` if the digit is at either end of its range, and otherwise to `step`."""
        # As an unsigned number, -1 is above the radix too.
        at_end = self.build.icmp_unsigned(">=", self._next(), self._get(self.radix, self._place()))
        self.build.cbranch(at_end, turn, step)

    def _turn(self, pick: ir.Block) -> None:
        """Reverse the digit's direction, and go on to the next digit.

        A member that waits at the left end of its run shifts the places of the smaller ones by one.
        """
        build = self.build
        place = self._place()
        radix = self._get(self.radix, place)
        direction = self._get(self.direction, place)
        offset = self._get(self.offset, word(0))
        is_at_left_end = build.icmp_unsigned("==", self._next(), radix)
        offset = build.add(offset, build.zext(is_at_left_end, WORD))
        run_ends = build.icmp_unsigned("==", radix, word(2))  # radix 2 is a run's first digit, which is tried last
        self._put(self.offset, word(0), build.select(run_ends, word(0), offset))
        self._put(self.direction, place, build.neg(direction))
        self._put(self.digit, word(0), place)
        build.branch(pick)

    def _step(self, visit: ir.Block) -> None:
        """Step the digit, swap the two neighbours, and keep the smaller state."""
        build = self.build
        place = self._place()
        old = self._get(self.value, place)
        new = self._next()
        self._put(self.value, place, new)
        # Knuth's step P5. The left one of the two neighbours is at radix + offset - larger in its run, counted from 1.
        larger = build.select(build.icmp_unsigned(">", old, new), old, new)
        left_place = build.sub(build.add(self._get(self.radix, place), self._get(self.offset, word(0))), larger)
        swap = build.sub(build.add(self._get(self.first, place), left_place), word(1))
        compare, impossible = self._blocks("compare", "impossible")
        chosen = build.switch(swap, impossible)
        for number, neighbours in enumerate(self.swaps):
            (block,) = self._blocks(f"swap{number}")
            chosen.add_case(word(number), block)
            build.position_at_end(block)
            store_words(build, self.current, self.writer.swapped(self._read(self.current), neighbours))
            build.branch(compare)
        build.position_at_end(impossible)
        build.unreachable()
        build.position_at_end(compare)
        self._keep_smaller()
        build.branch(visit)

    def _keep_smaller(self) -> None:
        """Replace the best state by the current one if that is smaller, comparing the first word first."""
        build = self.build
        current = self._read(self.current)
        best = self._read(self.best)
        smaller = ir.Constant(BIT, 0)
        for new, old in zip(reversed(current), reversed(best), strict=True):
            same = build.icmp_unsigned("==", new, old)
            smaller = build.select(same, smaller, build.icmp_unsigned("<", new, old))
        store_words(build, self.best, [build.select(smaller, *pair) for pair in zip(current, best, strict=True)])

    # Blocks and memory

    def _blocks(self, *names: str) -> list[ir.Block]:
        return [self.build.append_basic_block(name) for name in names]

    def _array(self, size: int) -> ir.Value:
        """Reserve so many words on the stack. A single variable is an array of one."""
        with self.build.goto_entry_block():
            return self.build.alloca(WORD, size)

    def _read(self, array: ir.Value) -> list[ir.Value]:
        """Load the state that an array holds."""
        return load_words(self.build, array, len(self.words))

    def _get(self, array: ir.Value, place: ir.Value) -> ir.Value:
        return self.build.load(self.build.gep(array, [place], source_etype=WORD), typ=WORD)

    def _put(self, array: ir.Value, place: ir.Value, value: ir.Value) -> None:
        self.build.store(value, self.build.gep(array, [place], source_etype=WORD))
