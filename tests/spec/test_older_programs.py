"""Programs that pass a release's variant and custom code to the model themselves, as they could in 0.2.0."""

import json
import pickle
from dataclasses import asdict, replace
from pathlib import Path

import pytest
from command_line import tidegauge

from tidegauge.checker import library
from tidegauge.checker.commands.tla.export import export_tla
from tidegauge.checker.migrations.merged_steps import allow_merging
from tidegauge.checker.run import check
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.staged import spec_of
from tidegauge.checker.spec.wording import merges_text, weakened_text
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.kafka import Bounds, kafka
from tidegauge.model.study.releases import release

pytestmark = pytest.mark.usefixtures("elsewhere")

RELEASED, SMALL = release("4.3").variant(), Bounds(replicas=2, log_size=1, records=1, epochs=2)
NO_LATE_FETCHES, MERGED_ISR = {"fetch_requests": "arrive"}, {"isr_messages": "merged"}

EVICTS = """
@action
def evict(state, replica: Replica):
    require(state.quorum.leader != replica, state.quorum.isr.has(replica))
    state.quorum.isr = state.quorum.isr.without(replica)

@invariant
def only_kafka_shrinks(state):
    knows_all = (all_of(state.replicas[r].isr.has(o) for o in state.replicas) for r in state.replicas)
    return state.shrunk | all_of((state.replicas[r].leader != r) | k for r, k in zip(state.replicas, knows_all))

def fenced(state, replica):
    state.shrunk = True

def proposed(state, leader, follower):
    state.shrunk = True

def install(model):
    model.variables(shrunk=Bool())
    model.add(evict, only_kafka_shrinks)
    model.after("fence", fenced)
    model.after("propose_shrink", proposed)
"""
ON_FETCH = """
def note(state, follower, leader):
    state.seen = True

def install(model):
    model.variables(seen=Bool())
    model.on("fetch", note)
"""
SAME_NAME = "def install(model):\n    model.variables(unread=Bool())\n"


def written(code):
    Path("mine.py").write_text("from tidegauge.model.language import *\n" + code)
    return ["mine.py"]


def fencing(body="True"):
    Path("rule.py").write_text(f"def ours(state, follower, leader):\n    return {body}\n")
    return {"fetch_fencing": "rule.py:ours"}


@pytest.mark.slow("0", "1")
@pytest.mark.parametrize(
    ("code", "off"), [(EVICTS, MERGED_ISR), (ON_FETCH, NO_LATE_FETCHES), (SAME_NAME, MERGED_ISR)], ids=range(3)
)
def test_a_mechanism_gets_merged_steps_only_for_stored_files_and_the_report_says_so(code, off):
    with pytest.raises((UsageError, ModelError)):
        kafka(RELEASED, SMALL, mechanisms=written(code))
    with allow_merging():
        staged = kafka(RELEASED, SMALL, mechanisms=["mine.py"])
    assert staged.content_hash == kafka(RELEASED.changed(off), SMALL, mechanisms=["mine.py"]).content_hash
    spec = spec_of(staged)
    assert (bool(weakened_text(spec)), len(traits_of(spec.protocol_source).merged_steps())) == (True, 1)


@pytest.mark.slow
def test_the_leader_hears_of_an_isr_that_a_mechanism_assigns():
    """As in 0.2.0. With separate messages it would hear only if something else changed the partition."""
    staged = kafka(RELEASED.changed(MERGED_ISR), replace(SMALL, epochs=1), mechanisms=written(EVICTS))
    (trace,) = library.check(staged.selecting(["OnlyKafkaShrinks"], []), symmetry=False).traces.values()
    assert [step.action for step in trace.steps] == ["evict", "leader_replays_partition"]


def test_a_fetch_rule_is_refused_with_late_fetches():
    with pytest.raises(ModelError, match="fetch_fencing"):
        kafka(RELEASED.changed(fencing()), SMALL)


def test_an_error_in_the_rule_is_reported_with_its_line():
    with pytest.raises(ModelError) as raised:
        kafka(RELEASED.changed(fencing("state.x") | NO_LATE_FETCHES), SMALL)
    assert raised.value.where.line == 2


@pytest.mark.slow
def test_messages_stay_only_if_they_are_kept():
    rules, files = RELEASED.changed({"late_fetches": "three"}), written(ON_FETCH)
    with pytest.raises(UsageError, match="late_fetches"):
        kafka(rules, SMALL, mechanisms=files)
    assert "late_fetch_arrives" in {
        each.name for each in kafka(rules, SMALL, None, files, keep=["fetch_requests"]).actions
    }


@pytest.mark.slow
def test_a_source_whose_messages_a_program_merged_says_so():
    spec = load_spec("releases/kafka-4.3").changed({"replicas": 2, "log_size": 1, "records": 1, "epochs": 2})
    source = spec.protocol_source.with_features(fencing() | NO_LATE_FETCHES)
    assert "late_fetch_arrives" not in {each.name for each in source.protocol().actions}
    assert source.document()["features"].items() >= NO_LATE_FETCHES.items()
    changed = replace(spec, protocol_source=source)
    assert weakened_text(changed)
    files, left_out = export_tla(changed)
    assert "LateFetchArrives" not in files.module
    assert "ControllerAcceptsLateCopy" in files.module
    assert traits_of(source).merged_steps()[0] in left_out[-1]


