"""Sentences that qualify a proof in its headline."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import bounds_text
from tidegauge.checker.text import agreeing, count_text, listed


def learned_text(lemmas: int, spec: Spec | None) -> str:
    bounds = f", for {text} only" if spec and (text := bounds_text(spec)) else ""
    return f"The proof uses {count_text(lemmas, 'learned lemmas')}{bounds}." if lemmas else ""


def idle_texts(idle: Sequence[str], unseen: Sequence[str]) -> Iterator[str]:
    for names, what in ((idle, "never enabled"), (unseen, "not seen to run")):
        if names:
            yield f"But {listed(names)} {agreeing(len(names), 'are')} {what}."
