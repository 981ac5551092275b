"""Lets Kafka's actions read the model's configuration through the globals `features`, `bounds`, `rules` and `chosen`.

One set of action functions serves every variant of Kafka. To build a model, each action is run on symbolic values, or
staged. Meanwhile, the globals answer for the variant that is being built:

    features.has_elr                 whether it has eligible leader replicas (ELR)
    bounds.log_size                  the capacity of its logs
    rules.recovery(state, replica)   its log recovery: a function that a plugin, called a mechanism, can replace
    chosen.min_insync                a bound or function as the spec chose it, even if a plugin has replaced it

The globals hold no data. Each access asks `draft_of`, whose argument is only for error messages, for the record of the
step that is being built. That record's dict `mechanisms` looks like this:

    {"log_size": 3, "recovery": <function>, SELECTED: <the features>, PASSED: {"recovery": <another function>}}

`PASSED` has the overrides of the current call, as in `crash(state, replica, recovery=mine)`, and is searched first. For
the length of a `with` block, `passing` adds such overrides, and `with_rules` changes the outer dict.
"""

from __future__ import annotations

import copy
import functools
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from dataclasses import asdict
from typing import Any, Final, TypeVar, cast

from tidegauge.model.internal.switches import AS_IN_0_4
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.epoch_cache import EpochCache
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.kafka.layout import PASSED, SELECTED, Lookup, get_layout, get_rule, layout
from tidegauge.model.kafka.layout import rules as shared_rules
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language import Truth
from tidegauge.model.language.staging.draft import draft_of
from tidegauge.model.study.core import rules as types
from tidegauge.model.study.core.initial import Initial
from tidegauge.model.study.core.whole_logs import Truncation
from tidegauge.model.study.extension.features import Choices, Features
from tidegauge.model.study.extension.wiring import Wiring

Shipped = TypeVar("Shipped", bound=Callable[..., Any])

#: The shipped function of each `@rule`.
SHIPPED_RULES: Final[dict[str, Callable[..., Any]]] = {}


class Selected(Choices):
    """A variant's choices as attributes, such as `controller == "kraft"`, and flags that abbreviate tests of them."""

    def __init__(self, choices: Features, losses: int) -> None:
        super().__init__(vars(choices) if isinstance(choices, Choices) else asdict(cast(Any, choices)))
        # Most of these say that the state has a variable, which actions must then maintain. Such a flag is also turned
        # on if a mechanism declares that variable itself. So `has_elr` can be true without `has_eligible_replicas`.
        self.has_fencing = self.controller == "kraft"  # the controller lists the brokers that it regards as down
        self.has_shutdowns = self.shutdown == "controlled"
        self.has_removals = self.reassignment != "none"
        self.has_elr = self.has_eligible_replicas
        self.has_crashes = self.crash != "none"
        self.has_clean_mark = self.restart == "as-stopped"  # a restart can tell a clean stop from a crash
        self.has_proposals = self.isr_change == "in-flight"  # a leader's request for an ISR change takes time
        # An operator may switch the ELR off and on, unless the spec assumes a careful operator.
        self.has_elr_switch = self.elr_switch == "any" and self.assumption != "careful-operation"
        self.has_idle_fetchers = self.fetched_epoch == "not-when-idle"  # no epoch is sent after an empty response
        self.has_flushed_offset = self.flush != "never"
        # Records that survive a process crash in the page cache count as flushed.
        self.counts_recovered = self.page_cache == "survives" and self.flush == "before-it-counts"

        # A restarted broker ignores what the controller sent before its new registration.
        self.has_broker_epochs = self.crash != "none" and self.request_fencing == "registration"
        # Under KRaft, `losses` bounds the power losses or custom crashes that lose records (`takes_losses`). Older
        # specs with a custom crash had to leave it at 0, so for such a crash 0 means no limit.
        self.limits_losses = self.takes_losses and not (is_user_rule(self.crash) and losses == 0)
        self.has_late_fetches = self.fetch_requests == "may-be-late" or self.fetch_recording == "after-check"
        # KIP-841: a broker that is fenced or shutting down cannot join the ISR.
        self.has_kip_841 = self.isr_members == "running" and (self.controller == "kraft" or self.shutdown != "none")
        # If both can delete records, the invariants of compaction must know which records retention has deleted.
        self.has_expired_records = self.retention != "none" and self.compaction != "none"
        self.has_retention = self.retention != "none"
        # A clause is one condition of the spec's assumption, such as "no operator forces an unclean election".
        self.has_clauses = self.assumption != "none"  # actions check the clauses of the assumption about faults
        self.excuses_deleted = False  # true in the invariants of a variant that deletes records on purpose
        self.has_isr_responses = self.isr_messages == "separate"
        self.has_kip_903 = self.admission == "this-life"  # no fetch from before a restart gets a broker into the ISR
        # Resuming an old checkpoint needs the model as release 0.4 had it.
        self.is_as_in_0_4 = AS_IN_0_4.get()
        # If a broker outside the ELR registers after a crash, the partition is unchanged, so no election starts. Only
        # variants with `elr_switch="any"` model that case, and release 0.4 left it out under careful operation.
        self.has_idle_registrations = self.has_elr_switch or (self.elr_switch == "any" and not self.is_as_in_0_4)

        self._fill_layout()

        # The rest are filled in while the model is assembled.
        self.has_custom_requests = False  # a mechanism calls `send_alter_partition`
        self.elects_from_isr_only: Callable[[], bool] = lambda: False  # asked of a custom election rule
        # For the features whose choices are functions, this has the function that the variant selects.
        self.chosen: dict[str, Any] = {}
        # This collects warnings about the user's code, such as parameters in the wrong order.
        self.wiring = Wiring()

    def _fill_layout(self) -> None:
        """The shared properties and lemmas read these flags, and some of the others, as their `Layout`."""
        self.has_acknowledgements = self.acks != "unobserved"
        self.can_crash = self.crash != "none"
        self.has_isr_requests = self.isr_change == "in-flight"
        self.marks_clean_stops = self.restart == "as-stopped"
        self.can_reassign = self.reassignment != "none"
        self.can_change_min_isr = self.min_insync_change == "any"
        self.has_failed_directories = self.offline_replicas == "unfenced"
        self.has_late_responses = self.fetch_answers == "may-be-late"
        self.has_compaction = self.compaction != "none"
        self.drops_known_requests = self.known_metadata == "drops-request"
        self.keeps_whole_cache = self.recovery == "keep-everything"
        self.caches_at_first_append = self.epoch_cache == "at-first-append"

    def changed(self, choices: Mapping[str, object]) -> Selected:
        """A copy with other choices, which need not fit the rest."""
        other = copy.copy(self)
        vars(other).update(choices)
        return other

    @property
    def keeps_elr(self) -> bool:
        """Whether the ISR's last member may move to the ELR. It stays if a user's rule elects only from the ISR."""
        return self.has_eligible_replicas and not self.elects_from_isr_only()


