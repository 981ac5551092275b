"""The methods that decide `Recoverability`. They work in a roomy protocol: the spec's own, with spare epochs."""

from __future__ import annotations

import gc
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING, Final

from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._evidence.scope import Scope
from tidegauge.checker._evidence.verdict import Evidence, Reached, Recovers, judged
from tidegauge.checker._learn.lemmas import restored
from tidegauge.checker._recovery.certificate import Unproved, certify, recovery_of
from tidegauge.checker._recovery.sketch import Sketch
from tidegauge.checker.cache import code_hash, key_of
from tidegauge.checker.options import QUICK
from tidegauge.checker.outcome import InvariantOutcome
from tidegauge.checker.prove._internal.rounds import confirmed, prove_as_asked
from tidegauge.checker.prove.induction import InductionCertificate
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.trace import Trace, compact
from tidegauge.checker.verdict import Verdict
from tidegauge.model.errors import TraceError, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._recovery.engine import Engine


@dataclass
class Roomy:
    """`beyond` is a stuck state that needs the spare epochs, and so no evidence about the inquiry's own bounds."""

    inquiry: Inquiry
    beyond: Reached | None = None

    @cached_property
    def spec(self) -> Spec:
        spec = self.inquiry.spec
        assert spec is not None
        bounds, spare = spec.all_bounds(), dict(recovery_of(self.inquiry.protocol).spare)
        for name in (name for name in spare if name not in bounds):
            what = f"{RECOVERABILITY} needs to raise the bound {name}, which this protocol lacks"
            raise UsageError(what, instead="Use a spec of the Kafka model, with custom mechanisms")
        return spec._resized({name: bounds[name] + more for name, more in spare.items()})

    @cached_property
    def protocol(self) -> Protocol:
        with self.inquiry.clock.phase("staging"), sized_for_proofs():
            return self.spec.protocol()

    @cached_property
    def engine(self) -> Engine:
        return self._engine_for(self.protocol)

    def _engine_for(self, protocol: Protocol) -> Engine:
        from tidegauge.checker._recovery.engine import Engine

        return Engine(protocol, self.inquiry.options, self.inquiry.clock)

    @cached_property
    def lemmas(self) -> InductionCertificate:
        with self.inquiry.clock.phase("proving lemmas"), prints_aside():
            return prove_as_asked(
                self.protocol, self.protocol.lemmas, self.inquiry.options, self.inquiry.clock.observer
            )

    @cached_property
    def exact_key(self) -> str:
        return key_of(code_hash(__name__), self.protocol.content_hash)

    @property
    def was_fruitless(self) -> bool:
        return bool(recall(self.inquiry.options.kept(), key_of(self.exact_key, "look"), bool))

    @property
    def lasting_key(self) -> str:
        """Survives edits to the spec and its code."""
        return key_of(code_hash(__name__), *(str(each.resolve()) for each in self.spec.files))

    def verdict(self) -> InvariantOutcome:
        """It always states its bounds."""
        if found := self.beyond:
            return judged(replace(found.scope, is_chosen=True), found.goals[0], [found])
        inquiry = self.inquiry
        return judged(replace(inquiry.scope, is_chosen=True), recovery_of(inquiry.protocol), inquiry.evidence)

    @property
    def is_open(self) -> bool:
        return self.verdict().verdict is Verdict.INCONCLUSIVE

    def proof(self, sketch: Sketch) -> Recovers:
        """Raises `Unproved`."""
        inquiry, roomy, lemmas = self.inquiry, self.protocol, self.lemmas
        if learned := restored(roomy, sketch.lemmas).lemmas:
            lemmas = confirmed(roomy, (), lemmas, learned, inquiry.options, inquiry.clock)
        with inquiry.clock.phase("proving recovery"):
            certificate = certify(inquiry.protocol, roomy, lemmas, sketch.plans_in(roomy))
        for key in (self.exact_key, self.lasting_key):
            remember(inquiry.options.kept(), key, sketch)
        return Recovers.of(certificate, inquiry.spec, sketch.has_qualifying)

    def replayed(self, trace: Trace) -> Trace | None:
        own, start = self.inquiry.protocol, self.protocol.initial.index(trace.states[0])
        steps = [step_text(self.protocol, step) for step in trace.steps]
        with suppress(TraceError), self.inquiry.clock.phase("replaying"):
            return compact.replayed({"start": start, "steps": steps}, own, recovery_of(own))
        return None

    def refutation(self, trace: Trace) -> Iterator[Evidence]:
        """Within the spec's own bounds, if possible."""
        self.beyond = Reached(Scope.of(trace.protocol, self.spec), (trace.predicate,), trace, QUICK)
        if own := self.replayed(trace) or self._engine_for(self.inquiry.protocol).stall():
            self.beyond = None
            yield self.inquiry.reached(own, QUICK)


def recalled_plans(inquiry: Inquiry) -> Iterator[Evidence]:
    """Those of an earlier run on this very protocol. They are checked again."""
    roomy = inquiry.shared(Roomy)
    if sketch := recall(inquiry.options.kept(), roomy.exact_key, Sketch):
        with suppress(Unproved):
            yield roomy.proof(sketch)


def stuck_state(inquiry: Inquiry) -> Iterator[Evidence]:
    """After a fruitless look, a proof needs only its samples."""
    roomy = inquiry.shared(Roomy)
    if roomy.is_open and (trace := roomy.engine.stall(searches=not roomy.was_fruitless)):
        yield from roomy.refutation(trace)


def look(inquiry: Inquiry) -> Iterator[Evidence]:
    """Where no proof is to follow, a fruitless search need not be repeated."""
    if not (roomy := inquiry.shared(Roomy)).was_fruitless:
        yield from stuck_state(inquiry)
        remember(inquiry.options.kept(), key_of(roomy.exact_key, "look"), roomy.is_open)


def planning(inquiry: Inquiry) -> Iterator[Evidence]:
    """After an edit, the stored plans often still do, and otherwise most of them."""
    if not (roomy := inquiry.shared(Roomy)).is_open:
        return
    has_qualifying = roomy.engine.has_qualifying
    if earlier := recall(inquiry.options.kept(), roomy.lasting_key, Sketch):
        with suppress(Unproved):
            yield roomy.proof(replace(earlier, has_qualifying=has_qualifying))
            return
    found = roomy.engine.sketch(roomy.lemmas, earlier or Sketch())
    del roomy.engine
    gc.collect()  # the engine's parts refer to each other, and the checker needs their memory
    if isinstance(found, Trace):
        yield from roomy.refutation(found)
    else:
        yield roomy.proof(replace(found, has_qualifying=has_qualifying))


#: Its methods raise `Unproved` and `TooWide`.
RECOVERY: Final = (recalled_plans, stuck_state, planning)
