"""Specs: what the shipped ones say, how a file extends another, how one is changed, how large one may be."""

from __future__ import annotations

import os
import pickle
from pathlib import Path
from typing import Any

import pytest
from shipped import FOR_ALL_SIZES
from spec_files import BASE, assert_names, bounds_of, message, variant_of, written

from tidegauge.checker.base import shipped_files as data
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.cli.options import ModelChoice
from tidegauge.checker.cli.specs import standing_specs
from tidegauge.checker.spec import Expectation, ExpectedCounts, Spec, load_shipped, load_spec, spec_for_trace
from tidegauge.checker.spec.protocol_source import MOST_INDIVIDUALS
from tidegauge.checker.study.spec.size import estimate
from tidegauge.model.errors import SourceLocation, SpecError, TidegaugeError, TraceError, UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Every test works in a directory of its own, so that messages name files without their folders."""
    monkeypatch.chdir(tmp_path)
    return tmp_path


# The shipped specs


@pytest.mark.slow
def test_the_published_specs_are_shipped_in_reading_order() -> None:
    shipped = load_shipped()
    published = [spec.name for spec in shipped if spec.name.startswith("published/")]
    assert published == list(NAMED_VARIANTS)[:5]
    assert shipped == load_shipped(is_trusted=True)
    # Here, because it needs the same protocols staged.
    assert {spec.name for spec in standing_specs((), ModelChoice({}, {}, ()))} <= {spec.name for spec in shipped}


@pytest.mark.slow(
    "examples/flush-before-ack",
    "examples/late-fetch-response",
    "examples/logless-witness",
    "examples/longest-log-election",
    "examples/start-at-tiered-offset",
    "examples/majority-commit",
    "examples/add-and-remove-replicas",
    "examples/rebuild-from-remote",
)
@pytest.mark.parametrize("name", data.shipped_specs())
def test_every_shipped_spec_is_complete(name: str) -> None:
    spec = load_spec(name)
    assert spec.name == name
    assert spec.is_as_written
    assert spec.title
    assert spec.source
    assert spec.reachable, "a spec without witnesses may hold because nothing happens"
    assert set(spec.expect) == set(spec.invariants)
    if name.startswith(("current/", "strong/", "policies/", "releases/", "exercised/", "lifecycle/", "losses/")):
        return  # pinned counts would switch reductions off
    if name == FOR_ALL_SIZES or spec.method in ("quick", "all-sizes") or spec.invariants == ("Recoverability",):
        return  # too large for a search
    assert spec.counts is not None
    assert None not in (spec.counts.distinct, spec.counts.depth, spec.counts.generated)
    if spec.counts.orbits is None:
        assert "initial" in spec.document.data or spec.protocol().wants_fairness


def test_expectations_are_those_of_tlc() -> None:
    spec = load_spec("kip-320")
    assert bounds_of(spec) == Bounds(replicas=3, log_size=2, records=2, epochs=3)
    assert spec.counts == ExpectedCounts(distinct=737_794, orbits=123_311, depth=26, generated=1_929_153)
    assert set(spec.expect.values()) == {Expectation()}
    assert load_spec("kip-279").expect["WeakIsr"] == Expectation(10)
    assert load_spec("kip-101").expect["StrongIsr"] == Expectation(10)


def test_an_expectation_speaks() -> None:
    texts = {Expectation(): "holds", Expectation(1): "violated in 1 step", Expectation(8): "violated in 8 steps"}
    assert {expected: expected.text for expected in texts} == texts
    assert [expected.verdict for expected in texts] == [Verdict.HOLDS, Verdict.VIOLATED, Verdict.VIOLATED]


def test_a_shipped_spec_has_several_names() -> None:
    by_path = load_spec(data.specs_folder() / "study/published" / "kip-320.toml")
    assert by_path.name == "published/kip-320"
    assert by_path == load_spec("kip-320") == load_spec("published/kip-320")


def test_shipped_data_is_found_in_a_wheel_too(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (folder / "specs" / "own").mkdir(parents=True)
    written(BASE, "specs/own/only.toml")
    written(BASE, "specs/no-spec.toml")  # only folders hold specs
    monkeypatch.setattr("tidegauge.checker.base.shipped_files._WHEEL_DATA", folder)
    assert (data.specs_folder(), data.counterexamples_folder()) == (folder / "specs", folder / "counterexamples")
    assert load_spec("only").path == Path("specs/own/only.toml")
    assert list(data.shipped_specs()) == ["own/only"]


def test_an_ambiguous_name_is_refused(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for kind in ("crash", "published"):
        (folder / "specs" / kind).mkdir(parents=True)
        written(BASE, f"specs/{kind}/same.toml")
    monkeypatch.setattr("tidegauge.checker.base.shipped_files._WHEEL_DATA", folder)
    assert_names(message("same"), "crash/same published/same")
    assert load_spec("crash/same").name == "crash/same"
    extending = message(written('extends = "same"'))
    assert_names(extending, "my.toml:1: crash/same published/same")


# What a file says


def test_everything_a_file_says_is_kept() -> None:
    text = BASE.replace("[bounds]", 'source = "KIP-1"\nnotes = """\nTwo\nlines."""\n[bounds]') + "[quick]\nepochs = 1\n"
    spec = load_spec(written(text))
    assert (spec.name, spec.title, spec.source, spec.notes) == ("my", "A spec of the tests", "KIP-1", "Two\nlines.")
    assert variant_of(spec) == NAMED_VARIANTS["published/kip-320"].changed({"truncation": "published-kip-101"})
    assert spec.features == {"truncation": "published-kip-101"}
    assert spec.all_features() == {
        **spec.all_features(),
        "truncation": "published-kip-101",
        "synchrony": "leader-epoch",
    }
    assert bounds_of(spec) == Bounds(replicas=2, epochs=2)
    assert bounds_of(spec.at_quick_bounds()) == Bounds(replicas=2, epochs=1)
    assert (spec.invariants, spec.reachable, spec.never_enabled) == (
        ("WeakIsr", "StrongIsr"),
        ("SecondElection",),
        ("write",),
    )
    assert spec.expect == {"WeakIsr": Expectation(), "StrongIsr": Expectation(9)}
    assert spec.counts == ExpectedCounts(distinct=100)


def test_little_is_required() -> None:
    spec = load_spec(written('title = "t"\nvariant = "published/kip-320"\ninvariants = ["WeakIsr"]\n'))
    assert (bounds_of(spec), spec.quick_source, spec.features) == (Bounds(), None, {})
    assert (spec.reachable, spec.never_enabled, spec.expect, spec.counts) == ((), (), {}, None)


def test_a_rule_of_the_variant_itself_is_no_difference() -> None:
    spec = load_spec(written(BASE.replace("published-kip-101", "matching-prefix")))
    assert spec.features == {}


def test_a_policy_of_ones_own_is_looked_for_beside_the_spec() -> None:
    Path("sub").mkdir()
    variant = 'title = "mine"\nvariant = "brokers/kip-320"\ninvariants = ["WeakIsr"]\n'
    written(f'{variant}features.truncation = "policy.py"\n', "sub/mine.toml")
    written("from tidegauge.model.kafka.truncation.policies.kip_101 import cut\n", "sub/policy.py")
    written('extends = "sub/mine.toml"\n')
    for spec in (load_spec("my.toml"), load_spec("sub/mine.toml")):
        assert (spec.features, spec.policy) == ({"truncation": "policy.py"}, Path("sub/policy.py"))


def test_keys_know_their_lines() -> None:
    spec = load_spec(written(BASE))
    assert spec.place("bounds", "epochs") == SourceLocation("my.toml", 9)
    assert spec.place("bounds", "records") == SourceLocation("my.toml", 7)
    assert spec.place("quick", "records") == SourceLocation("my.toml", 0)
    assert spec.place_of("StrongIsr") == SourceLocation("my.toml", 16)
    assert spec.changed(invariants=["LeaderInIsr"]).place_of("LeaderInIsr") == SourceLocation("my.toml", 3)
    assert load_spec(written(BASE[: BASE.index("[expect]")])).place_of("StrongIsr") == SourceLocation("my.toml", 3)


def test_a_spec_travels_between_processes() -> None:
    spec = load_spec(written(BASE))
    assert pickle.loads(pickle.dumps(spec)) == spec


@pytest.mark.parametrize(("file", "name"), [("a.b.toml", "a.b"), ("plain", "plain"), ("...toml", "...toml")])
def test_a_file_gives_a_name_that_is_no_path(file: str, name: str) -> None:
    assert load_spec(written(BASE, f"./{file}")).name == name


def test_a_spec_may_come_through_a_pipe() -> None:
    reading, writing = os.pipe()
    os.write(writing, BASE.encode())
    os.close(writing)
    assert load_spec(f"/dev/fd/{reading}").title == "A spec of the tests"
    os.close(reading)


# Extending


def test_a_spec_extends_a_shipped_one_key_by_key() -> None:
    spec = load_spec(
        written('extends = "kip-279"\ntitle = "mine"\n[bounds]\nepochs = 4\n[expect]\nWeakIsr = "holds"\n')
    )
    assert (spec.name, spec.title, spec.source) == ("my", "mine", load_spec("kip-279").source)
    assert bounds_of(spec) == Bounds(epochs=4)
    assert (spec.expect, spec.counts) == ({"WeakIsr": Expectation()}, None)
    assert [path.name for path in spec.files] == ["my.toml", "kip-279.toml"]


def test_expectations_are_inherited_for_the_same_model_only() -> None:
    base = load_spec("kip-279")
    retitled = load_spec(written('extends = "kip-279"\ntitle = "retold"\nbounds.epochs = 3\n'))
    assert (retitled.expect, retitled.counts) == (base.expect, base.counts)
    assert retitled.place_of("WeakIsr") == base.place_of("WeakIsr")
    assert load_spec("kip-966-repaired").notes
    loaded = load_spec(written('extends = "brokers/kip-966-repaired"\ntitle = "retold"\n'))
    assert (loaded.title, loaded.notes) == ("retold", "")  # notes are about the rules of one spec
    narrowed = load_spec(written('extends = "kip-279"\ninvariants = ["WeakIsr"]\n'))
    assert (narrowed.expect, narrowed.counts) == ({"WeakIsr": Expectation(10)}, base.counts)
    for change in ("bounds.epochs = 2", 'features.truncation = "high-watermark"', 'variant = "published/kip-320"'):
        other = load_spec(written(f'extends = "kip-279"\n{change}\n'))
        assert (other.expect, other.counts) == ({}, None)


def test_specs_extend_files_beside_them() -> None:
    Path("sub").mkdir()
    written(BASE, "sub/base.toml")
    written('extends = "base.toml"\n[expect]\nStrongIsr = { violated = 12 }\n', "sub/middle.toml")
    spec = load_spec(written('extends = "sub/middle.toml"\nreachable = []\n[expect.counts]\norbits = 50\n'))
    assert (spec.reachable, spec.expect["StrongIsr"]) == ((), Expectation(12))
    assert spec.counts == ExpectedCounts(distinct=100, orbits=50)
    assert spec.files == (Path("my.toml"), Path("sub/middle.toml"), Path("sub/base.toml"))
    assert [str(spec.place("expect", name)) for name in ("WeakIsr", "StrongIsr", "counts")] == [
        "sub/base.toml:15",
        "sub/middle.toml:3",
        "my.toml:3",
    ]


def test_an_error_is_reported_where_it_was_made() -> None:
    written(BASE.replace("epochs = 2", "epochs = 0"), "base.toml")
    written('extends = "base.toml"\n[bounds]\nlog_size = 1')
    assert message("my.toml").startswith("base.toml:9:")
    written('extends = "base.toml"\n[bounds]\nepochs = "many"')
    assert message("my.toml").startswith("my.toml:3:")


@pytest.mark.parametrize(
    ("extends", "expected"),
    [
        ('"my.toml"', "my.toml:1: my.toml extends"),
        ('"./b.toml"', "c.toml:2: my.toml extends b.toml"),
        ('"kip-302"', "my.toml:1: 'kip-302' 'published/kip-320'"),
        ('"b"', "my.toml:1: 'b' 'b.toml'"),
        (
            '"kip-320.toml"',
            "my.toml:1: 'kip-320.toml' 'published/kip-320'",
        ),
        ("3", "my.toml:1: extends base.toml"),
        ('"a\\u0000"', "my.toml:1: extends base.toml"),
        ('"empty.toml"', "empty.toml: empty variant invariants"),
    ],
    ids=["itself", "circle", "mistyped", "no-suffix", "missing", "number", "nul", "broken-base"],
)
def test_a_base_that_cannot_be_had(extends: str, expected: str) -> None:
    written('extends = "c.toml"', "b.toml")
    written('# round\nextends = "my.toml"', "c.toml")
    written("", "empty.toml")
    assert_names(message(written(f"extends = {extends}\n")), expected)


# Changing


@pytest.fixture
def spec() -> Spec:
    return load_spec("kip-279")


def test_other_bounds_or_features_are_another_model(spec: Spec) -> None:
    smaller = spec.changed(bounds={"epochs": 2, "replicas": 2})
    assert bounds_of(smaller) == Bounds(replicas=2, epochs=2)
    fenced = spec.changed(features={"synchrony": "leader-epoch"})
    assert fenced.features == {"synchrony": "leader-epoch"}
    for changed in (smaller, fenced):
        assert (changed.is_as_written, changed.expect, changed.counts) == (False, {}, None)
        assert (changed.invariants, changed.name) == (spec.invariants, spec.name)


def test_the_same_bounds_and_features_are_no_change(spec: Spec) -> None:
    assert spec.changed() == spec
    assert spec.changed({"epochs": 3}, {"synchrony": "leader"}, list(spec.invariants)) == spec


def test_a_bound_counts_while_the_rules_look_at_it() -> None:
    crashing = BASE.replace("[bounds]", "[bounds]\ncrashes = 2").replace("published-kip-101", "kip-279")
    crashing = crashing.replace("published/kip-320", "brokers/kip-320")
    spec = load_spec(written(crashing.replace("[features]", '[features]\ncrash = "process"')))
    assert spec.all_bounds()["crashes"] == 2
    assert bounds_of(spec.changed(features={"crash": "none"})) == Bounds(replicas=2, epochs=2)
    assert spec.changed(bounds={"crashes": 0}).all_bounds()["crashes"] == 0
    assert load_spec("kip-320").changed(bounds={"crashes": 0}) == load_spec("kip-320")


def test_selected_invariants_keep_their_expectations(spec: Spec) -> None:
    narrowed = spec.changed(invariants=["WeakIsr", "WeakIsr"])
    assert (narrowed.invariants, narrowed.expect) == (("WeakIsr",), {"WeakIsr": Expectation(10)})
    assert narrowed.is_as_written
    assert spec.counts is not None
    assert narrowed.counts == ExpectedCounts(spec.counts.distinct, None, spec.counts.depth, spec.counts.generated)
    assert narrowed.protocol().invariant_names == ("WeakIsr",)


def test_actions_that_a_changed_variant_lacks_are_forgotten() -> None:
    spec = load_spec(written(BASE)).changed(features={"truncates": "lazily", "synchrony": "record-epoch"})
    assert spec.never_enabled == ("write",)
    written('extends = "kip-320-first-try"\nnever_enabled = ["truncate"]\n')
    assert load_spec("my.toml").changed(features={"truncates": "at-adoption"}).never_enabled == ()


def test_quick_bounds() -> None:
    text = BASE + "[quick]\nepochs = 1\n"
    quick = load_spec(written(text)).at_quick_bounds()
    assert (bounds_of(quick), quick.is_as_written) == (Bounds(replicas=2, epochs=1), False)
    same = load_spec("kip-320")
    assert same.at_quick_bounds() is same


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"bounds": {"replica": 2}}, "'replica' 'replicas'"),
        ({"bounds": {"epochs": 0}}, "epochs 1000"),
        ({"features": {"synchroni": "leader"}}, "'synchroni' 'synchrony'"),
        ({"features": {"log_size": "x"}}, "'x'"),
        ({"bounds": {"crashes": 1}}, "--crashes --replicas"),
        ({"invariants": ["weak_isr"]}, "invariant 'weak_isr' 'WeakIsr'"),
        ({"invariants": []}, "invariant"),
    ],
    ids=lambda value: next(iter(value)) if isinstance(value, dict) else "",
)
def test_impossible_changes(spec: Spec, changes: dict[str, Any], expected: str) -> None:
    with pytest.raises(UsageError) as caught:
        spec.changed(**changes)
    assert_names(caught.value, expected)


# Traces


def test_a_trace_names_its_model(spec: Spec) -> None:
    document = {
        "spec": "gone/long-ago",
        "variant": spec.variant_name,
        "features": spec.all_features(),
        "bounds": spec.all_bounds() | {"replicas": 2, "log_size": 1},
    }
    loaded = spec_for_trace(document)
    assert (loaded.name, variant_of(loaded), loaded.features, loaded.path) == (
        "gone/long-ago",
        variant_of(spec),
        {},
        None,
    )
    assert loaded.all_bounds() == document["bounds"]
    assert loaded.full_protocol().invariant_names == loaded.invariants == ("LeaderInIsr", "WeakIsr", "StrongIsr")


@pytest.mark.parametrize(
    ("change", "kind"),
    [
        ({"spec": 3}, TraceError),
        ({"variant": None}, TraceError),
        ({"variant": "published/kip-1"}, UsageError),
        ({"bounds": [2]}, TraceError),
        ({"bounds": {"epochs": "2"}}, UsageError),
        ({"bounds": {"epochs": 900}}, UsageError),
        ({"features": "none"}, TraceError),
        ({"features": {"synchrony": ["leader"]}}, UsageError),
    ],
    ids=str,
)
def test_a_trace_that_names_nothing(spec: Spec, change: dict[str, Any], kind: type[TidegaugeError]) -> None:
    document = {"spec": "s", "variant": spec.variant_name, "features": {}, "bounds": {}} | change
    with pytest.raises(kind):
        spec_for_trace(document).full_protocol()


# Size


@pytest.mark.slow("kraft/kafka-4-messages-(3, 1, 2, 4)")
@pytest.mark.parametrize("bounds", [(1, 1, 1, 1), (3, 1, 2, 4)], ids=str)
@pytest.mark.parametrize("name", NAMED_VARIANTS)
def test_the_estimate_is_what_comes_out(name: str, bounds: tuple[int, int, int, int]) -> None:
    variant, size = NAMED_VARIANTS[name], Bounds(*bounds)
    protocol = kafka(variant, size)
    guessed = estimate(variant, size)
    assert guessed.cells == len(protocol.cells)
    assert guessed.bits == sum(cell.domain.bits for cell in protocol.cells)
    assert guessed.steps >= len(protocol.steps)
    assert not guessed.problems


@pytest.mark.parametrize("replicas", range(1, 6))
def test_five_replicas_are_not_too_many(replicas: int) -> None:
    bounds = Bounds(replicas, log_size=4, records=4, epochs=5)
    merged = (variant for variant in NAMED_VARIANTS.values() if variant.isr_messages == "merged")
    assert not any(estimate(variant, bounds).problems for variant in merged)


def test_huge_bounds_are_refused_before_anything_is_made(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tidegauge.checker.study.spec.source.kafka", lambda *_: pytest.fail("the protocol was staged"))
    spec = load_spec("kip-320").changed(bounds={"replicas": 50, "epochs": 900})
    with pytest.raises(UsageError) as caught:
        spec.protocol()
    assert all(part in str(caught.value) for part in ("50 replicas", "55,078 bits", "2,302,700 possible steps"))


def test_a_file_with_huge_bounds_is_refused_with_its_line() -> None:
    written(BASE.replace("replicas = 2", f"replicas = {MOST_INDIVIDUALS + 1}"))
    with pytest.raises(SpecError, match=r"^my\.toml:7: the bounds .*: 9 replicas \(at most 8\)\. "):
        load_spec("my.toml").protocol()


def test_a_shipped_witness_goes_with_its_feature() -> None:
    shipped = load_spec("kraft/kafka-3")
    changed = shipped.changed(features={"crash": "none"})
    extended = load_spec(written('extends = "kraft/kafka-3"\nfeatures = { crash = "none" }\n'))
    assert set(shipped.reachable) - set(changed.reachable) == {"CrashHappened"}
    assert extended.reachable == changed.reachable
    assert extended.bounds == changed.bounds


def test_a_witness_that_the_user_lists_must_exist() -> None:
    spec = load_spec(written('extends = "kraft/kafka-3"\nreachable = ["CrashHappened"]\n'))
    with pytest.raises(UsageError, match="CrashHappened"):
        spec.changed(features={"crash": "none"})


def test_a_shipped_witness_that_the_users_protocol_lacks_is_an_error() -> None:
    (original,) = load_spec("examples/lock-service").code
    written(original.read_bytes().replace(b"second_holder_writes", b"renamed"), "lock.py")
    with pytest.raises(SpecError, match="SecondHolderWrites"):
        load_spec(written('extends = "examples/lock-service"\nprotocol = "lock.py:fenced"\n'))


@pytest.mark.parametrize("line", ['mechanisms = ["mine.py"]', 'own_invariants = "mine.py"'])
def test_a_shipped_bound_that_the_users_code_may_read_is_not_dropped(line: str) -> None:
    written("def install(model): pass\n", "mine.py")
    features = 'features = { acks = "unobserved", commit_allowed = "always" }'
    with pytest.raises(SpecError, match="min_insync = 1"):
        load_spec(written(f'extends = "kraft/kafka-3"\n{line}\n{features}\n'))
