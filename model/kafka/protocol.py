"""The Kafka replication protocol, assembled from a variant and bounds."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from typing import Any, Final

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import (
    broker,
    controller,
    follower,
    kraft,
    late_answers,
    leader,
    ledger,
    positions,
    synchrony,
)
from tidegauge.model.kafka.beliefs import beliefs, sightings
from tidegauge.model.kafka.drawing import lanes
from tidegauge.model.kafka.epoch_cache import EPOCH_CACHES
from tidegauge.model.kafka.initial import Initial, starting_from, want_possible
from tidegauge.model.kafka.invariants import LATEST_OFFSET, READS, has_truncated, invariants, serves_reads, witnesses
from tidegauge.model.kafka.leftovers import cleaning, following
from tidegauge.model.kafka.lemmas import lemmas_of, rules_of
from tidegauge.model.kafka.mechanisms import (
    Brokers,
    CaughtUp,
    Commitment,
    FetchFencing,
    IsrExpansion,
    Membership,
    Producer,
    Succession,
    always,
    nothing,
)
from tidegauge.model.kafka.quiet import no_epoch_left, quiet_invariants, quiet_with_a_record
from tidegauge.model.kafka.reductions import reductions
from tidegauge.model.kafka.registration import registration_invariants
from tidegauge.model.kafka.rules import CONDITION, MECHANISMS, MEMBERS, rule_of
from tidegauge.model.kafka.runs import run_promises
from tidegauge.model.kafka.state import domains, variables
from tidegauge.model.kafka.succession import first_assigned
from tidegauge.model.kafka.truncation import policy
from tidegauge.model.kafka.truncation.whole_logs import TRUNCATION
from tidegauge.model.kafka.variant import Bounds, Variant, is_user_rule
from tidegauge.model.language import Protocol, Range, protocol

#: By what they are about: each gives those that can be stated of a variant.
PROMISES: Final = (invariants, quiet_invariants, registration_invariants, beliefs)

#: Staged protocols that are kept in case they are asked for again: half a megabyte each at usual bounds, more at the
#: largest.
MOST_KEPT: Final = 8


def kafka(variant: Variant, bounds: Bounds, initial: Initial | None = None) -> Protocol:
    """The protocol, with an initial state that is given or else the variant's own. Raises `UsageError` for one that
    cannot be. Cost: some tenths of a second for three replicas, once; rules of the user's own are read each time, as
    their files may have changed."""
    return (_staged_once if variant.is_shipped else _staged)(variant, bounds, initial)


def _staged(variant: Variant, bounds: Bounds, initial: Initial | None) -> Protocol:
    if initial is not None:
        want_possible(initial, variant, bounds)
    return protocol(
        "kafka",
        variables=variables(variant, bounds),
        domains={**domains(bounds), "RecordId": Range(0, bounds.records - 1)},
        initial=leader.STARTS[variant.start] if initial is None else starting_from(initial),
        actions=_actions(variant),
        invariants=tuple(promise for promises in PROMISES for promise in promises(variant)),
        witnesses=(*witnesses(variant), quiet_with_a_record, *sightings(variant)),
        progress=run_promises(variant),
        terminal=(no_epoch_left,),
        mechanisms={**_mechanisms(variant, bounds), "serves": _serves(variant, initial)},
        draws_state=lanes,
        lemmas=lemmas_of(variant),
        reductions=reductions(variant, _actions(variant)),
    )


_staged_once = lru_cache(maxsize=MOST_KEPT)(_staged)


def _serves(variant: Variant, initial: Initial | None) -> Any:
    """Which replicas the invariants about reads look at. Where the high watermark cannot rise during truncation, both
    choices give the same verdicts and lengths, and `has_truncated` keeps stored checkpoints valid."""
    may_assign = any(
        is_user_rule(getattr(variant, feature)) and (kind.bundle or kind.gives not in (CONDITION, MEMBERS))
        for feature, kind in MECHANISMS.items()
    )
    is_plain = not may_assign and variant.answer_fencing != "none" and variant.reads == "high-watermark"
    return has_truncated if is_plain and initial is None else serves_reads


def _actions(variant: Variant) -> tuple[Any, ...]:
    return (
        *_controller(variant),
        *leader.ACTIONS,
        *_isr_changes(variant),
        leader.advance_high_watermark,
        *((ledger.acknowledge_by_offset,) if variant.acknowledges != "with-commit" else ()),
        *_following(variant),
        *((rule_of(variant, "crash"),) if variant.crash != "none" else ()),
        *_restarts(variant),
        *(_shutdowns(variant) if variant.shutdown == "controlled" else ()),
        *((broker.flush,) if variant.flush != "never" else ()),
        *_reassignments(variant),
    )


def _following(variant: Variant) -> tuple[Any, ...]:
    if variant.fetch_answers == "may-be-late":
        return cleaning(late_answers.ACTIONS, variant.cache_cleaning)
    lost = (follower.fetch_unanswered,) if variant.fetch_answers == "may-be-lost" else ()
    return (*following(variant.truncates, variant.cache_cleaning), *lost)


def _controller(variant: Variant) -> tuple[Any, ...]:
    """ZooKeeper's takes brokers out and elects in steps of their own, KRaft's in one."""
    if variant.controller == "zookeeper":
        return (controller.controller_shrinks_isr, *controller.ELECTIONS[variant.election])
    others = (kraft.unfence_and_elect_another,) if variant.election == "longest-log-of-all" else ()
    return (*kraft.SHRINKS[variant.isr_shrink], *kraft.ELECTIONS, *others, *kraft.BY_HAND[variant.election_by_hand])


def _isr_changes(variant: Variant) -> tuple[Any, ...]:
    return kraft.REQUESTS if variant.controller == "kraft" else leader.ISR_CHANGES[variant.isr_change]


def _shutdowns(variant: Variant) -> tuple[Any, ...]:
    return kraft.SHUTDOWNS if variant.controller == "kraft" else (broker.begin_shutdown, broker.stop)


def _restarts(variant: Variant) -> tuple[Any, ...]:
    if variant.crash == "none":
        return ()
    if variant.controller == "zookeeper" or is_user_rule(variant.restart):
        return (rule_of(variant, "restart"),)
    return (*kraft.RESTARTS[variant.restart], *(kraft.WAITS[variant.restart] if variant.elects_others else ()))


def _reassignments(variant: Variant) -> tuple[Any, ...]:
    if variant.reassignment == "none":
        return ()
    return (*kraft.REASSIGNMENTS, *((kraft.assign_replica_and_elect,) if variant.assigned_may_lead else ()))


def _mechanisms(variant: Variant, bounds: Bounds) -> dict[str, Any]:
    """The rule for each mechanism, as the variant says; and the bounds that actions ask for by name."""
    return {
        "records": bounds.records,
        "epochs": bounds.epochs,
        "crashes": bounds.crashes,
        "losses": bounds.losses,
        "min_insync": bounds.min_insync,
        "brokers": _brokers(variant),
        "membership": _membership(variant, bounds),
        "succession": _succession(variant),
        "caught_up": _caught_up(variant),
        "commitment": Commitment(rule_of(variant, "commit_allowed"), rule_of(variant, "commit_waits_for")),
        "isr_expansion": _isr_expansion(variant),
        "truncation_fencing": rule_of(variant, "truncation_fencing"),
        "fetch_fencing": _fetch_fencing(variant),
        "asks": follower.asks_a_new_leader if variant.truncates_for == "new-leader" else always,
        "diverging": positions.fetched if variant.diverging_fetch == "counted" else nothing,
        "removed": kraft.REMOVALS[variant.removal],
        "late_deletion": kraft.LATE_DELETIONS[variant.reassignment],
        "readable": READS[variant.reads],
        "lists_offsets": LATEST_OFFSET[variant.latest_offset],
        "positions": rule_of(variant, "positions") if variant.has_positions else positions.OBSERVED,
        "producer": _producer(variant),
        "deposed": nothing if variant.acknowledges == "whoever-led" else ledger.wait_no_more,
        "epoch_cache": rule_of(variant, "epoch_cache") if variant.uses_epoch_caches else EPOCH_CACHES["none"],
        "checkpoint": rule_of(variant, "checkpoint"),
        "recovery": rule_of(variant, "recovery"),
        "flushing": variant.flush != "never",
        **_truncation(variant, bounds),
    }


def _brokers(variant: Variant) -> Brokers:
    rule = broker.brokers(variant.crash, variant.request_fencing, variant.admission, variant.controller)
    if variant.reassignment != "none":
        rule = replace(rule, accepts=kraft.while_assigned(rule.accepts))
    is_fenced = variant.fetch_answers == "may-be-late" and variant.answer_fencing == "leader-epoch"
    return replace(rule, adopted=late_answers.forgetting(rule.adopted)) if is_fenced else rule


def _membership(variant: Variant, bounds: Bounds) -> Membership:
    """Who is in the ISR, at the controller."""
    is_eligible, is_kraft = variant.has_eligible_replicas, variant.controller == "kraft"
    store = controller.eligible_at(bounds.min_insync) if is_eligible else controller.store_isr
    if is_kraft and not is_eligible:
        store = kraft.store_unless_empty
    if variant.isr_change == "in-flight":
        store = controller.outdating_proposals(store)
    return Membership(
        store,
        last_stays=not is_eligible,
        admits=controller.all_active if _want_active(variant) else always,
        stands=leader.REQUEST_CHECKS[variant.request_check],
        hears=leader.is_up_to_date if is_kraft else always,
    )


def _caught_up(variant: Variant) -> CaughtUp:
    rule: CaughtUp = rule_of(variant, "synchrony")
    return synchrony.flushed_up_to(rule) if variant.flush == "before-it-counts" else rule


def _fetch_fencing(variant: Variant) -> FetchFencing:
    rule: FetchFencing = rule_of(variant, "fetch_fencing")
    if variant.flush == "before-it-counts":
        rule = synchrony.flushed_first(rule)
    return late_answers.one_at_a_time(rule) if variant.fetch_answers == "may-be-late" else rule


def _producer(variant: Variant) -> Producer:
    rule: Producer = rule_of(variant, "acks")
    if variant.acknowledges == "with-commit":
        return rule
    if rule.committed not in (ledger.see, ledger.see_and_acknowledge):
        raise UsageError(
            f"acknowledges={variant.acknowledges} would replace the `committed` function of the custom acks rule",
            key="acknowledges",
            instead="Set acknowledges=with-commit, or write committed=see in the rule",
        )
    return replace(rule, committed=ledger.see)


def _succession(variant: Variant) -> Succession:
    follows = rule_of(variant, "election")
    return Succession(follows, first_assigned(follows) if variant.election_order == "assignment" else always)


def _isr_expansion(variant: Variant) -> IsrExpansion:
    rule = rule_of(variant, "isr_expansion")
    return synchrony.only_active(rule) if _want_active(variant) else rule


def _want_active(variant: Variant) -> bool:
    can_leave = variant.shutdown == "controlled" or variant.controller == "kraft"
    return can_leave and variant.isr_members == "running"


def _truncation(variant: Variant, bounds: Bounds) -> dict[str, Any]:
    if variant.uses_epoch_caches:
        loaded = policy.load(variant.truncation)
        return {"truncation_policy": loaded, "rules": rules_of(variant, bounds, loaded)}
    return {"truncation": TRUNCATION[variant.truncation]}