TYPO = """
@invariant
def mine(state):
    return state.quorum.late_copeis == 0

def install(model):
    if model.features.isr_messages == "separate":
        model.add(mine)
"""


def on_preset(more):
    bounds = "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\nepochs = 2\n"
    head = 'title = "Mine"\nvariant = "kraft/kafka-4-messages"\ninvariants = ["NoAcknowledgedLoss"]\n'
    Path("mine.toml").write_text(f"{head}{more}\n{bounds}")
    return load_spec("mine.toml")


@pytest.mark.slow
def test_an_error_that_code_has_only_with_messages_is_raised():
    written(TYPO)
    with pytest.raises(ModelError) as raised:
        on_preset('mechanisms = ["mine.py"]')
    assert raised.value.where.line == 5


def test_a_misspelt_feature_to_keep_is_an_error():
    with pytest.raises(UsageError, match="'isr_message'"):
        kafka(RELEASED, SMALL, keep=["isr_message"])


@pytest.mark.slow
def test_a_spec_knows_the_names_of_the_messages_that_it_states():
    Path("rule.py").write_text(
        "from tidegauge.model.language import *\n@action\ndef evict(state, replica: 'Replica'):\n"
        "    state.quorum.isr = state.quorum.isr.without(replica)\n"
    )
    spec = on_preset('[features]\ncrash = "rule.py:evict"\nisr_messages = "separate"')
    assert "controller_accepts_late_copy" in spec.vocabulary().actions


def test_a_report_does_not_read_a_mechanism_again():
    written("def install(model):\n    model.variables(seen=Bool())\n")
    spec = on_preset('mechanisms = ["mine.py"]')
    written("being edited")
    assert (spec.model_document()["features"]["isr_messages"], weakened_text(spec)) == ("separate", "")


COUNTER = """
def counter(n=1):
    print("staging")

    @action
    def tick(state):
        state.x = 1 - state.x

    @invariant
    def safe(state):
        return state.x < 2

    variables = dict(x=Range(0, 2), pad=Map(Range(0, n), Bool()))
    return protocol("counter", variables=variables, initial=lambda _: None, actions=[tick], invariants=[safe])
"""


def test_the_report_of_a_custom_protocol_neither_prints_nor_fails(capsys):
    written(COUNTER)
    Path("mine.toml").write_text('title = "Mine"\nprotocol = "mine.py:counter"\ninvariants = ["Safe"]\n')
    ended = tidegauge("certify", "mine.toml", "--set", "n=600", "--workers", "1", "--json", "-")
    assert (ended.code, bool(json.loads(ended.out))) == (0, True)
    spec = load_spec("mine.toml")
    for edit in (COUNTER + "# edited", "being edited"):
        written(edit)
        assert (merges_text(spec), weakened_text(spec), capsys.readouterr().out) == ("", "", "")


@pytest.mark.parametrize(
    "change", [{"fetch_fencing": "none"}, {"request_check": "leader-epoch"}, {"admission": "any-life"}]
)
def test_messages_that_a_release_has_gained_yield_to_replace(change):
    assert replace(RELEASED, **change) == RELEASED.changed(change)
    assert replace(RELEASED.changed({"crash": "process"}), **change).crash == "process"
    assert {type(each) for each in asdict(RELEASED).values()} == {str}
    assert b"Inherited" not in pickle.dumps(RELEASED)


@pytest.mark.parametrize("name", ["releases/kafka-4.3", "releases/kafka-4.4-fixed", "kraft/controlled-shutdown"])
def test_what_a_shipped_spec_has_gained_yields_to_replace(name):
    rules = load_spec(name).variant
    changes = {"fetch_fencing": "none", "request_check": "leader-epoch", "admission": "any-life", "shutdown": "none"}
    for feature, choice in changes.items():
        assert replace(rules, **{feature: choice}) == rules.changed({feature: choice})


def test_messages_that_are_asked_for_do_not_yield():
    with pytest.raises(UsageError, match="fetch_requests"):
        replace(RELEASED, fetch_fencing="none", fetch_requests="may-be-late")


def test_a_source_needs_only_the_members_of_the_released_interface():
    class Forwarding:
        def __getattr__(self, name):
            if name.startswith("_") or name not in vars(ProtocolSource):
                raise AttributeError(name)
            return getattr(spec.protocol_source, name)

    spec = load_spec("examples/two-phase-commit")
    ours = replace(spec, protocol_source=Forwarding())
    assert check(ours).explored.distinct == check(spec).explored.distinct
    assert ours.changed(bounds={"managers": 2}).all_bounds()["managers"] == 2
