"""`per_pair`: declarations, verdicts, and how its messages are shown. `test_random_pairs` has its meaning."""

import json

import pytest
from unjudged import check_protocol

import tidegauge
from tidegauge.checker.commands.export.itf import itf
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.core.trace.trace import WALK, replay
from tidegauge.checker.explain.diagram import follow
from tidegauge.checker.options import Options
from tidegauge.model.errors import ModelError, ModelFault, UsageError
from tidegauge.model.language import (
    Bool,
    Map,
    Messages,
    Option,
    Range,
    Record,
    Scalarset,
    Sequence,
    Set,
    action,
    always_eventually,
    invariant,
    progress,
    protocol,
    require,
    step_text,
    when,
)
from tidegauge.model.language.show import from_json, to_json
from tidegauge.model.language.values.variables import warn_of_large_kinds

Node, Number = Scalarset("Node", 2), Range(0, 3)
Net = Messages(note=Record(sender=Node, receiver=Node, number=Number))


@action
def tell(state, me: Node, other: Node):
    require(me != other, state.told[me] < 3)
    state.told[me] += 1
    state.net.note.send(sender=me, receiver=other, number=state.told[me])


@action
def hear(state, m: Net.note):
    state.net.note.discard(m)
    state.heard[m.receiver] = m.number


@invariant
def in_order(before, after):
    return (before.heard["A"] <= after.heard["A"]) & (before.heard["B"] <= after.heard["B"])


def counting(net, actions=(tell, hear), **more):
    variables = {"net": net, "told": Map(Node, Number), "heard": Map(Node, Number)}
    return protocol("p", variables=variables, actions=actions, invariants=[in_order], **more)


def walk(staged, *texts):
    return replay(staged, WALK, staged.initial[0], [parse_step(staged, each) for each in texts])


TELLS = "tell(me=A, other=B)"
OLDEST, SECOND = "hear(m_sender=A, m_receiver=B)", "hear(m_sender=A, m_receiver=B, m_overtakes=1)"

# Declarations


@pytest.mark.parametrize(
    "slip",
    [
        lambda: Net.per_pair(0),
        lambda: Net.per_pair("note"),
        lambda: Net.per_pair(2, "nose"),
        lambda: Net.per_pair(2).bag(2),
        lambda: Net.bag(2).per_pair(2),
        lambda: Net.per_pair(2).duplicating(),
        lambda: Messages(note=Record(sender=Node)).per_pair(2),
        lambda: Messages(note=Record(receiver=Node)).per_pair(2),
        lambda: Messages(note=Record(sender=Node, payload=Record(receiver=Set(Node)))).per_pair(2),
        lambda: Messages(note=Record(sender=Node, receiver=Node, overtakes=Bool())).per_pair(2),
    ],
)
def test_a_wrong_declaration_is_refused_with_its_line(slip):
    with pytest.raises(ModelError) as error:
        slip()
    assert error.value.where.line == slip.__code__.co_firstlineno


def test_a_domain_that_is_thrown_away_is_refused():
    with pytest.raises(ModelError):
        Net.per_pair(2)


def test_it_changes_only_the_named_kinds():
    net = Messages(note=Record(sender=Node, receiver=Node), other=Record()).per_pair(2, "note")
    assert [each.name for each in protocol("p", variables={"net": net}, actions=[]).actions] == ["lose_note"]


def test_cells_and_steps_do_not_grow_with_the_fields():
    def size(high):
        net = Messages(note=Record(sender=Node, number=Range(0, high), payload=Record(receiver=Node))).per_pair(3)
        staged = protocol("p", variables={"net": net}, actions=[])
        return len(staged.cells), len(staged.steps)

    assert size(1) == size(900) == (24, 12)


def test_no_test_can_name_a_slot():
    @action
    def peek(state):
        require(state.net.note.any(overtakes=1))

    with pytest.raises(ModelError):
        counting(Net.per_pair(2), [peek])


@pytest.mark.parametrize("fields", [{"number": 4, "who": "A"}, {"number": 1}], ids=["too-large", "none"])
def test_a_field_outside_its_domain_is_an_error(fields):
    net = Messages(note=Record(sender="Hub", receiver="Hub", number=Number, who=Node)).per_pair(2)

    @action
    def slip(state):
        state.net.note.send(number=state.base + fields["number"], who=fields.get("who", state.nobody))
        state.net.note.send(number=0, who="A")

    staged = protocol("p", variables={"net": net, "base": Number, "nobody": Option(Node)}, actions=[slip])
    with pytest.raises(ModelFault):
        walk(staged, "slip()")


def test_a_field_may_be_a_container():
    net = Messages(note=Record(sender="Hub", receiver="Hub", payload=Record(log=Sequence(Node, 2)))).per_pair(2)

    @action
    def grow(state, node: Node):
        require(~state.log.is_full)
        state.log.append(node)
        state.net.note.send(log=state.log)

    staged = protocol("p", variables={"net": net, "log": Sequence(Node, 2)}, actions=[grow])
    last = walk(staged, "grow(node=B)", "grow(node=A)", "lose_note()").states[-1]
    assert to_json(staged, last)["net"]["note"] == [{"log": ["B", "A"]}]


