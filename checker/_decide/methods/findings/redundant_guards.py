"""Dismisses a step that is blocked, or has no effect, only in states which proved lemmas rule out.

A crash resets `own.leader`, so `require(own.up)` adds nothing to a leader's action. The comparison with the original
considers all states, and reports it. To declare the action would also accept any later, real restriction of it.
This code is trusted.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from typing import NamedTuple

from tidegauge.checker._core.restrictions.design import COMPARING
from tidegauge.checker._core.restrictions.difference import GUARD, LOST_EFFECT, Key
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.spec_variants import BOUNDS_ERRORS
from tidegauge.checker._decide.methods.findings.shortcuts import list_verdict_bounds
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.language.protocol import Predicate


class Blocking(NamedTuple):
    """An action that is reported as blocked, by the rule `GUARD` or `LOST_EFFECT`."""

    action: str
    rule: str

    @property
    def needs_effect(self) -> bool:
        return self.rule == LOST_EFFECT

    @property
    def question(self) -> str:
        """The name under which a proof for all sizes notes that its lemmas rule this out."""
        return f"{self.rule} of {self.action}"


def list_blockings(keys: Iterable[Key]) -> list[Blocking]:
    return [*dict.fromkeys(Blocking(key.action, key.rule) for key in keys if key.rule in (GUARD, LOST_EFFECT))]


def dismiss_redundant_guards(conclusion: Conclusion) -> Iterator[Caveat]:
    """Dismiss each guard that is shown to be redundant wherever an invariant holds."""
    outcome = conclusion.build_outcome()
    spec = conclusion.spec
    with conclusion.clock.phase(COMPARING):
        for blocking in list_blockings(difference.key for difference in outcome._findings(spec).differences):
            if all(
                (blocking.question, bounds) in outcome._account.safe_shortcuts
                or _is_redundant_at(conclusion, dict(bounds), blocking)
                for bounds in list_verdict_bounds(outcome, spec)
            ):
                yield Caveat(CaveatKind.DISMISSED, blocking.rule, blocking.action)


def may_be_redundant(spec: Spec, blocking: Blocking) -> bool:
    """Whether the guard is redundant at the spec's bounds if all written lemmas and invariants are true."""
    protocol = spec.full_protocol()
    return _is_implied(spec, blocking, (*protocol.lemmas, *protocol.invariants))


def _is_redundant_at(conclusion: Conclusion, bounds: Mapping[str, int | str], blocking: Blocking) -> bool:
    from tidegauge.checker._core.prove.induction import prove_inductive

    fixed_bounds = {name: value for name, value in bounds.items() if isinstance(value, int)}
    with suppress(*BOUNDS_ERRORS), sized_for_proofs(), prints_aside():
        if fixed_bounds == bounds and may_be_redundant(conclusion.spec, blocking):
            spec = conclusion.spec._resized(fixed_bounds)
            protocol = spec.full_protocol()
            certificate = prove_inductive(
                protocol, [*protocol.lemmas, *protocol.invariants], cache=conclusion.options.kept()
            )
            return _is_implied(spec, blocking, certificate.proved)
    return False


def _is_implied(spec: Spec, blocking: Blocking, claims: Iterable[Predicate]) -> bool:
    from tidegauge.checker._core.prove.answers import Proved
    from tidegauge.checker._core.prove.sat import SatSolver
    from tidegauge.checker._core.prove.symbolic import arbitrary

    assert spec._edits is not None
    state = arbitrary(spec.full_protocol().cells)
    with SatSolver(state) as solver:
        solver.assume(*(state.holds(claim.expr) for claim in claims))
        is_blocked = spec._edits.find_blocking_states(blocking.action, blocking.needs_effect)
        return solver.prove(-state.holds(is_blocked)) == Proved()
