"""For each obligation of an inductive proof, a protocol that fails it and no other; and what certificates are for."""

from dataclasses import replace

import pytest
from tiny_protocols import HOPELESS, cases, never_refute, rotations, tiny

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.processes import Team
from tidegauge.checker.core.prove import induction, inductive_step
from tidegauge.checker.core.prove.answers import Proved, Refuted, Unknown
from tidegauge.checker.core.prove.induction import Reason, prove_inductive, with_consequences
from tidegauge.checker.core.prove.prover import symmetry_by_sat
from tidegauge.checker.core.prove.reductions.stage import reduce_protocol
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.search.exhaustive import compiled
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError

BASE = """
    var x y z calm: Bool()
    action idle: s.calm = False
    invariant quiet: ~s.calm
"""
CHAIN = (
    BASE
    + """action one: s.x = True
    action two: s.x -> s.y = True
    action three: s.y -> s.z = True
    invariant no_x: ~s.x
    invariant no_y: ~s.y
    invariant no_z: ~s.z"""
)
NODES = BASE + "var up: Set(Node)\naction start(n: Node): s.up.add(n)\n"

# Each case has the invariants that are proved besides Quiet, and whether every value stays in its domain.
CASES = {
    "together": (BASE + "action a: s.x = s.y\naction b: s.y = s.x\ninvariant p: ~s.x\ninvariant q: ~s.y", "P Q", True),
    "initial state for 0 1 2": (
        BASE + "var c: Range(0, 2)\ninitial(v: Range(0, 2)): s.c = v\ninvariant p: s.c != {k}",
        "",
        True,
    ),
    "step for 0 1 2": (BASE + "action a(v: Range(0, 2)): s.x = v == {k}\ninvariant p: ~s.x", "", True),
    "update": (BASE + "action a: s.x = True; s.y = True\ninvariant p: ~s.x\ninvariant q: ~s.y", "", True),
    "conjunct for x y z": (BASE + "action a: s.{k} = True\ninvariant p: ~s.x & ~s.y & ~s.z", "", True),
    "after a claim that takes a solver": (
        BASE + "action a: s.x = s.x & s.y; s.z = True\ninvariant p: ~s.x\ninvariant q: ~s.z",
        "P",
        True,
    ),
    "rests on a claim that is false initially": (
        BASE + "action a: ~s.x -> s.y = True\ninvariant p: s.x\ninvariant q: ~s.y",
        "",
        True,
    ),
    "rests on a claim that is dropped later": (CHAIN, "", True),
    "rests on a claim that the same step breaks": (
        BASE + "action a: s.y = s.x; s.x = True\ninvariant p: ~s.x\ninvariant q: ~s.y",
        "",
        True,
    ),
    "overflow for +1 -1": (BASE + "var c: Range(0, 1)\naction a: s.c = s.c {k}", "", False),
    "overflow once a claim is dropped": (
        BASE + "var c: Range(0, 1)\naction a: s.x -> s.c = s.c + 1\naction b: s.x = True\ninvariant p: ~s.x",
        "",
        False,
    ),
    "broken by a step that may overflow": (
        BASE + "var c: Range(0, 1)\naction a: s.c = s.c + 1; s.x = True\ninvariant p: ~s.x",
        "",
        False,
    ),
    "rests on a normal form that is not kept": (
        BASE + 'var log: Sequence(Range(0, 1), 1)\naction a: scribble(s, "log[0]", 1)\n'
        'action b: peek(s, "log[0]", 1), s.log.length == 0 -> s.x = True\ninvariant p: ~s.x',
        "",
        True,
    ),
    "claim about one node for A B C": (NODES + 'invariant p: ~s.up.has("{k}")', "", True),
    "claims that are symmetric only together": (
        NODES + 'invariant p: ~s.up.has("B")\ninvariant q: ~s.up.has("C")',
        "",
        True,
    ),
    "step of one node for A B C": (NODES + 'action a(n: Node): s.x = n == "{k}"\ninvariant p: ~s.x', "", True),
    "step of two nodes for == !=": (NODES + "action a(n: Node, m: Node): s.x = n {k} m\ninvariant p: ~s.x", "", True),
}


