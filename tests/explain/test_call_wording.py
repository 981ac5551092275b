"""Every output tells the steps of a call in the design's own words, and a cause singles a few of them out."""

import random
import re
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
from async_designs import write_machine_edits
from command_line import tidegauge
from party_edits import PARTIES, TINY, load
from typed_edits import after

from tidegauge.checker.core.result.certify.review import format_values_by_record
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.core.trace.reason import unmet_requirement
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.diagram import follow
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.show import differences, sentence

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.required]

GENERATED = re.compile(r"__await|\bm[._](sender|receiver|overtakes)|\bcalls\.\w+_|_(request|response|pause)\b|\w__\b")
PUT = """
@handler(by=Store)
async def put(state: State, value: Offset) -> Offset:
    state.store.a = value
    return value
"""
#: Each has the body of the action `ask`, and an invariant that only a run with that await violates.
DESIGNS = {
    "call": (
        ["own.a = 1 - own.a", "value = own.a", "own.b = await put(state, value)", "own.c = 1 if own.b != own.a else 0"],
        "own.c == 0",
    ),
    "pause": (["own.a = 1", "await pause()", "own.a, own.c = 0, 1 - own.a"], "own.c == 0"),
    "disk": (["own.a = 1", "await disk()", "own.a = 0"], "own.a == 0"),
    "timeout": (["try:", "    await put(state, 1)", "except TimeoutError:", "    own.c = 1"], "own.c == 0"),
}


def load_design(name, settings="", invariant=""):
    body, condition = DESIGNS[name]
    condition = invariant or condition
    head = "@action(by=Broker)\nasync def ask(state: State, me: Replica) -> None:"
    action = "\n    ".join([head, "own = state.replicas[me]", "require(own.up)", *body])
    invariant = (
        f"@invariant\ndef fine(state: State) -> bool:\n    return all({condition} for own in state.replicas.values())"
    )
    edits = (
        *PARTIES,
        *after("    action,", "disk, handler, pause,"),
        *("\nactions = [", f"\n{PUT * ('put' in action)}\n{action}\n\n{invariant}\n\nactions = [ask,"),
        *("invariants=[durability, agreement", "invariants=[durability, agreement, fine"),
    )
    return load(edits, f"{TINY}\n{settings}")


def take(spec, *names):
    protocol = spec.protocol()
    return replay(protocol, WALK, protocol.initial[0], [parse_step(protocol, name) for name in names])


@pytest.mark.skipif(not shutil.which("dot"), reason="needs Graphviz")
@pytest.mark.parametrize("name", DESIGNS)
def test_no_output_has_a_generated_name(name):
    load_design(name)
    options = "--invariant", "Fine", "--workers", "1"
    files = "--report", "report", "--sarif", "out.sarif", "--junit", "out.xml", "--summary", "out.md"
    reports = [tidegauge("check", "mine", *options), tidegauge("check", "mine", "--verbose", *options)]
    reports.append(tidegauge("gate", "mine", "--annotations", "github", *files, *options))
    assert [report.code for report in reports] == [1, 1, 1]
    (trace,) = map(str, Path("tidegauge-out/mine").glob("*Fine.json"))
    commands = [["explain", trace, "--full"], ["replay", trace], ["replay", trace, "--python"]]
    commands += [["export", trace, "-o", "-", "--format", form] for form in ("svg", "html", "mermaid")]
    commands += [["export", trace, "-o", "-", "--format", "dot", "--with", "choices", "--with", "messages"]]
    reports += [tidegauge("show", "mine", "ask"), tidegauge("simulate", "mine", "--walks", "20", "--workers", "1")]
    reports += [tidegauge(*command, "--spec", "mine") for command in commands]
    assert all(report.out for report in reports)
    # A graph also stores each state and action for programs, so only what Graphviz draws counts.
    graph = reports.pop().out
    texts = [report.out + report.err for report in reports]
    texts.append(subprocess.run(["dot", "-Tplain"], input=graph, capture_output=True, text=True, check=True).stdout)
    texts += [path.read_text("utf-8") for path in (*Path().glob("out.*"), *Path("report").glob("*.html"))]
    for text in texts:
        assert not [text[max(0, match.start() - 60) : match.end() + 20] for match in GENERATED.finditer(text)]


@pytest.mark.parametrize("seed", range(4))
def test_each_step_of_a_random_design_has_its_own_words(seed):
    bounds = TINY.replace("crashes = 1, losses = 1", "crashes = 3, losses = 3")
    protocol = load(write_machine_edits(seed, has_try=seed > 1), bounds).protocol()
    steps = [step for step in protocol.steps if "ask" in step.action and step.action != "ask_and_truncate"]
    names = [name_step(protocol, step) for step in steps]
    assert len({*names}) == len(names)
    generator = random.Random(seed)
    for step in generator.sample(steps, 5):
        assert parse_step(protocol, name_step(protocol, step)) is step
    texts = names
    state = protocol.initial[0]
    for _ in range(15):
        choices = [step for step in steps if enabled(step, state)] or [s for s in protocol.steps if enabled(s, state)]
        disabled = generator.choice([step for step in steps if step not in choices])
        texts.append(unmet_requirement(protocol, disabled, state))
        texts += [sentence(protocol, step, state, apply(protocol, step, state)) for step in choices]
        before, state = state, apply(protocol, generator.choice(choices), state)
        texts += map(str, differences(protocol, before, state))
    assert not [text for text in texts if GENERATED.search(text)]


