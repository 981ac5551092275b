"""Looks for a machine's deep bugs with the random walks of `_heuristics/width/walks.py`. It never shows `holds`.

A machine is a user's edited copy of a shipped state machine. It is staged (translated to formulas) and compiled once,
at generous bounds unless the spec states its own. The plans, which order a check's searches and proofs, resume the
walks there between their attempts at a proof. `sizes/clusters.py` runs the same walks with other numbers of replicas.

A counterexample is shortened, and counts only once it has been replayed. The walks belong to `base_check`, the check at
the spec's own bounds, which accepts no evidence from other bounds. So such a counterexample only stops that check, with
the signal `RefutedElsewhere`. The enclosing `MachineCheck`, which is about all sizes, then adopts the trace.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import TYPE_CHECKING

from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.search import compiled
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck, has_storable_states, names_of
from tidegauge.checker._decide.groups.group import RefutedElsewhere
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.spec_variants import BOUNDS_ERRORS, bounds_table_of, derive_spec, for_search_only
from tidegauge.checker._decide.methods.induction import InductionAttempt
from tidegauge.checker._decide.methods.replayer import Replayer
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.keys import STRICTNESS
from tidegauge.model.errors import InternalError, ModelFault

if TYPE_CHECKING:
    from tidegauge.checker._heuristics.width.walks import WalkSearch


@dataclass
class Walks:
    """The walks for one check of a machine. `check.compute_once(Walks)` keeps them between their turns."""

    check: BoundedCheck
    #: They run on the first of these that can be searched, or else at the check's own bounds.
    specs: Iterable[Spec] = ()
    seed: int = 0
    turns: int = 0
    trace: Trace | None = None
    model_error: ModelFault | None = None

    @cached_property
    def staged(self) -> BoundedCheck:
        """The machine at the bounds of the walks."""
        for spec in self.specs:
            with suppress(*BOUNDS_ERRORS):
                staged = BoundedCheck.from_spec(for_search_only(spec), self.check.options, self.check.clock)
                if has_storable_states(staged.protocol):
                    return staged
        return self.check

    @cached_property
    def search(self) -> WalkSearch:
        from tidegauge.checker._heuristics.width.walks import WalkSearch

        check = self.check
        assert check.spec
        assert check.edits
        # The walks need only the invariants: no conditions to reach, and no proof of symmetry.
        protocol = self.staged.protocol.selecting(names_of(check.protocol.invariants), ())
        search = WalkSearch(compiled(protocol, None, check.options, check.clock), check.options, check.clock, self.seed)
        # A walk seldom takes a disturbance, such as a crash. Ceilings keep it from using up the epochs or filling the
        # logs.
        search.disturbances = check.edits.fault_model().find_disturbances(check.full_protocol)
        search.ceilings = bounds_table_of(check.spec).list_walk_ceilings(protocol)
        return search

    @cached_property
    def has_direction(self) -> bool:
        """Kafka's lemmas guide the walks. That is not so in a design that elects by votes."""
        return self.search.has_direction()

    def advance(self, max_states: int) -> None:
        """Continue up to `max_states` in all, unless the cache says that this has found nothing before."""
        if self.trace or self.check.options.depth:  # a walk may be of any length
            return
        max_states = self.check.cap_states(max_states)
        lemma_key = InductionAttempt(self.check).cache_key(self.check.full_protocol)  # the lemmas guide the search
        key = self.staged.make_cache_key(__name__, max_states, self.seed, lemma_key)
        if not recall(self.check.cache, key, bool):
            self.trace = self.search.advance(max_states, names_of(self.check.protocol.invariants))
            self.model_error = self.search.fault
            remember(self.check.cache, key, not (self.trace or self.model_error))
        if self.trace:
            self.trace = self.search.shrink_trace(self.trace)

    def emit_violation(self) -> Iterator[Evidence]:
        """Yield the counterexample, if any. At other bounds it only ends the check's plan, for `adopt_violation`."""
        check = self.check
        if self.trace:
            yield check.confirm_trace(self.trace, QUICK) if self.staged is check else RefutedElsewhere(check.scope, ())


def take_turn(check: BoundedCheck, max_states: int) -> Iterator[Evidence]:
    walks = check.compute_once(Walks)
    walks.turns += 1
    walks.advance(max_states)
    return walks.emit_violation()


def take_later_turn(check: MachineCheck, max_states: int) -> Iterator[Evidence]:
    """Give the walks a turn after the plan at the base bounds has ended."""
    take_turn(check.base_check, max_states)
    return adopt_violation(check)


def adopt_violation(check: MachineCheck) -> Iterator[Evidence]:
    """Yield the counterexample of the walks, if they have one."""
    if subcheck := replay_at_least_bounds(check, check.base_check.compute_once(Walks)):
        yield from check.adopt_evidence(subcheck)


def replay_at_least_bounds(check: MachineCheck, walks: Walks) -> BoundedCheck | None:
    """Return a check that has the walks' counterexample, at the bounds that the run uses.

    If a rule reads a bound, the run may be impossible there. It then keeps the bounds of the walks.
    """
    if not (trace := walks.trace):
        return None
    used_bounds = check.bounds_table.measure_run(trace.protocol, trace.states)
    for smaller_bounds in ({name: used_bounds[name] for name in check.symbolic_bounds}, {}):
        with suppress(*BOUNDS_ERRORS):
            spec = derive_spec(check.spec, walks.staged.bounds | smaller_bounds, check.invariant_names)
            subcheck = check.new_subcheck(replace(spec, reachable=()))
            if replayed := Replayer(subcheck.protocol).carry_over(trace):
                subcheck.add_evidence(subcheck.confirm_trace(replayed, QUICK))
                return subcheck
    raise InternalError("a counterexample of the walks does not replay")


def get_model_error(check: MachineCheck) -> ModelFault | None:
    return check.base_check.compute_once(Walks).model_error


def raise_model_error(check: MachineCheck) -> None:
    """Raise the model error that the walks have met, if any, such as a counter that overflows in a longer run.

    Without `strictness = 2`, a verdict within bounds may stand, and its note then names the error.
    """
    model_error = get_model_error(check)
    if model_error and check.spec.document.data.get(STRICTNESS) == 2:
        raise model_error
