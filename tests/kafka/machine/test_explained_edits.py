"""What a report says of an edited step, and of the edits that a trace depends on."""

import json
import re
from dataclasses import replace
from pathlib import Path
from random import Random
from types import SimpleNamespace

import pytest
from command_line import schema, tidegauge
from typed_edits import COMMITS, CRASHES, JOINS, NOTES, RAISES, SMALL, WRITES, action, after, field, project, redesign

from tidegauge.checker.base.text import text_of
from tidegauge.checker.commands.export.formats import FORMATS, ExportOptions
from tidegauge.checker.commands.export.picture.summary import outcome
from tidegauge.checker.commands.export.svg import svg
from tidegauge.checker.commands.web.document import view_document
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.core.trace.execution import Execution
from tidegauge.checker.core.trace.reason import explain_guard_as_written, reason_for
from tidegauge.checker.core.trace.trace_file import StoredTrace, render, reread
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.frames import RECOVERY_ATTEMPT_HEADING, timeline_of_stored
from tidegauge.checker.explain.trace_text import counterexample_lines
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.language.evaluate import enabled, evaluate, step_text
from tidegauge.model.language.sequence_diagram import Message
from tidegauge.model.language.show import drawn_step

pytestmark = pytest.mark.usefixtures("elsewhere")

ANY = (COMMITS, COMMITS.replace("all(", "any("))
PAST = (JOINS, JOINS.replace(">=", ">"))
LOSS = (
    "write(leader=A)",
    "fetch_record(follower=B, leader=A)",
    "fetch_nothing(follower=B, leader=A)",
    "advance_high_watermark(leader=A)",
    "fence_leader_and_elect(replica=A, successor=C)",
    "become_leader(leader=C, epoch=1)",
)
TERM = """@restates("assigned")
def is_assigned(state: State, replica: Replica) -> bool:
    return replica not in state.quorum.unassigned
"""
ASSIGNED = (
    *("import Annotated", "import Annotated\nfrom tidegauge.model.kafka.argument import restates"),
    *("replication = protocol(", f"{TERM}\n\nreplication = protocol("),
    *("    witnesses=", "    lemmas=[is_assigned],\n    witnesses="),
)
FAIR = 'by=Broker, fair="weak"'
CRASH = ("lose_power(replica=B, kept=0)",)


def traced(edits, names, goal="Durability"):
    spec = load_spec(project("", edits, SMALL))
    protocol = spec.full_protocol()
    steps = {step_text(protocol, each): each for each in protocol.steps}
    start = next(each for each in protocol.initial if enabled(steps[LOSS[0]], each))
    predicate = next((each for each in protocol.properties if each.name == goal), WALK)
    return replace(replay(protocol, predicate, start, [steps[each] for each in names]), _spec=spec)


def lines_of(cause):
    text = Path("mine/machine.py").read_text(encoding="utf-8").splitlines()
    ranges = re.findall(r"machine\.py:(\d+)-?(\d*)", cause.heading)
    return [line.strip() for first, last in ranges for line in text[int(first) - 1 : int(last or first)]]


def diff_of(cause):
    return [each for each in cause.sentences if each[:2] in ("- ", "+ ")]


@pytest.mark.slow
def test_an_edited_guard_keeps_its_sentence_and_shows_its_values_and_diff():
    trace = traced(ANY, LOSS)
    cause = cause_of(trace)
    assert "advance_high_watermark" not in trace.sentences()[3]
    assert (cause.step, cause.steps, lines_of(cause)) == (4, (4,), [ANY[1]])
    assert diff_of(cause) == [f"- {ANY[0]}", f"+ {ANY[1]}"]
    values = cause.sentences[-1].strip().removeprefix("where ").split(", ")
    assert {"offset is 0", "own.positions[B] is 1", "own.positions[C] is None"} <= set(values)


