"""The directories of real clusters on their way into each loss that `lab` forces, and what `disk` must say of them.

`python tests/support/forced_losses.py` writes tests/data/disk/forced-losses.tar.xz again.
"""

import io
import shutil
import tarfile
import tempfile
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
from lab_traces import ACKS_1, LAST_KNOWN, LAST_STANDING, RE_ELECTION, REPLACED, TRIMMED_LOSS, UNCLEAN, shipped
from source_tree import ROOT

from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.judgements import UNCONFIRMED
from tidegauge.checker.study.operations.disk.settings import StaticConfig
from tidegauge.checker.study.operations.lab.plan import plan_for
from tidegauge.checker.study.operations.lab.run import run_plan

ARCHIVE = ROOT / "tests/data/disk/forced-losses.tar.xz"
#: The trace and the Kafka version of each loss.
LOSSES = {
    "acks-1": (ACKS_1, "4.3.1"),
    "unclean-election": (UNCLEAN, "4.3.1"),
    "last-replica-standing": (LAST_STANDING, "4.3.1"),
    "last-known-leader": (LAST_KNOWN, "4.3.1"),
    "replaced-replica": (REPLACED, "4.3.1"),
    "re-election": (RE_ELECTION, "4.3.1"),
    "trimmed-epoch": (TRIMMED_LOSS, "4.3.1"),
    "last-replica-standing-3.9": ("kafka-3.9-NoAcknowledgedLoss", "3.9.2"),
}
UNUSED = shutil.ignore_patterns("*index", "*.snapshot", "*.tmp", ".lock", "bootstrap.checkpoint")


class _Stop(Exception):
    """Makes `lab` kill every node, before recovery would truncate the last copy."""


def capture(loss, folder):
    """Fills `folder/stopped` with the cluster, killed after the last step. `folder/step-N` has the files as they were
    after each earlier step from the acknowledgement on, which is what SIGKILL would have left."""
    trace, version = LOSSES[loss]
    plan, live = plan_for(shipped(trace), version, {}), folder / "live"

    def save(name):
        for identity in live.glob("*/meta.properties"):
            shutil.copytree(identity.parent, folder / name / identity.parent.name, ignore=UNUSED)

    def after(number, driver):
        is_last = number == len(plan.moves)
        if is_last:
            assert driver.poll(lambda: "m0" in driver.acknowledged())
            assert "m0" not in driver.log(driver.partition().leader)
            raise _Stop
        if "m0" in driver.acknowledged():
            save(f"step-{number}")

    moves = (replace(each, operations=(*each.operations, partial(after, at))) for at, each in enumerate(plan.moves, 1))
    folder.mkdir(parents=True)
    with pytest.raises(_Stop):
        run_plan(replace(plan, moves=tuple(moves)), keep=live)
    save("stopped")
    shutil.rmtree(live)


def require_kept(root, *, is_lost=True):
    """If a broker without the record can be elected, `disk` names the risk, backs up a copy and plans to keep it.
    Only a newer committed lineage comes first, and the plan then names the loss."""
    findings = diagnose([root], Question(configs=[StaticConfig({})]))
    (found,), plan = findings.partitions, findings.repair or findings.plan
    holders = {int(each.parent.parent.name[-1]) for each in root.glob("*/lab-0/*.log") if _has_record(each)}
    lacking = set(found.history[-1].registration.replicas) - holders
    assert holders
    assert lacking or not is_lost
    if not lacking & {each.leader for each in found.leaders(found.starts)}:
        assert not is_lost
        return
    assert findings.exit_code in (1, 3)
    assert found.losing_starts or UNCONFIRMED in [each.kind for each in found.judgements]
    assert any(_has_record(segment) for folder in plan.backups for segment in folder.glob("*.log"))
    given_up = {broker for each in (*plan.losses, *plan.unconfirmed) for broker in each.sources}
    assert given_up == (holders if found.partition.partings else set())


def _has_record(segment):
    return segment.read_bytes().endswith(b"m0\0")  # the value, and no headers


def require_kept_throughout(folder):
    for root in folder.iterdir():
        require_kept(root, is_lost=root.name == "stopped")


def pack(folder, target=ARCHIVE):
    with tarfile.open(target, "w:xz") as archive:
        for file in sorted(each for each in folder.rglob("*") if each.is_file()):
            if file.match("broker-*/__cluster_metadata-0/*"):
                continue
            member = tarfile.TarInfo(str(file.relative_to(folder)))
            member.size = file.stat().st_size
            archive.addfile(member, io.BytesIO(file.read_bytes()))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        for name in LOSSES:
            capture(name, Path(scratch, name))
        pack(Path(scratch))
