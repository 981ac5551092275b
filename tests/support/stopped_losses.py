"""Real clusters, stopped just before a loss that the model cannot express: `future-log` and `elr-switched-off`.

`python tests/support/stopped_losses.py` writes tests/data/disk/stopped-losses.tar.xz again.
"""

import contextlib
import os
import shutil
import tempfile
from pathlib import Path

from forced_losses import UNUSED, pack
from source_tree import ROOT

from tidegauge.checker._operations.disk.batches import batches
from tidegauge.checker._operations.lab import wire
from tidegauge.checker._operations.lab.driver import Driver
from tidegauge.checker._operations.lab.nodes import Nodes
from tidegauge.checker._operations.lab.pauses import Pauser
from tidegauge.checker._operations.lab.relay import Relay
from tidegauge.checker._operations.lab.settings import ACKS, CONTROLLER, ELR, MIN_ISR, TOPIC, UNCLEAN, Settings
from tidegauge.checker._operations.lab.workspace import workspace

ARCHIVE = ROOT / "tests/data/disk/stopped-losses.tar.xz"
BROKERS = (1, 2, 3)
_BROKER_RESOURCE, _SET, _SAFE_DOWNGRADE = 4, 0, 2


@contextlib.contextmanager
def cluster(folder, version, *, two_disks, relay=False):
    """Its nodes, which are not started yet. Without the relay, all timeouts are Kafka's defaults."""
    values = {ACKS: "all", MIN_ISR: "2", UNCLEAN: "false"} | ({} if version.startswith("3.") else {ELR: "1"})
    settings = Settings(version, values, {}, False, _has_relay=relay, _two_disks=frozenset([2] if two_disks else []))
    with contextlib.ExitStack() as stack:
        folder.mkdir(parents=True, exist_ok=True)
        nodes = stack.enter_context(
            contextlib.closing(Nodes(settings, BROKERS, stack.enter_context(workspace()), folder))
        )
        if relay:
            run = Driver(settings, nodes, stack.enter_context(contextlib.closing(Relay(nodes.ports))))
        else:
            run = Pauser(settings, nodes)
        yield stack.enter_context(contextlib.closing(run))


def stop_cleanly(run, broker):
    run._nodes._terminate(broker)
    run._wait("a clean shutdown", lambda: run._nodes._has_exited(broker) and run._is_fenced(broker))
    run._nodes.kill(broker)


def switch_elr_off(folder, version):
    """The ELR is {1, 2}, and broker 2 has lost the second record. Returns the acknowledged records."""
    with cluster(folder, version, two_disks=False) as run:

        def produce(value):
            run.write(1, value)
            run._wait("an acknowledgement", lambda: value in run.acknowledged())

        run._nodes.start(CONTROLLER, run._nodes.ports)
        run._start_all()
        wire.create_topic(run._controller, BROKERS, run._settings.topic)
        run._wait("the partition", lambda: all(map(run._read, BROKERS)))
        produce("m0")
        stop_cleanly(run, 3)
        (segment,) = run._segments(2)
        flushed = segment.stat().st_size
        produce("m1")
        run._nodes.kill(2)
        os.truncate(segment, flushed)
        run._wait("broker 2 to be fenced", lambda: run._is_fenced(2))
        stop_cleanly(run, 1)
        request = wire.admin.UpdateFeaturesRequest[1](timeout_ms=60_000, feature_updates=[(ELR, 0, _SAFE_DOWNGRADE)])
        wire._call(run._controller, request, wire.admin.UpdateFeaturesResponse)
        assert (run._cluster().features[ELR], set(run.partition().elr)) == (0, {1, 2})
        return run.acknowledged()


def abandon_future_log(folder, version):
    """The controller has the directory of broker 2's future log, which has fallen behind. No broker crashes."""
    with cluster(folder, version, two_disks=True, relay=True) as run:

        def produce(value):
            run.write(1, value)
            while value not in run.acknowledged():
                run.fetch(2, 1)

        def stop(broker):
            run._begin_shutdown(broker)
            run.fence(broker)
            run._stop(broker)

        run.boot(BROKERS)
        stop(3)
        run._deliver_all_metadata()
        produce("m0")
        throttle = (_BROKER_RESOURCE, "2", [("replica.alter.log.dirs.io.max.bytes.per.second", _SET, "1")])
        request = wire.admin.IncrementalAlterConfigsRequest[1](resources=[throttle])
        wire._call(run._controller, request, wire.admin.IncrementalAlterConfigsResponse)
        run._deliver_all_metadata()  # the last that broker 2 gets
        before = run.partition().directories
        (target,) = set(run._nodes._disks[2]) - {run._disk(2)}
        request = wire.admin.AlterReplicaLogDirsRequest[1](dirs=[(str(target.resolve()), [(TOPIC, [0])])])
        wire._call(run._nodes.ports[2], request, wire.admin.AlterReplicaLogDirsResponse)
        run._wait("the controller to accept the directory", lambda: run.partition().directories != before)
        for number in range(1, 13):
            produce(f"m{number}")
        stop(1)
        stop(2)
        return run.acknowledged()


def lose_tail(directory):
    """As after a power cut that left only the first record."""
    (segment,) = directory.glob(f"{TOPIC}-0/*.log")
    os.truncate(segment, next(batches(segment)).size)
    for name in (".kafka_cleanshutdown", "recovery-point-offset-checkpoint"):
        (directory / name).unlink()


#: What leads into each loss, and the Kafka version.
STAGES = {
    "elr-switched-off": (switch_elr_off, "4.3.1"),
    "future-log": (abandon_future_log, "4.3.1"),
    "future-log-3.9": (abandon_future_log, "3.9.2"),
}

if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        for name, (stage, version) in STAGES.items():
            stage(Path(scratch, "live", name), version)
            for identity in Path(scratch, "live", name).glob("*/meta.properties"):
                shutil.copytree(identity.parent, Path(scratch, "kept", name, identity.parent.name), ignore=UNUSED)
        for each in Path(scratch, "kept").glob("future-*/broker-2"):
            shutil.rmtree(each)  # a metadata.log.dir, which would pass for a log directory without its metadata
        pack(Path(scratch, "kept"), ARCHIVE)
