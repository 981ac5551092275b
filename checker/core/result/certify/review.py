"""Tells the user what is left to do after a failed inductive proof.

`methods/lemma_review.py` works out which unproved claims (invariants or lemmas) the proof needs, and builds a
`Review`. This module turns that into text. A false claim is shown with the run that refutes it, and must be corrected.
A claim that is only not inductive needs a further lemma, and is shown with a step that breaks it:

    Not proved: FlushedIsInLog (yours).
      Broken by flush, for example from this state (others are as initially):
        replicas[A]: pending=1
      flush(replica=A) at machine.py:40 then sets:
        replicas[A]: flushed=1
      Then `own.flushed <= len(own.log)` is false for replica = A at machine.py:90, where:
        replicas[A]: log=[], flushed=1

A proof may add history variables, such as `visible`, the record first committed at each offset. The user's file does
not have them, so they are shown only where they make the claim false.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.prove.places import custom_place
from tidegauge.checker.core.result.certify.result import InductionCounterexample
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.execution import Execution
from tidegauge.checker.core.trace.reason import deciding_paths, reason_for
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import differences, show_state
from tidegauge.model.language.staging.step_invariants import StepInvariant

_MAX_PRINTED_STEPS: Final = 20  # steps that are printed


class FailureKind(enum.Enum):
    """Why a claim is not proved."""

    FALSE = "false"  # a run refutes it
    BROKEN = "broken"  # a step breaks it, even if all unrefuted claims hold before the step
    LOST = "lost"  # its proof depends on claims that are false or broken


@dataclass(frozen=True)
class UnprovedClaim:
    """A claim that is not proved, and why.

    Either `run` refutes the claim, or `actions` break it. `terms` are the definitions in the claim that the user may
    override, such as `electable`. `counterexample` is a function because minimising takes time.
    """

    name: str
    summary: str
    is_user_written: bool
    failure_kind: FailureKind
    run: Trace | None = None
    actions: tuple[str, ...] = ()
    counterexample: Callable[[], InductionCounterexample | None] = lambda: None
    terms: tuple[str, ...] = ()
    is_about_domains: bool = False  # It is the built-in claim that no step puts a variable out of its range.


@dataclass(frozen=True)
class Review:
    """The claims that a failed proof still needs.

    would_suffice     whether the invariants would follow if those claims were proved
    unproved_claims   those claims, the most urgent first
    unneeded          the names of the other unproved lemmas
    refutations       a trace for each lemma that is false
    history           returns the names to show, such as {"visible": "first committed"}, whatever the state
    quote_edits       a machine's `MachineEdits.quote`, which names the edited lines of a step
    """

    would_suffice: bool
    unproved_claims: tuple[UnprovedClaim, ...]
    unneeded: tuple[str, ...] = ()
    refutations: Mapping[str, Trace] = field(default_factory=dict)
    history: Callable[[State], Mapping[str, str]] = lambda _: {}
    quote_edits: Callable[..., tuple[list[str], list[str]]] | None = None

    def format_lines(self, max_claims: int) -> Iterator[str]:
        """Yield the indented details of up to `max_claims` claims, and then the names of the other claims."""
        shown_claims: list[UnprovedClaim] = []
        for claim in self.unproved_claims:
            # Such a claim has no failure of its own to show, so it is only named below.
            if claim.failure_kind is FailureKind.LOST:
                continue
            # Of Kafka's lemmas that the same actions break, one is enough.
            is_repeated = (
                not claim.is_user_written
                and claim.summary  # a model error has none, and is always worth showing
                and claim.actions
                and any(claim.actions == other.actions for other in shown_claims)
            )
            if len(shown_claims) < max_claims and not is_repeated:
                shown_claims.append(claim)
                yield from self._format_claim(claim)
        for kind, title in (
            (FailureKind.FALSE, "Also false"),
            (FailureKind.BROKEN, "Also broken"),
            (FailureKind.LOST, "These depend on those"),
        ):
            if names := [
                claim.name for claim in self.unproved_claims if claim.failure_kind is kind and claim not in shown_claims
            ]:
                yield f"{title}: {listed(names)}."

    def suggest_next_step(self, has_guessed: bool) -> str:
        """Return one piece of advice, about the first claim."""
        if not (failure := next(iter(self.unproved_claims), None)):
            return ""
        if failure.failure_kind is FailureKind.FALSE and failure.is_user_written:
            return f"Next: correct {failure.name}, or remove it."
        if failure.failure_kind is FailureKind.FALSE and failure.terms:
            example = f'@restates("{failure.terms[0]}")'
            advice = f"restate a term of {failure.name}, as in {example}, or write your own lemma in its place"
            return f"Next: {advice}."
        if failure.failure_kind is FailureKind.FALSE:
            return f"Next: write a lemma that is true of your design in place of {failure.name}."
        if failure.is_about_domains:
            return "Next: if no run leaves a domain, write a lemma that excludes that state."
        # The claim is not inductive, and the report has printed the state from which a step breaks it.
        guess = " No guess completed the proof."
        if not has_guessed:
            guess = "" if failure.is_user_written else " --guess may find it."
        advice = "Next: write a lemma that excludes the first state above."
        return f"{advice}{guess} If a run can reach it, the claim is false."

    def _format_claim(self, claim: UnprovedClaim) -> Iterator[str]:
        """Yield a claim's title, and the run that refutes it or the step that breaks it."""
        title = "False" if claim.failure_kind is FailureKind.FALSE else "Not proved"
        name = f"{claim.name} (yours)" if claim.is_user_written else claim.name
        yield " ".join((f"{title}: {name}.", *claim.summary.split()))
        actions = listed([*dict.fromkeys(map(get_written_name, claim.actions))]) if claim.actions else "a step"
        if run := claim.run:
            steps = [name_step(run.protocol, step) for step in run.steps]
            if len(steps) > _MAX_PRINTED_STEPS:
                steps = [f"{len(steps) - _MAX_PRINTED_STEPS} steps", *steps[-_MAX_PRINTED_STEPS:]]
            yield f"  Refuted by {'; '.join(steps) or 'the initial state'}."
            if claim.is_user_written:
                yield "  It ends in this state (other values are as initially):"
                yield from self._format_values(run.protocol, run.protocol.initial[0], run.states[-1])
        elif example := claim.counterexample():
            yield f"  Broken by {actions}, for example from this state (others are as initially):"
            yield from self._format_breaking_step(example)
        else:
            yield f"  The solver could not decide whether {actions} preserves it."
        if claim.terms:
            yield f"  Its terms: {listed(claim.terms)}."

    def format_example(self, example: InductionCounterexample) -> Iterator[str]:
        """Yield a counterexample to induction that stands alone, under a heading of its own."""
        yield "Counterexample to induction (possibly unreachable)"
        if claim := example.predicate:
            yield " ".join((f"  Not proved: {claim.name}.", *claim.summary.split()))
        yield "  From this state (others are as initially):"
        yield from self._format_breaking_step(example)

    def _format_breaking_step(self, example: InductionCounterexample) -> Iterator[str]:
        """Yield the state before a step that breaks a claim, what the step sets, its edit, and what is then false."""
        protocol = example.protocol
        claim = example.predicate
        after = example.after
        paths_read: list[str] = []
        # Find the variables that make the claim false. An invariant of steps cannot be evaluated in one state.
        if claim and after and not isinstance(claim, StepInvariant):
            paths_read = deciding_paths(protocol, after, [claim.expr])
        history_paths = [path for path in paths_read if path.partition("[")[0] in self.history(example.before)]
        yield from self._format_values(protocol, protocol.initial[0], example.before, history_paths)
        step = name_step(protocol, example.step)
        edited_lines, diff = (
            self.find_edited_lines(Execution(protocol, example.step, example.before)) if after else ([], [])
        )
        # If no edit is involved, name a line of the user's code in the action, if it has any.
        if location := listed(edited_lines) or custom_place(protocol, example.step.action):
            step += f" at {location}"
        if after is None:  # the step has an error, such as a value out of range
            yield f"  {step}: {example.fault}."
            return
        yield f"  {step} then sets:"
        yield from self._format_values(protocol, example.before, after)
        if diff:
            yield from ("  The edit:", *(f"    {line}" for line in diff))
        if claim and paths_read:
            # `reason_for` finds the false part of the claim, with its line and the values of its quantified variables.
            reason = reason_for(protocol, claim, after)
            for_bindings = reason.bindings_text and f" for {reason.bindings_text}"
            # Only the user's own source is quoted, since Kafka's has names that the reader has not met.
            is_user_written = claim.place and not claim.place.is_ours
            false_part = f"`{reason.condition}`" if is_user_written else "the lemma"
            at_line = reason.where and f" at {reason.where}"
            yield f"  Then {false_part} is false{for_bindings}{at_line}, where:"
            # With the same state twice, nothing has changed, so only `paths_read` is shown.
            yield from self._format_values(protocol, after, after, paths_read)

    def find_edited_lines(self, execution: Execution) -> tuple[list[str], list[str]]:
        """Return the edited lines that a step runs, and their diff."""
        if not self.quote_edits:
            return [], []
        # `quote` can show the values that each line reads, and skip edits that were quoted before. Neither is wanted.
        return self.quote_edits(lines=dict.fromkeys(execution.lines, ()), quoted=set())

    def _format_values(
        self, protocol: Protocol, old: State, new: State, paths_read: Collection[str] = ()
    ) -> Iterator[str]:
        return (f"  {line}" for line in format_values_by_record(protocol, old, new, self.history(new), paths_read))


def format_values_by_record(
    protocol: Protocol, old: State, new: State, names: Mapping[str, str] | None = None, paths_read: Collection[str] = ()
) -> Iterator[str]:
    """Return the values that changed or are in `paths_read`, on one line for each record such as `replicas[A]`.

    `names` renames variables.
    """
    # `differences` leaves out history variables. It has one row for all calls, and abbreviates unchanged messages.
    changed_values = {change.path: change.after for change in differences(protocol, old, new)}
    values_by_heading: dict[str, list[str]] = {}
    for path, value in (dict(show_state(protocol, new)) | changed_values).items():
        if path not in changed_values and path not in paths_read:
            continue
        variable, bracket, rest = path.partition("[")
        shown_path = f"{(names or {}).get(variable) or variable}{bracket}{rest}"
        # `replicas[A].log` goes under the heading `replicas[A]`, and a path without a dot under none.
        *owner, name = shown_path.split(".", 1)
        heading = f"{owner[0]}: " if owner else ""
        values_by_heading.setdefault(heading, []).append(f"{name}={value}")
    return (f"  {owner}{', '.join(assignments)}" for owner, assignments in values_by_heading.items())
