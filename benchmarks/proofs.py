"""CPU time and peak memory from command to verdict: searches, and proofs at given and all sizes.

    python benchmarks/proofs.py [--keep FILE] [--plot docs/proofs.svg]
    python benchmarks/proofs.py --edits CHECKOUT

Each figure is one run with one worker and an empty cache. The plot is of both main invariants of kraft/kip-966. The
last two figures are its proof for all sizes, and the proof of current/kafka-fixed at that spec's bounds.

`--edits` instead measures `certify` and `check` after each edit of a mechanism, here and in another checkout. Each
command keeps its cache from one edit to the next.
"""

from __future__ import annotations

import argparse
import json
import math
import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from command_cost import command_cost

FLAGS = ("--replicas", "--log-size", "--records", "--epochs", "--crashes")
SIZES = ("3,1,2,3,1", "3,2,2,3,1", "3,2,2,4,2", "3,4,4,8,8", "5,4,4,8,8")
INVARIANTS = ("--invariant", "NoAcknowledgedLoss", "--invariant", "NoDivergenceBelowHighWatermark")

#: Arguments of `certify` that are measured but not plotted.
FURTHER = (("kraft/kip-966", "--all-sizes", *INVARIANTS), ("current/kafka-fixed",))

#: The command, how many of the sizes it is run at, and its colour.
METHODS = {
    "search": (("check",), 3, "#2563eb"),
    "proof": (("certify",), len(SIZES), "#15803d"),
}

BASE = "releases/kafka-4.4-fixed"
MECHANISM = """
from tidegauge.model.kafka import truncate_log
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Bool, action, implies, lemma, require

@action
def replace_disk(state, replica: Replica):
    own = state.replicas[replica]
    require(~own.up, ~state.replaced)
    truncate_log(own, 0)
    state.replaced = True

def install(model):
    model.variables(replaced=(Bool(), "A disk has been replaced."))
    model.add(replace_disk)
"""
LEMMA = """    model.add(replace_disk, replaced_after_crash)

@lemma
def replaced_after_crash(state):
    return implies(state.replaced, state.crashes_left == 0)
"""
#: Each replaces a text in the mechanism.
EDITS = {
    "mechanism added": ("", ""),
    "guard changed": ("~state.replaced)", "~state.replaced, own.log.length > 0)"),
    "lemma added": ("    model.add(replace_disk)\n", LEMMA),
}

Figures = Mapping[str, Mapping[str, Sequence[float]]]


