"""Compares what a spec expects with what its check found, for the gate (the CI check in `gate.py`).

If the spec has `Durability = "holds"` and the check finds a counterexample, the result is a `Finding` of the kind
`VIOLATED`: "Durability is violated in 9 steps; the spec expects: holds". Only a clear pass counts. A search that hit a
limit, or a model in which nothing can happen, is inconclusive.

`judge` gives a finding for each invariant, state count, witness (a condition that some run must reach) and idle (never
enabled) action. `notices_of` gives the warnings, most of which `verdict.py` turns into failures.

Nothing is run or printed here. The raw keys of the user's TOML file are in `spec.document.data`.
"""

from __future__ import annotations

import enum
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker._base.text import count_text, listed, steps_text
from tidegauge.checker._base.verdict import ReasonKind, Stopped, Verdict
from tidegauge.checker._core.results.outcome import PROOF, Explored, InvariantOutcome, Outcome
from tidegauge.checker._core.trace import Trace
from tidegauge.checker.spec import LEAST_COUNT, Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind
from tidegauge.checker.spec._internal.keys import (
    RESTRICTS,
)
from tidegauge.checker.spec._internal.meaning import advise_on_unselected, scope_text
from tidegauge.checker.spec.load import KEYS
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model._internal.seen import saved_meanwhile
from tidegauge.model.errors import ExitCode, SourceLocation, SpecError
from tidegauge.model.language.protocol import Predicate


class Kind(enum.Enum):
    """The result for one expectation of a spec."""

    PASSED = "as wished"
    VIOLATED = "unexpectedly violated"
    HOLDS = "unexpectedly holding"
    # The counterexample is longer or shorter than expected.
    LENGTH = "different length"
    COUNTS = "different counts"
    # The spec states no expectation for the invariant.
    OPEN = "nothing expected"
    UNREACHED = "witness not reached"
    IDLE = "action never enabled"
    NOT_IDLE = "action enabled after all"
    INCONCLUSIVE = "inconclusive"
    ERROR = "error"
    # The bounds never reach the case that the invariant is about.
    UNEXERCISED = "not exercised"
    # It is unknown whether the action can run.
    UNSEEN = "action not seen"
    # Several of Kafka's steps are atomic in the model, which can hide a bug.
    MERGED = "merged steps"
    UNLIMITED = "bound ignored"
    OUTDATED = "outdated expectation"
    # The user's code forbids steps, and the spec does not say so.
    RESTRICTED = "undeclared restriction"
    # It forbids steps, as the spec declares.
    CHANGED = "custom code"
    # It is unknown what the user's code forbids.
    UNCOMPARED = "custom code not compared"
    AMBIGUOUS = "ambiguous code"
    MISNAMED = "wrong name"
    UNHANDLED = "handler never runs"
    UNSELECTED = "property not selected"
    UNUSED = "code not used"
    CANNOT_FAIL = "cannot fail"
    ASSUMED = "undeclared assumption"
    SCENARIO = "failed scenario"
    # A simplification in the model may be unsafe after the user's edit.
    UNPROVED_SHORTCUT = "unproved shortcut"
    # There is a violation with another number of replicas or min ISR.
    OTHER_CLUSTER = "other cluster"


class About(enum.Enum):
    """What a finding is about."""

    INVARIANT = "invariant"
    COUNT = "count"
    WITNESS = "witness"
    ACTION = "action"
    SPEC = "spec"


#: The first of these exit codes that occurs wins: an internal error, a spec that could not be judged, an unexpected
#: result, an inconclusive result.
PRECEDENCE: Final = (
    ExitCode.INTERNAL_ERROR,
    ExitCode.MISTAKE,
    ExitCode.FAILED,
    ExitCode.INCONCLUSIVE,
)


_CAN_RUN: Final = "is listed under never_enabled, but can run"


@dataclass(frozen=True, slots=True)
class Finding:
    """`fact` is what was found, a clause without its subject: `is violated in 9 steps`. `expected` is what the spec
    says instead, `place` the line of the spec that it is about; both where there are any."""

    about: About
    name: str
    kind: Kind
    fact: str
    place: SourceLocation | None = None
    expected: str = ""

    @property
    def text(self) -> str:
        """`is violated in 9 steps; the spec expects: holds`."""
        return f"{self.fact}; the spec expects: {self.expected}" if self.expected else self.fact

    @property
    def passed(self) -> bool:
        return self.kind is Kind.PASSED

    @property
    def is_inconclusive(self) -> bool:
        return self.kind is Kind.INCONCLUSIVE

    @property
    def sentence(self) -> str:
        """The text with its subject."""
        return f"{self.name} {self.text}" if self.about is not About.SPEC else self.text


