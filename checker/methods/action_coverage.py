"""Finds out whether each action can ever run, to guard against a vacuous proof.

A proof of the invariants does not show that anything happens. For example, an edit that disables every election makes
the proof easier. So the plans call `cover_actions`, which looks for states that enable the actions.

Only some actions are tracked: those that the user's code may have disabled, and those that the spec declares to be
`never_enabled`, if that declaration is to be verified. A tracked action is covered once a reachable state is known to
enable it, dead if it is shown to be never enabled, and uncovered while neither is known. Induction later tries to prove
the uncovered actions dead, and the report names the dead and uncovered actions.

The caller adds each piece of evidence to the check as soon as it is yielded. So `check.covered_actions` grows at each
`yield`, and a later search is skipped if nothing is left for it. `check.protocol` and `check.full_protocol` have the
same actions, and differ only in their properties.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from random import Random
from typing import Final

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.result.evidence.verdict import Evidence, Exhausted
from tidegauge.checker.core.search.exhaustive import by_action
from tidegauge.checker.kafka.differences.effects import changes_effects
from tidegauge.checker.methods.known_runs import cover_by_shipped_runs
from tidegauge.checker.methods.search_statistics import actions_ever_taken
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import RESTRICTS
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.expr import disjunction, negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Action, Predicate, Protocol

#: The state limit of the breadth-first search for actions.
MAX_BFS_STATES: Final = 500_000
_TOTAL_WALK_STEPS: Final = 400
_STEPS_PER_WALK: Final = 40


@dataclass
class ActionCoverage:
    """Sorts the tracked actions into `covered`, `dead` and `uncovered`, by the check's evidence so far."""

    check: BoundedCheck
    tracked_actions: Sequence[str] = ()
    #: The tracked actions that need not run. The report names such an action if it is uncovered, but no proof is tried.
    excused_actions: Sequence[str] = ()

    @property
    def covered(self) -> tuple[str, ...]:
        actions_seen = self.check.covered_actions
        return tuple(name for name in self.tracked_actions if name in actions_seen)

    @property
    def dead(self) -> tuple[str, ...]:
        judge = self.check.verdict
        return tuple(
            name for name in self._missing_actions if judge(self.never_enabled_goal(name)).verdict is Verdict.HOLDS
        )

    @property
    def uncovered(self) -> tuple[str, ...]:
        classified = {*self.dead, *self.covered}
        return tuple(name for name in (*self._missing_actions, *self.excused_actions) if name not in classified)

    @property
    def dead_action_goals(self) -> list[Predicate]:
        """The invariants that would show the uncovered actions to be dead."""
        return [self.never_enabled_goal(name) for name in self.uncovered if name not in self.excused_actions]

    @property
    def _missing_actions(self) -> list[str]:
        """The actions that must run, and were not seen to."""
        accounted_for = {*self.check.covered_actions, *self.excused_actions}
        return [name for name in self.tracked_actions if name not in accounted_for]

    def never_enabled_goal(self, action: str) -> Predicate:
        """Return the invariant that no step of the action is enabled."""
        protocol = self.check.protocol
        guards = [step.enabled for step in protocol.steps if action in protocol._add_resumed_actions({step.action})]
        is_disabled = Formula(Shape.ATOM, negate(disjunction(guards)))
        return Predicate(f"{action} is never enabled", is_disabled, place=None, summary="")


