"""Policies, mechanisms and protocols in plain Python, through the commands."""

import json
import runpy
import shutil
from pathlib import Path

import pytest
from command_line import SMALL, check_properties, elsewhere, tidegauge
from plain_programs import HEAD
from source_tree import ROOT

from tidegauge.checker.core.result.mutants import Change, mutants_of
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.truncation.loading import load_policy
from tidegauge.model.language.plain import functions
from tidegauge.model.plain import UNDEFINED, Cut, EpochEnd, end_offset_for, latest

KIP_279 = ROOT / "tests/data/plain/kip_279.py"
CUT = "def cut(own_cache, log_end, high_watermark, answer):\n    "
QUEUE = """from tidegauge.model.plain import *
def queue(size=2):
    Node, Number = Scalarset("Node", 2), Range(0, size)
    @action
    def put(state, node: Node, number: Number):
        require(len(state.log) < size and node not in state.done)
        state.log.append(number)
        state.done |= {{node}}
        if {}:
            state.best = number
    @action
    def take(state):
        for at, number in enumerate(state.log):
            if number == state.best:
                state.first = at
                return
    @invariant
    def best(state):
        return state.best == max(state.log, default=None) and all(each in Node for each in state.done)
    variables = dict(log=Sequence(Number, size), done=Set(Node), best=Option(Number), first=Number)
    return protocol("queue", variables=variables, actions=[put, take], invariants=[best])
"""


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, tmp_path_factory, monkeypatch):
    elsewhere(tmp_path, tmp_path_factory.getbasetemp() / "plain-cache", monkeypatch)


def policy(text):
    Path("policy.py").write_text(HEAD + text)
    return str(Path("policy.py").resolve())


def queue(condition="state.best is None or number > state.best"):
    Path("queue.py").write_text(QUEUE.format(condition))
    Path("q.toml").write_text('title = "q"\nprotocol = "queue.py:queue"\ninvariants = ["Best"]\nexpect.Best = "holds"')
    return load_spec("q.toml")


def test_a_policy_takes_ordinary_values():
    own = runpy.run_path(KIP_279)
    assert own["cut"]({0: 0, 2: 5}, 7, 3, EpochEnd(1, 6)) == Cut(5, finished=False)
    assert (latest({}), latest({1: 0, 40: 9})) == (UNDEFINED, 40)
    for cache in ({}, {1: 0}, {0: 0, 2: 5}, {1: 3, 2: 3, 4: 6}):
        assert all(own["answer"](cache, 7, each) == end_offset_for(cache, 7, each) for each in range(-1, 6))


def test_a_policy_is_compared_with_cpython(monkeypatch):
    monkeypatch.setitem(functions.BUILT_IN, min, functions.BUILT_IN[max])
    with pytest.raises(ModelError, match="in Python"):
        load_policy(policy(f"{CUT}return Cut(min(log_end, high_watermark), True)"))


@pytest.mark.slow(
    "def cut(own_cache, log_end, high_watermark, answer):\\n    if log_end:\\n        return Cut(0, True)-3",
    "def cut(own_cache, log_end, high_watermark, answer):\\n    return Cut(own_cache[1], True)-3",
)
@pytest.mark.parametrize(
    ("text", "line"),
    [
        (f"{CUT}if log_end:\n        return Cut(0, True)", 3),
        (f"{CUT}return Cut(own_cache[1], True)", 3),
        (f"{CUT}own_cache[0] = 0", 3),
        (f"{CUT}require(log_end > 0)\n    return Cut(0, True)", 2),
        (f"def anwser(cache, log_end, epoch): pass\n{CUT}return Cut(0, True)", 2),
    ],
)
def test_a_faulty_policy_is_an_error_at_its_line(text, line):
    ended = tidegauge("check", "--policy", policy(text), *SMALL, "--workers", "1")
    assert (ended.code, f"policy.py:{line}:" in ended.err) == (2, True), ended


@pytest.mark.slow
def test_the_import_can_be_added_to_a_released_policy():
    text = (ROOT / "model/kafka/truncation/policies/kip_279.py").read_text().partition("import annotations")[2]
    assert {*check_properties("--policy", policy(text), *SMALL).values()} == {"holds"}


@pytest.mark.slow
def test_kip_279_with_early_returns_is_proved_for_all_sizes():
    ended = tidegauge("check", "--policy", shutil.copy(KIP_279, "."), "--workers", "1", "--json", "-")
    assert (ended.code, json.loads(ended.out)["method"]) == (0, "all-sizes")


