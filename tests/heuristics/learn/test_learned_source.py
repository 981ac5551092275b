"""Learned lemmas as source: pasted into a design, they prove it by induction alone."""

import shutil

import pytest
from source_tree import ROOT
from tiny_protocols import tiny

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.rounds import certificates, extend_with_learned_lemmas
from tidegauge.checker.heuristics.learn.learner import Learner
from tidegauge.checker.heuristics.learn.lemmas import pack_lemmas
from tidegauge.checker.heuristics.learn.source import suggestion
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.staged import spec_of

#: A domain for `x`, how to mark a node in it, and whether the node is marked.
MARKS = [
    ("Set(Node)", "s.x.add(n)", "s.x.has(n)"),
    ("Option(Node)", "s.x = n", "s.x == n"),
    ("Map(Node, Enum('E', ('off', 'it\\'s on')))", 's.x[n] = "it\'s on"', "s.x[n] != 'off'"),
    ("Map(Node, Option(Range(0, 1)))", "s.x[n] = 1", "s.x[n] != none"),
    ("Sequence(Node, 1)", "require(s.x.length == 0); s.x.append(n)", "s.x.has(0), s.x[0] == n"),
    ("Messages(go=Record(sender=Node))", "s.x.go.send(sender=n)", "s.x.go.any(sender=n)"),
]
RELAY = """
var x: {}
var begun ended: Set(Node)
action begin(n: Node): {}; s.begun.add(n)
action end(n: Node): {} -> s.ended.add(n)
invariant in_order: all_of(implies(s.ended.has(n), s.begun.has(n)) for n in Node)
"""


def induction(spec):
    protocol = spec.full_protocol()
    goals = protocol.selecting(spec.invariants).invariants
    *_, certificate = certificates(protocol, goals, DEFAULTS, DEFAULTS.clock(SILENT))
    return protocol, [each for each in goals if each.name not in certificate.names], certificate


def suggested(spec):
    protocol, unproved, certificate = induction(spec)
    assert unproved
    found = Learner(protocol, unproved, certificate, DEFAULTS, DEFAULTS.clock(SILENT)).advance(20_000)
    return suggestion(spec, protocol, found, certificate, DEFAULTS, DEFAULTS.clock(SILENT))


@pytest.mark.parametrize("mark", MARKS, ids=[each[0] for each in MARKS])
def test_each_kind_of_cell_is_written(mark):
    assert suggested(spec_of(tiny(RELAY.format(*mark)))).verified


def test_source_that_does_not_complete_the_proof_is_not_suggested():
    protocol, _, certificate = induction(spec := spec_of(tiny(RELAY.format(*MARKS[0]))))
    false = pack_lemmas(protocol, [[protocol.cells[0].read()]])
    assert suggestion(spec, protocol, false, certificate, DEFAULTS, DEFAULTS.clock(SILENT)) is None


def test_a_proof_vouches_only_for_source_that_says_what_it_proved(monkeypatch):
    protocol, goals, given = induction(spec := spec_of(tiny(RELAY.format(*MARKS[0]))))
    rest = DEFAULTS, DEFAULTS.clock(SILENT)
    found = Learner(protocol, goals, given, *rest).advance(20_000)
    proof = extend_with_learned_lemmas(protocol, goals, given, found.lemmas, *rest)
    with monkeypatch.context() as patched:
        patched.delattr("tidegauge.checker.heuristics.learn.source.extend_with_learned_lemmas")
        assert suggestion(spec, protocol, found, given, *rest, proof).verified
    monkeypatch.setattr(
        "tidegauge.checker.heuristics.learn.source._ExplicitLemmaWriter.format_clause", lambda *_: "state.x.is_empty"
    )
    assert suggestion(spec, protocol, found, given, *rest, proof) is None


