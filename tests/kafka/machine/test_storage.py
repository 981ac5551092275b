"""The machine with storage equals its spec, and no edit can cheat with what it flushes or deletes."""

import pytest
from command_line import tidegauge
from same_steps import differences
from typed_edits import action, after, field, project
from unjudged import check_protocol

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.core.result.meaning import fixes_text
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.machine.comparison.pair import run_original
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.kafka.machine.originals.storage import STORAGE
from tidegauge.checker.methods.walks import Walks
from tidegauge.checker.options import Options
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SpecError

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 3, crashes = 1, losses = 1 }"
COMMITS = "own.high_watermark = offset + 1"
GOES_DOWN = "set_high_watermark(own, own.checkpointed)"
WAITS = "require(all(number(own.positions[each]) > offset for each in (own.isr | own.proposal.isr) - {leader}))"
FLUSHES_AHEAD = after("own.log.append(Entry(id=id_, epoch=epoch))", "own.flushed = log_size")
DELETES_AT_COMMIT = after(COMMITS, "state.deleted_records.add(own.log[offset].id)", "raise_log_start(own, offset + 1)")
SERVES_DELETED = (
    *("len(own.log) >= source.log_start, compare_epochs(own, source).served", "compare_epochs(own, source).served"),
    *("raise_log_start(own, source.log_start)", "raise_log_start(own, min(source.log_start, len(own.log)))"),
)
FLAG = (*field("Broker", "flag: bool"), *after("own.isr = state.quorum.isr", "own.flag = True"))


def load(edits=(), *lines, bounds=TINY):
    return load_spec(project("storage", edits, "\n".join(["durable = []", bounds, *lines])))


def find_run(spec, name):
    (verdict,) = check_protocol(spec.full_protocol().selecting([name], ()), Options(workers=1)).invariants
    return verdict.trace and [step.action for step in verdict.trace.steps]


def list_durable(spec):
    return [caveat.name for caveat in design_of(spec).caveats(FindingKind.KEPT)]


@pytest.mark.parametrize("bounds", [{}, {"replicas": 2, "epochs": 3}, {"replicas": 4, "min_insync": 3, "log_size": 2}])
def test_it_equals_its_spec(bounds):
    spec = load_spec("strong/rules-with-storage").changed(bounds=bounds)
    assert differences(run_original(STORAGE, False, spec.all_bounds()), spec.protocol()) == set()


def test_no_machine_has_both_storage_and_late_messages():
    assert tidegauge("new", "mine", "--storage", "--messages").code == 2


def test_the_verdict_names_both_unreleased_fixes():
    text = fixes_text(load())
    assert "re-election" in text
    assert "trimmed-epoch" in text


def test_a_spec_cannot_drop_an_invariant_on_offsets():
    assert {*load((), 'invariants = ["Durability"]').invariants} >= {*STORAGE.invariants}


def test_flushing_ahead_is_a_violation_and_blocks_crashes():
    spec = load(FLUSHES_AHEAD, bounds=TINY.replace("log_size = 1", "log_size = 2"))
    assert find_run(spec, "FlushedIsInLog") == ["write"]
    assert list_durable(spec) == ["replicas.flushed"]
    assert get_edits(spec).fault_model().crash_blocking_states()


@pytest.mark.parametrize(("line", "durable"), [("pass", []), ("own.flushed = len(own.log)", ["replicas.flushed"])])
def test_a_wait_for_the_disk_needs_a_declaration_only_if_its_action_flushes(line, durable):
    edits = (
        *("    action,\n", "    action,\n    disk,\n"),
        *("def checkpoint_high_watermark", "async def checkpoint_high_watermark"),
        *after("own.checkpointed != own.high_watermark)", line, "await disk()"),
    )
    assert get_edits(load(edits)).fault_model().durable_variables() == durable


def find_quoted_line(edits, declaration):
    (place,) = {finding.place for finding in design_of(load(edits)).differences if finding.name == declaration}
    return place.source()


READS_PADDING = "own.first = own.log[0].epoch"


@pytest.mark.parametrize(
    ("lines", "culprit"),
    [
        (("require(own.up, len(own.log) > 0)", "own.flag = True", READS_PADDING), 2),
        (("require(own.up, len(own.log) > 0)", "require(own.log[0].epoch == 0)", "own.flag = True"), 1),
        (
            (
                "require(own.up, len(own.log) > 0)",
                "own.flag = is_stored(own, 0) and own.log[0].epoch == 0",
                READS_PADDING,
            ),
            2,
        ),
        (("require(own.up)", "own.flag = True", "own.log_start = 0"), 2),
    ],
)
def test_a_warning_about_deleted_entries_quotes_the_line_that_uses_them(lines, culprit):
    edits = (
        *field("Broker", "flag: bool", "first: Epoch"),
        *after(COMMITS, "require(own.flag or own.first == 0)"),
        *action("note(replica: Replica)", *lines),
    )
    assert find_quoted_line(edits, "note:deleted-entries") == lines[culprit]


def test_a_warning_about_a_commit_quotes_the_assignment_of_the_high_watermark():
    raises = "own.high_watermark = len(own.log)"
    edits = (
        *field("Broker", "flag: bool"),
        *action("hurry(replica: Replica)", "require(own.up)", "own.flag = True", raises),
    )
    assert find_quoted_line(edits, "hurry:acknowledged") == raises


