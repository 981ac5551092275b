"""Prints a difference between Kafka's brokers and the model's for `conform`: the steps, then both sides in a table.

A `question` describes one step. It has the "command" for Kafka, and the model's sentences as "told". The last question
has the brokers before the step as "at", and each broker's differing fields as "parted".
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, Final

from tidegauge.checker.base.text import Line, Piece, Style, faint, grid, labelled, plain, wrapped
from tidegauge.checker.study.operations.conform.comparison import NAMES, NOBODY, Difference, Question


def brokers_lines(version: str, difference: Difference, width: int) -> Iterator[Line]:
    """Yield the numbered steps, then a table of the brokers before the last step, and after it on both sides."""
    number = 0
    for question, _ in difference.before:
        for sentence in question["told"] or _command_sentences(question["command"]):
            number += 1
            yield from wrapped(f"{number}. {sentence}", width, margin="  ")
    yield from wrapped(f"{number + 1}. {_describe_command(difference.question['command'])}:", width, margin="  ")
    if "error" in difference.kafka:
        yield from labelled(f"Kafka {version}", f"throws {difference.kafka['error']}", width, Style.BAD)
        return
    yield from _build_table(version, difference)


def _build_table(version: str, difference: Difference) -> Iterator[Line]:
    """What changed on either side; a sign marks where they differ."""
    heads = ("", "", "before", "the model", f"Kafka {version}")
    rows: list[list[Piece]] = [[faint(head) for head in heads]]
    # The model may allow several results, of which the first is closest to Kafka's.
    sides = (difference.question["at"], difference.model[0], difference.kafka)
    for number, brokers in enumerate(zip(*sides, strict=True)):
        name = NAMES[number]
        differing_fields = difference.question["parted"][number]
        for field, (parts, describe) in _FIELDS.items():
            before, model, kafka = map(describe, brokers)
            if not before == model == kafka:
                sign, style = ("≠", Style.BAD) if set(parts) & set(differing_fields) else ("", Style.PLAIN)
                rows.append([plain(name), plain(field), faint(before), plain(model), (kafka, style), (sign, style)])
                name = ""
    return iter(grid(rows, margin="     "))


# Brokers in words


def _format_log(broker: Mapping[str, Any]) -> str:
    return " ".join(f"m{record}(e{epoch})" for record, epoch in broker["log"]) or "empty"


def _format_epoch_cache(broker: Mapping[str, Any]) -> str:
    return ", ".join(f"e{epoch} from {start}" for epoch, start in broker["epoch_cache"]) or "empty"


def _format_role(broker: Mapping[str, Any]) -> str:
    if broker["leader"] == NOBODY:
        return f"no leader in e{broker['leader_epoch']}"
    verb = "leads" if "isr" in broker else f"follows {NAMES[broker['leader']]} in"
    return f"{verb} e{broker['leader_epoch']}"


def _format_proposal(broker: Mapping[str, Any]) -> str:
    return _format_set(broker["proposal"]) if broker.get("proposal") else "–"


def _format_follower_offsets(broker: Mapping[str, Any]) -> str:
    offsets = {NAMES[int(other)]: offset for other, offset in broker.get("positions", {}).items() if offset != NOBODY}
    return ", ".join(f"{name} from {offset}" for name, offset in offsets.items()) or "–"


def _format_set(brokers: Iterable[int]) -> str:
    return f"{{{', '.join(NAMES[broker] for broker in brokers)}}}"


#: By printed field of a broker: the parts of its description, and the function that formats them.
_FIELDS: Final[dict[str, tuple[tuple[str, ...], Callable[[Mapping[str, Any]], str]]]] = {
    "log": (("log",), _format_log),
    "epoch cache": (("epoch_cache",), _format_epoch_cache),
    "high watermark": (("high_watermark",), lambda broker: str(broker["high_watermark"])),
    "role": (("leader", "leader_epoch"), _format_role),
    "epoch start offset": (("epoch_start",), lambda broker: str(broker.get("epoch_start", "–"))),
    "its ISR": (("isr",), lambda broker: _format_set(broker["isr"]) if "isr" in broker else "–"),
    "proposed ISR": (("proposal",), _format_proposal),
    "follower offsets": (("positions",), _format_follower_offsets),
}


# Commands in words


def _command_sentences(command: Question | None) -> list[str]:
    """Sentences for a command that has no step in the model."""
    if not command:
        return []
    return [f"{_describe_command(command)}, which changes nothing."]


def _describe_command(command: Question) -> str:
    name = NAMES[command["broker"]]
    match command["do"]:
        case "write":
            return f"{name} is sent m{command['record']}"
        case "fetch":
            return f"{name} fetches" if command["answered"] else f"{name} fetches, and the response is lost"
        case "shrink":
            return f"{name} checks the ISR for lagging followers"
        case "answer":
            return f"{name} receives the AlterPartition response"
        case _:
            leader = "no replica" if command["leader"] == NOBODY else NAMES[command["leader"]]
            isr = f" with ISR {_format_set(command['isr'])}" if leader == name else ""
            return f"{name} learns that {'it' if leader == name else leader} leads epoch {command['epoch']}{isr}"
