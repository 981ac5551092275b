"""Proofs for all sizes of the Kafka model: what is proved, and above all what is not."""

import inspect
import json
import random
import re
from pathlib import Path

import pytest
from click.testing import CliRunner
from reports import certify_report
from shipped import KAFKA_SPECS, choose_covering_specs
from tiers import leave_out_of_ci
from unjudged import check

import tidegauge
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.cli.application import application
from tidegauge.checker.cli.certify import command
from tidegauge.checker.commands.suite.proofs import judge_proof
from tidegauge.checker.core.prove.all_sizes import goals, proof
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.decide.proofs.all_sizes import certify_all_sizes
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.decide.proofs.claims import certify_within_bounds
from tidegauge.checker.decide.proofs.request import choose_proof
from tidegauge.checker.kafka.bounds_table import KafkaBounds
from tidegauge.checker.options import Options
from tidegauge.checker.spec.load import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.errors import ModelError, ModelFault, SpecError, UsageError
from tidegauge.model.language.marks import Role
from tidegauge.model.language.staging import draft
from tidegauge.model.language.symbolic import Refused
from tidegauge.model.language.symbolic import draft as symbolic_draft
from tidegauge.model.study.assembly import replication
from tidegauge.model.study.staging import build

LOSS, DIVERGENCE = BOTH = ("NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark")
ONE = Options(workers=1)
HEAD = f'title = "Mine"\nvariant = "brokers/kip-320"\ninvariants = ["{LOSS}"]\nnever_enabled = ["fetch_out_of_range"]\n'
TWO = "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\n"


def written(folder, spec, code=""):
    (folder / "own.py").write_text(code, encoding="utf-8")
    (folder / "spec.toml").write_text(spec, encoding="utf-8")
    return str(folder / "spec.toml")


def with_rule(folder, condition):
    code = (
        f"from tidegauge.model.language import any_of\n\ndef ours(state, leader, min_insync):\n    return {condition}\n"
    )
    return written(folder, f'{HEAD}[features]\ncommit_allowed = "own.py:ours"\n{TWO}', code)


@pytest.fixture
def restaged():
    """For tests that change the shipped model."""
    build.staged_once.cache_clear()
    yield build.staged_once.cache_clear
    build.staged_once.cache_clear()


@pytest.mark.slow
def test_a_custom_rule_is_proved_and_cvc5_agrees_with_every_goal(tmp_path):
    import cvc5

    goals = []
    found = certify_all_sizes(load_spec(with_rule(tmp_path, "True")), ONE, on_refuted=goals.append)
    assert found.is_proved
    assert found.any_size == ("log_size", "records", "epochs")

    def answer(text):
        solver = cvc5.Solver(cvc5.TermManager())
        parser = cvc5.InputParser(solver)
        parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, text, "goal")
        answers = ""
        while not (each := parser.nextCommand()).isNull():
            answers += each.invoke(solver, parser.getSymbolManager())
        return answers.strip()

    assert len(goals) > 100
    assert not any("forall" in each for each in goals)
    assert {answer(each) for each in goals} == {"unsat"}
    assert answer(goals[-1][: goals[-1].rindex("(assert") // 2].rpartition("(assert")[0] + "(check-sat)") == "sat"


@pytest.mark.slow
@pytest.mark.parametrize("name", ["kraft/kip-966", "policies/truncation", "policies/truncation-on-fetch", "tutorial"])
@pytest.mark.parametrize("seed", [0, *leave_out_of_ci(range(1, 5))])
def test_both_invariants_are_proved_with_three_replicas(name, seed, tmp_path):
    features = {}
    if name == "tutorial":
        page = (Path(__file__).parents[3] / "docs/policies.md").read_text(encoding="utf-8")
        written(tmp_path, "", re.findall(r"/policy.py -->\n```python\n(.*?)```", page, flags=re.DOTALL)[1])
        name, features = "policies/truncation", {"truncation": str(tmp_path / "own.py")}
    assert certify_all_sizes(load_spec(name).changed({"replicas": 3}, features, BOTH), ONE, seed=seed).is_proved


@pytest.mark.outside_ci("kraft/kip-966", "releases/kafka-3.9", "releases/kafka-4.4")
@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "bounds", "invariants"),
    [
        pytest.param(*each, id=each[0])
        for each in (
            ("kraft/kip-966", {"replicas": 5, "min_insync": 3}, BOTH),
            ("releases/kafka-3.9", {}, [DIVERGENCE]),
            ("releases/kafka-4.4", {}, [DIVERGENCE]),
            ("releases/kafka-4.4-fixed", {}, [DIVERGENCE]),
        )
    ],
)
def test_the_other_proofs_of_the_manual(name, bounds, invariants):
    assert certify_all_sizes(load_spec(name).changed(bounds, invariants=invariants), ONE).is_proved


