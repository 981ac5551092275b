"""The cache of single steps: it spares what was proved, and changes no result."""

import random
from pathlib import Path

import pytest
from command_line import tidegauge
from mutant_models import mutated
from shipped import ALL_SPECS, choose_covering_specs
from strategies import predicate, protocol_of, update
from tiny_protocols import cases, never_refute, source, tiny

from tidegauge.checker import library
from tidegauge.checker.base.cache import DIRECTORY_VARIABLE, NO_CACHE, Cache
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.processes import WorkResult
from tidegauge.checker.commands.suite import gate
from tidegauge.checker.core.prove import inductive_step, step_cache
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.core.prove.reductions.stage import reduce_protocol
from tidegauge.checker.core.prove.rounds import certificates
from tidegauge.checker.core.result.mutants import mutants_of
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, SpecError, UsageError
from tidegauge.model.language import Bool, Enum, Map
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Step

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.fixture
def cache(tmp_path, monkeypatch):
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path / "own"))
    return Cache(tmp_path / "own")


@pytest.fixture
def asked(monkeypatch):
    """The number of goals of each question that reaches a solver in this process."""
    counts, confirms = [], inductive_step._StepChecker._is_quickly_proved

    def counted(checker, step, kept, goals):
        counts.append(len(goals))
        return confirms(checker, step, kept, goals)

    monkeypatch.setattr(inductive_step._StepChecker, "_is_quickly_proved", counted)
    return counts


def proof(text, cache=NO_CACHE, **more):
    model = tiny(text) if isinstance(text, str) else text
    return prove_inductive(model, model.invariants, cache=cache, **more)


def is_complete(found):
    return found.in_domains and not found.dropped


SAFE = """
    var x y z: Bool()
    var n: Range(0, 2)
    var m: Range(0, 2)
    var out: Range(0, 2)
    var log: Sequence(Range(0, 1), 1)
    action copy: s.y -> s.x = True
    action set: s.z = True
    action clear: s.x = False
    action pass_on: s.out = s.n
    action count: s.m < 2 -> s.m = s.m + 1
    action lower: s.n < s.m -> s.m = s.m - 1
    action both: s.y & s.z -> s.x = True
    action write: s.log.length == 0 -> s.log.append(1)
    invariant p: ~s.x
    invariant q: ~s.y
"""
EDITS = {
    "guard": ("s.y -> s.x", "s.z -> s.x"),
    "further update": ("set: s.z = True", "set: s.z = True; s.x = True"),
    "assigned cell": ("set: s.z", "set: s.x"),
    "assigned value": ("s.x = False", "s.x = True"),
    "operation": ("s.y & s.z", "s.y | s.z"),
    "constant": ("s.m + 1", "s.m + 2"),
    "order of arguments": ("s.n < s.m", "s.m < s.n"),
    "lowest value": ("n: Range(0, 2)", "n: Range(-1, 2)"),
    "highest value of a cell that is read": ("n: Range(0, 2)", "n: Range(0, 3)"),
    "highest value of an assigned cell": ("out: Range(0, 2)", "out: Range(0, 1)"),
    "model error": ("s.log.length == 0 -> ", ""),
    "claim": ("p: ~s.x", "p: ~s.z"),
    "further claim": ("q: ~s.y", "q: ~s.y\ninvariant r: ~s.z"),
    "hypothesis": ("invariant q: ~s.y", ""),
    "initial state": ("q: ~s.y", "q: ~s.y\ninitial: s.y = True"),
    "step that breaks the hypothesis": ("q: ~s.y", "q: ~s.y\naction spoil: s.y = True"),
}


@pytest.mark.parametrize(("old", "new"), cases(EDITS))
def test_an_edit_that_breaks_the_proof(old, new, cache):
    edited = SAFE.replace(old, new)
    assert (is_complete(proof(SAFE, cache)), is_complete(proof(edited))) == (True, False)
    assert proof(edited, cache) == proof(edited, cache) == proof(edited)


