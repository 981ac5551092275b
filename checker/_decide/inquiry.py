"""A question, with the evidence and the engines that its methods share."""

from __future__ import annotations

import gc
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from math import inf
from typing import TYPE_CHECKING, Any, TypeAlias, TypeVar, cast

from tidegauge.checker._account import Account
from tidegauge.checker._evidence.scope import Scope
from tidegauge.checker._evidence.verdict import Evidence, Ran, Reached, best_trace, judged
from tidegauge.checker.cache import code_hash, key_of
from tidegauge.checker.exercise import with_situations
from tidegauge.checker.limits import resident_memory
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.outcome import PROOF, InvariantOutcome, Outcome
from tidegauge.checker.search import Prepared, compiled, confirmed, symmetry_report
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import MOST_BITS
from tidegauge.checker.trace import Trace
from tidegauge.checker.verdict import Verdict
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.prove.certificate import SymmetryCertificate

_Shared = TypeVar("_Shared")
#: It yields nothing where it does not apply, and raises `LimitReached`.
Method: TypeAlias = "Callable[[Inquiry], Iterable[Evidence]]"


def fits_a_search(protocol: Protocol) -> bool:
    return sum(cell.domain.bits for cell in protocol.cells) <= MOST_BITS


@dataclass
class Inquiry:
    """`protocol` has the properties and witnesses in question, and `whole` also those that are not selected."""

    protocol: Protocol
    whole: Protocol
    spec: Spec | None
    options: Options
    clock: Clock
    #: Actions that a complete search need not name as never enabled.
    allowed_idle: Sequence[str] = ()
    #: Whether a proved invariant must also be exercised, and actions be seen to run.
    tests_vacuity: bool = True
    #: Whether only a shortest counterexample is an answer, and whether only induction may show that a goal holds.
    needs_shortest: bool = False
    needs_proof: bool = False
    #: Whether an action that never runs can fail the command.
    judges_idle: bool = False
    #: The bounds that can keep a threshold out of reach, if not all.
    limiting: Collection[str] | None = None

    evidence: list[Evidence] = field(default_factory=list, init=False)
    account: Account = field(default_factory=Account, init=False)
    #: Whether the last breadth-first search ended only because the model has more states than its budget.
    is_large: bool = field(default=False, init=False)
    #: Whether a proof that was expected has failed.
    is_suspect: bool = field(default=False, init=False)
    #: The sizes of the whole levels of the last search.
    levels: Sequence[int] = field(default=(), init=False)
    #: Whether a sampled state has a model error.
    has_fault: bool = field(default=False, init=False)
    #: The counts of the short search, and of the search that ended the inquiry. They have no verdicts.
    opening: Outcome | None = field(default=None, init=False)
    searched: Outcome | None = field(default=None, init=False)
    limit: KeyboardInterrupt | None = field(default=None, init=False)
    _shared: dict[object, Any] = field(default_factory=dict, init=False)

    @classmethod
    def of(cls, spec: Spec, options: Options, clock: Clock) -> Inquiry:
        with clock.phase("staging"):
            whole = spec.window().full_protocol()
            return cls(whole.selecting(spec.invariants, spec.reachable), whole, spec, options, clock)

    def pursue(self, plan: Iterable[Method]) -> Inquiry:
        """Run the methods in turn. A limit or Ctrl-C ends that, and leaves the evidence so far."""
        try:
            for method in plan:
                if self.limit or self.searched or (self.options.method == QUICK and self.refuted):
                    break
                for each in method(self):
                    each.require_for(self.scope)
                    self.evidence.append(each)
        except KeyboardInterrupt as interruption:
            self.limit = interruption
        return self

    # The question

    @cached_property
    def scope(self) -> Scope:
        return Scope.of(self.protocol, self.spec)

    @cached_property
    def watched(self) -> Protocol:
        """With the situations that exercise the invariants as further witnesses."""
        return with_situations(self.protocol, self.options.resume)

    @property
    def sought(self) -> tuple[str, ...]:
        return self.spec.sought if self.spec else ()

    @property
    def expected_violated(self) -> set[str]:
        return {name for name, each in self.spec.expect.items() if each.steps is not None} if self.spec else set()

    @property
    def is_shipped(self) -> bool:
        """Whether the project's gate checks this very question, so that it needs no exploratory methods."""
        return bool(self.spec and self.spec.section and self.spec.expect) and not self.needs_proof

    @property
    def size(self) -> int:
        """A search costs about this much for each state, and a proof its square."""
        return len(self.protocol.steps) * len(self.protocol.cells)

    @property
    def is_searchable(self) -> bool:
        """A proof can take states that are too large for a search."""
        return not self.needs_proof or fits_a_search(self.protocol)

    # What is known

    def verdict(self, goal: Predicate) -> InvariantOutcome:
        return judged(self.scope, goal, self.evidence)

    def trace_to(self, goal: Predicate) -> Trace | None:
        found = best_trace(goal, self.evidence)
        return (found.placed() if self.scope.is_chosen else found.trace) if found else None

    @property
    def refuted(self) -> list[Predicate]:
        return [each for each in self.protocol.invariants if self.trace_to(each)]

    @property
    def unproved(self) -> tuple[Predicate, ...]:
        return tuple(each for each in self.protocol.invariants if self.verdict(each).method != PROOF)

    @property
    def undecided(self) -> list[Predicate]:
        return [each for each in self.protocol.invariants if self.verdict(each).verdict is Verdict.INCONCLUSIVE]

    @property
    def provable(self) -> list[Predicate]:
        """No proof is tried of an invariant that the spec expects to be violated, unless a proof is asked for."""
        return [each for each in self.undecided if self.needs_proof or each.name not in self.expected_violated]

    @property
    def refutable(self) -> list[Predicate]:
        """Those for which any counterexample is of use. An expected length calls for a shortest one."""
        if self.refuted and (self.options.fail_fast or self.options.method == QUICK):
            return []
        return self.undecided if self.options.method == QUICK else self.provable

    @property
    def unreached(self) -> list[Predicate]:
        """The witnesses without a trace, and the situations of proved invariants. If another invariant holds, the
        search is complete anyway."""
        unproved = {each.name for each in self.unproved}
        situations = {
            situation.expr
            for each in self.protocol.invariants
            if self.tests_vacuity and each.name not in unproved
            for situation in takewhile(lambda one: one.expr is not FALSE, each.situations)
        }
        own = self.protocol.witness_names
        wanted = (each for each in self.watched.witnesses if each.name in own or each.expr in situations)
        return [each for each in wanted if not self.trace_to(each)]

    @property
    def taken(self) -> set[str]:
        return {name for each in self.evidence if isinstance(each, Ran) for name in each.actions}

    # For methods

    def scope_of(self, protocol: Protocol) -> Scope:
        """Of what an engine has found out about a protocol at fixed bounds."""
        return Scope.of(protocol, self.spec and self.spec.window())

    def reached(self, trace: Trace, method: str) -> Reached:
        return Reached(self.scope_of(trace.protocol), (trace.predicate,), confirmed(trace), method)

    def ran(self, actions: Collection[str]) -> Ran:
        return Ran(self.scope, (), frozenset(actions))

    def key(self, module: str, *limits: object) -> str:
        asked = (*limits, self.options.depth, self.options.symmetry)
        return key_of(code_hash(module), module, self.watched.content_hash, str(asked))

    def note(self, **changes: Any) -> None:
        self.account = replace(self.account, **changes)

    def shared(self, make: Callable[[Inquiry], _Shared]) -> _Shared:
        """Made on first use, so that a later method continues where an earlier one paused."""
        if make not in self._shared:
            self._shared[make] = make(self)
        return cast("_Shared", self._shared[make])

    def make_room(self, keep: object = None) -> None:
        """Frees the memory of paused engines, unless it is little beside the limit. They repeat their work if a later
        method needs them, so that only the time depends on this."""
        paused = [each for each in self._shared.values() if each is not keep and hasattr(each, "release")]
        is_scarce = 4 * resident_memory() > (self.clock.most_memory or inf)
        if is_scarce and sum(each.release() for each in paused):
            gc.collect()

    @cached_property
    def symmetry(self) -> SymmetryCertificate | None:
        report = symmetry_report(replace(self.watched, progress=()), self.options, self.clock)
        return report.certificate if report else None

    @cached_property
    def prepared(self) -> Prepared:
        return compiled(replace(self.watched, progress=()), self.symmetry, self.options, self.clock)
