"""Edits on which `tidegauge/compat/_guessing/` guesses lost messages, object stores and torn writes.

`test_frozen_guesses.py` compares those guesses with `RECORD`, which holds the guesses of release 16069db5. To record a
new design, run this file with a checkout of that release on `PYTHONPATH`. Never record with later code.
"""

import json
from contextlib import chdir
from tempfile import TemporaryDirectory
from typing import NamedTuple

from harsher_runs import THREE, TINY, list_open_names, load
from source_tree import ROOT
from typed_edits import ACCEPTS, COMMITS, COPIES, ELECTS, JOINS, NOTES, RAISES, WRITES, action, after, field, net

RECORD = ROOT / "tests/data/frozen-guesses.json"


class Design(NamedTuple):
    edits: tuple[str, ...]
    keys: str = TINY  # further lines of the spec
    machine: str = "small"
    strictness: int = 4


def block(*statements):
    return "\n    ".join(statements)


def with_invariant(formula):
    code = (
        f"@invariant\ndef noted(state: State) -> bool:\n    return all({formula} for own in state.replicas.values())\n"
    )
    return "actions = [", f"{code}actions = [", "invariants=[", "invariants=[noted, "


def ask(*lines):
    """Add an action of a broker that names a second broker."""
    return action("ask(me: Replica, other: Replica)", *lines)


def declare(name):
    return f'restricts = ["{name}"]\n{TINY}'


DIVERGES = "truncate(own, policy.round(own, source).offset)"
WAITS, GOES_ON = "own.waiting = True", "own.waiting = False"
ASKS_ONCE = "require(not own.waiting)"
COMES_UP = "own.up, own.clean, own.registration = True, False, state.quorum.leader_epoch"
CONNECTS = "own, source = connect(state, me, other)"
APPENDS_ALL = "for at in range(log_size):", "    if at < len(source.log):", "        own.log.append(source.log[at])"
IS_BEHIND = "require(len(own.log) < len(source.log))"
FETCHES = "serve_fetch(state, me, other)"
ASKS_FOR_LOG_END = "own.truncating = len(source.log) > len(own.log)"
RESETS = "for each in state.replicas.values():", "    each.positions[me] = None"
DROPS_TAIL = "truncate(own, own.high_watermark)"
READS_ALL = "entries = list(source.log)", "size = len(source.log)"
DOWNLOADS = "own.log = source.log", "own.log.truncate(size)"
TAKES_ALL = "own.log = entries", "source.positions[me] = size"
BEGINS_SHUTDOWN = "state.quorum.shutting_down.add(replica)"
REFRESHES = "own.isr = state.quorum.isr"
KNOWS_POSITION = "require(own.positions[other] == 0)"
REGISTERS = "own.up, own.registration = True, state.quorum.leader_epoch"
ANSWERS = "cut = policy.cut_by(own, policy.answered_by(source, policy.epoch_asked_by(own)))"
MARK = field("Broker", "mark: Offset")
#: Each of these variables is read by a guard, so that it is no history.
FLAG = *field("Broker", "waiting: bool"), *after(WRITES, "require(not own.waiting)")
HINTS = *field("Broker", "hints: set[Replica]"), *after(WRITES, "require(not own.hints)")
REMOTE = "remote: Annotated[BoundedList[Entry], Range(0, log_size)]"


# Lost responses


AROUND_A_FETCH = {
    "before-it-asks": ("own.mark = len(own.log)", NOTES),
    "afterwards": (NOTES, "own.mark = len(own.log)"),
    "from-the-response": ("own.mark = len(source.log)", NOTES),
    "counter": ("require(own.mark < 1)", "own.mark += 1", NOTES, "own.mark -= 1"),
}


