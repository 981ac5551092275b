"""Compares what a spec expects with what its check found.

If the spec has `Durability = "holds"` and the check finds a counterexample, the result is a `Finding` of the kind
`VIOLATED`: "Durability is violated in 9 steps; the spec expects: holds". Only a clear pass counts. A search that hit a
limit, or a model in which nothing can happen, is inconclusive.

`judge` gives a finding for each invariant, state count, witness (a condition that some run must reach) and idle (never
enabled) action. Nothing is run or printed here. The raw keys of the user's TOML file are in `spec.document.data`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.base.text import count_text, listed, steps_text
from tidegauge.checker.base.verdict import ReasonKind, Stopped, Verdict
from tidegauge.checker.core.result.finding_kinds import About, Finding, FindingKind
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import advise_on_unselected, scope_text
from tidegauge.checker.core.result.outcome import PROOF, SKIPPED, Explored, InvariantOutcome, Outcome
from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec import LEAST_COUNT, Spec
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.model.errors import SourceLocation, SpecError

_CAN_RUN: Final = "is listed under never_enabled, but can run"


def require_expectations(spec: Spec) -> None:
    """Raise `SpecError`, with the line, for a spec that leaves open what it expects: it could not fail."""
    missing = [name for name in spec.invariants if name not in spec.expect]
    if missing:
        raise SpecError(
            f"there is no expected result for {listed(missing)}",
            where=spec.place_of(missing[0]),
            why="Without one, the gate could never fail",
            instead=f'Write {missing[0]} = "holds" or {{ violated = n }} under [expect]',
        )
    if spec.exact_counts and spec.counts is None:
        raise SpecError(
            'counts = "exact" needs expected counts, but the spec has none',
            where=spec.place("gate", "counts"),
            instead="Write them under [expect.counts]",
        )


def judge(spec: Spec, outcome: Outcome, findings: Findings, unreduced: Explored | None = None) -> tuple[Finding, ...]:
    """Return a finding for each expectation. The outcome's `never_enabled` must name all idle actions, declared or
    not. `unreduced` has the counts of a second search without symmetry.
    """
    if outcome.explored.stopped is Stopped.SCENARIO:  # nothing else was checked
        violated = (
            _judge_invariant(spec, outcome, findings, invariant)
            for invariant in outcome.invariants
            if invariant.verdict is Verdict.VIOLATED
        )
        return (*_judge_scenarios(outcome), *violated)
    return (
        *_judge_scenarios(outcome),
        *_inconclusive_findings(spec, outcome),
        *(_judge_invariant(spec, outcome, findings, invariant) for invariant in outcome.invariants),
        *_judge_counts(spec, outcome, unreduced),
        *_judge_witnesses(spec, outcome),
        *_judge_actions(spec, outcome),
    )


def _judge_scenarios(outcome: Outcome) -> Iterator[Finding]:
    for name, _, place, failure, remark, is_skipped in outcome._scenarios:
        if failure:
            kind = FindingKind.SCENARIO
            fact = f"fails: {failure}"
        elif is_skipped:
            kind = FindingKind.UNSELECTED
            fact = f"is skipped: {remark}"
        else:
            kind = FindingKind.PASSED
            fact = f"passes: {remark}" if remark else "passes"
        yield Finding(kind, f"The scenario {name} {fact}", f"scenario {name}", place)


def _name_finding(
    about: About, name: str, kind: FindingKind, text: str, place: SourceLocation | None = None, expected: str = ""
) -> Finding:
    return Finding(kind, text, name, place, about=about, expected=expected)


def leave_undecided(spec: Spec, why: str) -> tuple[Finding, ...]:
    """Return the findings of a spec whose check did not finish."""
    return tuple(
        _name_finding(About.INVARIANT, name, FindingKind.INCONCLUSIVE, f"is inconclusive: {why}", spec.place_of(name))
        for name in spec.invariants
    )


def warn_of_idle_actions(spec: Spec, outcome: Outcome, restricted_actions: Sequence[str]) -> Iterator[Finding]:
    """Yield what is known or suspected of idle actions, beyond what `judge` says."""
    # Some shipped actions cannot run at some bounds, and are normally excused. That does not go for those that the
    # user's code may have blocked. After a complete search, `_judge_actions` fails the other idle ones.
    for name in restricted_actions if outcome.explored.complete else outcome.never_enabled:
        if name not in spec.never_enabled and not outcome.explored.steps_taken.get(name):
            text = "is never enabled with your code: correct the code, increase the bounds, or list the action"
            yield _name_finding(About.ACTION, name, FindingKind.IDLE_ACTION, f"{text} under never_enabled")
    # Warn of actions that are declared idle but known to run, unless `_judge_declared_idle` already fails them.
    for name in outcome._seen:
        if name in spec.never_enabled and not outcome.explored.steps_taken.get(name) and not _must_confirm_idle(spec):
            place = _locate_list_entry(spec, "never_enabled", name)
            yield _name_finding(About.ACTION, name, FindingKind.NOT_IDLE, _CAN_RUN, place)
    for name in outcome._unseen:
        text = "was neither seen to run nor shown to be never enabled; `tidegauge check --coverage` decides that"
        yield _name_finding(About.ACTION, name, FindingKind.UNSEEN_ACTION, text)


def _inconclusive_findings(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    """The reasons for an inconclusive result; missing witnesses have findings of their own."""
    place = spec.place("bounds")
    for reason in outcome.reasons:
        if reason.kind is not ReasonKind.WITNESS:
            is_cut_short = reason.stopped and reason.stopped is outcome.explored.stopped
            yield Finding(
                FindingKind.CUT_SHORT if is_cut_short else FindingKind.INCONCLUSIVE, reason.text, SEARCH, place
            )


def _describe_stop(outcome: Outcome) -> str:
    """Empty for a complete search."""
    return outcome.explored.stopped.text if outcome.explored.stopped else ""


def _has_state_changes(explored: Explored) -> bool:
    has_only_one_state = explored.single
    return explored.complete and not has_only_one_state and explored.generated > 0


# Invariants


def _judge_invariant(spec: Spec, outcome: Outcome, findings: Findings, invariant: InvariantOutcome) -> Finding:
    kind, fact = _classify_verdict(spec, outcome, findings, invariant)
    expected = (
        ""
        if kind in (FindingKind.PASSED, FindingKind.NOTHING_EXPECTED, FindingKind.UNEXERCISED_PROPERTY)
        else _describe_expectation(spec, invariant.name)
    )
    return _name_finding(About.INVARIANT, invariant.name, kind, fact, spec.place_of(invariant.name), expected)


def _describe_expectation(spec: Spec, name: str) -> str:
    return spec.expect[name].text if name in spec.expect else ""


def _classify_verdict(
    spec: Spec, outcome: Outcome, findings: Findings, invariant: InvariantOutcome
) -> tuple[FindingKind, str]:
    """Return how a property's verdict compares with the expectation, and the text for it."""
    # A property of whole runs, such as liveness, may have its own reason for being undecided.
    if invariant.verdict is Verdict.INCONCLUSIVE and invariant.is_about_runs and invariant.remark:
        kind = FindingKind.CUT_SHORT if invariant.remark == SKIPPED else FindingKind.INCONCLUSIVE
        return kind, f"is inconclusive: {invariant.remark}"
    if invariant.verdict is Verdict.INCONCLUSIVE:
        return FindingKind.CUT_SHORT, f"is inconclusive: {_describe_stop(outcome)}. {outcome._account.failure}".rstrip(
            ". "
        )
    # A search in which nothing happens shows nothing. That does not affect a proof, or a property of whole runs that
    # was checked separately, at its own bounds.
    is_searched = invariant.method != PROOF and not (invariant.is_about_runs and invariant._bounds)
    if invariant.verdict is Verdict.HOLDS and is_searched and not _has_state_changes(outcome.explored):
        return FindingKind.INCONCLUSIVE, "is inconclusive: no action changes the state"
    steps = None if invariant.verdict is Verdict.HOLDS else invariant.steps
    text = _describe_verdict(spec, outcome, findings, invariant, steps)
    return _compare_with_expectation(spec, outcome, invariant, steps), text


