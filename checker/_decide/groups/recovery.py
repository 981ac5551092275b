"""The group that decides `Recoverability`. It works in a *roomy* protocol: the spec's own, with spare epochs."""

from __future__ import annotations

import gc
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.cache import code_hash, key_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, Reached, Recovers, judged
from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker._core.prove.induction import InductionCertificate
from tidegauge.checker._core.prove.recovery import Unproved, certify, recovery_of, uncovered
from tidegauge.checker._core.prove.rounds import confirmed, prove_as_asked
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._core.trace import Trace, compact
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._decide.groups.all_sizes import SMALL, AllSizesCheck
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Command, Group, Plan
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._heuristics.learn.lemmas import restored
from tidegauge.checker._heuristics.recovery.sketch import Sketch
from tidegauge.checker.options import AUTO, QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.symbolic import kept_counts
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelError, ModelFault, SpecError, TraceError, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._heuristics.recovery.engine import Engine

_MOST_RECORDS: Final = 6
#: Whatever cuts a search for a stuck state short is no finding.
FAILURES: Final = (Unproved, TooWide, ModelError, ModelFault, SpecError, UsageError)


def with_chosen_bounds(spec: Spec, options: Options, clock: Clock) -> Spec:
    """Chooses those that the spec leaves open. Logs are longer than any number in the user's code, if affordable."""
    if spec.method != SIZELESS and not spec._is_unsized:
        return spec
    if traits_of(spec.protocol_source).edits():  # a machine has bounds of its own
        return replace(spec, method=AUTO, _is_unsized=False)
    check = AllSizesCheck(spec, (), options, clock, Command())
    size = min(max(SMALL["records"], check.largest_number + 2), _MOST_RECORDS)
    bounds = SMALL | {"log_size": size, "records": size}  # fewer records or crashes hide known stalls
    return replace(spec._resized({name: bounds[name] for name in check.lifted}), method=AUTO, _is_unsized=False)


