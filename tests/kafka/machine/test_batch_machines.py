"""A machine that appends a batch with its own `append` has the same steps in both stagings, and in its export."""

import pytest
from tla_values import walk_together
from typed_edits import project

from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.kafka.differences.edited_steps import EditedSteps, stage_edited_actions
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("elsewhere")]

CATCH_UP = """
from tidegauge.model.plain import handler

Log = Annotated[BoundedList[Entry], Range(0, log_size)]

@action(by=Broker)
async def catch_up(state: State, follower: Replica, leader: Replica) -> None:
    own = state.replicas[follower]
    require(own.up, follower != leader)
    batch = await read_log(state, leader)
    {loop}

@handler(by=Broker)
async def read_log(state: State, leader: Replica) -> Log:
    return state.replicas[leader].log

actions = [
    catch_up,
"""
LOOPS = {
    "plain": "for entry in batch[len(own.log) :]: append(own, entry.id, entry.epoch)",
    "indexed": "for at in range(len(batch)):\n"
    "        if at == len(own.log): append(own, batch[at].id, batch[at].epoch)",
}
BOUNDS = "progress = []\nbounds = { replicas = 2, log_size = 3, records = 2, epochs = 2, min_insync = 1 }"


def load_design(name):
    return load_spec(project("", ("actions = [\n", CATCH_UP.format(loop=LOOPS[name])), BOUNDS))


@pytest.mark.parametrize("name", LOOPS)
def test_both_stagings_agree(name):
    spec = load_design(name)
    system = System(symbolic_form(spec, ("replicas", "min_insync"))[0])
    others = [staged.name for staged in system.actions if not staged.name.startswith("catch_up")]
    EncodingPair(system, spec.full_protocol(), spec.all_bounds()).require_same_steps(without=others)


def test_the_export_keeps_the_meaning():
    walk_together(load_design("indexed"), steps=25)


#: A short batch can pass or fail the whole test, but its second half matters only with four records.
TESTED_BATCH = (
    "if all(batch[at].epoch <= number(own.leader_epoch)"
    " and (not 0 < own.high_watermark < len(own.log) < at or own.truncating) for at in range(len(batch))):\n"
    f"        {LOOPS['plain']}"
)


@pytest.mark.parametrize(("loop", "needs_longer_log"), [(LOOPS["plain"], False), (TESTED_BATCH, True)])
def test_only_the_users_own_loops_call_for_a_longer_log(loop, needs_longer_log):
    spec = load_spec(project("", ("actions = [\n", CATCH_UP.format(loop=loop)), BOUNDS))
    unedited = {name for name in spec.vocabulary().actions if not name.endswith("resume")}
    selection = {"replicas", "min_insync", "waiting_calls"}, unedited
    steps = EditedSteps(spec, stage_edited_actions(spec, *selection), *selection)
    resumptions = [step for step in steps.twins if step.action.name.endswith("resume")]
    sizes = spec.all_bounds() | {"records": 4, "epochs": 4}
    unreached = [steps.find_unreached_paths(resumptions, sizes | {"log_size": size}) for size in (3, 4)]
    assert [*map(bool, unreached)] == [needs_longer_log, False]
