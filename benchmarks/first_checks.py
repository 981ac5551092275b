"""Times right designs from an empty cache, as multiples of a first check. `gates.py --ratios` runs this.

A first check is the `check` of the design's own original, as `new` writes it. Times are CPU seconds with one worker.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import chdir, contextmanager
from functools import cache
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from command_cost import command_cost
from redesigns import ROOT

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE

TUTORIAL = "tutorial"
EXAMPLES = ("start-at-tiered-offset", "rebuild-from-remote", "longest-log-election", "add-and-remove-replicas")
#: The arguments of Python with which each interface checks the spec `mine/machine.toml`.
INTERFACES = {
    "check": ["-m", "tidegauge.checker.cli", "check", "mine", "--workers=1"],
    "gate": ["-m", "tidegauge.checker.cli", "gate", "mine", "--workers=1"],
    "pytest": ["-m", "pytest", "mine/machine.toml"],
    "library": [
        "-c",
        "import tidegauge; assert tidegauge.check('mine/machine.toml', workers=1).verdict.value == 'holds'",
    ],
}
_OPTIONS_OF_NEW = {"small 1": (), "messages 1": ("--messages",), "storage 1": ("--storage",)}


@contextmanager
def in_empty_folder() -> Iterator[None]:
    with TemporaryDirectory(prefix="tidegauge-bench-") as folder, chdir(folder):
        yield


def time_interface(name: str) -> float:
    """Return the CPU seconds of all its processes, with a new cache. Ends the benchmark unless the design passes."""
    with TemporaryDirectory(prefix="tidegauge-bench-") as cache_folder:
        before = os.times()
        environment = {**os.environ, DIRECTORY_VARIABLE: cache_folder}
        command = [sys.executable, *INTERFACES[name]]
        ended = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        after = os.times()
    if ended.returncode:
        sys.exit(f"{name} does not pass:\n{ended.stdout}{ended.stderr}")
    return after.children_user + after.children_system - before.children_user - before.children_system


@cache
def time_first_check(options: tuple[str, ...]) -> float:
    with in_empty_folder():
        command_cost(["new", "mine", *options], "cache")
        return time_interface("check")


def write_tutorial() -> None:
    """Write the tutorial's right edit, in which a follower joins the ISR only with the leader's whole log."""
    command_cost(["new", "mine"], "cache")
    for name, old, new in (
        ("machine.py", "max(own.high_watermark, own.epoch_start)", "len(own.log)"),
        ("machine.toml", "restricts = []", f"restricts = {json.dumps(['propose_expansion'])}"),
    ):
        path = Path("mine", name)
        path.write_text(path.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")


def write_example(name: str) -> None:
    folder = ROOT / "specs/examples"
    code_file = f"{name.replace('-', '_')}.py"
    Path("mine").mkdir()
    shutil.copy(folder / code_file, "mine/machine.py")
    spec = (folder / f"{name}.toml").read_text(encoding="utf-8").replace(code_file, "machine.py")
    Path("mine/machine.toml").write_text(spec, encoding="utf-8")


def print_ratios(
    names: Sequence[str], writers: Mapping[str, Callable[[], None]], interfaces: Sequence[str], group: Sequence[str]
) -> None:
    """Print a row for each design, and the median of the ratios of the designs in `group`."""
    print(f"{'':26}{'first':>8}" + "".join(f"{name:>8}" for name in interfaces) + f"{'ratio':>8}")
    ratios = {}
    for name in names:
        with in_empty_folder():
            writers[name]()
            code = Path("mine/machine.py").read_text(encoding="utf-8")
            (options,) = (options for stamp, options in _OPTIONS_OF_NEW.items() if f'"{stamp}"' in code)
            row = [time_first_check(options), *map(time_interface, interfaces)]
        ratios[name] = row[1] / row[0]
        print(f"{name:26}" + "".join(f"{value:8.1f}" for value in (*row, ratios[name])), flush=True)
    if ratios.keys() >= {*group}:
        print(f"median of the {len(group)} designs with messages: {median(ratios[name] for name in group):.1f}")
