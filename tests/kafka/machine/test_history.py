"""Proofs of a machine with the history of epochs and with guessed lemmas."""

import json
import re
from pathlib import Path

import pytest
from command_line import allow_memory, tidegauge
from records import WITH_HISTORY, attempt_for, unedited
from schedule import instead_of, skip_later_searches
from typed_edits import COMMITS, after, field, project, redesign

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.checks.spec_variants import add_auxiliaries
from tidegauge.checker.core.prove.all_sizes import goals
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.solver import solver_tuning
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.guesses import Auxiliaries
from tidegauge.checker.kafka.machine.proofs import history
from tidegauge.checker.methods.guessing import guess_single_atoms
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.history import VARIABLES, note_step
from tidegauge.model.kafka.lemmas.restated import TERMS
from tidegauge.model.language import require

pytestmark = pytest.mark.usefixtures("elsewhere")

FILE = "mine/machine.py"
TINY = "bounds = { replicas = 2, log_size = 1, records = 2, epochs = 3, crashes = 1, losses = 1 }"
MAIN = ("Durability", "Agreement")
MARKS = """
@lemma
def marks_are_committed(state: State) -> bool:
    return state.net.mark.all(lambda m: was_committed(state, m.epoch, m.high_watermark))
"""


def run(command, *options):
    ended = tidegauge(command, FILE, "--workers=1", "--json=-", *options)
    assert ended.out, ended.err
    return ended.code, json.loads(ended.out)


def listing(code, *imported):
    """Adds the functions of some code as lemmas."""
    names = ", ".join(re.findall(r"(?m)^def (\w+)", code))
    imports = (
        f"from tidegauge.model.kafka.argument import {', '.join(imported)}\nfrom tidegauge.model.plain import lemma"
    )
    return "\nactions = [", f"\n{imports}\n{code}\nactions = [", "witnesses=[", f"lemmas=[{names}], witnesses=["


def design(name, most=None):
    """With `most`, its network keeps so many messages for each pair."""
    file = project("", redesign(name))
    if most:
        file.write_text(re.sub(r"(= Messages\(.*\))", rf"\1.per_pair({most})", file.read_text()))


# What a lemma can name


@pytest.mark.slow
def test_a_written_fact_proves_a_message():
    project("", (*redesign("pushed-watermark-fix"), *listing(MARKS, "was_committed")), TINY)
    code, result = run("lemmas")
    assert (code, result["guesses"], result["not_needed"]) == (0, None, [])


@pytest.mark.slow
def test_a_search_does_not_carry_the_history():
    project("", (*redesign("pushed-watermark-fix"), *listing(MARKS, "was_committed")), TINY)
    assert VARIABLES.keys().isdisjoint(load_spec(FILE).full_protocol().variables)


@pytest.mark.slow
def test_a_false_lemma_about_the_history_is_reported():
    wrong = MARKS.replace("m.high_watermark", "m.high_watermark + 1")
    project("", (*redesign("pushed-watermark-fix"), *listing(wrong, "was_committed")), TINY)
    code, result = run("lemmas")
    first = result["claims"][0]
    assert (code, first["name"], first["status"]) == (3, "MarksAreCommitted", "false")


@pytest.mark.parametrize("call", ["was_led(state, 0)", "first_committed(state, 0) < 0"])
def test_no_action_can_read_the_history(call):
    imports = (
        "from typing import",
        "from tidegauge.model.kafka.argument import first_committed, was_led\nfrom typing import",
    )
    with pytest.raises(ModelError):
        load_spec(project("", (*imports, *after(COMMITS, f"require({call})")), TINY)).full_protocol()


@pytest.mark.slow
@pytest.mark.parametrize("annotation", ["Offset", "FullDict[Epoch, Offset]"], ids=["another-type", "same-type"])
def test_a_fact_cannot_read_a_variable_with_the_name_of_the_history(annotation):
    lemma = listing("@lemma\ndef led(state):\n    return was_led(state, 0)\n", "was_led")
    project("", (*field("State", f"past_mark: {annotation}"), *lemma), TINY)
    ended = tidegauge("lemmas", FILE, "--workers=1")
    assert (ended.code, "past_mark" in ended.err) == (2, True)


@pytest.mark.slow
def test_the_machine_with_messages_has_no_history():
    project("messages", listing("@lemma\ndef led(state):\n    return was_led(state, 0)\n", "was_led"), TINY)
    with pytest.raises(ModelError):
        _ = load_spec(FILE).full_protocol().lemmas


