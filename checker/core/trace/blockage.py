"""Explains why a counterexample makes no progress, by finding the condition or assignment that is likeliest to blame.

Suppose that a user adds `require(~own.failed)` to `fetch`, and B then never rejoins the ISR. This module notices that
only this condition disables B's fetch, and runs a short search that ignores it. Recovery now gets further, so the
report names that fetch and the user's line. An enabled step is tested likewise, by giving it the effect that it has in
unedited Kafka. No verdict depends on the result.

`Trace` calls `never_text` for what never happens, `find_point_of_no_return` for since when, and `obstacles` for why.

Progress is measured by a list of subgoals (`milestones`), such as "there is a leader", "B is in the ISR" and "a write
is possible". A state's rank is how many of them it meets in order, so the run above never gets beyond rank 1. The
input, a `Stall`, has the states in which the run is trapped, each with its rank. Its `runs` searches on from a state,
using only the steps that involve no fault (`benign`).
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import groupby, islice
from typing import Final, NamedTuple

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace.enabling import find_enabling_updates
from tidegauge.checker.core.trace.kafka_comparison import Usual
from tidegauge.checker.core.trace.reason import deciding_paths, find_deciding_cells, quote_expression, unmet_requirement
from tidegauge.checker.core.trace.repetition import find_repetition
from tidegauge.checker.core.trace.stuck import MOST_STATES, FaultFreeRuns, Stall, conjuncts
from tidegauge.model.errors import ModelFault, SourceLocation, UndecidedTraceError
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import TRUE, Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import LivenessProperty, Protocol, State, Step
from tidegauge.model.language.recovery import Clause
from tidegauge.model.language.show import sentence, show_state

_MAX_EXAMINED_STATES: Final = 60
_MAX_SUSPECTS_TRIED: Final = 60  # among those of equal priority
_MAX_STATES_PER_TRY: Final = 150
_MAX_LISTED_VALUES: Final = 4  # values, or lines, that a sentence lists
_MAX_FALSE_CONDITIONS: Final = 2  # false conditions of a suspect's guard
#: A guard that is registered as a lambda is quoted by its body.
_LAMBDA_GUARD = r"^model\.\w+\(.*lambda [^:]*: (.*)\)$"


class _Suspect(NamedTuple):
    """A step in a state, which may be to blame.

    If it is disabled, `unmet` has its false conditions, which are written at `place`.
    """

    step: Step
    state: State
    unmet: tuple[Expr, ...] = ()
    place: SourceLocation | None = None


class Obstacle(NamedTuple):
    """What keeps a run from making progress.

    `attempt` leads from the end of the trace as far as recovery gets. `place` is a line of the user's that keeps the
    `disabled` step from following.
    """

    text: str
    attempt: tuple[Step, ...] = ()
    disabled: Step | None = None
    place: SourceLocation | None = None
    changed: Step | None = None  # would help if it had Kafka's effect
    # The end of `text`, such as " The original takes this step." A report that words the rest itself still appends it.
    remarks: str = ""


def stall_of_cycle(protocol: Protocol, liveness: LivenessProperty, states: Sequence[State]) -> Stall:
    """Present the cycle of a liveness counterexample as a stall, whose only subgoal is the property's goal."""
    # The fair steps stand in for the fault-free steps, each where it is fair. Without fairness, all steps do.
    fair_steps = tuple((step, step.fair_where) for group in protocol.awaited for step in group)
    steps = fair_steps if liveness.wants_fairness and fair_steps else tuple((step, TRUE) for step in protocol.steps)
    runs = FaultFreeRuns(protocol, Clause((liveness,), steps))
    return Stall(runs, {state: runs.rank(state) for state in states})


def never_text(stall: Stall) -> str:
    """Describe a stall, as in `Even if faults stop, B never rejoins the ISR.` Add any futile or helpful step."""
    runs = stall.runs
    state = _sort_by_progress(stall)[0]
    # A rank counts the subgoals that are met, so it is also the index of the first that is missed.
    missed_subgoal = runs.clause.milestones[stall.states[state]]
    # An `unmarked` step is the user's, and is not counted as benign here since it is not marked fair.
    suspects = (_Suspect(step, state) for step in runs.clause.unmarked if evaluate(step.enabled, state))
    helpful_actions = (
        # If forcing such a step raises the rank, the user may only have forgotten that mark.
        get_written_name(suspect.step.action)
        for suspect in suspects
        if _can_progress(runs, state, stall.states[state], forced=suspect)
    )
    text = f"{runs.clause.setting}, {missed_subgoal.summary}.{_describe_repetition(runs, state) or futile_text(stall)}"
    if name := next(helpful_actions, None):
        text += f" {name} may help, but does not count unless it is marked fair."
    return text


