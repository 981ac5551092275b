"""The symbolic form means what ordinary staging does, and code that could tell the two apart is refused."""

import itertools
import random
import warnings
from contextlib import nullcontext

import pytest

from tests.support.symbolic_values import Meaning
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.language import (
    Bool,
    Map,
    Option,
    Range,
    Record,
    Scalarset,
    Sequence,
    Set,
    action,
    all_of,
    any_of,
    copy_of,
    count,
    evaluate,
    first,
    full_set,
    invariant,
    maximum,
    none,
    protocol,
    record,
    require,
    successors,
    where,
)
from tidegauge.model.language.symbolic import Form, Op, Refused, bound, walk

Node = Scalarset("Node", 2)


def walk_together(form, ordinary, bounds, steps):
    """A seeded walk, on which both stagings have the same successors and the same values of invariants."""
    whole, actions, rng = Record(**form.variables), form.actions(), random.Random(1)
    known = {each.name: each.expr for each in ordinary.invariants if not each.name.startswith("Quiet")}
    predicates = [form.predicate(each) for each in form.functions if each.name in known]
    starts = list(Meaning(bounds).successors(form.initial()))
    assert {Meaning(bounds).cells(whole, each) for each in starts} == set(ordinary.initial)
    state = starts[0]
    for _ in range(steps):
        meaning = Meaning(bounds, state)
        cells = meaning.cells(whole, state)
        assert all(meaning(each.term) == evaluate(known[each.name], cells) for each in predicates)
        ours = [(each.name, after) for each in actions for after in meaning.successors(each)]
        theirs = sorted((step.action, after) for step, after in successors(ordinary, cells))
        assert sorted((name, meaning.cells(whole, after)) for name, after in ours) == theirs
        state = rng.choice([after for _, after in ours if after != state] or starts)


@pytest.mark.slow("kraft/kip-966", "lifecycle/retention", "losses/late-offset")
@pytest.mark.parametrize("name", ["kraft/kip-966", "published/kip-320", "lifecycle/retention", "losses/late-offset"])
def test_a_spec_has_the_same_steps_in_both_stagings(name):
    spec = load_spec(name)
    walk_together(symbolic_form(spec)[0], spec.protocol(), spec.all_bounds(), steps=15)


def test_actions_run_once_and_name_no_replica():
    form, _ = symbolic_form(load_spec("kraft/kip-966"))
    for each in (form.initial(), *form.actions()):
        (case,) = each.cases
        terms = walk([*case.guard, *case.updates.values()])
        assert all(term.value < 0 for term in terms if term.op is Op.CONSTANT and term.domain.sort == "Replica")


def variables(size):
    slot = Range(0, size - 1)
    node = Record(queue=Sequence(slot, size), seen=Set(slot), best=Option(slot))
    return {"nodes": Map(Node, node), "marks": Map(slot, Bool())}, {"Slot": slot}


@action
def send(state, node: Node, slot: "Slot"):  # noqa: F821  # a domain given by name
    require(~state.nodes[node].queue.is_full, count(state.marks[each] for each in state.marks) <= slot)
    state.nodes[node].queue.append(slot)


@action
def receive(state, node: Node, other: Node):
    own, earlier = state.nodes[node], state.nodes[other].seen
    require(~own.queue.is_empty)
    slot = own.queue.pop(0)
    own.seen = own.seen.including(slot).filter(lambda each: each >= slot)
    own.best = first(((earlier.has(each), each) for each in state.marks), otherwise=none)
    if node != other:
        state.marks = state.marks.mapped(lambda each, old: where(each == slot, ~old, old))


@invariant
def is_quiet(state):
    return all_of(
        maximum(0, (where(state.marks[at], at, 0) for at in state.marks)) > own.best for own in state.nodes.values()
    )


def test_queues_sets_and_replaced_references_mean_the_same():
    declared, domains = variables(bound("size", 1))
    form = Form(declared, None, [send, receive], [is_quiet], domains, {})
    declared, domains = variables(3)
    ordinary = protocol("p", variables=declared, actions=[send, receive], invariants=[is_quiet], domains=domains)
    walk_together(form, ordinary, {"size": 3}, steps=150)
    assert [len(each.cases) for each in form.actions()] == [1, 4]


def test_an_assignment_inside_a_quantifier_is_refused():
    @action
    def flip(state):
        def flipped(_key, old):
            state.marks[0] = ~state.marks[0]
            return old

        state.marks.mapped(flipped)

    with pytest.raises(Refused):
        Form(variables(bound("size", 1))[0], None, [flip], [], {}, {}).actions()


def caught(marks):
    try:
        return len(list(marks)) > 20
    except Exception:  # noqa: BLE001  # as careless code might
        return False


