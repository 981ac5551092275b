"""Decides `Recoverability`: from every reachable state, steps without faults can lead to recovery.

Suppose that a user edits the elections of a shipped Kafka model (a machine). If some run now leaves no replica that can
be elected, it ends in a stuck state, which is a counterexample. Otherwise we need a proof: lemmas, and lists of steps
that lead towards recovery. A proof is only a candidate until `_verify_candidate` has had it checked.

Recovery may take more elections than the spec's bounds allow. So the work is done in `check.extended_protocol`, which
has spare epochs, and must carry over to `check.base_check`, which has the spec's bounds.

A `Plan`, from `plans/recovery_plans.py`, is a schedule that calls the functions here in the order below. It records
what they yield, and stops when there is a stuck state or a proof (`check.is_over`).

1. `prove_with_lossy_network` and `adopt_worker_proof` take over another check's proof, as `check.adopted_proof`.
2. `verify_cached_proof` succeeds if nothing was edited since the last proof.
3. `sample_for_stuck_state` looks for a bug, briefly here and at length after step 4.
4. `try_earlier_proofs` tries the proofs from before the edit, with any lemmas that `find_auxiliaries` adds.
5. `require_coverage` gives up if no proof would carry over to the spec's bounds.
6. `search_for_proof` looks for a new proof.

If the invariants are proved for all sizes, each candidate is first tried for all sizes too (`recovery_all_sizes.py`).
The two `generalise_…` functions do that ahead of the steps above, to spare a design the proof within bounds.

A verified candidate is stored in the disk cache, `options.kept()`, under two keys. Step 2 reads `check.protocol_key`,
which changes with the protocol. Steps 4 and 6 read `check.project_key`, which survives edits.

The property also demands recovery while a broker stays down, but only in states where the other brokers can do without
it. `has_qualifying` records that such a state was sampled. If none was, the verdict says so.
"""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from tidegauge.checker.base.cache import key_of
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.checks.rows import Plan
from tidegauge.checker.checks.spec_variants import bounds_table_of
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES, Auxiliaries, LemmaTemplate
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import Evidence, Reached, Recovers
from tidegauge.checker.core.trace import WALK, Trace, compact
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.kafka.lowered import lower_numbers
from tidegauge.checker.methods.known_runs import replay_listed_runs
from tidegauge.checker.methods.last_counterexample import replay_last_counterexample
from tidegauge.checker.methods.recovery_all_sizes import prove_for_all_sizes
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.spec.symbolic import fixed_fault_counts, lifted_bounds
from tidegauge.model.errors import TraceError
from tidegauge.model.language.recovery import RECOVERABILITY, recovery_of

if TYPE_CHECKING:
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof


def check_recovery_early(check: Group, plan: Plan) -> Iterator[Evidence]:
    """Run a recovery plan in the middle of the check of the invariants. A stuck state ends that check too."""
    assert check.recovery is not None
    with check.stages.show_side_work("Looking for a stuck state"):
        yield from check.recovery.run_early(plan)


# Stuck states. The replays are cheap, so other plans try them before the steps above.


