"""Proves claims about logs of any length with z3, without ever giving z3 a quantifier.

To prove that a step keeps an invariant, `goals.py` asks whether the step can run and break it. Refuting that question
proves the invariant. Suppose that a premise is "for all i, log[i] <= epoch", and the question is "log[k] > epoch". z3
sees the premise only as a Boolean variable P, so it finds a solution (a model). After adding the instance "P implies
log[k] <= epoch", z3 answers `unsat`.

`Solver.refutes` repeats this: it asks z3, lets an `InstanceChooser` pick instances that the solution violates, and adds
them. Only valid facts are added, so a poor choice can lose a proof but never make a false one. `SolverContext` converts
formulas to z3's terms, through its C interface, which is several times faster than its Python classes.

A `Formula` is a tree, whose nodes have a `kind` and `args`. A `CELL` reads a state variable, as in `log[k]`, and a
`BOUND` is an unknown size such as `log_size`. A binder is a node that ranges over an index, and z3 sees each binder as
a mere variable. Kinds are ordered:

    kind < ALL    no binder
    kind is ALL   "for all i"
    kind > ALL    a binder that gives a number: a count, or a fold such as "the first i at which …"
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any, Final

import z3

from tidegauge.checker.base.garbage import collect_rarely
from tidegauge.checker.base.limits import seconds_left, want_time
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import ALL, CELL, Formula
from tidegauge.checker.core.prove.all_sizes.instances import (
    Axioms,
    Instance,
    InstanceChooser,
    ValidFact,
    instances_at_goal,
)
from tidegauge.model.language.domains import BOOL

#: The limits of one attempt at a goal: z3's resource units in each round, and the instances of all rounds together.
#: Unlike seconds, they are the same on every computer.
MAX_RESOURCE_UNITS: Final = 20_000_000
MAX_INSTANCES: Final = 700
_NO_TIMEOUT: Final = 2**32 - 1  # milliseconds
_FIXED_ARITY_BUILDERS: Final = {
    f.NOT: z3.Z3_mk_not,
    f.NEGATIVE: z3.Z3_mk_unary_minus,
    f.QUOTIENT: z3.Z3_mk_div,
    f.LESS: z3.Z3_mk_lt,
    f.EQUAL: z3.Z3_mk_eq,
    f.IF: z3.Z3_mk_ite,
}


@contextmanager
def solver_tuning() -> Iterator[None]:
    """Tune the garbage collector and z3 for the time of a proof. Both settings affect the whole process."""
    compact = z3.get_param("model.compact")
    z3.set_param("model.compact", False)  # each model is read once
    try:
        with collect_rarely():
            yield
    finally:
        f.clear_substitution_cache()
        z3.set_param("model.compact", compact)


class SolverContext:
    """What the solvers of one proof share. `on_refuted` is given each unsatisfiable question in SMT-LIB.

    `budget` is the most work for one step. The unit is a formula that z3 is given, or that is evaluated in its model.

    z3's context takes over 15 MiB, which Python's cyclic collector does not count. So keep whatever refers to this
    object out of reference cycles, such as `self.get = cache(self._make)`. A finished proof then frees it at once.
    """

    def __init__(
        self, seed: int = 0, on_refuted: Callable[[str], None] | None = None, budget: int | None = None
    ) -> None:
        self.budget = budget
        self.work_spent = 0  # on the current step
        self.seed = seed
        self.on_refuted = on_refuted
        self.axioms = Axioms()
        self.z3 = z3.Context()
        self.ref = self.z3.ref()
        self._int = z3.IntSort(self.z3)
        self._bool = z3.BoolSort(self.z3)
        self._functions: dict[object, Any] = {}
        self._z3_terms: dict[Formula, Any] = {}  # z3 frees them with the context
        self.to_z3(f.TRUE)

    @property
    def is_over_budget(self) -> bool:
        return self.budget is not None and self.work_spent > self.budget

    def to_z3(self, formula: Formula) -> Any:
        """Return z3's term for a formula without free variables."""
        term = self._z3_terms.get(formula)
        if term is None:
            term = self._z3_terms[formula] = self._build_z3_term(formula)
            # The C interface leaves reference counting to its caller.
            z3.Z3_inc_ref(self.ref, term)
        return term

    def _build_z3_term(self, formula: Formula) -> Any:
        kind = formula.kind
        ref = self.ref
        assert not formula.free
        if kind is f.CONSTANT:
            if formula.sort == BOOL:
                return z3.Z3_mk_true(ref) if formula.value else z3.Z3_mk_false(ref)
            return z3.Z3_mk_numeral(ref, str(formula.value), self._int.ast)
        args = []
        if kind < ALL:  # z3 does not see inside a binder
            args = [self.to_z3(arg) for arg in formula.args]
        if kind in _FIXED_ARITY_BUILDERS:
            return _FIXED_ARITY_BUILDERS[kind](ref, *args)
        count_and_array = len(args), (z3.Ast * len(args))(*args)
        if kind is f.AND:
            return z3.Z3_mk_and(ref, *count_and_array)
        if kind is f.ADD:
            return z3.Z3_mk_add(ref, *count_and_array)
        # A binder, a bound or a cell is an uninterpreted constant or function.
        key = formula if kind >= ALL else formula.value
        if key not in self._functions:
            result_sort = self._bool if formula.sort == BOOL else self._int
            self._functions[key] = z3.Function(f"u{len(self._functions)}", *[self._int] * len(args), result_sort)
        return z3.Z3_mk_app(ref, self._functions[key].ast, *count_and_array)


