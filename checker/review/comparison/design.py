"""Finds out whether a user's change to the Kafka model may pass a check only because it takes behaviour away.

`design_of` compares the model with the user's code (the design) to the model without it (the base). Each change is a
`Difference`, with an `action`, a source line (`place`), and the `name` by which `restricts` declares it:

    the user's code                          kind       name         further fields
    adds a guard to `elect`                  BLOCKS     elect
    deletes `elect`                          REMOVES    elect
    drops an initial state                   REPLACES   start
    lowers `crashes_left` in `elect`         WEAKENS    elect        `variable`
    reads another broker's x in `fetch`      WEAKENS    fetch:x      `variable`, `what` it does, and a `remedy`
    lets `elect` assign another leader       CHANGES                 `variable`

All but the last are restrictions. `collect_findings` adds the caveats that qualify a verdict.

The user's code is either an extension of the shipped model, or an edited copy of a machine (a one-file model of Kafka).
Only a copy has `spec._is_machine`, and is checked for unrealistic steps such as that `fetch`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.result.difference import (
    CHANGES,
    WEAKENS,
    Difference,
    Key,
)
from tidegauge.checker.core.result.finding_kinds import (
    COMPARED_REQUIREMENTS,
    Finding,
    FindingKind,
)
from tidegauge.checker.core.result.findings import (
    Findings,
    attach_declarations,
    describe_restriction,
    select_restrictions,
)
from tidegauge.checker.core.result.meaning import (
    assumption_of,
    caveats_of,
)
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.review.disk.durable import check_durable_declared
from tidegauge.checker.review.restrictions.differences import find_differences, find_replacements, note_delay
from tidegauge.checker.review.restrictions.lines import locate_in_edits, locate_in_user_files
from tidegauge.checker.review.scopes import raise_bounds_above_constants
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import (
    ANY_CRASH,
    DURABLE,
    RESTRICTS,
    UNDONE_PREFIX,
)
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


_NOT_COMPARED: Final = "Your code was not compared with the original"


def collect_findings(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """List the caveats of the spec, and then what `design_of` finds."""
    design = design_of(spec, stopped, any_size)
    caveats = caveats_of(spec)
    # Both may say which crashes the verdict assumes. The comparison's sentence wins, as it is from larger bounds.
    if design.caveats(FindingKind.ASSUMES):
        caveats = [caveat for caveat in caveats if caveat.kind is not FindingKind.ASSUMES]
    return replace(design, found=(*caveats, *design.found))


def find_code_findings(spec: Spec, outcome: Outcome) -> Findings:
    """Return the findings about the spec and its code, which the outcome of a finished check has already."""
    stopped = Stopped.INTERRUPTED if outcome.was_interrupted else outcome.explored.stopped
    return outcome._code_findings or collect_findings(outcome._spec or spec, stopped)


def with_code_findings(spec: Spec, outcome: Outcome) -> Outcome:
    """Return the outcome in the form that can be judged, even if its check was stopped or never ran."""
    return replace(outcome, _code_findings=find_code_findings(spec, outcome))


def design_of(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """Compare the custom code with Kafka's steps, at the spec's bounds.

    The bounds in `any_size` are first raised above each constant in the code. `stopped` is what ended the check early.
    An error in the comparison becomes a caveat.
    """
    try:
        # Send the code's own prints to standard error, and allow large states and deep recursion.
        with prints_aside(), sized_for_proofs(), room_for_depth():
            # `window` gives any unlimited bounds of the spec finite values.
            findings = tuple(_compare_with_base(spec.window(), stopped, {*any_size, *spec.unbounded}))
    except TidegaugeError as error:
        findings = (
            Finding(FindingKind.NOT_COMPARED, f"{_NOT_COMPARED}: {error}", RESTRICTS, None, COMPARED_REQUIREMENTS),
        )
    return attach_declarations(spec, findings)


def describe_assumptions(spec: Spec, without: Collection[str] = ()) -> dict[Key, str]:
    """Describe what an edited machine restricts, and what it takes a crash to keep or drop.

    The guard `len(isr) <= 3` blocks nothing with three replicas, but does with five. Callers detect that by comparing
    the keys for two sizes. The actions in `without` are left out.
    """
    with prints_aside(), sized_for_proofs(), room_for_depth():
        edits = get_edits(spec)
        restrictions = _machine_restrictions(spec, edits, find_differences(spec, without))
        restrictions = [difference for difference in restrictions if difference.action not in without]
        sentences = {
            difference.key: describe_restriction(difference, get_written_name(difference.action))
            for difference in restrictions
        }
        for name in edits.fault_model().dropped_kinds():
            sentences[Key(ANY_CRASH, WEAKENS, "dropped", name)] = f"A crash drops each {name} for its broker."
        for name in edits.fault_model().durable_variables():
            sentences[Key(ANY_CRASH, WEAKENS, DURABLE, name)] = f"A crash keeps or reads {name}."
        return sentences


def find_further_assumptions(spec: Spec, known_keys: Collection[Key]) -> Iterator[Difference | Finding]:
    """Yield what a machine assumes at this spec's bounds, apart from the restrictions with these keys."""
    for finding in design_of(spec).found:
        if isinstance(finding, Finding):
            yield finding
        elif finding.kind != CHANGES and finding.key not in known_keys:
            yield finding._replace(delays_recovery=False)  # the verdict on recovery need not cover these bounds