def test_a_scenario_names_steps_in_either_way():
    words = ["the start of ask(me=A)", "put for ask(me=A)", "ask(me=A) after put"]
    stored = ["ask__await0_start(me=A)", "ask__await1_handle(m_sender=A)", "ask__await1_resume(me=A, m_receiver=A)"]
    tables = f"scenarios.words.steps = {words}\nscenarios.stored.steps = {stored}"
    in_words, as_stored = run_scenarios(load_design("call", tables))
    assert not in_words.failure
    assert in_words.trace.steps == as_stored.trace.steps


@pytest.mark.parametrize(
    ("step", "refused", "failure"),
    [
        ("the timeout of the put request in ask(me=A)", "put for ask(me=A)", "not refused"),
        ("the timeout of the put request in ask(me=A)", "put for ask(me=A), unanswered", "not refused"),
        ("lose_power(replica=A, kept=0)", "put for ask(me=A)", "tests no refusal"),
    ],
)
def test_a_request_is_refused_only_if_its_handler_refuses_it(step, refused, failure):
    table = f"[scenarios.late]\nsteps = {['the start of ask(me=A)', step]}\nrefused = {[refused]}"
    (result,) = run_scenarios(load_design("timeout", table))
    assert failure in result.failure


def test_a_state_that_breaks_a_lemma_shows_its_calls():
    trace = take(load_design("timeout"), "the start of ask(me=A)")
    assert "put(value=1)" in "".join(format_values_by_record(trace.protocol, *trace.states))


def test_an_equal_request_replaces_the_one_in_flight():
    spec = load_design("call")
    trace = take(spec, "the start of ask(me=A)", "ask(me=A)", "the start of ask(me=A)", "put for ask(me=A)")
    assert ["replaces" in text for text in trace.sentences()] == [False, False, True, False]
    flights = [flight for flight in follow(trace)[0] if flight.message.text == "put(value=1)"]
    assert [(flight.sent, flight.ended, flight.fate) for flight in flights] == [(1, 3, "replaced"), (3, 4, "received")]


def test_a_call_that_is_answered_at_once_has_its_arrows():
    trace = take(load_design("call"), "ask(me=A)")
    arrows = [(flight.message.sender, flight.message.receiver) for flight in follow(trace)[0] if flight.ended == 1]
    assert arrows == [("A", "Store"), ("Store", "A")]
    assert "put(value=1)" in trace.sentences()[0]


@pytest.mark.parametrize(
    ("name", "steps", "decisive_step"),
    [
        ("call", ["the start of ask(me=A)", "put for ask(me=A)", "ask(me=A)", "ask(me=A) after put"], 4),
        (
            "timeout",
            ["the start of ask(me=A)", "the timeout of the put request in ask(me=A)", "ask(me=A) after a timeout"],
            2,
        ),
    ],
)
def test_a_cause_singles_out_the_message_that_the_run_needs(name, steps, decisive_step):
    spec = load_design(name)
    (invariant,) = (invariant for invariant in spec.protocol().invariants if invariant.name == "Fine")
    cause = cause_of(replace(take(spec, *steps), predicate=invariant, _spec=spec))
    assert (cause.step, cause.steps) == (decisive_step, (decisive_step,))
    assert "own.c == 0" in cause.sentences[0]
    assert "put" in cause.title


def test_a_timeout_that_the_run_does_not_need_is_not_blamed():
    spec = load_design("timeout", invariant="state.store.a == 0")
    (invariant,) = (invariant for invariant in spec.protocol().invariants if invariant.name == "Fine")
    steps = ["the start of ask(me=A)", "the timeout of the put request in ask(me=A)", "put for ask(me=A), unanswered"]
    assert cause_of(replace(take(spec, *steps), predicate=invariant, _spec=spec)).steps == (3,)


def test_a_late_message_that_the_run_does_not_need_is_not_blamed():
    spec = load_design("call")
    (invariant,) = (invariant for invariant in spec.protocol().invariants if invariant.name == "Fine")
    steps = ["the start of ask(me=A)", "put for ask(me=A)", "the start of ask(me=B)", "ask(me=A)"]
    steps += ["put for ask(me=B)", "ask(me=A) after put"]
    assert cause_of(replace(take(spec, *steps), predicate=invariant, _spec=spec)).steps == (6,)
