"""A corrected machine shares nothing that is trusted with the machine that it corrects."""

from dataclasses import replace
from pathlib import Path

import pytest
from typed_edits import WRITES, project

from tidegauge.checker.base.cache import IN_USE, Cache
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.decide.sizes.unedited_actions import find_unedited_actions
from tidegauge.checker.kafka.machine.originals.stamps import SMALL, STAMPED
from tidegauge.checker.migrations.unstamped.source import UNSTAMPED
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.internal.switches import switched

TINY = "progress = []\nbounds = { replicas = 2, log_size = 2, records = 2, epochs = 2 }"
CLUSTER = ("replicas", "min_insync")


def list_stored_files(machine):
    files = {machine.sketch, machine.records(False)}
    return files | {machine.records(machine.has_any_cluster_proof), machine.records(False, machine.has_epoch_history)}


def test_stored_files_go_by_the_name():
    for machine in (UNSTAMPED, *STAMPED.values()):
        assert all(file.is_file() for file in list_stored_files(machine))
    assert list_stored_files(SMALL).isdisjoint(list_stored_files(replace(SMALL, name="small 2")))


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
def test_a_corrected_machine_has_its_own_outline(tmp_path, monkeypatch):
    """The correction does not show at these bounds, so only the outline can tell that a copy has undone it."""
    path = tmp_path / "corrected.py"
    text = SMALL.path.read_text(encoding="utf-8")
    path.write_text(text.replace(WRITES, f"len(own.log) < 9, {WRITES}"), encoding="utf-8")
    monkeypatch.setitem(STAMPED, "small 2", replace(SMALL, name="small 2", path=path, hints_from=SMALL.name))
    unedited_actions = {}
    for stamp in ("small 1", "small 2"):
        Path(stamp).mkdir()
        monkeypatch.chdir(stamp)
        spec = load_spec(project("", ("small 1", stamp), TINY))
        assert traits_of(spec.protocol_source).edits().in_any_cluster()
        with switched(IN_USE, Cache(tmp_path / "cache")):
            unedited_actions[stamp] = find_unedited_actions(spec, System(symbolic_form(spec, CLUSTER)[0]), CLUSTER)
    assert unedited_actions["small 1"] - unedited_actions["small 2"] == {"write"}
