"""Functions of private modules of earlier releases, which their public modules imported and so passed on."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterator
from functools import partial, reduce
from typing import Any

from tidegauge.model._internal.switches import AS_IN_0_4, switched
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka._extension.context import with_rules
from tidegauge.model.kafka._extension.handlers import NOTIFY
from tidegauge.model.kafka._extension.released import requesting
from tidegauge.model.kafka._staging import fallback
from tidegauge.model.kafka._staging.whereabouts import whereabouts as _whereabouts
from tidegauge.model.language import copy_of, declares
from tidegauge.model.language._internal.draft import draft_of
from tidegauge.model.language.marks import Function

as_in_0_4 = partial(switched, AS_IN_0_4)


def notifies(*bundles: str) -> Callable[[Function], Function]:
    """The events that the marked function fires also go to these rules."""

    def mark(function: Function) -> Function:
        own = inspect.signature(function).parameters

        def step(state: Any, *arguments: Any, **rules: Any) -> None:
            known = {**draft_of("notifies").mechanisms, **dict(zip(own, (state, *arguments), strict=False)), **rules}
            with with_rules(**{NOTIFY: partial(_notify, {name: known[name] for name in bundles}, copy_of(state))}):
                function(state, *arguments, **{key: rules[key] for key in rules if key in own or key not in bundles})

        return requesting(function, step, *bundles)

    return mark


def _notify(bundles: dict[str, Any], old: Any, hook: str, state: Any, *more: Any, **details: Any) -> None:
    for rule, earlier, *arguments in _calls(hook, state, *more, **details) if more else ():
        bundle, *part = rule.split(".")
        if bundle in bundles:
            records = (state, old), (state.replicas[more[0]], old.replicas[more[0]])
            places = [(now, was, name) for now, was in records for name in earlier.split() if declares(now, name)]
            kept = [copy_of(getattr(now, name)) for now, _, name in places]
            for now, was, name in places:
                setattr(now, name, getattr(was, name))
            reduce(getattr, part, bundles[bundle])(*arguments)
            draft_of(rule).allow_overwriting()
            for (now, _, name), value in zip(places, kept, strict=True):
                setattr(now, name, value)


def _calls(hook: str, state: Any, replica: Any, *more: Any, _epoch: Any = None, **details: Any) -> Iterator[Any]:
    """A rule, the variables that it sees as they were before the action, and its arguments."""
    own = state.replicas[replica]
    match hook:
        case "become_leader":
            yield from (
                ("brokers.adopted", "leader_epoch leader isr", own),
                ("brokers.led", "", state.requests[_epoch]),
            )
            yield from (("epoch_cache.elected", "", own, _epoch), ("positions.start_epoch", "", own))
        case "become_follower":
            yield from (("brokers.adopted", "", own), ("deposed", "", own))
        case "produce":
            yield "epoch_cache.appended", "next_record", own, own.leader_epoch, more[1]
            yield "producer.appended", "next_record", state, *more
        case "append" if _epoch is not None:
            yield "epoch_cache.appended", "high_watermark", own, _epoch, more[0]
        case "commit":
            yield "producer.committed", "high_watermark", state, own.log[more[0]].id, more[0], details["_enough"]
        case "fetch":
            yield "positions.fetched", "", state, more[0], replica
        case "restart":
            yield "brokers.registered", "", state, replica


def _trait(name: str, source: Any, *arguments: Any, **keywords: Any) -> Any:
    from tidegauge.checker.spec._internal.choice import traits_of

    return getattr(traits_of(source), name)(*arguments, **keywords)


fitted, merged_steps = partial(_trait, "fitted"), partial(_trait, "merged_steps")
lacks_messages, before_messages = partial(_trait, "lacks_messages"), partial(_trait, "before_messages")


def conflict_of(source: Any) -> str:
    return next(iter(_trait("fallback", source).values()), "")


def bypassing(model: Any, staged: Any, messages: Any) -> str | None:
    causes = {
        "fetch_requests": fallback.misses_late_fetches(model),
        "isr_messages": fallback.misses_isr_messages(model, staged),
    }
    return next((name for name in causes if name in messages and any(causes[name])), None)


def refusal(variant: Any, name: str, keep: object) -> UsageError:  # noqa: ARG001  # as released
    return UsageError(f"{name}={getattr(variant, name)} would bypass custom code", instead=f"State {name} to keep it")


def whereabouts(protocol: Any, records: Any, is_stored: Any) -> Any:
    return _whereabouts(protocol, records, {"is_stored": is_stored})
