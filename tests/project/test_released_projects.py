"""What release fe1738d7 stored still opens: a project of each kind, traces with calls, and a table of mutants."""

import json
import tarfile
from pathlib import Path

import pytest
from command_line import allow_memory, schema, tidegauge
from source_tree import ROOT

from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

RECORD = ROOT / "tests/data/releases/fe1738d7"
#: For each recorded spec of `new`, the content hash of its protocol in that release. Checkpoints depend on it.
HASHES = dict(line.split() for line in (RECORD / "projects.txt").read_text(encoding="utf-8").splitlines())


@pytest.fixture(scope="module")
def released(tmp_path_factory):
    folder = tmp_path_factory.mktemp("release")
    with tarfile.open(RECORD / "files.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(folder)
    return folder


def assert_opens_whole(trace, spec):
    ended = tidegauge("export", str(trace), "--spec", str(spec), "--format", "json", "-o", "again.json")
    assert ended.code == 0, ended.err
    stored, again = (json.loads(path.read_bytes()) for path in (trace, Path("again.json")))
    # A step of a call has gained the parameters that choose its queue.
    for step, stored_step in zip(again["steps"], stored["steps"], strict=True):
        assert step["action"] == stored_step["action"]
        assert step["parameters"].items() >= stored_step["parameters"].items()
    assert again["states"] == stored["states"]
    assert again["invariant"] == stored["invariant"]


def test_every_recorded_project_has_a_hash(released):
    specs = [*released.glob("projects/*/*.toml"), *released.glob("rules/*/*.toml")]
    assert {path.relative_to(released).as_posix() for path in specs} == set(HASHES)


@pytest.mark.slow
@pytest.mark.parametrize("spec", HASHES)
def test_a_project_of_new_keeps_its_protocol(released, spec):
    assert load_spec(released / spec).protocol().content_hash == HASHES[spec]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["machine", "protocol"])
def test_a_project_of_new_passes_the_gate(released, name):
    ended = tidegauge("gate", str(released / "projects" / name), "--workers=1", allow_memory(2))
    assert ended.code == 0, ended.out


@pytest.mark.slow
@pytest.mark.parametrize("name", ["counter", "lease", "race", "store"])
def test_a_trace_with_calls_opens_whole(released, name):
    (spec,) = (released / "calls" / name).glob("*.toml")
    assert_opens_whole(spec.with_name("trace.json"), spec)


@pytest.mark.slow
def test_each_counterexample_in_a_table_of_mutants_opens_whole(released):
    table = json.loads((released / "documents/machine-mutants.json").read_bytes())
    caught_mutants = [mutant for mutant in table["mutants"] if mutant["trace"]]
    assert len(caught_mutants) == 3
    for mutant in caught_mutants:
        assert_opens_whole(released / "mutants" / mutant["trace"], released / "mutants" / mutant["file"])


@pytest.mark.parametrize("name", ["counter", "lease", "race", "store", "machine-mutants", "protocol-gate"])
def test_a_document_matches_the_current_schema(released, name):
    schema("result").validate(json.loads((released / f"documents/{name}.json").read_bytes()))
