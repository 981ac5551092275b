"""Describes a design as the types and methods of a driver, with names that are valid in the driver's language.

`driver.py` fills its templates with an `Interface`. It also stores the description as `design.json`, by which the
generated test decodes traces and compares states. So that test is the same for every design.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Required, TypedDict

from tidegauge.checker.commands.export.itf import encode_none
from tidegauge.checker.commands.testgen.design import Design
from tidegauge.model.language.domains import Bool, Domain, Map, Option, Range, Record, Scalar, Sequence, Set
from tidegauge.model.language.messages.messages import Kind, Messages
from tidegauge.model.language.values.subsets import Subsets
from tidegauge.model.language.values.typed import DICT_FLAG


class Type(TypedDict, total=False):
    """A type of the driver. Its `kind` is bool, int, name, option, set, list, map, messages or record."""

    kind: Required[str]
    item: Type  # what an option or a container holds
    key: Type  # of a map
    none: object  # how a trace writes an empty option
    values: list[str]  # that a name can have
    identifier: str  # of a record
    fields: list[Member]  # of a record
    key_count: int  # how many of a message's first fields identify it, or its queue
    per_pair: int  # how many messages a queue holds, or 0 if there are no queues
    has_copies: bool  # whether equal messages can be in flight together, outside a queue


class Member(TypedDict):
    """A field or a parameter, with its `name` in the design and its `identifier` in the driver."""

    name: str
    identifier: str
    type: Type


class Method(TypedDict):
    """The method for an action."""

    identifier: str
    parameters: list[Member]


class Interface:
    """The `state` that real code has, all `records` in it by identifier, and `methods` by their actions' names."""

    def __init__(self, design: Design, language: str, reserved_words: Collection[str]) -> None:
        self._hidden_fields = design.implementation.hidden_fields
        self._reserved_words = reserved_words
        self._member_case = {"java": "camel", "go": "pascal", "python": "snake"}[language]
        parameter_case = "snake" if language == "python" else "camel"
        protocol = design.protocol

        self.records: dict[str, list[Member]] = {}
        self._identifiers: dict[tuple[str, str], str] = {}
        implemented_names = {protocol.cells[cell].path.names[0] for cell in design.implemented_cells}
        variables = {name: domain for name, domain in protocol.variables.items() if name in implemented_names}
        self.records["State"] = self._describe_members(variables, self._member_case, ())
        self.state = Type(kind="record", identifier="State", fields=self.records["State"])

        self.methods: dict[str, Method] = {}
        for action in protocol.actions:
            if action.name not in design.eager_actions:
                taken_names = [method["identifier"] for method in self.methods.values()]
                domains = {parameter.name: parameter.domain for parameter in action.parameters}
                self.methods[action.name] = Method(
                    identifier=self._choose_identifier(action.name, self._member_case, taken_names),
                    parameters=self._describe_members(domains, parameter_case, ()),
                )

    def _describe_members(self, domains: Mapping[str, Domain | Kind], case: str, path: tuple[str, ...]) -> list[Member]:
        members: dict[str, Member] = {}
        for name, domain in domains.items():
            member_path = (*path, name)
            if ".".join(member_path) not in self._hidden_fields:
                identifier = self._choose_identifier(name, case, members)
                member_type = self._describe_type(domain, member_path)
                members[identifier] = Member(name=name, identifier=identifier, type=member_type)
        return list(members.values())

    def _describe_type(self, domain: Domain | Kind, path: tuple[str, ...]) -> Type:
        """Describe the type of the field at a path, such as `("replicas", "log")`."""
        match domain:
            case Messages(_kinds=fields) | Record(fields=fields):
                return self._describe_record(domain._class_name or path[-1], fields, path)
            case Kind():
                return Type(
                    kind="messages",
                    item=self._describe_record(domain.name, {**domain.address, **domain.payload}, path),
                    key_count=len(domain.address),
                    per_pair=domain.per_pair,
                    has_copies=domain.most > 1,
                )
            case Map(key, value):
                return Type(kind="map", key=self._describe_type(key, path), item=self._describe_type(value, path))
            case Set(element) | Subsets(element):
                return Type(kind="set", item=self._describe_type(element, path))
            case Sequence(element):
                return Type(kind="list", item=self._describe_type(element, path))
            case Option(inner):
                return Type(kind="option", item=self._describe_type(inner, path), none=encode_none(domain))
            case Range():
                return Type(kind="int")
            case Scalar() if domain in (Bool(), DICT_FLAG):
                return Type(kind="bool")
            case Scalar():
                return Type(kind="name", values=list(map(domain.show, domain.codes())))

    def _describe_record(self, name: str, domains: Mapping[str, Domain | Kind], path: tuple[str, ...]) -> Type:
        """Add a record to `records`, unless one with the same name and fields is there."""
        fields = self._describe_members(domains, self._member_case, path)
        unused_identifier = self._choose_identifier(name, "pascal", [*self.records, "State"])
        identifier = self._identifiers.setdefault((name, repr(fields)), unused_identifier)
        self.records[identifier] = fields
        return Type(kind="record", identifier=identifier, fields=fields)

    def _choose_identifier(self, name: str, case: str, taken_names: Collection[str]) -> str:
        """Convert a name to snake, camel or pascal case, and append underscores while it is reserved or taken."""
        words = re.findall(r"[^\W_]+", name)
        # No identifier begins with a digit, and Go exports only those that begin with a capital.
        if not words or not words[0][0].upper().isupper():
            words.insert(0, "x")
        identifier = "".join(word[0].upper() + word[1:] for word in words)
        if case == "snake":
            identifier = "_".join(words)
        elif case == "camel":
            identifier = identifier[0].lower() + identifier[1:]
        while identifier in taken_names or identifier in self._reserved_words:
            identifier += "_"
        return identifier
