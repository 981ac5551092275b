"""The parts of the plans `MACHINE` and `POLICY` that go beyond the small bounds with which a check begins.

A proof with logs of three records says nothing of a line such as `if offset > 5`. So these rows try a proof for all
sizes, and sample states at larger bounds from the protocol's `BoundsTable`. Some bounds form a fixed growing series.
Others depend on the largest constant, here 5, in a machine: a user's edited copy of a shipped state machine.

If the conditions under `when` hold, a row calls its function once for each spec that `for_specs` gives, and the
function runs the nested `plan` on that spec. So `GROW_WITH_FEWEST_REPLICAS` reads: at each of the growing bounds with a
counterexample to induction (CTI), sample briefly with the fewest replicas, and keep a trace if it replays with all
replicas.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.rows import Block, Plan, Row
from tidegauge.checker._decide.groups.spec_variants import with_fewest_replicas
from tidegauge.checker._decide.methods.last_counterexample import load_last_counterexample, replay_last_counterexample
from tidegauge.checker._decide.methods.sizes import all_sizes_proof, subchecks
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.shared_rows import (
    AFFORDABLE_BFS,
    BRIEF_SAMPLING,
    LONG_SAMPLING,
    SIDE_SAMPLING,
    TRIAL_BFS,
)
from tidegauge.checker.spec import Spec


def is_undecided(check: AllSizesCheck) -> bool:
    """Some invariant has neither a proof for all sizes nor a counterexample."""
    return check.is_undecided


def written_lemmas_suffice(check: AllSizesCheck) -> bool:
    """The handwritten lemmas prove the invariants at the small bounds, with no guessed or learned lemmas."""
    return check.written_lemmas_suffice


def solver_budget_per_step(check: AllSizesCheck) -> int | None:
    """Return the solver's budget for proving that one step preserves the lemmas and invariants at all sizes.

    A machine can fall back on a proof at larger fixed bounds. A policy has no such verdict, and so gets no limit.
    """
    return budgets.ALL_SIZES_STEP.amount if isinstance(check, MachineCheck) else None


def has_large_constant(check: AllSizesCheck) -> bool:
    """An action compares or combines an offset or an epoch with a number above 2, as in `offset > 5`.

    Code without a symbolic form is taken to do so."""
    return check.largest_constant > 2


def fewest_replicas_untried(check: AllSizesCheck) -> bool:
    """The growing bounds have not been tried with the fewest replicas."""
    return all_sizes_proof.count_replicas(with_fewest_replicas(check.spec)) not in check.replica_counts_tried


def all_replicas_untried(check: AllSizesCheck) -> bool:
    """The growing bounds have not been tried with the spec's own number of replicas."""
    return all_sizes_proof.count_replicas(check.spec) not in check.replica_counts_tried


def has_last_trace(check: AllSizesCheck) -> bool:
    """The project's last check violated an invariant, and a file has been edited since."""
    saved = load_last_counterexample(check.spec, check.options, check.command)
    return saved is not None and not saved.ends_stuck and bool(saved.bounds)


def last_trace_specs(check: AllSizesCheck) -> Iterator[Spec]:
    """Yield the spec at the bounds of the last check's counterexample."""
    if saved := load_last_counterexample(check.spec, check.options, check.command):
        yield check.spec_at({**check.bounds_table.SMALL, **saved.bounds})


def narrow_specs(check: MachineCheck) -> Iterator[Spec]:
    """Return specs that raise some bounds, and lower the others to keep the state space small."""
    return map(check.search_spec_at, check.bounds_table.NARROW)


def specs_with_more_epochs(check: MachineCheck) -> Iterator[Spec]:
    """Return specs with five and six epochs if an edited action holds an election, and otherwise no specs."""
    return map(check.search_spec_at, check.bounds_table.more_elections(check.edits))


def specs_for_long_runs(check: MachineCheck) -> Iterator[Spec]:
    """Return a spec with all bounds raised towards the largest edited constant, and then a spec with the longest
    logs.
    """
    return map(check.search_spec_at, check.bounds_table.long_runs(check.edits, check.largest_edited_constant))


def specs_with_one_larger_bound(check: MachineCheck) -> Iterator[Spec]:
    """Return specs with longer logs, more crashes and more epochs, one at a time."""
    specs = map(check.search_spec_at, check.bounds_table.one_larger(check.edits, check.largest_edited_constant))
    return (spec for spec in specs if spec.all_bounds() != check.spec.all_bounds())


REPLAY_LAST_TRACE: Final = Row(
    "last trace's bounds",
    subchecks.run_subcheck,
    when=[has_last_trace],
    for_specs=last_trace_specs,
    plan=[Row("last trace", replay_last_counterexample)],
)

# These two sample only at those of the growing bounds at which induction fails.
GROW_WITH_FEWEST_REPLICAS: Final = Row(
    "growing bounds, fewest replicas",
    subchecks.sample_fewest_replicas,
    when=[fewest_replicas_untried, is_undecided],
    for_specs=all_sizes_proof.cti_specs_fewest_replicas,
    plan=BRIEF_SAMPLING,
)
_GROW_WITH_ALL_REPLICAS: Final = Row(
    "growing bounds",
    subchecks.run_subcheck,
    when=[all_replicas_untried, is_undecided],
    for_specs=all_sizes_proof.cti_specs_all_replicas,
    plan=BRIEF_SAMPLING,
)
SAMPLE_GROWING_BOUNDS: Final[Plan] = [GROW_WITH_FEWEST_REPLICAS, _GROW_WITH_ALL_REPLICAS]

#: A bug may hide behind a large constant in the code. Sampling finds it far sooner than the proof would fail.
SAMPLE_PAST_CONSTANTS: Final = Block([GROW_WITH_FEWEST_REPLICAS], when=[has_large_constant])
#: If the proof fails at some action, its plan looks for a bug there.
ALL_SIZES_PROOF: Final = Row(
    "proof for all sizes",
    all_sizes_proof.prove_for_all_sizes,
    when=[is_undecided],
    budget=solver_budget_per_step,
    plan=SAMPLE_GROWING_BOUNDS,
)

#: With some bounds raised and the others lowered, a short sample gets far.
SAMPLE_NARROW_BOUNDS: Final = Row("bounds", subchecks.search_for_violation, for_specs=narrow_specs, plan=SIDE_SAMPLING)
#: Those sizes are often small enough for a breadth-first search, which misses nothing within its budget.
SEARCH_NARROW_BOUNDS: Final = Row(
    "narrow search",
    subchecks.search_for_violation,
    for_specs=narrow_specs,
    plan=[TRIAL_BFS, AFFORDABLE_BFS],
)

#: If the handwritten lemmas fail at every size, a CTI does not say at which bounds a bug may be. So try likely bounds.
SAMPLE_LIKELY_BOUNDS: Final[Plan] = [
    Row("more elections", subchecks.run_subcheck, for_specs=specs_with_more_epochs, plan=LONG_SAMPLING),
    Row(
        "long runs, fewest replicas",
        subchecks.sample_fewest_replicas,
        for_specs=specs_for_long_runs,
        plan=BRIEF_SAMPLING,
    ),
    Row("one larger bound", subchecks.run_subcheck, for_specs=specs_with_one_larger_bound, plan=BRIEF_SAMPLING),
]
