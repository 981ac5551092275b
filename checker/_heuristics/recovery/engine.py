"""The untrusted searches, as their caller sees them. They count work and never look at the time."""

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

#: Blocks of 256 samples.
_SAMPLED: Final = 512
#: A unit is about one question to the solver, or a hundred states of a search.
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
    """For a protocol that has `Recoverability`. Its methods raise `LimitReached`, `TooWide` and `Unproved`. Without
    `searches`, it only draws the samples of a search for a stuck state, which a proof needs."""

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
        self._work += work
        if self._work >= self._look_at:
            self._look_at = self._work + _WORK_BETWEEN_POLLS
            self._clock.observer.done(min(self._work, self._most_work), self._most_work, "units of work")
            want_time()
            if self._clock.observer.interrupted():
                raise LimitReached(Stopped.INTERRUPTED, "checking recovery")
            if self._work > self._most_work:
                raise GaveUp

    def _in_batches(self, searches: bool) -> Iterator[Trace | None]:
        samples = Pool(self._system)
        for clause in recovery_of(self._protocol).clauses:
            benign = Benign(self._system, clause)
            self._stalls[benign] = Stalls(self._system, samples.walker, benign)
        for batch in chain([Batch.of(samples.initial)], samples.renew(_SAMPLED)):
            traces = (each.among(batch, searches) for each in self._stalls.values())
            yield next(filter(None, traces), None)

    def stall(self, batches: int | None = None) -> Trace | None:
        """Continues to look for a trace to a stuck state, in so many batches of samples or in all that are left."""
        try:
            with self._clock.phase("looking for a stuck state"):
                return next(filter(None, islice(self._found, batches)), None)
        except (GaveUp, RecursionError) as error:
            raise Unproved("the model is too large to look for a stuck state") from error

    @property
    def has_qualifying(self) -> bool:
        """Whether each clause applies to some sample."""
        return all(each.qualifying for each in self._stalls.values())

    def sketch(self, given: InductionCertificate, earlier: Sketch, work: int | None = None) -> Sketch | Trace:
        """After `stall`: a proof to check, or a stuck state that the samples missed. `work` lowers the budget."""
        self._most_work = work or _MOST_WORK
        self._work = self._look_at = 0  # the work so far depends on the cache
        with self._clock.phase("planning recovery"):
            try:
                return self._climbed(given, earlier)
            except (GaveUp, RecursionError) as error:
                raise Unproved("no stuck state was found, and the search for a proof gave up") from error

    def _climbed(self, given: InductionCertificate, earlier: Sketch) -> Sketch | Trace:
        protocol = self._protocol
        system = self._system
        known = earlier.plans_in(self._protocol)
        rungs = {}
        system.assume(given)
        milestones = [each for benign in self._stalls for each in benign.clause.milestones]
        ladder = Ladder(system, Atoms(system, [each.expr for each in (*protocol.lemmas, *milestones)]))
        # A proof must not rely on `unclear` steps, which a real system may be unable to take. So a clause with such
        # steps gets a second explorer that does without them.
        planners: dict[Benign, Benign] = {}
        for unrestricted in self._stalls:
            clause = unrestricted.clause
            benign = Benign(system, clause.for_proofs) if clause.unclear else unrestricted
            planners[benign] = unrestricted
        for at, benign in enumerate(planners):
            effects = Effects(system.now, benign.clause)
            for number in range(len(benign.clause.milestones)):
                rungs[at, number] = Rung(ladder.ledger, benign, effects, number, known.get((at, number), ()))
        lost = [each for each in protocol.lemmas if each.name not in given.names]
        seeds = [(each.name, part) for each in lost for part in clauses_of(each.expr)]
        seeds += [("", each) for each in restored(protocol, earlier.lemmas).new]
        domain_conditions = () if given.in_domains else within_domains(protocol)
        goals = [("", condition) for condition in domain_conditions]
        try:
            deque(chain(ladder.begin(goals, seeds), ladder.climb(list(rungs.values()))), 0)
        except Violated as violated:
            raise fault_after(replay(protocol, WALK, *ladder.samples.walker.run_to(*violated.args))) from None
        except NoPlan as failure:
            rung, sample = failure.args
            if trace := self._stalls[planners[rung.benign]].at(*ladder.samples.walker.run_to(sample)):
                return trace
            step = rung.unclear_step(sample.bits, planners[rung.benign])
            why = _UNCLEAR.format(step_text(protocol, step)) if step else _UNKNOWN
            raise Unproved(f"from some state {rung.missed}, {why}") from None
        needed = ladder.ledger.needed
        written = [each.clauses() for each in needed if each.name and each not in ladder.ledger.goals]
        lemmas = learned(protocol, [each.clauses() for each in needed if not each.name], written)
        return Sketch.of(protocol, {key: each.plans for key, each in rungs.items()}, lemmas.stored)
