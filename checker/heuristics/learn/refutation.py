"""Looks for counterexamples to lemmas or invariants by random walks.

When induction fails, `methods/` uses this to tell a lemma that is really false from a lemma that is only not
inductive. Finding no trace proves nothing.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.core.prove.induction import InductionCertificate
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.heuristics.learn.batch_circuit import BatchCircuit, CircuitEvaluator, true_lanes
from tidegauge.checker.heuristics.learn.transition_system import TransitionSystem
from tidegauge.checker.heuristics.learn.walks import Sample, Walker
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate, Protocol

# A batch is 256 simultaneous walks. A sweep offers each step of the protocol once, in random order.
_MAX_BATCHES: Final = 128
_SWEEPS_PER_WALK: Final = 16


def refute_by_walks(
    protocol: Protocol, predicates: Sequence[Predicate], certificate: InductionCertificate, cache: Cache
) -> Iterator[Trace]:
    """Yield a replayed trace for each predicate that some walk violates.

    Raise `TooWide` if the protocol's numbers have too many values to be encoded as a circuit.
    """
    # Encode the protocol as a Boolean circuit, on which many walks run at once. The certificate has what induction
    # proved. The last argument would count work, but these walks have no budget.
    system = TransitionSystem(protocol, certificate, BatchCircuit(cache), lambda _: None)
    initial = [Sample(system.encode_state(state)) for state in protocol.initial]
    walker = Walker(system, initial[0])
    unrefuted = dict(enumerate(predicates))
    # `holds` encodes a condition in the circuit, and the minus sign negates it.
    violations = CircuitEvaluator(system.circuit, [-system.state.holds(predicate.expr) for predicate in predicates])
    for batch in (walker.walk(initial, _SWEEPS_PER_WALK) for _ in range(_MAX_BATCHES) if unrefuted):
        # The result has a row for each predicate, with a bit for each visited state.
        violation_bits = violations.evaluate_table(batch.table)
        for index in [index for index in unrefuted if violation_bits[index].any()]:
            predicate = unrefuted.pop(index)
            first_violation = batch.sample(int(true_lanes(violation_bits[index])[0]))
            # `path_to` gives the initial state and the steps. The circuit is not trusted, so the reference evaluator
            # must take those steps and confirm the violation.
            trace = replay(protocol, predicate, *walker.path_to(first_violation))
            if not evaluate(predicates[index].expr, trace.states[-1]):
                yield trace
