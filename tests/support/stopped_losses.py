"""Real clusters, stopped just before the loss in a fixed scenario of `lab`.

`python tests/support/stopped_losses.py` writes tests/data/disk/stopped-losses.tar.xz again.
"""

import os
import shutil
import tempfile
from dataclasses import replace
from pathlib import Path

from forced_losses import UNUSED, pack
from source_tree import ROOT

from tidegauge.checker.study.operations.disk.batches import batches
from tidegauge.checker.study.operations.lab.run import open_cluster
from tidegauge.checker.study.operations.lab.scenarios import ABANDONED_FUTURE_LOG, DISABLED_ELR, scenario_plan
from tidegauge.checker.study.operations.lab.settings import TOPIC

ARCHIVE = ROOT / "tests/data/disk/stopped-losses.tar.xz"
STAGES = {
    "elr-switched-off": scenario_plan(DISABLED_ELR, "4.3.1", {}),
    "future-log": scenario_plan(ABANDONED_FUTURE_LOG, "4.3.1", {}),
    "future-log-3.9": scenario_plan(ABANDONED_FUTURE_LOG, "3.9.2", {}),
}


def lead_into_loss(name, folder):
    """Takes every step but the last, which starts broker 2. Returns the acknowledged records."""
    plan = STAGES[name]
    with open_cluster(plan, folder) as run:
        for operation in (*plan.setup, *(each for move in plan.moves[:-1] for each in move.operations)):
            operation(run)
        return run.acknowledged()


def cluster(name, folder):
    """The nodes of that stage, not started yet, with no relay and Kafka's default timeouts."""
    plan = STAGES[name]
    return open_cluster(replace(plan, settings=replace(plan.settings, _has_relay=False)), folder)


def lose_tail(directory):
    """As after a power cut that left only the first record."""
    (segment,) = directory.glob(f"{TOPIC}-0/*.log")
    os.truncate(segment, next(batches(segment)).size)
    for name in (".kafka_cleanshutdown", "recovery-point-offset-checkpoint"):
        (directory / name).unlink()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        for name in STAGES:
            lead_into_loss(name, Path(scratch, "live", name))
            for identity in Path(scratch, "live", name).glob("*/meta.properties"):
                shutil.copytree(identity.parent, Path(scratch, "kept", name, identity.parent.name), ignore=UNUSED)
        for each in Path(scratch, "kept").glob("future-*/broker-2"):
            shutil.rmtree(each)  # a metadata.log.dir, which would pass for a log directory without its metadata
        pack(Path(scratch, "kept"), ARCHIVE)
