"""Emits the LLVM IR of `expand`, the successor function that a search calls for every state.

    expand(state, successors, step_ids) -> count, or -(step + 1) if that enabled step assigns outside a domain

A step is an action with concrete arguments. It updates cells, the scalar variables that are packed into a state's
64-bit words. `expand` writes the successor and the number of each enabled step, one after the other.

The code is a tree of tests, which `guards.py` plans, with one step at each leaf. A leaf checks the ranges of the step's
assignments, and then computes the successor word by word. `Changes` turns a word's updates into masks, and `WordWriter`
emits the instructions that apply the masks. `native.py` compiles the result.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from llvmlite import ir

from tidegauge.checker.core.search.compile.builder import Builder, QuickBuilder, constant
from tidegauge.checker.core.search.compile.cases import Updates, split
from tidegauge.checker.core.search.compile.comparisons import copy_of, same_coding
from tidegauge.checker.core.search.compile.expressions import (
    WORD,
    Emitter,
    joined,
    load_words,
    move,
    number_type,
    store_words,
    word,
)
from tidegauge.checker.core.search.compile.guards import Branch, Leaf, Node, plan
from tidegauge.checker.core.search.compile.packing import WORD_BITS, Packing
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Protocol, Step, Update

NAME = "expand"

#: How deeply conditional updates may nest. Each is emitted once for each path to it, and the paths double per level.
MOST_CHOICES = 8

_STEP_ID = ir.IntType(16)
_POINTER = ir.PointerType()


def emit_expand(module: ir.Module, protocol: Protocol, packing: Packing, *, _to_optimise: bool = True) -> None:
    """Add the function to the module. Code that is not to be optimised is written so that it compiles quickly."""
    function = ir.Function(module, ir.FunctionType(WORD, [_POINTER] * 3), NAME)
    for argument, name in zip(function.args, ("state", "successors", "step_ids"), strict=True):
        argument.name = name
        argument.add_attribute("noalias")
    _ExpandWriter(function, protocol, packing, _to_optimise).emit()


class _ExpandWriter:
    """Emits the body of `expand`. Its methods pass along `count`, the IR value of the number of successors so far."""

    def __init__(self, function: ir.Function, protocol: Protocol, packing: Packing, to_optimise: bool) -> None:
        self.state, self.successors, self.step_ids = function.args
        self.protocol = protocol
        self.packing = packing
        self.to_optimise = to_optimise
        self.builder = (Builder if to_optimise else QuickBuilder)(function.append_basic_block("entry"))
        self.words = load_words(self.builder, self.state, packing.words)
        assigned_domains = [protocol.cells[update.cell].domain for step in protocol.steps for update in step.updates]
        expressions = [expr for step in protocol.steps for expr in step.expressions()]
        self.emitter = Emitter(self.builder, packing, number_type(expressions, assigned_domains), self.words)
        self.writer = WordWriter(self.emitter)
        self.error_block = function.append_basic_block("fault")
        self.error_codes: dict[ir.Block, ir.Value] = {}  # by the block that may jump to `error_block`

    def emit(self) -> None:
        count = self._emit_nodes(plan(self.protocol.steps), word(0))
        self.builder.ret(count)
        self.builder.position_at_end(self.error_block)
        if self.error_codes:
            self.builder.ret(joined(self.builder, self.error_codes))
        else:
            self.builder.unreachable()

    def _emit_nodes(self, nodes: Iterable[Node], count: ir.Value) -> ir.Value:
        """Emit these parts of the tree in turn. Return the number of successors after them."""
        for node in nodes:
            count = self._emit_guarded_node(node, count)
        return count

    def _emit_guarded_node(self, node: Node, count: ir.Value) -> ir.Value:
        """Emit the test of a node's conditions, and what they guard. Return the number of successors after it."""
        condition = self.emitter.all_of(node.conditions)
        block_before = self.builder.block
        block_inside = self.builder.append_basic_block()
        block_after = self.builder.append_basic_block()
        self.builder.cbranch(condition, block_inside, block_after)
        self.builder.position_at_end(block_inside)
        # The emitter reuses values that it has computed. `branch` forgets those from this block, which may not run.
        with self.emitter.branch():
            count_inside = (
                self._emit_nodes(node.inside, count) if isinstance(node, Branch) else self._emit_step(node, count)
            )
        last_block = self.builder.block
        self.builder.branch(block_after)
        self.builder.position_at_end(block_after)
        # `joined` is a phi node: it takes the value that belongs to the block from which control came.
        return joined(self.builder, {block_before: count, last_block: count_inside})

    def _emit_step(self, leaf: Leaf, count: ir.Value) -> ir.Value:
        """Emit one enabled step. Return the number of successors after it."""
        step = leaf.step
        self._emit_range_checks(step)
        self._store_successor(step, count)
        return self.builder.add(count, word(1))

    def _emit_range_checks(self, step: Step) -> None:
        """Emit a range check for each assignment that is not already proved to stay in its domain."""
        for update in step.updates:
            if not update.proved and update.value.sort != BOOL:
                self._emit_range_check(step, update)

    def _emit_range_check(self, step: Step, update: Update) -> None:
        domain = self.protocol.cells[update.cell].domain
        value = self.emitter.value(update.value)
        ir_type = self.emitter.number
        code = self.builder.sub(value, ir.Constant(ir_type, domain.low))
        # As an unsigned number, a value below the domain is too large as well.
        is_outside = self.builder.icmp_unsigned(">", code, ir.Constant(ir_type, domain.high - domain.low))
        self.error_codes[self.builder.block] = word(-(step.number + 1))
        block_inside = self.builder.append_basic_block()
        self.builder.cbranch(is_outside, self.error_block, block_inside)
        self.builder.position_at_end(block_inside)

    def _emit_updates(self, words: Sequence[ir.Value], updates: Updates) -> list[ir.Value]:
        """Return the words after the updates. Optimised code switches on an index that many updates test (cases.py)."""
        if not self.to_optimise:
            return self.writer._update_words(words, updates, choices=1)
        case_split = split(updates)
        if case_split is None:
            return self.writer.words_changed(words, updates)
        words = self._emit_updates(words, case_split.common)
        index = self.emitter.value(case_split.index)
        blocks = {number: self.builder.append_basic_block() for number in case_split.cases}
        # A switch needs a default block. Every value of the index has a case, so any block will do.
        switch = self.builder.switch(index, blocks[case_split.index.high])
        block_after = self.builder.append_basic_block()
        words_by_block = {}
        for number, block in blocks.items():
            switch.add_case(constant(index.type, number), block)
            self.builder.position_at_end(block)
            with self.emitter.branch():
                words_by_block[block] = self.writer.words_changed(words, case_split.cases[number])
            self.builder.branch(block_after)
        self.builder.position_at_end(block_after)
        return [
            joined(self.builder, {block: case_words[i] for block, case_words in words_by_block.items()})
            for i in range(len(words))
        ]

    def _store_successor(self, step: Step, count: ir.Value) -> None:
        """Store the step's successor and its number at position `count`."""
        words = self._emit_updates(self.words, [(update.cell, update.value) for update in step.updates])
        word_offset = self.builder.mul(count, word(self.packing.words))
        store_words(self.builder, self.builder.gep(self.successors, [word_offset], source_etype=WORD), words)
        step_address = self.builder.gep(self.step_ids, [count], source_etype=_STEP_ID)
        self.builder.store(ir.Constant(_STEP_ID, step.number), step_address)


