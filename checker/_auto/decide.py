"""What is left to search after induction, and the outcome of both together."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, replace
from itertools import takewhile
from typing import Final

from tidegauge.checker._auto.stored_runs import stored_traces
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.outcome import PROOF, InvariantOutcome, Outcome, unfinished
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.errors import UsageError
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.protocol import Protocol

#: Ends of a search that do not matter if it has found all its targets.
_HARMLESS: Final = (Stopped.ANSWERED, Stopped.FAIL_FAST, Stopped.MAX_STATES, Stopped.DEPTH, Stopped.MEMORY_LIMIT)


def needing_search(options: Options) -> list[str]:
    """The given options that are about the complete search."""
    given = {
        "--coverage": options.coverage,
        "--symmetry=audit": options.symmetry == "audit",
        "--checkpoint": options.checkpoint is not None,
        "--resume": options.resume is not None,
    }
    return [name for name, is_given in given.items() if is_given]


def require_compatible(options: Options) -> None:
    """Raise `UsageError` for such an option."""
    for option in needing_search(options):
        what = f"{option} needs the complete search, which the method {options.method} avoids"
        raise UsageError(what, instead="Use --method search")


@dataclass(frozen=True, slots=True)
class Remainder:
    """`protocol` has the properties that are not proved. A search of it may end once it has met all `targets`: they
    name its invariants, the witnesses, and the situations that exercise what is proved."""

    protocol: Protocol
    targets: frozenset[str]

    @classmethod
    def of(cls, protocol: Protocol, watched: Protocol, proved: Collection[str], exercised: bool) -> Remainder:
        """`watched` is the protocol with its situations as witnesses. Those of an unproved invariant are no targets:
        if it holds, the search is complete anyway."""
        unproved = tuple(each for each in protocol.invariants if each.name not in proved)
        situations = {
            situation.expr
            for each in protocol.invariants
            if exercised and each.name in proved
            for situation in takewhile(lambda one: one.expr is not FALSE, each.situations)
        }
        further = (each for each in watched.witnesses if each.expr in situations)
        targets = frozenset(each.name for each in (*unproved, *protocol.witnesses, *further))
        return cls(replace(watched, invariants=unproved), targets)

    def without_search(self, sought: Collection[str]) -> Outcome | None:
        """The outcome, if only witnesses are left and stored traces reach them. A query asks for a shortest trace."""
        protocol = self.protocol
        if protocol.invariants or protocol.progress or sought:
            return None
        traces = stored_traces(protocol, [each for each in protocol.witnesses if each.name in self.targets])
        if traces is None:
            return None
        steps = {name: len(traces[name].steps) if name in traces else None for name in protocol.witness_names}
        return replace(unfinished((), Stopped.SETTLED), witnesses=steps, reached=tuple(traces.values()))

    def options(self, options: Options) -> Options:
        """Liveness needs every state."""
        return options if self.protocol.progress else replace(options, _until=self.targets)

    def settled(self, outcome: Outcome) -> Outcome:
        """The outcome of the search, which lacks nothing if it met all targets."""
        met = {each.name for each in outcome.invariants if each.verdict is Verdict.VIOLATED}
        met |= {name for name, steps in outcome.witnesses.items() if steps is not None}
        if self.protocol.progress or outcome.explored.stopped not in _HARMLESS or not self.targets <= met:
            return outcome
        return replace(outcome, explored=replace(outcome.explored, stopped=Stopped.SETTLED))


def with_proved(outcome: Outcome, protocol: Protocol, proved: Collection[str]) -> Outcome:
    """The outcome with the proved invariants, in the protocol's order."""
    found = {each.name: each for each in outcome.invariants}
    found |= {name: InvariantOutcome(name, Verdict.HOLDS, method=PROOF) for name in proved}
    ordered = tuple(found[each.name] for each in (*protocol.invariants, *protocol.progress))
    return replace(outcome, invariants=ordered, method=AUTO)
