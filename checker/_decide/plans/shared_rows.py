"""Rows at fixed bounds that several plans have.

A row has a name for the log, a method, and the conditions under which it runs. So `SHORT_SEARCH` always searches
breadth first, up to `budgets.SHORT` states. The *history* is further variables about past epochs, which only proofs
have. Lemmas are written in a file, *guessed* from the edit, or *learned* from sampled states, which costs most.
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
#: With the written lemmas. It drops those that fail, and tries other readings of them.
INDUCTION: Final = Row("induction", induction.induction, when=[c.has_goals])
#: Looks in the cache for what an earlier run has learned.
RECALLED_LEMMAS: Final = Row("recalled lemmas", learning.recalled_lemmas, when=[c.needs_lemmas])
#: For a machine whose own lemmas read the history. `INDUCTION` leaves those lemmas out.
WRITTEN_WITH_HISTORY: Final = Row(
    "induction with history", guessing.written_with_history, when=[c.reads_history, c.is_provable]
)
_LACKS_PLAIN_LEMMAS: Final = (c.is_machine, c.needs_lemmas, c.unless(c.reads_history))
#: Finds easy lemmas about a new message or variable. Only those without the history can cover any cluster.
FEW_GUESSES: Final = Row("few guesses", guessing.guessing, when=_LACKS_PLAIN_LEMMAS, budget=budgets.FEW_GUESSES)
GUESSES_WITH_HISTORY: Final = Row(
    "guesses with history",
    guessing.guessing_with_history,
    when=[c.is_machine, c.needs_lemmas, c.can_use_history],
    budget=budgets.GUESSES,
)
GUESSES: Final = Block([FEW_GUESSES, GUESSES_WITH_HISTORY])
#: `FEW_GUESSES` with a larger budget. It starts again, but only if those ran out of theirs.
MORE_GUESSES: Final = Row("guesses", guessing.guessing, when=_LACKS_PLAIN_LEMMAS, budget=budgets.GUESSES)


def sampling(budget: Fixed) -> Row:
    """Return a row that continues the width search for a counterexample, up to this budget in all."""
    return Row("sampling", deep.width, when=[c.can_sample], budget=budget)


def learner(budget: Fixed) -> Row:
    """Return a row that continues to learn lemmas, up to this budget in all."""
    return Row("learner", learning.learning, when=[c.needs_lemmas], budget=budget)


def _search_for_a_bug(budget: Fixed) -> Plan:
    """Return a plan that samples, for bounds at which induction fails.

    Sampling gives no trace to a model error, so a breadth-first search follows if it meets one."""
    return [
        Row("sampling", deep.width_unless_in_vain, budget=budgets.capped(budget)),
        Row("search for the model error", searches.trial_search, when=[c.has_fault], budget=budgets.FAULT_SEARCH),
    ]


SIDE_SAMPLING: Final = _search_for_a_bug(budgets.SIDE_TURN)
BRIEF_SAMPLING: Final = _search_for_a_bug(budgets.BRIEFLY)
LONG_SAMPLING: Final = _search_for_a_bug(budgets.LONG_TURN)
