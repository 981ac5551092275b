"""A project's Python keeps its meaning although its imports are those of an earlier release."""

import ast
import tarfile

import pytest
from source_tree import ROOT

from tidegauge.checker.migrations.imports import update_imports
from tidegauge.checker.spec import load_spec

RECORDS = ROOT / "tests/data/releases"
KAFKA = "tidegauge.model.kafka"
#: For each distinct project of `new --rule` before fe1738d7, the content hash that its protocol had in fe1738d7.
HASHES = dict(line.split() for line in (RECORDS / "earlier-rules.txt").read_text(encoding="utf-8").splitlines())


@pytest.fixture(scope="module")
def projects(tmp_path_factory):
    folder = tmp_path_factory.mktemp("rules")
    with tarfile.open(RECORDS / "earlier-rules.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(folder)
    return folder


@pytest.mark.slow
@pytest.mark.required("8675894/crash/crash.toml")
@pytest.mark.parametrize("spec", HASHES)
def test_a_project_of_an_earlier_new_rule_keeps_its_protocol(projects, spec):
    assert load_spec(projects / spec).protocol().content_hash == HASHES[spec]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("from model.language import *", "from tidegauge.model.language import *"),
        ("from model.kafka.policy import Cut", f"from {KAFKA}.truncation.policy import Cut"),
        ("from model.kafka.policies.none import cut", f"from {KAFKA}.truncation.policies.none import cut"),
        (f"from {KAFKA}.broker import crash as ours", f"from {KAFKA}.rules import flushing_crash as ours"),
        (
            f"from {KAFKA}.core.state import Quorum, is_active",
            f"from {KAFKA}.core.state import Quorum\nfrom {KAFKA}.rules import is_active",
        ),
        (f"def f():\n    from {KAFKA}.state import State", f"def f():\n    from {KAFKA}.rules import State"),
    ],
)
def test_an_old_import_gets_todays_module(old, new):
    tree = ast.parse(old)
    update_imports(tree)
    assert ast.unparse(tree) == new


@pytest.mark.parametrize(
    "text", [f"from {KAFKA}.rules import crash", "from model.kafkaesque import Cut", "from .model.kafka import Cut"]
)
def test_any_other_import_stays(text):
    tree = ast.parse(text)
    update_imports(tree)
    assert ast.unparse(tree) == text
