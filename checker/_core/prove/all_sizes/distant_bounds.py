"""States that a step stays possible, with the same effect, when the bounds grow. The proof of recovery relies on this.

That proof assumes that as many epochs and records are left as it needs, as in a real system. So a run must still be a
run with larger bounds. `require(epoch < epochs)` keeps that true. But after `if epoch == epochs: give_up()`, the proof
would overlook exactly the states that have given up.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.system import Step
from tidegauge.checker._core.prove.all_sizes.trees import leaves


def list_independence_goals(step: Step, bound_names: Collection[str]) -> Iterator[Formula]:
    """Yield what the step's guard must imply: that each comparison with a bound is as if the bound were infinite.

    A comparison is exempt if a larger bound can only help the guard. A bound may also limit a loop and its index, which
    only adds turns for offsets and epochs that no step has used. Any other use of a bound gives a false goal.
    """

    def is_bound(formula: Formula) -> bool:
        base, _ = f.split_offset(formula)
        return base.kind is f.BOUND and base.value.name in bound_names

    # The sign is 1 where truth helps the guard, -1 where it hinders, and 0 where the value itself matters.
    pending = [(step.guard, 1), *((leaf, 0) for _, leaf in leaves(step.after))]
    seen = set(pending)
    for node, sign in pending:
        operands = [arg for arg in node.args if not is_bound(arg)]
        if node.kind in (f.LESS, f.EQUAL) and len(operands) == 1:
            ends_true = node.kind is f.LESS and is_bound(node.args[1])
            if not node.free and sign != (1 if ends_true else -1):
                yield node if ends_true else f.negate(node)
        elif node.kind >= f.ALL:
            operands += node.args[::2]  # only the end of its range may be a bound
        elif is_bound(node) or len(operands) < len(node.args):
            yield f.FALSE
        inner_sign = {f.NOT: -sign, f.AND: sign}.get(node.kind, 0)
        for entry in ((operand, inner_sign) for operand in operands):
            if entry not in seen:
                seen.add(entry)
                pending.append(entry)