def _describe_verdict(
    spec: Spec, outcome: Outcome, findings: Findings, invariant: InvariantOutcome, steps: int | None
) -> str:
    """Return "is violated in 9 steps", or "holds" if `steps` is None, followed by the limits of that verdict."""
    # `exercise` also says whether the bounds reach the case that the invariant is about.
    holds = invariant.exercise.text if invariant.exercise else "holds"
    text = holds if steps is None else f"is violated in {steps_text(steps)}"
    text = text if invariant.unexercised else f"{text} {scope_text(invariant._bounds)}".rstrip()
    if steps is None and (message_limits := findings.text(FindingKind.IN_FLIGHT)):
        text += f", with {message_limits}"
    if invariant.method == PROOF and outcome._account.learned:
        text += ", by learned lemmas"
    if outcome._is_sampled(invariant.name):
        text += ", but a shorter trace may exist"
    if advice := advise_on_unselected(spec, invariant.name):
        text += f". {advice}"
    return text


def _compare_with_expectation(
    spec: Spec, outcome: Outcome, invariant: InvariantOutcome, steps: int | None
) -> FindingKind:
    """Compare a counterexample of so many `steps`, or None for "holds", with what the spec expects.

    A spec expects "holds", "not exercised", a shortest length as in `{ violated = 9 }`, or a run.
    """
    expected = spec.expect.get(invariant.name)
    if steps is not None and invariant.name not in spec.invariants:  # a stuck state, which is sought unasked
        return FindingKind.VIOLATED
    # A sampled trace may be longer than needed, so it can neither supply a missing length nor confirm an expected one.
    is_sampled = outcome._is_sampled(invariant.name)
    if expected is None:
        return FindingKind.INCONCLUSIVE if is_sampled else FindingKind.NOTHING_EXPECTED
    expects_run = bool(expected._run)
    expects_length = expected.steps is not None and not expects_run
    if is_sampled and expects_length:
        return FindingKind.INCONCLUSIVE
    if steps is None and expected.steps is None and bool(invariant.unexercised) != expected._is_unexercised:
        return FindingKind.UNEXERCISED_PROPERTY if invariant.unexercised else FindingKind.HOLDS
    ends_stuck = invariant._is_stall  # no method finds the shortest such trace, so any length will do
    if steps == expected.steps or (expects_run and steps is not None) or (expected.steps and ends_stuck):
        return FindingKind.PASSED
    if steps is None:
        return FindingKind.HOLDS
    return FindingKind.VIOLATED if expected.steps is None else FindingKind.LENGTH