@dataclass
class RecoveryCheck(Group):
    """Nothing is staged until a method runs. The methods raise `Unproved` and `TooWide`."""

    spec: Spec
    options: Options
    clock: Clock
    command: Command = field(default_factory=Command)
    #: Waits for a second worker's proof, and raises its `Unproved`.
    workers_proof: Callable[[], InvariantOutcome | None] | None = field(default=None, init=False)
    #: The same check on a network that loses every kind of message that the spec does not list as reliable.
    with_losses: RecoveryCheck | None = field(default=None, init=False)
    _settled: InvariantOutcome | Exception | None = field(default=None, init=False)
    #: A stuck state that needs the spare epochs, and so is no evidence about the spec's own bounds.
    _beyond: Reached | None = field(default=None, init=False)

    @cached_property
    def own(self) -> BoundedCheck:
        spec = with_chosen_bounds(replace(self.spec, invariants=(), queries=()), self.options, self.clock)
        spec = replace(spec, invariants=(RECOVERABILITY,), reachable=())
        return BoundedCheck.of(spec, self.options, self.clock, self.command)

    @cached_property
    def _roomy_spec(self) -> Spec:
        spec = self.own.spec or self.spec
        bounds, spare = spec.all_bounds(), dict(recovery_of(self.own.protocol).spare)
        for name in (name for name in spare if name not in bounds):
            what = f"{RECOVERABILITY} needs to raise the bound {name}, which this protocol lacks"
            raise UsageError(what, instead="Use a spec of the Kafka model, with custom mechanisms")
        return spec._resized({name: bounds[name] + more for name, more in spare.items()})

    @cached_property
    def roomy(self) -> Protocol:
        with self.clock.phase("staging"), sized_for_proofs():
            return self._roomy_spec.protocol()

    @cached_property
    def _engine(self) -> Engine:
        from tidegauge.checker._heuristics.recovery.engine import Engine

        return Engine(self.roomy, self.options, self.clock, searches=not self._was_fruitless)

    @cached_property
    def _lemmas(self) -> InductionCertificate:
        with self.clock.phase("proving lemmas"), prints_aside():
            prove = partial(prove_as_asked, roomy := self.roomy, options=self.options, observer=self.clock.observer)
            first = prove(roomy.lemmas)
            lost = [each for each in roomy.lemmas if each.name not in first.names]
            return prove([*lost, *roomy._readings()], given=first) if lost and roomy._readings() else first

    @cached_property
    def _refusal(self) -> str:
        with self.clock.phase("proving recovery"):
            return uncovered(self.own.protocol, self.roomy, self._lemmas)

    @cached_property
    def _exact_key(self) -> str:
        return key_of(code_hash(__name__), self.roomy.content_hash)

    @property
    def _lasting_key(self) -> str:
        """Survives edits to the spec and its code."""
        return key_of(code_hash(__name__), *(str(each.resolve()) for each in self.spec.files))

    @property
    def _earlier(self) -> list[Sketch]:
        """Gives the sketch of a machine's original, and then that of the project's last version. The latter may use
        steps that are no longer needed, which the verdict would name."""
        edits = traits_of(self.spec.protocol_source).edits()
        last = recall(self.options.kept(), self._lasting_key, Sketch)
        original = Sketch.read(edits.sketch) if edits else None
        return [*filter(None, (original, None if last == original else last))]

    @property
    def _was_fruitless(self) -> bool:
        return bool(recall(self.options.kept(), key_of(self._exact_key, "look"), bool))

    # What is known

    @property
    def is_over(self) -> bool:
        return bool(self.evidence or self._beyond) and self._verdict().verdict is not Verdict.INCONCLUSIVE

    @property
    def is_refuted(self) -> bool:
        return self.is_over and self._verdict().verdict is Verdict.VIOLATED

    @property
    def may_end_all(self) -> bool:
        """Whether a stuck state spares the check of the other properties."""
        return self.command.may_stop_early and self.spec._is_hopeful and not self.spec.queries

    def _verdict(self) -> InvariantOutcome:
        if found := self._beyond:
            return judged(replace(found.scope, is_chosen=True), found.goals[0], [found])
        return judged(replace(self.own.scope, is_chosen=True), recovery_of(self.own.protocol), self.evidence)

    def result(self) -> InvariantOutcome:
        """Gives the verdict with its bounds, or raises the limit that has left it open."""
        if self.limit and not self.is_over:
            raise self.limit
        return self._verdict()

    def settled(self, plan: Callable[[RecoveryCheck], Plan]) -> InvariantOutcome:
        """Gives a proof that is made elsewhere, or else the result of the plan. A later call repeats the answer or the
        failure."""
        try:
            self._settled = self._settled or self._proof_with_losses(plan)
            if self.workers_proof and not self._settled:
                self._settled = self.workers_proof()
            self._settled = self._settled or self.run_plan(plan(self)).result()
        except FAILURES as failure:
            self._settled = failure
        if isinstance(self._settled, Exception):
            raise self._settled
        return self._settled

    def _proof_with_losses(self, plan: Callable[[RecoveryCheck], Plan]) -> InvariantOutcome | None:
        """Losses only add reachable states, and no recovery may use one. So that proof also covers this protocol."""
        if self.with_losses is None:
            return None
        with suppress(*FAILURES):
            self.with_losses.settled(plan)
        return self.with_losses.proof

    @property
    def proof(self) -> InvariantOutcome | None:
        found = self._settled
        return found if isinstance(found, InvariantOutcome) and found.verdict is Verdict.HOLDS else None

    # Methods

    def settling(self, plan: Callable[[RecoveryCheck], Plan]) -> Iterator[Evidence]:
        self.settled(plan)
        yield from ()

    def interjected(self, plan: Callable[[], Plan]) -> Iterator[Evidence]:
        """Runs a plan early, as a method of the invariants. Any failure is left for the group's own turn."""
        try:
            yield from self.meanwhile(plan())
        except FAILURES:
            vars(self).pop("_engine", None)
        finally:
            if self.is_refuted:
                known().note([self._verdict()])

    def stored_proof(self) -> Iterator[Evidence]:
        if sketch := recall(self.options.kept(), self._exact_key, Sketch):
            with suppress(Unproved):
                yield self._proof(sketch)

    def stuck_state(self, batches: int | None = None) -> Iterator[Evidence]:
        """Continues the search among sampled states, by default to its end."""
        if trace := self._engine.stall(batches):
            yield from self._refutation(trace)

    def look(self) -> Iterator[Evidence]:
        """Makes the whole search, unless an earlier run has made it in vain."""
        if not self._was_fruitless:
            yield from self.stuck_state()
            remember(self.options.kept(), key_of(self._exact_key, "look"), not self.is_over)

    def earlier_sketch(self) -> Iterator[Evidence]:
        """Checks each only where a run without the store would give the same verdict."""
        for earlier in self._earlier if self._engine.has_qualifying else ():
            if not (self.is_over or (restored(self.roomy, earlier.lemmas).lemmas and self._refusal)):
                with suppress(Unproved):
                    yield self._proof(replace(earlier, has_qualifying=True))

    def require_coverage(self) -> None:
        if self._refusal:
            raise Unproved(self._refusal)

    def new_sketch(self) -> Iterator[Evidence]:
        """Searches for one, starting from the earlier one. This may also find a stuck state that the samples missed."""
        has_qualifying = self._engine.has_qualifying
        found = self._engine.sketch(self._lemmas, [Sketch(), *self._earlier][-1])
        del self._engine
        gc.collect()  # the engine's parts refer to each other, and the checker needs their memory
        if isinstance(found, Trace):
            yield from self._refutation(found)
        else:
            yield self._proof(replace(found, has_qualifying=has_qualifying))

    def _proof(self, sketch: Sketch) -> Recovers:
        roomy, lemmas, cache = self.roomy, self._lemmas, self.options.kept()
        if learned := restored(roomy, sketch.lemmas).lemmas:
            lemmas = confirmed(roomy, (), lemmas, learned, self.options, self.clock)
        with self.clock.phase("proving recovery"):
            certificate = certify(self.own.protocol, roomy, lemmas, sketch.plans_in(roomy), cache)
        for key in (self._exact_key, self._lasting_key):
            remember(cache, key, sketch)
        return Recovers.of(certificate, self.own.spec, sketch.has_qualifying)

    def _refutation(self, trace: Trace) -> Iterator[Evidence]:
        """Finds the stuck state within the spec's own bounds too, if possible."""
        from tidegauge.checker._heuristics.recovery.engine import Engine

        self._beyond = Reached(Scope.of(trace.protocol, self._roomy_spec), (trace.predicate,), trace, QUICK)
        own, within = self.own.protocol, None
        run = {"start": self.roomy.initial.index(trace.states[0]), "steps": list(run_of(trace))}
        with suppress(TraceError), self.clock.phase("replaying"):
            within = compact.replayed(run, own, recovery_of(own))
        if within := within or Engine(own, self.options, self.clock).stall():
            self._beyond = None
            yield self.own.reached(within, QUICK)


