"""A loop over any number of replicas means what it means in CPython, or has no symbolic form."""

import random

import pytest
from plain_programs import compare, program

from tidegauge.model.language.symbolic import bound
from tidegauge.model.plain import Bool, Dict, Map, Option, Range, Record, Scalarset, Set


def cluster(size):
    replica = Scalarset("Replica", size if isinstance(size, int) else bound("replicas", 1))
    offset = Range(0, size - 1)
    broker = Record(
        end=offset, up=Bool(), isr=Set(replica), positions=Map(replica, Option(offset)), acks=Dict(replica, offset)
    )
    return {
        "out": Range(-500, 500),
        "flag": Bool(),
        "leader": replica,
        "other": replica,
        "elected": Option(replica),
        "ends": Map(replica, offset),
        "replicas": Map(replica, broker),
    }


def has_form(turn, folder, before="pass", states=40):
    """Also asserts that both stagings agree with CPython."""
    names = "own, other = s.replicas[s.leader], s.replicas[s.other]"
    body = "\n    ".join((f"{names}\n{before}\nfor each, broker in s.replicas.items():", *turn.splitlines()))
    return compare(program(body), folder, states, cluster)


INDEPENDENT = {
    "reads-another-field": "if each not in own.isr: own.positions[each] = None",
    "reads-its-entry": "if own.positions[each] is None: own.positions[each] = own.end",
    "reads-its-member": "if each in own.isr and not broker.up: own.isr.discard(each)",
    "deletes-its-key": "if each in own.acks and each not in own.isr: del own.acks[each]",
    "pops-its-key": "if each not in own.isr: own.acks.pop(each, None)",
    "looks-for-a-key-that-may-be-none": "if s.elected in own.acks: own.isr.add(each)",
    "compares-keys": "if broker.acks.keys() >= other.acks.keys() - {each}: own.isr.add(each)",
    "reads-every-broker": "own.positions[each] = broker.end",
    "two-fields": "if own.positions[each] is None: own.isr.discard(each)\nown.positions[each] = None",
    "two-keys-that-may-be-equal": "if broker.up: s.ends[s.leader] = 1\ns.ends[s.other] = 0",
    "a-key-that-may-be-none": "if s.elected is not None and broker.up: s.replicas[s.elected].isr.add(each)",
    "nested": "for peer in s.replicas:\n    if peer not in broker.isr: broker.positions[peer] = None",
}


@pytest.mark.parametrize("name", INDEPENDENT)
def test_independent_turns_have_a_form(name, tmp_path):
    assert has_form(INDEPENDENT[name], tmp_path)


def test_a_guard_tells_two_brokers_apart(tmp_path):
    assert has_form("own.positions[each] = other.positions[s.leader]", tmp_path, "require(s.leader != s.other)")


DEPENDENT = {
    "toggles": "own.up = not own.up",
    "reads-another-entry": "own.positions[each] = 0 if own.positions[s.other] is None else None",
    "assigns-another-entry": "if own.positions[each] is None: s.flag = True\nown.positions[s.other] = None",
    "assigns-another-entry-last": (
        "if own.positions[each] is None: s.flag = True\nown.positions[each] = 0\nown.positions[s.other] = None"
    ),
    "assigns-another-entry-first": (
        "if own.positions[each] is None: s.flag = True\nown.positions[s.other] = None\nown.positions[each] = 0"
    ),
    "adds-another-member": "if each in own.isr: s.flag = True\nown.isr.add(s.other)",
    "adds-another-member-first": "if each in own.isr: s.flag = True\nown.isr.add(s.other)\nown.isr.add(each)",
    "may-add-another-member": "if each in own.isr: s.flag = True\nif broker.up: own.isr.add(s.other)",
    "clears": "if each in own.isr: s.flag = True\nown.isr.clear()",
    "looks-for-another-key": "if s.other in own.acks: own.acks.pop(each, None)",
    "counts": "if len(own.isr) > 1: own.isr.discard(each)",
    "each-may-be-the-leader": "if broker.up: s.flag = True\nown.up = True",
    "the-leader-is-one-of-each": "broker.up = not own.up",
    "an-entry-of-each": "own.positions[each] = 0 if broker.positions[s.other] is None else None",
    "two-names-for-one-broker": "if other.up: own.isr.add(each)\nown.up = True",
    "a-guard": "require(not broker.up)\nown.up = True",
    "an-assertion": "assert not broker.up\nown.up = True",
    "the-key-changes": "s.replicas[s.leader].isr.add(each)\ns.leader = each",
}


@pytest.mark.parametrize("name", DEPENDENT)
def test_dependent_turns_have_none(name, tmp_path):
    assert not has_form(DEPENDENT[name], tmp_path)


def test_an_assignment_that_the_first_turn_skips_is_not_lost(tmp_path):
    assert not has_form("if s.flag: s.out = 1\ns.flag = True", tmp_path, before="s.flag = False")


def random_turn(rng):
    def broker():
        return rng.choice(("own", "own", "other", "broker", "s.replicas[s.leader]"))

    def key():
        return rng.choice(("each", "each", "each", "s.other"))

    def condition():
        entry = f"{broker()}.positions[{key()}] is None"
        return rng.choice((entry, f"{broker()}.up", f"{key()} in {broker()}.isr", "s.flag"))

    def effect():
        entry = f"{broker()}.positions[{key()}] = {rng.choice(('None', f'{broker()}.end'))}"
        member = f"{broker()}.isr.{rng.choice(('add', 'discard'))}({key()})"
        others = f"{broker()}.up = {condition()}", "s.flag = True", "s.leader = s.other", f"require({condition()})"
        return rng.choice((entry, entry, member, member, *others))

    return "\n".join(rng.choice((f"if {condition()}: ", "")) + effect() for _ in range(rng.randint(1, 3)))


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(40), range(40, 2_000)], ids=str)
def test_random_loops_mean_what_python_means(seeds, tmp_path):
    found = []
    for rng in map(random.Random, seeds):
        before = rng.choice(("pass", "s.flag = False", "require(s.leader != s.other)", "own.isr.clear()"))
        found.append(has_form(random_turn(rng), tmp_path, before, states=20))
    assert 0.3 < sum(found) / len(found) < 0.9
