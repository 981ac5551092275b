"""Says what is wrong at the end of a counterexample, above the table of its steps."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.base.text import Line, Style, listed, wrapped
from tidegauge.checker.core.result.meaning import gloss
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.reason import Reason
from tidegauge.checker.explain.breaking_line import describe_breaking_line
from tidegauge.checker.explain.frames import Timeline, describe_log_damage
from tidegauge.checker.spec import Spec


def summarise_failure(spec: Spec, trace: Trace, timeline: Timeline, width: int, is_alone: bool) -> Iterator[Line]:
    """Say which records are lost, or how the run is stuck, or else which condition is false.

    If the trace `is_alone`, the headline has already named its property.
    """
    name = trace.predicate.name
    damage = _summarise_log_damage(timeline, trace)
    # Only built-in invariants have a stock explanation (`gloss`), and for them the damage says enough.
    if damage and gloss(spec, trace.predicate):
        yield from wrapped(f"{damage[0].upper()}{damage[1:]}." if is_alone else f"{name} fails: {damage}.", width)
    elif trace._stall:  # the last state cannot recover, and `ending` says what can never happen from there
        yield from wrapped(timeline.ending if is_alone else f"{name} fails. {timeline.ending}", width)
    else:
        yield from describe_failure(trace, timeline, width, abridges=True)


def describe_failure(trace: Trace, timeline: Timeline, width: int, abridges: bool) -> Iterator[Line]:
    """Yield a sentence such as "NoGaps fails for replica = B, offset = 1.", and the details below it."""
    reason = trace.reason()
    damage = _summarise_log_damage(timeline, trace)
    case = reason.bindings_text and f" for {reason.bindings_text}"
    yield from wrapped(f"{trace.predicate.name} fails{case}{damage and f': {damage}'}. {timeline.ending}", width)
    for label, text in _list_failure_details(trace, reason, bool(damage), abridges):
        yield from wrapped(text and f"{label}: {text}", width, Style.FAINT, "  ")


def _summarise_log_damage(timeline: Timeline, trace: Trace) -> str:
    """Return a text such as "each of A and B lacks m0, acknowledged in step 3", or "" if no damage is found."""
    replicas_by_loss: dict[str, list[str]] = {}
    for replica, loss in describe_log_damage(replace(timeline, reason=trace.reason()), trace):
        # Shorten "lacks m0, which was acknowledged in step 3" or "diverges: m0 e0 at offset 0".
        short_loss = loss.replace(", which was ", ", ").replace("diverges:", "has")
        replicas_by_loss.setdefault(short_loss, []).append(replica)
    return "; ".join(
        f"{'each of ' if len(names) > 1 else ''}{listed(names)} {loss}" for loss, names in replicas_by_loss.items()
    )


def _list_failure_details(trace: Trace, reason: Reason, has_damage: bool, abridges: bool) -> Iterator[tuple[str, str]]:
    """Yield the label and text of each row of detail. The caller drops rows with an empty text.

        Required: <the property's summary>
        Failing: <the source of the failing condition> in mine.py:9
        False: <the one comparison in that condition that is to blame>
        Values: <the variables that it reads>
        Broken by: <the line of the last step that makes a user's invariant false>

    With `abridges`, a built-in property has no row "Failing", and only the first row if the damage to the logs has been
    described.
    """
    values = ", ".join(f"{reading.path}={reading.value}" for reading in reason.readings)
    is_builtin = trace.predicate.place and trace.predicate.place.is_ours
    # A quoted comparison reads "`own.up` is false: own.up is False". For a user's property it replaces three rows.
    # Elsewhere it would repeat the row "Values", so the bare condition is shown in its place.
    comparison_has_source_and_values = reason._is_quoted
    yield "Required", trace.predicate.summary
    if not abridges:
        yield "Failing", reason.condition and " in ".join(filter(None, (reason.condition, reason.where)))
        if not comparison_has_source_and_values:
            yield "False", reason.comparison
        yield "Values", values
    elif comparison_has_source_and_values and not is_builtin:
        yield reason.where, reason.comparison
    else:
        if reason.where and not is_builtin:
            yield "Failing", f"{reason.condition} in {reason.where}"
        if not (has_damage and is_builtin):
            yield "False", reason.condition if comparison_has_source_and_values else reason.comparison
            yield "Values", values
    yield "Broken by", describe_breaking_line(trace)
    # For a deadlock, say why each action is disabled. For liveness, that is said below the steps.
    if not trace.is_about_runs:
        yield from (("Disabled", step) for step in reason.missing)
