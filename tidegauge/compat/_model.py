"""What `Model.hooks` and `Model.rule` gave custom code while replication was made of handlers and small rules."""

from __future__ import annotations

import sys
from collections import defaultdict
from contextlib import suppress
from dataclasses import fields, replace
from functools import partial
from typing import Any, Final

from tidegauge.compat import _kafka_rules as old
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.context import SELECTED, SHIPPED_RULES, Selected, passing, selected, with_rules
from tidegauge.model.kafka._extension.handlers import EVENTS, LISTED
from tidegauge.model.kafka._protocol import assumption, failures, fetch, follower, leader, state
from tidegauge.model.kafka.core.rules import BUNDLES, always, nothing
from tidegauge.model.language._internal.draft import drafts


def _handlers(has: Selected) -> list[tuple[str, Any, bool, str, object]]:
    """Each with its hook, whether the variant has it, and the value of a feature with which the event leaves it out."""
    has_last, is_idle = has.has_last_leader and not has.has_elr_switch, has.fetched_epoch == "not-when-idle"
    has_elr, has_crashes = has.has_eligible_replicas and has.controller == "kraft", has.crash != "none"
    return [
        ("elect", old.leave_eligible, has_elr, "has_eligible_replicas", False),
        ("elect", old.forget_last_leader, has_last, "has_last_leader", False),
        ("leaderless", old.note_last_leader, has_last, "has_last_leader", False),
        ("truncate", old.truncate_cache, has.uses_epoch_caches, "uses_epoch_caches", False),
        ("truncate", old.truncate_flushed, has.flush != "never", "flush", "never"),
        ("become_leader", old.end_truncation, has.uses_epoch_caches, "uses_epoch_caches", False),
        ("become_follower", old.step_down, has.has_positions, "has_positions", False),
        ("become_follower", old.restart_fetcher, is_idle, "fetched_epoch", ""),
        ("fetch_response", old.note_response, is_idle, "fetched_epoch", ""),
        ("forget", leader.forget_followers, has.has_positions, "has_positions", False),
        ("forget", state.forget_answers, has.fetch_answers == "may-be-late", "fetch_answers", ""),
        ("start", old.start_brokers, has_crashes, "crash", "none"),
        ("start", old.allow_crashes, has_crashes, "crash", "none"),
        ("start", old.allow_losses, has.limits_losses, "limits_losses", False),
        ("power_loss", old.count_loss, has.limits_losses and has.crash == "power", "limits_losses", False),
        ("stop", old.mark_clean, has.restart == "as-stopped", "restart", ""),
        ("restart", old.note_registration, has.has_broker_epochs, "has_broker_epochs", False),
        ("restart", old.unmark_clean, has.restart == "as-stopped", "restart", ""),
        ("restart", old.end_shutdown, has.shutdown == "controlled", "shutdown", "none"),
        ("fetch", fetch.is_in_range, has.has_retention, "has_retention", False),
        ("fetch", fetch.forget_unverified_offset, has.fetch_at_log_start == "not-counted", "fetch_at_log_start", ""),
        ("fetch_response", fetch.adopt_log_start, has.has_retention, "has_retention", False),
        ("truncate", follower.lower_log_start, has.has_retention, "has_retention", False),
        ("power_loss", failures.keep_log_start, has.has_retention, "has_retention", False),
        ("forget", fetch.bound_high_watermark, has.has_retention, "has_retention", False),
        ("crash", failures.recover_log_start, has.has_retention, "has_retention", False),
        ("crash", assumption.count_unclean_stop, has.has_clauses, "has_clauses", False),
    ]


class _Without:
    """Features that differ in these attributes only, and not in what follows from them."""

    def __init__(self, features: Selected, **changed: object) -> None:
        vars(self).update(changed, _features=features)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._features, name)


