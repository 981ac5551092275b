"""Searches a protocol with state-space reductions if that pays off, and presents the result as an ordinary search.

`methods/searches.py` calls `best_search`. Reductions, such as partial-order reduction, must be proved for each
protocol, which takes time. So a short search without them, the probe, runs first, and finishes a small protocol.

In a large protocol, the probe may still find traces to violated invariants and to witnesses (conditions that some run
should reach). These predicates are then settled, and the reduced search looks only for the rest.

`searched` compiles a protocol and runs the breadth-first search, on a Ray `cluster` if it is given one. It prunes only
as far as its certificate, of symmetry or of reductions, allows.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.limits import LimitReached, reason_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.certificate import SymmetryCertificate
from tidegauge.checker.core.prove.reductions.stage import Reduced
from tidegauge.checker.core.result.exercise import was_begun_as
from tidegauge.checker.core.search.exhaustive import Ends, Search, ViolationListener, confirmed, searched, states_folder
from tidegauge.checker.core.search.reduced.probe import interruption_of, probe, settled_by
from tidegauge.checker.core.search.reduced.resumed import reduced_as_begun
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.options import Options
from tidegauge.model.language.protocol import Predicate, Protocol

if TYPE_CHECKING:
    from tidegauge.checker.core.search.explore.cluster.proxy import ClusterProxy

PROVING: Final = "proving reductions"


@dataclass(frozen=True, slots=True)
class ReducedSearch(Search):
    """A search that stored the states of `reduced`. Every trace is replayed on the unreduced `protocol`."""

    reduced: Reduced
    settled: Mapping[str, Trace]

    def trace_to(self, predicate: Predicate) -> Trace | None:
        """Return a shortest trace to a violation or a witness, from the probe or else from this search, or None."""
        if predicate.name in self.settled:
            return self.settled[predicate.name]
        names = (*self.reduced.protocol.invariant_names, *self.reduced.protocol.witness_names)
        # `first` has the state in which each predicate was first met, in the order of the reduced protocol's
        # predicates.
        first_hit = self.exploration.first[names.index(predicate.name)]
        if first_hit is None:
            return None
        # `confirmed` raises unless Python's evaluator agrees that the trace ends in the violation or the witness.
        return confirmed(self.trace_to_state(predicate, first_hit.index))


class CutShort(LimitReached):
    """A limit or Ctrl-C came between the probe and the reduced search. What the probe has `settled` still stands."""

    def __init__(self, stopped: Stopped, settled: Mapping[str, Trace]) -> None:
        super().__init__(stopped, "preparing the reduced search")
        self.settled = settled


def may_reduce(protocol: Protocol, options: Options) -> bool:
    """Return whether reductions may be used.

    They are proved to preserve invariants and witnesses only. Liveness, coverage and audits need every state and step.
    """
    is_wanted = options.reductions and options.symmetry == "on"
    # `progress` has the liveness properties, and `wants_all` is set for coverage or an audit of symmetry.
    return is_wanted and protocol.reductions is not None and not protocol.progress and not options.wants_all


def best_search(
    protocol: Protocol,
    symmetry: SymmetryCertificate | None,
    options: Options,
    clock: Clock,
    cluster: ClusterProxy | None,
    on_violated: ViolationListener | None = None,
) -> Search:
    """Search with reductions if the protocol has more than `options.reduce_above` states, and otherwise without.

    Only a search without reductions calls `on_violated`. Raise `CutShort` if a limit or Ctrl-C comes before the main
    search can begin.
    """

    def search_unreduced() -> Search:
        return searched(protocol, symmetry, options, clock, cluster, on_violated=on_violated)

    if not may_reduce(protocol, options) or _do_options_rule_out_reductions(protocol, options):
        return search_unreduced()
    states_folder(options)  # refuses conflicting options before any work
    # A resumed search must arrive at the reductions it began with, whatever its limits are now.
    probe_options = replace(options, depth=None, fail_fast=False) if options.resume else options
    probe_result = probe(protocol, symmetry, probe_options, clock)
    # The probe returns its whole `Search` if it finished, or was stopped, before its limit on states.
    if isinstance(probe_result, Search):
        if not (options.checkpoint or options.resume or cluster):
            return probe_result
        if stop_reason := interruption_of(probe_result):
            # `to_the_end` lifts the limits, so that the traces can still be replayed.
            with clock.phase("replaying", to_the_end=True):
                raise CutShort(stop_reason, settled_by(probe_result))
        # The protocol is small, but the probe used neither the checkpoint nor the cluster, so search again.
        del probe_result  # frees its memory
        return search_unreduced()
    # Otherwise the protocol is large, and the probe returns only the traces that it found.
    settled = probe_result.settled
    if _has_probe_found_enough(protocol, settled, probe_options):
        return search_unreduced()
    try:
        with clock.phase(PROVING):
            # Prove and apply the reductions. A resumed search gets those that its checkpoint names.
            reduced = reduced_as_begun(protocol, symmetry, options, settled)
        search = _search_reduced(protocol, reduced, options, clock, cluster)
    except KeyboardInterrupt as interruption:  # a limit on time or memory is raised as a subclass of this
        raise CutShort(reason_of(interruption), settled) from interruption
    return ReducedSearch(protocol, search.packing, search.exploration, search.packed_representative, reduced, settled)


def _do_options_rule_out_reductions(protocol: Protocol, options: Options) -> bool:
    """Whether the search resumes a checkpoint of the unreduced `protocol`, or may store too few states to gain."""
    if options.resume:
        return was_begun_as(protocol, checkpoint=options.resume)
    return options.max_states is not None and options.max_states <= options.reduce_above


def _has_probe_found_enough(protocol: Protocol, settled: Mapping[str, Trace], options: Options) -> bool:
    """Return whether the probe has found all that the search is waiting for.

    An unreduced search then only has to finish the probe's last level, so reductions would not pay.
    """
    if options._until and options._until <= settled.keys():  # `_until` names the only predicates that are sought
        return True
    # A check of invariants goes on after a violation, unless it is to fail fast. Without invariants, the search is only
    # for the witnesses.
    if protocol.invariants:
        return options.fail_fast and any(name in settled for name in protocol.invariant_names)
    return all(name in settled for name in protocol.witness_names)


def _search_reduced(
    original: Protocol, reduced: Reduced, options: Options, clock: Clock, cluster: ClusterProxy | None
) -> Search:
    """Search the reduced protocol, and stop where a search of the unreduced `original` would."""
    protocol = reduced.protocol
    invariant_count = len(protocol.invariants)
    # A mask has a bit for each invariant, and then one for each witness.
    witness_mask = ((1 << len(protocol.witnesses)) - 1) << invariant_count
    # The search ends once any predicate of `stop_mask` is met, or all of `enough`.
    stop_masks = Ends(
        stop_mask=(1 << invariant_count) - 1 if options.fail_fast else 0,
        enough=0 if original.invariants else witness_mask,
    )
    return searched(protocol, reduced.certificate, options, clock, cluster, stop_masks)
