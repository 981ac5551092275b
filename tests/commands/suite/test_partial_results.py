"""What is decided stays in the result, whatever ends the check early."""

import json
import shutil
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from typed_edits import JOINS, project

from tidegauge.checker.base.notes import Note
from tidegauge.checker.base.processes import WorkResult
from tidegauge.checker.commands.suite import gate

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = 'method = "quick"\nbounds = { replicas = 2, log_size = 2, records = 2, epochs = 3, crashes = 1, losses = 1 }'


class Killed(BaseException):
    """No check handles this."""


def stop_after_the_invariants(patch):
    """Runs each piece here, and ends it without a result, as a process that is killed."""

    def side_by_side(work, pieces, _stopped, done, *_):
        for number, piece in enumerate(pieces):

            def send_note(text, partial=None, number=number, is_lasting=False):
                done(number, WorkResult(Note(text, partial, is_lasting)))
                if partial:
                    raise Killed

            patch.setattr(gate, "send_note", send_note)
            with pytest.raises(Killed):
                work(*piece)
            done(number, WorkResult())

    patch.setattr(gate, "side_by_side", side_by_side)


@pytest.mark.slow
def test_a_stopped_gate_reports_its_proofs_and_reuses_none_as_a_result(monkeypatch):
    project("small", spec=TINY)
    shutil.copy("mine/machine.toml", "mine/other.toml")
    stop_after_the_invariants(monkeypatch)
    for _ in range(2):
        ended = tidegauge("gate", "mine", "--workers=1", "--json", "out.json")
        schema("result").validate(document := json.loads(Path("out.json").read_bytes()))
        assert (ended.code, len(document["specs"]), "proved" in ended.out) == (3, 2, True)
        for each in document["specs"]:
            verdicts = {name: found["verdict"] for name, found in each["result"]["invariants"].items()}
            assert verdicts == {"Durability": "holds", "Agreement": "holds", "Recoverability": "inconclusive"}
            assert (each["status"], each["cached"], each["result"]["verdict"]) == (
                "inconclusive",
                False,
                "inconclusive",
            )


@pytest.mark.slow
def test_a_stall_keeps_the_witnesses():
    file = project("small", (JOINS, JOINS.replace(">=", ">")), TINY).with_suffix(".toml")
    ended = tidegauge("check", str(file), "--invariant=Recoverability", "--workers=1", "--json=-")
    document = json.loads(ended.out)
    assert (ended.code, list(document["witness_traces"])) == (1, ["RecordAcknowledged"])
    assert document["witnesses"]["RecordAcknowledged"] > 0