# Each of these loses every record, but only from some epoch, offset or crash on.
LATE = """
from tidegauge.model.language import where

def lose(state, when):
    for replica in state.replicas:
        own = state.replicas[replica]
        own.log.truncate(where(when, 0, own.log.length))
        own.high_watermark = where(when, 0, own.high_watermark)

def become_leader(state, replica):
    lose(state, state.replicas[replica].leader_epoch >= {start})

def commit(state, leader, offset):
    lose(state, offset >= {start})

def crash(state, replica, *, crashes):
    lose(state, crashes - state.crashes_left >= {start})

def install(model):
    model.on("{hook}", {hook})
"""


@pytest.mark.slow
@pytest.mark.parametrize("is_custom", [True, False], ids=["custom", "shipped"])
@pytest.mark.parametrize("hook", ["become_leader", "commit", "crash"])
def test_a_bug_that_begins_at_twenty_is_not_proved(hook, is_custom, tmp_path, monkeypatch, restaged):
    def planted(start):
        code, usual = LATE.format(start=start, hook=hook), replication.install
        if not is_custom:
            module = {"__name__": replication.__name__}
            exec(code, module)
            monkeypatch.undo()
            usual = replication.install
            monkeypatch.setattr(replication, "install", lambda model: (usual(model), module["install"](model)))
            restaged()
        head = HEAD.replace("brokers/kip-320", "kraft/kip-966") + 'mechanisms = ["own.py"]\n' * is_custom
        return load_spec(written(tmp_path, f"{head}{TWO}crashes = 1\nlosses = 1\nmin_insync = 2\n", code))

    assert check(planted(1).changed({"log_size": 2, "records": 2}), Options(fail_fast=True)).invariants[0].trace
    late = planted(20)
    assert certify(late, ONE, diagnose=False).is_proved
    found = certify_all_sizes(late, ONE)
    assert not found.is_proved
    assert found.stopped is None
    assert any(each.reason.startswith("not shown for all sizes") for each in found.lemmas)


def violated(spec):
    return [name for name, expected in spec.expect.items() if expected.steps is not None]


@pytest.mark.slow
@pytest.mark.parametrize("name", choose_covering_specs(filter(violated, KAFKA_SPECS)))
@pytest.mark.required("strong/policy-kip-101")
def test_no_expected_violation_is_proved(name, record_property):
    spec = load_spec(name)
    try:
        found = certify_all_sizes(spec.changed(invariants=violated(spec)), ONE, diagnose=False)
    except (ModelError, UsageError) as error:
        record_property("refused", error.what)
        assert isinstance(error, Refused | UsageError) or "all sizes" in error.what  # noqa: PT017  # either is no proof
    else:
        assert found.stopped is None
        assert not any(each.is_proved for each in found.invariants)


def without(monkeypatch, place):
    """The shipped model without the `require` or the assignment on one line, in both stagings."""

    def unless_there(usual):
        def call(*given, **more):
            frame = inspect.currentframe().f_back
            while "/model/language/" in frame.f_code.co_filename:
                frame = frame.f_back
            if (frame.f_code.co_filename, frame.f_lineno) != (place.file, place.line):
                usual(*given, **more)

        return call

    for kind, names in ((draft.Draft, ("require", "store")), (symbolic_draft.SymbolicDraft, ("require", "write"))):
        for name in names:
            monkeypatch.setattr(kind, name, unless_there(getattr(kind, name)))