def _compare_with_base(
    spec: Spec, stopped: Stopped | None, any_size: Collection[str]
) -> Iterable[Difference | Finding]:
    """Return what `design_of` finds: the restrictions, the changed effects, and a machine's assumptions."""
    # The traits answer questions that depend on the kind of model, such as what it is without the user's code.
    traits = traits_of(spec.protocol_source)
    if traits.without_code(spec.document) is None:  # no code can restrict a step, but some may replace a property
        if spec.user_invariants and traits.is_shipped:
            return find_replacements(spec.full_protocol(), spec.protocol_source.protocol(), spec.invariants)
        return ()
    if stopped is Stopped.INTERRUPTED or stopped is Stopped.TIME_LIMIT:
        return [Finding(FindingKind.NOT_COMPARED, f"{_NOT_COMPARED}, since the check stopped early.", RESTRICTS)]
    # A counterexample may have shortcuts undone, which is no part of the user's edit.
    if undone := [name for name in spec.all_bounds() if name.startswith(UNDONE_PREFIX)]:
        spec = spec._resized(dict.fromkeys(undone, 0))
    larger_spec = raise_bounds_above_constants(spec, any_size)
    all_differences = find_differences(larger_spec)
    changes = [difference for difference in all_differences if difference.kind == CHANGES]
    # For an edited copy, also report the variables that survive a crash without being declared as durable, and an
    # assumption that reads differently at the larger bounds.
    if edits := find_edits(larger_spec):
        variables = edits.fault_model().durable_variables()
        caveats = [
            *check_durable_declared(spec, variables),
            *(Finding(FindingKind.KEPT, "", name) for name in variables),
        ]
        assumption = assumption_of(larger_spec)
        if assumption != assumption_of(spec):
            caveats.append(Finding(FindingKind.ASSUMES, assumption))
        restrictions = _machine_restrictions(larger_spec, edits, all_differences)
        return [*restrictions, *_find_unchecked_parts(edits, larger_spec.protocol().invariants), *changes, *caveats]
    # For an extension, just trace each restriction to a line of the user's files.
    return [
        *locate_in_user_files(
            select_restrictions(all_differences), larger_spec.full_protocol(), larger_spec.protocol_source.code
        ),
        *changes,
    ]


def _machine_restrictions(spec: Spec, edits: MachineEdits, all_differences: Iterable[Difference]) -> list[Difference]:
    """Return an edited machine's restrictions with their lines, and the modelling rules that it may break."""
    from tidegauge.checker.review.changed_assumption import find_broken_assumptions
    from tidegauge.checker.review.unrealistic_steps import list_changed_assumptions

    return [
        *map(note_delay, locate_in_edits(select_restrictions(all_differences), edits)),
        *find_broken_assumptions(spec.full_protocol(), list_changed_assumptions(edits)),
    ]


def _find_unchecked_parts(edits: MachineEdits, further_properties: Iterable[Predicate]) -> Iterator[Finding]:
    """Yield each message that lacks an end, and each unchecked shortcut that an edit or a property touches."""
    from tidegauge.checker.review.knowledge.message_ends import find_unnamed_ends
    from tidegauge.checker.review.shortcuts.unchecked import find_erased_reads, find_touched_shortcuts

    if edits.is_policy:
        return
    yield from find_erased_reads(edits.pair, further_properties)
    if edits.is_unedited:
        return
    if edits.unreviewable:
        yield edits.unreviewable
        return
    yield from find_unnamed_ends(edits.pair, edits.source_diff)
    yield from find_touched_shortcuts(edits.pair, edits.source_diff)
