"""Lets Kafka's actions read the current variant through the globals `features`, `bounds`, `rules` and `chosen`.

An action is staged (run on symbolic values) for each variant. These globals are proxies that look a name up in the
draft, which is the step being staged. So `if features.has_elr:` needs no parameter. A rule is a function that a
mechanism (an extension of the model) can replace. The draft keeps all rules in its dict `mechanisms`.
"""

from __future__ import annotations

import copy
import functools
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager
from dataclasses import asdict
from typing import Any, Final, TypeVar, cast

from tidegauge.model._internal.switches import AS_IN_0_4
from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.kafka._extension.features import Choices, Features, is_user_rule
from tidegauge.model.kafka._extension.loader import PASSED
from tidegauge.model.kafka._extension.wiring import Wiring
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.core import rules as types
from tidegauge.model.kafka.core.initial import Initial
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.kafka.truncation.whole_logs import Truncation
from tidegauge.model.language import Truth
from tidegauge.model.language._internal.draft import draft_of

Shipped = TypeVar("Shipped", bound=Callable[..., Any])

#: An entry of `Model.rules` that no parameter can request, and no mechanism can provide.
SELECTED: Final = "selected features"

#: The shipped function of each `@rule`.
SHIPPED_RULES: Final[dict[str, Callable[..., Any]]] = {}


class Selected(Choices):
    """The shipped features of one variant, and what follows from them and the bounds."""

    def __init__(self, choices: Features, losses: int) -> None:
        super().__init__(vars(choices) if isinstance(choices, Choices) else asdict(cast(Any, choices)))
        # Which variables the state has. A user's mechanism may declare them too: see `released.adopt_variables`.
        self.has_fencing = self.controller == "kraft"
        self.has_shutdowns = self.shutdown == "controlled"
        self.has_removals = self.reassignment != "none"
        self.has_elr = self.has_eligible_replicas
        self.has_crashes = self.crash != "none"
        self.has_clean_mark = self.restart == "as-stopped"
        self.has_proposals = self.isr_change == "in-flight"
        self.has_elr_switch = self.elr_switch == "any" and self.assumption != "careful-operation"
        self.has_idle_fetchers = self.fetched_epoch == "not-when-idle"
        self.has_flushed_offset = self.flush != "never"

        self.has_broker_epochs = self.crash != "none" and self.request_fencing == "registration"
        # Released specs with a custom crash had to leave `losses` at 0, which therefore sets no limit on one.
        self.limits_losses = self.takes_losses and not (is_user_rule(self.crash) and losses == 0)
        self.has_late_fetches = self.fetch_requests == "may-be-late" or self.fetch_recording == "after-check"
        self.has_kip_841 = self.isr_members == "running" and (self.controller == "kraft" or self.shutdown != "none")
        self.has_expired_records = self.retention != "none" and self.compaction != "none"
        self.has_retention = self.retention != "none"
        # These two are false in an action that custom code imports: see `released._PATCHED`.
        self.checks_log_start = self.has_retention
        self.has_clauses = self.assumption != "none"
        self.excuses_deleted = False  # true in the invariants of a variant that deletes records on purpose
        self.has_isr_responses = self.isr_messages == "separate"
        self.has_kip_903 = self.admission == "this-life"
        self.is_as_in_0_4 = AS_IN_0_4.get()
        self.has_idle_registrations = self.has_elr_switch or (self.elr_switch == "any" and not self.is_as_in_0_4)
        self.has_mechanisms = False
        self.has_custom_requests = False  # a mechanism calls `send_alter_partition`
        self.elects_from_isr_only: Callable[[], bool] = lambda: False  # asked of a custom election rule
        self.chosen: dict[str, Any] = {}
        self.wiring = Wiring()

    def changed(self, choices: Mapping[str, object]) -> Selected:
        """A copy with other choices, which need not fit the rest."""
        other = copy.copy(self)
        vars(other).update(choices)
        return other

    @property
    def counts_recovered(self) -> bool:
        return self.page_cache == "survives" and self.flush == "before-it-counts"

    @property
    def keeps_elr(self) -> bool:
        """The ISR may become empty, and the ELR has those who left it."""
        return self.has_eligible_replicas and not self.elects_from_isr_only()


class Rules:
    """The rules that a feature selects as a whole."""

    commitment: types.Commitment
    succession: types.Succession
    membership: types.Membership
    positions: types.Positions
    epoch_cache: types.EpochCache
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
    """What the variant has chosen, before any mechanism changes a rule."""

    synchrony: types.CaughtUp
    isr_expansion: types.IsrExpansion
    fetch_fencing: types.FetchFencing
    min_insync: int  # the bound, which a mechanism can override for brokers only


class _Lookup:
    def __init__(self, find: Callable[[str], Any]) -> None:
        self._find = find

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):  # tools probe the globals of a module
            raise AttributeError(name)
        return self._find(name)


def selected() -> Selected:
    """Return the features of the step being staged. Features that a caller has passed take precedence."""
    draft = draft_of("a function of the Kafka model")
    model_rules: Any = draft.mechanisms
    variant: Selected | None = model_rules.get(PASSED, model_rules).get(SELECTED) or model_rules.get(SELECTED)
    return variant or features_by_variables(draft._variables)


def _rule(name: str) -> Any:
    model_rules: Any = draft_of(f"the rule {name}").mechanisms
    if name in (passed := model_rules.get(PASSED, ())):
        return passed[name]
    if name not in model_rules and name != "initial":
        raise ModelError(
            f"the protocol has no mechanism {name!r}", instead=nearest(name, filter(str.isidentifier, model_rules))
        )
    return model_rules.get(name)


features: Final = cast(Selected, _Lookup(lambda name: getattr(selected(), name)))
chosen: Final = cast(Chosen, _Lookup(lambda name: selected().chosen[name]))
bounds: Final = cast(Bounds, _Lookup(_rule))
rules: Final = cast(Rules, _Lookup(_rule))


def rule(name: str) -> Callable[[Shipped], Shipped]:
    """A call of the marked function runs the rule `name`, which is that function unless a mechanism has changed it."""
    bundle, _, part = name.partition(".")

    def mark(shipped: Shipped) -> Shipped:
        SHIPPED_RULES[name] = shipped

        @functools.wraps(shipped)
        def call(*arguments: Any) -> Any:
            return (getattr(_rule(bundle), part) if part else _rule(bundle))(*arguments)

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
        with with_rules(**{SELECTED: variant, PASSED: {}}):
            return shipped(*arguments)

    vars(call)["_of"] = variant
    return call


@contextmanager
def with_rules(**changed: object) -> Iterator[None]:
    """Inside, these rules apply to shipped functions and to every handler."""
    draft = draft_of("a handler")
    outer_rules = draft.mechanisms
    draft.mechanisms = {**outer_rules, **changed} if changed else outer_rules
    try:
        yield
    finally:
        draft.mechanisms = outer_rules


def passing(passed: Mapping[str, object]) -> AbstractContextManager[None]:
    """Inside, these rules apply to shipped functions, but not to the handlers that they reach."""
    model_rules: Any = draft_of("a shipped function").mechanisms
    outer = model_rules.get(PASSED, {})
    overrides = {name: value for name, value in passed.items() if outer.get(name, model_rules.get(name)) is not value}
    return with_rules(**{PASSED: {**outer, **overrides}} if overrides else {})


def features_by_variables(variables: Any) -> Selected:
    """The features of a user's protocol that borrows Kafka's actions."""
    from tidegauge.compat._kafka import features_of

    return features_of(variables)