def above_the_edit(spec: Spec) -> Spec | None:
    """A machine with longer logs and more crashes, if its edit has a number that calls for them."""
    edits = traits_of(spec.protocol_source).edits()
    size = min(edits.largest_number() + 2, _MOST_RECORDS) if edits and spec.method == SIZELESS else 0
    if size <= SMALL["records"]:
        return None
    grown = {name: size for name in SMALL if name not in ("epochs", *kept_counts(spec))}
    return replace(spec._resized(grown), method=AUTO)


def stall_in_longer_logs(check: RecoveryCheck) -> InvariantOutcome | None:
    """Samples longer logs and more crashes. A full log excuses the final write, which would hide a machine that stops
    writing at just that length, and a counter may run out at the next crash."""
    with suppress(*FAILURES):
        if spec := above_the_edit(check.spec):
            longer = RecoveryCheck(spec, check.options, check.clock)
            return found if (found := longer.run_plan([longer.look()]).result()).trace else None
    return None


def stall_in(spec: Spec, options: Options, clock: Clock) -> InvariantOutcome | None:
    """Searches for a stuck state in a spec that has not asked for one."""
    with suppress(KeyboardInterrupt, *FAILURES):
        if RECOVERABILITY in spec.vocabulary()._on_request:
            check = RecoveryCheck(spec.window(), options, clock)
            return check.result() if check.run_plan([check.look()]).is_refuted else None
    return None
