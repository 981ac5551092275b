"""Refutes quantified formulas with z3's solver for linear integers and functions, which sees no quantifier.

To z3 a binder is a constant. Besides the given formulas it gets only the `Axioms` and comparisons of sets, so
`unsat` is sound whichever are picked. z3 is called through its C interface, several times faster than its classes.
"""

from __future__ import annotations

import gc
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any, Final

import z3

from tidegauge.checker._base.limits import seconds_left, want_time
from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import ALL, CELL, Formula
from tidegauge.checker._core.prove.all_sizes.instances import Axioms, Instance, Move, Round, at_goal
from tidegauge.model.language.domains import BOOL

#: For one attempt at a goal: z3's resource units in each round, and instances in all. Neither depends on the machine.
UNITS: Final = 20_000_000
INSTANCES: Final = 700
_NO_TIMEOUT: Final = 2**32 - 1  # milliseconds
_FIXED: Final = {
    f.NOT: z3.Z3_mk_not,
    f.NEGATIVE: z3.Z3_mk_unary_minus,
    f.LESS: z3.Z3_mk_lt,
    f.EQUAL: z3.Z3_mk_eq,
    f.IF: z3.Z3_mk_ite,
}


@contextmanager
def tuned() -> Iterator[None]:
    """Two settings of the whole process, for the time of a proof."""
    thresholds, compact = gc.get_threshold(), z3.get_param("model.compact")
    gc.set_threshold(500_000, 50, 100)  # millions of formulas live to the end, and none is garbage before
    z3.set_param("model.compact", False)  # each model is read once
    try:
        yield
    finally:
        f.forget()
        gc.set_threshold(*thresholds)
        z3.set_param("model.compact", compact)


class Context:
    """What the solvers of one proof share. `on_refuted` is given each unsatisfiable question in SMT-LIB."""

    def __init__(self, seed: int = 0, on_refuted: Callable[[str], None] | None = None) -> None:
        self.seed, self.on_refuted, self.axioms = seed, on_refuted, Axioms()
        self.z3 = z3.Context()
        self.ref = self.z3.ref()
        self._int, self._bool = z3.IntSort(self.z3), z3.BoolSort(self.z3)
        self._functions: dict[object, Any] = {}
        self._made: dict[Formula, Any] = {}  # z3 frees them with the context
        self.lowered(f.TRUE)

    def lowered(self, formula: Formula) -> Any:
        if (made := self._made.get(formula)) is None:
            made = self._made[formula] = self._lowered(formula)
            z3.Z3_inc_ref(self.ref, made)
        return made

    def _lowered(self, formula: Formula) -> Any:
        kind, ref = formula.kind, self.ref
        assert not formula.free
        if kind is f.CONSTANT:
            if formula.sort == BOOL:
                return z3.Z3_mk_true(ref) if formula.value else z3.Z3_mk_false(ref)
            return z3.Z3_mk_numeral(ref, str(formula.value), self._int.ast)
        args = [] if kind >= ALL else [self.lowered(arg) for arg in formula.args]
        if kind in _FIXED:
            return _FIXED[kind](ref, *args)
        listed = len(args), (z3.Ast * len(args))(*args)
        if kind in (f.AND, f.ADD):
            return (z3.Z3_mk_and if kind is f.AND else z3.Z3_mk_add)(ref, *listed)
        key = formula if kind >= ALL else formula.value
        if key not in self._functions:
            sorts = [*[self._int] * len(args), self._bool if formula.sort == BOOL else self._int]
            self._functions[key] = z3.Function(f"u{len(self._functions)}", *sorts)
        return z3.Z3_mk_app(ref, self._functions[key].ast, *listed)


