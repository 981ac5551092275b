"""The questions that Kafka's safety proof asks about a broker, answered once for every configuration of the model.

The proof's helper invariants (lemmas) say things like "whoever may be elected has every committed record". Who may be
elected depends on the design's `layout`: the members of the ISR, perhaps the eligible leader replicas (ELR),
and perhaps a replica that a request in flight would add. `Broker.is_candidate` covers all these cases, so the lemma is
written only once. Lemmas get their `Broker` objects from `each_broker` or `pairs`. In the docstrings, "it" is that
broker.

`own` has the broker's variables and `state.quorum` the controller's. `state.requests[epoch]` has the leader and ISR
announced for an epoch, and `state.visible[offset]` the record first committed at an offset. `rules.terms.value(name,
default, ...)` gives the default, unless the user's design has its own definition of that name.

Results are formulas for a solver: `where(c, a, b)` is a conditional, `all_of()` is true, `any_of()` is false, and None
is -1. `listed` and `for_each` are `map`, and `numbered` is `enumerate`, for lists whose length may be unknown.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple, Protocol

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.conditions import (
    electable,
    is_enough_for,
    keeps_stale_offset,
    presumes_leadership,
    records_of,
)
from tidegauge.model.kafka.epoch_cache import EpochEnd
from tidegauge.model.kafka.history import had_reached, leaders_had
from tidegauge.model.kafka.layout import layout
from tidegauge.model.kafka.lemmas.restated import MAY_LACK, Members, Terms
from tidegauge.model.kafka.state import Epoch, Replica, ReplicaState, State
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language import Number, SetValue, Truth, all_of, any_of, count, first, maximum, minimum, where
from tidegauge.model.language.staging.draft import draft_of
from tidegauge.model.language.staging.source_location import in_user_code
from tidegauge.model.language.values.sizeless import Listed, for_each, joined_pairs, listed, numbered


@dataclass(frozen=True, slots=True)
class Rules:
    """What the lemmas need to know of a variant beyond its variables."""

    policy: Policy
    smallest_isr: int  # below this size the high watermark stands still
    durable: bool  # no crash loses a record that a leader has counted
    flushes_first: bool  # a record counts only once it is flushed
    late_fetches: int = 0  # how many fetch requests of one follower can be delayed
    long_responses: bool = False  # a delayed response can have several records
    keeps_empty_epochs: bool = False  # a follower may have the cache entry of an epoch without records
    checkpoints: bool = False  # a crash restores an earlier high watermark
    # A spec's own initial state may have records of an epoch whose leader has yet to start. This is that epoch.
    resumed_epoch: int | None = None
    counted_end: str = ""  # a design's own offset of each broker, below which a record counts
    has_history: bool = False  # extra variables remember what leaders and followers had in past epochs
    terms: Terms = field(default_factory=Terms, compare=False)
    # Claim only what the argument needs, for a design whose brokers leave a role but keep its epoch or variables.
    _is_weakened: bool = False


def get_rules(helper: str) -> Rules:
    """Return the settings, with the restated terms, of the lemma that is now being turned into a formula.

    Raises `ModelError` if the helper of that name was called from anywhere else.
    """
    rules = draft_of(helper).mechanisms.get("rules")
    if not isinstance(rules, Rules):
        place = in_user_code(inspect.currentframe())
        raise ModelError(
            f"only a machine's lemmas and terms can use {helper}", where=place, instead="Use it in a lemma"
        )
    return rules


@dataclass(frozen=True, slots=True)
class Entry:
    """One offset of a log."""

    exists: Truth
    id: Number
    epoch: Epoch

    def is_record(self, record: Number) -> Truth:
        return self.exists & (self.id == record)

    def matches(self, other: Entry) -> Truth:
        return all_of(self.exists, other.exists, self.id == other.id, self.epoch == other.epoch)


class View(NamedTuple):
    """Whether a leader may commit with an ISR, and whom it then waits for."""

    is_enough: Truth
    members: SetValue | Members


class Response(NamedTuple):
    """The fetch response on its way to a follower; all blank if there is none."""

    record: Number
    epoch: Epoch
    # The end offset of the diverging epoch if the follower must truncate, and otherwise -1.
    diverges_at: Number
    high_watermark: Number


class LateFetch(Protocol):
    """A follower's delayed fetch request, unless it has no epoch."""

    epoch: Epoch
    offset: Number
    last_epoch: Epoch
    # Whether the sender has restarted since it sent the request.
    restarted: Truth