@pytest.mark.parametrize(("text", "proved", "in_domains"), cases(CASES))
def test_induction(text, proved, in_domains, monkeypatch):
    expected = {"Quiet", *proved.split()}, in_domains
    for model in rotations(text):
        subject = replace(model, invariants=tiny(BASE + HOPELESS).invariants[1:])
        found = prove_inductive(subject, model.invariants, symmetry=True)
        assert (set(found.names), found.in_domains) == expected
        assert {each.name for each in found.dropped} == set(model.invariant_names) - expected[0]
        assert with_consequences(subject, found, model.invariants).names == found.names * 2
    never_refute(monkeypatch)
    found = prove_inductive(model, model.invariants, symmetry=True)
    assert (set(found.names), found.in_domains) == expected
    assert Reason.NOT_INDUCTIVE not in {each.reason for each in found.dropped}
    assert set(with_consequences(model, found, model.invariants).names) == expected[0]


def test_a_consequence_is_implied_as_a_whole():
    model = tiny(BASE + "invariant p: ~s.calm | s.x\ninvariant q: ~s.calm & ~s.y\ninvariant r: ~s.y | s.z")
    first = prove_inductive(model, model.invariants[:1])
    assert with_consequences(model, first, model.invariants[1:]).names == ("Quiet", "P")


def test_what_is_given_must_be_symmetric_before_steps_are_skipped():
    model = tiny(
        """var up: Set(Node)
        var x: Bool()
        action a(n: Node): s.up.has(n) -> s.x = True
        invariant given: ~s.up.has("A")
        invariant p: ~s.x"""
    )
    given = prove_inductive(model, model.invariants[:1])
    assert prove_inductive(model, model.invariants[1:], given=given, symmetry=True).names == ("Given",)


def test_further_claims_must_be_symmetric_too():
    model = tiny(NODES + 'invariant p: ~s.up.has("C")')
    given = prove_inductive(model, model.invariants[:1], symmetry=True)
    assert (given.group.order, prove_inductive(model, model.invariants[1:], given=given, symmetry=True).names) == (
        6,
        ("Quiet",),
    )


def test_what_was_dropped_is_not_given():
    model = tiny(CHAIN)
    given = prove_inductive(model, model.invariants[:2])
    assert prove_inductive(model, model.invariants[2:], given=given).names == ("Quiet",)


@pytest.mark.parametrize("state", [(0, 0, 0, 0), (1, 1, 0, 1)], ids=["breaks-nothing", "outside-the-hypothesis"])
def test_a_refutation_that_the_evaluator_rejects_is_an_internal_error(state, monkeypatch):
    model = tiny("var x y z calm: Bool()\naction a: s.y = s.x\ninvariant p: ~s.y")
    monkeypatch.setattr(SatSolver, "_read_model", lambda _: state)
    with pytest.raises(InternalError):
        prove_inductive(model, model.invariants)


class Workers:
    """Stands in for a team of processes. It answers the newest question first, or fails every one."""

    fails = False

    def __init__(self, work, _):
        self.work, self.busy = work, []

    def begin(self, number, piece):
        self.busy.append((number, piece))

    def finished(self):
        number, piece = self.busy.pop()
        yield number, type("Result", (), {"value": None if self.fails else self.work(*piece)})

    def kill(self):
        self.busy.clear()


@pytest.mark.parametrize("trouble", ["none", "dies", "too-wide"])
def test_workers_answer_the_question_that_was_asked(trouble, monkeypatch):
    def too_wide(_):
        raise inductive_step.TooWide("too wide")

    assert {"begin", "finished", "kill"} <= set(dir(Team))
    monkeypatch.setattr(inductive_step, "WORTH_SHARING", 0)
    monkeypatch.setattr(inductive_step, "Team", Workers)
    monkeypatch.setattr(Workers, "fails", trouble == "dies")
    if trouble == "too-wide":
        monkeypatch.setattr(inductive_step, "_checker_for", too_wide)
    for model in rotations(CHAIN):
        assert prove_inductive(model, model.invariants, workers=3) == prove_inductive(model, model.invariants)