def list_responses():
    for name, lines in AROUND_A_FETCH.items():
        yield name, Design((*MARK, NOTES, block(*lines)))
    for name, line in {"new-fetch": FETCHES, "new-report": "state.quorum.eligible.discard(me)"}.items():
        yield name, Design(ask(line, "own.high_watermark = 0"))
    for machine in ("small", "messages", "storage"):
        yield f"unedited-fetch-{machine}", Design(MARK, machine=machine)

    notes = NOTES, f"if own.flushed == len(own.log):\n        {NOTES}"
    flushes = after(COPIES, "own.flushed = len(own.log)")
    yield "leader-notes-nothing", Design((*field("Broker", "flushed: Offset"), *notes, *flushes))

    lines = (
        *("own = state.replicas[replica]", "own.flushed, own.asked = len(own.log), True"),
        *(BEGINS_SHUTDOWN, "own.released = True"),
    )
    edits = *field("Broker", "asked: bool", "released: bool"), BEGINS_SHUTDOWN, block(*lines)
    yield "flush-before-a-shutdown", Design(edits, machine="storage")

    counts = "state.replicas[replica].mark {}= 1"
    lines = "require(state.replicas[replica].mark < 1)", counts.format("+"), BEGINS_SHUTDOWN, counts.format("-")
    yield "counter-around-a-shutdown", Design((*MARK, BEGINS_SHUTDOWN, block(*lines)), machine="storage")

    restarts = "own.log_start, own.high_watermark = source.log_start, source.log_start"
    yield "restarted-log", Design(after(restarts, "source.positions[follower] = None"), machine="storage")

    edits = ask(CONNECTS, IS_BEHIND, "truncate(own, 0)", FETCHES, *APPENDS_ALL)
    yield "emptied-before-a-fetch", Design(edits, THREE)


# Exchanges of several messages


#: The lines before and after the answer about an epoch's end is read.
ASKING = {
    "counter": ("require(own.mark < 1); own.mark += 1", "own.mark -= 1"),
    "truncating": ("own.truncating = False", "pass"),
    "after-a-guard": ("require(len(source.log) >= own.mark); own.mark = 1", "pass"),
    "after-the-answer": ("pass", "own.mark = 1"),
}


def list_questions():
    edits = *field("Broker", "mark: Annotated[int, Range(0, 1)]"), *after(WRITES, "require(own.mark == 0)")
    for name, (first, last) in ASKING.items():
        yield name, Design((*edits, ANSWERS, block(first, ANSWERS, last)))


def list_replays():
    lines = "own.peers = set()", REFRESHES, "own.peers = own.isr | {leader}"
    edits = *field("Broker", "peers: set[Replica]"), *after(WRITES, "require(own.peers)")
    yield "rebuilds-a-set", Design((*edits, REFRESHES, block(*lines)))

    edits = *field("Broker", "view: Annotated[int, Range(0, 3)]"), *after(WRITES, "require(own.view < 2)")
    for name, first_value in {"wait": 2, "default": 1, "empty": 0}.items():
        replay = block(f"own.view = {first_value}", REFRESHES, "own.view = 1 if len(own.isr) >= min_insync else 3")
        yield name, Design((*edits, REFRESHES, replay))

    edits = *field("Broker", "quota: Annotated[int, Range(0, 2)]"), *after(WRITES, "require(own.quota > 0)")
    lines = 'reset(own, "proposal")', "own.quota = 0", "own.quota = 1 if state.quorum.fenced else 2"
    yield "default-afterwards", Design((*edits, *after(REFRESHES, *lines)))


def list_exchanges():
    lines = CONNECTS, "own.asked = True", "own.high_watermark = source.high_watermark"
    edits = *field("Broker", "asked: bool"), *after(WRITES, "require(not own.asked)")
    yield "leader-only-answers", Design((*edits, *ask(*lines)))

    lines = KNOWS_POSITION, WAITS, REFRESHES, "propose(state, me, own.isr - {other})"
    yield "kept-positions", Design((*FLAG, *ask(*lines)))

    lines = "require(me != other, state.quorum.leader == me)", WAITS, "expire_session(state, me)", "elect(state, other)"
    yield "controller-finishes", Design((*FLAG, *ask(*lines)), THREE)

    lines = f"own, source = {FETCHES}", "truncate(own, 0)", "state.quorum.isr.discard(me)"
    yield "emptied-between-two-partners", Design(ask(*lines), THREE)

    greets = (
        "if not own.has_greeted:",
        "    own.has_greeted = True",
        "    source.greeted.add(follower)",
        "    own.epoch_start = 0",
        "    own.is_welcome = True",
    )
    edits = (
        *field("Broker", "has_greeted: bool", "is_welcome: bool", "greeted: set[Replica]"),
        *after(WRITES, "require(own.greeted or not own.is_welcome)"),
        *after(NOTES, *greets),
    )
    yield "greeting-in-a-fetch", Design(edits)

    lines = "own.asked = True", "state.replicas[other].relayed = True", "own.done = True"
    edits = (
        *field("Broker", "asked: bool", "relayed: bool", "done: bool"),
        *after(WRITES, "require(own.done or not (own.asked or own.relayed))"),
        *action("relay(me: Replica, other: Replica)", "require(me != other)", *lines),
    )
    yield "relay", Design(edits)


