"""Undocumented helpers of 84beac0, and the steps of `certify.run`, as released programs call them."""

import json
import os
import pickle
import runpy
import signal
import threading
from dataclasses import replace
from importlib import import_module
from pathlib import Path

import click
import numpy as np
import pytest
from tiny_protocols import source

from tidegauge.checker._core.prove.rounds import certificates
from tidegauge.checker.cache import NO_CACHE
from tidegauge.checker.certify import run
from tidegauge.checker.certify.result import Certification, Status
from tidegauge.checker.observer import SILENT, Clock
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Known, load_spec
from tidegauge.checker.spec.table import Table
from tidegauge.checker.text import text_of
from tidegauge.checker.trace import replay, trace_file
from tidegauge.model import user_code
from tidegauge.model.errors import ModelError, ModelFault, TraceError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.kafka.core.state import Replica
from tidegauge.model.language import invariant, reachable
from tidegauge.model.language.evaluate import evaluate, step_text, successors
from tidegauge.model.language.show import snapshot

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


@pytest.mark.parametrize("is_stored", [False, True])
def test_reports_show_a_counterexample_that_is_only_words(spec, is_stored):
    module, place = import_module("checker.judgement"), old("model.errors.Place")
    words = module.Told(
        ("A writes.", "B forgets."), (place("own.py", 7), None), "It is lost.", "Once\n\nupon <a> time\n"
    )
    finding = module.Finding(module.About.INVARIANT, "Q", module.Kind.VIOLATED, "is violated", place("own.toml", 3))
    gate = module.Gate((module.Judged("own", "own.toml", (finding,), told={"Q": words}),))
    gate = pickle.loads(ASSEMBLY.with_name("gate.pickle").read_bytes()) if is_stored else gate
    root = old("checker.report.findings.Repository")(str(Path.cwd()))
    assert "upon &lt;a&gt; time" in old("checker.report.junit.junit")(gate, root)
    assert words.story in old("checker.report.markdown.markdown")(gate, root)
    assert "2. B forgets." in old("checker.report.annotations.github_annotations")(gate, root)
    document = old("checker.report.gate.gate_document")(gate, {}, root)
    assert document["specs"][0]["findings"][0]["steps"] == list(words.sentences)
    assert words.story in text_of(old("checker.report.gate.gate_lines")(gate, {}, root, 80))

    gate = module.Gate((replace(gate.specs[0], spec=replace(spec, invariants=("Q",))),))
    text = text_of(old("checker.report.gate.gate_lines")(gate, {"own": {"Q": Path("q.json")}}, root, 80))
    assert text.index("own.toml:3") < text.index("Once") < text.index("q.json")
    (flow,) = json.loads(old("checker.report.sarif.sarif")(gate, root))["runs"][0]["results"][0]["codeFlows"]
    places = [each["location"]["physicalLocation"] for each in flow["threadFlows"][0]["locations"]]
    assert (flow["message"]["text"], [each["region"]["startLine"] for each in places]) == (words.failing, [7, 3])


def test_pickles_of_the_first_release_keep_each_value_in_its_field():
    spec, outcome, options = pickle.loads(ASSEMBLY.with_name("objects.pickle").read_bytes())
    assert (spec.title, spec.variant, spec.all_bounds()["losses"]) == ("x", NAMED_VARIANTS["published/kip-101"], 0)
    assert (outcome.explored.distinct, outcome.explored.stopped, outcome.reservations) == (269_488, None, ())
    assert options == Options(max_states=5)
    assert pickle.loads(pickle.dumps((spec, outcome, options))) == (spec, outcome, options)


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


@pytest.mark.slow
def test_rules_in_a_users_file_take_the_arguments_of_either_release():
    def staged(name, own, rule):
        Path(name).write_text(RULES.replace("OWN", own).replace("RULE", rule))
        return kafka(NAMED_VARIANTS["kraft/kip-966"], Bounds(2, 1, 1, 2, 1, 1, 1), mechanisms=[Path(name)])

    first = staged("first.py", "state.replicas[one]", "Synchrony(SYNCHRONY['position'].caught_up)")
    assert first.content_hash == staged("later.py", "state, one", "by_position").content_hash
    assert any(each.action == "probe" and each.updates for each in first.steps)


