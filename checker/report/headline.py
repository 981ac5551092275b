"""Words the first paragraph of the report of `check`, such as `mine: VIOLATED. Durability is violated in 6 steps.`"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from tidegauge.checker.base.text import count_text, listed, steps_text
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Placement
from tidegauge.checker.core.result.meaning import Extent, spec_display_name
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.report.verdicts import describe_violations, name_stored_unit
from tidegauge.model.errors import ExitCode

#: The reasons to stop at a counterexample, which leave the other properties unchecked.
STOPS_AT_VIOLATION: Final = (Stopped.FIRST_FOUND, Stopped.REFUTED, Stopped.SCENARIO)


def join_sentences(*sentences: str) -> str:
    return " ".join(filter(None, sentences))


def name_result(verdict: Verdict, exit_code: ExitCode) -> str:
    """Return the word with which a headline begins."""
    return verdict.value.upper() if verdict.exit_code is exit_code else "NOT PASSED"


def write_headline(result: Result) -> str:
    return f"{spec_display_name(result.checked_spec)}: {_summarise_result(result)}"


def _summarise_result(result: Result) -> str:
    outcome = result.outcome
    if result.objections:
        return _summarise_objections(result)
    violated = [invariant for invariant in outcome.invariants if invariant.verdict is Verdict.VIOLATED]
    # The report says elsewhere which properties a counterexample has left unchecked.
    reasons = " ".join(reason.text for reason in outcome.reasons if reason.stopped not in STOPS_AT_VIOLATION)
    match outcome.verdict:
        case Verdict.VIOLATED if violated:
            return join_sentences(f"VIOLATED. {describe_violations(violated)}.", _describe_answers(outcome), reasons)
        case Verdict.VIOLATED if outcome.explored.stopped is Stopped.SCENARIO:
            return "FAILED in a scenario, so no property was checked."
        case Verdict.VIOLATED:  # No property is violated, so the failure is a condition that no run reaches.
            return join_sentences(_answer_query("NEVER REACHED", outcome), qualify_claim(result), reasons)
        case Verdict.INCONCLUSIVE:
            return join_sentences("INCONCLUSIVE.", explain_inconclusive(outcome))
        case Verdict.HOLDS if not outcome.invariants:
            return _answer_query("REACHED", outcome)
        case Verdict.HOLDS:
            return _summarise_pass(result)


def _summarise_objections(result: Result) -> str:
    start = name_result(result.verdict, result.exit_code)
    summaries = listed([*dict.fromkeys(objection.kind.summary for objection in result.objections)])
    if result.verdict is Verdict.VIOLATED:
        return f"{start}. No property is violated in your own cluster, but {summaries}."
    reasons = explain_inconclusive(result.outcome)
    return join_sentences(f"{start}. No counterexample was found, but {summaries}.", reasons)


def _summarise_pass(result: Result) -> str:
    """A pass must not look stronger than it is, so say how far it reaches, and whatever may make it mean little."""
    outcome = result.outcome
    findings = result.findings
    are_general = [invariant._extent in (Extent.ALL_SIZES, Extent.ANY_CLUSTER) for invariant in outcome.invariants]
    if all(are_general):
        scope = " for any number of records and leader epochs"
    elif any(are_general):
        scope = ", in part only within bounds"
    elif unbounded := result.checked_spec.unbounded:
        scope = f" for any number of {listed(unbounded)}, within the other bounds"
    else:
        scope = " within bounds" if result.checked_spec.stated_bounds() else ""
    return join_sentences(
        f"HOLDS{scope}.",
        _describe_answers(outcome),
        findings.restricting,
        findings.text(FindingKind.WEAKENED),
        object_to_pass(findings.caveats(Placement.HEADLINE)),
    )


def qualify_claim(result: Result) -> str:
    """Return the sentences on restrictions and assumptions, for a claim about all runs that has no rows for them."""
    findings = result.findings
    return join_sentences(findings.restricting, findings.assuming, findings.text(FindingKind.WEAKENED))


def object_to_pass(caveats: Iterable[Finding]) -> str:
    return " ".join(f"But {caveat.text}" for caveat in caveats)


def explain_inconclusive(outcome: Outcome) -> str:
    """Say why there is no verdict. One limit often ends several parts of a check, but is named only for the first."""
    sentences = []
    named_stops = set()
    for reason in outcome.reasons:
        sentences.append(reason.brief if reason.brief and reason.stopped in named_stops else reason.text)
        if reason.stopped:
            named_stops.add(reason.stopped)
    notes = outcome._account
    if notes.failure:
        step = "" if notes.obstacle else notes.failure  # the report shows the obstacle
        sentences += (step, "The design may be wrong, or its proof may lack a lemma.")
    return join_sentences(*sentences)


def _answer_query(start: str, outcome: Outcome) -> str:
    """Add the answers to a start such as `REACHED`. If one query is all that was asked, it needs no name."""
    if len(outcome.sought) != 1 or outcome.invariants:
        return join_sentences(f"{start}.", _describe_answers(outcome))
    steps = outcome.witnesses.get(outcome.sought[0])
    return f"{start}, in all {_count_states(outcome)}." if steps is None else f"{start} in {steps_text(steps)}."


def _describe_answers(outcome: Outcome) -> str:
    """Return a text such as `x == 2 is reached in 3 steps. x == 4 is true in none of 1,200 states.`"""
    lengths = {name: outcome.witnesses.get(name) for name in outcome.sought}
    reached = (f"{name} is reached in {steps_text(steps)}." for name, steps in lengths.items() if steps is not None)
    unreached = (f"{name} is true in none of {_count_states(outcome)}." for name in outcome.unreachable)
    return join_sentences(*reached, *unreached)


def _count_states(outcome: Outcome) -> str:
    return count_text(outcome.explored.distinct, name_stored_unit(outcome))