@pytest.mark.slow
def test_a_diff_keeps_strings_and_branches_and_follows_a_value_that_changes_back():
    lines = (
        "count = len(['<b>  # é', # a comment\n'b'])",
        "if count == 2:",
        "    count = count + 1",
        "elif own.up:",
        "    count = 0",
        "for _ in range(1):",
        "    count = count - 1",
        "else:",
        "    require(count > 0)",
    )
    trace = traced((COMMITS, "\n    ".join([*lines, ANY[1]])), LOSS)
    cause = cause_of(trace)
    assert {"+ count = len(['<b>  # é', 'b'])", "+ elif own.up:  # skipped", "+ else:"} <= set(diff_of(cause))
    assert re.findall(r"count is (\d)", " ".join(cause.sentences)) == ["2", "3", "2"]
    page = FORMATS["html"].write(StoredTrace(trace, trace._spec, ""), ExportOptions())
    assert re.search(r'class="diff context"> +where count is 3', page)
    assert "<b>  # é" not in page


@pytest.mark.slow
def test_a_guard_that_only_blocks_steps_is_not_blamed_for_an_effect():
    guard = "require(not own.up, replica in state.quorum.fenced)"
    discards = "state.quorum.eligible.discard(replica)"
    edits = (
        guard,
        guard.replace("(", "(crashes > 0, "),
        f"{discards}\n    require",
        f"if own.up:\n        {discards}\n    require",
    )
    steps = ("fence(replica=B)", "lose_power(replica=C, kept=0)", "fence(replica=C)", "register_uncleanly(replica=C)")
    trace = traced(edits, steps, "")
    edits = traits_of(trace._spec.protocol_source).edits()
    (found,) = edits.find_deviations(trace.steps, trace.states)
    assert [*edits.diff(found.place)] == ["+ if own.up:"]
    _, diff = edits.quote(Execution(trace.protocol, trace.steps[-1], trace.states[-2]).lines, set())
    assert diff[-2:] == ["+ if own.up:", f"      {discards}  # skipped"]


def test_a_disabled_step_is_explained_by_its_false_condition_in_the_names_of_the_file():
    trace = traced(ANY, LOSS[:1], "")
    reasons = [
        explain_guard_as_written(trace.protocol, parse_step(trace.protocol, each), trace.states[0]).comparison
        for each in ("write(leader=B)", "advance_high_watermark(leader=A)")
    ]
    assert reasons[0] == "`own.leader == leader` is false: own.leader is A"
    assert reasons[1].startswith("`offset < len(own.log)` is false: offset is 0, len(own.log) is 0")


@pytest.mark.slow
def test_a_trace_and_its_picture_begin_with_the_leader():
    trace = traced(ANY, LOSS)
    assert " 0  A leads epoch 0" in text_of(counterexample_lines(trace._spec, [trace], 80))
    assert "leader A, epoch 0, ISR" in svg(StoredTrace(trace, trace._spec, ""))


@pytest.mark.slow
def test_an_edited_effect_is_followed_by_only_what_differs_in_the_original():
    trace = traced((NOTES, NOTES.replace("own.log", "source.log")), LOSS[:2], "")
    effect, _, original_effect = trace.sentences()[1].partition("original")
    assert "positions[B] to 1" in effect
    assert re.findall(r"(\S+) at (\d)", original_effect) == [("positions[B]", "0")]


@pytest.mark.slow
def test_a_step_with_the_originals_effect_keeps_its_arrows():
    trace = traced((*field("Broker", "heard: bool"), *after(NOTES, "source.heard = True")), LOSS[:2], "")
    drawn = drawn_step(trace.protocol, trace.steps[1], *trace.states[1:])
    assert [(each.sender, each.receiver) for each in drawn if isinstance(each, Message)] == [("B", "A"), ("A", "B")]


@pytest.mark.slow
def test_a_step_that_the_original_neither_allows_nor_matches_has_only_its_actor():
    sentence = traced((*ANY, RAISES, "pass"), LOSS[:4], "").sentences()[-1]
    assert sentence.startswith("A runs advance_high_watermark(leader=A)")
    assert re.findall(r"(\S+) (?:to|at) \d", sentence) == ["acknowledged[m0]"]


