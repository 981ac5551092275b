"""What `lemmas` prints, and its JSON document."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Any, Final

from tidegauge.checker._base.text import BLANK, Line, Style, agreeing, labelled, line, listed, steps_text, wrapped
from tidegauge.checker._commands.report.proofs.induction import induction_document, review_lines
from tidegauge.checker._core.prove.induction import IN_DOMAINS
from tidegauge.checker._core.results.certify.review import Fate, Review, Setback
from tidegauge.checker._core.results.certify.round import Round
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import assumption_of, shown_name
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.wording import bounds_text, checking

SCHEMA: Final = "tidegauge/lemmas/1"
_MOST_SHOWN: Final = 4


def _restated(found: Round) -> list[str]:
    edits = traits_of(found.spec.protocol_source).edits()
    if not edits:
        return []
    return [*edits.as_written()._terms]


def lemmas_report(found: Round, width: int) -> Iterator[Line]:
    spec = found.spec
    style = Style.GOOD if found.is_proved else Style.WARNING
    yield from (*wrapped(_headline(found), width, style), BLANK)
    if found.violation:
        yield from (*wrapped(f"{'; '.join(run_of(found.violation)) or 'The initial state'}.", width), BLANK)
    elif found.review:
        yield from (*review_lines([*found.review.lines(_MOST_SHOWN)], width), BLANK)
    yield from labelled("proved at" if found.first else "bounds", bounds_text(found.first or spec), width)
    if found.first:
        label = "and at"
        if not found.is_proved:
            label = "stopped at" if found.stopped else "but not at"
        yield from labelled(label, bounds_text(spec), width)
    yield from labelled("assumes", assumption_of(spec) if found.is_proved else "", width)
    has_terms = found.review and any(each.terms and each.fate is Fate.FALSE for each in found.review.setbacks)
    unlisted = "no term is listed under protocol(lemmas=[…])" if has_terms else ""
    yield from labelled("restated", listed(_restated(found)) or unlisted, width)
    yield from labelled("not needed", (found.unproved and f"{listed(found.unproved)}, and not proved") or "", width)
    if found.guesses:
        yield from (BLANK, *map(line, found.guesses.splitlines()))
    if advice := _advice(found):
        yield from (BLANK, *wrapped(advice, width))
    if found.violation or (found.is_proved and not found.guesses):
        yield line(_checking(spec, ()) if found.violation else _checking(found.first or spec, SIZES), margin="  ")


def _checking(spec: Spec, as_written: Collection[str]) -> str:
    written = replace(spec, protocol_source=spec.written_source or spec.protocol_source).all_bounds()
    bounds = {name: value for name, value in spec.all_bounds().items() if value != written.get(name)}
    changes = (
        f"--set={at}={value}" for at, value in {**spec.changed_features, **bounds}.items() if at not in as_written
    )
    return " ".join((checking(spec), *map(shlex.quote, changes)))


def _headline(found: Round) -> str:
    name = shown_name(found.spec)
    goals = found.spec.invariants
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
        example = f'@restates("{first.terms[0]}")'
        return f"Next: restate a term of {first.name}, as in {example}. If its run does harm, try check."
    if first.fate is Fate.FALSE:
        return f"Next: write a lemma that is true of your design in place of {first.name}."
    if first.name == IN_DOMAINS:
        return "Next: try check, since a run may leave a domain. If none does, write a lemma that excludes that state."
    guess = " No guess completed the proof."
    if not found.has_guessed:
        guess = "" if first.is_own else " --guess may find it."
    return f"Next: write a lemma that excludes the first state above.{guess} If a run can reach it, the claim is false."


def lemmas_document(found: Round) -> dict[str, Any]:
    spec = found.spec
    review = found.review or Review(found.is_proved, ())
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
