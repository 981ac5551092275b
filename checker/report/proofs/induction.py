"""Shows why a proof by induction has failed, for `check`, `certify` and `lemmas`.

A counterexample to induction is a state, possibly unreachable, with a step from it that breaks a claim or causes a
model error. The user reads it to find the missing lemma.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from tidegauge.checker.base.text import Line, Style, line, wrap, wrapped
from tidegauge.checker.core.result.certify.result import InductionCounterexample
from tidegauge.checker.core.result.certify.review import Review
from tidegauge.checker.core.trace.trace_file import parameters_of
from tidegauge.checker.report.blocks import Drawing
from tidegauge.model.language.show import to_json


def show_counterexample_to_induction(example: InductionCounterexample) -> Drawing:
    return show_review([*Review(would_suffice=False, unproved_claims=()).format_example(example)])


def show_review(texts: Sequence[str]) -> Drawing:
    """Show advice on lemmas. Its unindented texts are headings, and the others their details.

    For example: ["False: NoGaps (yours).", "  Refuted by write(leader=A)."].
    """
    return Drawing(partial(_wrap_with_hanging_indents, texts))


def _wrap_with_hanging_indents(texts: Sequence[str], width: int) -> Iterator[Line]:
    for text in texts:
        margin = text[: len(text) - len(text.lstrip())]
        first, *rest = wrap(text.strip(), width - 2, margin)
        yield line(first.strip(), Style.PLAIN if margin else Style.HEADING, margin)
        yield from wrapped(" ".join(part.strip() for part in rest), width, margin=f"{margin}  ")


def induction_document(found: InductionCounterexample) -> dict[str, Any]:
    return {
        "claim": found.predicate.name if found.predicate else None,
        "fault": found.fault or None,
        "action": found.step.action,
        "parameters": parameters_of(found.protocol, found.step),
        "before": to_json(found.protocol, found.before),
        "after": None if found.after is None else to_json(found.protocol, found.after),
    }