@pytest.mark.slow
def test_an_edited_effect_is_listed_beside_the_guard_of_its_step():
    guard = "require(own.leader == leader, len(own.isr) >= min_insync, not"
    acknowledges = after("state.next_record += 1", "if len(own.isr) < min_insync:", "    state.acknowledged[0] = 0")
    steps = ("fence(replica=B)", "fence(replica=C)", "leader_replays_partition(leader=A)", LOSS[0])
    edits = (guard, "require(own.leader == leader, not", *acknowledges)
    cause = cause_of(traced(edits, (*steps, "lose_power(replica=A, kept=0)")))
    assert diff_of(cause)[0].startswith(f"- {guard}")
    assert diff_of(cause)[-2:] == ["+ if len(own.isr) < min_insync:", "+     state.acknowledged[0] = 0"]


@pytest.mark.slow
def test_the_edit_that_sets_a_new_variable_is_listed_if_a_guard_needs_it():
    hasty = (COMMITS, f"require(own.heard or {COMMITS.removeprefix('require(')}")
    cause = cause_of(
        traced((*field("Broker", "heard: bool"), *after(NOTES, "source.heard = True"), *hasty), (*LOSS[:2], *LOSS[3:]))
    )
    assert lines_of(cause) == ["source.heard = True", hasty[1]]


@pytest.mark.slow
def test_every_edited_line_of_a_helper_is_quoted():
    sets = after(NOTES, "source.seen = True", "source.heard = True")
    hasty = (COMMITS, f"require(own.heard or {COMMITS.removeprefix('require(')}")
    trace = traced((*field("Broker", "seen: bool", "heard: bool"), *sets, *hasty), (*LOSS[:2], *LOSS[3:]))
    assert lines_of(cause_of(trace)) == ["source.seen = True", "source.heard = True", hasty[1]]


@pytest.mark.slow
def test_a_stall_is_not_blamed_on_harmless_edits():
    harmless = ("    state.requests[epoch].isr = set()", "    pass", *after(CRASHES, "state.quorum.crashed = True"))
    trace = traced((*PAST, *harmless, *field("Controller", "crashed: bool")), CRASH, "Recoverability")
    assert lines_of(cause_of(trace)) == [PAST[1]]


@pytest.mark.slow
def test_a_new_action_is_drawn_at_its_actor():
    asks = action("ask(replica: Replica)", "state.quorum.asked = True", by="by=Controller")
    trace = traced((*field("Controller", "asked: bool"), *asks), ["ask(replica=B)"], "")
    (note,) = drawn_step(trace.protocol, trace.steps[0], *trace.states)
    assert (note.over, "quorum.asked to yes" in note.text) == (("Controller",), True)


@pytest.mark.slow
def test_a_harmless_edit_that_comes_first_is_not_blamed():
    harmless = after("state.next_record += 1", "own.epoch_start = 1")
    trace = traced((*ANY, *harmless), LOSS)
    assert "epoch_start" in trace.sentences()[0]
    assert lines_of(cause_of(trace)) == [ANY[1]]


def test_an_unedited_commit_is_no_deviation():
    """It changes `visible`, which only proofs add."""
    steps = (*LOSS[:3], "fetch_record(follower=C, leader=A)", "fetch_nothing(follower=C, leader=A)", LOSS[3])
    trace = traced(PAST, steps, "")
    assert list(traits_of(trace._spec.protocol_source).edits().find_deviations(trace.steps, trace.states)) == []


@pytest.mark.slow
def test_edits_that_are_all_needed_are_all_listed():
    notes = (NOTES, NOTES.replace("own.log", "source.log"))
    cause = cause_of(traced((*ANY, *notes), (*LOSS[:2], *LOSS[3:])))
    assert (cause.steps, lines_of(cause)) == ((2, 3), [notes[1], ANY[1]])