@dataclass(frozen=True, slots=True)
class SpecResult:
    """One spec and its findings. `spec` and `outcome` are missing if it could not be loaded or its check did not
    finish; `code` is the exit code of an error. `traces` are the texts of trace files, by invariant; `counterexamples`
    are the unexpected ones. `predicates` are what the spec's names mean, `counted` the sizes that were found. `seconds`
    is how long it took, `cached` whether that was an earlier run. `notices` are reported without failing it."""

    name: str
    file: str
    findings: tuple[Finding, ...]
    spec: Spec | None = None
    outcome: Outcome | None = None
    traces: Mapping[str, str] = field(default_factory=dict)
    counterexamples: Mapping[str, Trace] = field(default_factory=dict)
    predicates: Mapping[str, Predicate] = field(default_factory=dict)
    counted: Mapping[str, int] = field(default_factory=dict)
    seconds: float = 0.0
    cached: bool = False
    code: ExitCode = ExitCode.PASSED
    notices: tuple[Finding, ...] = ()

    @property
    def surprises(self) -> tuple[Finding, ...]:
        """The findings that are not as expected, in the order of the spec."""
        return tuple(finding for finding in self.findings if not finding.passed)

    @property
    def exit_code(self) -> ExitCode:
        if self.code:
            return self.code
        if any(not finding.is_inconclusive for finding in self.surprises):
            return ExitCode.FAILED
        return ExitCode.INCONCLUSIVE if self.surprises else ExitCode.PASSED


@dataclass(frozen=True, slots=True)
class Gate:
    """Every spec that was to be judged, by name. `skipped` are TOML files that are no specs; `remarks` say what else
    was left out, each in a sentence."""

    specs: tuple[SpecResult, ...]
    skipped: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()

    @property
    def exit_code(self) -> ExitCode:
        codes = {spec_result.exit_code for spec_result in self.specs}
        return next((code for code in PRECEDENCE if code in codes), ExitCode.PASSED)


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


def judge(spec: Spec, outcome: Outcome, unreduced: Explored | None = None) -> tuple[Finding, ...]:
    """Return a finding for each expectation. The outcome's `never_enabled` must name all idle actions, declared or
    not. `unreduced` has the counts of a second search without symmetry.
    """
    if outcome.explored.stopped is Stopped.SCENARIO:  # nothing else was checked
        violated = (
            _judge_invariant(spec, outcome, invariant)
            for invariant in outcome.invariants
            if invariant.verdict is Verdict.VIOLATED
        )
        return (*_judge_scenarios(outcome), *violated)
    return (
        *_judge_scenarios(outcome),
        *_inconclusive_findings(spec, outcome),
        *(_judge_invariant(spec, outcome, invariant) for invariant in outcome.invariants),
        *_judge_counts(spec, outcome, unreduced),
        *_judge_witnesses(spec, outcome),
        *_judge_actions(spec, outcome),
    )


def _judge_scenarios(outcome: Outcome) -> Iterator[Finding]:
    for name, _, place, failure in outcome._scenarios:
        kind, fact = (Kind.SCENARIO, f"fails: {failure}") if failure else (Kind.PASSED, "passes")
        yield Finding(About.SPEC, f"scenario {name}", kind, f"The scenario {name} {fact}", place)


