"""`--method auto` gives the verdicts of the complete search, and says how it reached them."""

import json
import re
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from tiny_protocols import cases, distances, never_refute, source, tiny
from unjudged import check, check_protocol

from tidegauge import check as check_from_python
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.analysis.shrink import shrink
from tidegauge.checker.commands.suite.stretch import list_raised_bounds
from tidegauge.checker.core.prove import rounds as _rounds
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault, SpecError, UsageError
from tidegauge.model.language.protocol import NO_DEADLOCK

pytestmark = pytest.mark.usefixtures("elsewhere")

AUTO = Options(method="auto")
COUNTER = "var n: Range(0, 9)\nvar x: Bool()\naction count: s.n < 8 -> s.n = s.n + 1\n"
SAFE = COUNTER + "invariant safe: ~s.x\n"
#: `x` is set only in a state that is unreachable, which no lemma says.
NOT_INDUCTIVE = SAFE + "action trip: s.n == 9 -> s.x = True\n"
#: Leaves the domain of `m`, if `n` gets that far.
JUMP = "var m: Range(0, 1)\naction jump: s.n == {} -> s.m = s.m + 1\n"
SMALL = {"replicas": 3, "log_size": 1, "records": 2, "epochs": 2, "crashes": 0, "losses": 0}


def results(outcome):
    return {each.name: each.method if each.verdict is Verdict.HOLDS else each.steps for each in outcome.invariants}


def written(text, more=""):
    Path("own.py").write_text(source(text))
    names = json.dumps(tiny(text).invariant_names)
    Path("own.toml").write_text(f'title = "t"\nprotocol = "own.py:tiny"\ninvariants = {names}\n{more}')
    return "own.toml"


