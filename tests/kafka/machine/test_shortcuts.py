"""An edit must not make a state reachable in which one of the original's steps breaks a rule."""

import json
from dataclasses import replace

import pytest
from command_line import own_cache, schema, tidegauge
from reports import gate_outcome
from typed_edits import action, project, redesign
from unjudged import check

from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.proof import Induction
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.machine.originals import rules as step_rules
from tidegauge.checker.methods.plans.shared_rows import INDUCTION
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.plan import FINDINGS
from tidegauge.checker.review.shortcuts.erasure_checks import _list_specs_to_try
from tidegauge.checker.review.shortcuts.erasures import list_shortcuts, outdates_isr_requests
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.language import all_of, any_of, implies, invariant, protocol, where
from tidegauge.model.language import expr as ex

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "progress = []\nbounds = { log_size = 1, records = 1, epochs = 1, crashes = 0, losses = 0 }"
NAME = "leader_replays_partition:replicas.proposal"
OUTLIVES_FENCING = "shortcut-request-outlives-fencing"
ON_FETCH = ("on_fetch = parameter(False)", "on_fetch = parameter(True)")
ORIGINALS = [("small", ()), ("small", ON_FETCH), ("messages", ())]


# The originals break only the rule on ISR requests, and only in the listed actions.


@pytest.mark.slow
@pytest.mark.parametrize(("replicas", "min_insync"), [(1, 1), (2, 2), (3, 2), (4, 3)])
@pytest.mark.parametrize(("name", "edits"), ORIGINALS)
@pytest.mark.required("small-edits0-3-2", "small-edits1-3-2", "messages-edits2-3-2")
def test_the_shortcuts_are_all_listed(name, edits, replicas, min_insync):
    bounds = f"progress = []\nbounds = {{ replicas = {replicas}, min_insync = {min_insync} }}"
    pair = load_spec(project(name, edits, bounds)).protocol_source.pair()
    rules = pair.base.rules
    staged = protocol("rules", variables=pair.original.variables, actions=[], invariants=[*map(invariant, rules)])
    state = arbitrary(pair.original.cells)
    broken = set()
    with SatSolver(state) as solver:
        for rule, staged_rule in zip(rules, staged.invariants, strict=True):
            violation = staged_rule.violations()
            for step in pair.original.steps:
                if solver.prove(-state.holds(violation(step))) != Proved():
                    broken.add((rule, step.action))
    listed = {(step_rules.isr_requests_stay_in_flight, action) for action in pair.base.forgets_requests}
    assert broken == (listed if replicas > 1 else set())


def commits_one_acknowledged_record(state, after):
    """Implies both rules on commits, whose loops have no form for all sizes."""

    def commits(replica):
        old, new = state.replicas[replica], after.replicas[replica]
        return ((old.leader == replica) | (new.leader == replica)) & (old.high_watermark < new.high_watermark)

    def committed_id(replica):
        return after.replicas[replica].log[state.replicas[replica].high_watermark].id

    def acknowledges(replica):
        offset, new = state.replicas[replica].high_watermark, after.replicas[replica]
        return all_of(
            new.high_watermark == offset + 1, new.log.has(offset), after.acknowledged[committed_id(replica)] == offset
        )

    return all_of(implies(commits(replica), acknowledges(replica)) for replica in state.replicas) & all_of(
        (state.acknowledged[record] == after.acknowledged[record])
        | any_of(commits(replica) & (committed_id(replica) == record) for replica in state.replicas)
        for record in state.acknowledged
    )


def late_copies_stay_or_a_change_is_logged(state, after):
    """The rule on late copies, with the epoch of the logged change spelled out for the solver."""
    epoch = where(after.quorum.leader_epoch < 0, 0, after.quorum.leader_epoch)
    return ~after.unread[epoch][0].isr.is_empty | step_rules.late_copies_stay_in_flight(state, after)


