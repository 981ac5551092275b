"""Custom code that was written for merged steps, and that Kafka's separate messages would bypass."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict
from typing import Final

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka._extension.assembly import Model, name_of
from tidegauge.model.kafka._extension.handlers import OF_ACTIONS
from tidegauge.model.kafka.variant import _MESSAGES, Variant
from tidegauge.model.language import Protocol
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.source_location import definition

MERGED: Final = {"fetch_requests": "arrive", "isr_messages": "merged"}

_FETCHES: Final = ("fetch_record_if_matching", "fetch_nothing_if_matching", "fetch_unanswered", "send_fetch")
_ISR_CHANGES: Final = ("propose_shrink", "propose_expansion", "controller_alters_isr", "leader_replays_partition")
_ISR_VARIABLES: Final = (("quorum", "isr"), ("replicas", "isr"), ("replicas", "proposal"))


def optional_messages(variant: Variant, keep: Collection[str]) -> list[str]:
    return [name for name, merged in MERGED.items() if name not in keep and getattr(variant, name) != merged]


def alternatives(variant: Variant, keep: Collection[str]) -> list[Variant]:
    """The variant, then with ever fewer messages. Those stay that a feature needs which is kept or in no preset."""
    optional = {name: MERGED[name] for name in optional_messages(variant, keep)}
    found = dict.fromkeys(map(variant.changed, ({}, *({name: rule} for name, rule in optional.items()), optional)))
    return [each for each in found if not _lost(variant, each, keep)]


def _lost(variant: Variant, other: Variant, keep: Collection[str]) -> list[str]:
    changed = (name for name, choice in asdict(variant).items() if getattr(other, name) != choice)
    return [name for name in changed if name in keep or name not in _MESSAGES]


def refusal(variant: Variant, name: str, keep: Collection[str]) -> UsageError:
    """For messages that bypass custom code and cannot be switched off."""
    needing = " and ".join(_lost(variant, variant.changed({name: MERGED[name]}), keep))
    what = f"{name}={getattr(variant, name)} would bypass custom code{needing and f', and is needed by {needing}'}"
    return UsageError(what, instead=f"Set {name}={MERGED[name]}, or state {name} to keep it regardless")


def bypassing(model: Model, staged: Protocol, messages: Collection[str]) -> str | None:
    """One of these features, if it bypasses custom code."""
    if "fetch_requests" in messages and _misses_late_fetches(model):
        return "fetch_requests"
    return "isr_messages" if "isr_messages" in messages and _misses_isr_messages(model, staged) else None


def _misses_late_fetches(model: Model) -> bool:
    """A late fetch runs no handler of an ordinary one, which could read the follower as it is by then."""
    if _extends(model, ["late_fetch_arrives"]):
        return False
    return any(map(_is_custom, model.hooks["fetch"])) or _extends(model, _FETCHES)


def _misses_isr_messages(model: Model, staged: Protocol) -> bool:
    """Code that changes an ISR or a request itself leaves no record or response, and a late copy has no request that
    the controller's custom checks could read."""
    if _extends(model, ["controller_accepts_late_copy"]):
        return False
    actions = (part for part in model.parts if isinstance(part, ActionFunction))
    shipped = {name_of(part) for part in actions if not _is_custom(part.function)}
    updates = (update for step in staged.steps for update in step.updates if update.place and not update.place.is_ours)
    return (
        not shipped.issuperset(_ISR_CHANGES if model.features.isr_shrink != "leader-epoch" else _ISR_CHANGES[:2])
        or _extends(model, ["controller_alters_isr", "controller_expands_isr"])
        or any(_is_custom(model.rule(f"membership.{name}")) for name in ("stands", "hears"))
        or any(staged.cells[update.cell].path.names[:2] in _ISR_VARIABLES for update in updates)
        or any(_skips_partition_epoch(staged, step) for step in staged.steps)
    )


def _skips_partition_epoch(staged: Protocol, step: Step) -> bool:
    """Custom code may also assign the ISR through a shipped function, such as `store_isr`."""
    assigned = {staged.cells[update.cell].path.names[:2] for update in step.updates}
    return ("quorum", "isr") in assigned and ("quorum", "late_copies") not in assigned


def _extends(model: Model, actions: Collection[str]) -> bool:
    """Whether custom code handles or replaces one of the actions."""
    named = (part for part in model.parts if isinstance(part, ActionFunction) and name_of(part) in actions)
    is_handled = any(action in actions for _, action, _ in model.rules[OF_ACTIONS])
    return is_handled or any(_is_custom(part.function) for part in named)


def _is_custom(function: object) -> bool:
    """By its file: a custom wrapper may have copied the name and module of a shipped function."""
    place = definition(function)
    return place is not None and not place.is_ours
