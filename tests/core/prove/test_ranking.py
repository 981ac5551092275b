"""Each obligation of the proof of recovery for all sizes, with a tiny protocol that meets it and one that does not.

The protocols (see `tiny_protocols`) state their question as invariants with special names: `goal…` are the subgoals,
`qualifies` and `usable` belong to the clause, `known…` count as proved, and `guess…` are proposed as lemmas.
In a case, `{right|wrong}` marks where its two variants differ.
"""

import operator
import random
import re
from dataclasses import replace
from functools import partial

import pytest
from tiny_protocols import source

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesCertificate
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.ranking import RankingProver, RecoveryQuestion, Subgoal, SymbolicClause
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.substitution import StateReader, read_bounded
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.all_sizes.trees import HOLE, key_placeholder
from tidegauge.checker.core.prove.answers import Proved, RecoveryNotProved
from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Course
from tidegauge.model.language.recovery import Clause, Recovery
from tidegauge.model.language.symbolic import Form, bound

SIZES = {"replicas": 3, "min_insync": 2, "log_size": 3, "records": 3}
HEAD = """(replicas, min_insync, log_size, records):
    size, Node, Slot = log_size, Scalarset("Node", replicas), Range(0, log_size - 1)"""
#: `case` is the selector, and `used` counts towards the bound.
STATE = "var case: Range(0, 1)\nvar used n: Range(0, size)\nvar t: Range(0, 3)\nvar x y: Bool()\n"
FIXABLE = "action fix: s.x = True\ninvariant goal: s.x\n"


def staged(text, unknown=()):
    """A `Form` if some bounds are unknown, and otherwise a protocol."""
    names = {}
    exec(compile(source(STATE + text).replace("(top=1):", HEAD), "own.py", "exec"), names)
    if unknown:
        names["protocol"] = lambda _, variables, initial, actions, invariants, **__: Form(
            variables, initial, actions, invariants, {}, {}
        )
    return names["tiny"](**SIZES | {name: bound(name, 1) for name in unknown})


def formulas(system, prefix):
    form = system.form
    return [system.formula_of(form.predicate(each)) for each in form.functions if each.name.startswith(prefix)]


def with_recovery(protocol):
    goals, qualifies, usable = (
        tuple(each for each in protocol.invariants if each.name.startswith(prefix))
        for prefix in ("Goal", "Qualifies", "Usable")
    )
    benign = [(step, ex.conjunction(each.expr for each in usable)) for step in protocol.steps if step.action != "fault"]
    unclear = {step.number: ex.TRUE for step in protocol.steps if step.action == "unclear"}
    clause = Clause(goals, tuple(benign), ex.conjunction(each.expr for each in qualifies), unclear=unclear)
    recovery = Recovery("Recovers", goals[0].formula, None, "", Course.ALWAYS_REACHABLE, clauses=(clause,))
    return replace(protocol, progress=(recovery,))


def make_prover(
    text, *, bounded=None, distance=lambda _: f.ZERO, unknown=("log_size",), cache=NO_CACHE, counters=("used",)
):
    """The invariants count as proved with these bounds `unknown`, and without the action `lose`."""
    system = System(staged(text, ["log_size", "records"]), cache)
    state = system.before
    needs = tuple(step for step in system.steps if step.action.name == "needed")
    subgoals = [Subgoal("goal", holds, distance(state), needs) for holds in formulas(system, "Goal")]
    usable = f.and_(*formulas(system, "Usable"))
    clause = SymbolicClause(f.and_(*formulas(system, "Qualifies")), subgoals, lambda _: usable)
    question = RecoveryQuestion([clause], state["case"], [[state[name] for name in counters]], {"log_size": state["n"]})
    known = formulas(System(staged(text, unknown)), "Known")
    invariants = AllSizesCertificate("", (*unknown,), (), (*known,), {each.name for each in system.actions} - {"lose"})
    encodings = EncodingPair(system, with_recovery(staged(bounded or text)), SIZES)
    return RankingProver(encodings, question, invariants, SolverContext(budget=100_000), {})


def why_unproved(text, plans=("fix",), **options):
    """Empty if there is a certificate. Each position is tried without a plan first."""
    with make_prover(text, **options) as prover:
        system = prover.encodings.system
        steps = {step.action.name: step for step in system.steps}
        proposal = [tuple(steps[name] for name in plan.split()) for plan in plans]
        try:
            prover.add_lemmas(formulas(system, "Guess"))
            for position in prover.list_positions():
                if not prover.prove_position(position, []):
                    prover.prove_position(position, proposal)
            prover.certify()
        except (RecoveryNotProved, ModelError) as error:
            return str(error)
    return ""


