"""A variant says which rule each mechanism follows; bounds say how large the model is.

The default of every feature is what the published model of KIP-320 does, so a named variant lists only what it changes.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from dataclasses import dataclass, field
from types import MappingProxyType
from typing import Any, Final

from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.kafka.truncation import POLICIES, is_user_policy, want_usable
from tidegauge.model.user_code import SUFFIX

LARGEST_BOUND: Final = 1_000
WITH: Final = " with "  # between pairs that are needed together
OWN: Final = "own"  # stands for every rule of the user's own where a feature says what its choices need


@dataclass(frozen=True, slots=True)
class Bounds:
    """How large: all are counts. `epochs` is the number of leader epochs (0, 1, …), `records` how many records
    producers may write, `log_size` how many of them one log can hold, `crashes` how often a broker may go down,
    `losses` how often one may lose records with that, `min_insync` is min.insync.replicas."""

    replicas: int = 3
    log_size: int = 2
    records: int = 2
    epochs: int = 3
    crashes: int = 0
    min_insync: int = 1
    losses: int = 0

    def __post_init__(self) -> None:
        for name, value in dataclasses.asdict(self).items():
            least = 0 if name in ("crashes", "losses") else 1
            if isinstance(value, bool) or not isinstance(value, int):
                raise UsageError(f"the bound {name} is {value!r}", key=name, instead="Give a whole number")
            if not least <= value <= LARGEST_BOUND:
                raise UsageError(
                    f"the bound {name} is {value}", key=name, instead=f"Give a number from {least} to {LARGEST_BOUND}"
                )


def is_user_rule(choice: str) -> bool:
    """Whether a rule is the user's own: `my_rule.py:its_name`."""
    return f"{SUFFIX}:" in choice


def user_file(choice: str) -> str:
    """The file of a rule of the user's own."""
    return choice.rpartition(":")[0]


def _rule(
    *choices: str,
    doc: str,
    own: bool = False,
    needs: tuple[str, ...] = (),
    choice_needs: Mapping[str, tuple[str, ...]] = MappingProxyType({}),
) -> Any:
    """A feature: its choices (the first is the default), and `feature=choice` pairs (or several, joined by
    `WITH`) of which one must hold if it is to be anything but the default; `choice_needs` has more for single choices.
    `own`: the user may write another rule."""
    metadata = {"choices": choices, "doc": doc, "own": own, "needs": needs, "choice_needs": choice_needs}
    return field(default=choices[0], metadata=metadata)


_CRASHES = ("crash=process", "crash=power")
_CACHES = ("truncates=by-asking", "truncates=on-fetch")
_KRAFT = ("controller=kraft",)
_ZOOKEEPER = ("controller=zookeeper",)
_LONGEST = ("election=longest-log", "election=longest-log-of-all")