class WordWriter:
    """Emits the instructions that apply updates to the words of a state."""

    def __init__(self, emitter: Emitter) -> None:
        self.emitter = emitter
        self.builder = emitter.builder
        self.packing = emitter.packing

    def words_changed(self, words: Sequence[ir.Value], updates: Updates) -> list[ir.Value]:
        """Return all words of a state after the updates."""
        return self._update_words(words, updates, MOST_CHOICES)

    def _update_words(self, words: Sequence[ir.Value], updates: Updates, choices: int) -> list[ir.Value]:
        new_words = []
        for number, old_word in enumerate(words):
            word_updates = [(cell, value) for cell, value in updates if self.packing.positions[cell].word == number]
            new_words.append(self.changed(old_word, word_updates, choices))
        return new_words

    def changed(self, base: ir.Value, updates: Sequence[tuple[int, Expr]], choices: int = MOST_CHOICES) -> ir.Value:
        """Return the word `base` after these updates of its cells. All reads see the state before the step.

        Conditionals up to a depth of `choices` select between whole words, so that cells with the same condition share
        a single `select`.
        """
        changes = Changes(self.packing, updates, may_choose=choices > 0)
        new_word = self._apply_unconditional(base, changes)
        for condition, (then, otherwise) in changes.choices.items():
            sides = [self.changed(new_word, side, choices - 1) for side in (then, otherwise)]
            new_word = self.builder.select(self.emitter.value(condition), *sides)
        return new_word

    def _apply_unconditional(self, old_word: ir.Value, changes: Changes) -> ir.Value:
        builder = self.builder
        new_word = old_word
        ir_type = old_word.type
        if changes.cleared:
            new_word = builder.and_(new_word, constant(ir_type, ~changes.cleared & ((1 << WORD_BITS) - 1)))
        if changes.constant:
            new_word = builder.or_(new_word, constant(ir_type, changes.constant))
        for (source, distance), mask in changes.copies.items():
            new_word = builder.or_(
                new_word, builder.and_(self.emitter.shifted(source, distance), constant(ir_type, mask))
            )
        for cell, value in changes.computed:
            new_word = builder.or_(new_word, self._encode_in_position(cell, value))
        if changes.increment:
            new_word = builder.add(new_word, constant(ir_type, changes.increment))
        return new_word

    def _encode_in_position(self, cell: int, expr: Expr) -> ir.Value:
        """Emit a value as the cell stores it: minus the lowest value of its domain, and shifted to its position."""
        builder = self.builder
        position = self.packing.positions[cell]
        value = self.emitter.value(expr)
        low = self.packing.protocol.cells[cell].domain.low
        if expr.sort != BOOL and low:
            value = builder.sub(value, constant(self.emitter.number, low))
        return move(builder, builder.zext(value, self.emitter.word), position.shift)


