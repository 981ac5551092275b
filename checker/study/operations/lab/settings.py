"""Derives the configuration of the real cluster on which `tidegauge lab` forces a model's trace.

The settings follow the model's rules, except for controls: the user's --control options, such as acks=all, which test
whether a change prevents the loss. Most runs put the nodes behind a relay, a proxy that holds messages, so their
timeouts are raised.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker.study.operations.conform.jars import TESTED
from tidegauge.checker.study.operations.lab.patch import Patch
from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.study.releases import release
from tidegauge.model.study.variant import Variant

HOST: Final = "127.0.0.1"
TOPIC: Final = "lab"
CONTROLLER: Final = 100
#: The names of the replicas on brokers 1, 2, …
NAMES: Final = "ABCDE"

ACKS: Final = "acks"
MIN_ISR: Final = "min.insync.replicas"
UNCLEAN: Final = "unclean.leader.election.enable"
FLUSH: Final = "flush.messages"
ELR: Final = "eligible.leader.replicas.version"
CLEANUP: Final = "cleanup.policy"
RESET: Final = "auto.offset.reset"
#: These controls change how the trace is forced, and are no settings of Kafka.
METADATA = "metadata"
LATE_REQUESTS = "late-requests"
FAILED_DIRECTORY = "failed-directory"
_SCHEDULE_CONTROLS: Final = {METADATA: ("on-time",), LATE_REQUESTS: ("dropped",), FAILED_DIRECTORY: ("replaced",)}
CONTROLS: Final = {
    ACKS: ("all", "1"),
    MIN_ISR: ("1", "2", "3", "4", "5"),
    UNCLEAN: ("false", "true"),
    FLUSH: ("1",),
    ELR: ("0", "1"),
    CLEANUP: ("compact",),  # Kafka then refuses DeleteRecords
    **_SCHEDULE_CONTROLS,
}

#: A timeout that no run reaches, in milliseconds.
NEVER: Final = 3_600_000
_LAG_TIME_MS: Final = 20_000

_EVERY_NODE: Final = {
    "controller.listener.names": "CONTROLLER",
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
    "auto.leader.rebalance.enable": "false",
    "initial.broker.registration.timeout.ms": NEVER,
    # Small JVMs and files.
    "log.cleaner.enable": "false",
    "log.index.size.max.bytes": 4_096,
    "num.io.threads": 2,
    "num.network.threads": 1,
    "background.threads": 2,
}
_BEHIND_RELAY: Final = {
    "broker.heartbeat.interval.ms": 1_000,
    "broker.session.timeout.ms": 6_000,
    # Nothing happens unless a step causes it.
    "metadata.max.idle.interval.ms": 0,
    "controller.quorum.fetch.timeout.ms": NEVER,
    "controller.quorum.request.timeout.ms": 30_000,
    "controller.socket.timeout.ms": NEVER,
    "replica.socket.timeout.ms": NEVER,
    "request.timeout.ms": NEVER,
    # A fetch returns one record, as in the model, and always reports on the partition.
    "replica.fetch.max.bytes": 1,
    "max.incremental.fetch.session.cache.slots": 0,
    "replica.fetch.wait.max.ms": 200,
    "replica.fetch.backoff.ms": 200,
}


def broker_id(name: str) -> int:
    return NAMES.index(name) + 1


def name_of(broker: int) -> str:
    return NAMES[broker - 1]


def full_version(version: str) -> str:
    """`4.3` stands for the tested patch release. Raises `UsageError` for an unknown release."""
    release(version)
    return next((tested for tested in TESTED if tested.rpartition(".")[0] == version), version)


def parse_controls(assignments: Sequence[str]) -> dict[str, str]:
    """The values of `--control NAME=VALUE`. Raises `UsageError`."""
    controls: dict[str, str] = {}
    for assignment in assignments:
        name, _, value = (part.strip() for part in assignment.partition("="))
        value = "all" if (name, value) == (ACKS, "-1") else value.lower()
        if name not in CONTROLS:
            raise UsageError(f"--control cannot change {name!r}", instead=nearest(name, CONTROLS))
        if value not in CONTROLS[name]:
            raise UsageError(f"--control cannot set {name} to {value!r}", instead=f"Use {' or '.join(CONTROLS[name])}")
        if controls.setdefault(name, value) != value:
            raise UsageError(f"--control gives {name} two values")
    return controls


@dataclass(frozen=True, slots=True)
class Settings:
    """`values` are the settings that decide the outcome, `controls` included. `shrinks`: leaders remove lagging
    followers from the ISR. Without a relay, the nodes have Kafka's default timeouts. `_two_disks` are the brokers
    with two log directories, and `_spare` is a broker that the trace does not have."""

    version: str
    values: Mapping[str, str]
    controls: Mapping[str, str]
    shrinks: bool
    _has_relay: bool = field(default=True, kw_only=True)
    _two_disks: frozenset[int] = field(default=frozenset(), kw_only=True)
    _spare: int | None = field(default=None, kw_only=True)
    _announces_stops: bool = field(default=True, kw_only=True)
    _patch: Patch | None = field(default=None, kw_only=True)

    @property
    def topic(self) -> dict[str, str]:
        return {name: value for name, value in self.values.items() if name not in (ACKS, ELR, RESET)}

    @property
    def format_arguments(self) -> list[str]:
        """Further arguments of `kafka-storage format`."""
        if ELR not in self.values:
            return []
        return ["--feature", f"{ELR}={self.values[ELR]}"]

    def properties(self, node: int, port: int, advertised: Mapping[int, int], *, _disks: Sequence[str] = ()) -> str:
        """The `server.properties` of a node that listens on `port`; nodes reach each other at the advertised ports."""
        role, listener = ("controller", "CONTROLLER") if node == CONTROLLER else ("broker", "PLAINTEXT")
        values = {
            "process.roles": role,
            "node.id": node,
            "log.dirs": node_name(node),
            "listeners": f"{listener}://{HOST}:{port}",
            "advertised.listeners": f"{listener}://{HOST}:{advertised[node]}",
            "controller.quorum.voters": f"{CONTROLLER}@{HOST}:{advertised[CONTROLLER]}",
            **_EVERY_NODE,
        }
        if self._has_relay:
            values |= {**_BEHIND_RELAY, "replica.lag.time.max.ms": _LAG_TIME_MS if self.shrinks else NEVER}
        if node in self._two_disks:
            values |= {"metadata.log.dir": node_name(node), "log.dirs": ",".join(_disks)}
            values |= {"log.dir.failure.timeout.ms": NEVER}
        if not self._announces_stops:
            values |= {"controlled.shutdown.enable": "false"}
        # A simulated power loss reads the recovery point from its checkpoint, so that must be written promptly.
        if FLUSH in self.values:
            values |= {"log.flush.offset.checkpoint.interval.ms": 500, "log.initial.task.delay.ms": 500}
        return "".join(f"{name}={value}\n" for name, value in values.items())


def node_name(node: int) -> str:
    """The name of a node's directory and files."""
    return "controller" if node == CONTROLLER else f"broker-{node}"


