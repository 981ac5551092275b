"""One example for each rule in "Differences from Python", and for each way in which an error could get lost."""

import copy

import pytest

import tidegauge
from tidegauge.model import language as tg
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import Bool, Map, Option, Range, Record, Sequence, Set
from tidegauge.model.language.show import to_json
from tidegauge.model.language.staging.conditional import only_if

SMALL = Range(0, 2)
ENTRY = Record(x=SMALL, up=Bool())
VARIABLES = {
    "q": Sequence(SMALL, 2),
    "log": Sequence(ENTRY, 2),
    "m": Map(Range(0, 1), ENTRY),
    "a": Set(Range(0, 1)),
    "b": Set(Range(0, 1)),
    "n": SMALL,
    "k": Range(0, 1),
    "one": Range(1, 2),
    "maybe": Option(Range(1, 2)),
    "f": Bool(),
}


def function(program):
    """Its first statement is on line 2."""
    scope = {**vars(tg), "copy": copy, "only_if": only_if}
    exec(compile("def act(s):\n " + program.replace("; ", "\n "), "<program>", "exec"), scope)
    return scope["act"]


def staged(start, program):
    return tg.protocol("p", variables=VARIABLES, actions=[tg.action(function(program))], initial=function(start))


def outcome(start, program):
    made = staged(start, program)
    return [to_json(made, after) for _, after in tg.successors(made, made.initial[0])]


@pytest.mark.parametrize(
    ("start", "program", "expected"),
    [
        ("s.log = [record(x=2, up=True)]", "head = s.log[0]; s.log = s.log.drop(1); s.n = head.x", {"n": 2}),
        ("s.log = [record(x=2, up=True)]", "head = s.log[0]; s.log.pop(0); s.n = head.x", {"n": 2}),
        ("s.log = [record(x=2, up=True)]", "last = s.log.last; s.log.clear(); s.n = last.x", {"n": 2}),
        ("s.a = {0}", "s.a, s.b = s.b, s.a", {"a": [], "b": [0]}),
        ("s.a = {0}", "old = s.a; reset(s, 'a'); s.b = old", {"a": [], "b": [0]}),
        ("s.a = {0}", "old = copy.copy(s.a); s.a.clear(); s.b = old", {"b": [0]}),
        ("s.a = {0}", "old = copy_of([s.a]); s.a.clear(); s.b = old[0]", {"b": [0]}),
        ("s.b = {1}", "mine = s.a; mine |= s.b", {"a": [1]}),
        ("s.b = {1}", "mine = s.a; s.a |= s.b; mine.add(0)", {"a": [0, 1]}),
        ("pass", "own = s.m[s.k]; own.x = 1; s.n = s.m[0].x", {"n": 1}),
        ("pass", "own = s.m[s.k]; s.m[0] = record(x=2, up=True); s.n = own.x", {"n": 0}),
        ("pass", "own = s.m[s.k]; s.m[1] = record(x=2, up=True); own.x = 1; s.n = s.m[0].x", {"n": 1}),
        ("pass", "me = s.m[0]; s.m[0] = where(~s.f, record(x=2, up=False), me); me.x -= 1; s.n = me.x", {"n": 1}),
        ("s.q = [1, 2]", "s.q = s.q.drop(s.n - 1)", {"q": [2]}),
        ("s.q = [1, 2]", "s.q = s.q.take(-1)", {"q": [1]}),
        ("s.q = [1, 2]", "s.q.append(0); s.q.truncate(2)", {"q": [1, 2]}),
        ("pass", "with only_if(s.f): s.q.pop(); require(s.n == 0); s.n = 1", {"n": 1}),
        ("pass", "own = s.m[0]; with only_if(s.f): s.m[0] = s.m[1]; own.x += 1; s.n = s.m[0].x", {"n": 1}),
        ("s.n = 2", "found = s.m.values(); found.append(s.log[0]); s.n = count(e.x == 0 for e in found) - 2", {"n": 1}),
        ("s.m[1].x = 2", "found = s.m.items(); found.reverse(); s.q = [e.x for _, e in found]", {"q": [2, 0]}),
        ("s.n = 2", "s.n += 1; s.n %= 3", {"n": 0}),
        ("s.n = 2", "s.k = s.a.including(s.n).size", {"k": 1}),
    ],
)
def test_the_result_is_pythons(start, program, expected):
    [after] = outcome(start, program)
    assert {name: after[name] for name in expected} == expected


