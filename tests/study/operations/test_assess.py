"""What `assess` concludes, and the files that it writes."""

import json
import re
import sys
from pathlib import Path

import pytest
from command_line import schema, tidegauge

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.operations.assess import decide
from tidegauge.checker.study.operations.assess.assessment import Cell, Fix, GroupResult, with_warnings
from tidegauge.checker.study.operations.assess.groups import Group
from tidegauge.checker.study.operations.assess.replay import replayed
from tidegauge.checker.study.operations.assess.settings import ELR, FLUSH, SCENARIOS, Durability, stricter
from tidegauge.model.study.releases import release

pytestmark = pytest.mark.usefixtures("elsewhere")

SERVER = "node.id: 1\r\ndefault.replication.factor: 3\r\nmin.insync.replicas = \\\r\n  2\r\n"


def assessed(arguments, server=SERVER):
    Path("server.properties").write_bytes(server.encode())
    ended = tidegauge("assess", "server.properties", *arguments.split(), "--workers", "1", "--json", "out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    return ended, document["groups"][0]


def losses(group):
    assert all(cell["verdict"] != "inconclusive" for cell in group["scenarios"].values())
    return {name: cell["fix"]["changes"] for name, cell in group["scenarios"].items() if cell["trace"]}


@pytest.mark.slow
def test_a_single_replica_with_every_output():
    server = "ssl.key.password=hunter2\nbroker.rack=hunter2\nlog.flush.interval.messages=1\n"
    name = "power-loss-and-stop"
    ended, group = assessed(f"--kafka 4.3 --quick --require {name} --report pages --spec next.toml", server)
    assert (ended.code, group["as_released"][name]["verdict"]) == (1, "violated")
    assert tidegauge("explain", group["as_released"][name]["trace"]).code == 0
    assert len(list(Path("tidegauge-out").glob("*power-loss-and-stop*"))) == 1
    written = [path for path in Path().rglob("*.*") if path.suffix != ".properties"]
    assert not any("hunter2" in text for text in (ended.out, ended.err, *map(Path.read_text, written)))
    assert "broker.rack" in ended.out
    assert len(list(Path("pages").glob("*.html"))) == 3
    spec = load_spec("next.toml")
    assert (spec.bounds.records, spec.bounds.losses, spec.invariants) == (1, 1, ("NoAcknowledgedLoss",))


@pytest.mark.slow("3.9-with_elr0")
@pytest.mark.parametrize(("kafka", "with_elr"), [("3.9", []), ("4.0", ["disabled-elr", "fenced-leader"])])
def test_every_output_names_the_losses_that_a_passed_gate_does_not_cover(kafka, with_elr):
    losses = ["trimmed-epoch", "abandoned-future-log", "pre-crash-fetch", "late-offset"]
    names = [*losses[:2], *with_elr, *losses[2:]]
    ended, group = assessed(
        f"--kafka {kafka} --quick --require elections --report pages --spec s.toml --verbose", "node.id=1"
    )
    unmodelled = json.loads(Path("out.json").read_text())["unmodelled_losses"]
    assert (ended.code, group["scenarios"]["elections"]["verdict"], list(unmodelled)) == (0, "holds", names)
    assert group["as_released"]["elections"]["assumes"]["not_assessed"] == losses
    assert (load_spec("s.toml").method, load_spec("s.toml").bounds.crashes) == ("auto", 0)
    assert "late-offset" in group["known_bugs"]
    for text in (ended.out, Path("pages/index.html").read_text()):
        assert all(name in text for name in unmodelled)
        assert text.count("no loss (") == len(re.findall(r"no loss \(\w+\) in the model", text)) > 0


@pytest.mark.parametrize(
    ("arguments", "code"),
    [
        ("--require elections", 0),
        ("--require elections --require power-loss", 1),
        ("--require elections --set acks=0", 3),
        ("--require elections --as-released", 0),
        ("--require elections --as-released --set acks=0", 3),
        ("--require dropped-directory", 1),
        ("--require elections --time-limit 0.001s", 3),
        ("--require elections --set replication.factor=9", 3),
    ],
)
def test_the_gate(arguments, code):
    assert assessed(f"--kafka 3.9 --quick {arguments}", "node.id=1")[0].code == code


@pytest.mark.slow
@pytest.mark.parametrize("server", ["node.id=1", "default.replication.factor=2"], ids=["settings", "known-bug"])
def test_any_loss_fails_and_is_announced_first_unless_other_scenarios_are_required(server):
    ended, _ = assessed("--kafka 4.3 --quick", server)
    assert ended.code == 1
    assert "CAN LOSE DATA" in ended.out.splitlines()[0]
    ended, _ = assessed("--kafka 4.3 --quick --require elections", server)
    assert ended.code == 0
    assert "CAN LOSE DATA" not in ended.out.splitlines()[0]


def test_ctrl_c_ends_all_further_work(monkeypatch):
    calls = []

    def interrupted(*arguments):
        calls.append(arguments)
        raise KeyboardInterrupt

    monkeypatch.setattr(decide, "replayed", interrupted)
    assert (assessed("--kafka 4.3 --no-cache", "node.id=1")[0].code, len(calls)) == (3, 1)


def test_the_memory_limit_ends_only_one_question(monkeypatch):
    def full(*_):
        monkeypatch.setattr(decide, "replayed", replayed)
        raise LimitReached(Stopped.MEMORY_LIMIT)

    monkeypatch.setattr(decide, "replayed", full)
    _, group = assessed("--kafka 3.9 --quick --require elections --require power-loss --no-cache", "node.id=1")
    assert [cell["verdict"] for cell in group["scenarios"].values()] == ["holds", "inconclusive"]


def test_a_result_is_shown_before_the_next_is_worked_out(monkeypatch):
    shown = []

    def watched(*arguments):
        shown.append(sys.stderr.getvalue())
        return replayed(*arguments)

    monkeypatch.setattr(decide, "replayed", watched)
    arguments = "--kafka 3.9 --quick --require elections --require power-loss"
    ended, _ = assessed(f"{arguments} --no-cache", "node.id=1")
    assert (shown[0], "power-loss" in shown[1], len(ended.err.splitlines())) == ("", True, 4)
    assert assessed(f"{arguments} --quiet", "node.id=1")[0].err == ""


@pytest.mark.parametrize("arguments", ["--kafka 2.8", "--kafka 4.3 --spec server.properties", "--kafka 4.3 missing"])
def test_usage_errors_leave_the_input_alone(arguments):
    Path("server.properties").write_text("node.id=1")
    assert tidegauge("assess", "server.properties", *arguments.split()).code == 2
    assert Path("server.properties").read_text() == "node.id=1"


@pytest.mark.slow
def test_a_gate_that_the_settings_pass_fails_as_released():
    arguments, server = "--kafka 4.3 --quick --require elections --spec s.toml", "default.replication.factor=2"
    ended, group = assessed(arguments, server)
    assert (ended.code, group["as_released"]["elections"]["verdict"]) == (0, "violated")
    assert assessed(f"{arguments} --as-released", server)[0].code == 1
    assert load_spec("s.toml").all_features()["known_metadata"] == "drops-request"


@pytest.mark.slow
def test_on_4_3_a_loss_takes_a_second_stop_a_dropped_directory_or_a_known_bug():
    ended, group = assessed("--kafka 4.3 --require power-loss")
    assert ended.code == 0
    assert losses(group) == {"power-loss-and-stop": {"flush.messages": "1"}, "dropped-directory": {}}
    assert all(cell["verdict"] == "violated" for cell in group["as_released"].values())
    expansion = group["known_bugs"]["forgotten-expansion"]["scenarios"]["elections"]
    assert expansion["fix"]["changes"] == {"min.insync.replicas": "3"}
    bug = group["known_bugs"]["re-election"]["scenarios"]["elections"]
    assert bug["steps"] == 12
    assert bug["fix"] == {"changes": {}, "conclusive": True, "evidence": None, "costs": {}, "apply": []}
    assert max(len(line) for line in ended.out.splitlines() if "tidegauge explain" not in line) <= 80


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "more", "code"),
    [
        ("--kafka 3.9 --require power-loss-and-stop --set flush.messages=1", "min.insync.replicas=2", 1),
        ("--kafka 3.9 --require power-loss", "min.insync.replicas=2", 1),
        ("--kafka 4.3 --require elections --set acks=1", "", 1),
        ("--kafka 4.3 --require elections", "unclean.leader.election.enable : True", 1),
        ("--kafka 3.9 --require elections", "unclean.leader.election.enable : TRUE", 1),
    ],
)
def test_settings_that_lose_data_with_two_replicas(arguments, more, code):
    assert assessed(f"{arguments} --quick", f"node.id=1\ndefault.replication.factor=2\n{more}")[0].code == code


