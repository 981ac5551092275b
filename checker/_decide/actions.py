"""Whether actions can run. A proof says nothing of that, and a rule that disables an action makes it easier.

Searches see most actions run. Induction is asked to show that the others never do.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker._decide.deep import BRIEFLY
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.known_runs import stored_actions
from tidegauge.checker._decide.searches import affordable, if_complete
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker._evidence.verdict import Evidence, Exhausted
from tidegauge.checker._restrictions.design import design_of
from tidegauge.checker.limits import LimitReached
from tidegauge.checker.options import QUICK
from tidegauge.checker.search import by_action
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import RESTRICTS
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.language.expr import disjunction, negate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol

MOST_STATES: Final = 500_000


@dataclass
class Survey:
    """The actions in question. An `optional` one is named if it is not seen, but it is no fault if it never runs."""

    inquiry: Inquiry
    names: Sequence[str] = ()
    optional: Sequence[str] = ()

    @property
    def seen(self) -> tuple[str, ...]:
        return tuple(filter(self.inquiry.taken.__contains__, self.names))

    @property
    def idle(self) -> tuple[str, ...]:
        verdict = self.inquiry.verdict
        return tuple(name for name in self._missing if verdict(self.disabled(name)).verdict is Verdict.HOLDS)

    @property
    def unseen(self) -> tuple[str, ...]:
        known = {*self.idle, *self.seen}
        return tuple(name for name in (*self._missing, *self.optional) if name not in known)

    @property
    def goals(self) -> list[Predicate]:
        return [self.disabled(name) for name in self.unseen if name not in self.optional]

    @property
    def _missing(self) -> list[str]:
        excused = {*self.inquiry.taken, *self.optional}
        return [name for name in self.names if name not in excused]

    def disabled(self, action: str) -> Predicate:
        """The invariant that it is."""
        each = [step.enabled for step in self.inquiry.protocol.steps if step.action == action]
        return Predicate(f"{action} is never enabled", Formula(Shape.ATOM, negate(disjunction(each))), None, "")


def actions(inquiry: Inquiry) -> Iterator[Evidence]:
    """Of those that run custom code, if anything may be proved, and those that the user declares never enabled, if
    that is judged."""
    spec, protocol, survey = inquiry.spec, inquiry.whole, inquiry.shared(Survey)
    if spec is None or not inquiry.tests_vacuity:
        return
    # The list of a shipped spec is no claim of the user's: it only excuses actions in the specs that extend it.
    claimed = () if inquiry.allowed_idle or spec.document._is_shipped("never_enabled") else spec.never_enabled
    may_prove = inquiry.needs_proof or {*inquiry.protocol.invariant_names} - inquiry.expected_violated
    if may_prove and spec.protocol_source.code:
        yield stored_actions(inquiry)
    names = [*claimed, *(_touched(inquiry, spec) if may_prove else ())]
    with_steps = {step.action for step in protocol.steps}.intersection(names)
    yield Exhausted(inquiry.scope, [survey.disabled(name) for name in names if name not in with_steps])
    if with_steps - inquiry.taken and inquiry.is_searchable:
        yield from _sought(inquiry, with_steps)
    shipped = {each.name for each in protocol.actions if each.place and each.place.is_ours}
    excused = {name for name in with_steps | shipped.intersection(names) if not protocol.action_named[name].possible}
    survey.names = names
    survey.optional = sorted(excused - {*claimed, *traits_of(spec.protocol_source).restricted_actions()})


def actions_after_learning(inquiry: Inquiry) -> Iterator[Evidence]:
    """Learned lemmas have spared a search that would also have decided the open actions. In the gate it has no
    budget, unless the spec states `quick` and declares none of them never enabled."""
    spec, survey = inquiry.spec, inquiry.shared(Survey)
    if spec and inquiry.account.learned and survey.goals and not inquiry.provable:
        is_claimed = any(name in spec.never_enabled for name in survey.unseen)
        is_needed = inquiry.judges_idle and (is_claimed or spec.method != QUICK)
        yield from if_complete(inquiry, inquiry.options.max_states if is_needed else max(1, affordable(inquiry)))


def _touched(inquiry: Inquiry, spec: Spec) -> list[str]:
    if traits_of(spec.protocol_source).is_shipped and not spec.protocol_source.code:
        return []
    from tidegauge.checker._show.calls import runs_custom_code

    protocol = inquiry.whole
    names = [each.name for each in protocol.actions if each.name not in {*spec.never_enabled, *inquiry.taken}]
    with inquiry.clock.phase("staging"), prints_aside():
        # A changed variable of Kafka can disable an action that has no custom code.
        watches_all = names and RESTRICTS in spec.document.data and bool(design_of(spec).effects)
        usual = {each.name for each in protocol.actions if each.possible and watches_all}
        return [name for name in names if name in usual or runs_custom_code(protocol._stagers.get(name))]


def custom_actions(protocol: Protocol) -> list[str]:
    """Those that the user defines, and then those that run the user's code."""
    from tidegauge.checker._show.calls import runs_custom_code

    own = [each.name for each in protocol.actions if each.place and not each.place.is_ours]
    others = (each.name for each in protocol.actions if each.name not in own)
    return [*own, *(name for name in others if runs_custom_code(protocol._stagers.get(name)))]


def _sought(inquiry: Inquiry, wanted: set[str]) -> Iterator[Evidence]:
    """The result is stored, since a dead action costs the whole budget."""
    cache, missing = inquiry.options.kept(), wanted - inquiry.taken
    key = inquiry.key(__name__, BRIEFLY, MOST_STATES, *sorted(missing))
    taken, is_complete = recall(cache, key, tuple) or _taken(inquiry, missing)
    remember(cache, key, (taken, is_complete))
    yield inquiry.ran(taken)
    if is_complete:
        yield Exhausted(inquiry.scope, [inquiry.shared(Survey).disabled(name) for name in missing - taken])


def _taken(inquiry: Inquiry, wanted: set[str]) -> tuple[set[str], bool]:
    """Actions that can run, and whether no others can. Its searches are its own, whatever was searched before."""
    from tidegauge.checker._width.search import Width

    options = replace(inquiry.options, max_states=MOST_STATES, depth=None, workers=1, scratch=None)
    width = Width(inquiry.prepared, options, inquiry.clock)
    if not (inquiry.opening and inquiry.opening.explored.complete):
        width.advance(BRIEFLY, actions=wanted)
    if wanted <= width.taken:
        return width.taken, False
    with inquiry.clock.phase("looking for actions", minds_memory=True):
        found = inquiry.prepared.search(options, inquiry.clock.observer).exploration
    if found.stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT, Stopped.MEMORY_LIMIT):
        raise LimitReached(found.stopped, "looking for actions")
    taken = {name for name, count in by_action(inquiry.protocol, found.steps_taken).items() if count}
    return width.taken | taken, found.complete
