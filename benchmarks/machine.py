"""The safety verdict after a one-line edit of the state machine, beside `check --policy kip-279` from an empty cache.

python benchmarks/machine.py

Times are CPU seconds with one worker. The unedited copy starts with an empty cache, which the edits then share.
"""

from __future__ import annotations

from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from command_cost import command_cost

JOINS_AT = "max(own.high_watermark, own.epoch_start)"
RIGHT = {
    "none": (JOINS_AT, JOINS_AT),
    "join at the log end": (JOINS_AT, "len(own.log)"),
    "append below min ISR": ("len(own.isr) >= min_insync, not own.log", "not own.log"),
}
WRONG = {
    "join at the high watermark": (JOINS_AT, "own.high_watermark"),
    "ignore a joining replica": ("(own.isr | own.proposal.isr)", "own.isr"),
    "keep old fetches": ("other.positions[replica] = None", "pass"),
    "commit below min ISR": ("len(own.isr) >= min_insync, offset <", "offset <"),
}
CHECK = ("check", "mine/machine.py", "--invariant=Durability", "--invariant=Agreement", "--workers=1")


def main() -> None:
    with TemporaryDirectory(prefix="tidegauge-bench-") as name, chdir(name):
        beside, _ = command_cost(["check", "--policy=kip-279", "--workers=1", "--quiet"], f"{name}/cache")
    print(f"{'check --policy kip-279':28} {beside:5.1f} s")
    with TemporaryDirectory(prefix="tidegauge-bench-") as name, chdir(name):
        command_cost(["new", "mine", "--machine"], f"{name}/cache")
        file = Path(name, "mine/machine.py")
        text = file.read_text(encoding="utf-8")
        for edit, (old, new) in (RIGHT | WRONG).items():
            assert text.count(old) == 1
            file.write_text(text.replace(old, new), encoding="utf-8")
            seconds, _ = command_cost([*CHECK, "--quiet"], f"{name}/cache", code=int(edit in WRONG))
            print(f"{edit:28} {seconds:5.1f} s: {seconds / beside:.2f}", flush=True)


if __name__ == "__main__":
    main()