def variants(text):
    return [re.sub(r"\{(.*?)\|(.*?)\}", group, text) for group in (r"\1", r"\2")]


def assert_only_right_is_proved(text, reason="a rank has no proof", **options):
    right, wrong = variants(text)
    assert not why_unproved(right, **options)
    assert reason in why_unproved(wrong, **options)


# Ranks

PLANS = {
    "goal": "action fix: s.x = {True|s.y}",
    "guard": "action fix: s.n {>= 0|!= 20} -> s.x = True",
    "first-case": "action fix: s.case >= {0|1} -> s.x = True",
    "last-case": "action fix: s.case <= {1|0} -> s.x = True",
    "usable": "action fix: s.x = True\ninvariant usable: s.n {>= 0|!= 20}",
    "qualifies": "action fix: s.y -> s.x = True; s.y = {True|False}\ninvariant qualifies: s.y",
    "earlier-goal": "action fix: s.x = s.y; s.y = {True|~s.y}\ninvariant goal_first: s.y",
    "earlier-goal-in-one-case": """action fix: s.x = s.y; s.y = {True|~s.y}; s.case = 1
        invariant goal_first: s.y | (s.case == 0)
        invariant known: s.y | (s.case == 1)""",
    "last-goal": "action fix: s.y = True; s.x = {True|False}\ninvariant goal_first: s.y",
    "argument": "action fix(at: Range(0, {size|size - 1})): at == s.n -> s.x = True",
    "room": "action fix: s.used + {0|1} < size -> s.used += 1; s.x = True",
    "no-room": "action fix: s.used < size -> s.x = True{; s.used += 1|}",
    "needs": """action fix: s.x = True
        action {needed|other}: s.used < size -> s.used += 1
        invariant goal_first: s.used < size""",
}


@pytest.mark.parametrize("name", PLANS)
def test_a_plan_raises_the_rank(name):
    assert_only_right_is_proved(PLANS[name] + "\ninvariant goal: s.x")


@pytest.mark.parametrize("fix", ["s.y -> s.x = True", "s.x = s.y"], ids=["guard", "effect"])
def test_a_step_sees_the_steps_before_it(fix):
    text = f"action first: s.y = {{True|False}}\naction fix: {fix}\naction last: s.y = True\n"
    assert_only_right_is_proved(text + "invariant goal: s.x\ninvariant qualifies: s.y", plans=["first fix last"])


def test_each_clause_needs_its_own_proof():
    with make_prover(FIXABLE) as prover:
        (clause,) = prover.question.clauses
        prover.question.clauses.append(clause._replace(usable=lambda _: f.FALSE))
        plans = [tuple(prover.encodings.system.steps)]
        assert [prover.prove_position(each, plans) for each in prover.list_positions()] == [True, True, False, False]


def test_a_rank_without_a_proof_is_not_empty():
    with make_prover(variants(PLANS["earlier-goal"])[1] + "\ninvariant goal: s.x") as prover:
        *_, last = prover.list_positions()
        assert not prover.prove_position(last, [tuple(prover.encodings.system.steps)])


def test_a_plan_has_only_steps_of_the_protocol():
    with make_prover("action fix: s.y = True\ninvariant goal: s.x") as prover:
        (step,) = prover.encodings.system.steps
        invented = replace(step, after=step.after | {"x": f.TRUE})
        assert not any(prover.prove_position(each, [(invented,)]) for each in prover.list_positions())


def test_a_distance_falls():
    text = "action fix: s.n > 0 -> s.n -= where(s.n == 20, {1|0}, 1)\ninvariant goal: s.n == 0"
    assert_only_right_is_proved(text, distance=operator.itemgetter("n"))


SPENDS = "action fix: s.used < size -> s.used += 1; s.x = {s.used > 20|False}\ninvariant goal: s.x"


def test_a_distance_ends_at_zero():
    assert_only_right_is_proved(SPENDS, distance=lambda state, *_: f.subtract(f.constant(20), state["used"]))


# What a proof assumes

NEEDS_LEMMA = "action fix: ~s.y -> s.x = True\ninvariant goal: s.x\n"
LEMMAS = {
    "start": "initial(k: Range(0, 1)): s.y = k == {2|1}",
    "step": "action spoil: s.n == 20 -> s.y = {False|True}",
    "argument": "action spoil(at: Slot): s.y = at == {-1|20}",
    "other-lemma": "action spoil: s.y = s.t > 0\naction tick: s.t = {0|1}\ninvariant guess_other: s.t == 0",
}


