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
from tidegauge.checker._decide.groups.other_bounds import with_fewest_replicas
from tidegauge.checker._decide.groups.rows import Block, Plan, Row
from tidegauge.checker._decide.methods.last_counterexample import last_counterexample, last_run
from tidegauge.checker._decide.methods.sizes import elsewhere, growth
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans.shared_rows import (
    AFFORDABLE_SEARCH,
    BRIEF_SAMPLING,
    LONG_SAMPLING,
    SIDE_SAMPLING,
    TRIAL_SEARCH,
)
from tidegauge.checker.spec import Spec


def is_open(check: AllSizesCheck) -> bool:
    """Some invariant has neither a proof for all sizes nor a counterexample."""
    return check.is_open


def is_written(check: AllSizesCheck) -> bool:
    """The handwritten lemmas prove the invariants at the small bounds, with no guessed or learned lemmas."""
    return check.is_written


def work_for_a_step(check: AllSizesCheck) -> int | None:
    """Return the solver's budget for proving that one step preserves the lemmas and invariants at all sizes.

    A machine can fall back on a proof at larger fixed bounds. A policy has no such verdict, and so gets no limit.
    """
    return budgets.ONE_STEP.amount if isinstance(check, MachineCheck) else None


def has_large_number(check: AllSizesCheck) -> bool:
    """An action compares or combines an offset or an epoch with a number above 2, as in `offset > 5`.

    Code without a symbolic form is taken to do so."""
    return check.largest_number > 2


def fewest_are_untried(check: AllSizesCheck) -> bool:
    """The growing bounds have not been tried with the fewest replicas."""
    return growth.replicas_of(with_fewest_replicas(check.spec)) not in check.grown


def all_are_untried(check: AllSizesCheck) -> bool:
    """The growing bounds have not been tried with the spec's own number of replicas."""
    return growth.replicas_of(check.spec) not in check.grown


def has_last_trace(check: AllSizesCheck) -> bool:
    """The project's last check violated an invariant, and a file has been edited since."""
    saved = last_run(check.spec, check.options, check.command)
    return saved is not None and not saved.is_stall and bool(saved.bounds)


def bounds_of_last_trace(check: AllSizesCheck) -> Iterator[Spec]:
    """Yield the spec at the bounds of the last check's counterexample."""
    if saved := last_run(check.spec, check.options, check.command):
        yield check.at({**check.table.SMALL, **saved.bounds})


def narrow(check: MachineCheck) -> Iterator[Spec]:
    """Return specs that raise some bounds, and lower the others to keep the state space small."""
    return map(check.searched_at, check.table.NARROW)


def more_elections(check: MachineCheck) -> Iterator[Spec]:
    """Return specs with five and six epochs if an edited action holds an election, and otherwise no specs."""
    return map(check.searched_at, check.table.more_elections(check.edits))


def long_runs(check: MachineCheck) -> Iterator[Spec]:
    """Return a spec with all bounds raised towards the largest edited constant, and then a spec with the longest
    logs.
    """
    return map(check.searched_at, check.table.long_runs(check.edits, check.number_of_edit))


def one_larger(check: MachineCheck) -> Iterator[Spec]:
    """Return specs with longer logs, more crashes and more epochs, one at a time."""
    specs = map(check.searched_at, check.table.one_larger(check.edits, check.number_of_edit))
    return (spec for spec in specs if spec.all_bounds() != check.spec.all_bounds())


LAST_TRACE: Final = Row(
    "last trace's bounds",
    elsewhere.with_all_replicas,
    when=[has_last_trace],
    at=bounds_of_last_trace,
    plan=[Row("last trace", last_counterexample)],
)

# These two sample only at those of the growing bounds at which induction fails.
GROWING_WITH_FEWEST: Final = Row(
    "growing bounds, fewest replicas",
    elsewhere.sample_with_fewest,
    when=[fewest_are_untried, is_open],
    at=growth.not_inductive_with_fewest,
    plan=BRIEF_SAMPLING,
)
_GROWING_WITH_ALL: Final = Row(
    "growing bounds",
    elsewhere.with_all_replicas,
    when=[all_are_untried, is_open],
    at=growth.not_inductive_with_all,
    plan=BRIEF_SAMPLING,
)
GROWING: Final[Plan] = [GROWING_WITH_FEWEST, _GROWING_WITH_ALL]

#: A bug may hide behind a large constant in the code. Sampling finds it far sooner than the proof would fail.
BEHIND_A_NUMBER: Final = Block([GROWING_WITH_FEWEST], when=[has_large_number])
#: If the proof fails at some action, its plan looks for a bug there.
ALL_SIZES_PROOF: Final = Row(
    "proof for all sizes", growth.all_sizes_induction, when=[is_open], budget=work_for_a_step, plan=GROWING
)

#: With some bounds raised and the others lowered, a short sample gets far.
NARROW_SIZES: Final = Row("bounds", elsewhere.sample_aside, at=narrow, plan=SIDE_SAMPLING)
#: Those sizes are often small enough for a breadth-first search, which misses nothing within its budget.
NARROW_SEARCH: Final = Row(
    "narrow search",
    elsewhere.sample_aside,
    at=narrow,
    plan=[TRIAL_SEARCH, AFFORDABLE_SEARCH],
)

#: If the handwritten lemmas fail at every size, a CTI does not say at which bounds a bug may be. So try likely bounds.
WITHOUT_WRITTEN_LEMMAS: Final[Plan] = [
    Row("more elections", elsewhere.with_all_replicas, at=more_elections, plan=LONG_SAMPLING),
    Row("long runs, fewest replicas", elsewhere.sample_with_fewest, at=long_runs, plan=BRIEF_SAMPLING),
    Row("one larger bound", elsewhere.with_all_replicas, at=one_larger, plan=BRIEF_SAMPLING),
]
