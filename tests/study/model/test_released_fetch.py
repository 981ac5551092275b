"""Custom code that builds on the fetch actions gives the results that it gave in 4490167."""

import pytest

from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import Bool, Map, Record, Sequence, protocol, reachable, record, successors
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.study.protocol import assemble

BOUNDS = Bounds(replicas=2, log_size=1, records=1, epochs=1)


def reaches(staged, witness):
    (condition,) = (each for each in staged.witnesses if each.name == witness)
    waiting = list(staged.initial)
    seen = set(waiting)
    for state in waiting:
        fresh = {after for _, after in successors(staged, state)} - seen
        seen |= fresh
        waiting += fresh
    return any(evaluate(condition.expr, state) for state in seen)


@pytest.mark.parametrize(("base", "name"), [("published/kip-320", "replicate"), ("brokers/kip-320", "fetch_record")])
def test_a_fetch_copies_every_field_of_a_record(base, name):
    model = assemble(NAMED_VARIANTS[base], BOUNDS)
    log = Sequence(Record(id=model.record, epoch=model.epoch, marked=Bool()), 1)

    def start(state):
        first, _ = state.replicas
        for replica in state.replicas:
            state.replicas[replica].leader = first
            state.replicas[replica].leader_epoch = 0
        state.replicas[first].log.append(record(id=0, epoch=0, marked=True))

    @reachable
    def copied(state):
        _, second = state.replicas
        own = state.replicas[second]
        return own.log.has(0) & own.log[0].marked

    borrowed = protocol(
        "borrowed",
        variables=model.state() | {"replicas": Map(model.replica, Record(**model._replica | {"log": log}))},
        domains=model.domains,
        initial=start,
        actions=[model.get(name)],
        witnesses=[copied],
        mechanisms=model.rules,
    )
    assert reaches(borrowed, "Copied")


SEES_THE_RESPONSE = """
from tidegauge.model.language import Bool, any_of, reachable

def noting(usual):
    def appended(own, epoch, offset):
        usual(own, epoch, offset)
        own.seen = any_of(own.answers[leader].record.is_some for leader in own.answers)
    return appended

@reachable
def seen(state):
    return any_of(state.replicas[each].seen for each in state.replicas)

def install(model):
    model.replica_variables(seen=Bool())
    model.wrap("epoch_cache.appended", noting)
    model.add(seen)
"""


def test_the_epoch_cache_rule_sees_the_delayed_response_that_is_being_applied(tmp_path):
    file = tmp_path / "mechanism.py"
    file.write_text(SEES_THE_RESPONSE, encoding="utf-8")
    variant = NAMED_VARIANTS["brokers/truncate-on-fetch"].changed({"fetch_answers": "may-be-late"})
    assert reaches(kafka(variant, BOUNDS, mechanisms=[file]), "Seen")


BUNDLES = """
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.language import Range, action, all_of, minimum, require

def counting(usual):
    def called(own):
        usual(own)
        own.calls = minimum(own.calls + 1, 2)
    return called

def checking(holds):
    def wrap(usual):
        def called(*arguments):
            require(holds(*arguments))
            usual(*arguments)
        return called
    return wrap

@action
def lead_again(state, leader: "Replica", *, positions):
    require(state.replicas[leader].calls == 0)
    positions.start_epoch(state.replicas[leader])
    fire("become_leader", state, leader)

def uncommitted(state, record, offset, enough):
    return all_of(state.replicas[each].high_watermark <= offset for each in state.replicas)

def install(model):
    model.replica_variables(calls=Range(0, 2))
    model.wrap("positions.start_epoch", counting)
    model.wrap("producer.appended", checking(lambda state, record, offset: state.next_record == record))
    model.wrap("producer.committed", checking(uncommitted))
    model.add(lead_again)
"""


def with_bundles(tmp_path):
    file = tmp_path / "mechanism.py"
    file.write_text(BUNDLES, encoding="utf-8")
    return kafka(NAMED_VARIANTS["brokers/kip-320"], BOUNDS, mechanisms=[file])


def test_the_producer_rule_sees_a_write_and_a_commit_before_they_are_counted(tmp_path):
    assert reaches(with_bundles(tmp_path), "RecordAcknowledged")


def test_an_action_that_calls_a_bundle_and_fires_the_hook_calls_it_once(tmp_path):
    staged = with_bundles(tmp_path)
    (after,) = (after for step, after in successors(staged, staged.initial[0]) if step.action == "lead_again")
    assert [after[cell.number] for cell in staged.cells if cell.path.names[-1] == "calls"] == [1, 1]
