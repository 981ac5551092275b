"""Undocumented helpers of 84beac0, and the steps of `certify.run`, as released programs call them."""

import json
import os
import pickle
import signal
from importlib import import_module
from pathlib import Path

import click
import pytest
from tiny_protocols import source

from tidegauge.checker.certify import run
from tidegauge.checker.certify.result import Certification, Status
from tidegauge.checker.observer import SILENT, Clock
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.prove._internal.rounds import certificates
from tidegauge.checker.spec import Known, load_spec
from tidegauge.checker.spec.table import Table
from tidegauge.checker.text import text_of
from tidegauge.checker.trace import replay, trace_file
from tidegauge.model.errors import ModelFault, TraceError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import invariant, reachable

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.filterwarnings("ignore::DeprecationWarning")]

FLAGS = "var x y z: Bool()\ninvariant p: ~s.x\naction a: s.y -> s.x = True\naction b: s.z = True"
MORE = "from model.language import invariant\n@invariant\ndef q(state):\n    return ~state.z\n"


def old(name):
    module, _, leaf = name.rpartition(".")
    return getattr(import_module(module), leaf)


@pytest.fixture
def spec():
    Path("own.py").write_text(source(FLAGS))
    Path("more.py").write_text(MORE)
    Path("own.toml").write_text(
        'title = "Own"\nprotocol = "own.py:tiny"\ninvariants = ["P"]\nown_invariants = "more.py"'
    )
    return load_spec("own.toml")


@pytest.fixture
def trace(spec):
    protocol = spec.full_protocol()
    return replay(protocol, protocol.invariants[-1], protocol.initial[0], [protocol.steps[-1]])


def parsed(decorator, *arguments):
    return click.command("own")(old(decorator)(lambda **given: given))(arguments, standalone_mode=False)


def test_a_trace_runs_only_admitted_code(spec, trace):
    admitted = parsed("checker.cli.options.admission_options", *spec.admission)["admitted"]
    nothing, path = old("checker.origin.NOTHING_ADMITTED"), Path("trace.json")
    assert pickle.loads(pickle.dumps(admitted)) == admitted != nothing == Known()
    path.write_text(trace_file.render(trace, spec))
    document = json.loads(path.read_text())
    assert old("checker.trace_file.load")(path, admitted=admitted).trace.states == trace.states
    assert old("checker.spec.spec_for_trace")(document, admitted=admitted).invariants == ("P", "Q")
    origin_of, extended = old("checker.own_origin.own_origin_of"), old("checker.own_invariants.with_own_invariants_of")
    base = origin_of(document, admitted)
    assert extended(base, document, admitted).vocabulary().invariants == ("P", "Q")
    for call, *given in (
        (origin_of, document, nothing),
        (extended, base, document, nothing),
        (extended, base, {}, admitted),
    ):
        with pytest.raises(TraceError):
            call(*given)


def test_the_kafka_origin_of_a_trace():
    spec, admitted = load_spec("kraft/kip-966"), old("checker.origin.Admitted")
    origin_of = old("checker.kafka_origin.kafka_origin_of")
    origin = origin_of(spec.model_document(), admitted()).rehearsed()
    assert (origin.variant, origin.admission) == (spec.variant, ())
    with pytest.raises(TraceError):
        origin_of(spec.model_document(), admitted(Path("policy.py")))


def test_an_origin_keeps_its_invariants_when_it_is_changed(spec):
    top = Table(spec.document, (), {"own_invariants": "more.py"})
    origin = old("checker.own_invariants.with_own_invariants")(spec.protocol_source, top)
    changed = origin.within(Table(spec.document, (), {"top": 2})).rehearsed().told_safely()
    assert (origin, changed.code, changed.bounds()) == (spec.origin, spec.code, {"top": 2})
    assert (changed.document(), changed.protocol().invariant_names) == (spec.model_document(), ("P", "Q"))


def test_search_flags_become_options():
    search = parsed("checker.cli.options.search_options", "--max-states=5", "--no-cache")["search"]
    assert search == old("checker.cli.options.SearchChoice")(False, 5, None, None, "on", True, False)
    assert old("checker.cli.settings.chosen_options")(search) == Options(max_states=5, cache=False)
    assert parsed("checker.cli.options.cache_option", "--no-cache") == {"no_cache": True}


