"""A check of each state machine, unedited and after an edit.

python benchmarks/machine.py

Times are CPU seconds with one worker. Each row starts with an empty cache, which its checks then share.
"""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from command_cost import command_cost

RELEASED = Path(__file__).resolve().parents[1] / "tests/data/releases/45f1759e/machine"
JOINS_AT = "max(own.high_watermark, own.epoch_start)"
#: What replaces it, and the exit code.
EDITS = {"unedited": (JOINS_AT, 0), "loses": ("own.high_watermark", 1), "right": ("len(own.log)", 0)}
#: The options of `new`, and the method.
ROWS = {
    "from 0.6.0": (None, "quick"),
    "small": ((), "quick"),
    "messages": (("--messages",), "quick"),
    "small, all sizes": ((), "all-sizes"),
    "messages, all sizes": (("--messages",), "all-sizes"),
}


def seconds(options: tuple[str, ...] | None, method: str) -> Iterator[float]:
    with TemporaryDirectory(prefix="tidegauge-bench-") as name, chdir(name):
        if options is None:
            shutil.copytree(RELEASED, "mine")
        else:
            command_cost(["new", "mine", "--machine", *options], f"{name}/cache")
        file = Path("mine/machine.py")
        file.with_suffix(".toml").write_text(f'protocol = "machine.py"\nmethod = "{method}"\n', encoding="utf-8")
        text = file.read_text(encoding="utf-8")
        for new, code in EDITS.values():
            file.write_text(text.replace(JOINS_AT, new), encoding="utf-8")
            yield command_cost(["check", str(file), "--workers=1", "--quiet"], f"{name}/cache", code=code)[0]


def main() -> None:
    print(f"{'':20}", *(f"{name:>9}" for name in EDITS))
    for name, row in ROWS.items():
        print(f"{name:20}", *(f"{each:9.1f}" for each in seconds(*row)), flush=True)


if __name__ == "__main__":
    main()
