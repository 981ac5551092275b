"""Turns the question "can this topic lose acknowledged data in that failure?" into a spec for the model checker.

A spec has bounds, which keep the model finite, and features, which are named switches for Kafka's behaviour. For
example, replication.factor=3 and acks=1 in the scenario `power-loss` give a model with three replicas, two records,
four leader epochs and one crash that loses records, in which the leader acknowledges alone.

`scenario_spec` builds every such spec. `spec_for` calls it with at most one of the release's known bugs, so that a loss
can be blamed on the settings or on that bug, and `released_spec` with the bugs together. `combined_scenario` saves
proofs, and `stricter` lists the settings to try after a loss. ELR stands for Kafka's eligible leader replicas, which
may be elected although they have left the ISR.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Final

from tidegauge.checker.spec import Spec
from tidegauge.checker.study.operations.assess.bugs import TRIGGERS
from tidegauge.checker.study.operations.configuration import CLEANUP_POLICY, MIN_ISR, REMOTE_STORAGE, UNCLEAN_ELECTION
from tidegauge.checker.study.spec.settings import split_settings
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.kafka import Bounds
from tidegauge.model.study.bugs import REPLACED_REPLICA, KnownBug
from tidegauge.model.study.releases import Release

REPLICATION: Final = "replication.factor"
DEFAULT_REPLICATION: Final = "default.replication.factor"
ACKS: Final = "acks"
FLUSH: Final = "flush.messages"
ELR: Final = "eligible.leader.replicas.version"
STORAGE: Final = "storage"
TOPIC_SETTINGS: Final = (MIN_ISR, UNCLEAN_ELECTION, FLUSH)

#: Settings that bear on losing data and that the model does not have. Only their names are ever shown.
NOT_MODELLED: Final = (
    *(CLEANUP_POLICY, "log.cleanup.policy", REMOTE_STORAGE, "remote.log.storage.system.enable"),
    *("retention.ms", "retention.bytes", *(f"log.retention.{unit}" for unit in ("ms", "minutes", "hours", "bytes"))),
    *("flush.ms", "log.flush.interval.ms", "replica.lag.time.max.ms", "broker.session.timeout.ms", "broker.rack"),
    *("offsets.topic.replication.factor", "transaction.state.log.min.isr"),
    *("transaction.state.log.replication.factor", "enable.idempotence", "transactional.id", "retries"),
    "delivery.timeout.ms",
)

LOSS: Final = "NoAcknowledgedLoss"
RECORDS: Final = 2
EPOCHS: Final = 4
USUAL_REPLICATION: Final = 3
#: The shipped specs of the releases delay fetch requests, but `assess` does not. Delays double the time of a proof, and
#: the model's lemmas do not cover them in reassignments.
_PROMPT_FETCHES: Final = {"fetch_requests": "arrive"}


@dataclass(frozen=True, slots=True)
class Durability:
    """A topic's effective settings. `min_isr` is capped at `replicas`; `flushes` stands for flush.messages=1.
    On `ephemeral` storage any stop may lose the whole log."""

    replicas: int
    min_isr: int
    acks: str
    unclean: bool
    flushes: bool
    elr: bool
    ephemeral: bool = False

    def as_kafka(self) -> dict[str, str]:
        """Return the settings under Kafka's names."""
        return {
            REPLICATION: str(self.replicas),
            MIN_ISR: str(self.min_isr),
            ACKS: self.acks,
            UNCLEAN_ELECTION: str(self.unclean).lower(),
            ELR: str(int(self.elr)),
            **({FLUSH: "1"} if self.flushes else {}),
            **({STORAGE: "ephemeral"} if self.ephemeral else {}),
        }

    def changes_from(self, other: Durability) -> dict[str, str]:
        changes = {name: value for name, value in self.as_kafka().items() if other.as_kafka().get(name) != value}
        return changes | ({STORAGE: "persistent"} if other.ephemeral and not self.ephemeral else {})


@dataclass(frozen=True, slots=True)
class Scenario:
    """The failures to survive: at most `crashes` unclean stops, `losses` of which lose records, and any number of
    the administrative `_operations`. Elections and fencing are part of every scenario.
    """

    name: str
    title: str
    crashes: int
    losses: int
    wipes_disk: bool = False
    _operations: tuple[str, ...] = field(default=(), kw_only=True)


_STOP = "stop"
_REASSIGN = "reassign"
_CHANGE_MIN_ISR = "change min ISR"
_REPLACE_DISK = "replaced"
_DROP_DISK = "dropped"