def _describe_repetition(runs: FaultFreeRuns, state: State) -> str:
    """Return a sentence on the steps that a prompt run repeats, with a leading space, or else ""."""
    cycle = find_repetition(runs, state) if runs.clause.slow_steps else []
    counts = ((name, len([*same])) for name, same in groupby(name_step(runs.protocol, step) for step, _ in cycle))
    names = "; ".join(name if count == 1 else f"{name} {count} times" for name, count in counts)
    return names and f" These steps repeat for ever: {names}."


def futile_text(stall: Stall) -> str:
    """Return a sentence on a step that should help but changes nothing, with a leading space, or else ""."""
    futile_steps = _find_futile_steps(stall)
    if not futile_steps:
        return ""
    protocol = stall.runs.protocol
    step, state, *_ = futile_steps[0]
    # An edited step is only named, since the trace's cause says more about it.
    text = name_step(protocol, step) if protocol._presentation.edited_step else sentence(protocol, step, state, state)
    return f" Changes nothing: {text.rstrip('.')}."


def _find_futile_steps(stall: Stall) -> list[_Suspect]:
    """Return the steps that assign what the next subgoal needs but change nothing, in the state nearest to recovery."""
    runs = stall.runs
    state = _sort_by_progress(stall)[0]
    cells = find_deciding_cells(runs.clause.milestones[stall.states[state]].expr, state)
    no_op_steps = (step for step in runs.enabled_steps(state) if runs.apply_step(step, state) == state)
    return [_Suspect(step, state) for step in no_op_steps if any(update.cell in cells for update in step.updates)]


def find_point_of_no_return(stall: Stall, states: Sequence[State]) -> tuple[int, bool]:
    """Return the step after which every state of the trace is stuck, and whether the one before is known not to be."""
    stuck_states = set(stall.states)
    # Go backwards through the trace, and search from each state for a way to recover.
    for number in range(len(states) - 1, 0, -1):
        try:
            before = states[number - 1]
            if not evaluate(stall.runs.clause.qualifies, before):  # recovery is not required from there
                return number, True
            new_stuck_states = stall.runs.find_stuck_states(before, stuck_states)
            if new_stuck_states is None:  # it can recover
                return number, True
        except (UndecidedTraceError, ModelFault):
            return number, False
        stuck_states.update(new_stuck_states)
    return 0, True


def obstacles(stall: Stall, steps: Sequence[Step], history: Sequence[State], usual: Usual, is_stuck: bool) -> Obstacle:
    """Return the likeliest obstacle to progress. Its text is empty if none is found.

    `steps` and `history` are those of the trace. It ends in a stuck state if `is_stuck`, and otherwise in a cycle.
    `usual`, which the helpers call `kafka`, says what unedited Kafka does in a state, and which lines are the user's.
    """
    # Each step of the trace, paired with the state before it, is a suspect too.
    culprit = next(_find_culprits(stall, [*map(_Suspect, steps, history)], usual), None)
    is_in_stall = culprit and culprit.state in stall.states  # and not only in the trace before the stall
    target_state = culprit.state if culprit and is_in_stall else _sort_by_progress(stall)[0]
    # The report continues a stuck trace up to the state in which the obstacle shows, or else as far as recovery gets.
    attempt: tuple[Step, ...] = ()
    if is_stuck:
        attempt = _find_fault_free_path(stall.runs, history[-1], target_state)
    if culprit is None:
        return Obstacle("", attempt)
    text, remarks = _describe_obstacle(stall.runs, culprit, history, usual)
    if not culprit.unmet:  # its effect is to blame
        if is_in_stall and is_stuck:
            attempt += (culprit.step,)
        return Obstacle(text, attempt, changed=culprit.step)
    # Point only at a line of the user's. In an edited copy of Kafka's model, the false guard may itself be unedited. If
    # Kafka takes the step there, an edit elsewhere has made that guard false.
    place = culprit.place if usual.is_users(culprit.place) else None
    if usual.edits and usual.takes(culprit.step, culprit.state):
        place = usual.edits.responsible_edit(culprit.step.action, culprit.place)
    return Obstacle(text, attempt, culprit.step, place, remarks=remarks)


