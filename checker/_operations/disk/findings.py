"""The input and the results of `diagnose`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from tidegauge.checker._operations.disk.batches import Checksum
from tidegauge.checker._operations.disk.cluster import BrokerChange, Change
from tidegauge.checker._operations.disk.committed import Span
from tidegauge.checker._operations.disk.controller import Start
from tidegauge.checker._operations.disk.directories import LogDirectory
from tidegauge.checker._operations.disk.elections import Rules
from tidegauge.checker._operations.disk.judgements import Judgement, Weight
from tidegauge.checker._operations.disk.partitions import Partition
from tidegauge.checker._operations.disk.replicas import Ranges
from tidegauge.checker._operations.disk.settings import StaticConfig
from tidegauge.checker._operations.disk.truncation import DEFAULT, Policy, policy_named
from tidegauge.model.errors import ExitCode


@dataclass(frozen=True, slots=True)
class Question:
    """What to look at, and what else is known. `acknowledged` has offsets by `topic-partition`; no topic means all.
    Without `details`, only the name of a partition without findings is kept, which saves most of the memory."""

    topic: str | None = None
    min_insync: int | None = None
    policy: Policy = field(default_factory=lambda: policy_named(DEFAULT))
    acknowledged: Mapping[str, Sequence[int]] = field(default_factory=dict)
    checksum: Checksum | None = None
    wants_checksum: bool = False
    configs: Sequence[StaticConfig] = ()
    details: bool = True


@dataclass(frozen=True, slots=True)
class Leading:
    """The result of electing `leader`: of the offsets below `committed`, it loses `lost`, starting at `keeps`.
    It also lacks the `unconfirmed` ones, which may have been acknowledged. Followers truncate to `cuts`."""

    leader: int
    keeps: int
    committed: int
    cuts: Mapping[int, int]
    lost: Ranges = ()
    unconfirmed: Ranges = ()

    @property
    def loses(self) -> bool:
        """Whether something is lost that was committed."""
        return self.keeps < self.committed


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """All that is known of a partition. Without `partition` it could not be judged, and the judgements say why. Of its
    brokers, the controller has not yet fenced the `unfenced`, and will accept the shutdown of the `clean`.
    `alternatives` has the starts under the other rules that unknown settings allow."""

    name: str
    judgements: tuple[Judgement, ...]
    partition: Partition | None = None
    history: tuple[Change, ...] = ()
    broker_history: tuple[BrokerChange, ...] = ()
    leading: tuple[Leading, ...] = ()
    starts: tuple[Start, ...] = ()
    rules: Rules | None = None
    unfenced: tuple[int, ...] = ()
    clean: Mapping[int, bool] = field(default_factory=dict)
    alternatives: tuple[tuple[Rules, tuple[Start, ...]], ...] = ()
    offline: tuple[int, ...] = ()
    spans: tuple[Span, ...] = ()
    backups: tuple[Path, ...] = ()
    #: The copies that finish moves between log directories, and the diagnosis after them.
    _finished: tuple[tuple[Copy, ...], Diagnosis] | None = None

    def leaders(self, starts: Sequence[Start]) -> list[Leading]:
        """The brokers that may be elected after these starts."""
        elected = {each.leader for start in starts for each in start.elected}
        return [each for each in self.leading if each.leader in elected]

    @property
    def committed(self) -> int:
        """Offsets below this are known to have been committed."""
        return self.leading[0].committed if self.leading else 0

    @property
    def whole(self) -> tuple[int, ...]:
        """The brokers whose logs have everything that is known to be committed."""
        return tuple(each.leader for each in self.leading if not each.loses)

    @property
    def losing_starts(self) -> tuple[Start, ...]:
        """The starts after which a broker may lead that loses something."""
        losing = {each.leader for each in self.leading if each.loses}
        if not losing:
            return ()
        return tuple(start for start in self.starts if any(each.leader in losing for each in start.elected))

    @property
    def weight(self) -> Weight:
        """The gravest that was found."""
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
    """How to restart the cluster. `rebuild` has replicas that replication will not repair, with their brokers.
    `undecided` partitions may lose more than `losses` says. `combined` nodes are both controller and broker, and
    `not_given` brokers are left out of the steps. It also discards the `unconfirmed` records, which may have been
    acknowledged. The `copies` are made first, and the steps begin once the `unfenced` brokers have been fenced."""

    backups: tuple[Path, ...] = ()
    steps: tuple[Step, ...] = ()
    losses: tuple[Loss, ...] = ()
    rebuild: tuple[tuple[int, Path], ...] = ()
    undecided: tuple[str, ...] = ()
    combined: tuple[int, ...] = ()
    not_given: tuple[int, ...] = ()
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
        found: dict[str, list[Loss]] = {}
        for loss in (*self.losses, *self.unconfirmed):
            found.setdefault(loss.partition, []).append(loss)
        return found


@dataclass(frozen=True, slots=True)
class Findings:
    """All partitions, and what concerns all of them. The question excluded `left_out` more. `plan` changes no file;
    `repair` copies folders, and is there if it keeps more. To run `disk` again, pass the `given` paths, of which some
    are `archives`, and the `options`."""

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
        weights = {heaviest(self.judgements), *(each.weight for each in self.partitions)}
        if Weight.WORRY in weights:
            return ExitCode.FAILED
        return ExitCode.INCONCLUSIVE if Weight.INCONCLUSIVE in weights else ExitCode.PASSED


def heaviest(judgements: Sequence[Judgement]) -> Weight:
    """The gravest weight among some judgements."""
    weights = {each.kind.weight for each in judgements}
    return next((weight for weight in (Weight.WORRY, Weight.INCONCLUSIVE) if weight in weights), Weight.REMARK)
