"""`tidegauge show` prints the functions that a spec runs, each once, and no others."""

import gc
import re
from collections import Counter
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.show.calls import runs_custom_code
from tidegauge.checker.spec.show.variables import list_variables
from tidegauge.model.errors import ModelError
from tidegauge.model.language import Bool, Map, Record, Scalarset, protocol

pytestmark = pytest.mark.usefixtures("elsewhere")


def functions(text):
    """File, line and first line of each function."""
    return [(file, int(number), head) for file, number, head in re.findall(r"(?m)^# (\S+):(\d+)\n(.*)$", text)]


def names(text):
    return re.findall(r"(?m)^# \S+:\d+\n(?:@.*\n)*def (\w+)", text)


@pytest.mark.slow
def test_kafka_opens_with_one_screen_and_has_each_function_once_at_its_line():
    ended, model = tidegauge("show", "releases/kafka-4.3"), load_spec("releases/kafka-4.3").protocol()
    index = ended.out.partition("\n\n")[0]
    assert (ended.code, len(index.splitlines()) <= 24, max(map(len, index.splitlines())) <= 80) == (0, True, True)
    assert {*model.action_named, *model.invariant_names, *model.variables} <= set(re.findall(r"\w+", index))
    found = functions(ended.out)
    assert max(Counter(found).values()) == 1
    assert set(model.action_named) <= set(names(ended.out))
    assert not {"handle", "run_handler", "announce"} & set(names(ended.out))
    for file, number, head in found:
        assert (ROOT / file).read_text().splitlines()[number - 1].strip().startswith(head.partition("(")[0])


def test_a_fetch_is_in_three_files():
    shown = tidegauge("show", "releases/kafka-4.3", "fetch_record_if_matching", "--replicas", "2").out
    files = {Path(file).stem for file, _, head in functions(shown) if head.startswith("def ")}
    assert files == {"fetch", "epoch_cache", "kip_279"}


@pytest.mark.slow
def test_only_the_selected_rules_are_shown():
    def files(*settings):
        ended = tidegauge("show", "policies/truncation", "ask_and_truncate", *settings)
        return {Path(file).stem for file, _, _ in functions(ended.out) if "policies" in file}

    assert files() == {"kip_279"}
    assert "kip_101" in files("--set", "truncation=kip-101")


MECHANISM = """
from tidegauge.model.language import Bool, action, require

def take(state, replica):
    state.replicas[replica].lease = True

def unused(state, replica):
    state.replicas[replica].lease = False

@action
def expire(state, replica: "Replica"):
    require(state.replicas[replica].lease)
    state.replicas[replica].lease = False

def install(model):
    print("installing")
    model.replica_variables(lease=Bool())
    model.on("become_leader", take)
    model.add(expire)
"""


@pytest.mark.slow
def test_a_custom_mechanism():
    Path("lease.py").write_text(MECHANISM)
    Path("s.toml").write_text(
        'title = "S"\nvariant = "brokers/kip-320"\nmechanisms = ["lease.py"]\ninvariants = ["WeakIsr"]\n'
    )
    whole = tidegauge("show", "s.toml", "--replicas", "2").out
    assert ("replicas[Replica].lease: boolean" in whole, "installing" in whole) == (True, False)
    assert [(line, head) for file, line, head in functions(whole) if file == "lease.py"] == [
        (4, "def take(state, replica):"),
        (11, 'def expire(state, replica: "Replica"):'),
    ]
    assert "take" in names(tidegauge("show", "s.toml", "become_leader", "--replicas", "2").out)


def test_a_custom_protocol_and_an_unknown_name():
    model = load_spec("examples/lock-service").protocol()
    assert set(model.action_named) <= set(names(tidegauge("show", "examples/lock-service").out))
    ended = tidegauge("show", "examples/lock-service", model.actions[0].name[:-1])
    assert (ended.code, model.actions[0].name in ended.err) == (2, True)


def test_meanings():
    variables = {"nodes": Map(Scalarset("Node", 2), Record(up=Bool(), vote=Record(cast=Bool())))}
    model = protocol("p", variables=variables, actions=[], meanings={"nodes.vote": "The\n vote."})
    assert [(each.path, each.meaning) for each in list_variables(model)] == [
        ("nodes[Node].up", ""),
        ("nodes[Node].vote", "The vote."),
    ]
    with pytest.raises(ModelError, match=r"nodes\.up"):
        protocol("p", variables=variables, actions=[], meanings={"nodes.upp": ""})


COUNTER = """
from functools import cache, wraps
from tidegauge.model.language import *

def negated(test):
    @wraps(test)
    def opposite(state):
        return ~test(state)
    return opposite

@negated
def has_room(state):
    return state.n == 3

def half(size):
    return size // 2

@cache
def majority(size):
    return half(size) + 1

@action(fair="weak")
def tick(state):
    # café
    require(has_room(state))
    state.n += majority(1)

@action
def idle(state):
    pass

@terminal
def done(state):
    return state.n == 3

@invariant
def small(state):
    return state.n < 4

@lemma
def not_four(state):
    return state.n != 4

def make():
    return protocol(
        "p", variables={"n": Range(0, 4)}, actions=[tick, idle], invariants=[small], terminal=[done], lemmas=[not_four]
    )
"""


def counter(*arguments, content=None):
    Path("p.py").write_bytes(content or COUNTER.encode())
    Path("p.toml").write_text('title = "P"\nprotocol = "p.py:make"\ninvariants = ["Small"]\ndeadlock = true\n')
    return tidegauge("show", "p.toml", *arguments).out


@pytest.mark.parametrize(
    "content",
    [
        COUNTER.replace("    ", "\t").encode(),
        COUNTER.replace("\n", "\r\n").encode("utf-8-sig"),
        COUNTER.encode("utf-16"),
        f"# coding: cp850{COUNTER}".encode("cp850"),
    ],
    ids=["tabs", "crlf", "utf-16", "coding"],
)
def test_a_file_is_shown_however_it_is_saved(content):
    shown = counter("tick", content=content)
    assert "    # café\n" in shown
    assert shown == counter("tick")


def test_decorators_fairness_and_an_empty_action_are_shown():
    shown = counter()
    assert "# p.py:11\n@negated\ndef has_room(state):" in shown
    assert re.findall(r"(?m)^== (\w+).*\nFairness: (\w+)", shown) == [("tick", "weak")]
    assert "idle" in names(shown)


def test_a_cached_helper_is_shown_with_what_it_calls():
    shown = counter("tick")
    assert ("def majority(" in shown, "def half(" in shown) == (True, True)


def test_terminal_states_are_shown_and_a_lemma_on_request():
    assert {"done", "not_four"} & set(names(counter())) == {"done"}
    assert names(counter("NotFour")) == ["not_four"]


def test_what_the_garbage_collector_calls_is_no_part_of_the_protocol():
    def collecting(_phase, _info):
        collections.append(1)

    collections, usual = [], gc.get_threshold()
    stage = load_spec("published/kip-320").protocol()._stagers["write"]
    gc.callbacks.append(collecting)
    gc.set_threshold(1)
    try:
        is_custom = runs_custom_code(stage)
    finally:
        gc.set_threshold(*usual)
        gc.callbacks.remove(collecting)
    assert collections
    assert (is_custom, gc.isenabled()) == (False, True)