def mutant(seed, monkeypatch, restaged):
    """The spec, and the names of the actions that lose a line in it."""
    spec = load_spec("kraft/kip-966").changed({"records": 2, "epochs": 3, "crashes": 1})
    original = spec.protocol()
    lines = {(part.place, step.action) for step in original.steps for part in (*step.guard, *step.updates)}
    places = sorted({place for place, _ in lines}, key=str)
    random.Random(1).shuffle(places)
    for place in (places[seed], places[-1]):  # a line may have no effect
        monkeypatch.undo()
        without(monkeypatch, place)
        restaged()
        if spec.protocol().content_hash != original.content_hash:
            return spec, {action for there, action in lines if there == place}
    pytest.fail("no mutant")


def assert_z3_proves_no_false_goal(spec, actions, monkeypatch):
    """A proof stops at small bounds if it fails there. Here z3 gets the false goals too. Returns their number."""
    follows, false = goals.GoalProver._search_for_proof, []

    def checked(self, goal, name):
        if self._minimise_premises(goal, self._candidate_premises(goal), set()) is not None:
            return True
        false.append(goal)
        assert not follows(self, goal, name)
        return False

    monkeypatch.setattr(goals.GoalProver, "_search_for_proof", checked)
    monkeypatch.setattr(goals.GoalProver, "_select_premises", lambda *_: [])
    monkeypatch.setattr(goals, "MAX_ROUNDS", 15)
    spec = spec.changed(KafkaBounds.SMALL)
    form, _ = symbolic_form(spec, {"replicas", "min_insync"})
    finite = EncodingPair(System(form), spec.full_protocol(), spec.all_bounds())
    lemmas = [form.predicate(each) for each in form.functions if each.role is Role.LEMMA]
    induction = proof.Induction(finite, SolverContext(), lemmas, symmetry=True)
    induction.steps = [step for step in induction.steps if step.action.name in actions]
    assert bool(list(induction.failures(SILENT))) == bool(false)
    return len(false)


@pytest.mark.slow
def test_z3_proves_no_goal_that_the_re_election_loss_makes_false(monkeypatch):
    spec = load_spec("kraft/kip-966").changed({"replicas": 2}, {"positions": "kept"})
    assert assert_z3_proves_no_false_goal(spec, {"become_leader"}, monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(50))
@pytest.mark.required("0")
def test_nothing_that_a_mutant_violates_is_proved(seed, monkeypatch, restaged, record_property):
    try:
        spec, actions = mutant(seed, monkeypatch, restaged)
    except ModelError:
        with pytest.raises(ModelError):
            certify_all_sizes(load_spec("kraft/kip-966"), ONE, diagnose=False)
        return
    try:
        outcome = check(spec, Options(max_states=100_000, symmetry="off", workers=1))
    except ModelFault:
        assert not certify_all_sizes(spec, ONE, diagnose=False).in_domains
    else:
        if false := [each.name for each in outcome.invariants if each.trace]:
            record_property("violated", len(false))
            found = certify_all_sizes(spec.changed(invariants=false), ONE, diagnose=False)
            assert not any(each.is_proved for each in found.invariants)
    record_property("false goals", assert_z3_proves_no_false_goal(spec, actions, monkeypatch))


@pytest.mark.slow
def test_code_that_needs_a_bound_is_refused_with_its_line_and_works_elsewhere(tmp_path):
    spec = with_rule(tmp_path, "len(list(state.requests)) < 20")
    assert load_spec(spec).protocol().steps
    with pytest.raises(Refused) as refused:
        tidegauge.certify(spec, all_sizes=True)
    assert (Path(refused.value.where.file).name, refused.value.where.line) == ("own.py", 4)


