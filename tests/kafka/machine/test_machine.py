"""An edited copy of the state machine, through the commands."""

import html
import json
import re
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from machine_edits import (
    ACKNOWLEDGES,
    COMMIT_BELOW_MIN_ISR,
    FLAG,
    JOIN_AT_LOG_END,
    JOIN_WHEN_READY,
    NEXT,
    SMALL,
    WRITE_BELOW_MIN_ISR,
    WRONG,
    after,
    new_action,
    project,
)

from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.show import drawn_step

pytestmark = pytest.mark.usefixtures("elsewhere")

FILE = "mine/machine.py"
SAFETY = ("--invariant=Durability", "--invariant=Agreement")


def check(*options):
    return tidegauge("check", FILE, "--workers=1", *options)


def gate(*options):
    document = json.loads((ended := tidegauge("gate", "mine", "--workers=1", "--json=-", *options)).out)
    schema("result").validate(document)
    return ended.code


@pytest.mark.slow
def test_the_new_project_passes():
    assert tidegauge("new", "mine").code == 0
    assert load_spec(FILE).invariants == ("Durability", "Agreement", "Recoverability")
    assert gate() == 0


@pytest.mark.slow
@pytest.mark.parametrize(("edit", "declared"), [(JOIN_AT_LOG_END, ["propose_expansion"]), (WRITE_BELOW_MIN_ISR, [])])
def test_a_right_edit_is_proved(edit, declared):
    project(*edit, spec=f"restricts = {declared}")
    assert (check().code, gate()) == (0, 0)


@pytest.mark.slow
@pytest.mark.parametrize("name", WRONG)
def test_a_wrong_edit_is_the_cause(name):
    line = project(*WRONG[name])
    assert (ended := check()).code == 1
    assert re.search(rf"edit at machine\.py:{line}\b", ended.unwrapped)
    assert gate() == 1


@pytest.mark.slow
def test_lemmas_about_a_new_variable_are_learned():
    project(*JOIN_WHEN_READY, spec='method = "quick"')
    result = json.loads(check(*SAFETY, "--json=-").out)
    assert [verdict["verdict"] for verdict in result["invariants"].values()] == ["holds", "holds"]


@pytest.mark.slow
def test_update_writes_an_expectation_that_was_a_default():
    project(*COMMIT_BELOW_MIN_ISR, spec=SMALL)
    early = tidegauge("gate", "mine", "--invariant=Durability", "--workers=1")
    assert (early.code, "shorter" in early.unwrapped) == (1, True)
    update = ("gate", "mine", "--update", "--yes", "--invariant=Durability", "--workers=1")
    assert "shortest lengths are written" in tidegauge(*update, "--max-states=20").unwrapped
    tidegauge(*update)
    assert load_spec(FILE).expect["Durability"].steps == 5
    assert tidegauge("gate", "mine", "--invariant=Durability", "--workers=1").code == 0


@pytest.mark.slow
def test_an_edit_that_stalls_fails():
    spec = f'restricts = ["ask_and_truncate"]\n{SMALL}'
    project("own.truncating = not cut.finished", "own.truncating = True", spec=spec)
    assert (check(*SAFETY).code, check().code) == (0, 1)


@pytest.mark.slow
def test_a_restriction_fails_the_gate_without_the_key():
    project(*JOIN_AT_LOG_END, spec="")
    assert gate(*SAFETY) == 1
    assert tidegauge("certify", FILE, *SAFETY).code == 0


@pytest.mark.slow
def test_a_counterexample_needs_no_spec_and_serves_every_command():
    line = project(*FLAG, *after("state.next_record += 1", "own.flag = True"), *COMMIT_BELOW_MIN_ISR)
    Path("mine/machine.toml").unlink()
    assert (ended := check("--replicas=2", "--verbose")).code == 1
    for text in (
        "- require(own.leader == leader, len(own.isr) >= min_insync, offset",
        "appends m0",
        "'s flag to yes",
        f"machine.py:{line}",
    ):
        assert text in ended.unwrapped
    trace = "tidegauge-out/machine-Durability.json"
    assert tidegauge("explain", trace).code == 2
    assert f"machine.py:{line}" in tidegauge("explain", trace, "--protocol", FILE).out
    assert tidegauge("replay", trace, "--spec", FILE).code == 0
    assert f"machine.py:{line}" in tidegauge("export", trace, "--spec", FILE, "--format=svg", "--output=-").out


@pytest.mark.slow
def test_a_wrong_new_action_is_the_cause():
    line = project(*new_action("own.log.truncate(0)"), spec=SMALL)
    said = check().unwrapped
    assert (f"-{line + 3} allows step" in said, said.count("own.log.truncate(0)")) == (True, 1)


