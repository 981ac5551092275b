"""Looks for counterexamples to lemmas or invariants by random walks.

When induction fails, `_decide/methods/` uses this to tell a lemma that is really false from a lemma that is only not
inductive. Finding no trace proves nothing.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker._heuristics.learn.net import Cone, Net, lanes
from tidegauge.checker._heuristics.learn.system import System
from tidegauge.checker._heuristics.learn.walks import Sample, Walker
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate, Protocol

# A batch is 256 simultaneous walks. A sweep offers each step of the protocol once, in random order.
_WALKS: Final = 128
_SWEEPS: Final = 16


def refuted(
    protocol: Protocol, predicates: Sequence[Predicate], given: InductionCertificate, cache: Cache
) -> Iterator[Trace]:
    """Yield a replayed trace for each predicate that some walk violates.

    Raise `TooWide` if the protocol's numbers have too many values to be encoded as a circuit.
    """
    system = System(protocol, given, Net(cache), lambda _: None)
    initial = [Sample(system.encoded(state)) for state in protocol.initial]
    walker = Walker(system, initial[0])
    unrefuted = dict(enumerate(predicates))
    violations = Cone(system.net, [-system.now.holds(predicate.expr) for predicate in predicates])
    for batch in (walker.walk(initial, _SWEEPS) for _ in range(_WALKS) if unrefuted):
        # The result has a row for each predicate, with a bit for each visited state.
        violation_bits = violations.on(batch.table)
        for index in [index for index in unrefuted if violation_bits[index].any()]:
            predicate = unrefuted.pop(index)
            first_violation = batch.sample(int(lanes(violation_bits[index])[0]))
            trace = replay(protocol, predicate, *walker.run_to(first_violation))
            if not evaluate(predicates[index].expr, trace.states[-1]):
                yield trace
