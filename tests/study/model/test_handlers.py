"""A custom handler runs under every feature and in the initial state, and sees the finished event."""

from dataclasses import replace
from pathlib import Path

import pytest
from conformance import with_every_rule
from source_tree import ROOT

from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.spec.load import load_shipped
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Initial, kafka
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.staging.draft import draft_of
from tidegauge.model.study.core.initial import InitialReplica
from tidegauge.model.study.protocol import assemble
from tidegauge.model.study.staging.build import stage

pytestmark = pytest.mark.usefixtures("elsewhere")

MIRROR = ROOT / "tests/data/mechanisms/mirror.py"
MIRRORED = ["LogsAreMirrored", "RolesAreMirrored", "CommitsAreMirrored", "ActionsMatchHooks"]
BOUNDS = Bounds(replicas=2, log_size=2, records=2, epochs=2, crashes=1, losses=1)
KRAFT, ZOOKEEPER = "kraft/kip-966", "brokers/kip-320"
COMPOSED = [
    (KRAFT, "batches=up-to-two retention=delete overlapping_batch=appended response_log_start=afterwards"),
    (KRAFT, "compaction=two-keys cache_cleaning=with-records"),
    (KRAFT, "retention=delete tiering=remote"),
    (ZOOKEEPER, "retries=idempotent retention=delete crash=power restart=new-epoch"),
]
LEADERLESS = Initial(
    replicas=(
        InitialReplica(log=((0, 0), (1, 0)), high_watermark=1, epoch_cache=((0, 0),), clean=True),
        InitialReplica(log=((0, 0),), epoch_cache=((0, 0),), up=True),
    ),
    last_leader=0,
    fenced=(0, 1),
    committed=(0,),
)
LED = replace(LEADERLESS, last_leader=None, leader=1, isr=(1,), fenced=(0,))


def variant(base, features=""):
    return NAMED_VARIANTS[base].changed(dict(each.split("=") for each in features.split()))


def not_mirrored(rules, bounds=BOUNDS):
    """By induction, so in every reachable state."""
    staged = kafka(rules, bounds, mechanisms=[MIRROR]).selecting(MIRRORED, [])
    # The controller starts an epoch for the sender of a valid request, which only the lemmas show to be its leader.
    lemmas = staged.lemmas if rules.isr_shrink == "leader-epoch" else ()
    return set(MIRRORED) - set(prove_inductive(staged, [*staged.invariants, *lemmas]).names)


def mechanism(body, rules, initial=None):
    text = "from tidegauge.model.language import *\ndef install(model):\n    model.variables(n=Range(0, 9))\n"
    Path("mine.py").write_text(text + "".join(f"    {line}\n" for line in body.splitlines()), encoding="utf-8")
    return kafka(rules, BOUNDS, initial, ["mine.py"])


def n_after(staged, *steps):
    """The variable `n` after steps that are given as an action and the codes of its arguments."""
    state = staged.initial[0]
    for action, *arguments in steps:
        step = staged.steps[staged.step_numbers[action, tuple(arguments)]]
        assert enabled(step, state)
        state = apply(staged, step, state)
    return next(state[cell.number] for cell in staged.cells if cell.path.names == ("n",))


@pytest.mark.slow("kraft/kip-966-retention=delete tiering=remote")
@pytest.mark.parametrize(
    ("base", "features"), [("published/kip-320", ""), (KRAFT, "storage_fault=segment-hole"), *COMPOSED]
)
def test_hooks_mirror_logs_roles_and_commits(base, features):
    assert not not_mirrored(variant(base, features))


@pytest.mark.outside_ci("all")
@pytest.mark.slow
@pytest.mark.parametrize("chosen", [with_every_rule, pytest.param(list, id="all")])
def test_hooks_mirror_the_shipped_variants(chosen):
    shipped = {spec.protocol_source.rules: spec.name for spec in load_shipped(is_trusted=True)}
    shipped |= {rules: name for name, rules in NAMED_VARIANTS.items()}
    assert len(shipped) > 100
    for rules in chosen(shipped):
        size = 1 if (rules.batches, rules.compaction) == ("one-record", "none") else 2
        assert not not_mirrored(rules, replace(BOUNDS, log_size=size, records=size)), shipped[rules]


@pytest.mark.parametrize("initial", [LEADERLESS, LED])
def test_hooks_mirror_a_given_initial_state(initial):
    staged = kafka(variant("kraft/kafka-4", "restart=as-stopped"), BOUNDS, initial, [MIRROR]).selecting(MIRRORED[:3])
    assert [evaluate(each.expr, staged.initial[0]) for each in staged.invariants] == [1, 1, 1]


