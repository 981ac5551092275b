"""Tells the user whether `tidegauge certify` has proved their invariants, and if not, what to try next.

The proof is by induction: the invariants and their helper lemmas (together, the claims) hold initially, and every step
preserves them. It can fail because the design has a bug, or merely because a lemma is missing. A search at small bounds
then tries to tell which. So the report has these outcomes:

    proved                  "PROVED", with what the model assumes or leaves out (from `_design`)
    an invariant is false   the steps that violate it
    a lemma is false        the steps that violate it, and help to repair the proof
    nothing is refuted      help to repair the proof
    only liveness is open   a pointer to `check`, since induction cannot decide liveness

A failure ends with a command to copy, such as `tidegauge check … --invariant Durability`. `certify_report` writes the
text, `check_command` that command, and `certification_document` the JSON.

With `--all-sizes`, `any_size` names the bounds, such as the log's length, for whose every value the proof is to hold.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.limits import describe_phase
from tidegauge.checker._base.shipped_files import shipped_specs
from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Style,
    agreeing,
    count_text,
    labelled,
    line,
    listed,
    plain,
    seconds_text,
    steps_text,
    wrapped,
)
from tidegauge.checker._commands.report.proofs.caveats import format_objections, learned_text
from tidegauge.checker._commands.report.proofs.induction import (
    fitted,
    induction_document,
    induction_lines,
    review_lines,
)
from tidegauge.checker._commands.report.suggestion import suggestion_lines
from tidegauge.checker._core.results.certify.result import Certification, Claim, Status
from tidegauge.checker._explain.trace_text import step_lines
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec._internal.meaning import sizes_text, spec_display_name, unused_action_caveats
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import option_of
from tidegauge.checker.spec.user_protocol import PROTOCOL
from tidegauge.checker.spec.wording import bounds_text, in_words, rules_text

CERTIFICATION: Final = "tidegauge/certification/1"


def certify_report(
    found: Certification, width: int, every_lemma: bool = False, *, _short: bool = False
) -> Iterator[Line]:
    """Yield the headline, a table of facts, each invariant's status, and then the reason for a failure."""
    yield from wrapped(_format_headline(found), width, Style.GOOD if found.is_proved else Style.WARNING)
    for name, steps in _expected_violations(found).items():
        yield from wrapped(f"This is expected: the spec records a {steps}-step counterexample to {name}.", width)
    yield BLANK
    yield from _format_summary(found, width, _short)
    yield BLANK
    yield from _format_claims(found.invariants, width)
    # Warn where a proved invariant leaves out cases that a stronger invariant would cover.
    for invariant in (invariant for invariant in found.invariants if invariant.is_proved):
        text = found._design.text(CaveatKind.SKIPS, name=invariant.name)
        yield from wrapped(text and f"{invariant.name} {text}.", width, Style.WARNING, "  ")
    is_refuted = any(invariant.trace for invariant in found.invariants)
    if trace := found._refutation:  # a real run that violates an invariant, or else the lemma at which the proof failed
        claim = trace.predicate.name if is_refuted else f"The lemma {found.cause}"
        yield from (BLANK, *wrapped(f"{claim} is false after these steps:", width, Style.HEADING))
        yield from step_lines(trace, width)
    # Unless an invariant is really false, help to repair the proof.
    lemma_advice = found._review
    failing_step = found.counterexample  # from a state that may be unreachable
    if lemma_advice and not is_refuted:
        yield from (BLANK, *review_lines(lemma_advice, width))
    elif failing_step and not is_refuted:
        yield from induction_lines(failing_step, width)
    unproved = [lemma for lemma in found.lemmas if not lemma.is_proved]
    if found.any_size:
        # A failed proof for all sizes also leaves blameless lemmas "unknown". List only those that failed themselves.
        unproved = [lemma for lemma in unproved if lemma.reason or lemma.status is not Status.UNKNOWN]
    # List all lemmas on request. Otherwise list the unproved ones, unless a violation or advice was shown above.
    if every_lemma and found.lemmas:
        yield from (BLANK, line("Lemmas", Style.HEADING))
        for lemma in found.lemmas:
            yield from _format_claims([lemma], width)
            yield from wrapped(lemma.summary, width, Style.FAINT, "    ")
    elif unproved and not (found.is_proved or is_refuted or lemma_advice):
        yield from (BLANK, line("Lemmas that are not proved", Style.HEADING), *_format_claims(unproved, width))
    if not found.is_proved:
        yield from _suggest_next_step(found, width)
    # Lemmas that the checker found by itself are offered as Python source.
    if found.suggestion:
        yield from (BLANK, *suggestion_lines(found.suggestion, width))


def _expected_violations(proof: Certification) -> dict[str, int]:
    """The unproved invariants for which the spec expects a counterexample, with its length."""
    expected = {
        claim.name: proof.spec.expect[claim.name] for claim in proof.unproved if claim.name in proof.spec.expect
    }
    return {name: expectation.steps for name, expectation in expected.items() if expectation.steps is not None}


