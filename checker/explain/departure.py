"""Finds the step to blame in a counterexample, by replaying it under other rules, which do not have the bug.

Suppose that a follower keeps a record in step 7 which it would drop under a known fix. If the remaining steps do no
harm once the record is dropped, step 7 is a departure from that fix. `cause.py` calls `find_departures`, and words the
result for the user.

The other rules are a whole version of the model, such as the spec with that fix, or the spec's base (the spec that it
extends). `_propose_other_rules` lists those to try. `_replay_for_departures` compares the trace with one version, step
by step, and `_select_departures` picks the steps to report.

The two versions may have different variables and actions. A `CrossReplay` translates the trace's steps and states to
the `other` version, and compares only the variables that both have, which are `shared`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import islice, pairwise
from typing import Final

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.trace.last_step import holds_on_arrival
from tidegauge.checker.core.trace.trace import Trace
from tidegauge.checker.explain.other_rules import CrossReplay, is_user_step, load_at_trace_bounds, pair_trace_with_spec
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.traits import OtherRules
from tidegauge.checker.spec.wording import rules_of
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.expr import cells_read
from tidegauge.model.language.protocol import State, Step

#: Building the protocol for each set of rules takes up to a second.
_MAX_RULE_SETS: Final = 8


@dataclass(frozen=True, slots=True)
class Departure:
    """What other rules do at step `number`, from their state `before`.

    `after` is None if they refuse the step, and `step` is None too if they have no such step. `blocked` is a later step
    that their effect makes impossible.
    """

    rules: OtherRules
    replay: CrossReplay
    number: int
    before: State
    step: Step | None
    after: State | None = None
    blocked: int | None = None


def find_departures(trace: Trace, spec: Spec) -> list[Departure]:
    """Return the departures from the first rules that prevent the trace, in the order of its steps, or an empty list.

    Suppose that the trace takes three actions that the user has added. The base lacks all three, so it prevents the
    trace but cannot tell which does the harm. That answer is only a fallback, because the user's code with another
    setting may have those actions and differ in just one.
    """
    fallback: list[Departure] = []
    with suppress(TidegaugeError):  # a file of custom code may have changed since
        # Use the bounds at which the trace was found, which may not be the spec's own.
        trace_spec = spec._resized(dict(trace.bounds))
        for rules in islice(_propose_other_rules(trace, trace_spec), _MAX_RULE_SETS):
            # A fallback shows that the user's actions are involved, so do not go on to blame a known bug of Kafka's.
            if fallback and _is_known_fix(rules):
                continue
            with suppress(TidegaugeError):
                other_spec = replace(trace_spec, protocol_source=rules.source, invariants=(trace.predicate.name,))
                replay = pair_trace_with_spec(trace, other_spec)
                # Skip rules that lack a variable of the invariant, or under which the same steps violate it too.
                has_all_variables = replay.shared.keys() >= set(cells_read(trace.predicate.expr))
                if (
                    has_all_variables
                    and not replay.violates_too()
                    and (departures := _select_departures(rules, replay))
                ):
                    rules_have_a_blamed_step = any(departure.step for departure in departures)
                    if _is_known_fix(rules) or len(departures) == 1 or rules_have_a_blamed_step:
                        return departures
                    fallback = fallback or departures
    return fallback


def _is_known_fix(rules: OtherRules) -> bool:
    """Only the fix of a known bug has a `rule`, the sentence that says what it does."""
    return bool(rules.rule)


def _propose_other_rules(trace: Trace, spec: Spec) -> Iterator[OtherRules]:
    """Yield the versions to try, so that an inherited bug is blamed only if the spec's own changes are innocent.

    1. The spec without flags such as `--set`, and then its base. If the checked spec has a known bug that one of
       these does not have, the fix of that bug comes first.
    2. The known fixes of the bugs that the base has too.
    3. Kafka's truncation policy in place of the user's, and each other value of a user's setting (`other_choices`).
    4. Kafka without the user's code.
    5. The spec without the faulty settings that it inherits.
    """
    # `traits` answers questions that depend on the kind of model, such as which fixes are known for it.
    traits = traits_of(spec.protocol_source)
    actions = {step.action for step in trace.steps}
    fixes = list(traits.known_fixes(actions))
    # These settings make one atomic step out of several. The base gets them too, so that they are not blamed.
    merged_features = traits.merged_features()
    # `written_source` is the protocol as the spec's file has it. If that is unknown, assume that it differs.
    is_changed = spec.written_source is None or spec.changed_features
    # File 0 is the spec as written, which differs only if it was changed after loading. File 1 is its base.
    for file in spec.document.files[0 if is_changed else 1 : 2]:
        with suppress(TidegaugeError):
            base = load_at_trace_bounds(trace, spec, file)
            if base and (source := base.protocol_source.with_settings(merged_features)) != spec.protocol_source:
                inherited_fixes = {fix.name for fix in traits_of(source).known_fixes(actions)}
                yield from (fix for fix in fixes if fix.name not in inherited_fixes)
                fixes = [fix for fix in fixes if fix.name in inherited_fixes]
                yield OtherRules(f"{base.name} as written" if base.name == spec.name else base.name, source)
    yield from (*fixes, *traits.other_choices())
    if plain_kafka := traits.without_code(spec.document):
        yield OtherRules("Kafka", plain_kafka)
    yield from _undo_inherited_changes(spec)


def _undo_inherited_changes(spec: Spec) -> Iterator[OtherRules]:
    """Yield the spec with its inherited settings reset to those of a safe ancestor, which expects no violation.

    Suppose that the spec extends B, which extends the safe A and turns a fix off. This turns the fix on again.
    """
    changed_names: set[str] = set()
    for child, base in pairwise(map(load_spec, spec.document.files[1:])):
        # An ancestor without any expectations is worth trying, but only one that claims to be safe ends the search.
        if child.expect and _is_safe(child):
            return
        changed_names.update(child.own_features)
        if _is_safe(base):
            features, safe_features = (compared_spec.all_features() for compared_spec in (spec, base))
            if changes := {
                name: safe_features[name]
                for name in sorted(changed_names & safe_features.keys())
                if features.get(name) != safe_features[name]
            }:
                yield OtherRules(rules_of(changes), spec.protocol_source.with_settings(changes))


def _is_safe(spec: Spec) -> bool:
    return all(expectation.verdict is Verdict.HOLDS for expectation in spec.expect.values())


def _select_departures(rules: OtherRules, replay: CrossReplay) -> list[Departure]:
    """Return the steps that the rules refuse or take differently, or else the steps that they lack.

    Only a fix lacks a shipped action on purpose: a base may just leave out crashes.
    """
    trace = replay.trace
    departures = list(_replay_for_departures(rules, replay))
    in_shared_actions = [
        departure for departure in departures if trace.steps[departure.number - 1].action in replay.other.action_named
    ]
    # Every suspect is an action that the other rules lack. Blame it if a fix removed it, or the user added it.
    if not in_shared_actions:
        return [
            departure
            for departure in departures
            if _is_known_fix(rules) or is_user_step(trace.protocol, trace.steps[departure.number - 1])
        ]
    # If the other rules' effect in step 4 would disable step 9, and so would their effect in step 5, keep only step 5.
    # It was the last chance to prevent the harm.
    blocking_pairs = {(departure.number, departure.blocked) for departure in in_shared_actions if departure.blocked}
    earliest, *later = (
        departure for departure in in_shared_actions if (departure.number + 1, departure.blocked) not in blocking_pairs
    )
    # The report normally describes the earliest departure, and would say "Step 9 could then not happen". If the other
    # rules already refuse step 7, it should name step 7.
    refused_steps = (
        departure.number for departure in departures if departure.after is None and departure.number > earliest.number
    )
    return [
        replace(earliest, blocked=min([earliest.blocked, *refused_steps])) if earliest.blocked else earliest,
        *later,
    ]


def _replay_for_departures(rules: OtherRules, replay: CrossReplay) -> Iterator[Departure]:
    """Yield each step that the rules lack or refuse, or whose effect under them would alone prevent the violation.

    `other_before` and `other_state` are states under the other rules. `trace_after` is the trace's state after a step.
    """
    other_state = replay.start
    trace = replay.trace
    if other_state is None:
        return
    for number, (trace_step, trace_after) in enumerate(zip(trace.steps, trace.states[1:], strict=True), start=1):
        other_before = other_state
        step = replay.find_counterpart(trace_step, other_state, trace_after)
        if step is not None and enabled(step, other_state):
            other_state = apply(replay.other, step, other_state)
            changed_cells = (cell for cell, value in enumerate(trace_after) if value != trace.states[number - 1][cell])
            # The step is innocent if both versions agree on its result. It cannot be judged if it changes a variable
            # that the other rules lack, since that variable may record the same fact in another way.
            if replay.states_agree(trace_after, other_state) or not replay.shared.keys() >= set(changed_cells):
                continue
            # Put the other rules' effect into the trace's state, and go on under the trace's own rules.
            blocked, is_violated = replay_remaining_steps(trace, number, replay.as_own(other_state, trace_after))
            if not is_violated:
                yield Departure(rules, replay, number, other_before, step, other_state, blocked)
        elif not replay.is_invisible_step(trace_step, other_state, trace_after):
            # The rules refuse or lack the step. A step that they lack counts only if it changes a shared variable.
            yield Departure(rules, replay, number, other_before, step)
        # Copy the trace's values into the other rules' state, so that each step is judged by itself.
        other_state = replay.as_theirs(trace_after, other_state)


def replay_remaining_steps(
    trace: Trace, number: int, state: State, *, skips_disabled: bool = False
) -> tuple[int | None, bool]:
    """Take the steps after step `number` from another state.

    Return the number of the first disabled step, if any, and whether the property is still violated. With
    `skips_disabled`, a disabled step is left out and does not end the replay.
    """
    before = trace.states[number - 1]
    for later_number, step in enumerate(trace.steps[number:], start=number + 1):
        if enabled(step, state):
            before = state
            state = apply(trace.protocol, step, state)
        elif not skips_disabled:
            return later_number, False
    # the trace ends stuck, so ask whether this state is stuck too
    if trace._stall:
        return None, bool(replace(trace, states=(state,))._stall)
    return None, not holds_on_arrival(trace.predicate, before, state)
