"""Evaluates the formulas of a `System` in one concrete state, for `comparison.py`."""

import operator

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.trees import Key

_OPERATORS = {f.ADD: operator.add, f.QUOTIENT: operator.floordiv, f.LESS: operator.lt, f.EQUAL: operator.eq}


class Evaluator:
    """Reads the state from `encoding`, which a domain of the runtime has made.

    What the state leaves open, such as a slot beyond the end of a log, gets a random value. So a formula that depends
    on such a value differs from CPython.
    """

    def __init__(self, system, bounds, encoding, random):
        self.encoding = encoding
        self._limits = system.limits
        self._bounds = bounds
        self._random = random
        self._results = {}
        self._open_values = {}

    def evaluate(self, formula, variables):
        if formula.kind is f.CONSTANT:
            return formula.value
        if formula.kind is f.VARIABLE:
            return variables[formula]
        key = (formula, *map(variables.__getitem__, formula.free))
        result = self._results.get(key)
        if result is None:
            result = self._results[key] = self._apply_operation(formula, variables)
        return result

    def _apply_operation(self, formula, variables):
        kind = formula.kind
        operands = formula.args
        if kind in _OPERATORS:
            left, right = operands
            return _OPERATORS[kind](self.evaluate(left, variables), self.evaluate(right, variables))
        if kind is f.NOT:
            return not self.evaluate(operands[0], variables)
        if kind is f.AND:
            return all(self.evaluate(operand, variables) for operand in operands)
        if kind is f.IF:
            condition, then, otherwise = operands
            return self.evaluate(then if self.evaluate(condition, variables) else otherwise, variables)
        if kind is f.CELL:
            return self._read_cell(formula.value, [self.evaluate(operand, variables) for operand in operands])
        if kind is f.NEGATIVE:
            return -self.evaluate(operands[0], variables)
        if kind is f.BOUND:
            return self._bounds[formula.value.name]
        return self._apply_binder(formula, variables)

    def _apply_binder(self, binder, variables):
        low, high, body = binder.args
        indices = range(self.evaluate(low, variables), self.evaluate(high, variables))

        def evaluate_body(index):
            return self.evaluate(body, {**variables, binder.value: index})

        if binder.kind is f.ALL:
            return all(map(evaluate_body, indices))
        if binder.kind is f.COUNT:
            return sum(map(evaluate_body, indices))
        if binder.kind is f.LEAST:
            return next(filter(evaluate_body, indices), indices.start - 1)
        assert binder.kind is f.BEST
        # The prover assumes nothing about the best index of an empty range.
        return max(indices, key=evaluate_body, default=self._random.randint(-2, 2))

    def _read_cell(self, cell, indices):
        remaining_indices = iter(indices)
        part = self.encoding
        for key in cell.path:
            if isinstance(key, Key):
                key = key.code
            elif key == "*":
                key = next(remaining_indices)
            if key not in part:
                return self._choose_open_value(cell, indices)
            part = part[key]
        return part

    def _choose_open_value(self, cell, indices):
        if cell in self._limits:
            low, high = (self.evaluate(limit, {}) for limit in self._limits[cell])
        else:  # an arbitrary number that is no part of the state
            low, high = -2, max(self._bounds.values()) + 2
        return self._open_values.setdefault((cell, *indices), self._random.randrange(low, high))
