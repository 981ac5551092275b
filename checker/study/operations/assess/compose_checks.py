"""Looks for ways in which a Docker Compose service could undermine the settings that `tidegauge assess` judges.

`compose.py` calls `check_start` and `check_swarm` for each node (a broker or controller), which might ignore its
variables or restart without its log. Every other service is an app, and `check_app` looks for ways in which the app
could change topics, weaken `acks` or touch a node's log. For example, a Kafka container that runs `./setup.sh` could
create a topic with one replica.

Such doubts go to `inputs.unclear`, which keeps `--require` from passing, while `inputs.note` only informs. A `Tree` is
a YAML value, which has `text` if it is a scalar. An absent key gives a false tree.
"""

from __future__ import annotations

import re
import shlex
from collections.abc import Collection, Iterator, Sequence
from typing import Final

from tidegauge.checker.study.operations.assess import applications
from tidegauge.checker.study.operations.assess import variables as env
from tidegauge.checker.study.operations.assess.applications import ImageKind, mentions_kafka
from tidegauge.checker.study.operations.assess.commands import START_SCRIPT, CommandReader, is_one_value
from tidegauge.checker.study.operations.assess.compose_service import Service
from tidegauge.checker.study.operations.assess.facts import Inputs
from tidegauge.checker.study.operations.assess.harmless import MODELLED_NAME
from tidegauge.checker.study.operations.assess.mounts import Mount
from tidegauge.checker.study.operations.assess.variables import Image
from tidegauge.checker.study.operations.assess.yaml_tree import Tree
from tidegauge.model.errors import SourceLocation, UsageError

COMMAND_LIMIT: Final = 2**17
VARIABLE_NOTE: Final = "this variable may add options or settings, or load other code"

_COMMAND_NOTE: Final = "this command may change topics or settings"
_SETUP_NAME: Final = re.compile(r"topic|init|setup|admin|provis|tool|terraform|tofu|pulumi|ansible")
#: The keys that are read, and those that concern only resources, networks, privileges or when a service starts.
_SERVICE_KEYS: Final = """
    image build extends environment env_file entrypoint command healthcheck post_start pre_stop volumes tmpfs configs
    secrets deploy scale annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent container_name cpu_count
    cpu_percent cpu_period cpu_quota cpu_shares cpus cpuset depends_on dns dns_opt dns_search domainname expose
    external_links extra_hosts group_add hostname init ipc labels links logging mac_address mem_limit
    mem_reservation mem_swappiness memswap_limit network_mode networks oom_kill_disable oom_score_adj pids_limit
    platform ports privileged profiles pull_policy read_only restart security_opt shm_size stdin_open stop_grace_period
    sysctls tty ulimits user userns_mode uts working_dir"""
_IDENTITY_KEYS: Final = "image container_name hostname networks ports profiles"


def check_start(inputs: Inputs, service: Service, image: Image | None) -> None:
    """Note a start that may ignore the variables. Bitnami applies them in its entrypoint, others in the command."""
    command = service.command()
    entrypoint = service.get("entrypoint")
    skips_setup = image is Image.BITNAMI and entrypoint and "entrypoint.sh" not in command
    if skips_setup or (command and not re.search(START_SCRIPT, command)):
        where = (service.get("command") or entrypoint).where
        inputs.unclear(where, "this service starts Kafka by a command of its own, so its variables may not apply")
    _check_keys(inputs, service)
    for where, *_ in _unknown_commands(inputs, service, has_files=True):
        inputs.unclear(where, _COMMAND_NOTE)


def check_swarm(inputs: Inputs, deploy: Tree, logs: Sequence[Mount]) -> None:
    """Swarm restarts a service in a new container, on any host that its constraints allow."""
    is_pinned = any(re.match(r"node\.(?:id|hostname) *==", rule) for rule in deploy["placement"].words())
    if not (is_pinned and all(mount.source for mount in logs)):
        for where in deploy.unknown_keys("resources replicas mode restart_policy labels"):
            inputs.unclear(where, "Swarm may restart this node without its log, unless it has a volume and fixed host")


def _check_keys(inputs: Inputs, service: Service, extra_keys: str = "") -> None:
    places = [where for layer in service.layers for where in layer.unknown_keys(f"{_SERVICE_KEYS} {extra_keys}")]
    hooks = (*service.entries("post_start"), *service.entries("pre_stop"))
    for where in (
        *places,
        *(where for hook in hooks for where in hook.unknown_keys("command user privileged working_dir")),
    ):
        inputs.unclear(where, "this key may change what the service runs or where it keeps its files")
    deploy = Service("", [layer["deploy"] for layer in service.layers])
    for where, label in (*service.texts("labels"), *service.texts("annotations"), *deploy.texts("labels")):
        if not applications.is_harmless_label(label):
            inputs.unclear(where, "a scheduler may run this label as a command")


