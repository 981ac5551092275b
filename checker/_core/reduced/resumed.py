"""Gives a resumed search the reductions that it began with, and proves them again.

The stored states make sense only under those, and this release might choose others. The checkpoint lists the ones
that were `used`, each as its kind and name. If an older one lacks that list, `used` is None.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from tidegauge.checker._core.explore.origin.origin import begun_with
from tidegauge.checker._core.prove.certificate import SymmetryCertificate
from tidegauge.checker._core.prove.reductions.certificate import LATE_STEPS
from tidegauge.checker._core.prove.reductions.stage import Reduced, reduce_protocol
from tidegauge.checker.options import Options
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.reductions import Declared


def reduced_as_begun(
    protocol: Protocol,
    symmetry: SymmetryCertificate | None,
    options: Options,
    settled: Collection[str],
    unbounded: Collection[str] = (),
) -> Reduced:
    """Reduce the protocol as `reduce_protocol` does. With `options.resume`, use the checkpoint's reductions."""

    def reduced_by(declared: Declared) -> Reduced:
        declaring = replace(protocol, reductions=lambda: declared)
        return reduce_protocol(declaring, symmetry, settled=settled, unbounded=unbounded, cache=options.kept())

    declared = protocol.reductions() if protocol.reductions else Declared()
    if options.resume is None:
        return reduced_by(declared)
    is_revised, used = begun_with(options.resume)
    if declared._unrevised and not is_revised:  # the model's declarations have changed since the search began
        declared = declared._unrevised()
    reduced = reduced_by(declared)
    proved = [f"{each.kind} {each.name}" for each in reduced.certificate.results if each.is_used]
    if used is None or used == proved:
        return reduced
    # Another solver may decide more, or blame another normaliser for the same refutation. So declare only the used.
    normalisers = tuple(each for each in declared.normalisers if f"normaliser {each.name}" in used)
    late = declared.late if f"late steps {LATE_STEPS}" in used else {}
    return reduced_by(replace(declared, late=late, normalisers=normalisers))
