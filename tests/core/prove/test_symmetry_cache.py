"""The cache of symmetric actions and claims: it spares what was proved, and changes no group."""

import pytest
from tiny_protocols import cases, tiny

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.core.prove import symmetry_cache
from tidegauge.checker.core.prove.sat import BUDGET
from tidegauge.checker.core.prove.symbolic import arbitrary

BASE = """
    var up: Set(Node)
    var x: Bool()
    var owner: Option(Node)
    var seen: Map(Node, Bool())
    var pair: Map(Node, Bool())
    action start(n: Node): s.up.add(n)
    action note(n: Node): s.up.has(n) -> s.x = True
    action take(n: Node): s.owner = n
    action look(n: Node): s.seen[n] = s.pair[n]
    action rest(n: Node): s.x = False
    invariant few: s.up.size < 3
"""
#: Each makes the protocol less symmetric.
EDITS = {
    "guard": ("s.up.has(n) ->", 's.up.has("C") ->'),
    "update": ("s.owner = n", 's.owner = "C"'),
    "claim": ("s.up.size < 3", '~s.up.has("C")'),
    "initial state": ("s.up.size < 3", 's.up.size < 3\ninitial: s.owner = "C"'),
    "new action": ("s.up.size < 3", 's.up.size < 3\naction odd: s.up.remove("C")'),
    "missing step": ("rest(n: Node): ", 'rest(n: Node): n != "C" -> '),
    "keys of a variable": ("pair: Map(Node, Bool())", 'pair: Map(Enum("Fixed", ("A", "B", "C")), Bool())'),
}


def group(text, cache, budget=BUDGET):
    model = tiny(text.replace("s.pair[n]", "s.pair[next(each for each in 'ABC' if (n == each).expr.value)]"))
    return symmetry_cache.prove_symmetry_group(model, budget, arbitrary(model.cells), cache)


@pytest.fixture
def asked(monkeypatch):
    """The actions and claims of each question."""
    parts, prove = [], symmetry_cache.symmetry_by_sat

    def noting(protocol, *more):
        parts.append({each.action for each in protocol.steps} | {each.name for each in protocol.invariants})
        return prove(protocol, *more)

    monkeypatch.setattr(symmetry_cache, "symmetry_by_sat", noting)
    return parts


@pytest.mark.parametrize(("old", "new"), cases(EDITS))
def test_an_edit_that_breaks_the_symmetry(old, new, tmp_path):
    assert group(BASE, Cache(tmp_path)).order == 6
    edited = BASE.replace(old, new)
    expected = group(edited, NO_CACHE)
    assert expected.order < 6
    for _ in range(2):
        assert group(edited, Cache(tmp_path)) == expected


def test_the_same_steps_with_other_arguments(tmp_path):
    """Both texts give the same three steps. Only in the first do the arguments say which are twins."""
    right = "var up: Set(Node)\naction start(n: Node): s.up.add(n)"
    wrong = "var up: Set(Node)\naction start(n: Range(0, 2)): s.up.add('ABC'[n.expr.value])"
    assert group(right, Cache(tmp_path)).order == 6
    assert group(wrong, Cache(tmp_path)) == group(wrong, NO_CACHE)


def test_the_same_step_on_a_cell_with_another_domain(tmp_path):
    """The step writes the same constant to the same path, so only the cell's domain tells the entries apart."""
    text = "var up: Set(Node)\nvar x: Range(0, {})\naction mark: s.x = 1"
    group(text.format(1), Cache(tmp_path))
    entries = set(tmp_path.rglob("*"))
    group(text.format(2), Cache(tmp_path))
    assert set(tmp_path.rglob("*")) > entries


def test_only_the_edited_action_is_asked_after_a_new_variable(tmp_path, asked):
    group(BASE, Cache(tmp_path))
    edited = "var first: Set(Node)" + BASE.replace("s.x = False", "s.first.add(n)")
    assert group(edited, Cache(tmp_path)).order == 6
    assert asked[1] == {"rest"}


@pytest.mark.parametrize("change", ["code_hash", "version_of", "budget"])
def test_another_prover_uses_no_entry(change, tmp_path, asked, monkeypatch):
    group(BASE, Cache(tmp_path))
    if change != "budget":
        monkeypatch.setattr(symmetry_cache, change, lambda _: "other")
    group(BASE, Cache(tmp_path), BUDGET - (change == "budget"))
    assert asked[1] == asked[0]
