"""A new machine is decided for all sizes, or else within bounds that its spec must accept."""

import json
import shlex
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import allow_memory, tidegauge
from schedule import instead_of, ran, skip_later_searches
from source_tree import ROOT
from typed_edits import COMMITS, JOINS, WRITES, after, field, project, redesign

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import CHECK, GATE
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.commands.suite.result_cache import keep, recalled
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.checker.core.result.outcome import InvariantOutcome, unfinished
from tidegauge.checker.decide import chosen_bounds as answer
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.plans.machine import has_auxiliaries
from tidegauge.checker.decide.sizes import proof_setup
from tidegauge.checker.decide.sizes.any_cluster_proof import prove_for_any_cluster
from tidegauge.checker.decide.sizes.proof_setup import start_proof
from tidegauge.checker.kafka.machine.loading import symbolic
from tidegauge.checker.methods.failed_induction import explain_failed_step
from tidegauge.checker.methods.induction import prove_by_induction
from tidegauge.checker.methods.plans.recovery_plans import STUCK_STATE_SEARCH
from tidegauge.checker.options import Options
from tidegauge.checker.review.clusters.losses import search_other_clusters
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.thresholds.longer_logs import find_stuck_at_larger_bounds
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import protocol_for_induction, symbolic_form
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.internal.seen import snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

FILE = "mine/machine.py"
SAFETY = "progress = []"
LEARNED = Suggestion("", "@lemma\ndef lemma_1(state):\n    return True")
LIFTED = ("log_size", "records", "epochs", "crashes", "losses")
TINY = {"replicas": 2, "log_size": 2, "records": 2, "epochs": 2, "crashes": 1, "losses": 1}


def check(*options):
    ended = tidegauge("check", FILE, "--workers=1", allow_memory(5), "--json=-", *options)
    return ended.code, json.loads(ended.out)


def gate(spec):
    """With every restriction declared that needs no search."""
    declared = [*design_of(load_spec(FILE)).restricted]
    Path("mine/machine.toml").write_text(f'protocol = "machine.py"\nrestricts = {json.dumps(declared)}\n{spec}')
    return tidegauge("gate", "mine", "--workers=1", allow_memory(5)).code


def machine_check(edit=()):
    spec, options = load_spec(project("", edit, SAFETY)), Options(method="quick", workers=1)
    own = BoundedCheck.from_spec(spec, options, clock := options.clock(SILENT), CHECK)
    return MachineCheck(spec, spec.invariants, options, clock, CHECK, base_check=own)


@pytest.mark.slow("bounds = { crashes = 1 }-all-sizes", "bounds = { epochs = 2 }-quick", 'method = "auto"-auto')
@pytest.mark.parametrize(
    ("spec", "method"),
    [
        ("", "all-sizes"),
        ("bounds = { crashes = 1 }", "all-sizes"),
        ("bounds = { epochs = 2 }", "quick"),
        ('method = "auto"', "auto"),
    ],
)
def test_the_method_of_a_new_project(spec, method):
    assert load_spec(project("", spec=spec)).method == method


NUMBERS = {
    "none": ((), 0),
    "literal": (after(JOINS, "require(len(own.log) != 7)"), 7),
    "domain": (field("Broker", "tries: Annotated[int, Range(0, 2 * replicas)]"), 6),
    "computed": (after(JOINS, "require(len(own.log) // (replicas * replicas) == 0)"), 9),
    "key": (field("Broker", "tried: set[Annotated[int, Range(0, replicas + replicas)]]"), 6),
    "offset": (field("Broker", "flushed: Offset | None"), 0),
    "bound": (("min_insync = parameter(2)", "min_insync = parameter(2)\nlag = parameter(5)"), 5),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", NUMBERS)
def test_the_largest_number_of_an_edit(case):
    edit, number = NUMBERS[case]
    assert traits_of(load_spec(project("", edit)).protocol_source).edits().largest_number() == number


@pytest.mark.slow
def test_the_bare_protocol_has_the_same_steps_and_claims():
    def parts(protocol):
        steps = [(each.enabled, [(e.cell, e.value) for e in each.updates]) for each in protocol.steps]
        return protocol.initial, steps, sorted((e.name, repr(e.expr)) for e in (*protocol.lemmas, *protocol.invariants))

    spec = load_spec(project("", redesign("right-joinable-with-lemma"), SAFETY))._resized(TINY)
    assert repr(parts(protocol_for_induction(spec))) == repr(parts(spec.full_protocol()))


def audited(spec):
    options = Options(workers=1)
    return start_proof(spec._resized(TINY), LIFTED, options, options.clock(SILENT), SolverContext())


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["typed", "released"])
def test_both_stagings_derive_the_same_history(kind, monkeypatch):
    monkeypatch.setattr(
        proof_setup, "find_unedited_actions", lambda *_: set()
    )  # or no unedited action would be audited
    project("", spec=SAFETY)
    if kind == "released":
        Path(FILE).write_bytes((ROOT / "tests/data/releases/45f1759e/machine/machine.py").read_bytes())
    assert {"Durability", "Agreement"} <= {*audited(load_spec(FILE)).small_bounds_proof[0].names}


