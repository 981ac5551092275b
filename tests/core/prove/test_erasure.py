"""A proof with history counts for the protocol without it only if the history changes no run."""

from dataclasses import replace

import pytest

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.attempt import AllSizesAttempt
from tidegauge.checker.core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.induction import erase_history, prove_inductive
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError, ModelError
from tidegauge.model.language import Bool, Range, action, invariant, lemma, protocol, require
from tidegauge.model.language.symbolic import Form, bound

SIZE = 3


def counter(size, history=None):
    """`x` counts up, and `seen` is history. Each name but "honest" stands for a fault of it."""

    def initial(state, is_odd: Bool()):
        state.odd = is_odd
        if history == "initial":
            require(~state.odd)

    def count(state):
        require(state.x < size)
        if history == "guard":
            require(state.seen == 0)
        if history:
            state.seen = state.x + (2 if history == "domain" else 1)
        state.x = state.x if history == "effect" else state.x + 1

    def restart(state):
        state.x = 0
        if history:
            state.seen = 0

    def in_range(state):
        return state.x <= (size + 1 if history == "goal" else size)

    def stays_at_zero(state):
        return state.x == 0

    def follows(state):
        return state.seen == state.x

    variables = {"x": Range(0, size + 1 if history == "type" else size), "odd": Bool()}
    return {
        "variables": variables | {"seen": Range(0, size)} if history else variables,
        "initial": initial,
        "actions": [action(count)] if history == "steps" else [action(count), action(restart)],
        "invariants": [invariant(in_range), invariant(stays_at_zero)],
        "lemmas": [lemma(follows)] if history else [],
    }


def staged(history=None):
    return protocol("counter", **counter(SIZE, history))


def erased(history):
    plain, rich = staged(), staged(history)
    proof = prove_inductive(rich, rich.lemmas)
    return erase_history(plain, rich, proof, (*plain.invariants, *rich.lemmas))


def test_only_what_is_implied_and_reads_no_history_is_kept():
    assert erased("honest").names == ("InRange",)


def test_the_certificate_is_about_the_plain_protocol():
    assert erased("honest").model_hash == staged().content_hash


@pytest.mark.parametrize("fault", ["guard", "effect", "initial", "steps"])
def test_history_that_changes_a_run_is_refused(fault):
    with pytest.raises(ModelError):
        erased(fault)


def test_history_may_not_change_a_type():
    plain, rich = staged(), staged("honest")
    wider = replace(rich, variables={**rich.variables, "odd": Range(0, 1)})
    with pytest.raises(ModelError):
        erase_history(plain, wider, prove_inductive(replace(wider, steps=(), invariants=()), ()), ())


def test_history_that_leaves_its_domain_proves_nothing():
    assert erased("domain") is None


def test_a_proof_of_another_protocol_is_refused():
    with pytest.raises(InternalError):
        erase_history(staged(), staged("honest"), prove_inductive(staged("effect"), ()), ())


# For all sizes


def attempt(history=None, budget=None):
    parts = counter(bound("records", 1), history)
    claims = [*parts["invariants"], *parts["lemmas"]]
    system = System(Form(parts["variables"], parts["initial"], parts["actions"], claims, {}, {}))
    options = Options(workers=1, cache=False)
    finite = EncodingPair(system, staged(history), {"records": SIZE})
    return AllSizesAttempt(
        finite, ("records",), ["InRange"], options, options.clock(SILENT), SolverContext(budget=budget)
    )


def with_audit(history, budget=None):
    plain, rich = attempt(), attempt(history, budget)
    plain.check_encodings(LargerBoundsAudit(plain.encodings.system, None, {"records": SIZE}), has_user_code=False)
    rich.inherit_encoding_check(plain)
    return rich


def test_a_proof_for_all_sizes_is_about_the_plain_protocol():
    rich = with_audit("honest")
    rich.prove_at_small_bounds()
    assert not [*rich.failed_steps()]
    assert rich.certificate.model_hash == staged().content_hash
    assert [each.name for each in rich.certificate.proved] == ["InRange"]


@pytest.mark.parametrize("fault", ["guard", "effect", "initial", "steps", "type", "goal"])
def test_a_symbolic_history_that_changes_the_question_is_refused(fault):
    with pytest.raises(ModelError):
        with_audit(fault)


def test_the_model_errors_are_those_of_the_plain_form():
    plain, rich = attempt(), attempt("honest")
    system = plain.encodings.system
    system.steps[0] = replace(system.steps[0], is_safe=f.FALSE)
    rich.inherit_encoding_check(plain)
    rich.prove_at_small_bounds()
    assert [*rich.failed_steps()] == ["count()"]


def test_a_step_without_enough_work_fails():
    rich = with_audit("honest", budget=0)
    rich.prove_at_small_bounds()
    list(rich.failed_steps())
    assert rich.certificate is None