WAITING = {
    "storage-truncates-first": (DIVERGES, block("truncate(own, own.high_watermark)", WAITS, DIVERGES)),
    "storage-empties-first": (*after("truncate(own, 0)", ASKS_ONCE, WAITS), *after("own.log = source.log", GOES_ON)),
    "storage-helper-sets-a-default": (
        *after("own.log.truncate(offset)", WAITS),
        *after("own.log = source.log", GOES_ON),
    ),
    "storage-registration-overrides-a-default": (
        *after(COMES_UP, WAITS),
        *after(".clean)\n    come_up(state, replica)", "state.replicas[replica].waiting = False"),
    ),
    "next-state-from-the-answer": (
        COPIES,
        block(ASKS_ONCE, WAITS, COPIES, "own.waiting = len(own.log) < len(source.log)"),
    ),
    "empties-and-then-connects": ask("truncate(own, 0)", CONNECTS, "own.log = source.log"),
    "installs-a-snapshot": ask(CONNECTS, IS_BEHIND, "truncate(own, 0)", *APPENDS_ALL),
    "storage-restarts-from-a-snapshot": ("own.log.truncate(source.log_start)", "pass"),
    "storage-fetches-a-snapshot": after("truncate(own, 0)", "own.waiting = source.waiting"),
    "storage-fetches-a-snapshot-last": after("source.log_start, source.log_start", "own.waiting = source.waiting"),
    "storage-pads-in-a-new-action": ask(
        *(CONNECTS, "size = source.log_start", "truncate(own, 0)", *DOWNLOADS, "own.log_start = size"),
    ),
    "reads-a-header-and-then-the-records": ask(
        *(CONNECTS, IS_BEHIND, "truncate(own, 0)", "own.waiting = source.waiting", "own.log = source.log"),
    ),
    "reads-the-high-watermark-last": ask(
        *(CONNECTS, READS_ALL[0], DROPS_TAIL, TAKES_ALL[0], "own.high_watermark = source.high_watermark"),
    ),
    "storage-records-a-restart": (
        *field("State", "restarted: set[Replica]"),
        *after("truncate(own, 0)", "state.restarted.add(follower)"),
    ),
    "adds-the-controllers-records": (
        *field("Controller", "records: Annotated[BoundedList[Entry], Range(0, log_size)]"),
        *after(REGISTERS, WAITS, "if not own.log:", "    own.log = state.quorum.records"),
    ),
    "replaces-the-log-at-once": ask(CONNECTS, IS_BEHIND, "own.log = source.log"),
    "empties-with-no-answer": ask(CONNECTS, "truncate(own, 0)", *APPENDS_ALL),
    "empties-and-then-fetches": ask(CONNECTS, IS_BEHIND, "truncate(own, 0)", FETCHES, *APPENDS_ALL),
    "truncates-before-the-records": ask(CONNECTS, IS_BEHIND, DROPS_TAIL, "own.log = source.log"),
    "truncates-before-a-question": ask(CONNECTS, IS_BEHIND, DROPS_TAIL, ASKS_FOR_LOG_END),
    "empties-before-a-question": ask(CONNECTS, "truncate(own, 0)", ASKS_FOR_LOG_END),
    "appends-between-two-fetches": ask(
        *(f"own, source = {FETCHES}", "require(not own.log, len(source.log) > 1)"),
        *("own.log.append(source.log[0])", FETCHES, "own.log.append(source.log[1])"),
    ),
    "reads-the-records-first": ask(CONNECTS, *READS_ALL, DROPS_TAIL, *TAKES_ALL),
    "reads-only-the-size-first": ask(CONNECTS, READS_ALL[1], DROPS_TAIL, *DOWNLOADS),
    "storage-waits-around-a-restart": (
        "truncate(own, 0)",
        block(ASKS_ONCE, WAITS, "truncate(own, 0)"),
        *after("own.log = source.log", GOES_ON),
    ),
    "storage-resets-the-cache-first": ("truncate(own, 0)", 'reset(own, "epoch_cache", "log")'),
    "marks-and-then-asks-the-controller": action(
        "ask(me: Replica)", "require(state.quorum.isr)", WAITS, "own.truncating = me in state.quorum.fenced"
    ),
    "forgets-and-then-asks-the-controller": action(
        "ask(me: Replica)", "require(state.quorum.isr)", 'reset(own, "isr")', "own.isr = state.quorum.isr"
    ),
    "asks-in-a-second-branch": action(
        "ask(me: Replica)", "if own.truncating:", f"    {REFRESHES}", "else:", f"    {WAITS}", f"    {REFRESHES}"
    ),
    "tests-the-answer-in-the-first-branch": action(
        "ask(me: Replica)",
        *("if own.truncating:", "    if own.isr != state.quorum.isr:", f"        {REFRESHES}"),
        *("else:", f"    {WAITS}", f"    {REFRESHES}"),
    ),
    "acts-in-a-branch-that-asks-nobody": action(
        "ask(me: Replica)", "if own.truncating:", f"    {WAITS}", "else:", f"    {REFRESHES}"
    ),
    "marks-and-then-proposes": ask(KNOWS_POSITION, WAITS, "propose(state, me, own.isr - {other})"),
    "storage-helper-calls-a-setter": (
        *("def connect(", "def mark(own: Broker) -> None:\n    own.waiting = True\n\n\ndef connect("),
        *after("own.log.truncate(offset)", "mark(own)"),
        *after("own.log = source.log", GOES_ON),
    ),
    "second-request": after(
        REGISTERS, WAITS, "own.high_watermark = 0 if state.quorum.fenced else own.high_watermark", GOES_ON
    ),
    "leader-reads-the-request": after(NOTES, "source.waiting = True", "if own.log:", "    source.waiting = False"),
    "storage-waits-through-a-setter": (
        *("def connect(", "def mark(own: Broker, value: bool) -> None:\n    own.waiting = value\n\n\ndef connect("),
        *after("truncate(own, 0)", "mark(own, True)"),
        *after("own.log = source.log", "mark(own, False)"),
        *after("own.leader, own.leader_epoch = leader, epoch", "mark(own, False)"),
    ),
    "storage-waits-where-it-empties": (
        "truncate(own, 0)",
        block("own.log.truncate(0)", WAITS),
        *after("own.log = source.log", GOES_ON),
    ),
    "empties-between-two-fetches": ask(f"own, source = {FETCHES}", "truncate(own, 0)", FETCHES, *APPENDS_ALL),
    "marks-and-then-tests-the-controller": action(
        "ask(me: Replica)", WAITS, "require(state.quorum.leader == me)", "own.high_watermark = 0"
    ),
    "storage-marks-a-restart": after("truncate(own, 0)", WAITS),
    "after-the-request": (COPIES, block(WAITS, COPIES, GOES_ON)),
    "only-tests": action("ask(me: Replica)", WAITS, "require(me not in state.quorum.fenced)", GOES_ON),
    "asks-nobody": action("ask(me: Replica)", WAITS, "own.high_watermark = 0", GOES_ON),
    "default": action("ask(me: Replica)", WAITS, "if me in state.quorum.fenced:", f"    {GOES_ON}"),
    "default-after-a-record": after(COPIES, WAITS, "if len(own.log) < len(source.log):", f"    {GOES_ON}"),
    "default-after-the-answer": action(
        "ask(me: Replica)", "is_fenced = me in state.quorum.fenced", WAITS, "if is_fenced:", f"    {GOES_ON}"
    ),
    "cleared-by-the-controller": after(ACCEPTS, "state.replicas[leader].waiting = False"),
}


