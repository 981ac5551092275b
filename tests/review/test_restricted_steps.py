"""Each condition of the comparison of a design with its base. `mutants.txt` names these tests."""

from pathlib import Path

import pytest
from tiny_protocols import tiny
from unjudged import check

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.kafka.differences.steps import compare_steps
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.review.restrictions.differences import find_replacements
from tidegauge.checker.spec import load_spec
from tidegauge.checker.study.spec.traits import KafkaTraits
from tidegauge.model.language import Range, action, protocol

pytestmark = pytest.mark.usefixtures("elsewhere")

VARIABLES = "var n crashes_left next_epoch acknowledged requests: Range(0, 2)\n"
GO = "go: s.n < 2 -> s.n = 2"
STEPS = {
    "same": (GO, set()),
    "wider": ("go: s.n = 2", set()),
    "narrower": ("go: s.n < 1 -> s.n = 2", {"blocks"}),
    "ignored": ("go: s.n < 2 -> s.n = 1", {"blocks", "changes"}),
    "renamed": ("run: s.n < 2 -> s.n = 2", set()),
    "renamed-guard": ("run: s.n < 1 -> s.n = 2", {"removes"}),
    "renamed-effect": ("run: s.n < 2 -> s.n = 1", {"removes"}),
    "spends-crashes": (f"{GO}; s.crashes_left = 0", {"weakens", "changes"}),
    "refunds-crashes": (f"{GO}; s.crashes_left = 2", {"changes"}),
    "spends-epochs": (f"{GO}; s.next_epoch = 2", {"weakens", "changes"}),
    "refunds-epochs": (f"{GO}; s.next_epoch = 0", {"changes"}),
    "forgets": (f"{GO}; s.acknowledged = 0", {"weakens", "changes"}),
    "message": (f"{GO}; s.requests = 1", {"weakens", "changes"}),
}


def kinds(step):
    design, base = (tiny(f"{VARIABLES}action {each}") for each in (step, GO))
    return {each.kind for each in compare_steps(design, base, KafkaTraits.bookkeeping)}


@pytest.mark.parametrize(("step", "expected"), STEPS.values(), ids=STEPS)
def test_step(step, expected):
    assert kinds(step) == expected


def test_what_is_not_proved_is_a_difference(monkeypatch):
    monkeypatch.setattr(SatSolver, "prove", lambda *_: None)
    assert "blocks" in kinds("go: s.n < 1 -> s.n = 2")


def test_initial_states_may_be_added_but_not_dropped():
    @action
    def go(state):
        state.n = 2

    def starting(last):
        def initial(state, n: Range(0, last)):
            state.n = n

        return protocol("p", variables={"n": Range(0, 2)}, initial=initial, actions=[go])

    found = [[each.action for each in find_replacements(starting(last), starting(1), ())] for last in range(3)]
    assert found == [["start"], [], []]


def design(statement, restricts=()):
    """`pad` makes it too large for a complete search, which would judge every action."""
    Path("mine.py").write_text(
        "from tidegauge.model.language import *\n"
        f"def mine(state, replica):\n    own = state.replicas[replica]\n    {statement}\n"
        "@invariant\ndef counts(state):\n    return state.next_epoch > 0\n"
        "@action\ndef grow(state, k: Range(0, 29)):\n    state.pad.add(k)\n"
        "def install(model):\n    model.variables(pad=Set(Range(0, 29)))\n"
        '    model.add(counts, grow)\n    model.on("become_leader", mine)\n'
    )
    Path("spec.toml").write_text(
        'title = "t"\nvariant = "kraft/kafka-4"\nmethod = "auto"\nmechanisms = ["mine.py"]\n'
        f'invariants = ["Counts"]\nrestricts = {[*restricts]}\n'
        "bounds = { replicas = 2, min_insync = 1, epochs = 2, records = 1, log_size = 1, crashes = 0, losses = 0 }"
    )
    return load_spec("spec.toml")


def test_a_declaration_covers_only_its_action():
    assert design_of(design("require(own.log.length == 0)", ["write"])).undeclared == ["become_leader"]


def test_an_interrupted_comparison_is_a_failure():
    assert design_of(design("own.epoch_start = 0"), Stopped.INTERRUPTED).caveats(FindingKind.NOT_COMPARED)


@pytest.mark.slow
def test_an_effect_that_disables_an_action_without_custom_code_is_noticed():
    outcome = check(design("own.leader = none"))
    assert not outcome.explored.complete
    assert "advance_high_watermark" in (*outcome.never_enabled, *outcome._unseen)
