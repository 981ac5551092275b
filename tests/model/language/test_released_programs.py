"""Programs that release 4490167 computed correctly. They keep their results, proofs and checkpoints."""

import pytest

from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.spec.staged import spec_of
from tidegauge.model import language as tg
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import Map, Option, Range, Record, Scalarset, Sequence, Set

NODE = Scalarset("Node", 2)
VARIABLES = {
    "q": Sequence(Record(sender=NODE), 2),
    "acks": Set(NODE),
    "ends": Map(NODE, Range(0, 2)),
    "leader": Option(NODE),
}


def function(program):
    scope = dict(vars(tg))
    exec("def act(s):\n " + program.replace("; ", "\n "), scope)
    return scope["act"]


def staged(program="pass", start="pass", invariants=()):
    actions = [tg.action(function(program))]
    return tg.protocol("p", variables=VARIABLES, actions=actions, invariants=invariants, initial=function(start))


#: As that release printed them.
HASHES = {
    "require(~s.q.is_empty); s.acks = s.acks.including(s.q.pop(0).sender)": "b27021fab8a000cc4440ba10d668a27e",
    "require(s.acks.has(s.leader)); s.acks = s.acks.just(s.leader)": "534bad886101a1957d9b9c97ae04dc24",
    "s.q = s.q.take(s.q.length - 1)": "a3baf71192fdac4208d0477fa2acbcad",
    "s.q = s.q.drop(s.q.length - 1)": "425bc798f14e9ca9420df0185cc9bbc5",
}


@pytest.mark.parametrize("program", HASHES)
def test_the_content_hash_is_unchanged(program):
    assert staged(program).content_hash == HASHES[program]


@pytest.mark.usefixtures("elsewhere")
def test_certify_knows_that_a_queued_member_is_not_none():
    program = "require(~s.q.is_empty); s.acks = s.acks.including(s.q.last.sender)"
    made = staged(program, invariants=[tg.invariant(function("return s.acks.size <= 2"))])
    assert certify(spec_of(made)).is_proved


@pytest.mark.parametrize("element", ["s.q[1]", "s.q.drop(1).last", "s.q[s.ends['A'] + 1]"])
def test_a_member_from_beyond_the_end_is_still_an_error(element):
    made = staged(f"s.acks = s.acks.including({element}.sender)", start="s.q = [record(sender='A')]")
    with pytest.raises(ModelFault):
        list(tg.successors(made, made.initial[0]))


@pytest.mark.parametrize(
    ("condition", "expected"),
    [
        ("implies(s.acks.has(s.leader), s.acks.including(s.leader).all(lambda n: s.ends[n] > 0))", True),
        ("s.q.all(lambda m: s.acks.including(m.sender).all(lambda n: s.ends[n] > 0))", False),
        ("s.acks.including(s.leader).filter(s.acks.has) == s.acks", True),
        ("s.acks.including(s.leader).all(lambda n: s.acks.without(n).is_empty)", False),
    ],
)
def test_a_set_that_may_include_none_can_be_quantified_over(condition, expected):
    parts = [tg.invariant(function(f"return {condition}"))]
    made = staged(start="s.q = [record(sender='B')]; s.acks = {'A'}; s.ends['A'] = 1", invariants=parts)
    assert tg.evaluate(made.invariants[0].expr, made.initial[0]) == expected


def test_none_as_a_key_is_refused_unless_every_case_rules_it_out():
    guard, read = "s.acks.has(s.leader) | s.q.is_empty", "s.acks.including(s.leader).all(lambda n: s.ends[n] > 0)"
    with pytest.raises(ModelError, match="none"):
        staged(invariants=[tg.invariant(function(f"return implies({guard}, {read})"))])
