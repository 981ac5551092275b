"""The searches and proofs at fixed bounds that several plans in this package use.

A plan is a list of rows that a check runs in order. A `Row` has a label for the log, and a function that it calls with
the `budget` if all conditions under `when` hold. So `SHORT_BFS` always searches breadth first, up to `budgets.SHORT`
states.

An inductive proof gets its lemmas from three sources, in order of cost. They are handwritten, guessed from templates,
or learned from sampled states. Guessing applies only to a machine, which is a user's edited copy of a shipped state
machine. Lemmas may use history variables, which record past epochs and exist only in proofs.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker._decide.groups.rows import Block, Plan, Row
from tidegauge.checker._decide.methods import actions, deep, guessing, induction, known_runs, learning, searches
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans import conditions as c
from tidegauge.checker._decide.plans.budgets import Fixed

#: Replays the shipped counterexamples, and those that the spec lists.
KNOWN_RUNS: Final = Row("known runs", known_runs.known_runs, when=[c.is_refutable])
SHORT_SEARCH: Final = Row("short search", searches.first_states, budget=budgets.SHORT)
#: Searches for what is still open, and lets other rows follow if its budget runs out.
TRIAL_SEARCH: Final = Row("trial search", searches.trial_search, budget=budgets.SECOND_SEARCH)
AFFORDABLE_SEARCH: Final = Row(
    "affordable search",
    searches.trial_search,
    when=[c.is_refutable, c.is_forecast_affordable],
    budget=budgets.affordable,
)
COMPLETE_SEARCH: Final = Row("complete search", searches.full_search)
#: Sees which actions run. Induction may then show that the others never do.
ACTIONS: Final = Row("actions", actions.actions, when=[c.watches_actions], budget=budgets.BRIEFLY)
#: Uses the handwritten lemmas. It drops the lemmas that fail, and tries their variants.
INDUCTION: Final = Row("induction", induction.induction, when=[c.has_goals])
#: Looks in the cache for what an earlier run has learned.
RECALLED_LEMMAS: Final = Row("recalled lemmas", learning.recalled_lemmas, when=[c.needs_lemmas])
#: For a machine whose own lemmas read the history. `INDUCTION` leaves those lemmas out.
WRITTEN_WITH_HISTORY: Final = Row(
    "induction with history", guessing.written_with_history, when=[c.reads_history, c.is_provable]
)
_LACKS_PLAIN_LEMMAS: Final = (c.is_machine, c.needs_lemmas, c.unless(c.reads_history))
#: Finds easy lemmas about a new message or variable. Only a proof without history can cover any number of replicas.
FEW_GUESSES: Final = Row("few guesses", guessing.guessing, when=_LACKS_PLAIN_LEMMAS, budget=budgets.FEW_GUESSES)
GUESSES_WITH_HISTORY: Final = Row(
    "guesses with history",
    guessing.guessing_with_history,
    when=[c.is_machine, c.needs_lemmas, c.can_use_history],
    budget=budgets.GUESSES,
)
GUESSES: Final = Block([FEW_GUESSES, GUESSES_WITH_HISTORY])
#: `GUESS_BRIEFLY` with a larger budget. It starts again, but only if the brief attempt ran out of its budget.
MORE_GUESSES: Final = Row("guesses", guessing.guessing, when=_LACKS_PLAIN_LEMMAS, budget=budgets.GUESSES)


def sampling(budget: Fixed) -> Row:
    """Return a row that continues to sample states for a counterexample, up to this budget in all."""
    return Row("sampling", deep.width, when=[c.can_sample], budget=budget)


def learner(budget: Fixed) -> Row:
    """Return a row that continues to learn lemmas, up to this budget in all."""
    return Row("learner", learning.learning, when=[c.needs_lemmas], budget=budget)


def _search_for_a_bug(budget: Fixed) -> Plan:
    """Return a plan that samples for a bug, for bounds at which induction fails.

    Sampling gives no trace to a model error, such as a value out of range. So a breadth-first search follows if the
    sampling meets such an error.
    """
    return [
        Row("sampling", deep.width_unless_in_vain, budget=budgets.capped(budget)),
        Row("search for the model error", searches.trial_search, when=[c.has_fault], budget=budgets.FAULT_SEARCH),
    ]


SIDE_SAMPLING: Final = _search_for_a_bug(budgets.SIDE_TURN)
BRIEF_SAMPLING: Final = _search_for_a_bug(budgets.BRIEFLY)
LONG_SAMPLING: Final = _search_for_a_bug(budgets.LONG_TURN)
