"""The rules by which `Recoverability` of a machine is stated for all sizes, judged by SAT at tiny bounds.

The prover's audit cannot see a rule that matters only at large sizes, so each has an action here that breaks it alone.
"""

from contextlib import chdir
from dataclasses import replace

import pytest
from typed_edits import action, after, field, project

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.substitution import StateReader
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.kafka.recovery.goal import NO_LEADER
from tidegauge.model.language.marks import Role
from tidegauge.model.language.recovery import RECOVERABILITY, recovery_of

pytestmark = pytest.mark.slow

TINY = {"replicas": 2, "min_insync": 1, "log_size": 2, "records": 2, "epochs": 2, "crashes": 1, "losses": 1}
BROKER, CONTROLLER = "by=Broker", "by=Controller"
FAIR = 'by=Controller, fair="weak"'
LEADS = "require(own.up, own.leader == r, state.quorum.leader == r)"
BEHIND = "require(own.high_watermark < len(own.log))"
IDLE = "require(own.up, own.leader != r)"
NOTE = "state.quorum.noted = True"
RETIRE = "require(r not in state.quorum.retired); state.quorum.retired.add(r)"
EXPAND = "require(not state.quorum.isr); state.quorum.isr = set(Replica)"
FENCE = "require(own.up, r not in state.quorum.fenced); state.quorum.fenced.add(r)"
STOP = "require(r in state.quorum.fenced); own.up = False"
RENEW = "announce_leader(state, r)"
ALWAYS, NEVER, WITH_RESTARTS = (True, True), (False, False), (True, False)
#: For each new action: whether each clause may use it, its marks, and its lines.
RULES = {
    "harmless": (ALWAYS, CONTROLLER, NOTE),
    "fault": (NEVER, "fault=True", NOTE),
    "fair_in_short_logs": (NEVER, FAIR + ", fair_where=is_short", NOTE),
    "cuts_leader": (NEVER, FAIR, LEADS, "require(len(own.log) > 0); own.log.truncate(0)"),
    "cuts_follower": (ALWAYS, FAIR, IDLE, "own.log.truncate(0)"),
    "deposes_busy": (NEVER, FAIR, LEADS, BEHIND, "own.leader = None"),
    "stops_busy": (NEVER, FAIR, LEADS, BEHIND, "own.up = False"),
    "deposes_idle": (ALWAYS, FAIR, LEADS, BEHIND.replace("<", "=="), "own.leader = None"),
    "retires": (NEVER, FAIR, RETIRE),
    "swaps": (NEVER, CONTROLLER, RETIRE, EXPAND),
    "swaps_fairly": (ALWAYS, FAIR, RETIRE, EXPAND),
    "restarts": (WITH_RESTARTS, BROKER, "require(not own.up); own.up = True"),
    "stops": (NEVER, BROKER, IDLE, STOP),
    "stops_fairly": (WITH_RESTARTS, FAIR, IDLE, STOP),
    "fences": (NEVER, CONTROLLER, FENCE),
    "fences_fairly": (ALWAYS, FAIR, FENCE),
    "spends_record": (NEVER, CONTROLLER, "require(state.next_record < records); state.next_record += 1"),
    "spends_crash": (NEVER, CONTROLLER, "require(state.crashes_left > 0); state.crashes_left -= 1"),
    "spends_loss": (NEVER, CONTROLLER, "require(state.losses_left > 0); state.losses_left -= 1"),
    "renews": (NEVER, CONTROLLER, LEADS, RENEW),
    "renews_fairly": (ALWAYS, FAIR, LEADS, "require(state.quorum.noted)", RENEW),
    "elects": (ALWAYS, CONTROLLER, "require(state.quorum.leader is None)", RENEW),
    "acts_stopped": (NEVER, BROKER, "require(not own.up)", NOTE),
    "notices_stopped": (ALWAYS, CONTROLLER, "require(not own.up)", NOTE),
    "tests_stopped": (NEVER, CONTROLLER, "require(not own.up, own.truncating)", NOTE),
    "copies_stopped": (NEVER, CONTROLLER, "require(not own.up); state.quorum.noted = own.truncating"),
    "changes_stopped": (NEVER, CONTROLLER, "require(not own.up); own.registration = None"),
    "sets_position": (NEVER, CONTROLLER, "require(not own.up); own.positions[r] = 0"),
    "clears_position": (ALWAYS, CONTROLLER, "require(not own.up); own.positions[r] = None"),
}
DEFINITIONS = """
def is_short(state, r):
    return state.next_record < 20


@restates("assigned")
def assigned(state: State, replica: Replica) -> bool:
    return replica not in state.quorum.retired


@recovered
def is_calm(state: State) -> bool:
    return not state.quorum.noted


def initial("""
APPEND = "append(own, state.next_record, number(own.leader_epoch))"
EDITS = (
    *after("    reachable,", "recovered,"),
    *("import epoch_cache", "import epoch_cache\nfrom tidegauge.model.kafka.argument import restates"),
    *field("Controller", "noted: bool", "drops: bool", "retired: set[Replica]"),
    *("\ndef initial(", DEFINITIONS),
    *after("witnesses=[record_acknowledged],", "progress=[is_calm],", "lemmas=[assigned],"),
    *(APPEND, f"if not state.quorum.drops:\n        {APPEND}"),
    *(part for name, (_, by, *lines) in RULES.items() for part in action(f"{name}(r: Replica)", *lines, by=by)),
)


