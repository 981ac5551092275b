"""Proves `Recoverability` of a machine for all sizes, from the plans of a proof within bounds.

The plans may be the original's, those that `recovery.py` has found, or those of a copy with lowered numbers. Only such
a copy can show what to do when a follower is 100 records behind. A failure here decides nothing.
"""

from __future__ import annotations

from itertools import chain
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.core.result.evidence.verdict import InductiveProof, Recovers
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.spec.protocol_source import prints_aside

if TYPE_CHECKING:
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof

#: The most formulas that z3 is given, or evaluates, for one question.
_SOLVER_BUDGET: Final = 1_000_000


def pass_on_invariants(check: MachineCheck) -> None:
    """Hand the proof of the invariants for all sizes, if there is one, to the check of recovery."""
    assert check.recovery is not None
    proofs = (proof for proof in check.evidence if isinstance(proof, InductiveProof) and proof.certificate)
    # The proof of the most invariants comes last, since it is likely to have the most lemmas.
    for proof in sorted(proofs, key=lambda proof: len(proof.goals)):
        check.recovery.adopt_invariants(proof)


def prove_for_all_sizes(check: RecoveryCheck, candidate: CandidateProof) -> Recovers | None:
    """Return the proof, if the invariants are proved for all sizes and the candidate carries over."""
    invariants = check.invariant_proof
    if invariants is None or candidate in check.failed_candidates:
        return None
    from tidegauge.checker.core.prove.all_sizes.ranking import RankingProver
    from tidegauge.checker.core.prove.all_sizes.recorded import CONSEQUENCES, read_records
    from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof
    from tidegauge.checker.heuristics.recovery.generalising import propose_proof

    edits = get_edits(check.spec)
    assert invariants.certificate is not None
    records = read_records(edits.recovery_instantiations_file).get(CONSEQUENCES, {})
    original = CandidateProof.read(edits.recovery_proof_file)
    try:
        with check.clock.phase("proving recovery"), solver_tuning(), room_for_depth(), prints_aside():
            question = edits.state_recovery(check.encodings, candidate.renewals)
            solver = SolverContext(budget=_SOLVER_BUDGET)
            with RankingProver(check.encodings, question, invariants.certificate, solver, records) as prover:
                propose_proof(prover, candidate, [*chain(*map(edits.load_guesses, candidate.guesses))], original)
                certificate = prover.certify()
    except RECOVERY_ERRORS as error:
        check.failed_candidates.append(candidate)
        check.why_bounded = str(error)
        return None
    return Recovers.for_all_sizes(certificate, invariants, check.spec, candidate.has_qualifying)