def can_reach_log(service: Service, mounts: Sequence[Mount], logs: Sequence[Mount]) -> bool:
    """Whether the service mounts a node's log. A mount of the whole project counts only if a command names the log."""
    hooks = [text for key in ("post_start", "pre_stop", "healthcheck") for _, text in service.texts(key)]
    # A source made only of dots and slashes is the project's folder, or one above it.
    text = " ".join([service.command(), *hooks]) if any(set(mount.source) - {"/"} == {"."} for mount in mounts) else ""
    for top, inner, *_ in (map(re.escape, f"{log.source}/".split("/")) for log in logs if log.kind == "bind"):
        # For a log in data/a, this finds `data`, `data/a` and `data/*`.
        log_mention = (
            rf"(?<![\w.-]){top}"
            r"(?![\w.-]"  # but not a longer name, such as `database`,
            rf"|/(?!{inner}|\.)[\w.-]++(?![*?\[{{$]))"  # nor `data/b`, unless a wildcard or variable follows
        )
        if top and re.search(log_mention, text):
            return True
    return any(log.overlaps(mount) for log in logs for mount in mounts)


def _searchable_text(service: Service) -> str:
    """Join all text that may mention Kafka, without the service's own addresses and the folders above the project."""
    keys = {key for layer in service.layers for key in layer.mapping()} - {*_IDENTITY_KEYS.split(), "environment"}
    texts = [
        re.sub(r"(?<![^\s=])/[^\s:]*/", "/", text) if key in ("build", "volumes") else text
        for key in sorted(keys)
        for _, text in service.texts(key)
    ]
    variables = [f"{name}={variable.text}" for name, variable in service.variables.items()]
    return " ".join([service.name, service.image_name(), *texts, *variables])


def check_app(
    inputs: Inputs, service: Service, mounts: Sequence[Mount], hosts: Collection[str], has_a_log: bool
) -> None:
    """Check a service that is no node.

    An ordinary app, such as a web shop, may run its own code with `npm start`. An admin tool, such as a service called
    `init-topics`, exists to change the cluster, so each of its commands must be understood.
    """
    image = service.image_name()
    where = service.layers[0].where
    start = service.command()
    # A PASSIVE image, such as a UI, never writes to users' topics. A CLIENT takes settings under Kafka's names.
    kind = applications.classify_image(image)
    is_kafka_image = service.kafka_image()[0] is not None
    service_text = _searchable_text(service)
    uses_kafka = mentions_kafka(service_text, hosts)
    # It counts as an admin tool if it may reach a node's files, or is an unknown image that seems to set Kafka up.
    sets_up = uses_kafka and (mentions_kafka(image) or _SETUP_NAME.search(f"{service.name} {image}"))
    is_tool = has_a_log or service.get("volumes_from") or (kind is ImageKind.UNKNOWN and sets_up)
    # An ordinary app may also have these keys, for example to use a GPU or to reload its code.
    extra_keys = "develop devices gpus runtime stop_signal" + (" pid" if kind is ImageKind.PASSIVE else "")
    _check_keys(inputs, service, "" if is_tool else extra_keys)
    if applications.has_old_producer(image, service_text):
        inputs.unclear(where, "the producer in this old image may have acks=1 by default")
    # A service may inherit a broker's variables only to run a tool. Those are not the settings of a client.
    if env.has_node_keys(service.environment) and kind is ImageKind.UNKNOWN:
        inputs.note(where, "this service is not counted: its command starts no broker")
    else:
        env.check_application(inputs, service.variables)
    unknown = list(_unknown_commands(inputs, service, has_files=has_a_log))
    for place, command, is_probe in unknown:
        # A health check that mentions neither Kafka nor its other hosts is taken to test only this service.
        probes_itself = is_probe and not mentions_kafka(command, set(hosts) - {service.name})
        if is_tool or not (probes_itself or applications.is_harmless_command(command, image, hosts, uses_kafka)):
            inputs.unclear(place, _COMMAND_NOTE)
    # A tool without a command runs the default of its image, which is known only for known images.
    if is_tool and kind is ImageKind.UNKNOWN and not (is_kafka_image or start):
        inputs.unclear(where, "what this service runs is not known, and may change topics or settings")
    # Without a command that is fully understood, or with a start script, the service runs code that is not read here.
    runs_own_code = not start or unknown or re.search(START_SCRIPT, start)
    if is_kafka_image or not runs_own_code:
        _check_shell_variables(inputs, service)
    # Code that is not read may take settings from files and variables. Even if the command is understood, the image's
    # own entrypoint runs first, unless the service replaces it.
    may_be_client = not is_kafka_image and kind is not ImageKind.PASSIVE
    if may_be_client and (runs_own_code or not service.get("entrypoint")):
        _check_app_inputs(inputs, service, mounts, kind, uses_kafka)


