"""Tells Java properties from other formats, so that `assess` and `disk` can refuse a file or choose another reader.

Any text is valid Java properties, so a parser finds `min.insync.replicas: 2` in a YAML file and misses what surrounds
it. Other formats are therefore recognised by their structure, and other programs' properties by their keys.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from pathlib import PurePath
from typing import Final

from tidegauge.checker.study.operations.configuration import PropertyEntry, parse_entries
from tidegauge.model.errors import SourceLocation, UsageError

YAML: Final = "YAML"
JSON: Final = "JSON"
ENV: Final = "an env file"
_HELM_VALUES: Final = "a Helm chart's values"
UNKNOWN: Final = "text in an unknown format"
_INI: Final = "an INI or TOML file"
_SPRING: Final = "a Spring application's configuration"

#: Keys that only a broker or a controller has. Kafka Connect and others have `listeners` too.
NODE_KEYS: Final = ("process.roles", "node.id", "broker.id", "log.dirs", "log.dir", "zookeeper.connect")

#: For each format, a pattern for a line that no properties file has.
_TELLTALE_LINES: Final = {
    "a template": r"\{\{|\{%|<%|%\{",
    "Markdown": r"```",
    "XML": r"<[?!]?[A-Za-z-][^<>]*>",
    "Terraform": r'(?:(?:resource|data|module|variable|provider|output)\s+"|(?:terraform|locals)\s*\{)|\w+\s*=\s*<<',
    "a script": r"(?:cat|tee|sudo|docker|podman|kubectl|echo|sed)\s+[^\s=:]",
    "a Dockerfile": r"FROM\s+[\w$]",
    "a log": r".*\b(?:Kafka|Producer|Consumer)Config values:",
    _INI: r"\[\[?[A-Za-z][\w .:\"-]*\]\]?\s*$",
    "a file with nested blocks, such as HCL or HOCON": r"[\w.\"-]+\s*[=:]?\s*\{\s*$",
}
#: Keys of other programs, which pass settings on to Kafka by rules of their own.
_OTHER_PROGRAM_KEYS: Final = {
    _SPRING: r"spring\..*",
    "a MirrorMaker configuration": r"clusters|[\w.-]+->.*|(?:source|target)\.cluster\..*",
    "a Kafka Connect configuration": r"connector\.class|(?:key|value)\.converter|offset\.storage\..*|plugin\.path",
    "a Schema Registry configuration": r"kafkastore\..*",
    "a ksqlDB configuration": r"ksql\..*",
    "a Quarkus or MicroProfile configuration": r"(?:quarkus|mp\.messaging)\..*",
}
#: The keys by which the top level of a YAML or JSON file shows its program.
_TOP_LEVEL_KEYS: Final = {
    _SPRING: r"spring(?:\..*)?",
    "a Kafka Connect configuration": r"connector\.class",
    _HELM_VALUES: r"replicaCount|(?:full)?nameOverride|extraConfig(?:Yaml)?|overrideConfiguration|kraft|cp-kafka",
}
# A key and its colon, as in `name: kafka`.
_YAML_KEY: Final = re.compile(r"""(?:"[^"]*"|'[^']*'|[^\s=:]+)\s*:(?:\s|$)""")
# A key whose value is on the next lines. It may have an `&anchor`, a `|` or `>` that opens a text, and a comment.
_YAML_PARENT: Final = re.compile(_YAML_KEY.pattern + r"\s*(?:&\S+\s*)?(?:(?P<block>[|>][+-]?)\s*)?(?:#.*)?")
# An environment variable, as in `export KAFKA_NODE_ID=1`.
_VARIABLE: Final = re.compile(r"(?:export\s+)?[A-Z][A-Z0-9]*_\w+\s*[=:]")
# A plausible property: `key=`, `key:`, or a dotted or known key with only a space before its value.
_SETTING: Final = re.compile(r"[\w.$/\[\]-]+\s*[=:]|[\w-]+\.[\w.-]+(?:\s|$)|(?:acks|retries|listeners)\s")
_HELM: Final = re.compile(r'\{\{.*(?:\.Values|\.Release|\.Chart|include ")')
_KAFKA_KEY: Final = re.compile(r"acks|bootstrap\.|min\.insync|unclean\.|default\.replication|log\.flush")
_KAFKA_KEYS_WITHOUT_DOT: Final = ("acks", "retries", "listeners")


@dataclass(frozen=True, slots=True)
class Format:
    """A file's format as a noun phrase, and the first line that shows it.

    `is_tree` is true for YAML or JSON of any program, but not for a Helm template.
    """

    name: str
    where: SourceLocation
    is_tree: bool = False

    def refusal(self, reader: str, instead: str) -> UsageError:
        return UsageError(f"this is {self.name}, which {reader} does not read", where=self.where, instead=instead)


