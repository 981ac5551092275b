"""Reports, pictures and the other tools work on the machine with storage, and show what is deleted and flushed."""

import json
from io import StringIO
from pathlib import Path

import pytest
from command_line import tidegauge
from generated_drivers import generate, run_driver
from typed_edits import RAISES, after, project

from tidegauge import Run
from tidegauge.checker.cli.explore import ModelChoice, _open_explorer
from tidegauge.checker.commands.web.document import view_document
from tidegauge.checker.kafka.machine.implementation import _read_notes
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.checker.spec import Known, load_spec

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("elsewhere")]

TINY = """
method = "search"
progress = []
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 2, losses = 1 }
"""
DELETES_EARLY = (", offset <= own.high_watermark)", ")")
KEEPS_FLUSHED = ("min(own.flushed, len(own.log)),", "own.flushed,")
DELETES_AT_COMMIT = after(RAISES, "own.log_start = offset + 1")
EXCUSES_NOTHING = ("return id_ in state.deleted_records", "return False")
COMMIT = [
    "write(leader=A)",
    "fetch_record(follower=B, leader=A)",
    "fetch_unanswered(follower=B, leader=A)",
    "advance_high_watermark(leader=A)",
]


def run_command(*arguments, code=0):
    ended = tidegauge(*arguments)
    assert ended.code == code, ended.out + ended.err
    assert "in place of this one" not in ended.err
    return ended.unwrapped


def find_violation(edits, *options):
    project("storage", edits, TINY)
    return run_command("check", "mine", "--workers=1", *options, code=1)


@pytest.mark.parametrize(
    ("edits", "invariant", "action"),
    [(DELETES_EARLY, "LogStartInRange", "delete_records"), (KEEPS_FLUSHED, "FlushedIsInLog", "fetch_diverging")],
)
def test_an_offset_out_of_range_is_blamed_on_the_edit(edits, invariant, action):
    report = find_violation(edits, "--invariant", invariant)
    assert f"is {action}(" in report.split("Cause: the edit at")[1]
    assert "returns False" in run_command("replay", "mine", "--python")


def test_a_record_below_a_log_start_is_shown_as_deleted():
    report = find_violation(DELETES_AT_COMMIT)
    run_command("export", "mine", "-o", "out.svg")
    for text in (report, Path("out.svg").read_text(encoding="utf-8")):
        for words in ("lacks m0 (below its log start)", "deleted", "the edit at"):
            assert words in text
        assert "flushed" not in text  # the run does not move that mark
    assert "Durability is violated" in run_command("lemmas", "mine", code=1)


def test_a_trace_of_an_edited_invariant_can_be_read_again():
    find_violation((*EXCUSES_NOTHING, *DELETES_AT_COMMIT))
    trace = "tidegauge-out/mine/machine-EditedDurability.json"
    assert "durability returns False" in run_command("replay", trace, "--python", "--protocol", "mine/machine.py")
    for path in (trace, trace.replace("Edited", "")):
        assert "Cause: the edit at" in run_command("explain", path, "--spec", "mine/machine.toml")


def test_a_scenario_deletes_and_stops_cleanly():
    steps = [*COMMIT, "delete_records(replica=A, offset=1)", "stop_unannounced(replica=A)"]
    scenario = f'[scenarios.stops]\nsteps = {steps}\nthen = "state.replicas[A].flushed == 0"'
    project("storage", spec=TINY + scenario)
    assert "flushed is 1" in run_command("check", "mine", code=1)


def test_the_explorer_shows_deletions_and_a_power_loss_after_a_crash(monkeypatch):
    project("storage", spec=TINY)
    steps = [*COMMIT, "delete_records(replica=A, offset=1)", "crash(replica=B)", "lose_power(replica=B, kept=0)"]
    monkeypatch.setattr("sys.stdin", StringIO("\n".join([*steps, "help"])))
    screen = run_command("explore", "mine", "--terminal")
    for words in ('":" flushed', '"!" log start', '"del" deleted', "B, already down, loses power, and with it m0"):
        assert words in screen


def test_the_explorers_page_and_its_picture_show_a_broker_that_has_restarted(monkeypatch):
    project("storage", spec=TINY)
    steps = [*COMMIT, "delete_records(replica=A, offset=1)", "stop_unannounced(replica=B)", "fence(replica=B)"]
    monkeypatch.setattr("sys.stdin", StringIO("\n".join([*steps, "register_cleanly(replica=B)", "save run.json"])))
    run_command("explore", "mine", "--terminal")
    known = Known(spec=load_spec("mine/machine.toml"))
    page = json.dumps(view_document(*_open_explorer("run.json", ModelChoice({}, {}, ()), known)))
    assert '["del", "deleted"]' in page
    run_command("export", "run.json", "--spec", "mine/machine.toml", "-o", "out.svg")
    # B has no role. Its name stands above its line, and on its card.
    assert Path("out.svg").read_text(encoding="utf-8").count(">B<") == 2


def test_a_deletion_trims_the_epoch_cache_in_python():
    run = Run(project("storage"), replicas=2)
    run.initial(leader="A")
    broker = run.state.replicas["A"]
    run.write(leader="A")
    run.write(leader="A")
    broker.high_watermark = 2
    broker.epoch_cache = {0: 0, 1: 0, 2: 2}
    run.delete_records(replica="A", offset=1)
    assert dict(broker.epoch_cache) == {1: 1, 2: 2}
    run.delete_records(replica="A", offset=2)
    assert dict(broker.epoch_cache) == {2: 2}


def test_every_note_for_a_driver_names_an_action():
    original = STAMPED["storage 1"]
    assert _read_notes("small").keys() < _read_notes(original.driver_notes).keys() <= original.actions.keys()


def test_a_suite_has_the_steps_of_storage_and_its_driver_has_their_notes():
    project("storage", spec=TINY)
    generate("mine", "out", "--steps", "300", "--driver", "python")
    traces = "".join(path.read_text(encoding="utf-8") for path in Path("out").glob("*.itf.json"))
    for action in ("delete_records", "restart_log", "flush", "stop", "register_cleanly"):
        assert f'"mbt::actionTaken":"{action}"' in traces
    assert "trimmed-epoch" in Path("out/python/actions.py").read_text(encoding="utf-8")
    assert "fill in Driver." in run_driver("python", passes=False)
