"""Workers rehearse the later parts of a machine's check. No result depends on them."""

import json
import shutil

import pytest
from command_line import own_cache, tidegauge
from harsher_runs import TINY, load
from schedule import conclusion
from typed_edits import COMMITS, WRITES, after, redesign

from tidegauge.checker.base import processes
from tidegauge.checker.base.parts import Parts
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.decide import ahead
from tidegauge.checker.options import Options
from tidegauge.checker.review.shortcuts.undone import WITHOUT_SHORTCUTS

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

ONE_WORKER = Options(workers=1)
RIGHT = after(WRITES, "require(own.high_watermark == len(own.log))")
#: The last two are wrong only once a message is lost, which a worker is the first to find.
DESIGNS = {
    "right": (RIGHT, {}),
    "loss": (redesign("shortcut-sent-counts-as-stored"), {"Durability": "violated"}),
    "stuck": (redesign("shortcut-admitted-once"), {"Recoverability": "violated"}),
}


def drop_times(document):
    if isinstance(document, dict):
        return {key: drop_times(value) for key, value in document.items() if "seconds" not in key and key != "phases"}
    return document


@pytest.mark.parametrize("name", DESIGNS)
def test_the_result_is_the_same_with_one_two_and_four_workers(name, tmp_path, monkeypatch):
    monkeypatch.setattr(processes, "usable_cores", lambda: 4)
    edits, verdicts = DESIGNS[name]
    load(edits, "" if verdicts else 'restricts = ["write"]')
    documents = []
    for workers in (1, 2, 4):
        (tmp_path / str(workers)).mkdir()
        own_cache(tmp_path / str(workers), monkeypatch)
        shutil.rmtree("tidegauge-out", ignore_errors=True)
        documents.append(drop_times(json.loads(tidegauge("check", "mine", f"--workers={workers}", "--json=-").out)))
    assert documents[0] == documents[1] == documents[2]
    assert documents[0]["verdict"] == ("violated" if verdicts else "holds")
    assert all(documents[0]["invariants"][name]["verdict"] == verdicts[name] for name in verdicts)


def test_no_worker_starts_for_a_shallow_bug(monkeypatch):
    monkeypatch.setattr(processes, "usable_cores", lambda: 4)
    monkeypatch.setattr(Parts, "start", lambda *_, **__: pytest.fail("a part has started"))
    load((COMMITS, COMMITS.replace("all(", "any(")), "")
    assert tidegauge("check", "mine", "--workers=4").code == 1


@pytest.mark.parametrize(("notes", "is_taken"), [(Account(), True), (Account(learned=3), False)])
def test_a_rehearsal_counts_only_if_its_premises_have_come_true(notes, is_taken, monkeypatch):
    spec = load(RIGHT, f"progress = []\n{TINY}")
    rehearsal = ahead._rehearse_finding(spec, ONE_WORKER, WITHOUT_SHORTCUTS.name, CHECK, Account())
    monkeypatch.setattr(Parts, "take", lambda *_: rehearsal)
    later_parts = ahead.LaterParts(conclusion(spec, ONE_WORKER), Parts(1))
    results = later_parts.take_results(ahead._suppose_proved(spec, ONE_WORKER, CHECK, notes), WITHOUT_SHORTCUTS)
    assert bool(results) is is_taken


def test_a_rehearsal_that_overturns_a_verdict_gives_no_result():
    spec = load(redesign("shortcut-sent-counts-as-stored"), f"progress = []\n{TINY}")
    assert ahead._rehearse_finding(spec, ONE_WORKER, WITHOUT_SHORTCUTS.name, CHECK, Account()) is None
