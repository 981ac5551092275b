"""Refuses custom code that late messages would bypass, and merges steps where messages do not fit.

Fetch requests and ISR changes can each be modelled as messages that may arrive late, or as simpler, merged steps.
Suppose that a user adds a check to every ordinary fetch. A late fetch is another action, which would bypass that check.
`require_no_bypass` refuses such code, with one function `misses_*` for each kind of message. Those yield pairs of
texts: what the code does, and what to use instead.

`first_fitting` retries with fewer kinds of message, and `fallback_text` warns that this can hide a loss. That fallback
is for states that are too large. Custom code gets it only for a stored trace or checkpoint (`MAY_MERGE`).

Throughout, `keep` names the settings (features) that the user has insisted on, which never fall back. A variable
`rules` is a `Variant`, with a choice for each setting, while `model.rules` is the model's registry of named objects.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import asdict
from typing import Final, TypeAlias, TypeVar

from tidegauge.model.errors import ModelError, TidegaugeError, UsageError
from tidegauge.model.internal.switches import AS_IN_0_3
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.language import Protocol
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.staging.source_location import definition
from tidegauge.model.study.assembly.features import MESSAGES, SHIPPED_FEATURES
from tidegauge.model.study.extension.assembly import Model, name_of
from tidegauge.model.study.extension.handlers import OF_ACTIONS
from tidegauge.model.study.variant import Variant

# For each setting that adds messages, this is the choice that switches them off.
MERGED: Final = {"fetch_requests": "arrive", "isr_messages": "merged"}

# These name the actions of an ordinary fetch, those of an ISR change, and those that deliver a late message.
_FETCHES: Final = ("fetch_record_if_matching", "fetch_nothing_if_matching", "fetch_unanswered", "send_fetch")
_ISR_CHANGES: Final = ("propose_shrink", "propose_expansion", "controller_alters_isr", "leader_replays_partition")
_LATE: Final = {"fetch_requests": "late_fetch_arrives", "isr_messages": "controller_accepts_late_copy"}

# What to write in place of code that messages bypass.
_SEE_FETCHES: Final = 'model.on("fetch_offset", …)'
_REQUEST: Final = "send_alter_partition or withdraw_alter_partition"
_ADMIT: Final = 'model.wrap("membership.admits", …)'

#: Features that have merged steps although nobody asked for that, each with why, and how to keep its messages.
Fallback: TypeAlias = tuple[tuple[str, str], ...]
Result = TypeVar("Result")


class Misfit(UsageError):
    """Messages do not fit the custom code. Its `why` is the reason of a `Fallback`."""


def first_fitting(
    variant: Variant,
    keep: Collection[str],
    attempt: Callable[[Variant], Result],
    otherwise: Callable[[Variant], Result] | None = None,
) -> tuple[Result, Fallback]:
    """Try variants with ever fewer messages, and return the first result with the reasons for the fallback.

    If every attempt fails, the messages are not to blame, and an error is raised. The loader of specs wants to go on,
    since staging will report that error later. It passes `otherwise`, which makes a result of the failed variant.
    """
    errors: dict[Variant, TidegaugeError] = {}
    for rules in _list_coarser_variants(variant, keep):
        try:
            outcome = attempt(rules)
        except (ModelError, UsageError) as error:  # such as a name that the messages use too
            errors[rules] = error
            continue
        # Explain each dropped kind of message by the last failed attempt that had it, which has the fewest other
        # causes.
        blamed = {
            name: error for tried_variant, error in errors.items() for name in optional_messages(tried_variant, keep)
        }
        remaining = optional_messages(rules, keep)
        return outcome, tuple((name, _reason(error)) for name, error in blamed.items() if name not in remaining)
    # Every attempt has failed. Prefer the first error with a source line, which points at the user's mistake. If there
    # is none, `otherwise` gets the original variant, or the error of the last variant tried (still `rules`) is raised.
    rules = next(
        (tried_variant for tried_variant, error in errors.items() if error.where), variant if otherwise else rules
    )
    if otherwise is None:
        raise errors[rules]
    return otherwise(rules), ()


def _reason(error: TidegaugeError) -> str:
    if isinstance(error, Misfit):
        return error.why
    return f"To keep the messages, resolve this error that they cause: {str(error).rstrip('.')}"


def ruled_out(wanted: Mapping[str, str], rules: Variant) -> Iterator[tuple[str, str]]:
    """Yield each setting whose messages are `wanted` but conflict with the variant's other settings, with the reason.

    Only KRaft has these messages. A user who chooses another controller does not expect them, and gets no warning.
    """
    if rules.controller != "kraft":
        return
    for name in MERGED:
        feature = SHIPPED_FEATURES[name]
        # The first choice is the one without messages. `_unmet` lists the settings of which the wanted choice needs
        # one.
        if wanted[name] in feature.choices[1:] and (needs := feature._unmet(asdict(rules) | {name: wanted[name]})):
            yield name, f"Other features rule the messages out. To keep them, use {' or '.join(needs)}"


def fallback_text(name: str, reason: str) -> str:
    accept = f'To accept merged steps, state {name} = "{MERGED[name]}"'
    return f"Fell back to merged steps ({name}={MERGED[name]}), which can hide a loss. {reason}. {accept}."


def optional_messages(variant: Variant, keep: Collection[str]) -> list[str]:
    """Return the settings whose messages are switched on, and may be switched off."""
    return [name for name, merged in MERGED.items() if name not in keep and getattr(variant, name) != merged]


def _list_coarser_variants(variant: Variant, keep: Collection[str]) -> list[Variant]:
    """Return the variant itself, then without each kind of message, and then without both.

    Switching messages off can change settings that depend on them. A candidate is left out if such a change is
    forbidden.
    """
    optional = {name: MERGED[name] for name in optional_messages(variant, keep)}
    candidates = dict.fromkeys(map(variant.changed, ({}, *({name: rule} for name, rule in optional.items()), optional)))
    return [candidate for candidate in candidates if not _list_forbidden_changes(variant, candidate, keep)]


def _list_forbidden_changes(variant: Variant, other: Variant, keep: Collection[str]) -> list[str]:
    """List the features that differ in `other` although they are in `keep` or are not about messages."""
    changed = (name for name, choice in asdict(variant).items() if getattr(other, name) != choice)
    return [name for name in changed if name in keep or name not in MESSAGES]


def require_no_bypass(
    variant: Variant, keep: Collection[str], assembled: Callable[[], Model], staged: Protocol
) -> None:
    """Raise `Misfit` if messages that are not kept bypass custom code."""
    for name in optional_messages(variant, keep):
        model = assembled()
        choice = getattr(variant, name)
        causes = misses_late_fetches(model) if name == "fetch_requests" else misses_isr_messages(model, staged)
        # Code that also extends the action of the late message was written with messages in mind.
        if not extensions_of(model, [_LATE[name]]) and (bypass := next(causes, None)):
            cause, call = bypass
            needing = " and ".join(_list_forbidden_changes(variant, variant.changed({name: MERGED[name]}), keep))
            raise Misfit(
                f"{name}={choice} would bypass custom code{needing and f', and is needed by {needing}'}",
                why=f"Custom code {cause}, which separate messages bypass. To keep the messages, "
                f"{call and f'use {call} instead, '}make it handle {_LATE[name]} too, "
                f'or state {name} = "{choice}" (keep=["{name}"] in kafka())',
                instead=f"Otherwise set {name}={MERGED[name]}",
            )


def misses_late_fetches(model: Model) -> Iterator[tuple[str, str]]:
    """Yield the ways in which the user's code extends ordinary fetches, all of which a late fetch would skip.

    A late fetch cannot run such code, which might read the follower's present state instead of what it had sent.
    """
    yield from (("handles the hook fetch", _SEE_FETCHES) for handler in model._hooks["fetch"] if _is_custom(handler))
    yield from ((cause, _SEE_FETCHES) for cause in extensions_of(model, _FETCHES))


def misses_isr_messages(model: Model, staged: Protocol) -> Iterator[tuple[str, str]]:
    """Yield the ways in which the user's code conflicts with separate AlterPartition messages.

    Code that assigns an ISR or a request directly produces no metadata record or response. And when a late duplicate of
    a request arrives, the leader has no pending request that the user's checks at the controller could read.
    """
    actions = (part for part in model.parts if isinstance(part, ActionFunction))
    shipped = {name_of(part) for part in actions if not _is_custom(part.function)}
    # If a shrink takes a leader epoch, the model has no `controller_alters_isr`, so test only the two `propose_*`.
    changes = _ISR_CHANGES if model.features.isr_shrink != "leader-epoch" else _ISR_CHANGES[:2]
    # An action that is not among the shipped ones has been replaced. The user's own `propose_shrink` is fine if the
    # user's code calls `send_alter_partition`, which sets `has_custom_requests`.
    for name in (name for name in changes if name not in shipped):
        if not (name.startswith("propose") and model.rules[SELECTED].has_custom_requests):
            yield f"replaces {name}", "send_alter_partition" if name.startswith("propose") else ""
    # A further check at the controller, such as a handler of `controller_alters_isr`, would miss a late copy. So would
    # a change to its tests that a request is still valid (`stands`), and that it listens to the leader (`hears`).
    yield from ((cause, _ADMIT) for cause in extensions_of(model, ["controller_alters_isr", "controller_expands_isr"]))
    for name, call in (("membership.stands", _ADMIT), ("membership.hears", "")):
        if _is_custom(model.rule(name)):
            yield f"changes {name}", call
    # Look for a user's line such as `state.quorum.isr = …`, or one that assigns a broker's ISR or its pending request
    # (`proposal`). `place` is the line of an assignment, and `is_ours` means that it is in tidegauge.
    for step in staged.steps:
        for update in (update for update in step.updates if update.place and not update.place.is_ours):
            match staged.cells[update.cell].path.names:
                # Tidegauge 0.3.0 kept the messages in this case, and a file that it stored needs the same model.
                case ("replicas", *_) if AS_IN_0_3.get():
                    pass
                case ("quorum", "isr", *_) | ("replicas", _, "isr" | "proposal", *_):
                    yield f"assigns an ISR or a proposal in {step.action}", _REQUEST
        if _skips_partition_epoch(staged, step):
            yield f"changes the ISR in {step.action} without a partition epoch", _REQUEST


def _skips_partition_epoch(staged: Protocol, step: Step) -> bool:
    """Whether the step changes the controller's ISR without a new partition epoch, even through a shipped function."""
    assigned = {staged.cells[update.cell].path.names[:2] for update in step.updates}
    # A new partition epoch invalidates the late copies of requests, so it shows as an assignment to them.
    return ("quorum", "isr") in assigned and ("quorum", "late_copies") not in assigned


def extensions_of(model: Model, actions: Collection[str]) -> list[str]:
    """What custom code does to these actions, in words."""
    named = (part for part in model.parts if isinstance(part, ActionFunction) and name_of(part) in actions)
    # `OF_ACTIONS` has the callbacks that users have attached before or after actions.
    handled = [f"handles {action}" for _, action, _ in model.rules[OF_ACTIONS] if action in actions]
    return [*handled, *(f"replaces {name_of(part)}" for part in named if _is_custom(part.function))]


def _is_custom(function: object) -> bool:
    """Whether the function is in a user's file. Its name and module would not tell, since a wrapper may copy those."""
    place = definition(function)
    return place is not None and not place.is_ours
