"""The entry point of the searches for `Recoverability`, the property that a protocol can recover once faults stop.

The property consists of clauses, each of which lists subgoals (`milestones`) that fault-free steps must be able to
reach. `_decide` first calls `find_stuck_state`, which tests random reachable states. If none is stuck, `find_proof`
looks for lemmas, and for sequences of steps (plans) that reach each subgoal. The caller must still check that proof.

Budgets count work and not time, so that every run gives the same result.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from functools import cached_property
from itertools import chain, islice
from typing import Final

from tidegauge.checker._base.limits import LimitReached, want_time
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.answers import Unproved
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.recovery import Effects
from tidegauge.checker._core.search import fault_after
from tidegauge.checker._core.trace.trace import WALK, Trace, replay
from tidegauge.checker._heuristics.learn.atoms import Atoms
from tidegauge.checker._heuristics.learn.learner import clauses_of, within_domains
from tidegauge.checker._heuristics.learn.lemmas import learned, restored
from tidegauge.checker._heuristics.learn.net import GaveUp, Net
from tidegauge.checker._heuristics.learn.proof import Violated
from tidegauge.checker._heuristics.learn.samples import Pool
from tidegauge.checker._heuristics.learn.system import System
from tidegauge.checker._heuristics.learn.walks import Batch
from tidegauge.checker._heuristics.recovery.benign import Benign
from tidegauge.checker._heuristics.recovery.ladder import Ladder, NoPlan, Rung
from tidegauge.checker._heuristics.recovery.sketch import Sketch
from tidegauge.checker._heuristics.recovery.stalls import Stalls
from tidegauge.checker.options import Options
from tidegauge.model.language._internal.recovery import recovery_of
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol

#: A block has 256 sampled states.
_SAMPLED: Final = 512
#: A unit is about one query to the SAT solver, or a hundred states of a search.
_MOST_WORK: Final = 150_000
_WORK_BETWEEN_POLLS: Final = 50
# These end the message for a state that has no plan, but is not confirmed as stuck.
_UNKNOWN: Final = "but the reason may be a bound, a limit, or that no proof deposes a leader with uncommitted records"
_UNCLEAR: Final = (
    "unless {} acts for a broker that is down, or appends an uncounted record. If the step is that broker's, add "
    "require(own.up). If it is another's, use none of that broker's variables, and do not make it a parameter unless "
    "it must be down"
)


class Engine:
    """Runs both searches on one protocol. Its methods raise `LimitReached`, `TooWide` and `Unproved`.

    If the constructor's last argument is false, `find_stuck_state` only draws the samples, which a proof needs too.
    """

    def __init__(self, protocol: Protocol, options: Options, clock: Clock, searches: bool = True) -> None:
        self._protocol = protocol
        self._options = options
        self._clock = clock
        self._work = 0
        self._look_at = 0
        self._most_work = _MOST_WORK
        self._stalls: dict[Benign, Stalls] = {}
        self._found = self._in_batches(searches)

    @cached_property
    def _system(self) -> System:
        return System(self._protocol, None, Net(self._options.kept()), self._charge)

    def _charge(self, work: int) -> None:
        """Count work, and now and then report progress and check the deadline, Ctrl-C and the budget."""
        self._work += work
        if self._work >= self._look_at:
            self._look_at = self._work + _WORK_BETWEEN_POLLS
            self._clock.observer.done(min(self._work, self._most_work), self._most_work, "units of work")
            want_time()
            if self._clock.observer.interrupted():
                raise LimitReached(Stopped.INTERRUPTED, "checking recovery")
            if self._work > self._most_work:
                raise GaveUp

    def _in_batches(self, should_search: bool) -> Iterator[Trace | None]:
        """Yield for each batch of samples a trace to a stuck state, or None."""
        samples = Pool(self._system)
        for clause in recovery_of(self._protocol).clauses:
            explorer = Benign(self._system, clause)
            self._stalls[explorer] = Stalls(self._system, samples.walker, explorer)
        for batch in chain([Batch.of(samples.initial)], samples.renew(_SAMPLED)):
            traces = (finder.among(batch, should_search) for finder in self._stalls.values())
            yield next(filter(None, traces), None)

    def stall(self, batches: int | None = None) -> Trace | None:
        """Continue to look for a trace to a stuck state, in so many batches of samples or in all that are left."""
        try:
            with self._clock.phase("looking for a stuck state"):
                return next(filter(None, islice(self._found, batches)), None)
        except (GaveUp, RecursionError) as error:
            raise Unproved("the model is too large to look for a stuck state") from error

    @property
    def has_qualifying(self) -> bool:
        """Whether each clause applies to some sample, so that the property is not vacuously true."""
        return all(finder.qualifying for finder in self._stalls.values())

    def sketch(self, given: InductionCertificate, earlier_proof: Sketch, work: int | None = None) -> Sketch | Trace:
        """Return a candidate proof, or a trace to a stuck state that the samples missed.

        Call `find_stuck_state` first. The earlier proof's plans and lemmas are tried first, and `work` lowers the
        budget.
        """
        self._most_work = work or _MOST_WORK
        # Restart the count, since the work so far depends on what was cached.
        self._work = self._look_at = 0
        with self._clock.phase("planning recovery"):
            try:
                return self._climbed(given, earlier_proof)
            except (GaveUp, RecursionError) as error:
                raise Unproved("no stuck state was found, and the search for a proof gave up") from error

    def _climbed(self, given: InductionCertificate, earlier_proof: Sketch) -> Sketch | Trace:
        """Find plans for each clause and each rank, which is the number of subgoals that a state meets in order."""
        protocol = self._protocol
        system = self._system
        earlier_plans = earlier_proof.plans_in(self._protocol)
        rank_provers = {}
        system.assume(given)
        subgoals = [subgoal for explorer in self._stalls for subgoal in explorer.clause.milestones]
        search = Ladder(system, Atoms(system, [predicate.expr for predicate in (*protocol.lemmas, *subgoals)]))
        # A proof must not rely on `unclear` steps, which a real system may be unable to take. So a clause with such
        # steps gets a second explorer that does without them.
        unrestricted_by_explorer: dict[Benign, Benign] = {}
        for unrestricted in self._stalls:
            clause = unrestricted.clause
            explorer = Benign(system, clause.for_proofs) if clause.unclear else unrestricted
            unrestricted_by_explorer[explorer] = unrestricted
        for clause_number, explorer in enumerate(unrestricted_by_explorer):
            effects = Effects(system.now, explorer.clause)
            for rank in range(len(explorer.clause.milestones)):
                rank_provers[clause_number, rank] = Rung(
                    search.ledger, explorer, effects, rank, earlier_plans.get((clause_number, rank), ())
                )
        unproved_lemmas = [lemma for lemma in protocol.lemmas if lemma.name not in given.names]
        candidates = [(lemma.name, formula) for lemma in unproved_lemmas for formula in clauses_of(lemma.expr)]
        candidates += [("", formula) for formula in restored(protocol, earlier_proof.lemmas).new]
        domain_conditions = () if given.in_domains else within_domains(protocol)
        goals = [("", condition) for condition in domain_conditions]
        try:
            # Run both generators to their ends.
            deque(chain(search.begin(goals, candidates), search.climb(list(rank_provers.values()))), 0)
        except Violated as violation:
            # The only goals that a sample can violate say that values stay in their domains, so this is a model error.
            raise fault_after(replay(protocol, WALK, *search.samples.walker.run_to(*violation.args))) from None
        except NoPlan as failure:
            failed_prover, sample = failure.args
            if trace := self._stalls[unrestricted_by_explorer[failed_prover.benign]].at(
                *search.samples.walker.run_to(sample)
            ):
                return trace
            step = failed_prover.unclear_step(sample.bits, unrestricted_by_explorer[failed_prover.benign])
            reason = _UNCLEAR.format(step_text(protocol, step)) if step else _UNKNOWN
            raise Unproved(f"from some state {failed_prover.missed}, {reason}") from None
        needed = search.ledger.needed
        handwritten = [lemma.clauses() for lemma in needed if lemma.name and lemma not in search.ledger.goals]
        lemmas = learned(protocol, [lemma.clauses() for lemma in needed if not lemma.name], handwritten)
        return Sketch.of(protocol, {key: prover.plans for key, prover in rank_provers.items()}, lemmas.stored)
