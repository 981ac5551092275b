"""A gate judges the stored outcome of a machine by today's declarations."""

import json
from pathlib import Path

import pytest
from command_line import tidegauge
from typed_edits import action, field, greeting, project

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "bounds = { replicas = 2, log_size = 1, records = 2, epochs = 3, crashes = 1, losses = 1 }"
KEEPS_FLAG = (*field("Broker", "flag: bool"), *action("note(replica: Replica)", "require(own.up)", "own.flag = True"))


def gate(durable=(), reliable=()):
    """Return whether the gate has reused an outcome, and the keys that lack a declaration."""
    lists = f"durable = {json.dumps(durable)}\nreliable = {json.dumps(reliable)}"
    Path("mine/machine.toml").write_text(f'protocol = "machine.py"\n{TINY}\n{lists}\n')
    (result,) = json.loads(tidegauge("gate", "mine", "--workers=1", "--json=-").out)["specs"]
    return result["cached"], [finding["name"] for finding in result["findings"] if "assumption" in finding["kind"]]


@pytest.mark.slow
@pytest.mark.parametrize("first", [["flag"], []], ids=["declared", "undeclared"])
def test_a_durable_variable_is_judged_by_todays_list(first):
    project("", KEEPS_FLAG)
    assert gate(durable=first) == (False, [] if first else ["durable"])
    assert gate() == (True, ["durable"])
    assert gate(durable=["replicas.flag"]) == (True, [])


@pytest.mark.slow
def test_a_stall_after_a_loss_counts_until_the_message_is_reliable():
    project("", greeting())
    assert gate() == (False, ["reliable"])
    assert gate(reliable=["hello"]) == (True, [])
    assert gate() == (True, ["reliable"])


@pytest.mark.slow
def test_the_advice_on_reliable_names_todays_line():
    project("", greeting())
    gate()
    spec = Path("mine/machine.toml")
    spec.write_text(f"# A comment\n{spec.read_text()}")
    line = len(spec.read_text().splitlines())
    assert f"machine.toml:{line} to reliable" in tidegauge("gate", "mine", "--workers=1").unwrapped


@pytest.mark.slow
def test_a_message_that_is_no_longer_reliable_is_a_new_question():
    project("", greeting())
    assert gate(reliable=["hello"]) == (False, [])
    assert gate() == (False, ["reliable"])
