"""Specs, traces, documents and projects of earlier releases still work. See `tests/data/releases/README.md`."""

import json
import re
import shutil
import subprocess
import sys
import tarfile
from dataclasses import asdict
from pathlib import Path

import pytest
from command_line import allow_memory, schema, tidegauge
from source_tree import ROOT
from whole_documents import load_differences

from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.core.trace.trace_file import load, read_document, render, trace_path
from tidegauge.checker.decide.judgement import require_expectations
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.conform import run_files
from tidegauge.checker.study.operations.conform.difference_file import difference_document
from tidegauge.checker.study.overview import checks
from tidegauge.model.language.evaluate import step_text

FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH = "84beac0", "8675894", "4490167", "2d996a79", "13c8ed7a", "2b5f52e4"
SEVENTH, EIGHTH, NINTH = "45f1759e", "94d1a521", "9647c38b"
TENTH = "dd5dfb49"
ELEVENTH = "7978ee96"
TWELFTH = "0919f64b"
THIRTEENTH = "16069db5"
#: Their archives have only what changed.
BUILDS_ON = {FOURTH: THIRD, FIFTH: FOURTH, SIXTH: FIFTH, SEVENTH: SIXTH, EIGHTH: SEVENTH, NINTH: EIGHTH, TENTH: NINTH}
BUILDS_ON[ELEVENTH] = TENTH
BUILDS_ON[TWELFTH] = ELEVENTH
BUILDS_ON[THIRTEENTH] = TWELFTH

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.fixture(scope="module")
def released(tmp_path_factory):
    folder = tmp_path_factory.mktemp("releases")
    for release in (FIRST, SECOND, THIRD, *BUILDS_ON):
        if release in BUILDS_ON:
            for part in ("specs", "counterexamples", "documents"):
                shutil.copytree(folder / BUILDS_ON[release] / part, folder / release / part)
        with tarfile.open(ROOT / "tests/data/releases" / release / "files.tar.xz") as archive:
            archive.extraction_filter = getattr(tarfile, "data_filter", None)
            archive.extractall(folder / release)
    return folder


def python(*arguments):
    done = subprocess.run([sys.executable, *arguments], capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "count"),
    [
        (FIRST, 61),
        (SECOND, 108),
        (THIRD, 173),
        (FOURTH, 188),
        (FIFTH, 212),
        (SIXTH, 218),
        (SEVENTH, 223),
        (EIGHTH, 225),
        (NINTH, 226),
        (TENTH, 227),
    ],
)
def test_every_spec_loads_and_checks_what_it_expects(released, release, count):
    paths = sorted((released / release).glob("specs/*/*.toml"))
    assert len(paths) == count
    for spec in map(load_spec, paths):
        require_expectations(spec)
        assert set(spec.expect) == set(spec.invariants)


NEWEST_FIRST = (*reversed(BUILDS_ON), THIRD, SECOND, FIRST)


def contents(path):
    """The bytes of a spec, and those of the stored files that it names: a local base, code and traces."""
    text = path.read_bytes()
    if path.suffix != ".toml":
        return text
    named = (path.parent / name for name in re.findall(r'"([\w./-]+\.(?:toml|py|json))[":]', text.decode()))
    return text, *(contents(each) for each in named if each.is_file())


def test_every_recorded_release_is_listed():
    """`test_released_projects.py` opens the files of fe1738d7 and fc8fc837, whose records have no shipped spec."""
    recorded = {path.parent.name for path in ROOT.glob("tests/data/releases/*/files.tar.xz")}
    assert recorded == {*NEWEST_FIRST, "fe1738d7", "fc8fc837"}


@pytest.mark.slow("16069db5", "94d1a521", "45f1759e")
@pytest.mark.parametrize("release", NEWEST_FIRST)
def test_each_distinct_spec_loads_and_checks_what_it_expects(released, release):
    """A spec that a later release has unchanged is loaded only there."""
    later = NEWEST_FIRST[: NEWEST_FIRST.index(release)]
    loaded = {contents(path) for each in later for path in (released / each).glob("specs/*/*.toml")}
    paths = sorted((released / release).glob("specs/*/*.toml"))
    assert paths
    for spec in (load_spec(path) for path in paths if contents(path) not in loaded):
        require_expectations(spec)
        assert set(spec.expect) == set(spec.invariants)


