"""For each obligation of a symmetry, a protocol that fails it and no other, put to each encoding and solver."""

from dataclasses import replace
from unittest import mock

import pytest
import z3
from tiny_protocols import HOPELESS, cases, never_refute, rotations, tiny

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.answers import Refuted
from tidegauge.checker.core.prove.certificate import Attempt, Finding, Kind, Obligation
from tidegauge.checker.core.prove.group import swap
from tidegauge.checker.core.prove.in_order import InOrderEncoding
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.core.prove.prover import prove_symmetry, symmetry_by_sat
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.type_correct import TypeCorrect
from tidegauge.checker.core.search.exhaustive import symmetry_report
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError

BASE = """
    var up: Set(Node)
    var x: Bool()
    action start(n: Node): s.up.add(n)
    invariant few: s.up.size < 3
    witness some: s.up.size > 0
"""
OWNER = BASE + "var owner: Option(Node)\n"
NOT_C = "Sym(A, B)"
NEXT = '{"A": "B", "B": "C", "C": "A"}'

# Each case has the largest group, and the part of the protocol that stands in the way of a larger one.
CASES = {
    "symmetric": (OWNER + "action take(n: Node): s.up.has(n), s.owner != n -> s.owner = n", "Sym(3)", None),
    "initial state for 0 1 2": (
        BASE + 'var c: Range(0, 2)\ninitial(v: Range(0, 2)): s.c = v; s.up.add("C") if v == {k} else None',
        NOT_C,
        "",
    ),
    "initial value": (OWNER + 'initial: s.owner = "A"', "Sym(B, C)", ""),
    "initial states that tie two scalarsets": (
        """var p: Pair
        var q: Scalarset("Two", 2)
        initial(p: Pair, q: Scalarset("Two", 2)): (p == "A") == (q == "A") -> s.p = p; s.q = q""",
        "trivial",
        "",
    ),
    "guard": (BASE + 'action odd: s.up.has("C") -> s.x = True', NOT_C, "odd"),
    "guard of a step without updates": (BASE + 'action odd: s.up.has("A") -> pass', "Sym(B, C)", "odd"),
    "guard of one step for 0 1 2": (
        BASE + 'action odd(v: Range(0, 2)): s.x, s.up.has("B") | (v != {k}), ~s.up.has("B") | s.x -> s.x = False',
        "Sym(A, C)",
        "odd",
    ),
    "update": (BASE + 'action odd: s.x = s.up.has("C")', NOT_C, "odd"),
    "update among others for x y z": (
        BASE + 'var y z: Bool()\naction odd: [setattr(s, v, s.up.has("C") | (v != "{k}")) for v in "xyz"]',
        NOT_C,
        "odd",
    ),
    "written value": (OWNER + 'action odd: s.owner = "C"', NOT_C, "odd"),
    "read value": (OWNER + 'action odd: s.owner == "C" -> s.x = True', NOT_C, "odd"),
    "written cell": (BASE + 'action odd: s.up.remove("C")', NOT_C, "odd"),
    "one twin writes more": (BASE + 'action odd(n: Node): setattr(s, "x", True) if n == "C" else None', NOT_C, "odd"),
    "missing twin": (BASE + 'action odd(n: Node): n != "C" -> s.x = True', NOT_C, "odd"),
    "ring": (
        BASE + f"action odd(n: Node): any_of((n == a) & s.up.has(b) for a, b in {NEXT}.items()) -> s.x = True",
        "trivial",
        "odd",
    ),
    "only after a violation": (BASE + 'action odd: s.up.size == 3 -> s.up.remove("C")', NOT_C, "odd"),
    "only at the end of a range for -2 4": (
        BASE + 'var c: Range(-2, 4)\naction odd: s.c == {k}, s.up.has("C") -> s.x = True',
        NOT_C,
        "odd",
    ),
    "only in an overflow": (
        BASE + 'var c: Range(0, 1)\naction odd: s.c == 1 -> s.c = where(s.up.has("C"), 2, 0)',
        NOT_C,
        "odd",
    ),
    "only beyond the width of the cells": (
        BASE + 'var c: Range(0, 3)\naction odd: s.c * s.c * s.c > 26, s.up.has("C") -> s.x = True',
        NOT_C,
        "odd",
    ),
    "invariant": (BASE + 'invariant odd: ~s.up.has("C")', NOT_C, "Odd"),
    "witness": (BASE + 'witness odd: s.up.has("C")', NOT_C, "Odd"),
    "liveness": (BASE + 'always_reachable odd: s.up.has("C")', NOT_C, "Odd"),
    "first scalarset": (
        BASE + 'var pair: Set(Pair)\ninvariant odd: ~s.up.has("A")',
        "Sym(Node: B, C) x Sym(Pair)",
        "Odd",
    ),
    "last scalarset": (BASE + 'var pair: Set(Pair)\ninvariant odd: ~s.pair.has("A")', "Sym(Node)", "Odd"),
    "unused place written by a step": (
        BASE + 'var log: Sequence(Range(0, 1), 1)\naction spoil: scribble(s, "log[0]", 1)\n'
        'invariant odd: ~(peek(s, "log[0]", 1) & peek(s, "log.length", 0) & s.up.has("C"))',
        NOT_C,
        "Odd",
    ),
}