@pytest.mark.slow
def test_a_new_action_is_quoted_whole_with_its_skipped_lines_marked():
    body = ("require(own.up)", "own.seen = True", "if own.leader == replica:", "    own.truncating = False", "else:")
    drops = action("drop(replica: Replica)", *body, "    truncate(own, 0)")
    fetches = (*LOSS[1:3], "fetch_record(follower=C, leader=A)", "fetch_nothing(follower=C, leader=A)")
    steps = (LOSS[0], *fetches, LOSS[3], "drop(replica=C)", *LOSS[4:])
    cause = cause_of(traced((*field("Broker", "seen: bool"), *drops), steps))
    assert cause.step == 7
    assert [line[2:].removesuffix("  # skipped") for line in diff_of(cause)[1:]] == [*body, "    truncate(own, 0)"]
    assert [line for line in diff_of(cause) if "skipped" in line] == ["+     own.truncating = False  # skipped"]


@pytest.mark.slow
def test_a_line_that_two_marked_steps_run_is_quoted_once():
    notes = (NOTES, NOTES.replace("len(own.log)", "len(source.log)"))
    steps = (*LOSS[:2], "fetch_record(follower=C, leader=A)", LOSS[3], *LOSS[4:])
    drops = ("    append(own, source.log[offset].id, source.log[offset].epoch)\n", "")
    cause = cause_of(traced((*notes, *drops), steps))
    assert cause.steps == (2, 3)
    assert diff_of(cause) == [f"- {drops[0].strip()}", f"- {notes[0]}", f"+ {notes[1]}"]


@pytest.mark.slow
def test_a_deleted_guard_has_the_values_that_it_would_have_read():
    cause = cause_of(traced((f"    {COMMITS}\n", ""), LOSS))
    assert diff_of(cause) == [f"- {COMMITS}"]
    assert "own.positions[C] is None" in cause.sentences[-1]


@pytest.mark.slow
def test_a_stall_has_the_false_condition_and_then_the_step_that_made_it_false():
    parks = action("park(replica: Replica)", "own.parked = True")
    edits = (*field("Broker", "parked: bool"), *parks, *after(JOINS, "require(own.up, not own.parked)"))
    steps = ("park(replica=B)", "park(replica=C)", "park(replica=A)", "fence(replica=C)")
    text = "\n".join(cause_of(traced(edits, steps, "Recoverability")).sentences)
    assert text.index("`not own.parked` is false") < text.index("Step 3 ") < text.index("+ own.parked = True")


@pytest.mark.slow
def test_all_needed_steps_are_quoted_from_the_last_to_the_first():
    edits = [*field("Broker", "a: bool", "b: bool", "c: bool"), COMMITS, f"require(own.c or {COMMITS[8:]}"]
    for name, guard in (("a", "up"), ("b", "a"), ("c", "b")):
        edits += action(f"set_{name}(replica: Replica)", f"require(own.{guard})", f"own.{name} = True")
    trace = traced(edits, (LOSS[0], *(f"set_{name}(replica=A)" for name in "abc"), *LOSS[3:]))
    cause = cause_of(trace)
    assert (cause.step, cause.steps) == (5, (3, 4, 5))  # a fourth mark would cover most of the run
    assert re.findall(r"^Step (\d+)", "\n".join(cause.sentences), re.MULTILINE) == ["5", "4", "3", "2"]
    assert re.findall(r" (\d)\b", cause.heading) == ["3", "4", "5"]
    assert "+ own.a = True" in cause.sentences
    report = text_of(counterexample_lines(trace._spec, [trace], 80))
    assert re.findall(r"Step (\d+)", report) == ["5", "4", "3", "2"]
    assert "+ require(own.c or" in report
    assert "+ own.a = True" not in report  # it would push the trace off the screen


