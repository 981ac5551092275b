"""Mutation testing: which mutants of a model some spec kills.

A spec *kills* a mutant (reports say that it catches it) if an invariant that holds of the model is violated, or a
witness is no longer reached, or an action is never enabled any more, or a step leaves its domain. A mutant that no spec
kills is equivalent, as far as the invariants go, or needs a spec that has not been written. Which ones are equivalent,
and why, is written down in a file (`equivalents`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.text import steps_text
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._commands.analysis.equivalents import Equivalent
from tidegauge.checker._commands.analysis.mutant_results import MutantResult, MutantStatus, MutationReport
from tidegauge.checker._core.results.mutants import Mutant, initial_states_of, mutant_schema, mutants_of
from tidegauge.checker._core.search import Prepared, Search, prepare
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.meaning import assumption_of
from tidegauge.checker.spec.wording import checking
from tidegauge.model.errors import UsageError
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
    """The result of every mutant that is wanted, of every spec's protocol; the same mutant of several specs is one.
    `everything` says that these are all specs and mutants there are, so that an entry of `known` without one is stale.

    Cost: one proof and one compilation for each spec, then a search for each mutant that no earlier spec has killed.
    Raises `UsageError` for a spec that does not stand as it is, without any mutation.
    """
    protocols = [(spec, spec.protocol()) for spec in specs]
    results = {
        mutant: MutantResult(mutant) for _, protocol in protocols for mutant in mutants_of(protocol) if wanted(mutant)
    }
    broken: dict[str, tuple[str, ...]] = {}
    interrupted = False
    try:
        for spec, protocol in protocols:
            for result in _results(spec, protocol, results, broken, options, observer):
                results[result.mutant] = result
    except _Interrupted:
        interrupted = True
        results = {mutant: result if result.is_killed else _undecided(result) for mutant, result in results.items()}
    names = tuple(spec.name for spec in specs)
    assumptions = ((spec.name, assumption_of(spec)) for spec in specs)
    assumes = {name: assumption for name, assumption in assumptions if assumption}
    report = MutationReport(names, (*results.values(),), was_interrupted=interrupted, broken=broken, _assumes=assumes)
    return _explained(report, known, everything)


def _undecided(result: MutantResult) -> MutantResult:
    return replace(result, status=MutantStatus.UNDECIDED, how=Stopped.INTERRUPTED.text)


def _explained(report: MutationReport, known: Sequence[Equivalent], everything: bool) -> MutationReport:
    results = []
    matched = set()
    for result in report.results:
        entries = [entry for entry in known if entry.matches(result.mutant)]
        matched |= {*entries[:1], *(entry for entry in entries if entry._covers_a_part_of(result.mutant))}
        claims = (entry for entry in entries if not (result.is_killed and entry._covers_a_part_of(result.mutant)))
        results.append(replace(result, equivalent=next(claims, None)))
    stale = tuple(entry for entry in known if everything and entry not in matched)
    return replace(report, results=tuple(results), stale=stale)


# One spec


@dataclass(frozen=True, slots=True)
class _Standard:
    """What a spec says of the model itself: which invariants hold, which witnesses are reached, which actions taken."""

    spec: Spec
    holding: tuple[Predicate, ...]
    reached: tuple[Predicate, ...]
    taken: frozenset[str]
    counts: tuple[int, int]


def _results(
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
    schema = mutant_schema(protocol, mutants)
    prepared = prepare(schema, options, observer)
    observer.phase("searching the model itself")
    standard = _standard(spec, _searched(prepared, 0, 0, options, observer))
    fallen = tuple(each.name for each in schema.invariants if each not in standard.holding)
    if fallen:
        broken[spec.name] = fallen
    stop_mask = sum(1 << number for number, each in enumerate(schema.invariants) if each in standard.holding)
    for number, mutant in enumerate(mutants, start=1):
        observer.phase(f"mutant {number} of {len(mutants)}")
        yield _result(results[mutant], standard, _searched(prepared, number, stop_mask, options, observer))


def _searched(prepared: Prepared, number: int, stop_mask: int, options: Options, observer: Observer) -> Search:
    search = prepared.search(options, observer, initial_states_of(prepared.protocol, number), stop_mask)
    if search.exploration.stopped is Stopped.INTERRUPTED:
        raise _Interrupted
    return search


def _standard(spec: Spec, search: Search) -> _Standard:
    exploration = search.exploration
    protocol = search.protocol
    if not exploration.complete:
        why = exploration.stopped.text if exploration.stopped else ""
        raise UsageError(f"the search of {spec.name} is not complete: {why}", instead="Choose smaller bounds")
    holding = tuple(each for each in protocol.invariants if search.steps_to(each) is None)
    fallen = {each.name for each in protocol.invariants if each not in holding}
    for name, expected in spec.expect.items():
        if expected.steps is None and name in fallen:
            raise UsageError(f"{spec.name} expects that {name} holds, and it does not", instead=f"Run {checking(spec)}")
    reached = tuple(each for each in protocol.witnesses if search.steps_to(each) is not None)
    return _Standard(spec, holding, reached, frozenset(_taken(search)), (exploration.distinct, exploration.generated))


def _taken(search: Search) -> set[str]:
    steps = zip(search.protocol.steps, search.exploration.steps_taken, strict=True)
    return {step.action for step, count in steps if count}


def _result(result: MutantResult, standard: _Standard, search: Search) -> MutantResult:
    how = _how_killed(standard, search)
    if how is not None:
        return MutantResult(result.mutant, MutantStatus.KILLED, standard.spec.name, how)
    exploration = search.exploration
    if exploration.complete:
        differs = not result.spec and (exploration.distinct, exploration.generated) != standard.counts
        return replace(result, spec=standard.spec.name) if differs else result
    why = exploration.stopped.text if exploration.stopped else ""
    return MutantResult(result.mutant, MutantStatus.UNDECIDED, standard.spec.name, why)


def _how_killed(standard: _Standard, search: Search) -> str | None:
    """How a spec notices that its protocol was changed, in words; none if it does not."""
    fault = search.fault()
    if fault is not None:
        return f"{fault.assignment}, outside its domain"
    fallen = [(search.steps_to(each), each.name) for each in standard.holding]
    shortest = min(((steps, name) for steps, name in fallen if steps is not None), default=None)
    if shortest is not None:
        steps, name = shortest
        return f"{name} is violated in {steps_text(steps)}"
    if not search.exploration.complete:
        return None
    missed = [each.name for each in standard.reached if search.steps_to(each) is None]
    if missed:
        return f"{missed[0]} is not reached"
    idle = sorted(standard.taken - _taken(search))
    return f"{idle[0]} is never enabled" if idle else None