class Changes:
    """The updates of one word's cells, sorted by the cheapest way to make them.

    cleared     the mask of the cells that are overwritten
    constant    the bits of their constant values
    increment   what to add to the word, for cells that change by a constant
    copies      the masks of copied cells, by source word and distance
    computed    the cells whose values must be computed
    choices     the updates for both outcomes of each condition, if it `may_choose`
    """

    def __init__(self, packing: Packing, updates: Sequence[tuple[int, Expr]], may_choose: bool) -> None:
        self.packing = packing
        self.may_choose = may_choose
        self.cleared = 0
        self.constant = 0
        self.increment = 0
        self.copies: dict[tuple[int, int], int] = {}
        self.computed: list[tuple[int, Expr]] = []
        self.choices: dict[Expr, tuple[list[tuple[int, Expr]], list[tuple[int, Expr]]]] = {}
        for cell, value in updates:
            self._classify_update(cell, value)

    def _classify_update(self, cell: int, value: Expr) -> None:
        position = self.packing.positions[cell]
        low = self.packing.protocol.cells[cell].domain.low
        # The `value` of a READ is a cell's number, and that of a CONSTANT is the constant. The first three cases, `x =
        # x`, a conditional and `x = x + 1`, return early because the cell's old bits must not be cleared.
        match value.op:
            case Op.READ if value.value == cell:
                return
            case Op.IF if self.may_choose:
                condition, then, otherwise = value.args
                sides = self.choices.setdefault(condition, ([], []))
                sides[0].append((cell, then))
                sides[1].append((cell, otherwise))
                return
            case Op.ADD if _is_read_of(value.args[0], cell) and value.args[1].is_constant:
                # The result is known to be in range, so adding to the whole word cannot carry into another cell.
                self.increment += value.args[1].value << position.shift
                return
            case Op.CONSTANT:
                # A branch that is never taken may have a value outside the domain, hence the mask.
                self.constant |= ((value.value - low) << position.shift) & position.mask
            case Op.READ if same_coding(value.value, cell, self.packing):
                copy = copy_of(value.value, cell, self.packing)
                key = (copy.source, copy.distance)
                self.copies[key] = self.copies.get(key, 0) | copy.mask
            case _:
                self.computed.append((cell, value))
        self.cleared |= position.mask


def _is_read_of(expr: Expr, cell: int) -> bool:
    return expr.op is Op.READ and expr.value == cell
