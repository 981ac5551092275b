"""Tests by SAT at which bounds induction fails, since a bug needs a counterexample to induction (CTI).

`specs_with_cti` goes through a fixed series of growing bounds. `has_cti` finds a CTI far sooner than a search finds a
run, so logs that are too short for a bug under `if offset > 5` are not searched.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, list_edited_actions
from tidegauge.checker.core.prove.places import is_library_code
from tidegauge.checker.methods.action_coverage import actions_with_user_code
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.symbolic import protocol_for_induction
from tidegauge.model.language.evaluate import evaluate


def specs_with_cti(check: MachineCheck, set_replicas: Callable[[Spec], Spec] = lambda spec: spec) -> Iterator[Spec]:
    """Yield the spec at each of the growing bounds at which induction fails, or has failed at smaller ones.

    Go on after the first, since a CTI may be reachable only at larger bounds. `set_replicas` chooses the number of
    replicas for the test of induction. The yielded specs keep their own number.
    """
    # Bounds that differ only in a number that the spec fixes, such as its crashes, are tried once.
    unique_bounds = {
        tuple(bounds[name] for name in check.symbolic_bounds): bounds for bounds in check.bounds_table.growing_bounds()
    }
    specs = [check.search_spec_at(bounds) for bounds in unique_bounds.values()]
    suspect_actions = []
    if check.suspect_action:
        suspect_actions.append(check.suspect_action)
    # Induction may have failed for all sizes, or before that at small bounds. This may also run ahead of both proofs.
    has_failed_proof = check.suspect_action or check.base_check.unproved_invariants
    # With no sign of a bug so far, test the largest bounds first, and skip the others if those have no CTI.
    if not has_failed_proof and has_cti(check.clock, set_replicas(specs[-1]), suspect_actions) is False:
        return
    bounds_with_cti: list[dict[str, int]] = []
    for spec in specs:
        bounds = spec.all_bounds()
        # A CTI nearly always survives larger bounds, and a wrong guess costs only a search.
        is_larger = any(all(bounds[name] >= smaller[name] for name in bounds) for smaller in bounds_with_cti)
        if has_cti(check.clock, set_replicas(spec), suspect_actions, is_larger):
            bounds_with_cti.append(bounds)
            yield spec


def has_cti(clock: Clock, spec: Spec, suspect_actions: Collection[str], is_assumed: bool = False) -> bool | None:
    """Return whether induction fails at the spec's bounds, or None if they are too large to tell.

    Test only the suspect actions. If the protocol has none of them, test the actions with the user's code, or else all.
    If a CTI `is_assumed`, test only that the bounds are not too large.
    """
    from tidegauge.checker.core.prove.first_failure import find_cti

    with suppress(*BOUNDS_ERRORS), clock.phase("trying larger bounds"), prints_aside():
        protocol = protocol_for_induction(spec, suspect_actions or None)  # only these actions; None means all
        if is_assumed:
            return True
        # Build all actions if no suspect is among them, as when the proof failed at the initial state.
        if suspect_actions and protocol.action_named.keys().isdisjoint(suspect_actions):
            protocol = protocol_for_induction(spec)
        present_suspects = protocol.action_named.keys() & suspect_actions
        tested_actions = present_suspects or actions_with_user_code(protocol) or protocol.action_named
        steps = [step for step in protocol.steps if step.action in tested_actions]
        hypothesis = (*protocol.lemmas, *protocol.selecting(spec.invariants).invariants)
        holds_initially = all(evaluate(claim.expr, state) for claim in hypothesis for state in protocol.initial)
        return not holds_initially or find_cti(protocol, hypothesis, steps) is not None
    return None


def is_inductive(check: MachineCheck, spec: Spec) -> bool:
    """Whether a cheap test shows that induction holds at the bounds of this spec.

    Unedited actions preserve Kafka's lemmas in every cluster, so only the edited actions and the initial state are
    tested. Any other lemma or invariant would have to be tested at every action, which takes longer than the walks.
    """
    protocol = check.base_check.protocol
    has_only_kafkas_claims = all(is_library_code(claim.place) for claim in (*protocol.lemmas, *protocol.invariants))
    # The shipped lemmas must have sufficed as they are. `_terms` has the user's replacements for functions that those
    # lemmas call, which change what the lemmas say.
    if protocol._terms or not (check.written_lemmas_suffice and has_only_kafkas_claims):
        return False
    edited_actions = list_edited_actions(check.spec, check.base_check.notes)
    if check.edits.is_unedited and not edited_actions:
        return True  # nothing is left to test
    # None would mean that the sizes are too large to tell.
    return has_cti(check.clock, spec, edited_actions) is False
