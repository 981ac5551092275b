"""The order of the searches and proofs in a check at fixed bounds. Read `BOUNDED`, near the end, first.

The cheapest means come first: replays of stored runs, a short breadth-first search, and induction with the handwritten
lemmas. If induction fails, there is either a bug or a missing lemma. So sampling for a bug alternates with guessing and
learning lemmas, under growing budgets. Last, a search decides whatever is left, and finds the witnesses: the conditions
that some run must reach.

`Group.run_plan` runs a plan from the top. A `Row` has a label for the log, and a function that it calls with the
`budget` and any nested `plan` if all conditions under `when` hold. A `Block` shares conditions among rows, and
`EndOfStage` only shows progress. A machine is a user's edited copy of a shipped state machine.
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

#: Samples a model with very many steps and variables, before anything is compiled for a breadth-first search. The rows
#: are nested, so that the short search at the end still runs after a counterexample, to find a shortest one.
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
    # This uses only the handwritten lemmas, and gives up at the first step that breaks one.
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

#: Tells the user which step breaks which lemma or invariant.
FAILED_STEP: Final = Row("failed step", causes.failed_step, when=[c.has_failed_proof])

#: Searches that come before the costly lemma learner. For a machine they also come before the failed step is explained,
#: since most of its deep bugs cost less to find than that explanation.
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

#: Each of these rows resumes the sampler or the learner, or repeats the guessing, with a larger budget.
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
    # A design that is right only at these bounds is the hardest to prove here, so look for a bug at larger bounds.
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
#: Records a counterexample to induction (CTI) for the report.
DIAGNOSIS: Final = Row("diagnosis", causes.diagnosis, when=[c.has_failed_proof, unless(c.is_reviewed)])
#: Learns lemmas that show why an action never runs.
IDLE_LEARNER: Final = Row(
    "learner for actions",
    learning.idle_learning,
    when=[c.has_spared_the_search, c.has_unseen_actions],
    budget=budgets.IDLE_LESSON,
)

#: None of these rows runs if induction has proved everything, and every action was seen to run.
_AFTER_INDUCTION: Final[Plan] = [
    FEW_GUESSES,  # this costs less than any search below
    Block([EARLY_STALL_SEARCH], when=[c.is_provable]),
    RECALLED_LEMMAS,
    # A bug that needs one larger bound, such as more epochs, would keep every proof at these bounds busy in vain.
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

#: Decides a spec's invariants and witnesses at its own bounds, and finds the actions that never run.
BOUNDED: Final[Plan] = [
    Block([COMPLETE_SEARCH], when=[c.asks_for_search]),  # this search ends the plan
    Block(_CHEAP_ANSWERS, when=[c.looks_for_bugs]),
    EndOfStage(c.is_unrefuted),
    # Once the invariants are proved, the likeliest bug is a stuck state, from which the partition cannot recover.
    Block([EARLY_BRIEF_STALL_SEARCH], when=[unless(c.is_provable)]),
    ACTIONS,
    WRITTEN_WITH_HISTORY,
    INDUCTION,
    Block(_AFTER_INDUCTION, when=[c.looks_for_bugs]),
    EndOfStage(c.is_proved),
    WITNESSES,
    REMAINDER,
]

#: This runs if a stuck state has ended `BOUNDED` early, because programs still read the witnesses from the result.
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