def test_every_shipped_spec_and_counterexample_keeps_its_name(released):
    folder = released / THIRTEENTH
    names = {f"{path.parent.name}/{path.stem}" for path in folder.glob("specs/*/*.toml")}
    assert names - set(shipped_specs()) == set()
    assert all(trace_path(path.stem).name == path.name for path in folder.glob("counterexamples/*"))


@pytest.mark.slow("84beac0-*-114", "8675894-*-192")
@pytest.mark.parametrize(
    ("release", "pattern", "count"),
    [
        (FIRST, "brokers-kip-497-broken-*", 4),
        (FIRST, "*", 114),
        (SECOND, "*", 192),
    ],
)
def test_every_trace_opens_whole(released, release, pattern, count):
    paths = sorted((released / release / "counterexamples").glob(pattern))
    assert len(paths) == count
    for path in paths:
        stored, trace = json.loads(path.read_bytes()), load(path).trace
        assert [step.action for step in trace.steps] == [step["action"] for step in stored["steps"]]
        assert (trace.predicate.name, trace.is_counterexample) == (stored["invariant"], True)


@pytest.mark.slow("4490167-*-235", "2d996a79-*-16", "13c8ed7a-*-21", "2b5f52e4-*-4", "45f1759e-*-1")
@pytest.mark.parametrize(
    ("release", "pattern", "count"),
    [
        (THIRD, "lifecycle-kafka-5634-*", 2),
        (THIRD, "*", 235),
        (FOURTH, "losses-raised-min-isr-*", 1),
        (FOURTH, "*", 16),
        (FIFTH, "*", 21),
        (SIXTH, "*", 4),
        (SEVENTH, "*", 1),
    ],
)
def test_every_compact_trace_opens_whole(released, release, pattern, count):
    paths = sorted((released / release / "counterexamples").glob(pattern))
    if release in BUILDS_ON:
        earlier = {path.read_bytes() for path in (released / BUILDS_ON[release] / "counterexamples").iterdir()}
        paths = [path for path in paths if path.read_bytes() not in earlier]
    assert len(paths) == count
    for path in paths:
        stored, trace = json.loads(path.read_bytes()), load(path).trace
        assert [step_text(trace.protocol, step) for step in trace.steps] == stored["steps"]
        assert (trace.predicate.name, trace.is_counterexample) == (stored["invariant"], True)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "pattern", "count"),
    [
        (THIRD, "*-5634-*", 1),
        (THIRD, "published-*", 4),
        (THIRD, "*", 13),
        (FOURTH, "releases-kafka-4.4-No*", 1),
        (FOURTH, "too-wide-*", 1),
        (FOURTH, "*", 14),
        (FIFTH, "careful-crash*", 1),
        (FIFTH, "strong-*", 3),
        (FIFTH, "*", 6),
        (SIXTH, "strong-*", 3),
        (SIXTH, "examples-replication-*", 3),
        (SEVENTH, "*", 2),
    ],
)
def test_every_full_trace_opens_whole(released, release, pattern, count):
    paths = sorted((released / release / "traces").glob(pattern))
    assert len(paths) == count
    for path in paths:
        stored, opened = json.loads(path.read_bytes()), load(path)
        schema("trace").validate(stored)
        again = json.loads(render(opened.trace, opened.spec))
        for key in ("steps", "invariant", "witness", "loop"):
            assert again.get(key) == stored.get(key)
        assert fields(stored) - fields(again) == set()
        if release in BUILDS_ON:
            assert (opened.warning, again["states"]) == ("", stored["states"])


@pytest.mark.slow
def test_a_trace_of_a_design_that_commits_by_itself_opens_whole(released):
    folder = released / FIFTH / "own-commit"
    arguments = ("--spec", str(folder / "spec.toml"), "--format", "json", "-o", "again.json")
    assert tidegauge("export", str(folder / "trace.json"), *arguments).code == 0
    stored, again = (json.loads(path.read_bytes()) for path in (folder / "trace.json", Path("again.json")))
    assert stored["steps"][-1]["action"] == "commit_by_quorum"
    assert (again["steps"], again["states"]) == (stored["steps"], stored["states"])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "name", "project"),
    [
        *(
            (each, "edited/trace.json", "machines/edited")
            for each in (SEVENTH, EIGHTH, NINTH, TENTH, ELEVENTH, TWELFTH, THIRTEENTH)
        ),
        (SEVENTH, "query.json", ROOT / "tests/data/releases" / SEVENTH / "machine"),
        (NINTH, "action.json", "projects/machine"),
        (NINTH, "scenario.json", "projects/declared"),
        (TENTH, "pairs/trace.json", "machines/pairs"),
    ],
)
def test_a_trace_of_a_machine_opens_whole(released, release, name, project):
    path = released / release / "machines" / name
    arguments = ("--spec", str(released / release / project / "machine.toml"), "--format", "json", "-o", "again.json")
    assert tidegauge("export", str(path), *arguments).code == 0
    stored, again = (json.loads(each.read_bytes()) for each in (path, Path("again.json")))
    assert (again["steps"], again["states"]) == (stored["steps"], stored["states"])


