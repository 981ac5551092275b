"""Which reductions were used and which were dropped, for `check` and `prove`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from tidegauge.checker._base.text import BLANK, Line, Style, count_text, labelled, listed, wrapped
from tidegauge.checker._commands.report.suggestion import reduction_suggestions
from tidegauge.checker._core.prove.certificate import Finding
from tidegauge.checker._core.prove.reductions.certificate import ReductionResult


def reductions_document(results: Sequence[ReductionResult]) -> list[dict[str, Any]]:
    """Version 1 of the format requires `factor`. Only its lower bound is known without the unreduced search."""
    return [{**each.to_json(), "proved": each.finding is Finding.PROVED, "factor": 1} for each in results]


def reduction_summary(results: Sequence[ReductionResult], width: int) -> Iterator[Line]:
    """A line or two, or nothing if the search was not reduced."""
    used = [each for each in results if each.is_used]
    normalisers = sum(each.kind == "normaliser" for each in used)
    parts = [each.name.replace("_", " ") for each in used if each.kind != "normaliser"]
    if normalisers:
        parts.append(count_text(normalisers, "normalisers"))
    if results:
        yield from labelled("reductions", f"{listed(parts)}, proved" if parts else "none proved", width)
    yield from _dropped([each for each in results if each.kind != "lemma"], width)


def reduction_report(results: Sequence[ReductionResult], threshold: int, width: int) -> Iterator[Line]:
    """Every declaration by name."""
    if not results:
        return
    yield BLANK
    yield from wrapped(f"Reductions proved for searches of over {threshold:,} states:", width, Style.HEADING)
    proved = [each for each in results if each.finding is Finding.PROVED]
    for kind in dict.fromkeys(each.kind for each in proved):
        names = "skipped" if kind == "late steps" else ", ".join(each.name for each in proved if each.kind == kind)
        yield from labelled(f"{kind.removesuffix('s')}s", names, width)
    yield from _dropped(results, width)
    yield from reduction_suggestions(results, width)


def _dropped(results: Sequence[ReductionResult], width: int) -> Iterator[Line]:
    reasons: dict[str, list[str]] = {}
    for each in results:
        if each.finding is not Finding.PROVED:
            verb = "refuted by" if each.finding is Finding.REFUTED else "undecided:"
            place = f", {each.place}" if each.place else ""
            reasons.setdefault(f"{verb} {each.about}{place}", []).append(each.name)
    text = "; ".join(f"{', '.join(names)} ({reason})" for reason, names in reasons.items())
    yield from labelled("dropped", text, width, Style.FAINT)
