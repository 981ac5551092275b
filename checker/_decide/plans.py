"""What runs when. A check has up to three groups of goals, and `driver.py` runs their plans in this order:

1. the invariants: `bounded` at the spec's bounds, or `all_sizes` for a policy that leaves those to the checker. A
   machine from `new` has `machine_sizes`, which begins with `bounded`. At one size, or if it is a copy from 0.6.0, it
   has only `bounded`;
2. temporal properties: in the last search of `bounded`, or by `liveness` at small bounds of their own;
3. `Recoverability`: `recovery`, which a second worker may begin at once. Its searches for a stall also run early, among
   the methods of the invariants. A stall ends any `check` that expects no violation, except under `search`.

A plan yields its methods one at a time, so each condition sees the evidence so far. It ends early at a limit, after a
search that decides all that is open, and, under `quick`, at the first counterexample. An edited machine is checked
under `quick`, and expects every property to hold. Budgets count states and work, so no result depends on the computer.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain
from typing import TYPE_CHECKING, Final

from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._decide.groups.all_sizes import MOST_RECORDS, SMALL, AllSizesCheck
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Command as Command  # callers take it from here
from tidegauge.checker._decide.groups.group import Plan
from tidegauge.checker._decide.methods import (
    actions,
    causes,
    deep,
    guessing,
    induction,
    known_runs,
    learning,
    ruled_out,
    searches,
)
from tidegauge.checker._decide.methods.last_counterexample import last_counterexample, last_run
from tidegauge.checker._decide.methods.sizes import clusters, growth
from tidegauge.checker.options import QUICK, SEARCH

if TYPE_CHECKING:
    from tidegauge.checker._decide.groups.liveness import LivenessCheck
    from tidegauge.checker._decide.groups.machine import MachineCheck
    from tidegauge.checker._decide.groups.recovery import RecoveryCheck

CHECK: Final = Command(may_stop_early=True, replays_last=True)
GATE: Final = Command(judges_idle=True)
EXACT: Final = Command(compares_lengths=True)  # `compare`, `overview`, `diff` and `shrink`
STRETCH: Final = Command(tests_vacuity=False)
VERDICT_ONLY: Final = Command(has_searched=True, tests_vacuity=False)  # `assess`

# A model's size is its steps times its cells; the machine's is about 15,000.
TINY: Final = 10_000  # below this, a search takes less time than a proof
HUGE: Final = deep.HUGE  # 80,000: from here, compiling a breadth-first search takes longer than finding most bugs
VAST: Final = 300_000  # as with five replicas

# States of a breadth-first search. A model is *large* if it has more than SHORT.
SHORT: Final = 50_000
SECOND_SEARCH: Final = 1_000_000  # after a failed proof, cheaper than anything else
FIRST_STATES: Final = 1_500_000  # nearly every wrong policy fails within these
LAST_SEARCH: Final = 5_000_000

# States of the width search, which samples. Each turn continues the last, up to so many in all.
BRIEFLY: Final = 3_000_000
SHORT_TURN: Final = 4_000_000  # after a failed proof, most bugs are found within these
LONG_TURN: Final = 10_000_000
MOST_SAMPLED: Final = 20_000_000  # no method goes further, so a witness is found whatever the cache has spared
PROOF_SCALE: Final = 640  # size² / this many take less time than a proof
WORTH_COMPILING: Final = 20_000

# The learner's work, in questions to the solver.
FIRST_LESSON: Final = 6_000
IDLE_LESSON: Final = 6_000

# Bounds that the checker chooses. Nearly every wrong policy fails at the first.
FIRST_BOUNDS: Final = {"log_size": 3, "records": 4, "epochs": 5, "crashes": 1, "losses": 1}
#: A second round of truncation needs 3 records and 5 epochs.
LIVENESS: Final = {"replicas": 2, "min_insync": 1, "log_size": 2, "records": 3, "epochs": 5, "crashes": 0, "losses": 0}


# Invariants within bounds


def bounded(check: BoundedCheck, later: RecoveryCheck | None = None, elsewhere: Iterable[Evidence] = ()) -> Plan:
    """Decides the invariants, witnesses and idle actions of a spec at its own bounds. `elsewhere` is a search at other
    bounds, which comes before the longest turns of learning."""
    if check.options.method == SEARCH:
        yield searches.full_search(check)
        return
    if looks_for_bugs := check.is_quick or not check.command.has_searched:
        yield from cheap_answers(check, later)
    check.stages.next(not check.refuted)
    if not check.provable:  # the invariants are proved, so a stall is likeliest
        yield from brief_stall_search(later)
    yield actions.actions(check, BRIEFLY)  # sees which actions run; induction may show that the others never do
    yield induction.induction(check)
    if looks_for_bugs:
        if check.provable:
            yield from stall_search(later)
        yield learning.recalled_lemmas(check)
        yield from before_any_lemma(check)  # this and what follows do nothing once all is proved
        yield from short_turns(check)
        is_left = check.is_large and check.undecided and (check.is_quick or not check.account.learned)
        if is_left and affordable(check) > 2 * SECOND_SEARCH:
            yield searches.trial_search(check, affordable(check))
        yield from long_turns(check, elsewhere)
        yield causes.diagnosis(check)
        yield ruled_out.smaller_search(check, LAST_SEARCH)  # only for a machine
        yield learning.idle_learning(check, IDLE_LESSON)
        yield actions.actions_after_learning(check, affordable(check))
    check.stages.next(not check.unproved)
    yield from witnesses(check)
    yield from remainder(check)


def cheap_answers(check: BoundedCheck, later: RecoveryCheck | None) -> Plan:
    """Replays, the proof of a design that is expected to hold, and brief searches for a bug."""
    if check.is_quick:
        yield last_counterexample(check)  # only in `check`, after an edit
        yield known_runs.known_runs(check)  # the shipped counterexamples, and those that the spec lists
        yield from last_stall(later)
    # A stored run reaches each witness, so this needs no compiler. It gives up at the first step that fails.
    is_worth_it = check.expects_proof and check.size >= TINY and (check.size < HUGE or not check.has_code)
    if is_tried := is_worth_it and known_runs.reach_witnesses(check):
        yield induction.expected_proof(check)
    states = max(int(check.size**2 / PROOF_SCALE), SHORT_TURN if is_tried and check.provable else 0)
    if check.is_quick and check.size >= HUGE:
        yield deep_bugs_first(check)
    if check.undecided if check.is_quick else check.provable:
        yield searches.first_states(check, SHORT)
    if check.is_quick and check.is_large and check.size < HUGE and states >= WORTH_COMPILING:
        yield deep.with_negative_cache(check, states, deep.width(check, states))


def deep_bugs_first(check: BoundedCheck) -> Iterator[Evidence]:
    """Samples a huge model before anything is compiled for a breadth-first search. This is one method, so that a
    shallow trace is still replaced with a shortest one."""
    if check.refutable and (check.options.max_states or SHORT) >= SHORT:
        width, smaller = partial(deep.width, check), partial(deep.smaller_bounds, check, BRIEFLY)
        turns = chain(smaller() if check.size >= VAST else (), width(2_000_000), smaller(1), width(10_000_000))
        yield from deep.with_negative_cache(check, 10_000_000, turns)
        if any(trace and len(trace.steps) <= 5 for trace in map(check.trace_to, check.refuted)):
            yield from searches.first_states(check, SHORT)


def before_any_lemma(check: BoundedCheck) -> Plan:
    """A machine's proof costs more to review, to guess at or to learn than most of its deep bugs do to find."""
    yield () if (is_machine := causes.is_machine(check)) else causes.failed_step(check)
    yield from search_if_affordable(check)
    if is_machine:
        yield from deep_bugs(check, LONG_TURN) if check.is_large and check.refutable else ()
        yield causes.failed_step(check)


