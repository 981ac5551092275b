"""CPU time and peak memory of `tidegauge disk` on a generated cluster, beside other checkouts.

    python benchmarks/disk.py PARTITIONS [CHECKOUT...]

Six killed brokers with ELR. Topics have ten partitions and three replicas; logs have ten batches in two epochs.
Assignments, offsets and epochs vary, so that caches gain no more than on a real cluster. One leader in a hundred has
lost its tail.
"""

from __future__ import annotations

import base64
import importlib
import os
import random
import statistics
import subprocess
import sys
import tempfile
from itertools import accumulate, pairwise
from pathlib import Path
from typing import NamedTuple

from tidegauge.checker.study.operations.disk.metadata_records import Kind

ROOT = Path(__file__).resolve().parent.parent
BROKERS, BATCHES, PER_TOPIC, RUNS = range(1, 7), 10, 10, 3
RUN = """
import gc, re, sys, time
from tidegauge.checker.base.garbage import WORTH_COLLECTING
gc.set_threshold(WORTH_COLLECTING)
from tidegauge.checker.cli.application import run
code = run(["disk", sys.argv[1]])
print(int(code), time.process_time(), re.search(r"VmHWM:\\s*(\\d+)", open("/proc/self/status").read())[1])
"""

sys.path.append(str(ROOT / "tests/support"))
cases, files = map(importlib.import_module, ("disk_cases", "kafka_files"))


class Run(NamedTuple):
    """CPU time, peak memory and the length of the report."""

    seconds: float
    megabytes: float
    lines: int


def generate(root: Path, partitions: int) -> None:
    chance = random.Random(0)
    records = [*cases.cluster_records(BROKERS, BROKERS, elr=True), cases.setting("", "min.insync.replicas", "2")]
    directories = {broker: files.write_broker(root / str(broker), broker, {}) for broker in BROKERS}
    high_watermarks: dict[int, list[tuple[str, int, int]]] = {broker: [] for broker in BROKERS}
    for count in range(partitions):
        topic, number = f"topic{count // PER_TOPIC}", count % PER_TOPIC
        topic_id = base64.urlsafe_b64encode(topic.encode().ljust(16)).decode().rstrip("=")
        if number == 0:
            records.append(files.metadata(Kind.TOPIC, 0, {"name": topic, "topic_id": topic_id}))
        replicas, epoch = chance.sample(BROKERS, 3), chance.randint(1, 50)
        ids = {"topic_id": topic_id, "partition_id": number}
        records.append(cases.partition_record(replicas, replicas, replicas[1], leader_epoch=epoch - 1, **ids))
        records.append(files.metadata(Kind.PARTITION_CHANGE, 2, {**ids, "leader": replicas[0]}))
        offsets = list(accumulate(chance.choices((1, 2, 3), k=BATCHES), initial=chance.randrange(10**9)))
        elected = offsets[BATCHES // 2]
        log = [files.batch(at, epoch - (at < elected), [b"x"] * (end - at)) for at, end in pairwise(offsets)]
        for broker in replicas:
            high_watermarks[broker].append((topic, number, offsets[-1]))
            segment = b"".join(log[:-2] if count % 100 == 0 and broker == replicas[0] else log)
            epochs = [(epoch - 1, offsets[0]), (epoch, elected)]
            write_replica(directories[broker] / f"{topic}-{number}", topic_id, segment, epochs)
    cases.write_controller(root, records)
    for broker, rows in high_watermarks.items():
        (directories[broker] / "replication-offset-checkpoint").write_text(files.checkpoint(rows), encoding="utf-8")


def write_replica(folder: Path, topic_id: str, segment: bytes, epochs: list[tuple[int, int]]) -> None:
    folder.mkdir()
    for suffix, content in ("log", segment), ("index", b""), ("timeindex", b""):
        (folder / f"{epochs[0][1]:020}.{suffix}").write_bytes(content)
    (folder / "leader-epoch-checkpoint").write_text(files.checkpoint(epochs), encoding="utf-8")
    (folder / "partition.metadata").write_text(f"version: 0\ntopic_id: {topic_id}\n", encoding="utf-8")


def measure(checkout: Path, folder: str) -> Run:
    environment = {**os.environ, "PYTHONPATH": str(checkout), "PYTHONDONTWRITEBYTECODE": ""}
    command = [sys.executable, "-c", RUN, folder]
    ended = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=True)
    *report, figures = ended.stdout.splitlines()
    code, seconds, kibibytes = map(float, figures.split())
    if code != 1:
        sys.exit(f"{checkout} did not find the lost tails: exit {code:.0f}\n{ended.stderr}")
    print(f"  {checkout.name}: {seconds:.1f} CPU s", file=sys.stderr)
    return Run(seconds, kibibytes * 1024 / 1e6, len(report))


def main(partitions: str, *others: str) -> None:
    checkouts = [ROOT, *(Path(each).resolve() for each in others)]
    for checkout in checkouts:
        if not (checkout / "tidegauge/checker").is_dir():  # the installed version would be measured instead
            sys.exit(f"{checkout} is not a checkout of tidegauge")
    with tempfile.TemporaryDirectory() as folder:
        generate(Path(folder), int(partitions))
        rounds = [[measure(checkout, folder) for checkout in checkouts] for _ in range(RUNS)]
    medians = [Run._make(map(statistics.median, zip(*runs, strict=True))) for runs in zip(*rounds, strict=True)]
    for checkout, run in zip(checkouts, medians, strict=True):
        print(f"{checkout.name}: {run.seconds:.1f} CPU s, {run.megabytes:.0f} MB, {run.lines:,} lines")
        if run is not medians[0]:
            time, memory = medians[0].seconds / run.seconds, medians[0].megabytes / run.megabytes
            print(f"  {ROOT.name} takes {time:.2f} of that time and {memory:.2f} of that memory")


if __name__ == "__main__":
    main(*sys.argv[1:])
