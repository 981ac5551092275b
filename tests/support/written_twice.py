"""Random little protocols that are written twice: in the language, and as plain Python over a namespace of numbers.

Both read the same texts, such as `(state.a < 2) & (state.b == state.c)`: what the language makes of one for all states
at once, Python computes for one. The plain search knows nothing of tidegauge.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any, Final

from hypothesis import strategies as st
from hypothesis.strategies import DrawFn, SearchStrategy

from tidegauge.model.language import Protocol, Range, action, protocol, require

VARIABLES: Final = ("a", "b", "c")
LARGEST: Final = 3

Numbers = tuple[int, ...]


@dataclass(frozen=True)
class Rule:
    """If all conditions are true, variables get other values, all computed before the first is assigned."""

    conditions: tuple[str, ...]
    changes: tuple[tuple[str, str], ...]


@dataclass(frozen=True)
class Twice:
    """Rules over three numbers from 0 to 3, which start at 0."""

    rules: tuple[Rule, ...]

    # In the language

    def protocol(self) -> Protocol:
        actions = [self._action(number, rule) for number, rule in enumerate(self.rules)]
        return protocol("twice", variables=dict.fromkeys(VARIABLES, Range(0, LARGEST)), actions=actions)

    @staticmethod
    def _action(number: int, rule: Rule) -> Any:
        def change(state: Any) -> None:
            require(*(computed(text, state) for text in rule.conditions))
            values = [(variable, computed(text, state)) for variable, text in rule.changes]
            for variable, value in values:
                setattr(state, variable, value)

        change.__name__ = f"rule{number}"
        return action(change)

    # In plain Python

    def levels(self) -> list[list[Numbers]]:
        """The new states at each distance from the first one."""
        level, known, found = [(0,) * len(VARIABLES)], {(0,) * len(VARIABLES)}, []
        while level:
            found.append(level)
            level = []
            for state in found[-1]:
                for after in self._after(state):
                    if after not in known:
                        known.add(after)
                        level.append(after)
        return found

    def _after(self, state: Numbers) -> Iterator[Numbers]:
        for rule in self.rules:
            if all(true_in(text, state) for text in rule.conditions):
                changed = {variable: computed(text, named(state)) for variable, text in rule.changes}
                yield tuple(changed.get(name, value) for name, value in zip(VARIABLES, state, strict=True))

    def steps_to(self, text: str) -> int | None:
        """How many steps it takes to a state in which a condition is true; none if there is no such state."""
        distances = (steps for steps, level in enumerate(self.levels()) if any(true_in(text, each) for each in level))
        return next(distances, None)


def named(state: Numbers) -> Any:
    return SimpleNamespace(**dict(zip(VARIABLES, state, strict=True)))


def computed(text: str, state: Any) -> Any:
    return eval(text, {"state": state})


def true_in(text: str, state: Numbers) -> bool:
    return bool(computed(text, named(state)))


# What hypothesis makes of them


def values() -> SearchStrategy[str]:
    return st.one_of(st.integers(0, LARGEST).map(str), st.sampled_from([f"state.{name}" for name in VARIABLES]))


@st.composite
def comparisons(draw: DrawFn) -> str:
    variable, relation = draw(st.sampled_from(VARIABLES)), draw(st.sampled_from(["==", "!=", "<", "<=", ">", ">="]))
    return f"(state.{variable} {relation} {draw(values())})"


def conditions() -> SearchStrategy[str]:
    """Their opposites are written as comparisons: `~` means something else to Python's own truths."""
    pair = st.tuples(comparisons(), st.sampled_from("&|"), comparisons()).map(" ".join)
    return st.one_of(comparisons(), pair, pair.map(lambda text: f"({text}) == False"))


def rules() -> SearchStrategy[Rule]:
    """Half of them count, so that states lie further apart."""
    count = st.sampled_from(VARIABLES).map(
        lambda name: ((f"(state.{name} < {LARGEST})",), ((name, f"state.{name} + 1"),))
    )
    counting = st.builds(
        lambda more, rule: Rule((*rule[0], *more), rule[1]), st.lists(comparisons(), max_size=1), count
    )
    changes = st.lists(
        st.tuples(st.sampled_from(VARIABLES), values()), min_size=1, max_size=2, unique_by=lambda c: c[0]
    )
    return st.one_of(st.builds(Rule, st.lists(comparisons(), max_size=2).map(tuple), changes.map(tuple)), counting)


def written_twice() -> SearchStrategy[Twice]:
    return st.lists(rules(), min_size=1, max_size=6).map(lambda found: Twice(tuple(found)))
