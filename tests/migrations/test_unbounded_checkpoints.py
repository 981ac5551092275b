"""A checkpoint of `--epochs unbounded` opens, but its search rested on an unproved assumption and gives no verdict."""

import json
import zipfile
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker.options import Options
from tidegauge.checker.run import check
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")

KEPT = Path("unbounded-epochs/kept")
CHECK = ("check", "published/kip-320", "--replicas=2", "--log-size=1", "--records=1", "--workers=1")


def read_checkpoint(folder=KEPT):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


@pytest.fixture
def stored_files(tmp_path):
    with zipfile.ZipFile(ROOT / "tests/data/releases/fe1738d7/checkpoint.zip") as archive:
        archive.extractall(tmp_path)
    return read_checkpoint(tmp_path / KEPT)


@pytest.mark.slow
@pytest.mark.required
def test_resuming_gives_the_verdicts_of_a_new_check_and_changes_no_file(stored_files):
    resumed = tidegauge(*CHECK, "--epochs=unbounded", f"--resume={KEPT}", "--json=resumed.json")
    fresh = tidegauge(*CHECK, "--epochs=unbounded", "--json=-")
    assert (resumed.code, fresh.code) == (3, 3)
    assert json.loads(Path("resumed.json").read_bytes())["invariants"] == json.loads(fresh.out)["invariants"]
    assert "earlier tidegauge" in resumed.unwrapped
    assert "--resume" not in resumed.unwrapped
    assert read_checkpoint() == stored_files


@pytest.mark.parametrize("flags", [[], ["--epochs=3"]])
def test_with_a_number_of_epochs_the_refusal_names_the_release(stored_files, flags):
    ended = tidegauge(*CHECK, *flags, f"--resume={KEPT}")
    assert ended.code == 2
    assert "0.13.0" in ended.err
    assert read_checkpoint() == stored_files


@pytest.mark.usefixtures("stored_files")
@pytest.mark.parametrize("epochs", ["3", "{"], ids=["bounded", "damaged"])
def test_no_other_checkpoint_is_silently_ignored(epochs):
    identity = KEPT / "identity"
    identity.write_text(identity.read_text("utf-8").replace('"unbounded"', epochs), "utf-8")
    with pytest.raises(UsageError, match="--resume"):
        check(load_spec("published/kip-320").changed({"epochs": "unbounded"}), Options(resume=KEPT))
