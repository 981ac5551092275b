"""Times redesigns: a round of `lemmas`, a deep bug, three proofs without hints, and a design that needs a lemma.

python benchmarks/redesigns.py [--beside CHECKOUT] [NAME…]

Times are CPU seconds with one worker and an empty cache. `unedited` and `messages` are each machine's first check.
"""

from __future__ import annotations

import argparse
import json
import re
import sys
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from command_cost import command_cost, pythons_from

from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec

ROOT = Path(__file__).resolve().parents[1]
WITNESS = ROOT / "specs/examples/logless-witness.toml"
ROUND = "round"
#: Not timed in the other checkout, which may lack `lemmas` and the history of epochs.
ONLY_OURS = (ROUND, "history")
#: The diff under `tests/designs`, and the exit code. A name that starts with `messages` is for that machine.
CHECKS = {
    "unedited": ("", 0),
    "messages": ("", 0),
    "guessed": ("right-joinable", 0),
    "history": ("pushed-watermark-fix", 0),
    "bug": ("messages-late-diverging-bug", 1),
    "fix": ("messages-strict-standbys-fix", 0),
    "undecided": ("repeated-truncation-answer-fix", 3),
}


def apply_diff(text: str, diff: str) -> str:
    patch = (ROOT / f"tests/designs/{diff}.diff").read_text(encoding="utf-8")
    for hunk in re.split(r"(?m)^@@.*\n", patch)[1:]:
        old, new = ("".join(line[1:] for line in hunk.splitlines(True) if line[0] != sign) for sign in "+-")
        if old not in text:
            sys.exit(f"{diff} does not apply to this machine")
        text = text.replace(old, new)
    return text


def declare_differences(file: Path) -> None:
    spec = load_spec(file)
    restricted = json.dumps(design_of(spec).restricted)
    durable = json.dumps(get_edits(spec).fault_model().durable_variables())
    text = f'protocol = "machine.py"\nrestricts = {restricted}\ndurable = {durable}\n'
    file.with_suffix(".toml").write_text(text, encoding="utf-8")


def seconds(name: str, python: str) -> float:
    with TemporaryDirectory(prefix="tidegauge-bench-") as folder, chdir(folder):
        cache, file = f"{folder}/cache", Path("mine/machine.py")
        if name == ROUND:
            return command_cost(["lemmas", str(WITNESS), "--workers=1", "--quiet"], cache)[0]
        diff, code = CHECKS[name]
        has_messages = (diff or name).startswith("messages")
        command_cost(["new", "mine", "--machine", *["--messages"] * has_messages], cache, python=python)
        if diff:
            file.write_text(apply_diff(file.read_text(encoding="utf-8"), diff), encoding="utf-8")
            declare_differences(file)
        return command_cost(["check", str(file), "--workers=1", "--quiet"], cache, code, python)[0]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=[ROUND, *CHECKS], metavar="NAME")
    given, pythons = pythons_from(parser)
    print(f"{'':10}{'seconds':>8}" + (f"{'other':>8}{'speed-up':>10}" if given.beside else ""))
    for name in given.names:
        ours, *others = (seconds(name, each) for each in (pythons[:1] if name in ONLY_OURS else pythons))
        print(f"{name:10}{ours:8.1f}" + "".join(f"{each:8.1f}{each / ours:10.2f}" for each in others), flush=True)


if __name__ == "__main__":
    main()
