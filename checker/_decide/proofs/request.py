"""Which proof is meant by a spec's `[certify]` table or its method, together with what the user has asked for."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from functools import partial

from tidegauge.checker._core.results.certify.result import Certification
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.symbolic import kept_counts
from tidegauge.checker.spec.proof import SIZELESS, SIZES
from tidegauge.checker.spec.toml_file import PROGRESS
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.language._internal.recovery import RECOVERABILITY


def requested(
    spec: Spec, all_sizes: bool, bounds: Mapping[str, int | str]
) -> tuple[Spec, Callable[..., Certification]]:
    """The spec with the table's bounds and invariants, and the function that proves it once it has been changed.
    `bounds` includes the settings, since `--set` takes bounds too."""
    from tidegauge.checker._decide.proofs.claims import certify_within_bounds

    request, subject = spec.proof, spec.at_proof_bounds()
    if RECOVERABILITY in spec.document.data.get(PROGRESS, ()):  # new projects select it, and the report warns of this
        others = tuple(name for name in subject.invariants if name != RECOVERABILITY)
        subject = replace(subject, invariants=others or subject.invariants)
    numbers: Collection[str] = [name for name, value in bounds.items() if value != UNBOUNDED]
    is_sizeless = request is None and (spec.method == SIZELESS or spec._is_unsized)
    is_bounded = request.is_bounded if request else not is_sizeless
    if not all_sizes and (is_bounded or any(name in numbers for name in SIZES)):
        return subject, certify_within_bounds
    from tidegauge.checker._decide.proofs.all_sizes import certify_all_sizes

    if request is not None and request.all_sizes:
        subject = replace(subject, invariants=request.all_sizes)
    kept, inherited = (request.kept, ()) if request else ((), spec.document.fixed_counts)
    if is_sizeless and not all_sizes:
        numbers = [*numbers, *kept_counts(spec)]
    return subject, partial(certify_all_sizes, kept={*numbers, *kept}, inherited=inherited)
