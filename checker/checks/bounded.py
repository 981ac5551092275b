"""The state of one check at fixed bounds: what is asked, the evidence so far, and the engines that are in use.

Suppose that a spec asks whether `Durability` holds with three epochs. `from_spec` makes a `BoundedCheck`, and its
`run_plan` collects evidence. The plan reads the properties below to choose the next method. Verdicts are never stored:
`verdict` derives them from the evidence each time.

A check also looks for witnesses. The spec selects some. Others guard against a vacuous `holds`: `Durability` says
nothing if no record is ever acknowledged. So an invariant lists the situations that it is about, such as "a record is
acknowledged", and those become witnesses too.
"""

from __future__ import annotations

import gc
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile
from math import inf
from typing import TYPE_CHECKING, Any, Final, TypeVar, cast

from tidegauge.checker.base.cache import Cache, code_hash, key_of
from tidegauge.checker.base.limits import LimitReached, resident_memory
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.group import Group, RefutedElsewhere
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import ActionsTaken, Evidence, Reached, best_trace, judged
from tidegauge.checker.core.result.exercise import with_situations
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, Outcome
from tidegauge.checker.core.search.exhaustive import Prepared, compiled, confirmed, symmetry_report
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.kafka.copies import find_edits
from tidegauge.checker.options import AUTO, QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import MOST_BITS
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.certificate import SymmetryCertificate
    from tidegauge.checker.kafka.machine.edits import MachineEdits

_Shared = TypeVar("_Shared")
#: The reasons to stop that end a whole check, and not only one of its searches.
CHECK_ENDING_LIMITS: Final = (Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT, Stopped.INTERRUPTED, Stopped.DISK_FULL)


def has_storable_states(protocol: Protocol) -> bool:
    """Return whether the protocol's states have few enough bits for a search to store them."""
    return sum(cell.domain.bits for cell in protocol.cells) <= MOST_BITS


@dataclass(frozen=True)
class Counted(Evidence):
    """The statistics of one breadth-first search. They are kept with the evidence, but decide no property."""

    #: An outcome without verdicts.
    statistics: Outcome
    #: The number of states on each level that the search has finished.
    level_sizes: Sequence[int] = ()
    #: Whether this search ends the plan. If not, a later search may go further.
    is_final: bool = False
    #: The state limit of a short search, which looks for shallow bugs without reductions. 0 for any other search.
    budget: int = 0

    @property
    def stop_reason(self) -> Stopped | None:
        """Why the search ended early, or None if it is complete."""
        return self.statistics.explored.stopped


@dataclass(frozen=True)
class Faulty(Evidence):
    """Evidence that a sampled state has a model error, such as a step that takes a value out of its range."""

    error: ModelFault