def test_a_failed_proof_is_diagnosed_step_by_step(spec):
    protocol, clock = spec.protocol(), Clock(SILENT)
    *_, certificate = certificates(protocol, protocol.invariants, DEFAULTS, clock)
    found = run.updated(Certification(spec, ()), protocol, certificate)
    assert [each.status for each in found.invariants] == [Status.NOT_INDUCTIVE]
    found = run.diagnosed(found, protocol, certificate, DEFAULTS, clock)
    assert (found.cause, found.suggestion.verified, "state.y" in found.suggestion.declaration) == ("P", True, True)
    search = run.LemmaSearch(protocol, protocol.invariants, certificate, DEFAULTS, SILENT)
    assert search.suggestion(spec, certificate.dropped[0]) == found.suggestion


def test_a_spec_is_made_and_changed_through_origins(spec):
    made = old("checker.spec.Spec")("n", "Title", "", "", spec.origin, spec.origin, ("Q",), (), (), {}, None)
    assert (made.title, made.protocol().invariant_names, made.is_as_written) == ("Title", ("Q",), True)
    assert (type(made), made.quick_origin, spec.quick_origin) == (type(spec), spec.origin, None)
    plain = replace(made, origin=spec.origin.base, is_as_written=False)
    assert (plain.full_protocol().invariant_names, plain.is_as_written) == (("P",), False)
    assert replace(spec) == spec


@pytest.mark.parametrize("inherits", [False, True])
def test_a_program_implements_origin(spec, inherits):
    names = "name features code bounds used_bounds document vocabulary protocol told told_safely rehearsed"
    members = {name: getattr(spec.protocol_source, name) for name in names.split()}
    origin = type("Own", (old("checker.origin.Origin"),) * inherits, members)()
    made, fault = old("checker.spec.Spec")("n", "", "", "", origin, None, ("P",), (), (), {}, None), ModelFault("own")
    assert (made.policy, made.told(fault), made.told_safely().origin) == (None, fault, spec.protocol_source)
    assert made.protocol().content_hash == spec.protocol().content_hash


@pytest.mark.parametrize("surplus", [{"policy": Path("a.py")}, {"protocol": "a.py:a"}, {"invariants": Path("a.py")}])
def test_a_surplus_file_is_a_trace_error(surplus):
    spec, admitted = load_spec("kraft/kip-966"), old("checker.origin.Admitted")(**surplus)
    with pytest.raises(TraceError) as raised:
        old("checker.spec.spec_for_trace")({"spec": "own", "bounds": {}, **spec.model_document()}, admitted)
    assert f"--{next(iter(surplus))}" in raised.value.instead


def test_an_unfinished_search_stays_unfinished():
    explored, outcome = old("checker.outcome.Explored"), old("checker.outcome.Outcome")
    whole, symmetry = explored(3, 4, 2, True, None, 1.0), old("checker.outcome.SymmetryUsed")("", 1, False)
    assert whole == explored(3, 4, 2, None, 1.0)
    assert explored(3, 4, 2, False, "it was interrupted", 1.0).was_interrupted
    for stopped in (None, "the power failed"):
        assert outcome(replace(whole, complete=False, stopped=stopped), symmetry, (), {}, ()).exit_code == 3
    found = outcome(whole, symmetry, (), {}, (), {"search": 1.0}, ("No coverage: it was interrupted.",))
    assert (found.phases, found.was_interrupted, found.exit_code) == ({"search": 1.0}, True, 3)


def test_options_and_variants_by_position():
    assert old("checker.run.Options")(False, 5, None, None, "off") == Options(max_states=5, symmetry="off")
    variant = NAMED_VARIANTS["brokers/kip-279"]
    given = [getattr(variant, name) for name in variant.__match_args__[:9]]
    assert old("model.kafka.Variant")(*given, "at-first-append").epoch_cache == "at-first-append"


def test_findings_take_words(spec, trace):
    module = import_module("checker.judgement")
    finding = module.Finding(module.About.INVARIANT, "Q", module.Kind.AS_WISHED, text="holds")
    assert (finding.sentence, replace(finding, text="fails").text) == ("Q holds", "fails")
    told = module.Judged("own", "", (), spec, counterexamples={"Q": trace}).told
    assert module.Judged("own", "", (), told=pickle.loads(pickle.dumps(told))).told == told


def test_signals_and_events_stop_work():
    interruption, stopping, event = (
        old("checker.gate.Interruption"),
        old("checker.processes.Stopping"),
        threading.Event(),
    )
    asked = interruption()
    assert (interruption(wanted=True)(), interruption(True)(), asked()) == (True, True, False)
    with asked.heeded():
        signal.getsignal(signal.SIGTERM)()
    try:
        stopping.begin(event=event, parent=os.getppid())
        assert not stopping.asked()
        event.set()
        assert (asked(), stopping.asked()) == (True, True)
    finally:
        stopping.begin(None, 0)


