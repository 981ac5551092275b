"""The back end of `tidegauge explore`, in which a user steps through a spec by hand, in a browser or the terminal.

The client keeps the walk: an initial state and steps, all as numbers. The explorer stores no position, and replays the
walk for every response.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain
from pathlib import Path

from tidegauge.checker.commands.web.view import View, lassos, view_of
from tidegauge.checker.core.trace import WALK, Trace, replay
from tidegauge.checker.core.trace.trace_file import file_name, load_within
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.one_state import format_value_in, stage_for_state
from tidegauge.model.errors import TraceError, UsageError
from tidegauge.model.language.protocol import Predicate, Protocol
from tidegauge.model.language.recovery import Recovery


@dataclass(frozen=True, slots=True)
class Walk:
    """The number of an initial state, and the numbers of the steps taken from it."""

    start: int = 0
    steps: tuple[int, ...] = ()


@dataclass(frozen=True)
class Explorer:
    """A spec with its protocol. `folders` may hold stored traces to violations and to witnesses (conditions to
    reach). `featured` names the properties to show first; empty means all. `reload` makes another explorer from the
    design's files as they are now.
    """

    spec: Spec
    protocol: Protocol
    folders: tuple[Path, ...] = ()
    featured: tuple[str, ...] = ()
    reload: Callable[[], Explorer] | None = None

    @cached_property
    def model(self) -> str:
        """A hash of the protocol without its properties. A walk's numbers mean the same wherever this hash is equal."""
        return self.protocol.selecting((), ()).content_hash[:8]

    def trace_of(self, walk: Walk) -> Trace:
        """The walk, taken by the evaluator. Raises `UsageError` for numbers that mean nothing here, `TraceError` for a
        step that is not enabled, `ModelFault` for one that cannot be taken."""
        initial = self.protocol.initial
        steps = self.protocol.steps
        if not 0 <= walk.start < len(initial) or not all(0 <= step < len(steps) for step in walk.steps):
            raise UsageError("the trace has a step that this model lacks", instead="It may belong to another spec")
        # Every trace is about a predicate, and `WALK` stands in where there is none.
        replayed_trace = replay(self.protocol, WALK, initial[walk.start], [steps[number] for number in walk.steps])
        return replace(replayed_trace, _spec=self.spec)

    def walk_of(self, trace: Trace) -> Walk:
        """The walk that a trace of this protocol is."""
        return Walk(self.protocol.initial.index(trace.states[0]), tuple(step.number for step in trace.steps))

    def view(self, walk: Walk) -> View:
        """The view of the walk's last state."""
        view = view_of(self.trace_of(walk))
        return replace(
            view,
            invariants=tuple(sorted(view.invariants, key=lambda status: self._rank_featured_first(status.predicate))),
        )

    def _rank_featured_first(self, predicate: Predicate) -> int:
        # Appending the name gives every property that is not featured the same, last rank.
        return (*self.featured, predicate.name).index(predicate.name)

    def ways(self) -> dict[str, Walk]:
        """Return the stored walks, by the name of the property that they violate or the witness that they reach."""
        return dict(self._load_stored_walks())

    def _load_stored_walks(self) -> Iterator[tuple[str, Walk]]:
        protocol = self.protocol
        for name in (predicate.name for predicate in (*protocol.invariants, *protocol.progress, *protocol.witnesses)):
            paths = [folder / file_name(self.spec, name) for folder in self.folders]
            for path in filter(Path.is_file, paths):
                with suppress(TraceError):  # a trace for other bounds or rules may not replay
                    yield name, self.walk_of(load_within(path, self.spec, self.protocol).trace)
                    break

    def value(self, walk: Walk, text: str) -> str:
        """Write the value of an expression at the end of the walk. Raises `UsageError` for an error in it."""
        state = self.trace_of(walk).states[-1]
        value_texts = []

        def record_value(value: object) -> bool:  # `stage_for_state` expects a condition
            value_texts.append(format_value_in(state, value))
            return True

        # Translate the expression as if it were a condition of the model, and pass its value to the callback. That may
        # run several times, as when a first attempt fails and is repeated on the state's concrete values. The last
        # call counts. The label names the expression in error messages.
        stage_for_state(state, self.spec, text, label="eval", to_condition=record_value)
        return value_texts[-1]

    def find_first_violation(self, walk: Walk, names: Container[str]) -> Trace | None:
        """Return the walk up to its first violation of a named invariant, or else up to its first stuck state."""
        trace = self.trace_of(walk)
        prefixes = [
            replace(trace, steps=trace.steps[:length], states=trace.states[: length + 1])
            for length in range(len(trace.states))
        ]
        invariants = sorted(self.protocol.invariants, key=self._rank_featured_first)
        candidates = (replace(prefix, predicate=invariant) for prefix in prefixes for invariant in invariants)
        violations = chain(
            (candidate for candidate in candidates if candidate.is_counterexample),
            (lasso for prefix in prefixes for lasso in lassos(prefix) if isinstance(lasso.predicate, Recovery)),
        )
        return next((violation for violation in violations if violation.predicate.name in names), None)

    def trace_to_save(self, walk: Walk) -> Trace:
        """Return the walk as a trace to share. The trace names what it violates, so that it can explain the violation.

        That is an invariant that is false at the end, if there is one. Otherwise it may be a liveness property, if the
        walk is stuck or ends in a cycle that could repeat forever (a lasso). Otherwise it is a plain `WALK`.
        """
        replayed_trace = self.trace_of(walk)
        violated = (
            invariant
            for invariant in self.protocol.invariants
            if replace(replayed_trace, predicate=invariant).is_counterexample
        )
        predicate = min(violated, key=self._rank_featured_first, default=None)
        if predicate is None and (lasso := next(lassos(replayed_trace), None)):
            return lasso
        # The same steps give the same states. This trace differs only in its predicate, and in having no spec attached.
        return replay(self.protocol, predicate or WALK, replayed_trace.states[0], replayed_trace.steps)
