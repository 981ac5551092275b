"""The formulas of a proof for all sizes mean what the whole `machine.py` does in CPython, at sizes from 1 to 40."""

import inspect
from contextlib import suppress
from random import Random

import pytest
from translation.comparison import Mistranslation, Outcome
from translation.designs import edit_machine, read_page_edits, translate_machine
from translation.forms import FORMS, list_form_actions, write_machine_with
from translation.random_edits import draw_body, mutate_machine
from translation.sampling import compare_machine
from typed_edits import redesign

from tidegauge.checker.kafka.machine.loading import symbolic
from tidegauge.model.errors import ModelError
from tidegauge.model.language.plain import functions
from tidegauge.model.language.symbolic import loop_summary

pytestmark = pytest.mark.usefixtures("elsewhere")

PAGES = {
    "early-commit": "README.md",
    "joins": "docs/getting-started.md",
    "late": "docs/messages.md",
}


def compare_design(text):
    """Also require that the samples take every action, and make each invariant both true and false."""
    for formulas in translate_machine(text):
        counts = compare_machine(text, formulas)
        assert [name for name in formulas.steps if not counts[name, Outcome.TAKEN]] == []
        assert [name for name in formulas.steps if counts[name, Outcome.EXTRA_ERROR]] == []
        assert all(counts[name, True] and counts[name, False] for name in formulas.invariants)


def compare_forms(text, formulas, successors=15):
    return compare_machine(text, formulas, actions=list_form_actions(formulas), walk_length=8, successors=successors)


@pytest.mark.required
def test_short_walks_and_fetches_of_the_small_machine_agree():
    text = edit_machine()
    one_cluster, any_cluster = translate_machine(text)
    assert any_cluster.system.is_parameterized
    for formulas in (one_cluster, any_cluster):
        counts = compare_machine(text, formulas, actions=["fetch_record"], walk_length=7)
        assert counts["fetch_record", Outcome.TAKEN]


@pytest.mark.slow
@pytest.mark.parametrize("original", ["small", "messages"])
def test_a_shipped_machine_agrees(original):
    compare_design(edit_machine(original=original))


@pytest.mark.slow
def test_the_small_machine_agrees_when_it_truncates_on_fetch():
    compare_design(edit_machine(("on_fetch = parameter(False)", "on_fetch = parameter(True)")))


@pytest.mark.slow
@pytest.mark.parametrize("project", PAGES)
def test_a_design_of_the_manual_agrees(project):
    compare_design(edit_machine(*read_page_edits(PAGES[project], project)))


@pytest.mark.slow
def test_a_design_with_a_message_between_brokers_agrees():
    edits = redesign("leave-by-message")
    compare_design(edit_machine(*zip(edits[::2], edits[1::2], strict=True)))


EVERYDAY_STATE = """
from typing import Literal
from tidegauge.model.plain import Messages, MessageSet
class Ping(Struct):
    sender: Replica
    receiver: Replica
    offset: Offset
class Note(Struct):
    sender: Replica
    receiver: Replica
    offset: Offset
class Net(Messages):
    ping: MessageSet[Ping]
    note: MessageSet[Note]
class State(Struct):
    role: Literal["idle", "busy"] = "busy"
    room: Annotated[int, Range(0, log_size)] = log_size
    numbers: Annotated[BoundedList[Offset], Range(0, log_size)]
    net: Net = Net().per_pair(2, "note").per_pair(1, "ping")
"""
EVERYDAY_BODY = """
    own.flag = all(m.offset <= offset for m in state.net.ping if m.sender == peer)
    own.truncating = any(m.offset > n.offset for m in state.net.note for n in state.net.ping)
    state.net.ping.send(sender=replica, receiver=peer, offset=offset)
    state.net.note.send(sender=peer, receiver=replica, offset=offset)
    if len(state.numbers) < log_size:
        state.numbers.append(offset)
    state.role = "idle" if list(state.numbers) == sorted(state.numbers) else "busy"
"""


@pytest.mark.slow
def test_everyday_spellings_agree():
    text = write_machine_with(EVERYDAY_BODY).replace("class State(Struct):\n", EVERYDAY_STATE)
    for formulas in translate_machine(text):
        counts = compare_forms(text, formulas)
        assert counts["run_form_0", Outcome.TAKEN]
        assert not counts["run_form_0", Outcome.EXTRA_ERROR]