class Solver:
    """`given` and `in_domains` hold throughout."""

    def __init__(self, context: Context, given: Formula, in_domains: Formula) -> None:
        self._context, self._axioms = context, context.axioms
        self._z3 = z3.SimpleSolver(ctx=context.z3)
        self._z3.set("random_seed", context.seed, "arith.solver", 2, "rlimit", UNITS)
        self._z3.set("ctrl_c", False)  # z3 would swallow it. Python gets it after the call, which `rlimit` bounds
        self._plain = f.both(*(each for each in f.conjuncts(given) if not each.height))
        self._seen: dict[tuple[Formula, bool], None] = {}
        self._unknowns: dict[Formula, None] = {}
        self._ranges: dict[object, list[Formula]] = defaultdict(list)
        for part in (each for each in f.conjuncts(in_domains) if each.kind is ALL):
            read = max((each for each in f.walk([part]) if each.kind is CELL), key=lambda each: len(each.args))
            if len(read.args) == part.height:
                self._ranges[read.value].append(part)
        #: Those of the latest question, and the indices of its instances.
        self.moves: dict[Move, None] = {}
        self._used: dict[Formula, list[Formula]] = defaultdict(list)
        self._state(f.both(given, in_domains))

    def _state(self, formula: Formula, provided: Formula = f.TRUE) -> None:
        z3.Z3_solver_assert(self._context.ref, self._z3.solver, self._context.lowered(f.implies(provided, formula)))
        self._note(formula, True)

    def _note(self, formula: Formula, sign: bool) -> None:
        """State the axioms of what is new in a formula that occurs with this sign."""
        if (formula, sign) in self._seen:
            return
        self._seen[formula, sign] = None
        kind = formula.kind
        if kind is CELL or kind is f.BOUND or kind >= ALL:
            self._unknowns[formula] = None
        if kind is f.BOUND:
            self._state(f.node(f.LESS, BOOL, (f.constant(formula.value.least - 1), formula)))
        elif kind > ALL:
            self._state(self._axioms.definition(formula))
        elif kind is ALL:
            if not sign:
                self._state(self._axioms.witness(formula), provided=f.negate(formula))
        else:
            if kind is f.IF:
                self._note(formula.args[0], False)
            for arg in formula.args:
                self._note(arg, not sign if kind is f.NOT else sign or kind is not f.AND)
            for quantifier in self._ranges.get(formula.value, ()) if kind is CELL else ():
                self._state(self._axioms.nested_instance(quantifier, formula.args))

    def refutes(
        self, question: Formula, near: Sequence[Formula], far: Formula, rounds: int, unfolds: bool = False
    ) -> bool:
        """Whether the question contradicts what is given. Only the parts `near`, and then `far`, are instantiated,
        and the definitions of folds only if one of them needs it or it `unfolds`."""
        needs_folds = unfolds or any(map(self._axioms.is_costly, [*near, far]))
        left = INSTANCES
        with self._asking(question, near):
            self._prepare(far, rounds)
            while (answer := self._check()) == z3.Z3_L_TRUE and (rounds := rounds - 1) and left > 0:
                found = self._round(needs_folds, unfolds)
                for distance, root in ((0, question), *((0, each) for each in near), (1, far), (2, self._plain)):
                    found.justify(root, distance)
                if not (wanted := found.wanted()):
                    break
                left -= len(wanted)
                self._make(wanted)
            return self._is_refuted(answer)

    def refutes_by(
        self, question: Formula, near: Sequence[Formula], moves: Callable[[Collection[Formula]], Iterable[Move]]
    ) -> bool:
        """The same in one round, with some moves that are chosen from the unknowns so far."""
        with self._asking(question, near):
            self._make(moves(self._unknowns))
            return self._is_refuted(self._check())

    @contextmanager
    def _asking(self, question: Formula, near: Sequence[Formula]) -> Iterator[None]:
        self._sizes, self.moves, self._used = (len(self._seen), len(self._unknowns)), {}, defaultdict(list)
        self._z3.push()
        self._state(question)
        self._make(at_goal(f.both(*near), self._unknowns))
        yield
        self._z3.pop()
        tables: list[dict[Any, None]] = [self._seen, self._unknowns]
        for table, size in zip(tables, self._sizes, strict=True):
            while len(table) > size:
                table.popitem()

    def _prepare(self, far: Formula, rounds: int) -> None:
        """Before the first round of a search."""

    def _round(self, unfolds: bool, _is_deep: bool, /) -> Round:
        return Round(self._axioms, self._unknowns, self._model(), self._used, unfolds)

    def _is_refuted(self, answer: int) -> bool:
        if answer == z3.Z3_L_FALSE and self._context.on_refuted:
            self._context.on_refuted(f"(set-logic QF_UFLIA)\n{self._z3.sexpr()}(check-sat)\n")
        return bool(answer == z3.Z3_L_FALSE)

    def _make(self, moves: Iterable[Move]) -> None:
        for move in moves:
            self.moves[move] = None
            if isinstance(move, Instance):
                self._used[move.quantifier].append(move.at)
                self._state(self._axioms.instance(*move), provided=move.quantifier)
                self._note(move.at, True)
            else:
                self._state(self._axioms.counted(move))

    def _check(self) -> int:
        want_time()
        if (left := seconds_left()) is not None:
            self._z3.set("timeout", min(_NO_TIMEOUT, max(1, round(left * 1000))))
        answer: int = z3.Z3_solver_check(self._context.ref, self._z3.solver)
        if answer == z3.Z3_L_UNDEF:
            want_time()
        return answer

    def _model(self) -> Callable[[Formula], Any]:
        """The value of an unknown."""
        ref, lowered, model, found = self._context.ref, self._context.lowered, self._z3.model(), (z3.Ast * 1)()

        def value(unknown: Formula) -> Any:
            z3.Z3_model_eval(ref, model.model, lowered(unknown), True, found)
            if unknown.sort == BOOL:
                return found[0].value == lowered(f.TRUE).value  # z3 shares equal terms
            return int(z3.Z3_get_numeral_string(ref, found[0]))

        return value