@pytest.mark.parametrize(("high", "most", "warns"), [(48, 0, False), (49, 0, True), (900, 2, False)])
def test_a_kind_with_hundreds_of_keys_gets_a_warning(high, most, warns):
    declare = "net = Messages(note=Record(sender=Node, receiver=Node, number=Range(0, high)))"
    exec(compile(declare, "/mine/wide.py", "exec"), names := {**globals(), "high": high})
    found = warn_of_large_kinds({"net": names["net"].per_pair(most) if most else names["net"]})
    assert [(each.place.line, '.per_pair(2, "note")' in each.text) for each in found] == [(1, True)] * warns


# Verdicts


@pytest.mark.parametrize(("most", "steps"), [(1, None), (2, 4)])
def test_overtaking_needs_room_for_two(most, steps):
    (found,) = check_protocol(counting(Net.per_pair(most)), Options(workers=1)).invariants
    assert (found.trace and len(found.trace.steps)) == steps


def test_symmetry_is_kept():
    @invariant
    def anything(state):
        return state.net.note.all(lambda m: m.number <= state.told[m.sender])

    variables = {"net": Net.per_pair(2), "told": Map(Node, Number), "heard": Map(Node, Number)}
    staged = protocol("p", variables=variables, actions=[tell, hear], invariants=[anything])
    whole, orbits = (check_protocol(staged, Options(symmetry=each)).explored.distinct for each in ("off", "on"))
    side = round(whole**0.5)  # the two directions are independent
    assert (whole, orbits) == (side**2, side * (side + 1) // 2)
    assert tidegauge.certify(staged).proved


@pytest.mark.parametrize("fair_each", [None, ["m"]])
def test_fairness_is_for_the_pair(fair_each):
    @action(fair="strong", fair_each=fair_each)
    def take(state, m: Net.note):
        hear(state, m)

    staged = counting(Net.per_pair(2), [tell, take])
    assert [len(each) for each in staged.awaited] == [2] * 4


def test_fairness_does_not_force_a_message_to_overtake():
    net = Messages(tick=Record(sender="Hub", receiver="Hub", bit=Bool())).per_pair(2)

    def initial(state):
        state.net.tick.send(bit=False)
        state.net.tick.send(bit=True)
        state.last = True

    @action(fair="strong")
    def bounce(state, m: net.tick):
        state.net.tick.discard(m)
        state.net.tick.send(bit=m.bit)
        with when(state.last == m.bit):
            state.repeated = True
        state.last = m.bit

    @progress
    def repeats(state):
        return always_eventually(state.repeated | (state.net.tick.count() < 2))

    variables = {"net": net, "last": Bool(), "repeated": Bool()}
    staged = protocol("p", variables=variables, actions=[bounce], initial=initial, progress=[repeats])
    (found,) = check_protocol(staged.selecting(["Repeats"]), Options(workers=1)).invariants
    assert {step_text(staged, each) for each in found.trace.steps} == {"bounce()"}


# How they are shown


@pytest.fixture(scope="module")
def trace():
    return walk(counting(Net.per_pair(2)), TELLS, TELLS, TELLS, SECOND, OLDEST)


def test_a_step_names_the_oldest_unless_it_overtakes(trace):
    assert [to_json(trace.protocol, each)["heard"]["B"] for each in trace.states[4:]] == [3, 2]


def test_the_oldest_has_one_name(trace):
    with pytest.raises(UsageError) as error:
        parse_step(trace.protocol, SECOND.replace("1", "0"))
    assert error.value.instead == "Leave out m_overtakes=0"


def test_sentences_name_messages_and_no_slots(trace):
    note = "note(sender=A, receiver=B, number={})".format
    assert [*trace.sentences()][2:] == [
        f"{TELLS} sends {note(3)}; the network loses {note(1)}",
        f"hear() receives {note(3)}",
        f"hear() receives {note(2)}",
    ]


def test_the_diagram_follows_each_message(trace):
    flights = [(each.sent, each.ended, each.fate, each.is_late) for each in follow(trace)[0]]
    assert sorted(flights) == [(1, 3, "replaced", False), (2, 5, "received", True), (3, 4, "received", False)]


def test_equal_messages_have_an_arrow_each():
    @action
    def repeat(state):
        state.net.note.send(sender="A", receiver="B", number=1)

    found = walk(counting(Net.per_pair(2), [repeat, hear]), "repeat()", "repeat()", OLDEST, OLDEST)
    assert [(each.sent, each.ended) for each in follow(found)[0]] == [(1, 3), (2, 4)]


def test_stored_states_list_a_pair_in_order(trace):
    stored = to_json(trace.protocol, trace.states[3])
    assert [each["number"] for each in stored["net"]["note"]] == [2, 3]
    assert [each["number"]["#bigint"] for each in json.loads(itf(trace, "", ""))["states"][3]["net"]["note"]] == [
        "2",
        "3",
    ]
    with pytest.raises(ValueError, match=r"net\.note"):
        from_json(trace.protocol, stored | {"net": {"note": stored["net"]["note"] * 2}})
