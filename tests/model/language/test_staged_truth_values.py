"""What Python may test or compare while a function is staged, and what the errors advise."""

import pickle
import runpy

import pytest

from tidegauge.model import language
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import (
    Map,
    Messages,
    Option,
    Range,
    Record,
    Sequence,
    Set,
    action,
    protocol,
    require,
    successors,
)

Digit = Range(0, 2)
VARIABLES = {
    "n": Digit,
    "net": Messages(ack=Record(n=Digit)),
    "set": Set(Digit),
    "queue": Sequence(Digit, 1),
    "map": Map(Digit, Digit),
}


def numbers_after(function):
    staged = protocol("p", variables=VARIABLES, actions=[action(function)])
    return [after[0] for _, after in successors(staged, staged.initial[0])]


@pytest.mark.parametrize(
    "method", [lambda s: s.net.ack.count, lambda s: s.set.any, lambda s: s.queue.pop, lambda s: s.map.values]
)
@pytest.mark.parametrize("use", [lambda m: m == 2, lambda m: m != 0, lambda m: m in (1, 2), lambda m: m > 1])
def test_a_method_that_is_not_called_is_refused_with_the_line(method, use):
    def act(state):
        require(use(method(state)))

    with pytest.raises(ModelError, match="without being called") as error:
        numbers_after(act)
    assert error.value.where.line == use.__code__.co_firstlineno


def action_of(line, folder):
    text = f"from tidegauge.model.language import *\ndef act(state):\n    has = state.set.has\n    {line}\n"
    if folder is None:
        exec(text, names := {})
        return names["act"]
    (folder / "act.py").write_text(text)
    return runpy.run_path(folder / "act.py")["act"]


@pytest.mark.parametrize("has_source", [True, False])
@pytest.mark.parametrize(
    "line",
    [
        *("if quiet: state.n = 1", "require(not enabled)"),
        *("if has or False: state.n = 1", "require(has and True)"),
        "state.n = 1 if quiet or has else 0",
        "act.has = state.set.has; state.n = int(callable(act.has)) if act.has else 0",
        "from tidegauge.model import language; count(True); state.n = language.count(True) if language.count else 0",
        "act.f = int; state.n = act.f(not quiet) if act.f else 0",
        *("act.has = has; require(state.set.has != None)", "act.q = state.queue; require(act.q.pop != None)"),
        *("if state.queue.pop: state.queue.pop()", "act.has = has; state.n = 1 if act.has else 0"),
        *("if declares: state.n = 1", "require(state.queue.pop != None)"),
        *("if None == first: state.n = 1", "require(any(filter(None, [quiet])))"),
        *("if list(filter(None, [1])) and has: state.n = 1", "[1 for _ in filter(None, [1]) if quiet]"),
        *("require(*filter(None, [not has]))", "require(*[each for each in (has and True,) if each])"),
        *("if [each for each in (quiet,) if each]: state.n = 1", "state.n = len([*filter(None, [has])])"),
        "for each in filter(None, [1 if state.set.any else None]): state.n = each",
        *("require(state.net.ack.count == state.set.any)", "require(state.map.keys != state.map.values)"),
        *("require(bool(has))", "idle = quiet; require(not idle)", "if len([]) == 0 and count: state.n = 1"),
    ],
)
def test_a_function_that_is_tested_is_ambiguous_with_the_line(line, has_source, tmp_path):
    staged = protocol("p", variables=VARIABLES, actions=[action(action_of(line, tmp_path if has_source else None))])
    assert {(each.place.line, each.is_ambiguity) for each in staged._cautions} == {(4, True)}


@pytest.mark.parametrize("test", ["count == 2", "maximum != state.n", "empty_set != state.set", "has == none"])
def test_a_function_that_is_compared_with_a_value_is_refused(test, tmp_path):
    with pytest.raises(ModelError) as error:
        numbers_after(action_of(f"require({test})", tmp_path))
    assert error.value.where.line == 4


