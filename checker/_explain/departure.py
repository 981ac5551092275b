"""The step at which a counterexample departs from rules that prevent it: a known fix, or the nearest safe base."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import islice, pairwise
from typing import Final

from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.trace.last_step import holds_on_arrival
from tidegauge.checker._core.trace.trace import Trace
from tidegauge.checker._explain.other_rules import Replay, at_bounds_of, beside, is_custom
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.traits import OtherRules
from tidegauge.checker.spec.wording import rules_of
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.expr import cells_read
from tidegauge.model.language.protocol import State, Step

#: Each is staged, which takes up to a second.
_MOST_TRIED: Final = 8


@dataclass(frozen=True, slots=True)
class Departure:
    """What other rules do at step `number`, from their state `before`. Without `after` they refuse the step, and
    without `step` they have none like it. `blocked` is a later step that their effect makes impossible."""

    rules: OtherRules
    replay: Replay
    number: int
    before: State
    step: Step | None
    after: State | None = None
    blocked: int | None = None


def departures_of(trace: Trace, spec: Spec) -> list[Departure]:
    """From the first rules that prevent the trace, in the order of its steps. Empty if none do. Rules that merely lack
    several of its steps cannot tell which does the harm, so another choice of a custom feature is preferred."""
    lacked: list[Departure] = []
    with suppress(TidegaugeError):  # a file of custom code may have changed since
        own = spec._resized(dict(trace.bounds))
        for rules in islice(_candidates(trace, own), _MOST_TRIED):
            if lacked and rules.rule:
                continue
            with suppress(TidegaugeError):
                other = replace(own, protocol_source=rules.source, invariants=(trace.predicate.name,))
                replay = beside(trace, other)
                # Rules that lack a variable of the invariant were not made to keep it.
                is_about_it = replay.shared.keys() >= set(cells_read(trace.predicate.expr))
                if is_about_it and not replay.violates_too() and (found := _decisive(rules, replay)):
                    if rules.rule or len(found) == 1 or any(each.step for each in found):
                        return found
                    lacked = lacked or found
    return lacked


def _candidates(trace: Trace, spec: Spec) -> Iterator[OtherRules]:
    """The changes nearest to the spec come first, so a bug that it inherits is blamed only if they are not."""
    traits = traits_of(spec.protocol_source)
    actions = {step.action for step in trace.steps}
    fixes = list(traits.fixes(actions))
    merged = traits.merged_features()  # the base merges these steps too: that is not the difference to look for
    is_changed = spec.written_source is None or spec.changed_features
    for file in spec.document.files[0 if is_changed else 1 : 2]:
        with suppress(TidegaugeError):
            base = at_bounds_of(trace, spec, file)
            if base and (source := base.protocol_source.with_settings(merged)) != spec.protocol_source:
                inherited = {each.name for each in traits_of(source).fixes(actions)}
                yield from (each for each in fixes if each.name not in inherited)
                fixes = [each for each in fixes if each.name in inherited]
                yield OtherRules(f"{base.name} as written" if base.name == spec.name else base.name, source)
    yield from (*fixes, *traits.other_choices())
    if plain := traits.without_code(spec.document):
        yield OtherRules("Kafka", plain)
    yield from _inherited(spec)


def _inherited(spec: Spec) -> Iterator[OtherRules]:
    """Where the base is faulty too: the spec without what its bases have changed since the nearest safe one."""
    undone: set[str] = set()
    for child, base in pairwise(map(load_spec, spec.document.files[1:])):
        if child.expect and _is_safe(child):
            return
        undone.update(child.own_features)
        if _is_safe(base):
            own, safe = (each.all_features() for each in (spec, base))
            if changes := {name: safe[name] for name in sorted(undone & safe.keys()) if own.get(name) != safe[name]}:
                yield OtherRules(rules_of(changes), spec.protocol_source.with_settings(changes))


def _is_safe(spec: Spec) -> bool:
    return all(each.verdict is Verdict.HOLDS for each in spec.expect.values())


def _decisive(rules: OtherRules, replay: Replay) -> list[Departure]:
    """The steps that the rules refuse or take differently, else those that they lack. Only a fix lacks a shipped action
    on purpose: a base may just leave out crashes."""
    trace = replay.trace
    found = list(_departures(rules, replay))
    known = [each for each in found if trace.steps[each.number - 1].action in replay.other.action_named]
    if not known:
        return [each for each in found if rules.rule or is_custom(trace.protocol, trace.steps[each.number - 1])]
    # Of consecutive steps that could each have stopped the same later one, the last does the harm.
    stopping = {(each.number, each.blocked) for each in known if each.blocked}
    first, *later = (each for each in known if (each.number + 1, each.blocked) not in stopping)
    refused = (each.number for each in found if each.after is None and each.number > first.number)
    return [replace(first, blocked=min([first.blocked, *refused])) if first.blocked else first, *later]


def _departures(rules: OtherRules, replay: Replay) -> Iterator[Departure]:
    """Each step that the rules lack or refuse, or whose effect under them would alone prevent the violation. The replay
    goes on with the trace's values of the shared variables."""
    state = replay.start
    trace = replay.trace
    if state is None:
        return
    for number, (own, after) in enumerate(zip(trace.steps, trace.states[1:], strict=True), start=1):
        before = state
        step = replay.counterpart(own, state, after)
        if step is not None and enabled(step, state):
            state = apply(replay.other, step, state)
            changed = (cell for cell, value in enumerate(after) if value != trace.states[number - 1][cell])
            if replay.agree(after, state) or not replay.shared.keys() >= set(changed):
                continue  # a variable that these rules lack may record the same fact in another way
            blocked, is_violated = continued(trace, number, replay.as_own(state, after))
            if not is_violated:
                yield Departure(rules, replay, number, before, step, state, blocked)
        elif not replay.is_unseen(own, state, after):
            yield Departure(rules, replay, number, before, step)
        state = replay.as_theirs(after, state)


def continued(trace: Trace, number: int, state: State) -> tuple[int | None, bool]:
    """Take the trace's steps after that one from another state: the first that is refused, and whether they violate."""
    before = trace.states[number - 1]
    for later, step in enumerate(trace.steps[number:], start=number + 1):
        if not enabled(step, state):
            return later, False
        before = state
        state = apply(trace.protocol, step, state)
    if trace._stall:
        return None, bool(replace(trace, states=(state,))._stall)
    return None, not holds_on_arrival(trace.predicate, before, state)
