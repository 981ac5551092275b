"""`tidegauge disk --spec`: what stopped brokers left behind as an initial state, and what `check` makes of it."""

from __future__ import annotations

from pathlib import Path
from typing import Final

import pytest
from command_line import shared_cache, tidegauge
from disk_cases import DIVERGED, LAST_KNOWN, SAME, controller_log, two
from exercise import at_a_desk
from kafka_files import checkpoint, log, write_broker
from source_tree import ROOT
from unjudged import check

from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.study.operations.disk.as_spec import disk_spec
from tidegauge.checker.study.operations.disk.diagnosis import Findings
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.kafka import Initial


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    at_a_desk(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    Path("stopped").symlink_to(ROOT / "tests/data/disk")


def spec_of(stopped: str) -> Spec:
    assert tidegauge("disk", stopped, "--spec", "t-0.toml").code == 1
    return load_spec("t-0.toml")


# What Kafka left


def test_the_last_known_leader_has_lost_what_broker_2_has() -> None:
    spec = spec_of(LAST_KNOWN)
    assert "C is broker 3; assuming unclean.leader.election.enable=false" in spec.title
    assert spec.document.data["initial"] == {
        "leader_epoch": 1,
        "last_leader": "A",
        "eligible": ["A", "B"],
        "fenced": ["A", "B", "C"],
        "committed": ["m0", "m1"],
        "A": {"log": ["m0(e0)"], "high_watermark": 1},
        "B": {"log": ["m0(e0)", "m1(e0)"], "high_watermark": 1},
        "C": {"log": ["m0(e0)"]},
    }


@pytest.mark.slow
def test_where_logs_have_parted_nothing_is_lost_in_any_order() -> None:
    """Brokers 2 and 3 were stopped in good order, and the controller has not missed them yet."""
    spec = spec_of(DIVERGED)
    assert spec.document.data["initial"] == {
        "leader_epoch": 1,
        "leader": "B",
        "isr": ["B", "C"],
        "fenced": ["A"],
        "committed": ["m0", "m2"],
        "A": {"log": ["m0(e0)", "m1(e0)"]},
        "B": {"log": ["m0(e0)", "m2(e1)"], "high_watermark": 2, "clean": True},
        "C": {"log": ["m0(e0)", "m2(e1)"], "high_watermark": 2, "clean": True},
    }
    outcome = check(spec.changed(invariants=[*spec.invariants, "LossIsCertain"]))
    assert [found.steps for found in outcome.invariants] == [None, None, 5]
    assert outcome.witnesses == {"LeaderAtWork": 5}


# Small ones, of two brokers


def initial(found: Findings) -> Initial:
    Path("small.toml").write_text(disk_spec(found.partitions[0]), encoding="utf-8")
    source = load_spec("small.toml").protocol_source
    assert isinstance(source, KafkaSource)
    assert source.initial is not None
    return source.initial


HISTORY: Final = log((0, 0, "a"), (1, 2, "b"), (2, 4, "c"), (3, 4, "d"))
STARTS: Final = (0, 0), (2, 1), (4, 2)


def test_a_history_that_all_share_is_one_record() -> None:
    """Three epochs of it; then 2 has one record more, which 1 does not know to be committed."""
    longer = HISTORY + log((4, 4, "e"))
    found = initial(two([HISTORY, longer], [4, 4], [STARTS, STARTS], controller_log(epoch=7)))
    assert [replica.log for replica in found.replicas] == [((0, 0),), ((0, 0), (1, 0))]
    assert [replica.epoch_cache for replica in found.replicas] == [((0, 0),)] * 2
    assert (found.leader_epoch, found.committed) == (1, (0,))


def test_a_high_watermark_within_it_divides_it() -> None:
    found = initial(two([HISTORY, HISTORY], [4, 1], [STARTS, STARTS], controller_log(epoch=4)))
    assert [(replica.log, replica.high_watermark) for replica in found.replicas] == [
        (((0, 0), (1, 1)), 2),
        (((0, 0), (1, 1)), 1),
    ]


def test_epoch_caches_that_differ_keep_every_epoch() -> None:
    found = initial(two([HISTORY, HISTORY], [4, 4], [STARTS, STARTS[:1]], controller_log(epoch=4)))
    assert [len(replica.log) for replica in found.replicas] == [3, 3]
    assert [replica.epoch_cache for replica in found.replicas] == [((0, 0), (1, 1), (2, 2)), ((0, 0),)]


def test_what_one_broker_has_deleted_is_left_out() -> None:
    """Retention: 2 begins at offset 2."""
    two([HISTORY, HISTORY], [4, 4], [STARTS, STARTS], controller_log(epoch=4))
    Path("two/n2/log-start-offset-checkpoint").write_text(checkpoint([("t", 0, 2)]), encoding="utf-8")
    ended = tidegauge("disk", "two", "--spec", "small.toml")
    assert ended.code == 0
    source = load_spec("small.toml").document.data["initial"]
    assert source["A"] == source["B"] == {"log": ["m0(e0)"], "high_watermark": 1}


def test_without_eligible_replicas_the_rules_are_those_of_kafka_3() -> None:
    settings = {"unclean.leader.election.enable": "true"}
    found = two([SAME, SAME], [2, 2], metadata_log=controller_log(configs=settings))
    assert 'variant = "kraft/kafka-3"' in disk_spec(found.partitions[0])
    assert 'election = "unclean"' in disk_spec(found.partitions[0])


# What is not enough


def test_too_little_is_known() -> None:
    two([SAME, SAME], [2, 2])
    for arguments, message in (
        (("two/n1",), "t-0 cannot be made a spec: no directory of broker 2 has it."),
        (("nobody",), "t-0 cannot be made a spec: its metadata is missing."),
        (("several",), "--topic t-0."),
    ):
        if not Path(arguments[0]).exists():
            logs = {"t-0": SAME, "t-1": SAME} if arguments[0] == "several" else {"t-0": SAME}
            write_broker(Path(arguments[0]), 1, logs)
        ended = tidegauge("disk", *arguments, "--spec", "none.toml")
        assert (ended.code, ended.out) == (2, "")
        assert message in ended.err
        assert not Path("none.toml").exists()


@pytest.mark.slow
def test_a_found_state_need_not_lead_to_every_action() -> None:
    spec_of(LAST_KNOWN)
    ended = tidegauge("check", "t-0.toml", "--invariant=LossIsCertain")
    assert (ended.code, "elect_preferred" in ended.out) == (0, True)
