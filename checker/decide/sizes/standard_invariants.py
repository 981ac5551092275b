"""Proves a machine's standard invariants without the user's own, so that those cannot lower their verdicts.

An invariant about a lease may need lemmas that hold only at one size. `Durability` does not need them, and should still
be proved for all sizes, as should `Recoverability`, which builds on that proof.
"""

from __future__ import annotations

from collections.abc import Generator, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import MethodResult, Plan
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, derive_spec
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.evidence.verdict import InductiveProof
from tidegauge.checker.core.result.meaning import is_for_any_cluster
from tidegauge.checker.core.result.outcome import InvariantOutcome


def list_standard_verdicts(check: MachineCheck) -> list[InvariantOutcome]:
    """Return the verdicts that may have a scope of their own."""
    return [verdict for verdict in check.verdicts if verdict.name in check.edits.standard_invariants]


def may_gain_alone(check: MachineCheck) -> bool:
    """The standard invariants hold at the base bounds, lack the best proof, and were tried together with others."""
    verdicts = list_standard_verdicts(check)
    undecided_names = {invariant.name for invariant in check.base_check.undecided_invariants}
    if len(verdicts) == len(check.invariant_names) or any(verdict.name in undecided_names for verdict in verdicts):
        return False
    if check.edits.in_any_cluster():
        return not all(is_for_any_cluster(verdict._bounds) for verdict in verdicts)
    return any(verdict.verdict is not Verdict.HOLDS for verdict in verdicts)


def prove_alone(check: MachineCheck, plan: Plan) -> Iterator[MethodResult]:
    yield from _prove_anew(check, plan, [verdict.name for verdict in list_standard_verdicts(check)])


def prove_all_anew(check: MachineCheck, plan: Plan) -> Iterator[MethodResult]:
    """If this succeeds, the report and the later rows must have the lemmas of the new proof."""
    if notes := (yield from _prove_anew(check, plan, check.invariant_names)):
        check.base_check.update_notes(
            learned=notes.learned, guesses=notes.guesses, has_history=notes.has_history, suggestion=None
        )


def _prove_anew(check: MachineCheck, plan: Plan, names: Sequence[str]) -> Generator[MethodResult, None, Account | None]:
    """Run the plan on a new check of these invariants. Adopt its proofs and their premises, and return its notes."""
    spec = replace(derive_spec(check.spec, {}, names), reachable=())
    with suppress(*BOUNDS_ERRORS):
        base_check = replace(check.new_subcheck(spec), needs_proof=True, is_announced=False)
        alone = MachineCheck(spec, names, check.options, check.clock, check.command, base_check=base_check)
        # A proof that the main check has is not repeated.
        alone.evidence += (proof for proof in check.evidence if isinstance(proof, InductiveProof) and proof.certificate)
        known_count = len(alone.evidence)
        if limit := alone.run_plan(plan).limit:
            raise limit
        new_evidence = alone.evidence[known_count:]
        if proofs := [proof for proof in new_evidence if isinstance(proof, InductiveProof) and proof.certificate]:
            notes = base_check.notes
            check.note_unedited(notes.unedited_actions or ())
            check.base_check.update_notes(
                safe_shortcuts=(*check.base_check.notes.safe_shortcuts, *notes.safe_shortcuts)
            )
            yield from (*alone.caveats, *proofs)
            return notes
    return None
