"""Parses YAML and JSON into trees of text with line numbers, for the readers of Compose files and Strimzi resources.

Only PyYAML's parser runs, so no tag constructs an object. Its messages are dropped, because they quote the file, which
may hold passwords. No other module imports PyYAML.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Final

import yaml

from tidegauge.model.errors import SourceLocation, UsageError

SIZE_LIMIT: Final = 16 * 2**20
DEPTH_LIMIT: Final = 64
#: An alias counts as all that it stands for.
VALUE_LIMIT: Final = 1_000_000

_LOADER: Final = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_STANDARD_TAG: Final = re.compile(r"!|tag:yaml\.org,2002:(?:str|int|bool|float|null|map|seq|merge)")


@dataclass(slots=True, repr=False)
class Tree:
    """A scalar has `text`, a sequence `items`, a mapping `pairs`, and null none of them. An absent key gives null."""

    where: SourceLocation
    text: str | None = None
    items: list[Tree] | None = None
    # a repeated key has several values
    pairs: dict[str, list[Tree]] | None = None
    # whether a scalar is unquoted, so that `yes` may mean true
    is_plain: bool = False
    # whether it has a custom tag, such as !reset
    is_tagged: bool = False
    # the number of values within, with aliases expanded
    size: int = 1
    #: Where each key of a mapping is.
    places: dict[str, SourceLocation] | None = None

    def __bool__(self) -> bool:
        return (self.text, self.items, self.pairs) != (None, None, None)

    def __getitem__(self, key: str) -> Tree:
        """Raises `UsageError` unless this is a mapping or null, or if the key has two values."""
        value, *duplicates = self.mapping().get(key) or [Tree(self.where)]
        for duplicate in duplicates:
            if value.text is None or duplicate.text != value.text:
                instead = "Remove one, or put --- between two documents"
                raise UsageError(f"{key} is given here and at {value.where}", where=duplicate.where, instead=instead)
        if value.is_tagged:
            raise UsageError(f"{key} has a YAML tag", where=value.where, instead="Write the value that it stands for")
        return value

    def mapping(self) -> dict[str, list[Tree]]:
        self._require(self.pairs is not None, "a mapping")
        return self.pairs or {}

    def sequence(self) -> list[Tree]:
        self._require(self.items is not None, "a list")
        if self.items is None:
            return []
        return self.items

    def unknown_keys(self, known_keys: str) -> Iterator[SourceLocation]:
        """Yield the place of each key that is not a word of `known_keys`, nor an `x-` extension that tools ignore."""
        unknown = {key for key in self.mapping() if not re.match("x-(?!develop|podman)", key)} - set(known_keys.split())
        return (where for key, where in (self.places or {}).items() if key in unknown)

    def words(self) -> Iterator[str]:
        """Yield every scalar value in the tree."""
        if self.text is not None:
            yield self.text
        for child in self.items or (value for values in (self.pairs or {}).values() for value in values):
            yield from child.words()

    def _require(self, is_right: bool, expected: str) -> None:
        if not is_right and self:
            instead = "Correct the indentation, or render the template"
            raise UsageError(f"{expected} is expected here", where=self.where, instead=instead)


def parse_documents(text: str, file: str, *, as_kubectl: bool = False) -> list[Tree]:
    """Return the documents that are not empty. `as_kubectl` selects kubectl's merge rule. Raises `UsageError`."""
    if len(text) > SIZE_LIMIT:
        raise UsageError("a YAML or JSON file may have at most 16 MiB", where=SourceLocation(file, 0))
    # The parser refuses control characters even in comments, and JSON's tabs and surrogate pairs.
    text = re.sub(r"[\x01-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufffe\uffff]", "?", text).replace("\n\ufeff", "\n")
    if text.lstrip().startswith(("{", "[")):
        text = re.sub(r"\\u[dD][89a-fA-F]", r"\\u00", text.replace("\t", " "))
    builder = _Builder(file, as_kubectl)
    try:
        for event in yaml.parse(text, _LOADER):
            builder.add(event)
    except yaml.YAMLError as error:
        marks = [getattr(error, name, None) for name in ("problem_mark", "context_mark")]
        line_indexes = [mark.line for mark in marks if mark]
        raise _syntax_error(text, file, line_indexes or [0]) from None
    return [document for document in builder.stack[0][0].sequence() if document]


