"""Lists the path conditions of an edited step, and tells at which sizes each can hold.

A check at fixed sizes says nothing about code that cannot run there. The constants alone do not show which sizes are
needed: `a >= 2 and b - a >= 2 and c - b >= 2` needs a log of 6. So the callers ask for sizes that reach each whole path
condition, unless z3 shows it to be impossible at all sizes. Reaching a path tests it, and proves nothing.

A path leads from the step's guard, or from a value that it assigns, down to one test. Its condition has the branches
on the way, and the other operands of each `and` and `or` with the values that let this test decide.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import cache, partial
from itertools import product
from typing import Final

from tidegauge.checker.core.prove import circuit
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.cluster import ClusterEncoder
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.lowering import domain_limits
from tidegauge.checker.core.prove.all_sizes.parameterized_solver import ParameterizedSolver
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.core.prove.all_sizes.trees import leaves
from tidegauge.checker.core.prove.answers import Refuted
from tidegauge.model.language.domains import BOOL, INT

#: The limits of one question to z3: its work, and its rounds of instantiation.
_SOLVER_BUDGET: Final = 200_000
_SOLVER_ROUNDS: Final = 30


def _list_subformulas(step: Step) -> list[Formula]:
    """Return the parts of a step's guard and next state."""
    return [*f.walk((step.guard, *dict(leaves(step.after)).values()))]


def _constrain_arguments(step: Step) -> Formula:
    """Return the condition that each unknown argument of a step lies in its domain."""
    return f.and_(
        *(
            f.within(argument, *domain_limits(parameter.domain))
            for parameter, argument in zip(step.action.parameters, step.arguments, strict=True)
            if isinstance(argument, Formula)
        )
    )


def _make_size_test() -> Callable[[Formula], bool]:
    """Return a cached test of whether a formula reads a value that grows with a size."""

    @cache
    def depends_on_size(node: Formula) -> bool:
        is_sized = node.kind in (f.BOUND, f.VARIABLE) or (node.kind is f.CELL and node.value.up_to)
        return bool(is_sized) or any(map(depends_on_size, node.args))

    return depends_on_size


class PathConditions:
    """The paths through the steps of one system. A step is one of `Step.cases`, and so has no variable."""

    def __init__(self, system: System) -> None:
        self._system = system
        self._types = system.type_assumptions()
        self._bounds = {node.value.name: node for node in f.walk([self._types]) if node.kind is f.BOUND}
        self._context = SolverContext(budget=_SOLVER_BUDGET)
        self._get_solver = cache(partial(ParameterizedSolver, self._context, f.TRUE, self._types))
        self._depends_on_size = _make_size_test()
        self._is_opaque = cache(_compares_search_result)
        self._find_maximum = cache(_find_maximum)

    def list_paths(self, step: Step, original_step: Step | None) -> Iterator[Formula]:
        """Yield the conditions of the paths that the original's step lacks. There may be exponentially many."""
        inherited = set()
        if original_step:
            inherited.update(_list_subformulas(original_step))
            # The edit may run where the original does not.
            yield from (f.and_(step.guard, f.negate(part)) for part in f.conjuncts(original_step.guard))

        # `visit` refers to itself. With `self` in that cycle, z3's context would wait for the cyclic collector.
        depends_on_size = self._depends_on_size
        is_opaque = self._is_opaque
        find_maximum = self._find_maximum
        changes = self._system.changes(step)
        cache_scans = _list_cache_scans(step.guard, changes)

        def visit(
            node: Formula, test: Formula, condition: Formula, indices: Mapping[Formula, Formula]
        ) -> Iterator[Formula]:
            """Yield the paths through a node that matters under `condition`. `indices` has its variables' values.

            `test` is the nearest condition around it. In `lag > (100 if slow else 1)`, each limit must be crossed.
            """

            def ground(formula: Formula) -> Formula:
                for variable, index in indices.items():
                    formula = f.substitute(formula, variable, index)
                return formula

            node = find_maximum(node) or node
            if node.sort == BOOL:
                test = node
            if condition is f.FALSE or not any(map(depends_on_size, (node, test))):
                return
            yield f.and_(condition, ground(test))
            yield f.and_(condition, f.negate(ground(test)))
            if node in inherited or node in cache_scans or is_opaque(node):
                return
            for position, operand in enumerate(node.args):
                branch = f.TRUE
                if node.kind is f.AND:
                    branch = f.and_(*(other for other in node.args if other is not operand))
                elif node.kind is f.IF and position:
                    branch = node.args[0] if position == 1 else f.negate(node.args[0])
                elif node.kind >= f.ALL and position == 2:
                    indices = {**indices, node.value: make_index(len(indices), f.bound_name_of(node))}
                    branch = f.within(node.value, *node.args[:2])
                yield from visit(operand, test, f.and_(condition, ground(branch)), indices)

        yield from visit(step.guard, f.TRUE, _constrain_arguments(step), {})
        for path, value in changes.items():
            if self._system.unknown_at[path] is f.FALSE:  # None in a set of replicas, which is a model error
                continue
            # The value stands for every key of its containers, such as each offset of each log.
            cell = next(node for node in f.walk([self._system.unknown_at[path]]) if node.kind is f.CELL)
            keys = zip(cell.args, cell.value.indexed_by, strict=True)
            indices = {key: make_index(number, name) for number, (key, name) in enumerate(keys) if key in value.free}
            exist = (f.within(index, f.ZERO, self._bounds.get(index.value.up_to, f.ONE)) for index in indices.values())
            if value not in inherited:
                yield from visit(value, f.TRUE, f.and_(step.guard, *exist), indices)
        yield from self._combine_thresholds(step, inherited)

    def _combine_thresholds(self, step: Step, inherited: set[Formula]) -> Iterator[Formula]:
        """Combine the step's new thresholds in every way, since two `if`s in a row may each assign another variable."""
        thresholds = [node for node in _list_subformulas(step) if _is_threshold(node) and node not in inherited]
        for tests in product(*((test, f.negate(test)) for test in thresholds if self._depends_on_size(test))):
            yield f.and_(step.guard, *tests)

    def select_unreached(
        self, paths: Mapping[Step, list[Formula]], sizes: Mapping[str, int]
    ) -> dict[Step, list[Formula]]:
        """Return each step's conditions that no state of these sizes meets, whether or not a run reaches that state."""
        encode = ClusterEncoder(self._system.limits, sizes)
        fixed_sizes = (f.equal(bound, f.constant(sizes[name])) for name, bound in self._bounds.items())
        unreached: dict[Step, list[Formula]] = {}
        with encode.make_solver(*fixed_sizes) as solver:
            for step, conditions in paths.items():
                for condition in dict.fromkeys(conditions):
                    if not isinstance(solver.prove(circuit.FALSE, [*map(encode, f.conjuncts(condition))]), Refuted):
                        unreached.setdefault(step, []).append(condition)
        return unreached

    def is_impossible(self, condition: Formula) -> bool:
        """Whether z3 shows that no state of any size meets the condition."""
        if condition is f.FALSE:
            return True
        skolem_counts = (node.value.path[1] + 1 for node in f.walk([condition]) if f.is_skolem_replica(node))
        self._context.work_spent = 0
        solver = self._get_solver(max(skolem_counts, default=0))
        return solver.refutes(condition, [], f.TRUE, _SOLVER_ROUNDS, expands_folds=True)


