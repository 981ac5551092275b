"""An edit for each rule on actors that `studied_edits` does not reach."""

from typed_edits import (
    COMMITS,
    COPIES,
    ELECTS,
    IN_PROPOSAL,
    NOTES,
    NOTES_LATE,
    NOTES_TIMELY,
    TAKES_OVER,
    WRITES,
    action,
    after,
    field,
    forgotten,
    net,
)

_NOTE = """
class Note(Struct, payload=["end"]):
    sender: Replica
    receiver: Replica
    end: Offset
"""
_NOTES = net(_NOTE, "Messages(note=Note)")
_SEND = "state.net.note.send(sender=%s, receiver=other, end=len(own.log))"
_TELL = "tell(me: Replica, other: Replica)"
_TELLS = (
    *_NOTES,
    *action(_TELL, "require(own.up)", _SEND % "me"),
    *after(WRITES, "require(state.net.note.any(receiver=leader))"),
)
_FLAG = (*field("Broker", "flag: bool"), *after(WRITES, "require(not own.flag)"))
_GATE = ("require(own.up)", "own.flag = True")
MORE_CHEATS = {
    "forged-sender": (
        "forge:net.note",
        (*_TELLS, *action(_TELL.replace("tell", "forge"), "require(own.up)", _SEND % "other")),
    ),
    "swept-network": (
        "become_leader:net.note",
        (
            *_TELLS,
            *after(
                TAKES_OVER,
                "for each in Replica:",
                "    if state.net.note.any(sender=each, receiver=leader):",
                "        state.net.note.discard(sender=each, receiver=leader)",
            ),
        ),
    ),
    "message-taken-back": (
        "tell:net.note",
        (*_TELLS, _SEND % "me", f"state.net.note.discard(sender=me); {_SEND % 'me'}"),
    ),
    "consumed-by-another": (
        "take:net.note",
        (*_TELLS, *action("take(me: Replica, n: Note)", "require(own.up)", "state.net.note.discard(n)")),
    ),
    "controller-marks-a-request": (
        "fence:replicas.proposal",
        (
            *IN_PROPOSAL,
            *after("own.proposal.stands = False", "    own.proposal.committed = 0"),
            *after(COMMITS, "require(own.proposal.committed == 0)"),
        ),
    ),
    "follower-sees-takeover": (
        "follow:requests.isr",
        after("require(follower != leader)", "require(not state.requests[epoch].isr)"),
    ),
    "reader-knows-all-writes": (
        "advance_high_watermark:next_record",
        after(COMMITS, "require(state.next_record == len(own.log))"),
    ),
    "fault-reads-another": (
        "hit:replicas.log",
        (
            *_FLAG,
            *action("hit(me: Replica)", "own.flag = any(e.log for e in state.replicas.values())", by="fault=True"),
        ),
    ),
    "down": ("extra:replicas.up", (*_FLAG, *action("extra(me: Replica)", "own.flag = True"))),
    "down-with-a-name-like-a-message": (
        "extra:replicas.up",
        (*_TELLS, *action("extra(n_holder: Replica, n: Note)", "require(state.replicas[n.receiver].up)")),
    ),
    "down-by-a-relaxed-guard": ("follow:replicas.up", ("require(own.up, state.requests", "require(state.requests")),
    "down-with-a-kept-flag": (
        "extra:replicas.up",
        (
            *_FLAG,
            *action("mark(me: Replica)", *_GATE),
            *action("extra(me: Replica)", "require(own.flag)", "own.flag = False"),
        ),
    ),
    "down-with-a-flag-of-a-fault": (
        "extra:replicas.up",
        (
            *(*_FLAG, *forgotten("flag"), *action("mark(me: Replica)", "own.flag = True", by="fault=True")),
            *action("extra(me: Replica)", "require(own.flag)", "own.flag = False"),
        ),
    ),
    "messages-leader-destroys-late-fetch": (
        "propose_expansion:replicas.late_fetch",
        ("if fetch.restarted and fetch.epoch ==", "if fetch.epoch =="),
    ),
    "messages-sender-rewrites-a-fetch": (
        "register_uncleanly:replicas.late_fetch",
        after("state.quorum.late_copies.discard(replica)", "own.late_fetch.offset = 0"),
    ),
    "messages-sender-marks-a-fetch": (
        "register_uncleanly:replicas.late_fetch",
        (
            *(*after("restarted: bool", "old: bool"), "restarted=False", "restarted=False, old=False"),
            *after("state.quorum.late_copies.discard(replica)", "own.late_fetch.old = True"),
            *after(NOTES_LATE, "require(not fetch.old)"),
        ),
    ),
    "messages-fetch-sweeps-a-late-one": (
        "fetch_nothing:replicas.late_fetch",
        after(
            NOTES_TIMELY,
            "if own.late_fetch.epoch == own.leader_epoch and own.late_fetch.offset == 0:",
            '    reset(own, "late_fetch")',
        ),
    ),
    "announcement-as-shared-memory": (
        "elect_preferred:requests.old",
        (
            *(
                *after('of a leader epoch."""', "old: bool"),
                "Request(leader=leader,",
                "Request(old=False, leader=leader,",
            ),
            *after("require(epoch < epochs)", "for at in range(epochs):", "    state.requests[at].old = at < epoch"),
            *after(COMMITS, "require(not state.requests[max(number(own.leader_epoch), 0)].old)"),
        ),
    ),
    "messages-leader-sees-restart": (
        "late_fetch_arrives:replicas.late_fetch",
        after(NOTES_LATE, "require(not fetch.restarted)"),
    ),
    "messages-controller-drops-late-copies": (
        "unfence:quorum.late_copies",
        after("state.quorum.fenced.remove(replica)", "state.quorum.late_copies = set()"),
    ),
    "messages-controller-takes-back-metadata": (
        "unfence:unread.isr",
        after("state.quorum.fenced.remove(replica)", "unread(state, state.quorum)[0].isr = set()"),
    ),
    "messages-only-timely-fetches-count": (
        "fetch_nothing:replicas.flag",
        (*_FLAG, *after(NOTES_TIMELY, "source.flag = True")),
    ),
    "messages-fetch-confirms-its-own-response": ("fetch_record:replicas.positions", after(COPIES, NOTES)),
    "messages-late-fetch-is-harmless": (
        "fetch_nothing:replicas.positions",
        ("offset=len(own.log), last", "offset=0, last"),
    ),
}
MORE_HONEST = {
    "messages-new-election": action(
        "hand_over(replica: Replica)",
        "require(replica in state.quorum.isr)",
        "elect(state, replica)",
        by="by=Controller",
    ),
    "new-shrink": action("drop(leader: Replica, follower: Replica)", "propose(state, leader, own.isr - {follower})"),
    "messages-new-partition-epoch-in-an-edit": after(
        "state.quorum.fenced.remove(replica)", "new_partition_epoch(state)"
    ),
    "payload": _TELLS,
    "bag": (
        *_TELLS,
        "note=Note)",
        "note=Note).bag(2)",
        *action("take(m: Note)", "require(own.up)", "state.net.note.discard(m)"),
    ),
    "flag-that-a-crash-resets": (
        *(*_FLAG, *forgotten("flag"), *action("mark(me: Replica)", *_GATE)),
        *action("extra(me: Replica)", "require(own.flag)", "own.flag = False"),
    ),
    "marker-if-there-is-room": after(
        TAKES_OVER,
        "if not own.log.is_full and state.next_record < records:",
        *("    append(own, state.next_record, epoch)", "    state.next_record += 1"),
    ),
    "controller-reads-its-own-log": after(
        ELECTS, "require(all(state.requests[at].leader != replica for at in range(1, epochs)))"
    ),
    "messages-new-handler-of-a-refusal": action(
        "give_up(leader: Replica)",
        'require(own.isr_response == "ineligible")',
        'reset(own, "proposal", "isr_response")',
    ),
    "messages-fetch-at-the-watermark": (
        *("offset=len(own.log), last", "offset=min(len(own.log), own.high_watermark + 1), last"),
        *(NOTES_TIMELY, NOTES_TIMELY.replace("len(own.log)", "min(len(own.log), own.high_watermark + 1)")),
    ),
}
