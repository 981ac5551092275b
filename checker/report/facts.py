"""The table of the labelled lines that say what was checked and how, such as `bounds  3 replicas, 2 epochs`.

Every report of a `Result` takes its lines from `list_facts`, so a new line needs only a row there.
"""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterator
from typing import TypeAlias

from tidegauge.checker.base.limits import describe_phase
from tidegauge.checker.base.sampling import flags_text, only_smaller_text
from tidegauge.checker.base.shipped_files import shipped_name
from tidegauge.checker.base.text import Style, count_text, listed, rate_text, seconds_text, steps_text
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.result.account import KNOWN, LAST
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Placement
from tidegauge.checker.core.result.meaning import advise_on_unselected, is_for_all_sizes, sizes_text
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, Outcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.options import QUICK, SEARCH
from tidegauge.checker.report.blocks import Fact
from tidegauge.checker.report.headline import STOPS_AT_VIOLATION, join_sentences
from tidegauge.checker.report.reductions import describe_dropped, summarise_reductions
from tidegauge.checker.report.verdicts import name_stored_unit
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.load import KEYS
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.wording import rules_of, rules_text


class Occasion(enum.Flag):
    """The report in which a line appears."""

    PASS = enum.auto()  # the short report of `check` or `gate`, if the properties hold
    TRACE = enum.auto()  # the short report after a counterexample, or after a run to a requested condition
    UNDECIDED = enum.auto()  # the short report on a machine for which a proof has failed
    OPEN = enum.auto()  # any other short report
    VERBOSE = enum.auto()
    REVIEW = enum.auto()  # the gate's review page and summary, among what is assumed and what was only searched
    PARTIAL = enum.auto()  # `certify` and `simulate`, which use only one method


_PASS, _TRACE, _UNDECIDED, _OPEN, _VERBOSE, _REVIEW, _PARTIAL = Occasion
_LONG = _OPEN | _VERBOSE
_CHECK = _PASS | _TRACE | _LONG
_ALWAYS = _CHECK | _REVIEW | _PARTIAL
_Rows: TypeAlias = Iterator[tuple[Occasion, Fact]]


def list_facts(result: Result, occasion: Occasion, printed: Collection[Finding] = ()) -> list[Fact]:
    """Return the lines for this report, without the warnings that it has `printed` elsewhere."""
    rows = (*_describe_model(result), *_list_warnings(result, printed), *_describe_work(result))
    return [fact for occasions, fact in rows if occasion in occasions and fact.text]


def _describe_model(result: Result) -> _Rows:
    spec = result.checked_spec
    findings = result.findings
    title = f"{spec.title} ({spec.source})" if spec.source else spec.title
    is_as_shipped = spec.path and shipped_name(spec.path) and not spec.changed_features
    rules = Fact("built on" if spec.built_on else "changed", rules_text(spec))
    holding = [invariant for invariant in result.outcome.invariants if invariant.verdict is Verdict.HOLDS]
    yield _VERBOSE | _PARTIAL if spec._is_machine else _TRACE | _LONG | _PARTIAL, Fact("rules", title)
    yield _LONG | _PARTIAL if is_as_shipped else _TRACE | _LONG | _PARTIAL, rules
    yield _PASS, Fact("changed", rules_of(spec.changed_features) if spec.name == spec.document.name else "")
    yield _LONG | _REVIEW | _PARTIAL, Fact("assumes", findings.text(FindingKind.ASSUMES))
    assumed_shortcuts = _list_assumed_shortcuts(result)
    yield (
        _LONG | _REVIEW | _PARTIAL,
        Fact("assumes", assumed_shortcuts and f"{assumed_shortcuts} (only a search has looked beyond that)"),
    )
    yield _LONG | _REVIEW, Fact("fixes", findings.text(FindingKind.FIXES))
    yield _LONG | _REVIEW | _PARTIAL, Fact("merges", findings.text(FindingKind.MERGES))
    yield _PASS, Fact("merges", findings.text(FindingKind.WEAKENED) and findings.text(FindingKind.MERGES))
    bounds = Fact("bounds", sizes_text(spec, result.proof.any_size if result.proof else ()))
    yield _TRACE | _LONG | _PARTIAL if holding else _ALWAYS, bounds  # a verdict that holds can state its own
    yield _ALWAYS, Fact("starts from", traits_of(spec.protocol_source).initial_text())
    yield _CHECK | _REVIEW, Fact("notes", " ".join(spec.notes.split()))
    yield _ALWAYS, Fact("shortcut", findings.text(FindingKind.UNDONE))
    yield _PASS, Fact(findings.subject, findings.declarations)
    yield _LONG | _REVIEW | _PARTIAL, Fact(findings.subject, findings.intended)
    yield _TRACE | _LONG | _REVIEW, Fact("sizes", findings.text(FindingKind.SIZES))
    yield _TRACE, Fact("assumes", "--verbose lists the assumptions." if holding and findings.found else "")
    yield _UNDECIDED, Fact("assumes", "--verbose lists the assumptions, and any other warnings.")
    yield _REVIEW, Fact("vacuous", findings.text(Placement.HEADLINE))