def make_index(number: int, bound_name: str) -> Formula:
    """Return an unknown that stands for any key of a container, or for any turn of a loop."""
    return f.unknown(f.Cell(("index", number), up_to=bound_name, distance=0))


def _compares_search_result(test: Formula) -> bool:
    """Whether this compares the result of a loop, such as the end of an epoch, and has no number above 1.

    That counts as one test. A truncation policy nests such results, and would have millions of paths.
    """
    has_result = any(part.kind in (f.LEAST, f.BEST) for part in f.walk([test]))
    return test.kind in (f.LESS, f.EQUAL) and has_result and not _has_number(test)


def _has_number(formula: Formula) -> bool:
    return any(part.kind is f.CONSTANT and part.sort == INT and abs(part.value) > 1 for part in f.walk([formula]))


def _list_cache_scans(guard: Formula, changes: Mapping[tuple[object, ...], Formula]) -> set[Formula]:
    """Return the loops, without a number above 1, that compute the epoch cache after a batch.

    Each counts as one test. They are Kafka's rule for the cache, which nests three loops over offsets, and their paths
    are too many to list. A loop that the guard or another variable depends on too is the user's, and keeps its paths.
    """
    parts = f.walk(value for path, value in changes.items() if "epoch_cache" in path)
    loops = [part for part in parts if part.kind >= f.ALL]
    is_batch = any(f.bound_name_of(loop) == "log_size" and loop.binder_depth > 2 for loop in loops)
    other_values = (value for path, value in changes.items() if "epoch_cache" not in path)
    return {loop for loop in loops if is_batch and not _has_number(loop)}.difference(f.walk([guard, *other_values]))


def _find_maximum(value: Formula) -> Formula | None:
    """If this is the result of a `max`, return its loop, which has the same tests for any turn.

    The result repeats them for the turn that wins. Only the order of a tie says which that is, and z3 does not know it.
    """
    loops = (part for part in f.walk([value]) if part.kind is f.BEST and not part.free) if value.kind is f.IF else ()
    return next((loop for loop in loops if f.body_at(loop, loop) is value), None)


def _is_threshold(test: Formula) -> bool:
    """Whether this compares the size of a set, or has a constant other than 0 or None, as `offset > 1` does."""
    if test.kind not in (f.LESS, f.EQUAL) or test.free or test.args[0].sort != INT:
        return False
    return any(operand.kind is f.COUNT or f.split_offset(operand)[1] not in (0, -1) for operand in test.args)