def test_a_witness_is_marked_by_a_flag():
    marked = old("model.language.staging.PredicateFunction")
    assert marked(old, True) == marked(old, is_witness=True) == reachable(old) != marked(old, False) == invariant(old)
    assert (reachable(old).is_witness, invariant(old).is_witness) == (True, False)


def test_a_key_that_fits_no_place_reads_the_lowest_value():
    chosen = old("model.language.sources.Chosen")(None, (), domains=(old("model.language.Range")(2, 5),))
    assert evaluate(chosen.load(0), ()) == 2


def test_changes_and_coverage_of_packed_states(spec):
    protocol = spec.protocol()
    packing, guards = old("checker.compile.packing.Packing")(protocol), old("checker.coverage.guards_of")(protocol)
    changes = old("checker.compile.native_expand.Changes")(packing, [(2, protocol.steps[-1].updates[0].value)])
    assert changes.constant == packing.pack((0, 0, 1))[0]
    native = old("checker.compile.native_coverage.compile_coverage")(
        packing, guards, old("checker.prove.certificate.Group")(()), NO_CACHE
    )
    cover = old("checker.explore.covering.Cover")(native, old("checker.coverage.counters_of")(guards))
    states = np.array([packing.pack((0, y, 0)) for y in (0, 1)], np.uint64)
    list(cover.add(states))
    once = cover.counters
    list(cover.add([states]))
    assert (cover.states, cover.counters, any(once)) == (4, [2 * each for each in once], True)


ASSEMBLY = Path(__file__).parents[1] / "data/releases/84beac0/protocol.py.txt"  # its model/kafka/protocol.py
SMALL = Bounds(replicas=2, log_size=1, records=1, epochs=2)


@pytest.mark.parametrize("is_users_file", [False, True])
def test_a_protocol_provides_only_the_first_rules(is_users_file):
    kind = user_code.written_in_language("protocol", "")
    names = (
        user_code.run(ASSEMBLY, kind, user_code.parsed(ASSEMBLY, kind)) if is_users_file else runpy.run_path(ASSEMBLY)
    )
    # The states within eight steps, as 84beac0 counts them.
    for name, count in {"published/kip-320": 241, "brokers/truncate-on-fetch": 344}.items():
        protocol = names["kafka"](NAMED_VARIANTS[name], SMALL)
        seen = level = set(protocol.initial)
        for _ in range(8):
            level = {after for state in level for _, after in successors(protocol, state)} - seen
            seen = seen | level
        assert len(seen) == count


def test_a_protocol_has_its_own_rules_with_the_first_parameters():
    build, types = runpy.run_path(ASSEMBLY), import_module("model.kafka.mechanisms")
    variant, bounds = replace(NAMED_VARIANTS["brokers/kip-279"], crash="process"), replace(SMALL, crashes=1)
    rules, advance = build["_mechanisms"](variant, bounds), build["leader"].advance_high_watermark

    def staged(**own):
        actions = [own.pop("advance", advance) if each is advance else each for each in build["_actions"](variant)]
        return build["protocol"](
            "own",
            variables=build["variables"](variant, bounds),
            domains=build["domains"](bounds),
            initial=build["leader"].epoch_zero_led,
            actions=actions,
            invariants=build["invariants"](variant),
            mechanisms=rules | own,
        ).content_hash

    def advance_high_watermark(state, leader: "Replica", *, other, commitment):
        advance(state, leader, synchrony=other, commitment=commitment, producer=rules["producer"], min_insync=1)

    brokers, wrapped = rules["brokers"], replace(advance, function=advance_high_watermark)
    same = staged(
        brokers=types.Brokers(brokers.works, brokers.electable, brokers.accepts, brokers.registered),
        membership=types.Membership(rules["membership"].store, last_stays=True),
        commitment=types.Commitment(lambda _own, _least: True, lambda own: own.isr),
        checkpoint=lambda own: build["broker"].CHECKPOINTS[variant.checkpoint](own),  # noqa: PLW0108
        advance=wrapped,
        other=rules["synchrony"],
    )
    assert staged() == same != staged(advance=wrapped, other=types.Synchrony(lambda *_: True))


