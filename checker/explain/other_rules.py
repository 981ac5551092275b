"""Replays a counterexample in another version of the model, to tell the user whether their change caused the bug.

Suppose that `mine.toml` extends `current/kafka`, its base, and loses a record in six steps. If the same steps lose it
in the base too, `also_in_base` returns "current/kafka", and the report says that the bug is inherited. For that,
`load_at_trace_bounds` loads the other spec, `pair_trace_with_spec` builds its model (a `Protocol`), and
`CrossReplay.violates_too` takes the steps. `departure.py` uses such a replay to find the step at which two models part.

The models may have different variables and actions. So states are compared by the variables that both have, and steps
by name and arguments. Nothing here changes a verdict, so a spec that cannot be loaded or built is skipped.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tidegauge.checker.core.trace.kafka_comparison import Beside
from tidegauge.checker.core.trace.trace import Trace, replay
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language.evaluate import apply, enabled, step_text, successors
from tidegauge.model.language.protocol import Protocol, State, Step


class CrossReplay(Beside):
    """A trace, and the `other` protocol in which to replay it.

    A state is a tuple of integers. The inherited `shared` maps the index of each common variable in the trace's states
    to its index in the other's. `start` is the other's initial state that matches the trace's, if there is one.
    """

    def __init__(self, trace: Trace, other: Protocol) -> None:
        super().__init__(trace.protocol, other)
        self.trace = trace
        self.start = next((state for state in other.initial if self.states_agree(trace.states[0], state)), None)

    def states_agree(self, trace_state: State, other_state: State) -> bool:
        return all(trace_state[cell] == other_state[other_cell] for cell, other_cell in self.shared.items())

    def find_counterpart(self, trace_step: Step, state: State, after: State) -> Step | None:
        """Return the other protocol's step that corresponds to `trace_step`, or None.

        `state` is the other protocol's state before the step, and `after` is the trace's state after it.
        """
        if trace_step.action in self.other.action_named:
            # `twin` finds the other protocol's step with the same action and arguments.
            return self.twin(trace_step)
        # The other protocol lacks the action. If the user wrote it, accept any step with the same effect.
        if not is_user_step(self.trace.protocol, trace_step):
            return None
        steps = successors(self.other, state)
        return next((step for step, other_state in steps if self.states_agree(after, other_state)), None)

    def is_invisible_step(self, trace_step: Step, state: State, after: State) -> bool:
        """Whether the other rules lack both the action and the variables that it changes."""
        return trace_step.action not in self.other.action_named and self.states_agree(after, state)

    def violates_too(self) -> bool:
        """Whether the same steps violate the other protocol's invariant of that name."""
        predicate = next((prop for prop in self.other.properties if prop.name == self.trace.predicate.name), None)
        if predicate is None or self.start is None:
            return False
        state = self.start
        steps: list[Step] = []
        for trace_step, after in zip(self.trace.steps, self.trace.states[1:], strict=True):
            if not self.is_invisible_step(trace_step, state, after):
                step = self.find_counterpart(trace_step, state, after)
                if step is None or not enabled(step, state):
                    return False
                state = apply(self.other, step, state)
                steps.append(step)
        return replay(self.other, predicate, self.start, steps).is_counterexample


def is_user_step(protocol: Protocol, step: Step) -> bool:
    place = protocol.action_named[step.action].place
    return place is None or not place.is_ours


def pair_trace_with_spec(trace: Trace, other: Spec) -> CrossReplay:
    """Build the other spec's protocol for a replay. To save time, build only the trace's steps where possible."""
    protocol = trace.protocol
    excerpt = None
    # The whole protocol is built for a spec with custom code, queries or unlimited bounds. It is also needed if the
    # trace has a user's action, since any step may be its counterpart.
    if not (
        other.code or other.queries or other.unbounded or any(is_user_step(protocol, step) for step in trace.steps)
    ):
        # An excerpt is the protocol with only this invariant and these steps. Not every model can build one.
        excerpt = traits_of(other.protocol_source).excerpt(
            trace.predicate.name, {step_text(protocol, step) for step in trace.steps}
        )
    return CrossReplay(trace, excerpt if excerpt and excerpt.invariants else other.full_protocol())


def also_in_base(trace: Trace | None, spec: Spec) -> str | None:
    """Return the name of the spec's base if that has the same counterexample at the same bounds, and otherwise None.

    If `--set` has changed a rule (`changed_features`), the spec as written must have the counterexample too. Otherwise
    the option has undone a fix, and is itself to blame.
    """
    # Counterexamples to liveness properties (`is_about_runs`) are not compared.
    if trace and spec.document.base and not trace.is_about_runs:
        with suppress(TidegaugeError):
            # File 0 is the spec as written, and file 1 is its base.
            files = spec.document.files[0 if spec.changed_features else 1 : 2]
            others = (load_at_trace_bounds(trace, spec, file) for file in files)
            if all(other_spec and pair_trace_with_spec(trace, other_spec).violates_too() for other_spec in others):
                return spec.document.base
    return None


def load_at_trace_bounds(trace: Trace, spec: Spec, file: Path) -> Spec | None:
    """The spec in a file, at the bounds of a trace of `spec`. None if the two specs differ only in their bounds."""
    loaded_spec = load_spec(file)
    trace_spec = spec._resized(dict(trace.bounds))
    bounds = trace_spec.used_bounds()
    resized_spec = loaded_spec._resized({name: bounds[name] for name in loaded_spec.used_bounds() if name in bounds})
    # `protocol_source` is a model with its bounds. If resizing made the two equal, the bounds were the user's only
    # change, and a replay would compare the model with itself.
    if trace_spec.protocol_source == resized_spec.protocol_source != loaded_spec.protocol_source:
        return None
    return replace(resized_spec, invariants=(trace.predicate.name,))