def _in_flight(own: ReplicaState) -> Response:
    """Return the response on its way to this follower.

    There is a slot for each sender. At most one is in use and the others hold the lowest values, so the maximum picks
    it.
    """
    slots = [own.answers[leader] for leader in own.answers]
    return Response(*(maximum(getattr(slot, name) for slot in slots) for name in Response._fields))


class Broker:
    """A replica in a state."""

    def __init__(self, state: State, name: Replica, rules: Rules) -> None:
        self._state = state
        self._name = name
        self._rules = rules
        self.own = own = state.replicas[name]
        self.epoch = own.leader_epoch
        self.leads = presumes_leadership(state, name)
        self.up = own.up if layout.can_crash else all_of()
        self.responses = []
        if layout.has_late_responses:
            self.responses.append(_in_flight(own))
        self.late_fetches: list[LateFetch] = []
        if rules.late_fetches:
            self.late_fetches.append(own.late_fetch)
        if rules.late_fetches > 1:
            self.late_fetches += own.further_fetches.values()

    # Epochs

    @cached_property
    def floor(self) -> Epoch:
        """The oldest epoch in which it may still act. A broker that is down registers in the current one or later."""
        if not layout.has_broker_epochs:
            return self.epoch
        floor: Epoch = where(self.up, maximum(self.epoch, self.own.registration), self._state.quorum.leader_epoch)
        return floor

    def may_lead(self, epoch: Epoch) -> Truth:
        """It leads this epoch, or may still start to."""
        return all_of(self._state.requests[epoch].leader == self._name, self.up, self.floor <= epoch)

    def may_start(self, epoch: Epoch) -> Truth:
        """It was elected for this epoch and may still lead it, but has not learned of that yet."""
        return self.may_lead(epoch) & (self.epoch < epoch)

    @cached_property
    def leads_afresh(self) -> Truth:
        """It leads an epoch that had no records when it started."""
        resumed = self._rules.resumed_epoch
        return self.leads if resumed is None else self.leads & (self.epoch != resumed)

    def has_truncated_for(self, epoch: Epoch) -> Truth:
        has_truncated = (self.epoch == epoch) & ~self.own.truncating
        return has_truncated & self._has_role if self._rules._is_weakened else has_truncated

    @property
    def _has_role(self) -> Truth:
        """It leads or follows. In Kafka that is so whenever it has an epoch."""
        return self.own.leader.is_some if self._rules._is_weakened else self.epoch.is_some

    def may_keep_empty(self, epoch: Epoch) -> Truth:
        """It may have a cache entry left from leading this epoch without writing."""
        # Normally the entry goes when the broker adopts another epoch. So only a broker that has stopped, and knows no
        # epoch yet, can have it. With `keeps_empty_epochs`, a follower can too.
        return (~self.leads if self._rules.keeps_empty_epochs else ~self._has_role) & (epoch <= self.floor)

    def has_leftover(self, epoch: Epoch) -> Truth:
        """It does not lead, and its epoch cache has this epoch at the log's end, without a record. A fetch may name
        it.
        """
        if not self._rules.keeps_empty_epochs:
            return any_of()
        log = self.own.log
        is_last = any_of((log.length == offset + 1) & (log[offset].epoch == epoch) for offset in log.offsets)
        return all_of(~self.leads, self.own.epoch_cache[epoch] == log.length, ~is_last)

    # Records

    @cached_property
    def log(self) -> Listed[Entry]:
        """Its log, extended by the records that a fetch response is bringing."""
        return listed(self._entry, self.own.log.offsets)

    def _entry(self, offset: int) -> Entry:
        log = self.own.log
        # Each triple has the condition that a record is on its way to this offset, its id and its epoch.
        coming = [
            ((answer.record >= 0) & (log.length == offset), answer.record, answer.epoch) for answer in self.responses
        ]
        # The response itself holds only its first record. Any further records wait in `fetched_log`.
        if self._rules.long_responses:
            rest = self.own.fetched_log
            (response,) = self.responses
            is_later = all_of(response.record >= 0, log.length < offset, rest.has(offset))
            coming.append((is_later, rest[offset].id, rest[offset].epoch))
        return Entry(
            any_of(log.has(offset), *(here for here, _, _ in coming)),
            first(((here, record) for here, record, _ in coming), otherwise=log[offset].id),
            first(((here, epoch) for here, _, epoch in coming), otherwise=log[offset].epoch),
        )

    @cached_property
    def stored(self) -> Listed[Entry]:
        """The records that count: appended, flushed if that is required, and below any truncation on its way."""
        own = self.own
        # Collect every upper limit. A record counts only if its offset is below all of them.
        ends = [own.log.length]
        if self._rules.flushes_first:
            ends.append(own.flushed)
        if layout.counts_recovered:
            # After a process crash, records that were recovered from the page cache count as flushed.
            ends[-1] = maximum(own.flushed, own.recovered)
        if self._rules.counted_end:
            ends.append(getattr(own, self._rules.counted_end))
        # If a response in flight reports a divergence, ask the truncation policy where the log will be cut.
        for response in self.responses:
            cut = self._rules.policy.cut_by(own, EpochEnd(response.epoch, response.diverges_at))
            ends.append(where(response.diverges_at >= 0, cut.offset, own.log.length))
            if layout.has_retention:  # trimming its own cache may bring the cut down this far
                ends.append(where(response.diverges_at >= 0, response.diverges_at, own.log.length))

        def entry(at: int) -> Entry:
            counts = self._rules.terms.value("counts", all_of(), self._state, self._name, at)
            return Entry(all_of([*(at < end for end in ends), counts]), own.log[at].id, own.log[at].epoch)

        return listed(entry, own.log.offsets)

    @cached_property
    def high_watermarks(self) -> list[Number]:
        """Its own, and those that a response or a crash may give it."""
        watermarks = [self.own.high_watermark, *(response.high_watermark for response in self.responses)]
        if self._rules.checkpoints:
            watermarks.append(self.own.checkpointed)
        return watermarks

    def has_deleted(self, offset: int) -> Truth:
        return offset < self.own.log_start if layout.has_retention else any_of()

    @cached_property
    def _is_durable(self) -> Truth | bool:
        """Whether the lemmas claim that even a crashed broker has every record that a leader counted."""
        state = self._state
        if not (layout.counts_recovered and layout.has_eligible_replicas):
            return self._rules.durable
        # Here a restart counts unflushed records, which a second crash may lose. So make the claim only where the proof
        # needs it: if crashes can still empty the ISR and ELR, so that a crashed broker may be elected. With min ISR 2,
        # two candidates and nobody down, it is needed with two crashes left, but not with one.
        down = count(~state.replicas[name].up for name in state.replicas)
        electable_or_down = count(electable(state).has(name) | ~state.replicas[name].up for name in state.replicas)
        return minimum(electable_or_down, self._rules.smallest_isr) <= down + state.crashes_left

    @cached_property
    def intact(self) -> Truth:
        """It still has what leaders have counted on it for: no crash or reassignment may have taken any of it."""
        if MAY_LACK in self._rules.terms.restated:  # the design excuses single records instead
            return all_of()
        quorum = self._state.quorum
        survived = any_of(self._is_durable, self.up, self.own.clean if layout.marks_clean_stops else False)
        if not layout.can_reassign:
            return survived
        # A removed replica is in `deleting` until it has deleted its log.
        return survived & ~quorum.removed.minus(quorum.deleting).has(self._name)

    def may_lack(self, offset: Number | int) -> Truth:
        """A design says that a crash may have taken this record of it."""
        return self._rules.terms.value(MAY_LACK, any_of(), self._state, self._name, offset)

    # Fetches

    def _has_position(self, follower: Replica) -> Truth:
        """It has a fetch offset of the follower. Only a leader reads those."""
        is_known: Truth = self.own.positions[follower].is_some
        return is_known & self.leads if self._rules._is_weakened else is_known

    def can_serve(self, fetch: LateFetch) -> Truth:
        """Its log has the record with which the follower's ended."""
        ends_alike = any_of(
            all_of(fetch.offset == index + 1, entry.exists, entry.epoch == fetch.last_epoch)
            for index, entry in numbered(self.log)
        )
        if not layout.has_retention:
            return (fetch.offset == 0) | ends_alike
        visible = self._state.visible  # a follower without a last epoch has deleted its records, so they were committed
        has_commits = all_of(
            (fetch.offset <= index) | entry.is_record(visible[index]) for index, entry in numbered(self.log)
        )
        is_served: Truth = where(fetch.last_epoch.is_none, has_commits, ends_alike)
        return is_served

    def may_arrive(self, fetch: LateFetch) -> Truth:
        """The request exists, and a leader could accept it.

        If the sender has restarted since, that takes a leader that lags behind the metadata log. Leaders can do so only
        with `isr_messages=separate`.
        """
        return fetch.epoch.is_some if layout.has_isr_responses else fetch.epoch.is_some & ~fetch.restarted

    def may_count(self, follower: Replica, offset: int) -> Truth:
        """It has a fetch offset of the follower beyond this one, or the history shows that a message may bring one."""
        has_heard: Truth = self.own.positions[follower] > offset
        if not self._rules.has_history:
            return has_heard
        return any_of(has_heard, had_reached(self._state, follower, self.epoch, offset + 1))

    def may_fetch(self, epoch: Epoch, leader: Broker, offset: int) -> Truth:
        """A fetch of this epoch from beyond the offset may yet be served from the leader's log."""
        late = [
            all_of(self.may_arrive(fetch), fetch.epoch == epoch, fetch.offset > offset, leader.can_serve(fetch))
            for fetch in self.late_fetches
        ]
        return any_of([self.floor <= epoch, *late])

    # Elections

    @cached_property
    def is_candidate(self) -> Truth:
        """It may be elected without fetching again."""
        state = self._state
        name = self._name
        # It is in the ISR or the ELR, or a valid AlterPartition request or a late copy of one would add it.
        ways: list[Truth | Iterator[Truth]] = [electable(state).has(name)]
        if layout.has_isr_requests:
            proposals = for_each(lambda leader: state.replicas[leader].proposal, state.replicas)
            ways.append(proposal.stands & proposal.isr.has(name) for proposal in proposals)
        if layout.has_isr_responses:
            ways.append(state.quorum.late_copies.has(name))
        # The controller may also fall back on the last known leader.
        if self._rules.durable and layout.has_last_leader:
            ways.append(all_of(self._is_durable, state.quorum.last_leader == name))
        return self._rules.terms.value("electable", any_of(*ways), state, name)

    def past_leaders_had(self, since: Epoch, offset: Number | int) -> Truth:
        """Each leader from that epoch on had what is committed at the offset, as far as there is a history."""
        if not self._rules.has_history:
            return all_of()
        return all_of(leaders_had(self._state, since, offset, self._state.visible[offset]))

    def may_succeed(self, epoch: Epoch) -> Truth:
        """It may lead a later epoch with the log that it has."""
        return any_of(self.intact & self.is_candidate, self._may_lead_after(epoch))

    def _may_lead_after(self, epoch: Epoch) -> Truth:
        return any_of(may & (later > epoch) for later, may in self.leaderships)

    @cached_property
    def leaderships(self) -> Listed[tuple[Epoch, Truth]]:
        """Each epoch, with whether it `may_lead` it."""
        return listed(lambda epoch: (epoch, self.may_lead(epoch)), self._state.requests)

    # Committing

    @cached_property
    def awaited(self) -> SetValue:
        """Its ISR, and whom it has asked to add unless a refusal is on its way."""
        own = self.own
        asked = own.isr.union(own.proposal.isr) if layout.has_isr_requests else own.isr
        return where(own.isr_response == "ineligible", own.isr, asked) if layout.has_isr_responses else asked

    @cached_property
    def _narrowest(self) -> View:
        """Apply the module's function `_narrowest` to this leader's present ISR."""
        state = self._state
        size = self._rules.smallest_isr
        current_view = View(is_enough_for(state, self._name, self.own.isr, size), self.awaited)
        return _narrowest(
            state, self.epoch, current_view, lambda isr: is_enough_for(state, self._name, isr, size), size
        )

    @cached_property
    def maximal_isr(self) -> Members:
        """The replicas that it is sure to wait for in any commit.

        This is Kafka's maximal ISR (`awaited`), less the members that it may drop on reading further ISR changes.
        """
        return _restated(self._rules, "waits_for", self._narrowest.members, self._state, self._name)

    @cached_property
    def is_able(self) -> Truth:
        """Its ISR is large enough to commit, or it has yet to read of one that is."""
        return self._rules.terms.value("can_commit", self._narrowest.is_enough, self._state, self._name)

    @cached_property
    def has_enough(self) -> Truth:
        """It leads, and `is_able` to commit."""
        return self.leads & self.is_able

    def relies_on(self, follower: Broker) -> Truth | bool:
        """The fetch offset that this leader remembers for the follower still matters to the proof.

        The offset may date from before the follower's restart. Then it matters only if the follower could lead later.
        """
        if not layout.has_isr_responses:
            return True
        return ~keeps_stale_offset(self._state, self._name, follower._name) | follower.may_succeed(self.epoch)


