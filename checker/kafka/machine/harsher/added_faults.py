"""The faults that undo an original's shortcuts, written in the modelling language so that both stagings can run them.

A real checkpoint of the high watermark lags, for example. So `crash__lower_high_watermark` lets a crashed broker lose
one offset of it, as often as it likes. A fault only adds runs, so a proof with it also covers the design as written.
Verdicts rely on this file.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import partial, wraps
from typing import Any, Final, NamedTuple

from tidegauge.checker.kafka.machine.originals.description import Original, Simplification, Treatment
from tidegauge.model.language import all_of, any_of, copy_of, require, reset, when
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.marks import ActionFunction, Function
from tidegauge.model.language.staging.draft import draft_of


class DesignParts(NamedTuple):
    """What one run of a copy's file has defined, with known or unknown bounds."""

    base: Original
    actions: Mapping[str, ActionFunction]
    brokers: Scalar
    assignment: Function | None  # its term `assigned`


def list_added_faults(design: DesignParts, shortcut: Simplification) -> Iterator[ActionFunction]:
    """Yield the faults that undo this shortcut. The design has none from an action that it lacks."""
    if change := _LOWERINGS.get(shortcut.treatment):
        yield _make_lowering(design, *change)
    if shortcut.treatment is Treatment.KEEP_REQUESTS:
        yield _make_fault(design, "crash__forget_request", _forget_request)
    if wrapper := _WRAPPERS.get(shortcut.treatment):
        run, ending, sentence = wrapper
        for name in shortcut.actions or design.base.stops:
            if action := design.actions.get(name):
                fault = derive_fault(action, ending, partial(run, design))
                yield replace(fault, describe=partial(_describe_fault, sentence))


def derive_fault(action: ActionFunction, ending: str, run: Callable[..., None]) -> ActionFunction:
    """Return a fault with the action's parameters. `run` gets the action as a function, the state and the arguments."""

    @wraps(action.function)
    def fault(state: Any, *arguments: Any, **rules: Any) -> None:
        def run_action() -> None:
            draft = draft_of(ending)
            draft.allow_overwriting()
            action.function(state, *arguments, **rules)
            draft.allow_overwriting()

        run(run_action, state, *arguments)

    fault.__name__ += ending
    return ActionFunction(fault, _is_fault=True)


def _describe_fault(sentence: str, _before: Any, _after: Any, /, *arguments: Any, **keywords: Any) -> str:
    return sentence.format(*arguments, *keywords.values())


def _shrink_further(_design: DesignParts, run_action: Function, state: Any, leader: Any, *_arguments: Any) -> None:
    """Let a shrink that is still in flight remove one more follower, if the design would once that shrink is accepted.

    Kafka names all these followers at once. Adding them one by one reaches the same requests.
    """
    broker = state.replicas[leader]
    requested = copy_of(broker.proposal.isr)
    own_isr = copy_of(broker.isr)
    true_isr = copy_of(state.quorum.isr)
    require(all_of(broker.proposal.stands, (requested - own_isr).is_empty, requested != own_isr))
    reset(broker, "proposal")
    broker.isr = requested
    state.quorum.isr = requested
    run_action()
    require(all_of(broker.proposal.stands, ~(requested - broker.proposal.isr).is_empty))
    broker.proposal.isr = broker.proposal.isr & requested
    broker.isr = own_isr
    state.quorum.isr = true_isr


def _elect_last_leader(_design: DesignParts, run_action: Function, state: Any, replica: Any, *_arguments: Any) -> None:
    """With no ISR and no eligible replica, treat the leader of the epoch before as eligible as it is unfenced."""
    quorum = state.quorum
    has_led = any_of(
        (state.requests[epoch].leader == replica) & (state.next_epoch == epoch + 2) for epoch in state.requests
    )
    require(all_of(quorum.isr.is_empty, quorum.eligible.is_empty, has_led))
    quorum.eligible.add(replica)
    run_action()


def _ignore_unassigned(design: DesignParts, run_action: Function, state: Any, *_arguments: Any) -> None:
    """Let the limit on crashes count only the recovering brokers that are assigned."""
    assert design.assignment is not None
    recovering = copy_of(state.recovering)
    state.recovering = recovering.filter(partial(design.assignment, state))
    require(state.recovering != recovering)
    run_action()
    state.recovering = state.recovering | recovering


def _keep_request(_design: DesignParts, run_action: Function, state: Any, replica: Any, *_arguments: Any) -> None:
    """Let an ISR request that stands outlive its sender's stop."""
    request = copy_of(state.replicas[replica].proposal)
    require(request.stands)
    run_action()
    state.replicas[replica].proposal = request


def _forget_request(state: Any, replica: Any) -> None:
    """Nothing is left of such a request once it no longer stands."""
    broker = state.replicas[replica]
    require(all_of(~broker.proposal.stands, ~broker.proposal.isr.is_empty, broker.leader.is_none))
    reset(broker, "proposal")


def _make_lowering(design: DesignParts, field: str, adapt: Callable[[Any], None]) -> ActionFunction:
    """Return the fault that lowers a crashed broker's offset by one. `adapt` then makes its other assignments."""

    def lower(state: Any, replica: Any) -> None:
        broker = state.replicas[replica]
        require(all_of(state.recovering.has(replica), ~broker.up, getattr(broker, field) > 0))
        setattr(broker, field, getattr(broker, field) - 1)
        adapt(broker)

    return replace(_make_fault(design, f"crash__lower_{field}", lower), describe=partial(_describe_lowering, field))


def _make_fault(design: DesignParts, name: str, function: Function) -> ActionFunction:
    def fault(state: Any, replica: Any) -> None:
        function(state, replica)

    fault.__name__ = name
    fault.__annotations__ = {"replica": design.brokers}
    return ActionFunction(fault, _is_fault=True)


def _describe_lowering(field: str, _before: Any, after: Any, replica: Any) -> str:
    return f"{replica}'s checkpoint has only {field.replace('_', ' ')} {getattr(after.replicas[replica], field)}."


def _restore_epoch(broker: Any) -> None:
    """Let the epoch cache cover the record that has returned at the log start."""
    epoch = broker.log[broker.log_start].epoch
    start = broker.epoch_cache[epoch]
    with when(start.is_none | (start > broker.log_start)):
        broker.epoch_cache[epoch] = broker.log_start


_LOWERINGS: Final[Mapping[Treatment, tuple[str, Callable[[Any], None]]]] = {
    Treatment.LOWER_HIGH_WATERMARK: ("high_watermark", lambda _broker: None),
    Treatment.LOWER_LOG_START: ("log_start", _restore_epoch),
}
#: Each with what the name of its action gains, and its sentence. Traces store the names, so they never change.
_WRAPPERS: Final[Mapping[Treatment, tuple[Callable[..., None], str, str]]] = {
    Treatment.SHRINK_FURTHER: (_shrink_further, "__in_the_same_request", "{}'s request removes {} from the ISR too."),
    Treatment.ELECT_LAST_LEADER: (
        _elect_last_leader,
        "__as_last_known_leader",
        "The controller unfences {}, and elects it as the last known leader.",
    ),
    Treatment.IGNORE_UNASSIGNED: (_ignore_unassigned, "__beside_an_unassigned_broker", "{} crashes."),
    Treatment.KEEP_REQUESTS: (_keep_request, "__with_its_request_in_flight", "{} stops."),
}
