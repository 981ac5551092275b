"""Works out a containerised broker's settings from its environment variables, for `tidegauge assess`.

The answer depends on the image. `KAFKA_MIN_INSYNC_REPLICAS=2` gives min.insync.replicas=2 in Apache's and Confluent's
images. Bitnami's ignores it and wants KAFKA_CFG_MIN_INSYNC_REPLICAS, so there the user gets a note instead.

`parse_env` reads the variables, `to_properties` converts them, and `build_node` keeps the broker settings that the
assessment depends on (`NODE_SETTINGS`). `NON_NODE_SETTINGS`, such as acks, matter too, but a broker does not have them.
`read_env_file` runs all three steps for a lone env file, while `compose.py` handles Compose services.

`inputs` collects the settings and remarks from all the user's files. `Values` maps each name to a `Setting`, which is a
text with its file and line. An `Unknown` setting is an error unless the user supplies it with --set.

The rules were read in KafkaDockerWrapper, Confluent's kafka.properties.template, Bitnami's libkafka.sh for 4.0 and the
Compose specification.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Final

from tidegauge.checker.study.operations.assess.facts import (
    NODE_SETTINGS,
    NON_NODE_SETTINGS,
    Inputs,
    Node,
    Origin,
    Syntax,
    Unknown,
    Values,
)
from tidegauge.checker.study.operations.assess.harmless import check_client, check_setting, check_variable
from tidegauge.checker.study.operations.assess.refusals import ASK_CLUSTER, add_example_commands, zookeeper_mode_error
from tidegauge.checker.study.operations.assess.settings import ACKS, DEFAULT_REPLICATION, NOT_MODELLED
from tidegauge.checker.study.operations.configuration import SIZE_LIMIT, Setting, is_placeholder
from tidegauge.checker.study.operations.ignored_settings import match_setting_name
from tidegauge.model.errors import SourceLocation, UsageError

ROLES: Final = "process.roles"
VOTERS: Final = "controller.quorum.voters"
_ZOOKEEPER: Final = "zookeeper.connect"
_NODE_ONLY_KEYS: Final = (
    ROLES,
    VOTERS,
    "node.id",
    "broker.id",
    "listeners",
    "advertised.listeners",
    "advertised.host.name",
)
_MODELLED_SETTINGS: Final = (*NODE_SETTINGS, *NON_NODE_SETTINGS)
_BITNAMI_PREFIX: Final = "KAFKA_CFG_"
#: The settings that Bitnami's image also takes without `CFG_`.
_BITNAMI_ALIASES: Final = (
    *(*_NODE_ONLY_KEYS[:-1], _ZOOKEEPER, DEFAULT_REPLICATION, "log.dirs", "log.flush.interval.messages"),
    *("log.flush.interval.ms", "log.retention.bytes", "log.retention.hours", "offsets.topic.replication.factor"),
    *("transaction.state.log.min.isr", "transaction.state.log.replication.factor"),
)
# One entry of an env file: a blank line, a comment, or a name with an optional quoted or bare value.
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


def make_variable(name: str, text: str | None, where: SourceLocation) -> Setting:
    """Return the variable. Without a value it becomes a placeholder, since the starting shell supplies the value."""
    return Setting(name, "${}" if text is None else text, where)


def index_by_name(variables: Iterable[Setting]) -> Values:
    """Raises `UsageError` if a modelled setting has two values."""
    index: Values = {}
    for env_var in variables:
        if env_var.name in index and match_setting_name(_property_name(env_var.name), _MODELLED_SETTINGS):
            _require_equal(index[env_var.name], env_var, _property_name(env_var.name))
        index[env_var.name] = env_var
    return index


def parse_env(text: str, file: str, is_raw: bool = False) -> Values:
    """Parse an env file as Compose does. With `is_raw`, quotes and comments belong to a value. Raises `UsageError`."""
    if len(text) > SIZE_LIMIT:
        raise UsageError("an env file may have at most 1 MiB", where=SourceLocation(file, 0))
    variables = []
    position = 0
    line = 1
    while position < len(text):
        match = _ASSIGNMENT.match(text, position)
        where = SourceLocation(file, line)
        if match is None:
            raise UsageError("this line of an env file is not NAME=VALUE", where=where, instead="Check its quotes")
        value = match["single"] if match["double"] is None else re.sub(r"\\[nr]", "\n", match["double"])
        if match["bare"] is not None:
            value = match["bare"].partition(" #")[0].strip(" \t")
        if match["name"]:
            variables.append(make_variable(match["name"], match[0].partition("=")[2] if is_raw else value, where))
        position = match.end()
        line += match[0].count("\n")
    return index_by_name(variables)


def has_node_keys(variables: Mapping[str, Setting]) -> bool:
    """Whether a variable such as KAFKA_NODE_ID shows that these belong to a broker or controller, not a client."""
    return any(_property_name(name) in _NODE_ONLY_KEYS for name in variables)


def read_env_file(inputs: Inputs, text: str, file: str) -> None:
    """Read an env file that no Compose file refers to, so that its image is not known."""
    variables = parse_env(text, file)
    if not has_node_keys(variables) and not any(_property_name(name) in NODE_SETTINGS for name in variables):
        message = "this is an env file without the KAFKA_ variables of a broker"
        raise add_example_commands(UsageError(message, where=SourceLocation(file, 1), instead=ASK_CLUSTER))
    node = build_node(inputs, to_properties(inputs, variables, None))
    # Remember in which file and syntax these settings are written.
    inputs._origins.append(Origin(Syntax.ENV, SourceLocation(file, 0), choose_prefix(variables, None)))
    # If the file is clearly a node's, it counts as that node's static configuration.
    if has_node_keys(variables):
        check_node(inputs, variables)
        inputs.static.append(node)
        return
    for env_var in variables.values():  # an application may create topics from these
        if (name := match_setting_name(_property_name(env_var.name), NON_NODE_SETTINGS)) and name != ACKS:
            message = f"a broker ignores {name}, and nothing shows that this env file is a broker's"
            raise add_example_commands(UsageError(message, where=env_var.where, instead=ASK_CLUSTER))
    # Keep the broker settings without tying them to any node, and treat the other variables as a client's.
    inputs.fragments.append(node.values)
    check_application(
        inputs, {name: env_var for name, env_var in variables.items() if _property_name(name) not in NODE_SETTINGS}
    )


def choose_prefix(names: Iterable[str], image: Image | None) -> str:
    """Return the prefix of the variables that the image reads. For an unknown image, infer it from the names."""
    has_cfg = any(name.startswith(_BITNAMI_PREFIX) for name in names)
    return _BITNAMI_PREFIX if image is Image.BITNAMI or (image is None and has_cfg) else "KAFKA_"


def to_properties(inputs: Inputs, variables: Mapping[str, Setting], image: Image | None) -> Values:
    """Return what the image writes into server.properties, and note the modelled settings that it drops."""
    key_by_variable: dict[str, str] = {}
    for name in variables:
        if key := _property_name(name):
            key_by_variable[name] = key
    is_bitnami = choose_prefix(key_by_variable, image) == _BITNAMI_PREFIX
    settings: Values = {}
    for name, key in key_by_variable.items():
        setting = replace(variables[name], name=key)
        is_cfg = name.startswith(_BITNAMI_PREFIX)
        where = setting.where or SourceLocation("", 0)
        # The image drops a variable with the other prefix. That matters for `NODE_SETTINGS`, which the model uses.
        if is_cfg != is_bitnami and not (is_bitnami and key in _BITNAMI_ALIASES):
            if key in NODE_SETTINGS and image is None:
                reason = f"whether {key} is set depends on the image: KAFKA_ and KAFKA_CFG_ variables are mixed"
                settings.setdefault(key, Unknown(key, "", where, reason=reason))
            elif key in NODE_SETTINGS and image:
                correct_name = choose_prefix(key_by_variable, image) + key.upper().replace(".", "_")
                inputs.note(where, f"{image.value}'s image ignores this variable; it takes {correct_name}")
        else:
            # In Bitnami's image two variables can give the same property, and then they must agree.
            if key in NODE_SETTINGS and key in settings and not isinstance(settings[key], Unknown):
                _require_equal(settings[key], setting, key)
            settings[key] = setting
            # Tell the user of a relevant setting that has no effect, because it is misspelt or is not a broker's.
            if key not in NODE_SETTINGS and (real_name := match_setting_name(key, _MODELLED_SETTINGS)):
                inputs.note(
                    where,
                    f"a broker ignores {real_name if real_name == key else f'this spelling of {real_name}'}",
                )
    if image is None:
        _require_prefixes_agree(variables, key_by_variable)
    return settings


def build_node(inputs: Inputs, settings: Values) -> Node:
    """Return the node's relevant settings, id and roles. Raises `UsageError` for a broker in ZooKeeper mode."""
    texts = {name: setting.text.strip() for name, setting in settings.items()}
    if texts.get(_ZOOKEEPER) and not texts.get(ROLES):
        raise zookeeper_mode_error(settings[_ZOOKEEPER].where)
    inputs.not_modelled.update(name for name in settings if name in NOT_MODELLED)
    # An id or role such as `${ID}` is not known yet, so it counts as absent.
    literal_texts = {name: text for name, text in texts.items() if not is_placeholder(text)}
    values = {name: settings[name] for name in NODE_SETTINGS if name in settings}
    return Node(
        values, literal_texts.get("node.id") or literal_texts.get("broker.id", ""), literal_texts.get(ROLES, "")
    )


