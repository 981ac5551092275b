"""`Trace`, a run that has been replayed step by step, and the functions that make one.

Searches and stored files only propose steps. `replay` takes those steps with the evaluator, the plain interpreter that
defines a protocol's meaning. So a bug in a search engine cannot give a false counterexample.

Most traces end in a state that violates an invariant, or reaches a witness (a condition that some run must reach). A
counterexample to a `LivenessProperty`, such as "a leader is eventually elected", must also say how the run goes on:

    cycle         `loop` is an earlier state, and the steps since then repeat forever.
    stop          `loop` is the last state, in which no step is obliged to happen.
    stuck         There is no `loop`, and the property is of the subclass `Recovery`. Even without further faults, the
                  run stays among states that have no leader. Those states are its `_stall`.
    unreachable   There is neither. The property says that the goal stays reachable, and no steps at all lead there.

For these four, `ending` says what never happens, and `_obstacle` finds the guard or effect that is likeliest to blame.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import accumulate
from typing import Final

from tidegauge.checker.core.trace.blockage import Obstacle, futile_text, never_text, obstacles, stall_of_cycle
from tidegauge.checker.core.trace.kafka_comparison import Usual
from tidegauge.checker.core.trace.lasso import left_undone, refutes
from tidegauge.checker.core.trace.last_step import holds_on_arrival
from tidegauge.checker.core.trace.reason import Reason, reason_for, unmet_requirement
from tidegauge.checker.core.trace.stuck import Stall, stall_at, widen_to_all_runs
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import InternalError, SourceLocation, StaleTraceError, TidegaugeError
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import apply, enabled, evaluate, successors
from tidegauge.model.language.expr import TRUE
from tidegauge.model.language.flights import describe_steps
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol, State, Step
from tidegauge.model.language.recovery import Recovery

#: Stands in for an invariant or a witness when the trace is a walk that the user took by hand and ended anywhere.
WALK: Final = Predicate("A walk", Formula(Shape.ATOM, TRUE), None, "")


@dataclass(frozen=True, slots=True)
class Trace:
    """A run of a protocol. `states` has one more element than `steps`.

    In the last state, `predicate` is false if it is a property, and true if it is a witness or `WALK`.

    With a `loop`, the trace is a lasso: its last state equals the state of that number, so the steps in between can
    repeat forever. If `loop` is the number of the last state, the system may stop there.
    """

    protocol: Protocol
    predicate: Predicate
    steps: tuple[Step, ...]
    states: tuple[State, ...]
    loop: int | None = None
    bounds: tuple[tuple[str, int], ...] = ()  # of `protocol`, where the spec is unbounded
    #: The spec, if it is known. Explanations need it to compare the user's rules with Kafka's.
    _spec: Spec | None = field(default=None, compare=False, repr=False, kw_only=True)
    #: The cache of `_obstacle`, which takes a search to compute. The name is kept for compatibility.
    _guards: dict[object, Obstacle] = field(default_factory=dict, compare=False, repr=False, kw_only=True)
    # Whether a shorter trace may exist.
    _may_be_long: bool = field(default=False, compare=False, repr=False, kw_only=True)
    # The name of the scenario (a test run that the spec lists) from which the trace comes, if any.
    _scenario: str = field(default="", compare=False, repr=False, kw_only=True)

    @property
    def _stall(self) -> Stall | None:
        """The states that can follow the last one, if this is a counterexample to `Recoverability`."""
        if isinstance(self.predicate, Recovery):
            return stall_at(self.protocol, self.predicate, self.states[-1])
        return None

    @property
    def model_hash(self) -> str:
        """The content hash of the model restricted to what the trace is about."""
        return model_hash(self.protocol, self.predicate.name)

    @property
    def is_of_witness(self) -> bool:
        """Whether it leads to a witness, and not to a violation."""
        return self.predicate.name in self.protocol.witness_names

    @property
    def is_walk(self) -> bool:
        """Whether it leads to nothing in particular."""
        return self.predicate == WALK

    @property
    def is_counterexample(self) -> bool:
        """Whether the predicate is false at the end."""
        return not holds_on_arrival(self.predicate, self._before_last, self.states[-1])

    @property
    def _before_last(self) -> State | None:
        return self.states[-2] if self.steps else None

    @property
    def is_about_runs(self) -> bool:
        """Whether the violated property is a liveness property, and not one about the last state."""
        return isinstance(self.predicate, LivenessProperty)

    @property
    def ending(self) -> str:
        """Sentences on how a counterexample to a liveness property continues, and which steps it never takes.

        Empty for any other trace.
        """
        if not isinstance(self.predicate, LivenessProperty):
            return ""
        if self.loop is None:
            if stall := self._stall:
                assert isinstance(self.predicate, Recovery)
                # "Even if faults stop, B never rejoins the ISR."
                return never_text(widen_to_all_runs(stall, self.predicate, self.states[-1]))
            return self._continuation_text
        # These are sentences such as "Continuously enabled, but not fair: elect."
        untaken_sentences = left_undone(
            self.protocol, self.predicate, self.steps[self.loop :], self.states[self.loop :]
        )
        final_stall = stall_of_cycle(self.protocol, self.predicate, self.states[-1:])
        text = " ".join((self._continuation_text, *untaken_sentences))
        if self.loop == len(self.steps):  # the run stops, so name a step that should help but changes nothing
            text += futile_text(final_stall)
        return text

    @property
    def _continuation_text(self) -> str:
        """A sentence on how the run goes on forever."""
        step_count = len(self.steps)
        if self.loop is None:
            return f"{self.predicate.name} is unreachable from this state."
        if self.loop == step_count:
            return "The behaviour can stutter here forever: no fair action changes the state."
        loop_steps = f"Step {step_count}" if self.loop == step_count - 1 else f"Steps {self.loop + 1} to {step_count}"
        loop_start = f"after step {self.loop}" if self.loop else "at the start"
        return f"{loop_steps} can repeat forever: the state is the same as {loop_start}."

    def reason(self) -> Reason:
        """Why the invariant fails in the last state."""
        reason = reason_for(self.protocol, self.predicate, self.states[-1], self._before_last)
        if not isinstance(self.predicate, LivenessProperty):
            return reason
        if self._stall:  # the goal is false in the last state, but that says nothing: it may come true later
            reason = replace(reason, text="", condition="", comparison="")
        # `missing` lists what keeps the run from going on, as in "fetch(follower=B), which is disabled by …".
        obstacle_text = self._obstacle.text  # empty if nothing was found to blame
        return replace(reason, missing=(obstacle_text,) if obstacle_text else ())

    @property
    def _obstacle(self) -> Obstacle:
        """Why a run that violates a liveness property makes no progress."""
        assert isinstance(self.predicate, LivenessProperty)
        # `replace` shares the cache between copies of a trace, so the key has to tell those copies apart.
        key = (self.predicate.expr, self.states, self.loop, bool(self._spec))
        if key not in self._guards:
            cycle = self.states[-1 if self.loop is None else self.loop :]
            # A cycle is presented as a stall too, so that one search for obstacles serves both kinds of trace.
            stall = self._stall or stall_of_cycle(self.protocol, self.predicate, cycle)
            find_obstacle = partial(obstacles, stall, self.steps, self.states, is_stuck=bool(self._stall))
            try:
                # `Usual` says what Kafka would do without the spec's custom code. Without a spec, nothing is compared.
                spec = self._spec and self._spec._resized(dict(self.bounds))
                self._guards[key] = find_obstacle(Usual(self.protocol, spec))
            except TidegaugeError:  # a file may have changed since, or Kafka's step may fail in the design's state
                self._guards[key] = find_obstacle(Usual(self.protocol))
        return self._guards[key]

    @property
    def _with_recovery_attempt(self) -> Trace:
        """The trace, followed by a failed attempt to recover if it ends in a stuck state."""
        attempt: tuple[Step, ...] = ()
        if self._stall:
            attempt = self._obstacle.attempt
        states = accumulate(attempt, lambda state, step: apply(self.protocol, step, state), initial=self.states[-1])
        return replace(self, steps=(*self.steps, *attempt), states=(*self.states[:-1], *states))

    def sentences(self) -> tuple[str, ...]:
        """A sentence for each step."""
        return tuple(describe_steps(self.protocol, self.steps, self.states))

    def places(self) -> tuple[SourceLocation | None, ...]:
        """The line of the action that each step takes."""
        return tuple(self.protocol.action_named[step.action].place for step in self.steps)


def model_hash(protocol: Protocol, predicate: str) -> str:
    """The content hash of the protocol with only this predicate, so that adding another makes no trace stale."""
    invariants = {invariant.name for invariant in protocol.properties if invariant.name == predicate}
    witnesses = {name for name in protocol.witness_names if name == predicate}
    protocol = protocol.selecting(list(invariants), list(witnesses))
    # Stored hashes do not cover the rules of prompt runs, which a replay applies anew.
    progress = (replace(goal, prompt_clauses=()) if isinstance(goal, Recovery) else goal for goal in protocol.progress)
    return replace(protocol, progress=tuple(progress)).content_hash


def replay(
    protocol: Protocol, predicate: Predicate, initial: State, steps: Sequence[Step], loop: int | None = None
) -> Trace:
    """Take the steps one by one from an initial state, and return the trace.

    Raises `StaleTraceError` at the first step that is not enabled, and for a lasso that does not return to state number
    `loop` or is no counterexample.
    """
    if initial not in protocol.initial:
        raise StaleTraceError("the trace does not start in an initial state of the model")
    states = [initial]
    for position, step in enumerate(steps, start=1):
        if not enabled(step, states[-1]):
            name = name_step(protocol, step)
            message = f"step {position}, {name}, is not enabled in the state before it"
            raise StaleTraceError(message, why=unmet_requirement(protocol, step, states[-1]))
        states.append(apply(protocol, step, states[-1]))
    if isinstance(predicate, LivenessProperty) and predicate.further:
        # The property is a conjunction, and the trace is about the first conjunct that it violates.
        false_conjuncts = (conjunct for conjunct in predicate.conjuncts if not evaluate(conjunct.expr, states[-1]))
        predicate = next(
            (conjunct for conjunct in false_conjuncts if refutes(protocol, conjunct, steps, states, loop)), predicate
        )
    if isinstance(predicate, LivenessProperty) and not refutes(protocol, predicate, steps, states, loop):
        raise StaleTraceError(f"the steps still apply, but no longer violate {predicate.name}")
    return Trace(protocol, predicate, tuple(steps), tuple(states), loop)


def unpermuted(protocol: Protocol, path: Sequence[State], representative: Callable[[State], State]) -> list[Step]:
    """Turn a path from a search with symmetry reduction into steps in which the replicas keep their names.

    The search stores one representative for all states that differ only in those names. Starting from a real initial
    state, this takes the first successor whose representative is next on the path. One exists because the symmetry was
    proved to map steps to steps, so it is an `InternalError` if the evaluator finds none.
    """
    state = next((initial for initial in protocol.initial if representative(initial) == path[0]), None)
    if state is None:
        raise InternalError("the search started from a state that is not initial")
    steps = []
    for stored_state in path[1:]:
        transitions = (
            (step, after) for step, after in successors(protocol, state) if representative(after) == stored_state
        )
        transition = next(transitions, None)
        if transition is None:
            raise InternalError("the search took a step that the evaluator does not know")
        next_step, state = transition
        steps.append(next_step)
    return steps