def _ranges_of_cells(in_domains: Formula) -> dict[object, list[Formula]]:
    """Return, for each unknown function, the quantifiers that keep its values in their domain.

    An example is "for all replicas r and all i < length(r), 0 <= id(r, i) < records". It has a variable for each
    argument of `id`, so it can be instantiated wherever `id` is read.
    """
    ranges: dict[object, list[Formula]] = defaultdict(list)
    for part in f.conjuncts(in_domains):
        if part.kind is ALL:
            reads = (node for node in f.walk([part]) if node.kind is CELL)
            # The read with the most arguments is the one that is constrained: `id(r, i)`, and not `length(r)`.
            read = max(reads, key=lambda node: len(node.args))
            # `binder_depth` counts the nested quantifiers. There must be one for each index of the read.
            if len(read.args) == part.binder_depth:
                ranges[read.value].append(part)
    return ranges


class Solver:
    """Refutes one question after another, assuming `hypothesis` and that all variables are in range (`in_domains`)."""

    def __init__(self, context: SolverContext, hypothesis: Formula, in_domains: Formula) -> None:
        self._context = context
        self._axioms = context.axioms
        self._z3 = z3.SimpleSolver(ctx=context.z3)
        # The arguments are pairs of a name and a value. Solver 2 is z3's older one for arithmetic, based on simplex.
        self._z3.set("random_seed", context.seed, "arith.solver", 2, "rlimit", MAX_RESOURCE_UNITS)
        self._z3.set("ctrl_c", False)  # z3 would swallow it. Python gets it after the call, which `rlimit` bounds
        # The parts of the hypothesis that contain no binder.
        self._ground_hypothesis = f.and_(
            *(conjunct for conjunct in f.conjuncts(hypothesis) if not conjunct.binder_depth)
        )
        # The formulas that `_assert_axioms` has visited, each with its `is_positive`, and the terms whose values z3
        # chooses. Both are ordered sets, so that what a question has added can be removed from their ends.
        self._visited: dict[tuple[Formula, bool], None] = {}
        self._unknowns: dict[Formula, None] = {}
        self._ranges = _ranges_of_cells(in_domains)
        #: The quantifier instances and set-size comparisons of the latest question.
        self.asserted_facts: dict[ValidFact, None] = {}
        # For each quantifier, the indices at which the current question has instances of it.
        self._instantiated_at: dict[Formula, list[Formula]] = defaultdict(list)
        self._assert(f.and_(hypothesis, in_domains))

    def _assert(self, formula: Formula, provided: Formula = f.TRUE) -> None:
        """Assert that the formula holds if `provided` does, and the axioms of its new parts."""
        z3.Z3_solver_assert(self._context.ref, self._z3.solver, self._context.to_z3(f.implies(provided, formula)))
        self._assert_axioms(formula, is_positive=True)

    def _assert_axioms(self, formula: Formula, is_positive: bool) -> None:
        """Tell z3 the basic facts about the parts of a formula that it sees only as variables.

        A size is at least its minimum, a state variable is in range, and a count or fold meets its definition. A false
        "for all" has an index at which it fails (a witness). That is needed only under a negation, where `is_positive`
        is false. A missing fact can lose a proof, but cannot make a wrong one.
        """
        if (formula, is_positive) in self._visited:
            return
        self._visited[formula, is_positive] = None
        kind = formula.kind
        if kind is CELL or kind is f.BOUND or kind >= ALL:
            self._unknowns[formula] = None
        if kind is f.BOUND:  # not by `f.less`, which would simplify this very fact to true
            self._assert(f.node(f.LESS, BOOL, (f.constant(formula.value.least - 1), formula)))
        elif kind > ALL:  # a binder whose value is a number
            self._assert(self._axioms.definition(formula))
        elif kind is ALL:
            if not is_positive:
                self._assert(self._axioms.witness_axiom(formula), provided=f.negate(formula))
        elif kind is f.NOT:
            self._assert_axioms(formula.args[0], not is_positive)
        elif kind is f.AND:
            for arg in formula.args:
                self._assert_axioms(arg, is_positive)
        else:
            if kind is f.IF:  # its condition occurs with both signs
                self._assert_axioms(formula.args[0], is_positive=False)
            for arg in formula.args:
                self._assert_axioms(arg, is_positive=True)
            if kind is CELL:  # the value that is read is within its domain
                for quantifier in self._ranges.get(formula.value, ()):
                    self._assert(self._axioms.nested_instance(quantifier, formula.args))

    def refutes(
        self,
        question: Formula,
        selected_premises: Sequence[Formula],
        further_premises: Formula,
        rounds: int,
        expands_folds: bool = False,
    ) -> bool:
        """Return whether the question is shown to contradict the hypothesis, in at most `rounds` calls of z3.

        Each premise must be known to hold, since `ParameterizedSolver` asserts the further premises.
        Otherwise they only say where to look for instances after each model: in the selected premises first.

        A fold's definition has a quantifier too, such as "no earlier i has this epoch". That gets instances if the
        caller asks for a thorough attempt with `expands_folds`.
        """
        # A costly premise computes a further index at each i, as a fold does. Its instances say little unless z3 also
        # learns what that index is.
        needs_folds = expands_folds or any(map(self._axioms.is_costly, [*selected_premises, further_premises]))
        # In a thorough attempt, `ParameterizedSolver` also compares how many replicas are outside two sets.
        compares_complements = expands_folds
        instances_left = MAX_INSTANCES
        with self._question_scope(question, selected_premises):
            self._prepare_search(further_premises, rounds)
            # Go on while z3 finds a solution, which may exist only because an instance is missing.
            while (answer := self._check()) == z3.Z3_L_TRUE:
                rounds -= 1
                if rounds == 0 or instances_left <= 0:
                    break
                chooser = self._make_chooser(needs_folds, compares_complements)
                # The greater a formula's distance, the later its quantifiers get instances.
                for root in (question, *selected_premises):
                    chooser.collect_relevant(root, distance=0)
                chooser.collect_relevant(further_premises, distance=1)
                chooser.collect_relevant(self._ground_hypothesis, distance=2)
                new_facts = chooser.choose_facts()
                self._context.work_spent += chooser.evaluation_count
                # With nothing to add, asking again would not help.
                if not new_facts:
                    break
                instances_left -= len(new_facts)
                self._assert_facts(new_facts)
            return self._is_refuted(answer)

    def refutes_with_facts(
        self,
        question: Formula,
        selected_premises: Sequence[Formula],
        choose_facts: Callable[[Collection[Formula]], Iterable[ValidFact]],
    ) -> bool:
        """Like `refutes`, in one call of z3. `choose_facts` supplies the instances, given the unknowns so far."""
        with self._question_scope(question, selected_premises):
            self._assert_facts(choose_facts(self._unknowns))
            return self._is_refuted(self._check())

    @contextmanager
    def _question_scope(self, question: Formula, selected_premises: Sequence[Formula]) -> Iterator[None]:
        """Assert the question and the premises' instances at the goal's indices, and retract everything afterwards."""
        self._sizes_before_question = len(self._visited), len(self._unknowns)
        self.asserted_facts = {}
        self._instantiated_at = defaultdict(list)
        self._z3.push()
        self._assert(question)
        self._assert_facts(instances_at_goal(f.and_(*selected_premises), self._unknowns))
        yield
        self._z3.pop()
        # z3 has forgotten the axioms of what was new, so they must be asserted again if it comes up again.
        tables: list[dict[Any, None]] = [self._visited, self._unknowns]
        for table, size in zip(tables, self._sizes_before_question, strict=True):
            while len(table) > size:
                table.popitem()

    def _prepare_search(self, further_premises: Formula, rounds: int) -> None:
        """Let a subclass add facts before the first round of a search."""

    def _make_chooser(self, expands_folds: bool, _compares_complements: bool, /) -> InstanceChooser:
        """Return the object that chooses the next facts from z3's latest model."""
        return InstanceChooser(
            self._axioms, self._unknowns, self._model_evaluator(), self._instantiated_at, expands_folds
        )

    def _is_refuted(self, answer: int) -> bool:
        """Whether z3 has answered `unsat`. If so, the question is also passed to `on_refuted`."""
        if answer == z3.Z3_L_FALSE and self._context.on_refuted:
            self._context.on_refuted(f"(set-logic QF_UFLIA)\n{self._z3.sexpr()}(check-sat)\n")
        return bool(answer == z3.Z3_L_FALSE)

    def _assert_facts(self, facts: Iterable[ValidFact]) -> None:
        """Assert each fact. An instance holds only provided that its quantifier does."""
        for fact in facts:
            self.asserted_facts[fact] = None
            if isinstance(fact, Instance):
                self._instantiated_at[fact.quantifier].append(fact.index_term)
                self._assert(self._axioms.instance(*fact), provided=fact.quantifier)
                # The index may have been simplified out of the instance, but the chooser still needs its value.
                self._assert_axioms(fact.index_term, is_positive=True)
            else:
                self._assert(self._axioms.size_axiom(fact))

    def _check(self) -> int:
        """Ask z3, unless the step's budget is spent. The answer is true for `sat`, false for `unsat`, or undefined."""
        # `want_time` raises at a limit of the check, or after Ctrl-C.
        want_time()
        self._context.work_spent += len(self._visited)
        if self._context.is_over_budget:
            return int(z3.Z3_L_UNDEF)
        if (remaining_seconds := seconds_left()) is not None:
            self._z3.set("timeout", min(_NO_TIMEOUT, max(1, round(remaining_seconds * 1000))))
        answer: int = z3.Z3_solver_check(self._context.ref, self._z3.solver)
        if answer == z3.Z3_L_UNDEF:
            # If z3 gave up because time ran out, report that, and not a failed proof.
            want_time()
        return answer

    def _model_evaluator(self) -> Callable[[Formula], Any]:
        """Return a function that gives the value of an unknown in z3's latest model."""
        ref = self._context.ref
        to_z3 = self._context.to_z3
        model = self._z3.model()
        result = (z3.Ast * 1)()  # where z3 writes its result

        def value(unknown: Formula) -> Any:
            # True asks for model completion: an unknown that z3 has left free gets some value.
            z3.Z3_model_eval(ref, model.model, to_z3(unknown), True, result)
            if unknown.sort == BOOL:
                return result[0].value == to_z3(f.TRUE).value  # z3 shares equal terms
            return int(z3.Z3_get_numeral_string(ref, result[0]))

        return value