@pytest.mark.parametrize(("base", "features"), COMPOSED)
def test_a_step_changes_nothing_after_its_last_event(base, features):
    model = assemble(variant(base, features), BOUNDS)
    seen, compared, changed = [], set(), set()

    def note(*_):
        seen[:] = [list(draft_of("test").cells)]

    def compare(name):
        def handler(*_):
            if seen:
                compared.add(name)
                changed.update([name] * (seen[0] != draft_of("test").cells))

        return handler

    for hook in ("produce", "commit", "fetch_response", "become_leader", "become_follower"):
        model.on(hook, note)
    for name in [part.function.__name__ for part in model.parts if isinstance(part, ActionFunction)]:
        model.before(name, lambda *_: seen.clear())
        model.after(name, compare(name))
    stage(model)
    assert {"write", "advance_high_watermark", "follow"} < compared
    assert changed == set()


def test_a_handler_need_not_take_a_parameter_that_a_feature_adds():
    body = 'model.after("write", lambda state, leader: setattr(state, "n", state.n + 1))'
    assert n_after(mechanism(body, variant(KRAFT, "retries=idempotent")), ("write", 0, 0)) == 1


def test_a_batch_is_written_by_the_action_that_replaces_write():
    body = """@action
def write(state, leader: "Replica"):
    state.n += 1
model.replace("write", write)"""
    assert n_after(mechanism(body, variant(KRAFT, "batches=up-to-two")), ("write_batch", 0)) == 2


def test_a_deletion_during_a_fetch_runs_the_handlers_of_a_deletion():
    body = 'model.after("delete_records", lambda state, replica, offset: setattr(state, "n", offset))'
    staged = mechanism(body, variant(KRAFT, "retention=delete response_log_start=afterwards"))
    assigned = {
        staged.cells[each.cell].path.names for step in staged.steps for each in step.updates if "during" in step.action
    }
    assert ("n",) in assigned


def test_guards_do_not_apply_to_the_initial_state():
    body = """def spend(state, replica):
    require(state.n > 5)
    state.n += 1
model.on("become_leader", spend)"""
    staged = mechanism(body, variant(KRAFT))
    assert (len(staged.initial), n_after(staged)) == (2, 1)


@pytest.mark.parametrize("guard", ["False", "state.n > 0"])
def test_a_guard_applies_only_to_the_steps_that_reach_its_hook(guard):
    staged = mechanism(f'model.on("leaderless", lambda state, _: require({guard}))', variant(ZOOKEEPER))
    steps = [step for step in staged.steps if step.action == "controller_shrinks_isr"]
    assert [step.arguments for step in steps if enabled(step, staged.initial[0])] == [(1,)]  # not the leader


def test_the_first_leader_starts_its_epoch_by_the_custom_rule():
    body = """model.replica_variables(led=Bool())
model.override("positions.start_epoch", lambda own: setattr(own, "led", True))"""
    staged = mechanism(body, variant(KRAFT))
    assert [staged.initial[0][cell.number] for cell in staged.cells if cell.path.names[-1] == "led"] == [1, 0]


def initial_values(staged, name):
    return [staged.initial[0][cell.number] for cell in staged.cells if name in cell.path.names]


def test_the_first_epoch_keeps_what_a_start_handler_has_assigned():
    body = """def fetched(state):
    for own in state.replicas.values():
        own.positions = own.positions.mapped(lambda _follower, _offset: 0)
model.on("start", fetched)"""
    assert initial_values(mechanism(body, variant(KRAFT)), "positions") == [0, 0, 0, 0]


def test_a_handler_does_not_change_a_given_initial_state():
    body = """from tidegauge.model.kafka import truncate_log
def wipe(state, replica):
    state.n += state.replicas[replica].log.length
    truncate_log(state.replicas[replica], 0)
model.on("crash", wipe)
model.on("stop", wipe)
model.replica_variables(truncated=Bool())
model.on("truncate", lambda own: setattr(own, "truncated", True))"""
    staged = mechanism(body, variant("kraft/kafka-4", "restart=as-stopped"), LED)
    found = [initial_values(staged, name) for name in ("length", "high_watermark", "n", "truncated")]
    assert found == [[2, 1], [1, 0], [3], [0, 0]]


@pytest.mark.parametrize("initial", [None, replace(LED, replicas=(LED.replicas[0], InitialReplica(up=True)))])
@pytest.mark.parametrize(
    "guarded",
    [
        "require(state.n > 0); state.n -= 1",
        "log = state.replicas[replica].log; require(log.length > 0); state.n = log[log.length - 1].epoch + 1",
    ],
)
def test_a_handler_that_needs_its_guard_has_no_effect_on_the_initial_state(guarded, initial):
    body = f"""def elected(state, replica):
    {guarded}
model.on("elect", elected)
model.on("elect", lambda state, _: setattr(state, "n", minimum(state.n + 5, 9)))"""
    assert n_after(mechanism(body, variant("kraft/kafka-4", "restart=as-stopped"), initial)) == 5
