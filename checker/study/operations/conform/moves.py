"""Guesses the steps of the model that match each event in a recorded run of Kafka, for `conform fuzz --against`.

That command asks whether the model can do what real Kafka did. Searching all actions after each event is slow, so
guesses come first. If broker 0 accepts a write and its high watermark rises by one, they are `write(0)` and
`advance_high_watermark(0)`. A wrong guess only costs time: a step is skipped unless the model allows it and it agrees
with what was observed.

The caller uses `Moves.at_start` once, and then `before` and `after` for each event. Events count from 1, and
`states[n]` is a snapshot after event n, which may share unchanged objects with the snapshot before:

    {"controller": {"leader": 0, "leader_epoch": 2, "partition_epoch": 5, "isr": [0, 1], "fenced": [], …},
     "brokers": [{"status": "up", "log": […], "replica": {"leader": 0, "isr": [0, 1], "proposal": [0, 1, 2], …}}, …]}

"replica" is a broker's view of the partition. Only a leader's view has an "isr", and a "proposal": the ISR that it has
asked the controller for. The whole run is known, so a guess can look ahead to see whether a response will ever arrive.

Most actions take the broker that they are about first, and a fetch takes the follower and the leader. The model's
settings decide which actions exist, so a guess often lists alternatives for the same thing.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import takewhile
from typing import Any, Final, TypeAlias

from tidegauge.checker.study.operations.conform.comparison import NOBODY
from tidegauge.checker.study.operations.conform.run_files import Replay, Step

#: Steps of which the first possible one is taken. Each is an action and the codes of its arguments.
Move: TypeAlias = "tuple[tuple[str, tuple[int, ...]], ...]"
_Json: TypeAlias = Mapping[str, Any]

# Each of these strings lists names of the model's actions, separated by spaces.
_COMMIT: Final = "advance_high_watermark acknowledge_by_offset"
#: A leader learns what became of its ISR request, and commits. A pending request can block the commit: the leader waits
#: for each follower in it, even for a follower that has restarted and whose offset is forgotten.
_LEARN: Final = f"{_COMMIT} leader_gives_up_request leader_replays_partition change_partition_otherwise"
_ARRIVE: Final = f"late_fetch_arrives further_fetch_arrives propose_expansion {_LEARN}"
_SERVE: Final = f"fetch_unanswered send_fetch send_diverging_fetch {_ARRIVE}"
_RECEIVE: Final = """fetch_record_if_matching fetch_nothing_if_matching fetch_diverging fetch_out_of_range restart_log
    receive_record receive_one_of_several receive_nothing receive_divergence"""
_ADOPT: Final = f"become_leader follow delete_log {_LEARN}"
_ELECT: Final = "elect_preferred elect_when_possible depose_offline_leader"
_REPORT: Final = """begin_shutdown_and_elect begin_shutdown_of_last_leader begin_shutdown remove_offline_follower
    remove_offline_leader repeat_election keep_offline_leader"""
_REGISTER: Final = "register register_cleanly register_uncleanly register_uncleanly_and_elect drop_directory"
#: Any partition change may also complete a reassignment, or elect a leader.
_REMOVE: Final = f"remove_replica cancel_reassignment remove_replica_and_elect replace_last_leader drop_elr {_ELECT}"
_FENCE: Final = f"fence fence_leader fence_leader_and_elect fence_kept_leader unfence_offline {_REMOVE}"
_ALTER: Final = f"controller_alters_isr controller_accepts_late_copy complete_reassignment {_REMOVE}"
_SETTINGS: Final = ("set-min-isr", "set-cluster-min-isr", "start-without-elr", "disable-elr", "enable-elr")

#: The actions that are searched first, if an event's moves do not reach Kafka's state.
ACTIONS: Final = {
    "start": f"remove_replica set_min_insync {_ADOPT}",
    "metadata": f"{_ADOPT} leader_replays_known_change delay_fetch",
    "fetch-request": _SERVE,
    "fetch-wakeup": "send_fetch",
    "fetch-response": _RECEIVE,
    "fetch-disconnect": "delay_fetch",
    "late-fetch": _ARRIVE,
    "alter-request": f"{_ALTER} controller_refuses_isr",
    "alter-response": f"leader_learns_isr {_LEARN}",
    "alter-disconnect": "retry_alter_partition",
    "late-alter": _ALTER,
    "heartbeat": f"unfence unfence_and_elect {_REPORT} {_FENCE}",
    **dict.fromkeys(("assign-directory", "late-directory"), f"{_REPORT} {_REMOVE}"),
    "write": f"write {_COMMIT}",
    "isr-timer": "propose_shrink propose_shrink_of_several",
    "fence": _FENCE,
    "preferred-election": _REMOVE,
    "stop": "stop stop_unannounced delay_fetch retry_alter_partition",
    "crash": "crash lose_power delay_fetch retry_alter_partition",
    "power-loss": "lose_power delay_fetch retry_alter_partition",
    "checkpoint": "checkpoint_high_watermark",
    "restart": f"{_REGISTER} {_ADOPT} fence unfence_offline {_REMOVE}",
    "reassign": f"assign_replica assign_replica_and_elect {_REMOVE}",
    "cancel-reassignment": _REMOVE,
    **dict.fromkeys(_SETTINGS, "set_min_insync trim_elr switch_elr drop_elr"),
    "fail-directory": "fail_directory delay_fetch retry_alter_partition",
    "delete-records": "delete_records",
}
_ENDS_A_FETCH: Final = ("fetch-request", "fetch-wakeup", "fetch-response", "fetch-disconnect")
_NO_EPOCH: Final = NOBODY  # -1, for which no `delete_log_late` is possible


@cache
def _move(actions: str, *arguments: int) -> Move:
    """Return these actions as alternatives with the same arguments. Adding two moves makes the second a fallback."""
    return tuple((action, arguments) for action in actions.split())


def log_end(broker: _Json) -> int:
    return int(broker["log_start"] + len(broker["log"]))


def min_isr(controller: _Json) -> int:
    """Return the brokers' min ISR. The controller can have another value only without ELR, where it does not matter."""
    return int(controller.get("brokers_min_isr", controller["min_isr"]))


