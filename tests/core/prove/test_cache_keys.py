"""Every part of every cache key behind a proof or a result: when it changes, the stored entry is not used."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from tiny_protocols import cases, distances, source, tiny
from unjudged import check_protocol

from tidegauge.checker.base import cache as caching
from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.checker.commands.suite import cache_keys, result_cache
from tidegauge.checker.commands.suite.cache_keys import answer_key, cheap_key, content_of, exact_key
from tidegauge.checker.commands.suite.result_cache import StoredOutcome, describe_search_mode
from tidegauge.checker.core.prove import prover
from tidegauge.checker.core.prove.prover import prove_symmetry, symmetry_by_sat
from tidegauge.checker.core.prove.reductions import stage
from tidegauge.checker.core.prove.reductions.stage import declarations_key, reduce_protocol
from tidegauge.checker.core.search.compile import native, toolchain
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.explore.core import search_loop
from tidegauge.checker.core.search.reduced import probe
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import InternalError
from tidegauge.model.language.expr import negate
from tidegauge.model.language.parts import Situation

pytestmark = pytest.mark.usefixtures("elsewhere")


class Asked(Exception):
    pass


class Spy:
    """A cache that ends the work as soon as it is asked for an entry."""

    def load(self, kind, key):
        raise Asked(kind, key)


def key_asked(work):
    with pytest.raises(Asked) as asked:
        work(Spy())
    return asked.value.args


def edit(monkeypatch, module, function, argument=None):
    """Makes `function`, as `module` imports it, give another answer for this argument only."""
    real = getattr(module, function)
    monkeypatch.setattr(module, function, lambda *given: "edited" if given in ((), (argument,)) else real(*given))


MODEL = """
    var up: Set(Node)
    var x y junk: Bool()
    var left: Range(0, 3)
    initial: s.left = 3
    action a(n: Node): ~s.x -> s.x = True; s.up.add(n)
    action b: ~s.y -> s.y = True
    invariant safe: ~(s.x & s.y)
    witness seen: s.y
    lemma first: s.left >= 0
    lemma last: ~s.junk
    late a: False
    late b: s.x
    normaliser tidy: s.left > 0 -> s.junk = False
    normaliser sweep(v: Range(0, 1)): s.left > v -> s.junk = v == 0
    renaming forget: s.x, s.y -> s.junk = False
