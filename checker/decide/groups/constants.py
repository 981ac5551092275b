"""Finds the numbers in a spec's code that say how large a check must be.

A bug behind `if offset > 5` never shows in a log of three records. So `find_largest_constant` finds that 5, and
`find_opaque_line` says when the number cannot be relied on. Both stage the spec with symbolic bounds.
"""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.decide.groups.spec_variants import with_fewest_replicas
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.internal.symbolic import symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.internal.switches import OPAQUE, switched
from tidegauge.model.language.symbolic import Refused


def find_largest_constant(spec: Spec, clock: Clock) -> tuple[int, SourceLocation | None] | None:
    """Return the largest constant that an action combines or compares with an offset or an epoch, and its line.

    That is 5 for `offset > 5`, and also for `offset - 2 > 3`. Return None for code without a symbolic form."""
    with suppress(ModelError), clock.phase("staging"), prints_aside():
        # Only offsets and epochs matter here, so only their bounds (`SIZES`) are symbolic. Few replicas cost less.
        form, _ = symbolic_form(with_fewest_replicas(spec), {*spec.all_bounds()} - {*SIZES})
        constants = (action.largest for action in form.actions())  # each is a number and its line
        return max(constants, key=lambda constant: constant[0])
    return None


def find_opaque_line(spec: Spec, fixed_bounds: Collection[str], clock: Clock) -> SourceLocation | None:
    """Return a line that does more with a bound, an offset or an epoch than add and compare, if there is one.

    Its behaviour may change at a size that no constant shows. That matters for every bound that the verdict should
    cover, including the number of crashes.
    """
    # Symbolic staging appends each such line to `OPAQUE`. The actions are staged one at a time.
    with switched(OPAQUE, []) as lines, clock.phase("staging"), prints_aside():
        try:
            form, _ = symbolic_form(spec, fixed_bounds)
            for action in form.action_functions:
                with suppress(Refused):  # one refusal must not hide the other actions
                    replace(form, action_functions=[action]).actions()
        except ModelError as error:  # then no action was inspected, so blame the user's line or else the whole file
            is_in_user_code = error.where and Path(error.where.file).resolve() in map(Path.resolve, spec.code)
            lines.append(error.where if is_in_user_code else SourceLocation(str(spec.code[0]), 0))
    return next(filter(None, lines), None)
