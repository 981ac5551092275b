"""Uses random walks to find bugs that take many steps, in a user's edited copy of Kafka's state machine.

Suppose that an edit loses data only once a log has six records, while the spec's bounds allow two. No search at those
bounds can find that. So the walks run on a second build of the model with generous bounds, unless the spec states its
own. The failing run is shortened, replayed at bounds just large enough for it, and reported. Finding nothing proves
nothing.

The walks are guided by the lemmas of Kafka's safety proof. Lemmas become false on the way to a violation, so the engine
(`WalkSearch`) searches more closely wherever a walk makes one false.

A check is an object that collects results, called evidence. The `MachineCheck` gives the verdict for all sizes. It uses
several `BoundedCheck` objects, each of which accepts only runs at its own fixed bounds. In the example:

1. The base check (`Walks.check`) has logs of two records. It calls `take_turn` between its attempts at a proof.
2. The walks run on `Walks.staged`, which has much longer logs, and find the loss.
3. The base check cannot accept that run, so `emit_violation` only tells it to stop.
4. `adopt_violation` replays the run in a new check with logs of six records, and hands that to the `MachineCheck`.

If the base check ends without a counterexample, the `MachineCheck` can resume the same walks with `take_later_turn`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

from tidegauge.checker.checks.bounded import BoundedCheck, has_storable_states, names_of
from tidegauge.checker.checks.group import RefutedElsewhere
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, bounds_table_of, derive_spec, for_search_only
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.search.exhaustive import compiled
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.methods.induction import InductionAttempt
from tidegauge.checker.methods.replayer import Replayer
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import InternalError, ModelFault
from tidegauge.model.internal.seen import Caution, warn

if TYPE_CHECKING:
    from tidegauge.checker.heuristics.width.walks import WalkSearch


@dataclass
class Walks:
    """The progress of the walks. `check.compute_once(Walks)` always returns the same object, so a turn can resume."""

    check: BoundedCheck
    #: The specs to walk on, largest first. Without any, `check` itself is used.
    specs: Iterable[Spec] = ()
    #: The checker never varies this, so that its results can be repeated.
    seed: int = 0
    #: The part of the budget for a search from the initial state, to find shallow bugs.
    sampled_states: int = 0
    #: The turns so far. The caller computes the next turn's `max_states` from this and `spent_budget`.
    turns: int = 0
    #: The largest `max_states` so far. The walks also advance between their turns, while lemmas are guessed.
    spent_budget: int = 0
    #: The states of the walks that have ended without a violation.
    finished_states: int = 0
    trace: Trace | None = None
    #: An error in the model's code that a walk has met, such as an assignment out of range.
    model_error: ModelFault | None = None

    @cached_property
    def staged(self) -> BoundedCheck:
        """The model to walk on: the first of `specs` that builds, and whose states are small enough to store."""
        for spec in self.specs:
            with suppress(*BOUNDS_ERRORS):
                staged = BoundedCheck.from_spec(for_search_only(spec), self.check.options, self.check.clock)
                if has_storable_states(staged.protocol):
                    return staged
        return self.check

    @cached_property
    def search(self) -> WalkSearch:
        """The engine that walks. It is compiled on first use, so a cached result costs no compilation."""
        from tidegauge.checker.heuristics.width.walks import WalkSearch

        check = self.check
        assert check.spec
        assert check.edits
        # The walks need only the invariants: no conditions to reach, and no proof of symmetry.
        protocol = self.staged.protocol.selecting(names_of(check.protocol.invariants), witnesses=())
        machine_code = compiled(protocol, certificate=None, options=check.options, clock=check.clock)
        search = WalkSearch(machine_code, check.options, check.clock, self.seed)
        # Disturbances, such as crashes, get weights of their own. Ceilings keep a walk from using up epochs or logs.
        search.disturbances = check.edits.fault_model().find_disturbances(check.full_protocol)
        search.ceilings = bounds_table_of(check.spec).list_walk_ceilings(protocol)
        search.sampled_states = self.sampled_states
        return search

    @cached_property
    def has_direction(self) -> bool:
        """Whether a false lemma is a sign of a bug. If not, the checker tries other means before more walks.

        In a design far from Kafka's, such as one that elects by votes, several lemmas are false in ordinary states.
        """
        return self.search.has_direction()

    def advance(self, max_states: int) -> None:
        """Continue up to `max_states` in all, unless the cache says that this has found nothing before."""
        # One counterexample is enough. With `--depth` there are no walks, since a walk may be of any length.
        if self.trace or self.check.options.depth:
            return
        self.spent_budget = max(self.spent_budget, max_states)
        max_states = self.check.cap_states(max_states)
        lemma_key = InductionAttempt(self.check).cache_key(self.check.full_protocol)  # the lemmas guide the search
        key = self.staged.make_cache_key(__name__, max_states, self.seed, self.sampled_states, lemma_key)
        was_in_vain = recall(self.check.cache, key, bool)
        if not was_in_vain:
            self.trace = self.search.advance(max_states, names_of(self.check.protocol.invariants))
            if self.search.fault and self.staged.spec:
                self.model_error = self.staged.spec.rephrase(self.search.fault)
            remember(self.check.cache, key, not (self.trace or self.model_error))
        if self.trace:
            self.trace = self.search.shrink_trace(self.trace)
        else:
            self.finished_states = max(self.finished_states, max_states)

    def emit_violation(self) -> Iterator[Evidence]:
        """Yield the counterexample, if any. If it is from other bounds, yield only a signal that stops the check."""
        check = self.check
        if not self.trace:
            return
        if self.staged is check:
            yield check.confirm_trace(self.trace, method=QUICK)  # `QUICK` says that a shorter trace may exist
        else:
            yield RefutedElsewhere(check.scope, goals=())


def take_turn(check: BoundedCheck, max_states: int) -> Iterator[Evidence]:
    """Walk on until `max_states` have been visited in all turns together, and return any evidence of a violation."""
    walks = check.compute_once(Walks)
    walks.turns += 1
    walks.advance(max_states)
    # The base bounds may be too small for the error, and still get their verdict. The user need not wait for that.
    if (error := walks.model_error) and error.where and not walks.trace:
        warn([Caution(error.where, error.message)])
    return walks.emit_violation()


def take_later_turn(check: MachineCheck, max_states: int) -> Iterator[Evidence]:
    """Give the walks a turn after the base check has ended."""
    # The returned evidence is for the base check, which is over. Any trace stays in `Walks`, and is adopted from there.
    take_turn(check.base_check, max_states)
    return adopt_violation(check)


def adopt_violation(check: MachineCheck) -> Iterator[Evidence]:
    """Yield the counterexample of the walks, if they have one."""
    if subcheck := replay_at_least_bounds(check, check.base_check.compute_once(Walks)):
        yield from check.adopt_evidence(subcheck)


def replay_at_least_bounds(check: MachineCheck, walks: Walks) -> BoundedCheck | None:
    """Replay the walks' counterexample at the smallest bounds that it fits, and return a new check with that result.

    If the model's code reads a bound, the run may be impossible there. It then keeps the bounds of the walks.
    """
    if not (trace := walks.trace):
        return None
    used_bounds = check.bounds_table.measure_run(trace.protocol, trace.states)
    # Only the bounds that the verdict leaves open (`symbolic_bounds`), such as the log size, may shrink.
    for smaller_bounds in ({name: used_bounds[name] for name in check.symbolic_bounds}, {}):
        with suppress(*BOUNDS_ERRORS):
            spec = derive_spec(check.spec, walks.staged.bounds | smaller_bounds, check.invariant_names)
            # This check is only for the replay, so drop the conditions that the spec wants some run to reach.
            subcheck = check.new_subcheck(replace(spec, reachable=()))
            if replayed := Replayer(subcheck.protocol).carry_over(trace):
                subcheck.add_evidence(subcheck.confirm_trace(replayed, QUICK))
                return subcheck
    raise InternalError("a counterexample of the walks does not replay")


def get_model_error(check: MachineCheck) -> ModelFault | None:
    return check.base_check.compute_once(Walks).model_error


def raise_model_error(check: MachineCheck) -> None:
    """Raise the model error that the walks have met, if any, such as a counter that overflows in a longer run."""
    if model_error := get_model_error(check):
        raise model_error