#: As `_handlers`, for those of private modules: a feature, the choice that had them, and each as `hook:name`.
_PRIVATE: Final = (
    ("isr_messages", "separate", "become_leader:change_role become_follower:change_role forget:forget_messages"),
    ("fetch_requests", "may-be-late", "restart:note_restart"),
    (
        "fetch_recording",
        "after-check",
        "become_follower:step_down forget:drop_replica_objects restart:drop_earlier_life",
    ),
    ("min_insync_change", "any", "start:start_with_bound become_leader:read_with_election"),
    ("min_insync_fencing", "none", "become_follower:lower_with_epoch"),
    ("failed_directory", "dropped", "restart:replace_disk"),
    ("counts_recovered", True, "power_loss:lose_page_cache truncate:truncate_recovered"),
    (
        "response_records",
        "several",
        "become_follower:end_response become_leader:end_response forget:drop_later_records",
    ),
    ("outsider_offsets", "kept", "fetch:remember_offset become_leader:recall_offsets"),
    ("outsider_offsets", "kept", "become_follower:step_down forget:forget_offsets"),
    ("empty_epoch", "kept", "stop:drop_beyond_end"),
)
#: The features whose handlers that release listed too.
_LISTED_IN_0_4: Final = ("has_retention", "fetch_at_log_start", "has_clauses")


def _share(hook: str, name: str, feature: str, rows: list[Any]) -> Any:
    """A handler that does what the event does for one feature."""

    def handler(*arguments: Any) -> None:
        others = {key: value for at, _, applies, key, value in rows if at == hook and applies and key != feature}
        with with_rules(hooks=defaultdict(list), **{LISTED: {}}), passing({SELECTED: _Without(selected(), **others)}):
            EVENTS[hook](*arguments)

    handler.__name__ = name
    return handler


class _Handlers(list[Any]):
    """0.3.0 listed the handlers of replication, and 0.4.0 did not. They appear once custom code iterates the list, or
    asks for one, or for a position that it lacks. Until then, `clear()` and positions mean what they did in 0.4.0."""

    def __init__(self, model: Model, hook: str, rows: list[Any]) -> None:
        super().__init__(model._hooks[hook])
        self._model, self._hook, self._hidden = model, hook, [each for each in rows if each[3] not in _LISTED_IN_0_4]
        self._show([each for each in rows if each not in self._hidden])

    def _show(self, rows: list[Any]) -> None:
        """Move this work from the event to the list, where custom code can run, reorder or remove it."""
        while rows:
            (hook, handler, _, feature, value), listed = rows.pop(), self._model.rules[LISTED]
            self.insert(0, handler)
            listed[hook] = partial(listed.get(hook, _Without), **{feature: value})

    @staticmethod
    def _showing(method: Any, *, by_position: bool = False, by_value: bool = False) -> Any:
        def call(self: _Handlers, *arguments: Any) -> Any:
            if by_position and (method, *arguments) != (list.__getitem__, slice(None)):
                with suppress(IndexError):
                    return method(self, *arguments)
            if by_value and arguments[0] not in [each[1] for each in self._hidden]:
                return method(self, *arguments)
            is_custom = not sys._getframe(1).f_globals.get("__name__", "").startswith("tidegauge.")
            if is_custom and self._model._hooks.get(self._hook) is self:
                if drafts:  # an event may be running
                    return method([each[1] for each in self._hidden] + self, *arguments)
                self._show(self._hidden)
            return method(self, *arguments)

        return call


for _name in ("__contains__", "count", "index", "remove"):
    setattr(_Handlers, _name, _Handlers._showing(getattr(list, _name), by_value=True))
for _name in ("__iter__", "__reversed__", "copy"):
    setattr(_Handlers, _name, _Handlers._showing(getattr(list, _name)))
for _name in ("__getitem__", "__setitem__", "__delitem__", "pop"):
    setattr(_Handlers, _name, _Handlers._showing(getattr(list, _name), by_position=True))


