"""What the proof for all sizes trusts: symbolic staging, its formulas, and the rules that z3 gets for quantifiers.

The oracles are ordinary staging, a plain search, and arithmetic in Python.
"""

import operator
import random
from functools import partial

import pytest
from plain_programs import HEAD, loaded
from sized_protocols import ERROR, audited, certified, searched, staged
from symbolic_values import Meaning

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.instances import skolemise_goal
from tidegauge.checker.core.prove.all_sizes.solver import Solver, SolverContext
from tidegauge.checker.core.prove.all_sizes.symmetry import Symmetry
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.all_sizes.trees import Key
from tidegauge.model.errors import ModelError
from tidegauge.model.language import Bool, Range, Record, Scalarset, Sequence, action, protocol, successors
from tidegauge.model.language.symbolic import Form, bound
from tidegauge.model.language.symbolic.terms import Bound

STATE = """
var x y: Bool()
var n k: Slot
var o: Option(Slot)
var p q: Option(Pair)
var log other: Sequence(Slot, size)
var m old: Map(Slot, Option(Slot))
var few: Map(Range(0, 1), Slot)
var nodes: Map(Pair, Record(up=Bool(), at=Slot))
var seen more: Set(Slot)
var isr elr: Set(Pair)
"""
NUMBERS = ["0", "1", "2", "size", "size - 1", "size + 1", "s.n", "s.n + 1"]
CONDITIONS = {
    **{op: [f"all_of({a} {op} {b})" for a in NUMBERS for b in NUMBERS] for op in ("<", "<=", "==")},
    "scalars": [
        "(s.x == s.y) ^ implies(s.x, s.y & ~s.y)",
        "where(s.x, True, s.y) & where(s.y, False, s.x) | where(s.x, s.y, ~s.y)",
        "implies(s.x, False) | implies(True, s.y)",
        "2 - s.n - 1 == -2 * s.k + s.o * 3",
        "abs(s.n - s.k) > minimum(s.n, 1) + maximum(s.k, 1) - 2",
        "minimum(1, 2) + maximum(1, 2) * 2 - minimum(3, 4) == s.n",
        "s.o.is_none | (s.p == s.q)",
        "count(s.x, s.y) + count(own.up for own in s.nodes.values()) == 2",
    ],
    "quantifiers": [
        "all_of(s.m[at] < at for at in s.m)",
        "any_of(s.m[a] == b for a in s.m for b in s.log.offsets[a + 1 :])",
        "all_of(s.m[b] < a for a in s.m for b in s.log.offsets[:a])",
        "any_of(s.x for _ in s.log.offsets[1:]) | ~all_of(s.y for _ in s.log.offsets[2:])",
        "any_of(s.m[at] == 0 for at in s.log.offsets[:2])",
        "any_of(own.up for own in s.nodes.values()) & all_of(each > 0 for each in s.few.values())",
        "first(((s.m[at] >= 0, at) for at in s.m), otherwise=-1) == s.o",
        "first(((s.m[at] >= 0, s.m[at]) for at in s.log.offsets[1:]), otherwise=s.k) == s.n",
        "first(((s.few[at] > 0, at) for at in s.few), otherwise=2) == s.n",
        "maximum(s.m[at] + at for at in s.m) == s.n",
        "minimum(s.m[at] + at for at in s.m) == s.n",
        "maximum(s.few.values()) - minimum(s.few.values()) == s.n",
    ],
    "containers": [
        "s.log.has(s.n - 1) & (s.log[s.n] == s.log.last)",
        "s.log == s.other",
        "s.log.take(2) == s.other.drop(1)",
        "s.log.drop(s.other.length).length == s.n",
        "s.log.drop(1)[s.k] == s.n",
        "s.log.take(where(s.x, s.other.length, 1)) == s.other.drop(where(s.y, 0, s.log.length))",
        "s.log.contains(s.n) | s.other.all(lambda each: each > 0)",
        "s.log.is_full | (s.log == [s.n])",
        "(s.m == s.old) | (s.nodes['A'] == s.nodes['B'])",
        "s.m.get(s.n - 1, 0) + s.m.get(s.k + 1, 0) + s.few.get(s.n, 0) == 1",
        "s.p.is_some & s.nodes[s.p].up",
        "(s.seen | s.more).has(s.n) & ~(s.seen & s.more).has(s.k) | (s.seen - s.more).has(s.k)",
        "s.seen.including(s.n + s.k).without(s.k).has(s.o + 1)",
        "(s.seen == s.more) | s.seen.filter(lambda each: each > s.n).is_empty",
        "s.seen.any(lambda each: each > s.n) & s.more.all(lambda each: each < s.k)",
        "(s.isr <= s.elr) & (s.isr.including(s.p).size == 2) | s.elr.is_just(s.q)",
        "s.isr.all(lambda n: s.nodes[n].up) & s.elr.any(lambda n: s.nodes[n].up)",
        "s.isr.filter(lambda n: s.nodes[n].up) == full_set(Pair) - s.elr",
        "full_set(Pair).has(s.p) & full_set(Slot).has(s.o + 1 - s.k)",
    ],
}
UPDATES = [
    "~s.log.is_full -> s.log.append(s.n); s.o = s.log.length - 1; s.k = s.log.last",
    "~s.log.is_empty -> s.n = s.log.pop(); s.other = s.log",
    "~s.log.is_empty -> s.n = s.log.pop(0)",
    "s.log.truncate(s.n); s.other.clear()",
    "s.m[at] = s.k; s.o = s.m[s.n]",
    "s.m[at] = s.k; s.m[s.n] = where(s.m[at] > 0, 0, none); s.few[1] = at",
    "s.m = s.m.mapped(lambda key, value: where(key < at, value, key)); s.old = where(s.x, s.m, s.old)",
    "s.nodes = s.nodes.mapped(lambda key, own: record(up=key == n, at=own.at)); s.x = s.nodes['A'].up",
    "s.p.is_some -> s.nodes[s.p].at = at; s.nodes[n].up = s.nodes[n].at > 0",
    "s.seen.add(at); s.seen.remove(s.n); s.more |= s.seen; s.isr.add(n); s.elr.clear()",
    "when(s.x, lambda: (require(s.y), s.seen.add(at))); when(s.n > 0, lambda: require(False))",
    "for_each(s.nodes, lambda each: (require(s.nodes[each].up), s.log.truncate(s.nodes[each].at)))",
    "for_each(s.nodes, lambda each: setattr(s.nodes[each], 'at', maximum(s.nodes[each].at, at)))",
    "kept = s.log; s.log = s.other; s.other = kept",
    "live, kept = s.nodes[n], copy_of(s.nodes[n]); s.nodes['A'].up = s.x; s.x, s.y = live.up, kept.up",
    "kept = copy_of(s.m.values()); s.m[at] = none; s.x = any_of(each == 0 for each in kept)",
]