@pytest.mark.parametrize("name", LEMMAS)
def test_a_lemma_is_inductive(name):
    assert_only_right_is_proved(f"{NEEDS_LEMMA}invariant guess: ~s.y\n{LEMMAS[name]}")


def test_a_lemma_reads_only_the_state():
    """All steps share the unknown for an argument, so a lemma about it would make all arguments of a run equal."""
    text = """action one(at: Slot): s.n = at\naction other(at: Slot): s.used = at
        invariant goal: (s.n == 0) | (s.used == 0) | (s.n == s.used)"""
    with make_prover(text) as prover:
        system = prover.encodings.system
        (argument,) = system.steps[0].cases()[0].arguments
        numbers = system.before["n"], system.before["used"]
        prover.add_lemmas(f.or_(f.equal(each, f.ZERO), f.equal(each, argument)) for each in numbers)
        assert not any(prover.prove_position(each, []) for each in prover.list_positions())


def test_a_further_step_keeps_the_invariants():
    text = NEEDS_LEMMA + "invariant known: ~s.y\naction lose: s.y = s.n == {-1|20}"
    assert_only_right_is_proved(text, "may not survive lose")


def test_a_further_step_keeps_an_invariant_of_which_it_changes_one_variable():
    text = NEEDS_LEMMA + "invariant known: s.x | ~s.y\naction lose: s.y = s.n == {-1|20}"
    assert_only_right_is_proved(text, "may not survive lose")


def test_a_further_step_keeps_the_invariants_of_any_cluster():
    """There None is a number, while in a fixed cluster it has the sort of the replicas."""
    text = """var p: Option(Node)\ninitial(k: Node): s.p = k\ninvariant known: s.p != none
        action fix: s.p != none -> s.x = True\ninvariant goal: s.x\naction lose(k: Node): s.p = {k|none}"""
    assert_only_right_is_proved(text, "may not survive lose", unknown=SIZES)


STORED = {
    "hypothesis": NEEDS_LEMMA + "invariant known: {~s.y|s.t == 0}",
    "goal": "action fix: s.x = {True|s.y}\ninvariant goal: s.x",
    "domains": "var k: Range(0, {1|2})\naction fix: s.k < 2 -> s.x = True\ninvariant goal: s.x",
}


@pytest.mark.parametrize("name", STORED)
def test_a_stored_proof_serves_only_the_same_question(name, tmp_path):
    for _ in range(2):  # nor is a failure stored
        assert_only_right_is_proved(STORED[name], cache=Cache(tmp_path))


AUDITS = {
    "goal": FIXABLE + "invariant goal_more: s.{x|y}",
    "qualifies": FIXABLE + "invariant qualifies: s.t < {1|2}",
    "usable": FIXABLE + "invariant usable: s.t < {4|3}",
    "step": "action fix: s.x = {True|s.y}\ninvariant goal: s.x",
}


@pytest.mark.parametrize("name", AUDITS)
def test_the_question_is_that_within_bounds(name):
    ours, theirs = variants(AUDITS[name])
    assert not why_unproved(ours)
    assert ("the action fix" if name == "step" else "mean the same") in why_unproved(ours, bounded=theirs)


@pytest.mark.parametrize("name", ["fault", "unclear"])
def test_a_step_counts_within_bounds_too(name):
    assert "mean the same" in why_unproved(FIXABLE.replace("fix", name), plans=[name])


def certify_two_clauses(**changes):
    """Prove the same clause twice. Within bounds, the second one has these changes."""
    with make_prover(FIXABLE) as prover:
        encodings = prover.encodings
        (recovery,) = encodings.protocol.progress
        (clause,) = recovery.clauses
        recovery = replace(recovery, clauses=(clause, replace(clause, **changes)))
        encodings.protocol = replace(encodings.protocol, progress=(recovery,))
        prover.question.clauses.append(prover.question.clauses[0])
        for position in prover.list_positions():
            prover.prove_position(position, [tuple(encodings.system.steps)])
        return prover.certify()


def test_a_step_counts_within_bounds_for_the_clause_that_uses_it():
    assert certify_two_clauses().actions == {"fix"}
    with pytest.raises(RecoveryNotProved, match="mean the same"):
        certify_two_clauses(benign=())


