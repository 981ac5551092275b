"""What a TLA+ or Quint user writes in a first model works, or the error says what to write."""

import json
import shutil
from pathlib import Path

import pytest
from command_line import tidegauge
from playground import CLIENT, PHASE, stage
from source_tree import ROOT

from tidegauge.checker.commands.suite.cache_keys import cheap_key
from tidegauge.checker.spec import load_spec
from tidegauge.model import language
from tidegauge.model.errors import ModelError

pytestmark = pytest.mark.usefixtures("elsewhere")


def use(case):
    shutil.copytree(ROOT / "tests/data/language" / case, ".", dirs_exist_ok=True)


def edit(name, old, new):
    text = Path(name).read_text()
    assert old in text
    Path(name).write_text(text.replace(old, new))


def checked(*options):
    ended = tidegauge("check", "spec.toml", "--no-symmetry", "--json", "-", *options)
    assert ended.out, ended.err
    return ended.code, json.loads(ended.out)["explored"]["distinct"]


@pytest.mark.parametrize(
    ("case", "options", "expected"),
    [
        ("for-each-of-a-domain", (), (0, 27)),
        ("leads-to-for-each", (), (0, 12)),
        ("leads-to-for-each", ("--set", "strong=0"), (1, 12)),
        ("number-into-narrower-option", (), (0, 6)),
        ("protocol-in-two-files", (), (0, 27)),
        ("queue-take-first", (), (1, 33)),
        ("queue-take-first", ("--set", "waits=1"), (0, 18)),
    ],
)
def test_a_reported_model_is_checked(case, options, expected):
    use(case)
    assert checked(*options) == expected


def test_the_search_reports_a_number_that_would_become_none():
    use("number-into-narrower-option")
    edit("p.py", "require(state.drawn)", "pass")
    ended = tidegauge("check", "spec.toml")
    assert (ended.code, "assigns 0 to called" in ended.err) == (2, True)


@pytest.mark.parametrize("command", [("check",), ("simulate", "--walks", "50")])
def test_liveness_that_only_the_last_member_violates(command):
    use("leads-to-for-each")
    edit("p.py", 'in ("A", "B")', "in Seat")
    edit("p.py", "state.served == none)", 'state.served == none, seat == "A")')
    assert tidegauge(*command, "spec.toml").code == 1
    (trace,) = Path("tidegauge-out").glob("*.json")
    assert json.loads(trace.read_bytes())["failing"]["bindings"] == {"seat": "B"}
    assert tidegauge("replay", str(trace), "--spec", "spec.toml").code == 0


def test_every_conjunct_counts_in_the_model_hash():
    use("leads-to-for-each")
    before = load_spec("spec.toml").protocol().content_hash
    edit("p.py", '("A", "B")', '("A", "A")')
    assert load_spec("spec.toml").protocol().content_hash != before


def test_a_file_imported_indirectly_counts_in_cache_keys():
    use("protocol-in-two-files")
    Path("lib").mkdir()
    Path("quorums.py").rename("lib/counting.py")
    Path("lib/rules.py").write_text("import counting\nis_majority = counting.is_majority\n")
    Path("quorums.py").write_text("from lib.rules import *\n")
    key = cheap_key(load_spec("spec.toml"), "auto")
    assert checked()[0] == 0
    edit("lib/counting.py", "2 *", "4 *")
    assert cheap_key(load_spec("spec.toml"), "auto") != key
    assert checked()[0] == 1


@pytest.mark.parametrize("line", ["import os", "import p", "x = open('x')", "x = 1 / 0", "def ("])
def test_an_error_in_an_imported_file_has_its_line(line):
    use("protocol-in-two-files")
    edit("quorums.py", "def ", f"\n{line}\ndef ")
    ended = tidegauge("check", "spec.toml")
    assert (ended.code, "quorums.py:2" in ended.err) == (2, True), ended.err


@pytest.mark.parametrize(
    ("code", "advice"),
    [
        ("eventually(state.flag)", "leads_to"),
        ("always(state.flag)", "@invariant"),
        ("leads_to(True, True) | leads_to(True, True)", "all_of"),
        ("any_of(leads_to(True, True) for c in Client)", "all_of"),
        ("UNCHANGED(state.flag)", "Leave it out"),
        ("CHOOSE(Client)", "parameter"),
        ("state.members.oneOf()", "parameter"),
        ("forall(Client, lambda c: True)", "all_of"),
        ("state.members.exists(lambda c: True)", "any_of"),
        ("SUBSET(Client)", "subsets"),
        ("[q for q in Set(Client)]", "subsets"),
        ("Set(Record(a=Bool()))", "Map(A, Set(B))"),
        ("Option(Record(a=Bool()))", "Sequence(domain, 1)"),
        ("Cardinality(state.members)", "s.size"),
        ("state.members.size()", "leave out ()"),
        ("~state.members", "full_set"),
        ("len(Client)", ".size"),
        ("Head(state.queue)", "pop(0)"),
        ("state.queue[1:]", "drop"),
        ("state.queue + state.spare", "append"),
        ("1 in state.queue", "contains"),
        ("state.pair['left']", "value.field"),
        ("state.flag >> state.flag", "implies"),
        ("state.number / 2", "//"),
        ("state.number % state.other", "first"),
        ("max(state.number, 1)", "maximum"),
        ("holder == none", "state.holder"),
        ("Phase.idle", '"idle"'),
        ("where(state.flag, 'idle', 'busy')", '["leader"]'),
        ("Enum('Role', 'a', 'b')", '("first", "second")'),
        ("Sequence(Bool())", "capacity"),
        ("Nat", "Range"),
    ],
)
def test_the_error_says_what_to_write(code, advice):
    function = eval(f"lambda state: {code}", {**vars(language), "Client": CLIENT, "Phase": PHASE})
    with pytest.raises(ModelError) as raised:
        stage(invariants=(function,))
    assert advice in raised.value.instead


def test_an_action_can_choose_a_subset_and_a_named_member():
    def choose(state, k: language.Range(0, 7)):
        state.members = language.subsets(CLIENT)[k]
        state.phase = language.where(state.flag, PHASE["busy"], "done")

    made = stage(choose)
    assert len({after for _, after in language.successors(made, made.initial[0])}) == 8
