"""The proof for any number of nodes: counting, the split by names, and containers inside each other."""

import json
import operator
from itertools import combinations, product

import pytest
from tiny_protocols import distances, source
from z3_contexts import assert_contexts_are_freed

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes import goals, parameterized_goals, proof
from tidegauge.checker.core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker.core.prove.all_sizes.counting import CountedSet, SizeComparison
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.naming import equality_patterns
from tidegauge.checker.core.prove.all_sizes.outline import SystemDigests
from tidegauge.checker.core.prove.all_sizes.recorded import FormulaNames, ProofRecord, read_records
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.model.errors import ModelError
from tidegauge.model.language.symbolic import Form, bound

SIZES = {"replicas": 3, "min_insync": 2, "log_size": 2}
HEAD = """(replicas, min_insync, log_size):
    Node, Slot = Scalarset("Node", replicas), Range(0, log_size - 1)"""


def staged(text, sizes=None):
    """Symbolically, unless sizes are given."""
    names = {}
    exec(compile(source(text).replace("(top=1):", HEAD), "own.py", "exec"), names)
    if sizes is None:
        names["protocol"] = lambda _, variables, initial, actions, invariants, lemmas, **__: Form(
            variables, initial, actions, [*invariants, *lemmas], {}, {}
        )
    return names["tiny"](**{name: sizes[name] if sizes else bound(name, 1) for name in SIZES})


def induction(text, **advice):
    finite = EncodingPair(system := System(staged(text)), staged(text, SIZES), SIZES)
    finite.require_same_steps()
    claims = [*map(system.form.predicate, system.form.functions)]
    return proof.Induction(finite, SolverContext(), claims, True, proof.ProofGuidance(**advice))


@pytest.fixture
def unadvised(monkeypatch):
    """z3 gets every goal with every premise, even if SAT has refuted it."""

    def every_premise(own, goal, _):
        return [*f.conjuncts(f.and_(own._hypothesis, own._claim_before_step(goal, "Safe")))]

    monkeypatch.setattr(goals, "MAX_ROUNDS", 12)
    monkeypatch.setattr(parameterized_goals.ParameterizedGoalProver, "_select_premises", every_premise)


# Counting


def value_of(formula, world, given=()):
    """By plain Python. `world` has the number of nodes, the sets and the other unknowns."""
    kind, given = formula.kind, dict(given)
    if kind >= f.ALL:
        low, high = (value_of(each, world, given) for each in formula.args[:2])
        bodies = [value_of(formula.args[2], world, given | {formula.value: at}) for at in range(low, high)]
        return all(bodies) if kind is f.ALL else sum(bodies)
    args = [value_of(each, world, given) for each in formula.args]
    if kind is f.CELL:
        return args[0] in world[formula.value.path[0]] if args else world[formula.value.path[0]]
    plain = {f.NOT: operator.not_, f.NEGATIVE: operator.neg, f.ADD: operator.add, f.LESS: operator.lt}
    plain |= {f.EQUAL: operator.eq, f.AND: lambda *all_: all(all_), f.IF: lambda test, a, b: a if test else b}
    return plain[kind](*args) if kind in plain else given[formula] if kind is f.VARIABLE else formula.value


def unknown(name):
    return f.node(f.CELL, "int", (), f.Cell((name,)))


def counted(name, is_complement):
    index = f.fresh_variable("replicas")
    tally = name and f.bind(f.COUNT, index, f.ZERO, unknown("n"), f.node(f.CELL, "bool", (index,), f.Cell((name,))))
    return CountedSet(f.ZERO, unknown("n"), tally or None, is_complement)


def worlds():
    for n in (1, 2, 3):
        subsets = [{*each} for size in range(n + 1) for each in combinations(range(n), size)]
        for a, b, x, y in product(subsets, subsets, range(-1, n), range(n + 1)):
            yield {"n": n, "a": a | {-1, n}, "b": b, "x": x, "y": y, "": set()}  # what lies outside must not count


def members(name, is_complement, world):
    return {each for each in range(world["n"]) if (each in world[name]) != is_complement}