def test_the_certificate_names_the_actions_of_the_plans():
    with make_prover(FIXABLE + "action other: s.y = True") as prover:
        for position in prover.list_positions():
            prover.prove_position(position, [(prover.encodings.system.steps[0],)])
        assert prover.certify().actions == {"fix"}


# Larger bounds

BOUNDS = {
    "start": "initial: s.n = {1|size}",
    "value": "action a: s.n = {0|size - 1}",
    "negation": "action a: {|~}(s.used < size) -> s.y = True",
    "equal": "action a: s.used {!=|==} size -> s.y = True",
    "greater": "action a: s.used + 1 {<=|>} size -> s.y = True",
    "effect": "action a: {s.used < size|s.x} -> s.y = s.used < size",
    "conjunct": "action a: s.x == (s.used < size), {s.x|True} -> s.y = True",
    "settled": "action a: implies(s.x, s.used < size) -> s.y = s.{x|y} & (s.used < size)",
    "unsettled": "action a: s.y = (s.used {<=|<} size) & (s.n {<=|<} size)",
    "test": "action a: s.t = where(s.used {<=|<} size, 0, 1)",
    "then": "action a: {~|}s.x -> s.n = where(s.x, size, 0)",
    "otherwise": "action a: {|~}s.x -> s.n = where(s.x, 0, size)",
    "operand": "action a: where(s.x, {0|size + size - 20}, s.n) < size -> s.y = True",
    "loop-body": "action a: s.y = any_of(s.m[at] & (s.used == {at|size}) for at in s.m)",
    "missing-key": "action a: s.m = s.m.mapped(lambda at, _: (at + {0|1} == s.used) & (s.used < size))",
    # Each wrong variant tells whether the counter is at its bound.
    "index": "action a: s.y = any_of((at == s.used) & (at == {20|size - 1}) for at in s.m)",
    "key": "action a: s.m = s.m.mapped(lambda at, _: s.used + at == {20|size})",
}


@pytest.mark.parametrize("name", BOUNDS)
def test_a_step_is_the_same_with_larger_bounds(name):
    assert_only_right_is_proved(f"var m: Map(Slot, Bool())\n{FIXABLE}{BOUNDS[name]}", "larger bounds may change")


@pytest.mark.parametrize("counters", [("used", "written"), ("written", "used")], ids=["last", "first"])
def test_a_step_is_the_same_whichever_bound_of_a_group_grows(counters):
    text = f"var written: Range(0, records)\n{FIXABLE}action a: s.written {{!=|==}} records -> s.y = True"
    assert_only_right_is_proved(text, "larger bounds may change", counters=counters)


# Reading a formula in another state


def assert_same_claim(text, read):
    system, protocol = System(staged(text, ["log_size"])), staged(text)
    encode, (claim,) = EncodingPair(system, protocol, SIZES), protocol.invariants
    with encode.make_solver() as solver:
        ours, theirs = encode(read(system.before, protocol)), encode.state.holds(claim.expr)
        assert solver.prove(ours, [theirs]) == solver.prove(theirs, [ours]) == Proved()


CLUSTERS = {
    "all": ("Map(Node, Bool())", "all_of(s.v[k] for k in s.v)"),
    "count": ("Set(Node)", "s.v.size >= min_insync"),
    "entry": ("Map(Node, Node)", "any_of(s.v[s.v[k]] == k for k in s.v)"),
    "logs": ("Map(Node, Sequence(Slot, size))", "any_of(log.contains(s.n) for log in s.v.values())"),
    "sets": ("Map(Slot, Set(Node))", "all_of(s.v[at].size > at for at in s.v)"),
    "keys-from-one": ("Map(Range(1, replicas), Bool())", "s.v[1]"),
    "negative-key": ("Map(Range(-1, replicas), Bool())", "s.v[-1]"),
}


@pytest.mark.parametrize("name", CLUSTERS)
def test_a_lemma_of_any_cluster_is_read_in_a_fixed_one(name):
    text = "action fix: s.x = True\nvar v: {}\ninvariant known: {}".format(*CLUSTERS[name])
    (lemma,) = formulas(System(staged(text, SIZES)), "Known")
    assert_same_claim(text, lambda state, _: StateReader(state, {"replicas": 3, "min_insync": 2})(lemma))


@pytest.mark.parametrize("kind", [f.LEAST, f.BEST], ids=["least", "best"])
def test_a_search_among_replicas_is_refused(kind):
    index = f.fresh_variable("replicas")
    with pytest.raises(ModelError, match="searches among"):
        StateReader({})(f.bind(kind, index, f.ZERO, f.ONE, f.less(index, f.ONE) if kind is f.LEAST else index))