# Counts


def counted(outcome: Outcome, unreduced: Explored | None = None) -> dict[str, int]:
    """The known counts of the spec. With symmetry the search counts states up to symmetry, and only their successors;
    without it, all states and all successors."""
    explored = outcome.explored
    if not explored.complete:
        return {}
    full_search = explored if outcome.symmetry.order == 1 else unreduced
    sizes = {"depth": explored.depth}
    if outcome.symmetry.order > 1:
        sizes["orbits"] = explored.distinct
    if full_search is not None and full_search.complete:
        sizes |= {"distinct": full_search.distinct, "generated": full_search.generated}
    return sizes


def _judge_counts(spec: Spec, outcome: Outcome, unreduced: Explored | None) -> Iterator[Finding]:
    sizes = counted(outcome, unreduced)
    # The keys of `LEAST_COUNT` are the names of the counts that a spec may expect.
    for name in LEAST_COUNT:
        expected = getattr(spec.counts, name) if spec.counts else None
        # Skip a count that a complete search does not compute, unless the spec demands exact counts.
        if expected is not None and (spec.exact_counts or name in sizes or not outcome.explored.complete):
            yield _judge_count(spec, name, expected, sizes.get(name), outcome)


def _judge_count(spec: Spec, name: str, expected: int, size: int | None, outcome: Outcome) -> Finding:
    place = spec.place("expect", "counts", name)
    if size is None:
        why = _describe_stop(outcome) or "this search does not compute it"
        return _name_finding(About.COUNT, name, FindingKind.CUT_SHORT, f"is not known: {why}", place)
    if size == expected:
        return _name_finding(About.COUNT, name, FindingKind.PASSED, f"is {size:,}", place)
    return _name_finding(About.COUNT, name, FindingKind.COUNTS, f"is {size:,}", place, f"{expected:,}")


