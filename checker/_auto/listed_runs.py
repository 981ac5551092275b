"""Counterexamples that a spec lists under `violated_by`, for models in which no search can show a shortest one."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.options import QUICK
from tidegauge.checker.outcome import InvariantOutcome, Outcome, unfinished
from tidegauge.checker.spec import Spec
from tidegauge.checker.trace import compact
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.errors import SpecError, TraceError
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Protocol


def replayed_runs(spec: Spec, protocol: Protocol) -> Outcome:
    """Raises `SpecError` for a run that is no counterexample. The witnesses must be reached on the way."""
    traces = []
    for each in protocol.invariants:
        try:
            traces.append(compact.replayed({"steps": list(spec.expect[each.name]._run)}, protocol, each))
        except TraceError as error:
            what = f"the listed steps are no counterexample to {each.name}: {str(error).rstrip('.')}"
            instead = "To search for another, run `tidegauge check --method quick`"
            raise SpecError(what, where=spec.place_of(each.name), instead=instead) from error
    states = [(steps, state) for trace in traces for steps, state in enumerate(trace.states)]
    witnesses = {
        each.name: min((steps for steps, state in states if evaluate(each.expr, state)), default=None)
        for each in protocol.witnesses
    }
    found = tuple(InvariantOutcome(each.predicate.name, Verdict.VIOLATED, each, method=QUICK) for each in traces)
    taken = {step.action for trace in traces for step in trace.steps}
    seen = tuple(name for name in spec.never_enabled if name in taken)
    unseen = tuple(name for name in spec.never_enabled if name not in taken)
    outcome = replace(unfinished((), Stopped.SETTLED), invariants=found, witnesses=witnesses, method=QUICK)
    return replace(outcome, _seen=seen, _unseen=unseen, _is_replayed=True)
