"""`tidegauge new`: a folder that passes at once, whole or not at all."""

from __future__ import annotations

import json
import subprocess
import sys
from itertools import combinations, product
from pathlib import Path
from typing import Any

import pytest
import yaml
from command_line import tidegauge
from syrupy.assertion import SnapshotAssertion

from tidegauge.checker.commands.new.start import installed_from
from tidegauge.checker.commands.testgen.design import Design
from tidegauge.checker.kafka.machine.originals.stamps import STAMPED
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of

SPECS = ("our-rule.toml", "our-rule-broken.toml")
OTHER_KINDS = ("--policy", "--protocol", "--rule=election", "--mechanism")
OF_THE_PRESET = (
    *("synchrony", "fetch_fencing", "isr_expansion", "positions", "epoch_cache", "commit_waits_for", "commit_allowed"),
    *("election", "crash", "recovery", "restart", "checkpoint", "acks"),
)


@pytest.fixture
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A new project with a policy, as the working directory."""
    monkeypatch.chdir(tmp_path)
    assert tidegauge("new", "our-rule", "--policy").code == 0
    monkeypatch.chdir(tmp_path / "our-rule")
    return tmp_path / "our-rule"


def test_what_it_says_and_writes(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, snapshot: SnapshotAssertion) -> None:
    monkeypatch.chdir(tmp_path)
    ended = tidegauge("new", "our-rule", "--policy")
    assert (ended.code, ended.err) == (0, "")
    assert ended.out == snapshot
    made = sorted(path for path in Path("our-rule").rglob("*") if path.is_file())
    assert {path.as_posix(): path.read_text(encoding="utf-8") for path in made} == snapshot
    assert [path.name for path in tmp_path.iterdir()] == ["our-rule"]


@pytest.mark.slow
def test_the_gate_passes_at_once(project: Path) -> None:
    ended = tidegauge("gate", ".")
    assert ended.code == 0, ended.out
    assert ended.out.splitlines()[-1].startswith("2 specs: 2 passed.")
    assert sorted(path.name for path in project.glob("*.toml")) == sorted(SPECS)


@pytest.mark.slow
def test_its_tests_pass_at_once(project: Path) -> None:
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "--rootdir", str(project)]
    done = subprocess.run(command, cwd=project, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "2 passed" in done.stdout


@pytest.mark.slow
def test_the_rule_is_todays(project: Path) -> None:
    """So any violation after a change is due to the change."""
    own = load_spec(project / SPECS[0])
    assert own.protocol().content_hash == own.changed(features={"truncation": "kip-279"}).protocol().content_hash


@pytest.mark.slow
def test_a_change_for_the_worse_is_noticed(project: Path) -> None:
    policy = project / "policy.py"
    text = policy.read_text(encoding="utf-8")
    policy.write_text(text.replace("min(own.end_offset, answer.end_offset, log_end)", "log_end"), encoding="utf-8")
    ended = tidegauge("check", "our-rule.toml", "--workers", "1", "--json", "-")
    assert ended.code == 1
    assert json.loads(ended.out)["invariants"]["Agreement"]["verdict"] == "violated"


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["--mechanism", *(f"--rule {name}" for name in OF_THE_PRESET)])
def test_a_project_has_the_messages_of_kafka(kind: str, tmp_path: Path) -> None:
    assert tidegauge("new", str(tmp_path / "ours"), *kind.split()).code == 0
    spec, base = load_spec(tmp_path / "ours/ours.toml"), load_spec("strong/fixed-release")
    changed = {name for name, rule in base.all_features().items() if spec.all_features()[name] != rule}
    own = set(kind.split()[1:])
    assert changed == own | ({"fetch_requests"} if "fetch_fencing" in own else set())
    assert spec.method == "quick"
    assert (spec.invariants[-1], spec.bounds.log_size, spec.bounds.crashes) == ("Recoverability", 3, 2)
    assert traits_of(spec.protocol_source).fallback() == {}


# The job for CI


def job(top: Path) -> dict[str, Any]:
    found: dict[str, Any] = yaml.safe_load((top / ".github/workflows/our-rule.yml").read_text(encoding="utf-8"))
    return found


def runs(top: Path) -> list[str]:
    return [step["run"] for step in job(top)["jobs"]["tidegauge"]["steps"] if "run" in step]


def test_the_job_is_read_as_it_is_meant(project: Path) -> None:
    assert job(project)["defaults"]["run"]["working-directory"] == "."
    assert runs(project)[1].startswith("tidegauge gate . ")


def test_in_a_repository_the_job_is_where_github_looks(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / ".git").mkdir()
    monkeypatch.chdir(tmp_path)
    ended = tidegauge("new", "specs/our-rule", "--policy")
    assert ended.code == 0
    assert ".github/workflows/our-rule.yml" in ended.out
    assert not (tmp_path / "specs/our-rule/.github").exists()
    assert job(tmp_path)["defaults"]["run"]["working-directory"] == "specs/our-rule"
    assert tidegauge("new", "other/our-rule", "--policy").err == (
        "tidegauge: error: .github/workflows/our-rule.yml is there already. Take another name, or move that job away.\n"
    )
    assert not (tmp_path / "other").exists()


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An empty repository, as the working directory."""
    (tmp_path / ".git").mkdir()
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.parametrize(
    ("parent", "pattern"),
    [
        ('the "old" plan', 'the "old" plan'),
        (r"a\tb", r"a\\tb"),
        ("[old] *", r"\[old] \*"),
        ("#1 #2", r"\#1 #2"),
        (" a", r"\ a"),
        ("plän: $NAME 🌊", "plän: $NAME 🌊"),
    ],
)
def test_the_job_has_its_folder_as_text(repository: Path, parent: str, pattern: str) -> None:
    assert tidegauge("new", f"{parent}/our-rule").code == 0
    assert job(repository)["defaults"]["run"]["working-directory"] == f"{parent}/our-rule"
    upload = job(repository)["jobs"]["tidegauge"]["steps"][-1]
    assert upload["with"]["path"].splitlines()[0] == f"{pattern}/our-rule/tidegauge-report"