@pytest.mark.parametrize(
    ("line", "has_source"),
    [
        *(("state.n = count(~(state.set.has or bool)(1))", each) for each in (True, False)),
        ("total = None or count or sum; state.n = total(True)", True),
        ("members = state.set; state.n = {members.add: 1}.get(members.add, 2)", True),
        ("state.n = int(maximum in ('max', maximum))", True),
        ("if {'add': state.set.add}.get('add'): state.n = 1", True),
        ("if has: state.n = count(~has(1))", True),
        *(
            (line, each)
            for each in (True, False)
            for line in (
                "state.n = count(next(filter(None, [any_of, None]))(True))",
                "for rule in filter(None, [None, state.set.has]): state.n = count(~rule(1))",
                "act.has = state.set.has; state.n = int(act.has != None and not None == [act][0].has)",
                "given = None; state.n = int(given != any_of and given not in (count, has) and has != None)",
            )
        ),
        ("state.n = count(rule(True) for rule in filter(None, [1 and any_of, 0 and count]))", True),
        ("act.has = state.set.has\n    if act.has: state.n = count(~act.has(1))", True),
        ("rules = [state.set.has]; state.n = count(~rules[0](1)) if rules[0] else 0", True),
        ("act.count = count\n    if not act.count: return\n    state.n = act.count(True)", True),
        ("act.count = count; state.n = int(act.count != None)", True),
        ("rules = [each for each in (any_of, None) if each]; state.n = len(rules)", True),
        ("state.n = int(has == has and count in (all_of, count) and has != None)", True),
        ("given = any_of; state.n = count((given if given else all_of)(True))", True),
        ("given = any_of; state.n = count((all_of if given == 'all' else given)(True))", True),
        ("rules = {'total': count}\n    if rules['total']: state.n = rules['total'](True)", True),
    ],
)
def test_a_function_may_be_tested_in_order_to_use_it(line, has_source, tmp_path):
    assert numbers_after(action_of(line, tmp_path if has_source else None)) == [1]


def test_a_function_can_be_pickled():
    assert pickle.loads(pickle.dumps(language.count)) is language.count


def test_a_method_can_be_passed_on():
    def act(state):
        state.set.add(1)
        state.n = state.set.including(2).filter(state.set.has).size

    assert numbers_after(act) == [1]


def test_an_integer_parameter_is_true_unless_it_is_zero():
    def act(state, index: Digit):
        state.n = index - 1 if index else 2

    assert numbers_after(act) == [2, 0, 1]


def test_an_optional_parameter_has_no_truth():
    def act(state, index: Option(Digit)):
        state.n = 1 if index else 0

    with pytest.raises(ModelError):
        numbers_after(act)


@pytest.mark.parametrize(
    "slip",
    [
        "if state.n > 0: state.n = 0",
        "return state.n > 0",
        "state.n > 0",
        "state.n = 2 // state.n",
        "state.n = choose(1, 2)",
        "state.n = state.n - 1",
        "state.replicas[state.quorum.leader].high_watermark = 0",
    ],
)
def test_no_error_in_a_handler_advises_a_guard(slip, tmp_path):
    file = tmp_path / "design.py"
    file.write_text(
        "from tidegauge.model.language import Range\n"
        f"def handle(state, leader, record, offset):\n    {slip}\n"
        "def install(model):\n    model.variables(n=Range(0, 2))\n    model.on('produce', handle)\n"
    )

    def first_steps():
        staged = kafka(NAMED_VARIANTS["kraft/kip-966"], Bounds(2, 1, 1, 2, 1, 1, 1), mechanisms=[file])
        return list(successors(staged, staged.initial[0]))

    with pytest.raises((ModelError, ModelFault)) as error:
        first_steps()
    assert error.value.where.file == str(file)
    assert error.value.instead
    assert "require" not in error.value.instead
