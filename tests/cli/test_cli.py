"""The command line: what it prints, and how it ends. Its exit codes are a contract."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import click
import pytest
from command_line import HOLDS, SMALL, VIOLATES, tidegauge
from source_tree import ROOT
from stable_output import stable
from syrupy.assertion import SnapshotAssertion

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE
from tidegauge.checker.cli import options
from tidegauge.checker.core.trace.trace_file import trace_path
from tidegauge.model.errors import nearest

ENGINE = {"llvmlite", "networkx", "numpy", "rich.progress", "z3"}


pytestmark = pytest.mark.usefixtures("elsewhere")


# Help, versions, mistakes


def test_help_lists_every_command_once() -> None:
    ended = tidegauge("--help")
    modules = [path for path in (ROOT / "checker").rglob("*.py") if "\ndef command(" in path.read_text("utf-8")]
    modules = [path.parent if path.stem == "cli" else path for path in modules if "fixes" not in path.parts]
    listed = re.findall(r"^  (\w+)  ", ended.out, flags=re.MULTILINE)
    assert (ended.code, sorted(listed)) == (0, sorted(path.stem for path in modules))


def test_help_leads_with_the_commands_of_a_designer() -> None:
    listed = re.findall(r"^  (\w+)  ", tidegauge("--help").out, flags=re.MULTILINE)
    assert listed[:5] == ["new", "check", "export", "explore", "gate"]


def test_who_says_nothing_gets_the_help() -> None:
    """But no success: a script may have lost its arguments."""
    ended = tidegauge()
    assert (ended.code, ended.out, ended.err) == (2, "", tidegauge("--help").out)


def test_version_names_the_engine() -> None:
    names = [line.split()[0] for line in tidegauge("--version").out.splitlines()]
    assert names == ["tidegauge", "python", "llvmlite", "numpy", "z3-solver"]


@pytest.mark.slow("arguments2")
@pytest.mark.parametrize("arguments", [["--version"], ["list"], ["list", "--json", "-"], ["check", "nowhere"]])
def test_no_engine_is_loaded_before_it_is_needed(arguments: list[str]) -> None:
    code = f"import sys; from tidegauge.checker.cli.application import run; run({arguments!r})\n"
    code += f"print(*sorted({ENGINE!r} & set(sys.modules)), file=sys.stderr)"
    ended = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True)
    assert ended.stderr.splitlines()[-1] == ""


@pytest.mark.slow
def test_a_check_that_was_run_before_loads_next_to_nothing(tmp_path: Path) -> None:
    """Else it would take longer to start than to search."""
    arguments = ["check", "kip-320", "--replicas", "2", "--quiet", "--output", str(tmp_path)]
    assert tidegauge(*arguments).code == 0
    code = f"import sys; from tidegauge.checker.cli.application import run; run({arguments!r})\n"
    code += "print(*{'multiprocessing', 'numpy', 'rich', 'z3'} & set(sys.modules), file=sys.stderr)"
    assert subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True).stderr == "\n"


TRACE = str(trace_path("published-kip-279-WeakIsr"))
MISTAKES = {
    "unknown command": ["chek"],
    "unknown option": ["check", "kip-320", "--replica", "3"],
    "no spec": ["check"],
    "two specs": ["check", "kip-320", "kip-279"],
    "unknown spec": ["check", "kip-321"],
    "unknown invariant": ["check", "kip-320", "--invariant", "StrongISR"],
    "unknown feature": ["check", "kip-320", "--set", "truncaton=high-watermark"],
    "unknown rule": ["check", "kip-320", "--set", "truncation=high-watermarks"],
    "setting without a value": ["check", "kip-320", "--set", "truncation"],
    "setting twice": ["check", "kip-320", "--set", "truncates=lazily", "--set", "truncates=at-adoption"],
    "crashes where there are none": ["check", "kip-320", "--crashes", "1"],
    "no replicas": ["check", "kip-320", "--replicas", "0"],
    "very many replicas": ["check", "kip-320", "--replicas", "1000"],
    "replicas in words": ["check", "kip-320", "--replicas", "three"],
    "no states": ["check", "kip-320", "--max-states", "0"],
    "time without a unit": ["check", "kip-320", "--time-limit", "90"],
    "no time": ["check", "kip-320", "--time-limit", "0s"],
    "memory in another unit": ["check", "kip-320", "--memory-limit", "4 gallons"],
    "unknown symmetry": ["check", "kip-320", "--symmetry=maybe"],
    "symmetry on and off": ["check", "kip-320", "--no-symmetry", "--symmetry=audit"],
    "no such trace": ["explain", "nowhere.json"],
    "a spec for a trace": ["explain", str(ROOT / "pyproject.toml")],
    "a directory for a trace": ["replay", "."],
    "a trace for a spec": ["check", TRACE],
    "an empty trace": ["explain", os.devnull],
    "a policy that nobody asks for": ["replay", TRACE, "--policy", "nowhere.py"],
    "a spec of another variant": ["explain", TRACE, "--spec", "published/kip-101"],
    "an option before the command that it is for": ["conform", "--json", "-", "replay", "nowhere.json"],
    "no command below conform": ["conform", "reply"],
    "steps in words": ["explain", "nowhere.json", "--steps", "all"],
}


@pytest.mark.parametrize("mistake", MISTAKES)
def test_mistakes_get_a_sentence(mistake: str, snapshot: SnapshotAssertion) -> None:
    ended = tidegauge(*MISTAKES[mistake])
    assert (ended.code, ended.out) == (2, "")
    assert ended.err.startswith("tidegauge: error: ")
    assert ended.err.replace(str(ROOT), "…") == snapshot


@pytest.mark.parametrize(
    ("written", "size"),
    [("512MiB", 2**29), ("4GiB", 2**32), ("4G", 2**32), ("4GB", 4 * 10**9), ("1.5K", 1536), ("2TB", 2 * 10**12)],
)
def test_memory_is_written_as_people_write_it(written: str, size: int) -> None:
    command = click.Command("command", params=[click.Option(["--memory-limit"], callback=options.size)])
    assert command.make_context("command", ["--memory-limit", written]).params == {"memory_limit": size}


def test_of_many_names_the_nearest_are_suggested() -> None:
    """And what differs in case, or in the folder alone, is meant."""
    many = [f"folder/name-{number}" for number in range(56)]
    advice = nearest("something", many)
    assert advice.startswith("The nearest of 56 names: ")
    assert advice.count("folder/") == 4
    assert nearest("NAME-17", many) == "Did you mean 'folder/name-17'?"
    assert nearest("something", [*many, *many]) == nearest("something", many)
    assert len(tidegauge("check", "nonsense").err) < 300


@pytest.mark.parametrize("command", ["check", "compare", "prove", "shrink"])
@pytest.mark.parametrize("file", ["somewhere/mine.py", "somewhere/mine.toml"])
def test_a_file_that_is_not_there(command: str, file: str) -> None:
    ended = tidegauge(command, file)
    assert (ended.code, f"no file '{file}'" in ended.err) == (2, True)


# check


def test_check_prints_the_shortest_counterexample(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge(*VIOLATES, "--verbose")
    assert (ended.code, ended.err) == (1, "")
    assert stable(ended.out) == snapshot


def test_check_of_what_holds(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge(*HOLDS)
    assert (ended.code, ended.err) == (0, "")
    assert stable(ended.out) == snapshot


def test_check_that_meets_a_limit(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge(*HOLDS, "--max-states", "20")
    assert ended.code == 3
    assert stable(ended.out) == snapshot


@pytest.mark.parametrize("limit", [("--time-limit", "0.001s"), ("--memory-limit", "1MiB"), ("--max-states", "1")])
def test_a_limit_is_never_called_holds(limit: tuple[str, str]) -> None:
    ended = tidegauge("check", "published/kip-320", *limit)
    assert ended.code == 3
    assert "INCONCLUSIVE" in ended.out.splitlines()[0]
    assert "holds" not in ended.out


def test_the_verdict_stands_in_the_first_line() -> None:
    assert "HOLDS" in tidegauge(*HOLDS).out.splitlines()[0]
    assert "VIOLATED" in tidegauge(*VIOLATES).out.splitlines()[0]


def test_fail_fast_says_that_it_is_not_complete() -> None:
    ended = tidegauge(*VIOLATES, "--fail-fast")
    assert ended.code == 1
    assert "The search is not complete" in ended.unwrapped
    assert "LeaderInIsr  inconclusive" in ended.out


def test_selected_invariants() -> None:
    ended = tidegauge(*VIOLATES, "--invariant", "LeaderInIsr", "--json", "-")
    assert (ended.code, list(json.loads(ended.out)["invariants"])) == (0, ["LeaderInIsr"])


def test_a_changed_feature_is_named() -> None:
    ended = tidegauge(*HOLDS, "--set", "truncation=high-watermark", "--set", "synchrony=leader")
    assert "truncation=high-watermark and synchrony=leader" in ended.out
    assert "the spec expects" not in ended.out


def test_symmetry_can_be_switched_off_and_audited() -> None:
    orders = {}
    for mode in ("on", "off", "audit"):
        ended = tidegauge(*HOLDS, f"--symmetry={mode}", "--json", "-")
        document = json.loads(ended.out)
        orders[mode] = (ended.code, document["symmetry"]["order"], document["explored"]["depth"])
    depth = orders["on"][2]
    assert orders == {"on": (0, 2, depth), "off": (0, 1, depth), "audit": (0, 2, depth)}
    assert tidegauge(*HOLDS, "--no-symmetry").code == 0


def test_without_cache_nothing_is_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(DIRECTORY_VARIABLE, str(tmp_path / "unused"))
    assert tidegauge(*HOLDS, "--no-cache").code == 0
    assert not (tmp_path / "unused").exists()


def test_traces_go_to_the_output_folder(tmp_path: Path) -> None:
    assert tidegauge(*VIOLATES, "--output", "here/there", "--quiet").code == 1
    names = {path.name for path in (tmp_path / "here" / "there").iterdir()}
    predicates = ("WeakIsr", "StrongIsr", "RecordBelowHighWatermark", "SecondElection")
    assert names == {f"published-truncate-to-high-watermark-{name}.json" for name in predicates}
    assert [path.name for path in tmp_path.iterdir()] == ["here"]


def test_quiet_is_quiet() -> None:
    ended = tidegauge(*VIOLATES, "--quiet")
    assert (ended.code, ended.out, ended.err) == (1, "", "")


# compare


@pytest.mark.slow
def test_compare(snapshot: SnapshotAssertion) -> None:
    published = ("truncate-to-high-watermark", "kip-101", "kip-279", "kip-320-first-try", "kip-320")
    ended = tidegauge("compare", *(f"published/{name}" for name in published), *SMALL)
    assert (ended.code, ended.err) == (0, "")
    assert stable(ended.out) == snapshot


@pytest.mark.slow
def test_compare_of_what_is_not_as_expected(snapshot: SnapshotAssertion) -> None:
    text = (ROOT / "specs/study/published" / "kip-320.toml").read_text(encoding="utf-8")
    text = re.sub(r"(?s)\[bounds\].*", "", text) + (
        "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\nepochs = 2\n[expect]\nWeakIsr = { violated = 3 }\n"
    )
    Path("mine.toml").write_text(text, encoding="utf-8")
    ended = tidegauge("compare", "mine.toml", "kip-320", *SMALL)
    assert ended.code == 1
    assert stable(ended.out) == snapshot


@pytest.mark.slow
def test_compare_that_meets_a_limit(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge("compare", "kip-279", "kip-320", *SMALL, "--max-states", "100")
    assert ended.code == 3
    assert stable(ended.out) == snapshot


def test_compare_wants_no_action_at_quick_bounds() -> None:
    """They may leave no room for it, which does not make the result inconclusive."""
    text = 'extends = "kraft/last-replica-standing-broken"\nnever_enabled = []\n'
    Path("small.toml").write_text(f"{text}[bounds]\nepochs = 2\n", encoding="utf-8")
    Path("quick.toml").write_text(f"{text}[quick]\nepochs = 2\n", encoding="utf-8")
    assert "small: never enabled: unfence_and_elect" in tidegauge("compare", "small.toml").out
    assert "never enabled" not in tidegauge("compare", "quick.toml").out


def test_compare_refuses_two_of_one_name() -> None:
    shipped = str(ROOT / "specs/study/published" / "kip-320.toml")
    ended = tidegauge("compare", "kip-320", shipped, *SMALL)
    assert (ended.code, ended.out) == (2, "")
    assert all(part in ended.err for part in ("two", "'published/kip-320'"))


# prove, list


@pytest.mark.slow
def test_prove(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge("prove", "published/kip-320", "--no-cache")
    assert ended.code == 0
    assert re.sub(r"in [\d.]+ m?s", "in … s", ended.out) == snapshot


@pytest.mark.slow
def test_list(monkeypatch: pytest.MonkeyPatch) -> None:
    """Without staging a hundred models for the names of their properties."""
    monkeypatch.delattr("tidegauge.checker.study.spec.vocabulary.kafka")
    ended = tidegauge("list")
    assert ended.code == 0
    for name in ("published/kip-101", "published/kip-320", "published/truncate-to-high-watermark"):
        assert sum(line.startswith(f"{name} ") for line in ended.out.splitlines()) == 1


def test_the_help_of_check_has_every_option_once_and_the_everyday_ones_first() -> None:
    from tidegauge.checker.cli.check import command

    listed = re.findall(
        r"^  (?:-h, )?(--[\w-]+)", tidegauge("check", "--help").out.partition("options:")[2], re.MULTILINE
    )
    shown = [each.opts[-1] for each in command.params if each.opts[-1].startswith("--") and not each.hidden]
    assert sorted(listed) == sorted([*shown, "--help"])
    assert listed[0] == "--policy"


def test_the_short_help_of_check_fits_on_a_screen() -> None:
    ended = tidegauge("check", "-h")
    assert (ended.code, "--reach" in ended.out, "--cluster" in ended.out) == (0, True, False)
    assert len(ended.out.splitlines()) <= 24


def test_the_help_of_check_lists_no_argument_as_an_option() -> None:
    assert "[SPEC]" not in tidegauge("check", "--help").out.partition("options:")[2]


def test_prove_points_to_certify_and_passes_although_an_invariant_is_violated() -> None:
    ended = tidegauge("prove", "published/kip-279", "--replicas", "2", "--no-reductions")
    assert ended.code == 0
    assert "certify" in ended.out.splitlines()[-1]
