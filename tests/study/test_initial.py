"""Specs that say where they start: `[initial]`, read, refused with its line, written again, and what comes of it."""

from __future__ import annotations

import tomllib
from itertools import product
from typing import Any, Final

import pytest
from command_line import tidegauge
from hypothesis import given
from hypothesis import strategies as st
from spec_files import BEGUN, message, written

from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.render import spec_text
from tidegauge.checker.spec.table import Table
from tidegauge.checker.spec.toml_file import Document
from tidegauge.checker.study.spec.initial import initial_document, initial_from
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Initial, InitialReplica, kafka
from tidegauge.model.language import Protocol, apply
from tidegauge.model.language.evaluate import enabled
from tidegauge.model.language.show import to_json

#: What the last known leader has lost, B still has.
TABLE: Final = """\
[initial]
leader_epoch = 1
eligible = ["A", "B"]
last_leader = "A"
fenced = ["A", "B", "C"]
committed = ["m0", "m1"]
A = { log = ["m0(e0)"], high_watermark = 1 }
B = { log = ["m0(e0)", "m1(e0)"], high_watermark = 1 }
C = { log = ["m0(e0)"] }
"""


pytestmark = pytest.mark.usefixtures("elsewhere")


def begun(table: str = TABLE, before: str = BEGUN) -> Spec:
    return load_spec(written(f"{before}{table}"))


def test_the_protocol_starts_there() -> None:
    """What follows from the table is there, too: the next epoch and record, and the acknowledgements."""
    made = begun().protocol()
    (start,) = made.initial
    state: Any = to_json(made, start)
    assert state["quorum"] == {
        "leader_epoch": 1,
        "leader": None,
        "isr": [],
        "eligible": ["A", "B"],
        "fenced": ["A", "B", "C"],
        "last_leader": "A",
    }
    assert (state["next_epoch"], state["next_record"], state["crashes_left"]) == (2, 2, 0)
    assert (state["acknowledged"], state["visible"]) == ({"m0": 0, "m1": 1}, {"0": 0, "1": 1})
    assert [len(replica["log"]) for replica in state["replicas"].values()] == [1, 2, 1]
    assert not any(replica["up"] for replica in state["replicas"].values())
    assert state["replicas"]["B"]["epoch_cache"]["0"] == 0


# Mistakes


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("last_leader", "last_leeder", "13: [initial] has no key 'last_leeder'. Did you mean 'last_leader'?"),
        ('r = "A"', 'r = "D"', "13: there is no replica 'D'. Known: A, B, C."),
        ("C = {", "D = {", "18: [initial] has no key 'D'."),
        ('"m0", "m1"]', '"m0", "1"]', "15: committed contains '1'. Write it as \"m0\"."),
        ('["m0(e0)"] }', '["m0"] }', "18: log contains 'm0'. Write it as \"m0(e0)\"."),
        ("k = 1 }", "k = 2 }", "16: the high watermark of A is 2, and its log ends at 1."),
        ("m1(e0)", "m1(e2)", "17: B knows epoch 2"),
        ("m1(e0)", "m0(e0)", "17: m0 is at two offsets."),
        ("m1(e0)", "m2(e0)", "17: there is a record m2, and the bounds have 2 records."),
        ('"m0(e0)", "m1(e0)"', '"m0(e1)", "m1(e0)"', "17: epochs decrease in the log of B."),
        ('"m1(e0)"]', '"m1(e0)", "m1(e0)"]', "17: m1 is at two offsets."),
        ("h = 1", "h = 4", "11: the leader epoch is 4, and the bounds have 3 epochs."),
        ("last_leader", "leader", "13: the leader is fenced or not in the ISR."),
        ("last_leader =", 'isr = ["A"]\nlast_leader =', "12: a replica is both in the ISR and eligible."),
        ("last_leader =", 'adding = ["A"]\nlast_leader =', "13: replicas are not reassigned in this variant."),
        ("k = 1 }", "k = 1, clean = true }", "16: the rules of this variant do not track clean shutdowns."),
        ("k = 1 }", "k = 1, up = 1 }", "16: up is 1. Write true or false."),
        ("k = 1 }", "k = 1, epoch_cache = { e0 = 2 } }", "16: an epoch starts beyond the log end on A."),
        ("k = 1 }", "k = 1, epoch_cache = { 0 = 0 } }", "16: there is no epoch '0'. Write epochs as e0, e1, …"),
    ],
)
def test_what_cannot_be_is_refused_with_its_line(old: str, new: str, error: str) -> None:
    assert old in TABLE
    assert message(written(f"{BEGUN}{TABLE.replace(old, new, 1)}")).startswith(f"my.toml:{error}")


def test_other_variants_start_as_they_do() -> None:
    text = BEGUN.replace("kraft/kafka-4", "brokers/kip-320").replace("min_insync = 2\n", "")
    assert "KRaft" in message(written(f"{text}{TABLE}"))


