"""How much each method may do. A budget counts states or work, so that no result depends on the computer.

A budget is a function from the check to a number. A *turn* is one row's share of the sampling, and a *lesson* one row's
share of the learner's work. A model's *size* is its steps times its cells.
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
SHORT: Final = Fixed(50_000)  # a model is *large* if it has more
SECOND_SEARCH: Final = Fixed(1_000_000)  # after a failed proof, cheaper than anything else
FIRST_STATES: Final = Fixed(1_500_000)  # nearly every wrong policy fails within these
LAST_SEARCH: Final = Fixed(5_000_000)
FAULT_SEARCH: Final = Fixed(10_000_000)  # for a model error that a sample has met
MOST_AFFORDABLE: Final = Fixed(30_000_000)

# States of the width search, which samples. In one check, each turn continues the last, up to so many in all.
FIRST_TURN: Final = Fixed(500_000)
SIDE_TURN: Final = Fixed(1_000_000)  # for a question beside the verdict, such as a loss at narrow sizes
HUGE_TURN: Final = Fixed(2_000_000)  # the first turn in a huge model
BRIEFLY: Final = Fixed(3_000_000)  # at other bounds, where there is only one turn
SHORT_TURN: Final = Fixed(4_000_000)  # after a failed proof, most bugs are found within these
LONG_TURN: Final = Fixed(10_000_000)
MOST_SAMPLED: Final = Fixed(20_000_000)  # the most. A witness gets as many, so its fate does not depend on the cache

# The learner's work, in questions to the solver. Each lesson continues the last too.
FIRST_LESSON: Final = Fixed(6_000)
SECOND_LESSON: Final = Fixed(20_000)
THIRD_LESSON: Final = Fixed(60_000)
LAST_LESSON: Final = Fixed(120_000)
IDLE_LESSON: Final = Fixed(6_000)

# The guesses' work, in the same unit
FEW_GUESSES: Final = Fixed(2_500)
GUESSES: Final = Fixed(20_000)

# The work of the search for a proof of recovery, in the same unit. Most designs of the tests need about 2,000.
BRIEF_SKETCH: Final = Fixed(20_000)

# The solver's work on one step of a machine, in its proof for all sizes. The unit is a formula that z3 is given or
# evaluates. The hardest step that the designs of the tests prove takes under 3,000,000.
ONE_STEP: Final = Fixed(5_000_000)
ONE_STEP_IN_A_CROWD: Final = Fixed(1_000_000)  # less, since the proof for one cluster follows

# Batches of samples, in the search for a stuck state
FIRST_BATCHES: Final = Fixed(3)

#: A proof takes as long as sampling the square of a model's size, divided by this.
PROOF_SCALE: Final = 640
#: A long lesson, such as the second, takes as long as a search of this many states, divided by a model's size.
_LESSON_SCALE: Final = 200_000_000_000


def as_a_proof(check: BoundedCheck) -> int:
    """Return how many states can be sampled in the time of a proof.

    If a spec that is expected to hold has failed its first proof, a bug is likely. Then they are at least a short turn.
    """
    states = int(check.size**2 / PROOF_SCALE)
    if check.provable and check.has_run(induction.expected_proof):
        return max(states, SHORT_TURN.amount)
    return states


def affordable(check: BoundedCheck) -> int:
    """Return how many states a breadth-first search sees in the time of a long lesson, within the limits."""
    most = MOST_AFFORDABLE.amount
    return min(_LESSON_SCALE // max(1, check.size), check.options.max_states or most, most)


def capped(budget: Fixed) -> Callable[[BoundedCheck], int]:
    """The same budget, unless `--max-states` is less."""
    return lambda check: min(budget.amount, check.options.max_states or budget.amount)


def for_refutation(check: BoundedCheck) -> int:
    """Return the states of the last search for a counterexample in `certify`."""
    return check.options.max_states or LAST_SEARCH.amount


def for_actions(check: BoundedCheck) -> int | None:
    """The states of the search for unseen actions.

    A gate must decide those actions, so only `--max-states` limits it. The exception is a spec that states `quick`, and
    declares none of them never enabled."""
    assert check.spec is not None
    is_declared_idle = any(name in check.spec.never_enabled for name in check.shared(ActionCoverage).unseen)
    if check.command.judges_idle and (is_declared_idle or check.spec.method != QUICK):
        return check.options.max_states
    return max(1, affordable(check))


def for_remainder(check: BoundedCheck) -> int | None:
    """The states of the remaining search. None means no limit.

    There is a limit under `quick`. A spec that states `quick` accepts any trace, so once sampling has found one, even a
    gate does not fill the memory to shorten it."""
    accepts_any_trace = check.spec is not None and check.spec.method == QUICK and not check.needs_shortest
    has_sampled_trace = not check.undecided and any(check.verdict(each).method == QUICK for each in check.refuted)
    return LAST_SEARCH.amount if check.is_quick or (accepts_any_trace and has_sampled_trace) else None