def _list_assumed_shortcuts(result: Result) -> str:
    return ", and that ".join(caveat.text for caveat in result.findings.caveats(FindingKind.ASSUMED_SHORTCUT))


def _list_warnings(result: Result, printed: Collection[Finding]) -> _Rows:
    printed_texts = {finding.text for finding in printed}
    for finding in result.findings.list_warnings():
        # Declaring a restriction or an assumption would not end a violation.
        is_about_pass = finding.kind in (FindingKind.UNDECLARED, FindingKind.RESTRICTED, FindingKind.UNREALISTIC)
        if finding.text not in printed_texts:
            yield (
                (_ALWAYS & ~_TRACE) | _UNDECIDED if is_about_pass else _ALWAYS,
                Fact("warning", locate_finding(finding), Style.WARNING),
            )
    outcome = result.outcome
    for name, bounds in outcome._account.sampling.only_smaller.items() if outcome._account.sampling else ():
        yield _CHECK, Fact("warning", only_smaller_text(name, bounds), Style.WARNING)
    for invariant in outcome.invariants:
        yield _TRACE | _VERBOSE, Fact("stuck", advise_on_unselected(result.checked_spec, invariant.name))


def _describe_work(result: Result) -> _Rows:
    outcome = result.outcome
    notes = outcome._account
    scenario_names: dict[str, list[str]] = {}
    for scenario in outcome._scenarios:
        scenario_names.setdefault(scenario.status, []).append(scenario.name)
    unchecked_names = [invariant.name for invariant in list_unchecked_properties(outcome)]
    yield _CHECK, Fact("scenarios", "; ".join(f"{listed(names)} {text}" for text, names in scenario_names.items()))
    # A trace is valid however it was found, so the method matters only if a shorter one may exist.
    yield _TRACE | _LONG if _may_have_shorter_trace(outcome) else _LONG, Fact("method", _describe_method(outcome))
    yield (
        _VERBOSE,
        Fact("lemmas", f"The proof uses {count_text(notes.learned, 'learned lemmas')}." * bool(notes.learned)),
    )
    yield (
        _TRACE | _LONG if notes.sampling and notes.sampling.found_at else _LONG,
        Fact("sampled", _describe_sampling(outcome)),
    )
    yield _TRACE | _VERBOSE, Fact("not checked", listed(unchecked_names))
    if outcome.method == SEARCH or outcome.explored.distinct:  # or else no search was needed
        is_open = any(invariant.verdict is Verdict.INCONCLUSIVE for invariant in outcome.invariants)
        is_searched = all(invariant.method != PROOF for invariant in outcome.invariants)
        yield _TRACE, Fact("explored", _describe_search(outcome) if is_open and not unchecked_names else "")
        yield _PASS | _LONG if is_searched else _LONG, Fact("explored", _describe_search(outcome))
        symmetry_occasions = _TRACE | _LONG if outcome.symmetry.notes else _LONG
        yield symmetry_occasions, Fact("symmetry", _describe_symmetry(outcome))
        for note in outcome.symmetry.notes:
            yield from ((symmetry_occasions, Fact("", text, Style.FAINT)) for text in note.splitlines())
    yield _VERBOSE, Fact("time", _describe_time(outcome))
    yield _LONG, Fact("reductions", summarise_reductions(outcome.reductions))
    dropped = describe_dropped([reduction for reduction in outcome.reductions if reduction.kind != "lemma"])
    yield _LONG, Fact("dropped", dropped, Style.FAINT)
    witnesses = {name: steps for name, steps in outcome.witnesses.items() if name not in outcome.sought}
    reached = (f"{name} in {steps_text(steps)}" for name, steps in witnesses.items() if steps is not None)
    missed = (name for name, steps in witnesses.items() if steps is None)
    lacking = (invariant.unexercised.situation for invariant in outcome.invariants if invariant.unexercised)
    yield _LONG | _PARTIAL, Fact("reached", ", ".join(reached))
    yield _CHECK | _PARTIAL, Fact("not reached", ", ".join(missed), Style.WARNING)
    yield _CHECK, Fact("never true", join_sentences(*dict.fromkeys(lacking)), Style.WARNING)
    yield _TRACE | _LONG, Fact("not enabled", ", ".join(outcome.never_enabled), Style.WARNING)
    yield _TRACE | _LONG, Fact("not seen", ", ".join(outcome._unseen), Style.WARNING)
    yield _CHECK | _PARTIAL | _UNDECIDED, Fact("model error", str(outcome.fault or ""), Style.WARNING)


def locate_finding(finding: Finding) -> str:
    """Return the sentence, after the line of code that it is about. Other findings name their own line, or a key."""
    is_about_code = finding.kind.placement and finding.place and finding.name not in KEYS
    return str(finding) if is_about_code else finding.sentence


