"""A round of `lemmas`, a deep bug and a proof by learned lemmas, beside a first check of the unedited machine.

python benchmarks/redesigns.py [NAME…]

Times are CPU seconds with one worker and an empty cache.
"""

from __future__ import annotations

import sys
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from command_cost import command_cost

ROOT = Path(__file__).resolve().parents[1]
WITNESS = ROOT / "specs/examples/logless-witness.toml"
#: The diff under `tests/data/redesigns`, and the exit code.
CHECKS = {
    "unedited": ("", 0),
    "bug": ("messages-late-diverging-bug", 1),
    "fix": ("messages-strict-standbys-fix", 0),
}


def _edited(text: str, diff: str) -> str:
    for hunk in (ROOT / f"tests/data/redesigns/{diff}.diff").read_text(encoding="utf-8").split("@@\n")[1:]:
        old, new = ("".join(line[1:] for line in hunk.splitlines(True) if line[0] != sign) for sign in "+-")
        text = text.replace(old, new)
    return text


def seconds(name: str) -> float:
    with TemporaryDirectory(prefix="tidegauge-bench-") as folder, chdir(folder):
        cache, file = f"{folder}/cache", Path("mine/machine.py")
        if name == "round":
            return command_cost(["lemmas", str(WITNESS), "--workers=1", "--quiet"], cache)[0]
        diff, code = CHECKS[name]
        command_cost(["new", "mine", "--machine", *(["--messages"] if diff else [])], cache)
        if diff:
            file.write_text(_edited(file.read_text(encoding="utf-8"), diff), encoding="utf-8")
        return command_cost(["check", str(file), "--workers=1", "--quiet"], cache, code=code)[0]


def main() -> None:
    for name in sys.argv[1:] or ("round", *CHECKS):
        print(f"{name:10}{seconds(name):8.1f}", flush=True)


if __name__ == "__main__":
    main()
