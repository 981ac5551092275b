"""What the interactive explorer shows at the end of a walk (the steps that the user has chosen so far).

A `View` says which steps are enabled, why others are not, and the status of each invariant, witness (a condition to
reach) and liveness property (`progress`). The browser and the terminal display the same view.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.lasso import refutes
from tidegauge.checker.core.trace.last_step import holds_on_arrival
from tidegauge.checker.core.trace.reason import Reason, reason_for, unmet_requirement
from tidegauge.checker.explain.cause import Cause, cause_of
from tidegauge.model.errors import ModelFault, UndecidedTraceError
from tidegauge.model.language.calls.roles import MESSAGE, get_written_name
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import Memo, apply, changes, enabled, evaluate
from tidegauge.model.language.flights import MessageHistory, record_messages
from tidegauge.model.language.protocol import Action, LivenessProperty, Predicate, Protocol, State, Step
from tidegauge.model.language.recovery import Recovery
from tidegauge.model.language.staging.step_invariants import StepInvariant

#: Per action: an action can have thousands of steps, which is too many reasons to read.
MOST_OBSTACLES: Final = 24


@dataclass(frozen=True, slots=True)
class Choice:
    """A step that is enabled. `breaks` are invariants that hold here and would not after it, `reaches` witnesses that
    the walk has not come to yet. With a `fault` it cannot be taken: it would assign what a variable cannot hold."""

    step: Step
    text: str
    sentence: str
    breaks: tuple[str, ...] = ()
    reaches: tuple[str, ...] = ()
    fault: str = ""


@dataclass(frozen=True, slots=True)
class Obstacle:
    """A step that is not enabled, and a sentence on the first part of its guard that is false."""

    text: str
    reason: str


@dataclass(frozen=True, slots=True)
class ActionHere:
    """An action as the user has written it, with the steps of its calls. `choices` are all that are enabled, including
    those that lead to a model error. `disabled` has the others, beginning with those nearest to being enabled."""

    action: Action
    choices: tuple[Choice, ...]
    disabled: tuple[Step, ...]


@dataclass(frozen=True, slots=True)
class Standing:
    """The status of a property on this walk. `since` is the number of a state, counted from 0, or None.

    For an invariant, `is_true` is about the last state, `since` is where it was first false, and `reason` says why it
    is false now.

    For a witness, `is_true` is about the last state, and `since` is where it was first true.

    A liveness property, such as "a write is eventually committed", `is_true` if nothing is awaited now. Otherwise
    `since` is where the wait began.
    """

    predicate: Predicate
    is_true: bool
    since: int | None
    reason: Reason | None = None


@dataclass(frozen=True, slots=True)
class View:
    """Everything shown for the last state of `trace`. `endless` has a lasso for each liveness property that is violated
    if the walk stops here, or forever repeats its steps since an earlier visit to this state."""

    trace: Trace
    actions: tuple[ActionHere, ...]
    invariants: tuple[Standing, ...]
    witnesses: tuple[Standing, ...]
    progress: tuple[Standing, ...] = ()
    endless: tuple[Trace, ...] = ()

    @property
    def seen_at(self) -> int | None:
        """The number of an earlier state that is the same, if there is one."""
        first = self.trace.states.index(self.trace.states[-1])
        return first if first < len(self.trace.steps) else None

    @property
    def choices(self) -> tuple[Choice, ...]:
        """Every step that can be taken, in the order of the actions."""
        return tuple(choice for action in self.actions for choice in action.choices if not choice.fault)

    @property
    def faults(self) -> tuple[Choice, ...]:
        """Steps that are enabled and cannot be taken."""
        return tuple(choice for action in self.actions for choice in action.choices if choice.fault)

    @property
    def _cause(self) -> Cause | None:
        """The cause of the first violation here that has one, with invariants before liveness properties."""
        violated = (replace(self.trace, predicate=status.predicate) for status in self.invariants if not status.is_true)
        return next(filter(None, map(cause_of, (*violated, *self.endless))), None)

    @property
    def broken(self) -> dict[Reason, list[Predicate]]:
        """The invariants that are false here, by the reason why."""
        by_reason: dict[Reason, list[Predicate]] = {}
        for standing in self.invariants:
            if standing.reason is not None:
                by_reason.setdefault(standing.reason, []).append(standing.predicate)
        return by_reason

    def explain_disabled(self, name: str = "") -> list[Obstacle]:
        """Explain the disabled steps of one action, or else the nearest step of each action that has no enabled one.

        A reason runs the step's Python again, which is too slow to do for all steps in every state.
        """
        steps: list[Step] = []
        for action_view in self.actions:
            if action_view.action.name == name:
                steps += action_view.disabled[:MOST_OBSTACLES]
            elif not name and not action_view.choices:
                steps += action_view.disabled[:1]
        protocol = self.trace.protocol
        state = self.trace.states[-1]
        return [Obstacle(name_step(protocol, step), unmet_requirement(protocol, step, state)) for step in steps]


def broken_here(invariants: Sequence[Predicate]) -> str:
    """`WeakIsr and StrongIsr are violated here`."""
    return f"{listed([invariant.name for invariant in invariants])} {agreeing(len(invariants), 'are')} violated here"


def as_before(number: int) -> str:
    """What to say in a state that is the same as an earlier one."""
    return f"The state is the same as {f'after step {number}' if number else 'at the start'}."


def view_of(trace: Trace) -> View:
    """The view of a walk's last state."""
    protocol = trace.protocol
    # A memo caches the values of subexpressions in one state.
    memos = [Memo() for _ in trace.states]
    invariants = tuple(_compute_status(trace, invariant, memos, wanted=False) for invariant in protocol.invariants)
    witnesses = tuple(_compute_status(trace, witness, memos, wanted=True) for witness in protocol.witnesses)
    # A step invariant is about a transition, so the next step can break it anew even if the last step did.
    holding = [
        status.predicate for status in invariants if status.is_true or isinstance(status.predicate, StepInvariant)
    ]
    unreached = [status.predicate for status in witnesses if status.since is None]
    messages = record_messages(protocol, trace.steps, trace.states)
    inspector = _StateInspector(protocol, trace.states[-1], memos[-1], holding, unreached, messages)
    actions = _tell_choices_apart([*inspector.actions()])
    progress = tuple(_compute_liveness_status(trace, liveness) for liveness in protocol.progress)
    return View(trace, actions, invariants, witnesses, progress, tuple(lassos(trace)))


