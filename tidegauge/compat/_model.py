"""What `Model.hooks` and `Model.rule` gave custom code while replication was made of handlers and small rules."""

from __future__ import annotations

from dataclasses import fields, replace
from functools import partial
from typing import Any

from tidegauge.compat import _kafka_rules as old
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.context import SELECTED, SHIPPED_RULES, Selected
from tidegauge.model.kafka._extension.handlers import LISTED
from tidegauge.model.kafka._protocol import assumption, failures, fetch, follower, leader, state
from tidegauge.model.kafka.core.rules import BUNDLES, always, nothing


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


def list_handlers(model: Model) -> None:
    """Move this work from the events to the lists, where custom code can run, reorder or remove it."""
    if SELECTED in model.rules and LISTED not in model.rules:
        features, listed = model.rules[SELECTED], model.rules.setdefault(LISTED, {})
        for hook, handler, applies, feature, value in reversed(_handlers(features)):
            if applies:
                model._hooks[hook].insert(0, handler)
                listed[hook] = partial(listed.get(hook, _Without), **{feature: value})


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
        "brokers.registered": (is_merged and old.forget_positions_of) if has.has_kip_903 else nothing,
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
    now = model.rule(name)
    if isinstance(rule, BUNDLES) and type(rule) is type(now):
        parts = {each.name: own_rule(model, f"{name}.{each.name}", getattr(rule, each.name)) for each in fields(rule)}
        return replace(rule, **parts)
    return now if rule is released_rule(model, name, now) else rule
