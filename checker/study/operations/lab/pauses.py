"""Drives a real cluster by signals alone, with no proxy (relay) and Kafka's default timeouts, for `lab run --pauses`.

This shows that the re-election loss needs no control over the network. In that bug, a re-elected leader acknowledges a
record by a follower's old fetch offset, although the follower has truncated the record meanwhile. Signals cannot order
single messages, so this is a hand-written schedule for that one trace.

`with_pauses` turns the trace's plan into five phases, each a method of `Pauser`. `run.py` calls `boot` and the phases,
with `mark` after each, and finally `recover`. The scripts in `scenarios.py`, which follow no trace, use `Pauser` too.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from tidegauge.checker.study.operations.lab import wire
from tidegauge.checker.study.operations.lab.cluster import Pause, RunningCluster
from tidegauge.checker.study.operations.lab.nodes import LabError, Nodes
from tidegauge.checker.study.operations.lab.plan import Move, Plan
from tidegauge.checker.study.operations.lab.settings import CONTROLLER, ELR, Settings, broker_id, name_of
from tidegauge.model.errors import UsageError

#: The leader `a` is re-elected, `b` truncates in between, and `c` leads in between.
_STEPS: Final = (
    "write({a})",
    "fetch_record_if_matching({b}, {a})",
    "fetch_nothing_if_matching({b}, {a})",
    "elect_preferred({c})",
    "become_leader({c}, 1)",
    "follow({b}, {c}, 1)",
    "fetch_diverging({b}, {c})",
    "fence_leader_and_elect({c}, {a})",
    "become_leader({a}, 2)",
    "advance_high_watermark({a})",
    "fence_leader_and_elect({a}, {b})",
    "become_leader({b}, 3)",
)
_RECORD: Final = "m0"
#: A fetch that a broker sent before it was paused waits 0.5 seconds for news, which the broker would get on resuming.
_FETCH_EXPIRY_SECONDS: Final = 0.9


def _match_roles(plan: Plan) -> dict[str, str] | None:
    """Return the replicas that play a, b and c in `_STEPS`, or None if the plan is not that of the re-election loss."""
    if plan._is_scenario:
        return None
    leader = plan.start["quorum"]["leader"]
    followers = [name for name in plan.start["replicas"] if name != leader]
    if len(followers) != 2 or plan.start["replicas"][leader]["log"]:
        return None
    choices = (dict(zip("abc", (leader, *order), strict=True)) for order in (followers, followers[::-1]))
    steps = [move.text for move in plan.moves]
    return next((roles for roles in choices if steps == [template.format(**roles) for template in _STEPS]), None)


def with_pauses(plan: Plan) -> Plan:
    """Replace the plan's steps by five phases of signals, each compared with the trace's state after its last step.

    Raise `UsageError` for any other trace, and with --control, which reruns a trace with a protective measure.
    """
    roles = _match_roles(plan)
    if roles is None:
        raise UsageError("--pauses can only force the re-election loss", instead="Run kafka-4.3-NoAcknowledgedLoss")
    if plan.settings.controls:
        raise UsageError("--pauses cannot be combined with --control", instead="Leave out one of them")
    a, b, c = map(broker_id, roles.values())
    phases = (
        ("SIGSTOP {c}; write to {a}, and {b} fetches", Pauser.write_without_c, 3),
        ("SIGSTOP {a}; SIGCONT {c}; {c} is elected, and {b} truncates", Pauser.elect_c, 7),
        ("SIGSTOP {b}; SIGTERM {c}", Pauser.shut_down_c, 8),
        ("SIGCONT {a}", Pauser.resume_a, 10),
        ("SIGKILL {a}; SIGCONT {b}", Pauser.kill_a, 12),
    )
    moves = (
        Move("signals", text.format(**roles), (operation,), plan.moves[last_step - 1].state)
        for text, operation, last_step in phases
    )
    settings = replace(plan.settings, _has_relay=False)
    return replace(plan, settings=settings, setup=(partial(Pauser.boot, a=a, b=b, c=c),), moves=tuple(moves))


class Pauser(RunningCluster):
    """Runs the phases. A paused broker's session must not expire, so an overloaded computer causes `LabError`.

    The inherited `_wait` polls a condition, `_read` fetches as a consumer, and `log` reads a broker's segments.
    """

    def __init__(self, settings: Settings, nodes: Nodes) -> None:
        super().__init__(settings, nodes)
        self._a = self._b = self._c = 0
        self._in_session: set[int] = set()
        self._pause_start_times: dict[int, float] = {}

    def boot(self, a: int, b: int, c: int) -> None:
        self._a = a
        self._b = b
        self._c = c
        self.create([a, b, c])
        # Put c first in the assignment, so that the preferred election in `elect_c` chooses it.
        self.prefer(c)
        self._in_session = {a, b, c}

    def create(self, replicas: Sequence[int]) -> None:
        """Start all nodes and create the partition, led by the first replica."""
        self._nodes.start(CONTROLLER, self._nodes.ports)
        self._start_all()
        wire.create_topic(self._controller, replicas, self._settings.topic)
        self._wait("the partition to be created", lambda: all(map(self._read, self._brokers)))

    def _start_all(self) -> None:
        for broker in self._brokers:
            if not self._nodes.is_up(broker):
                self._nodes.start(broker, self._nodes.ports)
        self._wait("the brokers to start", lambda: all(map(self._is_serving, self._brokers)))

    # The steps of the scripts in `scenarios.py`

    def start(self, broker: int) -> None:
        self._nodes.start(broker, self._nodes.ports)
        self._wait(f"{name_of(broker)} to start", lambda: self._is_serving(broker) and not self._is_fenced(broker))

    def stop_cleanly(self, broker: int) -> None:
        if broker not in self._nodes._stopping:
            self._nodes._terminate(broker)
        self._wait(f"{name_of(broker)} to stop", lambda: self._nodes._has_exited(broker) and self._is_fenced(broker))
        self._nodes.kill(broker)  # forgets the exited process, which would otherwise still count as up

    def await_fencing(self, broker: int) -> None:
        self._wait(f"the session of {name_of(broker)} to expire", lambda: self._is_fenced(broker))

    def commit(self, leader: int, value: str) -> None:
        self.write(leader, value)
        self._wait(f"a response to the producer of {value}", lambda: self._writes[value].acknowledged() is not None)

    def disable_elr(self) -> None:
        wire.disable_elr(self._controller)
        self._record_intervention("admin-request", f"{ELR}=0")

    # The five phases of the re-election loss

    def write_without_c(self) -> None:
        self._pause(self._c)
        time.sleep(_FETCH_EXPIRY_SECONDS)
        self.write(self._a, _RECORD)
        self._wait(f"{name_of(self._b)} to fetch", lambda: self.log(self._b))
        time.sleep(_FETCH_EXPIRY_SECONDS)  # no client can see the next fetch, which reports the new offset

    def elect_c(self) -> None:
        self._pause(self._a)
        self._resume(self._c)
        time.sleep(_FETCH_EXPIRY_SECONDS)
        self.elect(unclean=False)
        self._wait(f"{name_of(self._b)} to truncate", lambda: self.log(self._c) or not self.log(self._b))
        if self.log(self._c):
            raise LabError(f"{name_of(self._c)} got the record despite its pause", why="The machine is overloaded")

    def shut_down_c(self) -> None:
        self._pause(self._b)
        self._in_session.remove(self._c)
        self._nodes._terminate(self._c)
        self._wait(f"{name_of(self._c)} to hand over", lambda: self.partition().leader != self._c)

    def resume_a(self) -> None:
        self._resume(self._a)
        self._await_leadership(self._a)
        # A broker that is patched to fix the bug leaves its high watermark at 0, and so acknowledges nothing.
        if self._wait("a read from the leader", lambda: self._read(self._a)).high_watermark:
            self._wait("a response to the producer", lambda: self._writes[_RECORD].acknowledged() is not None)

    def kill_a(self) -> None:
        self._in_session.remove(self._a)
        self._nodes.kill(self._a)
        self._resume(self._b)
        self.await_fencing(self._a)
        self._await_leadership(self._b)

    def _await_leadership(self, broker: int) -> None:
        def leads() -> bool:
            # OffsetsForLeaderEpoch gives the name of an error until the broker leads the current epoch.
            return not isinstance(self.epoch_end(broker, self.partition().leader_epoch, epoch=0), str)

        self._wait(f"{name_of(broker)} to lead", leads)

    # For every run

    def recover(self) -> tuple[str, ...]:
        """Bring every broker back, wait until all are in sync, and return the values that can still be read."""
        self._in_session.clear()
        for broker in list(self._nodes._stopping):
            self.stop_cleanly(broker)
        self._start_all()
        return self._read_back()

    def mark(self) -> None:
        """End a phase, and raise `LabError` if a session has expired that should have lasted."""
        super().mark()
        self._require_working()

    def _require_working(self) -> None:
        super()._require_working()
        for broker in filter(self._is_fenced, self._in_session):
            raise LabError(f"the session of {name_of(broker)} expired out of turn", why="The machine may be overloaded")

    def _pause(self, broker: int) -> None:
        self._pause_start_times[broker] = time.monotonic()
        self._nodes._pause(broker)

    def _resume(self, broker: int) -> None:
        self._nodes._resume(broker)
        self._pauses.append(Pause(name_of(broker), round(time.monotonic() - self._pause_start_times.pop(broker), 1)))