def search_if_affordable(check: BoundedCheck) -> Plan:
    """Searches a model completely if it is small enough, or is forecast to be."""
    if check.is_large and check.undecided and not check.account.learned:
        yield searches.trial_search(check, SECOND_SEARCH)
        if check.refutable and SECOND_SEARCH < affordable(check) >= searches.forecast(check):
            yield searches.trial_search(check, affordable(check))


def affordable(check: BoundedCheck) -> int:
    """The states that cost about as much as a long turn of learning."""
    return min(200_000_000_000 // max(1, check.size), check.options.max_states or 30_000_000, 30_000_000)


def short_turns(check: BoundedCheck) -> Plan:
    """After a failed induction, the searches for a bug and for lemmas take ever longer turns."""
    yield deep.width(check, 500_000) if check.is_large else ()
    yield guessing.guessing(check)  # only for a machine
    yield learning.learning(check, FIRST_LESSON)  # only for a large model, or if a proof is asked for
    yield deep.width(check, SHORT_TURN) if check.is_large else ()


def long_turns(check: BoundedCheck, elsewhere: Iterable[Evidence] = ()) -> Plan:
    yield learning.learning(check, 20_000)
    yield deep.width(check, LONG_TURN) if check.is_large else ()
    if check.is_large and check.provable and not (check.expected_violated or check.refuted or check.has_fault):
        yield elsewhere
    yield learning.learning(check, 60_000)
    yield from (deep.smaller_bounds(check, BRIEFLY), deep.width(check, MOST_SAMPLED)) if check.is_large else ()
    yield learning.learning(check, 120_000)


def witnesses(check: BoundedCheck) -> Plan:
    """Reaches them if nothing else needs a search. A query asks for a shortest trace, so it is left to the search."""
    if check.unproved or check.protocol.progress or check.sought:
        return
    if len(stored := known_runs.stored_witnesses(check)) == len(check.unreached):
        yield stored
    elif check.is_large:
        yield searches.trial_search(check, SECOND_SEARCH)
        yield stored
        yield deep.sampled_witnesses(check, MOST_SAMPLED)


def remainder(check: BoundedCheck) -> Plan:
    """Searches for whatever is still open. A spec that states `quick` is content with any trace, so even a gate does
    not fill the memory to shorten one."""
    if check.unproved or check.unreached or check.protocol.progress:
        is_content = bool(check.spec and check.spec.method == QUICK) and not check.needs_shortest
        is_sampled = not check.undecided and any(check.verdict(each).method == QUICK for each in check.refuted)
        yield searches.remaining_search(check, LAST_SEARCH if check.is_quick or (is_content and is_sampled) else None)


# Recoverability


def recovery(check: RecoveryCheck) -> Plan:
    """Looks for a stuck state, and else for a *sketch*: lemmas, and lists of steps that recover from every state."""
    yield check.stored_proof()  # of this very protocol
    yield check.stuck_state(batches=3)
    yield check.earlier_sketch()  # that of the unedited machine, then that of the last version
    yield check.stuck_state()
    check.require_coverage()  # or no sketch could be accepted
    yield check.new_sketch()


def last_stall(check: RecoveryCheck | None) -> Plan:
    """After an edit, decides anew whether the project's last stuck state is one. If so, the invariants stay open."""
    if check and check.may_end_all and (last := last_run(check.spec, check.options, check.command)) and last.is_stall:
        yield check.interjected(lambda: [last_counterexample(check.own)])


def brief_stall_search(check: RecoveryCheck | None) -> Plan:
    if check and check.may_end_all:
        yield check.interjected(lambda: [check.stored_proof(), check.stuck_state(batches=3)])


def stall_search(check: RecoveryCheck | None) -> Plan:
    """Takes seconds, where learning lemmas may take minutes. After a stuck state, the invariants stay open."""
    if check and check.may_end_all:
        yield check.interjected(lambda: [check.look()])


# All sizes


def all_sizes(check: AllSizesCheck, later: RecoveryCheck | None) -> Plan:
    """Decides the invariants for any number of records and epochs. Only the induction for all sizes proves them."""
    if (last := last_run(check.spec, check.options, check.command)) and not last.is_stall:
        yield check.run_bounded(check.bounded(check.at(SMALL | last.bounds)), lambda own: [last_counterexample(own)])
    yield check.from_fewest_replicas(check.at(FIRST_BOUNDS), first_look, SEARCH)
    yield from last_stall(later)
    if check.largest_number > 2:  # a bug may hide behind a number in the code, and the proof takes far longer to fail
        yield growth.with_few_replicas(check, deep_bugs)
    check.stages.next(not check.is_refuted)
    if check.live.names:
        yield check.live.meanwhile(liveness(check.live, check.largest_number))
        check.stages.next(check.live.holds)
    yield check.run_bounded(small := check.small_check(FIRST_STATES), one_size)
    check.stages.next(not small.unproved)
    if not small.unproved:  # at its first failure, it tries the larger bounds
        check.announce()
        yield growth.all_sizes_induction(check, deep_bugs)
    if check.is_open:
        yield from stall_search(later)
        yield growth.larger_bounds(check, deep_bugs)
    if small.unproved:  # learned lemmas are for one size, so they only add to an inconclusive result
        yield check.run_bounded(check.small_check(FIRST_STATES, tests_vacuity=False), bounded)


def machine_sizes(check: MachineCheck, later: RecoveryCheck | None) -> Plan:
    """Decides a machine at its own bounds, and then for all sizes: in any cluster, or else in its own. If that fails,
    it is decided at bounds above the numbers of its edit."""
    if (last := last_run(check.spec, check.options, check.command)) and not last.is_stall and last.bounds:
        yield check.run_bounded(check.bounded(check.at(SMALL | last.bounds)), lambda own: [last_counterexample(own)])
    own, unwritten = check.own, without_written_lemmas(check)  # a generator, so these searches run only once
    yield check.run_bounded(own, partial(bounded, later=later, elsewhere=check.interjected(unwritten)))
    own.stages.next(not own.undecided)
    if not own.undecided:
        check.announce("all sizes" if check.is_written else "larger bounds")
        if later and later.may_end_all and not check.is_written:  # what follows takes far longer
            yield check.provisional_verdict(later, recovery)
        yield from brief_stall_search(later) if own.short_search else ()  # or else `bounded` has made it
    if check.is_written:  # the written lemmas prove it at its own bounds
        yield growth.with_few_replicas(check, deep_bugs) if check.largest_number > 2 else ()
        yield clusters.any_cluster_induction(check)
        yield growth.all_sizes_induction(check, deep_bugs) if check.is_open else ()
        yield check.wider_proof(lambda wider: [induction.induction(wider)]) if check.is_open else ()
        yield growth.larger_bounds(check, deep_bugs) if check.is_open and not check.is_widened else ()
    else:
        yield from unwritten
        needed_learner = own.account.learned and not own.account.guesses
        again = partial(by_learning, guesses=not needed_learner)
        yield check.wider_proof(again) if check.is_open and not own.undecided else ()
    if not own.undecided:
        yield check.later_actions(lambda wider: [actions.actions(wider, BRIEFLY)])
        yield clusters.other_clusters(check, other_cluster)


def without_written_lemmas(check: MachineCheck) -> Plan:
    """Searches at larger bounds. A design that is right only at the first ones is the hardest to prove there."""
    yield check.more_elections(partial(deep_bugs, states=LONG_TURN))
    yield check.few_sizes(deep_bugs)


def by_learning(check: BoundedCheck, guesses: bool) -> Plan:
    """Guesses that were too weak at the first bounds are not tried at larger ones."""
    yield induction.induction(check)
    yield learning.recalled_lemmas(check)
    yield guessing.guessing(check) if guesses else ()
    yield learning.learning(check, 60_000)


def other_cluster(check: BoundedCheck) -> Plan:
    yield known_runs.known_runs(check)
    yield known_runs.with_stragglers(check)
    yield from deep_bugs(check)


def longer_logs(check: AllSizesCheck) -> Plan:
    """Looks for a bug before a bounded verdict for which the user has limited no log."""
    yield check.from_fewest_replicas(check.at(FIRST_BOUNDS), first_look, SEARCH)
    yield growth.with_few_replicas(check, deep_bugs)


def first_look(check: BoundedCheck) -> Plan:
    yield searches.first_look(check, FIRST_STATES)


def one_size(check: BoundedCheck) -> Plan:
    yield actions.actions(check, BRIEFLY)
    yield induction.induction(check)
    yield from witnesses(check)
    yield from () if check.unproved else remainder(check)


def deep_bugs(check: BoundedCheck, states: int = BRIEFLY) -> Plan:
    """For bounds at which induction fails."""
    states = min(states, check.options.max_states or states)
    yield deep.with_negative_cache(check, states, deep.width(check, states))
    if check.has_fault:  # the width search has no trace to a model error
        yield searches.trial_search(check, 2 * LAST_SEARCH)


def short_refutation(check: BoundedCheck) -> Plan:
    """For a claim beside the verdict, which only a run decides."""
    yield searches.first_states(check, SHORT)
    yield from deep_bugs(check, 1_000_000) if check.is_large else ()


def liveness(check: LivenessCheck, largest_number: int) -> Plan:
    """Searches every state at small bounds, with long logs first: a follower may stall only if it has much to drop."""
    long_logs = LIVENESS | dict.fromkeys(("log_size", "records"), max(6, min(largest_number + 2, MOST_RECORDS)))
    yield check.search(long_logs | {"epochs": 2})
    if largest_number > 2:
        yield check.search(LIVENESS | {"log_size": 4, "records": 5, "epochs": 4})
    yield check.search(LIVENESS)
    if largest_number > 2:
        yield check.thresholds(long_logs)


# `certify`, which accepts only a proof


def certify(check: BoundedCheck, diagnoses: bool) -> Plan:
    """In a huge design, a bug is found sooner than what is left of the lemmas once one has failed."""
    if diagnoses and check.size >= HUGE and check.has_code and check.is_searchable:
        yield induction.hasty_proof(check)
        if check.unproved:
            yield known_runs.known_runs(check)
            yield deep_bugs_first(check)
    yield induction.certified(check)
    yield learning.recalled_lemmas(check)
    yield from brief_refutation(check)
    yield causes.failed_step(check)
    yield from short_turns(check)


def lemma_round(check: BoundedCheck, guesses: bool) -> Plan:
    yield known_runs.known_runs(check)
    yield induction.certified(check)
    yield guessing.guessing(check) if guesses else ()


def certify_further(check: BoundedCheck) -> Plan:
    yield from long_turns(check)
    yield causes.diagnosis(check)
    yield from last_refutation(check)


def refute(check: BoundedCheck) -> Plan:
    """Follows a failed proof for all sizes, which has no use for learned lemmas."""
    yield from brief_refutation(check)
    yield from (deep.width(check, MOST_SAMPLED), deep.smaller_bounds(check, BRIEFLY)) if check.is_large else ()
    yield from last_refutation(check)


def brief_refutation(check: BoundedCheck) -> Plan:
    yield known_runs.known_runs(check)
    if check.undecided and check.is_searchable:
        yield searches.first_states(check, SHORT)


def last_refutation(check: BoundedCheck) -> Plan:
    if check.is_large and check.undecided:
        yield searches.first_states(check, check.options.max_states or LAST_SEARCH)


def idle_actions(check: BoundedCheck) -> Plan:
    yield actions.actions(check, BRIEFLY)
    yield induction.idle_induction(check)
    yield learning.idle_learning(check, IDLE_LESSON)