class Machine:
    def __init__(self, folder, original="small", edits=()):
        with chdir(folder):
            spec = load_spec(project(original, edits).resolve())._resized(TINY)
        self.spec = replace(spec, invariants=(RECOVERABILITY,))
        self.system = System(replace(symbolic_form(spec, CLUSTER)[0], hint_functions=()))
        self.encode = EncodingPair(self.system, self.spec.protocol(), spec.all_bounds())
        self.clauses = get_edits(spec).state_recovery(self.encode, ()).clauses

    def is_possible(self, *formulas):
        with self.encode.make_solver() as solver:
            return solver.prove(-self.encode(f.and_(*formulas))) != Proved()

    def are_equivalent(self, one, other, *assumed):
        with self.encode.make_solver(*assumed) as solver:
            return solver.prove(one, [other]) == solver.prove(other, [one]) == Proved()

    def find_step(self, name):
        """The action's step for the first broker."""
        return next(step for step in self.system.steps if step.action.name == name)


@pytest.fixture(scope="module")
def edited(tmp_path_factory):
    return Machine(tmp_path_factory.mktemp("edited"), edits=EDITS)


@pytest.mark.parametrize("name", RULES)
def test_which_new_steps_count(name, edited):
    step = edited.find_step(name)
    for clause, counts in zip(edited.clauses, RULES[name][0], strict=True):
        assert edited.is_possible(step.guard, clause.usable(step)) == counts
        assert edited.is_possible(step.guard, f.negate(clause.usable(step))) != counts


def test_kafkas_unfair_steps_never_count(edited):
    for name in ("write", "elect_preferred", "lose_power"):
        assert edited.clauses[0].usable(edited.find_step(name)) is f.FALSE


def test_kafka_fences_only_a_stopped_broker(edited):
    steps = [step for step in edited.system.steps if step.action.name == "fence"]
    for step, broker in zip(steps, edited.system.before["replicas"].values(), strict=True):
        is_taken = f.and_(step.guard, edited.clauses[0].usable(step))
        assert edited.is_possible(is_taken)
        assert not edited.is_possible(is_taken, broker["up"])


def test_a_users_condition_on_kafkas_action_is_not_read_at_small_bounds(tmp_path):
    """A fetch from oneself has no twin, and so keeps the user's `fair_where`."""
    head = "@action(by=Broker{})\ndef fetch_nothing(state: State, follower: Replica, leader: Replica"
    marks = ', fair="weak", fair_where=lambda state, follower, leader: state.next_record < 20'
    edits = head.format(""), head.format(marks), "require(follower != leader, own.leader", "require(own.leader"
    machine = Machine(tmp_path, edits=edits)
    step = machine.find_step("fetch_nothing")
    in_long_log = StateReader({"next_record": f.constant(20)})
    assert not machine.is_possible(in_long_log(f.and_(step.guard, machine.clauses[0].usable(step))))


def assert_same_goals(machine):
    encode, state = machine.encode, machine.system.before
    counters = state["next_record"], *(broker["log"]["#"] for broker in state["replicas"].values())
    fits = [f.less(counter, f.constant(2)) for counter in counters]
    for ours, theirs in zip(machine.clauses, recovery_of(encode.protocol).clauses, strict=True):
        goal = f.and_(*(subgoal.holds for subgoal in ours.subgoals))
        assert machine.is_possible(goal, ours.qualifies, *fits)
        assert machine.are_equivalent(encode(goal), encode.state.holds(theirs.goal), *fits)
        assert machine.are_equivalent(encode(ours.qualifies), encode.state.holds(theirs.qualifies))
        assert not machine.is_possible(goal, f.negate(fits[0]))


@pytest.mark.parametrize("original", ["small", "messages", "storage"])
def test_an_originals_goals_agree_wherever_a_record_fits(original, tmp_path):
    assert_same_goals(Machine(tmp_path, original))


def test_an_edits_goals_agree_wherever_a_record_fits(edited):
    assert_same_goals(edited)


def test_renewals_only_strengthen_the_goal(edited):
    stronger = get_edits(edited.spec).state_recovery(edited.encode, ["renews_fairly"]).clauses[0]
    is_due = edited.system.before["quorum"]["noted"]
    for old, new in zip(edited.clauses[0].subgoals, stronger.subgoals, strict=True):
        assert not edited.is_possible(new.holds, f.negate(old.holds))
        assert edited.is_possible(old.holds, f.negate(new.holds), is_due) == (old.summary == NO_LEADER)


def test_a_lemma_of_any_cluster_reads_as_that_of_a_fixed_one(tmp_path):
    machine = Machine(tmp_path)
    fixed, spec = machine.system, machine.spec
    form, _ = symbolic_form(replace(spec, protocol_source=get_edits(spec).in_any_cluster(), invariants=()), CLUSTER)
    general = System(replace(form, action_functions=(), hint_functions=()))
    read = StateReader(fixed.before, {name: TINY[name] for name in CLUSTER})
    lemmas = {each.name: each for each in fixed.form.functions if each.role is not Role.WITNESS}
    assert len(form.functions) > 10
    for lemma in form.functions:
        ours = read(general.formula_of(form.predicate(lemma)))
        theirs = fixed.formula_of(fixed.form.predicate(lemmas[lemma.name]))
        assert machine.are_equivalent(machine.encode(ours), machine.encode(theirs)), lemma.name