FOR_ALL_SIZES = {
    step_rules.commits_are_acknowledged: commits_one_acknowledged_record,
    step_rules.only_commits_are_acknowledged: commits_one_acknowledged_record,
    step_rules.late_copies_stay_in_flight: late_copies_stay_or_a_change_is_logged,
    step_rules.isr_requests_stay_in_flight: step_rules.keeps_isr_requests,
}


@pytest.mark.parametrize(("name", "edits"), ORIGINALS)
@pytest.mark.required
def test_larger_sizes_have_no_further_shortcut(name, edits):
    spec = load_spec(project(name, edits, "progress = []"))
    original = spec.protocol_source.base
    spec = replace(
        spec, protocol_source=traits_of(spec.protocol_source).edits().in_any_cluster() or spec.protocol_source
    )
    system = System(symbolic_form(spec, ("replicas", "min_insync"))[0])
    prover = Induction(
        EncodingPair(system, spec.full_protocol(), spec.all_bounds()), SolverContext(), (), symmetry=False
    )
    broken = set()
    for rule in original.rules:
        claim = invariant(FOR_ALL_SIZES.get(rule, rule))
        exemption = invariant(outdates_isr_requests) if rule is step_rules.isr_requests_stay_in_flight else claim
        with solver_tuning():
            broken |= {
                (rule, action.name)
                for action in system.actions[1:]
                if not prover.proves_rule(action.name, claim, exemption)
            }
    assert broken == {(step_rules.isr_requests_stay_in_flight, action) for action in original.forgets_requests}


def nothing_is_written(state):
    return state.next_record == 0


def something_is_written(state):
    return state.next_record > 0


def an_epoch_has_begun(state):
    return state.next_epoch > 0


@pytest.mark.slow
def test_a_further_lemma_counts_only_if_it_is_inductive():
    spec = load_spec(project("", (), TINY))
    system = System(symbolic_form(spec, ("replicas", "min_insync"))[0])
    prover = Induction(
        EncodingPair(system, spec.full_protocol(), spec.all_bounds()), SolverContext(), (), symmetry=False
    )
    claims = map(invariant, (nothing_is_written, something_is_written, an_epoch_has_begun))
    assert [prover.proves_rule("fence", claim, claim, lemmas=[claim]) for claim in claims] == [False, False, True]


# A copy


def run_gate():
    """Return the findings on restrictions and shortcuts that fail the gate, and those that are only notices."""
    document = json.loads(tidegauge("gate", "mine", "--workers=1", "--json=-").out)
    schema("result").validate(document)
    result = document["specs"][0]
    assert "error" not in [finding["kind"] for finding in result["findings"]]
    kinds = ("undeclared restriction", "unproved shortcut")
    return [[finding for finding in result[key] if finding["kind"] in kinds] for key in ("findings", "notices")]


def list_kinds():
    return [[finding["kind"] for finding in findings] for findings in run_gate()]


def add_to_spec(file, line):
    spec = file.with_suffix(".toml")
    spec.write_text(f"{line}\n{spec.read_text(encoding='utf-8')}", encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("spec", [pytest.param(TINY, id="bounded"), pytest.param("progress = []", id="all-sizes")])
def test_a_run_fails_the_gate_until_it_is_declared(spec):
    file = project("", redesign(OUTLIVES_FENCING), spec)
    (finding,), notices = run_gate()
    assert (finding["kind"], finding["name"], notices) == ("undeclared restriction", "leader_replays_partition", [])
    assert "unfence(replica=" in finding["text"]
    above = "\n".join(file.read_text(encoding="utf-8").splitlines()[: finding["line"]])
    assert above.rpartition("\ndef ")[2].startswith("fence(")
    add_to_spec(file, f'restricts = ["{NAME}"]')
    assert list_kinds() == [[], []]


@pytest.mark.slow
@pytest.mark.parametrize("spec", [TINY, "progress = []"], ids=["bounded", "all-sizes"])
def test_the_unedited_machine_with_messages_needs_no_declaration(spec):
    project("messages", (), spec)
    assert list_kinds() == [[], []]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "action"),
    [
        ("outdated-request-accepted", "controller_alters_isr"),
        ("request-names-fenced-broker", "leader_replays_partition"),
        ("request-from-stale-view", "leader_replays_partition"),
        ("messages-other-change-keeps-requests", "leader_replays_partition"),
        ("messages-busy-controller-refuses", "leader_gives_up_request"),
        ("messages-request-before-replay", "leader_replays_partition"),
    ],
)
@pytest.mark.required("outdated-request-accepted-controller_alters_isr")
def test_the_gate_names_the_shortcut_that_an_edit_makes_unsafe(name, action):
    project(name, redesign(f"shortcut-{name}"), TINY)
    findings, _ = run_gate()
    assert action in [finding["name"] for finding in findings if "shortcut" in finding["text"]]


