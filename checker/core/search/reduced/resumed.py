"""Chooses and proves the state-space reductions for a search, which may be resuming from a checkpoint.

A model declares reductions, and those that can be proved are used. They include normalisers, which map a state to an
equivalent state, and late steps, which a partial-order reduction skips.

A checkpoint's states make sense only under the reductions that its search began with, and this release might choose
others. So a resumed search reads their list from the checkpoint, and proves them again.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from tidegauge.checker.core.prove.certificate import SymmetryCertificate
from tidegauge.checker.core.prove.reductions.certificate import LATE_STEPS
from tidegauge.checker.core.prove.reductions.stage import Reduced, reduce_protocol
from tidegauge.checker.core.search.explore.origin.origin import read_recorded_reductions
from tidegauge.checker.options import Options
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.reductions import Declared


def reduced_as_begun(
    protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, settled: Collection[str]
) -> Reduced:
    """Return the reduced protocol with its certificate. With `options.resume`, use the checkpoint's reductions.

    `settled` names the predicates that already have a trace, which reductions need not preserve.
    """

    def prove_and_apply(declarations: Declared) -> Reduced:
        # `reduce_protocol` gets the declarations by calling `protocol.reductions`. `options.kept()` is the disk cache.
        declaring_protocol = replace(protocol, reductions=lambda: declarations)
        return reduce_protocol(declaring_protocol, symmetry, settled=settled, cache=options.kept())

    declarations = protocol.reductions() if protocol.reductions else Declared()
    if options.resume is None:
        return prove_and_apply(declarations)
    is_revised, recorded_names = read_recorded_reductions(options.resume)
    # `_unrevised` gives a model's declarations as they were before a release revised them. A search that began before
    # that revision needs those.
    if declarations._unrevised and not is_revised:
        declarations = declarations._unrevised()
    reduced = prove_and_apply(declarations)
    # A checkpoint lists the reductions that were proved and applied, each as its kind and name.
    proved_names = [
        f"{reduction.kind} {reduction.name}" for reduction in reduced.certificate.results if reduction.is_used
    ]
    if recorded_names is None or recorded_names == proved_names:  # older checkpoints have no list
        return reduced
    # Another solver may prove more, or blame another normaliser for the same failed proof. So declare only the
    # reductions that the checkpoint records.
    normalisers = tuple(
        normaliser for normaliser in declarations.normalisers if f"normaliser {normaliser.name}" in recorded_names
    )
    # Late steps are proved together, so they have one entry.
    late_steps = declarations.late if f"late steps {LATE_STEPS}" in recorded_names else {}
    return prove_and_apply(replace(declarations, late=late_steps, normalisers=normalisers))
