"""Finds the numbers in a spec's code that say how large a check must be.

A bug behind `if offset > 5` never shows in a log of three records. So `find_largest_constant` finds that 5, by
staging the spec with symbolic bounds. The number only chooses where to search.
"""

from __future__ import annotations

from contextlib import suppress

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.checks.spec_variants import with_fewest_replicas
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.errors import ModelError, SourceLocation


def find_largest_constant(spec: Spec, clock: Clock) -> tuple[int, SourceLocation | None] | None:
    """Return the largest constant that an action combines or compares with an offset or an epoch, and its line.

    That is 5 for `offset > 5`, and also for `offset - 2 > 3`. Return None for code without a symbolic form."""
    with suppress(ModelError), clock.phase("staging"), prints_aside():
        # Only offsets and epochs matter here, so only their bounds (`SIZES`) are symbolic. Few replicas cost less.
        form, _ = symbolic_form(with_fewest_replicas(spec), {*spec.all_bounds()} - {*SIZES})
        constants = (action.largest for action in form.actions())  # each is a number and its line
        return max(constants, key=lambda constant: constant[0])
    return None