def test_an_expression_of_fixed_bounds_keeps_its_meaning():
    text = """var m: Map(Slot, Slot)\naction fix: s.x = True
        invariant known: (s.n - s.t < where(s.x, s.m[s.case], s.used + s.t)) | (~s.y & (s.n == s.t))"""
    assert_same_claim(text, lambda state, protocol: read_bounded(protocol.invariants[0].expr, protocol.cells, state))


def random_number(chance, depth, variables):
    """A formula about the unknowns f0, f1(i) and f2(i, j), and a Python function that gives its value."""
    kind = chance.choice(["cell", "cell", "add", "if", "all", "least", "count"]) if depth else "leaf"
    part = partial(random_number, chance, depth - 1)
    if kind == "leaf":
        leaf = chance.choice([*variables, *variables, f.ONE, f.unknown(f.Cell(("f0",)))])
        return leaf, lambda at: 1 if leaf is f.ONE else at[leaf] if leaf in variables else at["f0"]()
    if kind == "cell":
        args, values = zip(*(part(variables) for _ in range(chance.choice([1, 2]))), strict=True)
        name = f"f{len(args)}"
        cell = f.node(f.CELL, "int", args, f.Cell((name, *"*" * len(args))))
        return cell, lambda at: at[name](*(value(at) for value in values))
    index = f.fresh_variable("log_size")
    (a, of_a), (b, of_b) = (part(variables if kind in ("add", "if") else [*variables, index]) for _ in range(2))
    if kind == "add":
        return f.add(a, b), lambda at: of_a(at) + of_b(at)
    if kind == "if":
        return f.if_else(f.less(a, b), a, b), lambda at: min(of_a(at), of_b(at))
    low, of_low = random_number(chance, 0, variables)
    binder = f.bind(f.Kind[kind.upper()], index, low, f.add(low, f.constant(2)), f.less(a, b))

    def value(at):
        start = of_low(at)
        hits = [i for i in (start, start + 1) if of_a(at | {index: i}) < of_b(at | {index: i})]
        return {"all": len(hits) == 2, "least": min(hits, default=start - 1), "count": len(hits)}[kind]

    return f.if_else(binder, f.ONE, f.ZERO) if kind == "all" else binder, value


OPERATIONS = {
    f.NOT: operator.not_,
    f.ADD: operator.add,
    f.NEGATIVE: operator.neg,
    f.LESS: operator.lt,
    f.AND: lambda *parts: all(parts),
    f.IF: lambda test, a, b: a if test else b,
}


def evaluate(formula, at):
    if formula.kind in (f.CONSTANT, f.VARIABLE):
        return at.get(formula, formula.value)
    if formula.kind < f.ALL:
        function = at[formula.value.path[0]] if formula.kind is f.CELL else OPERATIONS[formula.kind]
        return function(*(evaluate(arg, at) for arg in formula.args))
    indices = range(*(evaluate(limit, at) for limit in formula.args[:2]))
    hits = [i for i in indices if evaluate(formula.args[2], at | {formula.value: i})]
    values = {f.ALL: hits == [*indices], f.LEAST: min(hits, default=indices.start - 1), f.COUNT: len(hits)}
    return values[formula.kind]


def assert_reads_random_state(seed):
    chance = random.Random(seed)
    outer = key_placeholder({HOLE: f.ZERO})
    (f0, of_f0), (f1, of_f1), (f2, of_f2) = (random_number(chance, 2, keys) for keys in ([], [HOLE], [outer, HOLE]))
    before = {"f0": lambda: seed % 3, "f1": lambda i: (3 * i + seed) % 5, "f2": lambda i, j: (i + 3 * j + seed) % 7}
    before |= {outer: 2, HOLE: 3}
    after = before | {
        "f0": lambda: of_f0(before),
        "f1": lambda i: of_f1(before | {HOLE: i}),
        "f2": lambda i, j: of_f2(before | {outer: i, HOLE: j}),
    }
    read = StateReader({"f0": f0, "f1": {HOLE: f1}, "f2": {HOLE: {HOLE: f2}}})
    for depth in (1, 2, 3):
        formula, value = random_number(chance, depth, [outer, HOLE])
        assert evaluate(read(formula), before) == value(after), seed


def test_reading_in_a_state_is_evaluating_there():
    for seed in range(60):
        assert_reads_random_state(seed)
