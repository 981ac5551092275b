"""A gate that passes has checked what the user wrote: their folder, handlers, choices and properties."""

import json
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from tiny_protocols import source

from tidegauge.checker.base.shipped_files import shipped_specs
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.review.code.unused import unused_by
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.search import find_specs
from tidegauge.model.errors import UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")

HEAD = """from tidegauge.model.kafka import Feature
from tidegauge.model.language import *
FEATURES = [Feature("mode", ["off", "commit-all"])]
def install(model):
    mode = model.features.mode
"""
COUNTER = "var n: Range(0, 3)\naction up: s.n < 2 -> s.n = s.n + 1\ninvariant safe: s.n < 3\ninvariant low: s.n < 2"


def design(code, name="a", crashes=0, uses='mechanisms = ["mine.py"]'):
    """The code starts on line 6, in `install`."""
    Path("mine.py").write_text(HEAD + "".join(f"    {line}\n" for line in code.splitlines()))
    bounds = f"replicas = 2, min_insync = 1, epochs = 2, records = 1, log_size = 1, crashes = {crashes}, losses = 0"
    Path(f"{name}.toml").write_text(
        f'title = "t"\nvariant = "kraft/kafka-4"\n{uses}\ninvariants = ["Durability"]\nmethod = "auto"\n'
        f'bounds = {{ {bounds} }}\nexpect.Durability = "holds"\n'
    )
    return f"{name}.toml"


def counter(file, invariant, expected='"holds"'):
    Path(file).parent.mkdir(parents=True, exist_ok=True)
    Path(file).with_name("own.py").write_text(source(COUNTER))
    keys = f'invariants = ["{invariant}"]\nexpect.{invariant} = {expected}'
    Path(file).write_text(f'title = "t"\nprotocol = "own.py:tiny"\n{keys}\n')
    return file


def gated(*arguments):
    """The exit code, and the result of the first spec."""
    document = json.loads(tidegauge("gate", *arguments, "--workers=1", "--json=-").out)
    schema("result").validate(document)
    return document["exit_code"], document["specs"][0]


def named(result, key, kind):
    return [each["name"] for each in result.get(key, ()) if each["kind"] == kind]


def slips(file):
    warnings = traits_of(load_spec(file).protocol_source).list_warnings()
    return [warning.place.line for warning in warnings if warning.kind is FindingKind.MISNAMED]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["truncation", "policies/truncation"])
def test_a_project_is_not_replaced_by_a_shipped_spec(name):
    counter(f"{name}/specs/mine.toml", "Low")
    code, result = gated(name)
    assert (code, named(result, "findings", "unexpectedly violated")) == (1, ["Low"])
    assert {tidegauge(command, name).code for command in ("check", "certify", "compare", "show")} == {2}
    with pytest.raises(UsageError):
        load_spec(name)
    assert shipped_specs()["policies/truncation"] in [each.path for each in find_specs([]).specs]
    assert tidegauge("list").code == 0


def test_a_folder_without_specs_leaves_the_short_name_working(caplog):
    Path("truncation").mkdir()
    Path("truncation/pyproject.toml").write_text('[project]\nname = "x"\n')
    assert load_spec("truncation").name == find_specs(["truncation"]).specs[0].name == "policies/truncation"
    assert not caplog.text


def test_a_file_that_a_shipped_name_hides_is_named(caplog):
    counter("truncation.toml", "Low")
    assert find_specs(["truncation"]).specs[0].name == "policies/truncation"
    assert "truncation.toml" in caplog.text


def test_a_comparison_with_no_choice_is_found_by_its_value():
    wrong = [
        'mode == "commit_all"',
        '"commit" + "all" != mode',
        'mode in ("commit-all", "of")',
        'mode not in {"commit-all", "of"}',
        "mode == True",
        'model.features.controller == "KRaft"',
        'model.on("elect", lambda state, replica: require(mode != "on"))',
    ]
    right = [
        'assert mode == "off" and mode != "commit-all" and mode in {"off"} and {"off": 1}[mode]',
        'assert mode != model.features.crash and model.features.election != "rule.py:ours" and mode[0] == "o"',
        'model.variables(kept=Enum("Kept", ["unknown", "off", "commit-all"]))',
        'model.on("elect", lambda state, replica: setattr(state, "kept", mode))',
    ]
    code = "\n".join([*wrong, *right, 'match mode:\n    case "Off": pass'])
    assert sorted(slips(design(code))) == [*range(6, 13), 18]