@pytest.mark.slow
def test_each_branch_is_quoted_for_a_step_that_takes_it():
    body = ("if own.a:", "    own.b = True", "else:", "    own.a = True")
    edits = [*field("Broker", "a: bool", "b: bool"), COMMITS, f"require(own.b or {COMMITS[8:]}"]
    steps = (LOSS[0], "rush(replica=A)", "rush(replica=A)", *LOSS[3:])
    cause = cause_of(traced([*edits, *action("rush(replica: Replica)", *body)], steps))
    _, second_run, first_run = ([text.strip("+ ") for text in quotation[1:]] for quotation in cause._quotations)
    assert second_run[1:4] == ["if own.a:", "where own.a is True", "own.b = True"]
    assert first_run == ["if own.a:", "where own.a is False", "else:", "own.a = True"]
    assert cause.heading.count("machine.py") == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    "loop", ["for other in state.replicas.values():", "for name, other in state.replicas.items():"]
)
def test_a_loop_over_the_brokers_has_only_the_fields_that_it_reads(loop):
    edits = (COMMITS, f"{loop}\n        require(other.up or other.truncating, len(other.log) < 2)\n    {ANY[1]}")
    text = " ".join(cause_of(traced(edits, LOSS)).sentences)
    assert "epoch_cache" not in text
    assert re.findall(r"len\(other.log\) of (\w) is (\d)", text) == [("A", "1"), ("B", "1"), ("C", "0")]


@pytest.mark.slow
def test_a_stall_is_blamed_on_a_fair_step_and_not_on_an_operators_way_out():
    edits = (
        *field("Controller", "forced: bool", "unassigned: set[Replica]"),
        *after(JOINS, "require(own.truncating)"),
        *action(
            "force(replica: Replica)",
            *("require(state.quorum.forced)", "change_isr(state, state.quorum.isr | {replica})"),
            by="by=Controller",
        ),
        *action("remove(replica: Replica)", "state.quorum.unassigned.add(replica)", by="by=Controller"),
        *ASSIGNED,
    )
    trace = traced(edits, ["fence(replica=C)"], "Recoverability")
    assert "propose_expansion" in cause_of(trace).sentences[0]
    assert "remove" not in trace.ending


@pytest.mark.slow
@pytest.mark.parametrize("machine", ["small", "messages", "storage"])
def test_the_false_part_of_a_standard_invariant_has_none_of_the_checkers_source(machine):
    edits = (*after("fenced: set[Replica]", "unassigned: set[Replica]"), *ASSIGNED) if machine == "small" else ()
    protocol = load_spec(project(machine, edits)).full_protocol()
    random = Random(0)
    explained = set()
    for _ in range(50):
        state = tuple(random.randint(cell.domain.low, cell.domain.high) for cell in protocol.cells)
        for invariant in (invariant for invariant in protocol.invariants if not evaluate(invariant.expr, state)):
            reason = reason_for(protocol, invariant, state)
            assert not re.search(r"_of\(|implies|count\(|\.length|&", reason.condition + reason.comparison)
            explained.add(invariant)
    assert explained == {*protocol.invariants}


@pytest.mark.slow
def test_a_step_is_not_needed_just_because_a_harmless_step_depends_on_it():
    edits = [*ANY, *field("Broker", "a: bool", "b: bool"), *action("ask(replica: Replica)", "own.a = True")]
    edits += action("answer(replica: Replica)", "require(own.a)", "own.b = True")
    assert cause_of(traced(edits, ("ask(replica=B)", "answer(replica=B)", *LOSS))).steps == (6,)


@pytest.mark.parametrize(("line", "is_usual"), [("pass", True), ("state.requests[1].isr = {replica}", False)])
def test_only_a_usual_election_is_worded_without_its_variables(line, is_usual):
    elects = action("choose(replica: Replica)", "elect(state, replica)", line, by="by=Controller")
    (text,) = traced(elects, ["choose(replica=B)"], "").sentences()
    assert ("B is elected" in text, "requests[1]" not in text) == (is_usual, is_usual)


def test_a_picture_has_the_code_after_the_diagram():
    trace = traced(ANY, LOSS)
    stored = StoredTrace(trace, trace._spec, "")
    texts = " ".join(re.findall(r"<text[^>]*>([^<]*)", svg(stored)))
    assert texts.index(outcome(timeline_of_stored(stored))) < texts.index("require(")


