"""What a test or a REPL can do with `tidegauge.Run`, and the errors that it gets."""

import runpy
from copy import deepcopy

import pytest
from exercise import STEP
from source_tree import ROOT

from tidegauge import Run, TidegaugeError
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR
from tidegauge.model.errors import ModelError, UsageError

SMALL = ROOT / "model/machines/small.py"
FORMS = ROOT / "tests/data/debug/forms.py"


@pytest.fixture
def run():
    run = Run(SMALL, replicas=30, log_size=2_000, records=2_000)
    run.initial(leader="A")
    return run


def edit_forms(folder, old, new):
    text = FORMS.read_text(encoding="utf-8")
    assert text.count(old) == 1
    (folder / "forms.py").write_text(text.replace(old, new), encoding="utf-8")
    return folder / "forms.py"


def test_a_run_goes_beyond_the_sizes_of_a_check(run):
    for _ in range(1_500):
        run.write(leader="A")
    run.step("fetch_record", follower="N30", leader="A")
    assert len(run.state.replicas["A"].log) == 1_500
    assert run.state.replicas["N30"].log == [run.module.Entry(id=0, epoch=0)]
    assert run.module.durability(run.state)


def test_a_refusal_has_only_the_false_condition_and_its_line(run):
    with pytest.raises(Run.Refused) as refusal:
        run.advance_high_watermark(leader="A")
    assert "offset < len(own.log)" in refusal.value.what
    assert "min_insync" not in refusal.value.what
    assert "offset < len(own.log)" in refusal.value.where.source()


def test_a_late_guard_takes_back_the_assignments_before_it(run):
    before = deepcopy(run.state)
    isr = run.state.quorum.isr
    with pytest.raises(Run.Refused, match="candidates"):
        run.fence_leader(replica="A")
    assert run.state == before
    assert run.state.quorum.isr is isr


def test_a_copy_keeps_its_state_and_initial_starts_again(run):
    before = deepcopy(run.state)
    run.write(leader="A")
    assert run.state != before
    run.initial(leader="A")
    assert run.state == before


def test_a_test_may_assign_to_the_state_within_its_domains(run):
    run.state.quorum.isr = {"B"}
    assert run.module.candidates(run.state) == {"B"}
    with pytest.raises(ValueError, match="nobody"):
        run.state.quorum.leader = "nobody"
    with pytest.raises(AttributeError):
        run.state.quorum.laeder = "B"


def test_a_value_outside_its_domain_names_its_line_and_is_taken_back():
    run = Run(FORMS)
    run.state.count = 2
    line = FORMS.read_text(encoding="utf-8").splitlines().index("    state.count += step()") + 1
    with pytest.raises(ValueError, match=f"forms.py:{line}:"):
        run.increment()
    assert run.state.count == 2


def test_a_step_takes_the_oldest_message_with_the_named_fields():
    run = Run(FORMS)
    for flag in (True, False, True):
        run.note(node="A", flag=flag)
    run.lose_note(m_sender="A", m_flag=True)
    assert [message.flag for message in run.state.net.note] == [False, True]
    with pytest.raises(Run.Refused):
        run.lose_note(m_sender="B")


@pytest.mark.parametrize(
    "misuse",
    [
        lambda run: run.write(),
        lambda run: run.write("A"),
        lambda run: run.write(leader=0),
        lambda run: run.write(leader=["A"]),
        lambda run: run.write(leader="A", epoch=0),
        lambda run: run.step("wirte", leader="A"),
        lambda _: Run(SMALL).write(leader="A"),
        lambda _: Run(SMALL, logsize=3),
        lambda _: Run(SMALL, policy="kip-101"),
        lambda _: Run("machine.toml"),
    ],
)
def test_a_mistake_of_the_caller_does_not_count_as_a_refusal(misuse, run):
    with pytest.raises(UsageError):
        misuse(run)


@pytest.mark.parametrize("bounds", [{"records": 0}, {"replicas": 0}, {"records": "3"}])
def test_an_impossible_bound_is_refused_at_a_line_that_has_it(bounds):
    with pytest.raises(ModelError) as error:
        Run(SMALL, **bounds)
    assert next(iter(bounds)) in error.value.where.source()


