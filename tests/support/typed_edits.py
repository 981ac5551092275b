"""Edits of the typed machines, as pairs of old and new text. A name that starts with `messages-` is for that one."""

import json
import re
from pathlib import Path
from textwrap import dedent

from corpus import FOLDER

from tidegauge.checker.commands.new.start import start_machine
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec

SMALL = "bounds = { log_size = 2, records = 2, epochs = 3, crashes = 1, losses = 1 }"


def project(name, edits=(), spec=None):
    """Writes `mine/`, and returns its machine."""
    start_machine(Path("mine"), messages=name.startswith("messages"), storage=name.startswith("storage"))
    file = Path("mine/machine.py")
    text = file.read_text(encoding="utf-8")
    for old, new in zip(edits[::2], edits[1::2], strict=True):
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    file.write_text(text, encoding="utf-8")
    if spec is not None:
        file.with_suffix(".toml").write_text(f'protocol = "machine.py"\n{spec}\n', encoding="utf-8")
    return file


def declare_differences(file):
    """Declare every restriction and durable variable of `mine/`, and return its machine."""
    spec = load_spec(file)
    lists = {"restricts": design_of(spec).restricted, "durable": get_edits(spec).fault_model().durable_variables()}
    text = re.sub(r"(?m)^(restricts|durable) = .*\n", "", file.with_suffix(".toml").read_text(encoding="utf-8"))
    declarations = "".join(f"{key} = {json.dumps(names)}\n" for key, names in lists.items())
    file.with_suffix(".toml").write_text(declarations + text, encoding="utf-8")
    return file


def redesign(name):
    """The hunks of `tests/designs/NAME.diff`."""
    text = (FOLDER / f"{name}.diff").read_text(encoding="utf-8")
    hunks = re.split(r"(?m)^@@.*\n", text)[1:]
    return tuple(
        "".join(line[1:] for line in each.splitlines(True) if line[0] != sign) for each in hunks for sign in "+-"
    )


def after(old, *lines):
    return old, "\n    ".join((old, *lines))


def field(owner, *lines):
    return after(
        {"Broker": "up: bool", "Controller": "eligible: set[Replica]", "State": "quorum: Controller"}[owner], *lines
    )


def action(head, *lines, by="by=Broker"):
    """`own` is the broker of the first parameter."""
    name, first = head.split("(")[0], head.split("(")[1].split(":")[0]
    own = [f"own = state.replicas[{'m.receiver' if first == 'm' else first}]"] * any("own" in each for each in lines)
    code = "\n    ".join((f"@action({by})\ndef {head.replace('(', '(state: State, ', 1)} -> None:", *own, *lines))
    return "\nactions = [", f"\n{code}\n\n\nactions = [{name},"


def net(classes, kinds):
    return (
        *("import Annotated", "import Any, Literal, Annotated"),
        *("from tidegauge.model.plain", "from tidegauge.model.language import Messages\nfrom tidegauge.model.plain"),
        *("class State(", f"{dedent(classes)}\n\nclass State("),
        *field("State", f"net: Any = {kinds}"),
    )


JOINS = "require(number(own.positions[follower]) >= max(own.high_watermark, own.epoch_start))"
COMMITS = "require(all(number(own.positions[each]) > offset for each in (own.isr | own.proposal.isr) - {leader}))"
RAISES = "own.high_watermark = offset + 1"
WRITES = "not own.log.is_full, state.next_record < records)"
ELECTS = "require(replica in candidates(state))"
COPIES = "append(own, source.log[offset].id, source.log[offset].epoch)"
NOTES = "source.positions[follower] = len(own.log)"
CRASHES = "truncate(own, kept)"
TAKES_OVER = "state.requests[epoch].isr = set()"
ACCEPTS = "require(would_accept(state, state.replicas[leader]))"
ACCEPTS_PENDING = 'require(own.isr_response == "pending", would_accept(state, own))'
NOTES_LATE = "note_fetch(source, follower, number(fetch.last_epoch), fetch.offset)"
NOTES_TIMELY = "note_fetch(source, follower, policy.epoch_asked_by(own), len(own.log))"
SHORTCUT = "require(has_partition_epoch(state, leader))"
IN_PROPOSAL = (*after("stands: bool", "committed: Offset"), "stands=True", "stands=True, committed=own.high_watermark")


def forgotten(name):
    """By a new epoch and by a crash."""
    return (
        *after("own.leader, own.leader_epoch = leader, epoch", f'reset(own, "{name}")'),
        *after(CRASHES, f'reset(own, "{name}")'),
    )


def probes(faults="", end="len(own.log)", is_noted=True):
    classes = """
    class Probe(Struct):
        sender: Replica
        receiver: Replica
        epoch: Epoch

    class LogEnd(Struct):
        sender: Replica
        receiver: Replica
        epoch: Epoch
        end: Offset
    """
    noted = action(
        "note_log_end(m: LogEnd)",
        *("require(own.up)", "state.net.log_end.discard(m)"),
        *("if own.leader_epoch == m.epoch:", "    own.positions[m.sender] = m.end"),
    )
    return (
        *net(classes, f"Messages(probe=Probe, log_end=LogEnd){faults}"),
        *action(
            "send_probe(leader: Replica)",
            "require(own.leader == leader, own.leader_epoch is not None)",
            "state.net.probe.broadcast(set(Replica) - {leader}, sender=leader, epoch=own.leader_epoch)",
        ),
        *action(
            "answer_probe(m: Probe)",
            *("require(own.leader_epoch == m.epoch, not own.truncating)", "state.net.probe.discard(m)"),
            f"state.net.log_end.send(sender=m.receiver, receiver=m.sender, epoch=m.epoch, end={end})",
        ),
        *(noted if is_noted else ()),
    )


def greeting(faults="", is_resent=False, name="hello"):
    send = f"state.net.{name}.send(sender=follower, receiver=leader)"
    resend = "greet(follower: Replica, leader: Replica)", "require(own.leader == leader, follower != leader)", send
    return (
        *net("class Hello(Struct):\n    sender: Replica\n    receiver: Replica\n", f"Messages({name}=Hello){faults}"),
        *field("Broker", "greeted: set[Replica]"),
        *after("state.replicas[leader].epoch_cache[0] = 0", "state.replicas[leader].greeted = set(Replica)"),
        *after(CRASHES, 'reset(own, "greeted")'),
        *after(JOINS, "require(follower in own.greeted)"),
        *(action(*resend) if is_resent else after('reset(own, "isr", "epoch_start")', send)),
        *action("note(m: Hello)", "require(own.up)", f"state.net.{name}.discard(m)", "own.greeted.add(m.sender)"),
    )