def _tell_choices_apart(actions: list[ActionHere]) -> tuple[ActionHere, ...]:
    """Add its step's name to a sentence that several choices have, as when a `describe` leaves out a parameter."""
    counts = Counter(choice.sentence for action in actions for choice in action.choices)

    def add_name(choice: Choice) -> Choice:
        return replace(choice, sentence=f"{choice.sentence} ({choice.text})") if counts[choice.sentence] > 1 else choice

    return tuple(replace(action, choices=tuple(map(add_name, action.choices))) for action in actions)


def lassos(trace: Trace) -> Iterator[Trace]:
    """Yield the liveness counterexamples that the walk already shows, such as a fair cycle or a dead end."""
    properties = trace.protocol.progress
    for liveness in properties:
        if not isinstance(liveness, Recovery) and (counterexample := _refute_liveness(trace, liveness)):
            yield counterexample
    # A `Recovery` property says that the system can always recover once faults stop. `_stall` searches the fault-free
    # runs from the last state, and is set if none recovers. If that search gives up, the property shows as pending.
    for candidate in (replace(trace, predicate=prop) for prop in properties if isinstance(prop, Recovery)):
        with suppress(UndecidedTraceError, ModelFault):
            if candidate._stall:
                yield candidate


def _refute_liveness(trace: Trace, liveness: LivenessProperty) -> Trace | None:
    protocol = trace.protocol
    steps = trace.steps
    states = trace.states
    unmet = [conjunct for conjunct in liveness.conjuncts if not evaluate(conjunct.expr, states[-1])]

    def is_refuted(loop: int | None) -> bool:
        return any(refutes(protocol, conjunct, steps, states, loop) for conjunct in unmet)

    if liveness.wants_fairness:
        # "Every fair run reaches the goal" fails if it is fair to repeat the steps since a visit to the last state
        # forever. The present visit counts too: its cycle is empty, which means that the walk stops here.
        visits = [number for number, state in enumerate(states) if state == states[-1]]
        if loops := [visit for visit in visits if is_refuted(loop=visit)]:
            return replay(protocol, liveness, states[0], steps, loops[0])
    elif _is_terminal(protocol, states[-1]) and is_refuted(loop=None):
        # "The goal stays reachable" needs no cycle. It is refuted here only if no step can change the state.
        return replay(protocol, liveness, states[0], steps, loop=None)
    return None


