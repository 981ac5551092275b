"""Checkpoints of earlier releases resume, unless a wrong result was corrected: then the error names the correction.

If a shipped spec fails here, restore its hash, or add the correction to `explore/origin/corrections.py`.
"""

import json
import zipfile
from pathlib import Path

import pytest
from checkpoint_identities import blamed, identity_of, named_in, write_released
from command_line import tidegauge
from reports import finish_outcome
from source_tree import ROOT

from tidegauge.checker.migrations.checkpoints import as_begun
from tidegauge.checker.options import Options
from tidegauge.checker.report.result import result_document
from tidegauge.checker.run import check
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import UsageError

RECORD = ROOT / "tests/data/releases/4490167"

pytestmark = pytest.mark.usefixtures("elsewhere")


def unpacked(name, record=RECORD):
    """The spec of a recorded checkpoint, and the options that resume it."""
    with zipfile.ZipFile(record / "checkpoint.zip") as archive:
        archive.extractall(members=[each for each in archive.namelist() if each.startswith(f"{name}/")])
    search = json.loads(Path(name, "search.json").read_bytes())
    spec = load_spec(search["spec"]).changed(search.get("bounds"), invariants=search.get("invariants"))
    return spec, Options(**search["options"], resume=Path(name, "kept"))


def results(document):
    counts = [document["explored"][key] for key in ("distinct", "generated", "depth", "complete")]
    verdicts = {name: (each["verdict"], each["steps"]) for name, each in document["invariants"].items()}
    return counts, verdicts, document["witnesses"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "corrections"),
    [
        ("retention-plain", ["deletion-exemptions"]),
        ("retention-reduced", ["deletion-exemptions"]),
        ("retention-loss-plain", None),
        ("retention-loss-reduced", None),
        ("kafka-4.3-plain", None),
        ("kafka-4.3-reduced", None),
    ],
)
def test_a_checkpoint_resumes_to_the_result_of_the_release_or_names_the_correction(name, corrections):
    spec, options = unpacked(name)
    marks = (options.resume / "marks").read_bytes()
    try:
        outcome = check(spec, options)
    except UsageError as error:
        found, expected = named_in(error), corrections
    else:
        assert bool(outcome.reductions) is name.endswith("reduced")
        found = results(result_document(finish_outcome(spec, outcome), {}))
        expected = results(json.loads(Path(name, "result.json").read_bytes()))
    assert found == expected
    assert marks
    assert (options.resume / "marks").read_bytes().startswith(marks), "it started again"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "name"),
    [
        ("2d996a79", "kafka-4.4-plain"),
        ("2d996a79", "too-wide-plain"),
        *(("2d996a79", each) for each in ("kafka-4.4-reduced", "truncation-plain", "truncation-reduced")),
        ("13c8ed7a", "careful-plain"),
        ("13c8ed7a", "own-commit-plain"),
        *(("13c8ed7a", each) for each in ("careful-reduced", "own-commit-reduced")),
        ("2b5f52e4", "replication-plain"),
        ("2b5f52e4", "careful-plain"),
        ("45f1759e", "machine-plain"),
        ("94d1a521", "small-plain"),
        ("94d1a521", "late-plain"),
        ("94d1a521", "flush-plain"),
        ("9647c38b", "flush-plain"),
        ("9647c38b", "witness-plain"),
        ("dd5dfb49", "pairs-plain"),
        ("7978ee96", "pairs-plain"),
        ("0919f64b", "pairs-plain"),
        ("16069db5", "pairs-plain"),
        ("16069db5", "storage-plain"),
        ("fc8fc837", "timeout-plain"),
    ],
)
@pytest.mark.required("94d1a521-small-plain")
def test_a_checkpoint_that_records_its_spec_resumes_to_its_result(release, name):
    spec, options = unpacked(name, RECORD.with_name(release))
    marks = (options.resume / "marks").read_bytes()
    outcome = check(spec, options)
    found, expected = (
        result_document(finish_outcome(spec, outcome), {}),
        json.loads(Path(name, "result.json").read_bytes()),
    )
    assert (results(found), found["merged_steps"]) == (results(expected), expected["merged_steps"])
    assert found["warnings"] or release != "13c8ed7a", "these keep rules that have been corrected"
    assert bool(outcome.reductions) is name.endswith("reduced")
    assert marks
    assert (options.resume / "marks").read_bytes().startswith(marks), "it started again"


@pytest.mark.slow
def test_the_command_resumes_a_search_that_was_too_wide_for_messages_and_says_so():
    unpacked("too-wide-plain", RECORD.with_name("2d996a79"))
    arguments = "--replicas=5 --log-size=3 --records=3 --no-symmetry --no-reductions --depth=4 --workers=1"
    ended = tidegauge("check", "releases/kafka-4.3", *arguments.split(), "--resume=too-wide-plain/kept", "--json=-")
    found, expected = json.loads(ended.out), json.loads(Path("too-wide-plain/result.json").read_bytes())
    assert (results(found), found["merged_steps"]) == (results(expected), expected["merged_steps"])


@pytest.mark.parametrize(
    ("name", "bounds"),
    [("lifecycle/retention", {"epochs": 3}), ("lifecycle/retention", {"crashes": 2}), ("lifecycle/compaction", {})],
)
def test_no_correction_is_named_for_another_spec_or_other_bounds(name, bounds):
    _, options = unpacked("retention-plain")
    symmetry = json.loads((options.resume / "identity").read_bytes())["symmetry"]
    today = identity_of(load_spec(name).changed(bounds=bounds)) | {"symmetry": symmetry}
    assert blamed(options.resume, today)[1] == []


def recorded_specs():
    for line in (RECORD / "specs.txt").read_text(encoding="utf-8").splitlines():
        name, model, packing, steps = line.split()
        yield pytest.param(name, model, packing, int(steps), id=name)


@pytest.mark.slow(
    "lifecycle/kafka-15241-repaired",
    "lifecycle/kafka-16511-broken",
    "releases/kafka-3.9",
    "releases/kafka-4.0",
    "releases/kafka-4.1",
    "releases/kafka-4.4-fixed",
)
@pytest.mark.parametrize(("name", "model", "packing", "steps"), list(recorded_specs()))
def test_a_shipped_spec_keeps_its_model_or_names_the_correction(name, model, packing, steps):
    spec = load_spec(name)
    write_released(Path("kept"), identity_of(spec) | {"model": model, "packing": packing}, steps)
    today = identity_of(as_begun(spec, Path("kept")))
    if today["model"] == model:
        assert today["packing"] == packing
    else:
        assert blamed(Path("kept"), today)[1]