@pytest.mark.parametrize("kind", [*CONDITIONS, "updates"])
def test_each_operation_means_what_it_does_in_a_search(kind):
    lines = [f"invariant c{at}: {each}" for at, each in enumerate(CONDITIONS.get(kind, ()))]
    lines = lines or [f"action a{at}(at: Slot, n: Pair): {each}" for at, each in enumerate(UPDATES)]
    for size in (1, 2, 4):
        finite = audited(STATE + "\n".join(lines), size)
    with finite.make_solver(finite.system.in_domains(finite.system.before)) as solver:  # or the audit would skip states
        for step in (each for whole in finite.system.steps for _, each in finite.enumerate_arguments(whole)):
            fits = f.and_(step.is_safe, f.implies(step.guard, finite.system.in_domains(step.after, ())))
            assert finite.select_premises(solver, [], fits) == []
    assert finite.select_premises(finite.make_solver(), [], finite.system.in_domains(finite.system.before, ())) == []


@pytest.mark.parametrize(
    "condition",
    [
        "max(k for k in (0, 1) for i in s.log.offsets[k:]) == 1",  # the second range is empty at size 1
        "min(-k for k in (0, 2) for i in s.log.offsets[k:]) == 0",
        "min((i for i in range(s.n, s.k) if i != 1), default=0) + min(2 * i for i in range(s.n, s.n + 2)) == 2",
    ],
)
@pytest.mark.parametrize("size", [1, 2, 4])
def test_a_minimum_or_maximum_reads_only_its_range(condition, size, tmp_path):
    path = tmp_path / "program.py"
    path.write_text(f"{HEAD}\ndef act(s):\n    s.flag = {condition}\n")
    act = action(loaded(path)["act"])

    def variables(size):
        slot = Range(0, size - 1)
        return {"flag": Bool(), "n": slot, "k": slot, "log": Sequence(slot, size)}

    form = Form(variables(bound("log_size", 1)), None, [act], [], {}, {})
    bounded = protocol("p", variables=variables(size), actions=[act])
    EncodingPair(System(form), bounded, {"log_size": size}).require_same_steps()


