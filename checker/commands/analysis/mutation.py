"""Mutation testing for `tidegauge mutate`: makes small changes to a model, and finds out which of them a spec notices.

A spec kills a mutant if an invariant that held is now violated, a witness (a condition that some run must reach) is no
longer reached, an action is no longer enabled, or a value leaves its domain. A survivor is either harmless or shows
that a spec is missing. The harmless survivors are listed with reasons in a file (`equivalents.py`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.commands.analysis.equivalents import Equivalent
from tidegauge.checker.commands.analysis.mutant_results import MutantResult, MutantStatus, MutationReport
from tidegauge.checker.core.result.meaning import assumption_of
from tidegauge.checker.core.result.mutants import Mutant, initial_states_of, mutant_schema, mutants_of
from tidegauge.checker.core.search.exhaustive import Prepared, Search, prepare
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import checking
from tidegauge.model.errors import UsageError
from tidegauge.model.language.calls.wording import name_action
from tidegauge.model.language.protocol import Predicate, Protocol


class _Interrupted(Exception):  # not an error
    """The user pressed Ctrl-C during a search."""


def run_mutants(
    specs: Sequence[Spec],
    known: Sequence[Equivalent] = (),
    options: Options = DEFAULTS,
    observer: Observer = SILENT,
    *,
    everything: bool = False,
    wanted: Callable[[Mutant], bool] = lambda _: True,
) -> MutationReport:
    """Test each `wanted` mutant against the specs in turn, until one kills it. Return one result for each mutant.

    `known` lists the harmless survivors. Pass `everything=True` if no spec or mutant was left out. An entry of `known`
    that matches no mutant is then reported as stale.

    Cost: one proof and one compilation for each spec, then a search for each mutant that no earlier spec has killed.
    Raises `UsageError` if the unchanged model cannot be searched completely, or violates an invariant that should hold.
    """
    protocols = [(spec, spec.protocol()) for spec in specs]
    results = {
        mutant: MutantResult(mutant) for _, protocol in protocols for mutant in mutants_of(protocol) if wanted(mutant)
    }
    broken: dict[str, tuple[str, ...]] = {}
    interrupted = False
    try:
        for spec, protocol in protocols:
            for result in _test_mutants_of_spec(spec, protocol, results, broken, options, observer):
                results[result.mutant] = result
    except _Interrupted:
        interrupted = True
        results = {
            mutant: result if result.is_killed else _mark_interrupted(result) for mutant, result in results.items()
        }
    names = tuple(spec.name for spec in specs)
    assumptions = ((spec.name, assumption_of(spec)) for spec in specs)
    assumes = {name: assumption for name, assumption in assumptions if assumption}
    report = MutationReport(names, (*results.values(),), was_interrupted=interrupted, broken=broken, _assumes=assumes)
    return _attach_explanations(report, known, everything)


def _mark_interrupted(result: MutantResult) -> MutantResult:
    return replace(result, status=MutantStatus.UNDECIDED, how=Stopped.INTERRUPTED.text)


def _attach_explanations(
    report: MutationReport, equivalents: Sequence[Equivalent], has_all_mutants: bool
) -> MutationReport:
    """Give each mutant its entry from the list of equivalents, and report the entries that no mutant uses."""
    results = []
    used_entries = set()
    for result in report.results:
        entries = [entry for entry in equivalents if entry.matches(result.mutant)]
        # Only the first match counts as used, so that a duplicate is reported as stale.
        used_entries.update(entries[:1])
        results.append(replace(result, equivalent=next(iter(entries), None)))
    stale = tuple(entry for entry in equivalents if has_all_mutants and entry not in used_entries)
    return replace(report, results=tuple(results), stale=stale)


# One spec


@dataclass(frozen=True, slots=True)
class _Baseline:
    """The results of a spec on the unchanged model, with which each mutant is compared."""

    spec: Spec
    holding_invariants: tuple[Predicate, ...]
    reached_witnesses: tuple[Predicate, ...]
    taken_actions: frozenset[str]
    # distinct and generated states
    counts: tuple[int, int]


def _test_mutants_of_spec(
    spec: Spec,
    protocol: Protocol,
    results: dict[Mutant, MutantResult],
    broken: dict[str, tuple[str, ...]],
    options: Options,
    observer: Observer,
) -> Iterator[MutantResult]:
    """The results of those mutants of a spec that no earlier spec has killed. Records in `broken` the invariants that
    are violated without a mutation."""
    mutants = [mutant for mutant in mutants_of(protocol) if mutant in results and not results[mutant].is_killed]
    if not mutants:
        return
    observer.spec(spec.name)
    # One protocol holds all mutants, and is compiled once. The initial state selects a mutant, or none for 0.
    schema = mutant_schema(protocol, mutants)
    prepared = prepare(schema, options, observer)
    observer.phase("searching the model itself")
    baseline = _build_baseline(
        spec, _search_mutant(prepared, number=0, stop_mask=0, options=options, observer=observer)
    )
    violated_names = tuple(
        invariant.name for invariant in schema.invariants if invariant not in baseline.holding_invariants
    )
    if violated_names:
        broken[spec.name] = violated_names
    stop_mask = sum(
        1 << number for number, invariant in enumerate(schema.invariants) if invariant in baseline.holding_invariants
    )
    for number, mutant in enumerate(mutants, start=1):
        observer.phase(f"mutant {number} of {len(mutants)}")
        yield _judge_mutant(results[mutant], baseline, _search_mutant(prepared, number, stop_mask, options, observer))


def _search_mutant(prepared: Prepared, number: int, stop_mask: int, options: Options, observer: Observer) -> Search:
    """Search mutant `number`, until an invariant with a bit in `stop_mask` fails. A mask of 0 never stops early."""
    search = prepared.search(options, observer, initial_states_of(prepared.protocol, number), stop_mask)
    if search.exploration.stopped is Stopped.INTERRUPTED:
        raise _Interrupted
    return search


def _build_baseline(spec: Spec, search: Search) -> _Baseline:
    exploration = search.exploration
    protocol = search.protocol
    if not exploration.complete:
        stop_reason = exploration.stopped.text if exploration.stopped else ""
        raise UsageError(f"the search of {spec.name} is not complete: {stop_reason}", instead="Choose smaller bounds")
    holding = tuple(predicate for predicate in protocol.invariants if search.steps_to(predicate) is None)
    violated_names = {predicate.name for predicate in protocol.invariants if predicate not in holding}
    for name, expected in spec.expect.items():
        # An expectation without a number of steps says that the invariant holds.
        if expected.steps is None and name in violated_names:
            raise UsageError(f"{spec.name} expects that {name} holds, and it does not", instead=f"Run {checking(spec)}")
    reached = tuple(predicate for predicate in protocol.witnesses if search.steps_to(predicate) is not None)
    return _Baseline(
        spec, holding, reached, frozenset(_list_taken_actions(search)), (exploration.distinct, exploration.generated)
    )


def _list_taken_actions(search: Search) -> set[str]:
    steps = zip(search.protocol.steps, search.exploration.steps_taken, strict=True)
    return {step.action for step, count in steps if count}


def _judge_mutant(result: MutantResult, baseline: _Baseline, search: Search) -> MutantResult:
    kill_reason = _find_kill_reason(baseline, search)
    if kill_reason is not None:
        return MutantResult(result.mutant, MutantStatus.KILLED, baseline.spec.name, kill_reason)
    exploration = search.exploration
    if exploration.complete:
        # The mutant survives. A survivor's `spec` names the first spec whose state counts it changes, which shows
        # that the mutation has an effect that no property notices.
        is_first_difference = not result.spec and (exploration.distinct, exploration.generated) != baseline.counts
        return replace(result, spec=baseline.spec.name) if is_first_difference else result
    stop_reason = exploration.stopped.text if exploration.stopped else ""
    return MutantResult(result.mutant, MutantStatus.UNDECIDED, baseline.spec.name, stop_reason)


def _find_kill_reason(baseline: _Baseline, search: Search) -> str | None:
    """How a spec notices that its protocol was changed, in words; none if it does not."""
    model_error = search.fault()
    if model_error is not None:
        return f"{model_error.assignment}, outside its domain"
    trace_lengths = [(search.steps_to(predicate), predicate.name) for predicate in baseline.holding_invariants]
    shortest = min(((steps, name) for steps, name in trace_lengths if steps is not None), default=None)
    if shortest is not None:
        steps, name = shortest
        return f"{name} is violated in {steps_text(steps)}"
    # Only a complete search shows that something is never reached.
    if not search.exploration.complete:
        return None
    missed_witnesses = [
        predicate.name for predicate in baseline.reached_witnesses if search.steps_to(predicate) is None
    ]
    if missed_witnesses:
        return f"{missed_witnesses[0]} is not reached"
    dead_actions = sorted(baseline.taken_actions - _list_taken_actions(search))
    if not dead_actions:
        return None
    action = search.protocol.action_named[dead_actions[0]]
    return f"{'a step of ' * action._is_derived}{name_action(action)} is never enabled"