SCENARIOS: Final = {
    scenario.name: scenario
    for scenario in (
        Scenario("elections", "elections only", 0, 0),
        Scenario("process-crash", "two process crashes", 2, 0),
        Scenario("power-loss", "one power loss", 1, 1),
        Scenario("power-loss-and-stop", "a power loss and another stop", 2, 1),
        Scenario("replaced-disk", "one replaced disk", 1, 1, wipes_disk=True, _operations=(_REPLACE_DISK,)),
        Scenario("dropped-directory", "one failed disk, dropped from log.dirs", 1, 1, True, _operations=(_DROP_DISK,)),
        Scenario("rolling-restart", "clean stops, one by one or all together", 0, 0, _operations=(_STOP,)),
        Scenario("reassignment", "reassignments, completed or cancelled", 0, 0, _operations=(_REASSIGN,)),
        Scenario("min-isr-change", f"changes of {MIN_ISR}", 0, 0, _operations=(_CHANGE_MIN_ISR,)),
    )
}


def spec_for(release: Release, settings: Durability, scenario: Scenario, bug: KnownBug | None = None) -> Spec:
    """Return the spec of the release under these settings, with every modelled bug fixed except `bug`."""
    if bug is None:
        return scenario_spec(release, settings, scenario, {}, "modelled bugs fixed")
    # A trigger has the switches that turn the bug on, those that block another bug which the same switches allow, and
    # the number of further leader epochs that the loss takes.
    trigger = TRIGGERS.get(bug)
    features = {**trigger.features, **trigger.isolating_features} if trigger else bug.features
    more_epochs = trigger.more_epochs if trigger else 0
    return scenario_spec(release, settings, scenario, features, f"with the {bug.name} bug", more_epochs)


def released_spec(release: Release, settings: Durability, scenario: Scenario) -> Spec:
    """Return the spec with all the bugs that this scenario can trigger, including those that need only elections.

    The release's own list of bugs is not consulted. It has the known losses, while the faulty rules behind them are in
    every release. Unlike the checks of single bugs, this asks for no epochs beyond the usual `EPOCHS`.
    """
    triggers = [trigger for trigger in TRIGGERS.values() if trigger.scenario in ("elections", scenario.name)]
    features = {name: rule for trigger in triggers for name, rule in trigger.features.items()}
    return scenario_spec(release, settings, scenario, features, "as released")


def scenario_spec(
    release: Release,
    settings: Durability,
    scenario: Scenario,
    bug_features: Mapping[str, str],
    label: str,
    more_epochs: int = 0,
) -> Spec:
    """Build the spec with the switches `bug_features` set. `label` describes them in its title."""
    bounds = _choose_bounds(settings, scenario)
    overrides = {
        **_operation_features(release, settings, scenario),
        **bug_features,
        UNCLEAN_ELECTION: str(settings.unclean),
    }
    if settings.acks != "all" and bounds.replicas > 1:  # a single replica is the whole ISR
        overrides[ACKS] = "1"
    # Flushing helps only against a failure that loses unflushed records and keeps the disk.
    if settings.flushes and scenario.losses and not (scenario.wipes_disk or settings.ephemeral):
        overrides[FLUSH] = "1"
        if scenario.crashes > 1:  # what a process crash leaves unflushed matters only to a later power loss
            overrides["page_cache"] = "survives"
            if bounds.replicas == 1:  # its two restarts take two epochs each, after the initial epoch
                more_epochs += 1
    # Start from the release's rules with its bugs fixed. `split_settings` translates Kafka's settings into features.
    base = release.variant(fixed=True, elr=settings.elr).changed(_PROMPT_FETCHES)
    features, _ = split_settings(overrides, {}, base)
    size = replace(bounds, epochs=EPOCHS + more_epochs)
    source = KafkaSource(release.variant_name(settings.elr), base.changed(features), size=size)
    return Spec(scenario.name, source, title=f"Kafka {release.version}, {label}: {scenario.title}", invariants=(LOSS,))