@pytest.mark.slow
@pytest.mark.usefixtures("fresh_machines")
def test_the_audit_notices_if_they_do_not(monkeypatch):
    monkeypatch.setattr(symbolic, "add_visible_updates", lambda action: action)
    monkeypatch.setattr(proof_setup, "find_unedited_actions", lambda *_: set())
    with pytest.raises(ModelError):
        audited(load_spec(project("", spec=SAFETY)))


LEARNING = {
    "text": "str(log_size)",
    "caught": "try: {6: True}[log_size]\nexcept Exception: pass",
    "divided": "try: log_size / 2\nexcept Exception: pass",
}
ACTIONS_END, END = "*(lose_power, register_uncleanly),\n]", "witnesses=[record_acknowledged],\n)"


@pytest.mark.slow
@pytest.mark.parametrize("name", LEARNING)
def test_a_file_cannot_learn_a_bound(name):
    edit = "Epoch = Annotated", f"{LEARNING[name]}\nEpoch = Annotated"
    with pytest.raises(ModelError):
        symbolic_form(load_spec(project("", edit)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "code"),
    [
        (END, "RELAXED = False"),
        (ACTIONS_END, "other = protocol('other', variables=State, initial=initial, actions=actions)"),
        (ACTIONS_END, "replication = False"),
    ],
    ids=["after", "second", "rebound"],
)
def test_a_machine_ends_with_its_protocol(line, code):
    file = project("", (line, f"{line}\n{code}"))
    with pytest.raises(ModelError) as refusal:
        symbolic_form(load_spec(file))
    assert Path(refusal.value.where.file).read_text().splitlines()[refusal.value.where.line - 1] == code


WRAPPER = "from tidegauge.model.plain import protocol as made\ndef protocol(*a, **k): return made(*a, **k)"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edit", "code"),
    [
        (("\nreplication =", "\nreplication: (RELAXED := False) ="), "RELAXED"),
        (("Epoch = Annotated", f"{WRAPPER}\nEpoch = Annotated"), "def protocol"),
        (("Epoch = Annotated", "ON = isinstance(log_size, int) and log_size > 20\nEpoch = Annotated"), "isinstance"),
        (("Epoch = Annotated", 'ON = hasattr(log_size, "real") and log_size > 20\nEpoch = Annotated'), "hasattr"),
        (("Epoch = Annotated", "match log_size:\n    case int(): pass\nEpoch = Annotated"), "int()"),
    ],
    ids=["annotation", "wrapper", "isinstance", "hasattr", "match"],
)
def test_no_code_may_run_otherwise_with_unknown_bounds(edit, code):
    spec = load_spec(project("", edit))
    with pytest.raises(ModelError) as refusal:
        symbolic_form(spec)
    assert code in refusal.value.where.source()


@pytest.mark.slow
def test_the_last_statement_may_be_annotated():
    edits = "\nactions =", "\nactions: object =", "\nreplication =", "\nreplication: object ="
    _, unknown = symbolic_form(load_spec(project("", edits)))
    assert "log_size" in unknown


@pytest.mark.slow
def test_a_threshold_counts_if_a_step_fails_for_all_sizes():
    hidden = "offset > 2 and len(own.log) > offset + offset + offset + 1"
    project("", (COMMITS, f"require(({hidden}) or {COMMITS[8:]}"))
    assert gate(SAFETY) in (1, 3)