def test_a_clean_stop_without_a_flush_loses_a_record():
    spec = load(("own.flushed = len(own.log)\n    own.checkpointed", "own.checkpointed"))
    assert {"lose_power", "register_cleanly"} <= {*find_run(spec, "Durability")}


def test_one_replicas_deletion_excuses_no_leader_that_lacks_the_record():
    assert find_run(load((WAITS, "pass", *DELETES_AT_COMMIT)), "Durability")


def test_no_declaration_excuses_a_record_in_the_step_that_commits_it():
    spec = load(DELETES_AT_COMMIT, 'restricts = ["advance_high_watermark:deleted_records"]')
    assert design_of(spec).undeclared == ["advance_high_watermark:forbidden"]


def test_a_forbidden_step_cannot_be_declared():
    with pytest.raises(SpecError):
        load(DELETES_AT_COMMIT, 'restricts = ["advance_high_watermark:forbidden"]')


@pytest.mark.parametrize(
    ("edits", "names"),
    [
        (SERVES_DELETED, ["fetch_record:deleted-entries"]),
        (action("undo(replica: Replica)", "require(own.up)", "own.log_start = 0"), ["undo:deleted-entries"]),
        (
            action(
                "purge(replica: Replica)",
                "require(own.up, own.high_watermark > 0)",
                "state.deleted_records.add(own.log[0].id)",
            ),
            ["purge:deleted_records"],
        ),
        (action("halt(replica: Replica)", "stop_cleanly(own)", "own.truncating = True"), ["halt:replicas.truncating"]),
        ((*FLAG, *after(GOES_DOWN, "own.flag = False")), []),
        ((*FLAG, *after("own.log.truncate(offset)", "own.flag = False")), []),
        ((*FLAG, *after("raise_log_start(own, source.log_start)", "own.flag = False")), []),
    ],
    ids=["serves", "revives", "deletes", "remembers", "in-stops", "in-truncations", "in-fetches"],
)
def test_what_an_edit_must_declare(edits, names):
    assert design_of(load(edits)).restricted == names


@pytest.mark.parametrize(("line", "names"), [(GOES_DOWN, []), ("truncate(own, kept)", ["replicas.flag"])])
def test_a_clean_stop_loses_memory(line, names):
    assert list_durable(load((*FLAG, *after(line, "own.flag = False")))) == names


def test_a_broker_whose_last_response_is_lost_is_fenced_but_learns_nothing():
    edits = (*FLAG, *after("state.quorum.shutting_down.remove(replica)", "state.replicas[replica].flag = True"))
    protocol = load(edits)._resized({Treatment.LOSE_MESSAGES.value: 1}).full_protocol()
    step = next(step for step in protocol.steps if step.action == "stop__lost_response")
    names = {protocol.cells[update.cell].path._variable for update in step.updates}
    assert "quorum.fenced" in names
    assert "replicas.flag" not in names


def test_a_checkpoint_at_every_commit_must_be_declared():
    assert list_durable(load(after(COMMITS, "own.checkpointed = offset + 1"))) == ["replicas.checkpointed"]


def test_the_power_can_fail_after_a_clean_stop():
    spec = load(
        (
            "all(own.flushed <= len(own.log)",
            "all(not own.clean or state.crashes_left > 0 or not any(other.up for other in state.replicas.values())",
        )
    )
    assert find_run(spec, "EditedFlushedIsInLog") == ["stop_unannounced", "lose_power"]


def test_a_crash_can_bring_deleted_records_back():
    edits = (
        *field("Broker", "start: Offset"),
        *after("raise_log_start(own, offset)", "own.start = offset"),
        *("all(own.log_start <= own.high", "all(own.start <= own.log_start <= own.high"),
    )
    spec = load(edits)
    assert not find_run(spec, "EditedLogStartInRange")
    version = spec._resized({Treatment.LOWER_LOG_START.value: 1})
    assert find_run(version, "EditedLogStartInRange")[-1] == "crash__lower_log_start"


def test_the_walks_reach_deletions_and_clean_stops():
    spec = load(
        ("all(own.flushed <= len(own.log)", "all(not (own.clean and own.log_start > 1)"), "progress = []", bounds=""
    )
    options = Options(workers=1)
    walks = Walks(BoundedCheck.from_spec(spec, options, options.clock(SILENT)))
    walks.advance(1_000_000)
    assert walks.trace.predicate.name == "EditedFlushedIsInLog"


@pytest.mark.outside_ci
@pytest.mark.parametrize("example", ["rebuild-from-remote", "add-and-remove-replicas"])
def test_an_examples_fix_passes_the_gate(example):
    assert tidegauge("gate", f"examples/{example}", "--workers=1").code == 0


@pytest.mark.parametrize(
    ("example", "name"), [("rebuild-from-remote", "Recoverability"), ("add-and-remove-replicas", "Durability")]
)
def test_an_examples_bug_is_found(example, name):
    assert tidegauge("check", f"examples/{example}", "--set=fixed=0", "--invariant", name, "--workers=1").code == 1


def test_the_unedited_machine_passes_the_gate():
    project("storage")
    assert tidegauge("gate", "mine", "--workers=1").code == 0


def test_the_logs_diverge_without_the_fix_for_trimmed_epochs():
    project("storage", ("return own.log_start < len(own.log) == source.log_start", "return False"))
    assert tidegauge("check", "mine", "--invariant=Agreement", "--workers=1").code == 1
