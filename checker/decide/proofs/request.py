"""Chooses whether `certify` proves a spec within fixed bounds or for all sizes.

The command line, the Python API and the gate all call `choose_proof`. The proof is for all sizes if the user passes
`--all-sizes`. It is also for all sizes if the spec asks for that, by its `[certify]` table or by leaving its bounds
open, unless the user gives a number for the logs, records or epochs.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial

from tidegauge.checker.core.result.certify.result import Certification
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.proof import ALL_SIZES, SIZES
from tidegauge.checker.spec.symbolic import fixed_fault_counts
from tidegauge.checker.spec.toml_file import PROGRESS
from tidegauge.checker.spec.unbounded import UNBOUNDED
from tidegauge.model.language.recovery import RECOVERABILITY


def choose_proof(
    spec: Spec, all_sizes: bool, bounds: Mapping[str, int | str]
) -> tuple[Spec, Callable[..., Certification]]:
    """Return the spec with the bounds and invariants of its `[certify]` table, and the function that proves it.

    The caller applies the user's `bounds` to that spec before it calls the function. `bounds` includes the settings,
    since `--set` takes bounds too."""
    from tidegauge.checker.decide.proofs.claims import certify_within_bounds
    from tidegauge.checker.decide.proofs.harsher import certify_design

    certify_table = spec.proof
    proof_spec = spec.at_proof_bounds()
    # New projects select `Recoverability`, which induction cannot prove. The report warns that it is left out.
    if RECOVERABILITY in spec.document.data.get(PROGRESS, ()):
        other_names = tuple(name for name in proof_spec.invariants if name != RECOVERABILITY)
        proof_spec = replace(proof_spec, invariants=other_names or proof_spec.invariants)
    fixed_bounds = {name for name, value in bounds.items() if value != UNBOUNDED}
    # Without a `[certify]` table, a spec that leaves its bounds to the checker asks for all sizes.
    leaves_bounds_open = certify_table is None and (spec.method == ALL_SIZES or spec._is_unsized)
    is_bounded = certify_table.is_bounded if certify_table else not leaves_bounds_open
    given_sizes = fixed_bounds.intersection(SIZES)  # of the logs, records and epochs
    if not all_sizes and (is_bounded or given_sizes):
        return proof_spec, partial(certify_design, certify_within_bounds)
    from tidegauge.checker.decide.proofs.all_sizes import certify_all_sizes

    if certify_table:
        if certify_table.all_sizes:  # the invariants that the table lists for such a proof
            proof_spec = replace(proof_spec, invariants=certify_table.all_sizes)
        # `kept` names the bounds that the table keeps at a fixed number even in a proof for all sizes.
        fixed_bounds.update(certify_table.kept)
    elif leaves_bounds_open and not all_sizes:
        fixed_bounds.update(fixed_fault_counts(spec))  # the crashes and losses that the spec states, as in `check`
    # An `inherited` number of crashes or losses becomes symbolic only if induction at small bounds allows that.
    inherited = () if certify_table else spec.document.fixed_counts
    return proof_spec, partial(
        certify_design, partial(certify_all_sizes, fixed_bounds=fixed_bounds, inherited=inherited)
    )