@pytest.mark.slow
@pytest.mark.parametrize("top", ["", "bounds = { crashes = 2 }"], ids=["open", "stated"])
def test_a_leader_that_stops_writing_at_a_full_log_is_stuck(top):
    spec = load_spec(project("", after(WRITES, "require(len(own.log) < 3)"), top))
    options = Options(workers=1)
    found = find_stuck_at_larger_bounds(spec, options, options.clock(SILENT), STUCK_STATE_SEARCH)
    assert ([each.action for each in found.trace.steps].count("write"), dict(found.trace.bounds)["log_size"]) == (3, 5)


@pytest.mark.slow
@pytest.mark.parametrize(("top", "is_stuck"), [("", True), ("bounds = { crashes = 2 }", False)], ids=["open", "stated"])
def test_a_third_restart_is_sampled_unless_the_spec_limits_crashes(top, is_stuck):
    counted = after("require(not own.up, replica in state.quorum.fenced)", "require(state.quorum.strikes < 2)")
    edit = (
        *field("Controller", "strikes: Annotated[int, Range(0, 2)]"),
        *after(counted[0], "state.quorum.strikes += 1"),
    )
    spec, options = load_spec(project("", (*edit, *counted), top)), Options(workers=1)
    found = find_stuck_at_larger_bounds(spec, options, options.clock(SILENT), STUCK_STATE_SEARCH)
    assert bool(found) == is_stuck
    assert not found or dict(found.trace.bounds).items() >= {"crashes": 12, "losses": 4}.items()


def relaxed(condition, top=""):
    """The leader commits alone under the condition."""
    return COMMITS, f"require(({condition}) or {COMMITS[8:]}", "Epoch = Annotated", f"{top}\nEpoch = Annotated"


