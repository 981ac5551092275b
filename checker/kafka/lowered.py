"""Says when a check uses a copy of a machine with lowered numbers, and makes that copy's spec."""

from __future__ import annotations

from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.spec.keys import LARGER_SIZES, RESTRICTS
from tidegauge.checker.spec.lowered_bounds import LARGEST_SEARCHED
from tidegauge.checker.spec.spec import Spec


def lower_numbers(spec: Spec) -> Spec | None:
    """Return the lowered copy, or None if there is nothing to lower, or if no search would reach even its numbers."""
    bounds = get_edits(spec).choose_lowered_bounds() if spec._is_machine else {}
    return spec._resized(bounds) if bounds and max(bounds.values()) <= LARGEST_SEARCHED else None


def lower_for_requirements(spec: Spec) -> Spec | None:
    """Return the lowered copy if tests of it may meet the requirements that a large number would leave open.

    Those tests may also ask for new declarations. So a spec keeps its open questions if it declares any.
    """
    declares_open = any(name.endswith(f":{LARGER_SIZES}") for name in spec.document.data.get(RESTRICTS, ()))
    return None if declares_open else lower_numbers(spec)
