"""After an edit, a proof for all sizes skips only the obligations that it has not changed."""

import pytest
from sized_protocols import staged

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.all_sizes import proof, stored, tasks
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.model.errors import ModelError

X = "var x y: Bool()\nvar n: Slot\n"
SAFE = X + "invariant safe: ~s.x\n"
TWO = SAFE + "action flip: s.y = ~s.y\naction rest: size == 5 -> s.n = 0\n"


def failures(text, cache, symmetry=True, **context):
    system = System(staged(text), cache)
    claims = list(map(system.form.predicate, system.form.functions))
    finite = EncodingPair(system, staged(text, 3), {"log_size": 3})
    return list(proof.Induction(finite, SolverContext(**context), claims, symmetry).failures(SILENT))


@pytest.fixture
def asked(monkeypatch):
    steps, ask = [], tasks.TaskProver.failures
    monkeypatch.setattr(tasks.TaskProver, "failures", lambda self, task: steps.append(task.step) or ask(self, task))
    return steps


#: A text, with what makes it right and what makes it wrong.
EDITS = {
    "guard": (SAFE + "action a: size == 5, s.{} -> s.x = True", "x", "y"),
    "update": (SAFE + "action a: size == 5 -> s.x = {}", "False", "True"),
    "operation": (SAFE + "action a: s.n {} size -> s.x = True", "==", "<"),
    "claim": (X + "action a: size == 5 -> s.x = True\ninvariant safe: ~s.{}", "y", "x"),
    "hypothesis": (SAFE + "action a: s.x = s.y\n{}", "lemma off: ~s.y", ""),
    "domain": (SAFE + "var k: Range(0, {})\naction a: s.k == 2 -> s.x = True", "1", "2"),
    "assigned cell": (SAFE + "action a: size == 5 -> s.{} = True", "y", "x"),
    "domain of an assigned cell": (SAFE + "var k: Range(0, {})\naction a: size == 5 -> s.k = s.n", "size", "3"),
    "error": (SAFE + "var q: Sequence(Bool(), size)\naction a: size == 5 -> {}s.q = []", "", "s.q.pop(0); "),
}


@pytest.mark.parametrize("name", EDITS)
def test_an_edit_that_breaks_the_proof(name, tmp_path):
    text, right, wrong = EDITS[name]
    assert failures(text.format(right), Cache(tmp_path)) == []
    for _ in range(2):
        assert failures(text.format(wrong), Cache(tmp_path)) == failures(text.format(wrong), NO_CACHE) != []


NESTED = """
    var m: Map(Slot, Map(Slot, Record(a=Bool(), c=Bool(){field})))
    action mark: s.m = s.m.mapped(lambda i, row: row.mapped(lambda j, old: record(a={key} == 4, c=old.c{keep})))
    invariant safe: all_of(all_of(implies(s.m[i][j].a, i == 4) for j in Slot) for i in Slot)
"""


def test_a_new_field_does_not_let_one_key_stand_for_another(tmp_path):
    """With the deeper field, the inner key gets the name that the outer one had."""
    assert failures(NESTED.format(field="", key="i", keep=""), Cache(tmp_path)) == []
    wrong = NESTED.format(field=", b=Map(Slot, Bool())", key="j", keep=", b=old.b")
    assert failures(wrong, Cache(tmp_path)) == failures(wrong, NO_CACHE) != []


def test_a_step_does_not_stand_for_a_start():
    """The step may assume the claim. Here both have the same formulas."""
    text = "var x: Bool()\ninvariant safe: implies(size == 5, False)\naction a: s.x = False"
    keys = []

    class Watched(Cache):
        def load(self, _kind, key):
            keys.append(key)

    assert failures(text, Watched("unused"))
    assert len(set(keys)) == 2


def test_only_the_edited_step_is_proved_again(tmp_path, asked):
    failures(TWO, Cache(tmp_path))
    asked.clear()
    assert failures(TWO, Cache(tmp_path)) == failures(TWO.replace("5", "6"), Cache(tmp_path)) == []
    assert asked == ["rest()"]


