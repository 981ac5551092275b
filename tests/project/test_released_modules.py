"""The modules of 0.7.0 that were regrouped work under their old names, and show nothing more than they did."""

import pickle
import subprocess
import sys
from importlib import import_module
from importlib.util import find_spec
from unittest import mock

import pytest

from tidegauge import compat
from tidegauge.checker._base import processes
from tidegauge.checker._commands.suite import judgement
from tidegauge.checker._core.prove import rounds
from tidegauge.checker._explain import frames
from tidegauge.compat._names import REGROUPED


def python(folder, *arguments):
    return subprocess.run([sys.executable, "-W", "error", *arguments], cwd=folder, capture_output=True, text=True)


def test_each_old_module_leads_to_its_new_one_first():
    found = {old: compat.current_modules(old)[0] for old in REGROUPED}
    assert found == {old: f"tidegauge.{new}" for old, new in REGROUPED.items()}


@pytest.mark.parametrize(
    "code",
    [
        "import tidegauge.checker.prove.sat; assert tidegauge.checker.prove.sat.Hypothesis",
        "from tidegauge.checker import outcome, text; assert outcome.Outcome and text.Style.DOUBT",
        "from tidegauge.checker.certify import result, run; assert result.Claim and run.certify and run.LemmaSearch",
        "import tidegauge.checker.run; assert tidegauge.checker.prove.group.Group",
        "from tidegauge.checker.suite.gate import *; from tidegauge.checker.suite import *; assert gate.watching",
        "from tidegauge.checker.explore.core import arrays; assert arrays.Bucket.told",
    ],
)
def test_each_form_of_import_works_without_a_warning(code, tmp_path):
    """A new process, since an earlier import may have bound the name."""
    ended = python(tmp_path, "-c", code)
    assert ended.returncode == 0, ended.stderr


def test_a_released_module_still_runs_as_a_program():
    spec = find_spec("tidegauge.checker.suite.counterexamples")
    assert "__main__" in spec.loader.get_code(spec.name).co_consts


def test_an_old_package_does_not_show_what_was_private_in_it():
    old = import_module("tidegauge.checker.prove")
    assert not hasattr(old, "rounds")
    assert "rounds" not in dir(old)
    assert find_spec("tidegauge.checker.prove.rounds") is None
    assert import_module("tidegauge.checker.prove._internal.rounds").certificates is rounds.certificates


def test_a_pickle_may_name_an_old_private_module():
    assert pickle.loads(b"ctidegauge.checker.suite._internal.judgement\nFinding\n.") is judgement.Finding


@pytest.mark.parametrize("package", ["trace", "trace._internal", "_core.trace"])
def test_a_pickle_may_name_any_earlier_home_of_a_module_that_moved_twice(package):
    assert pickle.loads(f"ctidegauge.checker.{package}.frames\nTimeline\n.".encode()) is frames.Timeline


def test_a_patch_through_an_old_name_reaches_the_code_and_is_undone():
    before = processes.available_cores
    with mock.patch("tidegauge.checker.processes.available_cores") as patched:
        assert processes.available_cores is patched
    assert processes.available_cores is before


@pytest.mark.slow
def test_a_check_loads_no_view(tmp_path):
    code = (
        "import sys; from tidegauge.checker.cli.application import run; from tidegauge.compat import Alias\n"
        "assert run('check published/kip-279 --workers 1 --max-states 100'.split()) in (1, 3)\n"
        "views = [name for name, each in sys.modules.items() if isinstance(each, Alias)]\n"
        "assert not views, views"
    )
    ended = python(tmp_path, "-c", code)
    assert ended.returncode == 0, ended.stderr
