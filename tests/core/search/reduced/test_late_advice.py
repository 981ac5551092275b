"""When a custom action costs the late steps, the report names it and prints a declaration that works when pasted."""

import json
import textwrap
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker.base.text import text_of
from tidegauge.checker.core.prove.reductions.certificate import ReductionResult
from tidegauge.checker.core.prove.reductions.stage import reduce_protocol
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.report.reductions import reduction_report
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

FLAG = (ROOT / "tests/data/designs/flag.py").read_text(encoding="utf-8")
KAFKA = """title = "One more action for leaders"
variant = "brokers/kip-320"
mechanisms = ["own.py"]
invariants = ["NoAcknowledgedLoss"]
bounds = { replicas = 2, log_size = 1, records = 1, epochs = 3 }
"""
OWN = 'title = "Terms"\nprotocol = "own.py:terms"\ninvariants = ["Small"]\n'

# A node works in the term that it knows, which is late once the term has moved on.
TERMS = """from tidegauge.model.language import *
Node = Scalarset("Node", 2)

def is_stale(state, node):
    return state.known[node] < state.term

@action
def advance(state):
    require(state.term < 2)
    state.term = state.term + 1

@action
def work(state, node: Node):
    state.done[node] = True

@late(work)
def stale(state, node: Node):
    "Calls a helper, which a pasted copy can call too."
    return is_stale(state, node)

@invariant
def small(state):
    return state.term < 3

def terms():
    variables = {"term": Range(0, 2), "known": Map(Node, Range(0, 2)), "done": Map(Node, Bool()), "seen": Bool()}
    return protocol("terms", variables=variables, actions=[advance, work, *MORE], invariants=[small], reductions=LATE)

MORE, LATE = [], [stale]
"""
UNDO = "@action\ndef {0}(state, helper: Node, owner: Node):\n    state.done[owner] = False\nMORE.append({0})\n"
AUDIT = "@action\ndef audit(state):\n    state.seen = any_of(state.done.values())\nMORE.append(audit)\n"


def results_of(source, spec):
    Path("own.py").write_text(source, encoding="utf-8")
    Path("own.toml").write_text(spec, encoding="utf-8")
    return reduce_protocol(load_spec("own.toml").protocol(), None).certificate.results


def late_steps(results):
    return next(each for each in results if each.kind == "late steps")


def printed_declaration(report):
    """Everything below the report's last line without a margin, as a user would select it."""
    lines = report.splitlines(keepends=True)
    return "".join(lines[1 + max(at for at, each in enumerate(lines) if each[0] not in " \n") :])


@pytest.mark.slow
def test_the_declaration_printed_for_a_mechanism_restores_late_steps_when_pasted():
    results = results_of(FLAG, KAFKA)
    dropped = late_steps(results)
    assert (dropped.is_used, dropped.place, dropped.suggestion.verified) == (False, "own.py:7", True)
    printed = printed_declaration(text_of(lay_out(reduction_report(results, 1), 80)))
    using_late = FLAG.replace("action, require", "action, late, require") + "    assert callable(late)\n"
    restored = late_steps(results_of(using_late + printed, KAFKA))
    assert (restored.is_used, restored.suggestion) == (True, None)
    assert printed.strip() in (ROOT / "docs/study/mechanisms.md").read_text(encoding="utf-8")


@pytest.mark.slow
def test_prove_prints_the_declaration_and_stores_it_in_json():
    results_of(FLAG, KAFKA)
    printed = printed_declaration(tidegauge("prove", "own.toml", "--json", "proof.json").out.partition("\nNo inv")[0])
    stored = next(each for each in json.loads(Path("proof.json").read_text())["reductions"] if "suggestion" in each)
    assert stored["suggestion"]["declaration"].strip() == printed.strip()


@pytest.mark.parametrize("actions", [["undo"], ["undo", "undo_again"]])
def test_each_action_gets_the_condition_for_the_right_parameter(actions):
    source = TERMS + "".join(map(UNDO.format, actions))
    results = results_of(source, OWN)
    assert late_steps(results).suggestion.verified
    printed = textwrap.dedent(printed_declaration(text_of(lay_out(reduction_report(results, 1), 80))))
    assert printed.count("is_stale(state, owner)") == len(actions)
    listing = "".join(f"LATE.append({name}_is_late)\n" for name in actions)
    assert late_steps(results_of(source + printed + listing, OWN)).is_used


def test_a_declaration_that_only_gets_the_proof_further_is_not_called_verified():
    suggestion = late_steps(results_of(TERMS + UNDO.format("undo") + AUDIT, OWN)).suggestion
    assert ("undo_is_late" in suggestion.declaration, suggestion.verified) == (True, False)
    assert "audit" in suggestion.text


def test_without_a_declaration_the_action_and_the_shared_variable_are_named():
    dropped = late_steps(results_of(TERMS + AUDIT, OWN))
    assert (dropped.suggestion.declaration, dropped.suggestion.verified) == ("", False)
    assert all(word in dropped.suggestion.text for word in ("audit", dropped.place, "done"))
    again = ReductionResult.from_json(json.loads(json.dumps(dropped.to_json())))
    assert (again.place, again.suggestion) == (dropped.place, dropped.suggestion)


@pytest.mark.parametrize(
    "definition",
    [
        "def other(state, node, *, gap=gap):\n        return state.known[node] + gap < state.term",
        "def other(state, node):\n        nonlocal gap\n        return state.known[node] + gap < state.term",
        "class Rule:\n        def other(self, state, node): return is_stale(state, node)\n    other = Rule().other",
    ],
    ids=["default", "nonlocal", "method"],
)
def test_a_condition_that_cannot_be_copied_is_passed_over(definition):
    factory = f"def make(gap):\n    {definition}\n    return late(work)(other)\nLATE.insert(0, make(0))\n"
    suggestion = late_steps(results_of(TERMS + factory + UNDO.format("undo"), OWN)).suggestion
    assert ("is_stale(state, owner)" in suggestion.declaration, suggestion.verified) == (True, True)
