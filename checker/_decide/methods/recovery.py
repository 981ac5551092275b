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
from tidegauge.checker._core.prove.answers import Unproved
from tidegauge.checker._core.results.account import KNOWN
from tidegauge.checker._core.trace import Trace, compact, replay
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker._decide.groups.recovery import FAILURES, RecoveryCheck
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.methods.known_runs import listed_runs, mined
from tidegauge.checker._decide.methods.last_counterexample import last_counterexample
from tidegauge.checker._decide.methods.replayer import StallProbe
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.guesses import NO_AIDS, Aids
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import TraceError
from tidegauge.model.language._internal.recovery import recovery_of

if TYPE_CHECKING:
    from tidegauge.checker._heuristics.recovery.sketch import Sketch


def early(check: Group, plan: Plan) -> Iterator[Evidence]:
    """Run a recovery plan in the middle of the check of the invariants. A stuck state ends that check too."""
    assert check.recovery is not None
    return check.recovery.early(plan)


# Stuck states


def listed_stall(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the run to a stuck state that the spec lists."""
    return listed_runs(check.own)


def last_stall(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the run to the project's last stuck state, and decide anew whether that state is stuck."""
    return last_counterexample(check.own)


def mined_stalls(check: RecoveryCheck) -> Iterator[Evidence]:
    """Replay the runs after which mutants of the shipped machine are stuck. `replay` raises unless this design is
    too.
    """
    base_check = check.own
    with suppress(TraceError), check.clock.phase("replaying"):
        if end := StallProbe(base_check.protocol).first(mined(base_check, "stalls")):
            yield base_check.reached(
                replay(base_check.protocol, recovery_of(base_check.protocol), end.start, end.steps), QUICK
            )
            base_check.note(replayed=KNOWN)


def stuck_state(check: RecoveryCheck, batches: int | None = None) -> Iterator[Evidence]:
    """Continue the search among sampled states, by default to its end."""
    if trace := check.engine.stall(batches):
        yield from _refutation(check, trace)


def whole_search(check: RecoveryCheck) -> Iterator[Evidence]:
    """Continue the search among sampled states to its end, and cache whether it was in vain."""
    yield from stuck_state(check)
    remember(check.options.kept(), key_of(check.exact_key, "look"), not check.is_over)


def _refutation(check: RecoveryCheck, trace: Trace) -> Iterator[Evidence]:
    """Reproduce a stuck state of the extended protocol within the spec's bounds, by a replay or else a new search.

    If that fails, the trace stays in `check.stuck_beyond_bounds`, and the verdict names the extended bounds.
    """
    from tidegauge.checker._heuristics.recovery.engine import Engine

    check.beyond = Reached(Scope.of(trace.protocol, check.roomy_spec), (trace.predicate,), trace, QUICK)
    base_protocol = check.own.protocol
    base_trace = None
    run = {"start": check.roomy.initial.index(trace.states[0]), "steps": list(compact.run_of(trace))}
    with suppress(TraceError), check.clock.phase("replaying"):
        base_trace = compact.replayed(run, base_protocol, recovery_of(base_protocol))
    if not base_trace:
        base_trace = Engine(base_protocol, check.options, check.clock).stall()
    if base_trace:
        check.beyond = None
        yield check.own.reached(base_trace, QUICK)


# Proofs


def proof_with_losses(check: RecoveryCheck, plan: Plan) -> None:
    """Run the plan on a network that loses messages, and take its proof, if it finds one.

    Losses only add reachable states, and no recovery may use one. So that proof also covers this protocol."""
    assert check.with_losses is not None
    with suppress(*FAILURES):
        check.with_losses.settled(plan)
    check.borrowed = check.with_losses.proof


def workers_proof(check: RecoveryCheck) -> None:
    """Wait for the background process, and take its proof, if it finds one."""
    assert check.workers_proof is not None
    check.borrowed = check.workers_proof()


def find_aids(check: RecoveryCheck, plan: Plan) -> None:
    """Prove the invariants, to find the guessed lemmas and history variables that they need. That is usually cached.

    The main check of the invariants is not consulted, since a background process has no such check, and must give the
    same result.
    """
    spec = check.own.spec or check.spec
    edits = traits_of(spec.protocol_source).edits()
    assert edits is not None
    # The invariants are proved without the message losses that a lossy check has added.
    spec = replace(spec, protocol_source=edits.losing(()), invariants=(), reachable=(), expect={})
    with check.clock.phase("staging"), prints_aside():
        full_protocol = spec.full_protocol()
    protocol = replace(full_protocol, witnesses=(), progress=())
    invariant_check = BoundedCheck(
        protocol, full_protocol, spec, replace(check.options, method=QUICK), check.clock, needs_proof=True
    )
    invariant_check.run_plan(plan).raise_limit()
    check.use(invariant_check.account.aids)


def stored_proof(check: RecoveryCheck) -> Iterator[Evidence]:
    """Verify the candidate that an earlier run has found for this very protocol."""
    from tidegauge.checker._heuristics.recovery.sketch import Sketch

    if candidate := recall(check.options.kept(), check.exact_key, Sketch):
        check.use(recall(check.options.kept(), key_of(check.exact_key, "aids"), Aids) or NO_AIDS)
        with suppress(Unproved):
            yield _proof(check, candidate)


def earlier_sketch(check: RecoveryCheck) -> Iterator[Evidence]:
    """Try the proof of the shipped machine, and then the proof of the project's last version."""
    from tidegauge.checker._heuristics.learn.lemmas import restored

    for candidate in _earlier(check):
        if check.is_over:
            return
        # With an empty cache, `require_coverage` would give up before any lemma is learned. The verdict must not depend
        # on the cache, so a candidate with learned lemmas is then skipped.
        has_learned_lemmas = restored(check.roomy, candidate.lemmas).lemmas
        if has_learned_lemmas and check.why_uncovered:
            continue
        # The plan calls this only if sampled states meet the premises of `Recoverability`, so record that they do.
        with suppress(Unproved):
            yield _proof(check, replace(candidate, has_qualifying=True))


def require_coverage(check: RecoveryCheck) -> None:
    """Raise `Unproved` if the extended protocol may lack runs of the spec's own, so that no proof about it could count.

    That can happen if the user's code reads the bound on epochs.
    """
    if check.why_uncovered:
        raise Unproved(check.why_uncovered)


def new_sketch(check: RecoveryCheck, max_queries: int | None = None) -> Iterator[Evidence]:
    """Search for a candidate, starting from the latest proof. This may also find a stuck state that the samples
    missed.
    """
    from tidegauge.checker._heuristics.recovery.sketch import Sketch

    meets_premises = check.engine.has_qualifying  # whether the samples meet the premises of `Recoverability`
    earlier_proofs = _earlier(check)
    answer = check.engine.sketch(check.lemmas, earlier_proofs[-1] if earlier_proofs else Sketch(), max_queries)
    del check.engine
    gc.collect()  # the engine's parts refer to each other, and the checker needs their memory
    if isinstance(answer, Trace):
        yield from _refutation(check, answer)
    else:
        yield _proof(check, replace(answer, has_qualifying=meets_premises))


def _earlier(check: RecoveryCheck) -> list[Sketch]:
    """Return the proof of the shipped machine, and then the proof of the project's last version, where they exist.

    The latter comes second because it may use steps that are no longer needed, which the verdict would name.
    """
    from tidegauge.checker._heuristics.recovery.sketch import Sketch

    edits = traits_of(check.spec.protocol_source).edits()
    shipped_proof = Sketch.read(edits.sketch) if edits else None
    last_proof = recall(check.options.kept(), check.lasting_key, Sketch)
    if last_proof == shipped_proof:
        last_proof = None
    return [candidate for candidate in (shipped_proof, last_proof) if candidate]


def _proof(check: RecoveryCheck, candidate: Sketch) -> Recovers:
    """Have the trusted checker certify a candidate, and cache the candidate. Raises `Unproved`."""
    from tidegauge.checker._core.prove.recovery import certify
    from tidegauge.checker._core.prove.rounds import confirmed
    from tidegauge.checker._heuristics.learn.lemmas import restored

    extended_protocol = check.roomy
    lemmas = check.lemmas
    cache = check.options.kept()
    if learned_lemmas := restored(extended_protocol, candidate.lemmas).lemmas:
        lemmas = confirmed(extended_protocol, (), lemmas, learned_lemmas, check.options, check.clock)
    with check.clock.phase("proving recovery"):
        certificate = certify(
            check.own.protocol, extended_protocol, lemmas, candidate.plans_in(extended_protocol), cache
        )
    remember(cache, key_of(check.exact_key, "aids"), check.aids)
    for key in (check.exact_key, check.lasting_key):
        remember(cache, key, candidate)
    return Recovers.of(certificate, check.own.spec, candidate.has_qualifying)
