"""Reads Kafka's properties files for `assess` and `disk`, and resolves settings by Kafka's synonyms and precedence.

These files hold passwords, so only the settings that the caller names are kept. Errors never quote the file: after a
stray backslash, even the value of a harmless setting contains the next line.

The rules were read in Kafka 3.9: KafkaConfigSchema.resolveEffectiveTopicConfig, ServerTopicConfigSynonyms and
ConfigDef.parseType. No other module imports javaproperties.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Final

import javaproperties

from tidegauge.model.errors import SourceLocation, UsageError
from tidegauge.model.sources import decode_bytes, unify_line_ends

MIN_ISR: Final = "min.insync.replicas"
UNCLEAN_ELECTION: Final = "unclean.leader.election.enable"
CLEANUP_POLICY: Final = "cleanup.policy"
REMOTE_STORAGE: Final = "remote.storage.enable"

#: Topic settings and their names in a node's configuration, by priority. Others have the same name in both.
SYNONYMS: Final[Mapping[str, tuple[str, ...]]] = {
    CLEANUP_POLICY: ("log.cleanup.policy",),
    REMOTE_STORAGE: (),
    "flush.messages": ("log.flush.interval.messages",),
    "flush.ms": ("log.flush.interval.ms", "log.flush.scheduler.interval.ms"),
}
SIZE_LIMIT: Final = 2**20

#: What Java's String.trim removes. Python would also remove a no-break space.
_BLANKS: Final = "".join(map(chr, range(33)))
_LONG_TYPED_SETTINGS: Final = ("flush.messages", "log.flush.interval.messages")


class Level(enum.Enum):
    """Where a setting is made, by precedence."""

    TOPIC = "topic"
    NODE = "node"
    CLUSTER = "cluster default"
    STATIC = "static"


@dataclass(frozen=True, slots=True)
class Setting:
    """An unparsed value. The methods parse it as Kafka does, or raise `UsageError`. Print only what they return."""

    name: str
    text: str = field(repr=False)
    where: SourceLocation | None = None
    level: Level = Level.STATIC

    def boolean(self) -> bool:
        return self.choice(("true", "false")) == "true"

    def integer(self, minimum: int = 1) -> int:
        match = re.fullmatch(r"([+-]?)0*([0-9]{1,19})", self.text.strip(_BLANKS))
        if not match or (number := int(match[1] + match[2])) < minimum:
            raise self._invalid(f"a whole number of at least {minimum}")
        if number >= (limit := 2 ** (63 if self.name in _LONG_TYPED_SETTINGS else 31)):
            raise self._invalid(f"a whole number below {limit:,}")
        return number

    def choice(self, allowed: Collection[str]) -> str:
        """Return the value in lower case, which must be among the `allowed` words."""
        word = self.text.strip(_BLANKS).lower()
        if word not in allowed:
            raise self._invalid(" or ".join(allowed))
        return word

    def choices(self, allowed: Collection[str]) -> frozenset[str]:
        """Return the words of a comma-separated list, which must all be `allowed`."""
        return frozenset(replace(self, text=word).choice(allowed) for word in self.text.split(",") if word.strip())

    def _invalid(self, expected: str) -> UsageError:
        if is_placeholder(self.text):
            instead = f"Give the rendered file, or replace the placeholder with {expected}"
            return UsageError(f"{self.name} is a placeholder, not a value", where=self.where, instead=instead)
        advice = f"Write {expected}, without quotes or a trailing comment"
        why = "" if self.text.isascii() else "It has a character that is not ASCII, and may be invisible"
        return UsageError(f"{self.name} has an invalid value", where=self.where, why=why, instead=advice)


def is_placeholder(text: str) -> bool:
    """Whether a shell, Compose, a template engine or a configuration provider of Kafka has yet to fill in the text."""
    return bool(re.search(r"\$[{(\w$]|\{\{|<%|%\{", text))


Settings = Mapping[str, Setting]


def node_names(*names: str) -> tuple[str, ...]:
    """Return the names that these topic settings have in a node's configuration."""
    return tuple(synonym for name in names for synonym in SYNONYMS.get(name, (name,)))


def decode_like_kafka(content: bytes, file: str, relevant_keys: Collection[str]) -> str:
    """The text of a properties file. Raises `UsageError` if its encoding hides a relevant setting from Kafka.

    Utils.loadProps reads ISO-8859-1, in which a byte order mark is the start of the first key.
    """
    text, encoding = decode_bytes(content, "latin-1", errors="replace")
    instead = "If Kafka has these same bytes, that is a fault to fix there. Save the file as UTF-8 without the mark"
    if encoding.startswith("utf-16"):
        message = f"Kafka sees no setting in this file: it is {encoding.upper()}, with a byte order mark"
        raise UsageError(message, where=SourceLocation(file, 1), instead=instead)
    first_entry = next(parse_entries(unify_line_ends(text), file), None) if encoding == "utf-8" else None
    if first_entry and first_entry.line == 1 and first_entry.key in relevant_keys:
        message = f"Kafka never sees {first_entry.key}: the byte order mark before it becomes part of the key"
        raise UsageError(message, where=SourceLocation(file, 1), instead=instead)
    return unify_line_ends(content.decode("latin-1"))


def parse_properties(text: str, file: str, wanted: Collection[str]) -> dict[str, Setting]:
    entries = (entry for entry in parse_entries(text, file) if entry.key in wanted)
    return {entry.key: Setting(entry.key, entry.value, SourceLocation(file, entry.line)) for entry in entries}


@dataclass(frozen=True, slots=True, repr=False)
class PropertyEntry:
    """A key and its value. `start` is how its first line begins, as written."""

    key: str
    value: str
    line: int
    last_line: int
    start: str


def _blank_lone_backslashes(text: str) -> Iterator[str]:
    """For Java a lone backslash continues nothing, so a comment may follow it. javaproperties would join the two."""
    is_continued = False
    for line in text.split("\n"):
        start = "" if is_continued else line.lstrip(" \t\f")
        yield "" if start == "\\" else line
        backslashes = len(line) - len(line.rstrip("\\"))
        is_continued = backslashes % 2 == 1 and start != "\\" and not start.startswith(("#", "!"))


def parse_entries(text: str, file: str) -> Iterator[PropertyEntry]:
    line = 1
    try:
        for element in javaproperties.parse("\n".join(_blank_lone_backslashes(text))):
            if isinstance(element, javaproperties.KeyValue):
                last_line = line + element.source.removesuffix("\n").count("\n")
                yield PropertyEntry(
                    element.key, element.value, line, last_line, element.source[:200].partition("\n")[0]
                )
            line += element.source.count("\n")
    except javaproperties.InvalidUEscapeError:
        raise UsageError(
            "\\u is not followed by four hexadecimal digits",
            where=SourceLocation(file, line),
            instead="Double each backslash that is part of a value",
        ) from None


def resolve(
    name: str,
    *,
    topic: Settings | None = None,
    node: Settings | None = None,
    cluster: Settings | None = None,
    static: Settings | None = None,
) -> Setting | None:
    """Return the effective value of a topic setting, with its level, or None if Kafka's default applies."""
    for level, settings in zip(Level, (topic, node, cluster, static), strict=True):
        for key in (name,) if level is Level.TOPIC else node_names(name):
            if settings and key in settings:
                return replace(settings[key], level=level)
    return None


def effective_min_isr(configured: int, replication_factor: int) -> int:
    """Cap min ISR as ReplicationControlManager.getTopicEffectiveMinIsr does (read in 3.9 and 4.3.1)."""
    return min(configured, replication_factor)
