"""Encodes a protocol's states and expressions in a SAT circuit, for the proofs at fixed bounds.

A symbolic state has an integer of the circuit for each cell (scalar state variable). For example, this is the literal
that says that a step preserves an invariant:

    state = arbitrary(protocol.cells)
    before = state.circuit.both(state.holds(invariant), state.holds(step.enabled))
    state.circuit.implies(before, state.after(step.updates).holds(invariant))

A step changes few cells, so most of the invariant is the same literal in both states, and is encoded only once.
Encoding raises `TooWide` if a number has too many possible values.

A literal is a signed gate number, so a minus sign negates it. An integer has a literal `at_least(v)` for each of its
values, and a Boolean cell is stored as 0 or 1.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import reduce
from itertools import compress, count
from operator import ne, or_
from typing import Any, assert_never

from tidegauge.checker.core.prove.circuit import FALSE, TRUE, Circuit, Integer, Literal, TooWide, constant, zero_or_one
from tidegauge.checker.core.prove.normal_form import normal_form
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.expr import Expr, Op, walk
from tidegauge.model.language.protocol import Cell, Update

#: The most terms of a sum that are sorted before they are added.
_MAX_SUMMANDS = 9


def arbitrary(cells: Sequence[Cell], circuit: Circuit | None = None) -> Symbolic:
    """Return a state that stands for any in which each cell is within its domain. Raises `TooWide`."""
    circuit = circuit or Circuit()
    values = tuple(circuit.integer(cell.domain.low, cell.domain.high, str(cell.path)) for cell in cells)
    return Symbolic(circuit, cells, values)


def _split_sum(total: Expr) -> list[Expr]:
    """Return the terms of a sum. A sum with more than `_MAX_SUMMANDS` terms is split only into its two arguments.

    The caller adds the terms in sorted order, so that a count of replicas has the same gates under any renaming.
    """
    parts: list[Expr] = []
    rest = total
    while rest.op is Op.ADD and len(parts) < _MAX_SUMMANDS - 1:
        rest, last = rest.args
        parts.append(last)
    if rest.op is Op.ADD:
        return list(total.args)
    return [rest, *parts]


class Symbolic:
    """A state with one integer of the `circuit` for each cell.

    An expression that reads no cell in which the state differs from its `parent` is encoded in the parent, once for all
    the states derived from that parent.
    """

    def __init__(
        self, circuit: Circuit, cells: Sequence[Cell], values: tuple[Integer, ...], parent: Symbolic | None = None
    ) -> None:
        self.circuit = circuit
        self.cells = cells
        self.values = values
        self._parent = parent
        # Sets of cells are bit masks: those that differ from the parent's, and those that each expression reads.
        self._changed_mask = sum(1 << number for number in self.differing(parent)) if parent else 0
        self._read_masks: dict[Expr, int] = parent._read_masks if parent else {}
        self._memo: dict[Expr, Any] = {}  # a literal for a condition, an integer for anything else

    @contextmanager
    def scratch(self) -> Iterator[None]:
        """Discard what is encoded inside the `with` block when it ends, which frees the memory.

        This is only for an `arbitrary` state. No other state, and no literal or solver, that is made or used inside the
        block may be used later.
        """
        memo = dict(self._memo)
        try:
            with self.circuit.scratch():
                yield
        finally:
            self._memo = memo

    def holds(self, condition: Expr) -> Literal:
        """Return the literal of a condition. Raises `TooWide`."""
        literal: Literal = self._encode(condition)
        return literal

    def value(self, expr: Expr) -> Integer:
        """Return the value of any expression. That of a condition is 0 or 1. Raises `TooWide`."""
        encoding = self._encode(expr)
        return zero_or_one(encoding) if expr.sort == BOOL else encoding

    def after(self, updates: Iterable[Update] | Mapping[int, Expr]) -> Symbolic:
        """Return the state after simultaneous updates. Its values may be outside their domains: see `in_domains`."""
        pairs = updates.items() if isinstance(updates, Mapping) else ((update.cell, update.value) for update in updates)
        return self.with_values({cell: self.value(expr) for cell, expr in pairs})

    def with_values(self, changed: Mapping[int, Integer]) -> Symbolic:
        """Return the state in which some cells, given by their numbers, have new values."""
        values = tuple(map(changed.get, count(), self.values))  # the old value is the default
        if values == self.values:
            return self
        return Symbolic(self.circuit, self.cells, values, parent=self)

    def differing(self, other: Symbolic) -> list[int]:
        """Return the numbers of the cells that are not equal by construction."""
        return [*compress(count(), map(ne, self.values, other.values))]

    def same_cell(self, other: Symbolic, cell: int) -> Literal:
        return self.circuit.equal(self.values[cell], other.values[cell])

    def same_state(self, other: Symbolic) -> Literal:
        return self.circuit.all_of(self.same_cell(other, cell) for cell in self.differing(other))

    def in_domains(self) -> Literal:
        """Return the literal that says that every cell is within its domain."""
        return self.circuit.all_of(
            self.circuit.within(value, cell.domain.low, cell.domain.high)
            for cell, value in zip(self.cells, self.values, strict=True)
        )

    def in_normal_form(self) -> Literal:
        """Return the literal that says that unused slots of sequences hold the lowest value.

        Assume this only if induction has proved it.
        """
        return self.holds(normal_form(self.cells))

    def _encode(self, root: Expr) -> Any:
        """Return the literal or integer of an expression, encoding its arguments first.

        This keeps its own stack, because a read from a long sequence nests deeper than Python's stack allows.
        """
        memo = self._memo
        if root in memo:
            return memo[root]
        parent = self._parent
        read_masks = self._read_masks
        if parent and root not in read_masks:
            # Find the cells that each new node reads.
            for node in walk([root], _known=read_masks):
                if node.op is Op.READ:
                    read_masks[node] = 1 << node.value
                else:
                    read_masks[node] = reduce(or_, map(read_masks.__getitem__, node.args), 0)

        # Each entry is a node, and its arguments that are yet to be visited. The first only leads to the root.
        stack = [(root, iter([root]))]
        while root not in memo:
            for arg in stack[-1][1]:
                if arg not in memo:
                    if not parent or read_masks[arg] & self._changed_mask:  # it must be encoded in this state
                        stack.append((arg, iter(arg.args)))
                        break
                    # It reads nothing that changed here, so an ancestor's result is valid.
                    memo[arg] = parent._memo.get(arg) or parent._last_to_change(read_masks[arg])._encode(arg)
            else:  # all arguments are encoded
                if (node := stack.pop()[0]) not in memo:
                    memo[node] = self._encode_operation(node, [*map(memo.__getitem__, node.args)])
        return memo[root]

    def _last_to_change(self, cells: int) -> Symbolic:
        """Return this state or its nearest ancestor that changed one of the `cells`, or else the first ancestor."""
        state = self
        while state._parent and not state._changed_mask & cells:
            state = state._parent
        return state

    def _encode_operation(self, expr: Expr, args: list[Any]) -> Literal | Integer:
        """Encode one node, whose arguments are encoded already."""
        circuit = self.circuit
        match expr.op:
            case Op.NOT:
                return -int(args[0])
            case Op.AND:
                return circuit.all_of(args)
            case Op.OR:
                return circuit.any_of(args)
            case Op.EQUAL:
                return circuit.iff(*args) if expr.args[0].sort == BOOL else circuit.equal(*args)
            case Op.LESS:
                # a < b is the negation of b <= a.
                return -circuit.at_most(args[1], args[0])
            case Op.IF if expr.args[0].op is Op.LESS and {*expr.args[0].args} == {*expr.args[1:]}:
                # A choice between the two numbers that it compares is their maximum or their minimum.
                # The arguments are the condition and the two branches, so this tests for `b if a < b else a`. Unlike a
                # general choice, a maximum over replicas has the same gates in any order, which makes symmetry easy to
                # prove.
                if expr.args[0].args[1] is expr.args[1]:
                    return circuit.maximum(args[1], args[2])
                return circuit.maximum(args[1].negated(), args[2].negated()).negated()  # min(a, b) = -max(-a, -b)
            case Op.IF:
                return circuit.where(*args) if expr.sort == BOOL else circuit.choose(*args)
            case Op.CONSTANT:
                if expr.sort == BOOL:
                    return TRUE if expr.value else FALSE
                return constant(expr.value)
            case Op.READ:
                # The `value` of a read is the number of its cell.
                return self.values[expr.value].at_least(1) if expr.sort == BOOL else self.values[expr.value]
            case Op.ADD:
                with suppress(TooWide):  # a sum may fit only in the order in which it is written
                    return reduce(circuit.add, sorted(map(self.value, _split_sum(expr))))
                return circuit.add(*args)
            case Op.SUBTRACT:
                return circuit.add(args[0], args[1].negated())
            case Op.MULTIPLY:
                return circuit.multiply(*args)
            case _:
                assert_never(expr.op)
