"""Formats the rows below a verdict of `tidegauge check`, which tell the user what was checked and how.

`scope_lines` chooses among three layouts for the short report. Typical rows are:

    after a trace      bounds       <the sizes at which it was found>
                       method       quick: a shorter trace may exist
                       not checked  Agreement

    after a proof      changed      truncation=none
                       assumes      <what the model takes for granted>

    otherwise          explored     120 states, 480 successors, depth 9: complete
                       symmetry     none
                       not enabled  elect

A trace is a counterexample, or a run to a condition that the user has asked to reach (a `sought` witness).
`labelled(label, text, width)` makes one row, or nothing for an empty text, so `"" if … else text` hides a row.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import describe_phase
from tidegauge.checker._base.shipped_files import shipped_specs
from tidegauge.checker._base.sliced import flags_text, only_smaller_text
from tidegauge.checker._base.text import (
    LABEL_WIDTH,
    Line,
    Style,
    count_text,
    labelled,
    line,
    listed,
    rate_text,
    seconds_text,
    steps_text,
)
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._commands.report.reductions import reduction_summary
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.account import KNOWN, LAST
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome, Outcome
from tidegauge.checker.options import QUICK, SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind, CaveatPlacement
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import advise_on_unselected
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.wording import (
    bounds_text,
    rules_of,
    rules_text,
)

#: The reasons to stop at a counterexample, which leave the other properties unchecked.
STOPS_AT_VIOLATION: Final = (Stopped.FIRST_FOUND, Stopped.REFUTED, Stopped.SCENARIO)
#: The limits of the originals' own proofs of recovery. Any other proviso may be due to an edit, and is always printed.
_USUAL_PROVISOS: Final = (
    "Recovery is possible, not guaranteed.",
    (
        "Recovery is possible, not guaranteed. "
        "It may take 2 more elections, and is not asked to commit a write once the log is full."
    ),
    "With a broker down, Kafka may need one more write before it commits a record.",
)
_SHORT_PROVISO: Final = "The partition can recover. Whether it will is not checked."


def is_proof(outcome: Outcome) -> bool:
    """Whether all properties hold, and some by induction."""
    is_proved = any(invariant.method == PROOF for invariant in outcome.invariants)
    return is_proved and outcome.verdict is Verdict.HOLDS and not outcome.sought


def list_unchecked_properties(outcome: Outcome) -> list[InvariantOutcome]:
    """The properties that have no verdict because the check stopped at another's counterexample."""
    has_stopped = outcome.explored.stopped in STOPS_AT_VIOLATION and any(
        invariant.trace for invariant in outcome.invariants
    )
    return [invariant for invariant in outcome.invariants if has_stopped and invariant.verdict is Verdict.INCONCLUSIVE]