class Rules:
    """Declares the attributes of the global `rules`, for the type checker. Some are bundles of related functions."""

    commitment: types.Commitment
    succession: types.Succession
    membership: types.Membership
    positions: types.Positions
    epoch_cache: EpochCache
    producer: types.Producer
    recovery: types.Recovery
    checkpoint: types.Checkpoint
    truncation: Truncation
    truncation_policy: Policy
    truncation_fencing: types.TruncationFencing
    flushing: bool
    deposed: Callable[..., None]
    initial: Initial | None
    advance_start: Callable[..., None]
    is_stored: Callable[..., Truth]
    _may_lack: Callable[..., Truth]
    _receive_record: Callable[..., None]


class Chosen:
    """Declares the attributes of the global `chosen`: the variant's selections, before any plugin changes them."""

    synchrony: types.CaughtUp
    isr_expansion: types.IsrExpansion
    fetch_fencing: types.FetchFencing
    min_insync: int  # the bound, which a mechanism can override for brokers only


def selected() -> Selected:
    """Return the features of the step being staged, which are the full model's layout."""
    return cast(Selected, get_layout())


features: Final = cast(Selected, layout)
chosen: Final = cast(Chosen, Lookup(lambda name: selected().chosen[name]))
bounds: Final = cast(Bounds, Lookup(get_rule))
rules: Final = cast(Rules, shared_rules)


def rule(name: str) -> Callable[[Shipped], Shipped]:
    """Make the decorated function replaceable: a call runs the current rule `name`, which defaults to that function.

    A dotted name, such as `membership.store`, means one function of a bundle.
    """
    bundle, _, part = name.partition(".")

    def mark(shipped: Shipped) -> Shipped:
        SHIPPED_RULES[name] = shipped

        @functools.wraps(shipped)
        def call(*arguments: Any) -> Any:
            return (getattr(get_rule(bundle), part) if part else get_rule(bundle))(*arguments)

        return cast(Shipped, call)

    return mark


def shipped_rule(name: str, variant: Selected) -> Callable[..., Any]:
    """Return the shipped rule bound to the features of `variant`, whichever protocol calls it."""
    shipped = SHIPPED_RULES[name]

    @functools.wraps(shipped)
    def call(*arguments: Any) -> Any:
        model_rules = draft_of(name).mechanisms
        if model_rules.get(SELECTED) is variant and not model_rules.get(PASSED):
            return shipped(*arguments)
        # The caller has other features, or has passed overrides. Hide both, so that the rule behaves as in `variant`.
        with with_rules(**{SELECTED: variant, PASSED: {}}):
            return shipped(*arguments)

    return call


@contextmanager
def with_rules(**changed: object) -> Iterator[None]:
    """Replace entries of the dict of rules within the block, for Kafka's functions and event handlers alike."""
    draft = draft_of("a handler")
    outer_rules = draft.mechanisms
    draft.mechanisms = {**outer_rules, **changed} if changed else outer_rules
    try:
        yield
    finally:
        draft.mechanisms = outer_rules


def passing(passed: Mapping[str, object]) -> AbstractContextManager[None]:
    """Override rules within the block. Event handlers do not see that, since their caller first empties `PASSED`."""
    model_rules: Any = draft_of("a shipped function").mechanisms
    outer = model_rules.get(PASSED, {})
    # Passing the rule that is already in force is no override.
    overrides = {name: value for name, value in passed.items() if outer.get(name, model_rules.get(name)) is not value}
    return with_rules(**{PASSED: {**outer, **overrides}} if overrides else {})