def replay_listed_stuck_run(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the run to a stuck state that the spec lists."""
    return replay_listed_runs(check.base_check)


def replay_last_stuck_run(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the run to the project's last stuck state, and decide anew whether that state is stuck."""
    return replay_last_counterexample(check.base_check)


def sample_for_stuck_state(check: RecoveryCheck, batches: int | None = None) -> Iterator[Evidence]:
    """Continue the search among sampled states, by default to its end."""
    if trace := check.engine.find_stuck_state(batches):
        yield from reproduce_within_bounds(check, trace)


def take_first_samples(check: RecoveryCheck, batches: int) -> Iterator[Evidence]:
    """Sample briefly, unless an earlier run has done so in vain, and note whether each clause applies to a sample."""
    key = key_of(check.base_check.make_cache_key(__name__, batches), "first samples")
    check.has_qualifying |= bool(recall(check.options.kept(), key, bool))
    if not check.has_qualifying:
        yield from sample_for_stuck_state(check, batches)
        check.has_qualifying = check.engine.has_qualifying
        remember(check.options.kept(), key, check.has_qualifying and not check.is_over)


def finish_stuck_state_search(check: RecoveryCheck) -> Iterator[Evidence]:
    """Continue the search among sampled states to its end. If it finds nothing, later runs skip it."""
    yield from sample_for_stuck_state(check)
    cache = check.options.kept()
    # `RecoveryCheck.was_searched_in_vain` reads this entry.
    key = key_of(check.protocol_key, "look")
    was_in_vain = not check.is_over
    remember(cache, key, was_in_vain)


def examine_end_of_run(check: RecoveryCheck, trace: Trace) -> Iterator[Evidence]:
    """Test whether a run at the spec's bounds, which another search has found, leads to a stuck state."""
    extended_run = None
    run = {"start": trace.protocol.initial.index(trace.states[0]), "steps": list(compact.run_of(trace))}
    with suppress(TraceError), check.clock.phase("replaying"):
        extended_run = compact.replayed(run, check.extended_protocol, WALK)
    if stuck_run := extended_run and check.engine.confirm_run(extended_run):
        yield from reproduce_within_bounds(check, stuck_run)


def reproduce_within_bounds(check: RecoveryCheck, trace: Trace) -> Iterator[Evidence]:
    """Reproduce a stuck state of the extended protocol within the spec's bounds, by a replay or else a new search.

    If that fails, the trace stays in `check.stuck_beyond_bounds`, and the verdict names the extended bounds.
    """
    from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine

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


def prove_renewing_first(check: RecoveryCheck, plan: Plan) -> None:
    """Run the plan on the stronger property in which new epochs for the same leader come first, and take its proof."""
    stronger_check = replace(check, renews_first=True, is_announced=False, is_started_ahead=False)
    stronger_check.set_auxiliaries(check.auxiliaries)
    with suppress(*RECOVERY_ERRORS):
        stronger_check.decide_once(plan)
    check.adopted_proof = stronger_check.proof
    check.candidate = stronger_check.candidate


def generalise_earlier_proofs(check: RecoveryCheck) -> Iterator[Evidence]:
    """Try the original's plans for all sizes, and then those of the project's last version."""
    for candidate in _load_earlier_proofs(check):
        if proof := prove_for_all_sizes(check, replace(candidate, has_qualifying=check.has_qualifying)):
            yield proof
            return


def generalise_lowered_proof(check: RecoveryCheck, plan: Plan) -> Iterator[Evidence]:
    """Let the plan find a candidate for the copy with lowered numbers, and try that candidate on the real numbers."""
    with suppress(*RECOVERY_ERRORS):
        if (spec := lower_numbers(check.spec)) and spec._is_machine:
            bounds = bounds_table_of(spec).for_recovery(get_edits(spec).largest_number())
            spec = spec._resized({name: bounds[name] for name in lifted_bounds(spec, fixed_fault_counts(spec))})
            lowered_check = RecoveryCheck(spec, check.options, check.clock, renews_first=check.renews_first)
            lowered_check.run_plan(plan).verdict_or_raise()
            if candidate := lowered_check.candidate:
                candidate = replace(candidate, has_qualifying=check.has_qualifying)
                yield from filter(None, [prove_for_all_sizes(check, candidate)])


def find_candidate(check: RecoveryCheck, max_queries: int) -> None:
    """Search for a candidate from the original's, and leave it unverified."""
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof

    key = key_of(check.protocol_key, "unverified")
    answer = recall(check.options.kept(), key, CandidateProof) or check.engine.find_stuck_state()
    answer = answer or check.engine.find_proof(
        check.lemmas, _load_earlier_proofs(check)[0], max_queries, partial(_list_templates, check)
    )
    if isinstance(answer, CandidateProof):
        check.candidate = answer
        remember(check.options.kept(), key, answer)


def adopt_worker_proof(check: RecoveryCheck) -> Iterator[Evidence]:
    """Wait for the worker that has begun this check, if one has, and take its proof. That proof is within bounds."""
    with check.clock.phase("proving recovery"):
        result = current_results().later_parts.parts.take(RECOVERABILITY)
    if result is None:
        return
    bounded_proof, check.candidate = result
    if isinstance(bounded_proof, RecoveryNotProved):
        raise bounded_proof
    if check.candidate and (proof := prove_for_all_sizes(check, check.candidate)):
        yield proof
    else:
        check.adopted_proof = bounded_proof


def find_auxiliaries(check: RecoveryCheck, plan: Plan) -> None:
    """Find the auxiliaries (`Auxiliaries`): guessed lemmas, and variables that record the past for those lemmas.

    If an edit adds a message, an earlier proof may fail for lack of facts about that message. Proving the invariants
    discovers such facts, and is usually cached. It is repeated here because a worker cannot consult the
    main check of the invariants, and must give the same result.
    """
    spec = check.base_check.spec or check.spec
    edits = get_edits(spec)
    # The invariants are proved without the message losses that a lossy check has added.
    spec = replace(spec, protocol_source=edits.with_lossy_messages(()), invariants=(), reachable=(), expect={})
    with check.clock.phase("staging"), prints_aside():
        full_protocol = spec.full_protocol()
    protocol = replace(full_protocol, witnesses=(), progress=())
    invariant_check = BoundedCheck(
        protocol, full_protocol, spec, replace(check.options, method=QUICK), check.clock, needs_proof=True
    )
    invariant_check.run_plan(plan).raise_if_stopped()
    check.set_auxiliaries(invariant_check.notes.auxiliaries)


def verify_cached_proof(check: RecoveryCheck) -> Iterator[Evidence]:
    """Verify the candidate that an earlier run has found for this very protocol."""
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof

    if candidate := recall(check.options.kept(), check.protocol_key, CandidateProof):
        # Restore the auxiliaries with which the candidate was verified.
        check.set_auxiliaries(
            recall(check.options.kept(), key_of(check.protocol_key, "aids"), Auxiliaries) or NO_AUXILIARIES
        )
        with suppress(RecoveryNotProved):
            yield _verify_candidate(check, candidate)


def try_earlier_proofs(check: RecoveryCheck) -> Iterator[Evidence]:
    """Try the proof of the shipped machine, and then the proof of the project's last version."""
    from tidegauge.checker.heuristics.learn.lemmas import restore_lemmas

    for candidate in _load_earlier_proofs(check):
        if check.is_over:
            return
        # The verdict must not depend on the cache. With an empty cache and `why_uncovered` set, `require_coverage`
        # gives up before any lemma is learned. So lemmas that an earlier run has learned must not help here either.
        has_learned_lemmas = restore_lemmas(check.extended_protocol, candidate.lemmas).lemmas
        if has_learned_lemmas and check.why_uncovered:
            continue
        # The plan calls this only after a qualifying state was sampled.
        with suppress(RecoveryNotProved):
            yield _verify_candidate(check, replace(candidate, has_qualifying=True))


def require_coverage(check: RecoveryCheck) -> None:
    """Raise `RecoveryNotProved` if the extended protocol may lack runs of the spec's own, which voids its proofs.

    That can happen if the user's code reads the bound on epochs.
    """
    if check.why_uncovered:
        raise RecoveryNotProved(check.why_uncovered)


def search_for_proof(check: RecoveryCheck, max_queries: int | None = None) -> Iterator[Evidence]:
    """Search for a candidate, starting from the latest proof. This may find a stuck state instead."""
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof

    has_qualifying = check.engine.has_qualifying
    earlier_proofs = _load_earlier_proofs(check)
    answer = check.engine.find_proof(
        check.lemmas,
        earlier_proofs[-1] if earlier_proofs else CandidateProof(),
        max_queries,
        partial(_list_templates, check),
    )
    # Verification needs the search engine's memory. `engine` is a cached property, so a later use would rebuild it.
    del check.engine
    gc.collect()  # the engine's parts refer to each other
    if isinstance(answer, Trace):
        yield from reproduce_within_bounds(check, answer)
    else:
        yield _verify_candidate(check, replace(answer, has_qualifying=has_qualifying))


def _list_templates(check: RecoveryCheck) -> list[LemmaTemplate]:
    edits = find_edits(check.extended_spec)
    if not edits:
        return []
    with sized_for_proofs(), prints_aside():
        return edits.lemma_templates(is_extended=True)


def _load_earlier_proofs(check: RecoveryCheck) -> list[CandidateProof]:
    """Return the proof of the shipped machine, and then the proof of the project's last version, where they exist.

    The latter comes second because it may use steps that are no longer needed, which the verdict would name.
    """
    from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof

    edits = find_edits(check.spec)
    shipped_proof = CandidateProof.read(edits.recovery_proof_file) if edits else None
    last_proof = recall(check.options.kept(), check.project_key, CandidateProof)
    if last_proof == shipped_proof:
        last_proof = None
    return [candidate for candidate in (shipped_proof, last_proof) if candidate]


def _verify_candidate(check: RecoveryCheck, candidate: CandidateProof) -> Recovers:
    """Have the trusted checker certify a candidate, and cache the candidate. Raises `RecoveryNotProved`."""
    from tidegauge.checker.core.prove.recovery_proof import certify_recovery
    from tidegauge.checker.core.prove.rounds import extend_with_learned_lemmas
    from tidegauge.checker.heuristics.learn.lemmas import restore_lemmas

    if proof := prove_for_all_sizes(check, candidate):
        remember(check.options.kept(), check.project_key, candidate)
        return proof
    extended_protocol = check.extended_protocol
    lemmas = check.lemmas
    cache = check.options.kept()
    # `check.lemmas` are proved already. The candidate's own lemmas must be proved too, before they may be assumed.
    if learned_lemmas := restore_lemmas(extended_protocol, candidate.lemmas).lemmas:
        lemmas = extend_with_learned_lemmas(extended_protocol, (), lemmas, learned_lemmas, check.options, check.clock)
    # `plans_in` gives the candidate's lists of recovering steps, which have nothing to do with the schedule `Plan`.
    with check.clock.phase("proving recovery"):
        certificate = certify_recovery(
            check.base_check.protocol, extended_protocol, lemmas, candidate.plans_in(extended_protocol), cache
        )
    remember(cache, key_of(check.protocol_key, "aids"), check.auxiliaries)
    for key in (check.protocol_key, check.project_key):
        remember(cache, key, candidate)
    check.candidate = candidate
    return Recovers.of(certificate, check.base_check.spec, candidate.has_qualifying)