def test_an_interrupted_induction_issues_no_certificate():
    class Impatient(induction.Observer):
        def interrupted(self):
            return True

    with pytest.raises(KeyboardInterrupt):
        prove_inductive(tiny(CHAIN), tiny(CHAIN).invariants, observer=Impatient())


# The SAT adapter remembers what it has proved, and must remember nothing else.


@pytest.mark.parametrize("gives_up", [False, True])
def test_a_solver_learns_only_what_it_proves(gives_up, monkeypatch):
    if gives_up:
        never_refute(monkeypatch)
    now, no = arbitrary(tiny("var a b c: Range(0, 2)").cells), Unknown if gives_up else Refuted
    a, b, c = (each.at_least(1) for each in now.values)
    both = now.circuit.both(a, b)
    with SatSolver(now) as solver:
        assert solver.prove(both, [a, b]) == solver.prove_each(both, [a, b]) == Proved()
        for _ in range(2):
            for claim, given in ((both, [a]), (both, [b]), (both, []), (a, []), (-a, []), (c, [a]), (-a, [a])):
                assert isinstance(solver.prove(claim, given), no)
                assert isinstance(solver.prove_each(claim, given), no)
        solver.assume(-both)
        assert isinstance(solver.prove(-a), no)
        assert isinstance(solver.prove(a), no)
        assert solver.prove(-a, [b]) == Proved()


def test_scratch_work_leaves_nothing_behind():
    model = tiny("var a b: Range(0, 2)\ninvariant p: s.a < s.b\ninvariant q: s.a + s.b == 2")
    now, fresh = arbitrary(model.cells), arbitrary(model.cells)
    with now.scratch():
        now.holds(model.invariants[0].expr)
    for each in model.invariants[::-1]:
        assert now.holds(each.expr) == fresh.holds(each.expr)
    assert now.circuit.gates == fresh.circuit.gates


# Certificates

ONE, OTHER = tiny(NODES), tiny(NODES + 'invariant p: ~s.up.has("A")')
NO_CACHE = Options(cache=False)


@pytest.mark.parametrize(
    "misuse",
    [
        pytest.param(lambda: prove_inductive(OTHER, (), given=prove_inductive(ONE, ())), id="given"),
        pytest.param(lambda: with_consequences(OTHER, prove_inductive(ONE, ()), ()), id="consequences"),
        pytest.param(lambda: reduce_protocol(OTHER, symmetry_by_sat(ONE, 100)), id="reductions"),
        pytest.param(
            lambda: compiled(OTHER, symmetry_by_sat(ONE, 100), NO_CACHE, NO_CACHE.clock(SILENT)), id="symmetric-search"
        ),
        pytest.param(
            lambda: compiled(OTHER, reduce_protocol(ONE, None).certificate, NO_CACHE, NO_CACHE.clock(SILENT)),
            id="reduced-search",
        ),
    ],
)
def test_a_certificate_for_another_protocol_is_refused(misuse):
    with pytest.raises(InternalError):
        misuse()


def test_a_symmetry_certificate_for_other_scalarsets_is_refused():
    certificate = symmetry_by_sat(ONE, 100)
    object.__setattr__(certificate, "scalarsets", ())
    with pytest.raises(InternalError):
        certificate.require_for(ONE)


def test_a_symmetry_certificate_does_not_cover_normalisers():
    reduced = reduce_protocol(tiny(NODES + "normaliser forget: s.x = False"), None).protocol
    with pytest.raises(InternalError):
        compiled(reduced, symmetry_by_sat(reduced, 100), NO_CACHE, NO_CACHE.clock(SILENT))