def _format_headline(proof: Certification) -> str:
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
        # Mention lemmas that were inferred automatically, and the user's actions that never run (`_idle`) or were not
        # seen to run (`_unseen`), since the proof may then be vacuous.
        caveats = (
            learned_text(proof._learned, proof.spec),
            *format_objections(unused_action_caveats(proof._idle, proof._unseen)),
        )
        untested = f"Whether every action can run is not known: {proof.stopped.text}." if proof.stopped else ""
        return " ".join(filter(None, (proved, proof._design.caveat, *caveats, untested)))
    for claim in (claim for claim in proof.invariants if claim.trace):
        # Name the small search's bounds, unless the violation was found only at the proof's own (`_is_deep`).
        where = bounds_text(proof.search.spec if proof.search and not proof._is_deep else proof.spec)
        return f"NOT PROVED: {spec_display_name(proof.spec)}. {claim.name} is false{f' with {where}' if where else ''}."
    # If every invariant is proved, what failed is the side condition that no variable leaves its declared range.
    what = f"of {names}" if proof.unproved else "that every value stays in its domain"
    stopped = f": {proof.stopped.text}" if proof.stopped else ""
    return f"NOT PROVED: {spec_display_name(proof.spec)}. No inductive proof {what} was found{sizes}{stopped}."


def _format_summary(proof: Certification, width: int, short: bool) -> Iterator[Line]:
    """Yield the table under the headline: which model was checked, how far the proof got, and how long it took."""
    spec = proof.spec
    search = proof.search
    is_brief = short and proof.is_proved
    yield from labelled("rules", "" if is_brief else spec.title, width)
    yield from labelled("built on" if spec.built_on else "changed", rules_text(spec), width)
    # Say where the model takes several of Kafka's steps as one, which can hide a bug.
    yield from labelled("merges", proof._design.text(CaveatKind.MERGES), width)
    # After a success, the assumptions are already in the headline.
    yield from labelled("assumes", "" if proof.is_proved else proof._design.text(CaveatKind.ASSUMES), width)
    yield from labelled("bounds", sizes_text(spec, proof.any_size), width)
    yield from labelled("warning", " ".join(proof._warnings), width, Style.WARNING)
    # Say what the user's code changes, and what it rules out on purpose.
    yield from labelled(proof._design.subject, proof._design.intended, width)
    if proof.steps and not is_brief:
        proved = sum(lemma.is_proved for lemma in proof.lemmas)
        lemma_text = "none written" if proof._learned else "none"
        if proof.lemmas:
            lemma_text = f"{proved} of {len(proof.lemmas)} proved"
        if proof.is_proved and proved < len(proof.lemmas):
            lemma_text += (
                "; the others are needed in part or not at all" if proof._learned else "; the others are not needed"
            )
        yield from labelled("lemmas", lemma_text, width)
        group = "" if proof.any_size else f", {proof.group}"
        rest = f"; the others follow by symmetry{group}" if proof.steps_checked < proof.steps else ""
        yield from labelled("steps", f"{proof.steps_checked:,} of {proof.steps:,} checked{rest}", width)
        # `in_domains` says that no step is able to put a variable out of its range, which the induction relies on.
        yield from labelled("domains", "no value leaves its domain" if proof.in_domains else "not proved", width)
    elif proof.obstacle:
        # A proof for all sizes says here why it could not show that variables stay in range.
        yield from labelled("domains", proof.obstacle, width)
    if search:
        extent = f"{count_text(search.states, 'states')}, {'complete' if search.complete else 'not complete'}"
        result = f"model error: {search.fault}" if search.fault else extent
        yield from labelled("searched", "; ".join(filter(None, (bounds_text(search.spec), result))), width)
    phases = ", ".join(f"{describe_phase(name)} {seconds_text(spent)}" for name, spent in proof.phases.items())
    yield from labelled("time", "" if short else f"{seconds_text(sum(proof.phases.values()))} ({phases})", width)


def _format_claims(claims: Sequence[Claim], width: int) -> Iterator[Line]:
    rows = [
        [plain(claim.name), (_describe_status(claim), Style.GOOD if claim.is_proved else Style.WARNING)]
        for claim in claims
    ]
    yield from fitted(rows, width, "  ")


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


def _suggest_next_step(proof: Certification, width: int) -> Iterator[Line]:
    yield BLANK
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
            yield from wrapped(hint, width)
        if proof.counterexample and not (proof._refutation or proof._review):
            yield from wrapped("If the first state is unreachable, add a lemma that excludes it.", width)
            if proof.any_size and proof.spec.code:
                yield from wrapped("Without --all-sizes, certify may learn one for you to generalise.", width)
    if command := check_command(proof):
        yield from (*wrapped(advice, width), line(command, margin="  "))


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


def certification_document(found: Certification) -> dict[str, Any]:
    spec = found.spec
    search = found.search
    assumed = found._design.text(CaveatKind.ASSUMES)
    return {
        "schema": CERTIFICATION,
        "spec": spec.name,
        **spec.model_document(),
        "bounds": spec.all_bounds(),
        **({"all_sizes": list(found.any_size)} if found.any_size else {}),
        **({"assumes": assumed} if assumed else {}),
        "warnings": found._warnings,
        **found._design.document(),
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
