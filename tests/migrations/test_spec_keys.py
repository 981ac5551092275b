"""A spec with a retired key or declaration still loads, and means what it means without it."""

from pathlib import Path

import pytest
from typed_edits import SMALL, field, project

from tidegauge.checker.commands.suite.cache_keys import identity
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SpecError

pytestmark = pytest.mark.usefixtures("elsewhere")

STRICTER_DURABILITY = "return 0 <= offset < len(log) and", "return offset == 0 and 0 <= offset < len(log) and"


@pytest.mark.parametrize("level", [1, 2, 3, 4, 5])
def test_no_strictness_changes_what_is_checked(level):
    machine = project("", STRICTER_DURABILITY, SMALL)
    expected = load_spec(machine)
    machine.with_suffix(".toml").write_text(f'protocol = "machine.py"\n{SMALL}\nstrictness = {level}\n')
    spec = load_spec(machine)
    assert "EditedDurability" in spec.invariants
    assert spec.document.data == expected.document.data
    assert identity(spec) == identity(expected)


def test_an_inherited_strictness_is_dropped():
    project("", (), f"{SMALL}\nstrictness = 1")
    Path("mine/child.toml").write_text('extends = "machine.toml"\n')
    assert "strictness" not in load_spec("mine/child.toml").document.data


def test_a_new_project_has_no_strictness():
    assert "strictness" not in project("").with_suffix(".toml").read_text(encoding="utf-8")


@pytest.mark.parametrize("name", ["history:seen", "shortcut:prompt-disk", "Recoverability:assigned"])
def test_a_retired_declaration_loads(name):
    spec = load_spec(project("", field("State", "seen: bool"), f'{SMALL}\nrestricts = ["{name}"]'))
    assert spec.document.data["restricts"] == [name]


def test_a_misspelt_declaration_is_still_refused():
    with pytest.raises(SpecError):
        load_spec(project("", (), f'{SMALL}\nrestricts = ["history:seen"]'))
