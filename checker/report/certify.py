"""Tells the user whether `tidegauge certify` has proved their invariants, and if not, what to try next.

The proof is by induction: the invariants and their helper lemmas (together, the claims) hold initially, and every step
preserves them. It can fail because the design has a bug, or merely because a lemma is missing. A search at small bounds
then tries to tell which. So the report has these outcomes:

    proved                  "PROVED", with what the model assumes or leaves out
    an invariant is false   the steps that violate it
    a lemma is false        the steps that violate it, and help to repair the proof
    nothing is refuted      help to repair the proof
    only liveness is open   a pointer to `check`, since induction cannot decide liveness

A failure ends with a command to copy, such as `tidegauge check … --invariant Durability`. `describe_proof` builds the
text, `check_command` that command, and `certification_document` the JSON.

With `--all-sizes`, `any_size` names the bounds, such as the log's length, for whose every value the proof is to hold.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from dataclasses import asdict
from functools import partial
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.limits import describe_phase
from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.base.text import (
    Style,
    agreeing,
    count_text,
    listed,
    seconds_text,
    steps_text,
)
from tidegauge.checker.core.result.certify.result import Certification, Claim, Status
from tidegauge.checker.core.result.finding_kinds import FindingKind, Placement
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.explain.trace_text import step_lines
from tidegauge.checker.report.blocks import (
    GAP,
    Block,
    Cell,
    Drawing,
    Fact,
    Heading,
    Paragraph,
    Table,
    Verbatim,
)
from tidegauge.checker.report.facts import Occasion, list_facts
from tidegauge.checker.report.headline import join_sentences, object_to_pass, qualify_claim
from tidegauge.checker.report.proofs.induction import (
    induction_document,
    show_counterexample_to_induction,
    show_review,
)
from tidegauge.checker.report.suggestion import show_suggestion
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import option_of
from tidegauge.checker.spec.user_protocol import PROTOCOL
from tidegauge.checker.spec.wording import bounds_text, in_words

CERTIFICATION: Final = "tidegauge/certification/1"


def describe_proof(result: Result, every_lemma: bool = False, is_verbose: bool = True) -> Iterator[Block]:
    """Yield the headline, a table of facts, each invariant's status, and then the reason for a failure."""
    proof = result.proof
    assert proof is not None
    yield Heading(_format_headline(result, proof), 1, Style.GOOD if proof.is_proved else Style.WARNING)
    for name, steps in _expected_violations(proof).items():
        yield Paragraph(f"This is expected: the spec records a {steps}-step counterexample to {name}.")
    # After a success, the assumptions are already in the headline.
    facts = (fact for fact in list_facts(result, Occasion.PARTIAL) if not (proof.is_proved and fact.label == "assumes"))
    yield from (GAP, *facts, *_describe_induction(proof, is_verbose), GAP)
    # Warn where a proved invariant leaves out cases that a stronger invariant would cover.
    skips = {claim.name: result.findings.text(FindingKind.SKIPS, name=claim.name) for claim in proof.invariants}
    yield Table((), [_build_row(claim, skips[claim.name] if claim.is_proved else "") for claim in proof.invariants])
    is_refuted = any(invariant.trace for invariant in proof.invariants)
    if trace := proof._refutation:  # a real run that violates an invariant, or else the lemma at which the proof failed
        claim = trace.predicate.name if is_refuted else f"The lemma {proof.cause}"
        yield from (GAP, Heading(f"{claim} is false after these steps:"), Drawing(partial(step_lines, trace)))
    # Unless an invariant is really false, help to repair the proof.
    if proof._review and not is_refuted:
        yield from (GAP, show_review(proof._review))
    elif proof.counterexample and not is_refuted:
        yield from (GAP, show_counterexample_to_induction(proof.counterexample))
    unproved = [lemma for lemma in proof.lemmas if not lemma.is_proved]
    if proof.any_size:
        # A failed proof for all sizes also leaves blameless lemmas "unknown". List only those that failed themselves.
        unproved = [lemma for lemma in unproved if lemma.reason or lemma.status is not Status.UNKNOWN]
    # List all lemmas on request. Otherwise list the unproved ones, unless a violation or advice was shown above.
    if every_lemma and proof.lemmas:
        yield from (GAP, Heading("Lemmas"), Table((), [_build_row(lemma, lemma.summary) for lemma in proof.lemmas]))
    elif unproved and not (proof.is_proved or is_refuted or proof._review):
        yield from (GAP, Heading("Lemmas that are not proved"), Table((), [*map(_build_row, unproved)]))
    if not proof.is_proved:
        yield from _suggest_next_step(proof)
    yield from show_suggestion(proof.suggestion)  # lemmas that the checker found by itself


def _expected_violations(proof: Certification) -> dict[str, int]:
    """The unproved invariants for which the spec expects a counterexample, with its length."""
    expected = {
        claim.name: proof.spec.expect[claim.name] for claim in proof.unproved if claim.name in proof.spec.expect
    }
    return {name: expectation.steps for name, expectation in expected.items() if expectation.steps is not None}


