"""An old module path offers what it offered in the releases, and no later name of the private module behind it."""

import pickle
import subprocess
import symtable
import sys
from importlib import import_module
from importlib.util import find_spec
from types import SimpleNamespace

import pytest
from plain_programs import loaded
from released_paths import RECORD, compare_paths, format_entries, read_entries
from released_stars import star
from source_tree import ROOT, modules

from tidegauge import compat
from tidegauge.checker._operations.assess.assessment import InterimResult
from tidegauge.checker.spec import load_spec
from tidegauge.compat._names import ALIASES

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated; use tidegauge:DeprecationWarning")


@pytest.mark.required
def test_old_paths_offer_the_listed_names_and_parameters():
    """A new process, since the names of the first release adapt today's classes."""
    command = [sys.executable, ROOT / "tests/support/released_paths.py"]
    ended = subprocess.run(command, capture_output=True, text=True)
    assert ended.returncode == 0, ended.stderr


def test_the_list_is_as_its_program_writes_it():
    assert format_entries(read_entries()).splitlines() == RECORD.read_text("utf-8").splitlines()


def test_the_comparison_notices_a_lost_name_a_renamed_keyword_and_a_new_parameter():
    entries = {"gone", "deciding_paths(protocol,state,other)", "reason_for(protocol,predicate,state)"}
    ((_, broken, unlisted),) = compare_paths({"checker.trace.reason": entries})
    assert len(broken) == 2
    assert "reason_for(protocol,predicate,state,before=)" in unlisted


@pytest.mark.parametrize(
    ("path", "home"),
    [
        ("tidegauge.checker.trace.reason", "checker._core.trace.reason"),
        ("checker.reason", "checker._core.trace.reason"),
        ("tidegauge.checker.brokers.disk.plan", "checker._operations.disk.plan"),
        ("tidegauge.model.kafka.core.state", "model.kafka._protocol.leader"),
    ],
)
def test_an_old_path_hides_a_new_private_name(path, home, monkeypatch):
    monkeypatch.setattr(import_module(f"tidegauge.{home}"), "added_later", 1, raising=False)
    module = import_module(path)
    assert not hasattr(module, "added_later")
    assert "added_later" not in {*dir(module), *star(path), *compat.exported_names(path)}


def test_an_old_package_hides_a_new_private_module(monkeypatch):
    find_source = compat._source
    monkeypatch.setattr(compat, "_source", lambda module: find_source(module.replace("added_later", "configuration")))
    assert compat.current_modules("tidegauge.checker.brokers.added_later")
    assert find_spec("tidegauge.checker.brokers.added_later") is None


def test_no_alias_replaces_a_name_that_its_module_defines():
    for module, entries in ALIASES.items():
        source = modules()[f"tidegauge.{module}"].read_text("utf-8")
        defined_names = symtable.symtable(source, module, "exec").get_identifiers()
        clashes = {entry.partition("=")[0] for entry in entries.split()}.intersection(defined_names)
        assert not clashes, f"Choose other names in {module}: _aliases.txt gives these to released code"


def test_each_module_has_one_line_of_aliases():
    lines = (ROOT / "tidegauge/compat/_aliases.txt").read_text("utf-8").splitlines()[1:]
    assert [line.split()[0] for line in lines] == list(ALIASES)


def test_a_pickle_may_name_a_renamed_class_in_its_private_module():
    assert pickle.loads(b"ctidegauge.checker._operations.assess.assessment\nFinding\n.") is InterimResult


def test_a_users_file_imports_names_that_left_the_module_behind_a_path(tmp_path):
    path = tmp_path / "own.py"
    path.write_text(
        "from tidegauge.model.kafka.mechanisms.storage.delayed import send_log_start\n"
        "from tidegauge.model.kafka.mechanisms.storage.fetch_range import forget_unverified_offset\n"
    )
    assert {"send_log_start", "forget_unverified_offset"} <= loaded(path).keys()


def test_values_behind_lists_locals_and_then_variables():
    from tidegauge.checker.trace.reason import values_behind

    protocol = load_spec(ROOT / "docs/testgen/design.toml").protocol()
    names = SimpleNamespace(numbers=["i = 1"], value="{} = {}".format)
    state = (0,) * len(protocol.cells)
    assert values_behind(protocol, state, [protocol.cells[-1].read()], names) == ["i = 1", "committed = 0"]
