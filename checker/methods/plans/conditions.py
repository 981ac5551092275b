"""The conditions that decide which searches and proofs run in a check at fixed bounds.

Suppose that a user checks a machine, which is their edited copy of a shipped model. The check goes down a list (a plan)
that runs roughly as follows. It skips each entry whose conditions are false at that moment.

    a short breadth-first search, for shallow bugs       if `needs_short_search`
    a proof by induction                                 if `has_induction_goals`
    random walks, for bugs that need long runs           if `may_have_deep_bug`
    an explanation of the failed proof                   if `has_failed_proof`
    sampling, which gets deep by discarding most states  if `can_sample`
    learning the helper invariants (lemmas) of a proof   if `needs_lemmas`
    a last breadth-first search                          if `has_remainder`

Each docstring says when its condition is true. A condition only saves time, or keeps to what the user asked, so
soundness never depends on one. A check `is_quick` if its first counterexample, of any length, ends it.
`check.compute_once(X)` returns the check's single `X`, in which earlier entries have left their progress.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import Condition, is_met
from tidegauge.checker.methods import known_runs, sampling, searches
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.methods.failed_induction import is_machine
from tidegauge.checker.methods.last_counterexample import load_last_counterexample
from tidegauge.checker.methods.learning import LemmaLearning
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.walks import Walks
from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec.proof import ALL_SIZES

# A model's size is its steps times the scalar cells in its state. The smallest shipped machine has about 15,000.
TINY_MODEL_SIZE: Final = 10_000  # below this, a search takes less time than a proof
VAST_MODEL_SIZE: Final = 300_000  # as with five replicas
#: Fewer samples than this take less time than their compilation.
MIN_SAMPLES_TO_COMPILE: Final = 20_000
#: A counterexample of at most so many steps is within reach of the short search.
MAX_SHALLOW_STEPS: Final = 5


def unless(condition: Condition) -> Condition:
    """Return the opposite condition."""
    return lambda check: not is_met(condition, check)


# What is asked


def asks_for_search(check: BoundedCheck) -> bool:
    return check.options.method == SEARCH


def looks_for_bugs(check: BoundedCheck) -> bool:
    """The check should look for counterexamples. Only `tidegauge assess` need not, since it has searched already."""
    return check.is_quick or not check.command.has_searched


def wants_action_coverage(check: BoundedCheck) -> bool:
    """The command reports actions that never run, since they may make a verdict vacuous."""
    return check.spec is not None and check.command.tests_vacuity


def has_no_depth_limit(check: BoundedCheck) -> bool:
    return check.options.depth is None


def allows_short_search(check: BoundedCheck) -> bool:
    """`--max-states` is not below the budget of the short search."""
    return check.options.max_states is None or check.options.max_states >= budgets.SHORT_SEARCH_STATES.amount


def has_last_trace(check: BoundedCheck) -> bool:
    """The project's last check violated an invariant, and a file has been edited since."""
    saved = load_last_counterexample(check.spec, check.options, check.command) if check.spec else None
    return saved is not None and not saved.ends_stuck


def stuck_state_ends_check(check: Group) -> bool:
    """A state that cannot recover from faults (a stuck state) would end the check, so it pays to look for one early."""
    recovery = check.recovery
    return (
        recovery is not None
        and recovery.command.may_stop_early
        and recovery.spec._expects_all_to_hold
        and not recovery.spec.queries
    )


def has_last_stuck_run(check: Group) -> bool:
    """The project's last check found a stuck state, and a file has been edited since."""
    recovery = check.recovery
    saved = load_last_counterexample(recovery.spec, recovery.options, recovery.command) if recovery else None
    return saved is not None and saved.ends_stuck


# The model


def can_use_history(check: BoundedCheck) -> bool:
    """It is a machine whose proof may gain from extra variables that record the past, such as earlier leaders' logs.

    Either the user's lemmas already read those variables, or the edit adds state, such as a message, to relate to them.
    """
    edits = check.edits
    return edits is not None and (edits.reads_history() or edits.can_use_history())


def asks_all_sizes_of_edit(check: BoundedCheck) -> bool:
    """It is an edited machine, whose proof for all sizes is to follow this check."""
    return bool(check.spec and check.spec.method == ALL_SIZES and check.edits and not check.edits.is_unedited)


def has_other_policy(check: BoundedCheck | MachineCheck) -> bool:
    """It is the small machine with another truncation policy than KIP-279's."""
    return bool(check.edits and check.edits.is_policy and not check.edits.is_unedited)


def is_huge_model(check: BoundedCheck) -> bool:
    """Preparing a breadth-first search would take longer than finding most bugs, so sampling goes first."""
    return check.size >= sampling.HUGE_MODEL_SIZE


def is_vast_model(check: BoundedCheck) -> bool:
    """The model is several times larger than a huge one, so even sampling begins at smaller bounds."""
    return check.size >= VAST_MODEL_SIZE


def expects_cheap_proof(check: BoundedCheck) -> bool:
    """Every invariant is expected to hold, and a proof is cheaper than a search, as for a machine."""
    is_huge_design = is_huge_model(check) and check.has_user_code  # in which a bug is likely, and found sooner
    return check.expects_proof and check.size >= TINY_MODEL_SIZE and not is_huge_design


def is_worth_compiling(check: BoundedCheck) -> bool:
    """A proof would take long enough that it pays to compile and sample first, as for a machine."""
    return budgets.samples_in_proof_time(check) >= MIN_SAMPLES_TO_COMPILE


# The invariants. The check has four lists of them:
#
#     unproved    not proved by induction, though a search may have decided them
#     undecided   without any verdict
#     to_prove    undecided, and not expected to be violated (or all undecided, if the command demands a proof)
#     to_refute   undecided, and a counterexample would be of use even if it is not a shortest one


