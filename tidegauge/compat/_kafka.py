"""The Kafka model's actions, functions and tables as they were released, and protocols that borrow them."""

from __future__ import annotations

import functools
import inspect
import sys
from collections.abc import Callable
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any, Final

from tidegauge.compat import _kafka_rules as _rules
from tidegauge.compat._names import FEATURES_BY_MODULE
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka import _protocol
from tidegauge.model.kafka._assembly import replication as _replication
from tidegauge.model.kafka._assembly.features import SHIPPED_FEATURES
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.assembly import name_of as _name_of
from tidegauge.model.kafka._extension.context import SELECTED, Selected
from tidegauge.model.kafka._extension.features import Choices
from tidegauge.model.kafka._extension.loader import is_custom as _is_custom
from tidegauge.model.kafka._extension.order import PROPERTY_ORDER
from tidegauge.model.kafka._extension.released import as_imported, takes, with_keywords
from tidegauge.model.kafka._optional.clients import ledger as _ledger
from tidegauge.model.kafka._optional.clients.reads import latest_offset_never_back
from tidegauge.model.kafka._proofs import lemmas as _lemmas
from tidegauge.model.kafka._proofs import reductions as _reductions
from tidegauge.model.kafka._protocol import checks as _checks
from tidegauge.model.kafka._protocol import initial as _initial
from tidegauge.model.kafka._protocol import invariants as _invariants
from tidegauge.model.kafka._protocol.follower import leaving_entries
from tidegauge.model.kafka._protocol.liveness import quiet_invariants
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.core.initial import Initial
from tidegauge.model.kafka.core.rules import Brokers, always, nothing
from tidegauge.model.kafka.core.state import ReplicaState
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.protocol import assemble, marked
from tidegauge.model.kafka.variant import Variant
from tidegauge.model.language import Map, Number, Record, declares
from tidegauge.model.language._internal.source_location import in_user_code
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction, Role

_ROLES: Final = "controller leader follower fetch late_fetches isr_changes failures restarts operations"
_TODAY: Final = {name: each for role in _ROLES.split() for name, each in vars(getattr(_protocol, role)).items()}

# Actions


def _released(name: str, controller: str = "kraft") -> ActionFunction:
    action = _protocol.actions.MERGED.get(name, _TODAY[name])
    return as_imported(action, controller if name in ("begin_shutdown", "stop") else "")


def _actions(names: str) -> tuple[ActionFunction, ...]:
    return tuple(map(_released, names.split()))


globals().update({name: _released(name) for name, each in _TODAY.items() if isinstance(each, ActionFunction)})

zookeeper_begin_shutdown: Final = _released("begin_shutdown", "zookeeper")
zookeeper_stop: Final = _released("stop", "zookeeper")
ZOOKEEPER_ELECTIONS: Final = {
    "clean": _actions("elect_from_isr"),
    "unclean": _actions("elect_from_isr elect_any"),
    "eligible": _actions("elect_from_isr elect_eligible"),
}
ELECTIONS: Final = _actions("fence_leader fence_leader_and_elect unfence unfence_and_elect elect_preferred")
SHRINKS: Final = {
    "partition-epoch": _actions("fence controller_alters_isr"),
    "leader-epoch": _actions("fence_outsider fence_member controller_expands_isr controller_shrinks_isr_in_new_epoch"),
}
BY_HAND: Final = {"none": (), "unclean": _actions("elect_by_hand")}
ON_FETCH: Final = _actions(
    "fetch_record_if_matching fetch_nothing_if_matching fetch_diverging fetch_out_of_range follow"
)
FOLLOWER_ACTIONS: Final = {
    "at-adoption": _actions("replicate become_follower"),
    "lazily": _actions("replicate adopt_leader truncate"),
    "by-asking": _actions("fetch_record fetch_nothing fetch_out_of_range follow ask_and_truncate"),
    "on-fetch": ON_FETCH,
}
SPLIT_FETCH: Final = _actions("send_fetch send_diverging_fetch receive_record receive_nothing receive_divergence")
TRUNCATING: Final = _actions("follow ask_and_truncate fetch_diverging receive_divergence")
REQUESTS: Final = _actions("propose_shrink propose_expansion leader_replays_partition")
REASSIGNMENTS: Final = _actions("remove_replica assign_replica delete_log")
SHUTDOWNS: Final = _actions("begin_shutdown begin_shutdown_and_elect stop")
CRASHES: Final = {choice: _released(each.function.__name__) for choice, each in _TODAY["CRASHES"].items()}
RESTARTS: Final = {choice: _released(each.function.__name__) for choice, each in _TODAY["RESTARTS"].items()}
REGISTRATIONS: Final = {
    "leaves-isr": _actions("register"),
    "leaves-isr-and-elr": _actions("register_uncleanly"),
    "as-stopped": _actions("register_cleanly register_uncleanly"),
}
WAITS: Final = {
    each: _actions("" if each == "leaves-isr" else "register_uncleanly_and_elect") for each in REGISTRATIONS
}
REQUEST_CHECKS: Final = {"partition-epoch": _rules.as_it_was, "leader-epoch": _rules.of_the_leader}
REMOVALS: Final = {"leaves-isr-and-elr": _rules.leave_eligible, "leaves-isr": nothing}
LATE_DELETIONS: Final = {"none": nothing, "fenced": _rules.refuse_deletion, "unfenced": nothing}

