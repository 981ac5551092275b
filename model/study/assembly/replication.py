"""Adds the core of Kafka's replication to an empty `Model`: variables, rules, actions and properties.

A spec describes a version of Kafka by switches, called features, and gets only the parts that those need. For example,
`crash = "none"` gives a model without actions for crashing and restarting. `install` runs first when a model is built.
Storage, clients and delayed messages are added on top of it.

A `Model` is the protocol under construction. `model.add` appends actions, properties and lemmas (helper invariants for
proofs), and each `of_…(features)` yields those on one topic. Keep the actions in their order, since stored checkpoints
refer to steps by number.

A rule is a decision that actions call and users can replace. Take a spec with `election = "eligible"`. Its function is
looked up by `model.chosen`, and stored in two places. `model.provide` puts it in `model.rules`, where an extension may
later replace it. The dict `features.chosen` keeps it as the spec selected it, whatever extensions do.
"""

from __future__ import annotations

from dataclasses import asdict
from typing import Any, Final

from tidegauge.model.kafka.epoch_cache import EPOCH_CACHES
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.kafka.properties import agreement, durability
from tidegauge.model.kafka.truncation.loading import load_policy
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.study.assembly import custom_rules
from tidegauge.model.study.core.rules import OBSERVED, Brokers, Commitment, Membership, Succession
from tidegauge.model.study.core.whole_logs import TRUNCATION
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import SHIPPED_RULES, Selected, shipped_rule
from tidegauge.model.study.extension.keywords import allow_calls
from tidegauge.model.study.optional.clients import ledger
from tidegauge.model.study.proofs import lemmas, reductions
from tidegauge.model.study.proofs.lemmas.features import of_brokers, of_controller
from tidegauge.model.study.roles import actions, invariants, liveness, state
from tidegauge.model.study.roles.checks import checks
from tidegauge.model.study.roles.features import REPLICATION

FEATURES: Final = (*REPLICATION, *ledger.FEATURES)


def install(model: Model) -> None:
    # `Selected` adds derived flags to the spec's choices. Actions read it as the global `features`.
    features = model.rules[SELECTED] = Selected(model.features, model.bounds.losses)
    state.declare_partition(model, features)
    state.declare_replicas(model, features)
    _provide_rules(model, features)
    _add_actions(model, features)
    # A user's rule may need changes to those actions, such as an additional election.
    custom_rules.install(model)
    # This `of_controller` yields lemmas, whereas `actions.of_controller` below yields actions.
    model.add(*of_controller(features))
    # The ledger is the history of acknowledged and committed records, which the invariants read.
    ledger.install(model)
    # Add the lemmas about brokers, the checks of the model's own behaviour, and the safety invariants.
    model.add(*of_brokers(features), *checks(features), *invariants.invariants(features))
    if features.uses_epoch_caches and features.acks != "unobserved":
        # These two invariants are added only if a spec selects them.
        model._on_request = {invariant.name: [invariant] for invariant in (durability, agreement)}
    # Add the properties which say that the partition recovers once failures stop.
    model.add(*liveness.quiet_invariants(features), liveness.quiet_with_a_record, liveness.no_epoch_left)
    model.add(*liveness.liveness_properties(features))
    lemmas.install(model)
    # Reductions make a search smaller without changing its verdict.
    reductions.install(model)


def _provide_rules(model: Model, features: Selected) -> None:
    """Fill `model.rules`, where actions find their rules and where extensions may later replace them.

    The rules have two origins. `chosen` has those that a feature selects, such as the rule for `election`.
    `shipped` has the functions marked `@rule`, which all variants share. A dotted name, such as `membership.store`, is
    a field of a bundle of rules.
    """
    # `feature.custom` is set if the feature selects a function, and its `rules` has the shipped functions by name. A
    # choice such as `crash="none"` is neither among them nor the user's, and needs no function.
    chosen = features.chosen = {
        feature.name: model.chosen(feature)
        for feature in REPLICATION
        if feature.custom
        and (getattr(features, feature.name) in feature.custom.rules or is_user_rule(getattr(features, feature.name)))
    }
    # This adds the spec's bounds to `features.chosen` too. The controller reads `min_insync` there, and so keeps the
    # spec's value even if an extension overrides it for the brokers.
    chosen |= asdict(model.bounds)
    shipped = {name: shipped_rule(name, features) for name in SHIPPED_RULES}

    def parts_of(bundle: str) -> dict[str, Any]:
        return {name.partition(".")[2]: rule for name, rule in shipped.items() if name.startswith(f"{bundle}.")}

    # Related rules are grouped. `Brokers` says whether a broker is up and may act, `Membership` how the ISR changes,
    # `Succession` who may be elected, and `Commitment` when the high watermark may advance. The ISR keeps its last
    # member (`last_stays`) unless there is a list of eligible replicas from which to elect instead.
    model.provide(
        **{name: rule for name, rule in shipped.items() if "." not in name and name != "asks"},
        **{name: chosen[name] for name in ("truncation_fencing", "recovery", "checkpoint")},
        brokers=Brokers(**parts_of("brokers")),
        membership=Membership(last_stays=not features.has_eligible_replicas, **parts_of("membership")),
        succession=Succession(chosen["election"], **parts_of("succession")),
        commitment=Commitment(chosen["commit_allowed"], chosen["commit_waits_for"]),
        flushing=features.flush != "never",
    )
    if features.uses_epoch_caches:
        # Only these models get the rule `asks`, which was therefore left out above. It says whether a follower must ask
        # where to truncate. `positions` tracks the followers' fetch offsets.
        model.provide(truncation_policy=load_policy(features.truncation), asks=shipped["asks"])
        model.provide(positions=chosen["positions"], epoch_cache=chosen["epoch_cache"])
    else:
        # The published TLA+ models read other replicas' logs directly, and keep no fetch offsets or epoch caches.
        # So `OBSERVED` is a bundle whose functions do nothing.
        model.provide(truncation=TRUNCATION[features.truncation], positions=OBSERVED, epoch_cache=EPOCH_CACHES["none"])


def _add_actions(model: Model, features: Selected) -> None:
    def add(*shipped: ActionFunction) -> None:
        model.add(*map(allow_calls, shipped))

    def add_chosen(name: str) -> None:
        """Add the action that the feature `name` selects, and register it as a rule so that others can find it."""
        action = features.chosen[name]
        model.provide(**{name: action if is_user_rule(getattr(features, name)) else allow_calls(action)})
        model.add(model.rule(name))

    add(*actions.of_controller(features), *actions.of_leader(features), *actions.of_follower(features))
    if features.crash != "none":
        add_chosen("crash")
        # Under KRaft, the shipped restart consists of the actions by which a broker registers with the controller.
        if features.controller == "kraft" and not is_user_rule(features.restart):
            add(*actions.of_registration(features))
        else:
            add_chosen("restart")
    add(*actions.of_maintenance(features))
