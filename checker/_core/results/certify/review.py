"""What is left to do after a failed proof: the claims that the invariants need, each with the reason why it fails."""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.prove.places import custom_place
from tidegauge.checker._core.results.certify.result import InductionCounterexample
from tidegauge.checker._core.trace import Trace
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import differences

_LONGEST_RUN: Final = 20  # steps that are printed


class Fate(enum.Enum):
    """Why a claim is not proved."""

    FALSE = "false"  # a run refutes it
    BROKEN = "broken"  # by a step, although all claims that no run refutes hold before it
    LOST = "lost"  # only with others


@dataclass(frozen=True)
class Setback:
    """`terms` are those of Kafka's argument that the claim uses. Minimising a state takes time, so it is deferred."""

    name: str
    summary: str
    is_own: bool
    fate: Fate
    run: Trace | None = None
    actions: tuple[str, ...] = ()
    counterexample: Callable[[], InductionCounterexample | None] = lambda: None
    terms: tuple[str, ...] = ()


@dataclass(frozen=True)
class Review:
    """`setbacks` has the user's own first. `unneeded` names the other unproved lemmas, and `false` all refuted ones.
    `history` says what to call each variable that only proofs have, or hides it where it repeats another."""

    follows: bool
    setbacks: tuple[Setback, ...]
    unneeded: tuple[str, ...] = ()
    false: Mapping[str, Trace] = field(default_factory=dict)
    history: Callable[[State], Mapping[str, str]] = lambda _: {}

    def lines(self, most: int) -> Iterator[str]:
        """So many claims with their runs or states, and the names of the others. Details begin with two spaces."""
        shown: list[Setback] = []
        for each in (each for each in self.setbacks if each.fate is not Fate.LOST):
            is_repeated = not each.is_own and any(each.actions == one.actions != () for one in shown)
            if len(shown) < most and not is_repeated:
                shown.append(each)
                yield from self._details(each)
        for fate, title in (
            (Fate.FALSE, "Also false"),
            (Fate.BROKEN, "Also broken"),
            (Fate.LOST, "Lost only with those"),
        ):
            if names := [each.name for each in self.setbacks if each.fate is fate and each not in shown]:
                yield f"{title}: {listed(names)}."

    def _details(self, setback: Setback) -> Iterator[str]:
        title = "False" if setback.fate is Fate.FALSE else "Needs a lemma"
        yield " ".join((f"{title}: {setback.name}{' (yours)' if setback.is_own else ''}.", *setback.summary.split()))
        if run := setback.run:
            steps = [step_text(run.protocol, each) for each in run.steps]
            steps = (
                steps if len(steps) <= _LONGEST_RUN else [f"{len(steps) - _LONGEST_RUN} steps", *steps[-_LONGEST_RUN:]]
            )
            yield f"  Refuted by {'; '.join(steps) or 'the initial state'}."
            if setback.is_own:
                yield "  It ends in this state (other values are as initially):"
                yield from self._values(run.protocol, run.protocol.initial[0], run.states[-1])
        elif found := setback.counterexample():
            yield f"  Broken by {listed(setback.actions)}, for example from this state (others are as initially):"
            yield from self._step(found)
        else:
            yield f"  The solver could not decide whether {listed(setback.actions)} preserves it."
        if setback.terms:
            yield f"  Its terms: {listed(setback.terms)}. Restate any that your design changes."

    def _step(self, found: InductionCounterexample) -> Iterator[str]:
        protocol = found.protocol
        place = custom_place(found.protocol, found.step.action)
        yield from self._values(protocol, protocol.initial[0], found.before)
        step = f"{step_text(protocol, found.step)}{f' at {place}' if place else ''}"
        yield f"  {step} then sets:" if found.after else f"  {step}: {found.fault}."
        if found.after:
            yield from self._values(protocol, found.before, found.after)

    def _values(self, protocol: Protocol, old: State, new: State) -> Iterator[str]:
        return (f"  {each}" for each in by_owner(protocol, old, new, self.history(new)))


def by_owner(protocol: Protocol, old: State, new: State, names: Mapping[str, str] | None = None) -> Iterator[str]:
    """The values that differ, on one line for each record such as `replicas[A]`. A variable that is called "" is left
    out."""
    values: dict[str, list[str]] = {}
    for change in differences(protocol, old, new):
        variable, bracket, rest = change.path.partition("[")
        if name := (names or {}).get(variable, variable):
            *owner, path = f"{name}{bracket}{rest}".split(".", 1)
            values.setdefault("".join(f"{each}: " for each in owner), []).append(f"{path}={change.after}")
    return (f"  {owner}{', '.join(some)}" for owner, some in values.items())
