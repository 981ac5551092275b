"""A copy inherits a theorem only if it meets every condition. Each wrong copy here would be proved otherwise."""

from dataclasses import replace

import pytest
from sized_protocols import staged
from theorems import describe_variables, write_text
from tiny_protocols import scribble

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.inherited_steps import AllSizesInheritance, find_variables
from tidegauge.checker.core.prove.all_sizes.proof import Induction
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.core.prove.inherited_steps import BoundedInheritance, list_variables
from tidegauge.checker.core.prove.normal_form import normal_form
from tidegauge.model.language.protocol import FurtherLemmas

SIZE = 3


class Prover:
    """Its one theorem is that the original's first step keeps the first claim, given the other claims and the guard."""

    def __init__(self, original, folder):
        self.cache = Cache(folder / "cache")
        self._file = folder / "theorems.json"
        variables, claims, guard = self.describe(original)
        self.variables = [variable for variable in variables if not variable.name.strip("('").startswith("arg")]
        self.inheritance, self.assumptions, transition = self.inherit(original, describe_variables(self.variables))
        digest = self.inheritance.digest
        premises = {*map(digest, claims[1:]), *map(digest, self.inheritance.list_conjuncts(guard))}
        changes = self.inheritance.digest_changes(claims[0], transition)
        text = write_text(self, {self.inheritance.digest_shape(claims[0]): {changes: [premises]}})
        self._file.write_text(text, encoding="utf-8")

    def stage_copy(self, text):
        return replace(staged(text, SIZE), _further_lemmas=FurtherLemmas(theorem_files=[self._file]))


class AtFixedBounds(Prover):
    def describe(self, text):
        protocol = staged(text, SIZE)
        return list_variables(protocol.cells), [claim.expr for claim in protocol.invariants], protocol.steps[0].enabled

    def inherit(self, text, theorems):
        protocol = staged(text, SIZE)
        inheritance = BoundedInheritance(theorems, protocol.cells)
        updates = {update.cell: update.value for update in protocol.steps[0].updates}
        transition = inheritance.describe_step(protocol.steps[0].enabled, updates, [])
        return inheritance, inheritance.list_conjuncts(normal_form(protocol.cells)), transition

    def proves(self, text):
        protocol = self.stage_copy(text)
        return "Safe" in prove_inductive(protocol, protocol.invariants, cache=self.cache).names


class ForAllSizes(Prover):
    on_refuted = None

    def describe(self, text):
        system = System(staged(text))
        claims = [system.formula_of(system.form.predicate(claim)) for claim in system.form.functions]
        return find_variables(system).values(), claims, system.steps[0].guard

    def inherit(self, text, theorems):
        system = System(staged(text))
        inheritance = AllSizesInheritance(theorems, system)
        assumptions = [part for part in f.conjuncts(system.type_assumptions()) if not inheritance.has_arguments(part)]
        return inheritance, assumptions, inheritance.describe_step(system.steps[0], [])

    def proves(self, text):
        system = System(staged(text), self.cache)
        claims = [*map(system.form.predicate, system.form.functions)]
        encodings = EncodingPair(system, self.stage_copy(text), {"log_size": SIZE})
        induction = Induction(encodings, SolverContext(on_refuted=self.on_refuted), claims, symmetry=False)
        return not any(induction.failures(SILENT))


@pytest.fixture(params=[AtFixedBounds, ForAllSizes])
def prover_of(request, tmp_path):
    return lambda original: request.param(original, tmp_path)


RIGHT = """
    var x y z guard: Bool()
    var n: Range(0, 1)
    var flags: Sequence(Bool(), size)
    action go: s.guard, ~s.z -> s.x = s.y | s.z | (s.n + 0 > s.flags.length + 1)
    action rest: s.guard = True; s.z = ~s.z
    invariant safe: ~s.x
    invariant off: ~s.y
"""
#: The theorem about this one is false, so a proof shows that it was used.
WRONG = "var x y: Bool()\naction go: s.y -> s.x = True\naction rest: s.y = True\ninvariant safe: ~s.x"
#: Whatever the arguments are, the limit only grows.
STABLE = """
    var limit: Range(0, size)
    var arg_one arg_two: Range(0, size)
    action go: s.limit < size -> s.limit += 1
    invariant safe: s.arg_one < s.limit + 1
"""


@pytest.mark.parametrize(
    "edit",
    [
        ("", ""),
        ("s.y -> s.x", "s.y, ~s.x -> s.x"),
        ("var x y", "var new x y"),
        ("s.x = True", "s.x = True; s.y = False"),
    ],
    ids=["same", "stronger guard", "new variable", "further effect"],
)
def test_a_theorem_spares_the_proof(prover_of, edit):
    assert prover_of(WRONG).proves(WRONG.replace(*edit))


def test_nothing_is_inherited_without_a_cache(prover_of):
    prover = prover_of(WRONG)
    prover.cache = NO_CACHE
    assert not prover.proves(WRONG)


def test_an_export_has_the_whole_proof(tmp_path):
    prover = ForAllSizes(WRONG, tmp_path)
    prover.on_refuted = [].append
    assert not prover.proves(WRONG)


