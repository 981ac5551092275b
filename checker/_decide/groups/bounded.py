"""The group of goals at fixed bounds, with the evidence and the engines that its methods share."""

from __future__ import annotations

import gc
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from math import inf
from typing import TYPE_CHECKING, Any, Final, TypeVar, cast

from tidegauge.checker._base.cache import Cache, code_hash, key_of
from tidegauge.checker._base.limits import LimitReached, resident_memory
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, Ran, Reached, best_trace, judged
from tidegauge.checker._core.results.account import Account
from tidegauge.checker._core.results.exercise import with_situations
from tidegauge.checker._core.results.outcome import PROOF, InvariantOutcome, Outcome
from tidegauge.checker._core.search import Prepared, compiled, confirmed, symmetry_report
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.group import Group, RefutedElsewhere
from tidegauge.checker.options import AUTO, QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.checker.spec.protocol_source import MOST_BITS
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.certificate import SymmetryCertificate

_Shared = TypeVar("_Shared")
#: What ends a whole check, and not only one of its searches.
LIMITS: Final = (Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT, Stopped.INTERRUPTED, Stopped.DISK_FULL)


def fits_a_search(protocol: Protocol) -> bool:
    """Whether its states are small enough for a search to store."""
    return sum(cell.domain.bits for cell in protocol.cells) <= MOST_BITS


@dataclass(frozen=True)
class Counted(Evidence):
    """What a breadth-first search has explored. It decides no goal."""

    #: An outcome without verdicts.
    counts: Outcome
    #: The number of states on each level that it has finished.
    levels: Sequence[int] = ()
    #: Whether it ends the plan. If not, a later search may go further.
    is_final: bool = False
    #: The budget in states of a short search, which has every invariant and no reductions. 0 for any other search.
    budget: int = 0

    @property
    def stopped(self) -> Stopped | None:
        """Why it ended. None if it is complete."""
        return self.counts.explored.stopped


class Faulty(Evidence):
    """Evidence that a sampled state has a model error."""


