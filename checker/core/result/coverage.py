"""Coverage: how often each action is enabled, and how often each condition of a guard disables it.

The counts show a user which code is dead or redundant. Take the guard `up and is_leader`. If no reachable state has
`up` false and `is_leader` true, the conjunct `up` never disables the action alone, and so is redundant. Choices are
counted too: a choice is a call of `where`, the modelling language's conditional expression.

The counts are of pairs of a reachable state and a step (an action with its arguments). `guards_of` lists what to count,
the code that `compile/coverage.py` generates fills the counters, and `coverage_of` reads them for the report.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, TypeAlias

from tidegauge.checker.core.result.mutants import Mutant, numbered_parts
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Action, Protocol, Step
from tidegauge.model.language.show import show_expr

#: The most characters of a condition's text. Written out in full, a condition could fill the memory.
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
    return tuple(_collect_action_guards(protocol, action) for action in protocol.actions)


def _collect_action_guards(protocol: Protocol, action: Action) -> ActionGuards:
    """Number the action's conjuncts in the order in which its steps have them."""
    conjunct_numbers: dict[Conjunct, int] = {}
    steps: list[dict[int, Expr]] = []
    for step in protocol.steps:
        if step.action == action.name:
            parts = {_make_conjunct(protocol, step, key, expr): expr for key, expr in _index_conjuncts(step).items()}
            # Conjuncts compare by line and position, so the same source condition gets one number in all steps.
            steps.append(
                {conjunct_numbers.setdefault(conjunct, len(conjunct_numbers)): expr for conjunct, expr in parts.items()}
            )
    count_by_line = Counter(conjunct.place for conjunct in conjunct_numbers)
    conjuncts = (
        replace(conjunct, is_one_of_several=count_by_line[conjunct.place] > 1) for conjunct in conjunct_numbers
    )
    return ActionGuards(action, tuple(conjuncts), tuple(steps), *_collect_choices(protocol, action))


def _collect_choices(
    protocol: Protocol, action: Action
) -> tuple[tuple[Conjunct, ...], tuple[dict[int, tuple[Expr, ...]], ...]]:
    """Return an action's calls of `where`, in the order of their lines, and each step's conditions for them."""
    steps = [step for step in protocol.steps if step.action == action.name]
    # A choice is identified by its line and its `site`, which tells it from others on that line.
    # In reverse, so that the first occurrence of a choice overwrites the later ones.
    first_conditions = {
        (choice.place, choice.site): choice.expr for step in reversed(steps) for choice in reversed(step.choices)
    }
    sorted_keys = sorted(first_conditions, key=lambda key: _source_order(*key))
    count_by_line: Counter[SourceLocation | None] = Counter()
    choices = []
    for place, site in sorted_keys:
        count_by_line[place] += 1
        text = show_expr(protocol, first_conditions[place, site], LONGEST_SHOWN)
        choices.append(Conjunct(action.name, place, count_by_line[place], text))
    choice_numbers = {key: number for number, key in enumerate(sorted_keys)}
    conditions_by_step: list[dict[int, tuple[Expr, ...]]] = []
    for step in steps:
        conditions: dict[int, tuple[Expr, ...]] = {}
        for choice in step.choices:
            number = choice_numbers[choice.place, choice.site]
            conditions[number] = (*conditions.get(number, ()), choice.expr)
        conditions_by_step.append(conditions)
    marked_choices = (replace(choice, is_one_of_several=count_by_line[choice.place] > 1) for choice in choices)
    return tuple(marked_choices), tuple(conditions_by_step)


def _source_order(place: SourceLocation | None, site: tuple[int, int]) -> tuple[str, int, tuple[int, int]]:
    if place is None:
        return "None", 0, site  # any fixed name serves for code without a file
    return str(place.file), place.line, site


#: A conjunct's line, and its number among those on that line.
_ConjunctKey: TypeAlias = "tuple[SourceLocation | None, int]"


def _index_conjuncts(step: Step) -> dict[_ConjunctKey, Expr]:
    """Return the distinct conditions of a guard, by their source line and their number on that line."""
    # `numbered_parts` splits each condition at `and`, and gives each part its line and number. It skips conditions that
    # have no source line, so those are added below.
    with_line: dict[_ConjunctKey, Expr] = {
        (place, number): expr for _, parts in numbered_parts(step) for expr, place, number in parts
    }
    exprs_with_line = set(with_line.values())
    without_line = dict.fromkeys(
        condition.expr for condition in step.guard if condition.place is None and condition.expr not in exprs_with_line
    )
    return {**with_line, **{(None, number): expr for number, expr in enumerate(without_line, start=1)}}


def _make_conjunct(protocol: Protocol, step: Step, key: _ConjunctKey, expr: Expr) -> Conjunct:
    return Conjunct(step.action, *key, show_expr(protocol, expr, LONGEST_SHOWN))


# What was counted


@dataclass(frozen=True, slots=True)
class ConjunctCount:
    """How often a conjunct is evaluated (`asked`), is `false`, and is its guard's only false conjunct (`alone`)."""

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
        """The redundant conjuncts, which never disable a step alone. Empty unless the search is complete.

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
        return tuple(count.action for count in self.actions if count.steps and not count.taken and self.complete)


def counters_of(guards: Sequence[ActionGuards]) -> int:
    """Return the number of counters that `coverage_of` needs."""
    # A pair for each action, conjunct and choice.
    return sum(2 + 2 * len(action.conjuncts) + 2 * len(action.choices) for action in guards)


def coverage_of(guards: Sequence[ActionGuards], counters: Sequence[int], states: int, complete: bool) -> Coverage:
    """Read the counters that the machine code has filled.

    Each action has a pair (enabled, taken), then a pair (false, decides alone) for each conjunct, and then a pair
    (true, false) for each choice.
    """
    remaining = iter(counters)
    return Coverage(states, tuple(_read_action_counters(action, remaining, states) for action in guards), complete)


def _read_action_counters(guards: ActionGuards, counters: Iterator[int], states: int) -> ActionCount:
    enabled_count = next(counters)
    taken_count = next(counters)
    # A conjunct is evaluated in every state, once for each step that has it, so that needs no counter.
    step_counts = Counter(number for step in guards.steps for number in step)
    conjuncts = tuple(
        ConjunctCount(conjunct, asked=states * step_counts[number], false=next(counters), alone=next(counters))
        for number, conjunct in enumerate(guards.conjuncts)
    )
    choices = tuple(ChoiceCount(choice, true=next(counters), false=next(counters)) for choice in guards.choices)
    action = guards.action
    return ActionCount(action.name, action.place, len(guards.steps), enabled_count, taken_count, conjuncts, choices)


# Invariants and mutations


@dataclass(frozen=True, slots=True)
class VacuityReport:
    """Which invariants fail in a mutant, a protocol with one rule weakened. One that never fails may be vacuous.

    threatened   the invariants that a mutant violates, each with that mutant
    safe         the invariants that no mutant violates
    unknown      the invariants for which some search reached a limit
    fallen       the invariants that the protocol itself violates
    tried        the number of mutants
    """

    threatened: Mapping[str, Mutant]
    safe: tuple[str, ...]
    unknown: tuple[str, ...]
    fallen: tuple[str, ...]
    tried: int
