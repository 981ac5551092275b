"""Dismisses a new guard that blocks a step only in states which proved lemmas rule out. This code is trusted.

A crash resets `own.leader`, so `require(own.up)` adds nothing to a leader's action. The comparison with the original
considers all states, and reports it. To declare the action would also accept any later, real restriction of it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress

from tidegauge.checker._core.restrictions.design import COMPARING
from tidegauge.checker._core.restrictions.difference import BLOCKS, GUARD, Key
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.spec_variants import BOUNDS_ERRORS
from tidegauge.checker._decide.methods.findings.shortcuts import list_verdict_bounds
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.language.protocol import Predicate


def list_guarded_actions(keys: Iterable[Key]) -> list[str]:
    return [*dict.fromkeys(key.action for key in keys if key.kind == BLOCKS and key.rule == GUARD)]


def dismiss_redundant_guards(conclusion: Conclusion) -> Iterator[Caveat]:
    """Dismiss each guard that is shown to be redundant wherever an invariant holds."""
    outcome = conclusion.build_outcome()
    spec = conclusion.spec
    with conclusion.clock.phase(COMPARING):
        for action in list_guarded_actions(difference.key for difference in outcome._findings(spec).differences):
            if all(
                (action, bounds) in outcome._account.safe_shortcuts
                or _is_redundant_at(conclusion, dict(bounds), action)
                for bounds in list_verdict_bounds(outcome, spec)
            ):
                yield Caveat(CaveatKind.DISMISSED, GUARD, action)


def may_be_redundant(spec: Spec, action: str) -> bool:
    """Whether the guard is redundant at the spec's bounds if all written lemmas and invariants are true."""
    protocol = spec.full_protocol()
    return _is_implied(spec, action, (*protocol.lemmas, *protocol.invariants))


def _is_redundant_at(conclusion: Conclusion, bounds: Mapping[str, int | str], action: str) -> bool:
    from tidegauge.checker._core.prove.induction import prove_inductive

    fixed_bounds = {name: value for name, value in bounds.items() if isinstance(value, int)}
    with suppress(*BOUNDS_ERRORS), sized_for_proofs(), prints_aside():
        if fixed_bounds == bounds and may_be_redundant(conclusion.spec, action):
            spec = conclusion.spec._resized(fixed_bounds)
            protocol = spec.full_protocol()
            certificate = prove_inductive(
                protocol, [*protocol.lemmas, *protocol.invariants], cache=conclusion.options.kept()
            )
            return _is_implied(spec, action, certificate.proved)
    return False


def _is_implied(spec: Spec, action: str, claims: Iterable[Predicate]) -> bool:
    from tidegauge.checker._core.prove.answers import Proved
    from tidegauge.checker._core.prove.sat import SatSolver
    from tidegauge.checker._core.prove.symbolic import arbitrary

    assert spec._edits is not None
    state = arbitrary(spec.full_protocol().cells)
    with SatSolver(state) as solver:
        solver.assume(*(state.holds(claim.expr) for claim in claims))
        return solver.prove(-state.holds(spec._edits.find_blocking_states(action))) == Proved()
