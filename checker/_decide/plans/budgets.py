"""The limits on how much work each search or proof in a plan may do.

A budget is a function from the running check to a number, which the plan passes to the search or proof. It counts
states or solver queries and never seconds, so that no result depends on the computer. Most budgets are constants. The
others balance a search against a proof by `check.size`: the model's steps times the scalar cells in its state.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods import induction
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker.options import QUICK


@dataclass
class Fixed:
    """A budget that is the same in every check."""

    amount: int

    def __call__(self, _check: object) -> int:
        return self.amount


# States of a breadth-first search
SHORT: Final = Fixed(50_000)  # the initial search for shallow bugs
SECOND_SEARCH: Final = Fixed(1_000_000)  # after a failed proof, cheaper than anything else
FIRST_STATES: Final = Fixed(1_500_000)  # nearly every wrong truncation policy fails within these
LAST_SEARCH: Final = Fixed(5_000_000)
FAULT_SEARCH: Final = Fixed(10_000_000)  # for a model error that a sample has met
MOST_AFFORDABLE: Final = Fixed(30_000_000)

# Sampled states. A check resumes its sampler each time, so these are running totals.
FIRST_TURN: Final = Fixed(500_000)
SIDE_TURN: Final = Fixed(1_000_000)  # for a side question, such as a bug at other bounds
HUGE_TURN: Final = Fixed(2_000_000)  # the first sample of a huge model
BRIEFLY: Final = Fixed(3_000_000)  # where the sampler runs only once, as at other bounds
SHORT_TURN: Final = Fixed(4_000_000)  # after a failed proof, most bugs are found within these
LONG_TURN: Final = Fixed(10_000_000)
# A reachability goal gets the maximum too, so that its result does not depend on which sampling the cache has spared.
MOST_SAMPLED: Final = Fixed(20_000_000)

# SAT queries of the lemma learner. The first four are running totals too.
FIRST_LESSON: Final = Fixed(6_000)
SECOND_LESSON: Final = Fixed(20_000)
THIRD_LESSON: Final = Fixed(60_000)
LAST_LESSON: Final = Fixed(120_000)
IDLE_LESSON: Final = Fixed(6_000)

# SAT queries for selecting among the lemmas that are guessed from templates
FEW_GUESSES: Final = Fixed(2_500)
GUESSES: Final = Fixed(20_000)

# SAT queries of the search for a proof of recovery. Most designs in the tests need about 2,000.
BRIEF_SKETCH: Final = Fixed(20_000)

# The solver's work on one step of a machine, in its proof for all sizes. The unit is a formula that z3 is given or
# evaluates. The hardest step that the designs of the tests prove takes under 3,000,000.
ONE_STEP: Final = Fixed(5_000_000)
ONE_STEP_IN_A_CROWD: Final = Fixed(1_000_000)  # less, since a proof with fixed replicas follows

# Batches of samples, in the search for a stuck state
FIRST_BATCHES: Final = Fixed(3)

#: A proof takes as long as sampling the square of a model's size, divided by this.
PROOF_SCALE: Final = 640
#: A long run of the learner, such as the second, takes as long as searching this many states divided by a model's size.
_LESSON_SCALE: Final = 200_000_000_000


def as_a_proof(check: BoundedCheck) -> int:
    """Return how many states can be sampled in the time that a proof takes.

    If a spec that is expected to hold has failed its first proof, a bug is likely, so allow at least `SHORT_SAMPLE`.
    """
    states = int(check.size**2 / PROOF_SCALE)
    if check.provable and check.has_run(induction.expected_proof):
        return max(states, SHORT_TURN.amount)
    return states


def affordable(check: BoundedCheck) -> int:
    """Return how many states a breadth-first search sees during a long run of the learner, within the limits."""
    ceiling = MOST_AFFORDABLE.amount
    return min(_LESSON_SCALE // max(1, check.size), check.options.max_states or ceiling, ceiling)


def capped(budget: Fixed) -> Callable[[BoundedCheck], int]:
    """Return the same budget, lowered to `--max-states` if that is less."""
    return lambda check: min(budget.amount, check.options.max_states or budget.amount)


def for_refutation(check: BoundedCheck) -> int:
    """Return the states of the last search for a counterexample in `certify`."""
    return check.options.max_states or LAST_SEARCH.amount


def for_actions(check: BoundedCheck) -> int | None:
    """Return the state limit of the search for actions that have not been seen to run. None means no limit.

    `tidegauge gate` must decide those actions, so only `--max-states` limits its search. The exception is a spec that
    states the method `quick`, and declares none of the actions never enabled.
    """
    assert check.spec is not None
    is_declared_dead = any(name in check.spec.never_enabled for name in check.shared(ActionCoverage).unseen)
    if check.command.judges_idle and (is_declared_dead or check.spec.method != QUICK):
        return check.options.max_states
    return max(1, affordable(check))


def for_remainder(check: BoundedCheck) -> int | None:
    """Return the state limit of the last search, for whatever is not proved. None means no limit.

    There is a limit under the method `quick`. A spec that states `quick` accepts a trace of any length, so once
    sampling has found a trace, even a gate does not fill the memory to find a shorter one.
    """
    accepts_any_trace = check.spec is not None and check.spec.method == QUICK and not check.needs_shortest
    has_sampled_trace = not check.undecided and any(
        check.verdict(invariant).method == QUICK for invariant in check.refuted
    )
    return LAST_SEARCH.amount if check.is_quick or (accepts_any_trace and has_sampled_trace) else None