def _format_headline(result: Result, proof: Certification) -> str:
    claims = proof.unproved or proof.invariants
    names = listed([claim.name for claim in claims]) if len(claims) <= 2 else count_text(len(claims), "invariants")
    fixed = [
        in_words({name: value}) for name, value in proof.spec.stated_bounds().items() if name not in proof.any_size
    ]
    sizes = f" for all sizes with {listed(fixed)}" if proof.any_size else ""
    if proof.is_proved:
        hold = agreeing(len(claims), "hold")
        scope = sizes or " in every reachable state at these bounds"
        proved = f"PROVED: {spec_display_name(proof.spec)}. {names} {hold}{scope}."
        lemmas = f"The proof uses {count_text(proof._learned, 'learned lemmas')}"
        lemmas += f", for {bounds} only." if (bounds := bounds_text(proof.spec)) else "."
        vacuity = object_to_pass(result.findings.caveats(Placement.HEADLINE))
        untested = f"Whether every action can run is not known: {proof.stopped.text}." if proof.stopped else ""
        return join_sentences(proved, qualify_claim(result), lemmas if proof._learned else "", vacuity, untested)
    for claim in (claim for claim in proof.invariants if claim.trace):
        # Name the small search's bounds, unless the violation was found only at the proof's own (`_is_deep`).
        where = bounds_text(proof.search.spec if proof.search and not proof._is_deep else proof.spec)
        return f"NOT PROVED: {spec_display_name(proof.spec)}. {claim.name} is false{f' with {where}' if where else ''}."
    # If every invariant is proved, what failed is the side condition that no variable leaves its declared range.
    what = f"of {names}" if proof.unproved else "that every value stays in its domain"
    stopped = f": {proof.stopped.text}" if proof.stopped else ""
    return f"NOT PROVED: {spec_display_name(proof.spec)}. No inductive proof {what} was found{sizes}{stopped}."


def _describe_induction(proof: Certification, is_verbose: bool) -> Iterator[Fact]:
    """Say how far the proof got, and how long it took."""
    search = proof.search
    if proof.steps and (is_verbose or not proof.is_proved):
        proved = sum(lemma.is_proved for lemma in proof.lemmas)
        lemma_text = "none written" if proof._learned else "none"
        if proof.lemmas:
            lemma_text = f"{proved} of {len(proof.lemmas)} proved"
        if proof.is_proved and proved < len(proof.lemmas):
            lemma_text += (
                "; the others are needed in part or not at all" if proof._learned else "; the others are not needed"
            )
        yield Fact("lemmas", lemma_text)
        group = "" if proof.any_size else f", {proof.group}"
        rest = f"; the others follow by symmetry{group}" if proof.steps_checked < proof.steps else ""
        yield Fact("steps", f"{proof.steps_checked:,} of {proof.steps:,} checked{rest}")
        # `in_domains` says that no step is able to put a variable out of its range, which the induction relies on.
        yield Fact("domains", "no value leaves its domain" if proof.in_domains else "not proved")
    elif proof.obstacle:
        # A proof for all sizes says here why it could not show that variables stay in range.
        yield Fact("domains", proof.obstacle)
    if search:
        extent = f"{count_text(search.states, 'states')}, {'complete' if search.complete else 'not complete'}"
        result = f"model error: {search.fault}" if search.fault else extent
        yield Fact("searched", "; ".join(filter(None, (bounds_text(search.spec), result))))
    phases = ", ".join(f"{describe_phase(name)} {seconds_text(spent)}" for name, spent in proof.phases.items())
    yield Fact("time", f"{seconds_text(sum(proof.phases.values()))} ({phases})" if is_verbose else "")


def _build_row(claim: Claim, note: str = "") -> list[Cell]:
    style = Style.GOOD if claim.is_proved else Style.WARNING
    return [Cell(claim.name), Cell(_describe_status(claim), style, notes=[Cell(note, Style.FAINT)])]


def _describe_status(claim: Claim) -> str:
    match claim.status:
        case Status.PROVED:
            return "proved"
        case Status.NOT_INDUCTIVE:
            return f"not inductive: {claim.step.partition('(')[0]}"
        case Status.FALSE:
            return (
                f"false in the search, after {steps_text(len(claim.trace.steps))}" if claim.trace else "false initially"
            )
        case Status.UNKNOWN if claim.reason:
            return claim.reason
        case Status.UNKNOWN:
            return "unknown: the solver's budget ran out" if claim.step else "unknown"
        case Status.LIVENESS:
            return "liveness, which needs `tidegauge check`"


def _is_only_liveness(proof: Certification) -> bool:
    """Return whether all that is unproved is liveness ("eventually …"), which induction cannot decide."""
    # It must also be proved that values stay in their domains. But a proof for all sizes skips that if it has no
    # invariant to prove, and then it reports no failure of any kind.
    is_untried = proof.any_size and not (proof.counterexample or proof.obstacle or proof.stopped)
    return bool(proof.in_domains or is_untried) and {claim.status for claim in proof.unproved} == {Status.LIVENESS}