def list_waits():
    bounds = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2 }"
    for name, edits in WAITING.items():
        yield name, Design((*FLAG, *edits), bounds, machine=name)


# Registrations


GREETINGS = {
    "greets": ("peer.hints.add(me)",),
    "clears": ("peer.hints.discard(me)",),
    "takes-a-hint": ("missed = me in peer.hints", "peer.hints.discard(me)", "own.truncating = missed"),
    "tells-the-controller-first": ("state.quorum.eligible.discard(me)", "peer.hints.add(me)"),
    "records-history-first": ("peer.seen.add(me)", "own.truncating = True", "peer.hints.add(me)"),
}
IS_DOWN, IS_FENCED = "require(me != other, not own.up)", "require(me != other, not own.up, me in state.quorum.fenced)"
NAMES_PEER = "peer = state.replicas[other]"


def list_greetings():
    edits = *field("Broker", "hints: set[Replica]", "seen: set[Replica]"), *after(WRITES, "require(not own.hints)")
    for name, lines in GREETINGS.items():
        yield name, Design((*edits, *ask(IS_FENCED, REGISTERS, NAMES_PEER, *lines, *RESETS)), THREE)

    greets, withdraws = "peer.hints.add(me)", "peer.proposal.stands = False"
    for name, line in {"then-an-offset": "peer.positions[me] = len(own.log)", "then-a-reset": withdraws}.items():
        yield name, Design((*HINTS, *ask(IS_DOWN, REGISTERS, NAMES_PEER, greets, line)), THREE)

    lines = "if state.quorum.eligible:", f"    {withdraws}", REGISTERS, greets, withdraws
    yield "between-two-resets", Design((*HINTS, *ask(IS_DOWN, NAMES_PEER, *lines)))


