"""Up to strictness 4, a design that a guessed lost message breaks stays violated, and a right one passes."""

import pytest
from command_line import tidegauge
from guessed_designs import CONNECTS, FETCHES, IS_BEHIND, REGISTERS, RESETS, with_invariant
from harsher_runs import (
    EXCHANGES,
    RESPONSES,
    THREE,
    TINY,
    UNDONE,
    list_kinds,
    list_violations,
    load_older,
    run_after_a_pass,
    run_gate,
)
from typed_edits import (
    COPIES,
    JOINS,
    NOTES,
    RAISES,
    action,
    after,
    field,
    redesign,
)

from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._commands.suite.unused import unused_by
from tidegauge.checker.options import Options
from tidegauge.checker.run import check_protocol
from tidegauge.checker.spec._internal.caveats import CaveatKind

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]


@pytest.mark.parametrize("machine", ["small", "messages", "storage"])
def test_an_original_survives_lost_responses(machine):
    version = load_older((), machine=machine)._resized({RESPONSES: 1})
    outcome = check_protocol(version.full_protocol().selecting(["Durability", "Agreement"], ()), Options(workers=1))
    assert outcome.explored.complete
    assert [verdict.verdict for verdict in outcome.invariants] == [Verdict.HOLDS] * 2


@pytest.mark.required
def test_a_lost_response_fails_any_project_with_a_run_that_exports():
    load_older(redesign("shortcut-sent-counts-as-stored"), f"progress = []\n{TINY}", strictness=1)
    code, entry = run_gate()
    assert code == 1
    assert entry["result"]["invariants"]["Durability"]["verdict"] == "violated"
    assert RESPONSES in tidegauge("explain", "mine").unwrapped
    assert tidegauge("replay", "mine", "--python").code == 2
    for extension in ("svg", "dot", "html", "itf.json"):
        assert tidegauge("export", "mine", "-o", f"out.{extension}").code == 0


WAS_REPORTED = """
@invariant
def was_reported(state: State) -> bool:
    brokers = state.replicas.values()
    return all(number(own.positions[name]) <= state.replicas[name].reported for own in brokers for name in Replica)


actions = ["""
NOTED_AFTER_THE_REQUEST = (
    *field("Broker", "reported: Offset"),
    *after(NOTES, "own.reported = max(own.reported, len(own.log))"),
    *("\nactions = [", WAS_REPORTED),
    *("[durability, agreement]", "[was_reported, durability, agreement]"),
)


@pytest.mark.parametrize(("strictness", "violations"), [(3, []), (4, ["WasReported"])], ids=["3", "4"])
def test_a_lost_response_that_violates_only_a_users_invariant_counts_from_strictness_4(strictness, violations):
    ending = run_after_a_pass(load_older(NOTED_AFTER_THE_REQUEST, strictness=strictness), UNDONE)
    assert [*list_violations(ending)] == violations
    assert (CaveatKind.STRICTER in list_kinds(ending)) == (strictness == 3)


def test_a_warning_about_a_users_invariant_hides_no_loss():
    edits = *NOTED_AFTER_THE_REQUEST, *after(COPIES, "source.positions[follower] = own.reported = offset + 1")
    assert "Durability" in list_violations(run_after_a_pass(load_older(edits, strictness=3), UNDONE))


def test_a_warning_hides_no_lost_response():
    sent = (
        "source.positions[follower] = max(number(source.positions[follower]), min(len(own.log) + 1, len(source.log)))"
    )
    ending = run_after_a_pass(load_older((NOTES, sent), strictness=3), UNDONE)
    assert list_violations(ending) == {"Durability": {RESPONSES}}


WRONG = {
    "one-short": (THREE, RESPONSES),
    "unfenced-once": (TINY, RESPONSES),
    "admitted-once": (TINY, EXCHANGES),
    "unfenced-once-swapped": (TINY, RESPONSES),
    "admitted-once-swapped": (TINY, EXCHANGES),
    "granted-once": (TINY, EXCHANGES),
    "granted-or-denied": (TINY, EXCHANGES),
    "reported-once": (TINY, EXCHANGES),
    "greeted-once": (TINY, EXCHANGES),
    "asked-once": (
        "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 3, crashes = 0, losses = 0 }",
        EXCHANGES,
    ),
    "asked-without-timeout": (TINY, EXCHANGES),
    "unfenced-without-timeout": (TINY, EXCHANGES),
    "replayed-without-timeout": (TINY, EXCHANGES),
    "heartbeat-without-timeout": (TINY, EXCHANGES),
    "numbered-without-timeout": (TINY, EXCHANGES),
    "answer-ends-the-wait": (TINY, EXCHANGES),
    "rack-sent-once": (TINY, EXCHANGES),
}


