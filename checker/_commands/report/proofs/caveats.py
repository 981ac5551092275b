"""The sentences that qualify a proof in the headlines of `check` and `certify`."""

from __future__ import annotations

from collections.abc import Iterable

from tidegauge.checker._base.text import count_text
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat
from tidegauge.checker.spec.wording import bounds_text


def learned_text(lemmas: int, spec: Spec | None) -> str:
    """Say how many lemmas were inferred automatically. With a `spec`, add that they are only for its bounds."""
    text = bounds_text(spec) if spec else ""
    bounds = f", for {text} only" if text else ""
    return f"The proof uses {count_text(lemmas, 'learned lemmas')}{bounds}." if lemmas else ""


def format_objections(caveats: Iterable[Caveat]) -> list[str]:
    return [f"But {caveat.text}" for caveat in caveats]
