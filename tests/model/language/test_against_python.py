"""Every operation on composite values, nested and with mixed ranges, against Python's lists, sets and dicts.

The back ends share the staged expressions, so comparing them with each other cannot find a fault of staging.
"""

import random
import re
from contextlib import suppress
from copy import deepcopy
from types import SimpleNamespace

import pytest

from tidegauge.model import language as tg
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import Bool, Enum, Map, Option, Range, Record, Scalarset, Sequence, Set

NODE, PHASE = Scalarset("Node", 2), Enum("Phase", ("idle", "busy"))
NUMBERS = [Range(0, 2), Range(1, 2), Range(1, 3), Range(0, 1)]
# The domains of a family can be compared and assigned.
FAMILIES = [
    [*NUMBERS, Range(-1, 1)],
    [*NUMBERS, Option(Range(0, 2))],
    [Range(0, 2), Range(1, 2), Option(Range(1, 2)), Option(Range(1, 3))],
    [Range(0, 2), Option(Range(1, 2))],
    [NODE, Option(NODE)],
    [PHASE, Option(PHASE)],
    [Bool()],
]


def members(scalar):
    return [scalar.to_json(code) for code in scalar.codes()]


def related(rng, depth, kind=None):
    """Two domains of the same shape."""
    kind = kind or (rng.choice([Sequence, Sequence, Map, Record, Set, None]) if depth else None)
    if kind is None:
        return rng.choices(rng.choice(FAMILIES), k=2)
    key, inner, capacity = related(rng, 0)[0], related(rng, depth - 1), rng.randint(1, 3)
    if kind is Record:
        return [Record(p=p, q=q) for p, q in zip(inner, related(rng, 0), strict=True)]
    return [Set(key) if kind is Set else Map(key, each) if kind is Map else Sequence(each, capacity) for each in inner]


def drawn(rng, domain):
    match domain:
        case Sequence(element, capacity):
            return [drawn(rng, element) for _ in range(rng.randint(0, capacity))]
        case Set(element):
            return {each for each in members(element) if rng.random() < 0.5}
        case Map(key, value):
            return {each: drawn(rng, value) for each in members(key)}
        case Record(fields=fields):
            return {name: drawn(rng, part) for name, part in fields.items()}
    return rng.choice(members(domain))


def cells(domain, value):
    """The one encoding of a value. Raises ValueError if it is outside the domain."""
    match domain:
        case Sequence(element, capacity):
            used = [Range(0, capacity).code_of(len(value)), *(code for each in value for code in cells(element, each))]
            return used + [leaf.domain.low for leaf in tg.shapes.leaves_of(domain)[len(used) :]]
        case Set(element):
            codes = {element.code_of(each) for each in value}
            return [int(code in codes) for code in element.codes()]
        case Map(key, entry):
            return [code for each in members(key) for code in cells(entry, value[each])]
        case Record(fields=fields):
            return [code for name, part in fields.items() for code in cells(part, value[name])]
    return [domain.code_of(value)]


