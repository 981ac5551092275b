"""Coverage: how often each action is enabled, and how often each condition of a guard disables it.

A *conjunct* is one condition of a guard, as written on a line of the source. It *decides alone* where it is false and
the rest of the guard is true. A conjunct that never decides alone is redundant: without it, the same steps would be
enabled in the same states. A *choice* is the condition of a `where`, which selects one of two values in an action.

The counts are of pairs of a reachable state and a step. This file lists what to count and reads the counters, which
machine code fills.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, TypeAlias

from tidegauge.checker._core.results.mutants import Mutant, numbered_parts
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Action, Protocol, Step
from tidegauge.model.language.show import show_expr

#: Characters of a condition that are kept: what a log's length depends on, written out, can fill the memory.
LONGEST_SHOWN: Final = 200


@dataclass(frozen=True, slots=True)
class Conjunct:
    """One condition of an action's guard.

    `place` is None for code without a file. `part` numbers the conditions on its line, from 1, and `is_one_of_several`
    says that the line has others. `shown` is its text in the first step that has it.
    """

    action: str
    place: SourceLocation | None
    part: int
    shown: str = field(default="", compare=False)
    is_one_of_several: bool = field(default=False, compare=False)


@dataclass(frozen=True, slots=True)
class ActionGuards:
    """The conditions of one action.

    conjuncts   the conditions of its guard
    steps       for each step, the expression of each conjunct, by the conjunct's number
    choices     its calls of `where`
    chosen      for each step, the conditions of each choice, by its number; a choice in a loop has several
    """

    action: Action
    conjuncts: tuple[Conjunct, ...]
    steps: tuple[dict[int, Expr], ...]
    choices: tuple[Conjunct, ...] = ()
    chosen: tuple[dict[int, tuple[Expr, ...]], ...] = ()


def guards_of(protocol: Protocol) -> tuple[ActionGuards, ...]:
    """List the conditions to count, for each action. Those that a step's parameters already decide are left out."""
    return tuple(_guards_of(protocol, action) for action in protocol.actions)


def _guards_of(protocol: Protocol, action: Action) -> ActionGuards:
    """Number the action's conjuncts in the order in which its steps have them."""
    numbers: dict[Conjunct, int] = {}
    steps: list[dict[int, Expr]] = []
    for step in protocol.steps:
        if step.action == action.name:
            parts = {_conjunct(protocol, step, key, expr): expr for key, expr in _parts(step).items()}
            steps.append({numbers.setdefault(conjunct, len(numbers)): expr for conjunct, expr in parts.items()})
    on_line = Counter(conjunct.place for conjunct in numbers)
    conjuncts = (replace(each, is_one_of_several=on_line[each.place] > 1) for each in numbers)
    return ActionGuards(action, tuple(conjuncts), tuple(steps), *_choices_of(protocol, action))


def _choices_of(
    protocol: Protocol, action: Action
) -> tuple[tuple[Conjunct, ...], tuple[dict[int, tuple[Expr, ...]], ...]]:
    """Return an action's calls of `where`, in the order of their lines, and each step's conditions for them."""
    steps = [step for step in protocol.steps if step.action == action.name]
    # A choice is identified by its line and its `site`, which tells it from others on that line.
    # In reverse, so that the first occurrence of a choice overwrites the later ones.
    first = {(each.place, each.site): each.expr for step in reversed(steps) for each in reversed(step.choices)}
    order = sorted(first, key=lambda key: _source_order(*key))
    on_line: Counter[SourceLocation | None] = Counter()
    choices = []
    for place, site in order:
        on_line[place] += 1
        shown = show_expr(protocol, first[place, site], LONGEST_SHOWN)
        choices.append(Conjunct(action.name, place, on_line[place], shown))
    numbers = {key: number for number, key in enumerate(order)}
    chosen: list[dict[int, tuple[Expr, ...]]] = []
    for step in steps:
        conditions: dict[int, tuple[Expr, ...]] = {}
        for each in step.choices:
            number = numbers[each.place, each.site]
            conditions[number] = (*conditions.get(number, ()), each.expr)
        chosen.append(conditions)
    several = (replace(each, is_one_of_several=on_line[each.place] > 1) for each in choices)
    return tuple(several), tuple(chosen)


def _source_order(place: SourceLocation | None, site: tuple[int, int]) -> tuple[str, int, tuple[int, int]]:
    if place is None:
        return "None", 0, site  # any fixed name serves for code without a file
    return str(place.file), place.line, site


#: A conjunct's line, and its number among those on that line.
_Key: TypeAlias = "tuple[SourceLocation | None, int]"