def _syntax_error(text: str, file: str, indexes: list[int]) -> UsageError:
    lines = text.split("\n")
    for index in indexes:
        if re.search(r"\{\{|\{%|<%|[$%]\{", "".join(lines[index : index + 1])):
            return UsageError("this is a template", where=SourceLocation(file, index + 1), instead="Render it first")
    instead = "Check the indentation, quotes and brackets here and above; tabs cannot indent"
    return UsageError("this is not valid YAML or JSON", where=SourceLocation(file, indexes[0] + 1), instead=instead)


class _Builder:
    """Builds trees from the parser's events. `stack` has the unfinished collections with their anchors. Until a
    mapping ends, it collects its keys and values alternately in `items`.
    """

    def __init__(self, file: str, as_kubectl: bool) -> None:
        self.stack: list[tuple[Tree, str | None]] = [(Tree(SourceLocation(file, 1), items=[]), None)]
        self._file = file
        self._as_kubectl = as_kubectl
        self._anchors: dict[str, tuple[Tree, int]] = {}
        # The depth of each unfinished collection's deepest child. Anchors keep theirs, since an alias nests it again.
        self._depths = [0]
        self._count = 0

    def add(self, event: Any) -> None:
        where = SourceLocation(self._file, event.start_mark.line + 1)
        is_tagged = bool(getattr(event, "tag", None)) and not _STANDARD_TAG.fullmatch(event.tag)
        if isinstance(event, yaml.ScalarEvent):
            is_plain = not event.style or (event.tag or "").endswith((":merge", ":int", ":bool", ":null"))
            text = None if is_plain and event.value in ("", "~", "null", "Null", "NULL") else event.value
            if is_plain and re.fullmatch(r"\+?0[0-7]{1,20}", event.value):  # octal for kubectl and for Compose
                text = str(int(event.value, 8))
            self._count += 1
            self._attach(Tree(where, text, is_plain=is_plain, is_tagged=is_tagged), event.anchor, 0)
        elif isinstance(event, yaml.CollectionStartEvent):
            self._count += 1
            self.stack.append((Tree(where, items=[], is_tagged=is_tagged), event.anchor))
            self._depths.append(0)
        elif isinstance(event, yaml.CollectionEndEvent):
            tree, anchor = self.stack.pop()
            is_mapping = isinstance(event, yaml.MappingEndEvent)
            self._attach(_build_mapping(tree, self._as_kubectl) if is_mapping else tree, anchor, self._depths.pop() + 1)
        elif isinstance(event, yaml.AliasEvent):
            if event.anchor not in self._anchors:
                raise UsageError("this alias has no finished anchor before it", where=where)
            tree, depth = self._anchors[event.anchor]
            self._count += tree.size
            self._attach(tree, None, depth)
        if len(self.stack) - 1 + self._depths[-1] > DEPTH_LIMIT:
            raise UsageError(f"the nesting is deeper than the limit of {DEPTH_LIMIT}", where=where)
        if self._count > VALUE_LIMIT:
            raise UsageError(f"the file has more than {VALUE_LIMIT:,} values, with aliases expanded", where=where)

    def _attach(self, tree: Tree, anchor: str | None, depth: int) -> None:
        parent = self.stack[-1][0]
        parent.sequence().append(tree)
        parent.size += tree.size
        self._depths[-1] = max(self._depths[-1], depth)
        if anchor:
            self._anchors[anchor] = tree, depth


def _build_mapping(tree: Tree, as_kubectl: bool) -> Tree:
    """Pair up the keys and values, and apply the merge key `<<`.

    In a list of merged mappings, the earlier mapping wins. For Compose a mapping's own keys win over merged keys, but
    for kubectl a merge replaces the keys above it. Both programs were run to confirm this.
    """
    items = tree.sequence()
    pairs: dict[str, list[Tree]] = {}
    places: dict[str, SourceLocation] = {}
    merged_keys: set[str] = set()
    for key, value in zip(items[::2], items[1::2], strict=True):
        if key.pairs is not None:  # what the parser makes of {{ name }}
            return Tree(tree.where, "{{}}")
        if (name := key.text or "") != "<<" or not key.is_plain:
            if name in merged_keys or name not in pairs:
                pairs[name] = []
                places[name] = key.where
                merged_keys.discard(name)
            pairs[name].append(value)
            continue
        protected_keys = set() if as_kubectl else set(pairs)
        for source in reversed(value.items or [value]):
            for name in (source_key for source_key in source.mapping() if source_key not in protected_keys):
                pairs[name] = source.mapping()[name]
                places[name] = (source.places or {})[name]
                merged_keys.add(name)
    return Tree(tree.where, pairs=pairs, is_tagged=tree.is_tagged, size=tree.size, places=places)
