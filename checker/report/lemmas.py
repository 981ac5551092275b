"""The text and JSON reports of `tidegauge lemmas`, which helps a user to write the lemmas for an inductive proof.

The user edits lemmas and reruns the command until the proof succeeds. Each report has a headline (PROVED, NOT PROVED or
VIOLATED), the details, and one piece of advice, such as "Next: correct my_lemma, or remove it."

A violation is a run that breaks an invariant, so the design is wrong. Otherwise the round's `review` lists the claims
that failed: either a run shows one to be false, or a step breaks it from a state that may be unreachable.

Kafka's lemmas are built from named definitions, or terms, such as `electable`. If a changed design makes such a lemma
false, the user can redefine the term with `@restates("electable")` and keep the lemma.
"""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Any, Final

from tidegauge.checker.base.text import Style, agreeing, listed, steps_text
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.certify.result import InductionCounterexample
from tidegauge.checker.core.result.certify.review import FailureKind, Review, UnprovedClaim
from tidegauge.checker.core.result.certify.round import LemmaRound
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.report.blocks import (
    GAP,
    Block,
    Code,
    Fact,
    Heading,
    Paragraph,
    Verbatim,
)
from tidegauge.checker.report.proofs.induction import induction_document, show_review
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.wording import bounds_text, checking
from tidegauge.model.language.calls.wording import name_step

SCHEMA: Final = "tidegauge/lemmas/1"


def _find_violation(result: Result) -> Trace | None:
    return next((invariant.trace for invariant in result.outcome.invariants if invariant.trace), None)


def _get_limit(result: Result) -> Stopped | None:
    explored = result.outcome.explored
    return None if explored.is_sufficient else explored.stopped


def _get_guesses(result: Result) -> str:
    """Return the Python source of the lemmas that `--guess` has found, if they complete the proof."""
    return result.outcome._account.guesses if result.verdict is Verdict.HOLDS else ""


def describe_lemma_round(result: Result) -> Iterator[Block]:
    spec = result.spec
    attempt = result.lemma_round
    assert attempt is not None
    is_proved = result.verdict is Verdict.HOLDS
    violation = _find_violation(result)
    yield from (Heading(_format_headline(result, attempt), 1, Style.GOOD if is_proved else Style.WARNING), GAP)
    if violation:
        names = (name_step(violation.protocol, step) for step in violation.steps)
        yield Paragraph(f"{'; '.join(names) or 'The initial state'}.")
    else:
        yield show_review(attempt.review_lines)
    yield from (GAP, Fact("proved at" if attempt.smaller_spec else "bounds", bounds_text(attempt.smaller_spec or spec)))
    if attempt.smaller_spec:
        failure_label = "stopped at" if _get_limit(result) else "but not at"
        yield Fact("and at" if is_proved else failure_label, bounds_text(spec))
    yield Fact("assumes", result.findings.text(FindingKind.ASSUMES) if is_proved else "")
    # If a false lemma has terms and the user has redefined none, say so.
    has_terms = attempt.review and any(
        claim.terms and claim.failure_kind is FailureKind.FALSE for claim in attempt.review.unproved_claims
    )
    unlisted = "no term is listed under protocol(lemmas=[…])" if has_terms else ""
    yield Fact("restated", listed(attempt.restated_terms) or unlisted)
    yield Fact("not needed", f"{listed(attempt.unproved)}, and not proved" if attempt.unproved else "")
    yield from (GAP, Code(_get_guesses(result), "python"), GAP, Paragraph(_suggest_next_step(result, attempt)))
    if violation:
        yield Verbatim(_build_check_command(spec, ()))
    elif is_proved and not _get_guesses(result):  # without the sizes, `check` tries all of them
        yield Verbatim(_build_check_command(attempt.smaller_spec or spec, SIZES))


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


def _format_headline(result: Result, attempt: LemmaRound) -> str:
    name = spec_display_name(result.spec)
    goals = result.spec.invariants
    if trace := _find_violation(result):
        return f"VIOLATED: {name}. {trace.predicate.name} is violated in {steps_text(len(trace.steps))}."
    if result.verdict is Verdict.HOLDS:
        lemmas = "the lemmas and the guesses below" if _get_guesses(result) else "the lemmas"
        return f"PROVED: {name}. {listed(goals)} {agreeing(len(goals), 'follow')} from {lemmas}, within bounds."
    if attempt.review is None:
        limit = _get_limit(result)
        return f"NOT PROVED: {name}. The round did not end: {limit.text if limit else 'too large'}."
    if attempt.review.would_suffice:
        return f"NOT PROVED: {name}. The invariants follow from the lemmas, but those are not inductive."
    return f"NOT PROVED: {name}. The invariants do not follow from the lemmas that no run refutes."


def _suggest_next_step(result: Result, attempt: LemmaRound) -> str:
    """Return one piece of advice. After a failed proof, it is about the first claim that failed."""
    if _find_violation(result):
        return "No lemma can mend that. For a short counterexample and its cause:"
    if _get_guesses(result):
        return "Paste that above the list of actions, and add its lemmas to protocol(lemmas=[…]). Then run this again."
    if result.verdict is Verdict.HOLDS:
        return "For all sizes, recovery and the other checks:"
    if not (attempt.review and (failure := next(iter(attempt.review.unproved_claims), None))):
        return ""
    advice = attempt.review.suggest_next_step(attempt.has_guessed)
    if failure.is_about_domains:
        return f"{advice} To look for such a run, try check."
    return f"{advice} If its run does harm, try check." if failure.run and failure.terms else advice


def lemmas_document(result: Result) -> dict[str, Any]:
    attempt = result.lemma_round
    assert attempt is not None
    trace = _find_violation(result)
    limit = _get_limit(result)
    spec = result.spec
    review = attempt.review or Review(result.verdict is Verdict.HOLDS, ())
    return {
        "schema": SCHEMA,
        "spec": spec.name,
        "bounds": spec.all_bounds(),
        "proved": result.verdict is Verdict.HOLDS,
        "proved_at_first": attempt.smaller_spec.all_bounds() if attempt.smaller_spec else None,
        "invariants": [*spec.invariants],
        "invariants_follow": review.would_suffice,
        "violation": {"invariant": trace.predicate.name, "run": [*run_of(trace)]} if trace else None,
        "restated": [*attempt.restated_terms],
        "claims": [_claim_document(claim, attempt.examples[claim.name]) for claim in review.unproved_claims],
        "not_needed": [*review.unneeded, *attempt.unproved],
        "guesses": _get_guesses(result) or None,
        "stopped": limit.value if limit else None,
    }


def _claim_document(failure: UnprovedClaim, counterexample: InductionCounterexample | None) -> dict[str, Any]:
    return {
        "name": failure.name,
        "own": failure.is_user_written,
        "status": failure.failure_kind.value,
        "run": [*run_of(failure.run)] if failure.run else None,
        "actions": [*failure.actions],
        "counterexample_to_induction": induction_document(counterexample) if counterexample else None,
        "terms": [*failure.terms],
    }
