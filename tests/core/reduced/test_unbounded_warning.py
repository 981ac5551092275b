"""An unbounded search that cannot end in `holds` says so first, on every route."""

import json
from contextvars import ContextVar
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._commands import library
from tidegauge.checker._commands.suite.compare import compare
from tidegauge.checker._core.reduced.suggest_proof import advised
from tidegauge.checker._core.reduced.unbounded import _is_proved_beyond_window
from tidegauge.checker._core.results.outcome import unfinished
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.query import Query

pytestmark = pytest.mark.usefixtures("elsewhere")

POINTER, LOSS = "certify --all-sizes", "NoAcknowledgedLoss"
SMALL = {"replicas": 2, "log_size": 1, "records": 1, "epochs": "unbounded"}
FLAGS = ("--epochs", "unbounded", "--workers", "1")


def custom(more=""):
    Path("own.py").write_text("def ours(state, leader, min_insync):\n    return True\n")
    head = f'title = "Mine"\nvariant = "brokers/kip-320"\ninvariants = ["{LOSS}"]\n'
    rest = '[features]\ncommit_allowed = "own.py:ours"\n[bounds]\nreplicas = 2\nlog_size = 1\n'
    Path("mine.toml").write_text(f"{head}{rest}{more}")
    return "mine.toml"


@pytest.fixture
def no_search(monkeypatch):
    """The first search, that for witnesses, runs into a limit."""

    def out_of_time(*_):
        raise LimitReached(Stopped.TIME_LIMIT, "searching")

    monkeypatch.setattr("tidegauge.checker._core.reduced.unbounded.probe", out_of_time)
    monkeypatch.setattr("tidegauge.checker._decide.methods.searches.symmetry_report", lambda *_: None)
    monkeypatch.setattr("tidegauge.checker._base.processes.available_cores", lambda: 1)


@pytest.mark.usefixtures("no_search")
@pytest.mark.parametrize(
    ("command", "more", "warnings"), [("check", "", 1), ("compare", "", 1), ("check", "[sweep]\nrecords = [1, 2]", 2)]
)
def test_commands_warn_on_the_error_stream(command, more, warnings):
    ended = tidegauge(command, custom(more), *FLAGS, "--json", "-")
    assert (ended.code, ended.err.count(POINTER)) == (3, warnings)
    assert json.loads(ended.out)


@pytest.mark.usefixtures("no_search")
def test_the_library_warns_on_the_error_stream(capsys):
    library.check(custom(), bounds=SMALL)
    out, err = capsys.readouterr()
    assert (out, err.count(POINTER)) == ("", 1)


@pytest.mark.slow
def test_warnings_of_worker_processes_reach_the_observer_before_their_rows(monkeypatch):
    monkeypatch.setattr("tidegauge.checker._base.processes.available_cores", lambda: 2)
    events, observer = [], Observer()
    observer._cannot_hold = lambda message: events.append(("warning", message.partition(":")[0]))
    spec = load_spec("published/kip-320").changed(SMALL).asking([Query("never", "state.next_epoch > 50")])
    specs = [replace(spec, name=name) for name in "ab"]
    found = compare(specs, Options(processes=2), observer, lambda _, row: events.append(("row", row.spec.name)))
    for row in found.rows:
        assert [kind for kind, name in events if name == row.spec.name] == ["warning", "row"]
        assert POINTER in row.outcome.reasons[0].text


def test_other_bounds_keep_the_rules_of_the_window(monkeypatch):
    """Whether the messages fit into a state depends on the epochs. A lower limit keeps the bounds small."""
    monkeypatch.setattr("tidegauge.checker.spec.protocol_source._most_bits", ContextVar("most_bits", default=512))
    preset, options = load_spec("releases/kafka-4.3"), Options()
    just_fits = preset.changed({**SMALL, "replicas": 4})
    assert just_fits.variant.isr_messages == "separate"
    assert not _is_proved_beyond_window(just_fits, None, {}, options, options.clock(SILENT))
    merged = preset.changed({**SMALL, "replicas": 4, "log_size": 2, "records": 2})
    assert merged.window().changed({"epochs": 2}).variant != merged.variant
    assert library._resize_for_trace(merged, [("epochs", 2)]).variant == merged.variant


def test_the_verdict_points_to_the_proof_only_where_it_can_help():
    def points(spec, stopped):
        return POINTER in advised(spec, unfinished(spec.invariants, stopped)).reasons[0].text

    spec = load_spec("published/kip-320").changed(SMALL)
    helped = {each for each in Stopped if each is not Stopped.SETTLED and points(spec, each)}
    assert helped == {Stopped.CUSTOM_CODE, Stopped.UNPROVED, Stopped.WINDOW_FULL}
    assert not points(spec.asking([Query("reach", "state.next_epoch > 50")]), Stopped.CUSTOM_CODE)
    assert not points(load_spec("kraft/replaced-replica"), Stopped.UNPROVED)  # it has [initial]