def measure(command: Sequence[str], size: str, folder: str) -> tuple[float, float]:
    """CPU seconds and MiB. Every crash may lose records, and min.insync.replicas is a majority."""
    numbers = size.split(",")
    words = [*command, "kraft/kip-966", *INVARIANTS, "--workers", "1", "--memory-limit", "4GiB", "--quiet"]
    words += [word for pair in zip(FLAGS, numbers, strict=True) for word in pair]
    words += ["--losses", numbers[-1], "--min-insync", str(int(numbers[0]) // 2 + 1)]
    words += ["--output", f"{folder}/out"] if command[0] == "check" else []
    return command_cost(words, f"{folder}/cache")


def edit_cycle(command: str, checkout: Path) -> Iterator[tuple[float, float]]:
    """CPU seconds and MiB for the base from an empty cache, and then after each edit."""
    os.environ["PYTHONPATH"], text = str(checkout), MECHANISM
    with TemporaryDirectory() as folder, chdir(folder):
        Path("own.toml").write_text(f'title = "Own"\nextends = "{BASE}"\nmechanisms = ["own.py"]\n', encoding="utf-8")
        yield command_cost([command, BASE, "--workers", "1", "--quiet"], f"{folder}/cache")
        for edit in EDITS.values():
            Path("own.py").write_text(text := text.replace(*edit), encoding="utf-8")
            yield command_cost([command, "own.toml", "--workers", "1", "--quiet"], f"{folder}/cache")


def compare_edits(other: Path) -> None:
    print(f"{'':25}{'this checkout':>18}{'the other':>18}  ratio")
    for command in ("certify", "check"):
        both = [list(edit_cycle(command, each)) for each in (Path(__file__).resolve().parent.parent, other)]
        for name, ours, theirs in zip(("base", *EDITS), *both, strict=True):
            costs = "".join(f"{seconds:7.1f} s {memory:4.0f} MiB" for seconds, memory in (ours, theirs))
            print(f"{command:8} {name:16}{costs} {ours[0] / theirs[0]:6.2f}", flush=True)


def plot(figures: Figures) -> str:
    head = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 880 340" font-family="sans-serif" font-size="12">'
    parts = [head, "<title>CPU time and memory by bounds</title>", '<rect width="880" height="340" fill="#fff"/>']
    parts += [*_panel(figures, 0, "CPU seconds", 0), *_panel(figures, 1, "Peak memory, MiB", 1)]
    for place, (method, (_, _, colour)) in enumerate(METHODS.items()):
        parts.append(f'<text x="{60 + 130 * place}" y="328" fill="{colour}">● {method}</text>')
    parts.append('<text x="500" y="328">Bounds: replicas, log size, records, epochs, crashes</text>')
    return "\n".join([*parts, "</svg>\n"])


def _panel(figures: Figures, column: int, title: str, lowest_power: int) -> Iterator[str]:
    left = 60 + 440 * column
    across = {size: left + 15 + 82 * place for place, size in enumerate(SIZES)}

    def height(value: float) -> int:
        return round(250 - 70 * (math.log10(value) - lowest_power))

    yield f'<text x="{left}" y="22" font-weight="bold">{title}</text>'
    for value in (10**power for power in range(lowest_power, lowest_power + 4)):
        yield f'<path d="M{left} {height(value)}h360" stroke="#ddd"/>'
        yield f'<text x="{left - 6}" y="{height(value) + 4}" text-anchor="end">{value:,}</text>'
    for size, x in across.items():
        yield f'<text transform="translate({x + 4} 264) rotate(-35)" text-anchor="end">{size}</text>'
    for method, (_, _, colour) in METHODS.items():
        points = [(across[size], height(found[column])) for size, found in figures[method].items()]
        path = " ".join(f"{x},{y}" for x, y in points)
        yield f'<polyline points="{path}" fill="none" stroke="{colour}" stroke-width="2"/>'
        yield from (f'<circle cx="{x}" cy="{y}" r="3.5" fill="{colour}"/>' for x, y in points)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keep", type=Path, help="a JSON file of figures; those already in it are not measured again")
    parser.add_argument("--plot", type=Path, help="write the plot there, as SVG")
    parser.add_argument("--edits", type=Path, metavar="CHECKOUT", help="measure edits of a mechanism, also there")
    given = parser.parse_args()
    if given.edits:
        if not (given.edits / "tidegauge/checker").is_dir():  # the installed version would be measured instead
            parser.error(f"{given.edits} is not a checkout of tidegauge")
        compare_edits(given.edits.resolve())
        return
    figures = json.loads(given.keep.read_text(encoding="utf-8")) if given.keep and given.keep.exists() else {}
    for method, (command, count, _) in METHODS.items():
        found = figures.setdefault(method, {})
        for size in SIZES[:count]:
            if size not in found:
                with TemporaryDirectory() as folder:
                    found[size] = measure(command, size, folder)
            print(f"{method:15} {size:12} {found[size][0]:7.1f} s {found[size][1]:7,.0f} MiB", flush=True)
            if given.keep:
                given.keep.write_text(json.dumps(figures), encoding="utf-8")
    for words in FURTHER:
        with TemporaryDirectory() as folder:
            seconds, memory = command_cost(["certify", *words, "--workers", "1", "--quiet"], f"{folder}/cache")
        print(f"{' '.join(words[:2]):28} {seconds:7.1f} s {memory:7,.0f} MiB", flush=True)
    if given.plot:
        given.plot.write_text(plot(figures), encoding="utf-8")


if __name__ == "__main__":
    main()