def cover_actions(check: BoundedCheck, max_states: int) -> Iterator[Evidence]:
    """Choose the actions to track, and try to see each of them run. `max_states` limits the sampling.

    The cheapest means come first: replaying the runs that come with tidegauge, random walks, and then searches.
    """
    spec = check.spec
    assert spec is not None
    # `compute_once` gives the check's only `ActionCoverage`, which the proofs and the report read later.
    coverage = check.compute_once(ActionCoverage)
    declared_dead = _list_declarations_to_verify(check, spec)
    # 1. Choose the actions. Those at risk matter only if a proof will be tried: because the command demands one, as
    # `certify` does, or because some invariant is expected to hold.
    expected_to_hold = {*check.protocol.invariant_names} - check.expected_violated
    may_prove = check.needs_proof or expected_to_hold
    # `code` lists the user's Python files. Replay first, so that actions seen to run need not be examined for risk.
    may_prove_user_code = may_prove and spec.protocol_source.code
    if may_prove_user_code:
        yield cover_by_shipped_runs(check)
    tracked_actions = list(declared_dead)
    if may_prove:
        tracked_actions += _find_actions_at_risk(check, spec)

    # 2. Look for them. A step is an action with values for its parameters, and the model omits steps that plainly never
    # run. So an action without steps is dead. `Exhausted` is the evidence that its goals hold in every reachable state.
    protocol = check.full_protocol
    actions_with_steps = protocol._add_resumed_actions({step.action for step in protocol.steps}) & {*tracked_actions}
    yield Exhausted(
        check.scope, [coverage.never_enabled_goal(name) for name in tracked_actions if name not in actions_with_steps]
    )
    if actions_with_steps - check.covered_actions and may_prove_user_code:
        yield _cover_by_random_walks(check, actions_with_steps, min(max_states, _TOTAL_WALK_STEPS))
    if actions_with_steps - check.covered_actions and check.is_searchable:
        yield from _cover_by_search(check, actions_with_steps, max_states)

    # 3. Excuse the actions that cannot be expected to run at these bounds.
    impossible = _find_impossible_actions(check.full_protocol, tracked_actions, actions_with_steps)
    coverage.tracked_actions = tracked_actions
    # No excuse applies if the user claims that the action is dead, or if the user's code may be what blocks it.
    inexcusable = {*declared_dead, *traits_of(spec.protocol_source).restricted_actions()}
    coverage.excused_actions = sorted(impossible - inexcusable)


def find_running_actions(spec: Spec, actions: set[str], options: Options) -> set[str]:
    """Return those of the actions that a short search sees run."""
    if not actions:
        return set()
    options = replace(options, depth=None, coverage=False, checkpoint=None, resume=None, cluster=None)
    check = BoundedCheck.from_spec(replace(spec, invariants=(), reachable=()), options, options.clock(SILENT))
    covered, _ = _search_for_actions(check, actions & check.protocol.action_named.keys(), MAX_BFS_STATES)
    return check.protocol._add_resumed_actions(covered) & actions


def _list_declarations_to_verify(check: BoundedCheck, spec: Spec) -> Sequence[str]:
    """Return the actions under `never_enabled`, unless the list is taken on trust or comes from a shipped spec."""
    # `allowed_idle` is a copy of the list, except under `tidegauge gate`, the command for CI that verifies the list.
    is_taken_on_trust = bool(check.allowed_idle)
    if is_taken_on_trust or spec.document._is_shipped("never_enabled"):
        return ()
    return spec.never_enabled


def _find_impossible_actions(protocol: Protocol, tracked: Sequence[str], actions_with_steps: set[str]) -> set[str]:
    """Return the tracked actions that the bounds rule out, such as a crash with `crashes = 0`.

    An action is not `possible` if its guard fails without a look at the state, as `leader != follower` does with one
    replica. A user-defined action without any step is left out, so that it is reported as dead.
    """
    shipped_actions = {action.name for action in protocol.actions if action.place and action.place.is_ours}
    candidates = actions_with_steps | shipped_actions.intersection(tracked)
    return {name for name in candidates if not protocol.action_named[name].possible}


def _find_actions_at_risk(check: BoundedCheck, spec: Spec) -> list[str]:
    """Return the actions that the user's code may have disabled, unless they are covered or declared never enabled."""
    if traits_of(spec.protocol_source).is_shipped and not spec.protocol_source.code:
        return []
    protocol = check.full_protocol
    accounted_for = {*spec.never_enabled, *check.covered_actions}
    accounted_for |= {action.name for action in protocol.actions if action._is_derived}
    candidates = [action.name for action in protocol.actions if action.name not in accounted_for]
    # Staging runs the model's Python to get its formulas. Whatever that code prints goes to standard error.
    with check.clock.phase("staging"), prints_aside():
        # Code that changes one of Kafka's variables can disable an action that has none of the user's code. A spec
        # opts in to this stricter test by having the key `restricts`, which lists what its code is meant to block.
        may_affect_any = candidates and RESTRICTS in spec.document.data and changes_effects(spec)
        indirectly_affected = {action.name for action in protocol.actions if action.possible and may_affect_any}
        at_risk = indirectly_affected.union(actions_with_user_code(protocol, {*candidates} - indirectly_affected))
    return [name for name in candidates if name in at_risk]