def _suggest_next_step(proof: Certification) -> Iterator[Block]:
    yield GAP
    if any(claim.status is Status.FALSE for claim in proof.invariants):
        advice = "There is a real counterexample. To see it in full:"
    elif _expected_violations(proof):
        advice = "To see the counterexample that the spec expects:"
    elif _is_only_liveness(proof):
        advice = "Only liveness is open. To check it within bounds:"
    else:
        advice = "A failed proof is not a violation. To search for a real counterexample:"
        if proof.any_size and not proof.counterexample and not proof.stopped:
            hint = "A fault may begin only at a large epoch, offset or count, or the solver may need another lemma."
            yield Paragraph(hint)
        if proof.counterexample and not (proof._refutation or proof._review):
            yield Paragraph("If the first state is unreachable, add a lemma that excludes it.")
            if proof.any_size and proof.spec.code:
                yield Paragraph("Without --all-sizes, certify may learn one for you to generalise.")
    if command := check_command(proof):
        yield from (Paragraph(advice), Verbatim(command))


def check_command(found: Certification) -> str:
    """Return the command that searches for a real counterexample, or "" if all is proved or the spec has no file."""
    if found.is_proved or found.spec.written_source is None:
        return ""
    refuted = [claim for claim in found.invariants if claim.trace]
    # Choose the bounds. A proof stores no states, so at its bounds a state may be too large for any search.
    can_search_proof_bounds = found.searchable
    small_search_missed_violation = found._is_deep
    if small_search_missed_violation and can_search_proof_bounds:
        spec = found.spec
    elif found.search and (refuted or not can_search_proof_bounds):
        spec = found.search.spec  # the small bounds
    else:
        spec = found.spec
    is_shipped = (
        spec.name in shipped_specs() and shipped_specs()[spec.name].resolve() == Path(spec.path or "").resolve()
    )
    words = ["tidegauge", "check", spec.name if is_shipped else str(spec.path)]
    file_bounds = found.spec.written_source.bounds()
    is_user_protocol = PROTOCOL in spec.model_document()
    omitted_bounds: tuple[str, ...] = ()
    if _is_only_liveness(found):  # liveness needs every state in memory
        # So leave the sizes and the numbers of faults as the spec file has them.
        omitted_bounds = (*SIZES, *COUNTS)
    # Add an option for each bound, and then for each rule, that differs from the spec file. If the only bounds at hand
    # are too large to search, give none, so that those of the file apply.
    if found.search or can_search_proof_bounds:
        for name, value in spec.used_bounds().items():
            if value != file_bounds.get(name) and name not in omitted_bounds:
                words += ["--set", f"{name}={value}"] if is_user_protocol else [option_of(name), str(value)]
    for name, rule in spec.changed_features.items():
        words += ["--set", f"{name}={rule}"]
    for claim in refuted or found.unproved:
        words += ["--invariant", claim.name]
    if small_search_missed_violation:  # "quick" samples long runs
        return shlex.join([*words, "--method", "quick"])
    has_liveness = any(claim.status is Status.LIVENESS for claim in found.invariants)
    return shlex.join(words if has_liveness else [*words, "--fail-fast"])


def certification_document(result: Result) -> dict[str, Any]:
    found = result.proof
    assert found is not None
    spec = found.spec
    search = found.search
    assumed = result.findings.text(FindingKind.ASSUMES)
    return {
        "schema": CERTIFICATION,
        "spec": spec.name,
        **spec.model_document(),
        "bounds": spec.all_bounds(),
        **({"all_sizes": list(found.any_size)} if found.any_size else {}),
        **({"assumes": assumed} if assumed else {}),
        "warnings": result.findings.warnings,
        **result.findings.document(),
        "proved": found.is_proved,
        "in_domains": found.in_domains,
        "invariants": [_claim_document(claim) for claim in found.invariants],
        "lemmas": [_claim_document(claim) for claim in found.lemmas],
        "steps": {"total": found.steps, "checked": found.steps_checked, "group": found.group},
        "counterexample_to_induction": induction_document(found.counterexample) if found.counterexample else None,
        "search": None
        if search is None
        else {
            "bounds": search.spec.all_bounds(),
            "states": search.states,
            "complete": search.complete,
            "fault": search.fault or None,
        },
        "learned_lemmas": found._learned,
        "never_enabled": list(found._idle),
        "not_seen": list(found._unseen),
        "suggestion": found.suggestion and asdict(found.suggestion),
        "check_command": check_command(found) or None,
        "stopped": found.stopped.value if found.stopped else None,
        "seconds": {name: round(spent, 3) for name, spent in found.phases.items()},
    }


def _claim_document(claim: Claim) -> dict[str, Any]:
    steps = len(claim.trace.steps) if claim.trace else 0
    return {
        "name": claim.name,
        "status": claim.status.value,
        "summary": claim.summary,
        "step": claim.step or None,
        **({"reason": claim.reason} if claim.reason else {}),
        "false_after": steps if claim.status is Status.FALSE else None,
    }
