"""The advice of a report works when it is followed."""

import os
import re
import shlex
from pathlib import Path

import pytest
from command_line import tidegauge
from typed_edits import COMMITS, JOINS, action, field, project

pytestmark = pytest.mark.usefixtures("elsewhere")

SPEC = Path("mine/machine.toml")
TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }\nprogress = []"
#: For each key, an edit that the spec must declare under it.
UNDECLARED = {
    "restricts": (JOINS, "require(number(own.positions[follower]) >= len(own.log))"),
    "durable": (*field("Broker", "seen: bool"), *action("see(replica: Replica)", "require(own.up)", "own.seen = True")),
}


def followed(report):
    """Edits the spec as the report says, and returns whether it says anything."""
    lines = SPEC.read_text().splitlines()
    if found := re.search(r"change mine/machine.toml:(\d+) to (\w+ = \[.*?\])", report):
        lines[int(found[1]) - 1] = found[2]
    elif found := re.search(r"write (\w+ = \[.*?\]) at the top of the spec", report):
        lines.insert(0, found[1])
    SPEC.write_text("\n".join(lines))
    return bool(found)


@pytest.mark.slow
@pytest.mark.parametrize(("key", "has_line"), [("restricts", True), ("restricts", False), ("durable", True)])
def test_a_declaration_ends_its_warning(key, has_line):
    project("", UNDECLARED[key], f"{TINY}\n{key} = []" if has_line else TINY)
    assert followed(tidegauge("check", str(SPEC), "--workers=1").unwrapped)
    again = tidegauge("check", str(SPEC), "--workers=1")
    assert "holds" in again.out
    assert not followed(again.unwrapped)


@pytest.mark.slow
def test_export_takes_a_project_for_its_last_counterexample():
    project("", (COMMITS, "pass"), TINY)
    assert tidegauge("export", "mine", "-o", "out.svg").code == 2
    command = tidegauge("check", "mine/machine.py", "--workers=1").out.splitlines()[-1]
    assert command == "tidegauge export mine -o out.svg"
    (newest,) = Path("tidegauge-out/mine").glob("*-Durability.json")
    older = newest.with_name("machine-Agreement.json")
    older.write_text("{}")
    os.utime(older, (0, 0))
    assert tidegauge(*shlex.split(command)[1:]).code == 0
    assert "Durability is violated" in Path("out.svg").read_text(encoding="utf-8")


@pytest.mark.slow
def test_the_command_names_a_trace_that_is_in_another_folder():
    project("", (COMMITS, "pass"), TINY)
    command = tidegauge("check", "mine/machine.py", "--workers=1", "--output=other").out.splitlines()[-1]
    assert tidegauge(*shlex.split(command)[1:]).code == 0


def test_a_folder_with_several_specs_is_refused():
    project("", (), TINY)
    Path("mine/other.toml").write_text(SPEC.read_text())
    ended = tidegauge("export", "mine", "-o", "out.svg")
    assert (ended.code, "several specs" in ended.err) == (2, True)


@pytest.mark.slow
def test_a_stretched_report_says_what_is_lost():
    project("", (COMMITS, "pass"), TINY)
    ended = tidegauge("check", str(SPEC), "--workers=1", "--invariant=Durability", "--stretch")
    assert "lacks m0" in ended.unwrapped


@pytest.mark.slow
def test_export_takes_a_later_counterexample_of_a_query():
    project("", (COMMITS, "pass"), TINY)
    tidegauge("check", str(SPEC), "--workers=1")
    tidegauge("check", str(SPEC), "--workers=1", "--never=state.next_record == 1")
    assert tidegauge("export", "mine", "-o", "out.svg").code == 0
    assert "never(state.next_record == 1) is violated" in Path("out.svg").read_text(encoding="utf-8")