def _choose_bounds(settings: Durability, scenario: Scenario) -> Bounds:
    """Return the size of the model: that of the topic, enlarged where the scenario could not happen otherwise.

    A small partition gets a further broker to move to, and a min ISR of 1 a higher value to change to.
    """
    replicas = settings.replicas
    min_isr = settings.min_isr
    crashes = scenario.crashes
    if _REASSIGN in scenario._operations and replicas < USUAL_REPLICATION:
        replicas += 1
    if _CHANGE_MIN_ISR in scenario._operations:
        min_isr = max(min_isr, min(2, replicas))
    if _STOP in scenario._operations and settings.ephemeral:  # no broker finds its log again
        crashes = max(crashes, replicas)
    losses = crashes if settings.ephemeral else scenario.losses
    # `RECORDS` bounds both the length of a log and the records written in all.
    return Bounds(replicas, RECORDS, RECORDS, EPOCHS, crashes, min_isr, losses)


def _operation_features(release: Release, settings: Durability, scenario: Scenario) -> dict[str, str]:
    """Return the switches that add the scenario's administrative operations to the model."""
    # With ELR, it matters whether a restarting broker had stopped cleanly.
    notices_clean_stops = {"restart": "as-stopped"} if settings.elr else {}
    # A release with this bug completes a reassignment once just the added replicas are in sync.
    completes = "added-in-sync" if REPLACED_REPLICA in release.bugs else "all-in-sync"
    features = {
        _STOP: {"shutdown": "controlled", "clean_stops": "any", **notices_clean_stops},
        _REASSIGN: {"reassignment": "fenced", "reassignment_cancels": "any-time", "reassignment_completes": completes},
        _CHANGE_MIN_ISR: {"min_insync_change": "any"},
        _REPLACE_DISK: {"failed_directory": "replaced"},
        _DROP_DISK: {"failed_directory": "dropped", **notices_clean_stops},
    }
    return {name: rule for operation in scenario._operations for name, rule in features[operation].items()}


def combined_scenario(settings: Durability, scenario: Scenario, scenarios: Iterable[Scenario]) -> Scenario | None:
    """Merge the scenario with others that are likely safe even together. Return None if there is nothing to merge.

    No crash or operation has to happen. So a model with two crashes and reassignments has every run of `process-crash`
    and of `reassignment`, and one proof covers both. If that proof fails, the caller checks each scenario alone.
    """

    def can_combine(other: Scenario) -> bool:
        bounds = _choose_bounds(settings, other)
        if (bounds.replicas, bounds.min_insync) != (settings.replicas, settings.min_isr):
            return False  # a proof covers only one number of replicas and one min ISR
        if _DROP_DISK in other._operations:
            return False  # it needs another value of the switch `failed_directory` than a replaced disk does
        if settings.elr and _CHANGE_MIN_ISR in other._operations:
            return False  # it clears the last known leader, which the proof for reassignments needs
        # Failures that lose records are merged only with each other.
        if not scenario.losses:
            return not bounds.losses and bool(other.crashes or other._operations)
        elr_should_survive = settings.elr and other.crashes < settings.min_isr
        # With flushing, `scenario_spec` gives these scenarios different switches, so no one model has them all.
        return bool(other.losses) and elr_should_survive and not settings.flushes

    parts = list(filter(can_combine, scenarios))
    if scenario not in parts or len(parts) == 1:
        return None
    operations = tuple(name for part in parts for name in part._operations)
    crashes = max(part.crashes for part in parts)
    # `wipes_disk` is not needed: a crash that may lose any number of records may also lose them all.
    return Scenario("combined", "several scenarios", crashes, scenario.losses, _operations=operations)


def stricter(settings: Durability, release: Release) -> Iterator[Durability]:
    """Yield every stricter choice of settings: the fewest changes first, and among equals the cheapest to operate."""
    choices = product(
        {settings.replicas, *range(settings.replicas, USUAL_REPLICATION + 1)},
        {settings.acks, "all"},
        {settings.unclean, False},
        {settings.flushes, True},
        {settings.elr, release.supports_elr},
        {settings.ephemeral, False},
    )
    bases = [Durability(choice[0], settings.min_isr, *choice[1:]) for choice in choices]
    candidates = [
        replace(base, min_isr=min_isr) for base in bases for min_isr in range(base.min_isr, base.replicas + 1)
    ]

    def cost(candidate: Durability) -> tuple[int, tuple[bool, ...], int, int, str]:
        stops_on_any_outage = candidate.min_isr == candidate.replicas
        changes = candidate.changes_from(settings)
        drawbacks = (candidate.ephemeral, stops_on_any_outage, candidate.flushes)
        return len(changes), drawbacks, candidate.replicas, candidate.min_isr, str(changes)

    return (candidate for candidate in sorted(candidates, key=cost) if candidate != settings)
