"""The safety verdict after a one-line edit of the state machine, beside `check --policy kip-279` from an empty cache.

python benchmarks/machine.py

Times are CPU seconds with one worker. The unedited copy starts with an empty cache, which the edits then share.
"""

from __future__ import annotations

from pathlib import Path
from tempfile import TemporaryDirectory

from verdict import ROOT, command

JOINS_AT = "max(own.high_watermark, own.epoch_start)"
EDITS = {
    "join at the log end": (JOINS_AT, "len(own.log)"),
    "append below min ISR": ("len(own.isr) >= min_insync, not own.log", "not own.log"),
    "join at the high watermark": (JOINS_AT, "own.high_watermark"),
    "ignore a joining replica": ("(own.isr | own.proposal.isr)", "own.isr"),
    "keep old fetches": ("other.positions[replica] = None", "pass"),
    "commit below min ISR": ("len(own.isr) >= min_insync, offset <", "offset <"),
}
CHECK = ("check", "mine/machine.py", "--invariant=Durability", "--invariant=Agreement", "--workers=1")


def main() -> None:
    with TemporaryDirectory(prefix="tidegauge-bench-") as name:
        beside = command(ROOT, Path(name), ["check", "--policy=kip-279", "--workers=1"]).seconds
    print(f"{'check --policy kip-279':28} {beside:5.1f} s")
    with TemporaryDirectory(prefix="tidegauge-bench-") as name:
        command(ROOT, Path(name), ["new", "mine", "--machine"])
        file = Path(name, "mine/machine.py")
        text = file.read_text(encoding="utf-8")
        for edit, (old, new) in {"none": (JOINS_AT, JOINS_AT), **EDITS}.items():
            assert text.count(old) == 1
            file.write_text(text.replace(old, new), encoding="utf-8")
            seconds = command(ROOT, Path(name), CHECK).seconds
            print(f"{edit:28} {seconds:5.1f} s: {seconds / beside:.2f}", flush=True)


if __name__ == "__main__":
    main()