@pytest.mark.parametrize(
    ("start", "program", "statement"),
    [
        ("s.q = [1, 2]", "s.q.append(2); s.q = s.q.drop(1)", 0),
        ("s.q = [1, 2]", "s.q.append(2); s.n = s.q.last; s.q.clear()", 0),
        ("s.q = [1, 1]", "s.q.append(2); require(s.q.contains(2))", 0),
        ("s.q = [1, 1]", "s.q.append(2); old = copy_of(s.q); s.q = []; s.n = old.last", 0),
        ("pass", "require(s.q.pop(0) == 1)", 0),
        ("pass", "with only_if(~s.f): s.q.pop(); require(s.n == 1)", 0),
        ("pass", "s.n = s.q.pop(); s.q.append(1)", 0),
        ("s.q = [1]", "s.q.truncate(s.n - 1); s.q.append(1)", 0),
        ("pass", "s.one = s.maybe; s.n = s.one; s.one = 1", 0),
        ("pass", "s.maybe = s.n; require(s.maybe.is_some)", 0),
        ("s.n = 2", "more = s.a.including(s.n); s.b = where(s.f, s.a, more)", 1),
        ("pass", "own = s.m[s.k]; s.m[0] = record(x=2, up=True); own.up = False", 2),
    ],
)
def test_an_error_is_reported_at_its_line(start, program, statement):
    with pytest.raises(ModelFault) as raised:
        outcome(start, program)
    assert raised.value.where.line == statement + 2
    with pytest.raises(ModelError) as in_initial_state:
        staged(f"{start}; copy_of(s); {program}", "pass")
    assert in_initial_state.value.where.file == "<program>"


@pytest.mark.parametrize(
    "program",
    [
        "own = s.m[0]; s.m[0] = record(x=2, up=True); own.x = 1",
        "me = s.m[0]; s.m[0] = where(s.f, record(x=2, up=True), me); s.n = me.x",
    ],
)
def test_a_replaced_value_is_not_mistaken_for_the_new_one(program):
    with pytest.raises(ModelError) as raised:
        staged("pass", program)
    assert raised.value.where.line == 4


def test_a_guard_after_a_harmless_overflow_still_counts():
    assert outcome("s.q = [1, 2]", "s.q.append(2); require(s.q.length <= 2)") == []


def test_an_invariant_may_augment_a_local_but_not_the_state():
    def with_invariant(program):
        invariants = [tg.invariant(function(program))]
        return tg.protocol("p", variables=VARIABLES, actions=[], invariants=invariants, initial=function("s.b = {1}"))

    made = with_invariant("both = s.a; both |= s.b; return both.has(1)")
    assert tg.evaluate(made.invariants[0].expr, made.initial[0])
    with pytest.raises(ModelError, match="changes"):
        with_invariant("s.a |= s.b; return s.a.has(1)")


def test_an_invariant_may_augment_the_default_of_a_missing_key():
    variables = {"sets": Map(Range(1, 2), Set(SMALL)), "n": SMALL}
    has_one = tg.invariant(function("both = s.sets.get(s.n, {0}); both |= {1}; return both == {0, 1}"))
    made = tg.protocol("p", variables=variables, actions=[], invariants=[has_one])
    assert tg.evaluate(made.invariants[0].expr, made.initial[0])


def test_iterating_over_a_map_sees_later_entries_change():
    def act(s):
        for key, value in s.m.items():
            s.m[1] = s.m[1] + value + 1 - key

    made = tg.protocol("p", variables={"m": Map(Range(0, 1), SMALL)}, actions=[tg.action(act)])
    assert tg.apply(made, made.steps[0], (0, 0)) == (0, 2)


def test_the_search_reports_an_error_about_a_set(tmp_path):
    """Its cells are Booleans, whose range the machine code does not check."""
    (tmp_path / "votes.toml").write_text('title = "v"\nprotocol = "votes.py:votes"\ninvariants = ["Few"]\n')
    (tmp_path / "votes.py").write_text(VOTES)
    with pytest.raises(ModelFault) as raised:
        tidegauge.check(str(tmp_path / "votes.toml"), workers=1)
    assert raised.value.where.line == 6


VOTES = """from tidegauge.model.language import *
Node = Scalarset("Node", 2)
@action
def vote(state, node: Node):
    state.last[node], before = node, state.last[node]
    state.votes = state.votes.including(before)
@invariant
def few(state):
    return state.votes.size <= 2
def votes():
    variables = {"votes": Set(Node), "last": Map(Node, Option(Node))}
    return protocol("votes", variables=variables, actions=[vote], invariants=[few])
"""