@pytest.mark.slow
@pytest.mark.parametrize("name", FORMS)
def test_a_form_of_the_language_agrees(name):
    text = write_machine_with(FORMS[name])
    for formulas in translate_machine(text):
        counts = compare_forms(text, formulas)
        (action,) = list_form_actions(formulas)
        assert counts[action, Outcome.TAKEN]
        assert not counts[action, Outcome.EXTRA_ERROR]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_random_mutations_agree(seed):
    text, actions = mutate_machine(edit_machine(), 5, Random(seed))
    for formulas in translate_machine(text):
        compare_machine(text, formulas, actions=actions, walk_length=15, seed=seed)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_random_actions_agree(seed):
    random = Random(seed)
    text = write_machine_with(*(draw_body(random) for _ in range(4)))
    for formulas in translate_machine(text):
        counts = compare_forms(text, formulas, successors=8)
        assert any(counts[action, Outcome.TAKEN] for action in list_form_actions(formulas))


@pytest.mark.slow
@pytest.mark.parametrize(
    "body",
    [
        pytest.param("for _ in own.log.offsets[1:]: require(False)", id="false-guard-in-an-empty-loop"),
        pytest.param("own.result = own.log.offsets[1]", id="index-beyond-a-range"),
    ],
)
def test_a_form_that_differs_at_size_1_agrees_or_is_refused(body):
    text = write_machine_with(body)
    with suppress(ModelError):
        for formulas in translate_machine(text):
            compare_forms(text, formulas)


# Each of these faults once gave a false proof.


def restore_fault(monkeypatch, function, old, new):
    """Edit a function in place, since tables and other modules already refer to it."""
    source = inspect.getsource(function)
    assert source.count(old) == 1, f"{function.__name__} has changed, so update this fault"
    definitions = {}
    exec(f"from __future__ import annotations\n{source.replace(old, new)}", function.__globals__, definitions)
    monkeypatch.setattr(function, "__code__", definitions[function.__name__].__code__)


def expect_mistranslation(text, field, log_size):
    for formulas in translate_machine(text):
        with pytest.raises(Mistranslation, match=rf"\.{field}: .*\nbounds: .*'log_size': {log_size}\b"):
            compare_forms(text, formulas)


@pytest.mark.slow
@pytest.mark.usefixtures("fresh_machines")
def test_a_maximum_that_counts_an_empty_slice_is_caught(monkeypatch):
    restore_fault(monkeypatch, functions._min_or_max, "merge_branches(has_members, numbers[-1], filler)", "numbers[-1]")
    text = write_machine_with("own.result = max(start for start in (0, 1) for _ in own.log.offsets[start:])")
    expect_mistranslation(text, "result", log_size=1)


@pytest.mark.slow
@pytest.mark.usefixtures("fresh_machines")
def test_a_type_test_that_matters_above_size_20_is_caught(monkeypatch):
    monkeypatch.setattr(symbolic, "_tests_type", lambda _node: False)
    text = write_machine_with("own.flag = IS_LONG", constants="IS_LONG = isinstance(log_size, int) and log_size > 20")
    expect_mistranslation(text, "flag", log_size=40)


@pytest.mark.slow
@pytest.mark.usefixtures("fresh_machines")
def test_an_assignment_that_a_loop_loses_above_offset_31_is_caught(monkeypatch):
    body = """
        own.flag = False
        for index in own.log.offsets:
            if own.flag and index > 31:
                own.result = 1
            own.flag = True
    """
    restore_fault(monkeypatch, loop_summary.run_turns, "write.path[: len(path)] == path", "True")
    expect_mistranslation(write_machine_with(body), "result", log_size=40)


# Only CPython gets these edits, so each tests one part of the comparison.

DIFFERENCES = {
    "guard": ("not own.log.is_full,", "not own.log.is_full, len(own.log) < 32,", "write.* a false guard in CPython"),
    "missing-update": ("state.next_record += 1", "pass", "write.*next_record: "),
    "extra-update": ("state.next_record += 1", "state.next_record += 1; own.up = False", r"write.*\.up: "),
    "model-error": ("not own.log.is_full,", "", "write.* a model error in CPython"),
    "invariant": ("offset < a.high_watermark and", "offset < a.high_watermark or", "Agreement: "),
    "action": ("*(become_leader, write,", "*(write,", "become_leader"),
}


@pytest.mark.slow
def test_each_kind_of_difference_is_caught():
    formulas = next(translate_machine(edit_machine()))
    for old, new, message in DIFFERENCES.values():
        with pytest.raises(Mistranslation, match=message):
            compare_machine(edit_machine((old, new)), formulas, actions=["write"], walk_length=5, successors=20)