@pytest.mark.parametrize("parent", ["${{ github.sha }}", "two\nlines", "two\u2028lines"])
def test_a_folder_that_no_job_can_name_is_refused(repository: Path, parent: str) -> None:
    assert tidegauge("new", f"{parent}/our-rule").code == 2
    assert [path.name for path in repository.iterdir()] == [".git"]


@pytest.mark.parametrize("name", ["null", "true"])
def test_the_job_has_its_name_as_text(repository: Path, name: str) -> None:
    assert tidegauge("new", name).code == 0
    workflow = yaml.safe_load((repository / f".github/workflows/{name}.yml").read_bytes())
    assert workflow["name"] == name
    assert workflow["jobs"]["tidegauge"]["steps"][-1]["with"]["name"] == name


@pytest.mark.parametrize("options", [[], ["--policy"]])
def test_a_job_that_cannot_be_written_is_only_a_warning(repository: Path, options: list[str]) -> None:
    (repository / ".github").touch()
    ended = tidegauge("new", "our-rule", *options)
    assert ended.code == 0
    assert "our-rule.yml cannot be written" in ended.unwrapped
    assert list(repository.glob("our-rule/*.toml"))


@pytest.mark.parametrize(
    ("package", "code"),
    [
        ("git+https://example.org/somebody/tidegauge@0123abc", 0),
        ("git+https://someone@example.org/somebody/tidegauge", 2),
        ("tidegauge", 2),
        ("tidegauge==0.1.0", 2),
        ("", 2),
    ],
)
def test_the_job_installs_nothing_by_its_name_alone(project: Path, package: str, code: int) -> None:
    """Nobody has claimed the name on the public index: whoever does could run code in every such job."""
    script = f'python() {{ echo "$@"; }}\n{runs(project)[0]}'
    done = subprocess.run(
        ["bash", "-e", "-c", script], env={"TIDEGAUGE_PACKAGE": package}, capture_output=True, text=True, check=False
    )
    assert (done.returncode, done.stdout.startswith("-m pip install")) == (code, code == 0)


def test_what_was_installed_from_a_repository_is_installed_from_there_again() -> None:
    """By the record that pip keeps (PEP 610)."""
    record = {
        "url": "https://example.org/somebody/tidegauge.git",
        "vcs_info": {"vcs": "git", "requested_revision": "main", "commit_id": "0123abc"},
    }
    assert installed_from(json.dumps(record)) == "git+https://example.org/somebody/tidegauge.git@0123abc"
    assert installed_from(json.dumps({"url": "file:///somewhere", "dir_info": {"editable": True}})) == ""
    assert installed_from(None) == ""


# A machine's project


