"""The prover for all sizes on a tiny protocol. Each fault begins beyond the small bounds, so only z3 can notice it."""

import pytest

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.proof import Induction
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.symmetry import Symmetry
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.all_sizes.trees import Key
from tidegauge.checker.core.prove.induction import IN_DOMAINS
from tidegauge.model.errors import ModelError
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
    first,
    implies,
    invariant,
    maximum,
    minimum,
    none,
    protocol,
    require,
    where,
)
from tidegauge.model.language.symbolic import Form, bound

Node = Scalarset("Node", 3)


def parts(size, fault):
    """Nodes mark slots in order, and log them."""
    slot = Range(0, size - 1)
    node = Record(log=Sequence(slot, size), marks=Map(slot, Bool()), seen=Set(slot), top=Option(slot))
    variables = {"nodes": Map(Node, node), "last": Sequence(Node, size), "tops": Set(slot)}

    def late(name, value):
        return (value >= 20) & (fault == name)

    def start(state):
        for each in state.nodes:
            state.nodes[each].top = where(late("start", size + state.nodes[each].log.length), 0, none)

    @action
    def mark(state, node: Node, at: slot):
        own = state.nodes[node]
        require(at == first(((~own.marks[each], each) for each in own.marks), otherwise=none))
        require(implies(at > 0, own.log.has(at - 1)))
        own.marks[at + where(late("key", at), size, 0)] = True
        own.log.append(where(late("value", at), 0, at))
        state.last.truncate(at)
        state.last.append(where(late("nobody", at), none, node))
        state.tops = state.tops.including(where(at > 0, own.top, 0))  # none only in unreachable states
        own.seen = own.seen.including(where(late("stray", at), -1, at))
        is_odd = late("one-node", at) & (node == "C") if fault == "one-node" else late("maximum", at)
        own.top = where(is_odd, 0, maximum(where(own.marks[each], each, -1) for each in own.marks))
        own.log.truncate(where(late("truncate", at), -1, own.log.length))

    @action
    def clear(state, node: Node):
        own = state.nodes[node]
        own.marks = own.marks.mapped(lambda each, old: old & late("mapped", each))
        own.top = minimum(own.top, -1) if fault != "type" or isinstance(size, int) else own.top
        own.log.clear()

    @invariant
    def is_ordered(state):
        return all_of(
            all_of(
                own.top + 1 == own.log.length,
                own.marks[at] == own.log.has(at),
                implies(own.log.has(at), own.log[at] == at),
            )
            for own in state.nodes.values()
            for at in own.marks
        )

    return variables, start, [mark, clear], [is_ordered]


def attempt(fault):
    variables, start, actions, invariants = parts(3, fault)
    ordinary = protocol("marks", variables=variables, initial=start, actions=actions, invariants=invariants)
    form = Form(*parts(bound("size", 1), fault), {}, {})
    finite = EncodingPair(System(form), ordinary, {"size": 3})
    finite.require_same_steps()
    claim = form.predicate(form.functions[0])
    return Induction(finite, SolverContext(), [claim], symmetry=True)


def test_it_is_proved_with_one_step_of_each_action():
    induction = attempt("")
    assert len(induction.steps) == 2
    assert not list(induction.failures(SILENT))


FAILURES = {
    "start": ("IsOrdered", "start()"),
    "value": ("IsOrdered", "mark(node=A, at=any)"),
    "maximum": ("IsOrdered", "mark(node=A, at=any)"),
    "one-node": ("IsOrdered", "mark(node=C, at=any)"),
    "mapped": ("IsOrdered", "clear(node=A)"),
    "key": (IN_DOMAINS, "mark(node=A, at=any)"),
    "stray": (IN_DOMAINS, "mark(node=A, at=any)"),
    "nobody": (IN_DOMAINS, "mark(node=A, at=any)"),
    "truncate": (IN_DOMAINS, "mark(node=A, at=any)"),
}


@pytest.mark.parametrize("fault", FAILURES)
def test_a_fault_from_twenty_on_is_not_proved(fault):
    failure = next(attempt(fault).failures(SILENT))
    assert (failure.name, failure.step) == FAILURES[fault]


def test_the_audit_finds_code_that_differs_between_the_stagings():
    with pytest.raises(ModelError, match="clear"):
        attempt("type")


def test_a_maximum_is_symmetric_but_not_one_with_a_minimum_inside():
    a, b, c = (f.node(f.CELL, "int", (), f.Cell((Key("Node", code),))) for code in range(3))

    def larger(x, y):
        return f.if_else(f.less(x, y), y, x)

    def smaller(x, y):
        return f.if_else(f.less(y, x), y, x)

    def swaps(number):
        return len(Symmetry([Node], [f.less(number, f.ONE)])._swaps)

    assert swaps(larger(larger(a, b), c)) == swaps(smaller(a, smaller(b, c))) == 3
    assert swaps(larger(smaller(a, b), c)) == 1
    assert swaps(f.if_else(f.less(a, b), b, c)) == 0
