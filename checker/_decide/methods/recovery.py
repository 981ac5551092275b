"""The searches and proofs for `Recoverability`: from every reachable state, steps without faults can lead to recovery.

A counterexample is a run to a stuck state. A proof starts as a candidate, which has lemmas, and lists of fault-free
steps that lead towards recovery. A candidate may come from the cache, from the shipped state machine that the user has
edited, or from a heuristic search. It is never trusted: `_verify_candidate` has it checked in every case.

`plans/recovery_plans.py` gives the order of these functions. Recovery may need further elections, so most of them work
in an extended protocol with spare epochs. `check.base_check` is the question at the spec's own bounds, to which a proof
must carry over.
"""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import key_of
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, Reached, Recovers
from tidegauge.checker._core.prove.answers import RecoveryNotProved
from tidegauge.checker._core.results.account import KNOWN
from tidegauge.checker._core.trace import Trace, compact, replay
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker._decide.groups.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.known_runs import load_mutant_runs, replay_listed_runs
from tidegauge.checker._decide.methods.last_counterexample import replay_last_counterexample
from tidegauge.checker._decide.methods.replayer import StuckRunFinder
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.guesses import NO_AUXILIARIES, Aids
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import TraceError
from tidegauge.model.language._internal.recovery import recovery_of

if TYPE_CHECKING:
    from tidegauge.checker._heuristics.recovery.candidate_proof import CandidateProof


def check_recovery_early(check: Group, plan: Plan) -> Iterator[Evidence]:
    """Run a recovery plan in the middle of the check of the invariants. A stuck state ends that check too."""
    assert check.recovery is not None
    return check.recovery.run_early(plan)


# Stuck states


