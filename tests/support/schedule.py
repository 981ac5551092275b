"""Runs single methods of a plan, changes its budgets and methods, and reads the log of what has run."""

from dataclasses import replace

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.processes import WorkResult
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.review.clusters import stuck_states
from tidegauge.checker.review.clusters.losses import search_other_clusters
from tidegauge.checker.review.comparison import dismissals
from tidegauge.checker.review.properties import unstable
from tidegauge.checker.review.shortcuts import undone


def ran(check, *methods):
    """Each is a function of the check, or a pair of one and its budget."""
    pairs = (each if isinstance(each, tuple) else (each, None) for each in methods)
    return check.run_plan(
        [Row("test", method, budget=budget and budgets.FixedBudget(budget)) for method, budget in pairs]
    )


def with_budgets(monkeypatch, **amounts):
    for name, amount in amounts.items():
        monkeypatch.setattr(getattr(budgets, name), "amount", amount)


def instead_of(monkeypatch, method, other):
    """In every plan."""
    calls = Group._call_method

    def changed(check, row, arguments):
        return calls(check, replace(row, method=other) if row.method is method else row, arguments)

    monkeypatch.setattr(Group, "_call_method", changed)


def run_gate_in_this_process(monkeypatch):
    """Let changed budgets and methods reach the gate of one spec, which would otherwise start a worker."""

    def check_only_spec(work, pieces, _stopped, done, *_):
        done(0, WorkResult(work(*pieces[0])))

    monkeypatch.setattr("tidegauge.checker.commands.suite.gate.side_by_side", check_only_spec)


def dismiss_by_the_verdicts_proof_alone(monkeypatch):
    """The harsher versions would refuse a wrong dismissal too, and so hide a fault in that proof."""
    monkeypatch.setattr(dismissals, "_is_excluded_without_shortcuts", lambda *_: True)


def skip_later_searches(monkeypatch):
    """Spare a test of a proof the searches that follow it.

    `test_finished_designs.py` and `test_typed_machines.py` run those on other right designs, of both machines.
    """
    for method in (
        search_other_clusters,
        stuck_states.search_other_clusters,
        undone.check_without_shortcuts,
        unstable.find_disturbing_steps,
    ):
        instead_of(monkeypatch, method, lambda *_: ())


def conclusion(spec, options):
    return Conclusion(spec, options, options.clock(SILENT), CHECK)


def logged_rows(errors):
    """The path, the bounds, the budget, the time and the evidence of each line."""
    lines = (each.removeprefix("tidegauge: method: ") for each in errors.splitlines() if " method: " in each)
    return [each.split(" | ") for each in lines]
