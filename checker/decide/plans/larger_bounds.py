"""Schedules the searches for bugs that appear only in a model larger than the one with which a check begins.

Suppose that a user's code goes wrong under `if offset > 5`. With logs of three records that line never runs, and every
invariant holds. So the check goes through a fixed series of growing bounds. At each, it first asks a solver whether one
step can lead from a good state to a bad one (a counterexample to induction, or CTI). If not, no bug exists at that
size. Otherwise it runs `BRIEF_SAMPLING`, a search that gets deep by discarding most states.

Nothing runs in this module. A check follows a plan, which is a list of `Row`s, and these rows are parts for such lists.
`Row(label, function, when=…, for_specs=…, plan=…)` means:

    if all(condition(check) for condition in when):
        for spec in for_specs(check):
            function(check, spec, plan)    # runs the nested plan on the resized spec

A `Block` puts rows under a further condition. `check` holds the user's spec and the results so far.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.checks.spec_variants import with_fewest_replicas
from tidegauge.checker.decide.sizes import subchecks
from tidegauge.checker.methods.larger_ctis import specs_with_cti
from tidegauge.checker.methods.last_counterexample import load_last_counterexample, replay_last_counterexample
from tidegauge.checker.methods.plans.shared_rows import (
    BRIEF_SAMPLING,
)
from tidegauge.checker.spec import Spec


def has_large_constant(check: MachineCheck) -> bool:
    """An action compares or combines an offset or an epoch with a number above 2, as in `offset > 5`.

    Code without a symbolic form is taken to do so."""
    return check.largest_constant > 2


def has_spare_replicas(check: MachineCheck) -> bool:
    """The spec has more than the fewest replicas."""
    return with_fewest_replicas(check.spec).used_bounds() != check.bounds


def has_last_trace(check: MachineCheck) -> bool:
    """The project's last check violated an invariant, and a file has been edited since."""
    saved = load_last_counterexample(check.spec, check.options, check.command)
    # Skip a run that ends where the cluster cannot recover, since the check of recovery replays it. Also skip a run
    # that was saved without bounds, since the size at which to replay it is unknown.
    return saved is not None and not saved.ends_stuck and bool(saved.bounds)


def last_trace_specs(check: MachineCheck) -> Iterator[Spec]:
    """Yield the spec at the bounds of the last check's counterexample."""
    if saved := load_last_counterexample(check.spec, check.options, check.command):
        # A bound that was not saved keeps the small value with which checks begin.
        yield check.spec_at({**check.bounds_table.SMALL, **saved.bounds})


# The latest edit may not have fixed the previous counterexample, and replaying it costs less than any search.
REPLAY_LAST_TRACE: Final = Row(
    "last trace's bounds",
    subchecks.run_subcheck,
    when=[has_last_trace],
    for_specs=last_trace_specs,
    plan=[Row("last trace", replay_last_counterexample)],
)

# The fewest replicas are far cheaper, so they come first. A trace found there counts if it replays with all replicas. A
# plan may reach these two rows after each failed step of a proof, and `once` keeps them from running again.
GROW_WITH_FEWEST_REPLICAS: Final = Row(
    "growing bounds, fewest replicas",
    subchecks.sample_fewest_replicas,
    when=[MachineCheck.is_undecided],
    once=True,
    for_specs=partial(specs_with_cti, set_replicas=with_fewest_replicas),
    plan=BRIEF_SAMPLING,
)
_GROW_WITH_ALL_REPLICAS: Final = Row(
    "growing bounds",
    subchecks.run_subcheck,
    when=[has_spare_replicas, MachineCheck.is_undecided],
    once=True,
    for_specs=specs_with_cti,
    plan=BRIEF_SAMPLING,
)
SAMPLE_GROWING_BOUNDS: Final[Plan] = [GROW_WITH_FEWEST_REPLICAS, _GROW_WITH_ALL_REPLICAS]