def counted(marks):
    for number, _ in zip(itertools.count(), marks):
        yield number > 20


def carried(marks):
    turns = 0
    return any_of((turns := turns + 1) > 20 for _ in marks)


def carried_inside(marks):
    turns = 0
    return any_of(any_of((turns := turns + 1) > 40 for _ in "ab") for _ in marks)


def numbered_by_hand(marks):
    position = itertools.count()
    return any_of(next(position) >= 20 for _ in marks)


def remembering():
    seen = []

    def is_late(*given):
        seen.append(given)
        return len(seen) > 20

    return is_late


def remembered(marks):
    is_late = remembering()
    return any_of(is_late(each) for each in marks)


def counted_by_a_class(marks):
    class Numbering:
        last = 0

        def take(self):
            Numbering.last += 1
            return Numbering.last

    numbering = Numbering()
    return any_of(numbering.take() > 20 for _ in marks)


@pytest.mark.parametrize(
    "condition",
    [
        lambda marks: len(list(marks)) > 20,
        lambda marks: len([each for each in marks]) > 20,  # noqa: C416  # the construct under test
        lambda marks: sum(1 for _ in marks) > 20,
        lambda marks: any_of(marks[each] for number, each in enumerate(marks) if number >= 20),
        lambda marks: any_of(marks[each] for each in marks if each >= 20),
        lambda marks: any_of(itertools.islice((marks[each] for each in marks), 20, None)),
        lambda marks: any_of(marks.values()[-20] for _ in marks),
        lambda marks: any_of({20: True}.get(each, False) for each in marks),
        lambda marks: any_of(each.domain.high >= 20 for each in marks),
        lambda marks: any_of(counted(marks)),
        lambda marks: any_of(len([1 for _ in marks]) > 20 for _ in Node),  # one frame from Python 3.12 on
        lambda marks: any_of(len({at: 1 for _ in marks for at in "a"}) > 20 for _ in marks),
        lambda marks: any_of(f"{each}" == "20" for each in marks),
        lambda marks: all_of(require(False) for _ in marks.values()[2:]),
        lambda marks: marks.mapped(remembering()) == marks,
        caught,
        carried,
        carried_inside,
        counted_by_a_class,
        numbered_by_hand,
        remembered,
    ],
)
def test_code_that_counts_the_turns_of_a_loop_is_refused(condition):
    form = Form(variables(bound("size", 1))[0], None, [], [], {}, {})
    with pytest.raises(Refused) as refused:
        form.predicate(invariant(lambda state: condition(state.marks)))
    assert refused.value.where.file == __file__
    assert refused.value.instead


@pytest.mark.parametrize("has_source", [True, False])
@pytest.mark.parametrize(
    ("clauses", "is_refused"),
    [
        ("for at in marks", False),
        ("for _ in marks for at, _ in marks.items()", False),
        ("for _ in marks for at in (lambda m: m)(marks)", False),
        ("for _ in marks for _, at in enumerate(marks)", True),
        ("for _ in marks for at in [*marks]", True),
        ("for at in [each for each in marks]", True),
        ("for at in marks if (last := 1)", True),
    ],
)
def test_only_a_clause_of_the_generator_itself_is_quantified(clauses, is_refused, has_source, tmp_path):
    file, names = tmp_path / "design.py", {"any_of": any_of}
    text = f"def marked(state):\n    marks = state.marks\n    return any_of(marks[at] {clauses})\n"
    if has_source:
        file.write_text(text)
    exec(compile(text, file, "exec"), names)
    form = Form(variables(bound("size", 1))[0], None, [], [], {}, {})
    with pytest.raises(Refused) if is_refused else nullcontext():
        assert form.predicate(invariant(names["marked"]))


def test_a_counter_in_a_loop_over_replicas_has_its_values():
    def second(state):
        position = itertools.count()
        return any_of(state.up[each] & (next(position) == 1) for each in Node)

    term = Form({"up": Map(Node, Bool())}, None, [], [], {}, {}).predicate(invariant(second)).term
    assert (term.op, term.args[1].value) == (Op.ENTRY, 1)


def computing(condition, size):
    """The variables and actions of a protocol that moves through some states, and stores the condition."""
    slot = Range(0, size - 1)

    @action
    def move(state, at: slot, flag: Bool()):
        state.at, state.flag, state.marks[at], state.nodes["A"].up = at, flag, flag, False
        state.seen.add(at)

    @action
    def compute(state):
        state.result = condition(state)

    declared = {"at": slot, "best": Option(slot), "flag": Bool(), "result": Bool(), "seen": Set(slot)}
    declared |= {"marks": Map(slot, Bool()), "nodes": Map(Node, Record(up=Bool())), "three": Map(Range(0, 2), Bool())}
    declared |= {"mark": Range(-1, size)}
    return declared | {"log": Sequence(Range(0, 2), size), "ones": Sequence(Range(1, 2), size)}, [move, compute]