@pytest.mark.parametrize("file", ["model/machines/earlier/replication.py", "tests/data/everyday/election.py"])
def test_an_untyped_design_is_refused_with_advice(file):
    with pytest.raises(ModelError, match="Struct"):
        Run(ROOT / file)


def test_an_untyped_field_is_refused_at_its_line(tmp_path):
    with pytest.raises(ModelError, match="Struct") as error:
        Run(edit_forms(tmp_path, "numbers: set[Large]", "numbers: object = Set(Large)"))
    assert "Set(Large)" in error.value.where.source()


def test_one_of_several_protocols_must_be_named(tmp_path):
    path = edit_forms(tmp_path, "forms = ", 'other = protocol("other", variables=State, actions=[push])\nforms = ')
    with pytest.raises(TidegaugeError, match="other"):
        Run(path)
    assert "tally" in dir(Run(f"{path}:forms"))
    assert not hasattr(Run(f"{path}:other"), "tally")


def test_a_guard_in_an_imported_file_has_its_own_line(tmp_path):
    (tmp_path / "rules.py").write_text("from tidegauge.model.plain import require\ndef forbid(): require(1 > 2)\n")
    run = Run(edit_forms(tmp_path, "    state.count += step()", "    from rules import forbid\n    forbid()"))
    with pytest.raises(Run.Refused, match=r"rules\.py:2"):
        run.increment()


def test_the_manuals_test_passes_for_the_original():
    blocks = STEP.finditer((ROOT / "docs/debugging.md").read_text(encoding="utf-8"))
    (text,) = (block["text"] for block in blocks if block["file"])
    names = {}
    exec(text.replace("hasty/machine.py", SMALL.as_posix()), names)
    names["test_a_commit_waits_for_a_follower_that_is_far_behind"]()


def test_a_bare_import_shows_how_to_use_run():
    with pytest.raises(ModelError, match=r'Run\("small.py"\)'):
        runpy.run_path(str(SMALL))


def test_the_bound_with_which_a_check_allows_one_more_message_is_honoured():
    run = Run(FORMS, **{EXTRA_PER_PAIR: 1})
    for _ in range(5):
        run.note(node="A", flag=True)
    assert len(run.state.net.note) == 4


@pytest.mark.parametrize(("view", "last"), [("keys", "B"), ("values", True), ("items", ("B", True))])
def test_a_view_of_a_dict_can_be_reversed(view, last):
    run = Run(FORMS)
    run.state.flags = {"B": True, "A": False}
    assert next(reversed(getattr(run.state.flags, view)())) == last


WIDE_DESIGN = """
from typing import Annotated
from tidegauge.model.plain import BoundedList, Messages, MessageSet, Range, Struct, action, protocol

Offset = Annotated[int, Range(0, 2**63 - 1)]

class Fetch(Struct):
    offset: Offset

class Net(Messages):
    fetch: MessageSet[Fetch]

class State(Struct):
    end: Offset | None
    log: Annotated[BoundedList[Offset], Offset]
    seen: dict[Offset, bool]
    net: Net

@action
def send(state: State, offset: Offset) -> None:
    state.net.fetch.send(offset=offset)

@action
def receive(state: State, m: Fetch) -> None:
    state.end = m.offset
    state.log.append(m.offset)
    state.seen[m.offset] = m.offset in Offset

wide = protocol("wide", variables=State, actions=[send, receive])
"""


@pytest.fixture
def wide_run(tmp_path):
    (tmp_path / "wide.py").write_text(WIDE_DESIGN, encoding="utf-8")
    return Run(tmp_path / "wide.py")


@pytest.mark.parametrize("offset", [2**63 - 1, 1e12, True])
def test_a_range_may_have_64_bits_wherever_it_is_used(wide_run, offset):
    assert wide_run.state.end is None
    wide_run.send(offset=offset)
    wide_run.receive(m_offset=offset)
    assert wide_run.state.end == offset
    assert type(wide_run.state.end) is int
    assert wide_run.state.log == [offset]
    assert wide_run.state.seen == {offset: True}


@pytest.mark.parametrize("offset", [-1, 2**63, 0.5, float("inf"), None, "7"])
def test_a_value_outside_a_wide_range_is_refused_at_once(wide_run, offset):
    with pytest.raises(UsageError, match=str(2**63 - 1)):
        wide_run.send(offset=offset)