#: These lose a record only beyond any bounds that are searched, and no constant shows that.
HIDING = {
    "text": relaxed("RELAXED", 'RELAXED = {"16": True}.get(str(log_size), False)'),
    "quotient": relaxed("offset > 2 and len(own.log) // 3 > offset"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", HIDING)
def test_a_hidden_number_does_not_pass(name):
    project("", HIDING[name])
    assert gate(SAFETY) in (1, 3)


@pytest.mark.slow
def test_flushing_is_proved_by_other_readings_alone():
    own = machine_check(redesign("flush-before-ack-fix")).base_check
    assert not ran(own, prove_by_induction).unproved_invariants


@pytest.mark.slow
def test_a_failed_proof_says_what_to_write():
    own = machine_check(redesign("majority-tails-fix")).base_check
    own.needs_proof = True
    lines = ran(own, prove_by_induction, explain_failed_step).notes.to_write
    false = [line.split()[1].rstrip(".") for line in lines if line.startswith("False:")]
    assert false == [*own.notes.false_lemmas] != []
    assert own.notes.counterexample.step.action in own.full_protocol.action_named
    assert own.notes.review_command == "tidegauge lemmas mine/machine.toml"


@pytest.mark.slow
def test_a_limit_after_the_bounded_proof_is_no_pass(monkeypatch):
    def ended(*_):
        raise LimitReached(Stopped.TIME_LIMIT)

    instead_of(monkeypatch, prove_for_any_cluster, ended)
    project("", spec=SAFETY)
    code, result = check()
    assert (code, result["invariants"]["Durability"]["scope"]["log_size"]) == (3, 3)
    assert any("Larger sizes are open" in reason for reason in result["doubts"])


def at_first_bounds(verdict):
    return replace(
        unfinished((), Stopped.SETTLED), invariants=(InvariantOutcome("Durability", verdict), *LIVE), method="quick"
    )


def test_a_gate_reuses_no_result_for_one_size():
    spec, options = load_spec(project("", spec=SAFETY)), Options()
    one_size = replace(at_first_bounds(Verdict.HOLDS), invariants=(InvariantOutcome("Durability", Verdict.HOLDS),))
    with snapshot():
        keep(spec, options, one_size)
        assert recalled(spec, options) is None
        keep(spec, options, replace(one_size, _tried_all_sizes=True))
        assert recalled(spec, options) is not None


LIVE = (InvariantOutcome("Led", Verdict.HOLDS, is_about_runs=True),)
IS_LED = (
    *("import epoch_cache\n", "import epoch_cache\nfrom tidegauge.model.language import always_reachable\n"),
    *("\nactions = [", "\n@always_reachable\ndef led(state: State):\n    return state.next_epoch > 0\nactions = ["),
    *("witnesses=[record_acknowledged],", "witnesses=[record_acknowledged], progress=[led],"),
)


def check_with_liveness(monkeypatch, check_larger_sizes):
    spec = load_spec(project("", IS_LED, "")).changed(invariants=["Durability", "Led"])
    monkeypatch.setattr(answer, "check_at_stated_bounds", lambda *_: at_first_bounds(Verdict.HOLDS))
    monkeypatch.setattr(answer, "_check_machine", check_larger_sizes)
    return decided(spec, Options(), SILENT, replace(GATE, tests_vacuity=False))


@pytest.mark.slow
@pytest.mark.parametrize("verdict", [Verdict.VIOLATED, Verdict.INCONCLUSIVE], ids=["violated", "open"])
def test_liveness_leaves_larger_sizes_on(verdict, monkeypatch):
    sized = replace(at_first_bounds(verdict), invariants=at_first_bounds(verdict).invariants[:1])
    outcome = check_with_liveness(monkeypatch, lambda *_: sized)
    assert (outcome.verdict, [each.name for each in outcome.invariants]) == (verdict, ["Durability", "Led"])


def test_a_limit_at_larger_sizes_is_no_pass(monkeypatch):
    outcome = check_with_liveness(monkeypatch, lambda *_: unfinished(["Durability"], Stopped.TIME_LIMIT))
    assert (outcome.verdict, outcome._is_reusable) == (Verdict.INCONCLUSIVE, False)


def test_a_model_error_at_larger_sizes_is_raised(monkeypatch):
    def faulty(*_):
        raise ModelFault("assigns 4 to written")

    with pytest.raises(ModelFault):
        check_with_liveness(monkeypatch, faulty)


@pytest.mark.slow
def test_a_guess_may_compare_old_values_of_a_broker_that_names_another():
    subjects = machine_check(field("Broker", "nominee: Replica | None")).edits.lemma_templates()
    far_enough = "state.replicas[replica].high_watermark <= number(state.replicas[replica].positions[other])"
    assert any(atom.negated_source == far_enough for each in subjects for atom in each.atoms)


@pytest.mark.slow
@pytest.mark.parametrize(("guard", "is_tried"), [("len(own.log) != 2", True), ("len(own.log) != 7", False)])
def test_learned_lemmas_are_not_tried_for_all_sizes_beside_a_large_number(guard, is_tried):
    machine = machine_check(after(JOINS, f"require({guard})"))
    machine.base_check.update_notes(learned=1, suggestion=LEARNED)
    assert has_auxiliaries(machine) == is_tried


@pytest.mark.slow
def test_learned_lemmas_do_not_excuse_a_threshold_that_needs_more_replicas(monkeypatch):
    """With four replicas it loses a record."""

    def pretend_lemmas_were_learned(machine, *_):
        machine.base_check.update_notes(suggestion=LEARNED)

    skip_later_searches(monkeypatch)
    instead_of(monkeypatch, prove_for_any_cluster, lambda *_: ())
    instead_of(monkeypatch, search_other_clusters, pretend_lemmas_were_learned)  # which follows the proof
    far_enough = "number(own.positions[follower]) >= max(own.high_watermark, own.epoch_start)"
    project("", (JOINS, f"require(len(own.isr) >= 3 or {far_enough})"), SAFETY)
    _, result = check()
    assert result["invariants"]["Durability"]["scope"]["log_size"] == "unbounded"
    assert result["invariants"]["Durability"]["exercised"] is False


@pytest.mark.outside_ci
def test_learned_lemmas_prove_a_machine_with_messages_for_all_sizes(monkeypatch):
    skip_later_searches(monkeypatch)
    project("messages", redesign("messages-strict-standbys-fix"), SAFETY)
    _, result = check()  # which is no pass, since the design's restrictions are not declared
    assert result["learned_lemmas"] > 0
    for name in ("Durability", "Agreement"):
        assert result["invariants"][name]["verdict"] == "holds"
        assert result["invariants"][name]["scope"]["log_size"] == "unbounded"


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["two-for-min-isr", "majority", "wait-for-two", "two-majorities", "several-join", "join-below-min-isr"]
)
def test_a_rule_for_three_replicas_fails_with_a_command_that_shows_the_loss(name):
    project("", redesign(f"replicas-{name}"), SAFETY)
    code, result = check()
    warning, *_ = result["warnings"]
    assert (code, tidegauge(*shlex.split(warning.split("`")[1])[1:], "--workers=1").code) == (1, 1)