def other_format(text: str, file: str) -> Format | None:
    """Return the format, or None for the properties of a Kafka node or client and for text that shows no format."""
    # Other formats need not have valid \u escapes.
    # Parse any text as properties. An entry's `start` is the raw beginning of its line, with the indentation.
    entries = list(parse_entries(text.replace("\\u", "\\U"), file))
    name, line = next(_find_format_signs(text, entries), ("", 0))
    if name not in (YAML, JSON):
        return Format(name, SourceLocation(file, line)) if name else None
    # For YAML or JSON, try to name the program too: by its keys, or by a file name such as `values-prod.yaml`.
    top_level_keys = [entry.key for entry in entries if not entry.start[0].isspace()]
    keys = re.findall(r'"([\w.]{1,40})"\s*:', text) if name == JSON else top_level_keys
    name = next(
        (
            name
            for name, pattern in _TOP_LEVEL_KEYS.items()
            if any(re.fullmatch(pattern, file_key) for file_key in keys)
        ),
        name,
    )
    is_helm_values = name == YAML and "values" in re.split(r"[._-]", PurePath(file).name)
    return Format(_HELM_VALUES if is_helm_values else name, SourceLocation(file, line), is_tree=True)


def _find_format_signs(text: str, entries: Sequence[PropertyEntry]) -> Iterator[tuple[str, int]]:
    """Yield each format that the text shows, with the number of the line, the most telling sign first."""
    if re.match(r"#! ?/", text):
        yield "a script", 1
    if not entries:
        return
    # JSON opens an object or an array, perhaps after a `//` comment. An INI heading such as `[kafka]` does not match.
    if re.match(r'\s*(?://.*\n\s*)?(?:\{\s*(?:["}]|\w+:)|\[\s*[{\["\]])', text):
        yield JSON, entries[0].line
    yaml_line = min(_find_yaml_lines(entries), default=None)
    is_node = any(entry.key in NODE_KEYS for entry in entries)
    for entry in entries:
        if (yaml_line or entry.start.lstrip().startswith("{{")) and _HELM.search(entry.start):
            yield "a Helm template", entry.line
    for name, pattern in _TELLTALE_LINES.items():
        match_start = re.compile(pattern).match
        lines = [entry.line for entry in entries if match_start(entry.start.lstrip())]
        if name == _INI and len(lines) == 1 and is_node:  # Kafka ignores a heading, and one hides nothing
            continue
        if lines and (yaml_line is None or lines[0] < yaml_line):  # YAML may embed any other syntax
            yield name, lines[0]
    if yaml_line:
        yield YAML, yaml_line
    # An env file has over twice as many variables as properties, and none of Kafka's well-known keys.
    variable_lines = [entry.line for entry in entries if _VARIABLE.match(entry.start.lstrip())]
    settings = [entry.key for entry in entries if "." in entry.key or entry.key in _KAFKA_KEYS_WITHOUT_DOT]
    if len(variable_lines) > 2 * len(settings) and not any(
        key in NODE_KEYS or _KAFKA_KEY.match(key) for key in settings
    ):
        yield ENV, variable_lines[0]
    if not is_node:
        yield from _find_non_node_signs(entries)


def _find_yaml_lines(entries: Sequence[PropertyEntry]) -> Iterator[int]:
    """Yield the numbers of the lines that open a YAML document, or a nested mapping, list or text."""
    if entries[0].start.startswith(("---", "%YAML", "- ")) and any(
        _YAML_KEY.search(opening_entry.start) for opening_entry in entries[:2]
    ):
        yield entries[0].line
    for entry, next_entry in pairwise(entries):
        parent = entry.start.lstrip()
        child = next_entry.start.lstrip()
        if parent.startswith("apiVersion:") or (parent.rstrip() == "---" and _YAML_KEY.match(child)):
            yield entry.line
        elif match := _YAML_PARENT.fullmatch(parent):
            # A bare `key:` is also an empty property. It shows YAML only before a list item, or an indented key or
            # text.
            is_deeper = len(next_entry.start) - len(child) > len(entry.start) - len(parent)
            if child.startswith("- ") or (is_deeper and (match["block"] or _YAML_KEY.match(child))):
                yield entry.line


def _find_non_node_signs(entries: Sequence[PropertyEntry]) -> Iterator[tuple[str, int]]:
    """Yield the weaker signs, which count only in a file without any key of a broker or controller."""
    for name, pattern in _OTHER_PROGRAM_KEYS.items():
        yield from ((name, entry.line) for entry in entries if re.fullmatch(pattern, entry.key))
    keys = {entry.key for entry in entries}
    if {"listeners", "bootstrap.servers"} <= keys:
        yield "the configuration of a service that is a client of Kafka", entries[0].line
    # Flat `key: value` lines are valid in both formats. A key without a dot, unlike Kafka's keys, decides for YAML.
    if all(_YAML_KEY.match(entry.start) for entry in entries) and "bootstrap.servers" not in keys:
        yield from (
            (YAML, entry.line) for entry in entries if "." not in entry.key and entry.key not in _KAFKA_KEYS_WITHOUT_DOT
        )
    # If most lines do not even look like settings, this is some other text.
    non_setting_lines = [entry.line for entry in entries if not _SETTING.match(entry.start.lstrip())]
    if 2 * len(non_setting_lines) > len(entries):
        yield UNKNOWN, non_setting_lines[0]
