"""Searches a design with `await` again, with room for more waiting calls than its proof had.

A lock that admits three threads fails only if a fourth can wait. So the room must exceed the design's largest number,
and its largest count of like actors. A run overturns the verdict, and finding none proves nothing.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.text import count_text, listed
from tidegauge.checker.checks.checklist import CAVEATS_TITLE, Checklist
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.machine import MAX_SEARCHED_SIZE
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.checks.spec_variants import derive_spec
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement, leave_open
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.methods.harsher import check_version
from tidegauge.checker.methods.plans.harsher import HARSHER_VERSION
from tidegauge.checker.review.conditions import has_good_verdict, tests_vacuity
from tidegauge.checker.review.lowered_runs import report_lowered_run
from tidegauge.checker.review.scopes import list_holding, overturn_verdict
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import SHORTCUT
from tidegauge.checker.spec.lowered_bounds import LARGEST_SEARCHED, is_reading
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR, UserSource
from tidegauge.model.internal.numbers import find_numbers
from tidegauge.model.language.calls.roles import WAITING_CALLS


def count_waiting_calls(spec: Spec) -> int:
    """Return how many calls can wait in one queue, or 0 if the design has no await."""
    if spec._is_machine:
        return get_edits(spec).fault_model().count_waiting_calls()
    return spec.all_bounds()[WAITING_CALLS] if WAITING_CALLS in spec.all_bounds() and has_calls(spec) else 0


def has_calls(spec: Spec) -> bool:
    if spec._is_machine:
        return bool(count_waiting_calls(spec))
    return any(action._origin for action in spec.window().full_protocol().actions)


def states_waiting_calls(spec: Spec) -> bool:
    """Whether the spec or a flag has set the bound, so that the question is about that bound."""
    written_bounds = (spec.written_source or spec.protocol_source).bounds()
    is_changed = written_bounds.get(WAITING_CALLS) != spec.all_bounds().get(WAITING_CALLS)
    return is_changed or ("bounds", WAITING_CALLS) in spec.document.lines


def search_with_more_calls(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | Difference]:
    """Search at the base bounds, and then in the longer logs that a machine's edit needs. A race may need both."""
    if not count_waiting_calls(conclusion.spec):
        problem = "A protocol that is already built cannot be searched with more waiting calls. Check its file."
        yield Finding(FindingKind.OPEN, problem)
        return
    spec, largest_number = _find_largest_number(conclusion)
    specs = [spec]
    if spec._is_machine and conclusion.tried_all_sizes:
        check = conclusion.machine_check.lowered or conclusion.machine_check
        specs += (check.spec_at_least(size) for size in check.list_search_sizes() if size <= MAX_SEARCHED_SIZE)
    names = list_holding(conclusion)
    for sized_spec in specs:
        if list_holding(conclusion) == names:
            yield from _search_at(conclusion, sized_spec, largest_number, plan)


def _search_at(conclusion: Conclusion, spec: Spec, largest_number: int, plan: Plan) -> Iterator[Finding | Difference]:
    actor_counts = (scalarset.size for scalarset in spec.full_protocol().scalarsets)
    needed_count = max(largest_number, *actor_counts, count_waiting_calls(spec)) + 1
    count = min(needed_count, LARGEST_SEARCHED + 1)
    bounds = {WAITING_CALLS: count}
    if spec._is_machine:  # this also widens the design's own queues, and gets a longer search
        bounds = {EXTRA_PER_PAIR: count - count_waiting_calls(spec)}
    version = derive_spec(spec._resized(bounds), {}, list_holding(conclusion))
    scope = f"with {count_text(count, 'waiting calls')}"
    with Checklist(conclusion.clock.observer, CAVEATS_TITLE).show_side_work(f"Searching {scope}"):
        result = check_version(version, plan, conclusion.options, conclusion.clock)
    if result.violation and any(map(is_reading, spec.all_bounds())):
        yield report_lowered_run(conclusion.spec, result.trace, conclusion.clock.observer)
    elif result.violation:
        overturn_verdict(conclusion, result)
        yield Finding(FindingKind.SIZES, f"This run was found {scope}. A real system has no such limit.")
    elif result.gap:
        yield _leave_calls_open(spec, f"The design was not checked {scope}. {result.gap}")
    elif unsearched_names := [name for name in conclusion.spec.invariants if name not in version.invariants]:
        yield _leave_calls_open(spec, f"No search with more waiting calls covers {listed(unsearched_names)}.")
    elif count < needed_count:
        yield _leave_calls_open(spec, f"A race may need {needed_count} waiting calls, and no search reaches so many.")
    else:
        yield Finding(FindingKind.CHECKED, f"Only a search has looked for a race {scope}.", Requirement.NETWORK)


def _find_largest_number(conclusion: Conclusion) -> tuple[Spec, int]:
    """Return the spec to search, which may be a machine's lowered copy, and the largest number of its design."""
    if conclusion.spec._is_machine:
        check = conclusion.machine_check.lowered or conclusion.machine_check
        return check.spec, check.largest_threshold
    source = conclusion.spec.protocol_source
    assert isinstance(source, UserSource)
    numbers = [number for tree in source._syntax_of_files().values() for _, number in find_numbers(tree)]
    return conclusion.spec, max([*numbers, *source.bounds().values()])


def _leave_calls_open(spec: Spec, problem: str) -> Finding:
    if spec._is_machine:
        return leave_open([Requirement.NETWORK], SHORTCUT, problem, get_edits(spec).locate_largest_number())
    return Finding(FindingKind.OPEN, f"{problem} To accept a limit, state {WAITING_CALLS} under [bounds].")


def needs_more_calls(conclusion: Conclusion) -> bool:
    """A design with `await` would pass, and the user has not stated how many calls can wait."""
    spec = conclusion.spec
    if not has_good_verdict(conclusion):
        return False
    return has_calls(spec) and not states_waiting_calls(spec)


# Without this row, a lock that admits three threads passes, since only two of them can wait.
MORE_CALLS: Final = Row(
    "more waiting calls",
    search_with_more_calls,
    when=[tests_vacuity, needs_more_calls],
    plan=HARSHER_VERSION,
)