def replay_listed_stuck_run(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the run to a stuck state that the spec lists."""
    return replay_listed_runs(check.base_check)


def replay_last_stuck_run(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the run to the project's last stuck state, and decide anew whether that state is stuck."""
    return replay_last_counterexample(check.base_check)


def replay_mutant_stuck_runs(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the runs after which mutants of the shipped machine are stuck. `replay` raises unless this design is
    too.
    """
    base_check = check.base_check
    with suppress(TraceError), check.clock.phase("replaying"):
        if end := StuckRunFinder(base_check.protocol).find_stuck_run(load_mutant_runs(base_check, "stalls")):
            yield base_check.confirm_trace(
                replay(base_check.protocol, recovery_of(base_check.protocol), end.start, end.steps), QUICK
            )
            # Let the report say that the counterexample is a known run.
            base_check.update_notes(replayed=KNOWN)


def sample_for_stuck_state(check: RecoveryCheck, batches: int | None = None) -> Iterator[Evidence]:
    """Continue the search among sampled states, by default to its end."""
    if trace := check.engine.find_stuck_state(batches):
        yield from _reproduce_within_bounds(check, trace)


def finish_stuck_state_search(check: RecoveryCheck) -> Iterator[Evidence]:
    """Continue the search among sampled states to its end, and cache whether it was in vain."""
    yield from sample_for_stuck_state(check)
    # `options.kept()` is the disk cache. A later check skips the search if the entry "look" is true.
    remember(check.options.kept(), key_of(check.protocol_key, "look"), not check.is_over)


def _reproduce_within_bounds(check: RecoveryCheck, trace: Trace) -> Iterator[Evidence]:
    """Reproduce a stuck state of the extended protocol within the spec's bounds, by a replay or else a new search.

    If that fails, the trace stays in `check.stuck_beyond_bounds`, and the verdict names the extended bounds.
    """
    from tidegauge.checker._heuristics.recovery.engine import RecoveryEngine

    # Record the trace first, so that it survives a limit during the search. `QUICK` says that a shorter one may exist.
    check.stuck_beyond_bounds = Reached(Scope.of(trace.protocol, check.extended_spec), (trace.predicate,), trace, QUICK)
    base_protocol = check.base_check.protocol
    base_trace = None
    run = {"start": check.extended_protocol.initial.index(trace.states[0]), "steps": list(compact.run_of(trace))}
    with suppress(TraceError), check.clock.phase("replaying"):
        base_trace = compact.replayed(run, base_protocol, recovery_of(base_protocol))
    if not base_trace:
        base_trace = RecoveryEngine(base_protocol, check.options, check.clock).find_stuck_state()
    if base_trace:
        check.stuck_beyond_bounds = None
        yield check.base_check.confirm_trace(base_trace, QUICK)


# Proofs


def prove_with_lossy_network(check: RecoveryCheck, plan: Plan) -> None:
    """Run the plan on a network that loses messages, and take its proof, if it finds one.

    Losses only add reachable states, and no recovery may use one. So that proof also covers this protocol."""
    assert check.lossy_check is not None
    with suppress(*RECOVERY_ERRORS):
        check.lossy_check.decide_once(plan)
    check.adopted_proof = check.lossy_check.proof


def adopt_worker_proof(check: RecoveryCheck) -> None:
    """Wait for the background process, and take its proof, if it finds one."""
    assert check.wait_for_worker is not None
    check.adopted_proof = check.wait_for_worker()


def find_auxiliaries(check: RecoveryCheck, plan: Plan) -> None:
    """Prove the invariants, to find the guessed lemmas and history variables that they need. That is usually cached.

    The main check of the invariants is not consulted, since a background process has no such check, and must give the
    same result.
    """
    spec = check.base_check.spec or check.spec
    edits = spec._edits
    assert edits is not None
    # The invariants are proved without the message losses that a lossy check has added.
    spec = replace(spec, protocol_source=edits.with_lossy_messages(()), invariants=(), reachable=(), expect={})
    with check.clock.phase("staging"), prints_aside():
        full_protocol = spec.full_protocol()
    protocol = replace(full_protocol, witnesses=(), progress=())
    invariant_check = BoundedCheck(
        protocol, full_protocol, spec, replace(check.options, method=QUICK), check.clock, needs_proof=True
    )
    invariant_check.run_plan(plan).raise_if_stopped()
    check.set_auxiliaries(invariant_check.notes.aids)


def verify_cached_proof(check: RecoveryCheck) -> Iterator[Evidence]:
    """Verify the candidate that an earlier run has found for this very protocol."""
    from tidegauge.checker._heuristics.recovery.candidate_proof import CandidateProof

    if candidate := recall(check.options.kept(), check.protocol_key, CandidateProof):
        # Restore the guessed lemmas and history variables (`Aids`) with which the candidate was verified.
        check.set_auxiliaries(recall(check.options.kept(), key_of(check.protocol_key, "aids"), Aids) or NO_AUXILIARIES)
        with suppress(RecoveryNotProved):
            yield _verify_candidate(check, candidate)


def try_earlier_proofs(check: RecoveryCheck) -> Iterator[Evidence]:
    """Try the proof of the shipped machine, and then the proof of the project's last version."""
    from tidegauge.checker._heuristics.learn.lemmas import restore_lemmas

    for candidate in _load_earlier_proofs(check):
        if check.is_over:
            return
        # With an empty cache, `require_coverage` would give up before any lemma is learned. The verdict must not depend
        # on the cache, so a candidate with learned lemmas is then skipped.
        has_learned_lemmas = restore_lemmas(check.extended_protocol, candidate.lemmas).lemmas
        if has_learned_lemmas and check.why_uncovered:
            continue
        # The plan calls this only if sampled states meet the premises of `Recoverability`, so record that they do.
        with suppress(RecoveryNotProved):
            yield _verify_candidate(check, replace(candidate, has_qualifying=True))


def require_coverage(check: RecoveryCheck) -> None:
    """Raise `RecoveryNotProved` if the extended protocol may lack runs of the spec's own, which voids its proofs.

    That can happen if the user's code reads the bound on epochs.
    """
    if check.why_uncovered:
        raise RecoveryNotProved(check.why_uncovered)


def search_for_proof(check: RecoveryCheck, max_queries: int | None = None) -> Iterator[Evidence]:
    """Search for a candidate, starting from the latest proof. This may also find a stuck state that the samples
    missed.
    """
    from tidegauge.checker._heuristics.recovery.candidate_proof import CandidateProof

    meets_premises = check.engine.has_qualifying  # whether the samples meet the premises of `Recoverability`
    earlier_proofs = _load_earlier_proofs(check)
    answer = check.engine.find_proof(
        check.lemmas, earlier_proofs[-1] if earlier_proofs else CandidateProof(), max_queries
    )
    del check.engine
    gc.collect()  # the engine's parts refer to each other, and the checker needs their memory
    if isinstance(answer, Trace):
        yield from _reproduce_within_bounds(check, answer)
    else:
        yield _verify_candidate(check, replace(answer, has_qualifying=meets_premises))


def _load_earlier_proofs(check: RecoveryCheck) -> list[CandidateProof]:
    """Return the proof of the shipped machine, and then the proof of the project's last version, where they exist.

    The latter comes second because it may use steps that are no longer needed, which the verdict would name.
    """
    from tidegauge.checker._heuristics.recovery.candidate_proof import CandidateProof

    edits = check.spec._edits
    shipped_proof = CandidateProof.read(edits.recovery_proof_file) if edits else None
    last_proof = recall(check.options.kept(), check.project_key, CandidateProof)
    if last_proof == shipped_proof:
        last_proof = None
    return [candidate for candidate in (shipped_proof, last_proof) if candidate]


def _verify_candidate(check: RecoveryCheck, candidate: CandidateProof) -> Recovers:
    """Have the trusted checker certify a candidate, and cache the candidate. Raises `RecoveryNotProved`."""
    from tidegauge.checker._core.prove.recovery_proof import certify_recovery
    from tidegauge.checker._core.prove.rounds import extend_with_learned_lemmas
    from tidegauge.checker._heuristics.learn.lemmas import restore_lemmas

    extended_protocol = check.extended_protocol
    lemmas = check.lemmas
    cache = check.options.kept()
    # The candidate's own lemmas must be proved by induction before the proof of recovery may assume them.
    if learned_lemmas := restore_lemmas(extended_protocol, candidate.lemmas).lemmas:
        lemmas = extend_with_learned_lemmas(extended_protocol, (), lemmas, learned_lemmas, check.options, check.clock)
    with check.clock.phase("proving recovery"):
        certificate = certify_recovery(
            check.base_check.protocol, extended_protocol, lemmas, candidate.plans_in(extended_protocol), cache
        )
    remember(cache, key_of(check.protocol_key, "aids"), check.auxiliaries)
    # The first key finds the proof for this very protocol, and the second offers it as a start after the next edit.
    for key in (check.protocol_key, check.project_key):
        remember(cache, key, candidate)
    return Recovers.of(certificate, check.base_check.spec, candidate.has_qualifying)
