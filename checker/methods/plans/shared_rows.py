"""The searches and proofs at fixed bounds that several plans in this package use.

A plan is a list of rows that a check runs in order. A `Row` has a label for the log, and a function that it calls with
the `budget` if all conditions under `when` hold. So `SHORT_BFS` always searches breadth first, up to
`budgets.SHORT_SEARCH_STATES` states.

An inductive proof gets its lemmas from three sources, in order of cost. They are handwritten, guessed from templates,
or learned from sampled states. Guessing applies only to a machine, which is a user's edited copy of a shipped state
machine. Lemmas may use history variables, which record past epochs and exist only in proofs.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.rows import Block, Plan, Row
from tidegauge.checker.methods import (
    action_coverage,
    guessing,
    induction,
    known_runs,
    learning,
    sampling,
    searches,
)
from tidegauge.checker.methods.failed_induction import is_machine
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans import conditions as c
from tidegauge.checker.methods.plans.budgets import FixedBudget


def _has_spare_worker(check: Group) -> bool:
    return check.is_announced and current_results().later_parts is not None


def _start_later_parts(check: Group) -> None:
    current_results().later_parts.start_ready(check)


#: Follows the cheap searches for a bug, whose answer no worker should delay.
START_LATER_PARTS: Final = Row("later parts", _start_later_parts, when=[_has_spare_worker])
#: Replays the shipped counterexamples, and those that the spec lists.
REPLAY_KNOWN_RUNS: Final = Row("known runs", known_runs.replay_known_runs, when=[c.wants_counterexample])
SHORT_BFS: Final = Row("short search", searches.run_short_search, budget=budgets.SHORT_SEARCH_STATES)
#: Searches for what is still open, and lets other rows follow if its budget runs out.
TRIAL_BFS: Final = Row("trial search", searches.try_remainder, budget=budgets.TRIAL_BFS)
# A longer search, which runs only if it is forecast to see every state in the time that learning lemmas would take.
AFFORDABLE_BFS: Final = Row(
    "affordable search",
    searches.try_remainder,
    when=[c.wants_counterexample, c.is_forecast_affordable],
    budget=budgets.affordable_bfs_states,
)
COMPLETE_BFS: Final = Row("complete search", searches.search_all_states)
#: Sees which actions run. Induction may then show that the others never do.
COVER_ACTIONS: Final = Row(
    "actions", action_coverage.cover_actions, when=[c.wants_action_coverage], budget=budgets.SINGLE_SAMPLE
)
#: Uses the handwritten lemmas. It drops the lemmas that fail, and tries their variants.
INDUCTION: Final = Row("induction", induction.prove_by_induction, when=[c.has_induction_goals])
#: Looks in the cache for what an earlier run has learned.
REUSE_CACHED_LEMMAS: Final = Row("recalled lemmas", learning.reuse_cached_lemmas, when=[c.needs_lemmas])
#: For a machine whose own lemmas read the history. `INDUCTION` leaves those lemmas out.
INDUCTION_WITH_HISTORY: Final = Row(
    "induction with history", guessing.prove_with_history, when=[guessing.reads_history, c.has_invariant_to_prove]
)
# `needs_lemmas` means that an invariant is left to prove, and that the model is large or a proof is asked for.
_MAY_GUESS_WITHOUT_HISTORY: Final = (is_machine, c.needs_lemmas, c.unless(guessing.reads_history))
#: Finds easy lemmas about a new message or variable. Only a proof without history can cover any number of replicas.
GUESS_BRIEFLY: Final = Row(
    "few guesses", guessing.guess_lemmas, when=_MAY_GUESS_WITHOUT_HISTORY, budget=budgets.BRIEF_GUESSING
)
#: For a design that keeps records outside the logs. Its proof takes more queries than `GUESS_BRIEFLY` has.
GUESS_ABOUT_RECORDS: Final = Row(
    "guesses about records",
    guessing.guess_single_atoms,
    when=[*_MAY_GUESS_WITHOUT_HISTORY, guessing.copies_records],
    budget=budgets.FULL_GUESSING,
)
GUESS_WITH_HISTORY: Final = Row(
    "guesses with history",
    guessing.guess_with_history,
    when=[is_machine, c.needs_lemmas, c.can_use_history],
    budget=budgets.FULL_GUESSING,
)
#: The same guesses as `GUESS_ABOUT_RECORDS`. Without any history, they also prove a pushed high watermark.
GUESS_FROM_GUARDS: Final = Row(
    "guesses from guards",
    guessing.guess_single_atoms,
    when=[*_MAY_GUESS_WITHOUT_HISTORY, c.unless(guessing.copies_records)],
    budget=budgets.FULL_GUESSING,
)
GUESS_LEMMAS: Final = Block([GUESS_ABOUT_RECORDS, GUESS_BRIEFLY, GUESS_WITH_HISTORY, GUESS_FROM_GUARDS])
#: `GUESS_BRIEFLY` with a larger budget, and with weaker forms of the guesses that fail.
GUESS_AT_LENGTH: Final = Row(
    "guesses", guessing.guess_and_weaken, when=_MAY_GUESS_WITHOUT_HISTORY, budget=budgets.FULL_GUESSING
)


def sampling_row(budget: FixedBudget) -> Row:
    """Return a row that continues to sample states for a counterexample, up to this budget in all."""
    return Row("sampling", sampling.sample_states, when=[c.can_sample], budget=budget)


def learning_row(budget: FixedBudget) -> Row:
    """Return a row that continues to learn lemmas, up to this budget in all."""
    return Row("learner", learning.learn_lemmas, when=[c.needs_lemmas], budget=budget)


def build_sampling_plan(budget: Callable[[BoundedCheck], int]) -> Plan:
    """Return a plan that samples for a bug, for bounds at which induction fails.

    If a model error does not end the check, a breadth-first search looks for a counterexample that comes before it.
    """
    return [
        Row("sampling", sampling.sample_unless_cached, budget=budget),
        Row(
            "search for the model error",
            searches.try_remainder,
            when=[BoundedCheck.has_model_error],
            budget=budgets.MODEL_ERROR_BFS,
        ),
    ]


# Sampling gets deeper than a breadth-first search by discarding most states. These plans differ only in their budgets,
# smallest first. The first is for side questions, such as whether an edit can block a crash.
SIDE_SAMPLING: Final = build_sampling_plan(budgets.cap_by_max_states(budgets.SIDE_SAMPLE))
BRIEF_SAMPLING: Final = build_sampling_plan(budgets.cap_by_max_states(budgets.SINGLE_SAMPLE))
LONG_SAMPLING: Final = build_sampling_plan(budgets.cap_by_max_states(budgets.LONG_SAMPLE))
