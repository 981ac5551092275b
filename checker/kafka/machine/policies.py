"""Checks a truncation policy as the one edit of the small machine, which has a proof for any cluster.

The policy's own spec asks nothing about an edit. So each run that is found is replayed on that spec's protocol, which
words and stores it. That is the small machine too, or a variant of the full model with the same steps.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Verdict
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.core.search.exhaustive import confirmed
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.kafka.machine.comparison.source_diff import MACHINE_FUNCTION
from tidegauge.checker.kafka.machine.loading.source import (
    DEFAULT_MACHINE_BOUNDS,
    MachineSource,
    read_given_policy,
)
from tidegauge.checker.kafka.machine.originals.small import SMALL
from tidegauge.checker.spec import Expectation, Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.proof import ALL_SIZES, CLUSTER
from tidegauge.checker.spec.symbolic import fixed_fault_counts
from tidegauge.model.errors import ModelError
from tidegauge.model.language.evaluate import step_text


def convert_to_machine(spec: Spec) -> Spec | None:
    """Return the same question about the small machine, or None if its rules or properties need the full model."""
    if not (policy := traits_of(spec.protocol_source).find_machine_policy()):
        return None
    bounds = spec.all_bounds()
    sizes = DEFAULT_MACHINE_BOUNDS | {name: bounds[name] for name in (*CLUSTER, *fixed_fault_counts(spec))}
    machine = MachineSource(SMALL.path.name, SMALL.path, MACHINE_FUNCTION, (*sizes.items(),))
    machine = replace(machine, given_policy=read_given_policy(*policy))
    # Only a cluster that the user has stated keeps the check from asking about all others.
    document = spec.document
    lines = {
        key: place for key, place in document.lines.items() if key[0] != "bounds" or not document._is_shipped(*key)
    }
    if spec._is_unsized:
        lines["bounds", CLUSTER[0]] = document.lines["bounds", CLUSTER[0]]
    expects_some_to_hold = any(spec.expect.get(name, Expectation()).steps is None for name in spec.invariants)
    machine_spec = replace(
        spec,
        protocol_source=machine,
        written_source=machine,
        quick_source=None,
        reachable=spec.reachable if expects_some_to_hold else (),  # only `holds` can be vacuous
        proof=None,
        method=ALL_SIZES,
        document=replace(document, lines=lines),
        _is_unsized=False,
    )
    with suppress(ModelError):  # the user's invariants may read a variable that only the full model has
        vocabulary = machine_spec.vocabulary()
        if {*spec.invariants, *spec.reachable} <= {*vocabulary.predicates, *vocabulary._on_request}:
            return machine_spec
    return None


def convert_outcome(outcome: Outcome, machine_spec: Spec, spec: Spec) -> Outcome:
    """Return the outcome of `machine_spec` as one of the user's `spec`, whose code has yet to be compared."""
    checked_spec = outcome._spec or machine_spec
    bounds = checked_spec.all_bounds()
    shown_spec = replace(spec._resized(bounds), unbounded=checked_spec.unbounded)

    def convert_trace(trace: Trace) -> Trace:
        return _replay_in_spec(trace, spec, bounds | dict(trace.bounds))

    verdicts = (
        replace(verdict, trace=verdict.trace and convert_trace(verdict.trace)) for verdict in outcome.invariants
    )
    # How a policy differs from Kafka's rules is a question about its own spec, whose declarations answer it.
    findings = (finding for finding in outcome._search_findings if isinstance(finding, Finding))
    return replace(
        outcome,
        invariants=tuple(verdicts),
        reached=tuple(map(convert_trace, outcome.reached)),
        method=ALL_SIZES,
        reservations=(*outcome.reservations, *_list_unfinished_work(outcome)),
        _spec=shown_spec,
        _account=replace(outcome._account, guesses="", suggestion=None),  # a policy's file cannot hold lemmas
        _search_findings=tuple(findings),
        _code_findings=None,
    )


def _list_unfinished_work(outcome: Outcome) -> Iterator[InconclusiveReason]:
    """A policy's pass needs the same work as a machine's, although its result has no table of requirements."""
    finished = {finding.name for finding in outcome._search_findings if finding.kind is FindingKind.FINISHED}
    if outcome.verdict is Verdict.HOLDS:
        for name in (name for name in Requirement if name not in finished):
            yield InconclusiveReason(ReasonKind.REQUEST, f'The requirement "{name}" is open.')


def _replay_in_spec(trace: Trace, spec: Spec, bounds: dict[str, int]) -> Trace:
    name = trace.predicate.name
    protocol = replace(spec._resized(bounds), invariants=(*spec.invariants, name)).full_protocol()
    # The full model's `fetch_record_if_matching` is the machine's `fetch_record`.
    steps = {step_text(protocol, step).replace("_if_matching", ""): step for step in protocol.steps}
    (predicate,) = (each for each in (*protocol.properties, *protocol.witnesses) if each.name == name)
    start = protocol.initial[trace.protocol.initial.index(trace.states[0])]
    replayed = confirmed(replay(protocol, predicate, start, [steps[text] for text in run_of(trace)]))
    return replace(replayed, bounds=(*bounds.items(),), _may_be_long=trace._may_be_long)