"""
PROTOCOL_EDITS = {
    "domain": ("left: Range(0, 3)", "left: Range(0, 4)"),
    "initial": ("s.left = 3", "s.left = 2"),
    "guard": ("b: ~s.y ->", "b: s.y ->"),
    "update": ("s.y = True", "s.y = False"),
    "invariant": ("~(s.x & s.y)", "~(s.x | s.y)"),
    "witness": ("seen: s.y", "seen: s.x"),
    "invariant-or-witness": ("witness seen", "invariant seen"),
}
DECLARATION_EDITS = {
    "first-lemma": ("s.left >= 0", "s.left >= 1"),
    "last-lemma": ("last: ~s.junk", "last: s.junk"),
    "lemma-name": ("lemma last", "lemma other"),
    "first-late": ("late a: False", "late a: s.y"),
    "last-late": ("late b: s.x", "late b: ~s.x"),
    "late-action": ("late a: False\n    late b: s.x", "late b: s.x"),
    "normaliser-guard": ("tidy: s.left > 0", "tidy: s.left > 1"),
    "normaliser-update": ("s.left > 0 -> s.junk", "s.left > 0 -> s.x"),
    "last-pass": ("s.junk = v == 0", "s.junk = v >= 0"),
    "normaliser-mode": ("normaliser tidy:", "normaliser tidy [taken]:"),
    "last-normaliser-mode": ("sweep(v: Range(0, 1)):", "sweep(v: Range(0, 1)) [taken]:"),
    "normaliser-or-renaming": ("renaming forget", "normaliser forget"),
    "renaming": ("s.x, s.y -> s.junk", "s.x -> s.junk"),
}


def edited(change):
    assert change[0] in MODEL
    return tiny(MODEL.replace(*change))


def named(*tables):
    return [pytest.param(change, id=name) for table in tables for name, change in table.items()]


def with_declared(model, **changes):
    return replace(model, reductions=lambda: replace(model.reductions(), **changes))


# Symmetry


def symmetry_key(model, **named):
    return key_asked(lambda cache: prove_symmetry(model, cache=cache, **named))


@pytest.mark.parametrize("change", named(PROTOCOL_EDITS))
def test_symmetry_key_has_the_protocol(change):
    assert symmetry_key(edited(change)) != symmetry_key(tiny(MODEL))


def test_symmetry_key_has_the_budget():
    assert symmetry_key(tiny(MODEL), budget=5) != symmetry_key(tiny(MODEL)) == symmetry_key(tiny(MODEL))


@pytest.mark.parametrize("part", ["scalarsets", "actions"])
def test_symmetry_key_has_what_is_permuted_even_under_one_content_hash(part):
    model, other = tiny(MODEL), replace(tiny(MODEL))
    vars(other).update(content_hash=model.content_hash, scalarsets=model.scalarsets)
    vars(other)[part] = ()
    assert symmetry_key(other) != symmetry_key(model)


def test_a_stored_certificate_with_a_further_attempt_is_proved_afresh(tmp_path):
    model, cache = tiny('var up: Set(Node)\ninvariant odd: s.up.has("A")'), Cache(tmp_path)
    fresh = prove_symmetry(model, cache=cache)
    stored = json.loads(cache.load(*symmetry_key(model)))
    stored["attempts"].append({**stored["attempts"][-1], "image": [1, 2, 0]})
    cache.store(*symmetry_key(model), json.dumps(stored).encode())
    assert prove_symmetry(model, cache=cache) == fresh


# Reductions


def reductions_key(model, symmetry=None, **named):
    return key_asked(lambda cache: reduce_protocol(model, symmetry, cache=cache, **named))


@pytest.mark.parametrize("change", named(PROTOCOL_EDITS, DECLARATION_EDITS))
def test_reductions_key_has(change):
    assert reductions_key(edited(change)) != reductions_key(tiny(MODEL))


@pytest.mark.parametrize("other", [{"budget": 5}, {"settled": ["Safe"]}, {"settled": ["Seen"]}], ids=str)
def test_reductions_key_has_the_argument(other):
    assert reductions_key(tiny(MODEL), **other) != reductions_key(tiny(MODEL)) == reductions_key(tiny(MODEL))


def test_reductions_key_has_the_step_that_is_late():
    model = tiny(MODEL)
    late = model.reductions().late["b", ()]
    keys = {reductions_key(with_declared(model, late={step: late})) for step in (("a", (0,)), ("a", (1,)), ("b", ()))}
    assert len(keys) == 3


def test_a_late_condition_proved_for_one_action_is_not_used_for_another(tmp_path):
    text = """var x y z: Bool()
        action a: ~s.x -> s.x = True
        action b: ~s.y -> s.y = True
        action c: s.x -> s.z = True
        invariant safe: ~s.z
        late {}: s.x"""
    sound, wrong = (reduce_protocol(tiny(text.format(name)), None, cache=Cache(tmp_path)) for name in "bc")
    assert [each.is_used for each in sound.certificate.results] == [True]
    assert distances(wrong.protocol) == {"Safe": 2}


def test_reductions_key_has_the_lemmas_listed_among_the_reductions():
    model = tiny(MODEL)
    assert len({reductions_key(with_declared(model, lemmas=(each,))) for each in model.lemmas}) == 2


def test_a_reduction_proved_without_symmetry_is_not_used_with_it(tmp_path):
    model, cache = tiny('var up: Set(Node)\nnormaliser forget: s.up.remove("A")'), Cache(tmp_path)
    assert reduce_protocol(model, None, cache=cache).protocol.rewrites
    assert not reduce_protocol(model, symmetry_by_sat(model, 100), cache=cache).protocol.rewrites


def test_reductions_key_distinguishes_groups_of_one_size():
    model = tiny(MODEL)
    keys = set()
    for node in "AC":
        certificate = symmetry_by_sat(tiny(f'{MODEL}witness odd: s.up.has("{node}")'), 100)
        object.__setattr__(certificate, "model_hash", model.content_hash)
        keys.add(reductions_key(model, certificate))
    assert len(keys) == 2


STORED = {
    "refuted": ("var x: Bool()\naction a: s.x = True\ninvariant p: ~s.x\nnormaliser forget: s.x = False", 100),
    "unknown": ("var x: Bool()\naction a: s.x = True\ninvariant p: ~s.x\nnormaliser forget: s.x = False", 0),
    "proved": (MODEL, 100),
}


@pytest.mark.parametrize(("text", "budget"), cases(STORED))
def test_stored_reductions_equal_fresh_ones(text, budget, tmp_path, monkeypatch):
    fresh = reduce_protocol(tiny(text), None, cache=Cache(tmp_path), budget=budget)
    monkeypatch.delattr("tidegauge.checker.core.prove.reductions.selection.prove_reductions")
    again = reduce_protocol(tiny(text), None, cache=Cache(tmp_path), budget=budget)
    assert (again, distances(again.protocol)) == (fresh, distances(tiny(text)))


@pytest.mark.parametrize("content", [b"", b"[1]", b'[{"name": "forget", "kind": "normaliser", "about": ""}]'])
def test_damaged_reductions_are_proved_afresh(content, tmp_path):
    model, cache = tiny(STORED["refuted"][0]), Cache(tmp_path)
    cache.store(*reductions_key(model), content)
    assert reduce_protocol(model, None, cache=cache) == reduce_protocol(model, None)


def test_a_stored_unknown_symmetry_stays_unknown(tmp_path):
    model = tiny('var up: Set(Node)\ninvariant odd: s.up.has("A") | ~s.up.has("B")')
    fresh, again = (prove_symmetry(model, budget=1, cache=Cache(tmp_path)) for _ in range(2))
    assert (again.from_cache, again, again.certificate.group.is_trivial) == (True, fresh, True)


# The probe


def probe_key(model, symmetry=None, **limits):
    def work(cache):
        options = type("Spied", (Options,), {"kept": lambda _: cache})(**limits)
        probe.probe(model, symmetry, options, options.clock(SILENT))

    return key_asked(work)


@pytest.mark.parametrize("limits", [{"reduce_above": 5}, {"depth": 5}, {"fail_fast": True}], ids=str)
def test_probe_key_has_the_limit(limits):
    assert probe_key(tiny(MODEL), **limits) != probe_key(tiny(MODEL)) == probe_key(tiny(MODEL))


def test_probe_key_has_the_protocol_and_the_group():
    model = tiny(MODEL)
    keys = probe_key(model), probe_key(edited(PROTOCOL_EDITS["guard"])), probe_key(model, symmetry_by_sat(model, 100))
    assert len(set(keys)) == 3


def test_a_stored_trace_that_violates_nothing_is_not_believed():
    with pytest.raises(InternalError):
        probe._restore_from_cache(tiny(MODEL), {"Safe": [tiny(MODEL).initial[0], []]})


# Machine code


def native_key(model, group=None):
    return key_asked(lambda cache: native.compile_native(model, Packing(model), group, cache))


def test_native_key_has_the_protocol_its_rewrites_its_group_and_its_range_checks():
    model = tiny(MODEL)
    checked = tuple(
        replace(step, updates=tuple(replace(u, proved=False) for u in step.updates)) for step in model.steps
    )
    partial = symmetry_by_sat(tiny(MODEL + 'witness odd: s.up.has("A")'), 100).group
    keys = [
        *(native_key(model, group) for group in (None, partial, symmetry_by_sat(model, 100).group)),
        native_key(edited(PROTOCOL_EDITS["guard"])),
        native_key(replace(model, rewrites=model.reductions().normalisers[0].passes)),
        native_key(replace(model, steps=checked)),
    ]
    assert len(set(keys)) == len(keys)


def loop_key(words=1):
    return key_asked(lambda cache: search_loop._load_kernels(search_loop.LinkLoop, "link_kernels", words, cache))


def test_loop_key_has_the_width_of_a_state():
    assert loop_key(1) != loop_key(2)


# The gate's results

KAFKA = load_spec("published/kip-320")
KEYS = {
    "symmetry": lambda: symmetry_key(tiny(MODEL)),
    "reductions": lambda: reductions_key(tiny(MODEL)),
    "probe": lambda: probe_key(tiny(MODEL)),
    "native": lambda: native_key(tiny(MODEL)),
    "loop": loop_key,
    "cheap": lambda: cheap_key(KAFKA, "on"),
    "exact": lambda: exact_key(KAFKA, "on", "content"),
}
LIBRARIES = ("llvmlite", "numpy", "python-sat", "scipy", "z3-solver")
TOOLS = [
    ("symmetry", prover, "code_hash", prover.__name__),
    ("symmetry", prover, "version_of", "z3-solver"),
    ("reductions", stage, "code_hash", stage.__name__),
    ("reductions", stage, "version_of", "python-sat"),
    ("probe", probe, "code_hash", probe.__name__),
    ("native", native, "code_hash", native.__name__),
    ("native", toolchain, "machine", None),
    ("loop", search_loop, "code_hash", search_loop.__name__),
    ("loop", search_loop, "code_hash", search_loop.MODULES["link_kernels"]),
    ("loop", toolchain, "machine", None),
    ("cheap", cache_keys, "source_hash", None),
    ("exact", cache_keys, "engine_hash", None),
    *((key, cache_keys, "version_of", library) for key in ("cheap", "exact") for library in LIBRARIES),
]


@pytest.mark.parametrize(("key", "module", "function", "argument"), TOOLS, ids=[f"{t[0]}-{t[2]}-{t[3]}" for t in TOOLS])
def test_key_has_the_tool(key, module, function, argument, monkeypatch):
    monkeypatch.setattr(cache_keys, "_list_library_versions", cache_keys._list_library_versions.__wrapped__)
    before = KEYS[key]()
    edit(monkeypatch, module, function, argument)
    assert KEYS[key]() != before


@pytest.mark.parametrize(
    ("file", "is_engine"),
    [
        ("checker/core/prove/sat.py", True),
        ("model/language/expr.py", True),
        ("model/study/roles/leader.py", False),
    ],
)
def test_source_hashes_have(file, is_engine, monkeypatch):
    source, engine, sources = caching.source_hash(), caching.engine_hash(), caching._hash_all_sources()
    assert file in sources
    monkeypatch.setattr(caching, "_hash_all_sources", lambda: {**sources, file: "edited"})
    assert (caching.source_hash.__wrapped__() != source, caching.engine_hash.__wrapped__() != engine) == (
        True,
        is_engine,
    )


@pytest.mark.parametrize(
    ("module", "imported"),
    [(prover, "smt.py"), (prover, "normal_form.py"), (stage, "normalisers.py"), (stage, "circuit.py")],
)
def test_a_code_hash_has_what_is_imported_late_or_indirectly(module, imported, monkeypatch):
    before, read = caching.code_hash(module.__name__), caching._read
    monkeypatch.setattr(caching, "_read", lambda file: read(file) + b"\n" * (Path(file).name == imported))
    assert caching.code_hash.__wrapped__(module.__name__) != before


@pytest.mark.parametrize(
    "other",
    [
        pytest.param(replace(KAFKA, name="other"), id="name"),
        pytest.param(
            replace(KAFKA, protocol_source=KAFKA.changed(features={"election": "unclean"}).protocol_source), id="rules"
        ),
        pytest.param(replace(KAFKA, protocol_source=KAFKA.changed({"epochs": 2}).protocol_source), id="bounds"),
        pytest.param(replace(KAFKA, invariants=KAFKA.invariants[1:]), id="invariants"),
        pytest.param(replace(KAFKA, reachable=KAFKA.reachable[1:]), id="witnesses"),
        pytest.param(replace(KAFKA, exact_counts=not KAFKA.exact_counts), id="exact-counts"),
        pytest.param(replace(KAFKA, unbounded=("epochs",)), id="unbounded"),
    ],
)
def test_result_keys_have_the_spec(other):
    assert cheap_key(other, "on") != cheap_key(KAFKA, "on")
    assert exact_key(other, "on", "content") != exact_key(KAFKA, "on", "content")


def test_result_keys_have_the_options_and_the_content():
    spec = replace(KAFKA, counts=None)
    options = [Options(), Options(symmetry="off"), Options(symmetry="audit"), Options(reductions=False)]
    modes = [describe_search_mode(spec, each) for each in options]
    assert len({cheap_key(spec, mode) for mode in modes}) == 4
    assert len({exact_key(spec, mode, content) for mode in modes for content in "ab"}) == 8


def test_the_answer_key_has_all_that_steers_a_check_and_no_resource(monkeypatch):
    specs = [KAFKA, *(replace(KAFKA, **each) for each in ({"expect": {}}, {"never_enabled": ("a",)}, {"counts": None}))]
    options = [Options(method="auto"), Options(fail_fast=True), Options(max_states=9), Options(_until=frozenset("a"))]
    keys = [answer_key(each, Options()) for each in specs] + [answer_key(KAFKA, each) for each in options]
    keys += [answer_key(KAFKA, Options(), "more")]
    assert answer_key(KAFKA, Options(time_limit=9, memory_limit=9, processes=9, workers=9)) == keys[0]
    edit(monkeypatch, cache_keys, "_hash_shipped_traces")
    assert len({*keys, answer_key(KAFKA, Options())}) == len(keys) + 1


def test_no_answer_is_kept_for_custom_code():
    assert answer_key(own_spec(PLAIN), Options()) is None


PLAIN = "var y junk: Bool()\naction b: s.y = True\ninvariant safe: ~s.junk\n"


def own_spec(text):
    Path("own.py").write_text(source(text))
    Path("more.py").write_text(
        "from tidegauge.model.language import *\n@invariant\ndef more(state):\n    return ~state.junk\n"
    )
    Path("own.toml").write_text(
        'title = "Own"\nprotocol = "own.py:tiny"\nown_invariants = "more.py"\ninvariants = ["Safe"]\n'
    )
    return load_spec("own.toml")


@pytest.mark.parametrize("file", ["own.py", "more.py"])
def test_cheap_key_has_every_file_of_code(file):
    spec = own_spec(PLAIN)
    before = cheap_key(spec, "on")
    Path(file).write_text(Path(file).read_text() + "\n")
    assert cheap_key(spec, "on") not in (before, None)
    Path(file).unlink()
    assert cheap_key(spec, "on") is None


@pytest.mark.parametrize("change", named(PROTOCOL_EDITS, DECLARATION_EDITS))
def test_content_has(change):
    assert content_of(edited(change)) != content_of(tiny(MODEL))
    assert declarations_key(edited(change)) != declarations_key(tiny(MODEL))


def test_content_has_the_protocol_without_reductions_too():
    plain, other = (replace(each, reductions=None) for each in (tiny(MODEL), edited(PROTOCOL_EDITS["guard"])))
    assert content_of(plain) != content_of(other)


def test_content_has_the_possible_actions():
    model = tiny(MODEL)
    other = replace(model, actions=(replace(model.actions[0], possible=False), *model.actions[1:]))
    assert content_of(other) != content_of(model)


def test_content_has_the_situations():
    model = tiny(MODEL + "witness again: s.x")
    (invariant,) = model.invariants
    first = Situation(invariant.formula, None, "summary", "bound")
    situations = [
        first,
        replace(first, bound="other"),
        replace(first, summary="other"),
        replace(first, formula=replace(first.formula, expr=negate(first.expr))),
        *(replace(first, formula=each.formula) for each in model.witnesses[:2]),
    ]
    contents = {content_of(replace(model, invariants=(replace(invariant, situations=(each,)),))) for each in situations}
    assert len(contents) == len(situations)


def test_only_complete_results_are_kept_and_they_come_back_whole(tmp_path, monkeypatch):
    outcome = check_protocol(
        tiny(MODEL + "action never: s.junk -> s.y = True\ninvariant calm: ~s.junk"), Options(symmetry="off")
    )
    outcome, cache = (
        replace(outcome.without_traces(), reductions=reduce_protocol(tiny(MODEL), None).certificate.results),
        Cache(tmp_path),
    )
    stopped = replace(outcome.explored, stopped=Stopped.MAX_STATES)
    inconclusive = outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, "why", Stopped.TIME_LIMIT))
    monkeypatch.setattr(result_cache, "_build_protocol_key", lambda *_: "key")
    monkeypatch.setattr(Options, "kept", lambda _: cache)

    def offer(result):
        return result_cache.recall_or_search(None, Options(), lambda: result)

    complete = StoredOutcome(outcome, {"Safe": "trace"}, outcome.explored)
    stopped_outcome = replace(outcome, explored=stopped)
    for result in (
        StoredOutcome(stopped_outcome),
        StoredOutcome(outcome, unreduced=stopped),
        StoredOutcome(inconclusive),
    ):
        assert offer(result) == (result, False)
    assert offer(complete) == (complete, False)
    again, is_cached = offer(None)
    assert is_cached
    assert (again.traces, again.unreduced) == ({"Safe": "trace"}, outcome.explored)
    for part in ("explored", "symmetry", "invariants", "witnesses", "never_enabled", "reductions"):
        assert getattr(again.outcome, part) == getattr(outcome, part)
    cache.store("decided", "key", json.dumps({"explored": 1}).encode())
    assert offer(complete) == (complete, False)
