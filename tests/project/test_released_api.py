"""Programs written against a release keep working. To fix a failure, add a line to `tidegauge/compat/`."""

import ast
import re
import subprocess
import sys

import pytest
from released_api import breaks, flags
from source_tree import ROOT, modules
from tiny_protocols import tiny

from tidegauge.checker.cli.application import application

RECORDS = sorted((ROOT / "tests/data/releases").glob("*/api.txt"))
EXTRAS = ("ray", "crc32c")


@pytest.fixture(params=RECORDS, ids=lambda path: path.parent.name)
def recorded(request):
    return [line.split() for line in request.param.read_text(encoding="utf-8").splitlines()]


@pytest.mark.slow("4490167")
@pytest.mark.filterwarnings("ignore:.* is deprecated; use tidegauge:DeprecationWarning")
def test_modules_names_and_signatures_still_resolve(recorded):
    broken = []
    for module, *entries in recorded:
        try:
            broken += [] if module.startswith("$") else breaks(module, entries)
        except ModuleNotFoundError as error:
            if error.name not in EXTRAS:
                broken.append(f"{module}: {error}")
    assert not broken, "\n".join(broken)


def test_commands_and_flags_still_exist(recorded):
    today = flags(application)
    old = {name[1:]: entries for name, *entries in recorded if name.startswith("$")}
    assert old.keys() <= today.keys()
    assert [f"{name} {flag}" for name in old for flag in old[name] if flag not in today[name]] == []


def test_the_documented_api_exists_and_is_not_deprecated():
    lines = (ROOT / "docs/reference.md").read_text(encoding="utf-8").splitlines()
    rows = [re.findall(r"`([\w.]+)`", line) for line in lines if re.match(r"\| `tidegauge[.`]", line)]
    assert rows
    for module, *names in rows:
        __import__(module, fromlist=names)  # as `from module import name`, which also loads a submodule
    assert [each for module, *names in rows for each in breaks(module, names)] == []
    for module, *names in (row for row in rows if not row[0].startswith("tidegauge.model.kafka")):
        (listed,) = re.findall(r"(?ms)^__all__ = (\[.*?\])", modules()[module].read_text(encoding="utf-8"))
        assert set(names) - {"__all__"} <= set(ast.literal_eval(listed)), module


@pytest.mark.slow
def test_the_kafka_modules_of_4490167_import_without_a_warning(tmp_path):
    """Its manual offers all of them to custom rules. A new process, since a module warns only when first imported."""
    lines = (ROOT / "tests/data/releases/4490167/api.txt").read_text(encoding="utf-8").splitlines()
    imports = []
    for module, *entries in (line.split() for line in lines if line.startswith("tidegauge.model.kafka.")):
        imports.append("from {} import {}".format(*module.rsplit(".", 1)))
        imports += [f"from {module} import {name}" for name in {re.match(r"\w+", each)[0]: 0 for each in entries}]
    file = tmp_path / "rule.py"
    file.write_text("\n".join([*imports, "def ours(state, leader, follower):\n    return True\n"]), encoding="utf-8")
    as_rule = (
        "from tidegauge.model.kafka import Variant, rules\n"
        f"rules.rule_of(Variant(isr_expansion={f'{file}:ours'!r}), 'isr_expansion')"
    )
    for arguments in ([str(file)], ["-c", as_rule]):
        done = subprocess.run([sys.executable, "-W", "error", *arguments], capture_output=True, text=True)
        assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(
    ("imports", "expression"),
    [
        ("from {}.mechanisms import *", "Positions(nothing, nothing) and always()"),
        ("from {}.truncation.policy import *", "load(DEFAULT) and Cut"),
        ("from {}.follower import *", "follows"),
        ("from tidegauge.model.language import none as value, none; from {}.rules import *", "none is value"),
        ("from {} import truncation", "truncation.user_policy.read_policy"),
    ],
)
def test_star_imports_and_attributes_of_4490167(imports, expression, tmp_path):
    """A new process, since an earlier import may have bound the name."""
    code = f"{imports.format('tidegauge.model.kafka')}\nassert {expression}"
    done = subprocess.run([sys.executable, "-W", "error", "-c", code], cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(
    "code",
    [
        "import tidegauge.model.language as language; assert language.sets.SetValue is language.SetValue",
        "from tidegauge.model.language.draft import *; assert require and Draft",
        "from tidegauge.checker.run import *; from tidegauge.model.errors import *; assert Options and nearest",
        "from tidegauge.checker import spec; assert spec.kafka_source.KafkaSource and spec.initial.INITIAL",
        "from tidegauge.checker.brokers.disk import findings; from tidegauge.checker.report.disk import disk_lines",
    ],
)
def test_names_that_are_no_longer_advertised_import_without_a_warning(code, tmp_path):
    done = subprocess.run([sys.executable, "-W", "error", "-c", code], cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_the_parts_of_a_check_that_run_once_exported():
    from tidegauge.checker.run import DEFAULTS, SILENT, Opening, Remainder, check_protocol, with_proved

    model = tiny("var n: Range(0, 3)\naction up: s.n < 2 -> s.n = s.n + 1\ninvariant a: s.n < 3\ninvariant b: s.n < 1")
    opening, left = Opening(model, None, DEFAULTS, DEFAULTS.clock(SILENT)), Remainder.of(model, model, ["A"], True)
    assert (opening.refuted_and_seen(), left.targets, left.without_search(())) == (({"B"}, {"up"}), {"B"}, None)
    outcome = with_proved(left.settled(check_protocol(left.protocol, left.options(DEFAULTS))), model, ["A"])
    assert [(each.method, each.steps) for each in outcome.invariants] == [("proof", None), ("search", 1)]
    assert (outcome.reasons, opening.before_proof().invariants[1].steps) == ((), 1)


def test_the_loop_of_the_beam_search_still_compiles():
    from tidegauge.checker.cache import NO_CACHE
    from tidegauge.checker.explore.core.search_loop import beam_loop

    assert callable(beam_loop(NO_CACHE).advance)


@pytest.mark.filterwarnings("ignore:.* is deprecated; use tidegauge:DeprecationWarning")
@pytest.mark.parametrize("keyword", ["more", "direction"])
def test_a_kernel_takes_both_released_names_of_its_parameter(keyword):
    from tidegauge.checker.explore.core.edge_kernels import mark_sources

    assert mark_sources(ways=None, place=0, count=0, **{keyword: 1}) == 0