@pytest.mark.parametrize("release", [FIRST, SECOND, THIRD, *BUILDS_ON])
def test_stored_documents_match_the_current_schema(released, release):
    folder = released / release / "documents"
    for kind in json.loads((folder / "commands.json").read_bytes()):
        schema("result").validate(json.loads((folder / f"{kind}.json").read_bytes()))


@pytest.mark.parametrize(("release", "more"), [(THIRD, ()), (FOURTH, ("kafka-run", "fuzz", "fuzz-against"))])
def test_there_is_a_record_of_every_kind_of_document(released, release, more):
    documents = [json.loads(path.read_bytes()) for path in (released / release).glob("*/*.json")]
    kinds = "trace steps result comparison proof list gate diff mutation sweep simulation conformance differences disk"
    wanted = {f"tidegauge/{kind}/1" for kind in (*kinds.split(), "assessment", "certification", "lab", *more)}
    assert {each["schema"] for each in documents if "schema" in each} == wanted


@pytest.mark.parametrize(
    ("release", "name"),
    [
        (THIRD, "lab"),
        (FIFTH, "all-sizes"),
        (SIXTH, "crashes"),
        (SIXTH, "policy"),
        *((SEVENTH, name) for name in ("policy", "recovery", "machine", "machine-edited")),
        *((EIGHTH, name) for name in ("machine", "machine-edited")),
        *((NINTH, name) for name in ("machine", "machine-edited", "declared", "declared-gate")),
        *((NINTH, name) for name in ("lemmas", "lemmas-unproved", "lemmas-violated", "lemmas-guessed")),
        *((TENTH, name) for name in ("machine-edited", "pairs")),
        (ELEVENTH, "machine-edited"),
        *((TWELFTH, name) for name in ("machine", "machine-edited")),
        *((THIRTEENTH, name) for name in ("machine", "machine-edited", "protocol", "lost-response", "lowered")),
        *((FOURTH, name) for name in ("lab", "fuzz", "fuzz-against", "overview", "all-sizes")),
    ],
)
def test_documents_of_long_runs_match_the_current_schema(released, release, name):
    schema("result").validate(json.loads((released / release / f"documents/{name}.json").read_bytes()))


def test_stored_runs_of_kafka_open_whole(released):
    paths = sorted((released / FOURTH / "kafka-runs").iterdir())
    assert len(paths) == 3
    for path in paths:
        stored = read_document(path, run_files.SCHEMA, "run")
        version, events = run_files.stored_run(stored, path)
        assert (version, [asdict(each) for each in events]) == (stored["kafka"], stored["events"])


@pytest.mark.parametrize("release", [SECOND, THIRD, FOURTH])
def test_stored_findings_about_real_brokers_open_whole(released, release):
    folder = released / release / "documents"
    schema("result").validate(json.loads((folder / "conformance.json").read_bytes()))
    again = difference_document(*load_differences(folder / "differences.json"))
    assert json.loads(json.dumps(again)) == json.loads((folder / "differences.json").read_bytes())
    assert len(load_spec(folder / "disk.toml").protocol_source.initial.replicas) == 3


def fields(value, path=""):
    """The paths of a document's keys. Names of invariants are data, and become `*`."""
    if isinstance(value, dict):
        return {path}.union(
            *(fields(part, f"{path}.{'*' if key[0].isupper() else key}") for key, part in value.items())
        )
    return {path}.union(*(fields(part, path) for part in value)) if isinstance(value, list) else {path}