@pytest.mark.slow
def test_a_picture_has_the_differences_once_and_the_name_of_the_project():
    notes = (NOTES, NOTES.replace("own.log", "source.log"))
    trace = traced((*ANY, *notes), (*LOSS[:2], *LOSS[3:]))
    texts = " ".join(re.findall(r"<text[^>]*>([^<]*)", svg(StoredTrace(trace, trace._spec, ""))))
    assert (texts.count("original would"), " in mine," in texts) == (1, True)


@pytest.mark.slow
def test_a_stall_is_drawn_at_its_actor_and_explained_by_the_explorer():
    trace = traced(PAST, CRASH, "Recoverability")
    stored = StoredTrace(trace, trace._spec, "")
    assert timeline_of_stored(stored)._space_time.rows[-1][0].over == ("A",)
    assert svg(stored).count(RECOVERY_ATTEMPT_HEADING) == 1
    explorer = Explorer(trace._spec, trace.protocol)
    stuck, start = (view_document(explorer, each) for each in (explorer.walk_of(trace), Walk()))
    assert (stuck["cause"][1], len(stuck["broken"])) == (cause_of(trace).heading, 1)
    assert (start["cause"], start["broken"]) == ([], [])


@pytest.mark.slow
def test_a_refusal_is_traced_through_the_helper_that_was_edited():
    """The action has another edit, which is nearer."""
    nobody = ("return (state.quorum.isr or state.quorum.eligible) - state.quorum.fenced", "return set()")
    other = after("announce_leader(state, None)", "state.quorum.asked = False")
    trace = traced(
        (*nobody, *other, *field("Controller", "asked: bool")), ["fence_leader(replica=A)"], "Recoverability"
    )
    assert "return set()" in lines_of(cause_of(trace))


@pytest.mark.slow
def test_a_stuck_state_goes_on_to_the_disabled_step():
    trace = traced(PAST, CRASH, "Recoverability")
    stored = StoredTrace(trace, trace._spec, "")
    timeline, actions = timeline_of_stored(stored), [each.action for each in trace._with_recovery_attempt.steps]
    assert {"register_uncleanly", "unfence", "fetch_nothing"} <= set(actions[1:])
    assert "lose_power" not in actions[1:]
    assert (timeline.attempt, len(timeline._space_time.rows)) == (2, len(actions) + 2)
    assert (timeline.frames[-1].step, timeline.cause.step) == (
        "propose_expansion(leader=A, follower=B)",
        len(actions) + 1,
    )
    assert (lines_of(timeline.cause), diff_of(timeline.cause)) == ([PAST[1]], [f"- {PAST[0]}", f"+ {PAST[1]}"])
    assert outcome(timeline)
    written = {name: each.write(stored, ExportOptions()) for name, each in FORMATS.items()}
    assert len(json.loads(written["json"])["steps"]) == 1
    assert "machine.py:" in written["html"].partition("</header>")[0]
    assert all("machine.py" in written[name] for name in ("svg", "dot", "mermaid"))


@pytest.mark.slow
def test_a_stall_by_two_lines_of_one_effect_names_those_lines():
    lines = ["source.epoch_start = 1", "source.positions[follower] = None"]
    (text,) = traced((NOTES, "\n    ".join(lines)), CRASH, "Recoverability").reason().missing
    assert sorted(lines_of(SimpleNamespace(heading=text))) == lines


@pytest.mark.slow
def test_a_stall_quotes_the_guard_of_the_action_that_would_end_it():
    guard = "len(own.isr) == replicas"
    edits = (
        *field("Broker", "warming: bool"),
        *after("own.isr = state.quorum.isr", "own.warming = True"),
        *after(WRITES, "require(not own.warming)"),
        *action("open_up(leader: Replica)", f"require(own.warming, {guard})", "own.warming = False", by=FAIR),
    )
    assert guard in " ".join(cause_of(traced(edits, CRASH, "Recoverability")).sentences)


