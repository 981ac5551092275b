"""Each command finds a deep bug, learns a proof, or says where the proof fails."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from schedule import instead_of, with_budgets
from tiny_protocols import source, tiny

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.processes import WorkResult
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.command import GATE
from tidegauge.checker.core.result.certify import diagnosis
from tidegauge.checker.decide.check import decided
from tidegauge.checker.heuristics.learn.learner import Learner
from tidegauge.checker.heuristics.learn.lemmas import pack_lemmas
from tidegauge.checker.heuristics.width.search import WidthSearch
from tidegauge.checker.methods import action_coverage, known_runs, learning, searches
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

#: A million states, of which the searches below see few.
PAD = "var pad: Set(Range(0, 19))\naction grow(k: Range(0, 19)): s.pad.add(k)\n"
RIGHT = """var end sent acked: Range(0, 9)
action write: s.end < 9 -> s.end = s.end + 1
action send: s.sent = s.end
action ack: s.acked = s.sent
invariant safe: s.acked <= s.end
"""
#: Violated in 12 steps.
WRONG = RIGHT + "action cut: s.sent == 9, s.acked == 0 -> s.end = 8\n"
FEW = "--max-states=200"


@pytest.fixture(autouse=True)
def _small_budgets(tmp_path, monkeypatch):
    with_budgets(monkeypatch, SHORT_SEARCH_STATES=100)
    monkeypatch.setattr(diagnosis, "SMALL_SEARCH", 100)
    # Nothing that another test has learned is recalled.
    monkeypatch.setattr(learning, "code_hash", lambda _: str(tmp_path))


def written(text, more='expect.Safe = "holds"'):
    Path("own.py").write_text(source(text))
    Path("own.toml").write_text(
        f'title = "t"\nprotocol = "own.py:tiny"\ninvariants = ["Safe"]\nmethod = "auto"\n{more}\n'
    )
    return "own.toml"


def reported(*arguments):
    ended = tidegauge(*arguments, "--workers=1", "--json=out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    return ended, document


@pytest.mark.slow
@pytest.mark.parametrize("command", [["check"], ["check", "--method=quick"], ["certify"]], ids=" ".join)
def test_a_right_design_is_proved_and_the_second_run_learns_nothing(command, monkeypatch):
    first, document = reported(*command, written(PAD + RIGHT), FEW)
    monkeypatch.setattr(Learner, "advance", None)
    second, again = reported(*command, "own.toml", FEW, "--verbose")
    assert (first.code, second.code, again["learned_lemmas"]) == (0, 0, document["learned_lemmas"])
    assert again["learned_lemmas"] > 0
    assert "learned" in second.out


@pytest.mark.slow
def test_a_limit_while_learning_keeps_the_time_of_earlier_searches(monkeypatch):
    def out_of_memory(*_):
        raise LimitReached(Stopped.MEMORY_LIMIT, "learning lemmas")

    monkeypatch.setattr(Learner, "advance", out_of_memory)
    outcome = decided(load_spec(written(PAD + RIGHT)), replace(DEFAULTS, max_states=200), SILENT, GATE)
    assert (outcome.explored.stopped, "searching" in outcome.phases) == (Stopped.MEMORY_LIMIT, True)
    ended = tidegauge("check", "own.toml", "--workers=1", FEW)
    assert (ended.code, "--scratch" in ended.out) == (3, False)


def test_a_small_model_is_simply_searched():
    _, document = reported("check", written(RIGHT))
    assert (document["explored"]["complete"], "learned_lemmas" in document) == (True, False)


@pytest.mark.slow
def test_after_an_edit_the_earlier_lemmas_are_guesses_and_no_more(monkeypatch):
    assert tidegauge("certify", written(RIGHT)).code == 0
    guesses, begin = [], Learner.__init__
    monkeypatch.setattr(Learner, "__init__", lambda *given: guesses.append(given[-1]) or begin(*given))
    assert tidegauge("certify", written(RIGHT + "action back: s.sent = 0")).code == 0
    assert guesses[0]["new"]
    assert tidegauge("certify", written(WRONG)).code == 3


@pytest.mark.parametrize("command", ["check", "certify"])
@pytest.mark.parametrize("lemma", ["s.sent <= s.end", "s.end < 9", "s.end > 9 + s.sent - s.acked"])
def test_false_lemmas_from_the_learner_and_the_store_prove_nothing(command, lemma, monkeypatch):
    model = tiny(f"{PAD}{WRONG}lemma planted: {lemma}\nlemma true_at_first: s.sent <= s.end")
    planted = pack_lemmas(model, [[each.expr] for each in model.lemmas])
    monkeypatch.setattr("tidegauge.checker.heuristics.width.search.WidthSearch.advance", lambda *_, **__: None)
    monkeypatch.setattr(Learner, "advance", lambda *_: planted)
    monkeypatch.setattr(learning, "recall", lambda *_: planted.stored)
    ended, document = reported(command, written(PAD + WRONG), FEW)
    assert (ended.code, document.get("learned_lemmas", 0)) == (3, 0)


@pytest.mark.slow
def test_learned_lemmas_do_not_hide_a_model_error(monkeypatch):
    text = PAD + RIGHT + "action over: s.acked == 9 -> s.end = s.end + 1\n"
    model = tiny(text + "lemma planted: s.sent <= s.end")
    monkeypatch.setattr("tidegauge.checker.heuristics.width.search.WidthSearch.advance", lambda *_, **__: None)
    monkeypatch.setattr(Learner, "advance", lambda *_: pack_lemmas(model, [[model.lemmas[0].expr]]))
    assert [tidegauge(each, written(text), FEW).code for each in ("check", "certify")] == [3, 3]


@pytest.mark.slow
def test_a_sample_of_the_learner_becomes_a_counterexample(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.heuristics.width.search.WidthSearch.advance", lambda *_, **__: None)
    ended, document = reported("check", written(PAD + WRONG), "--method=quick", FEW)
    assert (ended.code, document["invariants"]["Safe"]["steps"]) == (1, 12)


@pytest.mark.slow
def test_certify_refutes_what_check_refutes():
    ended, document = reported("certify", written(PAD + WRONG))
    assert (ended.code, document["invariants"][0]["status"], document["invariants"][0]["false_after"]) == (
        3,
        "false",
        12,
    )
    assert tidegauge(*document["check_command"].split()[1:], FEW).code == 1


def test_certify_names_an_action_that_never_runs():
    ended, document = reported("certify", written(RIGHT + "action dead: s.acked > s.end -> s.end = 0"))
    assert (ended.code, document["never_enabled"], "dead" in ended.out.partition("\n\n")[0]) == (0, ["dead"], True)


def test_an_inconclusive_check_shows_the_failed_step_cold_and_warm():
    for _ in range(2):
        ended, document = reported("check", written(PAD + RIGHT), "--max-states=50")
        assert (ended.code, document["counterexample_to_induction"]["action"]) == (3, "ack")
        assert "ack()" in ended.out.partition("\n\n")[0]


def test_the_failed_step_is_shown_before_the_long_work_and_after_ctrl_c(monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    instead_of(monkeypatch, searches.try_remainder, interrupt)
    ended, document = reported("check", written(PAD + RIGHT))
    assert (ended.code, "ack()" in ended.err, "ack()" in document["induction_failure"]) == (3, True, True)


@pytest.mark.slow
def test_auto_marks_a_sampled_trace_and_comparisons_do_not_use_it():
    ended, document = reported("check", written(PAD + WRONG), FEW)
    assert (ended.code, document["invariants"]["Safe"]["shortest"]) == (1, False)
    assert reported("compare", "own.toml", FEW)[1]["results"][0]["invariants"]["Safe"]["steps"] is None


def test_auto_goes_on_to_a_shortest_trace(monkeypatch):
    with_budgets(monkeypatch, TRIAL_BFS=101)
    found = reported("check", written(WRONG))[1]
    assert (found["invariants"]["Safe"]["method"], found["slices"]["states"] > 0) == ("search", True)


def in_this_process(work, pieces, _stopped, done, *_):
    for number, (spec, options) in enumerate(pieces):
        done(number, WorkResult(work(spec, replace(options, max_states=200))))


def test_a_sampled_trace_fails_the_gate_but_decides_no_length(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.commands.suite.gate.side_by_side", in_this_process)
    for expected, code in (('expect.Safe = "holds"', 1), ("expect.Safe.violated = 12", 3), ("", 3)):
        before = Path(written(PAD + WRONG, expected)).read_text()
        assert (tidegauge("gate", "own.toml", "--update", "--yes").code, Path("own.toml").read_text()) == (code, before)


def test_a_deep_witness_is_found_by_width_search():
    spec = written(PAD + RIGHT + "lemma l: s.sent <= s.end\nwitness all: s.acked == 9", 'reachable = ["All"]')
    ended, document = reported("check", spec, FEW)
    assert (ended.code, document["witnesses"]) == (0, {"All": 11})


def test_a_witness_is_also_found_when_the_store_spares_the_first_search(monkeypatch):
    monkeypatch.setattr(budgets, "PROOF_SCALE", 1)
    with_budgets(monkeypatch, SINGLE_SAMPLE=0)
    spec = written(PAD + RIGHT + "lemma l: s.sent <= s.end\nwitness most: s.acked == 8", 'reachable = ["Most"]')
    assert [reported("check", spec, FEW, "--method=quick")[1]["witnesses"] for _ in range(2)] == [{"Most": 10}] * 2


@pytest.mark.slow
def test_a_sampled_model_error_is_named_and_ends_the_turns(monkeypatch):
    monkeypatch.setattr(Learner, "advance", None)
    spec = written(PAD + RIGHT + "action over: s.acked == 9 -> s.end = s.end + 1")
    for method in ("auto", "quick"):
        ended = tidegauge("check", spec, FEW, f"--method={method}")
        assert ended.code == 2
        assert "It happens after 12 steps" in ended.err
        assert tidegauge("replay", spec).code == 0


@pytest.mark.slow
def test_an_expected_violation_is_found_although_sampling_meets_a_model_error(monkeypatch):
    advance = WidthSearch.advance  # below, it seeks only an action that never runs, and so misses the violation
    monkeypatch.setattr(WidthSearch, "advance", lambda self, *_, **__: advance(self, 5000, (), actions=["none"]))
    design = """var a b c: Range(0, 15)