@dataclass
class BoundedCheck(Group):
    """A check at fixed bounds: its question, what is known so far, and what its methods share."""

    #: The protocol with only the selected properties and witnesses.
    protocol: Protocol
    #: The same with all of them, since a proof may use the others as lemmas.
    whole: Protocol
    spec: Spec | None
    options: Options
    clock: Clock
    #: Actions that a complete search need not name as never enabled.
    allowed_idle: Sequence[str] = ()
    command: Command = field(default_factory=Command)
    #: Whether only induction may show that a goal holds.
    needs_proof: bool = False
    #: The bounds to blame if a threshold in the user's code is out of reach. None means all of them.
    limiting: Collection[str] | None = None
    #: The check of a machine whose first bounds these are.
    machine: Group | None = field(default=None, init=False, repr=False)
    #: How the same machine was proved at other bounds.
    earlier: Account | None = field(default=None, init=False)
    #: Details for the report. Methods add them with `note`.
    account: Account = field(default_factory=Account, init=False)
    _shared: dict[object, Any] = field(default_factory=dict, init=False)

    @classmethod
    def of(cls, spec: Spec, options: Options, clock: Clock, command: Command | None = None) -> BoundedCheck:
        """Stage a spec, and return its check. No method has run yet."""
        command = command or Command()
        with clock.phase("staging"):
            whole = spec.window().full_protocol()
            idle = spec.never_enabled
            if command.judges_idle:  # the command verifies this list, so the list excuses nothing
                idle = ()
            return cls(whole.selecting(spec.invariants, spec.reachable), whole, spec, options, clock, idle, command)

    def add(self, found: Evidence) -> None:
        """Add evidence. Raises `InternalError` if it is about another protocol or other bounds."""
        if not isinstance(found, RefutedElsewhere):
            found.require_for(self.scope)
        super().add(found)

    @property
    def is_over(self) -> bool:
        """Whether a search has ended the plan, or a counterexample has under the method `quick`."""
        return bool(self.searched or (self.is_quick and self.refuted))

    # The question

    @cached_property
    def scope(self) -> Scope:
        return Scope.of(self.protocol, self.spec)

    @property
    def properties(self) -> tuple[Predicate, ...]:
        """The invariants and temporal properties that need a verdict."""
        return (*self.protocol.invariants, *self.protocol.progress)

    @cached_property
    def with_coverage_goals(self) -> Protocol:
        """The protocol with the situations that exercise the invariants as further witnesses."""
        return with_situations(self.protocol, self.options.resume)

    @property
    def without_liveness(self) -> Protocol:
        """The same without its temporal properties, which would rule out symmetry."""
        return replace(self.with_coverage_goals, progress=())

    @property
    def edits(self) -> Edits | None:
        """How a machine differs from its original. None for any other protocol."""
        return traits_of(self.spec.protocol_source).edits() if self.spec else None

    @property
    def sought(self) -> tuple[str, ...]:
        """The witnesses that queries ask for."""
        if self.spec is None:
            return ()
        return self.spec.sought

    @property
    def expected_violated(self) -> set[str]:
        """The properties for which the spec expects a counterexample of a certain length."""
        if self.spec is None:
            return set()
        return {name for name, each in self.spec.expect.items() if each.steps is not None}

    @property
    def expects_proof(self) -> bool:
        """Whether the spec expects every invariant to hold, there are lemmas, and nothing else needs a search."""
        is_expected = self.spec and all(name in self.spec.expect for name in self.spec.invariants)
        needs_search = self.expected_violated or self.sought or self.protocol.progress
        return bool(is_expected and not needs_search and self.provable and self.whole.lemma_sources)

    @property
    def is_quick(self) -> bool:
        return self.options.method == QUICK

    @property
    def needs_shortest(self) -> bool:
        """Whether only a shortest counterexample counts."""
        return self.options.method == AUTO and self.command.compares_lengths

    @property
    def has_code(self) -> bool:
        """Whether the spec has Python files of the user's."""
        return bool(self.spec and self.spec.code)

    @property
    def size(self) -> int:
        """The steps times the cells. A search costs about this much for each state, and a proof its square."""
        return len(self.protocol.steps) * len(self.protocol.cells)

    @property
    def is_searchable(self) -> bool:
        """Whether a search can store its states. Only a check that needs a proof may have larger ones."""
        return not self.needs_proof or fits_a_search(self.protocol)

    # What is known

    @property
    def counted(self) -> list[Counted]:
        """The breadth-first searches so far, the latest first."""
        return [each for each in reversed(self.evidence) if isinstance(each, Counted)]

    @property
    def searched(self) -> Outcome | None:
        """The counts of the search that has ended the plan."""
        return next((each.counts for each in self.counted if each.is_final), None)

    @property
    def short_search(self) -> Counted | None:
        """The latest short search, if one has run."""
        return next((each for each in self.counted if each.budget), None)

    @property
    def is_large(self) -> bool:
        """Whether the short search ended only because the model has more states than its whole budget."""
        short = self.short_search
        if short is None or short.stopped is not Stopped.MAX_STATES:
            return False
        return self.capped(short.budget) == short.budget

    @property
    def has_fault(self) -> bool:
        """Whether a sampled state has a model error."""
        return any(isinstance(each, Faulty) for each in self.evidence)

    def verdict(self, goal: Predicate) -> InvariantOutcome:
        return judged(self.scope, goal, self.evidence)

    def so_far(self) -> list[InvariantOutcome]:
        return [*map(self.verdict, self.properties)]

    def trace_to(self, goal: Predicate) -> Trace | None:
        """Return the best trace so far. If the checker has chosen the bounds, the trace names them."""
        found = best_trace(goal, self.evidence)
        if found is None:
            return None
        return found.placed() if self.scope.is_chosen else found.trace

    @property
    def refuted(self) -> list[Predicate]:
        """The invariants that have a counterexample."""
        return [each for each in self.protocol.invariants if self.trace_to(each)]

    @property
    def unproved(self) -> tuple[Predicate, ...]:
        """The invariants that induction has not proved, even if a search has decided them."""
        return tuple(each for each in self.protocol.invariants if self.verdict(each).method != PROOF)

    @property
    def undecided(self) -> list[Predicate]:
        """The invariants that have no verdict yet."""
        return [each for each in self.protocol.invariants if self.verdict(each).verdict is Verdict.INCONCLUSIVE]

    @property
    def provable(self) -> list[Predicate]:
        """The undecided invariants to try a proof of.

        One that the spec expects to be violated is left out, unless a proof is asked for."""
        return [each for each in self.undecided if self.needs_proof or each.name not in self.expected_violated]

    @property
    def refutable(self) -> list[Predicate]:
        """The undecided invariants for which any counterexample is of use.

        Except under `quick`, an expected length calls for a shortest one."""
        if self.refuted and (self.options.fail_fast or self.is_quick):
            return []
        return self.undecided if self.is_quick else self.provable

    @property
    def unreached(self) -> list[Predicate]:
        """The witnesses that have no trace yet, and likewise the situations that exercise the proved invariants.

        If an invariant holds without a proof, the search was complete, and has met its situations anyway."""
        unproved = names_of(self.unproved)
        # An invariant's situations count up to the first that is impossible at these bounds.
        situations = {
            situation.expr
            for each in self.protocol.invariants
            if self.command.tests_vacuity and each.name not in unproved
            for situation in takewhile(lambda situation: situation.expr is not FALSE, each.situations)
        }
        selected = self.protocol.witness_names
        wanted = (
            each for each in self.with_coverage_goals.witnesses if each.name in selected or each.expr in situations
        )
        return [each for each in wanted if not self.trace_to(each)]

    @property
    def taken(self) -> set[str]:
        """The actions that were seen to run."""
        return {name for each in self.evidence if isinstance(each, Ran) for name in each.actions}

    def raise_limit(self) -> None:
        """Raise the limit that has ended its plan or its last search, if one has."""
        if self.limit:
            raise self.limit
        stopped = self.searched.explored.stopped if self.searched else None
        if stopped and stopped in LIMITS:
            raise LimitReached(stopped)

    # For methods

    def capped(self, states: int) -> int:
        """Return this budget, or `--max-states` if that is less."""
        return min(states, self.options.max_states or states)

    def is_within_depth(self, trace: Trace) -> bool:
        """Whether `--depth` allows the trace."""
        return self.options.depth is None or len(trace.steps) < self.options.depth

    def scope_of(self, protocol: Protocol) -> Scope:
        """Return the scope of what an engine has found out about a protocol at fixed bounds."""
        return Scope.of(protocol, self.spec and self.spec.window())

    def reached(self, trace: Trace, method: str) -> Reached:
        """Return a trace as evidence, once the evaluator has confirmed it."""
        return Reached(self.scope_of(trace.protocol), (trace.predicate,), confirmed(trace), method)

    def ran(self, actions: Collection[str]) -> Ran:
        """Return the evidence that these actions can run."""
        return Ran(self.scope, (), frozenset(actions))

    @property
    def cache(self) -> Cache:
        return self.options.kept()

    def key(self, module: str, *limits: object) -> str:
        """Return the cache key for what a module finds out about this protocol within these limits."""
        asked = (*limits, self.options.depth, self.options.symmetry)
        return key_of(code_hash(module), module, self.with_coverage_goals.content_hash, str(asked))

    def note(self, **changes: Any) -> None:
        """Set fields of the account."""
        self.account = replace(self.account, **changes)

    def shared(self, make: Callable[[BoundedCheck], _Shared]) -> _Shared:
        """Return `make(self)`, which is made only once. So a later method continues where an earlier one paused."""
        if make not in self._shared:
            self._shared[make] = make(self)
        return cast("_Shared", self._shared[make])

    def make_room(self, keep: object = None) -> None:
        """Free the memory of paused engines, if the process uses over a quarter of its limit.

        They repeat their work if a later method needs them, so only the time depends on this."""
        paused = [each for each in self._shared.values() if each is not keep and hasattr(each, "release")]
        is_scarce = 4 * resident_memory() > (self.clock.most_memory or inf)
        if is_scarce and sum(each.release() for each in paused):  # `any` would stop at the first
            gc.collect()

    @cached_property
    def symmetry(self) -> SymmetryCertificate | None:
        """The proof of the symmetry that a search may use, if there is one."""
        report = symmetry_report(self.without_liveness, self.options, self.clock)
        return report.certificate if report else None

    @cached_property
    def prepared(self) -> Prepared:
        """The compiled protocol, which the short searches and the width search share."""
        return compiled(self.without_liveness, self.symmetry, self.options, self.clock)


def names_of(claims: Iterable[Predicate]) -> list[str]:
    return [each.name for each in claims]