def test_each_piece_has_its_own_process(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.processes.available_cores", lambda: 1)
    ended = {}
    old("checker.processes.each_in_its_own")(os.getpid, [(), ()], lambda: False, ended.__setitem__)
    assert len({ended[0].value, ended[1].value, os.getpid(), None}) == 4


def test_signals_are_held_back_and_released():
    with old("checker.processes.signals_held_back")({signal.SIGUSR1}):
        held = signal.pthread_sigmask(signal.SIG_BLOCK, ())
    assert held - signal.pthread_sigmask(signal.SIG_BLOCK, ()) == {signal.SIGUSR1}


def test_a_result_has_its_counterexamples_in_words(spec, trace):
    told = old("checker.judgement.Judged")("own", "own.toml", (), spec, counterexamples={"Q": trace}).told["Q"]
    assert isinstance(told, old("checker.judgement.Told"))
    assert (told.sentences, Path(told.places[0].file).name, "Q" in told.story) == (trace.sentences(), "own.py", True)


def test_reports_and_kinds():
    assert "check a.toml" in text_of(old("checker.report.started.started")(Path("new"), ["a.toml"], 80))
    importable = old("checker.own_origin.own_kind")("file", "Why").importable
    assert ("invariant" in importable("tidegauge.model.language"), importable("os")) == (True, None)
    fault = ModelFault("not about a cut")
    assert old("model.kafka.policy.told")(fault, "kip-279") is fault


def test_adding_takes_witnesses_or_mechanisms(spec):
    def seen(state):
        return state.z

    adding, protocol = old("model.language.staging.adding"), spec.protocol()
    assert adding(protocol, [], [reachable(seen)]).witness_names == ("Seen",)
    assert adding(protocol, [invariant(seen)], {"top": 1}).invariant_names == ("P", "Seen")


RULES = """from model.kafka.broker import *
from model.kafka.leader import may_leave
from model.kafka.mechanisms import Synchrony
from model.kafka.state import Replica
from model.kafka.synchrony import SYNCHRONY, by_position, enough_in_sync, maximal_isr, the_isr
from model.language import action, require
FEATURES = []
@action
def probe(state, one: Replica, other: Replica):
    require(enough_in_sync(OWN, 2), the_isr(OWN).has(one), maximal_isr(OWN).has(other))
    require(exact_checkpoint(OWN) > no_checkpoint(OWN), may_leave(state, one, other, RULE))
    require(brokers("power-loss", "none", "any").works(state, one))
    for recover in drop_beyond_end, keep_everything, rebuild_from_log, rebuild_skipping_epoch_zero:
        recover(OWN)
def install(model):
    model.add(probe)
"""


def test_rules_in_a_users_file_take_the_arguments_of_either_release():
    def staged(name, own, rule):
        Path(name).write_text(RULES.replace("OWN", own).replace("RULE", rule))
        return kafka(NAMED_VARIANTS["kraft/kip-966"], Bounds(2, 1, 1, 2, 1, 1, 1), mechanisms=[Path(name)])

    first = staged("first.py", "state.replicas[one]", "Synchrony(SYNCHRONY['position'].caught_up)")
    assert first.content_hash == staged("later.py", "state, one", "by_position").content_hash
    assert any(each.action == "probe" and each.updates for each in first.steps)


@pytest.mark.slow
def test_a_failed_proof_is_diagnosed_step_by_step(spec):
    protocol, clock = spec.protocol(), Clock(SILENT)
    *_, certificate = certificates(protocol, protocol.invariants, DEFAULTS, clock)
    found = run.updated(Certification(spec, ()), protocol, certificate)
    assert [each.status for each in found.invariants] == [Status.NOT_INDUCTIVE]
    found = run.diagnosed(found, protocol, certificate, DEFAULTS, clock)
    assert (found.cause, found.suggestion.verified, "state.y" in found.suggestion.declaration) == ("P", True, True)
    search = run.LemmaSearch(protocol, protocol.invariants, certificate, DEFAULTS, SILENT)
    assert search.suggestion(spec, certificate.dropped[0]) == found.suggestion
