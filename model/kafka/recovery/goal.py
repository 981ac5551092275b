"""Says what a recovered partition is, as conditions on one state. Verdicts on `Recoverability` rely on this file.

It uses only the modelling language, so the same code is staged at fixed bounds and for all sizes. That the leader also
accepts a write is a condition on the protocol's steps, which each staging adds: `recoverability.py` at fixed bounds,
and the checker's `kafka/machine/proofs/recovery_question.py` for all sizes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.conditions import has_unread
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Truth, all_of, any_of, first, implies, where

_Milestones: TypeAlias = Iterator[tuple[str, Truth]]
_OfFollower: TypeAlias = Callable[[Replica, Any, Any], Any]

NO_LEADER: Final = "no leader is ever elected"
NO_WRITE: Final = "the leader never accepts a write"
#: How a report names a condition that the user has marked with `@recovered`.
NEVER_HOLDS: Final = "{} never holds again"


class RecoveryGoal:
    """`quorum` is the controller's view of the partition, and `replicas` has each broker's own view.

    An optional feature of Kafka is recognised by its variable, as in `has("quorum.fenced")`. `assignment` is a design's
    own test of which replicas are assigned.
    """

    def __init__(
        self, state: Any, has: Callable[[str], bool], min_insync: int, assignment: Callable[..., Any] | None
    ) -> None:
        self.state = state
        self.has = has
        self.assignment = assignment
        self.quorum = state.quorum
        self.replicas = state.replicas
        self.min_insync = self.quorum.min_insync if has("quorum.min_insync") else min_insync
        self.is_led = any_of((self.quorum.leader == name) & self.runs(name) for name in self.replicas)
        #: `milestones` notes here how to measure the work that is left for a subgoal, if that grows with the log.
        self.distances: dict[str, Callable[[], Any]] = {}

    def runs(self, replica: Replica) -> Truth:
        return all_of(self.replicas[replica].up if self.has("replicas.up") else True)

    def is_in(self, variable: str, replica: Replica) -> Truth:
        """The replica is in this set of the controller's, such as `fenced`. That is false if there is no such set."""
        return all_of(self.has(f"quorum.{variable}") and getattr(self.quorum, variable).has(replica))

    def stays(self, replica: Replica) -> Truth:
        return self.runs(replica) & ~self.is_in("shutting_down", replica)

    def takes_part(self, replica: Replica) -> Truth:
        return self.stays(replica) & self.is_assigned(replica)

    def is_assigned(self, replica: Replica) -> Truth:
        return all_of(self.assignment(self.state, replica)) if self.assignment else ~self.is_in("removed", replica)

    def is_in_office(self, replica: Replica) -> Truth:
        """The controller and the replica agree that it leads. `leads` asks that they agree on the epoch too."""
        return all_of(self.quorum.leader == replica, self.replicas[replica].leader == replica)

    def leads(self, replica: Replica) -> Truth:
        return all_of(self.is_in_office(replica), self.replicas[replica].leader_epoch == self.quorum.leader_epoch)

    def can_do_without_stopped(self) -> Truth:
        """The second clause applies: a broker is down or stopping, and the others should suffice."""
        return all_of(
            any_of(~self.stays(replica) for replica in self.replicas),
            sum(where(self.takes_part(replica), 1, 0) for replica in self.replicas) >= self.min_insync,
            any_of(self.takes_part(replica) & self.quorum.isr.has(replica) for replica in self.replicas),
        )

    # A recovered partition. The order only steers proofs and reports.

    def milestones(self, restarts: bool) -> _Milestones:
        """Yield each condition of a recovered partition, after the text that reports a failure to reach it."""

        def ask(replica: Replica, failure: str, goal: Truth) -> tuple[str, Truth]:
            return f"{replica} {failure}", implies(self.is_assigned(replica), goal) if self.assignment else goal

        for replica in self.replicas:
            yield ask(replica, "never completes its shutdown", implies(self.runs(replica), self.stays(replica)))
            yield ask(replica, "never restarts", self.runs(replica) | (not restarts))
        if self.has("quorum.fenced"):
            for replica in self.replicas:
                yield ask(replica, "is never fenced", self.runs(replica) | self.is_in("fenced", replica) | restarts)
                yield ask(replica, "is never unfenced", implies(self.runs(replica), ~self.is_in("fenced", replica)))
        yield NO_LEADER, self.is_led
        yield from self.leading()
        yield from self.following()
        no_commit = "the leader never commits its whole log"
        self.distances[no_commit] = partial(self.measure_leader, _count_uncommitted)
        yield no_commit, self.of_leader(has_committed)
        if self.has("replicas.epoch_cache"):  # in the published models, a high watermark travels only with a record
            yield from self.of_followers(
                "learns the high watermark", partial(_same, "high_watermark"), _count_uncommitted
            )

    def leading(self) -> _Milestones:
        def knows(variable: str) -> Truth:
            return self.of_leader(lambda leader: getattr(leader, variable) == getattr(self.quorum, variable))

        yield "the elected leader never takes over", knows("leader") & knows("leader_epoch")
        if self.has("replicas.proposal"):
            yield "the leader's ISR change never ends", self.of_leader(lambda leader: leader.proposal.isr.is_empty)
        if self.has("replicas.isr_response"):
            unread = any_of(
                (self.quorum.leader == replica) & has_unread(self.state, replica) for replica in self.replicas
            )
            yield "the leader never reads its metadata", ~unread
        if self.has("quorum.min_insync"):
            yield "the leader never learns min ISR", knows("min_insync")
        yield "the leader never learns the ISR", knows("isr")

    def following(self) -> _Milestones:
        # The follower's log is a prefix of the leader's, apart from offsets that either has deleted.
        def agrees(_: Replica, follower: Any, leader: Any) -> Truth:
            starts = []
            if self.has("replicas.log_start"):
                starts = [follower.log_start, leader.log_start]
            equal = (
                implies(
                    all_of(follower.log.has(offset), *(start <= offset for start in starts)),
                    follower.log[offset] == leader.log[offset],
                )
                for offset in follower.log.offsets
            )
            return all_of(follower.log.length <= leader.log.length, all_of(equal))

        def count_missing(follower: Any) -> Any:
            return self.measure_leader(lambda leader: leader.log.length) - follower.log.length

        def has_reported(name: Replica, _: Any, leader: Any) -> Truth:
            return any_of(has_committed(leader), leader.positions[name] >= leader.log.length)

        yield from self.of_followers("follows the leader", partial(_same, "leader_epoch"))
        if self.has("replicas.truncating"):
            yield from self.of_followers(
                "completes its truncation", lambda _, follower, __: ~follower.truncating, _count_truncations
            )
        yield from self.of_followers(
            "drops the records that the leader lacks", agrees, lambda follower: follower.log.length
        )
        for has_copied in self.split_catching_up():
            yield from self.of_followers("catches up with the leader", has_copied, count_missing)
        yield from self.of_followers("rejoins the ISR", lambda name, *_: self.quorum.isr.has(name))
        # The commit of the whole log implies this milestone. It only splits the way there into shorter parts.
        if self.has("replicas.positions"):
            yield from self.of_followers("confirms the uncommitted records", has_reported)

    def split_catching_up(self) -> Iterator[_OfFollower]:
        """Yield conditions which together say that a follower's log is as long as the leader's."""
        yield lambda _, follower, leader: follower.log.length >= leader.log.length

    def measure_leader(self, measure: Callable[[Any], Any]) -> Any:
        return first(
            ((self.quorum.leader == name, measure(broker)) for name, broker in self.replicas.items()), otherwise=0
        )

    def of_leader(self, claim: Callable[[Any], Truth]) -> Truth:
        return all_of(implies(self.quorum.leader == leader, claim(self.replicas[leader])) for leader in self.replicas)

    def of_followers(self, what: str, claim: _OfFollower, distance: Callable[[Any], Any] | None = None) -> _Milestones:
        """Yield a milestone for each broker: as a working follower, it meets `claim(name, follower, leader)`."""
        for name, follower in self.replicas.items():
            holds = all_of(
                implies(self.quorum.leader == leader, claim(name, follower, self.replicas[leader]))
                for leader in self.replicas
                if leader != name
            )
            failure = f"{name} never {what}"
            if distance:
                self.distances[failure] = partial(distance, follower)
            yield failure, implies(self.takes_part(name), holds)


def _same(variable: str, _: Replica, follower: Any, leader: Any) -> Truth:
    return all_of(getattr(follower, variable) == getattr(leader, variable))


def has_committed(leader: Any) -> Truth:
    return all_of(leader.high_watermark == leader.log.length)


def _count_uncommitted(broker: Any) -> Any:
    return broker.log.length - broker.high_watermark


def _count_truncations(broker: Any) -> Any:
    """Each round of a truncation removes a record or an epoch."""
    return broker.log.length + epoch_cache.latest(broker.epoch_cache) + 1
