"""The limits on how much work each search or proof in a plan may do.

A budget is a function from the running check to a number, which the plan passes to the search or proof. It counts
states or solver queries and never seconds, so that no result depends on the computer. A hard query counts several
times, according to the solver's own work. Most budgets are constants. The others balance a search against a proof by
`check.size`: the model's steps times the scalar cells in its state.

After a failed proof, a plan alternates between sampling, which is an incomplete search for deep bugs, and the learner,
which infers missing lemmas. That is why both have a series of growing budgets.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods import induction
from tidegauge.checker._decide.methods.action_coverage import ActionCoverage
from tidegauge.checker._decide.methods.walks import Walks
from tidegauge.checker.options import QUICK


@dataclass
class FixedBudget:
    """A budget that is the same in every check."""

    amount: int

    def __call__(self, _check: object) -> int:
        return self.amount


# States of a breadth-first search
SHORT_SEARCH_STATES: Final = FixedBudget(50_000)  # the initial search for shallow bugs
TRIAL_BFS: Final = FixedBudget(1_000_000)  # after a failed proof, cheaper than anything else
POLICY_BFS: Final = FixedBudget(1_500_000)  # nearly every wrong truncation policy fails within these
LAST_SEARCH: Final = FixedBudget(5_000_000)
MODEL_ERROR_BFS: Final = FixedBudget(10_000_000)  # for a model error that a sample has met
MAX_AFFORDABLE_BFS: Final = FixedBudget(30_000_000)

# Sampled states. A check resumes its sampler each time, so these are running totals.
FIRST_SAMPLE: Final = FixedBudget(500_000)
SIDE_SAMPLE: Final = FixedBudget(1_000_000)  # for a side question, such as a bug at other bounds
HUGE_MODEL_SAMPLE: Final = FixedBudget(2_000_000)  # the first sample of a huge model
SINGLE_SAMPLE: Final = FixedBudget(3_000_000)  # where the sampler runs only once, as at other bounds
SHORT_SAMPLE: Final = FixedBudget(4_000_000)  # after a failed proof, most bugs are found within these
LONG_SAMPLE: Final = FixedBudget(10_000_000)
# A reachability goal gets the maximum too, so that its result does not depend on which sampling the cache has spared.
MAX_SAMPLE: Final = FixedBudget(20_000_000)

# States of the random walks, in their first turn and in each other cluster (number of replicas and min ISR)
FIRST_WALKS: Final = FixedBudget(8_000_000)
BRIEF_WALKS: Final = FixedBudget(5_000_000)  # if a few guesses have proved the base bounds
CLUSTER_WALKS: Final = FixedBudget(1_000_000)  # half of these go to plain sampling

# SAT queries of the lemma learner. The first four are running totals too.
FIRST_LEARNING: Final = FixedBudget(6_000)
SECOND_LEARNING: Final = FixedBudget(20_000)
THIRD_LEARNING: Final = FixedBudget(60_000)
LAST_LEARNING: Final = FixedBudget(120_000)
DEAD_ACTION_LEARNING: Final = FixedBudget(6_000)

# SAT queries for selecting among the lemmas that are guessed from templates
BRIEF_GUESSING: Final = FixedBudget(2_500)
FULL_GUESSING: Final = FixedBudget(20_000)

# SAT queries of the search for a proof of recovery. Most designs in the tests need about 2,000.
BRIEF_RECOVERY_PROOF: Final = FixedBudget(20_000)

# The solver's work on one step of a machine, in its proof for all sizes. The unit is a formula that z3 is given or
# evaluates. The hardest step that the designs of the tests prove takes under 3,000,000.
ALL_SIZES_STEP: Final = FixedBudget(5_000_000)
ANY_CLUSTER_STEP: Final = FixedBudget(1_000_000)  # less, since a proof with fixed replicas follows

# Batches of samples, in the search for a stuck state
FIRST_BATCHES: Final = FixedBudget(3)

#: A proof takes as long as sampling the square of a model's size, divided by this.
PROOF_SCALE: Final = 640
#: A long run of the learner, such as the second, takes as long as searching this many states divided by a model's size.
_LEARNING_SCALE: Final = 200_000_000_000


def samples_in_proof_time(check: BoundedCheck) -> int:
    """Return how many states can be sampled in the time that a proof takes.

    If a spec that is expected to hold has failed its first proof, a bug is likely, so allow at least `SHORT_SAMPLE`.
    """
    states = int(check.size**2 / PROOF_SCALE)
    if check.invariants_to_prove and check.has_run(induction.prove_optimistically):
        return max(states, SHORT_SAMPLE.amount)
    return states


def next_walk_states(check: BoundedCheck) -> int:
    """Return the running total of the random walks after their next turn. Each turn doubles it."""
    # `compute_once` returns the check's single `Walks` object, which counts the turns so far.
    return FIRST_WALKS.amount << check.compute_once(Walks).turns


def affordable_bfs_states(check: BoundedCheck) -> int:
    """Return how many states a breadth-first search sees during a long run of the learner, within the limits."""
    ceiling = MAX_AFFORDABLE_BFS.amount
    return min(_LEARNING_SCALE // max(1, check.size), check.options.max_states or ceiling, ceiling)


def cap_by_max_states(budget: FixedBudget) -> Callable[[BoundedCheck], int]:
    """Return the same budget, lowered to `--max-states` if that is less."""
    return lambda check: min(budget.amount, check.options.max_states or budget.amount)


def final_bfs_states(check: BoundedCheck) -> int:
    """Return the states of the last search for a counterexample in `certify`."""
    return check.options.max_states or LAST_SEARCH.amount


def action_search_states(check: BoundedCheck) -> int | None:
    """Return the state limit of the search for actions that have not been seen to run. None means no limit.

    `tidegauge gate` must decide those actions, so only `--max-states` limits its search. The exception is a spec that
    states the method `quick`, and declares none of the actions never enabled.
    """
    assert check.spec is not None
    is_declared_dead = any(name in check.spec.never_enabled for name in check.compute_once(ActionCoverage).uncovered)
    # `judges_idle` marks the gate, which verifies the spec's list of actions that never run.
    if check.command.judges_idle and (is_declared_dead or check.spec.method != QUICK):
        return check.options.max_states
    return max(1, affordable_bfs_states(check))


def remainder_search_states(check: BoundedCheck) -> int | None:
    """Return the state limit of the last search, for whatever is not proved. None means no limit.

    There is a limit under the method `quick`. A spec that states `quick` accepts a trace of any length, so once
    sampling has found a trace, even a gate does not fill the memory to find a shorter one.
    """
    accepts_any_trace = check.spec is not None and check.spec.method == QUICK and not check.needs_shortest
    has_sampled_trace = not check.undecided_invariants and any(
        check.verdict(invariant).method == QUICK for invariant in check.violated_invariants
    )
    return LAST_SEARCH.amount if check.is_quick or (accepts_any_trace and has_sampled_trace) else None
