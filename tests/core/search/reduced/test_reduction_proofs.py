"""Reductions that look plausible and are wrong, each for one reason."""

from dataclasses import replace

import pytest
from unjudged import check_protocol

from tidegauge.checker.commands.suite.cache_keys import content_of
from tidegauge.checker.core.prove.certificate import Finding
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.reductions.certificate import ReductionCertificate
from tidegauge.checker.core.prove.reductions.stage import reduce_protocol
from tidegauge.checker.core.search.exhaustive import prepare
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import InternalError, ModelError, ModelFault
from tidegauge.model.language import (
    Bool,
    Map,
    Range,
    Scalarset,
    action,
    invariant,
    late,
    lemma,
    normaliser,
    protocol,
    require,
    reset,
    where,
)
from tidegauge.model.language.staging.functions import adding

pytestmark = pytest.mark.usefixtures("elsewhere")

Node = Scalarset("Node", 2)
FORCED = Options(reduce_above=1)


@action
def tick(state, node: Node):
    require(state.clock < 5)
    state.clock = state.clock + 1
    state.ticked[node] = True


@invariant
def early(state):
    return state.clock < 4


@normaliser
def forget(state):
    reset(state, "ticked", "count")


def clock(*reductions, actions=(tick,)):
    variables = {"clock": Range(0, 5), "ticked": Map(Node, Bool()), "count": Range(0, 2)}
    return protocol("clock", variables=variables, actions=actions, invariants=[early], reductions=reductions)


def findings(results):
    return {each.name: each.finding for each in results}


def test_a_false_lemma_proves_no_normaliser():
    @lemma
    def stands_still(state):
        return state.clock == 0

    @normaliser
    def rewind(state):
        state.clock = 0

    outcome = check_protocol(clock(stands_still, rewind, forget), FORCED)
    assert findings(outcome.reductions) == {
        "StandsStill": Finding.REFUTED,
        "rewind": Finding.REFUTED,
        "forget": Finding.PROVED,
    }
    assert (outcome.invariants[0].steps, outcome.explored.distinct) == (4, 6)
    assert any(outcome.invariants[0].trace.states[-1][1:3]), "the trace is one of the unreduced protocol"


def test_a_cached_proof_is_not_used_for_another_body_of_the_same_name():
    def resetting(name):
        return normaliser(lambda state: reset(state, name))

    used = [check_protocol(clock(resetting(name)), FORCED).is_reduced for name in ("ticked", "clock", "ticked")]
    assert used == [True, False, True]


def test_a_normaliser_that_breaks_the_symmetry_is_dropped():
    @normaliser
    def forget_first(state):
        state.ticked[next(iter(state.ticked))] = False

    assert [each.about for each in check_protocol(clock(forget_first), FORCED).reductions] == ["symmetry"]


def test_a_normaliser_cannot_hide_an_overflow():
    @action
    def count_up(state):
        state.count = state.count + 1

    with pytest.raises(ModelFault):
        check_protocol(clock(forget, actions=[count_up]), FORCED)


def test_a_step_that_is_late_from_the_start_is_not_skipped():
    outcome = check_protocol(clock(late(tick)(lambda state: state.clock >= 0)), FORCED)
    assert (findings(outcome.reductions), outcome.invariants[0].steps) == ({"late_steps": Finding.REFUTED}, 4)


def test_an_undecided_reduction_is_dropped():
    reduced = reduce_protocol(load_spec("published/kip-320").protocol(), None, budget=0)
    assert (
        {each.finding for each in reduced.certificate.results if each.kind != "lemma"},
        reduced.protocol.rewrites,
    ) == (
        {Finding.UNKNOWN},
        (),
    )


def test_a_normaliser_with_many_passes():
    @normaliser
    def often(state, turn: Range(0, 1200)):
        state.count = where(turn > 0, 2 - state.count, 0)

    assert findings(reduce_protocol(clock(often), None).certificate.results) == {"often": Finding.PROVED}


def test_a_reduced_checkpoint_resumes_under_other_limits(tmp_path):
    options = Options(reduce_above=8)
    check_protocol(clock(forget), replace(options, checkpoint=tmp_path / "saved"))
    resumed = check_protocol(clock(forget), replace(options, resume=tmp_path / "saved", max_states=7, fail_fast=True))
    assert (resumed.is_reduced, resumed.invariants[0].steps) == (True, 4)


def test_the_result_cache_notices_a_changed_normaliser():
    assert content_of(clock(forget)) != content_of(clock(normaliser(lambda state: reset(state, "count"))))


def test_pruning_needs_a_certificate_from_the_prover():
    with pytest.raises(InternalError):
        ReductionCertificate("", Group(), (), object())
    with pytest.raises(InternalError):
        prepare(reduce_protocol(clock(forget), None).protocol)


@pytest.mark.parametrize(
    "declare",
    [
        lambda: [late("tock")(lambda state: state.clock > 0)],
        lambda: [late(tick)(lambda state, replica: state.ticked[replica])],
        lambda: [late(lambda state: state.clock > 0)],
        lambda: [normaliser(late_steps="yes")],
        lambda: [forget, forget],
        lambda: [forget, tick],
    ],
)
def test_a_malformed_declaration_is_refused_with_its_line(declare):
    with pytest.raises(ModelError) as refused:
        clock(*declare()).reductions()
    assert refused.value.where.file == __file__
    assert refused.value.instead


@pytest.mark.parametrize(
    ("missing", "about"),
    [("record_order", "write after write"), ("first_commit", "advance_high_watermark after advance_high_watermark")],
)
def test_late_steps_with_two_records_need_both_renamings(missing, about):
    original = load_spec("kraft/kip-966").changed({"log_size": 2, "records": 2, "epochs": 2}).protocol()
    declared = original.reductions()
    fewer = replace(declared, normalisers=(), renamings=tuple(r for r in declared.renamings if r.name != missing))
    results = reduce_protocol(replace(original, reductions=lambda: fewer), None).certificate.results
    assert [(each.finding, each.about) for each in results if each.kind == "late steps"] == [(Finding.REFUTED, about)]


def test_an_invariant_that_reads_record_numbers_keeps_late_steps():
    @invariant
    def first_record_is_first(state):
        return state.visible[0] != 1

    original = load_spec("kraft/kip-966").changed({"log_size": 2, "records": 2, "epochs": 2}).protocol()
    results = reduce_protocol(adding(original, [first_record_is_first]), None).certificate.results
    assert findings(results)["late_steps"] is Finding.REFUTED
