"""Chooses between a proof within bounds and one for all sizes, by the spec and by what the user has asked for."""

from __future__ import annotations

from collections.abc import Callable, Mapping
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
    """Return the spec with the bounds and invariants of its `[certify]` table, and the function that proves it.

    The caller applies the user's `bounds` to that spec before it calls the function. `bounds` includes the settings,
    since `--set` takes bounds too."""
    from tidegauge.checker._decide.proofs.claims import certify_within_bounds

    table = spec.proof
    to_prove = spec.at_proof_bounds()
    # New projects select `Recoverability`, which induction cannot prove. The report warns that it is left out.
    if RECOVERABILITY in spec.document.data.get(PROGRESS, ()):
        others = tuple(name for name in to_prove.invariants if name != RECOVERABILITY)
        to_prove = replace(to_prove, invariants=others or to_prove.invariants)
    kept = {name for name, value in bounds.items() if value != UNBOUNDED}  # these keep their numbers in any proof
    # Without a `[certify]` table, a spec that leaves its bounds to the checker asks for all sizes.
    is_sizeless = table is None and (spec.method == SIZELESS or spec._is_unsized)
    is_bounded = table.is_bounded if table else not is_sizeless
    given_sizes = kept.intersection(SIZES)  # of the logs, records and epochs
    if not all_sizes and (is_bounded or given_sizes):
        return to_prove, certify_within_bounds
    from tidegauge.checker._decide.proofs.all_sizes import certify_all_sizes

    if table:
        if table.all_sizes:  # the invariants that it lists for such a proof
            to_prove = replace(to_prove, invariants=table.all_sizes)
        return to_prove, partial(certify_all_sizes, kept=kept.union(table.kept), inherited=())
    if is_sizeless and not all_sizes:
        kept.update(kept_counts(spec))  # the crashes and losses that the spec states, as in `check`
    return to_prove, partial(certify_all_sizes, kept=kept, inherited=spec.document.fixed_counts)