# A statement of the language and, after "#", the Python that means the same, where that differs. `s.a` and `s.b` have
# related domains, `s.x` and `s.y` are like their elements, and `s.k` is like a key.
COMMON = """
s.f = s.a == s.b
s.f = s.a != s.b
s.a = s.b
s.a = where(s.f, s.a, s.b)
s.b = where(s.f, s.a, s.b)
s.f = where(s.f, s.a, s.b) == s.b
s.f = s.a == where(s.f, s.a, s.b)
s.f = where(s.f, s.a, s.b) == where(s.n > 1, s.b, s.a)
s.a, s.b = copy_of(s.b), copy_of(s.a)
"""
OPERATIONS = {
    None: "",
    Record: """
s.a.p = s.b.p  # s.a["p"] = s.b["p"]
s.a = record(p=s.b.p, q=s.b.q)  # s.a = s.b
s.f = s.a == record(p=s.b.p, q=s.b.q)  # s.f = s.a == s.b
""",
    Sequence: """
s.a.append(s.y)
s.a.truncate(s.n)  # del s.a[s.n:]
s.y = s.a.pop(s.n)
s.x = s.a.pop()
del s.a[0]
s.a.append(s.x); s.a.pop(0)  # s.a.append(s.x); cells(A, s.a); s.a.pop(0)
s.a.clear(); s.a.append(s.x)
s.a = [s.y]
s.f = s.a == [s.y]
s.a = s.b.take(s.n)  # s.a = s.b[:s.n]
s.a = s.b.drop(s.n)  # s.a = s.b[s.n:]
s.f = s.a.contains(s.y)  # s.f = s.y in s.a
s.f = s.a.all(lambda e: e != s.y)  # s.f = s.y not in s.a
s.f = s.a.has(s.n) & (s.a[s.n] == s.y)  # s.f = s.a[s.n:][:1] == [s.y]
s.f = ~s.a.is_empty & (s.a.last == s.y)  # s.f = s.a[-1:] == [s.y]
s.n, s.f = s.a.length, s.a.is_full  # s.n, s.f = len(s.a), len(s.a) == A.capacity
""",
    Map: """
s.a[s.k] = s.y  # s.a[s.k]; s.a[s.k] = s.y
s.y = s.a[s.k]
s.y = s.a.get(s.k, s.y)
s.f = s.a.get(s.k, s.y) == s.x
s.a = s.a.mapped(lambda k, v: s.b[k])  # s.a = s.b
s.f = any_of(v == s.y for v in s.a.values())
s.f = any_of((k == s.k) & (v == s.y) for k, v in s.a.items())
""",
    Set: """
s.a.add(s.k)
s.a.remove(s.k)  # s.a.discard(s.k)
s.a.clear()
s.a = s.b.including(s.k)  # s.a = s.b | {s.k}
s.a |= s.b
s.a &= s.b
s.a -= s.b
s.f = s.a <= s.b
s.f = s.a < s.b
s.f = s.a >= s.b
s.f = s.a > s.b
s.f = s.a.has(s.k)  # s.f = s.k in s.a
s.f = s.a.is_just(s.k)  # s.f = s.a == {s.k}
s.f = s.a.any(lambda e: e == s.k)  # s.f = s.k in s.a
s.f = s.a.all(s.b.has)  # s.f = s.a <= s.b
s.a = s.a.filter(lambda e: e != s.k)  # s.a -= {s.k}
s.n, s.f = s.a.size, s.a.is_empty  # s.n, s.f = len(s.a), not s.a
s.n = count(q <= s.a for q in subsets(A.element))  # s.n = 2 ** len(s.a)
""",
}
CASES = [(kind, line) for kind, lines in OPERATIONS.items() for line in (COMMON + lines).splitlines() if line]
PYTHON = {
    "where": lambda c, a, b: a if c else b,
    "copy_of": deepcopy,
    "any_of": any,
    "cells": cells,
    "members": members,
}


def variables_for(rng, kind):
    a, b = related(rng, rng.choice([1, 1, 2, 3]) if kind else 0, kind)
    variables = {"a": a, "b": b, "f": Bool(), "n": Range(0, 3)}
    if kind in (Sequence, Map):
        variables["x"], variables["y"] = (each.value if kind is Map else each.element for each in (a, b))
    if kind in (Map, Set):
        key = a.key if kind is Map else a.element
        variables["k"] = rng.choice([each for family in FAMILIES if key in family for each in family])
    return variables


def in_python(line, whole, values):
    state = SimpleNamespace(**{name: deepcopy(value) for name, value in values.items()})
    try:
        exec(line.split("# ")[-1], {**PYTHON, "s": state, "A": whole.fields["a"]})
        return tuple(cells(whole, vars(state)))
    except (ValueError, LookupError):
        return "model error"


def staged(line, variables):
    def act(state):
        exec(line, {**vars(tg), "s": state, "A": variables["a"]})

    return tg.protocol("p", variables=variables, actions=[tg.action(act)])


def in_tidegauge(protocol, state):
    try:
        return tg.apply(protocol, protocol.steps[0], state)
    except ModelFault:
        return "model error"


@pytest.mark.parametrize(("kind", "line"), CASES)
def test_an_operation_means_what_it_does_in_python(kind, line):
    rng, refused, rounds = random.Random(line), 0, 20
    for _ in range(rounds):
        variables = variables_for(rng, kind)
        whole = Record(**variables)
        try:
            protocol = staged(line, variables)
        except ModelError as error:
            if error.__cause__ or not re.search("which is outside|told apart", error.what):
                raise
            refused += 1
            continue
        for turn in range(12):
            values = drawn(rng, whole)
            with suppress(ValueError):  # equal values would be rare otherwise
                if turn % 2 and cells(variables["b"], values["a"]):
                    values["b"] = values["a"]
            found = in_tidegauge(protocol, tuple(cells(whole, values)))
            assert found == in_python(line, whole, values), (variables, values)
    assert refused < rounds * 2 / 3


@pytest.mark.parametrize("term", ["s.a // 2", "s.a % 3", "(s.a + 1) % 4", "s.a ** 2", "-s.a", "abs(s.a - 1)"])
def test_arithmetic_is_pythons(term):
    whole, line = Record(a=Range(-5, 5), n=Range(-30, 30)), f"s.n = {term}"
    protocol = staged(line, whole.fields)
    for a in range(-5, 6):
        assert in_tidegauge(protocol, (a, 0)) == in_python(line, whole, {"a": a, "n": 0})


def test_equal_sequences_of_other_ranges_are_equal():
    variables = {"a": Sequence(Range(0, 2), 2), "b": Sequence(Range(1, 2), 2), "f": Bool()}
    protocol = staged("s.a.append(1); s.b.append(1); s.f = s.a == s.b", variables)
    assert in_tidegauge(protocol, protocol.initial[0])[-1] == 1
