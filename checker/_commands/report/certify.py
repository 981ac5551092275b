"""What `certify` prints, and its JSON document."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any, Final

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
from tidegauge.checker._commands.report.proofs.caveats import learned_text, objections
from tidegauge.checker._commands.report.proofs.induction import (
    fitted,
    induction_document,
    induction_lines,
    review_lines,
)
from tidegauge.checker._commands.report.suggestion import suggestion_lines
from tidegauge.checker._core.results.certify.result import Certification, Claim, Status
from tidegauge.checker._explain.story import tell_briefly
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec._internal.meaning import idle_caveats, sizes_text
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import option_of
from tidegauge.checker.spec.shipped import shipped_specs
from tidegauge.checker.spec.user_protocol import PROTOCOL
from tidegauge.checker.spec.wording import bounds_text, in_words, rules_text

CERTIFICATION: Final = "tidegauge/certification/1"


def certify_report(
    found: Certification, width: int, every_lemma: bool = False, *, _short: bool = False
) -> Iterator[Line]:
    yield from wrapped(_headline(found), width, Style.GOOD if found.is_proved else Style.WARNING)
    for name, steps in _expected_violations(found).items():
        yield from wrapped(f"This is expected: the spec records a {steps}-step counterexample to {name}.", width)
    yield BLANK
    yield from _summary(found, width, _short)
    yield BLANK
    yield from _table(found.invariants, width)
    for one in (one for one in found.invariants if one.is_proved):
        text = found._design.text(CaveatKind.SKIPS, name=one.name)
        yield from wrapped(text and f"{one.name} {text}.", width, Style.WARNING, "  ")
    is_refuted = any(each.trace for each in found.invariants)
    if trace := found._refutation:
        claim = trace.predicate.name if is_refuted else f"The lemma {found.cause}"
        yield from (BLANK, *wrapped(f"{claim} is false after these steps:", width, Style.HEADING))
        yield from (each for each in tell_briefly(trace, width) if each != BLANK)
    if found._review and not is_refuted:
        yield from (BLANK, *review_lines(found._review, width))
    elif found.counterexample and not is_refuted:
        yield from induction_lines(found.counterexample, width)
    unproved = [each for each in found.lemmas if not each.is_proved]
    if found.any_size:  # the others were only given up with these
        unproved = [each for each in unproved if each.reason or each.status is not Status.UNKNOWN]
    if every_lemma and found.lemmas:
        yield from (BLANK, line("Lemmas", Style.HEADING))
        for each in found.lemmas:
            yield from _table([each], width)
            yield from wrapped(each.summary, width, Style.FAINT, "    ")
    elif unproved and not (found.is_proved or is_refuted or found._review):
        yield from (BLANK, line("Lemmas that are not proved", Style.HEADING), *_table(unproved, width))
    if not found.is_proved:
        yield from _advice(found, width)
    if found.suggestion:
        yield from (BLANK, *suggestion_lines(found.suggestion, width))


def _expected_violations(found: Certification) -> dict[str, int]:
    """The unproved invariants for which the spec expects a counterexample, with its length."""
    expected = {each.name: found.spec.expect[each.name] for each in found.unproved if each.name in found.spec.expect}
    return {name: each.steps for name, each in expected.items() if each.steps is not None}


def _headline(found: Certification) -> str:
    claims = found.unproved or found.invariants
    names = listed([each.name for each in claims]) if len(claims) <= 2 else count_text(len(claims), "invariants")
    fixed = [in_words({name: n}) for name, n in found.spec.stated_bounds().items() if name not in found.any_size]
    sizes = f" for all sizes with {listed(fixed)}" if found.any_size else ""
    if found.is_proved:
        hold = agreeing(len(claims), "hold")
        proved = f"PROVED: {found.spec.name}. {names} {hold}{sizes or ' in every reachable state at these bounds'}."
        caveats = learned_text(found._learned, found.spec), *objections(idle_caveats(found._idle, found._unseen))
        untested = f"Whether every action can run is not known: {found.stopped.text}." if found.stopped else ""
        return " ".join(filter(None, (proved, found._design.caveat, *caveats, untested)))
    for each in (each for each in found.invariants if each.trace):
        where = bounds_text(found.search.spec if found.search and not found._is_deep else found.spec)
        return f"NOT PROVED: {found.spec.name}. {each.name} is false{f' with {where}' if where else ''}."
    what = f"of {names}" if found.unproved else "that every value stays in its domain"
    stopped = f": {found.stopped.text}" if found.stopped else ""
    return f"NOT PROVED: {found.spec.name}. No inductive proof {what} was found{sizes}{stopped}."


def _summary(found: Certification, width: int, short: bool) -> Iterator[Line]:
    spec = found.spec
    search = found.search
    is_brief = short and found.is_proved
    yield from labelled("rules", "" if is_brief else spec.title, width)
    yield from labelled("built on" if spec.built_on else "changed", rules_text(spec), width)
    yield from labelled("merges", found._design.text(CaveatKind.MERGES), width)
    yield from labelled("assumes", "" if found.is_proved else found._design.text(CaveatKind.ASSUMES), width)
    yield from labelled("bounds", sizes_text(spec, found.any_size), width)
    yield from labelled("warning", " ".join(found._warnings), width, Style.WARNING)
    yield from labelled("custom code", found._design.intended, width)
    if found.steps and not is_brief:
        proved = sum(each.is_proved for each in found.lemmas)
        written = "none written" if found._learned else "none"
        if found.lemmas:
            written = f"{proved} of {len(found.lemmas)} proved"
        if found.is_proved and proved < len(found.lemmas):
            written += (
                "; the others are needed in part or not at all" if found._learned else "; the others are not needed"
            )
        yield from labelled("lemmas", written, width)
        group = "" if found.any_size else f", {found.group}"
        rest = f"; the others follow by symmetry{group}" if found.steps_checked < found.steps else ""
        yield from labelled("steps", f"{found.steps_checked:,} of {found.steps:,} checked{rest}", width)
        yield from labelled("domains", "no value leaves its domain" if found.in_domains else "not proved", width)
    elif found.obstacle:
        yield from labelled("domains", found.obstacle, width)
    if search:
        extent = f"{count_text(search.states, 'states')}, {'complete' if search.complete else 'not complete'}"
        result = f"model error: {search.fault}" if search.fault else extent
        yield from labelled("searched", "; ".join(filter(None, (bounds_text(search.spec), result))), width)
    phases = ", ".join(f"{name} {seconds_text(spent)}" for name, spent in found.phases.items())
    yield from labelled("time", "" if short else f"{seconds_text(sum(found.phases.values()))} ({phases})", width)


def _table(claims: Sequence[Claim], width: int) -> Iterator[Line]:
    rows = [[plain(each.name), (_status(each), Style.GOOD if each.is_proved else Style.WARNING)] for each in claims]
    yield from fitted(rows, width, "  ")


def _status(claim: Claim) -> str:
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


def _is_only_liveness(found: Certification) -> bool:
    is_untried = found.any_size and not (found.counterexample or found.obstacle or found.stopped)  # it had no goal
    return bool(found.in_domains or is_untried) and {each.status for each in found.unproved} == {Status.LIVENESS}


def _advice(found: Certification, width: int) -> Iterator[Line]:
    yield BLANK
    if any(each.status is Status.FALSE for each in found.invariants):
        advice = "There is a real counterexample. To see it in full:"
    elif _expected_violations(found):
        advice = "To see the counterexample that the spec expects:"
    elif _is_only_liveness(found):
        advice = "Only liveness is open. To check it within bounds:"
    else:
        advice = "A failed proof is not a violation. To search for a real counterexample:"
        if found.any_size and not found.counterexample and not found.stopped:
            hint = "A fault may begin only at a large epoch, offset or count, or the solver may need another lemma."
            yield from wrapped(hint, width)
        if found.counterexample and not (found._refutation or found._review):
            yield from wrapped("If the first state is unreachable, add a lemma that excludes it.", width)
            if found.any_size and found.spec.code:
                yield from wrapped("Without --all-sizes, certify may learn one for you to generalise.", width)
    if command := check_command(found):
        yield from (*wrapped(advice, width), line(command, margin="  "))


def check_command(found: Certification) -> str:
    """The search for a real counterexample: at the small bounds if one is known there or no search fits the proof's.
    Empty if everything is proved, or if the protocol has no spec file."""
    if found.is_proved or found.spec.written_source is None:
        return ""
    refuted = [each for each in found.invariants if each.trace]
    spec = found.search.spec if found.search and (refuted or not found.searchable) else found.spec
    spec = found.spec if found._is_deep and found.searchable else spec
    is_shipped = (
        spec.name in shipped_specs() and shipped_specs()[spec.name].resolve() == Path(spec.path or "").resolve()
    )
    words = ["tidegauge", "check", spec.name if is_shipped else str(spec.path)]
    written = found.spec.written_source.bounds()
    is_custom = PROTOCOL in spec.model_document()
    too_large: tuple[str, ...] = ()
    if _is_only_liveness(found):  # liveness needs every state in memory
        too_large = (*SIZES, *COUNTS)
    if found.search or found.searchable:
        for name, value in spec.used_bounds().items():
            if value != written.get(name) and name not in too_large:
                words += ["--set", f"{name}={value}"] if is_custom else [option_of(name), str(value)]
    for name, rule in spec.changed_features.items():
        words += ["--set", f"{name}={rule}"]
    for each in refuted or found.unproved:
        words += ["--invariant", each.name]
    if found._is_deep:
        return shlex.join([*words, "--method", "quick"])
    is_live = any(each.status is Status.LIVENESS for each in found.invariants)
    return shlex.join(words if is_live else [*words, "--fail-fast"])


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
        "invariants": [_claim_document(each) for each in found.invariants],
        "lemmas": [_claim_document(each) for each in found.lemmas],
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
