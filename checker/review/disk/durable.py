"""Asks a spec to declare each variable that a crash keeps or reads."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, cast

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import declaration_advice, line_in_own_file
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import DURABLE

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.loading.source import MachineSource


def check_durable_declared(spec: Spec, variables: Sequence[str]) -> Iterator[Finding]:
    """Yield a caveat if the spec's key `durable` lacks some of these variables, which a crash keeps or reads.

    The key may list `replicas.flushed` as `flushed`.
    """
    declared = spec.document.data.get(DURABLE, [])
    missing = [name for name in variables if name not in declared and name.partition(".")[2] not in declared]
    if missing:
        problem = f"A crash keeps or reads {listed(missing)}, as if every change were on disk at once."
        how_to_declare = declaration_advice(DURABLE, [*declared, *missing], line_in_own_file(spec, DURABLE))
        advice = f"Reset it in lose_power and every other stop, or {how_to_declare}."
        # The original's own offsets are its model of the disk, which a reset would discard.
        if {*missing} & {*cast("MachineSource", spec.protocol_source).base.variables}:
            advice = f"If that is meant, {how_to_declare}."
        belief = "It then stands for the disk itself, so keep what a broker believes of the disk in a second variable."
        yield Finding(FindingKind.UNDECLARED, f"{problem} {advice} {belief}", DURABLE, None, (Requirement.DISK,))
