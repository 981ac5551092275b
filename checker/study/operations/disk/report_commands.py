"""Turns the restart plan of `tidegauge disk` into instructions with shell commands, which the reports print.

The operator backs up folders, copies good replicas over bad replicas, starts the controllers and then the brokers in
order, and rebuilds what replication will not repair. The commands delete no record, and running a command twice
overwrites no backup. `findings.repair` is the plan with copies, if that saves more than `findings.plan`.
"""

from __future__ import annotations

import json
import os
import shlex
from collections.abc import Iterator, Sequence
from itertools import groupby
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker.base.text import count_text, listed
from tidegauge.checker.study.operations.disk.directories import UNFINISHED_COPY
from tidegauge.checker.study.operations.disk.findings import Copy, Findings, Plan, Step
from tidegauge.checker.study.operations.disk.judgements import brokers_text

#: Abridged instructions name at most this many partitions or brokers, and this many folders.
_MAX_NAMES = 4
_MAX_FOLDERS = 20
_COLUMNS: Final = 73  # with the margin and a continuation mark, 80
_SERVER: Final = "--bootstrap-server HOST:PORT"
_DESCRIBE: Final = ("kafka-topics.sh", _SERVER, "--describe")
_UNDER_REPLICATED: Final = (*_DESCRIBE, "--under-replicated-partitions")
_ELECT: Final = ("kafka-leader-election.sh", _SERVER, "--election-type UNCLEAN")

#: Shell text, in pieces between which a line may break.
Command = tuple[str, ...]


class Instruction(NamedTuple):
    text: str
    commands: Sequence[Command] = ()

    @property
    def lines(self) -> tuple[str, ...]:
        return tuple(line for command in self.commands for line in _wrap_command(command))


def _wrap_command(command: Command) -> Iterator[str]:
    line = command[0]
    for piece in command[1:]:
        is_chained = line.endswith("&&")
        if is_chained or len(line) + 1 + len(piece) > _COLUMNS:
            yield line if is_chained or line.endswith("|") else f"{line} \\"
            line = " "
        line += f" {piece}"
    yield line


def _quote(word: str) -> str:
    """Reports escape control characters, so these are written in the shell's own notation."""
    if word.isprintable():
        return shlex.quote(word)
    return "$'" + "".join(f"\\x{byte:02x}" for byte in os.fsencode(word)) + "'"


def election_file(step: Step) -> str:
    return f"elect-after-broker-{step.broker}.json"