@dataclass
class BoundedCheck(Group):
    """A check at fixed bounds: its question, what is known so far, and what its methods share."""

    #: The protocol with only the selected properties and witnesses.
    protocol: Protocol
    #: The full protocol, with all properties, since a proof may use the unselected ones as lemmas.
    full_protocol: Protocol
    #: None if the caller has built the protocol itself, as for an invariant that the checker has made up.
    spec: Spec | None
    options: Options
    clock: Clock
    #: Actions that a complete search need not name as never enabled.
    allowed_idle: Sequence[str] = ()
    command: Command = field(default_factory=Command)
    #: Whether only induction may show that a goal holds.
    needs_proof: bool = False
    #: Whether the checker has changed the user's bounds, so that verdicts and traces must name theirs.
    has_chosen_bounds: bool = field(default=False, kw_only=True)
    #: Whether a sampled model error ends `quick`. Other checks go on, since their callers may tolerate the error.
    stops_at_model_error: bool = field(default=False, kw_only=True)
    #: Whether a long search tells a waiting user of a violation as soon as it meets one. False for a side check.
    announces_during_search: bool = field(default=False, kw_only=True)
    #: The notes on how the same model was proved at other bounds.
    earlier_notes: Account | None = field(default=None, kw_only=True)
    #: Notes for the report, such as why a proof failed. Methods add them with `update_notes`.
    notes: Account = field(default_factory=Account, init=False)
    _shared: dict[object, Any] = field(default_factory=dict, init=False)

    @classmethod
    def from_spec(cls, spec: Spec, options: Options, clock: Clock, command: Command | None = None) -> BoundedCheck:
        """Build the spec's protocol, and return a check of it on which no method has run yet."""
        command = command or Command()
        with clock.phase("staging"):
            full_protocol = spec.window().full_protocol()
            excused_actions = spec.never_enabled
            if command.judges_idle:  # the command verifies this list, so the list excuses nothing
                excused_actions = ()
            return cls(
                full_protocol.selecting(spec.invariants, spec.reachable),
                full_protocol,
                spec,
                options,
                clock,
                excused_actions,
                command,
            )

    def add_evidence(self, evidence: Evidence) -> None:
        """Add evidence. Raises `InternalError` if it is about another protocol or other bounds."""
        # `RefutedElsewhere` only signals that another check has a counterexample, so its scope does not matter.
        if not isinstance(evidence, RefutedElsewhere):
            evidence.require_for(self.scope)
        super().add_evidence(evidence)

    @property
    def is_over(self) -> bool:
        """Whether a search has ended the plan, or a counterexample or a model error has under the method `quick`."""
        ends_at_error = self.stops_at_model_error and self.has_model_error and not self.expected_violated
        return bool(self.final_search or (self.is_quick and (self.violated_invariants or ends_at_error)))

    # The question

    @cached_property
    def scope(self) -> Scope:
        """The runs that the user asks about. Verdicts are about this scope."""
        scope = Scope.of(self.protocol, self.spec)
        return replace(scope, is_chosen=True) if self.has_chosen_bounds else scope

    @property
    def properties(self) -> tuple[Predicate, ...]:
        """The invariants and temporal properties that need a verdict."""
        return (*self.protocol.invariants, *self.protocol.progress)

    @cached_property
    def with_coverage_goals(self) -> Protocol:
        """The protocol with the situations that exercise the invariants as further witnesses."""
        # If `--resume` continues a search that began without them, they are left out, or its checkpoint would not fit.
        return with_situations(self.protocol, self.options.resume)

    @property
    def without_liveness(self) -> Protocol:
        """`with_coverage_goals` without the temporal properties, which would rule out symmetry reduction."""
        return replace(self.with_coverage_goals, progress=())

    @property
    def edits(self) -> MachineEdits | None:
        """How a machine differs from its original. None for any other protocol."""
        return find_edits(self.spec) if self.spec else None

    @property
    def queried_witnesses(self) -> tuple[str, ...]:
        """The witnesses that queries ask for."""
        if self.spec is None:
            return ()
        return self.spec.sought

    @property
    def expected_violated(self) -> set[str]:
        """The properties for which the spec expects a counterexample of a certain length."""
        if self.spec is None:
            return set()
        return {name for name, expectation in self.spec.expect.items() if expectation.steps is not None}

    @property
    def expects_proof(self) -> bool:
        """Whether the spec expects every invariant to hold, there are lemmas, and nothing else needs a search."""
        is_expected = self.spec and all(name in self.spec.expect for name in self.spec.invariants)
        needs_search = self.expected_violated or self.queried_witnesses or self.protocol.progress
        return bool(is_expected and not needs_search and self.invariants_to_prove and self.full_protocol.lemma_sources)

    @property
    def is_quick(self) -> bool:
        """Whether any counterexample will do, and the first one ends the check."""
        return self.options.method == QUICK

    @property
    def needs_shortest(self) -> bool:
        """Whether only a shortest counterexample counts."""
        return self.options.method == AUTO and self.command.compares_lengths

    @property
    def has_user_code(self) -> bool:
        """Whether the spec has Python files of the user's."""
        return bool(self.spec and self.spec.code)

    @property
    def size(self) -> int:
        """The number of steps times the number of scalar cells in a state.

        A search costs about this much for each state, and a proof costs about its square.
        """
        return len(self.protocol.steps) * len(self.protocol.cells)

    @property
    def is_searchable(self) -> bool:
        """Whether a search can store its states. Only a check that needs a proof may have larger ones."""
        return not self.needs_proof or has_storable_states(self.protocol)

    # What is known

    @property
    def search_statistics(self) -> list[Counted]:
        """The statistics of the breadth-first searches so far, the latest first."""
        return [evidence for evidence in reversed(self.evidence) if isinstance(evidence, Counted)]

    @property
    def final_search(self) -> Outcome | None:
        """The statistics of the search that has ended the plan, if a search has."""
        return next((search.statistics for search in self.search_statistics if search.is_final), None)

    @property
    def short_search(self) -> Counted | None:
        """The latest short search, if one has run."""
        return next((search for search in self.search_statistics if search.budget), None)

    @property
    def exceeds_short_search(self) -> bool:
        """Whether the short search has used up its own budget of states, and not merely a lower `--max-states`."""
        search = self.short_search
        if search is None or search.stop_reason is not Stopped.MAX_STATES:
            return False
        return self.cap_states(search.budget) == search.budget

    @property
    def has_model_error(self) -> bool:
        """Whether a sampled state has a model error."""
        return any(isinstance(evidence, Faulty) for evidence in self.evidence)

    @property
    def model_error(self) -> ModelFault | None:
        """The model error of the final search, whose run is a shortest one, or else that of a sampled state."""
        if self.final_search and self.final_search.fault:
            return self.final_search.fault
        return next((evidence.error for evidence in self.evidence if isinstance(evidence, Faulty)), None)

    def verdict(self, goal: Predicate) -> InvariantOutcome:
        return judged(self.scope, goal, self.evidence)

    def get_interim_verdicts(self) -> list[InvariantOutcome]:
        return [*map(self.verdict, self.properties)]

    def trace_to(self, goal: Predicate) -> Trace | None:
        """Return the best trace so far. If the checker has chosen the bounds, the trace names them."""
        evidence = best_trace(goal, self.evidence)
        if evidence is None:
            return None
        return evidence.placed() if self.scope.is_chosen else evidence.trace

    @property
    def violated_invariants(self) -> list[Predicate]:
        """The invariants that have a counterexample."""
        return [invariant for invariant in self.protocol.invariants if self.trace_to(invariant)]

    @property
    def unproved_invariants(self) -> tuple[Predicate, ...]:
        """The invariants that induction has not proved, even if a search has decided them."""
        return tuple(invariant for invariant in self.protocol.invariants if self.verdict(invariant).method != PROOF)

    @property
    def undecided_invariants(self) -> list[Predicate]:
        """The invariants that have no verdict yet."""
        return [
            invariant
            for invariant in self.protocol.invariants
            if self.verdict(invariant).verdict is Verdict.INCONCLUSIVE
        ]

    @property
    def invariants_to_prove(self) -> list[Predicate]:
        """The undecided invariants that are worth an attempt at a proof.

        An invariant that the spec expects to be violated is left out, unless a proof is asked for.
        """
        return [
            invariant
            for invariant in self.undecided_invariants
            if self.needs_proof or invariant.name not in self.expected_violated
        ]

    @property
    def invariants_to_refute(self) -> list[Predicate]:
        """The undecided invariants for which a counterexample of any length is of use.

        Under `quick`, that is all of them. Otherwise an expected violation needs a shortest counterexample, to compare
        with the spec's length. Leaving those invariants out gives the same list as `invariants_to_prove`.
        """
        if self.violated_invariants and (self.options.fail_fast or self.is_quick):
            return []
        return self.undecided_invariants if self.is_quick else self.invariants_to_prove

    @property
    def unreached_witnesses(self) -> list[Predicate]:
        """The witnesses that have no trace yet, and likewise the situations that exercise the proved invariants.

        If an invariant holds without a proof, the search was complete, and has met its situations anyway."""
        unproved_names = names_of(self.unproved_invariants)
        # The report names only an invariant's first unreachable situation. If the bounds make one plainly false, as
        # `crashes = 0` does for a crash, a search for the later ones could not change the report.
        situations = {
            situation.expr
            for invariant in self.protocol.invariants
            if self.command.tests_vacuity and invariant.name not in unproved_names
            for situation in takewhile(lambda situation: situation.expr is not FALSE, invariant.situations)
        }
        selected_names = self.protocol.witness_names
        required_witnesses = (
            witness
            for witness in self.with_coverage_goals.witnesses
            if witness.name in selected_names or witness.expr in situations
        )
        return [witness for witness in required_witnesses if not self.trace_to(witness)]

    @property
    def covered_actions(self) -> set[str]:
        """The actions that were seen to run."""
        names = {name for evidence in self.evidence if isinstance(evidence, ActionsTaken) for name in evidence.actions}
        return self.protocol._add_resumed_actions(names)

    def raise_if_stopped(self) -> None:
        """Raise the limit that has ended its plan or its last search, if one has."""
        if self.limit:
            raise self.limit
        stopped = self.final_search.explored.stopped if self.final_search else None
        if stopped and stopped in CHECK_ENDING_LIMITS:
            raise LimitReached(stopped)

    # For methods

    def cap_states(self, states: int) -> int:
        """Return this budget, or `--max-states` if that is less."""
        return min(states, self.options.max_states or states)

    def is_within_depth(self, trace: Trace) -> bool:
        """Whether `--depth` allows the trace."""
        return self.options.depth is None or len(trace.steps) < self.options.depth

    def scope_of(self, protocol: Protocol) -> Scope:
        """Return the scope to put on a trace or a proof.

        Unlike `scope`, it is always finite: a proof for a window of epochs must not pass for a proof for any number.
        """
        return Scope.of(protocol, self.spec and self.spec.window())

    def confirm_trace(self, trace: Trace, method: str) -> Reached:
        """Return a trace as evidence, once the evaluator has confirmed it."""
        return Reached(self.scope_of(trace.protocol), (trace.predicate,), confirmed(trace), method)

    def make_coverage_evidence(self, actions: Collection[str]) -> ActionsTaken:
        """Return the evidence that these actions can run."""
        return ActionsTaken(self.scope, (), frozenset(actions))

    @property
    def cache(self) -> Cache:
        return self.options.kept()

    def make_cache_key(self, module: str, *limits: object) -> str:
        """Return the cache key for what a module finds out about this protocol within these limits."""
        parameters = (*limits, self.options.depth, self.options.symmetry)
        return key_of(code_hash(module), module, self.with_coverage_goals.content_hash, str(parameters))

    def update_notes(self, **changes: Any) -> None:
        """Set fields of the notes for the report."""
        self.notes = replace(self.notes, **changes)

    def compute_once(self, make: Callable[[BoundedCheck], _Shared]) -> _Shared:
        """Return `make(self)`, computed once for this check, so that a method can resume another's paused engine."""
        if make not in self._shared:
            self._shared[make] = make(self)
        return cast("_Shared", self._shared[make])

    def share_engine(self, engine: object) -> None:
        """Let `compute_once` return this engine for its class. That serves an engine with further settings."""
        assert type(engine) not in self._shared
        self._shared[type(engine)] = engine

    def release_paused_engines(self, keep: object = None) -> None:
        """Free the memory of paused engines, if the process uses over a quarter of its limit.

        They repeat their work if a later method needs them, so only the time depends on this."""
        paused_engines = [
            engine for engine in self._shared.values() if engine is not keep and hasattr(engine, "release")
        ]
        is_memory_scarce = 4 * resident_memory() > (self.clock.most_memory or inf)
        if is_memory_scarce and sum(engine.release() for engine in paused_engines):  # `any` would stop at the first
            gc.collect()

    @cached_property
    def symmetry(self) -> SymmetryCertificate | None:
        """The proof of the symmetry that a search may use, if there is one."""
        report = symmetry_report(self.without_liveness, self.options, self.clock)
        return report.certificate if report else None

    @cached_property
    def compiled_protocol(self) -> Prepared:
        """The protocol compiled to machine code, which the short searches and the sampling share."""
        return compiled(self.without_liveness, self.symmetry, self.options, self.clock)


def names_of(predicates: Iterable[Predicate]) -> list[str]:
    return [predicate.name for predicate in predicates]
