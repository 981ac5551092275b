"""Methods that find out whether actions can run.

A proof of the invariants does not show that, and a rule that disables an action even makes the proof easier. Searches
see most actions run. Induction is asked to show that the others never do.

An action is *seen* once some state enables it, *idle* if it is shown to be never enabled, and *unseen* if neither is
known.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from random import Random
from typing import Final

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.evidence.verdict import Evidence, Exhausted
from tidegauge.checker._core.restrictions.design import changes_effects
from tidegauge.checker._core.search import by_action
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.counts import taken_at_all
from tidegauge.checker._decide.methods.known_runs import stored_actions
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import RESTRICTS
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.expr import disjunction, negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Action, Predicate, Protocol

#: The states of the breadth-first search for actions.
MOST_STATES: Final = 500_000
_STEPS_OF_ALL_WALKS: Final = 400
_STEPS_OF_A_WALK: Final = 40


@dataclass
class ActionCoverage:
    """Sorts the actions in question into `seen`, `idle` and `unseen`, by the evidence so far."""

    check: BoundedCheck
    names: Sequence[str] = ()
    #: Those of them that may never run. The report names one that is not seen, but no proof is tried.
    optional: Sequence[str] = ()

    @property
    def seen(self) -> tuple[str, ...]:
        """Those that can run."""
        taken = self.check.taken
        return tuple(name for name in self.names if name in taken)

    @property
    def idle(self) -> tuple[str, ...]:
        """Those that are shown to be never enabled."""
        verdict = self.check.verdict
        return tuple(name for name in self._missing if verdict(self.disabled(name)).verdict is Verdict.HOLDS)

    @property
    def unseen(self) -> tuple[str, ...]:
        """Those of which neither is known."""
        known = {*self.idle, *self.seen}
        return tuple(name for name in (*self._missing, *self.optional) if name not in known)

    @property
    def goals(self) -> list[Predicate]:
        """The invariants that would show the unseen actions to be idle."""
        return [self.disabled(name) for name in self.unseen if name not in self.optional]

    @property
    def _missing(self) -> list[str]:
        """Those that must run, and were not seen to."""
        excused = {*self.check.taken, *self.optional}
        return [name for name in self.names if name not in excused]

    def disabled(self, action: str) -> Predicate:
        """Return the invariant that no step of the action is enabled."""
        guards = [step.enabled for step in self.check.protocol.steps if step.action == action]
        return Predicate(f"{action} is never enabled", Formula(Shape.ATOM, negate(disjunction(guards))), None, "")


def actions(check: BoundedCheck, states: int) -> Iterator[Evidence]:
    """Choose the actions in question, and try to see each run. The width search may take so many states.

    An action is in question if it runs custom code and an invariant may be proved, or if the user declares it never
    enabled and the command verifies that. The cheapest means come first: shipped runs, walks, and then searches."""
    spec = check.spec
    assert spec is not None
    protocol = check.whole
    coverage = check.shared(ActionCoverage)
    # The list of a shipped spec is no claim of the user's: it only excuses actions in the specs that extend it.
    declared_idle = spec.never_enabled
    if check.allowed_idle or spec.document._is_shipped("never_enabled"):
        declared_idle = ()
    expected_to_hold = {*check.protocol.invariant_names} - check.expected_violated
    may_prove = check.needs_proof or expected_to_hold
    may_prove_code = may_prove and spec.protocol_source.code
    if may_prove_code:
        yield stored_actions(check)
    names = list(declared_idle)
    if may_prove:
        names += _unseen_custom_actions(check, spec)

    with_steps = {step.action for step in protocol.steps}.intersection(names)
    # An action without any step is never enabled, which needs no search.
    yield Exhausted(check.scope, [coverage.disabled(name) for name in names if name not in with_steps])
    if with_steps - check.taken and may_prove_code:
        yield _walked(check, with_steps, min(states, _STEPS_OF_ALL_WALKS))
    if with_steps - check.taken and check.is_searchable:
        yield from _sought(check, with_steps, states)

    # An action that these bounds make impossible, such as a crash with `crashes = 0`, is excused. The exception is one
    # of the user's own that has no step at all.
    shipped = {each.name for each in protocol.actions if each.place and each.place.is_ours}
    excusable = with_steps | shipped.intersection(names)
    excused = {name for name in excusable if not protocol.action_named[name].possible}
    coverage.names = names
    coverage.optional = sorted(excused - {*declared_idle, *traits_of(spec.protocol_source).restricted_actions()})


def _unseen_custom_actions(check: BoundedCheck, spec: Spec) -> list[str]:
    """Return the actions that custom code may have disabled, unless they were seen or are declared never enabled."""
    if traits_of(spec.protocol_source).is_shipped and not spec.protocol_source.code:
        return []
    protocol = check.whole
    known = {*spec.never_enabled, *check.taken}
    names = [each.name for each in protocol.actions if each.name not in known]
    with check.clock.phase("staging"), prints_aside():
        # A changed variable of Kafka can disable an action that has no custom code.
        watches_all = names and RESTRICTS in spec.document.data and changes_effects(spec)
        exposed = {each.name for each in protocol.actions if each.possible and watches_all}
        wanted = exposed.union(custom_actions(protocol, {*names} - exposed))
    return [name for name in names if name in wanted]


def is_users(defined: Action | Predicate) -> bool:
    """Whether it is defined in a file of the user's."""
    return bool(defined.place and not defined.place.is_ours)


