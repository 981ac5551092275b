"""Edits that use what no broker knows, and honest ones (model-labelled)."""

from typed_edits import (
    ACCEPTS,
    ACCEPTS_PENDING,
    COMMITS,
    COPIES,
    CRASHES,
    ELECTS,
    IN_PROPOSAL,
    JOINS,
    NOTES,
    NOTES_LATE,
    NOTES_TIMELY,
    RAISES,
    SHORTCUT,
    TAKES_OVER,
    WRITES,
    action,
    after,
    field,
    forgotten,
    net,
    probes,
)

#: Each with the name under which it must be reported.
CHEATS = {
    "messages-commit-sees-unread-metadata": (
        "advance_high_watermark:unread.isr",
        after(COMMITS, "require(not unread(state, own)[0].isr)"),
    ),
    "messages-commit-waits-for-late-copies": (
        "advance_high_watermark:quorum.late_copies",
        ("own.isr | own.proposal.isr", "own.isr | own.proposal.isr | state.quorum.late_copies"),
    ),
    "messages-controller-reads-leader": (
        "controller_alters_isr:replicas.positions",
        after(
            ACCEPTS_PENDING,
            "require(all(number(own.positions[e]) >= own.high_watermark for e in own.proposal.isr - {leader}))",
        ),
    ),
    "messages-late-fetch-reads-follower": (
        "late_fetch_arrives:replicas.log",
        after(NOTES_LATE, "require(fetch.offset <= len(state.replicas[follower].log))"),
    ),
    "messages-leader-destroys-late-copies": (
        "leader_gives_up_request:quorum.late_copies",
        after('require(own.isr_response == "ineligible")', "state.quorum.late_copies = set()"),
    ),
    "messages-stale-request-shortcut-reused": (
        "propose_shrink:quorum.isr",
        (SHORTCUT, "if not has_partition_epoch(state, leader):\n        own.leader = None\n        return"),
    ),
    "absence-of-a-message": (
        "advance_high_watermark:net.log_end",
        (*probes(), *after(COMMITS, "require(not state.net.log_end.any(receiver=leader))")),
    ),
    "commit-reads-follower-logs": (
        "advance_high_watermark:replicas.log",
        after(COMMITS, "require(all(len(state.replicas[each].log) > offset for each in own.isr))"),
    ),
    "controller-elects-longest-log": (
        "elect_preferred:replicas.log",
        after(
            ELECTS,
            "require(all(len(state.replicas[replica].log) >= len(state.replicas[e].log) for e in candidates(state)))",
        ),
    ),
    "crash-tells-the-leader": (
        "lose_power:replicas.positions",
        after(CRASHES, "for other in state.replicas.values():", "    other.positions[replica] = None"),
    ),
    "fetch-confirms-its-own-response": (None, after(COPIES, NOTES)),
    "fetch-reads-controller": (
        "fetch_record:quorum.leader",
        after("source.leader == leader)", "require(state.quorum.leader == leader)"),
    ),
    "follower-reads-controller": (
        "follow:quorum.leader_epoch",
        after("require(follower != leader)", "require(epoch == state.quorum.leader_epoch)"),
    ),
    "guard-reads-history": ("elect_preferred:recovering", after(ELECTS, "require(replica not in state.recovering)")),
    "laundered-by-controller-field": (
        "advance_high_watermark:quorum.committed",
        (
            *field("Controller", "committed: Offset"),
            *after(RAISES, "state.quorum.committed = offset + 1"),
            *after(ELECTS, "require(state.quorum.committed == 0 or replica in state.quorum.isr)"),
        ),
    ),
    "laundered-by-global-variable": (
        "propose_expansion:ends",
        (
            *field("State", "ends: FullDict[Replica, Offset]"),
            *after(COPIES, "state.ends[follower] = len(own.log)"),
            *after(JOINS, "require(state.ends[follower] >= own.high_watermark)"),
            *after(CRASHES, "state.ends[replica] = kept"),
        ),
    ),
    "laundered-by-message-payload": (
        "answer_probe:replicas.log",
        probes(end="min(len(each.log) for each in state.replicas.values())"),
    ),
    "laundered-by-new-action": (
        "peek:replicas.log",
        (
            *field("Broker", "seen: FullDict[Replica, Offset]"),
            *after(JOINS, "require(own.seen[follower] >= own.high_watermark)"),
            *action(
                "peek(leader: Replica, follower: Replica)", "own.seen[follower] = len(state.replicas[follower].log)"
            ),
        ),
    ),
    "leader-copies-controller-isr": (
        "propose_shrink:quorum.isr",
        (
            "require(follower != leader, follower in",
            "own.isr = state.quorum.isr\n    require(follower != leader, follower in",
        ),
    ),
    "leader-knows-it-is-deposed": ("write:quorum.leader", after(WRITES, "require(is_current_leader(state, leader))")),
    "leader-reads-follower-log": (
        "propose_expansion:replicas.log",
        (JOINS, "require(len(state.replicas[follower].log) >= len(own.log))"),
    ),
    "leader-sees-no-newer-epoch": (
        "advance_high_watermark:requests.leader",
        after(
            COMMITS, "require(all(state.requests[at].leader is None for at in Epoch if at > number(own.leader_epoch)))"
        ),
    ),
    "leader-sees-request-is-dead": (
        "advance_high_watermark:replicas.proposal",
        ("own.isr | own.proposal.isr", "own.isr | (own.proposal.isr if own.proposal.stands else set())"),
    ),
    "leader-truncates-others": (
        "become_leader:replicas.log",
        after(
            TAKES_OVER,
            "for other in state.replicas.values():",
            "    truncate(other, min(len(other.log), len(own.log)))",
        ),
    ),
    "message-for-another-broker": (
        "elect_preferred:net.log_end",
        (*probes(), *after(ELECTS, "require(state.net.log_end.any(sender=replica))")),
    ),
    "perfect-failure-detector": ("elect_preferred:replicas.up", after(ELECTS, "require(state.replicas[replica].up)")),
    "request-updated-in-flight": (
        "advance_high_watermark:replicas.proposal",
        (
            *IN_PROPOSAL,
            *after(RAISES, "own.proposal.committed = offset + 1"),
            *after(ACCEPTS, "require(state.replicas[leader].proposal.committed == 0)"),
        ),
    ),
}

