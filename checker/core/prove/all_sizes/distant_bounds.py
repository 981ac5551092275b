"""States that a step stays possible, with the same effect, when the bounds grow. The proof of recovery relies on this.

That proof assumes that as many epochs and records are left as it needs, as in a real system. So a run must still be a
run with larger bounds. `require(epoch < epochs)` keeps that true. But after `if epoch == epochs: give_up()`, the proof
would overlook exactly the states that have given up.
"""

from __future__ import annotations

from collections.abc import Collection
from functools import cache

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.lowering import domain_limits
from tidegauge.checker.core.prove.all_sizes.system import Step
from tidegauge.checker.core.prove.all_sizes.trees import HOLE, Tree, entry_at, leaves
from tidegauge.model.language.domains import Domain, Map, Record


def state_independence(step: Step, state_type: Record, bound_names: Collection[str]) -> Formula:
    """Return that each comparison with a bound, where it matters to the enabled step, is as if the bound were infinite.

    A comparison is exempt if a larger bound can only help the guard. A bound may also limit a loop and its index.
    Further turns, for offsets and epochs that no step has used, are assumed to change nothing (docs/limits.md).
    """

    def is_bound(formula: Formula) -> bool:
        base, _ = f.split_offset(formula)
        return base.kind is f.BOUND and base.value.name in bound_names

    @cache
    def is_independent(node: Formula, sign: int = 0) -> Formula:
        """The sign is 1 where truth helps the guard, -1 where it hinders, and 0 where the value itself matters."""
        if is_bound(node):
            return f.FALSE
        if node.kind is f.NOT:
            return is_independent(node.args[0], -sign)
        if node.kind is f.AND:
            settled = (arg for arg in node.args if not arg.free and is_independent(arg) is f.TRUE)
            return f.implies(f.and_(*settled), f.and_(*(is_independent(arg, sign) for arg in node.args)))
        if node.kind is f.IF and not node.args[0].free:
            test, then, otherwise = map(is_independent, node.args)
            return f.and_(test, f.if_else(node.args[0], then, otherwise))
        if node.kind >= f.ALL and is_bound(node.args[1]):
            return f.and_(*map(is_independent, node.args[::2]))
        operands = [arg for arg in node.args if not is_bound(arg)]
        if node.kind not in (f.LESS, f.EQUAL) or len(operands) != 1:
            return f.and_(*map(is_independent, node.args))
        ends_true = node.kind is f.LESS and is_bound(node.args[1])
        if sign == (1 if ends_true else -1):
            return is_independent(operands[0])
        if node.free:
            return is_independent(operands[0]) if node.kind is f.LESS else f.FALSE
        return f.and_(is_independent(operands[0]), node if ends_true else f.negate(node))

    def has_independent_value(domain: Domain, value: Tree, depth: int = 0) -> Formula:
        """A map's formula also gives a value for the key just beyond its range, which no state stores."""
        if isinstance(domain, Record):
            return f.and_(*(has_independent_value(part, value[name], depth) for name, part in domain.fields.items()))
        if isinstance(domain, Map) and HOLE in value:
            key = f.unknown(f.Cell(("key", depth)))
            entry_goal = has_independent_value(domain.value, entry_at(value, key), depth + 1)
            return f.implies(f.within(key, *domain_limits(domain.key)), entry_goal)
        return f.and_(*(is_independent(leaf) for _, leaf in leaves(value)))

    return f.implies(step.guard, f.and_(is_independent(step.guard, 1), has_independent_value(state_type, step.after)))
