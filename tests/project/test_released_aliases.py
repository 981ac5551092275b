"""Reworded names of earlier releases still work as imports, attributes, keywords and overrides."""

import copy
import inspect
import os
import pickle
import subprocess
import sys
from dataclasses import FrozenInstanceError, asdict, replace
from functools import reduce
from importlib import import_module
from types import SimpleNamespace
from unittest import mock

import pytest
from source_tree import ROOT

import tidegauge
from tidegauge.checker import outcome, verdict
from tidegauge.checker._commands.suite.judgement import Kind
from tidegauge.checker._operations.disk.inventory import Inventory
from tidegauge.checker.explore.core.arrays import Bucket
from tidegauge.checker.options import Options
from tidegauge.compat._names import ALIASES
from tidegauge.model.errors import ExitCode, ModelError
from tidegauge.model.kafka import NAMED_VARIANTS
from tidegauge.model.language import action

STOPPED = outcome.unfinished(["Safe"], verdict.Stopped.TIME_LIMIT)


def test_every_alias_leads_to_something_that_exists():
    for name, entries in ALIASES.items():
        module = import_module(f"tidegauge.{name}")
        for entry in entries.split():
            *path, old, new = entry.replace("=", ".").split(".")
            owner = reduce(getattr, path, module)
            if inspect.isfunction(owner):
                assert inspect.signature(owner).parameters.keys() & {old, new} == {new}, entry
            elif owner in (tidegauge.Outcome, tidegauge.Trace):
                assert getattr(owner, new).fget(SimpleNamespace(**{old: entry})) == entry
            elif inspect.isclass(owner) and new in owner.__annotations__:
                assert getattr(owner, old).fget(SimpleNamespace(**{new: entry})) == entry
            elif owner is Inventory:  # set by its constructor
                assert Inventory.doubts.fget(SimpleNamespace(problems=entry)) == entry
            else:
                assert inspect.unwrap(getattr(owner, old)) is inspect.unwrap(getattr(owner, new)), entry


def test_fields_have_their_old_names_in_constructors_and_replace():
    fields = {"spec": "x", "verdict": tidegauge.Verdict.HOLDS, "reached": {}, "traces": {}, "states": 1, "depth": 0}
    old = tidegauge.Outcome(**fields, promises={"A": 1}, doubts=("why",), found=None)
    assert old == tidegauge.Outcome(**fields, properties={"A": 1}, reasons=("why",), found=None)
    assert old == pickle.loads(pickle.dumps(old)) == copy.copy(old)
    assert (old.promises, old.doubts) == ({"A": 1}, ("why",))
    assert replace(old, doubts=()).reasons == replace(old, reasons=()).doubts == ()
    with pytest.raises(FrozenInstanceError):
        old.promises = {}
    assert replace(outcome.Endings(1, 1, told=()), told=(1,)).told == (1,)
    assert Bucket(0, 0, 0, 0, told=4)._replace(end=1).told == 4
    assert Bucket(0, 0, 0, 0, 4)._replace(told=5).new_count == 5


def test_results_have_their_released_keys_as_dictionaries():
    trace = tidegauge.Trace(predicate="A", steps=(), states=(), stored=None)
    found = tidegauge.Outcome("x", tidegauge.Verdict.HOLDS, {"A": 1}, {}, {"A": trace}, 1, 0, ("why",), None)
    released = ["spec", "verdict", "promises", "reached", "traces", "states", "depth", "doubts", "found"]
    assert list(asdict(found)) == list(vars(found)) == released
    assert asdict(found)["traces"]["A"] == {"promise": "A", "steps": (), "states": (), "stored": None}
    assert tidegauge.Outcome(**vars(found)) == found
    assert (found.properties, found.reasons, trace.predicate) == ({"A": 1}, ("why",), "A")
    with pytest.raises(FrozenInstanceError):
        found.properties = {}


def test_functions_and_methods_take_their_old_keywords():
    doubt = verdict.Doubt(verdict.DoubtKind.SEARCH, "why", verdict.Stopped.TIME_LIMIT)
    assert outcome.unfinished(["Safe"], verdict.Stopped.TIME_LIMIT, told="why") == STOPPED.doubting(doubt=doubt)
    assert STOPPED.doubting(doubt).doubts == (*STOPPED.reasons, doubt)
    assert pickle.loads(pickle.dumps(outcome.unfinished)) is outcome.unfinished


