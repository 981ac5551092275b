"""The group that decides `Recoverability`. It works in a *roomy* protocol: the spec's own, with spare epochs.

Recovery may take further elections, so a state in the last epoch would look stuck without spare ones. A proof in the
roomy protocol counts only if every run of the spec's own is one of its runs (`why_uncovered`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.cache import code_hash, key_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.verdict import Evidence, Reached, judged
from tidegauge.checker._core.prove.answers import Unproved
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker._decide.groups.other_bounds import TOO_LARGE, with_aids
from tidegauge.checker._decide.groups.rows import Plan
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.store import recall
from tidegauge.checker.options import AUTO, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.guesses import NO_AIDS, Aids
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY, recovery_of
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import InductionCertificate
    from tidegauge.checker._heuristics.recovery.engine import Engine

#: The errors that may end a plan of recovery without a verdict. None of them shows a stuck state.
FAILURES: Final = (Unproved, ModelFault, *TOO_LARGE)
#: The module that makes the stored entries, with all that it imports.
_MAKER: Final = "tidegauge.checker._decide.methods.recovery"


def with_chosen_bounds(spec: Spec, options: Options, clock: Clock) -> Spec:
    """Choose the bounds that the spec leaves open. Logs are longer than any number in its code, if affordable."""
    if spec.method != SIZELESS and not spec._is_unsized:
        return spec
    if not traits_of(spec.protocol_source).edits():  # a machine has bounds of its own
        check = AllSizesCheck(spec, (), options, clock, Command())
        bounds = check.table.for_recovery(check.largest_number)
        spec = spec._resized({name: bounds[name] for name in check.lifted})
    return replace(spec, method=AUTO, _is_unsized=False)


@dataclass
class RecoveryCheck(Group):
    """The check of `Recoverability`. It stages nothing until a method runs. Methods raise `Unproved` and `TooWide`."""

    spec: Spec
    options: Options
    clock: Clock
    command: Command = field(default_factory=Command)
    #: Waits for a second worker's proof, and raises its `Unproved`.
    workers_proof: Callable[[], InvariantOutcome | None] | None = field(default=None, init=False)
    #: The same check on a network that loses every kind of message that the spec does not list as reliable.
    with_losses: RecoveryCheck | None = field(default=None, init=False)
    #: A proof by the second worker or by `with_losses`, which covers this check too.
    borrowed: InvariantOutcome | None = field(default=None, init=False)
    #: A stuck state that needs the spare epochs, and so is no evidence about the spec's own bounds.
    beyond: Reached | None = field(default=None, init=False)
    #: What the proof of a machine's invariants needs beyond its file.
    aids: Aids = field(default=NO_AIDS, init=False)
    _settled: InvariantOutcome | Exception | None = field(default=None, init=False)

    # What its methods share

    @cached_property
    def own(self) -> BoundedCheck:
        """The question at the spec's bounds. It has no plan of its own."""
        spec = with_chosen_bounds(replace(self.spec, invariants=(), queries=()), self.options, self.clock)
        spec = replace(spec, invariants=(RECOVERABILITY,), reachable=())
        return BoundedCheck.of(spec, self.options, self.clock, self.command)

    @cached_property
    def roomy_spec(self) -> Spec:
        """The spec with its bounds raised by the spare epochs."""
        spec = self.own.spec or self.spec
        bounds = spec.all_bounds()
        spare = dict(recovery_of(self.own.protocol).spare)
        for name in spare:
            if name not in bounds:
                what = f"{RECOVERABILITY} needs to raise the bound {name}, which this protocol lacks"
                raise UsageError(what, instead="Use a spec of the Kafka model, with custom mechanisms")
        return spec._resized({name: bounds[name] + more for name, more in spare.items()})

    @cached_property
    def roomy(self) -> Protocol:
        with self.clock.phase("staging"), sized_for_proofs():
            return self.roomy_spec.protocol()

    @cached_property
    def engine(self) -> Engine:
        """The search for stuck states and for sketches."""
        from tidegauge.checker._heuristics.recovery.engine import Engine

        return Engine(self.roomy, self.options, self.clock, searches=not self.was_fruitless)

    @cached_property
    def lemmas(self) -> InductionCertificate:
        """The written lemmas that are inductive. If one is not, its other readings are tried too."""
        from tidegauge.checker._core.prove.rounds import prove_as_asked

        with self.clock.phase("proving lemmas"), prints_aside():
            roomy = self.roomy
            prove = partial(prove_as_asked, roomy, options=self.options, observer=self.clock.observer)
            by_aids = None if self.aids == NO_AIDS else self._by_aids()
            unproved = list(roomy.lemmas)
            if by_aids:
                unproved = [each for each in unproved if each.name not in by_aids.names]
            first = prove(unproved, given=by_aids)
            lost = [each for each in roomy.lemmas if each.name not in first.names]
            if lost and roomy._readings():
                return prove([*lost, *roomy._readings()], given=first)
            return first

    def _by_aids(self) -> InductionCertificate | None:
        """Prove the roomy protocol with the aids, and keep what that shows of the protocol without them."""
        from tidegauge.checker._core.prove.induction import without_history
        from tidegauge.checker._core.prove.rounds import certificates

        with sized_for_proofs():
            aided = with_aids(self.roomy_spec, self.aids).full_protocol()
        *_, certificate = certificates(aided, aided.invariants, self.options, self.clock)
        claims = {each.name: each for each in (*certificate.proved, *self.roomy.lemmas)}
        return without_history(self.roomy, aided, certificate, claims.values())

    def use(self, aids: Aids) -> None:
        """Prove the lemmas with these aids from now on."""
        if aids != self.aids:
            self.aids = aids
            for stale in ("lemmas", "why_uncovered"):  # forget these cached properties
                vars(self).pop(stale, None)

    @cached_property
    def why_uncovered(self) -> str:
        """Why a proof about the roomy protocol would not cover the spec's own. Empty if it would."""
        from tidegauge.checker._core.prove.recovery import uncovered

        with self.clock.phase("proving recovery"):
            return uncovered(self.own.protocol, self.roomy, self.lemmas)

    @cached_property
    def exact_key(self) -> str:
        """The cache key for this very protocol."""
        return key_of(code_hash(_MAKER), self.roomy.content_hash)

    @property
    def lasting_key(self) -> str:
        """A key that survives edits to the spec and its code."""
        return key_of(code_hash(_MAKER), *(str(each.resolve()) for each in self.spec.files))

    @property
    def was_fruitless(self) -> bool:
        """Whether an earlier run has made the whole search for a stuck state in vain."""
        return bool(recall(self.options.kept(), key_of(self.exact_key, "look"), bool))

    # What is known

    @property
    def is_over(self) -> bool:
        if not (self.evidence or self.beyond or self.borrowed):  # then nothing need be staged
            return False
        return self._verdict().verdict is not Verdict.INCONCLUSIVE

    @property
    def is_refuted(self) -> bool:
        return self.is_over and self._verdict().verdict is Verdict.VIOLATED

    def _verdict(self) -> InvariantOutcome:
        """Judge the evidence. The scope counts as chosen by the checker, so that the verdict names its bounds."""
        if found := self.beyond:
            return judged(replace(found.scope, is_chosen=True), found.goals[0], [found])
        if self.borrowed:
            return self.borrowed
        return judged(replace(self.own.scope, is_chosen=True), recovery_of(self.own.protocol), self.evidence)

    def result(self) -> InvariantOutcome:
        """Give the verdict with its bounds, or raise the limit that has left it open."""
        if self.limit and not self.is_over:
            raise self.limit
        return self._verdict()

    def settled(self, plan: Plan) -> InvariantOutcome:
        """Run the plan, and give the result or raise the failure. A later call repeats that, and runs nothing."""
        try:
            self._settled = self._settled or self.run_plan(plan).result()
        except FAILURES as failure:
            self._settled = failure
        if isinstance(self._settled, Exception):
            raise self._settled
        return self._settled

    @property
    def proof(self) -> InvariantOutcome | None:
        """The verdict, if `settled` has shown that it holds.

        An early proof from the cache does not count, since no result may depend on the cache."""
        found = self._settled
        return found if isinstance(found, InvariantOutcome) and found.verdict is Verdict.HOLDS else None

    def so_far(self) -> list[InvariantOutcome]:
        if self.proof or self.is_refuted:
            return [self._verdict()]
        return []

    def early(self, plan: Plan) -> Iterator[Evidence]:
        """Run a plan as a method of the invariants. Any failure is left for the group's own turn."""
        try:
            yield from self.meanwhile(plan)
        except FAILURES:
            vars(self).pop("engine", None)  # forget the cached engine, so that a new one meets the failure again
        finally:
            if self.is_refuted:
                known().note([self._verdict()])
