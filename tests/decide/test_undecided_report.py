"""A check without a verdict says what it has searched, and which of Kafka's lemmas the design makes false."""

import pytest
from command_line import tidegauge
from schedule import instead_of
from typed_edits import project

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.methods import guessing, learning, walks
from tidegauge.checker.methods.plans import budgets

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

COUNTS_ONLY_LOSSES = "    state.recovering.add(replica)\n", "    if lossy:\n        state.recovering.add(replica)\n"


def test_the_early_and_the_final_report_have_the_false_lemma_and_the_term_to_restate(monkeypatch):
    def stop_in_the_second_round(_check, budget):
        if budget > budgets.FIRST_LEARNING.amount:
            raise LimitReached(Stopped.TIME_LIMIT)

    for method in (guessing.guess_lemmas, guessing.guess_and_weaken, walks.take_turn):
        instead_of(monkeypatch, method, lambda *_: ())
    instead_of(monkeypatch, learning.learn_lemmas, stop_in_the_second_round)
    project("", COUNTS_ONLY_LOSSES, "progress = []")
    checked = tidegauge("check", "mine", "--workers=1", "--max-states=60000")
    assert checked.code == 3
    for text in (checked.err, checked.out):
        for part in (
            "breadth first",
            "StoppedBrokersAreRecovering",
            ".up or ",
            "lose_power(",
            "+ if lossy:",
            "may_lack",
        ):
            assert part in text
