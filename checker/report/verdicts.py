"""Words the verdict on each property with the sizes that it covers, for every report that lists the properties."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from tidegauge.checker.base.text import Style, agreeing, count_text, listed, steps_text
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.meaning import Extent, gloss, scope_text
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, Outcome, surprise
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.report.blocks import Cell
from tidegauge.checker.spec.wording import bounds_text

STYLE_OF: Final = {Verdict.HOLDS: Style.GOOD, Verdict.VIOLATED: Style.BAD, Verdict.INCONCLUSIVE: Style.WARNING}


def choose_style(invariant: InvariantOutcome) -> Style:
    """A property that the bounds never put to the test must not look like a pass."""
    return Style.WARNING if invariant.unexercised else STYLE_OF[invariant.verdict]


def name_stored_unit(outcome: Outcome) -> str:
    """Say what one stored state represents."""
    if outcome.is_reduced:
        return "reduced states"
    return "states up to symmetry" if outcome.symmetry.order > 1 else "states"


def describe_violations(violated: Sequence[InvariantOutcome]) -> str:
    """Return a text such as `WeakIsr and StrongIsr are violated in 10 steps, LeaderInIsr is violated in 12`."""
    lengths = sorted({invariant.steps or 0 for invariant in violated})
    parts = []
    for position, length in enumerate(lengths):
        names = [invariant.name for invariant in violated if (invariant.steps or 0) == length]
        steps = str(length) if position else steps_text(length)
        parts.append(f"{listed(names)} {agreeing(len(names), 'are')} violated in {steps}")
    return ", ".join(parts)


def describe_verdict(result: Result, invariant: InvariantOutcome, scope: str = "") -> str:
    """Return a text such as `violated in 6 steps` or `holds, proved for all sizes (3 replicas, min ISR 2)`.

    A `scope` replaces the verdict's own, for a report that has stated those bounds already.
    """
    if invariant.verdict is Verdict.VIOLATED:
        return f"violated in {steps_text(invariant.steps or 0)}{_describe_trap(result.outcome, invariant)}"
    if invariant.verdict is Verdict.INCONCLUSIVE:
        if invariant._bounds:
            return f"inconclusive for all sizes; holds {scope or scope_text(invariant._bounds)}"
        return f"inconclusive: {invariant.remark or 'no violation found so far'}"
    verdict = "holds, proved" if invariant.method == PROOF else "holds"
    if invariant.unexercised:
        verdict = f"{invariant.unexercised.text}; {'proved' if invariant.method == PROOF else 'checked'}"
    text = f"{verdict} {scope or _describe_scope(result, invariant)}"
    call_limit = result.findings.text(FindingKind.CALL_LIMIT)
    if call_limit and call_limit not in text:  # the bounds may have it already
        text += f", with {call_limit}"
    return f"{text}; {invariant.remark}" if invariant.remark else text


def _describe_trap(outcome: Outcome, invariant: InvariantOutcome) -> str:
    if invariant.trap == 1:
        return ", ending in a trap state"
    return f", then trapped in {count_text(invariant.trap, name_stored_unit(outcome))}" if invariant.trap else ""


def _describe_scope(result: Result, invariant: InvariantOutcome) -> str:
    if invariant._extent is not Extent.STATED:
        return scope_text(invariant._bounds)
    bounds = bounds_text(result.checked_spec)
    return f"within bounds ({bounds})" if bounds else "in every reachable state"


def list_verdicts(result: Result, invariants: Sequence[InvariantOutcome], is_brief: bool) -> Iterator[list[Cell]]:
    """Yield a row for each of these properties.

    A report that `is_brief` sums up the assumptions below the rows, and has no row of its own for the bounds.
    """
    spec = result.checked_spec
    stated_bounds = spec.stated_bounds()
    named_bounds: Mapping[str, int | str] = {} if is_brief else stated_bounds
    for invariant in invariants:
        bounds = dict(invariant._bounds) or stated_bounds
        scope = ""
        if bounds and bounds == named_bounds and invariant._extent in (Extent.STATED, Extent.CHOSEN):
            scope = "within the same bounds" if is_brief else "within bounds"
        if is_brief and invariant.verdict is Verdict.HOLDS:
            named_bounds = bounds
        meaning = invariant.trace and gloss(spec, invariant.trace.predicate)
        notes = [Cell(text, Style.WARNING) for text in _list_notes(result, invariant, is_brief) if text]
        if invariant.verdict is Verdict.VIOLATED and bounds != stated_bounds:
            notes.insert(0, Cell(scope_text(invariant._bounds), Style.FAINT))
        yield [
            Cell(f"{invariant.name} ({meaning})" if meaning else invariant.name),
            Cell(describe_verdict(result, invariant, scope), choose_style(invariant), notes=notes),
        ]


def _list_notes(result: Result, invariant: InvariantOutcome, is_brief: bool) -> Iterator[str]:
    if invariant.verdict is Verdict.HOLDS:
        yield result.findings.text(FindingKind.SKIPS, name=invariant.name)
    if invariant.verdict is Verdict.HOLDS and not is_brief:
        message_limits = result.findings.text(FindingKind.IN_FLIGHT)
        yield message_limits and f"with {message_limits}"
        yield " ".join(proviso.text for proviso in invariant._provisos)
    if expected := surprise(result.checked_spec, invariant):
        yield f"the spec expects: {expected}"


def list_answers(outcome: Outcome) -> Iterator[list[Cell]]:
    """Yield a row for each condition that the user has asked to reach."""
    for name in outcome.sought:
        steps = outcome.witnesses.get(name)
        if steps is not None:
            answer = Cell(f"reached in {steps_text(steps)}", Style.GOOD)
        elif name in outcome.unreachable:
            answer = Cell(
                f"never, in all {count_text(outcome.explored.distinct, name_stored_unit(outcome))}", Style.BAD
            )
        else:
            answer = Cell("inconclusive: not reached so far", Style.WARNING)
        yield [Cell(name), answer]