def test_bounds_that_no_longer_fit_are_refused() -> None:
    spec = begun().changed(bounds={"replicas": 2})
    with pytest.raises(UsageError, match="the initial state has 3 replicas, and the bounds 2"):
        spec.protocol()


# Written again


def replicas() -> st.SearchStrategy[InitialReplica]:
    log = st.lists(st.tuples(st.integers(0, 9), st.integers(0, 5)), max_size=4).map(tuple)
    cache = st.dictionaries(st.integers(0, 5), st.integers(0, 4), max_size=3).map(
        lambda each: tuple(sorted(each.items()))
    )
    return st.builds(InitialReplica, log, st.integers(0, 4), cache, st.booleans(), st.booleans())


MEMBERS: Final = st.sets(st.integers(0, 2)).map(sorted).map(tuple)
ONE: Final = st.none() | st.integers(0, 2)


@given(
    st.builds(
        Initial,
        st.tuples(replicas(), replicas(), replicas()),
        st.integers(0, 5),
        ONE,
        MEMBERS,
        MEMBERS,
        ONE,
        MEMBERS,
        MEMBERS,
        MEMBERS,
        st.sets(st.integers(0, 9)).map(sorted).map(tuple),
    )
)
def test_a_table_is_read_as_it_was_written(initial: Initial) -> None:
    table = Table(Document("any"), ("initial",), initial_document(initial))
    assert initial_from(table, 3) == initial


def test_a_spec_is_read_as_it_was_written() -> None:
    spec = begun()
    text = spec_text(spec, "again", {})
    assert load_spec(written(text, "again.toml")).protocol_source == spec.protocol_source
    assert tomllib.loads(text)["initial"]["C"] == {"log": ["m0(e0)"]}


def test_what_was_expected_elsewhere_is_not_expected_here() -> None:
    written(f'{BEGUN}[expect]\nNoAcknowledgedLoss = "holds"\n', "base.toml")
    assert load_spec("base.toml").expect
    assert not load_spec(written(f'extends = "base.toml"\n{TABLE}', "further.toml")).expect


# What comes of it


@pytest.mark.slow
def test_a_counterexample_is_stored_and_replayed() -> None:
    begun()
    checked = tidegauge("check", "my.toml")
    assert checked.code == 1
    assert "starts from leader epoch 1, last leader A, eligible A B," in checked.unwrapped
    assert "not initial" in checked.out
    replayed = tidegauge("replay", "tidegauge-out/my-NoAcknowledgedLoss.json")
    assert (replayed.code, replayed.err) == (0, "")


@pytest.mark.slow
def test_replicas_that_are_alike_at_first_stay_interchangeable() -> None:
    alike = TABLE.replace('["m0(e0)", "m1(e0)"]', '["m0(e0)"]').replace('["A", "B"]', '["A"]').replace(', "m1"', "")
    begun(alike.replace("C = { log", "C = { high_watermark = 1, log"))
    proved = tidegauge("prove", "my.toml")
    assert "Sym(B, C)" in proved.out


# The rules that came with it


def after(made: Protocol, action: str, replica: str) -> Any:
    """The controller's view after a step from the initial state; none if it cannot be taken."""
    (state,) = made.initial
    (step,) = [step for step in made.steps if step.action == action and made.arguments(step) == {"replica": replica}]
    after: Any = to_json(made, apply(made, step, state)) if enabled(step, state) else None
    return after and after["quorum"]


def test_who_was_stopped_in_good_order_stays_eligible() -> None:
    variant = NAMED_VARIANTS["kraft/kafka-4"].changed({"restart": "as-stopped"})
    stopped = InitialReplica(clean=True), InitialReplica()
    initial = Initial(stopped, eligible=(0, 1), last_leader=0, fenced=(0, 1))
    made = kafka(variant, Bounds(2, 1, 1, 2), initial)
    found = {(how, name): after(made, f"register_{how}", name) for how, name in product(("cleanly", "uncleanly"), "AB")}
    assert found["cleanly", "A"]["eligible"] == ["A", "B"]
    assert found["uncleanly", "B"]["eligible"] == ["A"]
    assert found["cleanly", "B"] is found["uncleanly", "A"] is None


@pytest.mark.parametrize(("eligible", "elected"), [((0,), True), ((1,), False)])
def test_an_election_by_hand_forgets_who_was_eligible(eligible: tuple[int, ...], elected: bool) -> None:
    """As PartitionChangeBuilder does in an unclean election; there is none while somebody eligible can lead."""
    variant = NAMED_VARIANTS["kraft/kafka-4"].changed({"election_by_hand": "unclean"})
    initial = Initial((InitialReplica(), InitialReplica(up=True)), eligible=eligible, last_leader=0, fenced=(0,))
    quorum = after(kafka(variant, Bounds(2, 1, 1, 2, min_insync=2), initial), "elect_by_hand", "B")
    assert (quorum is not None) == elected
    if quorum:
        assert (quorum["leader"], quorum["isr"], quorum["eligible"], quorum["last_leader"]) == ("B", ["B"], [], None)
