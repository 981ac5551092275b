"""What is written about the format of specs is true: the JSON Schema in docs/, and the reference page."""

from __future__ import annotations

import json
import re
import tomllib
from pathlib import Path

import jsonschema
import pytest
from source_tree import ROOT
from spec_files import BEGUN, MISTAKES, bounds_of, broken, written

from tidegauge.checker.base import shipped_files as data
from tidegauge.checker.spec import Expectation, load_spec
from tidegauge.checker.study.spec.schema import render
from tidegauge.model.kafka import Bounds

SCHEMA_FILE = ROOT / "docs" / "spec.schema.json"
SCHEMA = jsonschema.Draft202012Validator(json.loads(SCHEMA_FILE.read_text(encoding="utf-8")))


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Every test works in a directory of its own, so that messages name files without their folders."""
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.required
def test_the_schema_in_the_documentation_is_todays() -> None:
    assert SCHEMA_FILE.read_text(encoding="utf-8") == render(), (
        "python -m tidegauge.checker.study.spec.schema > docs/spec.schema.json"
    )


def test_the_schema_is_one() -> None:
    SCHEMA.check_schema(SCHEMA.schema)


@pytest.mark.parametrize("path", data.shipped_specs().values(), ids=data.shipped_specs())
def test_shipped_specs_satisfy_the_schema(path: Path) -> None:
    SCHEMA.validate(tomllib.loads(path.read_text(encoding="utf-8")))


NOT_IN_THE_SCHEMA = {
    "action of another variant",  # known to some variant
    "expected but not checked",  # keys that depend on others
    "empty invariants",
    "title of spaces",
    "fraction as a bound",  # to JSON, 2.0 is a whole number
    "rules that do not go together",
    "bound without use",
}


@pytest.mark.parametrize("mistake", sorted(MISTAKES.keys() - NOT_IN_THE_SCHEMA))
def test_the_schema_finds_what_loading_refuses(mistake: str) -> None:
    assert not SCHEMA.is_valid(tomllib.loads(broken(mistake)))


def test_the_format_in_the_manual_loads() -> None:
    reference = (ROOT / "docs" / "reference.md").read_text(encoding="utf-8")
    full_model = (ROOT / "docs/study/specs.md").read_text(encoding="utf-8")
    blocks = re.findall(r"```toml\n(.*?)```", reference + full_model, re.DOTALL)
    design, variant, initial = (block for block in blocks if not block.startswith("[scenarios."))
    assert load_spec(written(design, "design.toml")).expect == load_spec("raft-election-volatile-vote").expect
    spec = load_spec(written(variant))
    assert (spec.expect["WeakIsr"], bounds_of(spec.at_quick_bounds())) == (Expectation(13), Bounds(epochs=2))
    in_the_text = {"initial", "protocol", "own_invariants", "sweep", "certify", "durable", "reliable", "scenarios"}
    in_the_text |= {"testgen", "within_bounds"}
    assert {*tomllib.loads(design), *tomllib.loads(variant), *in_the_text} == set(SCHEMA.schema["properties"])
    written(f"{BEGUN}{initial}", "begun.toml")
    assert load_spec("begun.toml").model_document()["initial"]["last_leader"] == "A"
    assert SCHEMA.is_valid(tomllib.loads(f"{BEGUN}{initial}"))
