"""`show --format tla`, as far as it can be tested without Java. test_tla_tlc.py has TLC search the modules."""

import errno
import re
import shutil
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT
from tla_values import walk_together
from typed_edits import WRITES, project

from tidegauge.checker.commands.tla import syntax
from tidegauge.checker.commands.tla.export import export_tla
from tidegauge.checker.core.prove.all_sizes.audit import LargerBoundsAudit
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError

pytestmark = pytest.mark.usefixtures("elsewhere")

AWKWARD = ROOT / "tests/data/tla/awkward.toml"
OWN = "from tidegauge.model.language import all_of, invariant\n@invariant\ndef short(state):\n"
SPEC = 'title = "S"\nvariant = "published/kip-320"\nown_invariants = "own.py"\ninvariants = ["Short"]\n'


def definitions(module):
    return re.findall(r"(?m)^(\w+)(?:\([^=]*\))? ==", module)


@pytest.mark.slow
def test_kip_966_is_short_and_only_its_configuration_has_the_bounds():
    spec = load_spec("kraft/kip-966")
    files, left_out = export_tla(spec)
    lines = files.module.splitlines()
    assert len(lines) < 1000
    assert max(map(len, lines)) <= 80
    actions = {each.name.title().replace("_", "") for each in spec.protocol().actions}
    assert {"Init", "Next", "Spec", "TypeOK", "IsTrueLeader", *actions, *spec.invariants} <= {
        *definitions(files.module)
    }
    assert not [each for each in definitions(files.module) if each[-1].isdigit()]
    assert all(any(name in each for each in left_out) for name in spec.reachable)

    bounds = {"replicas": 3, "log_size": 2, "records": 3, "epochs": 2, "crashes": 0, "losses": 0, "min_insync": 1}
    other, _ = export_tla(spec.changed(bounds))
    assert other.module == files.module
    assert dict(re.findall(r"(\w+) = (.*)", other.configuration)) == {
        "Replica": "{A, B, C}",
        "None": "None",
        "LogSize": "2",
        "MaxRecords": "3",
        "MaxEpochs": "2",
        "MaxCrashes": "0",
        "MaxLosses": "0",
        "MinInsync": "1",
    }


@pytest.mark.slow("kip-966", "kafka-4.3")
@pytest.mark.parametrize(
    ("name", "bounds"),
    [
        ("kraft/kip-966", {"replicas": 3, "log_size": 2, "records": 3}),
        (str(AWKWARD), {}),
        ("releases/kafka-4.3", {}),
    ],
    ids=["kip-966", "awkward", "kafka-4.3"],
)
def test_rewriting_keeps_the_meaning_and_reads_nothing_undefined(name, bounds):
    walk_together(load_spec(name).changed(bounds), steps=25)


def test_names_and_text_of_users_stay_harmless():
    shutil.copy(AWKWARD.with_suffix(".py"), ".")
    shutil.copy(AWKWARD, "2 größen.toml")
    ended = tidegauge("show", "2 größen.toml", "--format", "tla", "-o", "new/folder")
    assert ended.code == 0, ended.err
    configuration, module = sorted(Path("new/folder").iterdir())
    text = module.read_text(encoding="ascii")
    assert re.findall(r"----+ MODULE (\w+) ----", text) == [module.stem] == [configuration.stem]
    plain = re.sub(r'"[^"\n]*"', "", text)
    assert ("(*" in plain, "*)" in plain, len(re.findall("====+", plain))) == (False, False, 1)
    names = definitions(text)
    assert len(set(names)) == len(names)
    assert not {"Seq", "Cardinality", "INIT"} & set(names)
    assert configuration.read_text().split("INVARIANTS")[1].split() == [
        "TypeOK",
        "WeakIsr",
        "TypeOK2",
        "PROPERTIES",
        "INIT2",
    ]


def test_identifiers_and_strings_are_valid_and_stay_distinct():
    texts = [
        "",
        "_",
        "1",
        "IF",
        "IF2",
        "WF_a",
        "_SF_a",
        "é",
        "e",
        "大",
        "小",
        "a b",
        "a\nb",
        '"',
        "%22",
        "\\",
        "\udcff",
    ]
    taken = set()
    names = [syntax.claim_identifier(each, taken) for each in texts]
    assert all(re.fullmatch(r"(?!IF$|[WS]F_)[A-Za-z]\w*", each, re.ASCII) for each in names)
    strings = [syntax.quote_string(each) for each in texts]
    assert all(re.fullmatch(r'"[ !#-\[\]-~]*"', each) for each in strings)
    assert len(set(names)) == len(set(strings)) == len(texts)


@pytest.mark.slow
def test_custom_code_fixes_the_number_of_replicas():
    """A majority is 2 of both two and three replicas, so comparing those would not show the dependence."""
    Path("own.py").write_text(OWN + "    return state.quorum.isr.size >= len(list(state.replicas)) // 2 + 1\n")
    Path("s.toml").write_text(SPEC)
    files, _ = export_tla(load_spec("s.toml"))
    assert ("Replica == {A, B, C}" in files.module, "Replica" in files.configuration) == (True, False)


@pytest.mark.slow
def test_separate_messages_fix_the_number_of_replicas():
    files, _ = export_tla(load_spec("losses/raised-min-isr"))
    assert ("Replica" in definitions(files.module), "Replica =" in files.configuration) == (True, False)
    assert files.module.count("Cardinality(followers) > 1") == 1  # and no case for each set of followers