def is_user_defined(definition: Action | Predicate) -> bool:
    """Return whether the definition's source line is outside tidegauge's own files."""
    return bool(definition.place and not definition.place.is_ours)


def actions_with_user_code(protocol: Protocol, among: Container[str] | None = None) -> list[str]:
    """Return the actions that the user defines, and then those that run the user's code."""
    from tidegauge.checker.spec.show.calls import runs_custom_code

    candidates = [action for action in protocol.actions if among is None or action.name in among]
    user_defined = [action.name for action in candidates if is_user_defined(action)]
    shipped_names = (action.name for action in candidates if action.name not in user_defined)
    # `_stagers` has the function that builds each action's steps.
    return [*user_defined, *(name for name in shipped_names if runs_custom_code(protocol._stagers.get(name)))]


def _cover_by_random_walks(check: BoundedCheck, target_actions: set[str], max_steps: int) -> Evidence:
    """Take random walks that prefer rarely used actions. That usually covers every action, and needs no compiler."""
    protocol = check.protocol
    rng = Random(0)
    times_taken: Counter[str] = Counter()
    covered = check.covered_actions
    with check.clock.phase("looking for actions"), suppress(ModelFault):
        for _ in range(max_steps // _STEPS_PER_WALK):
            state = protocol.initial[0]
            for _ in range(_STEPS_PER_WALK):
                if target_actions <= covered:
                    break
                moves = list(successors(protocol, state))
                if not moves:  # a deadlock
                    break
                covered |= protocol._add_resumed_actions({step.action for step, _ in moves})
                # The lowest random number wins, and it is scaled up by how often the action was taken.
                step, state = min(moves, key=lambda move: rng.random() * (1 + times_taken[move[0].action]))
                times_taken[step.action] += 1
    return check.make_coverage_evidence(covered)


def _cover_by_search(check: BoundedCheck, target_actions: set[str], max_states: int) -> Iterator[Evidence]:
    """Search for the target actions. The result is cached, since an action that never runs costs the whole budget."""
    missing = target_actions - check.covered_actions
    key = check.make_cache_key(__name__, max_states, MAX_BFS_STATES, *sorted(missing))
    covered, is_complete = recall(check.cache, key, tuple) or _search_for_actions(check, missing, max_states)
    remember(check.cache, key, (covered, is_complete))
    covered = check.protocol._add_resumed_actions(covered)
    yield check.make_coverage_evidence(covered)
    if is_complete:
        yield Exhausted(
            check.scope, [check.compute_once(ActionCoverage).never_enabled_goal(name) for name in missing - covered]
        )


def _search_for_actions(check: BoundedCheck, target_actions: set[str], max_states: int) -> tuple[set[str], bool]:
    """Return actions that can run, and whether it is certain that no others can.

    First sample, and then search breadth first. Both start anew, so that the result does not depend on earlier work.
    """
    from tidegauge.checker.heuristics.width.search import WidthSearch

    options = replace(check.options, max_states=MAX_BFS_STATES, depth=None, workers=1, scratch=None)
    # The sampler keeps only states that show something new, and so gets deep quickly. It is not needed if the check's
    # short initial search has seen every state.
    sampler = WidthSearch(check.compiled_protocol, options, check.clock)
    is_small = check.short_search and check.short_search.statistics.explored.complete
    if not is_small:
        sampler.advance(max_states, actions=target_actions)
    if target_actions <= sampler.actions_taken:
        return sampler.actions_taken, False
    with check.clock.phase("looking for actions", minds_memory=True):
        exploration = check.compiled_protocol.search(options, check.clock.observer).exploration
    if exploration.stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT):
        raise LimitReached(exploration.stopped, "looking for actions")
    covered_by_bfs = actions_ever_taken(by_action(check.protocol, exploration.steps_taken))
    return sampler.actions_taken | covered_by_bfs, exploration.complete