@pytest.mark.parametrize("sets", [("a", False, "b", False), ("a", True, "b", False), ("", True, "a", True)], ids=str)
def test_the_counting_rule_agrees_with_enumeration(sets):
    move, applies = SizeComparison(counted(*sets[:2]), counted(*sets[2:]), (unknown("x"), unknown("y"))), 0
    size, conclusion, fact = move.subset.size_without(move.exceptions), move.conclusion(), move.to_axiom()
    for world in worlds():
        one, other = (members(*each, world) - {world["x"], world["y"]} for each in (sets[:2], sets[2:]))
        assert (value_of(size, world), value_of(conclusion, world)) == (len(one), len(one) <= len(other))
        assert value_of(fact, world)
        applies += one <= other
    assert applies


def test_listed_replicas_may_be_equal_in_every_way():
    size = counted("a", False).size_without([unknown(name) for name in "xyz"])
    for listed in product(range(3), repeat=3):
        world = {"n": 3, "a": {0, 2}, **dict(zip("xyz", listed, strict=True))}
        assert value_of(size, world) == len({0, 2}.difference(listed)), listed


def test_the_limits_of_a_count_agree_with_enumeration():
    definition = SolverContext().axioms.definition(counted("a", False).count_formula)
    assert all(value_of(definition, world) for world in worlds())


def test_sets_with_other_limits_are_not_compared():
    assert (
        SizeComparison(CountedSet(f.MINUS_ONE, unknown("n"), None, True), counted("a", False), ()).to_axiom() is f.TRUE
    )


# Names


@pytest.mark.parametrize(("replicas", "named"), [*product(range(4), range(3))])
def test_every_way_to_be_equal_has_one_naming(replicas, named):
    def pattern(values):
        return tuple(a == b for a, b in combinations((*range(named), *values), 2))

    every = {*map(pattern, product(range(replicas + named), repeat=replicas))}
    assert sorted(map(pattern, equality_patterns(replicas, named))) == sorted(every)


GROWS = "var a b: Set(Node)\naction join(n: Node): s.a.add(n)\n"
#: Each with the smallest cluster in which a search violates it.
MAY_BE_NONE = "var a: Set(Node)\nvar n: Option(Node)\naction pick(x: Node): s.n = x\n"
WRONG = {
    "none-is-counted": (f"{MAY_BE_NONE}invariant safe: s.n.is_some | (s.a.just(s.n).size == 0)", None),
    "none-is-compared": (f"{MAY_BE_NONE}invariant safe: s.n.is_some | s.a.just(s.n).is_empty", None),
    "none-is-tested": (f"{MAY_BE_NONE}invariant safe: s.n.is_some | s.a.just(s.n).all(lambda x: x != s.n)", None),
    "quotient": (f"{GROWS}invariant safe: s.a.size // 2 < 2", (4, 1)),
    "sixth": (f"{GROWS}invariant safe: s.a.size < 6", (6, 1)),
    "all": (f"{GROWS}invariant safe: s.a.size < replicas", (1, 1)),
    "quorum": (f"{GROWS}invariant safe: min_insync < 4", (4, 4)),
    "same-arguments": (
        (
            "var a b: Set(Node)\naction pick(x: Node, y: Node): s.a.is_empty -> s.a.add(x); s.b.add(y)\n"
            "invariant safe: (s.a & s.b).is_empty & (s.b.is_empty | ~s.a.is_empty)"
        ),
        (1, 1),
    ),
    "other-arguments": (
        "var a b: Set(Node)\naction pick(x: Node, y: Node): s.a.add(x); s.b.add(y)\ninvariant safe: s.a == s.b",
        (2, 1),
    ),
    "two-further-nodes": (
        (
            "var on: Map(Node, Bool())\naction all_but(x: Node): s.on = s.on.mapped(lambda k, v: k != x)\n"
            "invariant safe: all_of(implies(s.on[x] & s.on[y], x == y) for x in Node for y in Node)"
        ),
        (3, 1),
    ),
    "order": (
        (
            "var ok: Bool()\naction last(x: Node): s.ok = x != first(((n == n, n) for n in Node), otherwise=x)\n"
            "invariant safe: ~s.ok"
        ),
        None,
    ),
    "half": (
        (
            "var a b: Set(Node)\naction left(n: Node): ~s.b.has(n) -> s.a.add(n)\n"
            "action right(n: Node): ~s.a.has(n) -> s.b.add(n)\n"
            "invariant safe: (s.a & s.b).is_empty & ((2 * s.a.size < replicas) | (2 * s.b.size < replicas))"
        ),
        (2, 1),
    ),
    "transposed": (
        (
            "var m: Map(Node, Set(Node))\naction tell(x: Node, y: Node): s.m[x].add(y)\n"
            "invariant safe: all_of(s.m[x].has(y) == s.m[y].has(x) for x in Node for y in Node)"
        ),
        (2, 1),
    ),
}