def reported(*arguments):
    ended = tidegauge(*arguments, "--workers", "1", "--json", "out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    return ended, document


@pytest.mark.parametrize(
    ("text", "expected", "states"),
    cases(
        {
            "proved": (SAFE, {"Safe": "proof"}, 0),
            "not inductive": (NOT_INDUCTIVE, {"Safe": "search"}, 9),
            "with a lemma": (NOT_INDUCTIVE + "lemma low: s.n < 9", {"Safe": "proof"}, 0),
            "with a false lemma": (NOT_INDUCTIVE + "lemma low: s.n < 3", {"Safe": "search"}, 9),
            "violated": (SAFE + "invariant low: s.n < 3", {"Safe": "proof", "Low": 3}, 4),
            "two violated": (COUNTER + "invariant a: s.n < 5\ninvariant b: s.n < 3", {"A": 5, "B": 3}, 6),
            "witness": (SAFE + "witness far: s.n == 6", {"Safe": "proof"}, 7),
            "witness beyond": (COUNTER + "invariant low: s.n < 3\nwitness far: s.n == 6", {"Low": 3}, 7),
            "overflow not excluded": (SAFE + JUMP.format(9), {"Safe": "search"}, 9),
            "too wide for the solver": (SAFE + "var wide: Range(0, 5000)", {"Safe": "search"}, 9),
        }
    ),
)
def test_only_what_is_unproved_is_searched_and_only_until_it_is_met(text, expected, states):
    outcome = check_protocol(tiny(text), AUTO)
    assert (results(outcome), outcome.explored.distinct, outcome.reasons) == (expected, states, ())
    lengths = {each.name: each.steps for each in outcome.invariants if each.trace} | outcome.witnesses
    assert lengths == distances(tiny(text))


@pytest.mark.parametrize(
    "text",
    cases(
        {
            "unreachable witness": (SAFE + "witness never: s.n == 9",),
            "no step": ("var x: Bool()\naction a: s.x -> s.x = True\ninvariant safe: ~s.x",),
            "no change": ("var x: Bool()\naction a: s.x = False\ninvariant safe: ~s.x",),
        }
    ),
)
def test_a_proof_of_a_vacuous_model_is_inconclusive(text):
    outcome = check_protocol(tiny(text), AUTO)
    assert (outcome.verdict, outcome.reasons) == (Verdict.INCONCLUSIVE, check_protocol(tiny(text)).reasons)


@pytest.mark.parametrize("start", [0, 8])
def test_an_overflow_is_reported_although_the_invariant_is_inductive(start):
    with pytest.raises(ModelFault):
        check_protocol(tiny(SAFE + JUMP.format(start)), AUTO)


def test_deadlock_and_liveness_are_still_found():
    model = tiny(SAFE + "always_reachable home: s.n == 0")
    outcome = check_protocol(model.selecting(["Safe", NO_DEADLOCK, "Home"]), AUTO)
    assert results(outcome) == {"Safe": "proof", NO_DEADLOCK: 8, "Home": 1}
    assert outcome.explored.complete


def test_a_malformed_lemma_is_an_error_with_its_line_and_not_a_reason_to_search():
    spec = written(SAFE + "lemma broken: s.absent")
    ended = tidegauge("check", spec, "--method", "auto")
    assert (ended.code, "own.py:" in ended.err) == (2, True)
    assert tidegauge("check", spec, "--method", "search", "--workers", "1").code == 0


def test_shrink_knows_that_a_proved_invariant_is_not_violated():
    def refusal(text, options):
        with pytest.raises(UsageError) as error:
            shrink(load_spec(written(text)), options=options)
        return error.value.what

    assert refusal(SAFE, AUTO) == refusal(SAFE, Options()) != refusal(NOT_INDUCTIVE, replace(AUTO, depth=2))


def test_a_solver_that_gives_up_proves_nothing(monkeypatch):
    never_refute(monkeypatch)
    assert results(check_protocol(tiny(COUNTER + "invariant low: s.n < 4"), replace(AUTO, cache=False))) == {"Low": 4}


@pytest.mark.parametrize(
    ("more", "limit", "verdict"),
    [
        ("witness far: s.n == 6", {"depth": 3}, Verdict.INCONCLUSIVE),
        ("invariant low: s.n < 6", {"max_states": 3}, Verdict.INCONCLUSIVE),
        ("", {"max_states": 1}, Verdict.HOLDS),
    ],
)
def test_a_limit_leaves_the_proof_and_nothing_else(more, limit, verdict):
    outcome = check_protocol(tiny(SAFE + more), replace(AUTO, **limit))
    assert (outcome.verdict, results(outcome)["Safe"], results(outcome).get("Low")) == (verdict, "proof", None)


def test_ctrl_c_keeps_the_first_round_and_caches_nothing(monkeypatch):
    model = tiny(SAFE + "lemma off: ~s.x\ninvariant interrupted: s.n < 9")
    with monkeypatch.context() as patch:
        rounds = [_rounds.prove_inductive]

        def once(*arguments, **named):
            if not rounds:
                raise KeyboardInterrupt
            return rounds.pop()(*arguments, **named)

        patch.setattr(_rounds, "prove_inductive", once)
        outcome = check_protocol(model, AUTO)
    assert (outcome.verdict, outcome.was_interrupted) == (Verdict.INCONCLUSIVE, True)
    assert results(outcome) == {"Safe": "proof", "Interrupted": None}
    assert results(check_protocol(model, AUTO)) == {"Safe": "proof", "Interrupted": "proof"}


def test_a_cached_proof_is_used_only_for_the_same_steps_invariants_and_lemmas(monkeypatch):
    lemma = "lemma cached: s.n < 9\n"
    assert results(check_protocol(tiny(NOT_INDUCTIVE), AUTO)) == {"Safe": "search"}
    assert results(check_protocol(tiny(NOT_INDUCTIVE + lemma), AUTO)) == {"Safe": "proof"}
    for old, new, steps in (("s.n == 9", "s.n == 2", 3), ("~s.x", "s.n < 2", 2)):
        assert results(check_protocol(tiny(NOT_INDUCTIVE.replace(old, new) + lemma), AUTO)) == {"Safe": steps}
    monkeypatch.setattr(_rounds, "certificates", None)
    assert results(check_protocol(tiny(NOT_INDUCTIVE + lemma), AUTO)) == {"Safe": "proof"}


def test_an_expected_violation_is_searched_for_at_once_and_may_be_absent():
    outcome = check(load_spec(written(SAFE, "expect.Safe = { violated = 2 }")), AUTO)
    assert (results(outcome), outcome.explored.complete) == ({"Safe": "search"}, True)


@pytest.mark.parametrize(("at", "limit", "reached"), [(6, None, True), (9, None, False), (6, 3, None)])
def test_a_proved_invariant_is_exercised_or_not_or_inconclusive(at, limit, reached):
    model = tiny(SAFE + f"witness near: s.n == {at}")
    (near,), (safe,) = model.witnesses, model.invariants
    template = load_spec("kraft/kip-966").vocabulary().predicates["NoAcknowledgedLoss"].situations[0]
    safe = replace(safe, situations=(replace(template, formula=near.formula),))
    outcome = check_protocol(replace(model, invariants=(safe,), witnesses=()), replace(AUTO, depth=limit))
    (found,) = outcome.invariants
    assert (found.method, found.exercise and found.exercise.reached) == ("proof", reached)
    assert outcome.verdict is (Verdict.INCONCLUSIVE if limit else Verdict.HOLDS)


@pytest.mark.slow
def test_stored_traces_show_that_kafka_is_exercised_without_a_search():
    bounds = [part for name, value in SMALL.items() for part in (f"--{name.replace('_', '-')}", str(value))]
    ended, document = reported("check", "policies/truncation", *bounds, "--method", "auto")
    assert (ended.code, document["method"], document["explored"]["distinct"]) == (0, "auto", 0)
    assert {(each["method"], each["exercised"]) for each in document["invariants"].values()} == {("proof", True)}
    assert tidegauge("explain", document["witness_traces"]["RecordAcknowledged"]).code == 0
    with_one = check_from_python("policies/truncation", bounds={**SMALL, "records": 1}, method="auto")
    assert with_one.not_exercised == {"NoDivergenceBelowHighWatermark": "records"}
    assert (with_one.states, set(with_one.methods.values())) == (0, {"proof"})


def test_a_query_gets_a_shortest_trace():
    found = check_from_python(written(SAFE), invariants=["Safe"], reach="state.n == 4", method="auto")
    assert (found.holds, list(found.reached.values())) == (True, [4])
    assert check_from_python("own.toml", reach="state.n == 9", method="auto").verdict is Verdict.VIOLATED


def test_the_method_of_a_spec_is_the_default_of_every_command():
    spec = written(SAFE, 'method = "auto"\nexpect.Safe = "holds"')
    assert reported("check", spec)[1]["invariants"]["Safe"]["method"] == "proof"
    assert reported("compare", spec)[1]["results"][0]["explored"]["distinct"] == 0
    for command in ("check", "compare"):
        document = reported(command, spec, "--method", "search")[1]
        assert document.get("results", [document])[0]["explored"]["complete"]
    ended, document = reported("gate", spec)
    assert (ended.code, document["specs"][0]["result"]["explored"]["distinct"]) == (0, 0)


def test_an_unreachable_target_is_set_apart_from_the_verdict():
    ended = tidegauge("check", written(SAFE), "--method", "auto", "--invariant", "Safe", "--reach", "state.n == 9")
    assert (ended.code, "REACHED. state.n" in ended.out) == (1, True)


@pytest.mark.parametrize("more", ['method = "fast"', 'method = "auto"\nexpect.counts.depth = 9'])
def test_a_method_that_a_spec_cannot_have_is_refused_with_its_line(more):
    with pytest.raises(SpecError, match=r"own\.toml:4"):
        load_spec(written(SAFE, more))


def test_auto_does_not_inherit_counts():
    Path("child.toml").write_text('extends = "published/kip-320"\nmethod = "auto"')
    spec = load_spec("child.toml")
    assert (spec.counts, spec.exact_counts, spec.expect) == (None, False, load_spec("published/kip-320").expect)


@pytest.mark.parametrize("option", ["--coverage", "--symmetry=audit", "--checkpoint=kept", "--resume=kept"])
def test_options_of_the_complete_search_are_refused(option):
    ended = tidegauge("check", written(SAFE), "--method", "auto", option)
    assert (ended.code, option.partition("=")[0] in ended.err, Path("kept").exists()) == (2, True, False)


def test_an_unknown_method_is_refused():
    with pytest.raises(UsageError):
        check_from_python(tiny(SAFE), method="proof")


@pytest.mark.parametrize("above", [1, 4, 6])
def test_a_reduced_search_stops_early_too(above):
    text = COUNTER + "normaliser forget: s.x = False\naction flip: s.x = ~s.x\ninvariant low: s.n < 3"
    outcome = check_protocol(tiny(text), replace(AUTO, reduce_above=above))
    assert (results(outcome), outcome.explored.stopped, outcome.explored.depth) == ({"Low": 3}, Stopped.SETTLED, 4)


# --stretch

TOP = "var n: Range(0, 9)\nvar x: Bool()\naction count: s.n < top + 3 -> s.n = s.n + 1\ninvariant safe: ~s.x\n"


@pytest.mark.parametrize(
    ("more", "limit", "result", "code"),
    [
        ("", (), "proved", 0),
        ("action trip: s.n == 9 -> s.x = True", (), "searched", 0),
        ("action trip: s.n == 5 -> s.x = True", (), "changed", 1),
        ("action trip: s.n == 9 -> s.x = True", ("--depth", "5"), "unknown", 3),
        (JUMP.format(5), (), "unknown", 3),
        ("", ("--method", "search"), "searched", 0),
    ],
)
def test_stretch_says_what_became_of_each_verdict(more, limit, result, code):
    idle_actions = re.findall(r"action (\w+)", more)
    ended, document = reported("check", written(TOP + more, f"never_enabled = {idle_actions}"), "--stretch", *limit)
    (larger,) = document["stretch"]
    found = larger["invariants"]["Safe"]
    verdict = {0: "holds", 1: "violated", 3: "inconclusive"}[code]
    assert (ended.code, document["verdict"], larger["bounds"], found["result"]) == (code, verdict, {"top": 2}, result)
    assert (ended.out.startswith(f"own: {verdict.upper()}"), document["invariants"]["Safe"]["verdict"]) == (
        True,
        "holds",
    )
    assert bool(larger["reasons"]) == bool(document["doubts"]) == (result == "unknown")
    if result == "changed":
        assert found["steps"] == 6
        assert tidegauge(*ended.out.splitlines()[-1].split()[1:]).code == 0


@pytest.mark.parametrize(
    ("bounds", "records", "crashes", "alone"),
    [
        ({}, {"log_size": 3}, {"losses": 2}, [{"log_size": 3}]),
        ({"log_size": 1, "losses": 0}, {}, {}, [{"log_size": 2}, {"losses": 1}]),
    ],
)
def test_stretch_raises_each_bound_of_kafka_with_those_that_limit_it(bounds, records, crashes, alone):
    assert [changes for _, changes in list_raised_bounds(load_spec("policies/truncation").changed(bounds))] == [
        {"epochs": 4},
        {"records": 3, **records},
        {"crashes": 2, **crashes},
        {"replicas": 4},
        *alone,
    ]


@pytest.mark.slow
def test_stretch_finds_a_loss_that_needs_only_a_longer_log():
    chosen = ("--log-size=1", "--invariant=NoAcknowledgedLoss", "--max-states=300000", "--method=search")
    ended, document = reported("check", "brokers/kafka-7415-broken", *chosen, "--stretch")
    steps = {each["bound"]: each["invariants"]["NoAcknowledgedLoss"]["steps"] for each in document["stretch"]}
    assert (ended.code, steps["log_size"]) == (1, 13)


def test_a_violated_property_is_not_stretched():
    ended, document = reported("check", written(COUNTER + "invariant low: s.n < 3"), "--stretch")
    assert (ended.code, document["stretch"]) == (1, [])


@pytest.mark.parametrize("few", [slice(0, 1), slice(1, 2)], ids=["enough", "too few"])
def test_a_shortcut_spares_the_other_lemmas_only_if_it_is_enough(few):
    made = tiny(NOT_INDUCTIVE + "lemma low: (s.n < 9) & ~s.x\nlemma other: s.n < 3")
    staged = set()
    sources = tuple(lambda each=each: staged.add(each.name) or each for each in made.lemmas)
    made = replace(
        made, lemma_sources=sources, _further_lemmas=replace(made._further_lemmas, subsets={"Safe": sources[few]})
    )
    assert results(check_protocol(made, AUTO)) == {"Safe": "proof"}
    assert staged == ({"Low"} if few.start == 0 else {"Low", "Other"})