def scope_lines(spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """The rows of the short report. `--verbose` has those that it leaves out.

    The warnings of a pass are not among these rows, since the report prints them at its end.
    """
    findings = outcome._findings(spec)
    has_trace = outcome.is_answered or any(invariant.trace for invariant in outcome.invariants)
    yield from _format_model(spec, outcome, width, has_trace)
    if has_trace:
        yield from _scope_lines_for_trace(spec, outcome, width)
    elif is_proof(outcome) or outcome._lowered_traces:
        yield from format_caveats(spec, outcome, findings, width, without=("warning",))
        yield from _format_vacuity_warnings(outcome, width)
        yield from slice_lines(outcome, width, with_count=False)
    else:
        # After a pass, the lines above these rows have already stated the assumptions and the bounds.
        omitted: tuple[str, ...] = ()
        if outcome.verdict is Verdict.HOLDS and not outcome.sought:
            omitted = ("fixes", "assumes", "bounds", "warning")
        yield from format_conditions(spec, outcome, findings, width, omitted)
        yield from labelled("method", method_text(outcome), width)
        yield from (*slice_lines(outcome, width), *format_statistics(outcome, width, with_time=False))


def _format_model(spec: Spec, outcome: Outcome, width: int, has_trace: bool) -> Iterator[Line]:
    """Say which model was checked. A proof lists only the rules that differ from the spec's file.

    Any other result gets the spec's title, and its rules, as in "built on  brokers/kip-320 with truncation=none".
    """
    if is_proof(outcome):
        name_shows_changes = spec.name != spec.document.name
        yield from labelled("changed", "" if name_shows_changes else rules_of(spec.changed_features), width)
        return
    title = spec.title + (spec.source and f" ({spec.source})")
    is_edited_copy = bool(spec._edits)
    yield from labelled("rules", "" if is_edited_copy else title, width)
    is_shipped = spec.path is not None and spec.path.resolve() in shipped_specs().values()
    title_says_enough = has_trace and is_shipped and not spec.changed_features
    yield from labelled(
        "built on" if spec.built_on else "changed", "" if title_says_enough else rules_text(spec), width
    )


def format_caveats(
    spec: Spec, outcome: Outcome, findings: Findings, width: int, without: Collection[str] = ()
) -> Iterator[Line]:
    """Yield the rows that qualify the verdicts that hold. Each verdict has already stated its bounds.

    A machine inherits some caveats from its original, whatever the edit. One row names those, so that the caveats of
    this design stand out. In any other spec they depend on the user's choice of features, and are printed in full.
    """
    provisos = [text for invariant in outcome.invariants for text in invariant._provisos]
    inherited: dict[str, str] = {}
    if spec._edits:
        inherited = {
            "unreleased fixes": findings.text(CaveatKind.FIXES),
            "merged steps": findings.text(CaveatKind.MERGES),
        }
        without = (*without, "fixes", "merges")
        provisos = [*dict.fromkeys(_SHORT_PROVISO if text in _USUAL_PROVISOS else text for text in provisos)]
    yield from format_conditions(spec, outcome, findings, width, ("bounds", *without))
    yield from labelled("recovery", " ".join(provisos), width)
    if names := ", ".join(filter(inherited.get, inherited)):
        yield from labelled("caveats", names, width)


def _scope_lines_for_trace(spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """Yield the rows for a result that has a counterexample, or a run to a requested condition.

    Assumptions, and the steps that custom code rules out, only qualify what holds. So they are left out, and so is the
    advice to declare an assumption in the spec, which would not end a violation.
    """
    findings = outcome._findings(spec)
    caveats = [
        finding
        for finding in findings.found
        if isinstance(finding, Caveat) and finding.kind is not CaveatKind.UNDECLARED
    ]
    shown_findings = replace(findings, found=(*caveats,))
    yield from format_conditions(spec, outcome, shown_findings, width, without=("fixes", "merges", "assumes"))
    if any(invariant.verdict is Verdict.HOLDS for invariant in outcome.invariants) and findings.found:
        yield from labelled("assumes", "--verbose lists the assumptions.", width)
    for invariant in outcome.invariants:
        yield from labelled("stuck", advise_on_unselected(spec, invariant.name), width)
    # A trace is valid however it was found. So show the method only if it ends in "a shorter trace may exist".
    if "shorter" in (method := method_text(outcome)):
        yield from labelled("method", method, width)
    yield from slice_lines(outcome, width, with_count=False)
    if names := [invariant.name for invariant in list_unchecked_properties(outcome)]:
        yield from labelled("not checked", listed(names), width)
    elif outcome.explored.distinct and any(
        invariant.verdict is Verdict.INCONCLUSIVE for invariant in outcome.invariants
    ):
        yield from _format_explored(outcome, width)
    if outcome.symmetry.notes:
        yield from _format_symmetry(outcome, width)
    yield from _format_vacuity_warnings(outcome, width)


def format_conditions(
    spec: Spec, outcome: Outcome | None, findings: Findings, width: int, without: Collection[str]
) -> Iterator[Line]:
    """A row for each kind of finding and for the bounds, except those with the labels in `without`."""
    for label, text in list_conditions(spec, outcome, findings):
        if label not in without:
            yield from labelled(label, text, width, Style.WARNING if label == "warning" else Style.PLAIN)


def list_conditions(spec: Spec, outcome: Outcome | None, findings: Findings) -> list[tuple[str, str]]:
    """Return the label and text of each such row. A text may be empty."""
    # "fixes" are fixes that the model has and Kafka has not released. "merges" are steps of Kafka that the model takes
    # as one. `intended` describes the effects of the user's code that need no warning, and `subject` names that code.
    rows = [
        ("assumes", findings.text(CaveatKind.ASSUMES)),
        ("fixes", findings.text(CaveatKind.FIXES)),
        ("merges", findings.text(CaveatKind.MERGES)),
        ("bounds", bounds_text(spec)),
        ("warning", findings.text(CaveatPlacement.WARNING)),
        ("starts from", traits_of(spec.protocol_source).initial_text()),
        ("notes", " ".join(spec.notes.split())),
        ("shortcut", findings.text(CaveatKind.UNDONE)),
        ("warning", " ".join(findings.code_warnings)),
        (findings.subject, findings.intended),
        ("sizes", findings.text(CaveatKind.SIZES)),
    ]
    if outcome and outcome._scenarios:
        rows.append(("scenarios", f"{listed([scenario.name for scenario in outcome._scenarios])} passed"))
    return rows


def format_statistics(outcome: Outcome, width: int, *, with_time: bool) -> Iterator[Line]:
    """What the search explored and reduced, and which witnesses it reached."""
    # If another method needed no search, there are no counts to show.
    if outcome.method != SEARCH and not outcome.explored.distinct:
        yield from labelled("time", _describe_phases(outcome) if with_time else "", width)
    else:
        yield from _format_explored(outcome, width)
        yield from labelled("time", _describe_time(outcome) if with_time else "", width)
        yield from _format_symmetry(outcome, width)
    yield from reduction_summary(outcome.reductions, width)
    yield from _format_reachability(outcome, width)


def method_text(outcome: Outcome) -> str:
    """Say how the verdict was reached, and whether a shorter trace may exist.

    `outcome.method` is the method of the whole check:

        SEARCH     breadth-first search, which needs no remark
        SIZELESS   the check for all sizes
        QUICK      a check that accepts a counterexample of any length
        others     induction, with a search for what that leaves open
    """
    if outcome.method == SEARCH:
        return ""
    # A check first replays stored runs, one of which may be a counterexample.
    replayed_run = outcome._account.replayed
    if replayed_run == KNOWN:  # a shipped run, which is not named, since the user has never seen it
        return "a shorter trace may exist"
    # That the user's last counterexample still fails is always said. A check for all sizes names no other replay.
    if replayed_run == LAST or (replayed_run and outcome.method != SIZELESS):
        return f"replay of {replayed_run}: a shorter trace may exist"
    if outcome.method == SIZELESS:
        if any(invariant.trace for invariant in outcome.invariants):
            return f"{SIZELESS}: a shorter trace may exist"
        return f"{SIZELESS}: growing bounds, and induction"
    # Each verdict also has a method of its own, which is `QUICK` only if its trace need not be a shortest one.
    may_be_long = any(invariant.method == QUICK for invariant in outcome.invariants)
    violates_safety = any(invariant.trace and not invariant.is_about_runs for invariant in outcome.invariants)
    if outcome.method == QUICK and violates_safety:
        return f"{QUICK}: " + ("a shorter trace may exist" if may_be_long else "the trace is a shortest one")
    if may_be_long:
        return f"{outcome.method}: a shorter trace may exist"
    return _describe_induction(outcome)


def _describe_induction(outcome: Outcome) -> str:
    proved = sum(invariant.method == PROOF for invariant in outcome.invariants)
    text = f"{outcome.method}: {proved} of {len(outcome.invariants)} proved by induction"
    if outcome._account.learned:
        text += " with learned lemmas"
    if not outcome.explored.distinct and outcome.explored.stopped is Stopped.SETTLED:
        text += ", and nothing left to search" + (
            "; witnesses are reached by replayed traces" if outcome.reached else ""
        )
    return text if outcome.explored.complete else f"{text}. Only actions with your code are tested for being enabled."


def slice_lines(outcome: Outcome, width: int, with_count: bool = True) -> Iterator[Line]:
    """Describe the sampling for deep traces (width search), if there was any.

    It keeps only states that show something new, and may try smaller bounds than the user's. A trace that is found
    there is replayed at the user's bounds. If that works, `found_at` has the smaller bounds. If not, `only_smaller` has
    them, and the user gets a warning in place of a violation.
    """
    if (sliced := outcome._account.sliced) is None:
        return
    text = f"{count_text(sliced.states, 'states')}, by width search"
    if sliced.found_at:
        text += f". The trace was found with {flags_text(sliced.found_at)}, and replayed at the bounds above."
    yield from labelled("sampled", text if sliced.slices and (with_count or sliced.found_at) else "", width)
    for name, bounds in sliced.only_smaller.items():
        yield from labelled("warning", only_smaller_text(name, bounds), width, Style.WARNING)


def _format_explored(outcome: Outcome, width: int) -> Iterator[Line]:
    explored = outcome.explored
    unit = stored_unit(outcome)
    is_done = outcome.is_answered or explored.stopped is Stopped.SETTLED
    extent = "complete"
    if not explored.complete:
        extent = "stopped at the target" if is_done else "not complete"
    stored = count_text(explored.distinct, unit)
    successors = count_text(explored.generated, "successors")
    counts = f"{stored}, {successors}, depth {explored.depth}: {extent}"
    yield from labelled("explored", counts, width)


def _describe_time(outcome: Outcome) -> str:
    """`0.30 s of search, 905,000 states a second; 2.70 s in all (compiling 0.19 s, …)`."""
    explored = outcome.explored
    rate = f"{rate_text(explored.states_per_second)} states a second"
    search = f"{seconds_text(explored.seconds)} of search, {rate}"
    return f"{search}; {_describe_phases(outcome)}" if outcome.phases else search


def _describe_phases(outcome: Outcome) -> str:
    phase_times = ", ".join(f"{describe_phase(name)} {seconds_text(spent)}" for name, spent in outcome.phases.items())
    return f"{seconds_text(sum(outcome.phases.values()))} in all ({phase_times})" if phase_times else ""


def stored_unit(outcome: Outcome) -> str:
    """What one stored state represents."""
    if outcome.is_reduced:
        return "reduced states"
    return "states up to symmetry" if outcome.symmetry.order > 1 else "states"


def _format_symmetry(outcome: Outcome, width: int) -> Iterator[Line]:
    symmetry = outcome.symmetry
    if symmetry.order > 1:
        summary = f"{symmetry.group}, proved: each stored state represents up to {symmetry.order:,} states"
        summary = f"{symmetry.group}, proved" if outcome.is_reduced else summary
    else:
        summary = "none"
    yield from labelled("symmetry", summary, width)
    for note in symmetry.notes:
        for text in note.splitlines():
            yield line(text, Style.FAINT, " " * (LABEL_WIDTH + 2))


def _format_reachability(outcome: Outcome, width: int) -> Iterator[Line]:
    """Whether anything happened at all: witnesses, and actions that were never enabled."""
    witnesses = {name: steps for name, steps in outcome.witnesses.items() if name not in outcome.sought}
    reached = [f"{name} in {steps_text(steps)}" for name, steps in witnesses.items() if steps is not None]
    if reached:
        yield from labelled("reached", ", ".join(reached), width)
    yield from _format_vacuity_warnings(outcome, width)


def _format_vacuity_warnings(outcome: Outcome, width: int) -> Iterator[Line]:
    if missed := [name for name, steps in outcome.witnesses.items() if steps is None and name not in outcome.sought]:
        yield from labelled("not reached", ", ".join(missed), width, Style.WARNING)
    # An invariant is `unexercised` if no run reaches the `situation` that it is about.
    lacking = dict.fromkeys(
        invariant.unexercised.situation for invariant in outcome.invariants if invariant.unexercised
    )
    yield from labelled("never true", " ".join(lacking), width, Style.WARNING)
    yield from labelled("not enabled", ", ".join(outcome.never_enabled), width, Style.WARNING)
    yield from labelled("not seen", ", ".join(outcome._unseen), width, Style.WARNING)
    if outcome.fault is not None:
        yield from labelled("model error", str(outcome.fault), width, Style.WARNING)