def is_undecided(check: BoundedCheck) -> bool:
    return bool(check.undecided_invariants)


def has_invariant_to_prove(check: BoundedCheck) -> bool:
    return bool(check.invariants_to_prove)


def wants_counterexample(check: BoundedCheck) -> bool:
    return bool(check.invariants_to_refute)


def is_unrefuted(check: BoundedCheck) -> bool:
    return not check.violated_invariants


def is_proved(check: BoundedCheck) -> bool:
    return not check.unproved_invariants


def uses_inferred_lemmas(check: BoundedCheck) -> bool:
    """The proof uses lemmas that the checker has guessed from templates or learned from sampled states."""
    return bool(check.notes.learned)


def needs_short_search(check: BoundedCheck) -> bool:
    """Some invariant is undecided. Except under `quick`, one that is expected to be violated does not count."""
    return is_undecided(check) if check.is_quick else has_invariant_to_prove(check)


def can_sample(check: BoundedCheck) -> bool:
    """The model exceeds the short search, and a sampled counterexample would be of use."""
    return check.exceeds_short_search and wants_counterexample(check) and not check.has_model_error


def has_shallow_trace(check: BoundedCheck) -> bool:
    return any(
        trace and len(trace.steps) <= MAX_SHALLOW_STEPS for trace in map(check.trace_to, check.violated_invariants)
    )


def has_failed_proof(check: BoundedCheck) -> bool:
    """A proof has failed, and the user should hear why, because no small search can take its place.

    Plans ask this only after induction, so an invariant that is still to prove is one on which induction has failed.
    """
    short_search = check.short_search
    is_too_large = short_search is not None and not short_search.statistics.explored.complete
    return has_invariant_to_prove(check) and (is_too_large or check.needs_proof)


def is_failure_explained(check: BoundedCheck) -> bool:
    """The report already has a review of the failed proof, which shows the step that breaks it."""
    return bool(check.notes.review_command)


def needs_lemmas(check: BoundedCheck) -> bool:
    """The lemma learner has an invariant to work on.

    It has none if a search will decide the invariants anyway, or if sampling has met a model error such as an overflow.
    """
    return bool(check.compute_once(LemmaLearning).goals)


def is_forecast_affordable(check: BoundedCheck) -> bool:
    """A complete search is forecast to take no longer than learning lemmas.

    It must also get beyond `TRIAL_BFS`, the budget of the search that was already tried after the proof failed.
    """
    states = budgets.affordable_bfs_states(check)
    return states > budgets.TRIAL_BFS.amount and states >= searches.estimate_state_count(check)


def is_worth_a_long_search(check: BoundedCheck) -> bool:
    """In the time that learning lemmas takes, a search would get well beyond that earlier `TRIAL_BFS`.

    Except under `quick`, a proof by inferred lemmas makes this search unnecessary.
    """
    is_spared = uses_inferred_lemmas(check) and not check.is_quick
    return not is_spared and budgets.affordable_bfs_states(check) > 2 * budgets.TRIAL_BFS.amount


def may_have_deep_bug(check: BoundedCheck) -> bool:
    """Random walks are worthwhile: a large machine is undecided, should hold, and any counterexample would do."""
    return is_machine(check) and check.is_quick and can_sample(check) and not check.expected_violated


def walks_lack_direction(check: BoundedCheck) -> bool:
    """More walks and sampling are unlikely to find the bug, so the lemma learner, which finds bugs too, goes first.

    Walks take a false lemma as a sign that a bug is near. In a design far from Kafka's, such as one that elects by
    votes, several of Kafka's lemmas are false even in ordinary runs.
    """
    return may_have_deep_bug(check) and not check.compute_once(Walks).has_direction


# Actions, and witnesses (conditions that some run must reach)


def has_uncovered_actions(check: BoundedCheck) -> bool:
    """An action that should run was neither seen to, nor shown to be never enabled."""
    return bool(check.compute_once(ActionCoverage).dead_action_goals)


def has_induction_goals(check: BoundedCheck) -> bool:
    """Induction has something to prove: an invariant, or that an action never runs."""
    return has_invariant_to_prove(check) or has_uncovered_actions(check)


def proof_replaced_search(check: BoundedCheck) -> bool:
    """The invariants were settled by a proof, so no complete search has shown which actions can run."""
    return not check.invariants_to_prove and (uses_inferred_lemmas(check) or is_proved(check))


def has_unreached_witnesses(check: BoundedCheck) -> bool:
    return bool(check.unreached_witnesses)


def needs_only_witnesses(check: BoundedCheck) -> bool:
    """Nothing else needs a search. A query does, since it asks for a shortest trace."""
    temporal_properties = check.protocol.progress
    return not (check.unproved_invariants or temporal_properties or check.queried_witnesses)


def replays_reach_the_rest(check: BoundedCheck) -> bool:
    """The shipped runs reach every witness that has no trace yet."""
    return len(check.compute_once(known_runs.find_witness_traces)) == len(check.unreached_witnesses)


def has_remainder(check: BoundedCheck) -> bool:
    """Something is left for a search: an invariant without a proof, a witness or a temporal property."""
    return bool(check.unproved_invariants or check.unreached_witnesses or check.protocol.progress)


def was_ended_by_other_check(check: BoundedCheck) -> bool:
    """A stuck state or another check's counterexample has ended the plan before it looked for the witnesses."""
    return check.is_refuted_elsewhere and not check.violated_invariants


def lacks_selected_witnesses(check: BoundedCheck) -> bool:
    """A witness that the spec itself selects has no trace. Those that the checker adds do not count."""
    return not all(map(check.trace_to, check.protocol.witnesses))
