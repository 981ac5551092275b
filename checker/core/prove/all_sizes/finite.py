"""Turns the formulas of a proof for all sizes into SAT circuits at concrete bounds.

A model has two encodings. With `log_size = 2`, they describe a log like this:

    bounded, for searches   three cells (`Cell`): `log.length`, `log[0].id` and `log[1].id`
    symbolic, for z3        the `Tree` `{LENGTH: n, HOLE: {"id": id(k)}}`, with the unknowns (`f.Cell`) n and id

The entry `HOLE` stands for all offsets at once, and k is its `key_placeholder`. `find_leaf` links the encodings: the
cell `log[1].id` is the leaf id(k) with k = 1.

`CircuitEncoder` uses that link to turn a symbolic formula (module `f`) into a circuit (module `c`) over the cells. A
read id(i) becomes a choice between two cells, and "for all offsets" a conjunction of two parts. `goals.py` uses such
circuits to guess which premises a goal needs.

`EncodingPair` guards against mistranslation. It builds the circuit `self(formula)` from the symbolic encoding and
`self.state.holds(expr)` from the bounded one, over the same cells, and proves them equal.

In a circuit, a condition is a literal, which a minus sign negates. An integer has its possible `values` in ascending
order, and a literal `at_least(v)` for each.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import reduce
from itertools import chain, groupby, product
from typing import Any

from tidegauge.checker.core.prove import circuit as c
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.lowering import domain_limits
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.core.prove.all_sizes.trees import HOLE, LENGTH, Key, Tree, key_placeholder
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.normal_form import normal_form
from tidegauge.checker.core.prove.sat import BUDGET, SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import domains
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Cell, Protocol
from tidegauge.model.language.protocol import Step as BoundedStep


def find_leaf(
    state: Tree, cell: Cell, get_placeholder: Callable[[Tree], Formula] = key_placeholder
) -> tuple[Formula, dict[Formula, int], Formula]:
    """Find a cell of the bounded encoding in a symbolic state.

    Return the leaf's formula, the index for each placeholder in it, and the condition that every sequence on the path
    is long enough to have the cell.
    """
    indices = {}
    is_used = f.TRUE
    for part in cell.path.parts:
        if isinstance(part, domains.Field):
            state = state[part.name]
        elif isinstance(part, domains.Length):
            state = state[LENGTH]
        elif isinstance(part, domains.Slot):
            is_used = f.and_(is_used, f.less(f.constant(part.index), state[LENGTH]))
            state = state[HOLE]
            indices[get_placeholder(state)] = part.index
        elif HOLE in state:
            # The part is a key of a map or set whose keys range up to a bound. Fixed keys, below, have an entry each.
            state = state[HOLE]
            indices[get_placeholder(state)] = part.code
        else:
            state = state[Key(part.domain.sort, part.code)]
    return state, indices, is_used


def _mismatch_error(model_part: str, location: SourceLocation | None) -> ModelError:
    """Return the error for encodings that differ, with advice on the known causes.

    One cause is the user's hook `producer.committed`, which runs for each offset that a step commits. If those calls
    depend on each other, the symbolic encoding can express only one of them.
    """
    return ModelError(
        f"{model_part} is not shown to mean the same with unknown bounds as with small ones",
        where=location,
        why="A proof for all sizes or an export to TLA+ would be about another model",
        instead="Remove Python code that tests the type of a value, or keeps something between calls. If a custom "
        "producer.committed reads what it assigned for an earlier offset, commit one offset in each step",
    )


class CircuitEncoder:
    """Encodes formulas about the symbolic state `before` as circuits, over its `cells` at the bounds `sizes`."""

    def __init__(self, before: Tree, cells: Sequence[Cell], sizes: Mapping[str, int]) -> None:
        self.sizes = sizes
        self.state = arbitrary(cells)
        self._circuit = self.state.circuit
        self._in_normal_form = self.state.holds(normal_form(cells))
        self._memo: dict[object, Any] = {}
        # For each unknown function, its value at each tuple of indices
        self._cells: dict[f.Cell, dict[tuple[int, ...], c.Integer]] = {}
        for cell, value in zip(cells, self.state.values, strict=True):
            try:
                leaf, indices, _ = find_leaf(before, cell)
            except KeyError:
                raise _mismatch_error(f"the variable {cell.path}", None) from None
            # The leaf may wrap its unknown function in a test of the key's range, as that of a set does.
            unknown = next(node.value for node in f.walk([leaf]) if node.kind is f.CELL)
            self._cells.setdefault(unknown, {})[tuple(indices.values())] = value

    def __call__(self, formula: Formula, bindings: Mapping[Formula, int] | None = None) -> Any:
        """Return the literal or the integer of a formula. `bindings` has the values of its free variables."""
        key: object = formula  # for the memo
        if bindings and formula.free:
            key = (formula, *[bindings[variable] for variable in formula.free])
        encoded = self._memo.get(key)
        if encoded is None:
            # The kinds from `ALL` on bind a variable.
            encode = self._encode_binder if formula.kind >= f.ALL else self._encode_operation
            encoded = self._memo[key] = encode(formula, bindings or {})
        return encoded

    def _encode_operation(self, formula: Formula, bindings: Mapping[Formula, int]) -> Any:
        """Encode a formula whose root binds no variable."""
        circuit = self._circuit
        kind = formula.kind
        args = [self(arg, bindings) for arg in formula.args]
        if kind is f.CONSTANT:
            if formula.sort == BOOL:
                return c.TRUE if formula.value else c.FALSE
            return c.constant(formula.value)
        if kind is f.VARIABLE:
            return c.constant(bindings[formula])
        if kind is f.BOUND:
            return c.constant(self.sizes[formula.value.name])
        if kind is f.CELL:
            # An unknown outside the state, such as a step's argument, may be None (-1) or any index. This range only
            # affects the search for a proof, since `EncodingPair` first replaces arguments by constants.
            if formula.value not in self._cells:
                return circuit.integer(-1, max(self.sizes.values()) + 1)
            value = self._select_entry(self._cells[formula.value], (), args)
            # A Boolean cell is stored as 0 or 1.
            return value.at_least(1) if formula.sort == BOOL else value
        if kind is f.NOT:
            return -args[0]
        if kind is f.NEGATIVE:
            return args[0].negated()
        if kind is f.QUOTIENT:
            return _divide(args[0], formula.args[1].value)
        if kind is f.AND:
            return circuit.all_of(args)
        if kind is f.LESS:
            return -circuit.at_most(args[1], args[0])
        if kind is f.IF:
            return circuit.choose(*args)
        if kind is f.ADD:
            return circuit.add(*args)
        return circuit.equal(*args)

    def _select_entry(
        self, entries: Mapping[tuple[int, ...], c.Integer], fixed_indices: tuple[int, ...], indices: Sequence[c.Integer]
    ) -> c.Integer:
        """Select the entry at the `fixed_indices` followed by the symbolic `indices`.

        A missing entry gives an arbitrary 0. Formulas test that an index is in range before they use what is there.
        """
        if not indices:
            return entries.get(fixed_indices, c.constant(0))
        value = c.constant(0)
        for index, is_reached in indices[0].rungs():  # each value with "at least that", so the highest true wins
            value = self._circuit.choose(
                is_reached, self._select_entry(entries, (*fixed_indices, index), indices[1:]), value
            )
        return value

    def _encode_binder(self, binder: Formula, bindings: Mapping[Formula, int]) -> Any:
        """Encode a quantifier, a count or a choice of index, by unrolling it over every index that may be in range."""
        circuit = self._circuit
        low_formula, high_formula, body_formula = binder.args
        variable = binder.value
        low = self(low_formula, bindings)
        high = self(high_formula, bindings)
        in_range = {
            index: circuit.both(-low.at_least(index + 1), high.at_least(index + 1))  # low <= index < high
            for index in reversed(range(low.values[0], high.values[-1]))
        }
        bodies = {index: self(body_formula, {**bindings, variable: index}) for index in in_range}
        if binder.kind is f.ALL:
            return circuit.all_of([circuit.implies(in_range[index], body) for index, body in bodies.items()])
        if binder.kind is f.COUNT:
            summands = (c.zero_or_one(circuit.both(in_range[index], body)) for index, body in bodies.items())
            return reduce(circuit.add, summands)
        # The first index at which the body holds (`LEAST`) or is largest (`BEST`). It is low - 1 if there is none.
        chosen_index = circuit.add(low, c.constant(-1))
        for index, body in bodies.items():  # descending, so the least index that fits wins
            if binder.kind is f.LEAST:
                fits = body
            else:
                fits = circuit.all_of(
                    [circuit.implies(in_range[other], circuit.at_most(bodies[other], body)) for other in bodies]
                )
            chosen_index = circuit.choose(circuit.both(in_range[index], fits), c.constant(index), chosen_index)
        return chosen_index

    def make_solver(self, *assumptions: Formula, budget: int = BUDGET) -> SatSolver:
        """Return a SAT solver that assumes these formulas, and that unused slots of sequences hold the lowest value."""
        solver = SatSolver(self.state, budget)
        solver.assume(self._in_normal_form, *map(self, assumptions))
        return solver

    def select_premises(self, solver: SatSolver, candidates: Sequence[Formula], goal: Formula) -> list[Formula] | None:
        """Return a minimal set of the candidates that implies the goal at these sizes, or None if there is none."""
        # Reversed, so that of two candidates with the same literal the earlier one is kept.
        by_literal = {self(candidate): candidate for candidate in reversed(candidates)}
        needed_literals = solver._minimal_premises(self(goal), list(by_literal)[::-1])
        return None if needed_literals is None else [by_literal[literal] for literal in needed_literals]


class EncodingPair(CircuitEncoder):
    """Compares a symbolic `system` with `protocol`, its bounded encoding at these `sizes`. Successes are cached."""

    def __init__(self, system: System, protocol: Protocol, sizes: Mapping[str, int]) -> None:
        super().__init__(system.before, protocol.cells, sizes)
        self.system = system
        self.protocol = protocol
        # `_are_equivalent` may assume that no set gains one of these numbers outside its domain. A number that is
        # missing here only weakens that assumption, so it cannot make different steps pass as equal.
        self._possible_members = tuple(map(f.constant, range(-2, 2 * max(sizes.values()) + 2)))
        # This covers the state in both encodings, and is part of every cache key.
        cells = [(str(cell.path), cell.domain.low, cell.domain.high) for cell in protocol.cells]
        self._state_digest = system.proof_cache.make_key(
            dict(sizes), cells, system.before, system.in_domains(system.before)
        )

    def require_same_claim(
        self, name: str, location: SourceLocation | None, symbolic_claim: Formula, bounded_claim: Expr
    ) -> None:
        """Raise `ModelError` unless both encodings of a lemma or invariant have the same truth in every state."""
        key = self.system.proof_cache.make_key(self._state_digest, symbolic_claim, bounded_claim)
        if key in self.system.proof_cache:
            return
        with self.make_solver() as solver:
            if solver.prove_each(self._circuit.iff(self(symbolic_claim), self.state.holds(bounded_claim))) != Proved():
                raise _mismatch_error(name, location)
        self.system.proof_cache.add(key)

    def require_same_steps(self, without: Collection[str] = ()) -> None:
        """Raise `ModelError` unless both encodings have the same initial states and the same steps.

        Steps are compared in every state in which the symbolic step has no model error, such as a value outside its
        domain. The induction rules out such errors. The actions in `without` are skipped.
        """
        self._require_same_initial_states()
        bounded_steps = {
            (step.action, step.arguments): step for step in self.protocol.steps if step.action not in without
        }
        symbolic_steps = (step for step in self.system.steps if step.action.name not in without)
        for name, steps in groupby(symbolic_steps, lambda step: step.action.name):
            instances = chain.from_iterable(map(self.enumerate_arguments, steps))
            self._require_same_action(
                [(step, bounded_steps.pop((name, arguments), None)) for arguments, step in instances]
            )
        # The steps that are left have no counterpart in the symbolic form, so they must never be enabled.
        with self.make_solver() as solver:
            for unmatched_step in bounded_steps.values():
                if solver.prove(-self.state.holds(unmatched_step.enabled)) != Proved():
                    raise _mismatch_error(f"the action {unmatched_step.action}", None)

    def _require_same_initial_states(self) -> None:
        """Raise `ModelError` unless the symbolic initial steps give exactly the bounded encoding's initial states."""
        instances = (instance for step in self.system.initial_steps for _, instance in self.enumerate_arguments(step))
        initial_steps = [instance for instance in instances if self(instance.guard) != c.FALSE]
        # A cell that is not constant adds several values, so that the tuple matches no state.
        initial_states = {
            tuple(value for integer in self._encode_cells(step.after) for value in integer.values)
            for step in initial_steps
        }
        # An initial step has no state to read, so with concrete arguments its guard must be a constant.
        if initial_states != set(self.protocol.initial) or any(self(step.guard) != c.TRUE for step in initial_steps):
            raise _mismatch_error("the initial state", None)

    def _require_same_action(self, pairs: Sequence[tuple[Step, Any]]) -> None:
        """Compare each symbolic step of one action with its bounded step, or with None if there is no such step."""
        # For the cache key: the guard and updates of each bounded step, or None.
        bounded_parts = [
            step and [step.enabled, {update.cell: update.value for update in step.updates}] for _, step in pairs
        ]
        key = self.system.proof_cache.make_key(
            self._state_digest, [step.cache_key_parts for step, _ in pairs], bounded_parts
        )
        if key in self.system.proof_cache:
            return
        with self.make_solver() as solver:
            for symbolic_step, bounded_step in pairs:
                if not self._are_equivalent(solver, symbolic_step, bounded_step):
                    raise _mismatch_error(f"the action {symbolic_step.action.name}", symbolic_step.action.place)
        self.system.proof_cache.add(key)

    def _are_equivalent(self, solver: SatSolver, symbolic_step: Step, bounded_step: Any) -> bool:
        """Whether the two steps are proved to have the same guard and, where it holds, the same effect."""
        circuit = self._circuit
        guard = self(symbolic_step.guard)
        equivalences = [circuit.iff(guard, self.state.holds(bounded_step.enabled) if bounded_step else c.FALSE)]
        if bounded_step:
            pairs = zip(
                self._encode_cells(symbolic_step.after), self.state.after(bounded_step.updates).values, strict=True
            )
            equivalences += [circuit.implies(guard, circuit.equal(a, b)) for a, b in pairs if a != b]
        claim = circuit.all_of(equivalences)
        # It usually holds even without the assumption that there is no model error, which takes long to encode.
        if solver.prove(claim) == Proved():
            return True
        in_domains = circuit.implies(guard, self(self.system.in_domains(symbolic_step.after, self._possible_members)))
        return solver.prove(claim, [self(symbolic_step.has_no_error), in_domains]) == Proved()

    def require_covered(self, bounded_faults: Iterable[BoundedStep]) -> None:
        """Raise `ModelError` unless some symbolic step can do whatever each of these faults does.

        The two stagings derive their faults apart, and the symbolic form may have more. A fault's name begins with that
        of the action from which it stems, and it has the same arguments.
        """
        circuit = self._circuit
        faults = [*bounded_faults]
        stems = {name_stem(fault.action) for fault in faults}
        candidates = defaultdict(list)
        for step in (*self.system.faults, *self.system.steps):
            if (stem := name_stem(step.action.name)) in stems:
                for arguments, instance in self.enumerate_arguments(step):
                    candidates[stem, arguments].append(instance)

        def are_equal(values: Iterable[c.Integer], other_values: Iterable[c.Integer]) -> int:
            return circuit.all_of([circuit.equal(a, b) for a, b in zip(values, other_values, strict=True) if a != b])

        with self.make_solver() as solver:
            for fault in faults:
                after = self.state.after(fault.updates).values
                steps = candidates[name_stem(fault.action), fault.arguments]
                cases = [-self.state.holds(fault.enabled), are_equal(self.state.values, after)]
                cases += (
                    circuit.both(self(step.guard), are_equal(self._encode_cells(step.after), after)) for step in steps
                )
                if solver.prove(circuit.any_of(cases)) == Proved():
                    continue
                # As for any step, the induction rules out a model error.
                for step in steps:
                    in_domains = self(self.system.in_domains(step.after, self._possible_members))
                    cases += -self(step.has_no_error), circuit.both(self(step.guard), -in_domains)
                if solver.prove(circuit.any_of(cases)) != Proved():
                    raise _mismatch_error(f"the fault {fault.action}", None)

    def enumerate_arguments(self, step: Step) -> Iterator[tuple[tuple[int, ...], Step]]:
        """Yield each choice of arguments that the step has at these sizes, and the step with those arguments."""
        choices: list[Sequence[int]] = []
        for parameter, argument in zip(step.action.parameters, step.arguments, strict=True):
            # A variable takes each value of its range. Any other argument is a fixed code already.
            if isinstance(argument, Formula):
                low, high = (self(limit).values[0] for limit in domain_limits(parameter.domain))
                choices.append(range(low, high))
            else:
                choices.append([argument])
        for codes in product(*choices):
            pairs = zip(step.arguments, codes, strict=True)
            yield (
                codes,
                step.with_arguments(
                    {argument: f.constant(code) for argument, code in pairs if isinstance(argument, Formula)}
                ),
            )

    def _encode_cells(self, state: Tree) -> Iterator[c.Integer]:
        """Yield the value that a symbolic state gives each cell. An unused slot of a sequence has the lowest value."""
        placeholders: dict[int, Formula] = {}  # by the id of a part of `state`, which many cells share

        def get_placeholder(part: Tree) -> Formula:
            if id(part) not in placeholders:
                placeholders[id(part)] = key_placeholder(part)
            return placeholders[id(part)]

        for cell in self.protocol.cells:
            leaf, indices, is_used = find_leaf(state, cell, get_placeholder)
            value = self(f.if_else(is_used, leaf, f.constant(cell.domain.low, leaf.sort)), indices)
            yield c.zero_or_one(value) if leaf.sort == BOOL else value


def _divide(dividend: c.Integer, divisor: int) -> c.Integer:
    quotients = tuple(dict.fromkeys(value // divisor for value in dividend.values))
    return c.Integer(quotients, tuple(dividend.at_least(quotient * divisor) for quotient in quotients))


def name_stem(action: str) -> str:
    """Return the action from which a fault stems: `fetch_record`, for `fetch_record__lost_response`."""
    return action.partition("__")[0]