def test_parameters_in_another_order_count_if_one_is_read():
    read = "require(state.replicas[leader].up)"
    wrong = [
        f'model.on("fetch_offset", lambda state, leader, follower, offset: {read})',
        f'model.on("fetch_offset", lambda state, leader, _, offset: (lambda: {read})())',
        'model.after("propose_shrink", lambda state, follower, leader: require(follower != leader))',
        'model.wrap("isr_expansion", lambda usual: lambda state, follower, leader: state.replicas[leader].up)',
    ]
    right = [
        f'model.on("fetch_offset", lambda state, follower, leader, offset: {read})',
        'model.on("fetch_offset", lambda state, leader, follower, offset: require(offset >= 0))',
        f'model.on("become_leader", lambda state, leader: {read})',
    ]
    assert slips(design("\n".join(wrong + right))) == [6, 7, 8, 9]


@pytest.mark.slow("rule")
@pytest.mark.parametrize(
    ("feature", "code"),
    [
        ('isr_expansion = "rule.py:ours"', "def ours(state, follower, leader): return state.replicas[leader].up"),
        ('truncation = "rule.py"', "def cut(own_cache, high_watermark, log_end, answer): return Cut(log_end, True)"),
    ],
    ids=["rule", "policy"],
)
def test_a_check_warns_of_swapped_parameters(feature, code):
    Path("rule.py").write_text(f"from tidegauge.model.kafka import Cut\n{code}\n")
    spec = design("", uses=f"features.{feature}")
    found = json.loads(tidegauge("check", spec, "--method=search", "--depth=1", "--workers=1", "--json=-").out)
    assert any(each.startswith("rule.py:2: ") for each in found["warnings"])


@pytest.mark.parametrize(("crashes", "missing"), [(0, ["crash", "stop"]), (1, ["stop"])])
def test_an_event_may_be_missing_for_a_feature_or_for_a_bound(crashes, missing):
    code = 'for hook in ("start", "fetch_offset", "crash", "stop"): model.on(hook, lambda *_: None)'
    spec = load_spec(design(code, crashes=crashes)).changed(features={"shutdown": "none"})
    assert [each.name for each in unused_by(spec)] == [*missing, "mode=commit-all"]


@pytest.mark.slow
def test_a_handler_fails_unless_some_spec_has_its_event():
    code, kind = 'model.on("crash", lambda state, replica: None)', "handler never runs"
    assert named(gated(design(code))[1], "findings", kind) == ["crash"]
    design(code, "b", crashes=1)
    for part in ((), ("--shard=1/2",)):
        assert named(gated(".", *part)[1], "findings", kind) == []


@pytest.mark.slow
def test_a_slip_that_leaves_the_cached_result_valid_is_in_every_report():
    path = Path(design('mode == "commit-all"'))
    searching = path.read_text().replace('"auto"', '"search"')
    path.write_text(searching)
    assert named(gated("a.toml")[1], "findings", "wrong name") == []
    Path(design('mode == "commitall"')).write_text(searching)
    code, result = gated("a.toml", "--junit=j.xml", "--sarif=s.json", "--summary=s.md", "--report=pages")
    assert (code, result["cached"], named(result, "findings", "wrong name")) == (1, True, ["mine.py:6"])
    assert all("commitall" in Path(each).read_text() for each in ("j.xml", "s.json", "s.md", "pages/index.html"))


@pytest.mark.slow
def test_a_property_is_named_unless_some_spec_selects_it():
    kind = "property not selected"
    for _ in range(2):
        code, result = gated(counter("a.toml", "Safe"))
        assert (code, named(result, "notices", kind)) == (0, ["Low"])
    assert result["cached"]
    counter("b.toml", "Low", "{ violated = 2 }")
    for part in ((), ("--shard=1/2",)):
        assert named(gated(".", *part)[1], "notices", kind) == []