@pytest.mark.parametrize("machine_flag", [[], ["--machine"]])
@pytest.mark.parametrize(
    ("flags", "stamp"), [([], "small 1"), (["--messages"], "messages 1"), (["--storage"], "storage 1")]
)
def test_a_machine_is_the_default(tmp_path: Path, machine_flag: list[str], flags: list[str], stamp: str) -> None:
    assert tidegauge("new", str(tmp_path / "ours"), *machine_flag, *flags).code == 0
    assert (tmp_path / "ours/machine.py").read_bytes() == STAMPED[stamp].path.read_bytes()


@pytest.mark.parametrize(
    "flags",
    [
        *product(["--machine", "--messages", "--storage"], OTHER_KINDS),
        *combinations(OTHER_KINDS, 2),
    ],
    ids=" ".join,
)
def test_two_kinds_of_project_are_refused(tmp_path: Path, flags: tuple[str, str]) -> None:
    ended = tidegauge("new", str(tmp_path / "ours"), *flags)
    assert ended.code == 2
    assert all(flag.partition("=")[0] in ended.err for flag in flags)
    assert list(tmp_path.iterdir()) == []


def test_a_machine_gets_the_job_and_the_ignored_files_of_a_policy(project: Path) -> None:
    machine = project.parent / "other/our-rule"
    assert tidegauge("new", str(machine)).code == 0
    assert job(machine) == job(project)
    assert (machine / ".gitignore").read_bytes() == (project / ".gitignore").read_bytes()


def test_a_second_machine_of_the_same_name_keeps_the_first_job(tmp_path: Path) -> None:
    (tmp_path / ".git").mkdir()
    results = [tidegauge("new", str(tmp_path / folder / "our-rule")) for folder in ("first", "second")]
    assert [(result.code, "unchanged" in result.out) for result in results] == [(0, False), (0, True)]
    assert job(tmp_path)["defaults"]["run"]["working-directory"] == "first/our-rule"


def test_a_key_can_be_appended_to_the_spec_of_a_machine(tmp_path: Path) -> None:
    assert tidegauge("new", str(tmp_path / "ours")).code == 0
    with (tmp_path / "ours/machine.toml").open("a") as file:
        file.write("progress = []\n")
    assert "Recoverability" not in load_spec(tmp_path / "ours/machine.toml").invariants


@pytest.mark.slow
@pytest.mark.parametrize("flags", ["--machine", "--messages", "--storage"])
def test_the_outcomes_of_one_call_are_grouped_for_testgen(flags: str, tmp_path: Path) -> None:
    assert tidegauge("new", str(tmp_path / "ours"), *flags.split()).code == 0
    design = Design(load_spec(tmp_path / "ours/machine.toml").changed({"replicas": 2, "log_size": 1, "epochs": 2}))
    # To lose a response is the driver's choice, and so a call of its own.
    actions = design.protocol.action_named.keys() - {"fetch_unanswered"}
    for prefixes in (("fetch", "restart_log"), "fence", "unfence", "register", "begin_shutdown"):
        outcomes = {name for name in actions if name.startswith(prefixes)}
        assert all(set(design.call_groups.get(name, [name])) == outcomes for name in outcomes)


# What is in the way


def test_an_empty_folder_is_taken(tmp_path: Path) -> None:
    folder = tmp_path / "our-rule"
    folder.mkdir()
    assert tidegauge("new", str(folder)).code == 0
    assert (folder / "machine.py").is_file()


def test_what_is_there_is_left_alone(tmp_path: Path) -> None:
    for name in ("a-file", "a-folder/with-something"):
        path = tmp_path / name
        path.parent.mkdir(exist_ok=True)
        path.write_text("mine", encoding="utf-8")
        taken = tmp_path / Path(name).parts[0]
        ended = tidegauge("new", str(taken))
        message = f"tidegauge: error: {taken} is there already. Name a folder that is new or empty.\n"
        assert (ended.code, ended.out, ended.err) == (2, "", message)
        assert path.read_text(encoding="utf-8") == "mine"


@pytest.mark.parametrize("name", ["9lives", "a b", "näme", "a.b", "-x-", "a--b", "$(x)"])
def test_a_name_that_files_cannot_have_is_refused(tmp_path: Path, name: str) -> None:
    ended = tidegauge("new", str(tmp_path / name))
    assert (ended.code, ended.out) == (2, "")
    assert "cannot be the name of a project" in ended.err
    assert list(tmp_path.iterdir()) == []


def test_where_nothing_may_be_written(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    ended = tidegauge("new", str(tmp_path / "file" / "our-rule"))
    assert ended.code == 2
    assert "file is not a directory, so nothing can be written into it" in ended.err