def by_z3(model):
    return prove_symmetry(model).certificate


def by_bit_vectors(model):
    with mock.patch("tidegauge.checker.core.prove.equivariance._MAX_VALUES", 0):
        return by_z3(model)


def by_sat(model):
    return symmetry_by_sat(model, 1_000)


def give_up(monkeypatch):
    """Both solvers answer "unknown" wherever they would refute."""
    check = z3.Solver.check
    monkeypatch.setattr(z3.Solver, "check", lambda solver: z3.unsat if check(solver) == z3.unsat else z3.unknown)
    monkeypatch.setattr(z3.Solver, "reason_unknown", lambda _: "incomplete")
    never_refute(monkeypatch)


def orders(text, prove):
    """z3 is slow to start, so it gets two orders: the culprit, which is written last, comes first in the second."""
    if prove is by_bit_vectors:
        return [tiny(text)]
    return [*(rotations(text) if prove is by_sat else [tiny(text)]), tiny(HOPELESS + text, -1)]


def failures(certificate):
    parts = (part for attempt in certificate.attempts for part in attempt.obligations)
    return {(part.name, part.finding) for part in parts if part.finding is not Finding.PROVED}


@pytest.mark.parametrize(("text", "group", "culprit"), cases(CASES))
@pytest.mark.parametrize("prove", [by_sat, by_z3, by_bit_vectors])
def test_group(prove, text, group, culprit, monkeypatch):
    for model in orders(text, prove):
        found = prove(model)
        assert (found.group.name, failures(found)) == (
            group,
            set() if culprit is None else {(culprit, Finding.REFUTED)},
        )
    if culprit and prove is not by_bit_vectors:
        give_up(monkeypatch)
        found = prove(model)
        assert (found.group.name, failures(found)) == (group, {(culprit, Finding.UNKNOWN)})


@pytest.mark.parametrize("prove", [by_sat, by_z3])
@pytest.mark.parametrize(
    ("condition", "group"),
    [
        ('s.up.has("D")', "Sym(A, B, C)"),
        ('(s.up.has("A") & s.up.has("B")) | (s.up.has("C") & s.up.has("D"))', "Sym(A, B) x Sym(C, D)"),
        ('(s.up.has("A") & s.up.has("C")) | (s.up.has("B") & s.up.has("D"))', "Sym(A, C) x Sym(B, D)"),
    ],
)
def test_four_members(prove, condition, group):
    assert prove(tiny(f'var up: Set(Scalarset("Four", 4))\ninvariant odd: {condition}')).group.name == group