@pytest.mark.slow
def test_the_copys_own_properties_and_bounds_count():
    own = "@invariant\ndef few(state: State) -> bool:\n    return state.next_record <= most\n\nactions = ["
    edits = "actions = [", own, "agreement]", "agreement, few]", "epochs = param", "most = parameter(1)\nepochs = param"
    project(*edits, spec=SMALL)
    assert load_spec(FILE).expect["Few"].text == "holds"
    results = [json.loads(check("--invariant=Few", f"--set=most={most}", "--json=-").out) for most in (1, 2)]
    assert [result["invariants"]["Few"]["verdict"] for result in results] == ["violated", "holds"]


@pytest.mark.parametrize("is_reset", [False, True])
def test_the_assumption_names_a_variable_that_survives_a_crash(is_reset):
    project(*FLAG, *after("truncate(own, kept)" if is_reset else ACKNOWLEDGES, "own.flag = False"), spec=SMALL)
    assert ("replicas.flag" in load_spec(FILE).protocol()._assumes) != is_reset


@pytest.mark.slow
@pytest.mark.parametrize("limit", [1, 5])
@pytest.mark.parametrize(
    "start",
    [
        *("if offset < {}:", "if offset in range({}):", "if own.leader_epoch - {} not in own.epoch_cache:"),
        *("own.log.truncate({});", "del own.log[offset + {} :];"),
    ],
)
def test_a_threshold_beyond_the_bounds_is_not_exercised(start, limit):
    line = project(ACKNOWLEDGES, f"{start.format(limit)} {ACKNOWLEDGES}", spec=SMALL)
    found = {each._threshold for each in out_of_reach(load_spec(FILE)).values()}
    assert found == ({f"machine.py:{line}"} if limit == 5 else set())


def test_a_line_that_became_several_is_reported_with_all_of_them():
    line = project(ACKNOWLEDGES, f"at = offset{NEXT}if at:{NEXT}    state.acknowledged[0] = at", spec=SMALL)
    lines = load_spec(FILE).protocol_source.source_diff()
    place = lines.blame_line("advance_high_watermark", [])
    assert place.line == line
    assert [each[0] for each in lines.diff(place)] == [*"-+++"]


@pytest.mark.slow
def test_a_renamed_variable_is_one_error():
    project()
    Path(FILE).write_text(Path(FILE).read_text(encoding="utf-8").replace("acknowledged", "acked"), encoding="utf-8")
    assert (ended := check()).code == 2
    assert "acknowledged" in ended.err


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_from_windows_is_the_same_machine(encoding):
    project(spec=SMALL)
    Path(FILE).write_text(Path(FILE).read_text(encoding="utf-8"), encoding=encoding, newline="\r\n")
    source = load_spec(FILE).protocol_source
    assert (source.pair().edited_actions, source.source_diff()._edits) == (set(), {})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edit", "is_threshold"),
    [
        (after("own.proposal.stands = False", "pass"), False),
        ((f"state.quorum.eligible.discard(replica){NEXT}require(", "require("), False),
        (("quorum = state.quorum\n", "quorum, min_insync = state.quorum, 5\n"), True),
        (("change_isr(state: State, isr: set[Replica]", "change_isr(state, isr, min_insync=5"), True),
    ],
)
def test_an_unedited_comparison_is_a_threshold_only_if_it_reads_an_edit(edit, is_threshold):
    project(*edit, spec=SMALL)
    assert bool(out_of_reach(load_spec(FILE))) == is_threshold


@pytest.mark.slow
def test_a_folder_with_only_a_copy_is_gated_and_its_page_quotes_the_edit():
    project(*COMMIT_BELOW_MIN_ISR)
    Path("mine/machine.toml").unlink()
    Path(FILE).rename("mine/MACHINE.PY")
    assert gate("--report=report") == 1
    page = html.unescape(Path("report/index.html").read_text(encoding="utf-8"))
    assert "require(own.leader == leader, offset < len(own.log))" in " ".join(page.split())
    assert "inconclusive" not in page.partition("</head>")[2]


def test_an_empty_file_is_told_what_it_lacks():
    project()
    Path(FILE).write_text("")
    for ended in (check(), tidegauge("check", "mine/machine.toml")):
        assert (ended.code, "__original__" in ended.err) == (2, True)


@pytest.mark.slow
def test_an_edited_step_of_the_controller_is_drawn_in_its_lane():
    project("change_isr(state, state.quorum.isr - {replica})\n\n", "pass\n\n", spec=SMALL)
    protocol = load_spec(FILE).protocol()
    start = protocol.initial[0]
    step, end = next(each for each in successors(protocol, start) if each[0].action == "fence")
    [note] = drawn_step(protocol, step, start, end)
    assert note.over == ("Controller",)
    assert "quorum.isr at {A}" in note.text