# Random formulas, each with a Python function that gives its value

SIZE = f.node(f.BOUND, "int", (), Bound("size", 1))


def unknown(name, *index):
    return f.node(f.CELL, "int", index, f.Cell((name,), ("size",) * len(index), "size"))


class Formulas:
    """The unknowns have one fixed value each."""

    def __init__(self, rng):
        self.rng, self.size, self.table = rng, rng.randint(1, 3), [rng.randint(0, 2) for _ in range(5)]

    def combined(self, build, compute, *parts):
        return build(*(each[0] for each in parts)), lambda given: compute(*(each[1](given) for each in parts))

    def number(self, depth, variables):
        rng, value = self.rng, self.rng.randint(-1, 2)
        if depth <= 0:
            leaves = [(each, operator.itemgetter(each)) for each in variables * 2]
            return rng.choice([(f.constant(value), lambda _: value), (SIZE, lambda _: self.size), *leaves])
        number = partial(self.number, depth - 1, variables)
        match rng.randrange(7):
            case 0:
                return self.combined(f.add, operator.add, number(), number())
            case 1:
                return self.combined(f.negative, operator.neg, number())
            case 2:
                test = self.condition(depth - 1, variables)
                return self.combined(f.if_else, lambda c, a, b: a if c else b, test, number(), number())
            case 3:
                return self.bound(f.LEAST, depth, variables)
            case 4:
                return self.bound(f.BEST, depth, variables)
        return self.combined(partial(unknown, "table"), lambda at: self.table[at % 5], number())

    def condition(self, depth, variables):
        number, condition = (partial(each, depth - 1, variables) for each in (self.number, self.condition))
        match self.rng.randrange(8 if depth > 0 else 3):
            case 0 | 1 | 2 as at:
                pair = [(f.less, operator.lt), (f.at_most, operator.le), (f.equal, operator.eq)][at]
                return self.combined(*pair, number(), number())
            case 3 | 4:
                pairs = (f.and_, operator.and_), (f.or_, operator.or_), (f.implies, operator.le)
                return self.combined(*self.rng.choice([*pairs, (f.equal, operator.eq)]), condition(), condition())
        return self.bound(f.ALL, depth, variables)

    def bound(self, kind, depth, variables):
        """Of `BEST`, only the largest value is determined, and only in a range that is not empty."""
        index, low = f.fresh_variable("size"), self.rng.randint(0, 1)
        high, end = self.number(0, variables)
        body, value = (self.number if kind is f.BEST else self.condition)(depth - 1, [*variables, index])
        made = f.bind(kind, index, f.constant(low), high, body)
        if kind is f.BEST:
            made = f.if_else(f.less(f.constant(low), high), f.substitute(body, index, made), f.ZERO)

        def compute(given):
            values = {at: value({**given, index: at}) for at in range(low, end(given))}
            if kind is f.LEAST:
                return next((at for at in values if values[at]), low - 1)
            return all(values.values()) if kind is f.ALL else max(values.values(), default=0)

        return made, compute

    def truth(self):
        made, value = self.condition(3, [])
        return made if value({}) else f.negate(made)

    def values(self):
        entries = (f.equal(unknown("table", f.constant(at)), f.constant(self.table[at % 5])) for at in range(-1, 4))
        return f.and_(f.equal(SIZE, f.constant(self.size)), *entries)


