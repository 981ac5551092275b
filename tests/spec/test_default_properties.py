"""`new --protocol`, and a custom protocol that has no spec, or a spec that selects no property."""

import runpy
from pathlib import Path

import pytest
from command_line import tidegauge

from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, SpecError, UsageError

FALSE_INVARIANT = """
@invariant
def is_free(state): return not state.holders
lock = protocol("""
LIVENESS = """
from tidegauge.model.language import always_reachable
@always_reachable
def comes_back(state): return state.lent_to is None
lock = protocol("""


@pytest.fixture(autouse=True)
def _project(tmp_path, monkeypatch):
    assert tidegauge("new", str(tmp_path / "our-lock"), "--protocol").code == 0
    monkeypatch.chdir(tmp_path / "our-lock")


def edit_design(old, new):
    text = Path("design.py").read_text(encoding="utf-8")
    assert old in text
    Path("design.py").write_text(text.replace(old, new), encoding="utf-8")


def list_properties(arguments):
    edit_design("lock = protocol(", FALSE_INVARIANT)
    edit_design("[one_holder]", arguments)


def write_spec(keys):
    Path("design.toml").write_text(f'protocol = "design.py:lock"\n{keys}', encoding="utf-8")


@pytest.mark.slow
def test_a_new_project_passes_and_shows_the_bug_that_it_suggests():
    runpy.run_path("test_our_lock.py")["test_a_second_client_waits_for_the_release"]()
    assert tidegauge("gate", ".").code == 0
    edit_design("Net().lossy()", "Net().lossy().duplicating()")
    assert tidegauge("check").code == 1
    assert tidegauge("replay", "--python").code == 0


@pytest.mark.required
def test_a_file_alone_fails_the_gate_once_it_lists_a_false_invariant():
    Path("design.toml").unlink()
    assert tidegauge("gate", "design.py").code == 0
    list_properties("[one_holder, is_free]")
    assert tidegauge("gate", "design.py").code == 1
    assert tidegauge("replay", "design.py", "--python").code == 0


def test_every_kind_of_property_is_selected_and_expected():
    list_properties("[one_holder, is_free], progress=[comes_back]")
    edit_design("lock = protocol(", LIVENESS)
    write_spec("[expect]\nIsFree = { violated = 2 }")
    spec = load_spec("design.py")
    assert spec.invariants == ("OneHolder", "IsFree", "ComesBack")
    assert spec.reachable == ("LockIsHeld",)
    assert [spec.expect[name].steps for name in spec.invariants] == [None, 2, None]


def test_a_property_that_a_bound_adds_is_selected():
    list_properties("[one_holder, is_free][: clients - 1]")
    assert load_spec("design.py").changed({"clients": 3}).invariants == ("OneHolder", "IsFree")


@pytest.mark.parametrize(("key", "name"), [('invariants = ["IsFree"]', "IsFree"), ("deadlock = true", "NoDeadlock")])
def test_a_spec_that_selects_gets_no_defaults(key, name):
    list_properties("[one_holder, is_free]")
    write_spec(key)
    with pytest.raises(SpecError):
        load_spec("design.toml")
    write_spec(f'title = "Lock"\n{key}')
    spec = load_spec("design.toml")
    assert spec.invariants == (name,)
    assert not spec.reachable
    assert not spec.expect


def test_a_protocol_without_properties_is_refused():
    edit_design("[one_holder]", "[]")
    edit_design("@invariant", "")
    with pytest.raises(SpecError):
        load_spec("design.py")


@pytest.mark.parametrize(
    "lines",
    [
        "other = protocol()",
        "other = protocol ()",
        "other = (protocol)()",
        "def other(): return protocol()",
        "mark = '#'; other = protocol()",
        "from tidegauge.model.plain import protocol as make\nother = make()",
        "make = protocol\ndef other(): return make()",
        "import helper\nother = helper.protocol()",
    ],
)
def test_a_file_with_a_second_protocol_is_refused(lines):
    edit_design("\nlock = ", f"\n{lines}\nlock = ")
    with pytest.raises(UsageError, match="2 places"):
        load_spec("design.py")


HELPER = """
from tidegauge.model.plain import Struct, protocol as make

class Empty(Struct):
    flag: bool

own = make("own", variables=Empty, actions=[])
def build():
    return make("spare", variables=Empty, actions=[])
"""


def use_helper(line, bound="clients = parameter(2)"):
    Path("helper.py").write_text(HELPER, encoding="utf-8")
    if "parameter" not in bound:
        edit_design("    parameter,\n", "")
    edit_design("clients = parameter(2)", f"from helper import build, make, own\n{bound}")
    design = Path("design.py")
    design.write_text(f"{design.read_text(encoding='utf-8')}{line}\n", encoding="utf-8")
    return design.read_text(encoding="utf-8").count("\n")


@pytest.mark.parametrize("bound", ["clients = parameter(2)", "clients = 2"])
@pytest.mark.parametrize(
    "line",
    [
        'spare = make("spare", variables=State, actions=[grant])',
        "spares = [build()]",
        "build()",
        "spare = lock.selecting([])",
    ],
)
def test_a_second_protocol_is_refused_however_it_was_made(line, bound):
    number = use_helper(line, bound)
    with pytest.raises(ModelError, match="second protocol") as refusal:
        load_spec("design.py")
    assert refusal.value.where.line == number