@pytest.mark.slow
def test_documents_only_gain_fields(released, monkeypatch):
    monkeypatch.chdir(released / THIRD / "documents")
    lost = set()
    for kind, command in json.loads((released / THIRD / "documents/commands.json").read_bytes()).items():
        current = json.loads(tidegauge(*command.split(), "--json", "-").out)
        for path in released.glob(f"*/documents/{kind}.json"):
            lost |= fields(json.loads(path.read_bytes()), kind) - fields(current, kind)
    assert not lost


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "project", "options"),
    [
        ("lemmas-unproved", "machines/unproved", []),
        ("lemmas-violated", "machines/edited", []),
        ("lemmas-guessed", "machines/guessed", ["--replicas=2", "--guess"]),
        ("lemmas", "projects/machine", ["--replicas=2"]),
    ],
)
def test_the_document_of_lemmas_only_gains_fields(released, name, project, options):
    stored = json.loads((released / NINTH / f"documents/{name}.json").read_bytes())
    bounds = ("--log-size=1", "--records=1", "--epochs=2", "--crashes=1", "--losses=1")
    machine = released / NINTH / project / "machine.py"
    current = json.loads(tidegauge("lemmas", str(machine), *bounds, *options, "--workers=1", "--json=-").out)
    assert (current["schema"], current["proved"]) == (stored["schema"], stored["proved"])
    assert fields(stored) - fields(current) == set()


def cells(document, keys):
    rows = ((row["spec"], row["invariants"]) for row in document["results"])
    return {(spec, name): [cell[key] for key in keys] for spec, row in rows for name, cell in row.items()}


@pytest.mark.slow("True")
@pytest.mark.parametrize("is_checked", [False, True])
def test_the_overview_keeps_its_rows_and_cells(released, is_checked, monkeypatch):
    """Checking takes minutes. Without it, each cell is inconclusive, but still has its place and bounds."""
    if not is_checked:
        monkeypatch.setattr(checks, "replay_or_check", lambda spec, *_: unfinished(spec.invariants, Stopped.TIME_LIMIT))
    tidegauge("overview", "--workers", "1", "--json", "overview.json")
    now = json.loads(Path("overview.json").read_bytes())
    keys = ("bounds", "verdict", "steps") if is_checked else ("bounds",)
    for release, count in ((FOURTH, 18), (FIFTH, 34)):
        then = json.loads((released / release / "documents/overview.json").read_bytes())
        assert len(cells(then, keys)) == count
        assert {place: cells(now, keys).get(place) for place in cells(then, keys)} == cells(then, keys)
        assert set(then["invariants"]) <= set(now["invariants"])
        assert not is_checked or fields(then) - fields(now) == set()


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "policy",
        "rule",
        "mechanism",
    ],
)
@pytest.mark.parametrize("release", [FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH])
def test_the_projects_that_new_made_pass(released, release, name, monkeypatch):
    monkeypatch.chdir(shutil.copytree(released / release / "projects" / name, name, symlinks=True))
    if (release, name) == (FOURTH, "rule"):  # its bounds are too small
        assert "(raise records)" in tidegauge("gate", ".", "--workers", "1").unwrapped
        Path("rule.toml").write_text(Path("rule.toml").read_text("utf-8").replace("records = 1", "records = 2"))
    ended = tidegauge("gate", ".", "--workers", "1")
    assert ended.code == 0, ended.out
    assert name != "policy" or "2 passed" in python("-m", "pytest", "-q").stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "declared",
        "machine",
        "messages",
    ],
)
def test_a_machine_that_declares_its_assumptions_passes_the_gate(released, name):
    project = released / NINTH / "projects" / name
    ended = tidegauge("gate", str(project), "--workers", "1", allow_memory(2))
    assert ended.code == 0, ended.out


@pytest.mark.slow
@pytest.mark.parametrize("name", ["machine", "storage", "protocol"])
def test_a_recent_machine_or_other_protocol_passes_the_gate(released, name, monkeypatch):
    monkeypatch.chdir(released / THIRTEENTH / "projects" / name)
    ended = tidegauge("gate", ".", "--workers", "1", allow_memory(2))
    assert ended.code == 0, ended.out
    if name == "protocol":
        python("-m", "pytest", "-q")


@pytest.mark.slow
def test_a_project_of_the_first_release_passes(released, monkeypatch):
    monkeypatch.chdir(shutil.copytree(released / FIRST / "project", "project"))
    ended = tidegauge("gate", ".", "--workers", "1")
    assert ended.code == 0, ended.out
    # Python itself imports a test, so that file needs the changelog's upgrade step.
    test = Path("test_oldproj.py")
    test.write_text(test.read_text("utf-8").replace("from checker.", "from tidegauge.checker."), "utf-8")
    assert "2 passed" in python("-m", "pytest", "-q").stdout
