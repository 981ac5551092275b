"""Replays a counterexample under other rules, such as those of its spec's base.

Two protocols are compared by the variables that they share, and their steps by name and parameters. Nothing here
changes a verdict, so rules that cannot be loaded or staged are skipped.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tidegauge.checker._core.trace.own_lines import Beside
from tidegauge.checker._core.trace.trace import Trace, replay
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language.evaluate import apply, enabled, step_text, successors
from tidegauge.model.language.protocol import Protocol, State, Step


class Replay(Beside):
    """A trace beside another protocol."""

    def __init__(self, trace: Trace, other: Protocol) -> None:
        super().__init__(trace.protocol, other)
        self.trace = trace
        self.start = next((each for each in other.initial if self.agree(trace.states[0], each)), None)

    def agree(self, own: State, theirs: State) -> bool:
        return all(own[cell] == theirs[other] for cell, other in self.shared.items())

    def counterpart(self, own: Step, state: State, after: State) -> Step | None:
        """The other's step of that name or, for a custom action, one that leads from `state` to the trace's `after`."""
        if own.action in self.other.action_named:
            return self.twin(own)
        steps = successors(self.other, state) if is_custom(self.trace.protocol, own) else ()
        return next((step for step, theirs in steps if self.agree(after, theirs)), None)

    def is_unseen(self, own: Step, state: State, after: State) -> bool:
        """Whether the other rules lack both the action and the variables that it changes."""
        return own.action not in self.other.action_named and self.agree(after, state)

    def violates_too(self) -> bool:
        """Whether the same steps violate the other protocol's invariant of that name."""
        predicate = next((each for each in self.other.properties if each.name == self.trace.predicate.name), None)
        if predicate is None or self.start is None:
            return False
        state, steps = self.start, []
        for own, after in zip(self.trace.steps, self.trace.states[1:], strict=True):
            if not self.is_unseen(own, state, after):
                step = self.counterpart(own, state, after)
                if step is None or not enabled(step, state):
                    return False
                state = apply(self.other, step, state)
                steps.append(step)
        return replay(self.other, predicate, self.start, steps).is_counterexample


def is_custom(protocol: Protocol, step: Step) -> bool:
    place = protocol.action_named[step.action].place
    return place is None or not place.is_ours


def beside(trace: Trace, other: Spec) -> Replay:
    """Stages only the trace's steps, unless any step may stand in for a custom one."""
    own = trace.protocol
    part = None
    if not (other.code or other.queries or other.unbounded or any(is_custom(own, step) for step in trace.steps)):
        part = traits_of(other.protocol_source).excerpt(trace.predicate.name, {step_text(own, s) for s in trace.steps})
    return Replay(trace, part if part and part.invariants else other.full_protocol())


def also_in_base(trace: Trace | None, spec: Spec) -> str | None:
    """The name of the spec's base, if that has the same counterexample at the same bounds. After `--set`, the spec as
    written must have it too: otherwise the option has undone a fix."""
    if trace and spec.document.base and not trace.is_about_runs:
        with suppress(TidegaugeError):
            files = spec.document.files[0 if spec.changed_features else 1 : 2]
            others = (at_bounds_of(trace, spec, file) for file in files)
            if all(each and beside(trace, each).violates_too() for each in others):
                return spec.document.base
    return None


def at_bounds_of(trace: Trace, spec: Spec, file: Path) -> Spec | None:
    """The spec in a file, at the bounds of a trace of `spec`. None if the two specs differ only in their bounds."""
    written = load_spec(file)
    own = spec._resized(dict(trace.bounds))
    bounds = own.used_bounds()
    other = written._resized({name: bounds[name] for name in written.used_bounds() if name in bounds})
    if own.protocol_source == other.protocol_source != written.protocol_source:
        return None
    return replace(other, invariants=(trace.predicate.name,))
