"""CPU time and peak memory of `tidegauge disk` on a generated cluster, beside other checkouts.

    python benchmarks/disk.py PARTITIONS [CHECKOUT...]

Six killed brokers with ELR, three replicas, ten batches in each log. One partition in a hundred has lost a tail.
"""

from __future__ import annotations

import os
import runpy
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
SUPPORT = ROOT / "tests/support"
BROKERS, BATCHES = range(1, 7), 10
RUN = """
import re, sys, time
from tidegauge.checker.cli.application import run
code = run(["disk", sys.argv[1]])
peak = int(re.search(r"VmHWM:\\s*(\\d+)", open("/proc/self/status").read())[1]) * 1024
print(f"exit {int(code)}, {time.process_time():.1f} CPU s, {peak / 1e6:.0f} MB")
"""


def generate(root: Path, partitions: int) -> None:
    sys.path.append(str(SUPPORT))
    cases = runpy.run_path(str(SUPPORT / "disk_cases.py"))
    whole, short = (cases["log"](*((at, 0, "x") for at in range(end))) for end in (BATCHES, BATCHES - 2))
    records = [*cases["cluster_records"](BROKERS, BROKERS, elr=True), cases["setting"]("", "min.insync.replicas", "2")]
    logs: dict[int, dict[str, bytes]] = {broker: {} for broker in BROKERS}
    for number in range(partitions):
        replicas = [BROKERS[(number + place) % len(BROKERS)] for place in range(3)]
        records.append(cases["partition_record"](replicas, replicas, replicas[0], partition_id=number))
        for broker in replicas:
            logs[broker][f"t-{number}"] = short if number % 100 == 0 and broker == replicas[0] else whole
    cases["write_controller"](root, records)
    for broker, own in logs.items():
        cases["write_broker"](
            root / str(broker), broker, own, dict.fromkeys(own, BATCHES), dict.fromkeys(own, ((0, 0),))
        )


def main(partitions: str, *others: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        generate(Path(folder), int(partitions))
        for checkout in (ROOT, *(Path(each).resolve() for each in others)):
            environment = {**os.environ, "PYTHONPATH": str(checkout)}
            command = [sys.executable, "-c", RUN, folder]
            ended = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=True)
            *report, figures = ended.stdout.splitlines()
            print(f"{checkout.name}: {figures}, {len(report):,} lines", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
