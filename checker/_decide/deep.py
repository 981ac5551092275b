"""Methods for counterexamples that lie too deep for a breadth-first search."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker._decide.evidence import Evidence
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.searches import trial_search
from tidegauge.checker.options import QUICK
from tidegauge.checker.trace import Trace

if TYPE_CHECKING:
    from tidegauge.checker._decide.slices import Slices

SECOND_SEARCH: Final = 1_000_000
_PROOF_SCALE: Final = 2_500


def second_search(inquiry: Inquiry) -> Iterator[Evidence]:
    if inquiry.is_large and inquiry.undecided:
        yield from trial_search(inquiry, SECOND_SEARCH)


def early_slices(inquiry: Inquiry) -> Iterator[Evidence]:
    if inquiry.is_large:
        size = len(inquiry.protocol.steps) * len(inquiry.protocol.cells)
        yield from _noted(inquiry, inquiry.shared(_slices).counterexample(min(2_000_000, size**2 // _PROOF_SCALE)))


def late_slices(inquiry: Inquiry) -> Iterator[Evidence]:
    if inquiry.is_large and inquiry.undecided:
        slices = inquiry.shared(_slices)
        yield from _noted(inquiry, slices.walked_to() or slices.counterexample(10_000_000))


def _noted(inquiry: Inquiry, trace: Trace | None) -> Iterator[Evidence]:
    inquiry.note(sliced=inquiry.shared(_slices).so_far)
    yield from [inquiry.reached(trace, QUICK)] if trace else ()


def _slices(inquiry: Inquiry) -> Slices:
    from tidegauge.checker._decide.slices import Slices

    options = replace(inquiry.options, max_states=None, workers=1, scratch=None)
    return Slices(inquiry.prepared, inquiry.spec, options, inquiry.clock)
