"""The properties that hold, each with its scope."""

from __future__ import annotations

import re
from collections.abc import Iterator

from tidegauge.checker._base.text import Line, Style, one_line, wrap, wrapped
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome, Outcome, surprise
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.spec.wording import bounds_text


def holds_text(spec: Spec, found: InvariantOutcome) -> str:
    """A good verdict with its scope: `holds, proved for all sizes (3 replicas, min insync 2)`."""
    bounds = bounds_text(spec)
    scope = scope_text(found._bounds) or (f"within bounds ({bounds})" if bounds else "in every reachable state")
    verdict = "holds, proved" if found.method == PROOF else "holds"
    if found.unexercised:
        verdict = f"{found.unexercised.text}; {'proved' if found.method == PROOF else 'checked'}"
    return f"{verdict} {scope}{found.remark and f'; {found.remark}'}"


def verdict_lines(spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """A line for each property of a pass. The provisos of a proof are among the rows of its scope."""
    names = [each.name for each in outcome.invariants]
    previous = ""
    for found in outcome.invariants:
        text = holds_text(spec, found)
        style = Style.WARNING if found.unexercised else Style.GOOD
        if limits := outcome._findings(spec).text(CaveatKind.IN_FLIGHT):
            text = f"{text}, with {limits}"
        scope = "".join(re.findall(r"within bounds \(.*?\)", text)[:1])
        if previous:
            text = text.replace(previous, "within the same bounds")
        previous = scope
        first, *rest = wrap(f"{one_line(found.name):{min(32, max(map(len, names)))}}  {text}", width - 2)
        yield from (*wrapped(first, width, style, "  "), *wrapped(" ".join(rest), width, style, "    "))
        for note in (
            outcome._findings(spec).text(CaveatKind.SKIPS, name=found.name),
            surprise(spec, found) and f"the spec expects: {surprise(spec, found)}",
        ):
            yield from wrapped(note, width, Style.WARNING, "    ")