def elects_in_own_step(rules: Variant) -> bool:
    """Return whether the model has unclean elections as a separate step.

    With ELR, `--set` and `assess` translate unclean.leader.election.enable=true to that feature, `election_by_hand`.
    """
    return rules.has_eligible_replicas and rules.election_by_hand == "unclean"


def settings_for(rules: Variant, min_isr: int, version: str, controls: Mapping[str, str], shrinks: bool) -> Settings:
    """The settings closest to the model's rules. Raises `UsageError` for a control that would change nothing."""
    values = {
        ACKS: "1" if rules.acks == "1" else "all",
        MIN_ISR: str(min_isr),
        UNCLEAN: "true" if rules.election == "unclean" or elects_in_own_step(rules) else "false",
    }
    if rules.flush == "before-it-counts":
        values[FLUSH] = "1"
    if rules.consumer != "none":
        values[RESET] = rules.consumer_reset
    if release(version).supports_elr:
        values[ELR] = "1" if rules.has_eligible_replicas else "0"
    elif ELR in controls:
        raise UsageError(f"Kafka {version} has no eligible leader replicas", instead="They need 4.0 or later")
    for name, value in controls.items():
        if values.get(name) == value:
            raise UsageError(f"the trace already runs with {name}={value}", instead="Give --control another value")
    values |= {name: value for name, value in controls.items() if name not in _SCHEDULE_CONTROLS}
    return Settings(full_version(version), values, controls, shrinks)