# Functions that took rules as arguments


def _taking(name: str, parameters: str) -> Function:
    today = _TODAY[name]
    old = inspect.Signature(
        [inspect.Parameter(each, inspect.Parameter.POSITIONAL_OR_KEYWORD) for each in parameters.split()]
    )
    passes, own = takes(*old.parameters, "truncation_policy")(today), inspect.signature(today).parameters

    @functools.wraps(today)
    def call(*arguments: Any, **keywords: Any) -> Any:
        try:
            given = old.bind(*arguments, **{key: keywords[key] for key in keywords if key in old.parameters}).arguments
        except TypeError as error:
            where = in_user_code(sys._getframe(1))
            raise ModelError(f"{name}: {error}", where=where, instead=f"Call {name}{old}") from error
        rules = {"truncation_policy" if key == "policy" else key: each for key, each in given.items() if key not in own}
        return passes(*(given[key] for key in own), **rules)

    vars(call)["__signature__"], call.__module__ = old, __name__  # so that it can be pickled
    return call


decide: Final = _taking("decide", "state epochs leader isr membership")
enter_epoch: Final = _taking("enter_epoch", "state epochs leader isr")
elect: Final = _taking("elect", "state successor epochs succession")
has_successor: Final = _taking("has_successor", "state succession")
may_leave: Final = _taking("may_leave", "state leader follower caught_up")
may_join: Final = _taking("may_join", "state leader follower caught_up isr_expansion")
fetches: Final = _taking("fetches", "state follower leader fetch_fencing")
checked: Final = _taking("checked", "state follower leader policy")
fetches_diverging: Final = _taking("fetches_diverging", "state follower leader fetch_fencing policy diverging")
go_down: Final = _taking("go_down", "state replica checkpoint")
come_up: Final = _taking("come_up", "state replica brokers")
nobody_elected: Final = takes("crashes", "losses")(_initial.nobody_elected)
epoch_zero_led: Final = takes("crashes", "losses", "epoch_cache")(_initial.epoch_zero_led)
nobody_elected.__module__ = epoch_zero_led.__module__ = __name__  # so that they can be pickled
STARTS: Final = {"nobody-elected": nobody_elected, "epoch-0-led": epoch_zero_led}
led_if_possible: Final = replace(
    _checks.led_if_possible, function=takes("succession")(_checks.led_if_possible.function)
)


def starting_from(initial: Initial) -> Function:
    return takes("epochs", "crashes", "losses")(_initial.starting_from(initial))


# Modules that each installed a part


#: The actions and properties that each added in 0.3.0.
_LINES: Final = Path(__file__).with_name("_parts.txt").read_text(encoding="utf-8").splitlines()
_PARTS: Final = {module: names for module, *names in map(str.split, _LINES)}
#: The choices with which the protocol does without a module's variables, rules and handlers.
_WITHOUT: Final[dict[str, dict[str, Any]]] = {
    "eligible": {"election": "clean"},
    "alter_partition": {"isr_change": "instant"},
    "crashes": {"crash": "none"},
    "restarts": {"request_fencing": "none", "admission": "", "restart": ""},
    "shutdown": {"shutdown": "none", "isr_members": ""},
    "flush": {"flush": "never"},
    "losses": {"limits_losses": False},
    "late_answers": {"fetch_answers": "arrive"},
    "cache_cleaning": {"cache_cleaning": "always"},
    "reassignment": {"reassignment": "none"},
}
_STILL_SEPARATE: Final = {"ledger": _ledger, "lemmas": _lemmas, "reductions": _reductions}