def _check_shell_variables(inputs: Inputs, service: Service) -> None:
    """Check variables that reach a shell or Kafka's tools, where a value with several words could add options."""
    for variable in service.variables.values():
        if not is_one_value(variable.name, variable.text):
            inputs.unclear(variable.where or service.layers[0].where, VARIABLE_NOTE)


def _check_app_inputs(
    inputs: Inputs, service: Service, mounts: Sequence[Mount], kind: ImageKind, uses_kafka: bool
) -> None:
    """Check the files, build arguments and variables that an application's code may read."""
    where = service.layers[0].where
    is_built = bool(service.get("build"))
    places = [mount.where for mount in mounts if not applications.is_harmless_mount(mount, is_built, uses_kafka)]
    places += [
        line for line, text in service.texts("build") if MODELLED_NAME.search(text) or "dockerfile_inline" in text
    ]
    if kind is ImageKind.UNKNOWN:
        # Skip the variables of any file that also configures a node, since an app may share a node's env file.
        files = {name: (setting.where or where).file for name, setting in service.variables.items()}
        shared = {files[name] for name, setting in service.variables.items() if env.has_node_keys({name: setting})}
        variables = [setting for name, setting in service.variables.items() if files[name] not in shared]
        places += [
            setting.where or where
            for setting in variables
            if not applications.is_harmless_variable(setting.name, setting.text)
        ]
    for place in places:
        inputs.unclear(place, "this may give a client of Kafka its acks or the settings of its topics")


def _unknown_commands(inputs: Inputs, service: Service, has_files: bool) -> Iterator[tuple[SourceLocation, str, bool]]:
    """Yield the place and text of each command that is not understood, and whether it is the health check.

    Topics that the commands create are added to `inputs`. `has_files` says that the service can reach a node's files.
    """
    start = [tree for tree in (service.get("entrypoint"), service.get("command")) if tree]
    hooks = [[tree["command"]] for key in ("post_start", "pre_stop") for tree in service.entries(key)]
    tests = [tree["test"] for tree in service.entries("healthcheck") if tree["test"]]
    for tree in (*start, *(hook for (hook,) in hooks), *tests):
        if sum(map(len, tree.words())) > COMMAND_LIMIT:
            raise UsageError("a command may have at most 128 KiB", where=tree.where, instead="Move it to a script")
    command_lines = [
        (trees[-1].where, [word for tree in trees for word in _split_command(tree)])
        for trees in (start, *hooks)
        if trees
    ]
    health_check_index = len(command_lines)
    # Only the last health check applies. It is a shell string, or a list that begins with CMD, CMD-SHELL or NONE.
    for test in tests[-1:]:
        kind, *words = ["CMD-SHELL", test.text] if test.text is not None else [*test.words()] or ["NONE"]
        command_lines.append((test.where, ["sh", "-c", " ".join(words)] if kind == "CMD-SHELL" else words))
    for index, (where, words) in enumerate(command_lines):
        text = " ".join(words)
        starts_kafka = has_files and bool(re.search(START_SCRIPT, text))
        commands = CommandReader(inputs, where, has_files, starts_kafka, any(map(service.get, ("volumes", "configs"))))
        # A shell without arguments has no script to read.
        is_idle = re.fullmatch(r"(?:/bin/)?(?:ba)?sh", text)
        if not (is_idle or (commands.read_script(text) if len(words) == 1 else commands.read_command(words))):
            yield where, text, index == health_check_index


def _split_command(command: Tree) -> list[str]:
    """Compose splits a string as a shell would, but expands nothing."""
    try:
        return [word for word in shlex.split(command.text) if word.strip()] if command.text else list(command.words())
    except ValueError:
        raise UsageError("a quote in this command is not closed", where=command.where) from None