SORTED = SAFE + "var e: Enum('E', ('a', 'b'))\naction choose: s.e = 'b'"
# With the goals of each question: the domains, the normal form, and the claims.
HARMLESS = {
    "nothing": ("", "", []),
    "variable": ("var x y", "var first x y", []),
    "name": ("action copy", "action duplicate", []),
    "guard": ("s.y -> s.x", "s.y, ~s.z -> s.x", [4]),
    "action": ("action set", "action unset: s.z = False\naction set", [4]),
    "lemma": ("invariant p", "invariant t: ~s.x | s.z\ninvariant p", [1] * 9),
    "sort": ("Enum('E'", "Enum('F'", [4]),
}


@pytest.mark.parametrize(("old", "new", "goals"), cases(HARMLESS))
def test_only_what_changed_is_asked(old, new, goals, cache, asked):
    proof(SORTED, cache)
    asked.clear()
    assert (is_complete(proof(SORTED.replace(old, new), cache)), asked) == (True, goals)


def test_each_step_is_asked_what_is_left_of_it(cache):
    first = "var x y: Bool()\naction a: s.y = False\ninvariant p: ~s.x\n"
    proof(first, cache)
    assert proof(first + "action b: s.x = True\ninvariant q: ~s.y", cache).names == ("Q",)


def test_an_entry_has_its_whole_hypothesis(cache):
    model = tiny(SAFE)
    for claims in (model.invariants[1:], model.invariants):
        assert is_complete(prove_inductive(model, claims, cache=cache))
    assert prove_inductive(model, model.invariants[:1], cache=cache).names == ()


def test_what_was_given_is_not_assumed_later(cache):
    model = tiny(SAFE)
    given = prove_inductive(model, model.invariants[1:])
    assert prove_inductive(model, model.invariants[:1], given=given, cache=cache).names == ("Q", "P")
    assert prove_inductive(model, model.invariants[:1], cache=cache).names == ()


def test_a_step_that_symmetry_skipped_is_not_stored(cache):
    text = "var up: Set(Node)\nvar x: Bool()\naction a(n: Node): s.up.add(n); s.x = {}\ninvariant p: ~s.x"
    assert proof(text.format("False"), cache, symmetry=True).steps_checked == 1
    assert proof(text.format("n == 'C'"), cache, symmetry=True).names == ()


def test_cells_that_print_alike_are_told_apart(cache):
    variables = {"m": Map(Enum("K", ("a", "a][b")), Map(Enum("L", ("c", "b][c")), Bool()))}
    cells = protocol_of(variables).cells
    assert str(cells[1].path) == str(cells[2].path)
    for cell, names in ((1, ("P",)), (2, ())):
        step = Step(0, "a", (), (), (update(cells[cell], ex.TRUE),))
        model = protocol_of(variables, [step], [predicate("P", ex.negate(cells[2].read()))], initial=[(0,) * 4])
        assert proof(model, cache).names == names


def test_an_undecided_step_is_not_stored(cache, monkeypatch):
    never_refute(monkeypatch)
    assert [proof("var x: Bool()\naction a: s.x = True\ninvariant p: ~s.x", cache).names for _ in "12"] == [(), ()]


@pytest.mark.parametrize("part", ["code_hash", "version_of"])
def test_another_prover_uses_no_entry(part, cache, asked, monkeypatch):
    proof(SAFE, cache)
    monkeypatch.setattr(step_cache, part, lambda _: "another")
    proof(SAFE, cache)
    assert asked == [4] * 16


def test_a_smaller_budget_uses_no_entry(cache):
    assert is_complete(proof(SAFE, cache))
    assert not is_complete(proof(SAFE, cache, budget=0))


@pytest.mark.parametrize("content", [b"", b"\n\n", b"\xff\xfe", b"domains", b"[1, 2]"])
def test_a_damaged_entry_proves_no_claim(content, cache):
    proof(SAFE, cache)
    for path in (cache.directory / "steps").iterdir():
        cache.store("steps", path.name, content)
    assert proof(SAFE.replace("invariant q: ~s.y", ""), cache).names == ()


@pytest.mark.slow
def test_workers_fill_and_use_the_cache(cache, asked, monkeypatch):
    monkeypatch.setattr(inductive_step, "WORTH_SHARING", 0)
    edited = SAFE + "invariant r: ~s.z"
    shared = [proof(text, cache, workers=2) for text in (SAFE, edited)]
    assert (asked, proof(SAFE, cache), asked) == ([], shared[0], [])
    assert shared == [proof(SAFE), proof(edited)]


