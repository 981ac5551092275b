"""The order of the searches and proofs in a check at fixed bounds. Read `BOUNDED`, near the end, first.

Suppose that a user adds a message to a machine, their copy of a shipped Kafka model. Replays of old counterexamples
find no bug. Nor does a short breadth-first search (BFS), which uses up its budget: the model `exceeds_short_search`.
Induction fails too, since no lemma mentions the message. So either there is a deep bug, or a lemma is missing.

The checker cannot tell which, and works on both in turn. It looks for the bug by random walks and by sampling, a search
that discards most states. It guesses lemmas from templates, or more slowly learns them from sampled states. A last BFS
decides whatever is left.

A plan runs from the top. `Row(label, function, when=…)` calls the function if all the conditions hold, and passes it
any `budget` and nested `plan`. A `Block` shares conditions among rows, and `EndOfStage` only shows progress. Imported
rows that prove or sample skip themselves once their question is decided. If the check `is_quick`, its first
counterexample ends the plan.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.rows import Block, EndOfStage, Plan, Row, count_rounds
from tidegauge.checker.decide.announcements import announce_open_invariants, announce_refusal
from tidegauge.checker.methods import (
    failed_induction,
    induction,
    known_runs,
    learning,
    ruled_out,
    sampling,
    searches,
    walks,
)
from tidegauge.checker.methods.failed_induction import is_machine
from tidegauge.checker.methods.last_counterexample import replay_last_counterexample
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.plans import conditions as c
from tidegauge.checker.methods.plans.conditions import unless
from tidegauge.checker.methods.plans.recovery_plans import (
    EARLY_BRIEF_STUCK_SEARCH,
    EARLY_STUCK_SEARCH,
    REPLAY_LAST_STUCK_RUN,
)
from tidegauge.checker.methods.plans.shared_rows import (
    AFFORDABLE_BFS,
    COMPLETE_BFS,
    COVER_ACTIONS,
    GUESS_ABOUT_RECORDS,
    GUESS_AT_LENGTH,
    GUESS_BRIEFLY,
    GUESS_FROM_GUARDS,
    GUESS_WITH_HISTORY,
    INDUCTION,
    INDUCTION_WITH_HISTORY,
    LONG_SAMPLING,
    REPLAY_KNOWN_RUNS,
    REUSE_CACHED_LEMMAS,
    SHORT_BFS,
    START_LATER_PARTS,
    TRIAL_BFS,
    learning_row,
    sampling_row,
)
from tidegauge.checker.review.comparison.early_declarations import announce_declarations

#: Samples a model with very many steps and variables, before anything is compiled for a breadth-first search. A vast
#: model is larger still, as with five replicas, and so starts at smaller bounds. The rows are nested, so that the short
#: search at the end still runs after a counterexample, to find a shortest one.
SAMPLE_HUGE_MODEL: Final = Row(
    "huge model",
    sampling.run_sampling_plan,
    when=[
        c.is_huge_model,
        c.wants_counterexample,  # an invariant is open, and a trace of any length would do
        c.allows_short_search,  # `--max-states` is not below the budget of `SHORT_BFS`
    ],
    budget=budgets.LONG_SAMPLE,
    plan=[
        Row("smaller bounds", sampling.sample_smaller_bounds, when=[c.is_vast_model], budget=budgets.SINGLE_SAMPLE),
        Row("sampling", sampling.sample_states, when=[c.wants_counterexample], budget=budgets.HUGE_MODEL_SAMPLE),
        Row(
            "next smaller bounds",
            partial(sampling.sample_smaller_bounds, max_tries=1),
            when=[c.wants_counterexample],
            budget=budgets.SINGLE_SAMPLE,
        ),
        Row("sampling", sampling.sample_states, when=[c.wants_counterexample], budget=budgets.LONG_SAMPLE),
        Block([SHORT_BFS], when=[c.has_shallow_trace]),
    ],
)

#: Replays, the proof of a design that is expected to hold, and brief searches for a bug. The "last" runs are the
#: counterexamples of the user's previous check, and the known runs are shipped or listed in the spec.
_CHEAP_ANSWERS: Final[Plan] = [
    Block(
        [
            Row("last trace", replay_last_counterexample, when=[c.has_last_trace]),
            REPLAY_KNOWN_RUNS,
            REPLAY_LAST_STUCK_RUN,
        ],
        when=[BoundedCheck.is_quick],
    ),
    Row("symbolic form", announce_refusal, when=[c.asks_all_sizes_of_edit]),
    # This uses only the handwritten lemmas, and gives up at the first step that breaks one. It is tried this early
    # only if the known runs reach all witnesses, the conditions that some run must reach.
    Row("expected proof", induction.prove_optimistically, when=[c.expects_cheap_proof, known_runs.reach_all_witnesses]),
    Block([SAMPLE_HUGE_MODEL], when=[BoundedCheck.is_quick]),
    Block([SHORT_BFS], when=[c.needs_short_search]),  # the rows above have left an invariant open
    # If a proof will be slow, first spend about as long on looking for a bug.
    Row(
        "early sampling",
        sampling.sample_unless_cached,
        when=[BoundedCheck.is_quick, BoundedCheck.exceeds_short_search, unless(c.is_huge_model), c.is_worth_compiling],
        budget=budgets.samples_in_proof_time,
    ),
]

#: A design that is wrong only in a long run would keep every prover busy in vain, so the walks take turns with them.
_WALKS: Final = Row("walks", walks.take_turn, when=[c.may_have_deep_bug], budget=budgets.next_walk_states)

#: Tells the user which step breaks which lemma or invariant. `BOUNDED` may reach this row twice, hence `once`.
REPORT_FAILED_STEP: Final = Row(
    "failed step", failed_induction.explain_failed_step, when=[c.has_failed_proof], once=True
)

_SEARCH_ALL_IF_CHEAP: Final = Block(
    [replace(TRIAL_BFS, once=True), replace(AFFORDABLE_BFS, once=True)],
    # Skip these once guessed or learned lemmas have given a proof.
    when=[BoundedCheck.exceeds_short_search, c.is_undecided, unless(c.uses_inferred_lemmas)],
)

#: Unless `_LEARN_EARLY` applies, these searches come before the costly lemma learner. `TRIAL_BFS` has a larger budget
#: than the short search, and `AFFORDABLE_BFS` goes further only if it is forecast to finish sooner than the learner.
_SEARCH_BEFORE_LEARNING: Final[Plan] = [
    Block([REPORT_FAILED_STEP], when=[unless(is_machine)]),
    _SEARCH_ALL_IF_CHEAP,
    Block(LONG_SAMPLING, when=[is_machine, BoundedCheck.exceeds_short_search, c.wants_counterexample]),
]

#: Each of these rows resumes the sampler or the learner, or repeats the guessing. The budgets of the sampler and the
#: learner are running totals, so a row does nothing if an earlier row has already spent as much.
SAMPLE_AND_LEARN_BRIEFLY: Final[Plan] = [
    sampling_row(budgets.FIRST_SAMPLE),
    GUESS_AT_LENGTH,
    learning_row(budgets.FIRST_LEARNING),
    REPORT_FAILED_STEP,  # for a machine only now, since guessed or learned lemmas often complete its proof
    sampling_row(budgets.SHORT_SAMPLE),
]
#: Samples at smaller bounds, where states are cheaper, and replays a counterexample at the spec's own.
SAMPLE_SMALLER_BOUNDS: Final = Row(
    "smaller bounds",
    sampling.sample_smaller_bounds,
    when=[BoundedCheck.exceeds_short_search, c.wants_counterexample],
    budget=budgets.SINGLE_SAMPLE,
)
SAMPLE_AND_LEARN_AT_LENGTH: Final[Plan] = [
    learning_row(budgets.SECOND_LEARNING),
    sampling_row(budgets.LONG_SAMPLE),
    _WALKS,
    learning_row(budgets.THIRD_LEARNING),
    SAMPLE_SMALLER_BOUNDS,
    sampling_row(budgets.MAX_SAMPLE),
    _WALKS,
    learning_row(budgets.LAST_LEARNING),
]
#: Records a counterexample to induction (CTI) for the report.
RECORD_CTI: Final = Row(
    "diagnosis", failed_induction.record_final_cti, when=[c.has_failed_proof, unless(c.is_failure_explained)]
)
#: A complete search would show which actions never run. If a proof has made that search needless, and an action was not
#: seen to run (is uncovered), this learns lemmas to show that it cannot.
LEARN_DEAD_ACTION_LEMMAS: Final = Row(
    "learner for actions",
    learning.learn_dead_action_lemmas,
    when=[c.proof_replaced_search, c.has_uncovered_actions],
    budget=budgets.DEAD_ACTION_LEARNING,
)


def adds_only_variables(check: BoundedCheck) -> bool:
    """A machine that is to be proved for all sizes has new state, but no new message and no lemma about history."""
    edits = check.edits
    if not (edits and c.asks_all_sizes_of_edit(check)) or edits.reads_history():
        return False
    network = edits.fault_model()
    return edits.can_use_history() and not (network.message_kinds() or network.per_pair())


def has_awaits(check: BoundedCheck) -> bool:
    return any(action._role for action in check.protocol.actions)


_ANNOUNCE_OPEN_INVARIANTS: Final = Row(
    "open invariants", announce_open_invariants, when=[is_machine, c.is_unrefuted, c.needs_lemmas], once=True
)
_CHEAP_LEMMAS_AND_BUGS: Final[Plan] = [
    # One lost message, or one crash at a `disk()`, may stall such a design. Its guesses take longer than this search.
    Block([EARLY_STUCK_SEARCH, _ANNOUNCE_OPEN_INVARIANTS], when=[has_awaits]),
    GUESS_ABOUT_RECORDS,
    GUESS_BRIEFLY,  # this costs less than any search below
    # Finding a stuck state, from which the partition cannot recover, takes seconds and spares the slow rows below.
    Block([EARLY_STUCK_SEARCH], when=[c.has_invariant_to_prove]),
    REUSE_CACHED_LEMMAS,
    _WALKS,
    _ANNOUNCE_OPEN_INVARIANTS,
    Block([START_LATER_PARTS], when=[is_machine, c.is_unrefuted]),
    # The long proofs come after this.
    Row("declarations", announce_declarations, when=[is_machine, c.is_unrefuted, unless(c.has_other_policy)]),
    # If the walks are unlikely to find a bug, the learner looks for one. It may not end the check with a proof yet,
    # since guessed lemmas are likelier to hold for all sizes too.
    Row(
        "learner for bugs",
        partial(learning.learn_lemmas, may_prove=False),
        when=[c.needs_lemmas, c.walks_lack_direction],
        budget=budgets.FIRST_LEARNING,
    ),
    # History mostly explains messages. `right-joinable-apart` has none, and the learner proves it in a sixth of the
    # time of the later rows. If such a proof covers only these bounds, `MACHINE` guesses with history after all.
    Block([GUESS_AT_LENGTH, learning_row(budgets.FIRST_LEARNING)], when=[c.needs_lemmas, adds_only_variables]),
    GUESS_WITH_HISTORY,  # these lemmas may read extra variables that record past epochs
    GUESS_FROM_GUARDS,
]
# Walks and sampling head for states in which Kafka's lemmas are false. They lack direction if the design makes those
# false in ordinary runs. The learner finds bugs without those lemmas, so it then precedes the long searches.
_LEARN_EARLY: Final = Block(
    [
        _SEARCH_ALL_IF_CHEAP,
        sampling_row(budgets.FIRST_SAMPLE),
        GUESS_AT_LENGTH,
        learning_row(budgets.FIRST_LEARNING),
        REPORT_FAILED_STEP,
        learning_row(budgets.THIRD_LEARNING),
    ],
    when=[c.walks_lack_direction],
)
_LONGER_BUG_SEARCH: Final[Plan] = [
    _WALKS,
    # This is worth running if it would get well beyond `TRIAL_BFS` in the time that the learner takes.
    Row(
        "long search",
        searches.try_remainder,
        when=[BoundedCheck.exceeds_short_search, c.is_undecided, c.is_worth_a_long_search],
        budget=budgets.affordable_bfs_states,
    ),
]
_EXPLAIN_UNDECIDED: Final[Plan] = [
    RECORD_CTI,
    # Before giving up, search smaller bounds completely, so that the report can at least rule those out.
    Row(
        "what is ruled out",
        ruled_out.rule_out_smaller_bounds,
        when=[is_machine, BoundedCheck.exceeds_short_search, c.wants_counterexample, c.has_no_depth_limit],
        plan=[Row("search", searches.try_remainder, budget=budgets.LAST_SEARCH)],
    ),
]
_DECIDE_UNCOVERED_ACTIONS: Final[Plan] = [
    LEARN_DEAD_ACTION_LEMMAS,
    # Guessed or learned lemmas have settled the invariants, but an action is still in doubt, so search after all.
    Row(
        "search for actions",
        searches.try_complete_search,
        when=[c.uses_inferred_lemmas, c.has_uncovered_actions, unless(c.has_invariant_to_prove)],
        budget=budgets.action_search_states,
    ),
]
#: None of these searches and proofs runs if induction has proved everything, and every action was seen to run.
_AFTER_INDUCTION: Final[Plan] = [
    *_CHEAP_LEMMAS_AND_BUGS,
    _LEARN_EARLY,
    *_SEARCH_BEFORE_LEARNING,
    *SAMPLE_AND_LEARN_BRIEFLY,
    *count_rounds([*_LONGER_BUG_SEARCH, *SAMPLE_AND_LEARN_AT_LENGTH, *_EXPLAIN_UNDECIDED]),
    *_DECIDE_UNCOVERED_ACTIONS,
]

_REPLAY_FOR_WITNESSES: Final = Row("stored witnesses", known_runs.replay_for_witnesses)
#: Finds the witnesses without a complete search, if nothing else needs one.
WITNESSES: Final = Block(
    [
        # If the shipped runs reach every missing witness, no search is needed. Otherwise a BFS goes first.
        Block([_REPLAY_FOR_WITNESSES], when=[c.replays_reach_the_rest]),
        Block(
            [
                TRIAL_BFS,
                _REPLAY_FOR_WITNESSES,
                Row("sampled witnesses", sampling.sample_for_witnesses, budget=budgets.MAX_SAMPLE),
            ],
            when=[c.has_unreached_witnesses, BoundedCheck.exceeds_short_search],
        ),
    ],
    when=[c.needs_only_witnesses, c.has_unreached_witnesses],
)
# A last BFS, for the invariants without a proof, the witnesses without a trace, and the temporal properties.
SEARCH_REMAINDER: Final = Row(
    "remaining search", searches.search_remainder, when=[c.has_remainder], budget=budgets.remainder_search_states
)

#: Decides a spec's invariants and witnesses at its own bounds, and finds the actions that never run. `COVER_ACTIONS`
#: sees which actions do run. It precedes induction, so that the same proof can show that the others never do.
#: `c.looks_for_bugs` is false only for a command that has searched already.
BOUNDED: Final[Plan] = [
    Block([COMPLETE_BFS], when=[c.asks_for_search]),  # this search ends the plan
    Block(_CHEAP_ANSWERS, when=[c.looks_for_bugs]),
    EndOfStage(c.is_unrefuted),
    # Once the invariants are proved, the likeliest bug is a stuck state.
    Block([EARLY_BRIEF_STUCK_SEARCH], when=[unless(c.has_invariant_to_prove)]),
    COVER_ACTIONS,
    INDUCTION_WITH_HISTORY,  # only if the user's own lemmas read the record of past epochs
    INDUCTION,
    Block(_AFTER_INDUCTION, when=[c.looks_for_bugs]),
    EndOfStage(c.is_proved),
    WITNESSES,
    SEARCH_REMAINDER,
]

#: This runs if a stuck state has ended `BOUNDED` early, because programs still read the witnesses from the result.
WITNESSES_AFTER_EARLY_END: Final[Plan] = [
    Block(
        [
            Block([_REPLAY_FOR_WITNESSES], when=[c.lacks_selected_witnesses]),
            Row(
                "sampled witnesses",
                sampling.sample_for_witnesses,
                when=[c.lacks_selected_witnesses],
                budget=budgets.FIRST_SAMPLE,
            ),
        ],
        when=[c.was_ended_by_other_check],
    )
]

#: Takes the place of `BOUNDED` if the spec lists a counterexample for each invariant.
LISTED_RUNS: Final[Plan] = [Row("listed runs", known_runs.replay_listed_runs)]
