"""A spec to explore. The evaluator computes every response from the walk alone.

A walk is an initial state and steps, all as numbers. The client keeps it, so the explorer stores no position.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path

from tidegauge.checker._commands.web.view import View, lassos, view_of
from tidegauge.checker._core.trace import WALK, Trace, replay
from tidegauge.checker._core.trace.trace_file import file_name, load_within
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.one_state import formula_in, shown_in
from tidegauge.model.errors import TraceError, UsageError
from tidegauge.model.language.protocol import Predicate, Protocol


@dataclass(frozen=True, slots=True)
class Walk:
    """The number of an initial state, and the numbers of the steps taken from it."""

    start: int = 0
    steps: tuple[int, ...] = ()


@dataclass(frozen=True)
class Explorer:
    """`protocol` is that of the spec, with the invariants and witnesses to look at. In `folders` there may be traces to
    them. `featured` names the properties to show first; empty means all."""

    spec: Spec
    protocol: Protocol
    folders: tuple[Path, ...] = ()
    featured: tuple[str, ...] = ()

    @cached_property
    def model(self) -> str:
        """Identifies the steps that a walk refers to: the protocol's content hash without its properties."""
        return self.protocol.selecting((), ()).content_hash[:8]

    def trace_of(self, walk: Walk) -> Trace:
        """The walk, taken by the evaluator. Raises `UsageError` for numbers that mean nothing here, `TraceError` for a
        step that is not enabled, `ModelFault` for one that cannot be taken."""
        initial = self.protocol.initial
        steps = self.protocol.steps
        if not 0 <= walk.start < len(initial) or not all(0 <= step < len(steps) for step in walk.steps):
            raise UsageError("the trace has a step that this model lacks", instead="It may belong to another spec")
        taken = replay(self.protocol, WALK, initial[walk.start], [steps[number] for number in walk.steps])
        return replace(taken, _spec=self.spec)

    def walk_of(self, trace: Trace) -> Walk:
        """The walk that a trace of this protocol is."""
        return Walk(self.protocol.initial.index(trace.states[0]), tuple(step.number for step in trace.steps))

    def view(self, walk: Walk) -> View:
        """The view of the walk's last state."""
        view = view_of(self.trace_of(walk))
        return replace(view, invariants=tuple(sorted(view.invariants, key=lambda each: self._rank(each.predicate))))

    def _rank(self, predicate: Predicate) -> int:
        return (*self.featured, predicate.name).index(predicate.name)

    def ways(self) -> dict[str, Walk]:
        """A walk to a violation of each property, and to each witness, where one is stored."""
        return dict(self._ways())

    def _ways(self) -> Iterator[tuple[str, Walk]]:
        protocol = self.protocol
        for name in (each.name for each in (*protocol.invariants, *protocol.progress, *protocol.witnesses)):
            paths = [folder / file_name(self.spec, name) for folder in self.folders]
            for path in filter(Path.is_file, paths):
                with suppress(TraceError):  # one of other bounds or rules leads nowhere here
                    yield name, self.walk_of(load_within(path, self.spec, self.protocol).trace)
                    break

    def value(self, walk: Walk, text: str) -> str:
        """Write the value of an expression at the end of the walk. Raises `UsageError` for an error in it."""
        state = self.trace_of(walk).states[-1]
        shown = []

        def note(value: object) -> bool:  # what is staged must be a condition
            shown.append(shown_in(state, value))
            return True

        formula_in(state, self.spec, text, "eval", note)
        return shown[-1]

    def trace_to_save(self, walk: Walk) -> Trace:
        """The walk as a trace to share. If a property is violated at its end, the trace is about that property, so that
        it explains the violation."""
        taken = self.trace_of(walk)
        broken = (each for each in self.protocol.invariants if replace(taken, predicate=each).is_counterexample)
        about = min(broken, key=self._rank, default=None)
        if about is None and (lasso := next(lassos(taken), None)):
            return lasso
        return replay(self.protocol, about or WALK, taken.states[0], taken.steps)
