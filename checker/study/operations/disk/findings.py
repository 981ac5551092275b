"""The input and the results of `diagnose`, which predicts what restarting a stopped Kafka cluster loses.

A `Question` goes in. `Findings` come out, with a `Diagnosis` of each partition and a `Plan` for the restart, and the
reports print them. A `Judgement` is a single finding, whose weight is a risk (`WORRY`), inconclusive or a remark.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from tidegauge.checker.study.operations.disk.batches import Checksum
from tidegauge.checker.study.operations.disk.cluster import BrokerChange, Change
from tidegauge.checker.study.operations.disk.committed import Span
from tidegauge.checker.study.operations.disk.controller import Start
from tidegauge.checker.study.operations.disk.directories import LogDirectory
from tidegauge.checker.study.operations.disk.elections import Rules
from tidegauge.checker.study.operations.disk.judgements import Judgement, Weight
from tidegauge.checker.study.operations.disk.partitions import Partition
from tidegauge.checker.study.operations.disk.replicas import Ranges
from tidegauge.checker.study.operations.disk.settings import StaticConfig
from tidegauge.checker.study.operations.disk.truncation import policy_named
from tidegauge.model.errors import ExitCode
from tidegauge.model.kafka.truncation.loading import DEFAULT
from tidegauge.model.kafka.truncation.policy import Policy


@dataclass(frozen=True, slots=True)
class Question:
    """The user's options. `acknowledged` has offsets by `topic-partition`, and no `topic` means all topics. Without
    `details`, only the name of a partition without findings is kept, which saves most of the memory.
    """

    topic: str | None = None
    min_insync: int | None = None
    # how followers truncate
    policy: Policy = field(default_factory=lambda: policy_named(DEFAULT))
    acknowledged: Mapping[str, Sequence[int]] = field(default_factory=dict)
    checksum: Checksum | None = None
    wants_checksum: bool = False
    configs: Sequence[StaticConfig] = ()
    details: bool = True


@dataclass(frozen=True, slots=True)
class Leading:
    """The result of electing the broker `leader`."""

    leader: int
    # the first lost offset, or `committed` if nothing is lost
    keeps: int
    # offsets below this are known to be committed
    committed: int
    # the offset to which each follower truncates
    cuts: Mapping[int, int]
    # the committed offsets that the leader lacks
    lost: Ranges = ()
    # further offsets that it lacks, which may have been acknowledged
    unconfirmed: Ranges = ()

    @property
    def loses(self) -> bool:
        """Whether something is lost that was committed."""
        return self.keeps < self.committed


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """All that is known of a partition. If `partition` is None, its logs were not judged, or were not worth keeping."""

    name: str
    judgements: tuple[Judgement, ...]
    partition: Partition | None = None
    history: tuple[Change, ...] = ()
    broker_history: tuple[BrokerChange, ...] = ()
    # an entry for each broker with a replica
    leading: tuple[Leading, ...] = ()
    # who is elected after starting which brokers
    starts: tuple[Start, ...] = ()
    # the likeliest election settings
    rules: Rules | None = None
    # stopped brokers that the controller has not yet fenced
    unfenced: tuple[int, ...] = ()
    # whether a broker's shutdown will count as clean
    clean: Mapping[int, bool] = field(default_factory=dict)
    # for other values of unknown settings
    alternatives: tuple[tuple[Rules, tuple[Start, ...]], ...] = ()
    offline: tuple[int, ...] = ()
    # ranges of records, with the brokers that hold them
    spans: tuple[Span, ...] = ()
    backups: tuple[Path, ...] = ()
    #: The copies that finish moves between log directories, and the diagnosis after them.
    _finished: tuple[tuple[Copy, ...], Diagnosis] | None = None

    def leaders(self, starts: Sequence[Start]) -> list[Leading]:
        """Return the entry of each broker that may be elected after these starts."""
        elected = {winner.leader for start in starts for winner in start.elected}
        return [election for election in self.leading if election.leader in elected]

    @property
    def committed(self) -> int:
        """Offsets below this are known to have been committed."""
        return self.leading[0].committed if self.leading else 0

    @property
    def whole(self) -> tuple[int, ...]:
        """The brokers whose logs have everything that is known to be committed."""
        return tuple(election.leader for election in self.leading if not election.loses)

    @property
    def losing_starts(self) -> tuple[Start, ...]:
        """The starts after which a broker may lead that loses something."""
        losing_brokers = {election.leader for election in self.leading if election.loses}
        if not losing_brokers:
            return ()
        return tuple(start for start in self.starts if any(winner.leader in losing_brokers for winner in start.elected))

    @property
    def weight(self) -> Weight:
        """The weight of the gravest finding."""
        if self.losing_starts:
            return Weight.WORRY
        return heaviest(self.judgements)


@dataclass(frozen=True, slots=True)
class Step:
    """Start a broker, wait until it is unfenced, then request an unclean election for the partitions in `elect`."""

    broker: int
    elect: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Loss:
    """What a plan loses if one of `leaders` is elected. It `is_certain` if no other broker can be. The logs of
    `sources`, and so the backups, have some or all of these records."""

    partition: str
    offsets: Ranges
    leaders: tuple[int, ...]
    is_certain: bool
    sources: tuple[int, ...] = ()
    is_committed: bool = True


@dataclass(frozen=True, slots=True)
class Copy:
    """Replace the folder `target` with a copy of `source`. If it `is_new`, there is none to replace. `torn` has the
    name and the valid size of a segment with an incomplete tail, which the copy must not have."""

    partition: str
    from_broker: int
    source: Path
    to_broker: int
    target: Path
    is_new: bool
    torn: tuple[str, int] | None


@dataclass(frozen=True)
class Plan:
    """How to restart the cluster: make the `backups` and the `copies`, wait until the `unfenced` brokers have been
    fenced, and then follow the `steps`.
    """

    backups: tuple[Path, ...] = ()
    steps: tuple[Step, ...] = ()
    losses: tuple[Loss, ...] = ()
    # the brokers and folders that replication will not repair
    rebuild: tuple[tuple[int, Path], ...] = ()
    # partitions that may lose more than `losses` says
    undecided: tuple[str, ...] = ()
    # nodes that are both controller and broker
    combined: tuple[int, ...] = ()
    # brokers whose directories were not given, which the steps leave out
    not_given: tuple[int, ...] = ()
    # discarded records that may have been acknowledged
    unconfirmed: tuple[Loss, ...] = ()
    copies: tuple[Copy, ...] = ()
    unfenced: tuple[int, ...] = ()
    has_own_controllers: bool = True

    @cached_property
    def elect_after(self) -> dict[str, int]:
        """By partition, the broker after whose start to request its election."""
        return {name: step.broker for step in self.steps for name in step.elect}

    @cached_property
    def losses_by_partition(self) -> dict[str, list[Loss]]:
        losses: dict[str, list[Loss]] = {}
        for loss in (*self.losses, *self.unconfirmed):
            losses.setdefault(loss.partition, []).append(loss)
        return losses


@dataclass(frozen=True, slots=True)
class Findings:
    """The result for the whole cluster. `judgements` concern all partitions. `left_out` counts those not selected.

    `plan` changes no file. `repair` is a plan that copies folders, and exists only if it saves more. To run `disk`
    again, pass the `given` paths, of which some are `archives`, and the `options`.
    """

    directories: tuple[LogDirectory, ...]
    judgements: tuple[Judgement, ...]
    partitions: tuple[Diagnosis, ...]
    plan: Plan = field(default_factory=Plan)
    left_out: int = 0
    repair: Plan | None = None
    given: tuple[Path, ...] = ()
    archives: tuple[Path, ...] = ()
    options: tuple[tuple[str, str], ...] = ()

    @property
    def exit_code(self) -> ExitCode:
        """A known risk takes precedence over an unknown."""
        weights = {heaviest(self.judgements), *(diagnosis.weight for diagnosis in self.partitions)}
        if Weight.WORRY in weights:
            return ExitCode.FAILED
        return ExitCode.INCONCLUSIVE if Weight.INCONCLUSIVE in weights else ExitCode.PASSED


def heaviest(judgements: Sequence[Judgement]) -> Weight:
    """Return the gravest weight among the judgements."""
    weights = {judgement.kind.weight for judgement in judgements}
    return next((weight for weight in (Weight.WORRY, Weight.INCONCLUSIVE) if weight in weights), Weight.REMARK)