@pytest.mark.slow
def test_a_stall_quotes_the_false_guard_beside_the_effect_that_led_to_it():
    guard = "require(any(known in source.epoch_cache for known in own.epoch_cache) or not own.epoch_cache)"
    edits = (
        *("own.truncating = not policy.is_silent(own)", "own.truncating = True"),
        *("    truncate(own, len(own.log) if own.truncating else policy.without_answer(own).offset)\n", ""),
        *after("require(own.truncating)", guard),
    )
    cause = cause_of(traced(edits, ["elect_preferred(replica=C)"], "Recoverability"))
    assert {f"+ {guard}", "+ own.truncating = True"} <= {*diff_of(cause)}


@pytest.mark.slow
def test_a_stall_that_no_slower_run_ends_is_not_blamed_on_promptness():
    trace = traced(redesign("timeouts/waits-for-all-wrong"), ["lose_power(replica=A, kept=0)"], "Recoverability")
    assert trace._stall.runs.clause in trace.predicate.prompt_clauses
    assert trace.ending.partition(",")[0] in [clause.setting for clause in trace.predicate.clauses]


@pytest.mark.slow
def test_a_removed_action_is_named_where_recovery_needs_it():
    mark = "@action(by=Broker)\n"
    removed = ("propose_shrink, propose_expansion, ", "propose_shrink, ", f"{mark}def propose_exp", "def propose_exp")
    assert "propose_expansion" in cause_of(traced(removed, CRASH, "Recoverability")).heading


@pytest.mark.slow
def test_a_deleted_line_is_in_the_diff():
    edits = load_spec(project("", (f"{CRASHES}\n", "pass\n", "    state.next_record += 1\n", ""), SMALL))
    lines = edits.protocol_source.source_diff()
    assert list(lines.diff(lines.blame_line("write", []))) == ["- state.next_record += 1"]


@pytest.mark.parametrize("is_long", [False, True])
def test_a_saved_trace_remembers_that_it_may_not_be_a_shortest_one(is_long):
    trace = replace(traced(ANY, LOSS), _may_be_long=is_long)
    text = render(trace, trace._spec)
    schema("trace").validate(json.loads(text))
    stored = reread(text, trace._spec)
    assert stored.trace._may_be_long == is_long
    assert ("shorter" in timeline_of_stored(stored).heading) == is_long


def test_the_cause_follows_the_trace():
    trace = traced(ANY, LOSS)
    text = text_of(counterexample_lines(trace._spec, [trace], 80))
    assert text.index("◆4") < text.index("Cause") < text.index("any(") < text.index("own.positions[C]")


@pytest.mark.slow
@pytest.mark.parametrize("name", ["majority-tails-bug", "witness-fix-stalls", "flush-before-ack-bug"])
def test_the_report_has_the_cause_and_the_command(name):
    ended = tidegauge("check", str(project("", redesign(name))), "--workers=1")
    lines = ended.out.splitlines()
    assert ended.code == 1
    assert all(any(each in line for line in lines) for each in ("◆ Cause", "machine.py:", "tidegauge export"))
    saved = json.loads(tidegauge(*lines[-1].split()[1:3], "--format=json", "--output=-").out)
    assert ("shortest" in saved) == ("shorter trace" in ended.unwrapped)


@pytest.mark.slow
def test_a_pass_has_each_caveat_once():
    edit = JOINS, "require(number(own.positions[follower]) >= len(own.log))"
    ended = tidegauge("check", str(project("", edit, f'restricts = ["propose_expansion"]\n{SMALL}')))
    caveats = ("stopped uncleanly", "not yet in Kafka", "never late", "not guaranteed")
    assert (ended.code, [ended.unwrapped.count(each) for each in caveats]) == (0, [1] * len(caveats))
    assert "restricts propose_expansion" in ended.unwrapped.partition("Durability")[0]
