"""What `lemmas` prints, and its JSON document."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final

from tidegauge.checker._base.text import BLANK, Line, Style, agreeing, labelled, line, listed, steps_text, wrapped
from tidegauge.checker._commands.report.proofs.induction import induction_document, review_lines
from tidegauge.checker._core.results.certify.review import Fate, Review, Setback
from tidegauge.checker._decide.lemma_round import Round
from tidegauge.checker._decide.replayer import run_of
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import assumption_of
from tidegauge.checker.spec.wording import bounds_text, checking

SCHEMA: Final = "tidegauge/lemmas/1"
_MOST_SHOWN: Final = 4


def _restated(found: Round) -> list[str]:
    edits = traits_of(found.spec.protocol_source).edits()
    return [*edits.as_written()._terms] if edits else []


def lemmas_report(found: Round, width: int) -> Iterator[Line]:
    spec, style = found.spec, Style.GOOD if found.is_proved else Style.WARNING
    yield from (*wrapped(_headline(found), width, style), BLANK)
    yield from labelled("proved at" if found.first else "bounds", bounds_text(found.first or spec), width)
    if found.first:
        yield from labelled("and at" if found.is_proved else "but not at", bounds_text(spec), width)
    yield from labelled("assumes", assumption_of(spec) if found.is_proved else "", width)
    yield from labelled("restated", listed(_restated(found)), width)
    yield from labelled("not needed", (found.unproved and f"{listed(found.unproved)}, and not proved") or "", width)
    if found.violation:
        yield from (BLANK, *wrapped(f"{'; '.join(run_of(found.violation)) or 'The initial state'}.", width))
    elif found.review:
        yield from (BLANK, *review_lines([*found.review.lines(_MOST_SHOWN)], width))
    if found.guesses:
        yield from (BLANK, *map(line, found.guesses.splitlines()))
    if advice := _advice(found):
        yield from (BLANK, *wrapped(advice, width))
    if found.violation or (found.is_proved and not found.guesses):
        yield line(checking(spec), margin="  ")


def _headline(found: Round) -> str:
    name, goals = found.spec.name, found.spec.invariants
    if trace := found.violation:
        return f"VIOLATED: {name}. {trace.predicate.name} is violated in {steps_text(len(trace.steps))}."
    if found.is_proved:
        lemmas = "the lemmas and the guesses below" if found.guesses else "the lemmas"
        return f"PROVED: {name}. {listed(goals)} {agreeing(len(goals), 'follow')} from {lemmas}, within bounds."
    if found.review is None:
        return f"NOT PROVED: {name}. The round did not end: {found.stopped.text if found.stopped else 'too large'}."
    if found.review.follows:
        return f"NOT PROVED: {name}. The invariants follow from the lemmas, but those are not inductive."
    return f"NOT PROVED: {name}. The invariants do not follow from the lemmas that no run refutes."


def _advice(found: Round) -> str:
    """One next step, for the first setback."""
    if found.violation:
        return "No lemma can mend that. For a short counterexample and its cause:"
    if found.guesses:
        return "Paste that above the list of actions, and add its lemmas to protocol(lemmas=[…]). Then run this again."
    if found.is_proved:
        return "For all sizes, recovery and the other checks:"
    if not (first := found.review and next(iter(found.review.setbacks), None)):
        return ""
    if first.fate is Fate.FALSE and first.is_own:
        return f"Next: correct {first.name}, or remove it."
    if first.fate is Fate.FALSE and first.terms:
        return f'Next: restate a term of {first.name}, as in @restates("{first.terms[0]}").'
    if first.fate is Fate.FALSE:
        return f"Next: write a lemma that is true of your design in place of {first.name}."
    guess = "" if first.is_own else " --guess may find it."
    return f"Next: write a lemma that excludes the first state above.{guess} If a run can reach it, the claim is false."


def lemmas_document(found: Round) -> dict[str, Any]:
    spec, review = found.spec, found.review or Review(found.is_proved, ())
    violation = found.violation and {"invariant": found.violation.predicate.name, "run": [*run_of(found.violation)]}
    return {
        "schema": SCHEMA,
        "spec": spec.name,
        "bounds": spec.all_bounds(),
        "proved": found.is_proved,
        "proved_at_first": found.first.all_bounds() if found.first else None,
        "invariants": [*spec.invariants],
        "invariants_follow": review.follows,
        "violation": violation,
        "restated": _restated(found),
        "claims": [*map(_claim, review.setbacks)],
        "not_needed": [*review.unneeded, *found.unproved],
        "guesses": found.guesses or None,
        "stopped": found.stopped.value if found.stopped else None,
    }


def _claim(setback: Setback) -> dict[str, Any]:
    shown = setback.counterexample()
    return {
        "name": setback.name,
        "own": setback.is_own,
        "status": setback.fate.value,
        "run": [*run_of(setback.run)] if setback.run else None,
        "actions": [*setback.actions],
        "counterexample_to_induction": induction_document(shown) if shown else None,
        "terms": [*setback.terms],
    }
