"""Claims that a random walk refutes."""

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

_WALKS: Final = 128
_SWEEPS: Final = 16


def refuted(
    protocol: Protocol, claims: Sequence[Predicate], given: InductionCertificate, cache: Cache
) -> Iterator[Trace]:
    """A run to each, which the evaluator has replayed. Raises `TooWide`."""
    system = System(protocol, given, Net(cache), lambda _: None)
    initial = [Sample(system.encoded(state)) for state in protocol.initial]
    walker = Walker(system, initial[0])
    left = dict(enumerate(claims))
    violations = Cone(system.net, [-system.now.holds(claim.expr) for claim in claims])
    for batch in (walker.walk(initial, _SWEEPS) for _ in range(_WALKS) if left):
        rows = violations.on(batch.table)
        for at in [at for at in left if rows[at].any()]:
            predicate = left.pop(at)
            first_violation = batch.sample(int(lanes(rows[at])[0]))
            trace = replay(protocol, predicate, *walker.run_to(first_violation))
            if not evaluate(claims[at].expr, trace.states[-1]):
                yield trace