class Commands:
    """The instructions for one cluster. Unless `full`, long lists are abridged, and say so."""

    def __init__(self, findings: Findings, full: bool) -> None:
        self._findings = findings
        self._full = full
        self._plan = findings.repair or findings.plan
        self._nodes = {directory.path: directory.identity.node for directory in findings.directories}
        self._unpacked = {
            archive: Path(f"unpacked-{number}") for number, archive in enumerate(findings.archives, start=1)
        }
        self._backup_root = next(
            (folder for folder in ("", "~/") if not self._is_in_log_directory(folder)), "/var/tmp/"
        )

    def _is_in_log_directory(self, folder: str) -> bool:
        """Whether the folder is unfit for backups: Kafka does not start with a foreign folder in a log directory."""
        real_path = Path(os.path.realpath(os.path.expanduser(folder)))  # noqa: PTH111  # never raises
        return any(real_path.is_relative_to(os.path.realpath(directory)) for directory in self._nodes)

    def _quote_path(self, path: Path) -> str:
        for archive, folder in self._unpacked.items():
            if path.is_relative_to(archive):
                return _quote(str(folder / path.relative_to(archive)))
        return _quote(f"./{path}" if str(path).startswith("-") else str(path))

    def _new_folder(self, purpose: str, broker: int) -> str:
        return f'"$(mktemp -d {self._backup_root}{purpose}-{broker}.XXXXXX)"'

    def _rerun_command(self) -> Command:
        options = (f"{_quote(flag)} {_quote(value)}" if value else flag for flag, value in self._findings.options)
        return ("tidegauge disk", *map(self._quote_path, self._findings.given), *options)

    def backups(self) -> Iterator[Instruction]:
        """An abridged list must still cover everything, so it names whole log directories."""
        folders = self._plan.backups
        if self._unpacked:
            yield Instruction(
                "The commands work on an unpacked copy. On the brokers, use their own paths.",
                [
                    (f"mkdir {folder} &&", f"tar --force-local -xf {_quote(str(archive))}", f"-C {folder}")
                    for archive, folder in self._unpacked.items()
                ],
            )
        text = ""
        groups = [(directory, list(members)) for directory, members in groupby(folders, lambda folder: folder.parent)]
        if not self._full and len(folders) > _MAX_FOLDERS:
            text = f"These log directories, or the {len(folders):,} folders in them that --verbose lists:"
            groups = [(directory, [directory]) for directory, _ in groups]
        new_folder = self._new_folder
        commands = [
            ("cp -RLp", *map(self._quote_path, members), new_folder("backup", self._nodes[directory]))
            for directory, members in groups
        ]
        yield Instruction(text if folders else "No folder is left to back up.", commands)

    def steps(self) -> Iterator[Instruction]:
        plan = self._plan
        if plan.copies:
            yield self._describe_copies(plan.copies)
            text = "Run disk again. It must list no more copies; if its plan differs, follow that one."
            yield Instruction(text, [self._rerun_command()])
        yield self._describe_controller_start(plan)
        if plan.unfenced:
            yield Instruction(
                "Run disk again, with the controllers' current directories, until every broker is fenced (not yet:"
                f" {brokers_text(plan.unfenced)}). Then follow its plan, since fencing changes who can be elected.",
                [self._rerun_command()],
            )
        yield from self._describe_broker_starts(plan)
        if plan.not_given:
            text = f"Before starting {brokers_text(plan.not_given)}, run disk again with their log directories too."
            yield Instruction(text, [(*self._rerun_command(), "DIR...")])
        for broker, rows in groupby(plan.rebuild, lambda row: row[0]):
            yield from self._describe_rebuild(broker, [folder for _, folder in rows])
        yield Instruction("Keep the backups at least until this lists no partition.", [_UNDER_REPLICATED])

    def _describe_copies(self, copies: Sequence[Copy]) -> Instruction:
        shown_copies = copies if self._full else copies[:_MAX_FOLDERS]
        text = f"With every broker stopped, copy {count_text(len(copies), 'partition folders')}. Do so as root or as"
        text += " Kafka's user. The old folders are moved aside, and Kafka rebuilds the indexes."
        text += " If a command fails or is interrupted, run disk again."
        text += f" These are the first {len(shown_copies)}; see --verbose." if len(shown_copies) < len(copies) else ""
        return Instruction(text, list(map(self._copy_command, shown_copies)))

    def _copy_command(self, copy: Copy) -> Command:
        """Return the command that replaces a replica. A partial copy could pass for a replica, so it is renamed last.

        Deleting the indexes makes Kafka recover the segments, whatever the target's shutdown marker and recovery point
        say (LogLoader.loadSegmentFiles, 4.3.1).
        """
        temp_folder = copy.target.with_name(UNFINISHED_COPY)
        source, target, temp = map(self._quote_path, (copy.source, copy.target, temp_folder))
        trim_torn_tail: Command = ()
        # The source ends in an incomplete batch, which the copy must not have.
        if copy.torn:
            segment, valid_size = copy.torn
            trim_torn_tail = (f"truncate -s {valid_size}", f"{self._quote_path(temp_folder / segment)} &&")
        prepare = (f"mkdir {temp} &&", f"cp -RLpT {source}", f"{temp} &&", *trim_torn_tail, f"rm -f {temp}/*index &&")
        rename = (f"mv -T {temp}", target)
        if copy.is_new:
            return (f"test ! -e {target} &&", *prepare, *rename)
        move_aside = (f"mv {target}", f"{self._new_folder('replaced', copy.to_broker)} &&")
        return (*prepare, *move_aside, *rename)

    def _describe_controller_start(self, plan: Plan) -> Instruction:
        text = "Start only the controllers, unless they are running. From here on, use your own properties files,"
        text += " and for HOST:PORT the address of a started broker."
        commands = []
        if plan.has_own_controllers:
            commands.append(_start_command("controller"))
        if plan.combined:
            text += f" For each combined node ({listed([str(node) for node in plan.combined])}), use a copy of its"
            text += " properties with process.roles=controller and only the controller listener."
        return Instruction(text, [*commands, *(_start_command(f"controller-{node}") for node in plan.combined)])

    def _describe_broker_starts(self, plan: Plan) -> Iterator[Instruction]:
        """Yield one instruction for each run of starts, up to a step that names partitions for an unclean election."""
        brokers: list[int] = []
        for step in plan.steps:
            brokers.append(step.broker)
            if step.elect or step is plan.steps[-1]:
                shown_brokers = brokers if self._full or len(brokers) <= _MAX_NAMES else brokers[:1]
                text = f"Start broker {', then '.join(map(str, brokers))}."
                text += f" Wait until {'it' if len(brokers) == 1 else 'each'} is unfenced."
                text += " For the first:" if len(shown_brokers) < len(brokers) else ""
                yield Instruction(
                    text,
                    [
                        command
                        for broker in shown_brokers
                        for command in _start_and_wait(broker, stop=broker in plan.combined)
                    ],
                )
                brokers = []
            if step.elect:
                yield self._describe_election(step)

    def _describe_election(self, step: Step) -> Instruction:
        text = f"Request an unclean election for {count_text(len(step.elect), 'partitions')}."
        partitions = [(topic, int(number)) for topic, _, number in (name.rpartition("-") for name in step.elect)]
        if len(partitions) <= _MAX_NAMES:
            return Instruction(
                text, [(*_ELECT, f"--topic {_quote(topic)}", f"--partition {number}") for topic, number in partitions]
            )
        elect = (*_ELECT, f"--path-to-json-file {election_file(step)}")
        if not self._full:
            return Instruction(f"{text} Get the file beforehand, from --report or --verbose.", [elect])
        rows = [json.dumps({"topic": topic, "partition": number}) for topic, number in partitions]
        words = ['{"partitions": [', *(f"{row}," for row in rows[:-1]), rows[-1], "]}"]
        return Instruction(text, [("printf %s", *map(_quote, words), f"> {election_file(step)}"), elect])

    def _describe_rebuild(self, broker: int, folders: Sequence[Path]) -> Iterator[Instruction]:
        """A step ends wherever the operator must check something, since steps are pasted whole."""
        topics = sorted({folder.name.rpartition("-")[0] for folder in folders})
        yield Instruction(
            f"Replication does not repair {count_text(len(folders), 'replicas')} of broker {broker}. Before you rebuild"
            " any, wait until this lists no partition.",
            [_UNDER_REPLICATED],
        )
        yield Instruction(
            f"Stop broker {broker}. Go on only if other brokers then lead those partitions; otherwise restart it.",
            [*_stop_and_wait(broker, "broker"), *((*_DESCRIBE, f"--topic {_quote(topic)}") for topic in topics)],
        )
        moves = ((f"mv {self._quote_path(folder)}", self._new_folder("replaced", broker)) for folder in folders)
        yield Instruction(
            f"Move the folders away, and start broker {broker}.", [*moves, *_start_and_wait(broker, stop=False)]
        )


def _start_command(name: str) -> Command:
    return (f"kafka-server-start.sh -daemon {name}.properties",)


def _stop_and_wait(node: int, role: str) -> Iterator[Command]:
    """Stop the node and wait for its exit, since Kafka's script only sends a signal."""
    yield (f"kafka-server-stop.sh --node-id={node}",)
    yield (f"while pgrep -f 'kafka[.]Kafka .*{role}-{node}.properties';", "do sleep 1; done")


def _start_and_wait(broker: int, *, stop: bool) -> Iterator[Command]:
    """Start the broker and wait until clients see it, which means that it is unfenced. With `stop`, first stop the
    node, which has run as a controller only.
    """
    if stop:
        yield from _stop_and_wait(broker, "controller")
    yield _start_command(f"broker-{broker}")
    yield ("until kafka-broker-api-versions.sh", f"{_SERVER} |", f"grep -F '(id: {broker} '; do sleep 1; done")