@pytest.mark.parametrize("name", WRONG)
def test_a_run_names_the_shortcut_that_it_undoes(name):
    bounds, shortcut = WRONG[name]
    (needed,) = list_violations(
        run_after_a_pass(load_older(redesign(f"shortcut-{name}"), bounds, machine=name), UNDONE)
    ).values()
    assert shortcut in needed


@pytest.mark.parametrize(("strictness", "kind"), [(1, CaveatKind.STRICTER), (4, CaveatKind.OPEN)], ids=["1", "4"])
def test_history_of_neither_party_gives_no_violation(strictness, kind):
    ending = run_after_a_pass(load_older(redesign("shortcut-history-of-a-fetch"), strictness=strictness), UNDONE)
    assert list_violations(ending) == {}
    assert list_kinds(ending) == [kind]


def test_history_of_a_third_party_gives_no_violation():
    ending = run_after_a_pass(load_older(redesign("shortcut-history-in-the-controller")), UNDONE)
    assert list_violations(ending) == {}
    assert list_kinds(ending) == [CaveatKind.OPEN]


@pytest.mark.parametrize("name", ["flush-then-fetch", "flush-in-one-branch"])
def test_a_flush_before_a_fetch_outlasts_a_lost_response(name):
    bounds = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 1, crashes = 0, losses = 0 }"
    ending = run_after_a_pass(load_older(redesign(f"shortcut-{name}"), bounds), UNDONE)
    assert list_violations(ending) == {}
    assert list_kinds(ending) == []


@pytest.mark.parametrize("name", ["unfenced-with-timer", "flag-recomputed"])
def test_a_lost_message_leaves_no_state_that_a_broker_lacks(name):
    assert list_violations(run_after_a_pass(load_older(redesign(f"shortcut-{name}")), UNDONE)) == {}


def test_what_follows_a_response_is_lost_even_if_the_leader_assigns_last():
    ending = run_after_a_pass(load_older(redesign("shortcut-position-noted-last")), UNDONE)
    assert list_violations(ending) == {}


def test_history_that_an_election_records_about_a_broker_is_no_message():
    edits = (
        *field("Broker", "elected: bool"),
        *after(
            "state.quorum.eligible.discard(replica)\n    announce_leader(state, replica)",
            "state.replicas[replica].elected = True",
        ),
        *with_invariant("own.elected or own.epoch_start == 0"),
    )
    version = load_older(edits)._resized({EXCHANGES: 1}).protocol()
    assert "elect_preferred__lost_message" not in version.action_named


def test_a_record_that_is_dropped_and_fetched_again_can_be_lost():
    refetch = action(
        "refetch(me: Replica, other: Replica)",
        *("require(own.log, not own.truncating)", "truncate(own, len(own.log) - 1)"),
        *("own, source = serve_fetch(state, me, other)", "require(len(own.log) < len(source.log))"),
        "append(own, source.log[len(own.log)].id, source.log[len(own.log)].epoch)",
    )
    assert "Durability" in list_violations(run_after_a_pass(load_older(refetch), UNDONE))


@pytest.mark.parametrize("asks", [CONNECTS, f"own, source = {FETCHES}"], ids=["connects", "fetches"])
@pytest.mark.parametrize(
    ("lines", "is_wrong"),
    [
        (("truncate(own, 0)", "own.log = source.log"), True),
        (("entries = list(source.log)", "truncate(own, 0)", "own.log = entries"), False),
    ],
    ids=["discards-first", "downloads-first"],
)
def test_a_download_can_fail_after_the_log_is_discarded(asks, lines, is_wrong):
    resync = action("resync(me: Replica, other: Replica)", asks, IS_BEHIND, "require(not own.truncating)", *lines)
    spec = load_older(
        resync, "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2, crashes = 1, losses = 1 }"
    )
    assert ("Durability" in list_violations(run_after_a_pass(spec, UNDONE))) == is_wrong


COPIES_PEER = REGISTERS, "truncate(own, 0)", "own.log = peer.log", "own.epoch_cache = peer.epoch_cache"
PEER_LEADS = "require(state.quorum.leader == other)"
IS_COPIED = "if len(own.log) == len(peer.log):"


def add_registration(*lines):
    return action(
        "ask(me: Replica, other: Replica)",
        *("require(me != other, not own.up, me in state.quorum.fenced)", "peer = state.replicas[other]"),
        *("change_isr(state, state.quorum.isr - {me})", "state.quorum.eligible.discard(me)"),
        *("require(state.quorum.leader is not None or not candidates(state))", *lines),
    )


def indent(*lines):
    return (f"    {line}" for line in lines)


