"""Each original's description is complete, by the original's own formulas."""

import ast
import re

import pytest
from source_tree import ROOT

from tidegauge.checker.kafka.machine.comparison.cells import cells_read_by_any, reset_value
from tidegauge.checker.kafka.machine.comparison.in_flight import list_slots
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name, run_original
from tidegauge.checker.kafka.machine.comparison.rewriting import with_values
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.originals.description import Role
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.checker.migrations.unstamped.source import UNSTAMPED
from tidegauge.model.language import expr as ex
from tidegauge.model.language import invariant, protocol
from tidegauge.model.language.protocol import Step

pytestmark = pytest.mark.required

BOUNDS = {"replicas": 3, "log_size": 1, "records": 1, "epochs": 2, "crashes": 1, "losses": 1, "min_insync": 2}


@pytest.fixture(scope="module", params=[*STAMPED])
def pairs(request):
    """The original beside itself, with each way to truncate."""
    base = STAMPED[request.param]
    switches = {False, base.has_on_fetch}
    return [MachinePair(run_original(base, on_fetch, BOUNDS), base, BOUNDS, None) for on_fetch in switches]


def test_every_variable_and_action_has_a_role(pairs):
    base = pairs[0].base
    assert {*base.variables} == {declared_name(cell) for cell in pairs[0].copy.cells}
    assert {*base.actions} == {name for pair in pairs for name in pair.copy.action_named}
    in_flight = {declared_name(cell) for slot in list_slots(pairs[0]) for cell in slot.cells}
    assert {*base.list_variables(Role.MESSAGE)} == in_flight


def test_the_unstamped_machine_has_the_roles_of_the_small_one():
    machine = run_original(UNSTAMPED, False, BOUNDS)
    assert {*UNSTAMPED.variables} == {*map(declared_name, machine.cells)}
    assert {*UNSTAMPED.actions} >= {*machine.action_named}


def test_a_rule_reads_each_history_variable(pairs):
    pair = pairs[0]
    rules = protocol("rules", variables=pair.copy.variables, actions=[], invariants=[*map(invariant, pair.base.rules)])
    violations = [rule.violations() for rule in rules.invariants]
    for name in pair.base.history:
        cell = next(cell for cell in pair.copy.cells if declared_name(cell) == name)
        step = with_values(Step(0, "reset", (), (), ()), {cell: reset_value(cell)})
        assert is_possible(pair.copy, ex.disjunction(violation(step) for violation in violations)), name


def list_foreign_uses(pair):
    """Yield each use of what is neither the actor's, nor a visible part of a message from or to a participant."""
    slots = {cell.number: slot for slot in list_slots(pair) for cell in slot.cells}
    for step in pair.copy.steps:
        participants = [*pair.participants(step)]
        reads = cells_read_by_any([step.enabled])
        for update in step.updates:
            reads |= cells_read_by_any([update.value]) - {update.cell}
        for mode, numbers in (("reads", reads), ("writes", [update.cell for update in step.updates])):
            for cell in (pair.copy.cells[number] for number in numbers):
                is_own = pair.base.find_owner(cell) == participants[0]
                if slot := slots.get(cell.number):
                    is_end = any(slot.is_end(end, participants) is ex.TRUE for end in ("sender", "receiver"))
                    is_own = is_end and cell.path._variable not in slot.hidden_fields
                if not is_own:
                    yield f"{step.action} {mode} {cell.path._variable}"


def test_a_shortcut_accounts_for_each_use_of_another_actors_variable(pairs):
    patterns = [pattern for shortcut in pairs[0].base.shortcuts for pattern in shortcut.uses]
    uses = {use for pair in pairs for use in list_foreign_uses(pair)}
    assert "register_uncleanly writes replicas.positions" in uses
    assert sorted(use for use in uses if not any(re.fullmatch(pattern, use) for pattern in patterns)) == []


def test_only_the_descriptions_name_an_action():
    actions = {name for base in STAMPED.values() for name in base.actions}
    folder = ROOT / "checker/kafka/machine"
    for path in {*folder.rglob("*.py")} - {*(folder / "originals").glob("*.py")}:
        constants = {node.value for node in ast.walk(ast.parse(path.read_bytes())) if isinstance(node, ast.Constant)}
        assert not constants & actions, path.name