@pytest.mark.slow
def test_a_refusal_that_leaves_the_request_standing_is_found_with_late_messages():
    project("messages", ("    new_partition_epoch(state)  # the fix for overtaken-request\n", ""), TINY)
    findings, _ = run_gate()
    assert [(finding["kind"], finding["name"]) for finding in findings] == [
        ("undeclared restriction", "leader_gives_up_request")
    ]


@pytest.mark.slow
def test_a_shortcut_that_is_safe_only_at_the_first_bounds_is_reported(tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    monkeypatch.setattr(Induction, "proves_rule", lambda *_: False)
    ended = tidegauge("check", str(project("", (), "progress = []")), "--workers=1")
    assert NAME in ended.out


def test_a_shortcut_is_decided_at_the_bounds_of_a_fallback_proof():
    spec = load_spec(project("", (), "progress = []"))
    specs = _list_specs_to_try(spec, spec.all_bounds() | {"log_size": 8}, is_bounded=True)
    assert [tried.all_bounds()["log_size"] for tried in specs] == [3, 8]


@pytest.mark.slow
def test_an_open_shortcut_fails_the_gate_until_it_is_declared(tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    without_search = [
        replace(row, plan=[INDUCTION]) if getattr(row, "name", "") == "shortcuts" else row for row in FINDINGS
    ]
    monkeypatch.setattr("tidegauge.checker.decide.driver.FINDINGS", without_search)
    file = project("", redesign(OUTLIVES_FENCING), TINY)
    outcome = check(load_spec(file), Options(workers=1))

    def fails_and_warns():
        spec = load_spec(file)
        result = gate_outcome(spec, outcome)
        return [
            FindingKind.UNPROVED_SHORTCUT in {finding.kind for finding in part}
            for part in (result.findings, result.notices)
        ]

    assert fails_and_warns() == [True, False]
    add_to_spec(file, f'restricts = ["{NAME}"]')
    assert fails_and_warns() == [False, False]


@pytest.mark.slow
def test_a_step_that_begins_a_partition_epoch_may_forget_its_request():
    forgets = '    reset(own, "proposal")\n'
    spec = load_spec(project("", (forgets, f"{forgets}    change_isr(state, state.quorum.isr)\n"), TINY))
    shortcut, _ = list_shortcuts(get_edits(spec))
    assert {states for _, states in shortcut.breaches} == {ex.FALSE}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("guard", "findings"),
    [("own.proposal.isr", ["accept_late"]), ("would_accept(state, own)", [])],
    ids=["outdated", "standing"],
)
def test_an_added_action_must_not_accept_an_outdated_request(guard, findings):
    lines = f"require({guard}, state.next_record == 0)", "change_isr(state, own.proposal.isr)"
    project("", action("accept_late(leader: Replica)", *lines, by="by=Controller"), TINY)
    assert [finding["name"] for finding in run_gate()[0] if "outdated" in finding["text"]] == findings


@pytest.mark.slow
@pytest.mark.parametrize("name", ["small", "messages"])
def test_an_action_that_reads_only_standing_requests_needs_no_declaration(name):
    guard = "require((would_accept(state, own) and replica not in own.proposal.isr) or not state.quorum.fenced)"
    evict = action(
        "evict(leader: Replica, replica: Replica)", guard, "expire_session(state, replica)", by="by=Controller"
    )
    assert design_of(load_spec(project(name, evict, TINY))).restricted == []
