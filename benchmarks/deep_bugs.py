"""Times the designs whose bugs need a long run or another cluster, and three right designs that pay for the search.

python benchmarks/deep_bugs.py [--beside CHECKOUT] [--limit SECONDS] [NAME…]

A name is that of a diff in `tests/designs`. Times are CPU seconds with one worker and an empty cache. The ratio
is to a first check of the unedited machine, and its goal for a bug is 2. A run that reaches the limit is `capped`.
"""

from __future__ import annotations

import argparse
import os
import resource
import subprocess
from functools import cache, partial
from pathlib import Path
from tempfile import TemporaryDirectory

from command_cost import pythons_from
from redesigns import apply_diff

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE

DESIGNS = (
    *("stale-flag-after-five-records", "stale-flag-at-fourth-record", "response-read-late"),
    *("wrong-from-epoch-6", "wrong-third-restart", "wrong-lag-5"),
    *("best-log-recovery-fix", "best-log-recovery-fix-unfenced", "votes-commit-older-epoch"),
    *("repeated-truncation-answer-first-try", "pipelined-appends-bug"),
    *("planned-switchover-bug", "messages-parked-produce-bug"),
    *("replicas-two-majorities", "replicas-several-join", "replicas-wait-for-two"),
    *("truncation-ends-after-two-rounds", "messages-epoch-tag-wraps", "replicas-join-below-min-isr"),
    *("unchecked-report-fix", "pipelined-appends-fix", "idle-watermark-sync-fix"),
)


def get_child_seconds() -> float:
    times = os.times()
    return times.children_user + times.children_system


@cache
def time_check(python: str, diff: str, has_messages: bool, limit: int) -> tuple[float, str]:
    """Return the CPU seconds of a first check, and its result."""
    with TemporaryDirectory(prefix="tidegauge-bench-") as folder:
        environment = {**os.environ, DIRECTORY_VARIABLE: f"{folder}/cache"}
        run = partial(subprocess.run, cwd=folder, env=environment, capture_output=True, text=True)
        command = [python, "-m", "tidegauge.checker.cli"]
        flags = ["--machine", "--messages"] if has_messages else ["--machine"]
        run([*command, "new", "mine", *flags], check=True)
        file = Path(folder, "mine/machine.py")
        if diff:
            file.write_text(apply_diff(file.read_text(encoding="utf-8"), diff), encoding="utf-8")
        start = get_child_seconds()
        set_limit = partial(resource.setrlimit, resource.RLIMIT_CPU, (limit, limit))
        process = run([*command, "check", str(file), "--workers=1"], preexec_fn=set_limit)
        seconds = get_child_seconds() - start
    if process.returncode < 0:
        return seconds, "capped"
    return seconds, "violated" if "is violated" in " ".join(process.stdout.split()) else f"exit {process.returncode}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=DESIGNS, metavar="NAME")
    parser.add_argument("--limit", type=int, default=600, metavar="SECONDS", help="the CPU time of one run")
    arguments, pythons = pythons_from(parser)
    for name in arguments.names:
        has_messages = name.startswith("messages")
        unedited_seconds, _ = time_check(pythons[0], "", has_messages, arguments.limit)
        runs = (time_check(python, name, has_messages, arguments.limit) for python in pythons)
        columns = (f"{seconds:6.1f} s {seconds / unedited_seconds:4.1f}x {result:8}" for seconds, result in runs)
        print(f"{name:37}", *columns, flush=True)


if __name__ == "__main__":
    main()