@pytest.mark.parametrize(
    ("findings", "worst"),
    [("PP", "P"), ("UP", "U"), ("PU", "U"), ("RP", "R"), ("PR", "R"), ("UR", "R")],
)
def test_a_permutation_is_proved_only_if_every_part_is(findings, worst):
    named = {each.name[0]: each for each in Finding}
    parts = tuple(Obligation(Kind.ACTION, "a", 1, named[each]) for each in findings)
    assert Attempt(swap("Node", 2, 0, 1), parts).finding is named[worst]


LOGS = "var log more: Sequence(Range(0, 1), 2)\nvar c: Range(0, 2)\naction idle: s.c = 0\n"
NORMAL_FORMS = {
    "kept": (LOGS + "action add: s.log.length < 2 -> s.log.append(1)", True),
    "initial state for 0 1 2": (
        LOGS + 'initial(v: Range(0, 2)): s.c = v; scribble(s, "log[0]", 1) if v == {k} else None',
        False,
    ),
    "initial place for log[0] log[1] more[1]": (LOGS + 'initial: scribble(s, "{k}", 1)', False),
    "written place for log[0] log[1] more[1]": (LOGS + 'action spoil: scribble(s, "{k}", 1)', False),
    "place just beyond the length": (LOGS + 'action spoil: s.log.length == 1 -> scribble(s, "log[1]", 1)', False),
    "shortened": (LOGS + 'action spoil: scribble(s, "log.length", 0)', False),
}


@pytest.mark.parametrize(("text", "is_kept"), cases(NORMAL_FORMS))
def test_normal_form(text, is_kept, monkeypatch):
    for gives_up in (False, True):
        if gives_up:
            give_up(monkeypatch)
        for model in rotations(text)[:2]:
            assert TypeCorrect(model, 10**6).normal_form is prove_inductive(model, ()).normal_form is is_kept
            assert InOrderEncoding(model, 10**6).normal_form is is_kept


@pytest.mark.parametrize(("high", "number"), [(10**9, "s.c + s.d"), (5, "s.c * s.d")])
def test_wide_numbers_are_encoded_in_bit_vectors(high, number, monkeypatch):
    monkeypatch.setattr("tidegauge.checker.core.prove.circuit.MOST_PAIRS", 30)
    model = tiny(BASE + f'var c d: Range(0, {high})\ninvariant odd: ({number} != 6) | s.up.has("C")')
    found = by_z3(model)
    assert (found.group.name, failures(found)) == (NOT_C, {("Odd", Finding.REFUTED)})


def test_nothing_is_permuted_when_time_runs_out(monkeypatch):
    def out_of_time(*_, **__):
        raise LimitReached(Stopped.TIME_LIMIT, "proving symmetry")

    monkeypatch.setattr("tidegauge.checker.core.prove.prover.prove_symmetry", out_of_time)
    options = Options(cache=False)
    assert symmetry_report(tiny(BASE), options, options.clock(SILENT)).certificate.group.is_trivial


def test_a_spent_budget_proves_nothing():
    model = tiny(BASE + 'invariant odd: s.up.has("A") | ~s.up.has("B")')
    assert prove_symmetry(model, budget=1).certificate.group.is_trivial
    assert symmetry_by_sat(replace(model, witnesses=()), 0).group.is_trivial


def test_a_refutation_needs_the_evaluator(monkeypatch):
    model = tiny(BASE)
    monkeypatch.setattr(SatSolver, "prove_each", lambda *_: Refuted(model.initial[0]))
    with pytest.raises(InternalError):
        by_sat(model)


def test_a_sum_that_exhausts_the_order_encoding_is_proved_in_bit_vectors():
    model = tiny("""var held: Map(Scalarset("Holder", 6), Range(0, 5))
        action rest: pass
        invariant odd: sum(s.held.values()) != 15""")
    assert prove_symmetry(model, budget=20_000).certificate.group.name == "Sym(6)"