action add_a: s.a = s.a + 1
action add_b: s.b < 15 -> s.b = s.b + 1
action add_c: s.c < 15 -> s.c = s.c + 1
invariant safe: (s.a != 4) | (s.b != 4) | (s.c != 4)
"""
    spec = Path(written(design, "expect.Safe = { violated = 12 }"))
    spec.write_text(spec.read_text().replace("auto", "quick"))
    with_budgets(monkeypatch, TRIAL_BFS=100, MAX_AFFORDABLE_BFS=100)
    assert tidegauge("check", str(spec), "--workers=1").code == 1
    assert tidegauge("gate", str(spec), "--workers=1").code == 0


@pytest.mark.parametrize("option", ["--stretch", "--threats"])
def test_an_analysis_keeps_a_sampled_counterexample(option):
    assert reported("check", written(PAD + WRONG), FEW, option)[0].code == 1


def test_certify_learns_despite_an_outdated_expectation():
    assert tidegauge("certify", written(RIGHT, "expect.Safe.violated = 3")).code == 0


@pytest.mark.parametrize("guard", ["s.acked > s.end", "s.even == 3"], ids=["by the lemmas", "by a search"])
@pytest.mark.parametrize("declared", [[], ["dead"]])
def test_a_learned_proof_still_decides_a_dead_action(guard, declared, monkeypatch):
    with_budgets(monkeypatch, DEAD_ACTION_LEARNING=0, TRIAL_BFS=101, SINGLE_SAMPLE=101)
    monkeypatch.setattr(action_coverage, "MAX_BFS_STATES", 101)
    more = f"var even: Range(0, 3)\naction two: s.even < 2 -> s.even = s.even + 2\naction dead: {guard} -> s.even = 0"
    outcome = decided(load_spec(written(RIGHT + more, f"never_enabled = {declared}")), DEFAULTS, SILENT, GATE)
    assert (outcome.never_enabled, outcome._unseen, outcome._account.learned > 0) == (("dead",), (), True)


@pytest.mark.slow("learned-check-3-dead0", "learned-certify-3-dead0", "written-check-3-dead0")
@pytest.mark.parametrize(("even", "dead"), [(3, ["rare"]), (2, [])])
@pytest.mark.parametrize("command", ["check", "certify"])
@pytest.mark.parametrize("lemma", ["", "lemma l: s.sent <= s.end\n"], ids=["learned", "written"])
def test_learning_decides_an_action_that_no_search_reaches(lemma, command, even, dead, monkeypatch):
    monkeypatch.setattr(
        action_coverage,
        "_cover_by_search",
        lambda check, *_: [check.make_coverage_evidence(["grow", "write", "send", "ack", "two"])],
    )
    more = "var even: Range(0, 3)\naction two: s.even < 2, s.acked == 9 -> s.even = s.even + 2\n"
    spec = written(f"{PAD}{RIGHT}{lemma}{more}action rare: s.even == {even} -> s.even = 0")
    for _ in range(2):
        ended, document = reported(command, spec, FEW)
        assert (document.get("never_enabled", []), "not seen" in ended.unwrapped) == (dead, False)
        assert ended.code == (1 if dead and command == "check" else 0)
        monkeypatch.setattr(Learner, "advance", None)
        if lemma and not dead:  # then no stored lemma is to be confirmed
            monkeypatch.setattr(learning.InductionAttempt, "ensure_certificate", None)


@pytest.mark.slow
def test_a_gate_is_inconclusive_if_learning_leaves_an_action_open(monkeypatch):
    with_budgets(monkeypatch, DEAD_ACTION_LEARNING=0)
    monkeypatch.setattr(
        action_coverage,
        "_cover_by_search",
        lambda check, *_: [check.make_coverage_evidence(["grow", "write", "send", "ack", "two"])],
    )
    monkeypatch.setattr("tidegauge.checker.commands.suite.gate.side_by_side", in_this_process)
    more = (
        "var even: Range(0, 3)\naction two: s.even < 2 -> s.even = s.even + 2\naction dead: s.even == 3 -> s.even = 0"
    )
    assert tidegauge("gate", written(PAD + RIGHT + more)).code == 3


def test_a_search_decides_it_cold_and_warm_beside_an_expected_violation(monkeypatch):
    with_budgets(monkeypatch, DEAD_ACTION_LEARNING=0, TRIAL_BFS=400, MAX_AFFORDABLE_BFS=9)
    monkeypatch.setattr(action_coverage, "MAX_BFS_STATES", 9)
    more = "var e: Range(0, 7)\naction two: s.e < 6 -> s.e = s.e + 2\naction dead: s.e == 7 -> s.e = 0\n"
    path = Path(written(f"{RIGHT}{more}invariant low: s.end < 8", "expect.Low.violated = 8"))
    path.write_text(path.read_text().replace('["Safe"]', '["Safe", "Low"]'))
    for _ in range(2):
        outcome = decided(load_spec(path), DEFAULTS, SILENT, GATE)
        assert (outcome.never_enabled, outcome._account.learned > 0) == (("dead",), True)


RUN = [*["write()"] * 9, "send()", "cut()", "ack()"]


@pytest.mark.parametrize("is_listed", [True, False])
def test_a_known_run_is_replayed_first_after_a_change(is_listed, monkeypatch):
    listed = ["gone()", "grow(k=1)", *RUN]
    monkeypatch.setattr(known_runs, "_list_runs", lambda _: () if is_listed else (RUN,))
    spec = written(PAD + WRONG, f"expect.Safe.violated_by = {listed}" * is_listed)
    ended, document = reported("check", spec, "--set=top=2", "--method=quick")
    found = document["invariants"]["Safe"]
    assert (ended.code, found["steps"], found["shortest"], document["explored"]["distinct"]) == (1, 12, False, 0)
    assert tidegauge("check", spec, "--method=quick", "--depth=2").code == 3
