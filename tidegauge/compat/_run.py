"""The parts of a check that `checker.run` and `certify.run` had in 0.3.0 or 0.4.0, on top of today's decider."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import SILENT, Clock, Observer
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.verdict import InductiveProof
from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker._core.results.certify.result import Certification
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods import searches
from tidegauge.checker._decide.outcome.bounded import build_bounded_outcome, build_replayed_outcome
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.bounded import LISTED_RUNS, WITNESSES
from tidegauge.checker._decide.plans.certify import REFUTATION
from tidegauge.checker._decide.proofs import claims
from tidegauge.checker.options import AUTO, DEFAULTS, QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.language.protocol import Predicate, Protocol

LAST_SEARCH = budgets.LAST_SEARCH.amount
_LEARNING = 6_000  # as much work as `certify` spends before its diagnosis


def _inquiry(protocol: Protocol, proved: Collection[str] = (), spec: Spec | None = None) -> BoundedCheck:
    inquiry = BoundedCheck(protocol, protocol, spec, DEFAULTS, Clock(SILENT))
    goals = [each for each in protocol.invariants if each.name in proved]
    inquiry.add_evidence(InductiveProof(inquiry.scope, goals, in_domains=True))
    return inquiry


def replayed_runs(spec: Spec, protocol: Protocol) -> Outcome:
    check = _inquiry(protocol, spec=spec)
    return build_replayed_outcome(check.run_plan(LISTED_RUNS), QUICK)


def with_proved(outcome: Outcome, protocol: Protocol, proved: Collection[str]) -> Outcome:
    others = {each.name: each for each in outcome.invariants if each.name not in proved}
    verdicts = map(_inquiry(protocol, proved).verdict, (*protocol.invariants, *protocol.progress))
    return replace(outcome, invariants=tuple(others.get(each.name, each) for each in verdicts), method=AUTO)


@dataclass(frozen=True, slots=True)
class Remainder:
    protocol: Protocol
    targets: frozenset[str]

    @classmethod
    def of(cls, protocol: Protocol, watched: Protocol, proved: Collection[str], exercised: bool) -> Remainder:
        left = _inquiry(protocol, proved)
        left.with_coverage_goals, left.command = watched, Command(tests_vacuity=exercised)
        targets = frozenset(each.name for each in (*left.unproved_invariants, *left.unreached_witnesses))
        return cls(replace(watched, invariants=left.unproved_invariants), targets)

    def without_search(self, sought: Collection[str]) -> Outcome | None:
        wanted = tuple(each for each in self.protocol.witnesses if each.name in self.targets)
        left = _inquiry(replace(self.protocol, witnesses=wanted))
        left.run_plan([WITNESSES])
        return (
            None
            if sought or left.unproved_invariants or left.unreached_witnesses or self.protocol.progress
            else build_bounded_outcome(left, AUTO)
        )

    def options(self, options: Options) -> Options:
        return options if self.protocol.progress else replace(options, _until=self.targets)

    def settled(self, outcome: Outcome) -> Outcome:
        steps = {each.name: each.steps for each in outcome.invariants} | outcome.witnesses
        is_open = self.protocol.progress or None in map(steps.get, self.targets)
        if is_open or outcome.explored.stopped not in searches.HARMLESS_STOP_REASONS:
            return outcome
        return replace(outcome, explored=replace(outcome.explored, stopped=Stopped.SETTLED))


class Opening(BoundedCheck):
    def __init__(self, protocol: Protocol, spec: Spec | None, options: Options, clock: Clock) -> None:
        super().__init__(protocol, protocol, spec, options, clock)

    def refuted_and_seen(self) -> tuple[set[str], set[str]]:
        self.evidence += searches.run_short_search(self, budgets.SHORT_SEARCH_STATES.amount)
        return {each.name for each in self.violated_invariants}, self.covered_actions

    def with_found(self, outcome: Outcome) -> Outcome:
        found = {each.name: self.verdict(each) for each in self.violated_invariants}
        return replace(outcome, invariants=tuple(found.get(each.name, each) for each in outcome.invariants))

    def before_proof(self) -> Outcome | None:
        return self.after_proof(())

    def after_proof(self, proved: Collection[str]) -> Outcome | None:
        if {*self.protocol.invariant_names} - {*proved} and (limit := self.run_plan(REFUTATION).limit):
            raise limit
        return build_bounded_outcome(self, QUICK) if self.violated_invariants else None

    def added_to(self, outcome: Outcome) -> Outcome:
        return replace(outcome, method=QUICK, _account=self.notes)


def updated(found: Certification, protocol: Protocol, certificate: InductionCertificate) -> Certification:
    return claims.update_certification(
        found, protocol, certificate, [InductiveProof.of(certificate, protocol, found.spec)]
    )


def diagnosed(
    found: Certification, protocol: Protocol, certificate: InductionCertificate, options: Options, clock: Clock
) -> Certification:
    spec, selected = found.spec, protocol.selecting(found.spec.invariants)
    found = claims.diagnose_failures(found, BoundedCheck(selected, protocol, spec, options, clock), certificate)
    if not spec.code or found.counterexample is None or claims.is_hopeless(found):
        return found
    try:
        search = LemmaSearch(protocol, selected.invariants, certificate, options, clock.observer)
        return replace(found, suggestion=search.suggestion(spec))
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))


@dataclass
class LemmaSearch:
    protocol: Protocol
    goals: Sequence[Predicate]
    certificate: InductionCertificate
    options: Options
    observer: Observer

    def suggestion(self, spec: Spec, cause: Dropped | None = None) -> Suggestion | None:  # noqa: ARG002
        """Lemmas that complete the proof. The learner finds its own counterexamples, so it needs no `cause`."""
        from tidegauge.checker._heuristics.learn.learner import Learner
        from tidegauge.checker._heuristics.learn.source import suggestion

        unproved = [each for each in self.goals if each.name not in self.certificate.names]
        clock = self.options.clock(self.observer)
        try:
            learned = Learner(self.protocol, unproved, self.certificate, self.options, clock, None).advance(_LEARNING)
        except TooWide:
            return None
        if learned is None or isinstance(learned, Trace):
            return None
        asked = replace(spec, invariants=tuple(each.name for each in self.goals))
        return suggestion(asked, self.protocol, learned, self.certificate, self.options, clock)
