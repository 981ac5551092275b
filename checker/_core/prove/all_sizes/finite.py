"""Encodes formulas at small bounds, as circuits over the cells of ordinary staging.

That serves two purposes. The *audit* proves by SAT that the symbolic form means the same as ordinary staging at those
bounds. And SAT can advise which premises a goal needs.

The symbolic form has a function for a variable, such as the id at each offset of a log (`trees.py`). Ordinary staging
has a cell for each offset. So with `log_size = 2`, a read at offset i becomes a choice between two cells, and a
quantifier over the offsets a conjunction of two parts.

In this file, `ours` is from the symbolic form, and `theirs` from ordinary staging. A *binder* is a formula with a bound
variable, such as a quantifier (`formulas.py`). A state is a `Tree` of dictionaries with formulas for leaves. Keys that
range up to a bound share one entry, `HOLE`, in which a variable, the *hole*, stands for the key.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import reduce
from itertools import chain, groupby, product
from typing import Any

from tidegauge.checker._core.prove import circuit as c
from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.lowering import limits
from tidegauge.checker._core.prove.all_sizes.system import Step, System
from tidegauge.checker._core.prove.all_sizes.trees import HOLE, LENGTH, Key, Tree, hole_above
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.normal_form import normal_form
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import arbitrary
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import domains
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Cell, Protocol


def _leaf(state: Tree, cell: Cell) -> tuple[Formula, dict[Formula, int], Formula]:
    """Find a cell of ordinary staging in a tree.

    Return its formula, the index for each hole in that, and the condition that the slots on its path are in use.
    """
    indices = {}
    is_used = f.TRUE
    for part in cell.path.parts:
        if isinstance(part, domains.Field):
            state = state[part.name]
        elif isinstance(part, domains.Length):
            state = state[LENGTH]
        elif isinstance(part, domains.Slot):
            is_used = f.both(is_used, f.less(f.constant(part.index), state[LENGTH]))
            state = state[HOLE]
            indices[hole_above(state)] = part.index
        elif HOLE in state:
            state = state[HOLE]
            indices[hole_above(state)] = part.code
        else:
            state = state[Key(part.domain.sort, part.code)]
    return state, indices, is_used


def _differs(what: str, place: SourceLocation | None) -> ModelError:
    """Return the error for a part of the model whose two stagings are not shown to agree."""
    return ModelError(
        f"{what} is not shown to mean the same with unknown bounds as with small ones",
        where=place,
        why="A proof for all sizes or an export to TLA+ would be about another model",
        instead="Remove Python code that tests the type of a value, or keeps something between calls. If a custom "
        "producer.committed reads what it assigned for an earlier offset, commit one offset in each step",
    )


class Circuits:
    """Encodes formulas about the unknown state `before` as circuits.

    `cells` are the cells of that state in ordinary staging, at the bounds `sizes`."""

    def __init__(self, before: Tree, cells: Sequence[Cell], sizes: Mapping[str, int]) -> None:
        self.sizes = sizes
        self.now = arbitrary(cells)
        self._circuit = self.now.circuit
        self._normal = self.now.holds(normal_form(cells))
        self._memo: dict[object, Any] = {}
        # For each unknown function, its value at each tuple of indices
        self._cells: dict[f.Cell, dict[tuple[int, ...], c.Integer]] = {}
        for cell, value in zip(cells, self.now.values, strict=True):
            try:
                leaf, indices, _ = _leaf(before, cell)
            except KeyError:
                raise _differs(f"the variable {cell.path}", None) from None
            unknown = next(each.value for each in f.walk([leaf]) if each.kind is f.CELL)
            self._cells.setdefault(unknown, {})[tuple(indices.values())] = value

    def __call__(self, formula: Formula, given: Mapping[Formula, int] | None = None) -> Any:
        """Return the literal or the integer of a formula. `given` has the values of its free variables."""
        key: object = formula  # for the memo
        if given and formula.free:
            key = (formula, *[given[each] for each in formula.free])
        encoded = self._memo.get(key)
        if encoded is None:
            encode = self._bound if formula.kind >= f.ALL else self._plain  # the kinds from `ALL` on are binders
            encoded = self._memo[key] = encode(formula, given or {})
        return encoded

    def _plain(self, formula: Formula, given: Mapping[Formula, int]) -> Any:
        """Encode a formula that is no binder."""
        make = self._circuit
        kind = formula.kind
        args = [self(arg, given) for arg in formula.args]
        if kind is f.CONSTANT:
            if formula.sort == BOOL:
                return c.TRUE if formula.value else c.FALSE
            return c.constant(formula.value)
        if kind is f.VARIABLE:
            return c.constant(given[formula])
        if kind is f.BOUND:
            return c.constant(self.sizes[formula.value.name])
        if kind is f.CELL:
            if formula.value not in self._cells:  # no part of the state, but an argument of a step, say
                return make.integer(-1, max(self.sizes.values()) + 1)
            value = self._read(self._cells[formula.value], (), args)
            return value.at_least(1) if formula.sort == BOOL else value
        if kind is f.NOT:
            return -args[0]
        if kind is f.NEGATIVE:
            return args[0].negated()
        if kind is f.AND:
            return make.all_of(args)
        if kind is f.LESS:
            return -make.at_most(args[1], args[0])
        if kind is f.IF:
            return make.choose(*args)
        if kind is f.ADD:
            return make.add(*args)
        return make.equal(*args)

    def _read(
        self, entries: Mapping[tuple[int, ...], c.Integer], known: tuple[int, ...], indices: Sequence[c.Integer]
    ) -> c.Integer:
        """Select the entry at the `known` indices followed by the symbolic ones, or 0 where there is none."""
        if not indices:
            return entries.get(known, c.constant(0))
        value = c.constant(0)
        for index, is_reached in indices[0].rungs():  # ascending, so the highest value that is reached wins
            value = self._circuit.choose(is_reached, self._read(entries, (*known, index), indices[1:]), value)
        return value

    def _bound(self, binder: Formula, given: Mapping[Formula, int]) -> Any:
        """Encode a binder, by unrolling it over every index that may be in its range."""
        make = self._circuit
        low = self(binder.args[0], given)
        high = self(binder.args[1], given)
        inside = {
            index: make.both(-low.at_least(index + 1), high.at_least(index + 1))  # low <= index < high
            for index in reversed(range(low.values[0], high.values[-1]))
        }
        bodies = {index: self(binder.args[2], {**given, binder.value: index}) for index in inside}
        if binder.kind is f.ALL:
            return make.all_of([make.implies(inside[index], body) for index, body in bodies.items()])
        if binder.kind is f.COUNT:
            ones = (c.zero_or_one(make.both(inside[index], body)) for index, body in bodies.items())
            return reduce(make.add, ones)
        # The first index at which the body holds (`LEAST`) or is largest (`BEST`). It is low - 1 if there is none.
        found = make.add(low, c.constant(-1))
        for index, body in bodies.items():  # descending, so the least index that fits wins
            if binder.kind is f.LEAST:
                fits = body
            else:
                fits = make.all_of([make.at_most(each, body) for each in bodies.values()])
            found = make.choose(make.both(inside[index], fits), c.constant(index), found)
        return found

    def solver(self, *assumed: Formula) -> SatSolver:
        """Return a SAT solver that assumes these formulas, and the normal form of sequences."""
        solver = SatSolver(self.now)
        solver.assume(self._normal, *map(self, assumed))
        return solver

    def premises(self, solver: SatSolver, candidates: Sequence[Formula], goal: Formula) -> list[Formula] | None:
        """Return a minimal set of the candidates that implies the goal at these sizes, or None if there is none."""
        # Reversed, so that of two candidates with the same literal the earlier one is kept.
        named = {self(each): each for each in reversed(candidates)}
        needed = solver._fewest(self(goal), list(named)[::-1])
        return None if needed is None else [named[each] for each in needed]


class Finite(Circuits):
    """Audits a system against `protocol`, its ordinary staging at these `sizes`. What passes is stored in the cache."""

    def __init__(self, system: System, protocol: Protocol, sizes: Mapping[str, int]) -> None:
        super().__init__(system.before, protocol.cells, sizes)
        self.system = system
        self.protocol = protocol
        # The numbers that are tried as members of a set outside its domain. They extend past the bounds on both sides.
        self._numbers = tuple(map(f.constant, range(-2, 2 * max(sizes.values()) + 2)))
        # A digest of the state in both stagings, which is part of every cache key.
        cells = [(str(each.path), each.domain.low, each.domain.high) for each in protocol.cells]
        self._state = system.stored.key(dict(sizes), cells, system.before, system.in_domains(system.before))

    def audit_claim(self, name: str, place: SourceLocation | None, ours: Formula, theirs: Expr) -> None:
        """Raise `ModelError` unless both stagings of a claim have the same truth in every state."""
        key = self.system.stored.key(self._state, ours, theirs)
        if key in self.system.stored:
            return
        with self.solver() as solver:
            if solver.prove_each(self._circuit.iff(self(ours), self.now.holds(theirs))) != Proved():
                raise _differs(name, place)
        self.system.stored.add(key)

    def audit(self, without: Collection[str] = ()) -> None:
        """Raise `ModelError` unless both stagings have the same initial states and the same steps.

        A step is compared in every state in which ours has no model error. The induction shows that it never has one.
        The actions `without` are skipped.
        """
        self._audit_initial_states()
        theirs = {(step.action, step.arguments): step for step in self.protocol.steps if step.action not in without}
        wanted = (step for step in self.system.steps if step.action.name not in without)
        for name, steps in groupby(wanted, lambda step: step.action.name):
            instances = chain.from_iterable(map(self._instances, steps))
            self._audit_action([(each, theirs.pop((name, arguments), None)) for arguments, each in instances])
        # The steps that are left have no counterpart in the symbolic form, so they must never be enabled.
        with self.solver() as solver:
            for other in theirs.values():
                if solver.prove(-self.now.holds(other.enabled)) != Proved():
                    raise _differs(f"the action {other.action}", None)

    def _audit_initial_states(self) -> None:
        """Raise `ModelError` unless our starting steps give exactly the ordinary initial states."""
        instances = (each for step in self.system.starts for _, each in self._instances(step))
        starts = [each for each in instances if self(each.guard) != c.FALSE]
        # A cell that is not constant adds several values, so that the tuple matches no state.
        ours = {tuple(value for each in self._values(step.after) for value in each.values) for step in starts}
        if ours != set(self.protocol.initial) or any(self(step.guard) != c.TRUE for step in starts):
            raise _differs("the initial state", None)

    def _audit_action(self, pairs: Sequence[tuple[Step, Any]]) -> None:
        """Compare each of our steps of one action with its ordinary step, which is None if staging left that out."""
        # For the cache key: the guard and updates of each ordinary step, or None.
        ordinary = [each and [each.enabled, {one.cell: one.value for one in each.updates}] for _, each in pairs]
        key = self.system.stored.key(self._state, [each.meaning for each, _ in pairs], ordinary)
        if key in self.system.stored:
            return
        with self.solver() as solver:
            for ours, theirs in pairs:
                if not self._agrees(solver, ours, theirs):
                    raise _differs(f"the action {ours.action.name}", ours.action.place)
        self.system.stored.add(key)

    def _agrees(self, solver: SatSolver, ours: Step, theirs: Any) -> bool:
        """Whether the two steps are proved to have the same guard and, where it holds, the same effect."""
        make = self._circuit
        guard = self(ours.guard)
        same = [make.iff(guard, self.now.holds(theirs.enabled) if theirs else c.FALSE)]
        if theirs:
            pairs = zip(self._values(ours.after), self.now.after(theirs.updates).values, strict=True)
            same += [make.implies(guard, make.equal(a, b)) for a, b in pairs if a != b]
        claim = make.all_of(same)
        # It usually holds even without the assumption that there is no model error, which takes long to encode.
        if solver.prove(claim) == Proved():
            return True
        in_domains = make.implies(guard, self(self.system.in_domains(ours.after, self._numbers)))
        return solver.prove(claim, [self(ours.has_no_error), in_domains]) == Proved()

    def _instances(self, step: Step) -> Iterator[tuple[tuple[int, ...], Step]]:
        """Yield each choice of arguments that the step has at these sizes, and the step with those arguments."""
        choices: list[Sequence[int]] = []
        for parameter, argument in zip(step.action.parameters, step.arguments, strict=True):
            if isinstance(argument, Formula):
                low, high = (self(each).values[0] for each in limits(parameter.domain))
                choices.append(range(low, high))
            else:
                choices.append([argument])
        for codes in product(*choices):
            pairs = zip(step.arguments, codes, strict=True)
            yield codes, step.given({each: f.constant(code) for each, code in pairs if isinstance(each, Formula)})

    def _values(self, state: Tree) -> Iterator[c.Integer]:
        """Yield the value that a tree gives each cell of ordinary staging. An unused slot has the lowest value."""
        for cell in self.protocol.cells:
            leaf, indices, is_used = _leaf(state, cell)
            value = self(f.choose(is_used, leaf, f.constant(cell.domain.low, leaf.sort)), indices)
            yield c.zero_or_one(value) if leaf.sort == BOOL else value