def install(model: Model, _module: str = "") -> None:
    """The first call installs all of replication, as in 0.4.0. Only a program for an earlier release goes on to the
    ledger, and it has to. From then on, what a module adds waits for its own call."""
    if _module in _STILL_SEPARATE and "_installed" not in vars(model):
        _STILL_SEPARATE[_module].install(model)
        return
    if SELECTED not in model.rules:
        _replication.install(model)
        vars(model)["_installed"] = set(), []
    modules, waiting = vars(model).get("_installed", (set(), []))  # a model from `assemble` must lose nothing
    modules.add(_module)
    if "ledger" not in modules:
        return
    off = {key: choice for each in _WITHOUT.keys() - modules for key, choice in _WITHOUT[each].items()}
    if model.features.fetch_answers != "may-be-late":
        off.pop("fetch_answers", None)
    before, features = _select(model, off), model.rules[SELECTED]
    for group in (_protocol.actions.of_leader, _protocol.actions.of_follower):
        for parts in (model.parts, waiting):
            _exchange(parts, [*group(before)], [*group(features)], features)
    stops = "kraft_shutdown" if features.controller == "kraft" else "shutdown"  # both have actions of these names
    later = set().union(*_PARTS.values()).difference(*(_PARTS.get(each, ()) for each in modules))
    later.update(() if stops in modules else _PARTS[stops])
    waiting += [each for each in model.parts if _name_of(each) in later and not _is_custom(each.function)]
    kept, model.parts[:], model._taken = [each for each in model.parts if each not in waiting], [], set()
    model.add(*kept, *(each for each in waiting if _name_of(each) not in later))
    waiting[:] = [each for each in waiting if _name_of(each) in later]


def _select(model: Model, off: dict[str, Any]) -> Selected:
    """Change the features, which rules and events read when they are staged, and their variables. Gives the former."""
    features, losses = model.rules[SELECTED], model.bounds.losses
    former: Selected = features.changed({})
    wanted = Selected(Selected(model.features, losses).changed(off), losses).changed(off)
    vars(features).update(vars(wanted), chosen=features.chosen, elects_from_isr_only=features.elects_from_isr_only)
    sides = {each: Model(each, model.bounds) for each in (former, wanted)}
    for each, side in sides.items():
        side.replica, side.epoch, side.offset, side.record = model.replica, model.epoch, model.offset, model.record
        _protocol.state.declare_partition(side, each)
        _protocol.state.declare_replicas(side, each)
    for table in ("_controller", "_replica", "_global", "_meanings"):
        own, before, after = (getattr(each, table) for each in (model, *sides.values()))
        setattr(model, table, after | {key: own[key] for key in own if key in after or key not in before})
    return former


def _exchange(parts: list[Any], old: list[Any], new: list[Any], features: Selected) -> None:
    """Replace a group of actions. One that is in both stays as the program has left it."""
    found = {_name_of(each): each for each in parts if type(each) is ActionFunction}
    found = {name: each for name, each in found.items() if name in map(_name_of, old)}

    def updated(each: Any) -> Any:
        own = found.get(_name_of(each))
        if each in old:
            return own
        return leaving_entries(own) if own and features.cache_cleaning != "always" else with_keywords(each, features)

    if old != new and found:
        at = min(map(parts.index, found.values()))
        parts[at:] = [*filter(None, map(updated, new)), *(each for each in parts[at:] if each not in found.values())]


globals().update({f"install_{each}": functools.partial(install, _module=each) for each in _PARTS | _STILL_SEPARATE})
globals().update(
    {
        f"FEATURES_OF_{module.rpartition('.')[2].upper()}": tuple(SHIPPED_FEATURES[each] for each in names.split())
        for module, names in FEATURES_BY_MODULE.items()
    }
)

# A protocol that uses Kafka's actions without `Model` has the features whose variables it declares

_SIGNS: Final = """
    quorum.fenced:controller=kraft quorum.eligible:election=eligible quorum.last_leader:election=last-known
    quorum.shutting_down:shutdown=controlled quorum.removed:reassignment=fenced quorum.late_copies:isr_messages=separate
    replica.epoch_cache:truncates=by-asking replica.positions:synchrony=position replica.proposal:isr_change=in-flight
    replica.idle:fetched_epoch=not-when-idle replica.answers:fetch_answers=may-be-late replica.up:crash=process
    replica.log_start:retention=delete replica.flushed:flush=background replica.clean:restart=as-stopped
    replica.waiting:acknowledges=by-offset state.losses_left:crash=power state.batched_records:batches=up-to-two
    state.first_min_insync:min_insync_change=any
"""


def _declared(domain: object, name: str = "") -> set[str]:
    """The fields of each state, quorum and replica, however deep a protocol nests them."""
    if not isinstance(domain, Record):
        return _declared(domain.value, name) if isinstance(domain, Map) else set()
    fields = domain.fields
    is_replica = name == "replicas" or {"log", "high_watermark"} <= fields.keys()
    kind = "replica" if is_replica else "quorum" if name == "quorum" else "state"
    return {f"{kind}.{each}" for each in fields}.union(*(_declared(part, each) for each, part in fields.items()))