@pytest.mark.slow("half")
@pytest.mark.usefixtures("unadvised")
@pytest.mark.parametrize("name", WRONG)
def test_a_fault_in_some_cluster_is_not_proved(name):
    text, cluster = WRONG[name]
    failure = next((made := induction(text)).failures(SILENT))
    if cluster:
        assert made.smallest_failing_cluster(failure, 7) == cluster
    assert "Safe" in distances(staged(text, SIZES | dict(zip(SIZES, cluster or (2, 1), strict=False))))


RIGHT = {
    "quotient": f"{GROWS}invariant safe: (s.a.size >= replicas // 2 + 1) == (2 * s.a.size > replicas)",
    "subset": f"{GROWS}action move(n: Node): s.a.has(n) -> s.b.add(n)\n"
    "invariant safe: (s.b - s.a).is_empty & (s.b.size <= s.a.size)",
    "majorities": WRONG["half"][0].replace("<", "<="),
    "quorum": f"{GROWS}invariant safe: min_insync <= replicas",
    "two-numbers": "var m: Map(Slot, Map(Slot, Bool()))\naction mark(i: Slot, j: Slot): i < j -> s.m[i][j] = True\n"
    f"{GROWS}invariant safe: all_of(implies(s.m[i][j], i < j) for i in Slot for j in Slot)",
}


@pytest.mark.parametrize("name", RIGHT)
def test_a_right_protocol_is_proved(name):
    assert not [*induction(RIGHT[name]).failures(SILENT)]


@pytest.mark.usefixtures("unadvised")
@pytest.mark.parametrize(("guard", "is_safe"), [("s.n.is_some", True), ("s.a.is_empty", False)], ids=["known", "none"])
def test_none_must_not_be_stored_in_a_set(guard, is_safe):
    text = f"{MAY_BE_NONE}action add(): {guard} -> s.a = s.a.including(s.n)\ninvariant safe: s.a.size >= 0"
    assert (next(induction(text).failures(SILENT), None) is None) == is_safe


def audited_clusters(text, theirs=None):
    asked = []

    def stager(bounds, _):
        asked.append((bounds["replicas"], bounds["min_insync"]))
        return staged(theirs or text, SIZES | bounds), SIZES | bounds

    LargerBoundsAudit(System(staged(text)), stager, {"log_size": 2}).compare_in_clusters([])
    return asked


@pytest.mark.parametrize("guard", ["s.a.size < 5", "s.a.size - 3 < 2", "minimum(min_insync, 5) > s.a.size", "s.k < 5"])
def test_one_audit_is_above_every_number_that_meets_a_number_of_nodes(guard):
    text = "var a: Set(Node)\nvar k: Range(0, replicas)\naction join(n: Node): {} -> s.a.add(n)"
    assert audited_clusters(text.format(guard)) == [(1, 1), (7, 1), (7, 7)]
    with pytest.raises(ModelError):
        audited_clusters(text.format(guard), text.format(f"({guard}) & (s.a.size != 4) & (s.k != 4)"))


def test_a_number_that_is_too_large_to_audit_is_refused():
    with pytest.raises(ModelError):
        audited_clusters("var a: Set(Node)\naction join(n: Node): s.a.size < 7 -> s.a.add(n)")


def test_an_outline_has_a_number_of_nodes_that_the_formulas_have_lost():
    text = "var a: Set(Node)\naction join(n: Node): (s.a.size < {}) | True -> s.a.add(n)"
    one, other = (SystemDigests.from_system(System(staged(text.format(number)))) for number in (4, 5))
    assert one.actions["join"] != other.actions["join"]


# Records