def test_a_second_protocol_on_the_line_of_the_first_is_refused():
    use_helper("")
    design = Path("design.py")
    design.write_text(f"{design.read_text(encoding='utf-8').rstrip()}; spare = build()\n", encoding="utf-8")
    with pytest.raises(ModelError, match="second protocol"):
        load_spec("design.py")


def test_an_imported_protocol_or_a_second_name_is_no_second_protocol():
    use_helper("alias = lock")
    assert load_spec("design.py").invariants == ("OneHolder",)


def test_the_name_of_a_machines_protocol_is_blamed():
    edit_design("\nlock = ", "\nreplication = ")
    with pytest.raises(UsageError, match="name replication"):
        load_spec("design.py")
    Path("design.toml").write_text('protocol = "design.py"', encoding="utf-8")
    with pytest.raises(SpecError, match="name replication"):
        load_spec("design.toml")


@pytest.mark.parametrize(
    "start",
    [
        "TITLE = 'The locking protocol(s)'\nlock = protocol(",
        "NOTE = '''\n__original__ = 1\nother = protocol()'''\nlock = protocol(",
        "def replication(state): return state.holders\nlock = protocol(",
        "def is_new(protocol): return protocol > 1\nlock = protocol(",
        "lock = protocol (",
        "lock = \\\n    protocol(",
        "schlüssel = protocol(",
    ],
)
def test_a_file_with_one_protocol_is_accepted(start):
    Path("design.toml").unlink()
    edit_design("lock = protocol(", start)
    assert load_spec("design.py").invariants == ("OneHolder",)


@pytest.mark.parametrize(
    ("header", "encoding", "newline"),
    [
        ("", "utf-8-sig", "\r\n"),
        ("# coding: utf8\n", "utf-8-sig", "\n"),
        ("", "utf-16", "\r\n"),
        ("# coding: latin-1\n", "latin-1", "\r"),
    ],
)
def test_a_file_reads_the_same_however_it_is_saved(header, encoding, newline):
    text = header + Path("design.py").read_text(encoding="utf-8") + "TITLE = 'é protocol(s)'\n"
    Path("ONE.PY").write_text(text, encoding=encoding, newline=newline)
    assert load_spec("ONE.PY").invariants == ("OneHolder",)
    Path("TWO.PY").write_text(text + "other = protocol ()", encoding=encoding, newline=newline)
    with pytest.raises(UsageError, match="2 places"):
        load_spec("TWO.PY")


@pytest.mark.parametrize("encoding", ["utf-32", "utf-16-le"])
def test_an_encoding_that_hides_the_protocol_is_named(encoding):
    Path("wide.py").write_text(Path("design.py").read_text(encoding="utf-8"), encoding=encoding)
    with pytest.raises(UsageError, match="UTF-8"):
        load_spec("wide.py")
    Path("wide.toml").write_text('protocol = "wide.py"', encoding="utf-8")
    with pytest.raises(UsageError, match="UTF-8") as caught:
        load_spec("wide.toml")
    assert caught.value.where.file == "wide.py"


@pytest.mark.parametrize("encoding", ["hex", "rot13", "undefined", "ascii"])
def test_a_coding_comment_that_does_not_fit_is_named(encoding):
    text = Path("design.py").read_text(encoding="utf-8")
    Path("coded.py").write_text(f"# coding: {encoding}\n{text}TITLE = 'é'\n", encoding="utf-8")
    ended = tidegauge("check", "coded.py")
    assert ended.code == 2
    assert "coded.py" in ended.err
    assert encoding in ended.err


@pytest.mark.parametrize("stamp", ["", '__original__ = "small 1"'])
def test_a_syntax_error_is_reported_at_its_line(stamp):
    Path("broken.py").write_text(f"{stamp}\nif True\nlock = protocol()\n", encoding="utf-8")
    ended = tidegauge("check", "broken.py")
    assert ended.code == 2
    assert "broken.py:2:" in ended.err


@pytest.mark.slow
def test_the_counterexample_of_a_file_in_capitals_is_found():
    list_properties("[one_holder, is_free]")
    Path("design.py").rename("LOCK.PY")
    assert tidegauge("gate", "LOCK.PY").code == 1
    assert tidegauge("replay", "LOCK.PY", "--python").code == 0


def test_new_writes_one_kind_of_project():
    assert tidegauge("new", "other", "--protocol", "--machine").code == 2


def test_a_witness_comes_and_goes_with_its_bound():
    edit_design("[lock_is_held]", "[lock_is_held][: clients - 2]")
    larger = load_spec("design.py").changed({"clients": 3})
    assert larger.reachable == ("LockIsHeld",)
    assert not larger.changed({"clients": 2}).reachable


def test_a_docstring_may_mention_the_call():
    edit_design("A server lends", "See protocol(...) below. A server lends")
    assert load_spec("design.py").invariants == ("OneHolder",)


def test_the_gate_names_a_protocol_that_it_skips():
    Path("second.py").write_bytes(Path("design.py").read_bytes())
    ended = tidegauge("gate", ".", "--workers=1")
    assert ended.code == 0
    assert ended.out.count("Skipped") == 1
    assert "second.py" in ended.out
