"""Methods for `Recoverability`. They look for a stuck state, or for a *sketch*: lemmas, and plans that recover.

They work in the roomy protocol, which has spare epochs. `check.own` is the question at the spec's own bounds, to which
a proof must carry over. A sketch is never trusted: `_proof` has it certified, wherever it comes from.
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
    """Run a plan of recovery among the methods of the invariants. After a stuck state, those stay open."""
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
    """Replay the runs after which mutants of a machine are stuck. `replay` decides whether this one is stuck too."""
    own = check.own
    with suppress(TraceError), check.clock.phase("replaying"):
        if end := StallProbe(own.protocol).first(mined(own, "stalls")):
            yield own.reached(replay(own.protocol, recovery_of(own.protocol), end.start, end.steps), QUICK)
            own.note(replayed=KNOWN)


def stuck_state(check: RecoveryCheck, batches: int | None = None) -> Iterator[Evidence]:
    """Continue the search among sampled states, by default to its end."""
    if trace := check.engine.stall(batches):
        yield from _refutation(check, trace)


def whole_search(check: RecoveryCheck) -> Iterator[Evidence]:
    """Continue that search to its end, and store whether it was in vain."""
    yield from stuck_state(check)
    remember(check.options.kept(), key_of(check.exact_key, "look"), not check.is_over)


def _refutation(check: RecoveryCheck, trace: Trace) -> Iterator[Evidence]:
    """Find a stuck state of the roomy protocol within the spec's own bounds too, by a replay or else a new search.

    If there is none, the roomy trace stays in `check.beyond`, and the verdict names its bounds."""
    from tidegauge.checker._heuristics.recovery.engine import Engine

    check.beyond = Reached(Scope.of(trace.protocol, check.roomy_spec), (trace.predicate,), trace, QUICK)
    own = check.own.protocol
    within = None
    run = {"start": check.roomy.initial.index(trace.states[0]), "steps": list(compact.run_of(trace))}
    with suppress(TraceError), check.clock.phase("replaying"):
        within = compact.replayed(run, own, recovery_of(own))
    if not within:
        within = Engine(own, check.options, check.clock).stall()
    if within:
        check.beyond = None
        yield check.own.reached(within, QUICK)


# Proofs


def proof_with_losses(check: RecoveryCheck, plan: Plan) -> None:
    """Run the plan on a network that loses messages, and take its proof, if it finds one.

    Losses only add reachable states, and no recovery may use one. So that proof also covers this protocol."""
    assert check.with_losses is not None
    with suppress(*FAILURES):
        check.with_losses.settled(plan)
    check.borrowed = check.with_losses.proof


def workers_proof(check: RecoveryCheck) -> None:
    """Wait for the second worker, and take its proof, if it finds one."""
    assert check.workers_proof is not None
    check.borrowed = check.workers_proof()


def find_aids(check: RecoveryCheck, plan: Plan) -> None:
    """Run a plan that proves a machine's invariants, and use its aids. The cache usually has that proof by now.

    The invariants' own check is not asked, since a second worker has none, and must give the same result."""
    spec = check.own.spec or check.spec
    edits = traits_of(spec.protocol_source).edits()
    assert edits is not None
    # The invariants are proved without the losses of messages that `with_losses` may have added.
    spec = replace(spec, protocol_source=edits.losing(()), invariants=(), reachable=(), expect={})
    with check.clock.phase("staging"), prints_aside():
        whole = spec.full_protocol()
    asked = replace(whole, witnesses=(), progress=())
    proof = BoundedCheck(asked, whole, spec, replace(check.options, method=QUICK), check.clock, needs_proof=True)
    proof.run_plan(plan).raise_limit()
    check.use(proof.account.aids)


def stored_proof(check: RecoveryCheck) -> Iterator[Evidence]:
    """Check the sketch that an earlier run has found for this very protocol."""
    from tidegauge.checker._heuristics.recovery.sketch import Sketch

    if sketch := recall(check.options.kept(), check.exact_key, Sketch):
        check.use(recall(check.options.kept(), key_of(check.exact_key, "aids"), Aids) or NO_AIDS)
        with suppress(Unproved):
            yield _proof(check, sketch)


def earlier_sketch(check: RecoveryCheck) -> Iterator[Evidence]:
    """Check the sketch of a machine's original, and then that of the project's last version."""
    from tidegauge.checker._heuristics.learn.lemmas import restored

    for earlier in _earlier(check):
        if check.is_over:
            return
        # With an empty cache, `require_coverage` would give up before any lemma is learned. The verdict must not
        # depend on the cache, so a sketch with learned lemmas is then passed over.
        has_learned_lemmas = restored(check.roomy, earlier.lemmas).lemmas
        if has_learned_lemmas and check.why_uncovered:
            continue
        # The row's condition has seen that the premises of `Recoverability` are met, which `has_qualifying` records.
        with suppress(Unproved):
            yield _proof(check, replace(earlier, has_qualifying=True))


def require_coverage(check: RecoveryCheck) -> None:
    """Raise `Unproved` if a proof in the roomy protocol would not cover the spec's own, so that no sketch could count.

    That can happen if custom code reads the bound on epochs."""
    if check.why_uncovered:
        raise Unproved(check.why_uncovered)


def new_sketch(check: RecoveryCheck, work: int | None = None) -> Iterator[Evidence]:
    """Search for a sketch, starting from the latest one. This may also find a stuck state that the samples missed."""
    from tidegauge.checker._heuristics.recovery.sketch import Sketch

    has_qualifying = check.engine.has_qualifying  # whether the samples meet the premises of `Recoverability`
    earlier = _earlier(check)
    found = check.engine.sketch(check.lemmas, earlier[-1] if earlier else Sketch(), work)
    del check.engine
    gc.collect()  # the engine's parts refer to each other, and the checker needs their memory
    if isinstance(found, Trace):
        yield from _refutation(check, found)
    else:
        yield _proof(check, replace(found, has_qualifying=has_qualifying))


def _earlier(check: RecoveryCheck) -> list[Sketch]:
    """Return the sketch of a machine's original, and then that of the project's last version, where they exist.

    The last version's comes second because it may use steps that are no longer needed, which the verdict would name."""
    from tidegauge.checker._heuristics.recovery.sketch import Sketch

    edits = traits_of(check.spec.protocol_source).edits()
    original = Sketch.read(edits.sketch) if edits else None
    last = recall(check.options.kept(), check.lasting_key, Sketch)
    if last == original:
        last = None
    return [sketch for sketch in (original, last) if sketch]


def _proof(check: RecoveryCheck, sketch: Sketch) -> Recovers:
    """Have the trusted checker certify a sketch, and store it. Raises `Unproved`."""
    from tidegauge.checker._core.prove.recovery import certify
    from tidegauge.checker._core.prove.rounds import confirmed
    from tidegauge.checker._heuristics.learn.lemmas import restored

    roomy = check.roomy
    lemmas = check.lemmas
    cache = check.options.kept()
    if learned := restored(roomy, sketch.lemmas).lemmas:
        lemmas = confirmed(roomy, (), lemmas, learned, check.options, check.clock)
    with check.clock.phase("proving recovery"):
        certificate = certify(check.own.protocol, roomy, lemmas, sketch.plans_in(roomy), cache)
    remember(cache, key_of(check.exact_key, "aids"), check.aids)
    for key in (check.exact_key, check.lasting_key):
        remember(cache, key, sketch)
    return Recovers.of(certificate, check.own.spec, sketch.has_qualifying)