def summarise_assumptions(result: Result) -> str:
    """Say in a few sentences what the verdicts that hold take for granted. `--verbose` has each in full."""
    findings = result.findings
    outcome = result.outcome
    assumptions = (
        findings.text(FindingKind.ASSUMES),
        _list_assumed_shortcuts(result),
        findings.text(FindingKind.MERGES) and "some messages are never late",
    )
    assumed = ", and that ".join(filter(None, assumptions))
    provisos = [proviso for invariant in outcome.invariants for proviso in invariant._provisos]
    is_bounded = any(not (prop.is_about_runs or is_for_all_sizes(prop._bounds)) for prop in outcome.invariants)
    return join_sentences(
        "There is no proof for all sizes, so a longer run may fail." if outcome._tried_all_sizes and is_bounded else "",
        assumed and f"Assumes that {assumed}.",
        findings.text(FindingKind.FIXES) and "Includes fixes not yet in Kafka.",
        "Recovery is possible, not guaranteed." if provisos else "",
        *(proviso.text for proviso in provisos if not proviso.is_inherited),
    )


def list_unchecked_properties(outcome: Outcome) -> list[InvariantOutcome]:
    """Return the properties that have no verdict because the check stopped at another's counterexample."""
    if outcome.explored.stopped in STOPS_AT_VIOLATION and any(invariant.trace for invariant in outcome.invariants):
        return [invariant for invariant in outcome.invariants if invariant.verdict is Verdict.INCONCLUSIVE]
    return []


def _may_have_shorter_trace(outcome: Outcome) -> bool:
    if outcome.method == ALL_SIZES:  # which searches at several sizes
        return any(invariant.trace for invariant in outcome.invariants)
    # A verdict's own method is `QUICK` only if its trace need not be a shortest one.
    is_sampled = any(invariant.method == QUICK for invariant in outcome.invariants)
    return outcome.method != SEARCH and (is_sampled or bool(outcome._account.replayed))


def _describe_method(outcome: Outcome) -> str:
    """Say how the verdict was reached, unless that was breadth-first search alone."""
    replayed_run = outcome._account.replayed
    if _may_have_shorter_trace(outcome):
        if replayed_run == KNOWN:  # a shipped run, which is not named, since the user has never seen it
            return "a shorter trace may exist"
        # That the user's last counterexample still fails is always said. A check for all sizes names no other replay.
        names_replay = replayed_run == LAST or (replayed_run and outcome.method != ALL_SIZES)
        return f"{f'replay of {replayed_run}' if names_replay else outcome.method}: a shorter trace may exist"
    if outcome.method == ALL_SIZES:
        return f"{ALL_SIZES}: growing bounds, and induction"
    if outcome.method == QUICK and any(prop.trace and not prop.is_about_runs for prop in outcome.invariants):
        return f"{QUICK}: the trace is a shortest one"
    return "" if outcome.method == SEARCH else _describe_induction(outcome)


def _describe_induction(outcome: Outcome) -> str:
    proved = sum(invariant.method == PROOF for invariant in outcome.invariants)
    text = f"{outcome.method}: {proved} of {len(outcome.invariants)} proved by induction"
    if outcome._account.learned:
        text += " with learned lemmas"
    if not outcome.explored.distinct and outcome.explored.stopped is Stopped.SETTLED:
        text += ", and nothing left to search"
        text += "; witnesses are reached by replayed traces" if outcome.reached else ""
    return text if outcome.explored.complete else f"{text}. Only actions with your code are tested for being enabled."


def _describe_sampling(outcome: Outcome) -> str:
    """A width search may try smaller bounds than the user's. `found_at` has those of a trace that was found there."""
    sampling = outcome._account.sampling
    if not (sampling and sampling.slices):
        return ""
    text = f"{count_text(sampling.states, 'states')}, by width search"
    if sampling.found_at:
        text += f". The trace was found with {flags_text(sampling.found_at)}, and replayed at the bounds above."
    return text


def _describe_search(outcome: Outcome) -> str:
    explored = outcome.explored
    is_done = outcome.is_answered or explored.stopped is Stopped.SETTLED
    extent = "complete"
    if not explored.complete:
        extent = "stopped at the target" if is_done else "not complete"
    stored = count_text(explored.distinct, name_stored_unit(outcome))
    return f"{stored}, {count_text(explored.generated, 'successors')}, depth {explored.depth}: {extent}"


def _describe_symmetry(outcome: Outcome) -> str:
    symmetry = outcome.symmetry
    if symmetry.order == 1:
        return "none"
    summary = f"{symmetry.group}, proved"
    return summary if outcome.is_reduced else f"{summary}: each stored state represents up to {symmetry.order:,} states"


def _describe_time(outcome: Outcome) -> str:
    """Return a text such as `0.30 s of search, 905,000 states a second; 2.70 s in all (compiling 0.19 s, …)`."""
    explored = outcome.explored
    parts = []
    if outcome.method == SEARCH or explored.distinct:
        parts.append(
            f"{seconds_text(explored.seconds)} of search, {rate_text(explored.states_per_second)} states a second"
        )
    if outcome.phases:
        times = ", ".join(f"{describe_phase(name)} {seconds_text(spent)}" for name, spent in outcome.phases.items())
        parts.append(f"{seconds_text(sum(outcome.phases.values()))} in all ({times})")
    return "; ".join(parts)
