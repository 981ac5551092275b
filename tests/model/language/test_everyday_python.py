"""The limits of the spellings in `everyday.py`. `test_run_agrees.py` and `test_translation.py` test their meaning."""

from pathlib import Path

import pytest
from source_tree import ROOT

from tidegauge import Run
from tidegauge.checker.commands.suite.stretch import list_stretchable_bounds
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.language.show import to_json

pytestmark = pytest.mark.usefixtures("elsewhere")

IS_SORTED = "list(state.log) == sorted(state.log)"


def load_edited(old="", new=""):
    text = (ROOT / "tests/data/debug/everyday.py").read_text(encoding="utf-8")
    Path("everyday.py").write_text(text.replace(old, new, 1), encoding="utf-8")
    return load_spec("everyday.py")


def read_start(spec):
    protocol = spec.full_protocol()
    return to_json(protocol, *protocol.initial)


def test_a_switch_is_a_boolean_however_it_is_set():
    spec = load_edited()
    Path("on.toml").write_text('protocol = "everyday.py"\n[bounds]\nfencing = true', encoding="utf-8")
    assert read_start(spec)["fenced"] is False
    for switched in (load_spec("on.toml"), spec.changed({"fencing": 1}), spec.changed(features={"fencing": "true"})):
        assert read_start(switched)["fenced"] is True
    assert Run("everyday.py", fencing=1).module.fencing is True
    assert not list_stretchable_bounds(spec)
    with pytest.raises(UsageError):
        spec.changed({"fencing": 2})


def test_defaults_need_no_initial_function():
    start = read_start(load_edited("initial=initial,", ""))
    assert start["count"] == 1
    assert start["role"] == "busy"
    assert start["roles"]["A"] == "idle"


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (IS_SORTED, "state.short == sorted(state.log)"),
        (IS_SORTED, "state.log[1:] == sorted(state.log)"),
        (IS_SORTED, "sorted(state.log) == sorted(state.short)"),
        (IS_SORTED, "sorted(state.log) == [0, 1]"),
        (IS_SORTED, "sorted(state.log) != [state.count]"),
        (IS_SORTED, "state.log == sorted(state.log, reverse=True)"),
        (IS_SORTED, "any(zip(state.log, state.short, strict=True))"),
        (IS_SORTED, "any(zip(state.log, Node))"),
        (IS_SORTED, "next((m.number for m in state.net.ping), 0) == 0"),
        (IS_SORTED, "sum(1 for m in state.net.ping) == 0"),
        (IS_SORTED, "all(i == n for i, n in enumerate(m.number for m in state.net.ping))"),
        (IS_SORTED, "all(state.log[m.number] for m in state.net.ping)"),
        ("state.count = 0", 'reset(state, "count")'),
        ("state.count = 2", 'reset(state, "up")'),
        ("count: Small = 1", "count: Small = 3"),
        ("count: Small = 1", "count: set[Small] = {1}"),
        ("count: Small = 1", "count: Literal[1, 2]"),
        ("count: Small = 1", "count: Role | None"),
        ("number: Small", "number: Small = 1"),
    ],
)
def test_what_could_differ_from_python_is_refused_at_its_line(old, new):
    with pytest.raises(ModelError) as error:
        load_edited(old, new)
    assert new in error.value.where.source()


def test_a_default_in_a_nested_class_is_refused_at_its_line():
    with pytest.raises(ModelError) as error:
        load_edited(
            "class State(Struct):", "class Disk(Struct):\n    ok: bool = True\nclass State(Struct):\n    d: Disk"
        )
    assert "ok: bool" in error.value.where.source()


@pytest.mark.parametrize("names", ['"away", "busy", "idle"', '"Idle", "Busy", "Away"'])
def test_different_literals_are_not_compared_by_position(names):
    with pytest.raises(ModelError):
        load_edited("node: Node, role: Role", f"node: Node, role: Literal[{names}]")


def test_a_run_too_refuses_to_reset_a_field_with_a_default():
    load_edited()
    run = Run("everyday.py")
    with pytest.raises(ValueError, match="default"):
        run.module.reset(run.state, "up")