def test_definitions_are_not_named_after_variables_of_the_standard_library():
    product = "(state.next_epoch * state.next_record + 1)"
    Path("own.py").write_text(OWN.replace("all_of", "maximum") + f"    return maximum({product}, 2) > {product}\n")
    Path("s.toml").write_text(SPEC)
    files, _ = export_tla(load_spec("s.toml"))
    assert re.search(r"Short ==\s+LET (\w+)", files.module)[1] != "instance"  # as `isinstance` calls its argument


@pytest.mark.slow
def test_a_helper_without_a_docstring_has_no_comment():
    """From Python 3.14 on, the first constant of such a function may be any of its strings."""
    helper = 'def is_led(state):\n    return (state.quorum.leader == "A") | (state.next_epoch + 1 > 2)\n'
    Path("own.py").write_text(OWN + "    return is_led(state)\n" + helper)
    Path("s.toml").write_text(SPEC)
    assert "\n\nIsLed ==" in export_tla(load_spec("s.toml"))[0].module


def test_custom_code_that_tells_the_stagings_apart_is_not_exported():
    Path("own.py").write_text(
        OWN + "    return all_of(isinstance(at, int) for at in state.replicas['A'].log.offsets)\n"
    )
    Path("s.toml").write_text(SPEC)
    with pytest.raises(ModelError) as refused:
        export_tla(load_spec("s.toml"))
    assert Path(refused.value.where.file).name == "own.py"


@pytest.mark.parametrize("condition", ["isinstance(log.capacity, int)", "log[-1].epoch == 0"])
def test_custom_code_is_audited_above_its_numbers_or_refused(condition):
    body = f"    log = state.replicas['A'].log\n    return (log.length < 5) | ({condition})\n"
    Path("own.py").write_text(OWN + body)
    Path("s.toml").write_text(SPEC + "[bounds]\nreplicas = 2\n")
    with pytest.raises(ModelError) as refused:
        export_tla(load_spec("s.toml"))
    assert Path(refused.value.where.file).name == "own.py"


@pytest.mark.slow
def test_only_the_edits_of_a_machine_are_audited_above_their_numbers(monkeypatch):
    audited = set()
    build = LargerBoundsAudit._build_encodings
    monkeypatch.setattr(
        LargerBoundsAudit,
        "_build_encodings",
        lambda self, size, actions=(): audited.update(actions) or build(self, size, actions),
    )
    bounds = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 1, crashes = 1, losses = 1 }"
    export_tla(load_spec(project("", (WRITES, f"len(own.log) != 2, {WRITES}"), bounds)))
    assert audited == {"write"}


@pytest.mark.slow
def test_custom_code_that_cannot_be_audited_is_exported_with_a_note():
    Path("s.toml").write_text(SPEC)
    notes = []
    for more in ("+ state.next_record", "* state.next_record", "- 999"):
        Path("own.py").write_text(OWN + f"    return state.next_epoch {more} < 3\n")
        notes.append(set(export_tla(load_spec("s.toml"))[1]))
    assert notes[0] < notes[1] == notes[2]


@pytest.mark.parametrize("obstacle", ["folder", "full disk"])
def test_the_module_is_not_replaced_without_its_configuration(obstacle, monkeypatch):
    module, write = Path("out/PublishedKip320Spec.tla"), Path.write_text
    module.parent.mkdir()
    module.write_text("older")

    def write_until_full(path, *given, **options):
        if path.suffix == ".cfg":
            raise OSError(errno.ENOSPC, "No space left on device")
        return write(path, *given, **options)

    if obstacle == "folder":
        module.with_suffix(".cfg").mkdir()
    else:
        monkeypatch.setattr(Path, "write_text", write_until_full)
    before = sorted(module.parent.iterdir())
    assert tidegauge("show", "published/kip-320", "--format", "tla", "-o", "out").code == 2
    assert (module.read_text(), sorted(module.parent.iterdir())) == ("older", before)


@pytest.mark.slow
def test_liveness_is_named_as_left_out():
    spec = load_spec("lifecycle/kafka-9212-broken")
    files, _ = export_tla(spec)
    (name,) = (each.name for each in spec.protocol().progress)
    assert name in files.module.partition("EXTENDS")[0]
    assert name not in files.configuration


def test_code_that_needs_a_bound_is_refused_at_its_line():
    Path("own.py").write_text(OWN + "    return all_of(state.next_epoch >= 0 for _ in list(state.requests))\n")
    Path("s.toml").write_text(SPEC)
    ended = tidegauge("show", "s.toml", "--format", "tla", "-o", "out")
    assert (ended.code, "own.py:4" in ended.err, Path("out").exists()) == (2, True, False)


@pytest.mark.parametrize(
    "arguments",
    [
        "published/kip-320 --format tla",
        "published/kip-320 --format tla -o -",
        "published/kip-320 --format tla -o file",
        "published/kip-320 write --format tla -o out",
        "published/kip-320 -o out",
        "kraft/last-eligible-lost --format tla -o out",
        "examples/two-phase-commit --format tla -o out",
    ],
)
def test_what_cannot_be_honoured_is_an_error(arguments):
    Path("file").touch()
    assert tidegauge("show", *arguments.split()).code == 2
    assert [each.name for each in Path().iterdir()] == ["file"]


def test_the_refusal_of_a_custom_protocol_names_the_format():
    assert "TLA+" in tidegauge("show", "examples/two-phase-commit", "--format=tla", "-o", "out").err