@dataclass(frozen=True, slots=True)
class Variant:
    """One rule for each mechanism. Fields are the features that a spec's `[features]` and `--set` may change."""

    start: str = _rule(
        "nobody-elected",
        "epoch-0-led",
        doc="whether epoch 0 has a leader already when the story begins",
        choice_needs={"nobody-elected": _ZOOKEEPER},
    )
    truncation: str = _rule(
        *POLICIES,
        doc="where a follower cuts its log; the file of a policy of your own is possible too",
    )
    truncates: str = _rule(
        "at-adoption", "lazily", "by-asking", "on-fetch", doc="when a follower cuts, and what it looks at"
    )
    synchrony: str = _rule(
        "leader-epoch",
        "leader",
        "record-epoch",
        "position",
        own=True,
        doc="how a leader concludes that a follower is caught up",
    )
    truncation_fencing: str = _rule(
        "leader-epoch",
        "none",
        "not-older",
        own=True,
        doc="in which epoch the leader must be that is asked where to truncate",
    )
    fetch_fencing: str = _rule(
        "leader-epoch", "none", own=True, doc="whether fetches carry the current leader epoch", needs=_CACHES
    )
    isr_expansion: str = _rule(
        "leader-epoch-start",
        "high-watermark",
        "fetched-epoch-start",
        own=True,
        doc="what it takes to join the ISR besides reaching the high watermark",
        choice_needs={"fetched-epoch-start": ("synchrony=position",)},
    )
    isr_change: str = _rule("instant", "in-flight", doc="whether ISR changes travel", needs=("synchrony=position",))
    positions: str = _rule(
        "reset",
        "kept",
        own=True,
        doc="whether a leader that is elected again forgets what followers had fetched before",
        needs=("synchrony=position",),
    )
    truncates_for: str = _rule(
        "every-epoch",
        "new-leader",
        doc="whether a follower asks where to cut when the same leader begins a new epoch",
        needs=("truncates=by-asking",),
    )
    fetched_epoch: str = _rule(
        "always",
        "not-when-idle",
        doc="whether a fetch carries the last epoch even after one that brought nothing",
        needs=("truncates=on-fetch",),
    )
    diverging_fetch: str = _rule(
        "ignored",
        "counted",
        doc="whether a fetch that is answered with a divergence counts as a position",
        needs=("truncates=on-fetch",),
    )
    fetch_answers: str = _rule(
        "arrive",
        "may-be-lost",
        "may-be-late",
        doc="whether the answer to a fetch can be lost after the leader has noted the fetch, or arrive later",
        needs=("truncates=on-fetch",),
    )
    answer_fencing: str = _rule(
        "leader-epoch",
        "none",
        doc="whether a follower takes an answer that it asked for in an earlier epoch",
        needs=("fetch_answers=may-be-late",),
    )
    epoch_cache: str = _rule(
        "at-election", "at-first-append", "none", own=True, doc="when an epoch enters the epoch cache", needs=_CACHES
    )
    cache_cleaning: str = _rule(
        "always",
        "with-records",
        doc="whether a truncation that removes no record cleans the epoch cache all the same",
        needs=_CACHES,
    )
    request_check: str = _rule(
        "partition-epoch",
        "leader-epoch",
        doc="what the controller compares before it applies a leader's request",
        needs=("isr_change=in-flight",),
    )
    commit_waits_for: str = _rule(
        "isr",
        "maximal-isr",
        "proposed-isr",
        own=True,
        doc="whom the high watermark waits for",
        needs=("isr_change=in-flight",),
    )
    commit_allowed: str = _rule(
        "always", "min-insync", own=True, doc="whether the high watermark moves below min.insync.replicas"
    )
    controller: str = _rule(
        "zookeeper",
        "kraft",
        doc="who decides on the partition, and how brokers hear of it",
        choice_needs={"kraft": ("isr_change=in-flight",)},
    )
    election: str = _rule(
        "clean",
        "unclean",
        "eligible",
        "last-known",
        "longest-log",
        "longest-log-of-all",
        own=True,
        doc="who may be elected",
        choice_needs={"last-known": _KRAFT, "longest-log": _KRAFT, "longest-log-of-all": _KRAFT, OWN: _KRAFT},
    )
    election_by_hand: str = _rule(
        "none", "unclean", doc="whether somebody asks for an unclean election when nobody can lead", needs=_KRAFT
    )
    isr_shrink: str = _rule(
        "partition-epoch",
        "leader-epoch",
        doc="what a smaller ISR with the same leader costs",
        needs=_KRAFT,
        choice_needs={"leader-epoch": ("shutdown=none",)},
    )
    election_order: str = _rule(
        "any", "assignment", doc="who is elected of those who may be: anybody, or the first one assigned", needs=_KRAFT
    )
    crash: str = _rule(
        "none",
        "process",
        "power",
        own=True,
        doc="what a crash takes along: memory, or unflushed records as well",
        needs=_CACHES,
    )
    flush: str = _rule(
        "never",
        "background",
        "before-it-counts",
        doc="whether records reach the disk before a crash",
        needs=("crash=power",),
    )
    recovery: str = _rule(
        "drop-beyond-end",
        "keep-everything",
        "rebuild",
        "rebuild-skipping-epoch-zero",
        own=True,
        doc="what an unclean stop leaves of the epoch cache",
        needs=_CRASHES,
    )
    restart: str = _rule(
        "leaves-isr",
        "leaves-isr-and-elr",
        "as-stopped",
        "new-epoch",
        "unnoticed",
        own=True,
        doc="what the controller makes of a broker that comes back",
        needs=_CRASHES,
        choice_needs={
            "leaves-isr-and-elr": ("election=eligible", "election=last-known", *_LONGEST),
            "as-stopped": (f"controller=kraft{WITH}election=eligible", "election=last-known", *_LONGEST),
            "new-epoch": _ZOOKEEPER,
            "unnoticed": _ZOOKEEPER,
        },
    )
    request_fencing: str = _rule(
        "registration",
        "none",
        doc="whether requests for an earlier life of a broker are refused",
        needs=_CRASHES,
        choice_needs={"none": _ZOOKEEPER},
    )
    admission: str = _rule(
        "this-life", "any-life", doc="whether positions from a follower's earlier life count (KIP-903)", needs=_CRASHES
    )
    checkpoint: str = _rule(
        "exact", "lost", own=True, doc="the high watermark that a broker finds on disk", needs=_CRASHES
    )
    shutdown: str = _rule(
        "none",
        "controlled",
        doc="whether brokers also stop in good order",
        needs=_CRASHES,
        choice_needs={"controlled": (*_ZOOKEEPER, "restart=as-stopped", "restart=leaves-isr")},
    )
    isr_members: str = _rule(
        "running",
        "any",
        doc="whether a broker that is fenced or shutting down may join the ISR",
        needs=("shutdown=controlled", *_KRAFT),
    )
    reassignment: str = _rule(
        "none",
        "fenced",
        "unfenced",
        doc="whether replicas are taken away and assigned again, and whether a late request to delete is refused then",
        needs=_KRAFT,
    )
    removal: str = _rule(
        "leaves-isr-and-elr",
        "leaves-isr",
        doc="whether a replica that is taken away stays eligible",
        needs=("reassignment=fenced", "reassignment=unfenced"),
    )
    reads: str = _rule(
        "high-watermark",
        "log-end",
        doc="up to where consumers may read, at leaders and at followers",
        needs=("synchrony=position",),
    )
    latest_offset: str = _rule(
        "after-epoch-start",
        "at-once",
        doc="when a new leader answers what the latest offset is",
        needs=("synchrony=position",),
    )
    acks: str = _rule("unobserved", "all", "1", own=True, doc="what producers wait for, and whether it is recorded")
    acknowledges: str = _rule(
        "with-commit",
        "by-offset",
        "whoever-led",
        doc="when producers hear of it: as the record is committed, or later, by the high watermark and their offset",
        needs=("acks=all",),
        choice_needs={"by-offset": _CACHES, "whoever-led": _CACHES},
    )

    def __post_init__(self) -> None:
        for rule in dataclasses.fields(self):
            self._check_choice(rule)
            self._check_needs(rule)
        want_usable(self.truncation, self.truncates, self.uses_epoch_caches)
        if self.uses_epoch_caches != self.has_positions:
            what = "epoch caches and positions come together"
            raise UsageError(what, key="synchrony", instead="Set synchrony = position with them")

    def _check_choice(self, rule: dataclasses.Field[str]) -> None:
        name, choices, value = rule.name, rule.metadata["choices"], getattr(self, rule.name)
        is_file = name == "truncation" and isinstance(value, str) and is_user_policy(value)
        is_own = rule.metadata["own"] and isinstance(value, str) and is_user_rule(value)
        if value not in choices and not is_file and not is_own:
            raise UsageError(
                f"the feature {name} cannot be {value!r}",
                key=name,
                instead=nearest(str(value), choices),
            )

    def _check_needs(self, rule: dataclasses.Field[str]) -> None:
        choice, needs = getattr(self, rule.name), rule.metadata["needs"]
        if choice != rule.default and not self._any(needs):
            what = f"the feature {rule.name} means nothing in this variant"
            raise UsageError(what, key=rule.name, instead=f"It needs {' or '.join(needs)}")
        wanted = rule.metadata["choice_needs"].get(OWN if is_user_rule(choice) else choice)
        if wanted and not self._any(wanted):
            what = f"the feature {rule.name} cannot be {choice} here"
            raise UsageError(what, key=rule.name, instead=f"It needs {' or '.join(wanted)}")

    def _any(self, needs: tuple[str, ...]) -> bool:
        """One of the needs is met, or may be, by a rule of the user's own."""
        return not needs or any(all(map(self._has, need.split(WITH))) for need in needs)

    def _has(self, pair: str) -> bool:
        feature, _, value = pair.partition("=")
        rule = getattr(self, feature)
        return rule == value or is_user_rule(rule)

    @property
    def is_shipped(self) -> bool:
        """Whether no rule, and no truncation policy, is in a file of the user's own."""
        return not any(SUFFIX in choice for choice in dataclasses.astuple(self))

    @property
    def uses_epoch_caches(self) -> bool:
        return self.truncates in ("by-asking", "on-fetch")

    @property
    def has_positions(self) -> bool:
        """Leaders remember how far followers have fetched."""
        return self.synchrony == "position" or is_user_rule(self.synchrony)

    @property
    def has_eligible_replicas(self) -> bool:
        """KIP-966: replicas outside the ISR are known to hold everything committed."""
        return self.election in ("eligible", "longest-log-of-all") or self.elects_others

    @property
    def elects_others(self) -> bool:
        """Once nobody is eligible any more, somebody else may lead at once."""
        return self.has_last_leader or self.election == "longest-log"

    @property
    def assigned_may_lead(self) -> bool:
        """While nobody leads, a replica that is assigned again may: whoever is there, or because it stayed eligible."""
        stays_eligible = self.has_eligible_replicas and self.removal == "leaves-isr"
        return stays_eligible or self.election in ("unclean", "longest-log") or is_user_rule(self.election)

    @property
    def has_last_leader(self) -> bool:
        """While nobody leads, the controller knows who did last."""
        return self.election == "last-known" or is_user_rule(self.election)

    @property
    def counts_losses(self) -> bool:
        """Whether a loss of records has a budget of its own, apart from that of crashes."""
        return self.controller == "kraft" and self.crash == "power"

    @property
    def unused_bounds(self) -> tuple[str, ...]:
        """Bounds that mean nothing in this variant."""
        unused = {
            "crashes": self.crash == "none",
            "min_insync": self.acks == "unobserved"
            and self.commit_allowed == "always"
            and not self.has_eligible_replicas,
            "losses": not self.counts_losses,
        }
        return tuple(name for name, is_unused in unused.items() if is_unused)

    def changed(self, features: dict[str, Any]) -> Variant:
        """This variant with some rules replaced. Raises `UsageError` for an unknown feature or rule."""
        known = [rule.name for rule in dataclasses.fields(self)]
        for name in features:
            if name not in known:
                raise UsageError(f"there is no feature {name!r}", key=name, instead=nearest(name, known))
        return dataclasses.replace(self, **features)