def notices_of(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    """Yield the warnings: what qualifies the verdicts, what the user's code forbids, and which actions may be idle."""
    findings = outcome._findings(spec)
    # A caveat qualifies a verdict. Those that the gate reports have the value of a `Kind` as their `notice`.
    for kind, text, name, place, *_ in findings.caveats(*(kind for kind in CaveatKind if kind.notice)):
        yield Finding(About.SPEC, name or str(kind), Kind(kind.notice), text, place or _locate_key(spec, name))
    for restriction, text in findings.warn_of_restrictions().items():
        yield Finding(About.SPEC, restriction.action, Kind.RESTRICTED, text, restriction.place)
    if findings.intended:
        yield Finding(About.SPEC, RESTRICTS, Kind.CHANGED, findings.intended, spec.place(RESTRICTS))
    # These are the actions that the user's code may have blocked. After a complete search, `_judge_actions` already
    # fails the other idle actions.
    restricted = [caveat.name for caveat in findings.caveats(CaveatKind.RESTRICTED)]
    for name in restricted if outcome.explored.complete else outcome.never_enabled:
        if name not in spec.never_enabled and not outcome.explored.steps_taken.get(name):
            text = "is never enabled with your code: correct the code, increase the bounds, or list the action"
            text += " under never_enabled"
            yield Finding(About.ACTION, name, Kind.IDLE, text)
    # Warn of actions that are declared idle but known to run, unless `_judge_declared_idle` already fails them.
    for name in outcome._seen:
        if name in spec.never_enabled and not outcome.explored.steps_taken.get(name) and not _must_confirm_idle(spec):
            yield Finding(About.ACTION, name, Kind.NOT_IDLE, _CAN_RUN, _locate_list_entry(spec, "never_enabled", name))
    for name in outcome._unseen:
        text = "was neither seen to run nor shown to be never enabled; `tidegauge check --coverage` decides that"
        yield Finding(About.ACTION, name, Kind.UNSEEN, text)


def _locate_key(spec: Spec, name: str) -> SourceLocation | None:
    return spec.place(name) if name in KEYS else None


def undecided(spec: Spec, why: str) -> tuple[Finding, ...]:
    """The findings of a spec whose check did not finish."""
    subjects = [(About.INVARIANT, name, spec.place_of(name)) for name in spec.invariants]
    return tuple(
        Finding(kind, name, Kind.INCONCLUSIVE, f"is inconclusive: {why}", place) for kind, name, place in subjects
    )


def unless_saved(judged: SpecResult) -> SpecResult:
    """Withdraw the findings if one of the spec's files was saved during the check."""
    if not (judged.spec and (saved := saved_meanwhile(judged.spec.files))):
        return judged
    findings = undecided(judged.spec, f"{saved}; check again")
    return SpecResult(judged.name, judged.file, findings, spec=judged.spec, predicates=judged.predicates)


def faulty(why: str, place: SourceLocation | None, kind: Kind = Kind.ERROR) -> Finding:
    """The finding of a spec that could not be judged."""
    return Finding(About.SPEC, "spec", kind, why, place)


def _inconclusive_findings(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    """The reasons for an inconclusive result; missing witnesses have findings of their own."""
    place = spec.place("bounds")
    for reason in outcome.reasons:
        if reason.kind is not ReasonKind.WITNESS:
            yield Finding(About.SPEC, "search", Kind.INCONCLUSIVE, reason.text, place)


def _describe_stop(outcome: Outcome) -> str:
    """Empty for a complete search."""
    return outcome.explored.stopped.text if outcome.explored.stopped else ""


def _has_state_changes(explored: Explored) -> bool:
    has_only_one_state = explored.single
    return explored.complete and not has_only_one_state and explored.generated > 0


# Invariants


def _judge_invariant(spec: Spec, outcome: Outcome, invariant: InvariantOutcome) -> Finding:
    kind, fact = _classify_verdict(spec, outcome, invariant)
    expected = "" if kind in (Kind.PASSED, Kind.OPEN, Kind.UNEXERCISED) else _describe_expectation(spec, invariant.name)
    return Finding(About.INVARIANT, invariant.name, kind, fact, spec.place_of(invariant.name), expected)


def _describe_expectation(spec: Spec, name: str) -> str:
    return spec.expect[name].text if name in spec.expect else ""


def _classify_verdict(spec: Spec, outcome: Outcome, invariant: InvariantOutcome) -> tuple[Kind, str]:
    """Return how a property's verdict compares with the expectation, and the text for it."""
    # A property of whole runs, such as liveness, may have its own reason for being undecided.
    if invariant.verdict is Verdict.INCONCLUSIVE and invariant.is_about_runs and invariant.remark:
        return Kind.INCONCLUSIVE, f"is inconclusive: {invariant.remark}"
    if invariant.verdict is Verdict.INCONCLUSIVE:
        return Kind.INCONCLUSIVE, f"is inconclusive: {_describe_stop(outcome)}. {outcome._account.failure}".rstrip(". ")
    # A search in which nothing happens shows nothing. That does not affect a proof, or a property of whole runs that
    # was checked separately, at its own bounds.
    is_searched = invariant.method != PROOF and not (invariant.is_about_runs and invariant._bounds)
    if invariant.verdict is Verdict.HOLDS and is_searched and not _has_state_changes(outcome.explored):
        return Kind.INCONCLUSIVE, "is inconclusive: no action changes the state"
    steps = None if invariant.verdict is Verdict.HOLDS else invariant.steps
    text = _describe_verdict(spec, outcome, invariant, steps)
    return _compare_with_expectation(spec, outcome, invariant, steps), text


def _describe_verdict(spec: Spec, outcome: Outcome, invariant: InvariantOutcome, steps: int | None) -> str:
    """Return "is violated in 9 steps", or "holds" if `steps` is None, followed by the limits of that verdict."""
    # `exercise` also says whether the bounds reach the case that the invariant is about.
    holds = invariant.exercise.text if invariant.exercise else "holds"
    text = holds if steps is None else f"is violated in {steps_text(steps)}"
    text = text if invariant.unexercised else f"{text} {scope_text(invariant._bounds)}".rstrip()
    if steps is None and (message_limits := outcome._findings(spec).text(CaveatKind.IN_FLIGHT)):
        text += f", with {message_limits}"
    if invariant.method == PROOF and outcome._account.learned:
        text += ", by learned lemmas"
    if outcome._is_sampled(invariant.name):
        text += ", but a shorter trace may exist"
    if advice := advise_on_unselected(spec, invariant.name):
        text += f". {advice}"
    return text


def _compare_with_expectation(spec: Spec, outcome: Outcome, invariant: InvariantOutcome, steps: int | None) -> Kind:
    """Compare a counterexample of so many `steps`, or None for "holds", with what the spec expects.

    A spec expects "holds", "not exercised", a shortest length as in `{ violated = 9 }`, or a run.
    """
    expected = spec.expect.get(invariant.name)
    if steps is not None and invariant.name not in spec.invariants:  # a stuck state, which is sought unasked
        return Kind.VIOLATED
    # A sampled trace may be longer than needed, so it can neither supply a missing length nor confirm an expected one.
    is_sampled = outcome._is_sampled(invariant.name)
    if expected is None:
        return Kind.INCONCLUSIVE if is_sampled else Kind.OPEN
    expects_run = bool(expected._run)
    expects_length = expected.steps is not None and not expects_run
    if is_sampled and expects_length:
        return Kind.INCONCLUSIVE
    if steps is None and expected.steps is None and bool(invariant.unexercised) != expected._is_unexercised:
        return Kind.UNEXERCISED if invariant.unexercised else Kind.HOLDS
    ends_stuck = invariant._is_stall  # no method finds the shortest such trace, so any length will do
    if steps == expected.steps or (expects_run and steps is not None) or (expected.steps and ends_stuck):
        return Kind.PASSED
    if steps is None:
        return Kind.HOLDS
    return Kind.VIOLATED if expected.steps is None else Kind.LENGTH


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
        return Finding(About.COUNT, name, Kind.INCONCLUSIVE, f"is not known: {why}", place)
    if size == expected:
        return Finding(About.COUNT, name, Kind.PASSED, f"is {size:,}", place)
    return Finding(About.COUNT, name, Kind.COUNTS, f"is {size:,}", place, f"{expected:,}")


# Witnesses and actions


def _judge_witnesses(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    for name, steps in outcome.witnesses.items():
        place = _locate_list_entry(spec, "reachable", name)
        if steps is not None:
            yield Finding(About.WITNESS, name, Kind.PASSED, f"is reached in {steps_text(steps)}", place)
        elif outcome.explored.complete:
            text = "is not reached at these bounds, so the result may be vacuous"
            yield Finding(About.WITNESS, name, Kind.UNREACHED, text, place)
        else:
            text = f"is not reached so far: {_describe_stop(outcome)}"
            yield Finding(About.WITNESS, name, Kind.INCONCLUSIVE, text, place)


def _judge_actions(spec: Spec, outcome: Outcome) -> Iterator[Finding]:
    """A complete search shows which actions are idle; any search can show that one is not."""
    if outcome.explored.complete:
        for name in outcome.never_enabled:
            if name not in spec.never_enabled:
                text = "is never enabled: list it under never_enabled, or increase the bounds"
                yield Finding(About.ACTION, name, Kind.IDLE, text, spec.place("bounds"))
    # A list inherited from a shipped spec is about that spec's bounds, so a check for all sizes ignores it.
    is_inherited = outcome.method == SIZELESS and spec.document._is_shipped("never_enabled")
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
        yield Finding(About.ACTION, name, Kind.NOT_IDLE, text, place)
    elif outcome.explored.complete or name in outcome.never_enabled:
        yield Finding(About.ACTION, name, Kind.PASSED, "is never enabled, as declared", place)
    elif not outcome.explored.is_sufficient:  # the search was cut short, and not just made needless by a proof
        text = f"is declared never enabled, but the search is incomplete: {_describe_stop(outcome)}"
        yield Finding(About.ACTION, name, Kind.INCONCLUSIVE, text, place)
    elif _must_confirm_idle(spec) and name in outcome._seen:
        yield Finding(About.ACTION, name, Kind.NOT_IDLE, _CAN_RUN, place)
    elif _must_confirm_idle(spec):
        text = 'is declared never enabled, which auto could not show: remove it, or write method = "search"'
        yield Finding(About.ACTION, name, Kind.INCONCLUSIVE, text, place)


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
