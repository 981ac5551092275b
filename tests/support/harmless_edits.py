"""Edits of the machines that lose no record, in which a party forgets a variable or keeps one that the original resets.

Kafka's written lemmas must prove each. A name that starts with `messages-` is for that machine.
"""

from typed_edits import action

LEADS = "require(own.leader == replica)"
FOLLOWS = "require(own.leader is not None, own.leader != replica)"
LEADER_STATE = '"isr", "positions", "epoch_start", "proposal"'
CRASH = 'reset(own, "up", "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start"'


def by_broker(*lines, parameter=""):
    return action(f"extra(replica: Replica{parameter})", *lines)


def by_controller(*lines):
    return action("extra(replica: Replica)", "quorum = state.quorum", *lines, by="by=Controller")


def keep_in_crash(name):
    return CRASH, CRASH.replace(f', "{name}"', "")


def hear_of_later_epoch(leader_state):
    return by_broker(
        "require(state.requests[epoch].leader is not None, 0 <= number(own.leader_epoch) < epoch)",
        "own.leader_epoch = epoch",
        f'reset(own, "leader", "truncating", {leader_state})',
        parameter=", epoch: Epoch",
    )


_OF_BOTH = {
    "controller-evicts-follower": by_controller(
        "require(quorum.leader is not None, quorum.leader != replica, replica in quorum.isr)",
        "change_isr(state, quorum.isr - {replica})",
    ),
    "controller-renews-epoch": by_controller(
        "require(quorum.leader == replica)", "change_isr(state, quorum.isr)", "announce_leader(state, replica)"
    ),
    "follower-forgets-leader": by_broker(FOLLOWS, 'reset(own, "leader", "truncating")'),
    "follower-truncates-again": by_broker(FOLLOWS, "require(len(own.log) > 0)", "own.truncating = True"),
    "follower-restarts-cleanly": by_broker(
        FOLLOWS, "own.registration = own.leader_epoch", 'reset(own, "leader", "leader_epoch", "truncating")'
    ),
    "resigned-leader-keeps-state": by_broker(LEADS, "own.leader = None"),
    "crash-keeps-positions": keep_in_crash("positions"),
    "crash-keeps-epoch": keep_in_crash("leader_epoch"),
}
HARMLESS = {
    **_OF_BOTH,
    "broker-hears-of-later-epoch": hear_of_later_epoch(LEADER_STATE),
    "controller-suspends-partition": by_controller(
        "require(quorum.leader == replica)", "change_isr(state, quorum.isr)", "announce_leader(state, None)"
    ),
    "fenced-follower-stays-in-isr": by_controller(
        "require(quorum.leader != replica, replica not in quorum.fenced)",
        "quorum.fenced.add(replica)",
        "change_isr(state, quorum.isr)",
    ),
    "follower-forgets-watermark": by_broker("require(own.up, own.leader != replica)", "own.high_watermark = 0"),
    "leader-forgets-position": by_broker(LEADS, "own.positions[follower] = None", parameter=", follower: Replica"),
    "leader-forgets-watermark": by_broker(
        LEADS, "require(own.high_watermark <= own.epoch_start)", "own.high_watermark = 0"
    ),
    "leader-resigns": by_broker(LEADS, f'reset(own, "leader", {LEADER_STATE})'),
    "follower-drops-only-its-leader": by_broker(FOLLOWS, "own.leader = None"),
    "crash-keeps-request": (f'{CRASH}, "proposal")', f"{CRASH})"),
    "crash-keeps-truncating": keep_in_crash("truncating"),
    "follower-keeps-isr": ('    reset(own, "isr", "epoch_start")\n', ""),
    "broker-keeps-registration": ('"registration", "positions"', '"positions"'),
    "announcement-keeps-isr": ("state.requests[epoch].isr = set()", "pass"),
    "follower-keeps-positions": (
        *('"registration", "positions"', '"registration"'),
        *("    own.isr, own.epoch_start,", '    reset(own, "positions")\n    own.isr, own.epoch_start,'),
    ),
    "follower-always-asks": ("own.truncating = not policy.is_silent(own)", "own.truncating = True"),
    **{f"messages-{name}": edit for name, edit in _OF_BOTH.items()},
    "messages-broker-hears-of-later-epoch": hear_of_later_epoch(f'{LEADER_STATE}, "isr_response"'),
    "messages-follower-keeps-state": ('    reset(own, "isr", "positions", "epoch_start")\n', ""),
}