def test_the_lemmas_of_reductions_use_the_cache(cache, asked):
    text = "var x y: Bool()\naction a: s.y = ~s.y\ninvariant p: ~s.x\nlemma q: ~s.x\nnormaliser forget: s.x = False\n"
    for each in (text, text + "witness w: s.y"):
        assert reduce_protocol(tiny(each), None, cache=cache).protocol.rewrites
    assert len(asked) == 1


def passes(*words):
    return lambda cache: tidegauge(*words, "own.toml", "--workers=1", *["--no-cache"] * (not cache)).code == 0


CALLERS = {
    "certify": passes("certify"),
    "check": passes("check", "--method", "auto"),
    "gate": passes("gate"),
    "library-certify": lambda cache: library.certify("own.toml", cache=cache).proved,
    "library-check": lambda cache: library.check("own.toml", method="auto", cache=cache).methods == {"P": "proof"},
}


@pytest.mark.parametrize("caller", CALLERS)
def test_no_cache_neither_reads_nor_writes(caller, cache, asked, monkeypatch):
    """The model has too many states for a short search to make the proof unnecessary."""
    text = "var x: Bool()\nvar m: Map(Node, Range(0, 59))\naction a(n: Node): s.m[n] < 59 -> s.m[n] += 1\n"
    Path("own.py").write_text(source(text + "initial: s.m['A'] = 1\ninvariant p: ~s.x\nlemma q: ~s.x"))
    spec = 'title = "Own"\nprotocol = "own.py:tiny"\ninvariants = ["P"]\n[certify]\n[expect]\nP = "holds"\n'
    Path("own.toml").write_text(spec)
    monkeypatch.setattr(gate, "side_by_side", in_this_process)

    def questions(uses_cache):
        asked.clear()
        assert CALLERS[caller](uses_cache)
        return len(asked)

    assert (every := questions(False)) > 0
    assert not cache.directory.exists()
    assert questions(True) > 0
    assert [questions(True), questions(False)] == [0, every]


def in_this_process(work, pieces, _stopped, done, *_, **__):
    for number, piece in enumerate(pieces):
        done(number, WorkResult(work(*piece)))


# Whole certificates are compared: what is proved, what is dropped in which order, and each counterexample.


SMALL = {"replicas": 2, "min_insync": 2, "log_size": 2, "records": 2, "epochs": 3, "crashes": 1}


def small(name):
    """Equal bounds make specs share steps, which is where a cache can go wrong. Some specs need their own."""
    spec = load_spec(name).window()
    try:
        spec = spec.changed({key: min(value, SMALL[key]) for key, value in spec.used_bounds().items() if key in SMALL})
        return spec.full_protocol(), spec.invariants
    except (ModelError, SpecError, UsageError):
        return load_spec(name).window().full_protocol(), spec.invariants


@pytest.mark.slow
@pytest.mark.usefixtures("cache")
@pytest.mark.parametrize(
    ("names", "mutants"),
    [
        pytest.param(["kraft/kip-966", "kraft/unclean-taken-for-clean-broken"], 2, id="sample"),
        pytest.param(choose_covering_specs(ALL_SPECS), 100, id="all-features"),
    ],
)
def test_proofs_agree_with_and_without_the_cache(names, mutants, asked):
    dice, (original, selected) = random.Random(1), small("kraft/kip-966")
    subjects = [*names, *dice.sample(mutants_of(original.selecting(selected, [])), mutants)]
    dice.shuffle(subjects)
    goals_asked, verdicts = {False: 0, True: 0}, set()
    for each in subjects:
        model, wanted = small(each) if each in names else (mutated(original.selecting(selected, []), each), selected)
        found = []
        for options in (Options(cache=False), Options(cache=True)):
            asked.clear()
            found.append(list(certificates(model, model.selecting(wanted).invariants, options, options.clock(SILENT))))
            goals_asked[options.cache] += sum(asked)
        assert found[0] == found[1], each
        verdicts.add(set(wanted) <= set(found[0][-1].names))
    assert verdicts == {False, True}
    assert goals_asked[True] < 0.9 * goals_asked[False], "too little was reused to show anything"