@pytest.mark.parametrize(
    ("lines", "is_wrong"),
    [
        ((*COPIES_PEER, *RESETS), False),
        (("if own.log:", *indent(*COPIES_PEER, *RESETS), "else:", *indent(REGISTERS, *RESETS)), False),
        ((*COPIES_PEER, IS_COPIED, *indent(*RESETS)), True),
        ((*COPIES_PEER, IS_COPIED, *indent("own.truncating = False", *RESETS)), True),
        ((PEER_LEADS, *COPIES_PEER[:2], "if peer.log:", *indent(*COPIES_PEER[2:], *RESETS)), True),
        ((PEER_LEADS, REGISTERS, "if len(own.log) < len(peer.log):", *indent(*RESETS)), True),
        (
            (REGISTERS, "entries = list(peer.log)", "truncate(own, 0)", "own.log = entries", COPIES_PEER[3], *RESETS),
            False,
        ),
    ],
    ids=["always", "in-a-branch", "tests-the-copy", "tests-the-copy-earlier", "tests-the-peer", "asks-only", "locals"],
)
def test_a_reset_outlasts_a_failed_download_unless_it_depends_on_that(lines, is_wrong):
    spec = load_older(add_registration(*lines), f"progress = []\n{THREE}")
    assert ("Durability" in list_violations(run_after_a_pass(spec, UNDONE))) == is_wrong


@pytest.mark.parametrize("is_tested", [False, True], ids=["always", "tests-the-copy"])
@pytest.mark.parametrize("discards", [True, False], ids=["discards", "only-if-empty"])
def test_a_reset_that_tests_a_download_from_an_object_store_fails_with_it(discards, is_tested):
    download = ("truncate(own, 0)", "own.log = state.remote")
    if not discards:
        download = "if not own.log:", "    own.log = state.remote"
    resets = ("if len(own.log) >= len(state.remote):", *indent(*RESETS)) if is_tested else RESETS
    store = field("State", "remote: Annotated[BoundedList[Entry], Range(0, log_size)]")
    uploads = action("upload(me: Replica)", "require(own.up, own.leader == me)", "state.remote = own.log")
    registers = add_registration("require(peer.up)", REGISTERS, *download, *resets)
    spec = load_older((*store, *uploads, *registers), f"progress = []\n{THREE}")
    assert ("Durability" in list_violations(run_after_a_pass(spec, UNDONE))) == is_tested


@pytest.mark.parametrize("is_tested", [False, True], ids=["always", "tests-the-copy"])
@pytest.mark.parametrize(
    ("owner", "end"), [("State", "state.end"), ("Controller", "state.quorum.end")], ids=["state", "controller"]
)
def test_a_read_of_an_object_store_can_fail_although_it_adds_no_record(owner, end, is_tested):
    edits = *field(owner, "end: Offset"), *field("Broker", "end: Offset"), *after(RAISES, f"{end} = offset + 1")
    test = (f"if own.end < {end}:", "    return") * is_tested
    registers = add_registration("require(peer.up)", REGISTERS, f"own.end = {end}", *test, *RESETS)
    spec = load_older((*edits, *registers), f"progress = []\n{THREE}")
    assert ("Durability" in list_violations(run_after_a_pass(spec, UNDONE))) == is_tested


def test_a_flag_counts_as_changed_in_mid_request():
    assert not [*unused_by(load_older(redesign("shortcut-asked-without-timeout"), ""))]


def test_a_timeout_that_only_a_lost_message_enables_counts_as_run():
    load_older(redesign("shortcut-asked-with-timeout"), 'restricts = ["ask_and_truncate"]\nbounds = { replicas = 2 }')
    assert run_gate()[0] == 0


MARKS = "    own.reported = True"
TELLS = "    state.quorum.eligible.discard(replica)"


@pytest.mark.parametrize(("lines", "is_wrong"), [((MARKS, TELLS), True), ((TELLS, MARKS), False)])
def test_a_later_message_of_a_merged_request_can_be_lost(lines, is_wrong):
    edits = (
        *field("Broker", "reported: bool"),
        *after("truncate(own, kept)", "own.reported = False"),
        *(f"{TELLS}\n    require(", "\n    ".join(("    if not own.reported:", *lines, "require("))),
    )
    spec = load_older(edits, "progress = []\n" + TINY.replace("epochs = 2", "epochs = 3"))
    assert ("Durability" in list_violations(run_after_a_pass(spec, UNDONE))) is is_wrong


@pytest.mark.parametrize("owner", ["own", "source"])
def test_a_greeting_that_is_sent_once_can_be_lost_whatever_its_mark_reads(owner):
    greets = (
        "if own.session != own.leader_epoch:",
        f"    own.session = {owner}.leader_epoch",
        "    source.greeted.add(follower)",
    )
    edits = (
        *field("Broker", "session: Epoch | None", "greeted: set[Replica]"),
        *after(JOINS, "require(follower in own.greeted)"),
        *(NOTES, "\n    ".join((*greets, NOTES))),
    )
    assert list_violations(run_after_a_pass(load_older(edits), UNDONE)) == {"Recoverability": {EXCHANGES}}
