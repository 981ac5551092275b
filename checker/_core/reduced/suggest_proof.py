"""Suggests an inductive proof to the user when a search for any number of epochs or crashes cannot decide an invariant.

Such a search runs at finite bounds, and reuses epochs that are no longer needed. It cannot be complete if the spec has
custom code, if that reuse is not proved correct, or if a state needs more than those bounds (`WINDOW_FULL`). More time
or memory would not help, so the report points to `tidegauge certify --all-sizes`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of


def advised(spec: Spec, outcome: Outcome) -> Outcome:
    """Return the outcome with the suggestion added, if the search ended for one of those three reasons."""
    if outcome.explored.stopped not in (Stopped.CUSTOM_CODE, Stopped.UNPROVED, Stopped.WINDOW_FULL):
        return outcome
    undecided_names = [invariant.name for invariant in outcome.invariants if invariant.verdict is Verdict.INCONCLUSIVE]
    # The report prints `_advice` after the reason why the search is not complete.
    return replace(outcome, _advice=proof_advice(spec, undecided_names))


def proof_advice(spec: Spec, invariants: Sequence[str]) -> str:
    """Return the sentence that suggests the proof, or "" if there is nothing to prove or `certify` would refuse the
    spec.
    """
    # The traits answer questions about the spec's model, so that this code need not know Kafka.
    traits = traits_of(spec.protocol_source)
    # The proof is offered only for the built-in Kafka model, from its standard initial state.
    if not invariants or not traits.is_shipped or traits.has_initial():
        return ""
    # A query is an ad hoc condition, which must become an invariant before it can be proved.
    has_query = any(query.name in invariants for query in spec.queries)
    preparation = "write the query as an invariant and " if has_query else ""
    return f"For a proof, {preparation}try `tidegauge certify --all-sizes`."