def test_an_action_takes_tells_or_describe():
    marked = action(tells=str)(print)
    assert marked == action(describe=str)(print)
    assert (marked.tells, replace(marked, tells=repr).describe) == (str, repr)
    with pytest.raises(ModelError) as raised:
        action(tells=str, describe=repr)
    assert raised.value.where.file == __file__


def test_enum_members_are_found_by_their_old_names():
    assert ExitCode.AS_WISHED is ExitCode["AS_WISHED"] is ExitCode(0) is ExitCode.PASSED
    assert ExitCode.__members__["NOT_AS_WISHED"] is ExitCode.FAILED
    assert list(ExitCode) == [0, 1, 2, 3, 70]
    assert Kind["AS_WISHED"] is Kind("as wished")
    assert [each.name for each in (ExitCode(0), ExitCode(1), Kind.PASSED)] == [
        "AS_WISHED",
        "NOT_AS_WISHED",
        "AS_WISHED",
    ]
    assert pickle.loads(pickle.dumps(Kind.PASSED)) is Kind["PASSED"] is Kind.PASSED


def test_a_constant_keeps_its_value():
    from tidegauge.checker._operations.assess.decide import FIRST_LOOK

    assert FIRST_LOOK == 2_000_000


@pytest.mark.parametrize("name", ["doubts", "reasons"])
@pytest.mark.parametrize("is_mixin", [False, True])
def test_an_override_under_either_name_is_called_and_can_call_super(name, is_mixin):
    def interrupted(self):
        return (replace(getattr(super(owner, self), name)[0], stopped=verdict.Stopped.INTERRUPTED),)

    owner = type("Mine", () if is_mixin else (outcome.Outcome,), {name: property(interrupted)})
    subclass = type("Both", (owner, outcome.Outcome), {}) if is_mixin else owner
    mine = subclass(STOPPED.explored, STOPPED.symmetry, (), {}, ())
    assert (STOPPED.was_interrupted, mine.was_interrupted) == (False, True)
    assert mine.doubts == mine.reasons


def test_star_imports_and_pickles_find_old_names_without_a_warning():
    code = (
        "from tidegauge.checker.verdict import *; from tidegauge.model.language.protocol import *; import pickle\n"
        "assert ProgressPromise is LivenessProperty and Teller\n"
        r"assert pickle.loads(b'ctidegauge.checker.verdict\nDoubt\n.') is Doubt is InconclusiveReason"
    )
    done = subprocess.run([sys.executable, "-W", "error", "-c", code], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def test_aliases_exist_if_pytest_starts_after_tidegauge_was_imported(tmp_path):
    """pytest puts its own import hook first, and uses it for the modules of installed plugins."""
    (tmp_path / "conftest.py").write_text("import pytest\npytest.register_assert_rewrite('tidegauge.model')\n")
    test = "def test_it():\n    from tidegauge.model.errors import ExitCode\n    assert ExitCode.AS_WISHED == 0\n"
    (tmp_path / "test_it.py").write_text(test)
    code = "import pytest, tidegauge; raise SystemExit(pytest.main(['-p', 'tidegauge.checker.pytest_plugin']))"
    environment = {**os.environ, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": ""}
    done = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout


def test_pickles_of_a_release_get_the_fields_that_their_classes_have_gained():
    old = pickle.loads((ROOT / "tests/data/releases/2d996a79/objects.pickle").read_bytes())
    assert old == pickle.loads(pickle.dumps(old))
    assert old["variant"] == NAMED_VARIANTS["kraft/kafka-4"]
    assert (old["options"], old["outcome"]) == (Options(workers=1), STOPPED)
    assert old["source"].protocol() == "a protocol"


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_patch_of_a_moved_module_reaches_its_code(monkeypatch):
    name, today = "tidegauge.checker.spec.kafka_size.estimate", import_module("tidegauge.checker._kafka.spec.size")
    usual = today.estimate
    with mock.patch(name) as outer:
        with mock.patch(name) as inner:
            assert today.estimate is inner
        assert today.estimate is outer
    assert today.estimate is usual
    monkeypatch.setattr(name, len)
    assert today.estimate is len
    monkeypatch.undo()
    assert today.estimate is usual
