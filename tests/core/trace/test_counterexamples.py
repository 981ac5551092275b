"""The shipped counterexamples: complete, compact, and confirmed by replay."""

import json

import pytest

from tidegauge.checker.base.shipped_files import list_counterexamples, locate_counterexamples
from tidegauge.checker.commands.suite.counterexamples import expected_files, is_current, stored_specs, update
from tidegauge.checker.core.trace import compact
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import TraceError

FILES = {
    path: (spec, name)
    for spec in stored_specs()
    for name, path in expected_files(spec, locate_counterexamples(spec.name)).items()
}


def test_there_is_one_for_every_expected_violation():
    assert set(list_counterexamples()) == set(FILES), "run make counterexamples"


@pytest.mark.slow
@pytest.mark.parametrize("path", sorted(FILES), ids=lambda path: path.stem)
def test_each_replays_in_the_expected_number_of_steps(path):
    assert json.loads(path.read_bytes())["schema"] == compact.SCHEMA
    assert is_current(path, *FILES[path]), "run make counterexamples"


def test_only_outdated_files_are_written(tmp_path):
    specs = [load_spec("published/kip-279")]
    first, _second = update(specs, tmp_path)
    whole = first.read_text()
    document = json.loads(whole)
    first.write_text(json.dumps(document | {"steps": document["steps"][:-1]}))
    (tmp_path / "stray.json").write_text(whole)
    (tmp_path / "mine.json").write_text("{}")
    assert list(update(specs, tmp_path)) == [first, tmp_path / "stray.json"]
    assert first.read_text() == whole


@pytest.mark.parametrize("change", [{"steps": 3}, {"steps": [[]]}, {"steps": ["x()"]}, {"start": 1}, {"loop": 99}])
def test_a_damaged_file_is_refused(tmp_path, change):
    document = json.loads((trace_path("published-kip-279-WeakIsr")).read_bytes())
    (tmp_path / "t.json").write_text(json.dumps(document | change))
    with pytest.raises(TraceError):
        load(tmp_path / "t.json")
