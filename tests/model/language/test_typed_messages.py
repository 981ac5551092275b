"""A typed network satisfies a type checker, and stages to the same protocol as the untyped form."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from plain_programs import loaded
from source_tree import ROOT

from tidegauge.model.errors import ModelError

pytestmark = pytest.mark.usefixtures("elsewhere")

ASK = "Ask(sender=me, receiver=state.leader, term=state.term)"
VOTE = 'Vote(sender=m.receiver, receiver="Controller", term=m.term)'
NET_CLASS = "class Net(Messages):\n    ask: MessageSet[Ask]\n    vote: MessageSet[Vote]\n"
OPTIONS = '.per_pair(2, "ask")'


def write_design(edits, name="votes"):
    text = (ROOT / "tests/data/messages/typed_votes.py").read_text(encoding="utf-8")
    for old, new in edits.items():
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    path = Path(f"{name}.py")
    path.write_text(text, encoding="utf-8")
    return path


def hash_design(edits):
    return loaded(write_design(edits))["votes"].content_hash


@pytest.mark.parametrize("options", ["", OPTIONS, '.bag(2).lossy("vote").duplicating()'])
def test_both_forms_stage_to_the_same_protocol(options):
    untyped = {
        NET_CLASS: "",
        "Net = Net()": "object = Messages(ask=Ask, vote=Vote)",
        "NotNone[Node]": "Node",
        "NotNone[Term]": "Term",
        ASK: "sender=me, receiver=state.leader, term=state.term",
        VOTE: "sender=m.receiver, term=m.term",
    }
    assert hash_design({OPTIONS: options}) == hash_design({OPTIONS: options, **untyped})


def test_the_annotation_alone_declares_a_network_even_if_it_is_postponed():
    edits = {f" = Net(){OPTIONS}": "", "from typing": "from __future__ import annotations\nfrom typing"}
    assert hash_design(edits) == hash_design({OPTIONS: ""})


def test_a_parameter_can_name_its_kind_through_the_network():
    assert hash_design({"m: Ask": "m: Net.ask"}) == hash_design({})


def test_a_received_message_can_be_sent_again():
    by_field = "ask.send(sender=m.sender, receiver=m.receiver, term=m.term)"
    assert hash_design({"ask.discard(m)": "ask.send(m)"}) == hash_design({"ask.discard(m)": by_field})


@pytest.mark.parametrize(
    ("old", "new", "advice"),
    [
        ("MessageSet[Vote]", "set[Vote]", "MessageSet"),
        ("Net(Messages)", "Net(Struct)", "Net(Messages)"),
        ("Net()", "Net(ask=Ask)", "in its class"),
        (f"Net(){OPTIONS}", "Net.per_pair(2)", "Net()"),
        (NET_CLASS, f"{NET_CLASS}class More(Net): ...", "one class"),
        (VOTE, "m", "by name"),
        (VOTE, f"{VOTE}, term=0", "only one"),
        ('receiver="Controller"', 'receiver="Client"', "always Controller"),
        ("state.net.vote.send", 'getattr(state.net, "vote").send', "the field itself"),
        ("term: Term | None", "term: set[tuple[Term, Term]]", "FullDict[A, set[B]]"),
    ],
)
def test_a_mistake_gets_a_line_and_advice(old, new, advice):
    with pytest.raises(ModelError) as raised:
        hash_design({old: new})
    assert Path(raised.value.where.file).name == "votes.py"
    assert advice in raised.value.instead


def test_a_helper_takes_a_kind_in_place_of_its_name():
    assert hash_design({"state.net.ask.discard(m)": "(lambda kind: kind.discard(m))(state.net.ask)"}) == hash_design({})


@pytest.mark.slow
def test_mypy_flags_only_the_misspellings():
    files = [
        write_design({}),
        write_design({"net.ask.send": "net.aks.send"}, "kind"),
        write_design({"ask.send": "ask.sned"}, "method"),
        write_design({"Ask(sender": "Ask(sendr"}, "sent_field"),
        write_design({"m.term <": "m.trem <"}, "read_field"),
    ]
    command = [sys.executable, "-m", "mypy", "--strict", "--follow-imports=silent", "--output=json", *files]
    mypy = subprocess.run(command, capture_output=True, text=True, env={**os.environ, "MYPYPATH": str(ROOT)})
    errors = [report for report in map(json.loads, mypy.stdout.splitlines()) if report["severity"] == "error"]
    assert sorted((error["file"], error["code"]) for error in errors) == [
        ("kind.py", "attr-defined"),
        ("method.py", "attr-defined"),
        ("read_field.py", "attr-defined"),
        ("sent_field.py", "call-arg"),
    ]
