"""The output of `list`: each spec with its expected verdict and its whole title."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from tidegauge.checker._base.text import BLANK, Line, Piece, Style, faint, grid, plain, wrapped
from tidegauge.checker.spec import Spec

_FOLDER_DESCRIPTIONS = {
    "strong": "the design's two invariants, for policies and releases",
    "recovery": "whether the partition can always recover",
    "current": "Kafka with late messages, failed disks and operations",
    "releases": "each release of Kafka, without operations",
    "losses": "the known losses",
    "policies": "truncation policies, with the weaker invariants",
    "published": "ports of the published TLA+ models",
    "brokers": "past bugs and their fixes, under ZooKeeper",
    "kraft": "single rules of KRaft",
    "lifecycle": "retention, compaction, tiering and clients",
    "exercised": "other specs, at bounds that test every invariant",
    "slow": "other specs, at larger bounds",
    "examples": "other protocols, and custom mechanisms",
}


def list_report(
    specs: Sequence[Spec], width: int, examples: Sequence[Spec] = (), *, _is_summary: bool = False
) -> tuple[Line, ...]:
    """The whole report; `examples` are specs of protocols other than Kafka's. Titles go below the names unless all fit
    beside them."""
    all_specs = (*specs, *examples)
    if _is_summary:
        return _format_summary(all_specs, width)
    headings = [(heading, Style.HEADING) for heading in ("spec", "expected", "title")]
    rows = [headings, *([plain(spec.name), _format_expected_verdict(spec), faint(spec.title)] for spec in all_specs)]
    lines = grid(rows, margin="")
    if any(len(line.text) > width for line in lines):
        heading, *names = grid([row[:2] for row in rows], margin="")
        lines = [heading]
        for name, spec in zip(names, all_specs, strict=True):
            lines += [name, *wrapped(spec.title, width, Style.FAINT, "  ")]
    hint = "Check one with tidegauge check SPEC, or filter with tidegauge list FILTER."
    return (*lines, BLANK, *wrapped(hint, width, Style.FAINT))


def _format_summary(specs: Sequence[Spec], width: int) -> tuple[Line, ...]:
    """One screen: the specs of the overview, and a line for each folder."""
    rows = [spec for spec in specs if spec.name.startswith(("strong/policy-", "current/kafka"))]
    spec_counts = Counter(spec.name.partition("/")[0] for spec in specs)
    names = [name for name in dict.fromkeys((*_FOLDER_DESCRIPTIONS, *spec_counts)) if name in spec_counts]
    folders = [
        [plain(f"{name}/"), plain(f"{spec_counts[name]:3} specs"), faint(_FOLDER_DESCRIPTIONS.get(name, ""))]
        for name in names
    ]
    hint = "For titles, run tidegauge list FOLDER or tidegauge list WORDS."
    return (
        *grid([[plain(spec.name), _format_expected_verdict(spec)] for spec in rows], margin=""),
        BLANK,
        *grid(folders, margin=""),
        *wrapped(hint, width, Style.FAINT),
    )


def _format_expected_verdict(spec: Spec) -> Piece:
    if any(expected.steps is not None for expected in spec.expect.values()):
        return "violated", Style.BAD
    return ("holds", Style.GOOD) if spec.expect else faint("-")