def test_a_helper_file_must_be_plain():
    def staged(name, head):
        Path(f"{name}_helper.py").write_text(f"{head}def has(cache, epoch):\n    return epoch in cache\n")
        Path(f"{name}.py").write_text(f"from {name}_helper import has\n{QUEUE.format('has([0], 0)')}")
        Path("q.toml").write_text(f'title = "q"\nprotocol = "{name}.py:queue"\ninvariants = ["Best"]')
        return load_spec("q.toml").protocol()

    assert staged("plain", HEAD).steps
    for name, head in ("bare", ""), ("explicit", "from tidegauge.model.language import none\n"):
        with pytest.raises(ModelError, match=rf"{name}\.py:1:.*{name}_helper"):
            staged(name, head)


def test_a_policy_too_long_to_compare_is_an_error():
    steps = "if log_end == 1: log_end += high_watermark\n    " * 600
    with pytest.raises(ModelError, match=r"policy\.py"):
        load_policy(policy(f"{CUT}{steps}return Cut(log_end, True)"))


@pytest.mark.slow
def test_a_misspelt_choice_is_noticed_in_a_handler():
    Path("m.py").write_text(
        f"{HEAD}FEATURES = [Feature('mode', ['off', 'on'])]\ndef install(model):\n"
        "    def note(state, leader):\n        if model.features.mode == 'onn': pass\n"
        "    model.on('become_leader', note)\n"
    )
    Path("m.toml").write_text('extends = "strong/policy-kip-279"\nmechanisms = ["m.py"]\n')
    ended = tidegauge("check", "m.toml", *SMALL, "--workers", "1")
    assert "'onn'" in ended.err + ended.out


@pytest.mark.parametrize(
    ("condition", "is_out_of_reach"),
    [
        ("state.best is not None and state.best > 2", True),
        ("0 < len(state.log) - 1 < 3", True),
        ("state.done and state.first > 0 and state.first > 2", True),
        ("state.best is None or 0 < state.log[-1] < 2", False),
        ("any(state.log[at] for at in range(4, len(state.log)))", True),
        ("any(state.log[at] for at in range(len(state.log) - 5, -1, -1))", True),
        ("any(at > 4 for at in range(len(state.log)))", True),
        ("any(at == 4 for at in range(size))", True),
        ("state.done and 0 < size < 10**30", True),
        ("any(at > 4 for at, _ in enumerate(state.log))", True),
        ("len(state.log) not in range(5)", True),
        ("len(state.log) not in range(state.first + 5)", True),
        ("len(state.log) in (1, 5)", True),
        ("len(state.log) not in {0, 1, 2, 3}", True),
        ("any(at in (0, 5) for at in range(len(state.log)))", True),
        ("(0, 1, 0, 0, 0, 1)[len(state.log)]", True),
        ("any(at < len(state.log) for at in range(5, size))", True),
        ("any(at < len(state.log) for at in range(size, 5, -1))", True),
        ("any(at < len(state.log) for at in range(0, size, 5))", True),
        ("any((at + 1) % 5 == 0 for at in range(len(state.log)))", True),
        ("any(at // 5 for at in range(len(state.log)))", True),
        ("number in range(5, size)", True),
        ("number in (size, 4)", True),
        ("number in (1, size)", False),
        ("number in range(0, size + 1, 2)", False),
        ("any(number == at for last in range(size) for at in range(last))", False),
        ("any(number == (at + 1) % size for at in range(4 // size))", False),
        ("len(state.log) in (0, 1)", False),
        ("len(state.log) in range(1, size + 1)", False),
        ("state.best in (None, 0)", False),
        ("any(at > 0 and state.log[at - 1] for at in range(len(state.log)))", False),
        ("any(at > 0 and state.log[at - 1] for at, _ in enumerate(state.log))", False),
    ],
)
def test_a_threshold_is_not_hidden_by_its_neighbours(condition, is_out_of_reach):
    assert bool(out_of_reach(queue(condition))) == is_out_of_reach


def test_mutants_and_branches_have_the_users_lines():
    staged = queue().protocol()
    assert {(each.place.line, each.change, each.part) for each in mutants_of(staged)} == {
        *((6, Change.DROPPED, 1), (6, Change.DROPPED, 2), (6, Change.LOOSENED, 1)),
        *((line, Change.FORGOTTEN, 1) for line in (7, 8, 10, 15)),
    }
    assert {each.place.line for step in staged.steps for each in step.choices} == {9, 14}