def _get_leader_view(broker: _Json) -> _Json:
    """Return the broker's view of the partition if the broker leads, and otherwise an empty mapping."""
    replica: _Json = broker["replica"] or {}
    return replica if "isr" in replica else {}


class Moves:
    """Guesses the moves for one run, event by event. The model's leader epochs are `offset` above Kafka's."""

    def __init__(self, run: Replay, offset: int) -> None:
        self.steps = run.steps
        self.offset = offset
        self.states = [run.initial, *(step.state for step in run.steps)]
        #: By leader epoch, the first partition epoch and the ISR of each record that the model's leader has not read.
        self.unread: dict[int, list[tuple[int, Any]]] = defaultdict(list)
        # By broker, the leader epochs in which it was removed from the partition.
        self.removals: dict[int, list[int]] = defaultdict(list)
        # By broker, whether its last outage was a clean stop.
        self.is_clean: dict[int, bool] = {}
        #: By the number of the event, the moves that put a delayed fetch on the network, and that deliver it.
        self.delays: dict[int, list[Move]] = defaultdict(list)
        self.arrivals: dict[int, Move] = {}
        self._plan_late_fetches()

    def at_start(self) -> list[Move]:
        """Return the moves that bring the model to Kafka's initial state, in which broker 0 leads brokers 1 and 2.

        A model with a fourth broker must first remove it. That uses up a leader epoch, which is the reason for
        `offset`.
        """
        moves = [_move("set_min_insync", min_isr(self.states[0]["controller"]))]
        if self.offset:
            moves += [_move("remove_replica", 3), _move("delete_log", 3), _move("become_leader", 0, self.offset)]
            moves += [_move("follow", follower, 0, self.offset) for follower in (1, 2)]
        return [*moves, _move("leader_replays_partition", 0)]

    def before(self, number: int) -> Iterator[Move]:
        """Yield the moves to try before any search: for the event itself, and then for each change that it caused."""
        step = self.steps[number - 1]
        old = self.states[number - 1]
        new = self.states[number]
        yield from self._guess_for_event(
            step, number, old["brokers"][step.event.broker], new["brokers"][step.event.broker]
        )
        if new is old:
            return
        if old["controller"] is not new["controller"]:
            yield from self._guess_for_controller(step, old["controller"], new["controller"])
        for broker_id, (old_broker, new_broker) in enumerate(zip(old["brokers"], new["brokers"], strict=True)):
            # Look only at running brokers whose view of the partition has changed.
            if (
                old_broker is not new_broker
                and old_broker["replica"] != new_broker["replica"]
                and new_broker["status"] != "down"
            ):
                if new_broker["failed_directory"]:
                    continue
                yield from self._guess_for_role(broker_id, old_broker["replica"] or {}, new_broker["replica"] or {})
                if leader := _get_leader_view(new_broker):
                    yield from self._guess_for_leader(step, broker_id, old_broker["replica"] or {}, leader)

    def after(self, number: int) -> list[Move]:
        """The moves that change nothing that is compared, once the model agrees with Kafka."""
        old = self.states[max(0, number - 1)]["controller"]
        new = self.states[number]["controller"]
        delayed_moves = self.delays.get(number, ())
        # Any change of the partition, even of only the ELR, raises Kafka's partition epoch and so makes a pending ISR
        # request stale. `change_partition_otherwise` does just that, in case no other step has done it.
        is_changed = old["partition_epoch"] != new["partition_epoch"] and old["leader_epoch"] == new["leader_epoch"]
        if is_changed:
            return [_move("change_partition_otherwise"), *delayed_moves]
        return list(delayed_moves)

    def _guess_for_event(self, step: Step, number: int, old_broker: _Json, new_broker: _Json) -> Iterator[Move]:
        broker_id = step.event.broker
        kind = step.event.event
        retry = _move("retry_alter_partition", broker_id)
        match kind:
            case "fetch-request" | "fetch-wakeup" | "late-fetch" if number in self.arrivals:
                yield self.arrivals[number]
            case "fetch-request" | "fetch-wakeup" if step.error == "NONE":
                yield from self._guess_for_fetch(kind, number, broker_id, old_broker["replica"])
            case "fetch-response" if step.error == "NONE":
                link = (broker_id, old_broker["replica"]["leader"])
                count = log_end(new_broker) - log_end(old_broker)
                # The model appends one record in each step, so a response with several records takes several steps.
                yield from [_move("receive_one_of_several fetch_record_if_matching", *link)] * (count - 1)
                if count > 0:
                    yield _move("receive_record fetch_record_if_matching", *link)
                else:
                    yield _move("receive_divergence receive_nothing", *link)
            case "alter-request" if step.error == "INELIGIBLE_REPLICA":
                yield _move("controller_refuses_isr", broker_id)
            case "alter-disconnect":
                yield retry
            case "write" if step.error == "NONE":
                yield _move("write", broker_id)
            case "checkpoint":
                yield _move("checkpoint_high_watermark", broker_id)
            case "stop" | "crash" | "power-loss" | "fail-directory":
                self.is_clean[broker_id] = kind == "stop"
                # The broker's ISR request may still arrive after the broker is gone, and a retry leaves such a copy on
                # the model's network. If the request was refused, a first retry only makes it pending again.
                yield from (retry, retry)
                yield self._guess_for_outage(kind, number, broker_id)
            case "restart":
                # A nonzero `value` says that the broker restarts without its failed directory.
                if old_broker["failed_directory"] and step.event.value and self.is_clean.get(broker_id):
                    yield _move("drop_directory", broker_id)
                yield _move("register register_cleanly register_uncleanly", broker_id)
                if broker_id not in step.state["controller"]["replicas"]:
                    yield _move("delete_log", broker_id)
            case _ if kind in _SETTINGS:
                yield from self._guess_for_setting(
                    kind, self.states[number - 1]["controller"], step.state["controller"]
                )

    def _guess_for_setting(self, kind: str, old: _Json, new: _Json) -> Iterator[Move]:
        """Yield the moves for a change of settings. If one event changes both, min ISR changes while ELR is off."""
        if kind in ("start-without-elr", "disable-elr"):
            yield _move("switch_elr")
        # Setting the same value again counts only if the controller reacted, which it does not for a topic's value.
        if min_isr(old) != min_isr(new) or (kind.startswith("set-") and old != new):
            yield _move("set_min_insync", min_isr(new))
        if kind == "enable-elr":
            yield _move("switch_elr")

    def _guess_for_outage(self, kind: str, number: int, broker_id: int) -> Move:
        """Return the move by which a broker goes down.

        A recorded broker can crash, and lose power later while it is still down. The model loses records only as the
        broker goes down, so look ahead to the shortest log that the broker has before it restarts.
        """
        if kind in ("stop", "fail-directory"):
            return _move("stop stop_unannounced" if kind == "stop" else "fail_directory", broker_id)
        later_states = (state["brokers"][broker_id] for state in self.states[number:])
        first_end, *later_ends = map(log_end, takewhile(lambda broker: broker["status"] == "down", later_states))
        surviving_end = min([first_end, *later_ends])
        loss = _move("lose_power", broker_id, surviving_end)
        return loss if kind == "power-loss" or surviving_end < first_end else _move("crash", broker_id) + loss

    def _guess_for_fetch(self, kind: str, number: int, follower: int, replica: _Json) -> Iterator[Move]:
        """Yield the move by which the leader serves a fetch.

        The model's follower waits for a response once it is sent. So if Kafka's response will be lost, the guess is
        `fetch_unanswered`, in which the leader only records the fetch offset.
        """
        link = (follower, replica["leader"])
        # There is nothing to guess unless the receiver leads in the follower's epoch.
        if _get_leader_view(self.states[number]["brokers"][link[1]]).get("leader_epoch") != replica["leader_epoch"]:
            return
        # Look ahead to this follower's next fetch event, which shows whether the response arrives.
        for index in range(number, len(self.steps)):
            event = self.steps[index].event
            if event.broker == follower and event.event in _ENDS_A_FETCH:
                if event.event == "fetch-response":
                    later_replica = self.states[index]["brokers"][follower]["replica"] or {}
                    is_same_epoch = later_replica.get("leader_epoch") == replica["leader_epoch"]
                    # If the logs diverge, only the first action is possible. Otherwise the response counts as lost if
                    # the follower will be in another epoch when it arrives.
                    yield _move(f"send_diverging_fetch {'send_fetch' if is_same_epoch else ''} fetch_unanswered", *link)
                    return
                break
        if kind == "fetch-request":
            yield _move("fetch_unanswered", *link)

    def _guess_for_controller(self, step: Step, old: _Json, new: _Json) -> Iterator[Move]:
        """Yield the moves for an accepted ISR request or a change of fencing, and note what brokers learn later."""
        epoch = new["leader_epoch"]
        broker_id = step.event.broker
        if epoch == old["leader_epoch"] and new["partition_epoch"] != old["partition_epoch"]:
            records = self.unread[epoch]
            if not records or records[-1][1] != new["isr"]:
                records.append((new["partition_epoch"], new["isr"]))
            if step.event.event == "alter-request" and step.error == "NONE":
                yield _move("controller_alters_isr", broker_id)
        for removed in set(old["replicas"]) - set(new["replicas"]):
            self.removals[removed].append(epoch)
        if broker_id in new["fenced"] and broker_id not in old["fenced"]:
            yield _move("fence_leader_and_elect", broker_id, new["leader"]) + _move("fence fence_leader", broker_id)
        elif broker_id in old["fenced"] and broker_id not in new["fenced"]:
            yield _move("unfence_and_elect unfence unfence_offline", broker_id)

    def _guess_for_role(self, broker_id: int, old_view: _Json, new_view: _Json) -> Iterator[Move]:
        """Yield the move by which a broker drops its replica, or enters a new epoch as leader or follower."""
        if not new_view:
            # The broker has read of its first removal since the epoch that it knew. It may be assigned again by now.
            newer_removals = (removal for removal in self.removals[broker_id] if removal > old_view["leader_epoch"])
            epoch = next(newer_removals, _NO_EPOCH)
            yield _move("delete_log_late", broker_id, epoch + self.offset) + _move("delete_log", broker_id)
        elif new_view["leader_epoch"] != old_view.get("leader_epoch"):
            epoch = new_view["leader_epoch"] + self.offset
            yield (
                _move("become_leader", broker_id, epoch)
                if "isr" in new_view
                else _move("follow", broker_id, new_view["leader"], epoch)
            )

    def _guess_for_leader(self, step: Step, leader: int, old_view: _Json, new_view: _Json) -> Iterator[Move]:
        """Yield the moves by which a leader learns of ISR changes, drops or sends an ISR request, and commits."""
        records = self.unread[new_view["leader_epoch"]]
        is_response = step.event.event == "alter-response"
        # Apply each of the controller's changes that Kafka's leader has now seen.
        while records and records[0][0] <= new_view["partition_epoch"]:
            del records[0]
            yield _move(f"{'leader_learns_isr' if is_response else ''} leader_replays_partition", leader)
        # The leader dropped its ISR request without seeing a new partition epoch.
        if (
            old_view.get("proposal")
            and not new_view["proposal"]
            and old_view["partition_epoch"] == new_view["partition_epoch"]
        ):
            if is_response:
                # The controller refused it. A model without separate responses ends the request by reading metadata
                # instead, but that must not consume a change that Kafka's leader has yet to see.
                gives_up = _move("leader_gives_up_request", leader)
                yield gives_up if records else gives_up + _move("leader_replays_partition", leader)
            else:
                # The metadata record of a change that the leader already knew has overwritten the request, which may
                # still reach the controller.
                yield from (_move("retry_alter_partition", leader), _move("leader_replays_known_change", leader))
        # If an up-to-date leader has a new request, the difference from its ISR says whom it adds or removes.
        is_current = new_view["partition_epoch"] == step.state["controller"]["partition_epoch"]
        if is_current and new_view["proposal"] and not old_view.get("proposal"):
            changed = set(new_view["proposal"]) ^ set(new_view["isr"])
            if len(changed) > 1:
                # The model encodes a set of replicas as a bit mask.
                request = _move("propose_shrink_of_several", leader, sum(1 << follower for follower in changed))
            else:
                request = _move(
                    "propose_shrink" if changed < set(new_view["isr"]) else "propose_expansion", leader, *changed
                )
            # If the request is not possible yet, let the leader read the new min ISR, and try again.
            yield from (request + _move("leader_reads_min_insync", leader), request)
        commits = new_view["high_watermark"] - old_view.get("high_watermark", new_view["high_watermark"])
        yield from [_move("advance_high_watermark", leader)] * commits

    def _plan_late_fetches(self) -> None:
        """Send each delayed fetch as late as possible, in the model's first message slot that is free by then."""
        busy_until: dict[tuple[int, int], int] = {}
        for sent, number, follower, leader in sorted(self._late_fetches()):
            # Each follower has three slots. Slot 0 has its own actions, and the "further" slots count from 0 again.
            slot = next((candidate for candidate in range(2) if busy_until.get((follower, candidate), 0) <= sent), 2)
            busy_until[follower, slot] = number
            if slot:
                self.delays[sent].append(_move("delay_further_fetch", follower, slot - 1))
                self.arrivals[number] = _move("further_fetch_arrives", follower, leader, slot - 1)
            else:
                self.delays[sent].append(_move("delay_fetch", follower))
                self.arrivals[number] = _move("late_fetch_arrives", follower, leader)

    def _late_fetches(self) -> Iterator[tuple[int, int, int, int]]:
        """For each fetch that a leader recorded after its follower had given it up: the last event after which the
        follower could have sent it, the event of its arrival, the follower and the leader."""
        for number, step in enumerate(self.steps, start=1):
            kind = step.event.event
            follower = step.event.broker
            if kind not in ("late-fetch", "fetch-request") or step.state is self.states[number - 1]:
                continue
            before = self.states[number - 1]["brokers"]
            follower_view = before[follower]["replica"] or {}
            for leader, (old, new) in enumerate(zip(before, step.state["brokers"], strict=True)):
                # The receiver of the fetch is a leader whose state has changed.
                if old is new or old == new or not (leader_view := _get_leader_view(new)):
                    continue
                if kind == "late-fetch" or follower_view.get("leader_epoch") != leader_view["leader_epoch"]:
                    # The fetch was sent while the follower had the epoch and log end that the leader has now recorded.
                    position = (leader_view["leader_epoch"], leader_view["follower_offsets"][follower])
                    times = (
                        index
                        for index in reversed(range(number))
                        if self._get_fetch_position(follower, index) == position
                    )
                    yield next(times, 0), number, follower, leader

    def _get_fetch_position(self, follower: int, number: int) -> tuple[int, int] | None:
        broker = self.states[number]["brokers"][follower]
        return (broker["replica"]["leader_epoch"], log_end(broker)) if broker["replica"] else None