def list_registrations():
    registers = IS_FENCED, "change_isr(state, state.quorum.isr - {me})", "state.quorum.eligible.discard(me)", REGISTERS
    resets_if_known = RESETS[0], "    if each.positions[me] is not None:", f"    {RESETS[1]}"
    last_lines = {"asks": "own.truncating = len(state.replicas[other].log) > 0", "only-registers": "pass"}
    for name, line in last_lines.items():
        yield f"{name}-always", Design(ask(*registers, line, *RESETS), THREE)
        yield f"{name}-if-known", Design(ask(*registers, line, *resets_if_known), THREE)

    download = "truncate(own, 0)", "own.log = state.replicas[other].log"
    signature = "register_uncleanly(state: State, replica: Replica"
    for name, lines in {"registers-first": (REGISTERS, *download), "downloads-first": (*download, REGISTERS)}.items():
        yield f"{name}-new", Design(ask(IS_DOWN, *lines, *RESETS), THREE)
        edits = signature, f"{signature}, other: Replica", REGISTERS, block("require(replica != other)", *lines)
        yield f"{name}-edited", Design(edits, THREE)


# Object stores and history


TAKES_EPOCH = "own.isr, own.epoch_start, own.truncating = state.requests[epoch].isr, len(own.log), False"
UPLOADS, PUBLISHES, NOTES_END = "state.remote = own.log", "state.end = len(own.log)", "own.mark = len(own.log)"
CALLS = {
    "marks-first": action("ask(me: Replica)", NOTES_END, UPLOADS),
    "uploads-first": action("ask(me: Replica)", UPLOADS, NOTES_END),
    "one-upload": action("ask(me: Replica)", "require(not state.remote, own.log)", "state.remote.append(own.log[0])"),
    "two-stores": action("ask(me: Replica)", PUBLISHES, UPLOADS),
    "whole-struct": action("ask(me: Replica)", "state.both = Proposal(isr=own.isr, stands=True)"),
    "one-line-twice": action("ask(me: Replica)", "for each in Replica:", "    state.both.isr.add(each)"),
    "one-reset": action("ask(me: Replica)", 'reset(state, "end", "remote")'),
    "unchanged-cell": (
        *field("Controller", "both: set[Replica]"),
        *after(TAKES_EPOCH, "require(not state.quorum.both)"),
        *ask("state.quorum.both |= {me, other}"),
    ),
    "parts-of-a-struct": action(
        "ask(me: Replica)", "state.both.stands = True", "if own.log:", "    state.both.isr = own.isr"
    ),
    "other-branch": action("ask(me: Replica)", "if own.log:", f"    {NOTES_END}", "else:", f"    {UPLOADS}"),
    "waits": action("ask(me: Replica)", "own.mark = 1", "own.mark = state.end"),
    "reads-first": action("ask(me: Replica)", "end = state.end", "own.mark = 1", "own.mark = end"),
    "controller": action("ask(me: Replica)", "state.quorum.rack = 1", "state.end = 0", by="by=Controller"),
    "in-a-fetch": after(COPIES, NOTES_END, UPLOADS),
    "in-an-announcement": (
        "class Request(Struct):",
        "class Request(Struct):\n    rack: Offset",
        *("Request(leader=leader,", "Request(rack=1, leader=leader,"),
        *after(TAKES_EPOCH, "own.mark = 1", "own.mark = state.requests[epoch].rack"),
    ),
    "in-a-response": after(REGISTERS, "state.quorum.rack = 1", "own.mark = state.quorum.rack"),
    "history": (
        "state.next_record += 1",
        block("own.mark = 1", "state.longest = state.first", "state.next_record += 1"),
    ),
    "own-history": (
        "state.next_record += 1",
        block("own.mark = 1", "own.seen = state.first", "state.next_record += 1"),
    ),
    "two-stores-in-the-controller": action("ask(me: Replica)", "state.quorum.rack = 1", "state.quorum.zone = 1"),
    "work-of-the-controller": action("ask(me: Replica)", "state.quorum.rack = 1", "state.quorum.eligible.discard(me)"),
    "history-last": after("state.next_record += 1", "own.mark = 1", "state.longest = state.end"),
}


