"""Emits the last stage of symmetry reduction, which tries every order of tied replicas and keeps the smallest state.

`canonical.py` sorts interchangeable members, such as the replicas, by a key that does not depend on their names.
Members with equal keys end up side by side, in a run, and their order is still open. The code emitted here goes through
all orders of each run, with one swap of neighbours at a time:

    ABC -> ACB -> CAB -> CBA -> BCA -> BAC

That is the method of plain changes (Knuth, The Art of Computer Programming 4A, 7.2.1.2, algorithm P). A mixed-radix
counter says which swap is next. The r-th member of a run, from the second on, has a digit of radix r, which counts the
earlier members that it has passed on its way to the left. Above, the digit of C counts 0, 1, 2. Then the digit of B
steps once, and the digit of C counts back.

The digits of all runs form one counter. Once a run has been through all its orders, its digits have reversed direction,
so it retraces its swaps after another run has made a swap.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from typing import TypeAlias

from llvmlite import ir

from tidegauge.checker.core.search.compile.expressions import BIT, WORD, load_words, store_words, word
from tidegauge.checker.core.search.compile.orbits import Sorting, Swap
from tidegauge.checker.core.search.compile.swaps import SwapWriter

#: The words of a state, or one bit for each swap.
Values: TypeAlias = Sequence[ir.Value]


class Arrangements:
    """Emits the end of `canonical`, which turns a sorted state with ties into the representative.

    The state is packed into `words`. Each of the `sortings` is one set of interchangeable members, and its swap i
    exchanges the members at positions i and i + 1. The `writer` emits the code for a swap.

    The loop's variables are on the stack, because the loop rarely runs and registers are worth more elsewhere.
    """

    def __init__(self, writer: SwapWriter, sortings: Sequence[Sorting], words: Values) -> None:
        self.writer = writer
        self.build = writer.builder
        self.sortings = sortings
        self.swaps: list[Swap] = [swap for sorting in sortings for swap in sorting.swaps]
        self.words = words
        # For each digit: the first swap of its run, its radix, its value, and the direction in which it counts.
        self.first, self.radix, self.value, self.direction = (self._allocate_array(len(self.swaps)) for _ in range(4))
        self.current = self._allocate_array(len(words))
        self.best = self._allocate_array(len(words))
        self.count = self._allocate_array(1)  # of digits
        self.digit = self._allocate_array(1)  # one more than the index of the current digit
        self.offset = self._allocate_array(1)  # how many later members of the current run wait at its left end

    def emit(self, ties: Values, out: ir.Value) -> None:
        """Emit code that writes the smallest order to `out`.

        `ties` has a bit for each swap: whether its members' keys are equal.
        """
        builder = self.build
        tied, arrange, unchanged, end = self._append_blocks("tied", "arrange", "unchanged", "end")
        builder.cbranch(reduce(builder.or_, ties), tied, unchanged)
        builder.position_at_end(tied)
        # If no swap of tied neighbours changes the state, then no order does, and the loop is skipped.
        builder.cbranch(self.writer.changes_any(self.words, self.swaps, ties), arrange, unchanged)
        builder.position_at_end(unchanged)
        self._emit_return(self.words, out)
        builder.position_at_end(arrange)
        self._emit_counter_setup(ties)
        self._emit_loop(end)
        builder.position_at_end(end)
        self._emit_return(self._load_state(self.best), out)

    def _emit_return(self, words: Values, out: ir.Value) -> None:
        store_words(self.build, out, words)
        self.build.ret_void()

    def _emit_counter_setup(self, ties: Values) -> None:
        """Begin with the present order, and create a digit for each tie."""
        store_words(self.build, self.current, self.words)
        store_words(self.build, self.best, self.words)
        digit_count = word(0)
        swap_count = 0
        remaining_ties = iter(ties)
        for sorting in self.sortings:
            ties_in_run = word(0)
            for _ in sorting.swaps:
                tie = next(remaining_ties)
                swap_count += 1
                ties_in_run = self.build.select(tie, self.build.add(ties_in_run, word(1)), word(0))
                # Without a tie, `digit_count` stays the same, so the next digit overwrites these entries.
                self._store_item(self.first, digit_count, self.build.sub(word(swap_count), ties_in_run))
                self._store_item(self.radix, digit_count, self.build.add(ties_in_run, word(1)))
                self._store_item(self.value, digit_count, word(0))
                self._store_item(self.direction, digit_count, word(1))
                digit_count = self.build.add(digit_count, self.build.zext(tie, WORD))
        self._store_item(self.count, word(0), digit_count)

    # The loop, and the blocks that it is made of

    def _emit_loop(self, end: ir.Block) -> None:
        """Emit the counter's loop. Each pass steps the last digit that can step, and the loop ends when none can.

        visit      begin at the last digit
        pick       end if no digit is left
        consider   go to `step` if this digit can step, and otherwise to `turn`
        turn       reverse it, and `pick` the one before it
        step       swap two neighbours, and `visit` the new order
        """
        builder = self.build
        visit, pick, consider, turn, step = self._append_blocks("visit", "pick", "consider", "turn", "step")
        builder.branch(visit)
        builder.position_at_end(visit)
        self._store_item(self.digit, word(0), self._load_item(self.count, word(0)))
        self._store_item(self.offset, word(0), word(0))
        builder.branch(pick)
        builder.position_at_end(pick)
        builder.cbranch(builder.icmp_unsigned("==", self._load_item(self.digit, word(0)), word(0)), end, consider)
        builder.position_at_end(consider)
        self._emit_consider(turn, step)
        builder.position_at_end(turn)
        self._emit_turn(pick)
        builder.position_at_end(step)
        self._emit_step(visit)

    def _load_digit_index(self) -> ir.Value:
        return self.build.sub(self._load_item(self.digit, word(0)), word(1))

    def _next_digit_value(self) -> ir.Value:
        """Return the value that the current digit would have after one more step."""
        index = self._load_digit_index()
        return self.build.add(self._load_item(self.value, index), self._load_item(self.direction, index))

    def _emit_consider(self, turn: ir.Block, step: ir.Block) -> None:
        """Branch to `turn` if the digit is at either end of its range, and otherwise to `step`."""
        # As an unsigned number, -1 is above the radix too.
        at_end = self.build.icmp_unsigned(
            ">=", self._next_digit_value(), self._load_item(self.radix, self._load_digit_index())
        )
        self.build.cbranch(at_end, turn, step)

    def _emit_turn(self, pick: ir.Block) -> None:
        """Reverse the digit's direction, and go on to the next digit.

        A member that waits at the left end of its run shifts the places of the smaller ones by one.
        """
        builder = self.build
        index = self._load_digit_index()
        radix = self._load_item(self.radix, index)
        direction = self._load_item(self.direction, index)
        offset = self._load_item(self.offset, word(0))
        is_at_left_end = builder.icmp_unsigned("==", self._next_digit_value(), radix)
        offset = builder.add(offset, builder.zext(is_at_left_end, WORD))
        run_ends = builder.icmp_unsigned("==", radix, word(2))  # radix 2 is a run's first digit, which is tried last
        self._store_item(self.offset, word(0), builder.select(run_ends, word(0), offset))
        self._store_item(self.direction, index, builder.neg(direction))
        self._store_item(self.digit, word(0), index)
        builder.branch(pick)

    def _emit_step(self, visit: ir.Block) -> None:
        """Step the digit, swap the two neighbours, and keep the smaller state."""
        builder = self.build
        index = self._load_digit_index()
        old_value = self._load_item(self.value, index)
        new_value = self._next_digit_value()
        self._store_item(self.value, index, new_value)
        # Knuth's step P5. The left one of the two neighbours is at radix + offset - larger in its run, counted from 1.
        larger = builder.select(builder.icmp_unsigned(">", old_value, new_value), old_value, new_value)
        left_position = builder.sub(
            builder.add(self._load_item(self.radix, index), self._load_item(self.offset, word(0))), larger
        )
        swap_index = builder.sub(builder.add(self._load_item(self.first, index), left_position), word(1))
        # Each swap has its masks built into its code, so choosing a swap at run time takes a `switch`.
        compare, impossible = self._append_blocks("compare", "impossible")
        switch = builder.switch(swap_index, impossible)
        for number, neighbours in enumerate(self.swaps):
            (block,) = self._append_blocks(f"swap{number}")
            switch.add_case(word(number), block)
            builder.position_at_end(block)
            store_words(builder, self.current, self.writer.swapped(self._load_state(self.current), neighbours))
            builder.branch(compare)
        builder.position_at_end(impossible)
        builder.unreachable()
        builder.position_at_end(compare)
        self._keep_smaller()
        builder.branch(visit)

    def _keep_smaller(self) -> None:
        """Replace the best state by the current one if that is smaller, comparing the first word first."""
        builder = self.build
        current = self._load_state(self.current)
        best = self._load_state(self.best)
        is_smaller = ir.Constant(BIT, 0)
        # Going backwards lets each earlier word overrule the later words, unless it is equal.
        for current_word, best_word in zip(reversed(current), reversed(best), strict=True):
            is_equal = builder.icmp_unsigned("==", current_word, best_word)
            is_smaller = builder.select(is_equal, is_smaller, builder.icmp_unsigned("<", current_word, best_word))
        store_words(builder, self.best, [builder.select(is_smaller, *pair) for pair in zip(current, best, strict=True)])

    # Blocks and memory

    def _append_blocks(self, *names: str) -> list[ir.Block]:
        return [self.build.append_basic_block(name) for name in names]

    def _allocate_array(self, size: int) -> ir.Value:
        """Reserve `size` words on the stack. A single variable is an array of one word."""
        with self.build.goto_entry_block():
            return self.build.alloca(WORD, size)

    def _load_state(self, array: ir.Value) -> list[ir.Value]:
        return load_words(self.build, array, len(self.words))

    def _load_item(self, array: ir.Value, index: ir.Value) -> ir.Value:
        return self.build.load(self.build.gep(array, [index], source_etype=WORD), typ=WORD)

    def _store_item(self, array: ir.Value, index: ir.Value, value: ir.Value) -> None:
        self.build.store(value, self.build.gep(array, [index], source_etype=WORD))
