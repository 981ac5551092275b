"""Formats the `holds` verdicts in the short reports of `check` and `gate`, each with the sizes that it covers.

A verdict is `unexercised` if the bounds never reach the case that the property is about, and is then shown as a
warning.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from tidegauge.checker._base.text import Line, Style, count_text, one_line, steps_text, wrap, wrapped
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome, Outcome, surprise
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.spec.wording import bounds_text


def describe_good_verdict(spec: Spec, invariant: InvariantOutcome) -> str:
    """A good verdict with its scope: `holds, proved for all sizes (3 replicas, min ISR 2)`."""
    if invariant.verdict is Verdict.VIOLATED:  # A gate passes if the spec expects that.
        return f"violated, as expected ({steps_text(invariant.steps or 0)})"
    bounds = bounds_text(spec)
    scope = scope_text(invariant._bounds) or (f"within bounds ({bounds})" if bounds else "in every reachable state")
    if spec._edits and (call_count := spec._edits.fault_model().count_waiting_calls()):
        scope += f", with {count_text(call_count, 'waiting calls')}"
    verdict = "holds, proved" if invariant.method == PROOF else "holds"
    if invariant.unexercised:
        verdict = f"{invariant.unexercised.text}; {'proved' if invariant.method == PROOF else 'checked'}"
    return f"{verdict} {scope}{invariant.remark and f'; {invariant.remark}'}"


def verdict_lines(spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """A line for each property of a pass. Limits that all share, as on messages, are among the assumptions."""
    names = [invariant.name for invariant in outcome.invariants]
    previous_scope = ""
    for invariant in outcome.invariants:
        text = describe_good_verdict(spec, invariant)
        style = Style.WARNING if invariant.unexercised else Style.GOOD
        scope = "".join(re.findall(r"within bounds \(.*?\)", text)[:1])
        if previous_scope:
            text = text.replace(previous_scope, "within the same bounds")
        previous_scope = scope
        first, *rest = wrap(f"{one_line(invariant.name):{min(32, max(map(len, names)))}}  {text}", width - 2)
        yield from (*wrapped(first, width, style, "  "), *wrapped(" ".join(rest), width, style, "    "))
        if invariant.verdict is Verdict.VIOLATED:
            continue
        # `SKIPS` names the cases that the invariant leaves out. `surprise` is the expectation that the verdict
        # contradicts.
        for note in (
            outcome._findings(spec).text(CaveatKind.SKIPS, name=invariant.name),
            surprise(spec, invariant) and f"the spec expects: {surprise(spec, invariant)}",
        ):
            yield from wrapped(note, width, Style.WARNING, "    ")
