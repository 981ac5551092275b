"""What fe1738d7 and fc8fc837 stored still opens: projects, traces with calls or prompt runs, scenarios and mutants."""

import json
import re
import shutil
import tarfile
from pathlib import Path

import pytest
from command_line import allow_memory, schema, tidegauge
from source_tree import ROOT
from walks import said

from tidegauge import Run
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.terminal import Terminal
from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.spec import Known, load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

RECORDS = ROOT / "tests/data/releases"
RELEASES = ("fe1738d7", "fc8fc837")
#: For each recorded spec, the content hash of its protocol in that release. Checkpoints depend on it.
HASHES = dict(
    f"{release}/{line}".split()
    for release in RELEASES
    for line in (RECORDS / release / "projects.txt").read_text(encoding="utf-8").splitlines()
)


@pytest.fixture(scope="module")
def released(tmp_path_factory):
    folder = tmp_path_factory.mktemp("releases")
    for release in RELEASES:
        with tarfile.open(RECORDS / release / "files.tar.xz") as archive:
            archive.extraction_filter = getattr(tarfile, "data_filter", None)
            archive.extractall(folder / release)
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
    patterns = ("fe1738d7/projects/*/*.toml", "fe1738d7/rules/*/*.toml", "fc8fc837/*/*/*.toml")
    specs = [path for pattern in patterns for path in released.glob(pattern)]
    assert {path.relative_to(released).as_posix() for path in specs} == set(HASHES)


@pytest.mark.slow
@pytest.mark.parametrize("spec", HASHES)
def test_a_project_keeps_its_protocol(released, spec):
    assert load_spec(released / spec).protocol().content_hash == HASHES[spec]


@pytest.mark.slow
def test_a_project_has_the_same_protocol_and_run_with_a_star_import(released):
    shutil.copytree(released / "fc8fc837/projects/machine", "star")
    design = Path("star/machine.py")
    text, count = re.subn(r"(?<=model\.plain import )(\([^)]*\)|.*)", "*", design.read_text(encoding="utf-8"))
    design.write_text(text, encoding="utf-8")
    assert count
    assert (
        load_spec(Path("star/machine.toml")).protocol().content_hash == HASHES["fc8fc837/projects/machine/machine.toml"]
    )
    run = Run(design)
    run.initial(leader="A")
    assert run.state.quorum.leader == "A"


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["fe1738d7/projects/machine", "fe1738d7/projects/protocol", "fc8fc837/projects/machine"]
)
def test_a_project_of_new_passes_the_gate(released, name):
    ended = tidegauge("gate", str(released / name), "--workers=1", allow_memory(2))
    assert ended.code == 0, ended.out


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        *(f"fe1738d7/calls/{name}" for name in ("counter", "lease", "race", "store")),
        *(f"fc8fc837/{name}" for name in ("calls/ticket", "calls/race", "prompt/snapshot", "prompt/timeout")),
    ],
)
def test_a_trace_with_calls_or_a_prompt_run_opens_whole(released, name):
    (spec,) = (released / name).glob("*.toml")
    assert_opens_whole(spec.with_name("trace.json"), spec)
    assert load(spec.with_name("trace.json"), Known(spec=load_spec(spec))).trace.is_counterexample


@pytest.mark.slow
@pytest.mark.parametrize("name", ["lease", "quorum", "race", "ticket"])
def test_a_scenario_of_the_explorer_still_means_the_walk_that_was_saved_with_it(released, name):
    folder = released / "fc8fc837/scenarios" / name
    spec = load_spec(folder / "machine.toml")
    scenarios = run_scenarios(spec)
    assert {scenario.name for scenario in scenarios} == {path.stem for path in folder.glob("walk-*.json")} != set()
    for scenario in scenarios:
        assert scenario.failure == ""
        assert scenario.trace.states == load(folder / f"{scenario.name}.json", Known(spec=spec)).trace.states


@pytest.mark.slow
@pytest.mark.parametrize("name", ["race", "ticket"])
def test_the_explorer_takes_each_step_of_a_scenario_by_its_name(released, name):
    spec = load_spec(released / "fc8fc837/scenarios" / name / "machine.toml")
    terminal = Terminal(Explorer(spec, spec.protocol(), ()), Walk(), 80)
    printed = said(terminal, *spec.document.data["scenarios"]["walk-1"]["steps"], "scenario walk-1")
    assert printed in spec.files[0].read_text(encoding="utf-8")


@pytest.mark.slow
def test_each_counterexample_in_a_table_of_mutants_opens_whole(released):
    folder = released / "fe1738d7"
    table = json.loads((folder / "documents/machine-mutants.json").read_bytes())
    caught_mutants = [mutant for mutant in table["mutants"] if mutant["trace"]]
    assert len(caught_mutants) == 3
    for mutant in caught_mutants:
        assert_opens_whole(folder / "mutants" / mutant["trace"], folder / "mutants" / mutant["file"])


@pytest.mark.parametrize(("release", "count"), [("fe1738d7", 6), ("fc8fc837", 4)])
def test_the_documents_match_the_current_schema(released, release, count):
    paths = sorted((released / release / "documents").iterdir())
    assert len(paths) == count
    for path in paths:
        schema("result").validate(json.loads(path.read_bytes()))