def list_handlers(model: Model) -> None:
    if SELECTED in model.rules and LISTED not in model.rules:
        features, model.rules[LISTED] = model.rules[SELECTED], {}
        rows = _handlers(features)
        rows += [
            (hook, _share(hook, name, feature, rows), getattr(features, feature) == choice, feature, "")
            for feature, choice, handlers in _PRIVATE
            for hook, name in (each.split(":") for each in handlers.split())
        ]
        for hook in model._hooks:
            model._hooks[hook] = _Handlers(model, hook, [each for each in rows if each[0] == hook and each[2]])


def outdate_earlier_life(state: Any, replica: Any) -> None:
    SHIPPED_RULES["brokers.registered"](state, replica)


def _plain_rules(has: Selected) -> dict[str, Any]:
    """The released function that does all that a shipped rule does in this variant, or else something false."""
    is_kraft, is_merged, has_crashes = has.controller == "kraft", has.isr_messages == "merged", has.crash != "none"
    needs_flush, is_late = has.flush == "before-it-counts", has.fetch_answers == "may-be-late"
    only_stores = is_merged and not has.has_eligible_replicas and has.isr_change != "in-flight"
    return {
        "caught_up": not needs_flush and has.chosen.get("synchrony"),
        "fetch_fencing": not (needs_flush or is_late) and has.chosen.get("fetch_fencing"),
        "isr_expansion": not (is_merged and has.has_kip_841) and has.chosen.get("isr_expansion"),
        "asks": always if has.truncates_for == "every-epoch" else old.asks_a_new_leader,
        "diverging": has.diverging_fetch != "counted" and nothing,
        "late_deletion": old.refuse_deletion if has.reassignment == "fenced" else nothing,
        "removed": has.log_deletion != "when-read" and (nothing if has.removal == "leaves-isr" else old.leave_eligible),
        "brokers.works": old.is_up if has_crashes else always,
        "brokers.electable": old.may_lead if has_crashes else always,
        "brokers.accepts": has.reassignment == "none" and (old.of_this_life if has.has_broker_epochs else always),
        "brokers.registered": (old.forget_positions_of if is_merged else outdate_earlier_life)
        if has.has_kip_903
        else nothing,
        "brokers.adopted": not (is_late and has.answer_fencing == "leader-epoch")
        and (old.forget_registration if has.has_registrations else nothing),
        "brokers.led": old.forget_isr if is_kraft else nothing,
        "brokers.noted": old.no_isr if is_kraft else old.the_same_isr,
        "membership.store": only_stores and (old.store_unless_empty if is_kraft else old.store_isr),
        "membership.admits": old.all_active if has.has_kip_841 else always,
        "membership.stands": old.as_it_was if has.request_check == "partition-epoch" else old.of_the_leader,
        "membership.hears": is_merged and (leader.is_up_to_date if is_kraft else always),
        "succession.is_first": has.election_order != "assignment" and always,
    }


def released_rule(model: Model, name: str, rule: Any) -> Any:
    """So that programs can compare it with the function that they import, and pickle it."""
    if isinstance(rule, BUNDLES):
        parts = {
            each.name: released_rule(model, f"{name}.{each.name}", getattr(rule, each.name)) for each in fields(rule)
        }
        return rule if (other := replace(rule, **parts)) == rule else other
    features = model.rules.get(SELECTED)
    is_shipped = (
        getattr(rule, "__wrapped__", None) is SHIPPED_RULES.get(name, ...) and vars(rule).get("_of") is features
    )
    return (is_shipped and features and _plain_rules(features).get(name)) or rule


def own_rule(model: Model, name: str, rule: Any) -> Any:
    """The reverse: to put back what `Model.rule` gave changes nothing."""
    now = model._rule(name)
    if isinstance(rule, BUNDLES) and type(rule) is type(now):
        parts = {each.name: own_rule(model, f"{name}.{each.name}", getattr(rule, each.name)) for each in fields(rule)}
        return replace(rule, **parts)
    return now if rule is released_rule(model, name, now) else rule
