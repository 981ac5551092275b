"""A machine's own properties are checked as they are written, and without the shortcuts that they read."""

from pathlib import Path

import pytest
from harsher_runs import TINY, UNDONE, list_violations, load, run_after_a_pass
from typed_edits import project

from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.plan import HARSHER_VERSIONS
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

STANDARD = "invariants=[durability, agreement]"
POSITIONS_ARE_TRUE = """
@invariant
def positions_are_true(state: State) -> bool:
    return all(
        number(state.replicas[leader].positions[follower]) <= len(state.replicas[follower].log)
        for leader, follower in permutations(Replica, 2)
        if is_current_leader(state, leader) and state.replicas[follower].leader_epoch == state.quorum.leader_epoch
    )
"""
STOPPED_BROKERS_ASK_NOTHING = """
@invariant
def stopped_brokers_ask_nothing(state: State) -> bool:
    return all(own.up or not own.proposal.stands for own in state.replicas.values())
"""
STRICTER = """
@invariant
def Durability(state: State) -> bool:
    return state.next_record == 0
"""


def define(function, invariants):
    return "\n@reachable", f"{function}\n\n@reachable", STANDARD, f"invariants={invariants}"


@pytest.mark.parametrize(
    ("function", "name", "shortcut"),
    [
        (POSITIONS_ARE_TRUE, "positions_are_true", Treatment.KEEP_POSITIONS),
        (STOPPED_BROKERS_ASK_NOTHING, "stopped_brokers_ask_nothing", Treatment.KEEP_REQUESTS),
    ],
    ids=["positions", "proposal"],
)
def test_a_shortcut_is_undone_if_a_property_reads_what_it_simplifies(function, name, shortcut):
    spec = load(define(function, f"[durability, agreement, {name}]"), TINY.replace("epochs = 2", "epochs = 3"))
    assert [*list_violations(run_after_a_pass(spec, UNDONE)).values()] == [{shortcut.value}]


@pytest.mark.parametrize(("field", "open_count"), [("isr <= state.quorum.isr", 1), ("leader is None", 0)])
def test_a_property_that_reads_an_erased_announcement_is_open(field, open_count):
    function = f"@invariant\ndef is_current(state: State) -> bool:\n    return state.requests[1].{field}\n"
    spec = load(define(function, "[durability, agreement, is_current]"))
    assert len(design_of(spec).caveats(FindingKind.OPEN)) == open_count


def test_a_shortcut_is_undone_that_a_file_of_invariants_reads():
    text = "from tidegauge.model.plain import invariant\n" + STOPPED_BROKERS_ASK_NOTHING.replace(": State", "")
    machine = project("", (), f'own_invariants = "more.py"\ninvariants = ["StoppedBrokersAskNothing"]\n{TINY}')
    Path("mine/more.py").write_text(text, encoding="utf-8")
    ending = run_after_a_pass(load_spec(machine), HARSHER_VERSIONS)
    assert list_violations(ending) == {"StoppedBrokersAskNothing": {Treatment.KEEP_REQUESTS.value}}


def test_a_standard_invariant_that_a_bound_chooses_is_edited():
    spec = load(("[durability, agreement]", "[*([durability] if log_size < 4 else []), agreement]"))
    assert [name for name in spec.invariants if name.startswith("Edited")] == ["EditedDurability"]


@pytest.mark.parametrize(
    "invariants",
    [
        "[agreement, *([Durability] if log_size > 3 else [] if log_size else [durability])]",
        "[Durability if log_size > 3 else durability, agreement]",
        "[agreement, [durability, Durability][log_size > 3]]",
    ],
)
def test_an_invariant_that_only_other_bounds_list_is_refused(invariants):
    with pytest.raises(ModelError, match="not listed"):
        load(define(STRICTER, invariants))