def _parts(step: Step) -> dict[_Key, Expr]:
    """The conditions of a guard, each once, by place and number on the line."""
    placed: dict[_Key, Expr] = {
        (place, number): expr for _, parts in numbered_parts(step) for expr, place, number in parts
    }
    known = set(placed.values())
    unplaced = dict.fromkeys(each.expr for each in step.guard if each.place is None and each.expr not in known)
    return {**placed, **{(None, number): expr for number, expr in enumerate(unplaced, start=1)}}


def _conjunct(protocol: Protocol, step: Step, key: _Key, expr: Expr) -> Conjunct:
    return Conjunct(step.action, *key, show_expr(protocol, expr, LONGEST_SHOWN))


# What was counted


@dataclass(frozen=True, slots=True)
class ConjunctCount:
    """The numbers of pairs of a state and a step in which a conjunct is evaluated, is false, and decides alone."""

    conjunct: Conjunct
    asked: int
    false: int
    alone: int


@dataclass(frozen=True, slots=True)
class ChoiceCount:
    """How often the condition of a `where` is true and false in the steps taken. Each turn of a loop counts."""

    conjunct: Conjunct
    true: int
    false: int


@dataclass(frozen=True, slots=True)
class ActionCount:
    """The coverage of one action.

    `steps` is the number of its steps, `enabled` the number of states in which any is enabled, and `taken` the number
    of pairs of a state and an enabled step.
    """

    action: str
    place: SourceLocation | None
    steps: int
    enabled: int
    taken: int
    conjuncts: tuple[ConjunctCount, ...]
    choices: tuple[ChoiceCount, ...] = ()


@dataclass(frozen=True, slots=True)
class Coverage:
    """The coverage of all actions. Unless it is `complete`, further states may be reachable.

    `states` counts every state, even if the search stored them up to symmetry.
    """

    states: int
    actions: tuple[ActionCount, ...]
    complete: bool

    @property
    def undecided(self) -> tuple[ConjunctCount, ...]:
        """The conjuncts that never decide alone. Empty unless the search is complete.

        Actions that are never enabled are left out, since one false conjunct there makes all the others look redundant.
        """
        if not self.complete:
            return ()
        counts = (count for action in self.actions if action.taken for count in action.conjuncts)
        return tuple(count for count in counts if count.alone == 0)

    @property
    def one_sided(self) -> tuple[ChoiceCount, ...]:
        """The choices that always come out the same, in actions that are taken. Empty unless the search is complete."""
        if not self.complete:
            return ()
        counts = (count for action in self.actions if action.taken for count in action.choices)
        return tuple(count for count in counts if not (count.true and count.false))

    @property
    def never_enabled(self) -> tuple[str, ...]:
        """The actions that have steps, of which none is ever enabled. Empty unless the search is complete."""
        return tuple(each.action for each in self.actions if each.steps and not each.taken and self.complete)


def counters_of(guards: Sequence[ActionGuards]) -> int:
    """How many numbers `coverage_of` needs."""
    # A pair for each action, conjunct and choice.
    return sum(2 + 2 * len(each.conjuncts) + 2 * len(each.choices) for each in guards)


def coverage_of(guards: Sequence[ActionGuards], counters: Sequence[int], states: int, complete: bool) -> Coverage:
    """Read the counters that the machine code has filled.

    Each action has a pair (enabled, taken), then a pair (false, decides alone) for each conjunct, and then a pair
    (true, false) for each choice.
    """
    numbers = iter(counters)
    return Coverage(states, tuple(_action_count(each, numbers, states) for each in guards), complete)


def _action_count(guards: ActionGuards, numbers: Iterator[int], states: int) -> ActionCount:
    enabled = next(numbers)
    taken = next(numbers)
    asked = Counter(number for step in guards.steps for number in step)
    conjuncts = tuple(
        ConjunctCount(conjunct, asked=states * asked[number], false=next(numbers), alone=next(numbers))
        for number, conjunct in enumerate(guards.conjuncts)
    )
    choices = tuple(ChoiceCount(choice, true=next(numbers), false=next(numbers)) for choice in guards.choices)
    action = guards.action
    return ActionCount(action.name, action.place, len(guards.steps), enabled, taken, conjuncts, choices)


# Invariants and mutations


@dataclass(frozen=True, slots=True)
class VacuityReport:
    """Whether each invariant that holds can be violated by any of the `tried` mutants.

    threatened   the invariants that a mutant violates, each with that mutant
    safe         those that no mutant violates
    unknown      those for which some search reached a limit
    fallen       those that the protocol itself violates
    """

    threatened: Mapping[str, Mutant]
    safe: tuple[str, ...]
    unknown: tuple[str, ...]
    fallen: tuple[str, ...]
    tried: int