def members_twice(state):
    members = state.seen.members()
    return any_of(state.seen.has(one) & (other > 20) for one in members for other in members)


def members_in_each_turn(state):
    members = state.seen.members()
    return any_of(any_of(state.seen.has(each) & (at > 20) for each in members) for at in state.marks)


def sliced_before_a_change(state, of=lambda table: table):
    later = of(state.marks).values()[2:]
    state.marks[state.at] = ~state.marks[state.at]
    return any_of(later)


def got_before_a_change(state, of=lambda table: table):
    own = of(state.nodes).get("A", record(up=False))
    state.nodes["A"].up = True
    return own.up


def copied_before_a_change(state, of, part=lambda each: each):
    copies = of(state)
    state.marks[state.at], state.nodes["A"].up = ~state.marks[state.at], True
    return any_of(part(each) for each in copies)


def read_after_an_assignment(state):
    state.mark = state.at
    return where(state.flag, state.mark, none) == -1


def assigned_choice(state):
    state.best = where(state.flag, none, where(state.at > 0, maximum(state.at, 1), none))
    return state.best.is_some


@pytest.mark.parametrize(
    "condition",
    [
        members_twice,
        members_in_each_turn,
        sliced_before_a_change,
        got_before_a_change,
        lambda state: copied_before_a_change(state, lambda s: copy_of(s.marks.values()[1:])),
        lambda state: where(state.flag, 20 - state.at, none).is_none,
        lambda state: where(state.flag, state.ones.last, none) >= 0,
        read_after_an_assignment,
        lambda state: where(state.flag, state.best + 0, none).is_none,
        lambda state: where(state.flag, maximum(state.best), none).is_none,
        lambda state: any_of(~(at > 1) == (at > 20) for at in state.log.offsets[1:]),
        lambda state: ~(state.log.capacity - 1 != 20) == (state.log.capacity > 20),
        lambda state: first(((state.marks[each], each + 1) for each in state.marks), otherwise=none) < 0,
        lambda _: any_of(each.is_none for each in Option(Range(1, 2))),
        lambda _: full_set(Option(Range(1, 2))).has(none),
        lambda state: state.three == state.marks,
        lambda state: state.seen == full_set(Range(0, 2)),
        lambda state: where(False, state.log, state.ones).last == 1,
        lambda state: state.log.offsets == state.ones.offsets,
    ],
)
def test_code_that_would_mean_something_else_is_refused(condition):
    """The audit cannot see a difference behind a condition such as `at > 20`, so there must be none."""
    declared, actions = computing(condition, 3)
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):  # of ~ on a bool
        protocol("p", variables=declared, actions=actions)
    declared, actions = computing(condition, bound("size", 1))
    with pytest.raises(Refused) as refused:
        Form(declared, None, actions, [], {}, {}).actions()
    assert refused.value.where.file == __file__


@pytest.mark.parametrize(
    "condition",
    [
        assigned_choice,
        lambda state: copied_before_a_change(state, lambda s: copy_of(s.marks.values())),
        lambda state: copied_before_a_change(state, lambda s: copy_of(s.marks.items()), lambda pair: pair[1]),
        lambda state: copied_before_a_change(state, lambda s: copy_of(s.nodes.values()), lambda own: own.up),
        lambda state: copied_before_a_change(state, lambda s: copy_of([s.nodes.values()])[0][:1], lambda own: own.up),
        lambda state: copied_before_a_change(
            state, lambda s: [first([], otherwise=record(own=s.nodes["A"]))], lambda each: each["own"].up
        ),
        lambda state: any_of(state.seen.has(a) & (b > a) for a in state.seen.members() for b in state.seen.members()),
        lambda state: sliced_before_a_change(state, of=copy_of),
        lambda state: got_before_a_change(state, of=copy_of),
        lambda state: where(state.flag, 2 - state.at, -1) == -1,
        lambda state: where(state.flag, where(state.at > 0, state.at, state.best), -1) == -1,
        lambda state: where(state.flag, state.at, none) < 0,
        lambda state: all_of(at - 1 != none for at in state.log.offsets),
        lambda state: any_of(~(at > 1) & state.marks[at] for at in state.marks),
        lambda state: first(((state.marks[each], each) for each in state.marks), otherwise=none) < 1,
    ],
)
def test_what_is_written_instead_means_the_same(condition):
    declared, actions = computing(condition, 5)
    ordinary = protocol("p", variables=declared, actions=actions)
    declared, actions = computing(condition, bound("size", 1))
    walk_together(Form(declared, None, actions, [], {}, {}), ordinary, {"size": 5}, steps=40)