def list_calls():
    stores = (
        *field("State", REMOTE, "end: Offset", "both: Proposal", "longest: Offset", "first: Offset"),
        *(*field("Broker", "mark: Offset", "seen: Offset"), *field("Controller", "rack: Offset", "zone: Offset")),
        *after(ELECTS, "require(state.end <= len(state.remote), not state.both.isr, not state.both.stands)"),
        *after(JOINS, "require(own.mark <= state.quorum.rack, state.quorum.zone == 0)"),
    )
    for name, edits in CALLS.items():
        yield name, Design((*edits, *stores), THREE)


def list_histories():
    for owner, variable in {"State": "end", "Controller": "quorum.end"}.items():
        lines = NOTES_END, f"state.{variable} = len(own.log)"
        uploads = {"edited": after(COMMITS, *lines), "new": action("upload(me: Replica)", "require(own.up)", *lines)}
        for kind, upload in uploads.items():
            name = f"{kind}-{owner.lower()}"
            edits = *field(owner, "end: Offset"), *MARK, *upload, *with_invariant(f"own.mark <= state.{variable}")
            yield name, Design(edits)
            yield f"{name}-declared", Design(edits, declare(f"history:{variable}"))
            yield f"{name}-at-3", Design(edits, strictness=3)

    edits = (
        *field("State", REMOTE),
        *after(RAISES, UPLOADS),
        *after(WRITES, "require(len(state.remote) <= len(own.log))"),
        *with_invariant("len(state.remote) == 0 or state.remote[0].id in state.acknowledged"),
    )
    yield "read-in-part", Design(edits, THREE.replace("records = 1", "records = 2"))


# Torn writes


FLUSHES, DELETES = "own.flushed = len(own.log)", "raise_log_start(own, offset)"
SNAPSHOT = *field("Broker", "snapshot: Offset"), *after(WRITES, "require(own.snapshot <= len(own.log))")
SENDS = "state.net.promise.send(Promise(sender=me, receiver=other))"


def with_promise(*lines):
    kind = "class Promise(Struct):\n    sender: Replica\n    receiver: Replica\n"
    promises = action("promise(me: Replica, other: Replica)", "require(own.up, me != other)", *lines)
    return *SNAPSHOT, *net(kind, "Messages(promise=Promise).per_pair(1)"), *promises


