"""Defines features: the settings of the Kafka model, such as `crash=power`, that a spec or `--set` chooses.

Not all settings go together. For example, `isr_messages=separate` needs "controller=kraft with
request_check=partition-epoch", so a spec that combines it with ZooKeeper gets an error that says so. Each part of the
model (a mechanism) declares its settings as `Feature` objects, whose `check` tests this. Some features choose a
function (a rule), and also accept a user's own, written `my_rule.py:its_name`.

A variant is a choice for every feature. The model reads it through `Features`, as in `features.crash == "power"`. The
properties of that class name the tests that several parts share. They mostly count a user's rule in, since it may
behave like any shipped choice.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.kafka.feature import Feature, is_user_rule
from tidegauge.model.study.extension.loader import CONDITION, RuleKind

# Common prerequisites. Any one of the choices in a tuple is enough.
CRASHING: Final = ("crash=process", "crash=power")
CACHES: Final = ("truncates=by-asking", "truncates=on-fetch")
KRAFT: Final = ("controller=kraft",)
ZOOKEEPER: Final = ("controller=zookeeper",)
SEPARATE: Final = ("isr_messages=separate",)


def user_file(choice: str) -> str:
    """The file of a rule of the user's own."""
    return choice.rpartition(":")[0]


def rule_feature(
    name: str,
    doc: str,
    needs: Sequence[str],
    rules: Mapping[str, Any],
    takes: str,
    gives: tuple[tuple[type, ...], str] = CONDITION,
) -> Feature:
    """A feature whose choices are functions of the parameters in `takes`, and which accepts a custom one."""
    # The first rule is both the default, and the example from which `tidegauge new --rule` starts. `gives` has the
    # types that a rule may return, and their name in words.
    return Feature(
        name, tuple(rules), doc, needs, custom=RuleKind(rules, next(iter(rules)), tuple(takes.split()), gives)
    )


class Features:
    """The choice of each feature as an attribute, and what several mechanisms derive from the choices."""

    __slots__ = ()

    if TYPE_CHECKING:

        def __getattr__(self, feature: str) -> str: ...

    @property
    def uses_epoch_caches(self) -> bool:
        # In both modes a follower finds where to truncate from the offsets at which leader epochs start.
        return self.truncates in ("by-asking", "on-fetch")

    @property
    def has_positions(self) -> bool:
        """Leaders track the fetch offset of each follower."""
        # `synchrony` is the rule by which a leader decides that a follower has caught up.
        return self.synchrony == "position" or is_user_rule(self.synchrony)

    @property
    def has_eligible_replicas(self) -> bool:
        """The controller tracks eligible leader replicas (KIP-966)."""
        return self.election in ("eligible", "longest-log-of-all") or self.elects_others

    @property
    def elects_others(self) -> bool:
        """Another replica may be elected as soon as the ELR is empty."""
        # The ELR is the set of eligible leader replicas. These rules fall back on the last leader or the longest log.
        return self.has_last_leader or self.election == "longest-log"

    @property
    def assigned_may_lead(self) -> bool:
        """A replica that is added to a leaderless partition may be elected at once."""
        # If removing a replica only takes it out of the ISR, it may still be in the ELR when it is added again.
        stays_eligible = self.has_eligible_replicas and self.removal == "leaves-isr"
        return stays_eligible or self.election in ("unclean", "longest-log") or is_user_rule(self.election)

    @property
    def has_last_leader(self) -> bool:
        """The controller remembers the last known leader."""
        return self.election == "last-known" or is_user_rule(self.election)

    @property
    def has_registrations(self) -> bool:
        """Brokers restart and register with the KRaft controller."""
        return self.controller == "kraft" and self.crash != "none"

    @property
    def counts_losses(self) -> bool:
        """The state has `losses_left`, whatever the bounds."""
        return self.controller == "kraft" and self.crash == "power"

    @property
    def takes_losses(self) -> bool:
        """The bound `losses` can limit the crashes that lose records."""
        return self.controller == "kraft" and (self.crash == "power" or is_user_rule(self.crash))

    @property
    def unused_bounds(self) -> tuple[str, ...]:
        """Bounds that no shipped mechanism reads."""
        # Min ISR matters to producers' acknowledgements, to advancing the high watermark, to the ELR, and to the
        # assumption that few brokers stop uncleanly. It is unused only if the variant has none of these.
        gates_commit = self.commit_allowed != "always" or self.has_eligible_replicas
        unused = {
            "crashes": self.crash == "none",
            "min_insync": self.acks == "unobserved" and not gates_commit and self.unclean_stops == "any",
            "losses": not self.takes_losses,
        }
        return tuple(name for name, is_unused in unused.items() if is_unused)


class Choices(Features):
    """The features of a variant together with those of custom mechanisms."""

    def __init__(self, chosen: Mapping[str, str]) -> None:
        vars(self).update(chosen)

    def __getattr__(self, feature: str) -> str:
        if feature.startswith("_"):
            raise AttributeError(feature)
        raise ModelError(f"there is no feature {feature!r}", instead=nearest(feature, vars(self)))