@functools.lru_cache(maxsize=8)
def features_of(variables: Record) -> Selected:
    declared = _declared(variables)
    signs = (each.replace("=", ":").split(":") for each in _SIGNS.split())
    choices = {feature: choice for name, feature, choice in signs if name in declared}
    features = Selected(Choices(asdict(Variant()) | choices), losses=1)
    features.has_retention = features.checks_log_start = False  # such a protocol moves its log start itself
    features.has_broker_epochs, features.limits_losses = (
        "replica.registration" in declared,
        "state.losses_left" in declared,
    )
    return features


def handlers_for(hook: str, subject: Any) -> list[Function]:  # noqa: ARG001  # as released
    """What `fire` runs in such a protocol."""

    def handle(*arguments: Any, **rules: object) -> None:
        fire(hook, *arguments, **rules)

    return [handle]


def client_handlers(hook: str, variables: Record) -> list[Function]:
    declared = _declared(variables)
    handlers: dict[str, Function] = {}
    if "replica.waiting" in declared:
        handlers |= {"produce": _ledger.delay_response, "forget": _ledger.wait_no_more}
    if "quorum.eligible" in declared and "quorum.fenced" not in declared:
        handlers["elect"] = _rules.leave_eligible
    return [handlers[hook]] if hook in handlers else []


# Before mechanisms


def brokers(crash: str, request_fencing: str, admission: str, controller: str) -> Brokers:
    """The rules for brokers that may go down, and for those that never do; with a metadata log, what it replaces is
    forgotten."""
    accepts = _rules.of_this_life if crash != "none" and request_fencing == "registration" else always
    registered = _rules.forget_positions_of if admission == "this-life" else nothing
    works, electable = (always, always) if crash == "none" else (_rules.is_up, _rules.may_lead)
    if controller == "kraft":
        return Brokers(
            works, electable, accepts, registered, _rules.forget_registration, _rules.forget_isr, _rules.no_isr
        )
    return Brokers(works, electable, accepts, registered, nothing, nothing, _rules.the_same_isr)


def fetches_matching(state: Any, follower: Any, leader: Any, fetch_fencing: Any, positions: Any, policy: Any) -> None:
    rules = {"fetch_fencing": fetch_fencing, "positions": positions, "truncation_policy": policy}
    _released("fetch_unanswered")(state, follower, leader, **rules)


def wait(leader: ReplicaState, written: Number, offset: Number) -> None:
    if declares(leader, "waiting"):
        leader.waiting[written] = offset


def note_idle(replica: ReplicaState, idle: bool) -> None:
    if declares(replica, "idle"):
        replica.idle = idle


FOLLOWING: Final = FOLLOWER_ACTIONS
ACTIONS: Final = _actions("become_leader write")
LATE_ACTIONS: Final = (*SPLIT_FETCH, *_actions("fetch_out_of_range fetch_unanswered follow"))
ISR_CHANGES = {
    "instant": _actions("leader_shrinks_isr leader_expands_isr"),
    "in-flight": _actions("propose_shrink propose_expansion controller_alters_isr leader_learns_isr"),
}


def following(truncates: str, cleans_up: str) -> tuple[ActionFunction, ...]:
    changed = () if cleans_up == "always" else TRUNCATING
    return tuple(leaving_entries(each) if each in changed else each for each in FOLLOWING[truncates])


ON_BROKERS = (
    _invariants.no_acknowledged_loss,
    _invariants.no_divergence_below_high_watermark,
    _invariants.no_visible_rollback,
    _invariants.offset_epoch_identifies_record,
    _invariants.no_epoch_ahead_of_replica,
    _invariants.only_committed_is_read,
    latest_offset_never_back,
)


ABOUT_DISKS: Final = (_checks.flushed_is_in_log, _checks.counted_is_flushed)
ABOUT_ANSWERS: Final = (_checks.answered_in_this_epoch, _checks.answers_are_whole)
BELIEFS: Final = (_checks.counted_in_this_epoch, _checks.leader_has_truncated, *ABOUT_ANSWERS, *ABOUT_DISKS)


def _between(first: str, last: str) -> Callable[[Variant], tuple[PredicateFunction, ...]]:
    order = PROPERTY_ORDER.split()
    names = order[order.index(first) : order.index(last) + 1]

    def properties(variant: Variant) -> tuple[PredicateFunction, ...]:
        found = marked(assemble(variant, Bounds()), Role.INVARIANT, Role.WITNESS)
        return tuple(each for each in found if each.name in names)

    return properties


invariants = _between("LeaderInIsr", "LossIsCertain")
registration_invariants = _between("LastEpochIsInForce", "NothingLeftBehind")
beliefs = _between("CountedInThisEpoch", "CountedIsFlushed")
witnesses = _between("RecordBelowHighWatermark", "LeaderAtWork")
sightings = _between("RecordReplaced", "RecordReplaced")
PROMISES: Final = (invariants, quiet_invariants, registration_invariants, beliefs)
