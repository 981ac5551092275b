"""A design does not choose its disk or its network: a gate passes only what the spec declares."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import tidegauge
from reports import gate_outcome
from schedule import conclusion, instead_of
from typed_edits import CRASHES, WRITES, action, after, field, greeting, project

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.plans.recovery_phase import RECOVERY_PHASE
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.methods import recovery as methods
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.review.network.lost_messages import make_lossy_check
from tidegauge.checker.review.plan import FINDINGS
from tidegauge.checker.review.thresholds.longer_logs import search_longer_logs
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SpecError
from tidegauge.model.language.evaluate import evaluate

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "bounds = { replicas = 2, log_size = 1, records = 2, epochs = 3, crashes = 1, losses = 1 }\n"
OPTIONS = Options(workers=1)
LOSSY = "lossy = 1 if kept < len(own.log) else 0"
FLUSHES = (
    *field("Broker", "flushed: Offset"),
    *action("flush(replica: Replica)", "require(own.up)", "own.flushed = len(own.log)"),
)
KEEPS_FLUSHED = after(LOSSY, "require(kept >= own.flushed)")
LOWERS = after("own.log.truncate(offset)", "own.flushed = min(own.flushed, offset)")
SPARES_LEADERS = after(LOSSY, "require(own.leader != replica)")
FORGETS = after(CRASHES, 'reset(own, "flushed")')


def spec_of(edits, text="", bounds=TINY):
    return load_spec(project("", edits, f"{text}\n{bounds}"))


def world(edits):
    return FaultModel(spec_of(edits).protocol_source.pair())


def gate(*options):
    ended = tidegauge("gate", "mine", "--workers=1", "--json=-", *options)
    (result,) = json.loads(ended.out)["specs"]
    return ended.code, result


def concluded(spec):
    """As if the invariants were proved."""
    end = conclusion(spec, OPTIONS)
    end.main_outcome = replace(
        unfinished((), Stopped.SETTLED), invariants=(InvariantOutcome("Durability", Verdict.HOLDS),)
    )
    return end


# A broker that cannot crash


def blocked_crashes(spec):
    return list(concluded(spec).run_plan(FINDINGS[1:-2]).caveats)  # without the checks of shortcuts


BLOCKED = {
    "stale-offset": ((*FLUSHES, *KEEPS_FLUSHED), True),
    "lowered-offset": ((*FLUSHES, *KEEPS_FLUSHED, *LOWERS), False),
    "another-way-to-stop": (
        (
            *(*FLUSHES, *KEEPS_FLUSHED),
            *action("stop(replica: Replica)", "require(own.up, state.crashes_left > 0)", by="fault=True"),
            *after("require(own.up, state.crashes_left > 0)", "state.crashes_left -= 1", "own.up = False"),
        ),
        True,
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", BLOCKED)
def test_own_variables_that_rule_out_every_crash(case):
    edits, is_blocked = BLOCKED[case]
    found = [each.name for each in blocked_crashes(spec_of(edits))]
    assert found == (["any_crash"] if is_blocked else [])


def test_a_stronger_assumption_is_no_blocked_crash():
    pair = spec_of((*FLUSHES, *KEEPS_FLUSHED, *SPARES_LEADERS)).protocol_source.pair()
    assert [evaluate(each, pair.copy.initial[0]) for each in FaultModel(pair).crash_blocking_states().values()] == [
        False,
        False,
    ]


@pytest.mark.slow
def test_used_up_losses_block_no_crash():
    exact = (*FLUSHES, *LOWERS, *after(LOSSY, "require(kept == own.flushed)"))
    spec = spec_of(exact, bounds=TINY.replace("crashes = 1", "crashes = 2"))
    assert not [*blocked_crashes(spec)]


@pytest.mark.slow
@pytest.mark.parametrize(("names", "code"), [('"lose_power"', 1), ('"lose_power", "any_crash"', 0)])
def test_a_blocked_crash_has_a_name_of_its_own(names, code):
    bounds = TINY.replace("log_size = 1", "log_size = 2")
    spec_of((*FLUSHES, *KEEPS_FLUSHED), f'restricts = [{names}]\nprogress = []\ndurable = ["flushed"]', bounds)
    ended, result = gate("--invariant=Agreement")
    assert [each["name"] for each in result["findings"] if each["kind"] == "undeclared restriction"] == (
        ["any_crash"] if code else []
    )
    assert ended == code


# What a crash keeps

ON_DISK = {
    "kept": (FLUSHES, ["replicas.flushed"]),
    "reset": ((*FLUSHES, *FORGETS), []),
    "reset-but-read": ((*FLUSHES, *FORGETS, *KEEPS_FLUSHED), ["replicas.flushed"]),
    "of-the-controller": (field("Controller", "seen: bool"), []),
}


@pytest.mark.parametrize("case", ON_DISK)
def test_what_must_be_listed_as_durable(case):
    edits, names = ON_DISK[case]
    assert world(edits).durable_variables() == names


def test_the_verdict_says_what_a_crash_takes_for_the_disk():
    believed = (*FLUSHES, *field("Broker", "on_disk: Offset"), *after(LOSSY, "require(kept >= own.on_disk)"))
    last = world(believed).describe_assumptions("").split(", and that ")[-1]
    assert "on_disk" in last
    assert "flushed" not in last


@pytest.mark.parametrize(("names", "missing"), [("", 1), ('"replicas.flushed"', 0), ('"flushed"', 0)])
def test_a_durable_variable_is_declared(names, missing):
    found = design_of(spec_of(FLUSHES, f"durable = [{names}]")).caveats(FindingKind.UNDECLARED)
    assert len(found) == missing


@pytest.mark.parametrize("text", ["", "durable = []", "reliable = []"], ids=["no-list", "durable", "reliable"])
def test_an_undeclared_variable_fails_the_gate(text):
    outcome = unfinished((), Stopped.SETTLED)._with_findings(Finding(FindingKind.UNDECLARED, "text", "durable"))
    gated = gate_outcome(spec_of((), text), outcome)
    assert gated.exit_code == 1
    assert FindingKind.UNDECLARED in [finding.kind for finding in gated.surprises]


@pytest.mark.parametrize("text", ['durable = ["up"]', 'reliable = ["hello"]', 'durable = "flushed"'])
def test_a_list_names_only_what_the_machine_has(text):
    with pytest.raises(SpecError) as raised:
        spec_of(FLUSHES, text)
    assert raised.value.where.line == 2


@pytest.mark.slow
def test_a_new_project_has_both_lists():
    data = load_spec(project("")).document.data
    assert (data["durable"], data["reliable"]) == ([], [])


@pytest.mark.slow
def test_another_protocol_inherits_no_variable():
    project("")
    Path("mine/machine.toml").write_text('extends = "examples/flush-before-ack"\nprotocol = "machine.py"\n')
    assert "durable" not in load_spec("mine/machine.toml").document.data


# A message that must arrive


def recovery(edits, text="", bounds=TINY):
    """The verdict, and the kinds of the caveats that name `reliable`."""
    spec = spec_of(edits, text, bounds).changed(invariants=["Recoverability"])
    outcome = decided(spec, OPTIONS, SILENT, CHECK)
    return outcome.verdict, [each.kind for each in outcome._search_findings if each.name == "reliable"]


LOST = {
    "sent-once": (greeting(), "", [FindingKind.UNDECLARED]),
    "named-like-an-action": (greeting(name="power"), "", [FindingKind.UNDECLARED]),
    "declared": (greeting(), 'reliable = ["hello"]', []),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", LOST)
def test_a_stall_after_a_lost_message_is_no_violation(case):
    edits, text, caveats = LOST[case]
    assert recovery(edits, text) == (Verdict.HOLDS, caveats)


@pytest.mark.slow
def test_the_advice_on_a_lost_message_can_be_followed():
    spec = spec_of(greeting(), "reliable = []").changed(invariants=["Recoverability"])
    warning = gather_findings(spec, decided(spec, OPTIONS, SILENT, CHECK)).text(FindingKind.UNDECLARED)
    line = warning.partition("change mine/machine.toml:2 to ")[2].removesuffix(".")
    spec.path.write_text(spec.path.read_text().replace("reliable = []", line))
    declared = load_spec(spec.path).changed(invariants=["Recoverability"])
    assert line
    assert not gather_findings(declared, decided(declared, OPTIONS, SILENT, CHECK)).text(FindingKind.UNDECLARED)


@pytest.mark.slow
def test_a_right_design_needs_only_the_proof_with_losses(monkeypatch):
    proved, prove = [], methods._verify_candidate

    def noting(check, sketch):
        found = prove(check, sketch)
        proved.append(check.spec.protocol_source.lossy_kinds)
        return found

    monkeypatch.setattr(methods, "_verify_candidate", noting)
    assert recovery(greeting(is_resent=True)) == (Verdict.HOLDS, [])
    assert proved == [("hello",)]


def without_a_lossy_proof(monkeypatch, failure):
    prove = methods._verify_candidate

    def failing(check, sketch):
        if check.spec.protocol_source.lossy_kinds:
            raise failure
        return prove(check, sketch)

    monkeypatch.setattr(methods, "_verify_candidate", failing)
    return recovery(greeting(is_resent=True))


@pytest.mark.slow
def test_an_open_question_about_losses_is_a_warning(monkeypatch):
    assert without_a_lossy_proof(monkeypatch, RecoveryNotProved("it gave up")) == (
        Verdict.HOLDS,
        [FindingKind.LOSSES_OPEN],
    )


@pytest.mark.slow
def test_a_stall_without_a_loss_is_a_violation():
    never_noted = (*greeting(), "own.greeted.add(m.sender)", "pass")
    assert recovery(never_noted) == (Verdict.VIOLATED, [])


def in_longer_logs(edits):
    """What the samples with losses find, as if the first bounds were proved."""
    spec = spec_of(edits, bounds="bounds = { replicas = 2, min_insync = 1, crashes = 0, losses = 0 }")
    end = concluded(spec)
    end.recovery = check = RecoveryCheck(spec, OPTIONS, end.clock)
    check.lossy_check = make_lossy_check(check)
    check.adopted_proof = check.lossy_check.adopted_proof = InvariantOutcome("Recoverability", Verdict.HOLDS)
    return end.run_plan(RECOVERY_PHASE)


@pytest.mark.slow
def test_a_model_error_in_longer_logs_leaves_losses_unchecked(monkeypatch):
    instead_of(monkeypatch, search_longer_logs, lambda *_: None)  # as if the samples without losses had missed it
    ending = in_longer_logs((*greeting(is_resent=True), *after(WRITES, "assert len(own.log) < 3")))
    (finding,) = (caveat for caveat in ending.caveats if caveat.kind is FindingKind.UNDECLARED)
    assert "fails an assertion" in finding.text


@pytest.mark.slow
def test_losses_are_sampled_in_longer_logs():
    only_when_long = "require(follower in own.greeted)", "require(follower in own.greeted or len(own.log) < 4)"
    kinds = [each.kind for each in in_longer_logs((*greeting(), *only_when_long)).caveats]
    assert kinds == [FindingKind.UNDECLARED]


@pytest.mark.slow
def test_a_stall_that_is_found_there_and_needs_no_loss_is_a_violation(monkeypatch):
    instead_of(monkeypatch, search_longer_logs, lambda *_: None)  # as if the samples without losses had missed it
    found = in_longer_logs((*greeting(is_resent=True), *after(WRITES, "require(len(own.log) < 3)"))).recovery_verdict
    assert found.verdict is Verdict.VIOLATED
    assert [step.action for step in found.trace.steps if step.action.startswith("lose ")] == []


@pytest.mark.parametrize(("faults", "kinds"), [("", ["hello"]), (".lossy()", [])])
def test_the_verdict_names_the_messages_that_arrive(faults, kinds):
    found = world(greeting(faults))
    assert found.lossless_kinds() == kinds
    assert ("hello" in found.describe_assumptions("")) == bool(kinds)


@pytest.mark.slow
def test_the_gate_fails_on_a_message_that_must_arrive():
    spec_of(greeting(), 'restricts = ["propose_expansion"]\nreliable = []')
    code, result = gate("--invariant=Recoverability")
    assert code == 1
    assert "reliable" in [each["name"] for each in result["findings"] if each["kind"] == "undeclared assumption"]
