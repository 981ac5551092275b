"""The rounds of an inductive proof of some invariants."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from tidegauge.checker.observer import Clock
from tidegauge.checker.options import Options
from tidegauge.checker.prove.induction import InductionCertificate, prove_inductive, with_consequences
from tidegauge.model.language.protocol import Predicate, Protocol


def certificates(
    protocol: Protocol, goals: Sequence[Predicate], options: Options, clock: Clock
) -> Iterator[InductionCertificate]:
    """Ever stronger certificates. The lemmas come first, as they usually imply the goals; if they do not, whatever is
    left is tried together with all the protocol's invariants."""
    prove = partial(
        prove_inductive, protocol, symmetry=options.symmetry != "off", workers=options.workers, observer=clock.observer
    )
    with clock.phase("proving lemmas"):
        first = with_consequences(protocol, prove(protocol.lemmas), goals)
    yield first
    if not first.in_domains or any(goal.name not in first.names for goal in goals):
        candidates = {each.name: each for each in (*protocol.lemmas, *goals, *protocol.invariants)}
        with clock.phase("proving invariants"):
            second = prove([each for name, each in candidates.items() if name not in first.names], given=first)
        yield second