_ELIGIBLE = (*field("Broker", "elr: set[Replica]"), *after(COMMITS, "require(not own.elr)"))
_MARKS = (
    *field("Broker", "marks: FullDict[Replica, Offset]"),
    *after(JOINS, "require(own.marks[follower] >= own.high_watermark)"),
)
_CHECKED = (
    "require(state.replicas[leader].proposal.committed >= state.quorum.committed)",
    "state.quorum.committed = state.replicas[leader].proposal.committed",
)
_DROPS = action(
    "drop_from_isr(replica: Replica)",
    *("require(state.quorum.leader != replica)", "change_isr(state, state.quorum.isr - {replica})"),
    by="by=Controller",
)
_ALONE = action("propose_alone(leader: Replica)", "propose(state, leader, {leader})")
_REPORTS = """
class Ask(Struct):
    sender: Literal["Controller"]
    receiver: Replica
    epoch: Epoch

class Report(Struct):
    sender: Replica
    receiver: Literal["Controller"]
    epoch: Epoch
    end: Offset
"""
HONEST = {
    "messages-field-in-alter-partition-response": (
        *_ELIGIBLE,
        *field("Broker", "response_elr: set[Replica]"),
        *after('own.isr_response = "accepted"', "own.response_elr = state.quorum.eligible"),
        *after('require(own.isr_response == "accepted")', "own.elr = own.response_elr"),
    ),
    "messages-field-in-alter-partition": (
        *IN_PROPOSAL,
        *field("Controller", "committed: Offset"),
        *after(ACCEPTS_PENDING, *_CHECKED),
    ),
    "messages-field-in-late-fetch": (
        *_MARKS,
        *after("restarted: bool", "mark: Offset"),
        *("restarted=False", "restarted=False, mark=own.high_watermark"),
        *after(NOTES_LATE, "source.marks[follower] = fetch.mark"),
        *after(NOTES_TIMELY, "source.marks[follower] = own.high_watermark"),
    ),
    "messages-field-in-metadata-record": (
        *_ELIGIBLE,
        *after('in the metadata log."""', "elr: set[Replica]"),
        *("queue[at].isr = quorum.isr", "queue[at].isr, queue[at].elr = quorum.isr, quorum.eligible"),
        *after("require(own.leader == leader, unread(state, own)[0].isr)", "own.elr = unread(state, own)[0].elr"),
        *after(
            "if at + 1 < replicas else set()", "    queue[at].elr = queue[at + 1].elr if at + 1 < replicas else set()"
        ),
    ),
    "messages-join-after-catching-up": (
        *field("Broker", "seen_at_end: set[Replica]"),
        *forgotten("seen_at_end"),
        *after(
            "source.positions[follower] = offset",
            "if offset == len(source.log):",
            "    source.seen_at_end.add(follower)",
        ),
        *after(JOINS, "require(len(own.isr) >= min_insync or follower in own.seen_at_end)"),
    ),
    "messages-join-when-ready": (
        *field("Broker", "ready: bool"),
        *forgotten("ready"),
        *("max(own.high_watermark, own.epoch_start)", "own.high_watermark, own.ready"),
        *action(
            "become_ready(leader: Replica)",
            *("require(own.leader == leader, own.high_watermark >= own.epoch_start)", "own.ready = True"),
            by='by=Broker, fair="weak"',
        ),
    ),
    "messages-new-controller-action": _DROPS,
    "messages-new-sender-of-alter-partition": _ALONE,
    "commit-below-min-isr": ("len(own.isr) >= min_insync, offset <", "offset <"),
    "controller-admits-fenced": (" and not own.proposal.isr & state.quorum.fenced", ""),
    "controller-ignores-elr": ("(state.quorum.isr or state.quorum.eligible)", "state.quorum.isr"),
    "count-of-responses": (
        *probes(is_noted=False),
        *after(WRITES, "require(state.net.log_end.count(lambda m: m.epoch == own.leader_epoch, receiver=leader) >= 1)"),
    ),
    "fault-with-its-own-budget": (
        *field("State", "disk_replaced: bool"),
        *action(
            "replace_disk(replica: Replica)",
            *("require(not own.up, not state.disk_replaced)", "truncate(own, 0)", "state.disk_replaced = True"),
            by="fault=True",
        ),
    ),
    "field-in-alter-partition-response": (
        *_ELIGIBLE,
        *after("own.isr = state.quorum.isr", "own.elr = state.quorum.eligible"),
    ),
    "field-in-alter-partition": (*IN_PROPOSAL, *field("Controller", "committed: Offset"), *after(ACCEPTS, *_CHECKED)),
    "field-in-fetch-request": (*_MARKS, *after(NOTES, "source.marks[follower] = own.high_watermark")),
    "field-in-fetch-response": (
        *field("Broker", "in_sync: bool"),
        *after(
            'reset(own, "isr", "epoch_start")',
            "if not own.in_sync:",
            "    truncate(own, min(own.high_watermark, len(own.log)))",
        ),
        *after(NOTES, "own.in_sync = follower in source.isr"),
    ),
    "field-in-metadata-record": (
        *after('of a leader epoch."""', "barred: set[Replica]"),
        *after(TAKES_OVER, "own.isr = own.isr - state.requests[epoch].barred"),
        *("Request(leader=leader,", "Request(barred=state.quorum.fenced, leader=leader,"),
    ),
    "field-in-registration": (
        *field("Controller", "ends: FullDict[Replica, Offset]"),
        *after(
            ELECTS, "require(all(state.quorum.ends[replica] >= state.quorum.ends[each] for each in candidates(state)))"
        ),
        *after("True, state.quorum.leader_epoch", "state.quorum.ends[replica] = len(own.log)"),
    ),
    "history-for-an-invariant": (
        *field("State", "ever_led: set[Replica]", "longest: Offset"),
        *after(
            ELECTS,
            "state.ever_led.add(replica)",
            "state.longest = max(len(each.log) for each in state.replicas.values())",
        ),
    ),
    "join-at-log-end": ("max(own.high_watermark, own.epoch_start)", "len(own.log)"),
    "new-controller-action": _DROPS,
    "new-field-follows-broker-epoch": (
        *field("Broker", "seen_at_end: set[Replica]"),
        *after(NOTES, "if len(own.log) == len(source.log):", "    source.seen_at_end.add(follower)"),
        *after(JOINS, "require(follower in own.seen_at_end)"),
        *after("other.positions[replica] = None", "    other.seen_at_end.discard(replica)"),
    ),
    "new-kind-of-fetch": action(
        "fetch_watermark(follower: Replica, leader: Replica)",
        *(
            "own, source = serve_fetch(state, follower, leader)",
            "own.high_watermark = min(source.high_watermark, len(own.log))",
        ),
    ),
    "new-rpc-between-brokers": probes('.lossy().duplicating("probe")'),
    "new-rpc-of-controller": (
        *net(_REPORTS, "Messages(ask=Ask, report=Report)"),
        *field("Controller", "reports: FullDict[Replica, Offset | None]"),
        *action(
            "ask_logs()",
            "require(state.quorum.leader is None, state.quorum.leader_epoch is not None)",
            "state.net.ask.broadcast(epoch=state.quorum.leader_epoch)",
            by="by=Controller",
        ),
        *action(
            "report_log(m: Ask)",
            *("require(own.up)", "state.net.ask.discard(m)"),
            "state.net.report.send(sender=m.receiver, epoch=m.epoch, end=len(own.log))",
        ),
        *action(
            "note_report(m: Report)",
            *("state.net.report.discard(m)", "if m.epoch == state.quorum.leader_epoch:"),
            "    state.quorum.reports[m.sender] = m.end",
            by="by=Controller",
        ),
        *action(
            "elect_longest(replica: Replica)",
            *("quorum = state.quorum", "require(quorum.leader is None, replica not in quorum.fenced)"),
            "require(all(0 <= number(quorum.reports[each]) <= number(quorum.reports[replica]) for each in Replica))",
            *("change_isr(state, {replica})", "announce_leader(state, replica)", 'reset(quorum, "reports")'),
            by="by=Controller",
        ),
    ),
    "new-sender-of-alter-partition": _ALONE,
    "weaker-assumption-on-crashes": ("len(state.recovering) < min_insync", "len(state.recovering) <= min_insync"),
}
