"""Scripts two known ways to lose acknowledged records, which `tidegauge lab run NAME` forces on three real brokers.

`disabled-elr`: the controller keeps a list of eligible leader replicas (ELR), which are outside the ISR but safe to
elect. Once that feature is switched off, it stops updating the list, but still elects from it. So B is elected although
it has lost the record m1 in a power failure.

`abandoned-future-log`: B moves its log to another directory by filling a copy, the future log. It restarts while that
copy is behind, and replaces its complete log with the copy.

Unlike the lab's other runs, these follow no trace of the model. `scenario_plan` returns the cluster's settings and a
list of steps, each with a caption and the calls to make later. `Pauser` forces faults by signals, and `Driver` through
a relay that holds messages.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Final

from tidegauge.checker.study.operations.lab.driver import Driver
from tidegauge.checker.study.operations.lab.pauses import Pauser
from tidegauge.checker.study.operations.lab.plan import Move, Operation, Plan
from tidegauge.checker.study.operations.lab.settings import (
    ACKS,
    ELR,
    METADATA,
    MIN_ISR,
    UNCLEAN,
    Settings,
    full_version,
)
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import release

DISABLED_ELR = "disabled-elr"
ABANDONED_FUTURE_LOG = "abandoned-future-log"
#: The values of --control that each scenario accepts. A control repeats the faults with one condition changed.
SCENARIOS: Final = {DISABLED_ELR: (f"{ELR}=0", f"{ELR}=1"), ABANDONED_FUTURE_LOG: (f"{METADATA}=on-time", f"{ELR}=0")}
BROKERS = (1, 2, 3)
A, B, C = BROKERS


def scenario_plan(name: str, version: str, controls: Mapping[str, str]) -> Plan:
    """Return the plan of a scenario. Raises `UsageError` for a version or a control that the scenario cannot have."""
    for control in map("=".join, controls.items()):
        if control not in SCENARIOS[name]:
            raise UsageError(f"{name} has no control {control}", instead=f"Use {' or '.join(SCENARIOS[name])}")
    values = {ACKS: "all", MIN_ISR: "2", UNCLEAN: "false"}
    if release(version).supports_elr:
        values[ELR] = controls.get(ELR, "1")
    elif name == DISABLED_ELR or ELR in controls:
        raise UsageError(f"Kafka {version} has no eligible leader replicas", instead="They need 4.0 or later")
    # `shrinks=False` says that leaders are not to remove lagging followers from the ISR.
    settings = Settings(full_version(version), values, controls, shrinks=False)
    if name == DISABLED_ELR:
        settings = replace(settings, _has_relay=False)
        boot = partial(Pauser.create, replicas=BROKERS)
        moves = _script_disabled_elr(is_switched=ELR not in controls)
    else:
        settings = replace(settings, _two_disks=frozenset([B]))
        boot = partial(Driver.boot, replicas=BROKERS)
        moves = _script_abandoned_future_log(is_late=METADATA not in controls)
    start = {"replicas": list("ABC")}
    return Plan(name, settings, start, (boot,), tuple(moves), _violates="NoAcknowledgedLoss", _is_scenario=True)


def _step(text: str, *operations: Operation) -> Move:
    """Return a step with this caption. Its last field, the state that the model predicts, stays empty."""
    return Move("scenario", text, operations, {})


def _script_disabled_elr(is_switched: bool) -> Iterator[Move]:
    """Stop all brokers, and start only the one that has lost a record. A control run does not switch ELR off on the
    way.
    """
    yield _step("m0 is written to A", partial(Pauser.commit, leader=A, value="m0"))
    yield _step("C stops cleanly", partial(Pauser.stop_cleanly, broker=C))
    yield _step("m1 is written to A", partial(Pauser.commit, leader=A, value="m1"))
    # With `kept=1`, B keeps m0 and loses m1.
    yield _step("B loses power", partial(Pauser.crash, broker=B, kept=1), partial(Pauser.await_fencing, broker=B))
    yield _step("A stops cleanly", partial(Pauser.stop_cleanly, broker=A))
    if is_switched:
        yield _step("ELR is switched off", partial(Pauser.disable_elr))
    yield _step("B starts", partial(Pauser.start, broker=B))


def _script_abandoned_future_log(is_late: bool) -> Iterator[Move]:
    """Restart B during its move. With `is_late`, brokers get no metadata from the start of the move until then."""

    def stop(broker: int) -> list[Operation]:
        return [partial(operation, broker=broker) for operation in (Driver._begin_shutdown, Driver.fence, Driver._stop)]

    def write(*numbers: int) -> list[Operation]:
        return [partial(Driver._replicate, leader=A, follower=B, value=f"m{number}") for number in numbers]

    deliver_metadata = partial(Driver._deliver_all_metadata)
    timely_metadata: list[Operation] = []
    if not is_late:
        timely_metadata.append(deliver_metadata)
    yield _step("C stops cleanly", *stop(C), deliver_metadata)
    yield _step("m0 is written to A", *write(0))
    yield _step(
        "B starts a throttled move to its other directory", partial(Driver._begin_move, broker=B), *timely_metadata
    )
    # The future log copies one record in about 11 seconds, and must still be behind when B stops.
    yield _step("m1 to m12 are written to A", *write(*range(1, 13)), *timely_metadata)
    yield _step("A stops cleanly", *stop(A), *timely_metadata)
    yield _step("B stops cleanly", *stop(B))
    yield _step(
        "B starts", *(partial(operation, broker=B) for operation in (Driver.restart, Driver.unfence)), deliver_metadata
    )
