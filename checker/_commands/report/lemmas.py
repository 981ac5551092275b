"""The text and JSON reports of `tidegauge lemmas`, which helps a user to write the lemmas for an inductive proof.

The user edits lemmas and reruns the command until the proof succeeds. Each report has a headline (PROVED, NOT PROVED or
VIOLATED), the details, and one piece of advice, such as "Next: correct my_lemma, or remove it."

A `LemmaRound` is the result of one run. Its `violation` is a run that breaks an invariant, so the design is wrong. Its
`review` lists the claims that failed: either a run shows one to be false, or a step breaks it from a state that may be
unreachable. If the proof succeeded at small bounds and went on to larger ones, `smaller_spec` has the small bounds.

Kafka's lemmas are built from named definitions, or terms, such as `electable`. If a changed design makes such a lemma
false, the user can redefine the term with `@restates("electable")` and keep the lemma.
"""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Any, Final

from tidegauge.checker._base.text import BLANK, Line, Style, agreeing, labelled, line, listed, steps_text, wrapped
from tidegauge.checker._commands.report.proofs.induction import induction_document, review_lines
from tidegauge.checker._core.prove.induction import IN_DOMAINS
from tidegauge.checker._core.results.certify.review import FailureKind, Review, UnprovedClaim
from tidegauge.checker._core.results.certify.round import LemmaRound
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.meaning import assumption_of, spec_display_name
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.wording import bounds_text, checking

SCHEMA: Final = "tidegauge/lemmas/1"
_MAX_FAILURES_SHOWN: Final = 4


def _list_restated_terms(attempt: LemmaRound) -> list[str]:
    # `edits` is set only for a user's copy of the one-file model of Kafka.
    edits = attempt.spec._edits
    if not edits:
        return []
    return [*edits.as_written()._terms]


def lemmas_report(attempt: LemmaRound, width: int) -> Iterator[Line]:
    spec = attempt.spec
    style = Style.GOOD if attempt.is_proved else Style.WARNING
    yield from (*wrapped(_format_headline(attempt), width, style), BLANK)
    if attempt.violation:
        yield from (*wrapped(f"{'; '.join(run_of(attempt.violation)) or 'The initial state'}.", width), BLANK)
    elif attempt.review:
        yield from (*review_lines([*attempt.review.format_lines(_MAX_FAILURES_SHOWN)], width), BLANK)
    yield from labelled(
        "proved at" if attempt.smaller_spec else "bounds", bounds_text(attempt.smaller_spec or spec), width
    )
    if attempt.smaller_spec:
        label = "and at"
        if not attempt.is_proved:
            label = "stopped at" if attempt.stopped else "but not at"
        yield from labelled(label, bounds_text(spec), width)
    yield from labelled("assumes", assumption_of(spec) if attempt.is_proved else "", width)
    # If a false lemma has terms and the user has redefined none, say so. `labelled` omits a row with empty text.
    has_terms = attempt.review and any(
        claim.terms and claim.failure_kind is FailureKind.FALSE for claim in attempt.review.unproved_claims
    )
    unlisted = "no term is listed under protocol(lemmas=[…])" if has_terms else ""
    yield from labelled("restated", listed(_list_restated_terms(attempt)) or unlisted, width)
    # `unproved` has the user's lemmas that the proof has done without.
    yield from labelled("not needed", (attempt.unproved and f"{listed(attempt.unproved)}, and not proved") or "", width)
    if attempt.guesses:
        yield from (BLANK, *map(line, attempt.guesses.splitlines()))
    if advice := _suggest_next_step(attempt):
        yield from (BLANK, *wrapped(advice, width))
    if attempt.violation or (attempt.is_proved and not attempt.guesses):
        # After a proof, the command leaves out the size bounds (`SIZES`), so that `check` tries all sizes.
        yield line(
            _build_check_command(spec, ())
            if attempt.violation
            else _build_check_command(attempt.smaller_spec or spec, SIZES),
            margin="  ",
        )


def _build_check_command(spec: Spec, omitted_names: Collection[str]) -> str:
    """Return a `tidegauge check` command, with `--set` for each feature or bound that differs from the spec's file."""
    file_bounds = replace(spec, protocol_source=spec.written_source or spec.protocol_source).all_bounds()
    bounds = {name: value for name, value in spec.all_bounds().items() if value != file_bounds.get(name)}
    changes = (
        f"--set={name}={value}"
        for name, value in {**spec.changed_features, **bounds}.items()
        if name not in omitted_names
    )
    return " ".join((checking(spec), *map(shlex.quote, changes)))


