"""The plan of `disk` as shell commands. They delete no record, and running one twice overwrites no backup."""

from __future__ import annotations

import json
import os
import shlex
from collections.abc import Iterator, Sequence
from itertools import groupby
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker._base.text import count_text, listed
from tidegauge.checker._operations.disk.directories import STAGING
from tidegauge.checker._operations.disk.findings import Copy, Findings, Plan, Step
from tidegauge.checker._operations.disk.judgements import brokers_text

#: Instructions that are not `full` name so many partitions or brokers, and so many folders.
_NAMES = 4
_FOLDERS = 20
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
        return tuple(each for command in self.commands for each in _wrapped(command))


def _wrapped(command: Command) -> Iterator[str]:
    current = command[0]
    for piece in command[1:]:
        is_chained = current.endswith("&&")
        if is_chained or len(current) + 1 + len(piece) > _COLUMNS:
            yield current if is_chained or current.endswith("|") else f"{current} \\"
            current = " "
        current += f" {piece}"
    yield current


def _quoted(word: str) -> str:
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
        self._nodes = {each.path: each.identity.node for each in findings.directories}
        self._unpacked = {each: Path(f"unpacked-{at}") for at, each in enumerate(findings.archives, start=1)}
        self._keep_in = next((each for each in ("", "~/") if not self._is_in_log_directory(each)), "/var/tmp/")

    def _is_in_log_directory(self, folder: str) -> bool:
        """Kafka does not start with a foreign folder in one."""
        real = Path(os.path.realpath(os.path.expanduser(folder)))  # noqa: PTH111  # never raises
        return any(real.is_relative_to(os.path.realpath(each)) for each in self._nodes)

    def _path(self, path: Path) -> str:
        for archive, folder in self._unpacked.items():
            if path.is_relative_to(archive):
                return _quoted(str(folder / path.relative_to(archive)))
        return _quoted(f"./{path}" if str(path).startswith("-") else str(path))

    def _new_folder(self, purpose: str, broker: int) -> str:
        return f'"$(mktemp -d {self._keep_in}{purpose}-{broker}.XXXXXX)"'

    def _again(self) -> Command:
        options = (f"{_quoted(flag)} {_quoted(value)}" if value else flag for flag, value in self._findings.options)
        return ("tidegauge disk", *map(self._path, self._findings.given), *options)

    def backups(self) -> Iterator[Instruction]:
        """An abridged list must still cover everything, so it names whole log directories."""
        folders = self._plan.backups
        if self._unpacked:
            yield Instruction(
                "The commands work on an unpacked copy. On the brokers, use their own paths.",
                [
                    (f"mkdir {folder} &&", f"tar --force-local -xf {_quoted(str(archive))}", f"-C {folder}")
                    for archive, folder in self._unpacked.items()
                ],
            )
        text = ""
        groups = [(at, list(some)) for at, some in groupby(folders, lambda each: each.parent)]
        if not self._full and len(folders) > _FOLDERS:
            text = f"These log directories, or the {len(folders):,} folders in them that --verbose lists:"
            groups = [(directory, [directory]) for directory, _ in groups]
        new = self._new_folder
        commands = [("cp -RLp", *map(self._path, some), new("backup", self._nodes[at])) for at, some in groups]
        yield Instruction(text if folders else "No folder is left to back up.", commands)

    def steps(self) -> Iterator[Instruction]:
        plan = self._plan
        if plan.copies:
            yield self._copies(plan.copies)
            text = "Run disk again. It must list no more copies; if its plan differs, follow that one."
            yield Instruction(text, [self._again()])
        yield self._controllers(plan)
        if plan.unfenced:
            yield Instruction(
                "Run disk again, with the controllers' current directories, until every broker is fenced (not yet:"
                f" {brokers_text(plan.unfenced)}). Then follow its plan, since fencing changes who can be elected.",
                [self._again()],
            )
        yield from self._brokers(plan)
        if plan.not_given:
            text = f"Before starting {brokers_text(plan.not_given)}, run disk again with their log directories too."
            yield Instruction(text, [(*self._again(), "DIR...")])
        for broker, rows in groupby(plan.rebuild, lambda each: each[0]):
            yield from self._rebuild(broker, [folder for _, folder in rows])
        yield Instruction("Keep the backups at least until this lists no partition.", [_UNDER_REPLICATED])

    def _copies(self, copies: Sequence[Copy]) -> Instruction:
        shown = copies if self._full else copies[:_FOLDERS]
        text = f"With every broker stopped, copy {count_text(len(copies), 'partition folders')}. Do so as root or as"
        text += " Kafka's user. The old folders are moved aside, and Kafka rebuilds the indexes."
        text += " If a command fails or is interrupted, run disk again."
        text += f" These are the first {len(shown)}; see --verbose." if len(shown) < len(copies) else ""
        return Instruction(text, list(map(self._copy, shown)))

    def _copy(self, copy: Copy) -> Command:
        """Without its indexes Kafka recovers a segment, whatever the target's shutdown marker and recovery point say
        (LogLoader.loadSegmentFiles, 4.3.1). A partial copy could pass for a replica, so it gets its name last."""
        staging = copy.target.with_name(STAGING)
        source, target, new = map(self._path, (copy.source, copy.target, staging))
        check = (f"test ! -e {target} &&",) if copy.is_new else ()
        cut: Command = ()
        if copy.torn:
            segment, valid_size = copy.torn
            cut = (f"truncate -s {valid_size}", f"{self._path(staging / segment)} &&")
        prepare = (f"mkdir {new} &&", f"cp -RLpT {source}", f"{new} &&", *cut, f"rm -f {new}/*index &&")
        aside = () if copy.is_new else (f"mv {target}", f"{self._new_folder('replaced', copy.to_broker)} &&")
        return (*check, *prepare, *aside, f"mv -T {new}", target)

    def _controllers(self, plan: Plan) -> Instruction:
        text = "Start only the controllers, unless they are running. From here on, use your own properties files,"
        text += " and for HOST:PORT the address of a started broker."
        commands = []
        if plan.has_own_controllers:
            commands.append(_start("controller"))
        if plan.combined:
            text += f" For each combined node ({listed([str(node) for node in plan.combined])}), use a copy of its"
            text += " properties with process.roles=controller and only the controller listener."
        return Instruction(text, [*commands, *(_start(f"controller-{node}") for node in plan.combined)])

    def _brokers(self, plan: Plan) -> Iterator[Instruction]:
        waiting: list[int] = []
        for step in plan.steps:
            waiting.append(step.broker)
            if step.elect or step is plan.steps[-1]:
                shown = waiting if self._full or len(waiting) <= _NAMES else waiting[:1]
                text = f"Start broker {', then '.join(map(str, waiting))}."
                text += f" Wait until {'it' if len(waiting) == 1 else 'each'} is unfenced."
                text += " For the first:" if len(shown) < len(waiting) else ""
                yield Instruction(text, [each for at in shown for each in _started(at, stop=at in plan.combined)])
                waiting = []
            if step.elect:
                yield self._election(step)

    def _election(self, step: Step) -> Instruction:
        text = f"Request an unclean election for {count_text(len(step.elect), 'partitions')}."
        parts = [(topic, int(number)) for topic, _, number in (name.rpartition("-") for name in step.elect)]
        if len(parts) <= _NAMES:
            return Instruction(text, [(*_ELECT, f"--topic {_quoted(each)}", f"--partition {at}") for each, at in parts])
        elect = (*_ELECT, f"--path-to-json-file {election_file(step)}")
        if not self._full:
            return Instruction(f"{text} Get the file beforehand, from --report or --verbose.", [elect])
        rows = [json.dumps({"topic": topic, "partition": number}) for topic, number in parts]
        words = ['{"partitions": [', *(f"{row}," for row in rows[:-1]), rows[-1], "]}"]
        return Instruction(text, [("printf %s", *map(_quoted, words), f"> {election_file(step)}"), elect])

    def _rebuild(self, broker: int, folders: Sequence[Path]) -> Iterator[Instruction]:
        """A step ends wherever the operator must check something, since steps are pasted whole."""
        topics = sorted({folder.name.rpartition("-")[0] for folder in folders})
        yield Instruction(
            f"Replication does not repair {count_text(len(folders), 'replicas')} of broker {broker}. Before you rebuild"
            " any, wait until this lists no partition.",
            [_UNDER_REPLICATED],
        )
        yield Instruction(
            f"Stop broker {broker}. Go on only if other brokers then lead those partitions; otherwise restart it.",
            [*_stop(broker, "broker"), *((*_DESCRIBE, f"--topic {_quoted(each)}") for each in topics)],
        )
        moves = ((f"mv {self._path(each)}", self._new_folder("replaced", broker)) for each in folders)
        yield Instruction(f"Move the folders away, and start broker {broker}.", [*moves, *_started(broker, stop=False)])


def _start(name: str) -> Command:
    return (f"kafka-server-start.sh -daemon {name}.properties",)


def _stop(node: int, role: str) -> Iterator[Command]:
    """Kafka's script only sends a signal."""
    yield (f"kafka-server-stop.sh --node-id={node}",)
    yield (f"while pgrep -f 'kafka[.]Kafka .*{role}-{node}.properties';", "do sleep 1; done")


def _started(broker: int, *, stop: bool) -> Iterator[Command]:
    """The metadata that clients get lists only unfenced brokers."""
    if stop:
        yield from _stop(broker, "controller")
    yield _start(f"broker-{broker}")
    yield ("until kafka-broker-api-versions.sh", f"{_SERVER} |", f"grep -F '(id: {broker} '; do sleep 1; done")
