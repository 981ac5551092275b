"""The trusted checks, on a counter that must get from 0 to 2."""

from dataclasses import replace

import pytest

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.prove import recovery_proof as certificate
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.core.prove.recovery_proof import RecoveryCertificate, RecoveryNotProved, certify_recovery
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import Exhausted, judged
from tidegauge.checker.core.trace import stuck
from tidegauge.model.errors import InternalError, ModelFault, UndecidedTraceError
from tidegauge.model.language import Bool, Range, action, protocol, require
from tidegauge.model.language import expr as ex
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Course, Predicate
from tidegauge.model.language.recovery import Clause, Recovery

RISE, SPEND, JUMP = range(3)
PLANS = {(at, number): [(RISE,)] for at in (0, 1) for number in (0, 1)}
X, SPENT = ex.read(0, "int", 0, 2), ex.read(1, "bool", 0, 1)
ONE, TWO = (ex.less(ex.constant(each), X) for each in (0, 1))


def counter(
    top=2, start=0, target=2, goals=(ONE, TWO), counts=ex.TRUE, has_room=ex.TRUE, by=1, spends=True, **of_clause
):
    @action
    def rise(state):
        require(state.x < top)
        state.x = state.x + by

    @action
    def spend(state):
        state.spent = spends

    @action
    def jump(state):
        state.x = target

    staged = protocol("counter", variables={"x": Range(0, 2), "spent": Bool()}, actions=[rise, spend, jump])
    milestones = tuple(Predicate("Goal", Formula(Shape.ATOM, each), None, "") for each in goals)
    clause = Clause(milestones, ((staged.steps[RISE], counts), (staged.steps[SPEND], ex.TRUE)), **of_clause)
    parts = "Goal", Formula(Shape.ATOM, clause.goal), None, "", Course.ALWAYS_REACHABLE
    goal = Recovery(*parts, clauses=(clause, replace(clause)), has_room=has_room)
    return replace(staged, initial=((start, 0),), progress=(goal,))


def certified(plans=PLANS, own=None, cache=NO_CACHE, **changes):
    roomy = counter(**changes)
    return certify_recovery(counter(**own) if own else roomy, roomy, prove_inductive(roomy, []), plans, cache)


def test_a_right_proof_is_accepted():
    assert certified().actions == {"rise"}


WRONG = {
    "first-rung": {"plans": PLANS | {(0, 0): []}},
    "last-rung": {"plans": PLANS | {(0, 1): [()]}},
    "second-clause": {"plans": PLANS | {(1, 0): [(SPEND,)]}},
    "fault": {"plans": PLANS | {(0, 1): [(JUMP,)]}},
    "disabled": {"top": 1},
    "unfair": {"counts": SPENT},
    "doubtful": {"unclear": {RISE: SPENT}},
    "falls-back": {"goals": (ex.negate(TWO), TWO), "qualifies": ex.conjunction((ONE, ex.negate(TWO)))},
    "escapes": {"top": 1, "qualifies": ex.negate(ONE)},
    "no-room": {"has_room": ex.negate(SPENT)},
    "model-error": {"top": 3, "own": {"top": 2}},
    "other-start": {"own": {"start": 1}},
    "other-effect": {"own": {"target": 0}},
    "other-guard": {"top": 1, "goals": (ONE,), "own": {"top": 2}},
}


@pytest.mark.parametrize("case", WRONG)
def test_a_wrong_proof_is_rejected(case):
    with pytest.raises(RecoveryNotProved):
        certified(**WRONG[case])


@pytest.mark.parametrize("case", [*WRONG, "other-update"])
def test_a_stored_rung_serves_no_other_obligation(case, tmp_path):
    certified(cache=(cache := Cache(tmp_path)))
    with pytest.raises(RecoveryNotProved):
        certified(cache=cache, **WRONG.get(case, {"by": 0}))


def test_a_stored_rung_needs_its_lemmas_and_its_states(tmp_path):
    def proved(staged, lemmas):
        return certify_recovery(staged, staged, prove_inductive(staged, lemmas), PLANS, Cache(tmp_path))

    unspent = Predicate("Unspent", Formula(Shape.ATOM, ex.negate(SPENT)), None, "")
    staged = counter(counts=ex.negate(SPENT), spends=False)
    assert proved(staged, [unspent])
    with pytest.raises(RecoveryNotProved):
        proved(staged, [])
    assert proved(counter(), [])
    with pytest.raises(RecoveryNotProved):
        proved(counter(goals=(ex.conjunction((ONE, TWO)),)), [])


def test_a_stored_rung_has_its_target(tmp_path):
    """The same states and plan, but the state after it is no longer covered."""
    plans, start = {(at, 0): [(RISE,)] for at in (0, 1)}, {"qualifies": ex.negate(ONE)}
    assert certified(plans, cache=Cache(tmp_path), goals=(ONE,), **start)
    with pytest.raises(RecoveryNotProved):
        certified(plans, cache=Cache(tmp_path), goals=(ONE, TWO), **start)


def test_a_stored_rung_is_not_proved_again(tmp_path, monkeypatch):
    certified(cache=Cache(tmp_path))
    monkeypatch.delattr(certificate, "PlanEffects")
    assert certified(cache=Cache(tmp_path)).actions == {"rise"}


def test_lemmas_of_another_protocol_are_refused():
    with pytest.raises(InternalError):
        certify_recovery(counter(), counter(), prove_inductive(counter(start=2), []), PLANS)


def test_only_the_checker_gives_holds():
    staged = counter()
    with pytest.raises(InternalError):
        RecoveryCertificate(staged, staged.progress[0], frozenset(), object())
    searched = Exhausted(scope := Scope.of(staged), staged.progress)
    assert judged(scope, staged.progress[0], [searched]).verdict is Verdict.INCONCLUSIVE


def stall(**changes):
    staged = counter(**changes)
    return stuck.stall_at(staged, staged.progress[0], (0, 0))


def test_a_state_is_stuck_if_it_qualifies_and_no_benign_run_recovers():
    assert set(stall(top=1).states) == {(0, 0), (0, 1), (1, 0), (1, 1)}
    assert stall(counts=ex.FALSE)
    assert stall() is stall(counts=SPENT) is stall(top=1, qualifies=ONE) is None


def test_a_waived_condition_no_longer_blocks_a_step():
    runs = stall(top=1).runs
    rise = runs.protocol.steps[RISE]
    assert rise not in runs.enabled_steps((1, 0))
    assert rise in runs.enabled_steps((1, 0), waived=[rise.enabled])


def test_a_model_error_makes_no_stall_even_in_a_step_that_does_not_count():
    staged = counter(by=2, counts=ex.FALSE)
    with pytest.raises(ModelFault):
        stuck.stall_at(staged, staged.progress[0], (1, 0))


def test_a_bound_or_a_limit_makes_no_stall(monkeypatch):
    with pytest.raises(UndecidedTraceError):
        stall(top=1, at_bound=ONE)
    monkeypatch.setattr(stuck, "MOST_STATES", 3)
    with pytest.raises(UndecidedTraceError):
        stall(top=1)
