"""The check of a spec, for every command."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tidegauge.checker._decide.bounded import at_own_bounds
from tidegauge.checker._decide.plans import Command
from tidegauge.checker.observer import Observer
from tidegauge.checker.options import Options
from tidegauge.checker.outcome import Outcome
from tidegauge.checker.spec.proof import SIZELESS

if TYPE_CHECKING:
    from tidegauge.checker.spec import Spec


def decided(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Raises what `run.check` raises."""
    if spec.document.data.get("method") != SIZELESS:
        return at_own_bounds(spec, options, options.clock(observer), command)
    from tidegauge.checker._decide.sizes.answer import at_chosen_bounds

    return at_chosen_bounds(spec, options, options.clock(observer), command)
