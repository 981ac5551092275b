"""`make counterexamples`: bring the shipped counterexamples up to date.

A file that still replays to the expected violation in the expected number of steps is left alone, so only the specs
that a change affects are searched.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from pathlib import Path

from tidegauge.checker.base.files import JSON_SIGNATURE, has_signature
from tidegauge.checker.base.shipped_files import locate_counterexamples
from tidegauge.checker.core.trace import compact
from tidegauge.checker.core.trace.trace_file import file_name, load, load_within, to_document
from tidegauge.checker.decide.check import decide_exactly
from tidegauge.checker.spec import Spec, load_shipped
from tidegauge.model.errors import TidegaugeError


def stored_specs() -> list[Spec]:
    """Return the specs whose counterexamples ship. Those in slow/ repeat others, and examples' traces need their
    code.
    """
    return [spec for spec in load_shipped(is_trusted=True) if not spec.name.startswith(("slow/", "examples/"))]


def expected_files(spec: Spec, folder: Path) -> dict[str, Path]:
    """The file for each property that the spec expects to be violated."""
    return {
        name: folder / file_name(spec, name)
        for name, expectation in spec.expect.items()
        if expectation.steps is not None
    }


def is_current(path: Path, spec: Spec, name: str) -> bool:
    """Whether the file, read by itself, is a counterexample of the expected length in the spec's model."""
    try:
        # Replay the file twice: on the model that the file describes, and on the spec's model.
        standalone_trace = load(path).trace
        trace_in_spec = load_within(path, spec, spec.full_protocol()).trace
    except TidegaugeError:
        return False
    return (standalone_trace.predicate.name, len(standalone_trace.steps), standalone_trace.states) == (
        name,
        spec.expect[name].steps,
        trace_in_spec.states,
    )


def update(specs: Iterable[Spec], folder: Path) -> Iterator[Path]:
    """Write missing and outdated files and delete those that no spec expects. Yields each file that changed."""
    unexpected = {path for path in folder.glob("*.json") if has_signature(path, JSON_SIGNATURE)}
    for spec in specs:
        files = expected_files(spec, folder)
        unexpected -= set(files.values())
        outdated = {name: path for name, path in files.items() if not is_current(path, spec, name)}
        if not outdated:
            continue
        for invariant in decide_exactly(spec).invariants:
            if invariant.name in outdated and invariant.trace is not None:
                outdated[invariant.name].write_text(
                    compact.render(invariant.trace, to_document(invariant.trace, spec)), "utf-8"
                )
                yield outdated[invariant.name]
    for path in sorted(unexpected):
        path.unlink()
        yield path


def group_by_folder(specs: Iterable[Spec]) -> dict[Path, list[Spec]]:
    groups: dict[Path, list[Spec]] = {}
    for spec in specs:
        groups.setdefault(locate_counterexamples(spec.name), []).append(spec)
    return groups


if __name__ == "__main__":
    for folder, specs in group_by_folder(stored_specs()).items():
        for changed in update(specs, folder):
            sys.stdout.write(f"{changed.name}\n")
