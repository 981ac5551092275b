"""Reports which state-space reductions were proved sound and which were dropped, for `check` and `prove`.

A normaliser resets values that no longer matter (dead-variable reduction). Late steps could as well have come earlier,
and are skipped (partial-order reduction). Lemmas only support the proofs of the others.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from tidegauge.checker.base.text import Style, count_text, listed
from tidegauge.checker.core.prove.certificate import Finding
from tidegauge.checker.core.prove.reductions.certificate import ReductionResult
from tidegauge.checker.report.blocks import (
    GAP,
    Block,
    Fact,
    Heading,
)
from tidegauge.checker.report.suggestion import suggest_reductions


def reductions_document(results: Sequence[ReductionResult]) -> list[dict[str, Any]]:
    """Version 1 of the format requires `factor`. Only its lower bound is known without the unreduced search."""
    return [
        {**reduction.to_json(), "proved": reduction.finding is Finding.PROVED, "factor": 1} for reduction in results
    ]


def summarise_reductions(results: Sequence[ReductionResult]) -> str:
    """Return "" if the search was not reduced."""
    used = [reduction for reduction in results if reduction.is_used]
    parts = [reduction.name.replace("_", " ") for reduction in used if reduction.kind != "normaliser"]
    if normalisers := sum(reduction.kind == "normaliser" for reduction in used):
        parts.append(count_text(normalisers, "normalisers"))
    if parts:
        return f"{listed(parts)}, proved"
    return "none proved" if results else ""


def reduction_report(results: Sequence[ReductionResult], threshold: int) -> Iterator[Block]:
    """Every declaration by name."""
    if not results:
        return
    yield from (GAP, Heading(f"Reductions proved for searches of over {threshold:,} states:"))
    proved = [reduction for reduction in results if reduction.finding is Finding.PROVED]
    for kind in dict.fromkeys(reduction.kind for reduction in proved):
        names = (
            "skipped"
            if kind == "late steps"
            else ", ".join(reduction.name for reduction in proved if reduction.kind == kind)
        )
        yield Fact(f"{kind.removesuffix('s')}s", names)
    yield Fact("dropped", describe_dropped(results), Style.FAINT)
    yield from suggest_reductions(results)


def describe_dropped(results: Sequence[ReductionResult]) -> str:
    reasons: dict[str, list[str]] = {}
    for reduction in results:
        if reduction.finding is not Finding.PROVED:
            verb = "refuted by" if reduction.finding is Finding.REFUTED else "undecided:"
            place = f", {reduction.place}" if reduction.place else ""
            reasons.setdefault(f"{verb} {reduction.about}{place}", []).append(reduction.name)
    return "; ".join(f"{', '.join(names)} ({reason})" for reason, names in reasons.items())
