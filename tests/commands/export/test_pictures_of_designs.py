"""What the pictures and the page of a trace show of a design's own variables."""

from pathlib import Path

import pytest
import typed_edits
from command_line import tidegauge

from tidegauge.checker.commands.export.page import page
from tidegauge.checker.commands.export.picture.summary import outcome
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.explain.frames import timeline_of, timeline_of_stored
from tidegauge.checker.spec import Known, load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

LEASING = """@action(by=Broker)
async def renew(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.up, own.leader == leader)
    await pause()
    own.lease = True
    state.was_leased = True


@invariant
def only_the_leader_has_a_lease(state: State) -> bool:
    return all(not state.replicas[each].lease or state.quorum.leader == each for each in Replica)


actions = [
    renew,
"""


@pytest.fixture
def lease():
    """A leader keeps its lease when it is replaced."""
    edits = (
        *typed_edits.field("Broker", "lease: bool"),
        *typed_edits.field("State", "was_leased: bool"),
        *("    action,\n", "    action,\n    pause,\n"),
        *("actions = [\n", LEASING),
        *("[durability, agreement]", "[durability, agreement, only_the_leader_has_a_lease]"),
    )
    steps = '["renew(leader=A)", "fence_leader_and_elect(replica=A, successor=B)"]'
    typed_edits.project("small", edits, f"{typed_edits.SMALL}\n[scenarios.replaced]\nsteps = {steps}")
    assert tidegauge("check", "mine").code == 1
    (path,) = Path("tidegauge-out").glob("*-OnlyTheLeaderHasALease.json")
    return load(path, Known(spec=load_spec("mine/machine.toml")))


@pytest.mark.slow
def test_the_caption_has_the_values_and_history_has_its_own_lane(lease):
    timeline = timeline_of_stored(lease)
    assert "replicas[A].lease" in outcome(timeline)
    assert "each" not in outcome(timeline)
    lanes = [drawn.lane for drawn in timeline.frames[-1].lanes]
    assert [lane.name for lane in lanes for fact in lane.facts if fact.name == "was leased"] == ["history"]


@pytest.mark.slow
@pytest.mark.parametrize("width", [1280, 390])
def test_the_end_key_shows_the_last_state_with_its_unchanged_values(lease, browser, width):
    Path("lease.html").write_text(page(lease), "utf-8")
    browser.look(width, height=800)
    browser.open(Path("lease.html"))
    browser.press("End")
    assert "lease: true" in browser.text(".frame.current .lanes")
    assert browser.value("document.querySelector('#sentence').getBoundingClientRect().top") >= 0
    assert browser.value("document.querySelector('.frame.current .lanes').getBoundingClientRect().bottom") <= 800
    assert browser.value("(({ width, naturalWidth }) => width / naturalWidth)(document.images[1])") >= 0.89
    assert browser.value("document.documentElement.scrollWidth") <= width
    assert "`" not in browser.text("#cause")
    assert browser.text("body").count("+ own.lease = True") == 1


def test_an_isr_that_a_stale_leader_keeps_is_not_drawn_as_changed():
    frames = timeline_of(load(trace_path("losses-forgotten-expansion-NoAcknowledgedLoss")).trace, "").frames
    kept_count = 0
    for frame in frames[1:]:
        changed_paths = {change.path for change in frame.changes}
        for drawn in frame.lanes:
            for fact in (fact for fact in drawn.lane.facts if fact.name == "its ISR"):
                is_changed = f"replicas[{drawn.lane.name}].isr" in changed_paths
                assert (fact in drawn.fresh_facts) == is_changed
                kept_count += not is_changed
    assert kept_count