def test_the_solver_refutes_no_formula_that_has_a_model():
    rng, context, refuted = random.Random(1), SolverContext(), 0
    for _ in range(60):
        made = Formulas(rng)
        premise = made.truth()
        solver = Solver(context, f.and_(made.values(), premise), f.TRUE)
        for question in (made.truth() for _ in range(4)):
            refuted += solver.refutes(f.negate(question), [premise], f.TRUE, 10, expands_folds=True)
            assert not solver.refutes(question, [premise], f.TRUE, 10, expands_folds=True)
    assert refuted > 180


def test_a_quantifier_says_nothing_outside_its_range_and_has_its_own_witness():
    def each(holds):
        return f.for_all("size", f.ZERO, SIZE, lambda at: holds(unknown("table", at)))

    context = SolverContext()
    zeros, ones = each(partial(f.equal, f.ZERO)), each(partial(f.equal, f.ONE))
    refutes = partial(Solver(context, f.TRUE, f.TRUE).refutes, selected_premises=[], further_premises=f.TRUE, rounds=10)
    for index, is_inside in ((f.MINUS_ONE, False), (f.ZERO, True), (f.add(SIZE, f.MINUS_ONE), True), (SIZE, False)):
        instance = context.axioms.instance(zeros, index)
        assert refutes(f.and_(instance, f.equal(unknown("table", index), f.ONE))) is is_inside
    assert not refutes(
        f.and_(f.negate(zeros), f.negate(ones), each(lambda value: f.within(value, f.ZERO, f.constant(2))))
    )
    assert refutes(f.and_(f.negate(zeros), each(lambda value: f.within(value, f.ZERO, f.ONE))))


def test_a_goal_keeps_all_its_parts_when_it_is_opened():
    parts = [f.less(unknown(name), SIZE) for name in "abc"]
    assert skolemise_goal(f.and_(*parts)) is f.and_(*parts)


def test_a_swap_is_a_symmetry_only_if_it_keeps_the_value():
    node = Scalarset("Node", 2)
    a, b = (unknown(Key("Node", code)) for code in range(2))
    at_a, at_b = (unknown("table", each) for each in (a, b))
    leader = f.node(f.CELL, "Node", (), f.Cell(("leader",)))
    is_a, is_b = (f.equal(leader, Key("Node", code).formula) for code in range(2))
    is_0, is_1 = (f.equal(unknown("n"), each) for each in (f.ZERO, f.ONE))
    smaller, larger = (f.if_else(f.less(a, b), *each) for each in ((a, b), (b, a)))

    def is_symmetric(*claims):
        claims = [each if each.sort == "bool" else f.less(each, SIZE) for each in claims]
        return bool(Symmetry([node], claims)._swaps)

    cases = f.if_else(is_a, a, f.if_else(is_b, b, f.ZERO))
    assert all(map(is_symmetric, [f.equal(a, b), f.add(at_a, at_b), f.or_(is_a, is_b), smaller, cases]))
    for each in (
        is_a,
        at_a,
        f.less(a, b),
        f.add(f.add(a, a), b),
        f.add(a, f.negative(b)),
        f.if_else(is_a, a, b),
        f.if_else(is_0, a, f.if_else(is_1, b, f.ZERO)),
        f.if_else(is_0, f.ONE, a),
        f.if_else(is_a, a, f.if_else(is_b, b, a)),
        f.if_else(is_a, a, f.if_else(is_b, f.ONE, f.if_else(is_b, b, f.ZERO))),
        f.if_else(is_a, smaller, f.if_else(is_b, larger, f.ZERO)),
        f.if_else(f.equal(leader, leader), a, b),
        f.if_else(f.equal(unknown("n"), a), a, f.if_else(f.equal(unknown("n"), b), b, f.ZERO)).args[2],
        f.if_else(f.equal(unknown("n"), a), at_a, f.if_else(f.equal(unknown("n"), b), f.negative(at_b), f.ZERO)),
    ):
        assert not is_symmetric(each)
        assert not is_symmetric(f.equal(a, b), each)