def _is_terminal(protocol: Protocol, state: State) -> bool:
    return not any(changes(protocol, step, state) for step in protocol.steps)


def _compute_liveness_status(trace: Trace, liveness: LivenessProperty) -> Standing:
    # A property with `further` parts is a conjunction, and waits since its earliest part began to wait.
    if liveness.further:
        waits = [_compute_liveness_status(trace, conjunct).since for conjunct in liveness.conjuncts]
        earliest = min((since for since in waits if since is not None), default=None)
        return Standing(liveness, earliest is None, earliest)
    # The wait begins where the premise is true, and ends where the goal `expr` is.
    since = None
    for number, state in enumerate(trace.states):
        if evaluate(liveness.expr, state):
            since = None
        elif since is None and (liveness.premise is None or evaluate(liveness.premise.expr, state)):
            since = number
    return Standing(liveness, since is None, since)


def _compute_status(trace: Trace, predicate: Predicate, memos: list[Memo], wanted: bool) -> Standing:
    """Find where a predicate first has the value `wanted`, which is False for an invariant and True for a witness."""
    predecessors = (None, *trace.states[:-1])
    truths = [holds_on_arrival(predicate, *arrival) for arrival in zip(predecessors, trace.states, memos, strict=True)]
    since = truths.index(wanted) if wanted in truths else None
    is_broken = not wanted and not truths[-1]
    reason = reason_for(trace.protocol, predicate, trace.states[-1], predecessors[-1]) if is_broken else None
    return Standing(predicate, truths[-1], since, reason)


def _group_steps(protocol: Protocol) -> dict[str, list[Step]]:
    """Return the steps of each action that the user has written. A call's steps go with the action that makes it."""
    written_names = {action.name: get_written_name(action.name) for action in protocol.actions}
    # The loss of a request or a response has no origin. But it follows the actions that take that kind of message.
    callers: dict[str, str] = {}
    for action in protocol.actions:
        if action._is_derived and MESSAGE in action._messages:
            kind = action._messages[MESSAGE]
            written_names[action.name] = callers.setdefault(kind.name, written_names[action.name])
    groups: dict[str, list[Step]] = {name: [] for name in written_names.values()}
    for step in protocol.steps:
        groups[written_names[step.action]].append(step)
    return groups


@dataclass(frozen=True, slots=True)
class _StateInspector:
    """A state, with the invariants that hold in it and the witnesses that are still to be reached."""

    protocol: Protocol
    state: State
    memo: Memo
    holding_invariants: list[Predicate]
    unreached_witnesses: list[Predicate]
    messages: MessageHistory  # of the walk to this state

    def actions(self) -> Iterator[ActionHere]:
        for name, steps in _group_steps(self.protocol).items():
            choices = [self._preview_step(step) for step in steps if enabled(step, self.state, self.memo)]
            disabled = [step for step in steps if not enabled(step, self.state, self.memo)]
            disabled.sort(key=self._count_true_guards, reverse=True)
            yield ActionHere(self.protocol.action_named[name], tuple(choices), tuple(disabled))

    def _preview_step(self, step: Step) -> Choice:
        text = name_step(self.protocol, step)
        try:
            after = apply(self.protocol, step, self.state, self.memo)
        except ModelFault as fault:
            return Choice(step, text, text, fault=fault.message)
        memo: Memo = {}
        return Choice(
            step,
            text,
            self.messages.describe_step(step, self.state, after),
            breaks=tuple(
                predicate.name
                for predicate in self.holding_invariants
                if not holds_on_arrival(predicate, self.state, after, memo)
            ),
            reaches=tuple(
                predicate.name for predicate in self.unreached_witnesses if evaluate(predicate.expr, after, memo)
            ),
        )

    def _count_true_guards(self, step: Step) -> int:
        """How many conditions are met before the first that is not."""
        truths = [evaluate(condition.expr, self.state, self.memo) for condition in step.guard]
        return truths.index(0)