def custom_actions(protocol: Protocol, among: Container[str] | None = None) -> list[str]:
    """Return the actions that the user defines, and then those that run the user's code."""
    from tidegauge.checker.spec._show.calls import runs_custom_code

    wanted = [each for each in protocol.actions if among is None or each.name in among]
    own = [each.name for each in wanted if is_users(each)]
    others = (each.name for each in wanted if each.name not in own)
    return [*own, *(name for name in others if runs_custom_code(protocol._stagers.get(name)))]


def _walked(check: BoundedCheck, wanted: set[str], steps: int) -> Evidence:
    """Take random walks that prefer rarely used actions. That usually sees all, and needs no compiler."""
    protocol = check.protocol
    dice = Random(0)
    uses: Counter[str] = Counter()
    seen = check.taken
    with check.clock.phase("looking for actions"), suppress(ModelFault):
        for _ in range(steps // _STEPS_OF_A_WALK):
            state = protocol.initial[0]
            for _ in range(_STEPS_OF_A_WALK):
                if wanted <= seen:
                    break
                moves = list(successors(protocol, state))
                if not moves:  # a deadlock
                    break
                seen |= {step.action for step, _ in moves}
                # The lowest random number wins, and it is scaled up by how often the action was taken.
                step, state = min(moves, key=lambda move: dice.random() * (1 + uses[move[0].action]))
                uses[step.action] += 1
    return check.ran(seen)


def _sought(check: BoundedCheck, wanted: set[str], states: int) -> Iterator[Evidence]:
    """Search for the wanted actions. The result is stored, since one that never runs costs the whole budget."""
    missing = wanted - check.taken
    key = check.key(__name__, states, MOST_STATES, *sorted(missing))
    taken, is_complete = recall(check.cache, key, tuple) or _taken(check, missing, states)
    remember(check.cache, key, (taken, is_complete))
    yield check.ran(taken)
    if is_complete:
        yield Exhausted(check.scope, [check.shared(ActionCoverage).disabled(name) for name in missing - taken])


def _taken(check: BoundedCheck, wanted: set[str], states: int) -> tuple[set[str], bool]:
    """Return actions that can run, and whether no others can.

    It samples, and then searches breadth first. Both start anew, so that the result does not depend on earlier work."""
    from tidegauge.checker._heuristics.width.search import Width

    options = replace(check.options, max_states=MOST_STATES, depth=None, workers=1, scratch=None)
    width = Width(check.prepared, options, check.clock)
    is_small = check.short_search and check.short_search.counts.explored.complete
    if not is_small:
        width.advance(states, actions=wanted)
    if wanted <= width.taken:
        return width.taken, False
    with check.clock.phase("looking for actions", minds_memory=True):
        found = check.prepared.search(options, check.clock.observer).exploration
    if found.stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT):
        raise LimitReached(found.stopped, "looking for actions")
    taken = taken_at_all(by_action(check.protocol, found.steps_taken))
    return width.taken | taken, found.complete