def _narrowest(state: State, epoch: Epoch, view: View, is_enough: Callable[[SetValue], Truth], size: int) -> View:
    """Return the view with the smallest ISR with which the epoch's leader may come to commit.

    Say that min ISR is 2, and a leader with {A, B, C} has yet to read the changes to {A, B} and then {A}. It can commit
    without C, but never without B. So the result has {A, B}.
    """
    if not layout.has_isr_responses:
        return view
    # These are metadata records, the ISR changes that it has yet to read. Each has a smaller ISR than the one before.
    for record in records_of(state, epoch):
        # If min ISR can change during a run, use the value stored with this change. A `size` of 0 means no minimum.
        is_large = record.isr.size >= record.min_insync if layout.can_change_min_isr and size else is_enough(record.isr)
        counts = ~record.isr.is_empty & is_large
        view = View(view.is_enough | counts, where(counts, record.isr, view.members))
    return view


def first_view(state: State, epoch: Epoch, is_enough: Callable[[SetValue], Truth], rules: Rules) -> View:
    """Return whether a leader that has yet to start the epoch will be able to commit, and whom it will wait for."""
    isr = state.requests[epoch].isr
    is_changing = layout.can_change_min_isr and rules.smallest_isr
    view = View(isr.size >= state.first_min_insync[epoch] if is_changing else is_enough(isr), isr)
    view = _narrowest(state, epoch, view, is_enough, rules.smallest_isr)
    is_able = rules.terms.value("starts_able_to_commit", view.is_enough, state, epoch)
    return View(is_able, _restated(rules, "starts_waiting_for", view.members, state, epoch))


def _restated(rules: Rules, term: str, default: SetValue | Members, *arguments: object) -> Members:
    """Return the set `default`, or the set that the user's design defines in its place under the name `term`."""
    return Members(lambda follower: rules.terms.value(term, default.has(follower), *arguments, follower))


def each_broker(state: State, rules: Rules) -> list[tuple[Replica, Broker]]:
    """Each replica with its name, which reports show for the case that fails."""
    return for_each(lambda name: (name, Broker(state, name, rules)), state.replicas)


def pairs(state: State, rules: Rules) -> list[tuple[Replica, Broker, Replica, Broker]]:
    """Every two different replicas, in both orders."""
    return joined_pairs(each_broker(state, rules))


def some_may_start(everyone: list[tuple[Replica, Broker]], epoch: Epoch) -> Truth:
    return any_of(for_each(lambda pair: pair[1].may_start(epoch), everyone))


def is_empty_epoch(everyone: list[tuple[Replica, Broker]], epoch: Epoch) -> Truth:
    """No log has a record of the epoch, and nobody may write one."""
    is_written = any_of(entry.exists & (entry.epoch == epoch) for _, broker in everyone for entry in broker.log)
    return ~is_written & ~any_of([broker.may_lead(epoch) for _, broker in everyone])