@pytest.mark.slow
def test_the_first_committed_record_is_the_acknowledged_one():
    same = "all(first_committed(state, at) == each for each, at in state.acknowledged.items())"
    code = f"@lemma\ndef same(state):\n    return {same}\n"
    project("", listing(code, "first_committed"), TINY)
    code, result = run("lemmas")
    assert (code, result["not_needed"]) == (0, [])


@pytest.mark.slow
def test_terms_that_are_restated_as_in_kafka_change_no_lemma():
    def lemmas(folder, edit):
        found = {each.name: each.expr for each in load_spec(project("", edit, TINY)).full_protocol().lemmas}
        Path("mine").rename(folder)
        return found

    terms = (
        f'@restates("{name}")\ndef own_{name}(state, {given}):\n    return in_kafka("{name}", state, {given})\n'
        for name, given in ((name, ", ".join(parameters)) for name, parameters in TERMS.items())
        if name not in ("assigned", "may_lack")  # restating the second extends the lemmas to stopped brokers
    )
    assert lemmas("restated", listing("".join(terms), "in_kafka", "restates")) == lemmas("usual", ())


# Guesses


@pytest.mark.slow
def test_pasted_facts_are_a_written_proof():
    project("", redesign("pushed-watermark-fix"), TINY)
    source, _, names = run("lemmas", "--guess")[1]["guesses"].rpartition("# ")
    text = Path(FILE).read_text().replace("\nactions = [", f"\n{source}\nactions = [")
    Path(FILE).write_text(text.replace("witnesses=[", f"{names}, witnesses=["))
    code, result = run("lemmas")
    assert (code, result["guesses"]) == (0, None)


@pytest.mark.slow
@pytest.mark.usefixtures("fresh_machines")
def test_history_that_changes_a_guard_gives_no_proof(monkeypatch):
    def blocking(state, before):
        require(state.next_record <= 1)
        note_step(state, before)

    monkeypatch.setattr(history, "note_step", blocking)
    instead_of(monkeypatch, guess_single_atoms, lambda *_: ())  # those guesses prove it without any history
    project("", redesign("pushed-watermark-fix"), TINY)
    assert run("lemmas", "--guess")[0] == 3


#: `separate-ack` is proved only with the original's shortcuts. The corpus has its loss without them.
DESIGNS = ("pushed-watermark", "late-response", "separate-ack", "late-truncation", "split-fetch", "relayed-records")


#: Each design with a set of messages, and with one for each pair.
CASES = [(name, most) for name in DESIGNS for most in (None, 1)]


@pytest.mark.outside_ci(except_for=["late-response-None", "relayed-records-1"])
@pytest.mark.slow
@pytest.mark.parametrize(("name", "most"), CASES)
@pytest.mark.required("pushed-watermark-1")
def test_a_fix_is_proved_without_lemmas(name, most, monkeypatch):
    if (name, most) != ("pushed-watermark", 1):  # the required case shows that later searches raise no false alarm
        skip_later_searches(monkeypatch)
    design(f"{name}-fix", most)
    _, result = run("check", allow_memory(5), *(f"--invariant={each}" for each in MAIN))
    found = [result["invariants"][each] for each in MAIN]
    assert [each["verdict"] for each in found] == ["holds", "holds"]
    if name != "late-truncation":  # its search for instances may exceed the budget
        assert [each["scope"]["epochs"] for each in found] == ["unbounded", "unbounded"]


@pytest.mark.slow
@pytest.mark.parametrize(("name", "most"), CASES)
def test_its_twin_is_violated(name, most):
    design(f"{name}-bug", most)
    assert run("check", allow_memory(5), *(f"--invariant={each}" for each in MAIN))[0] == 1


# The originals


@pytest.mark.slow
def test_both_stagings_of_the_history_agree():
    spec = add_auxiliaries(load_spec(project("", spec="progress = []")), Auxiliaries(has_history=True))
    with room_for_depth(), sized_for_proofs():
        EncodingPair(
            System(symbolic_form(spec, CLUSTER)[0]), spec.full_protocol(), spec.all_bounds()
        ).require_same_steps()


@pytest.mark.slow
@pytest.mark.parametrize("name", WITH_HISTORY.values())
def test_the_records_with_history_leave_nothing_to_search(name, tmp_path, monkeypatch):
    monkeypatch.setattr(
        goals.GoalProver, "_search_for_proof", lambda *_: pytest.fail("they are stale: run `make records`")
    )
    with solver_tuning(), room_for_depth():
        attempt = attempt_for(unedited(name, tmp_path), cache=True, has_history=True)
        attempt._system.proof_cache._cache = Cache(None)
        assert not [*attempt.failed_steps()]
    assert not attempt.small_bounds_proof[0].dropped
    assert tuple(each.name for each in attempt.certificate.proved) == MAIN