def check_node(inputs: Inputs, variables: Mapping[str, Setting]) -> None:
    """Flag each variable of a node that is not known to be harmless, both as a variable and as a property."""
    for name, env_var in variables.items():
        check_variable(inputs, name, env_var.text, env_var.where or SourceLocation("", 0), are_properties=True)
        if key := _property_name(name):
            check_setting(inputs, key, env_var.text, env_var.where or SourceLocation("", 0))


def check_application(inputs: Inputs, variables: Mapping[str, Setting]) -> None:
    """Check an application's variables. A doubtful acks becomes an `Unknown` value, which --set can settle."""
    for name, env_var in variables.items():
        is_acks = name.upper().endswith("_ACKS") and re.search("KAFKA|PRODUCER", name.upper())
        if is_acks and env_var.text.strip().lower() not in ("all", "-1"):
            reason = "this variable may set a producer's acks to something other than all"
            inputs.producers.append({ACKS: Unknown(ACKS, "", env_var.where, reason=reason)})
        else:
            check_client(inputs, name, env_var.text, env_var.where or SourceLocation("", 0))


def _property_name(name: str) -> str:
    """Return the property for a KAFKA_ variable, or else an empty string. No name of interest has the `__` or `___`
    that stand for `_` and `-`.
    """
    match = re.fullmatch(r"KAFKA_(?:CFG_)?(.+)", name)
    return match[1].lower().replace("_", ".") if match else ""


def _require_prefixes_agree(variables: Mapping[str, Setting], key_by_variable: Mapping[str, str]) -> None:
    """Refuse KAFKA_X and KAFKA_CFG_X with different values, since an unknown image could read either."""
    first_values: Values = {}
    for name, key in key_by_variable.items():
        if key in NODE_SETTINGS:
            _require_equal(first_values.setdefault(key, variables[name]), variables[name], key)


def _require_equal(earlier_setting: Setting, later_setting: Setting, name: str) -> None:
    if earlier_setting.text.strip().lower() != later_setting.text.strip().lower():
        message = f"{name} has one value here and another at {earlier_setting.where}"
        raise UsageError(message, key=name, where=later_setting.where, instead="Remove one of them")
