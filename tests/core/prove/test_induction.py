"""The induction checker, against an oracle that enumerates every state."""

import itertools
import random
from dataclasses import replace

import pytest
from strategies import predicate, protocol_of, update

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.processes import Team
from tidegauge.checker.core.prove.induction import Reason, prove_inductive, with_consequences
from tidegauge.checker.core.prove.prover import prove_symmetry, symmetry_by_sat
from tidegauge.model.errors import InternalError, ModelError, ModelFault
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import Option, Range, Scalarset, action, apply, evaluate, lemma, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Condition, Step


def random_protocol(seed):
    rng, variables = random.Random(seed), dict.fromkeys("xyz", Range(0, 3))
    cells = protocol_of(variables).cells

    def atom():
        return rng.choice([*(cell.read() for cell in cells), ex.constant(rng.randrange(4))])

    def number():
        return rng.choice([ex.add, ex.subtract, ex.multiply, ex.minimum_of, ex.maximum_of])(atom(), atom())

    def condition():
        return rng.choice([ex.at_most, ex.at_most, ex.less, ex.equal])(atom(), number())

    steps = [Step(n, f"a{n}", (), (Condition(condition(), None),), (update(cells[n % 3], number()),)) for n in range(4)]
    claims = [predicate(f"P{n}", condition()) for n in range(12)]
    return protocol_of(variables, steps, claims, initial=[tuple(rng.choices(range(2), k=3))])


def by_enumeration(model):
    """The largest inductive subset, and whether no step leaves a domain from a state that satisfies it."""
    kept = [each for each in model.invariants if evaluate(each.expr, model.initial[0])]
    while True:
        reached, in_domains = set(), True
        for state in itertools.product(range(4), repeat=3):
            for step in model.steps if all(evaluate(each.expr, state) for each in kept) else ():
                try:
                    reached |= {apply(model, step, state)} if evaluate(step.enabled, state) else set()
                except ModelFault:
                    in_domains = False
        surviving = [each for each in kept if all(evaluate(each.expr, state) for state in reached)]
        if surviving == kept:
            return {each.name for each in kept}, in_domains
        kept = surviving


@pytest.mark.slow
def test_random_protocols_get_exactly_the_largest_inductive_subset():
    proved = broken = 0
    for seed in range(200):
        model = random_protocol(seed)
        at_once = prove_inductive(model, model.invariants)
        first = with_consequences(model, prove_inductive(model, model.invariants[:6]), model.invariants[6:])
        in_two = prove_inductive(model, [each for each in model.invariants if each not in first.proved], given=first)
        assert (
            (set(at_once.names), at_once.in_domains) == (set(in_two.names), in_two.in_domains) == by_enumeration(model)
        ), seed
        proved += sum(not each.expr.is_constant for each in at_once.proved)
        broken += sum(each.reason is Reason.NOT_INDUCTIVE for each in at_once.dropped)
    assert min(proved, broken) > 200


@pytest.mark.slow
def test_the_step_cache_changes_no_certificate_of_random_claims(tmp_path):
    dice = random.Random(0)
    for model in map(random_protocol, range(15)):
        for size in dice.choices(range(1, 13), k=5):
            claims = dice.sample(model.invariants, size)
            assert prove_inductive(model, claims, cache=Cache(tmp_path)) == prove_inductive(model, claims)


Node = Scalarset("Node", 3)


def token(*lemmas, cheat=None):
    @action
    def take(state, node: Node):
        state.holder = node
        if cheat is not None and node == cheat:
            state.level = 1

    return protocol("token", variables={"holder": Option(Node), "level": Range(0, 1)}, actions=[take], lemmas=lemmas)


@lemma
def stays_low(state):
    return state.level == 0


def test_contradictory_lemmas_prove_nothing():
    @lemma
    def stays_high(state):
        return state.level == 1

    @lemma
    def absurd(_state):
        return False

    model = token(stays_low, stays_high, absurd, cheat="A")
    assert with_consequences(model, prove_inductive(model, model.lemmas), model.lemmas).proved == ()


@pytest.mark.parametrize(("cheat", "steps"), [(None, 1), ("A", 2), ("B", 2), ("C", 2)])
def test_only_symmetric_steps_are_skipped(cheat, steps):
    model = token(stays_low, cheat=cheat)
    found = prove_inductive(model, model.lemmas, symmetry=True)
    assert (found.steps_checked, bool(found.proved)) == (steps, cheat is None)


@pytest.mark.parametrize("name", "ABC")
def test_an_asymmetric_lemma_is_checked_against_the_step_that_breaks_it(name):
    @lemma
    def never_holds_it(state):
        return state.holder != name

    model = token(never_holds_it)
    assert prove_inductive(model, model.lemmas, symmetry=True).proved == ()


@pytest.mark.slow("assignment-1")
@pytest.mark.parametrize(("order", "size"), [("any", 6), ("assignment", 1)])
def test_both_solvers_prove_the_same_group(order, size):
    model = kafka(NAMED_VARIANTS["kraft/kip-966"].changed({"election_order": order}), Bounds(3, 1, 1, 2, 1, 2, 1))
    model = model.selecting(["StrongIsr"], [])
    assert symmetry_by_sat(model, 100_000).group.order == prove_symmetry(model).certificate.group.order == size


def test_lemmas_are_staged_lazily_and_leave_the_content_hash_alone():
    @lemma
    def mistyped(state):
        return state.levl == 0

    assert token(mistyped).content_hash == token().content_hash
    with pytest.raises(ModelError, match="levl"):
        _ = token(mistyped).lemmas
    with pytest.raises(ModelError, match="StaysLow"):
        _ = token(stays_low, stays_low).lemmas


def test_a_certificate_cannot_be_forged_or_used_for_another_protocol():
    certificate = prove_inductive(token(), token(stays_low).lemmas)
    with pytest.raises(InternalError):
        replace(certificate, issuer=object())
    with pytest.raises(InternalError):
        prove_inductive(token(cheat="A"), (), given=certificate)


def released():
    return kafka(NAMED_VARIANTS["kraft/kafka-4"], Bounds(2, 1, 2, 3, 2, 2, 2))


def test_what_exceeds_the_budget_is_not_proved():
    found = prove_inductive(released(), released().lemmas, budget=1)
    unknown = {each.name for each in found.dropped if each.reason is Reason.UNKNOWN}
    assert unknown
    assert unknown.isdisjoint(found.names)


@pytest.mark.slow
@pytest.mark.parametrize("killed", [False, True])
def test_workers_change_nothing_even_if_they_die(monkeypatch, killed):
    begun, begin = [], Team.begin

    def watched(team, number, piece):
        begin(team, number, piece)
        begun.append(number)
        if killed:
            team.busy[-1].process.kill()

    monkeypatch.setattr("tidegauge.checker.core.prove.inductive_step.WORTH_SHARING", 0)
    monkeypatch.setattr(Team, "begin", watched)
    alone, shared = (prove_inductive(released(), released().lemmas, symmetry=True, workers=n) for n in (1, 2))
    assert alone.dropped
    assert shared == alone
    assert (len(begun) >= alone.steps_checked) is not killed
