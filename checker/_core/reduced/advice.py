"""What to try when an unbounded search cannot settle a property."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of


def advised(spec: Spec, outcome: Outcome) -> Outcome:
    """Add advice to try a proof for all sizes, if no larger limit would let an unbounded search finish."""
    if outcome.explored.stopped not in (Stopped.CUSTOM_CODE, Stopped.UNPROVED, Stopped.WINDOW_FULL):
        return outcome
    undecided = [each.name for each in outcome.invariants if each.verdict is Verdict.INCONCLUSIVE]
    return replace(outcome, _advice=proof_advice(spec, undecided))


def proof_advice(spec: Spec, invariants: Sequence[str]) -> str:
    """A sentence that suggests `certify --all-sizes`. Empty if that would refuse the spec, or has nothing to prove."""
    traits = traits_of(spec.protocol_source)
    if not invariants or not traits.is_shipped or traits.has_initial():
        return ""
    has_query = any(query.name in invariants for query in spec.queries)
    first = "write the query as an invariant and " if has_query else ""
    return f"For a proof, {first}try `tidegauge certify --all-sizes`."