# Witnesses and actions


def _judge_witnesses(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    for name, steps in outcome.witnesses.items():
        place = _locate_list_entry(spec, "reachable", name)
        if steps is not None:
            yield _name_finding(About.WITNESS, name, FindingKind.PASSED, f"is reached in {steps_text(steps)}", place)
        elif outcome.explored.complete:
            text = "is not reached at these bounds, so the result may be vacuous"
            yield _name_finding(About.WITNESS, name, FindingKind.UNREACHED, text, place)
        else:
            text = f"is not reached so far: {_describe_stop(outcome)}"
            yield _name_finding(About.WITNESS, name, FindingKind.CUT_SHORT, text, place)


def _judge_actions(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    """A complete search shows which actions are idle; any search can show that one is not."""
    if outcome.explored.complete:
        for name in outcome.never_enabled:
            if name not in spec.never_enabled:
                text = "is never enabled: list it under never_enabled, or increase the bounds"
                yield _name_finding(About.ACTION, name, FindingKind.IDLE_ACTION, text, spec.place("bounds"))
    # A list inherited from a shipped spec is about that spec's bounds, so a check for all sizes ignores it.
    is_inherited = outcome.method == ALL_SIZES and spec.document._is_shipped("never_enabled")
    if not is_inherited:
        for name in spec.never_enabled:
            yield from _judge_declared_idle(spec, outcome, name)


def _judge_declared_idle(spec: Spec, outcome: Outcome, name: str) -> Iterator[Finding]:
    """Test the spec's claim that this action never runs.

    The last two branches are for a check that reached its verdicts without a complete search, which leaves the claim
    open unless the action was seen to run in some other way.
    """
    place = _locate_list_entry(spec, "never_enabled", name)
    times_taken = outcome.explored.steps_taken.get(name, 0)
    if times_taken:
        text = f"is listed under never_enabled, but is taken {count_text(times_taken, 'times')}"
        yield _name_finding(About.ACTION, name, FindingKind.NOT_IDLE, text, place)
    elif outcome.explored.complete or name in outcome.never_enabled:
        yield _name_finding(About.ACTION, name, FindingKind.PASSED, "is never enabled, as declared", place)
    elif not outcome.explored.is_sufficient:  # the search was cut short, and not just made needless by a proof
        text = f"is declared never enabled, but the search is incomplete: {_describe_stop(outcome)}"
        yield _name_finding(About.ACTION, name, FindingKind.CUT_SHORT, text, place)
    elif _must_confirm_idle(spec) and name in outcome._seen:
        yield _name_finding(About.ACTION, name, FindingKind.NOT_IDLE, _CAN_RUN, place)
    elif _must_confirm_idle(spec):
        text = 'is declared never enabled, which auto could not show: remove it, or write method = "search"'
        yield _name_finding(About.ACTION, name, FindingKind.INCONCLUSIVE, text, place)


def _must_confirm_idle(spec: Spec) -> bool:
    """Return whether `never_enabled` must be confirmed for a pass, even if a proof has replaced the search.

    That is so if the user has written both the list and the `method` that skips the search. A user who inherits either
    has not chosen that combination, and gets at most a warning.
    """
    is_shipped = bool(spec.section)
    return spec._is_in_own_file("never_enabled") and spec._is_in_own_file("method") and not is_shipped


def _locate_list_entry(spec: Spec, key: str, name: str) -> SourceLocation | None:
    """The line on which a list of the spec names something. A list that is not in the file has no line."""
    names: Sequence[object] = spec.document.data.get(key, [])
    return spec.place(key, names.index(name)) if name in names else spec.place(key)