@pytest.mark.parametrize("rule", [lambda own, _more=0: own.high_watermark, lambda *given: given[0].high_watermark])
def test_a_first_rule_may_accept_further_arguments(rule, monkeypatch):
    build = runpy.run_path(ASSEMBLY)
    given = replace(NAMED_VARIANTS["brokers/kip-279"], crash="process"), replace(SMALL, crashes=1)
    usual = build["kafka"](*given)
    monkeypatch.setitem(build["broker"].CHECKPOINTS, "exact", rule)
    assert build["kafka"](*given).content_hash == usual.content_hash


PENDING = """from model.language import *
@action
def ask(state, leader: "Replica", follower: "Replica"):
    own = state.replicas[leader]
    require(declares(own, "pending"), own.leader == leader, follower != leader, own.pending == none)
    own.pending = follower
@action
def drop(state, leader: "Replica"):
    state.replicas[leader].pending = none
@invariant
def only_asks_to_remove(state):
    return all_of(own.isr.including(own.pending) == own.isr for own in state.replicas.values())
def install(model):
    model.add(ask, drop, only_asks_to_remove)
"""


IN_FLIGHT = replace(NAMED_VARIANTS["brokers/kip-279"], isr_change="in-flight")


def with_pending(text):
    Path("own.py").write_text(text)
    own, build = runpy.run_path("own.py"), runpy.run_path(ASSEMBLY)
    return build["protocol"](
        "own",
        variables=build["variables"](IN_FLIGHT, SMALL),
        domains=build["domains"](SMALL),
        initial=build["leader"].epoch_zero_led,
        actions=[*build["_actions"](IN_FLIGHT), own["ask"], own["drop"]],
        invariants=[own["only_asks_to_remove"]],
        mechanisms=build["_mechanisms"](IN_FLIGHT, SMALL),
    )


@pytest.mark.parametrize(
    "value", ["follower; own.isr.remove(follower)", "follower; own.isr = state.quorum.isr", "True"]
)
def test_a_pending_that_would_be_lost_is_refused_with_the_line(value):
    with pytest.raises(ModelError) as error:
        with_pending(PENDING.replace("= follower", f"= {value}"))
    assert error.value.where.line == 6


def test_a_mechanism_must_declare_pending_even_after_a_first_program():
    with_pending(PENDING.replace("= follower", "= follower; own.pending = own.pending"))
    Path("later.py").write_text(PENDING.replace("from model", "from tidegauge.model"))
    with pytest.raises(ModelError, match="field 'pending'"):
        kafka(IN_FLIGHT, SMALL, mechanisms=["later.py"])


@pytest.mark.slow
def test_pending_is_the_follower_that_a_request_adds_or_removes():
    protocol = with_pending(PENDING)
    (only_removes,) = (each.expr for each in protocol.invariants if each.name == "OnlyAsksToRemove")
    level, seen = set(protocol.initial), set()
    for _ in range(6):
        steps = {state: {step_text(protocol, a): b for a, b in successors(protocol, state)} for state in level}
        for state, taken in steps.items():
            for kind in ("shrink", "expansion"):
                if after := taken.get(f"propose_{kind}(leader=A, follower=B)"):
                    assert taken["ask(leader=A, follower=B)"] == after
                    assert [snapshot(protocol, each).replicas["A"].pending for each in (state, after)] == [None, "B"]
                    assert state in [back for step, back in successors(protocol, after) if step.action == "drop"]
                    seen.add((kind, bool(evaluate(only_removes, after))))
        level = {after for taken in steps.values() for after in taken.values()}
    assert seen == {("shrink", True), ("expansion", False)}


def test_callbacks_take_the_parameters_of_the_first_release(capsys):
    unset = dict.fromkeys(("replicas", "log_size", "records", "epochs", "crashes", "min_insync"))
    given = {"settings": {}, "invariants": (), "no_cache": True, "json_file": "-", "quiet": True}
    old("checker.cli.prove.prove").callback(spec="published/kip-279", **unset | {"replicas": 2}, **given)
    assert json.loads(capsys.readouterr().out)["bounds"]["replicas"] == 2
    trace = ASSEMBLY.parents[4] / "counterexamples/published-kip-279-WeakIsr.json"
    given = {"policy": None, "protocol": None, "invariants": None, "extra": None, "max_size": None}
    given |= dict.fromkeys(("all_shortest", "up_to_renaming", "mbt"), False)
    old("checker.cli.export.export").callback(trace=trace, form="dot", output="-", **given)
    assert "digraph" in capsys.readouterr().out


def test_a_callback_takes_released_parameters_by_position():
    old("checker.cli.new.new").callback(Path("mine"))
    assert list(Path("mine").rglob("*.toml"))
