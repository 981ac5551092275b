"""What `lab` records of a broker's responses, with a stand-in for the broker."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from tidegauge.checker.study.operations.lab import wire
from tidegauge.checker.study.operations.lab.cluster import RunningCluster
from tidegauge.checker.study.operations.lab.nodes import LabError
from tidegauge.checker.study.operations.lab.settings import CONTROLLER


@pytest.fixture
def broker(monkeypatch):
    """A cluster whose broker 1 gives these fetch responses in turn, and an error for ListOffsets."""

    def responding(*fetched, deletion="accepted"):
        responses = list(fetched)
        cluster = RunningCluster(None, SimpleNamespace(ports={CONTROLLER: 0, 1: 0}))
        monkeypatch.setattr(cluster, "_is_serving", lambda _: True)
        monkeypatch.setattr(cluster, "partition", lambda: SimpleNamespace(leader=-1))
        monkeypatch.setattr(wire, "fetch_as_consumer", lambda *_: responses.pop(0))
        monkeypatch.setattr(wire, "list_offset", lambda *_: "KAFKA_STORAGE_ERROR")
        monkeypatch.setattr(wire, "delete_records", lambda *_: deletion)
        return cluster

    return responding


def test_a_failed_fetch_is_not_an_empty_log(broker):
    assert broker(None)._read(1) is None


@pytest.mark.parametrize("later", [0, 1], ids=["stays", "was advancing"])
def test_a_record_beyond_the_high_watermark_is_fetched_again(broker, later):
    assert broker(({0: "m0"}, 0), ({0: "m0"}, later))._read(1).high_watermark == later


@pytest.mark.parametrize(
    ("response", "deleted"), [("accepted", ("m0",)), ("REQUEST_TIMED_OUT", ("m0",)), ("POLICY_VIOLATION", ())]
)
def test_the_records_that_were_deleted_on_purpose(broker, response, deleted):
    cluster = broker(({0: "m0", 1: "m1"}, 2), deletion=response)
    cluster._delete_records(1, 1)
    assert (cluster._history.deleted, cluster._history.deleted_below) == (deleted, len(deleted))


def test_a_deletion_of_unknown_records_gives_no_verdict(broker):
    with pytest.raises(LabError):
        broker(({}, 0))._delete_records(1, 1)