def every_move(text):
    """Names every formula of a search as a premise, and joins them in every way."""
    made = induction(text)
    expected = [*made.failures(SILENT)]
    name, asked = FormulaNames().name, [each for each in f.walk(made._prover.context._z3_terms) if not each.free]
    quantifiers, counts = ([name(each) for each in asked if each.kind is kind] for kind in (f.ALL, f.COUNT))
    indices = [name(each) for each in asked if each.kind is f.CELL]
    moves = [[one, index, 0] for one in (*quantifiers[:20], *counts, "gone") for index in indices[:10]]
    moves += [[[*pair], [False, False], indices[:2]] for pair in product([*counts[:3], "", indices[0]], repeat=2)]
    record = ProofRecord([*map(name, asked)], moves)
    return expected, {str(step): {"Safe": record} for step in (*made.steps, *made._initial_steps)}


RECORDED = {
    "sixth": WRONG["sixth"][0],
    "half": WRONG["half"][0],
    "right": RIGHT["subset"],
    "second-goal": f"{GROWS}invariant safe: (s.a.size >= 0) & (s.a.size < 6)",
}


@pytest.mark.parametrize("name", RECORDED)
def test_records_change_no_result(name):
    text = RECORDED[name]
    expected, records = every_move(text)
    for given in (records, {step: {} for step in records}):
        assert [*induction(text, records=given).failures(SILENT)] == expected


@pytest.mark.parametrize(
    ("claim", "is_true"), [("s.a.size <= replicas", True), ("s.a.size < replicas", False)], ids=["true", "false"]
)
def test_a_recorded_hint_is_a_premise_only_if_it_is_true(claim, is_true):
    made = induction(f"{GROWS}invariant safe: {claim}")
    hint = made._claims["Safe"]
    name = FormulaNames().name(hint)
    situation = goals.StepContext(hints=[hint], records={name: ProofRecord(), "Goal": ProofRecord([name])})
    with made._prover.make_goal_prover({}, situation) as asked:
        asked.prove_recorded_hints()
        assert asked.prove_claim(hint, "Goal") is is_true


def test_a_record_names_only_sound_moves():
    names, tally, index = FormulaNames(), counted("a", False).count_formula, unknown("x")
    every = f.for_all("replicas", *tally.args[:2], lambda at: f.body_at(tally, at))
    count, quantifier, at = map(names.name, (tally, every, index))
    wrong = [[count, at, 0], [quantifier, quantifier, 0], [[quantifier, ""], [False, False], []]]
    right = [[quantifier, at, 0], [[count, ""], [False, True], [at]]]
    found = [*names.resolve_facts(ProofRecord((), wrong + right), ())]
    assert found == [(every, index), SizeComparison(counted("a", False), counted("", True), (index,))]


@pytest.mark.parametrize(
    "content", [b"", b"[]", b'{"a": 1}', b'{"a": {"b": [1, 2, 3]}}', b"\xff", pytest.param(b"[" * 100_000, id="deep")]
)
def test_a_damaged_file_has_no_records(content, tmp_path):
    (path := tmp_path / "records.json").write_bytes(content)
    assert read_records(path) == {}


def read(record, folder):
    (path := folder / "records.json").write_text(json.dumps({"join(n=any)": {"Safe": record}}), encoding="utf-8")
    return read_records(path)


def damaged(value):
    """The JSON value with one part of another type, or one array of fixed length shorter or longer."""
    yield from (each for each in (None, 1.5, "x", 1, True, {}) if type(each) is not type(value))
    if isinstance(value, list):
        for at, part in enumerate(value):
            yield from ([*value[:at], each, *value[at + 1 :]] for each in damaged(part))
        if len(value) > 1:
            yield from (value[:-1], [*value, value[-1]])


@pytest.mark.parametrize("move", [["a", "b", 0], [["a", ""], [False, True], ["b"]]], ids=["instance", "comparison"])
def test_a_record_of_another_shape_is_not_read(move, tmp_path):
    assert read([["a"], [move]], tmp_path) == {"join(n=any)": {"Safe": ProofRecord(["a"], [move])}}
    for record in damaged([["a"], [move]]):
        assert read(record, tmp_path) == {}, record


def test_a_finished_proof_frees_its_solver():
    text, _ = WRONG["half"]
    with assert_contexts_are_freed():
        failures = list(induction(text).failures(SILENT))
    assert failures
