"""The conditions that decide which searches and proofs run in a check at fixed bounds.

A plan lists them under a row's `when`, as in `when=[is_machine, needs_lemmas]`, and they are tested on the evidence so
far just before that row would run. Each docstring says when its condition is true. A condition only saves time, or
keeps to what the user asked. Soundness never depends on a condition.

A machine is a user's edited copy of a shipped state machine. The short search is the initial breadth-first search
(BFS), with a small budget, and sampling gets deeper by discarding most states. A witness is a condition that some run
must reach, and a stuck state violates `Recoverability`.

`check.compute_once(X)` returns the check's single `X`, in which earlier rows have left their progress.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker._decide.groups.rows import Condition, is_met
from tidegauge.checker._decide.methods import known_runs, sampling, searches
from tidegauge.checker._decide.methods.action_coverage import ActionCoverage
from tidegauge.checker._decide.methods.failed_induction import is_machine
from tidegauge.checker._decide.methods.last_counterexample import load_last_counterexample
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.methods.walks import Walks
from tidegauge.checker._decide.plans import budgets
from tidegauge.checker.options import SEARCH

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
    """`Recoverability` is selected, and a stuck state would spare the check of the other properties."""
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
    """It is a machine with new messages or variables, or its lemmas read the variables that record past epochs."""
    edits = check.edits
    return edits is not None and (edits.reads_history() or edits.can_use_history())


def is_huge_model(check: BoundedCheck) -> bool:
    return check.size >= sampling.HUGE_MODEL_SIZE


def is_vast_model(check: BoundedCheck) -> bool:
    return check.size >= VAST_MODEL_SIZE


def expects_cheap_proof(check: BoundedCheck) -> bool:
    """Every invariant is expected to hold, and a proof is cheaper than a search, as for a machine."""
    is_huge_design = is_huge_model(check) and check.has_user_code  # in which a bug is likely, and found sooner
    return check.expects_proof and check.size >= TINY_MODEL_SIZE and not is_huge_design


def is_worth_compiling(check: BoundedCheck) -> bool:
    """A proof would take long enough that it pays to compile and sample first, as for a machine."""
    return budgets.samples_in_proof_time(check) >= MIN_SAMPLES_TO_COMPILE


# The invariants


def is_undecided(check: BoundedCheck) -> bool:
    """Some invariant has neither a proof nor a counterexample."""
    return bool(check.undecided_invariants)


def has_invariant_to_prove(check: BoundedCheck) -> bool:
    """Some invariant is undecided, and is not expected to be violated."""
    return bool(check.invariants_to_prove)


def wants_counterexample(check: BoundedCheck) -> bool:
    """Some invariant is undecided, and a counterexample of any length would be of use."""
    return bool(check.invariants_to_refute)


def is_unrefuted(check: BoundedCheck) -> bool:
    return not check.violated_invariants


def is_proved(check: BoundedCheck) -> bool:
    """Induction has proved every invariant."""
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
    """Some invariant is left to prove, and the model is not small enough to be searched instead."""
    short_search = check.short_search
    is_too_large = short_search is not None and not short_search.statistics.explored.complete
    return has_invariant_to_prove(check) and (is_too_large or check.needs_proof)


def is_failure_explained(check: BoundedCheck) -> bool:
    return check.notes.is_reviewed


def needs_lemmas(check: BoundedCheck) -> bool:
    """Some invariant is left to prove, and the model is large or a proof is asked for."""
    return bool(check.compute_once(LemmaLearning).goals)


def is_forecast_affordable(check: BoundedCheck) -> bool:
    """Going by the level sizes of the last search, a complete search would take no longer than learning lemmas."""
    states = budgets.affordable_bfs_states(check)
    return states > budgets.TRIAL_BFS.amount and states >= searches.estimate_state_count(check)


def is_worth_a_long_search(check: BoundedCheck) -> bool:
    """In the time that learning lemmas takes, a search would get well beyond the earlier trial search.

    Except under `quick`, a proof by inferred lemmas makes this search unnecessary.
    """
    is_spared = uses_inferred_lemmas(check) and not check.is_quick
    return not is_spared and budgets.affordable_bfs_states(check) > 2 * budgets.TRIAL_BFS.amount


def may_have_deep_bug(check: BoundedCheck) -> bool:
    """It is a machine with an invariant left to prove, and nothing wrong is known or expected at its bounds."""
    return is_machine(check) and check.is_quick and can_sample(check) and not check.expected_violated


def walks_lack_direction(check: BoundedCheck) -> bool:
    """Ordinary runs refute several of Kafka's lemmas, which guide both the walks and the sampling."""
    return may_have_deep_bug(check) and not check.compute_once(Walks).has_direction


# Actions and witnesses


def has_uncovered_actions(check: BoundedCheck) -> bool:
    """An action that should run was neither seen to, nor shown to be never enabled."""
    return bool(check.compute_once(ActionCoverage).dead_action_goals)


def has_induction_goals(check: BoundedCheck) -> bool:
    """Induction has something to prove: an invariant, or that an action never runs."""
    return has_invariant_to_prove(check) or has_uncovered_actions(check)


def proof_replaced_search(check: BoundedCheck) -> bool:
    """A proof has replaced the search that would have decided the actions too."""
    return not check.invariants_to_prove and (uses_inferred_lemmas(check) or is_proved(check))


def has_unreached_witnesses(check: BoundedCheck) -> bool:
    return bool(check.unreached_witnesses)


def needs_only_witnesses(check: BoundedCheck) -> bool:
    """Nothing else needs a search. A query does, since it asks for a shortest trace."""
    # `progress` has the temporal properties, which also need a search.
    return not (check.unproved_invariants or check.protocol.progress or check.queried_witnesses)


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
    """A witness that the spec selects has no trace. The witnesses that the checker adds against vacuity do not
    count.
    """
    return not all(map(check.trace_to, check.protocol.witnesses))
