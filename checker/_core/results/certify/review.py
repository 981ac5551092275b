"""What is left to do after a failed proof: the claims that the invariants need, each with the reason why it fails.

A *claim* is an invariant or a lemma, and a `Setback` is one that is not proved. A `Review` collects those, and words
them for the user. The *history* is the variables that only proofs have.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.prove.places import custom_place
from tidegauge.checker._core.results.certify.result import InductionCounterexample
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._core.trace.own_lines import edit_behind
from tidegauge.checker._core.trace.reason import deciding_paths, reason_for
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import differences, show_state

_LONGEST_RUN: Final = 20  # steps that are printed


class Fate(enum.Enum):
    """Why a claim is not proved."""

    FALSE = "false"  # a run refutes it
    BROKEN = "broken"  # by a step, although all claims that no run refutes hold before it
    LOST = "lost"  # it depends on others that are false or broken


@dataclass(frozen=True)
class Setback:
    """A claim that is not proved, and why.

    `is_own` says that the user wrote it. `run` refutes it, or else `actions` break it. `terms` are the notions in it
    that a machine may restate, such as `electable`. `counterexample` is a function because minimising takes time.
    """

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
    """The claims that a failed proof still needs.

    follows    whether the invariants would follow if those claims were proved
    setbacks   the needed claims that are not proved, the user's own first
    unneeded   the names of the other unproved lemmas
    false      a trace for each lemma that is refuted
    history    the name to show for each variable that only proofs have
    edits      of a machine, to name the edited lines of a step
    """

    follows: bool
    setbacks: tuple[Setback, ...]
    unneeded: tuple[str, ...] = ()
    false: Mapping[str, Trace] = field(default_factory=dict)
    history: Callable[[State], Mapping[str, str]] = lambda _: {}
    edits: Edits | None = None

    def lines(self, most: int) -> Iterator[str]:
        """Yield the details of at most `most` claims, and then the names of the others. Details are indented."""
        shown: list[Setback] = []
        for each in self.setbacks:
            if each.fate is Fate.LOST:
                continue
            # Of Kafka's lemmas that the same actions break, one is enough.
            is_repeated = not each.is_own and each.actions and any(each.actions == one.actions for one in shown)
            if len(shown) < most and not is_repeated:
                shown.append(each)
                yield from self._details(each)
        for fate, title in (
            (Fate.FALSE, "Also false"),
            (Fate.BROKEN, "Also broken"),
            (Fate.LOST, "These depend on those"),
        ):
            if names := [each.name for each in self.setbacks if each.fate is fate and each not in shown]:
                yield f"{title}: {listed(names)}."

    def _details(self, setback: Setback) -> Iterator[str]:
        """Yield a claim's title, and the run that refutes it or the step that breaks it."""
        title = "False" if setback.fate is Fate.FALSE else "Needs a lemma"
        name = f"{setback.name} (yours)" if setback.is_own else setback.name
        yield " ".join((f"{title}: {name}.", *setback.summary.split()))
        if run := setback.run:
            steps = [step_text(run.protocol, each) for each in run.steps]
            if len(steps) > _LONGEST_RUN:
                steps = [f"{len(steps) - _LONGEST_RUN} steps", *steps[-_LONGEST_RUN:]]
            yield f"  Refuted by {'; '.join(steps) or 'the initial state'}."
            if setback.is_own:
                yield "  It ends in this state (other values are as initially):"
                yield from self._values(run.protocol, run.protocol.initial[0], run.states[-1])
        elif example := setback.counterexample():
            yield f"  Broken by {listed(setback.actions)}, for example from this state (others are as initially):"
            yield from self._step(example)
        else:
            yield f"  The solver could not decide whether {listed(setback.actions)} preserves it."
        if setback.terms:
            yield f"  Its terms: {listed(setback.terms)}."

    def _step(self, example: InductionCounterexample) -> Iterator[str]:
        """Yield the state before a step that breaks a claim, what the step sets, its edit, and what is then false.

        Of the history, the state has only what makes the claim false.
        """
        protocol = example.protocol
        claim = example.predicate
        after = example.after
        read: list[str] = []
        if claim and after and not isinstance(claim, StepInvariant):
            read = deciding_paths(protocol, after, [claim.expr])
        history = [each for each in read if each.partition("[")[0] in self.history(example.before)]
        yield from self._values(protocol, protocol.initial[0], example.before, history)
        step = step_text(protocol, example.step)
        lines, diff = self._edit(example)
        if place := listed(lines) or custom_place(protocol, example.step.action):
            step += f" at {place}"
        if after is None:
            yield f"  {step}: {example.fault}."
            return
        yield f"  {step} then sets:"
        yield from self._values(protocol, example.before, after)
        if diff:
            yield from ("  The edit:", *(f"    {each}" for each in diff))
        if claim and read:
            reason = reason_for(protocol, claim, after)
            case = reason.bindings_text and f" for {reason.bindings_text}"
            is_own = claim.place and not claim.place.is_ours  # Kafka's source has names that the reader has not met
            part = f"`{reason.condition}`" if is_own else "the lemma"
            at_line = reason.where and f" at {reason.where}"
            yield f"  Then {part} is false{case}{at_line}, where:"
            yield from self._values(protocol, after, after, read)

    def _edit(self, example: InductionCounterexample) -> tuple[list[str], list[str]]:
        """Return the lines by which the step departs from the original, and their diff."""
        if not (self.edits and example.after):
            return [], []
        # One without a `usual` state only says that the first state is not initial.
        causes = [each for each in self.edits.causes([example.step], [example.before, example.after]) if each.usual]
        return edit_behind(self.edits, causes, [one for each in causes for one in each.details])

    def _values(self, protocol: Protocol, old: State, new: State, read: Collection[str] = ()) -> Iterator[str]:
        return (f"  {each}" for each in by_owner(protocol, old, new, self.history(new), read))


def by_owner(
    protocol: Protocol, old: State, new: State, names: Mapping[str, str] | None = None, read: Collection[str] = ()
) -> Iterator[str]:
    """The values that differ between two states or are `read`, on one line for each record such as `replicas[A]`.

    `names` renames variables. Those that only proofs have are shown only if they are read.
    """
    changed = {each.path: each.after for each in differences(protocol, old, new)}
    values: dict[str, list[str]] = {}
    for path, value in show_state(protocol, new):
        if path not in changed and path not in read:
            continue
        variable, bracket, rest = path.partition("[")
        renamed = f"{(names or {}).get(variable) or variable}{bracket}{rest}"
        # `replicas[A].log` goes under the heading `replicas[A]`, and a path without a dot under none.
        *owner, name = renamed.split(".", 1)
        heading = f"{owner[0]}: " if owner else ""
        values.setdefault(heading, []).append(f"{name}={changed.get(path, value)}")
    return (f"  {owner}{', '.join(some)}" for owner, some in values.items())