@pytest.mark.parametrize(
    ("kafka", "name", "bugs"),
    [
        ("4.0", ELR, {"fenced-leader", "raised-min-isr"}),
        ("4.2", ELR, {"raised-min-isr"}),
        ("4.3", ELR, {"replaced-replica", "raised-min-isr"}),
        ("4.3", FLUSH, set()),
    ],
)
def test_a_fix_comes_with_the_known_bugs_that_it_brings(kafka, name, bugs):
    group = Group(Durability(3, 2, "all", unclean=False, flushes=False, elr=False))
    result = GroupResult(1, group, (Cell(SCENARIOS["power-loss"], None, Fix({name: "1"})),))
    notes = "".join(with_warnings(result, release(kafka)).group.notes)
    assert set(re.findall("fenced-leader|replaced-replica|raised-min-isr", notes)) == bugs


@pytest.mark.parametrize("elr", [True, False])
def test_a_higher_min_isr_comes_with_the_loss_that_raising_it_can_cause(elr):
    group = Group(Durability(3, 1, "all", unclean=False, flushes=False, elr=elr))
    result = GroupResult(1, group, (Cell(SCENARIOS["power-loss"], None, Fix({"min.insync.replicas": "2"})),))
    assert ("raised-min-isr" in "".join(with_warnings(result, release("4.3")).group.notes)) == elr


STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
spec:
  kafka:
    version: 4.3.1
    storage: {type: ephemeral}
    config: {log.flush.interval.messages: 1, ssl.key.password: hunter2}
"""


@pytest.mark.parametrize("scenario", ["process-crash", "rolling-restart"])
def test_on_ephemeral_storage_any_stop_loses_flushed_data(scenario):
    ended, group = assessed(f"--quick --require {scenario}", STRIMZI)
    assert (ended.code, group["settings"]["storage"]) == (1, "ephemeral")
    assert "hunter2" not in ended.out + ended.err + Path("out.json").read_text()


def test_persistent_storage_is_the_first_fix_that_is_tried():
    settings = Durability(3, 2, "all", unclean=False, flushes=False, elr=True, ephemeral=True)
    assert next(stricter(settings, release("4.3"))).changes_from(settings) == {"storage": "persistent"}


def test_a_gate_that_passes_names_the_values_that_it_assumed():
    ended, group = assessed("--kafka 3.9 --quick --require elections", "node.id=1")
    conclusion = ended.out.rpartition("--require")[2]
    assert len(group["assumed"]) == 6
    assert all(f"{name}={value}" in conclusion for name, value in group["assumed"].items())


def test_without_a_version_nothing_is_assessed():
    assert tidegauge("assess", "--set", "acks=all").code == 2
