"""On seeded walks, `Run` does what the evaluator does: the same successors, refusals, model errors and properties."""

import re
from collections import Counter
from random import Random

import pytest
from exercise import STEP
from source_tree import ROOT
from translation.designs import edit_machine, read_page_edits

from tidegauge import Run
from tidegauge.checker.commands.debug.replay import matches_json
from tidegauge.checker.core.trace.trace_file import parameters_of
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.checker.spec.user_protocol import named_source
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.show import to_json

pytestmark = pytest.mark.slow

EXAMPLES = sorted(path.name for path in ROOT.glob("specs/examples/*.py") if b"__original__" in path.read_bytes())
OTHER_EXAMPLES = (
    "lock_service.py:fenced",
    "lock_service.py:unfenced",
    "multi_paxos.py:multi_paxos",
    "raft_election.py:raft",
    "two_phase_commit.py:two_phase_commit",
)
PROJECTS = {
    "early-commit": ("README.md", "small"),
    "joins": ("docs/getting-started.md", "small"),
    "delayed": ("docs/getting-started.md", "messages"),
    "leave": ("docs/adding-a-feature.md", "small"),
    "late": ("docs/messages.md", "small"),
}


def compare_state(run, protocol, state):
    assert matches_json(run._design.domain, run.state, to_json(protocol, state))
    for predicate in (*protocol.invariants, *protocol.witnesses):
        assert bool(run._design.properties[predicate.name](run.state)) == evaluate(predicate.expr, state)


def compare_step(run, protocol, step, state):
    """Return the next state, which is the same one if the step is disabled or fails."""
    arguments = parameters_of(protocol, step)
    expected_error = Run.Refused
    try:
        if enabled(step, state):
            successor = apply(protocol, step, state)
            run.step(step.action, **arguments)
            return successor
    except ModelFault:
        expected_error = (ValueError, LookupError)
    with pytest.raises(expected_error):
        run.step(step.action, **arguments)
    return state


def compare_walks(reference, walks=4, length=50):
    """Return the actions that no walk took."""
    source = named_source(str(reference))
    protocol = source.as_written() if source._is_machine else source.protocol()
    run = Run(reference, **source.bounds())
    derived = {name for name in protocol.action_named if re.search(r"__await\d|^lose_\w+_(request|response)$", name)}
    derived -= run._design.actions.keys()  # of an async action, these walks take only the prompt step
    assert run._design.actions.keys() == protocol.action_named.keys() - derived
    written_steps = [step for step in protocol.steps if step.action not in derived]
    counts = Counter()
    random = Random(0)
    for _ in range(walks):
        state = random.choice(protocol.initial)
        run.initial(**{"leader": to_json(protocol, state)["quorum"]["leader"]} if source._is_machine else {})
        for _ in range(length):
            memo = {}
            steps = {True: [], False: []}
            for step in random.sample(written_steps, len(written_steps)):
                steps[enabled(step, state, memo)].append(step)
            rare_steps = sorted(steps[True], key=lambda step: random.random() * (1 + counts[step.action]))[:1]
            for step in (*steps[False][:15], *rare_steps):
                state = compare_step(run, protocol, step, state)
            counts.update(step.action for step in rare_steps)
            compare_state(run, protocol, state)
    return protocol.action_named.keys() - counts


def compare_machine(text, folder):
    (folder / "machine.py").write_text(text, encoding="utf-8")
    assert "write" not in compare_walks(folder / "machine.py")


@pytest.mark.parametrize("stamp", STAMPED)
def test_an_original_agrees(stamp, tmp_path):
    compare_machine(STAMPED[stamp].path.read_text(encoding="utf-8"), tmp_path)


@pytest.mark.parametrize("name", EXAMPLES)
def test_a_typed_example_agrees(name):
    assert "write" not in compare_walks(ROOT / "specs/examples" / name)


@pytest.mark.parametrize("reference", OTHER_EXAMPLES)
def test_an_example_that_is_not_kafka_agrees(reference):
    untaken = compare_walks(ROOT / "specs/examples" / reference, walks=10)
    assert untaken <= {"decide_to_commit"}  # a random walk nearly always aborts first


@pytest.mark.parametrize("project", PROJECTS)
def test_a_machine_of_the_manual_agrees(project, tmp_path):
    page, original = PROJECTS[project]
    compare_machine(edit_machine(*read_page_edits(page, project), original=original), tmp_path)


def test_the_other_protocols_of_the_manual_agree(tmp_path):
    blocks = STEP.finditer((ROOT / "docs/protocols.md").read_text(encoding="utf-8"))
    (text,) = (block["text"] for block in blocks if block["file"] == "commit.py")
    (tmp_path / "commit.py").write_text(text, encoding="utf-8")
    assert not compare_walks(tmp_path / "commit.py:two_phase", walks=20, length=10)
    assert not compare_walks(ROOT / "docs/testgen/design.py:journal")


@pytest.mark.required
def test_the_remaining_forms_of_the_language_agree():
    assert not compare_walks(ROOT / "tests/data/debug/forms.py:forms", length=200)


@pytest.mark.required
def test_everyday_spellings_agree():
    assert not compare_walks(ROOT / "tests/data/debug/everyday.py:everyday", length=100)
