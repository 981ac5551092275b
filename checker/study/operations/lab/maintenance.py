"""Translates the maintenance steps of a counterexample into operations on real brokers, for `tidegauge lab`.

For example, the model's step `stop(replica=A)` becomes two calls: have the controller fence A (regard it as down), and
then stop A. Nothing runs yet. The calls are later made on a `Driver`, which controls the cluster. If real Kafka cannot
be made to take a step, `CannotForce` says why.

`plan.py` calls `add_broker_requirements` once, to configure the cluster for the whole trace, and then `operations` for
the single steps. A `Position` is one step: its `action`, its arguments (`given`), the model's state `before` it, and
the `earlier` and `later` steps as pairs of action and arguments. In a state, "quorum" is the controller's view.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from tidegauge.checker.study.operations.lab import fitting
from tidegauge.checker.study.operations.lab.driver import Driver
from tidegauge.checker.study.operations.lab.position import CannotForce, Operations, Position
from tidegauge.checker.study.operations.lab.predictions import ModelState
from tidegauge.checker.study.operations.lab.settings import FAILED_DIRECTORY, NAMES, Settings, broker_id


def add_broker_requirements(
    settings: Settings, states: Sequence[ModelState], steps: Sequence[fitting.Step]
) -> Settings:
    """Add what the steps need: second disks, a spare broker that keeps a reassignment open, and unannounced stops."""
    actions = {action for action, _ in steps}
    # To stop a broker that the controller still takes for alive, controlled shutdown must be off. That setting then
    # applies to the whole run.
    stops_while_unfenced = (
        arguments["replica"] not in state["quorum"]["fenced"]
        for state, (action, arguments) in zip(states, steps, strict=False)
        if action == "stop_unannounced"
    )
    return replace(
        settings,
        _two_disks=frozenset(
            broker_id(arguments["replica"]) for action, arguments in steps if action == "fail_directory"
        ),
        _spare=len(states[0]["replicas"]) + 1 if "cancel_reassignment" in actions else None,
        _announces_stops=not any(stops_while_unfenced),
    )


def operations(position: Position, settings: Settings) -> Operations | None:
    """Return the calls that force the step, or None if it is not an operator's step."""
    match position.action:
        case "begin_shutdown" | "begin_shutdown_of_last_leader" | "begin_shutdown_and_elect":
            if not settings._announces_stops:
                raise CannotForce("another step stops an unfenced broker, which needs controlled.shutdown.enable=false")
            return [
                *plan_preferred_successor(position),
                partial(Driver._begin_shutdown, broker=position.broker("replica")),
            ]
        case "stop":
            return [partial(step, broker=position.broker("replica")) for step in (Driver.fence, Driver._stop)]
        case "stop_unannounced":
            _require_started(position)
            return [partial(Driver._stop, broker=position.broker("replica"))]
        case "fail_directory":
            _require_started(position)
            if (position.action, position.given) in position.earlier:
                raise CannotForce("lab fails only one directory of a broker")
            return [partial(Driver._fail_directory, broker=position.broker("replica"))]
        case "drop_directory":
            # With `--control failed-directory=replaced`, the user asks what happens if the disk is replaced instead.
            is_replaced = FAILED_DIRECTORY in position.controls
            return [
                partial(Driver._remove_failed_directory, broker=position.broker("replica"), is_replaced=is_replaced)
            ]
        case "set_min_insync":
            return [partial(Driver._set_min_isr, value=position.given["value"])]
        case "cancel_reassignment":
            return _plan_cancellation(position)
    return None


def plan_preferred_successor(position: Position) -> Operations:
    """Put the model's next leader first in the assignment, since Kafka elects the first candidate and the model any."""
    # The order matters only if a third replica is active, besides the leaving leader and its successor.
    if "successor" in position.given and fitting.find_active_replicas(position.before) - {
        position.given["replica"],
        position.given["successor"],
    }:
        return [partial(Driver.prefer, broker=position.broker("successor"))]
    return []


def _require_started(position: Position) -> None:
    """Refuse the step if its broker is still starting: it has registered, and has not been unfenced since."""
    replica_actions = (
        action for action, arguments in position.earlier if arguments.get("replica") == position.given["replica"]
    )
    changes = [action for action in replica_actions if action.startswith(("register", "unfence"))]
    if changes and changes[-1].startswith("register"):
        raise CannotForce("a broker has not finished starting until it is unfenced")


def is_cancelled(position: Position) -> bool:
    """Whether the reassignment that the step begins ends in a cancellation."""
    ends = (step for step in position.later if step[0] in ("remove_replica", "cancel_reassignment"))
    return next(ends, None) == ("cancel_reassignment", position.given)


def _plan_cancellation(position: Position) -> Operations:
    """Cancel the addition of one replica, which must be the only one that is being added."""
    # The reassignment is kept open by a spare broker that never catches up. There is no room for it if the trace
    # already uses all brokers that lab can start (`NAMES`).
    if len(position.before["replicas"]) == len(NAMES):
        raise CannotForce("it needs a further broker to keep the reassignment from completing")
    if position.before["quorum"]["adding"] != [position.given["replica"]]:
        raise CannotForce("Kafka cancels the addition of all new replicas at once")
    return [partial(Driver._cancel_reassignment)]