def _find_fault_free_path(runs: FaultFreeRuns, start: State, goal: State) -> tuple[Step, ...]:
    """Return the steps of a shortest fault-free run from `start` to `goal`, or none if no run is found."""
    paths: dict[State, tuple[Step, ...]] = {start: ()}
    queue = [start]
    for state in queue:
        if goal in paths or len(paths) > MOST_STATES:
            break
        for step in runs.enabled_steps(state):
            successor = runs.apply_step(step, state)
            if successor not in paths:
                paths[successor] = (*paths[state], step)
                queue.append(successor)
    return paths.get(goal, ())


def _find_culprits(stall: Stall, trace_steps: Sequence[_Suspect], kafka: Usual) -> Iterator[_Suspect]:
    """Yield the steps that may be to blame for the stall, the likeliest first."""
    runs = stall.runs
    states = _sort_by_progress(stall)
    top_rank = max(stall.states.values())
    if top_rank == len(runs.clause.milestones) or _can_progress(runs, states[0], top_rank):
        return  # nothing is in the way, and the run only avoids the goal
    if top_rank == len(runs.clause.milestones) - 1:  # only the last subgoal is missed, that a write is possible
        refused_writes = _find_nearly_enabled(runs, states[:1], runs.clause.writes, kafka)
        yield from sorted(refused_writes, key=lambda write: (not _is_disabled_by_user(write, kafka), len(write.unmet)))

    states = states[:: 1 + len(states) // _MAX_EXAMINED_STATES]  # an even sample
    futile_steps = _find_futile_steps(stall)
    # An edited effect may only have led to the state in which an edited guard refuses a step of the original. The cause
    # of a copy's stall quotes such an effect in any case, but a guard only if it is the obstacle.
    if kafka.edits and not futile_steps:
        suspects = _find_nearly_enabled(runs, states, runs.clause.benign, kafka)
        refused_steps = (
            suspect
            for suspect in suspects
            if kafka.is_users(suspect.place) and kafka.takes(suspect.step, suspect.state)
        )
        yield from _select_helpful_steps(runs, refused_steps, states[0], top_rank, kafka)
    enabled_steps = (_Suspect(step, state) for state in states for step in runs.enabled_steps(state))
    for suspect in (*futile_steps, *enabled_steps, *trace_steps[::-1]):
        if _has_harmful_effect(runs, suspect, top_rank, futile_steps, kafka):
            # The edit may have left the rest of this step's work to a new action, whose guard is then the obstacle.
            yield from _select_helpful_steps(runs, _find_new_guards(runs, states[0], kafka), states[0], top_rank, kafka)
            yield suspect
    # If a step is futile or was deleted, that is the fault. Ignoring a guard of Kafka's would only get around it.
    deleted_actions = kafka.other.action_named.keys() - kafka.own.action_named.keys()
    only_user_guards = futile_steps or deleted_actions
    blocked_steps = (
        suspect
        for suspect in _find_nearly_enabled(runs, states, runs.clause.benign, kafka)
        if not only_user_guards or _is_disabled_by_user(suspect, kafka)
    )
    yield from _select_helpful_steps(runs, blocked_steps, states[0], top_rank, kafka)


def _find_new_guards(runs: FaultFreeRuns, state: State, kafka: Usual) -> Iterator[_Suspect]:
    """Yield the steps of a copy's new actions that a single condition of the user's disables in this state."""
    new_steps = [pair for pair in runs.clause.benign if kafka.edits and pair[0].action not in kafka.other.action_named]
    suspects = _find_nearly_enabled(runs, [state], new_steps, kafka)
    return (suspect for suspect in suspects if len(suspect.unmet) == 1 and kafka.is_users(suspect.place))


def _is_disabled_by_user(suspect: _Suspect, kafka: Usual) -> bool:
    """Whether the user's code disables the step: the false condition is theirs, or Kafka would take it."""
    return kafka.is_users(suspect.place) or kafka.takes(suspect.step, suspect.state)


def _has_harmful_effect(
    runs: FaultFreeRuns, suspect: _Suspect, top_rank: int, futile_steps: Sequence[_Suspect], kafka: Usual
) -> bool:
    """Whether the step's effect differs from Kafka's, and either does nothing or prevents progress."""
    in_design = runs.apply_step(suspect.step, suspect.state)
    in_kafka = kafka.after(suspect.step, suspect.state, in_design) or in_design
    if in_kafka == in_design:
        return False
    if suspect in futile_steps:
        return True
    return _can_progress(runs, in_kafka, top_rank) and not _can_progress(runs, in_design, top_rank)


def _select_helpful_steps(
    runs: FaultFreeRuns, suspects: Iterable[_Suspect], nearest_state: State, top_rank: int, kafka: Usual
) -> Iterator[_Suspect]:
    """Yield the disabled steps that would lead above `top_rank` if they were enabled, the likeliest first."""
    # The cells (positions in a state) that decide each subgoal that is met, and the next subgoal.
    *cells_of_met, cells_of_missed = (
        find_deciding_cells(subgoal.expr, nearest_state) for subgoal in runs.clause.milestones[: top_rank + 1]
    )

    def priority(suspect: _Suspect) -> tuple[int, ...]:
        """The user's guards come first. Then prefer steps that change what is missing, and little that is reached.

        A step that is not fair and handles no message may be an operator's. Recovery cannot count on it, so it is last.
        """
        action = runs.protocol.action_named[suspect.step.action]
        is_optional = not (action.fairness or action._messages)
        cells = {update.cell for update in suspect.step.updates}
        is_irrelevant = not cells & cells_of_missed
        disturbed_count = sum(bool(cells & subgoal_cells) for subgoal_cells in cells_of_met)
        if _is_disabled_by_user(suspect, kafka):  # suspicious in any state, most of all with a single false condition
            return (is_optional, 0, len(suspect.unmet), is_irrelevant, disturbed_count)
        # Kafka's own guards disable many steps rightly, so look first at the state that is nearest to recovery.
        return (is_optional, 1, suspect.state != nearest_state, is_irrelevant, disturbed_count, len(suspect.unmet))

    # Among suspects of equal priority, prefer those after which the search reaches a higher rank soonest.
    for _, tied_suspects in groupby(sorted(suspects, key=priority), priority):
        to_try = islice(tied_suspects, _MAX_SUSPECTS_TRIED)
        trials = ((_distance_to_progress(runs, suspect.state, top_rank, suspect), suspect) for suspect in to_try)
        yield from (suspect for distance, suspect in sorted(trials, key=lambda pair: pair[0]) if distance)


def _sort_by_progress(stall: Stall) -> list[State]:
    """The states of the stall, beginning with those that are nearest to recovery."""
    tests = [stall.runs.evaluator_for(subgoal.expr) for subgoal in stall.runs.clause.milestones]
    return sorted(stall.states, key=lambda state: [test(state) for test in tests])[::-1]


def _find_nearly_enabled(
    runs: FaultFreeRuns, states: list[State], steps: Sequence[tuple[Step, Expr]], kafka: Usual
) -> Iterator[_Suspect]:
    """Yield the steps that only one or two conditions disable in one of these states, once for each such set."""
    seen = set()
    for step, is_fault_free in steps:
        # Split the guard at each `and`, and remember which written condition each part comes from.
        parts = {part: condition for condition in step.guard for part in conjuncts(condition.expr)}
        for state in filter(runs.evaluator_for(is_fault_free), states):
            unmet = tuple(part for part in parts if not runs.evaluator_for(part)(state))
            if 0 < len(unmet) <= _MAX_FALSE_CONDITIONS and (step.number, unmet) not in seen:
                seen.add((step.number, unmet))
                places = [_find_user_line(parts[part].formula, state, kafka) or parts[part].place for part in unmet]
                # A line of Kafka's sorts first, so the user is blamed only if every false condition is theirs.
                yield _Suspect(step, state, unmet, min(places, key=kafka.is_users))


def _can_progress(runs: FaultFreeRuns, start: State, rank: int, forced: _Suspect | None = None) -> bool:
    """Whether a short search from `start` gets above `rank`."""
    return _distance_to_progress(runs, start, rank, forced) > 0


def _distance_to_progress(runs: FaultFreeRuns, start: State, rank: int, forced: _Suspect | None = None) -> int:
    """Return how many states a search from `start` visits until it gets above `rank`, or 0 if it does not.

    A `forced` step is taken first, and its false conditions are ignored from then on.
    """
    # A forced step may assign a value that is out of range. That counts as no progress.
    with suppress(ModelFault, UndecidedTraceError):
        ignored_conditions: tuple[Expr, ...] = ()
        if forced:
            start = runs.apply_step(forced.step, start)
            ignored_conditions = forced.unmet
        visits = enumerate(islice(runs.explore([start], waived=ignored_conditions), _MAX_STATES_PER_TRY), start=1)
        return next((count for count, (_, new_rank) in visits if new_rank > rank), 0)
    return 0


def _find_user_line(formula: Formula | None, state: State, kafka: Usual) -> SourceLocation | None:
    """The innermost line of the user's among the parts that give a formula its value."""
    if formula is None:
        return None
    parts = formula.parts
    value = evaluate(formula.expr, state)
    # Of an `and` or an `or`, only the operands with the same value as the whole explain that value.
    if formula.shape in (Shape.ALL, Shape.ANY):
        parts = tuple(part for part in parts if evaluate(part.expr, state) == value)
    inner_line = next(filter(None, (_find_user_line(part, state, kafka) for part in parts)), None)
    return inner_line or (formula.place if kafka.is_users(formula.place) else None)


def _describe_obstacle(
    runs: FaultFreeRuns, suspect: _Suspect, history: Sequence[State], kafka: Usual
) -> tuple[str, str]:
    """Describe an obstacle, and return the remarks at the end of that text too.

    For example: fetch(follower=B), which is disabled by `require(~own.failed)` in mine.py:9, where replicas[B].failed =
    yes before the step.
    """
    protocol = runs.protocol
    step, state, unmet, place = suspect
    current_values = dict(show_state(protocol, state))
    past_values = [dict(show_state(protocol, past_state)) for past_state in history]

    def last_change(path: str) -> int:
        """The step since which the variable has had its present value."""
        return max(
            (index + 1 for index, snapshot in enumerate(past_values) if snapshot[path] != current_values[path]),
            default=0,
        )

    # List the values that changed last. If there are too many, drop those that never changed.
    paths = sorted(deciding_paths(protocol, state, unmet), key=last_change)
    if len(paths) > _MAX_LISTED_VALUES:
        paths = [*filter(last_change, paths)] or paths
    values = []
    for path in paths:
        value = f"{path} = {current_values[path]}"
        if 0 < last_change(path) < len(past_values):
            value += f" (since step {last_change(path)})"
        values.append(value)

    # This sentence names the user's line that makes the step differ from Kafka's. It replaces the quoted guard.
    difference = kafka.difference(step, state, place)
    text = name_step(protocol, step)
    if unmet:
        text += ", which is disabled"
    if place and not difference:
        guard = re.sub(_LAMBDA_GUARD, r"\1", quote_expression(place))
        text += f" by `{guard}` in {place.portable}"
    if values:
        text += f", where {listed(values[-_MAX_LISTED_VALUES:])} before the step"
    text += "."

    enabling = find_enabling_updates(protocol, [other for other, _ in runs.clause.benign], unmet, state)
    user_lines = {update.place.portable for _, update in enabling if update.place and kafka.is_users(update.place)}
    awaited = _find_awaited_step(runs, {other.number for other, _ in enabling}, suspect, kafka)
    remarks = ""
    if difference:
        text += f" {difference}"
    elif user_lines and not awaited:
        remarks = f" It may be waiting for {listed(sorted(user_lines)[:_MAX_LISTED_VALUES])} to run."
    if unmet and kafka.takes(step, state):
        remarks += " The original takes this step."
    if awaited:
        requirement = unmet_requirement(protocol, awaited, state)
        remarks += f" It waits for {name_step(protocol, awaited)}, which is disabled too. {requirement}."
    return text + remarks, remarks


def _find_awaited_step(runs: FaultFreeRuns, step_numbers: Container[int], stuck: _Suspect, kafka: Usual) -> Step | None:
    """Return the one of these steps that would end the stall, if another guard of the user's did not disable it."""
    state = stuck.state
    steps = [(step, is_fault_free) for step, is_fault_free in runs.clause.benign if step.number in step_numbers]
    suspects = (
        suspect
        for suspect in _find_nearly_enabled(runs, [state], steps, kafka)
        if kafka.is_users(suspect.place) and suspect.place != stuck.place
    )
    to_try = sorted(suspects, key=lambda suspect: len(suspect.unmet))[:_MAX_SUSPECTS_TRIED]
    return next((suspect.step for suspect in to_try if _can_progress(runs, state, runs.rank(state), suspect)), None)