EDITS = {
    "effect": ("s.x = s.y |", "s.x = ~s.y |"),
    "other variable": ("s.x = s.y |", "s.x = s.guard |"),
    "guard": ("s.guard, ~s.z", "s.guard"),
    "missing lemma": ("    invariant off: ~s.y", "    action set: s.y = True"),
    "broken lemma": ("s.guard = True;", "s.guard = True; s.y = True;"),
    "claim": ("safe: ~s.x", "safe: ~s.x & ~s.z"),
    "type": ("Range(0, 1)", "Range(0, 3)\naction count: s.n = 3"),
    "initial state": ("    action go", "    initial: s.x = True\n    action go"),
}


@pytest.mark.parametrize("name", EDITS)
def test_a_wrong_copy_is_not_proved(prover_of, name):
    prover = prover_of(RIGHT)
    assert prover.proves(RIGHT)
    assert not prover.proves(RIGHT.replace(*EDITS[name]))


def test_a_theorem_about_another_claim_is_not_used(prover_of):
    assert not prover_of(WRONG).proves(WRONG.replace("safe: ~s.x", "safe: ~(s.x & s.y)"))


def test_a_theorem_needs_the_normal_form(tmp_path, monkeypatch):
    original = f"var flags: Sequence(Range(0, 1), size)\n{WRONG}"
    prover = AtFixedBounds(original, tmp_path)
    assert prover.proves(original)
    monkeypatch.setattr("builtins.scribble", scribble, raising=False)
    assert not prover.proves(f"{original}\naction spoil: scribble(s, 'flags[1]', 1)")


SHRINKING = STABLE.replace("s.limit < size -> s.limit += 1", "s.limit > 0 -> s.limit -= 1")
RAISE = "\naction grow: s.limit = size\naction note: s.arg_one = s.limit"


@pytest.mark.parametrize(
    "claim", ["s.arg_one < s.limit + 1", "(s.arg_two > 0) | (s.arg_one < s.limit + 1)"], ids=["whole", "part"]
)
def test_a_stable_part_is_known_by_its_shape(prover_of, claim):
    copy = (SHRINKING + RAISE).replace("s.arg_one < s.limit + 1", claim).replace("arg_one", "sent")
    assert prover_of(SHRINKING).proves(copy)


STABLE_EDITS = {
    "changed argument": ("s.limit += 1", "s.limit += 1; s.arg_one = size"),
    "negated": (
        "safe: s.arg_one < s.limit + 1",
        "safe: ~(s.arg_one < s.limit + 1) | (s.arg_one == 0)\naction set: s.limit == 0 -> s.arg_one = 1",
    ),
    "negated conjunct": (
        "safe: s.arg_one < s.limit + 1",
        "safe: ~((s.arg_one < s.limit + 1) & (s.arg_one > 0))\naction set: s.limit == 0 -> s.arg_one = 1",
    ),
    "beside it": ("safe: s.arg_one < s.limit + 1", "safe: (s.arg_one < s.limit + 1) & (s.limit <= s.arg_two)"),
}


@pytest.mark.parametrize("name", STABLE_EDITS)
def test_a_wrong_use_of_a_stable_part_is_not_proved(prover_of, name):
    assert not prover_of(STABLE).proves(STABLE.replace(*STABLE_EDITS[name]))


def test_a_stable_part_needs_a_theorem_for_the_step(prover_of):
    assert not prover_of(STABLE).proves(SHRINKING + RAISE)


def test_an_initial_state_inherits_nothing(tmp_path):
    original = "var x: Bool()\naction go: s.x = True\ninvariant safe: ~s.x"
    assert not ForAllSizes(original, tmp_path).proves(f"{original}\ninitial: s.x = True")


def test_one_argument_does_not_stand_for_two(prover_of):
    original = STABLE.replace("s.arg_one < s.limit + 1", "(s.arg_one < s.limit + 1) | (s.limit <= s.arg_one)")
    copy = original.replace("limit <= s.arg_one", "limit <= s.arg_two") + "action set: s.limit == 0 -> s.arg_one = size"
    assert not prover_of(original).proves(copy)


def test_an_argument_has_the_type_of_the_theorem(tmp_path):
    original = (
        STABLE.replace("arg_one arg_two: Range(0, size)", "arg_one: Range(0, 3)")
        .replace("s.arg_one < s.limit + 1", "s.limit + s.arg_one != 5")
        .replace("s.limit < size -> s.limit += 1", "s.limit == 0 -> s.limit = 1")
    )
    copy = original.replace("Range(0, 3)", "Range(0, 4)") + "action set: s.limit == 0 -> s.arg_one = 4"
    assert not AtFixedBounds(original, tmp_path).proves(copy)


def test_a_change_has_its_keys_and_its_number_of_replicas():
    system = System(staged(WRONG))
    inheritance = AllSizesInheritance(describe_variables([]), system)
    step = system.steps[0]
    changes = inheritance.describe_step(step, []).changes
    assert inheritance.describe_step(replace(step, skolem_count=1), []).changes != changes
    system.unknown_at["x",] = f.negate(system.unknown_at["x",])
    assert inheritance.describe_step(step, []).changes != changes
