"""Env files, and the `KAFKA_*` variables of the container images of Apache, Confluent and Bitnami.

Source (read): KafkaDockerWrapper; Confluent's kafka.properties.template; Bitnami's libkafka.sh for 4.0; the Compose
specification.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Final

from tidegauge.checker._operations.assess.facts import (
    NODE_SETTINGS,
    NOT_OF_NODES,
    Inputs,
    Node,
    Origin,
    Syntax,
    Unknown,
    Values,
)
from tidegauge.checker._operations.assess.harmless import check_client, check_setting, check_variable
from tidegauge.checker._operations.assess.refusals import INSTEAD, in_zookeeper_mode, with_commands
from tidegauge.checker._operations.assess.settings import ACKS, DEFAULT_REPLICATION, NOT_MODELLED
from tidegauge.checker._operations.configuration import SIZE_LIMIT, Setting, is_placeholder
from tidegauge.checker._operations.ignored import meant
from tidegauge.model.errors import SourceLocation, UsageError

ROLES: Final = "process.roles"
VOTERS: Final = "controller.quorum.voters"
_ZOOKEEPER: Final = "zookeeper.connect"
_SIGNS: Final = (ROLES, VOTERS, "node.id", "broker.id", "listeners", "advertised.listeners", "advertised.host.name")
_MODELLED: Final = (*NODE_SETTINGS, *NOT_OF_NODES)
_BITNAMI_PREFIX: Final = "KAFKA_CFG_"
#: Those that Bitnami's image also takes without `CFG_`.
_BITNAMI_ALIASES: Final = (
    *(*_SIGNS[:-1], _ZOOKEEPER, DEFAULT_REPLICATION, "log.dirs", "log.flush.interval.messages"),
    *("log.flush.interval.ms", "log.retention.bytes", "log.retention.hours", "offsets.topic.replication.factor"),
    *("transaction.state.log.min.isr", "transaction.state.log.replication.factor"),
)
_ASSIGNMENT: Final = re.compile(
    r"""[ \t]*(?:\#.*|(?:export[ \t]+)?(?P<name>[\w.\[\]-]+)[ \t]*(?:[=:](?:
        [ \t]*(?:"(?P<double>(?:[^"\\]|\\[\s\S])*+)"|'(?P<single>(?:[^'\\]|\\[\s\S])*+)')[ \t]*(?:\#.*)?
        |(?![ \t]*["'])(?P<bare>.*)
    ))?)?(?:\n|\Z)""",
    re.VERBOSE,
)


class Image(enum.Enum):
    """Whose scripts turn the variables into properties."""

    APACHE = "Apache"
    CONFLUENT = "Confluent"
    BITNAMI = "Bitnami"


def variable(name: str, text: str | None, where: SourceLocation) -> Setting:
    """One without a value takes that of the shell which starts the container."""
    return Setting(name, "${}" if text is None else text, where)


def by_name(variables: Iterable[Setting]) -> Values:
    """Raises `UsageError` if a modelled setting has two values."""
    found: Values = {}
    for each in variables:
        if each.name in found and meant(_property(each.name), _MODELLED):
            _require_equal(found[each.name], each, _property(each.name))
        found[each.name] = each
    return found


def parse_env(text: str, file: str, is_raw: bool = False) -> Values:
    """By the rules of Compose; with `is_raw`, quotes and comments are part of a value. Raises `UsageError`."""
    if len(text) > SIZE_LIMIT:
        raise UsageError("an env file may have at most 1 MiB", where=SourceLocation(file, 0))
    variables = []
    position = 0
    line = 1
    while position < len(text):
        found = _ASSIGNMENT.match(text, position)
        where = SourceLocation(file, line)
        if found is None:
            raise UsageError("this line of an env file is not NAME=VALUE", where=where, instead="Check its quotes")
        value = found["single"] if found["double"] is None else re.sub(r"\\[nr]", "\n", found["double"])
        if found["bare"] is not None:
            value = found["bare"].partition(" #")[0].strip(" \t")
        if found["name"]:
            variables.append(variable(found["name"], found[0].partition("=")[2] if is_raw else value, where))
        position = found.end()
        line += found[0].count("\n")
    return by_name(variables)


def is_of_node(variables: Mapping[str, Setting]) -> bool:
    return any(_property(name) in _SIGNS for name in variables)


def read_env_file(inputs: Inputs, text: str, file: str) -> None:
    """One that no Compose file refers to, so the image is not known."""
    variables = parse_env(text, file)
    if not is_of_node(variables) and not any(_property(name) in NODE_SETTINGS for name in variables):
        what = "this is an env file without the KAFKA_ variables of a broker"
        raise with_commands(UsageError(what, where=SourceLocation(file, 1), instead=INSTEAD))
    node = node_of(inputs, properties(inputs, variables, None))
    inputs._origins.append(Origin(Syntax.ENV, SourceLocation(file, 0), prefix(variables, None)))
    if is_of_node(variables):
        check_node(inputs, variables)
        inputs.static.append(node)
        return
    for each in variables.values():  # an application may create topics from these
        if (name := meant(_property(each.name), NOT_OF_NODES)) and name != ACKS:
            what = f"a broker ignores {name}, and nothing shows that this env file is a broker's"
            raise with_commands(UsageError(what, where=each.where, instead=INSTEAD))
    inputs.fragments.append(node.values)
    check_application(inputs, {name: each for name, each in variables.items() if _property(name) not in NODE_SETTINGS})


def prefix(names: Iterable[str], image: Image | None) -> str:
    """Of the variables that the image turns into properties. An unknown one is judged by the variables that it has."""
    has_cfg = any(name.startswith(_BITNAMI_PREFIX) for name in names)
    return _BITNAMI_PREFIX if image is Image.BITNAMI or (image is None and has_cfg) else "KAFKA_"


def properties(inputs: Inputs, variables: Mapping[str, Setting], image: Image | None) -> Values:
    """What the image writes into server.properties. Modelled settings that it drops are noted."""
    named = {name: key for name in variables if (key := _property(name))}
    is_bitnami = prefix(named, image) == _BITNAMI_PREFIX
    found: Values = {}
    for name, key in named.items():
        setting = replace(variables[name], name=key)
        is_cfg = name.startswith(_BITNAMI_PREFIX)
        where = setting.where or SourceLocation("", 0)
        if is_cfg != is_bitnami and not (is_bitnami and key in _BITNAMI_ALIASES):
            if key in NODE_SETTINGS and image is None:
                reason = f"whether {key} is set depends on the image: KAFKA_ and KAFKA_CFG_ variables are mixed"
                found.setdefault(key, Unknown(key, "", where, reason=reason))
            elif key in NODE_SETTINGS and image:
                right = prefix(named, image) + key.upper().replace(".", "_")
                inputs.note(where, f"{image.value}'s image ignores this variable; it takes {right}")
        else:
            if key in NODE_SETTINGS and key in found and not isinstance(found[key], Unknown):
                _require_equal(found[key], setting, key)
            found[key] = setting
            if key not in NODE_SETTINGS and (like := meant(key, _MODELLED)):
                inputs.note(where, f"a broker ignores {like if like == key else f'this spelling of {like}'}")
    if image is None:
        _require_one_reading(variables, named)
    return found


def node_of(inputs: Inputs, found: Values) -> Node:
    """Raises `UsageError` for a broker in ZooKeeper mode."""
    texts = {name: setting.text.strip() for name, setting in found.items()}
    if texts.get(_ZOOKEEPER) and not texts.get(ROLES):
        raise in_zookeeper_mode(found[_ZOOKEEPER].where)
    inputs.not_modelled.update(name for name in found if name in NOT_MODELLED)
    known = {name: text for name, text in texts.items() if not is_placeholder(text)}
    values = {name: found[name] for name in NODE_SETTINGS if name in found}
    return Node(values, known.get("node.id") or known.get("broker.id", ""), known.get(ROLES, ""))


def check_node(inputs: Inputs, variables: Mapping[str, Setting]) -> None:
    for name, each in variables.items():
        check_variable(inputs, name, each.text, each.where or SourceLocation("", 0), are_properties=True)
        if key := _property(name):
            check_setting(inputs, key, each.text, each.where or SourceLocation("", 0))


def check_application(inputs: Inputs, variables: Mapping[str, Setting]) -> None:
    """--set can settle a variable that plainly names acks."""
    for name, each in variables.items():
        is_acks = name.upper().endswith("_ACKS") and re.search("KAFKA|PRODUCER", name.upper())
        if is_acks and each.text.strip().lower() not in ("all", "-1"):
            reason = "this variable may set a producer's acks to something other than all"
            inputs.producers.append({ACKS: Unknown(ACKS, "", each.where, reason=reason)})
        else:
            check_client(inputs, name, each.text, each.where or SourceLocation("", 0))


def _property(name: str) -> str:
    """Empty for other variables. No name of interest has the `__` or `___` that stand for `_` and `-`."""
    found = re.fullmatch(r"KAFKA_(?:CFG_)?(.+)", name)
    return found[1].lower().replace("_", ".") if found else ""


def _require_one_reading(variables: Mapping[str, Setting], named: Mapping[str, str]) -> None:
    first: Values = {}
    for name, key in named.items():
        if key in NODE_SETTINGS:
            _require_equal(first.setdefault(key, variables[name]), variables[name], key)


def _require_equal(first: Setting, second: Setting, name: str) -> None:
    if first.text.strip().lower() != second.text.strip().lower():
        what = f"{name} has one value here and another at {first.where}"
        raise UsageError(what, key=name, where=second.where, instead="Remove one of them")
