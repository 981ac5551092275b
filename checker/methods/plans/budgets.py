"""The limits on how much work each search or proof of a check may do.

Suppose that the proof of a user's design fails. Either the design has a bug, or the proof lacks a helper invariant (a
lemma), and the checker cannot tell which. So it samples `FIRST_SAMPLE` states for a bug, spends `FIRST_LEARNING` solver
queries on learning lemmas, samples on up to `SHORT_SAMPLE`, and so on. The other files in this folder give that order.

A budget is a function from the running check to a number. It counts states or solver queries and never seconds, so that
no result depends on the computer. A hard query counts several times. Most budgets are constants. The functions at the
end adapt to the user's options, or to `check.size`: the model's steps times the scalars in its state.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.methods import induction
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.methods.walks import Walks
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR


@dataclass
class FixedBudget:
    """A budget that is the same in every check."""

    amount: int

    def __call__(self, _check: object) -> int:
        return self.amount


# States of a breadth-first search
SHORT_SEARCH_STATES: Final = FixedBudget(50_000)  # the initial search for shallow bugs
TRIAL_BFS: Final = FixedBudget(1_000_000)  # after a failed proof, cheaper than anything else
POLICY_BFS: Final = FixedBudget(1_500_000)  # nearly every wrong rule for log truncation fails within these
LAST_SEARCH: Final = FixedBudget(5_000_000)
MODEL_ERROR_BFS: Final = FixedBudget(10_000_000)  # for a violation before a model error that sampling has met
MAX_AFFORDABLE_BFS: Final = FixedBudget(30_000_000)

# Sampled states. A check resumes its sampler each time, so these are running totals.
FIRST_SAMPLE: Final = FixedBudget(500_000)
SIDE_SAMPLE: Final = FixedBudget(1_000_000)  # for a side question, such as a bug at other bounds
HUGE_MODEL_SAMPLE: Final = FixedBudget(2_000_000)  # the first sample of a huge model
SINGLE_SAMPLE: Final = FixedBudget(3_000_000)  # where the sampler runs only once, as at other bounds
BRANCH_SAMPLE: Final = FixedBudget(3_000_000)  # for a run through each edited branch
SHORT_SAMPLE: Final = FixedBudget(4_000_000)  # after a failed proof, most bugs are found within these
LONG_SAMPLE: Final = FixedBudget(10_000_000)
# The search for a condition that some run must reach uses this total too. With a lower one, its result would depend on
# whether an earlier search for bugs had advanced the sampler further, or had been skipped because of a cached result.
MAX_SAMPLE: Final = FixedBudget(20_000_000)

# States of the random walks, which look for bugs that need long runs
FIRST_WALKS: Final = FixedBudget(8_000_000)
BRIEF_WALKS: Final = FixedBudget(5_000_000)  # for a design that is proved at small bounds, and so is probably right
CLUSTER_WALKS: Final = FixedBudget(1_000_000)  # for each other number of replicas and min ISR that is tried

# SAT queries of the lemma learner. The first four are running totals too.
FIRST_LEARNING: Final = FixedBudget(6_000)
SECOND_LEARNING: Final = FixedBudget(20_000)
THIRD_LEARNING: Final = FixedBudget(60_000)
LAST_LEARNING: Final = FixedBudget(120_000)
DEAD_ACTION_LEARNING: Final = FixedBudget(6_000)  # to prove that an action can never run

# SAT queries for selecting among the lemmas that are guessed from templates
BRIEF_GUESSING: Final = FixedBudget(2_500)
FULL_GUESSING: Final = FixedBudget(20_000)

# SAT queries of the search for a proof of recovery. Most designs in the tests need about 2,000.
BRIEF_RECOVERY_PROOF: Final = FixedBudget(20_000)

# Formulas that z3 is given or evaluates to prove that one step, such as `write(leader=A)`, keeps the invariants for
# logs of any length. The hardest step that the designs of the tests prove takes under 3,000,000.
ALL_SIZES_STEP: Final = FixedBudget(5_000_000)
# The same for any number of replicas. This is less, since a proof with fixed replicas follows if it runs out.
ANY_CLUSTER_STEP: Final = FixedBudget(1_000_000)

# Batches of samples, in the search for a state from which the system cannot recover
FIRST_BATCHES: Final = FixedBudget(3)
HARSHER_BATCHES: Final = FixedBudget(6)  # for each harsher version of a design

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
    """Return the running total of the random walks after their next turn. A turn normally doubles it."""
    walks = check.compute_once(Walks)
    doubled_total = FIRST_WALKS.amount << walks.turns
    # The walks may have passed that total while lemmas were guessed. The turn must still add its share.
    return max(doubled_total, walks.spent_budget + doubled_total // 2)


def harsher_sample(check: BoundedCheck) -> int:
    """Return the states to sample in a harsher version of a design. A bug with one more message lies deeper."""
    return check.cap_states((LONG_SAMPLE if EXTRA_PER_PAIR in check.bounds else SHORT_SAMPLE).amount)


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


# A spec with `method = "quick"` asks for a fast answer, and accepts a counterexample of any length. A command that must
# decide every property, such as `tidegauge gate` in CI, overrides that method, so that `check.is_quick` is false. These
# two budgets still spare such a spec an unlimited search where they can. They return None for no limit.


def action_search_states(check: BoundedCheck) -> int | None:
    """Return the state limit of the search for actions that have not been seen to run.

    The gate must decide whether they can run, so only `--max-states` limits its search. A quick spec is excused, unless
    it declares that one of these actions is never enabled, which the gate has to verify.
    """
    assert check.spec is not None
    is_declared_dead = any(name in check.spec.never_enabled for name in check.compute_once(ActionCoverage).uncovered)
    is_gate = check.command.judges_idle
    if is_gate and (is_declared_dead or check.spec.method != QUICK):
        return check.options.max_states
    return max(1, affordable_bfs_states(check))


def remainder_search_states(check: BoundedCheck) -> int | None:
    """Return the state limit of the last search, for whatever is not proved.

    The check runs under `quick`:                                 `LAST_SEARCH`
    Only the spec is quick, and a trace is left to be shortened:  `LAST_SEARCH`, to save memory
    Otherwise:                                                    no limit
    """
    accepts_any_trace = check.spec is not None and check.spec.method == QUICK and not check.needs_shortest
    # A verdict is labelled `QUICK` if its trace may not be a shortest one, as when sampling has found it.
    can_only_shorten_trace = not check.undecided_invariants and any(
        check.verdict(invariant).method == QUICK for invariant in check.violated_invariants
    )
    return LAST_SEARCH.amount if check.is_quick or (accepts_any_trace and can_only_shorten_trace) else None