def test_a_new_variable_spares_the_steps_that_do_not_use_it(tmp_path, asked):
    failures(TWO, Cache(tmp_path))
    asked.clear()
    edited = "var first: Slot\n" + TWO.replace("s.n = 0", "s.first = s.n")
    assert failures(edited, Cache(tmp_path)) == []
    assert asked == ["_lowest_state()", "rest()"]


def test_a_step_that_needs_the_skipped_questions_is_still_proved(tmp_path, monkeypatch):
    def moody(prover, task):
        prover.asked = getattr(prover, "asked", 0) + 1
        return iter([tasks.Failure("Safe", task.step)] * (task.step == "rest()" and prover.asked != 3))

    monkeypatch.setattr(tasks.TaskProver, "failures", moody)
    assert failures(TWO, Cache(tmp_path)) == failures(TWO.replace("5", "6"), Cache(tmp_path)) == []


@pytest.mark.parametrize("change", ["code_hash", "version_of", "seed", "symmetry", "on_refuted"])
def test_another_prover_starts_afresh(change, tmp_path, asked, monkeypatch):
    text, settings = TWO + "var m: Set(Node)", {"seed": 1, "symmetry": False, "on_refuted": len}
    failures(text, Cache(tmp_path))
    if change not in settings:
        monkeypatch.setattr(stored, change, lambda _: "other")
    failures(text, Cache(tmp_path), **{name: value for name, value in settings.items() if name == change})
    assert len(asked) == 6


@pytest.mark.parametrize("solver", ["z3-solver", "python-sat"])
def test_an_upgrade_of_either_solver_starts_afresh(solver, tmp_path, asked, monkeypatch):
    failures(TWO, Cache(tmp_path))
    before, installed = asked.copy(), stored.version_of
    monkeypatch.setattr(stored, "version_of", lambda name: "other" if name == solver else installed(name))
    failures(TWO, Cache(tmp_path))
    assert asked == before * 2 != []


def audit(ours, theirs, cache, size=3):
    system, ordinary = System(staged(ours), cache), staged(theirs, size)
    finite = EncodingPair(system, ordinary, {"log_size": size})
    finite.require_same_steps()
    for one, other in zip(system.form.functions, ordinary.invariants, strict=True):
        finite.require_same_claim(other.name, None, system.formula_of(system.form.predicate(one)), other.expr)


DIFFERENCES = {
    "guard": "action a: s.{} -> s.n = 0",
    "value": "action a: s.x = ~s.{}",
    "cell": "action a: s.{} = True",
    "claim": "action a: s.n = 0\ninvariant safe: ~s.{}",
}


@pytest.mark.parametrize("name", DIFFERENCES)
def test_an_edit_to_either_staging_is_audited(name, tmp_path):
    old, new = (X + DIFFERENCES[name].format(each) for each in "xy")
    audit(old, old, Cache(tmp_path))
    for pair in [(old, new), (new, old)] * 2:
        with pytest.raises(ModelError, match="mean the same"):
            audit(*pair, Cache(tmp_path))


def test_an_audit_that_assumed_no_error_is_not_used_without_it(tmp_path):
    head = "var x: Bool()\nvar q: Sequence(Bool(), 2)\naction a: "
    theirs = head + "s.x = s.q.length > 0; s.q = []"
    audit(head + "s.q.pop(0); s.q = []; s.x = True", theirs, Cache(tmp_path))
    with pytest.raises(ModelError, match="mean the same"):
        audit(head + "s.q = []; s.x = True", theirs, Cache(tmp_path))


def test_an_audit_is_for_one_size(tmp_path):
    texts = [f"var x: Bool()\naction a: s.x = {each}" for each in ("all_of(size < 4)", "True")]
    audit(*texts, Cache(tmp_path))
    with pytest.raises(ModelError, match="mean the same"):
        audit(*texts, Cache(tmp_path), size=4)


def test_an_audit_is_for_one_order_of_cells(tmp_path):
    ours = "var x y: Bool()\naction a: s.x = True"
    audit(ours, ours, Cache(tmp_path))
    with pytest.raises(ModelError, match="mean the same"):
        audit(ours, "var y x: Bool()\naction a: s.y = True", Cache(tmp_path))