_UNFENCED: Final = {"synchrony": "leader", "truncation_fencing": "none", "isr_expansion": "high-watermark"}

#: Brokers as they are: epoch caches, positions learned from fetches, a ledger of promises. Everything of KIP-320.
_BROKERS: Final = {
    "start": "epoch-0-led",
    "truncation": "kip-279",
    "truncates": "by-asking",
    "synchrony": "position",
    "isr_expansion": "fetched-epoch-start",
    "acks": "all",
}
_BEFORE_320: Final = {**_BROKERS, "truncation_fencing": "none", "fetch_fencing": "none"}
#: Brokers under KRaft's controller, before there were eligible leader replicas.
_KAFKA_3: Final = {
    **_BROKERS,
    "truncates": "on-fetch",
    "fetch_answers": "may-be-lost",
    "controller": "kraft",
    "isr_change": "in-flight",
    "commit_waits_for": "maximal-isr",
    "commit_allowed": "min-insync",
    "crash": "power",
}
_WITH_ELR: Final = {**_KAFKA_3, "restart": "leaves-isr-and-elr"}
#: What no KIP says: a leader that has not heard of the one in between goes on as before.
_AS_RELEASED: Final = {"positions": "kept"}

NAMED_VARIANTS: Final[dict[str, Variant]] = {
    "published/truncate-to-high-watermark": Variant(truncation="high-watermark", **_UNFENCED),
    "published/kip-101": Variant(truncation="published-kip-101", **_UNFENCED),
    "published/kip-279": Variant(truncation="matching-prefix", **_UNFENCED),
    "published/kip-320-first-try": Variant(truncates="lazily", synchrony="record-epoch", truncation_fencing="none"),
    "published/kip-320": Variant(),
    "brokers/no-truncation": Variant(**{**_BEFORE_320, "truncation": "none"}),
    "brokers/high-watermark": Variant(**{**_BEFORE_320, "truncation": "high-watermark"}),
    "brokers/kip-101": Variant(**{**_BEFORE_320, "truncation": "kip-101", "epoch_cache": "at-first-append"}),
    "brokers/kip-279": Variant(**_BEFORE_320),
    "brokers/kip-320": Variant(**_BROKERS),
    "brokers/truncate-on-fetch": Variant(**{**_BROKERS, "truncates": "on-fetch"}),
    "kraft/kafka-3": Variant(**{**_KAFKA_3, **_AS_RELEASED}),
    "kraft/kip-966": Variant(**{**_WITH_ELR, "election": "eligible"}),
    "kraft/kafka-4": Variant(**{**_WITH_ELR, **_AS_RELEASED, "election": "last-known"}),
}


def named_variant(name: str) -> Variant:
    if name not in NAMED_VARIANTS:
        raise UsageError(f"there is no variant {name!r}", instead=nearest(name, NAMED_VARIANTS))
    return NAMED_VARIANTS[name]
