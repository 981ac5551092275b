"""A project's Python keeps its meaning although its imports are those of an earlier release."""

import ast
import re
import tarfile

import pytest
from source_tree import ROOT

from tidegauge.checker.migrations.imports import update_imports
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, SourceLocation, TidegaugeError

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
            f"from {KAFKA}.state import Quorum\nfrom {KAFKA}.rules import is_active",
        ),
        (f"def f():\n    from {KAFKA}.state import State", f"def f():\n    from {KAFKA}.rules import State"),
    ],
)
def test_an_old_import_gets_todays_module(old, new):
    tree = ast.parse(old)
    update_imports(tree, "rule.py")
    assert ast.unparse(tree) == new


@pytest.mark.parametrize(
    "text", [f"from {KAFKA}.rules import crash", "from model.kafkaesque import Cut", "from .model.kafka import Cut"]
)
def test_any_other_import_stays(text):
    tree = ast.parse(text)
    update_imports(tree, "rule.py")
    assert ast.unparse(tree) == text


@pytest.mark.parametrize(
    ("module", "name", "step"),
    [
        ("mechanisms.log_start", "expire", "from tidegauge.model.study.optional.storage.log_start import expire"),
        ("core.leader", "write", 'model.get("write")'),
        ("core.leader", "draw_write", "your own file"),
    ],
)
def test_the_import_of_a_removed_name_is_refused_with_its_upgrade_step(module, name, step):
    with pytest.raises(ModelError) as caught:
        update_imports(ast.parse(f"\nfrom {KAFKA}.{module} import {name}"), "rule.py")
    assert caught.value.where == SourceLocation("rule.py", 2)
    assert f"{KAFKA}.{module}" in caught.value.what
    assert step in caught.value.instead


EXPIRY = """
from tidegauge.model.language import action


@action
def expire_all(state, replica: "Replica"):
    own = state.replicas[replica]
    expire(state, own, own.high_watermark)
    own.log_start = own.high_watermark


def install(model):
    model.add(expire_all)
"""


@pytest.mark.slow
def test_a_mechanism_has_its_earlier_protocol_after_the_upgrade_step(tmp_path):
    spec = tmp_path / "expiry.toml"
    spec.write_text('title = "Expiry"\nextends = "lifecycle/retention"\nmechanisms = ["expiry.py"]\n', "utf-8")
    spec.with_suffix(".py").write_text(f"from {KAFKA}.mechanisms.log_start import expire{EXPIRY}", "utf-8")
    with pytest.raises(TidegaugeError) as caught:
        load_spec(spec).protocol()
    new_import = re.search("`(from .*?)`", caught.value.instead)[1]
    spec.with_suffix(".py").write_text(new_import + EXPIRY, "utf-8")
    assert load_spec(spec).protocol().content_hash == "a28c6e43a8fe66710c1a693f25a85625"  # in fe1738d7