def electing(folder, variant, outside):
    code = f"""from tidegauge.model.language import all_of, copy_of

def ours(state, replica):
    quorum = state.quorum
    return ~quorum.fenced.has(replica) & (quorum.isr.has(replica) | quorum.isr.is_empty & {outside})
"""
    features = '[features]\nelection = "own.py:ours"\npositions = "reset"\n'
    head = HEAD.replace("brokers/kip-320", variant)
    return load_spec(written(folder, f"{head}{features}{TWO}crashes = 1\nlosses = 1\nmin_insync = 2\n", code))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("variant", "outside", "is_proved"),
    [
        ("kraft/kip-966", "quorum.eligible.has(replica)", True),
        ("kraft/kafka-3", "False", False),  # the last member stays in the ISR, whatever it has lost
        ("kraft/kafka-3", "True", False),
        ("kraft/kip-966", "quorum.eligible.has(replica) & (quorum.leader_epoch > 1)", True),
        ("kraft/kip-966", "(state.replicas[replica].log.length > 1)", False),
    ],
)
def test_a_custom_election_rule_is_proved_unless_a_search_violates_it(variant, outside, is_proved, tmp_path):
    spec = electing(tmp_path, variant, outside)
    assert certify_all_sizes(spec, ONE, diagnose=False).is_proved is is_proved
    larger = spec.changed({"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2})
    assert (check(larger, Options(workers=1, fail_fast=True)).invariants[0].trace is None) is is_proved


@pytest.mark.parametrize(
    ("variant", "outside"),
    [
        ("kraft/kip-966", "(quorum.leader_epoch > 20)"),
        ("kraft/kafka-3", "state.replicas[replica].log.is_empty"),
        ("kraft/kafka-3", "(state.next_record >= state.next_record + 3)"),  # a search sees False below 3 records
        ("kraft/kip-966", "(state.next_epoch == state.next_epoch + 20)"),
        ("kraft/kip-966", "(copy_of(quorum).leader_epoch - copy_of(quorum).leader_epoch > 20)"),
    ],
)
def test_an_election_rule_whose_kind_depends_on_the_bounds_is_refused(variant, outside, tmp_path):
    with pytest.raises(ModelError) as refused:
        symbolic_form(electing(tmp_path, variant, outside))[0].actions()
    assert Path(refused.value.where.file).name == "own.py"


def test_an_election_rule_may_loop_over_replicas(tmp_path):
    spec = electing(tmp_path, "kraft/kafka-3", "all_of(each.up for each in state.replicas.values())")
    assert "elect_when_possible" in {each.name for each in symbolic_form(spec)[0].actions()}


def test_a_bound_in_the_guard_of_an_election_rule_is_refused(tmp_path):
    (tmp_path / "guard.py").write_text(
        """from tidegauge.model.language import require

def install(model):
    def guarded(follows):
        def rule(state, replica):
            require(~state.quorum.isr.is_empty | (model.bounds.epochs > 5))
            return follows(state, replica)
        return rule
    model.wrap("succession.follows", guarded)
    model.replace("QuietMeansLed")
    model.replace("LedIfPossible")
    model.replace("ReplicasRejoin")
    model.replace("AcknowledgedIsReadable")
""",
        encoding="utf-8",
    )
    electing(tmp_path, "kraft/kafka-3", "True")
    path = tmp_path / "spec.toml"
    path.write_text('mechanisms = ["guard.py"]\n' + path.read_text(encoding="utf-8"), encoding="utf-8")
    with pytest.raises(ModelError, match="depend on the bounds"):
        symbolic_form(load_spec(str(path)))[0].actions()


@pytest.mark.slow
def test_a_rule_that_tells_the_stagings_apart_fails_the_audit(tmp_path):
    with pytest.raises(ModelError, match="advance_high_watermark"):
        tidegauge.certify(with_rule(tmp_path, "'.symbolic.' not in type(state).__module__"), all_sizes=True)


SEGMENTS = """from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Bool, Map, action, any_of, copy_of, invariant, require

@action
def begin_read(state, replica: Replica):
    state.reading[replica] = True

@action
def roll_segment(state, leader: Replica):
    log = state.replicas[leader].log
    require(log.length >= len("four"))
    pending = copy_of(state.reading.values())
    for replica in state.reading:
        state.reading[replica] = False
    state.cancelled = any_of(pending) & ({})

@invariant
def no_read_is_cancelled(state):
    return ~state.cancelled

def install(model):
    model.variables(reading=Map(model.replica, Bool()), cancelled=Bool())
    model.add(begin_read, roll_segment, no_read_is_cancelled)
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cancelled", "error"),
    [("True", ""), ("log[-1].epoch > log.last.epoch", "offset"), ("isinstance(log.capacity, int)", "same")],
)
def test_custom_code_behind_a_threshold_is_not_proved_by_mistake(cancelled, error, tmp_path):
    head = f'mechanisms = ["own.py"]\n{HEAD.replace(LOSS, "NoReadIsCancelled")}{TWO}'
    spec = load_spec(written(tmp_path, head, SEGMENTS.format(cancelled)))
    if error:
        with pytest.raises(ModelError, match=error):
            certify_all_sizes(spec, ONE, diagnose=False)
    else:
        assert not certify_all_sizes(spec, ONE, diagnose=False).is_proved


def invoke_certify(arguments, **settings):
    """Click keeps a command's first help option, so other settings here would change the help in later tests."""
    return CliRunner().invoke(command, arguments, **application.context_settings, **settings)


@pytest.mark.slow
def test_a_failed_proof_names_the_replicas_and_what_is_lifted(tmp_path):
    """The published models have no lemmas."""
    head = 'title = "Mine"\nvariant = "published/kip-320"\ninvariants = ["StrongIsr"]\n'
    spec = written(tmp_path, f"{head}{TWO}[certify]\nall_sizes = true\n")
    options = ["--workers", "1", "--max-states", "100", "--json", str(tmp_path / "out.json")]
    result = invoke_certify([spec, *options])
    document = json.loads((tmp_path / "out.json").read_text(encoding="utf-8"))
    assert "for all sizes with 2 replicas" in " ".join(result.output.split())
    assert (document["proved"], document["all_sizes"]) == (False, ["log_size", "records", "epochs"])
    finding = judge_proof(load_spec(spec), Options(cache=False))
    assert finding.is_inconclusive
    assert "any log size" in finding.text


@pytest.mark.slow("kraft/kip-966-bounds1-False")
@pytest.mark.parametrize(
    ("name", "bounds", "is_lifted"),
    [
        ("kraft/kip-966", {}, True),
        ("kraft/kip-966", {"crashes": 2}, False),
        ("releases/kafka-4.4-fixed", {}, False),
        ("releases/kafka-4.4-fixed", {"crashes": "unbounded"}, True),
    ],
)
def test_a_fixed_number_of_crashes_is_in_the_headline(name, bounds, is_lifted):
    subject, prove = choose_proof(load_spec(name), True, bounds)
    found = prove(subject.changed(bounds), Options(workers=1, time_limit=0.001))
    assert ("crashes" in found.any_size) is is_lifted
    assert ("crash" not in certify_report(found, 999)[0].text) is is_lifted


def test_the_command_lifts_a_fixed_count_if_asked(tmp_path):
    options = ["--all-sizes", "--crashes", "unbounded", "--time-limit", "0.1s", "--json", str(tmp_path / "out.json")]
    invoke_certify(["releases/kafka-4.4-fixed", *options], prog_name="certify")
    assert "crashes" in json.loads((tmp_path / "out.json").read_text(encoding="utf-8"))["all_sizes"]


def test_a_size_among_the_settings_is_not_lifted():
    with pytest.raises(UsageError, match="epochs"):
        tidegauge.certify("kraft/kip-966", all_sizes=True, features={"epochs": "5"}, time_limit=0.001)
    result = invoke_certify(["kraft/kip-966", "--all-sizes", "--set", "epochs=5", "--time-limit", "0.1s"])
    assert isinstance(result.exception, UsageError)


def test_the_table_chooses_the_proof(tmp_path):
    def chosen(table, all_sizes=False, **bounds):
        subject, prove = choose_proof(load_spec(written(tmp_path, f"{HEAD}{TWO}[certify]\n{table}")), all_sizes, bounds)
        return prove.args[0] is not certify_within_bounds, subject.all_bounds()["replicas"]

    assert chosen("all_sizes = true\nbounds = { replicas = 3 }") == (True, 3)
    assert chosen("all_sizes = true", epochs=5) == (False, 2)
    assert chosen(f'all_sizes = ["{LOSS}"]') == (False, 2)
    assert chosen("", all_sizes=True) == (True, 2)
    for table in (
        'fixed = ["crashes"]',
        'all_sizes = true\nfixed = ["epochs"]',
        "all_sizes = 1",
        'all_sizes = ["Nothing"]',
        "all_sizes = true\nbounds = { epochs = 3 }",
    ):
        with pytest.raises(SpecError):
            chosen(table)
    with pytest.raises(UsageError):
        tidegauge.certify("kraft/kip-966", bounds={"epochs": 5}, all_sizes=True)
    assert invoke_certify(["kraft/kip-966", "--all-sizes", "--set", "epochs=5"]).exception.exit_code == 2
