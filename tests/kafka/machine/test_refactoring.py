"""A refactoring is no edit, and it hides none."""

import ast
import re
from pathlib import Path

import pytest
from typed_edits import COMMITS, SMALL, action, net, project

from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.originals import stamps
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelFault, SourceLocation, TidegaugeError
from tidegauge.model.language.evaluate import apply, evaluate

pytestmark = pytest.mark.usefixtures("elsewhere")

ORIGINAL = stamps.SMALL.path.read_text(encoding="utf-8")
MOVED = ("number", "enter_epoch")
COMPARES = "require(number(me.leader_epoch) < epoch"


def refactored(*edits):
    """Other locals, another layout, the functions in reverse order, and two of them in a second file."""
    text = re.sub(r"\beach\b", "one", re.sub(r"\bown\b", "me", ORIGINAL)).replace("Replica | None", "Optional[Replica]")
    for old, new in zip(edits[::2], edits[1::2], strict=True):
        assert old in text
        text = text.replace(old, new)
    body = ast.parse(text).body
    functions = [each for each in body if isinstance(each, ast.FunctionDef)]
    files = {
        Path("machine.py"): [each for each in body if each not in functions]
        + [each for each in reversed(functions) if each.name not in MOVED],
        Path("helpers.py"): [each for each in functions if each.name in MOVED],
    }
    for file, nodes in files.items():
        file.write_text("\n".join(map(ast.unparse, nodes)), encoding="utf-8")
    first, second = ((file, ast.parse(file.read_bytes())) for file in files)
    return SourceDiff(*first, [second])


def every_line():
    for file in ("machine.py", "helpers.py"):
        count = len(Path(file).read_text(encoding="utf-8").splitlines())
        yield from (SourceLocation(file, number) for number in range(1, count + 1))


def is_users(lines, start):
    """Whether a comparison on the line that starts so may be a threshold."""
    place = next(each for each in every_line() if each.source().startswith(start))
    return lines.involves_edit(((place.file, place.line, 0),))


def test_a_refactoring_alone_has_no_edited_line():
    lines = refactored()
    assert [each.source() for each in every_line() if lines.is_edited(each)] == []
    assert (lines.largest_number(), is_users(lines, COMPARES), is_users(lines, "require(epoch <")) == (0, False, False)


@pytest.mark.parametrize(
    ("old", "new", "compares", "number"),
    [
        ("offset < len(me.log))", "offset + 7 < len(me.log))", "require(me.leader == leader, len(me.isr) >= m", 7),
        ("    offset = me.high_watermark\n", "    offset = me.high_watermark - 9\n", "require(all(", 9),
        ("return -1 if value", "return -8 if value", COMPARES, 8),
        ("me, source = connect", "source, me = connect", "require(not me.truncating, len", 0),
        ("def enter_epoch(state: State, me: Broker,", "def enter_epoch(me: Broker, state: State,", COMPARES, 0),
        ("from typing", "from helpers import other as len\nfrom typing", "require(not me.truncating, len", 0),
        ("from typing", "from helpers import other as number\nfrom typing", "require(all(", 0),
    ],
)
def test_an_edit_among_refactorings_is_still_seen(old, new, compares, number):
    lines = refactored(old, new)
    assert (is_users(lines, compares), lines.largest_number()) == (True, number)


def test_a_global_is_not_taken_for_a_renamed_local():
    """Only the comprehension binds `one`. The last line reads a global of that name."""
    lines = refactored("    me.high_watermark = offset + 1", "    me.high_watermark = offset + 1\n    print(one)")
    assert is_users(lines, "require(all(")


def test_a_deleted_guard_is_the_whole_diff():
    lines = refactored(COMMITS.replace("own", "me").replace("each", "one"), "")
    assert list(lines.diff(lines.blame_line("advance_high_watermark", []))) == [f"- {COMMITS}"]


def test_parameters_in_a_second_module_are_refused_there():
    file = project("", ("epochs = parameter(4)", "from sizes import epochs"), SMALL)
    file.with_name("sizes.py").write_text("from tidegauge.model.plain import parameter\nepochs = parameter(4)\n")
    with pytest.raises(TidegaugeError) as caught:
        load_spec(file)
    assert (Path(caught.value.where.file).name, caught.value.where.line) == ("sizes.py", 2)


@pytest.mark.slow
@pytest.mark.parametrize("value", ["own.leader_epoch", "number(own.leader_epoch)"])
def test_a_field_that_may_be_none_is_a_model_error_unless_a_guard_rules_that_out(value):
    kinds = net("class Resign(Struct):\n    sender: Replica\n    term: Epoch", "Messages(resign=Resign)")
    file = project(
        "", (*kinds, *action("resign(leader: Replica)", f"state.net.resign.send(sender=leader, term={value})")), SMALL
    )

    def resign_without_an_epoch():
        protocol = load_spec(file).protocol_source.as_written()
        state = tuple(
            cell.domain.low if cell.path.names[-1] == "leader_epoch" else protocol.initial[0][cell.number]
            for cell in protocol.cells
        )
        steps = [step for step in protocol.steps if step.action == "resign"]
        assert steps
        return [apply(protocol, step, state) for step in steps if evaluate(step.enabled, state)]

    with pytest.raises(ModelFault, match="term"):
        resign_without_an_epoch()
    guarded = "require(own.leader_epoch is not None)\n    state.net.resign"
    file.write_text(file.read_text(encoding="utf-8").replace("state.net.resign", guarded), encoding="utf-8")
    assert resign_without_an_epoch() == []


@pytest.mark.parametrize("code", ["LIMIT = 3; OTHER = 1", "def fits(own):\n    if len(own.log) >= 3: return False"])
def test_every_statement_of_a_line_has_its_number(code):
    assert (
        SourceDiff(Path("machine.py"), ast.parse(ORIGINAL), [(Path("limits.py"), ast.parse(code))]).largest_number()
        == 3
    )


def test_each_case_of_a_match_is_a_statement_with_its_own_numbers():
    cases = ("case 1 | 4:", "case None if len(own.log) > 6:", "case _:")
    blocks = "".join(f"        {case}\n            pass\n" for case in cases)
    text = ORIGINAL.replace(f"    {COMMITS}\n", f"    match offset:\n{blocks}            {COMMITS}\n")
    Path("machine.py").write_text(text, encoding="utf-8")
    source_diff = SourceDiff(Path("machine.py"), ast.parse(text))
    locations = [SourceLocation("machine.py", number) for number in range(1, text.count("\n"))]
    edited_lines = [location.source() for location in locations if source_diff.is_edited(location)]
    assert edited_lines == ["match offset:", cases[0], "pass", cases[1], "pass", cases[2], "pass"]
    assert source_diff.edited_numbers == {1, 4, 6}
    assert source_diff.largest_number() == 6
    assert source_diff.locate_largest_number().source() == cases[1]