def _format_headline(attempt: LemmaRound) -> str:
    name = spec_display_name(attempt.spec)
    goals = attempt.spec.invariants
    if trace := attempt.violation:
        return f"VIOLATED: {name}. {trace.predicate.name} is violated in {steps_text(len(trace.steps))}."
    if attempt.is_proved:
        lemmas = "the lemmas and the guesses below" if attempt.guesses else "the lemmas"
        return f"PROVED: {name}. {listed(goals)} {agreeing(len(goals), 'follow')} from {lemmas}, within bounds."
    if attempt.review is None:
        return f"NOT PROVED: {name}. The round did not end: {attempt.stopped.text if attempt.stopped else 'too large'}."
    if attempt.review.would_suffice:
        return f"NOT PROVED: {name}. The invariants follow from the lemmas, but those are not inductive."
    return f"NOT PROVED: {name}. The invariants do not follow from the lemmas that no run refutes."


def _suggest_next_step(attempt: LemmaRound) -> str:
    """Return one piece of advice. After a failed proof, it is about the first claim that failed."""
    if attempt.violation:
        return "No lemma can mend that. For a short counterexample and its cause:"
    # `guesses` is the Python source of the lemmas that `--guess` has found.
    if attempt.guesses:
        return "Paste that above the list of actions, and add its lemmas to protocol(lemmas=[…]). Then run this again."
    if attempt.is_proved:
        return "For all sizes, recovery and the other checks:"
    if not (failure := attempt.review and next(iter(attempt.review.unproved_claims), None)):
        return ""
    if failure.failure_kind is FailureKind.FALSE and failure.is_user_written:
        return f"Next: correct {failure.name}, or remove it."
    if failure.failure_kind is FailureKind.FALSE and failure.terms:
        example = f'@restates("{failure.terms[0]}")'
        advice = f"restate a term of {failure.name}, as in {example}, or write your own lemma in its place"
        return f"Next: {advice}. If its run does harm, try check."
    if failure.failure_kind is FailureKind.FALSE:
        return f"Next: write a lemma that is true of your design in place of {failure.name}."
    # `IN_DOMAINS` is the built-in claim that no step puts a variable out of its range.
    if failure.name == IN_DOMAINS:
        return "Next: try check, since a run may leave a domain. If none does, write a lemma that excludes that state."
    # The claim is not inductive, and the report has printed the state from which a step breaks it.
    guess = " No guess completed the proof."
    if not attempt.has_guessed:
        guess = "" if failure.is_user_written else " --guess may find it."
    return f"Next: write a lemma that excludes the first state above.{guess} If a run can reach it, the claim is false."


def lemmas_document(attempt: LemmaRound) -> dict[str, Any]:
    spec = attempt.spec
    review = attempt.review or Review(attempt.is_proved, ())
    violation = attempt.violation and {
        "invariant": attempt.violation.predicate.name,
        "run": [*run_of(attempt.violation)],
    }
    return {
        "schema": SCHEMA,
        "spec": spec.name,
        "bounds": spec.all_bounds(),
        "proved": attempt.is_proved,
        "proved_at_first": attempt.smaller_spec.all_bounds() if attempt.smaller_spec else None,
        "invariants": [*spec.invariants],
        "invariants_follow": review.would_suffice,
        "violation": violation,
        "restated": _list_restated_terms(attempt),
        "claims": [*map(_claim_document, review.unproved_claims)],
        "not_needed": [*review.unneeded, *attempt.unproved],
        "guesses": attempt.guesses or None,
        "stopped": attempt.stopped.value if attempt.stopped else None,
    }


def _claim_document(failure: UnprovedClaim) -> dict[str, Any]:
    counterexample = failure.counterexample()
    return {
        "name": failure.name,
        "own": failure.is_user_written,
        "status": failure.failure_kind.value,
        "run": [*run_of(failure.run)] if failure.run else None,
        "actions": [*failure.actions],
        "counterexample_to_induction": induction_document(counterexample) if counterexample else None,
        "terms": [*failure.terms],
    }
