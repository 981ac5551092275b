"""The plan at fixed bounds. Read `BOUNDED`, near the end, first.

The cheapest means come first: stored runs, a short breadth-first search, and induction with the written lemmas. If
induction fails, there is either a bug or a missing lemma. Searches for the one (`sampling`) and for the other (guesses,
`learner`) then take ever longer turns. Last, a search finds the witnesses and decides whatever is left.

A row runs its method if all conditions under `when` hold, and hands it the `budget` and any nested `plan`. A `Block`
shares conditions among rows, and `EndOfStage` only shows progress. Models are *large* if the short search cannot
finish, and *huge* or *vast* if they have very many steps and cells.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker._decide.groups.rows import Block, EndOfStage, Plan, Row
from tidegauge.checker._decide.methods import causes, deep, induction, known_runs, learning, ruled_out, searches
from tidegauge.checker._decide.methods.last_counterexample import last_counterexample
from tidegauge.checker._decide.methods.sizes import elsewhere
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker._decide.plans import conditions as c
from tidegauge.checker._decide.plans.conditions import unless
from tidegauge.checker._decide.plans.larger_bounds import NARROW_SIZES, WITHOUT_WRITTEN_LEMMAS
from tidegauge.checker._decide.plans.recovery import EARLY_BRIEF_STALL_SEARCH, EARLY_LAST_STALL, EARLY_STALL_SEARCH
from tidegauge.checker._decide.plans.shared_rows import (
    ACTIONS,
    AFFORDABLE_SEARCH,
    COMPLETE_SEARCH,
    FEW_GUESSES,
    GUESSES_WITH_HISTORY,
    INDUCTION,
    KNOWN_RUNS,
    LONG_SAMPLING,
    MORE_GUESSES,
    RECALLED_LEMMAS,
    SHORT_SEARCH,
    TRIAL_SEARCH,
    WRITTEN_WITH_HISTORY,
    learner,
    sampling,
)

#: Samples a huge model before anything is compiled for a breadth-first search. Its rows are nested in one, so that the
#: short search at the end still runs after a counterexample, to find a shortest one.
HUGE_MODEL_FIRST: Final = Row(
    "huge model",
    deep.unless_in_vain,
    when=[c.is_huge, c.is_refutable, c.allows_short_search],
    budget=budgets.LONG_TURN,
    plan=[
        Row("smaller bounds", deep.smaller_bounds, when=[c.is_vast], budget=budgets.BRIEFLY),
        Row("sampling", deep.width, when=[c.is_refutable], budget=budgets.HUGE_TURN),
        Row("next smaller bounds", deep.next_smaller_bounds, when=[c.is_refutable], budget=budgets.BRIEFLY),
        Row("sampling", deep.width, when=[c.is_refutable], budget=budgets.LONG_TURN),
        Block([SHORT_SEARCH], when=[c.has_shallow_trace]),
    ],
)

#: Replays, the proof of a design that is expected to hold, and brief searches for a bug.
_CHEAP_ANSWERS: Final[Plan] = [
    Block(
        [
            Row("last trace", last_counterexample, when=[c.has_last_trace]),
            KNOWN_RUNS,
            # Replays the runs in which mutants of the machine lose a record, and then looks for a shortest one.
            Row(
                "mined losses",
                known_runs.mined_losses,
                when=[c.is_machine],
                plan=[Block([SHORT_SEARCH], when=[unless(c.is_huge)])],
            ),
            EARLY_LAST_STALL,
        ],
        when=[c.is_quick],
    ),
    # It has only the written lemmas, and gives up at the first step that breaks one.
    Row("expected proof", induction.expected_proof, when=[c.expects_cheap_proof, c.stored_runs_reach_witnesses]),
    Block([HUGE_MODEL_FIRST], when=[c.is_quick]),
    Block([SHORT_SEARCH], when=[c.needs_short_search]),
    Row(
        "early sampling",
        deep.width_unless_in_vain,
        when=[c.is_quick, c.is_large, unless(c.is_huge), c.is_worth_compiling],
        budget=budgets.as_a_proof,
    ),
]

#: Tells the user which step breaks which claim.
FAILED_STEP: Final = Row("failed step", causes.failed_step, when=[c.has_failed_proof])

#: Searches that come before any lemma is guessed or learned. For a machine they also come before the failed step is
#: explained, since most of its deep bugs cost less to find than that.
_BEFORE_ANY_LEMMA: Final[Plan] = [
    Block([FAILED_STEP], when=[unless(c.is_machine)]),
    Block(
        [
            TRIAL_SEARCH,
            AFFORDABLE_SEARCH,
        ],
        when=[c.is_large, c.is_undecided, unless(c.has_learned)],
    ),
    Block([Block(LONG_SAMPLING, when=[c.is_large, c.is_refutable]), FAILED_STEP], when=[c.is_machine]),
]

#: After a failed induction, the searches for a bug and for lemmas take ever longer turns.
SHORT_TURNS: Final[Plan] = [
    sampling(budgets.FIRST_TURN),
    MORE_GUESSES,
    learner(budgets.FIRST_LESSON),
    sampling(budgets.SHORT_TURN),
]
#: Samples at smaller bounds, where states are cheaper, and replays a counterexample at the spec's own.
SMALLER_BOUNDS: Final = Row(
    "smaller bounds", deep.smaller_bounds, when=[c.is_large, c.is_refutable], budget=budgets.BRIEFLY
)
LONG_TURNS: Final[Plan] = [
    learner(budgets.SECOND_LESSON),
    sampling(budgets.LONG_TURN),
    # A design that is right only at its first bounds is the hardest to prove there.
    Row(
        "larger bounds early",
        elsewhere.in_machines_group,
        when=[c.is_large, c.is_provable, c.may_fail_at_larger_bounds],
        plan=WITHOUT_WRITTEN_LEMMAS,
    ),
    learner(budgets.THIRD_LESSON),
    SMALLER_BOUNDS,
    sampling(budgets.MOST_SAMPLED),
    learner(budgets.LAST_LESSON),
]
#: Notes a counterexample to induction for the report.
DIAGNOSIS: Final = Row("diagnosis", causes.diagnosis, when=[c.has_failed_proof, unless(c.is_reviewed)])
#: Learns lemmas that show why an action never runs.
IDLE_LEARNER: Final = Row(
    "learner for actions",
    learning.idle_learning,
    when=[c.has_spared_the_search, c.has_unseen_actions],
    budget=budgets.IDLE_LESSON,
)

#: None of these runs if induction has proved everything, and every action was seen.
_AFTER_INDUCTION: Final[Plan] = [
    FEW_GUESSES,  # they cost less than any search below
    Block([EARLY_STALL_SEARCH], when=[c.is_provable]),
    RECALLED_LEMMAS,
    # A bug that needs more of one thing than the first bounds have would keep every proof there busy in vain.
    Row(
        "narrow sizes",
        elsewhere.in_machines_group,
        when=[c.is_large, c.is_provable, c.may_fail_at_larger_bounds],
        plan=[NARROW_SIZES],
    ),
    GUESSES_WITH_HISTORY,
    *_BEFORE_ANY_LEMMA,
    *SHORT_TURNS,
    Row(
        "long search",
        searches.trial_search,
        when=[c.is_large, c.is_undecided, c.is_worth_a_long_search],
        budget=budgets.affordable,
    ),
    *LONG_TURNS,
    DIAGNOSIS,
    # Before giving up, search smaller bounds completely, so that the report can at least rule those out.
    Row(
        "what is ruled out",
        ruled_out.smaller_search,
        when=[c.is_machine, c.is_large, c.is_refutable, c.has_no_depth_limit],
        plan=[Row("search", searches.trial_search, budget=budgets.LAST_SEARCH)],
    ),
    IDLE_LEARNER,
    Row(
        "search for actions",
        searches.if_complete,
        when=[c.has_learned, c.has_unseen_actions, unless(c.is_provable)],
        budget=budgets.for_actions,
    ),
]

_STORED_WITNESSES: Final = Row("stored witnesses", known_runs.replayed_witnesses)
#: Finds the witnesses without a complete search, if nothing else needs one.
WITNESSES: Final = Block(
    [
        Block([_STORED_WITNESSES], when=[c.stored_runs_reach_the_rest]),
        Block(
            [
                TRIAL_SEARCH,
                _STORED_WITNESSES,
                Row("sampled witnesses", deep.sampled_witnesses, budget=budgets.MOST_SAMPLED),
            ],
            when=[c.has_unreached_witnesses, c.is_large],
        ),
    ],
    when=[c.needs_only_witnesses, c.has_unreached_witnesses],
)
REMAINDER: Final = Row(
    "remaining search", searches.remaining_search, when=[c.has_remainder], budget=budgets.for_remainder
)

#: Decides the invariants, witnesses and idle actions of a spec at its own bounds.
BOUNDED: Final[Plan] = [
    Block([COMPLETE_SEARCH], when=[c.asks_for_search]),  # which ends the plan
    Block(_CHEAP_ANSWERS, when=[c.looks_for_bugs]),
    EndOfStage(c.is_unrefuted),
    Block([EARLY_BRIEF_STALL_SEARCH], when=[unless(c.is_provable)]),  # after a proof, a stall is likeliest
    ACTIONS,
    WRITTEN_WITH_HISTORY,
    INDUCTION,
    Block(_AFTER_INDUCTION, when=[c.looks_for_bugs]),
    EndOfStage(c.is_proved),
    WITNESSES,
    REMAINDER,
]

#: This runs although a stall has ended `BOUNDED`, because programs read the witnesses from the result.
AFTER_A_STALL: Final[Plan] = [
    Block(
        [
            Block([_STORED_WITNESSES], when=[c.lacks_own_witnesses]),
            Row("sampled witnesses", deep.sampled_witnesses, when=[c.lacks_own_witnesses], budget=budgets.FIRST_TURN),
        ],
        when=[c.has_stalled],
    )
]

#: Takes the place of `BOUNDED` if the spec lists a counterexample for each invariant.
LISTED_RUNS: Final[Plan] = [Row("listed runs", known_runs.listed_runs)]