@pytest.mark.slow
def test_pasted_source_proves_a_kafka_design(tmp_path):
    folder = shutil.copytree(ROOT / "tests/data/learning/uploads", tmp_path / "uploads")
    found = suggested(load_spec(folder / "uploads.toml"))
    assert "claims.py" in found.text
    with (folder / "claims.py").open("a") as claims:
        claims.write(found.declaration)
    _, unproved, certificate = induction(load_spec(folder / "uploads.toml"))
    assert (unproved, certificate.in_domains) == ([], True)


PLAIN_RELAY = """\
from typing import Annotated
from tidegauge.model.plain import *
from tidegauge.model.plain import BoundedList, FullDict, Individual, Messages, Struct
class Node(Individual, count=3): ...
class State(Struct):
    x: {}
    begun: set[Node]
    ended: set[Node]
@action
def begin(s, n: Node): {}; s.begun.add(n)
@action
def end(s, n: Node): require({}); s.ended.add(n)
@invariant
def in_order(s): return s.ended <= s.begun
relay = protocol("relay", variables=State, actions=[begin, end], invariants=[in_order])
"""


@pytest.mark.parametrize(
    "mark",
    [
        ("set[Node]", "s.x.add(n)", "len(s.x) == 3"),
        ("dict[Node, bool]", "s.x[n] = True", "s.x.get(n)"),
        ("dict[Node, Annotated[int, Range(0, 2)]]", "s.x[n] = 2", "s.x.get(n, 0) > 1"),
        ("Node | None", "s.x = n", "s.x == n"),
        ("dict[Node, Annotated[str, Enum('E', ('none', 'where'))]]", "s.x[n] = 'none'", "s.x.get(n) == 'none'"),
        ("Annotated[BoundedList[Node], Range(0, 1)]", "require(not s.x); s.x.append(n)", "n in s.x"),
        ("object = Messages(go=Record(sender=Node))", "s.x.go.send(sender=n)", "s.x.go.any(sender=n)"),
    ],
)
def test_source_pasted_into_a_plain_protocol_proves_it(mark, tmp_path):
    text = PLAIN_RELAY.format(*mark)
    for name in ("before", "after"):
        spec_text = f'title = "Relay"\nprotocol = "{name}.py:relay"\ninvariants = ["InOrder"]'
        (tmp_path / f"{name}.toml").write_text(spec_text)
    (tmp_path / "before.py").write_text(text)
    lemmas = suggested(load_spec(tmp_path / "before.toml"))
    assert "Scalarset" not in lemmas.declaration
    argument = lemmas.text[lemmas.text.index("lemmas=") : -1]
    text = text.replace("relay =", f"{lemmas.declaration}\nrelay =").replace("[in_order]", f"[in_order], {argument}")
    (tmp_path / "after.py").write_text(text)
    assert induction(load_spec(tmp_path / "after.toml"))[1] == []


@pytest.mark.parametrize("module", ["language", "plain"])
def test_source_is_in_the_dialect_of_the_file_of_own_invariants(module, tmp_path):
    text = PLAIN_RELAY.format("dict[Node, bool]; clock: FullDict[Node, bool]", "s.x[n] = True", "s.x.get(n)")
    (tmp_path / "relay.py").write_text(text)
    for name in ("before", "after"):
        spec_text = 'title = "Relay"\nprotocol = "relay.py:relay"\ninvariants = ["InOrder"]'
        (tmp_path / f"{name}.toml").write_text(f'{spec_text}\nown_invariants = "{name}.py"')
    claims = f"from tidegauge.model.{module} import lemma\n@lemma\ndef same(s): return s.begun == s.begun\n"
    (tmp_path / "before.py").write_text(claims)
    lemmas = suggested(load_spec(tmp_path / "before.toml"))
    assert lemmas.declaration.startswith(f"from tidegauge.model.{module} import")
    (tmp_path / "after.py").write_text(claims + lemmas.declaration)
    assert induction(load_spec(tmp_path / "after.toml"))[1] == []
