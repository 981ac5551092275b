"""The check of a spec, for every command."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tidegauge.checker._decide.driver import run_groups
from tidegauge.checker._decide.plans import Command
from tidegauge.checker.observer import Observer
from tidegauge.checker.options import Options
from tidegauge.checker.outcome import Outcome
from tidegauge.checker.verdict import InconclusiveReason, ReasonKind
from tidegauge.model._internal.seen import READ
from tidegauge.model._internal.switches import switched

if TYPE_CHECKING:
    from tidegauge.checker.spec import Spec


def decided(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Raises what `run.check` raises."""
    with switched(READ, READ.get(set())) as files:
        outcome = run_groups(spec, options, options.clock(observer), command)
    for path in sorted(path for path, _ in files - dict(files).items()):  # each part may hold of another version
        return outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, f"{path} changed meanwhile; check again."))
    return outcome