TEARS = {
    "marks-and-then-flushes": (
        f"require(own.up)\n    {FLUSHES}",
        block("require(own.up)", "own.clean = True", FLUSHES),
    ),
    "deletes-and-then-saves": (*SNAPSHOT, *after(DELETES, "own.snapshot = offset")),
    "appends-and-then-flushes": after(COPIES, FLUSHES),
    "flushes-and-then-appends": (COPIES, block(FLUSHES, COPIES)),
    "flushes-and-then-saves": (
        *SNAPSHOT,
        *action("save(me: Replica)", "require(own.up)", FLUSHES, "own.snapshot = own.flushed"),
    ),
    "saves-in-memory": (
        *SNAPSHOT,
        *after(DELETES, "own.snapshot = offset"),
        *after("set_high_watermark(own, own.checkpointed)", "own.snapshot = 0"),
    ),
    "checkpoints-a-new-value-first": (
        "truncate(own, 0)",
        block("own.checkpointed = source.log_start", "truncate(own, 0)"),
    ),
    "small-truncates-and-then-saves": (*SNAPSHOT, *after("own.log.truncate(offset)", "own.snapshot = offset")),
    "small-acknowledges-and-then-saves": (*SNAPSHOT, *after(RAISES, "own.snapshot = offset")),
    "small-saves-and-then-acknowledges": (*SNAPSHOT, *after(COMMITS, "own.snapshot = offset")),
    "small-sends-and-then-saves": with_promise(SENDS, "own.snapshot = len(own.log)"),
    "small-saves-and-then-sends": with_promise("own.snapshot = len(own.log)", SENDS),
    "proposes-and-then-flushes": after("own.proposal = Proposal(isr=isr, stands=True)", FLUSHES),
    "small-responds-and-then-saves": (*SNAPSHOT, *after(COPIES, "source.snapshot = offset")),
    "small-responds-in-a-new-action": (*SNAPSHOT, *ask(CONNECTS, ASKS_FOR_LOG_END, "source.snapshot = 1")),
    "small-responds-with-a-new-value": (
        *SNAPSHOT,
        *after(
            NOTES,
            "at = number(source.positions[follower])",
            "require(own.up)",
            "own.epoch_start = at",
            "source.snapshot = 1",
        ),
    ),
    "small-saves-and-then-responds": (*SNAPSHOT, *after(NOTES, "source.snapshot = len(own.log)")),
    "messages-saves-after-a-restart": (
        *SNAPSHOT,
        *after("register(state, replica)\n    elect(state, successor)", "state.replicas[replica].snapshot = 1"),
    ),
    "messages-only-a-guard": after(WRITES, "require(own.up)"),
    "small-lowers-what-is-on-disk": (
        *(*SNAPSHOT, *action("flush(me: Replica)", "require(own.up)", "own.snapshot = len(own.log)")),
        *after("own.log.truncate(offset)", "own.snapshot = min(own.snapshot, offset)"),
        *("require(own.up, kept <=", "require(own.up, own.snapshot <= kept, kept <="),
    ),
    "truncates": action("drop(me: Replica)", "require(own.up)", DROPS_TAIL),
}


def list_tears():
    for name, edits in TEARS.items():
        yield name, Design(edits, machine=name if name.startswith(("small", "messages")) else "storage")

    marks = action("mark(me: Replica)", "require(own.up)", NOTES_END, FLUSHES)
    edits = *MARK, *marks, *with_invariant("own.mark <= own.flushed")
    yield "history", Design(edits, machine="storage")
    yield "declared-history", Design(edits, declare("history:replicas.mark"), "storage")
    yield "declared-prompt-disk", Design(edits, declare("shortcut:prompt-disk"), "storage")


_GROUPS = {
    "response": list_responses,
    "question": list_questions,
    "replay": list_replays,
    "exchange": list_exchanges,
    "wait": list_waits,
    "greeting": list_greetings,
    "registration": list_registrations,
    "call": list_calls,
    "history": list_histories,
    "tear": list_tears,
}
DESIGNS = {f"{group}-{name}": design for group, list_designs in _GROUPS.items() for name, design in list_designs()}


def describe_guesses(design):
    """Write the design to `mine/`, and return what the checker derives from it without a search."""
    spec = load(design.edits, design.keys, design.strictness, design.machine)
    bounds = [undoing.bound for undoing in spec._edits.list_undoings()]
    version = spec._resized(dict.fromkeys(bounds, 1)).protocol()
    changes = {}
    for step in version.steps:
        if "__lost_" in step.action:
            values = ((version.cells[update.cell], update.value) for update in step.updates)
            variables = (cell.path._variable for cell, value in values if value is not cell.read())
            changes.setdefault(step.action, set()).update(variables)
    return {
        "bounds": ", ".join(bounds),
        "actions": {name: " ".join(sorted(variables)) for name, variables in changes.items()},
        "content_hash": version.content_hash,
        "open": list_open_names(spec),
    }


def record_guesses():
    guesses = {}
    for name, design in DESIGNS.items():
        with TemporaryDirectory() as folder, chdir(folder):
            guesses[name] = describe_guesses(design)
    RECORD.write_text(json.dumps(guesses, indent=1) + "\n", encoding="utf-8")


if __name__ == "__main__":
    record_guesses()