# Random programs

PROGRAM = """
var bad: Bool()
var log: Sequence(Slot, size)
var seen: Set(Slot)
var up: Map(Pair, Bool())
action write: ~s.log.is_full -> s.seen = s.seen.just(s.log.length); s.log.append(s.log.length)
action start(n: Pair): s.up[n] = True
invariant safe: ~s.bad
"""
#: What is kept, and a condition on it.
KEPT = [
    ("s.up.values()", "any_of(kept)"),
    ("s.up.items()", "any_of(up & (n == 'A') for n, up in kept)"),
    ("s.up", "all_of(kept.values())"),
    ("[s.up.values()]", "count(kept[0]) == 1"),
    ("s.seen", "kept.any(lambda each: each + 1 >= {t})"),
    ("s.seen", "kept.has(s.log.length - {i})"),
    ("s.log", "kept.has({t} - 1)"),
    ("s.log", "kept[-{i}] > 0"),
    ("s.log", "kept[kept.length - {i}] > 0"),
    ("s.log", "kept[s.log.capacity - {i}] > 0"),
    ("s.log.offsets", "any_of(s.log.has(at) & s.seen.has(at - {i}) for at in kept[:-{i}])"),
]
CHANGES = ["s.up['A'] = s.up['B'] = False", "s.seen.clear()", "s.log.clear()", "s.seen -= s.seen", "s.log.truncate(1)"]
LATE = ["s.log.length >= {t}", "s.log.has({t} - 1)", "s.log.length - {t} == 0", "all_of(size >= {t})"]


def program(seed):
    rng = random.Random(seed)
    (kept, condition), threshold = KEPT[seed % len(KEPT)], rng.randint(2, 6)
    fitting = [each for each in CHANGES if each[2:4] in kept]
    body = f"kept = {rng.choice(['copy_of({})', 'copy_of({})', '{}']).format(kept)}; {rng.choice(fitting)}"
    text = f"{PROGRAM}action roll: {rng.choice(LATE)} -> {body}; s.bad = {condition}"
    return text.format(t=threshold, i=rng.randint(1, 2)), threshold


def assert_same_runs(form, ordinary, size):
    whole, actions, bounds = Record(**form.variables), form.actions(), {"log_size": size}
    states, seen = list(Meaning(bounds).successors(form.initial())), set()
    for state in states:
        meaning = Meaning(bounds, state)
        if (cells := meaning.cells(whole, state)) not in seen:
            seen.add(cells)
            ours = [after for each in actions for after in meaning.successors(each)]
            assert {meaning.cells(whole, each) for each in ours} == {each for _, each in successors(ordinary, cells)}
            states += ours


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("seeds", [range(11), range(11, 150)], ids=["few", "more"])
def test_random_programs_mean_the_same_above_their_thresholds_and_what_is_proved_holds(seeds):
    outcomes = set()
    for seed in seeds:
        text, threshold = program(seed)
        found = searched(text, threshold + 1)
        try:
            is_proved = certified(text).is_proved
        except ModelError as error:
            assert "mean the same" not in error.what, text  # noqa: PT017  # other errors are refusals
            outcomes.add("refused")
            continue
        if found != {ERROR}:
            assert_same_runs(staged(text), staged(text, threshold + 1), threshold + 1)
        assert not is_proved or not (found or searched(text, threshold)), text
        outcomes.add("proved" if is_proved else "violated" if found else "not proved")
    assert outcomes >= {"proved", "violated", "refused"}
