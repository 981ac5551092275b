"""Chooses the line beside which GitHub shows a finding, for SARIF and for annotations."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.commands.suite.gated import GatedSpec
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.blamed_edits import find_blamed_edits
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.report.findings import counterexample, place_in_own_spec
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import SourceLocation


def find_blamed_line(gated: GatedSpec, finding: Finding) -> SourceLocation:
    """Return the design's line that is to blame, or else the spec's. Code scanning needs a line, so 1 is the least."""
    place = place_in_own_spec(gated, finding)
    trace = counterexample(gated, finding)
    if gated.spec and gated.spec.code and trace and finding.kind is FindingKind.VIOLATED:
        place = next(_list_suspect_lines(gated.spec, trace), place)
    return replace(place, line=place.line or 1)


def _list_suspect_lines(spec: Spec, trace: Trace) -> Iterator[SourceLocation]:
    """Yield lines of the user's code: the edits that the run needs, the line of its cause, and that of its property."""
    trace = replace(trace, _spec=spec)
    places = [place for edit in find_blamed_edits(trace) for place in edit.places]
    if cause := cause_of(trace):
        places.append(cause.line)
    if trace.predicate.place:
        places.append(trace.predicate.place.portable)
    files = {SourceLocation(str(path), 0).portable_file: str(path) for path in spec.code}
    for place in places:  # such as `machine.py:7` or `machine.py:7-9`
        name, _, lines = place.rpartition(":")
        if name in files:
            yield SourceLocation(files[name], int(lines.partition("-")[0]))
