"""What is ready to use in CI: the action, the hook for pre-commit, the job for GitLab.

Their scripts are run as GitHub and GitLab run them, by a shell, with inputs as environment variables. The `tidegauge`
that they find writes down what it is given and ends as it is told; the tests at the end, of the real `gate`, are left
out as long as this copy has none.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

import pytest
import yaml
from command_line import shared_cache
from plugin_specs import FAILING, PASSING
from source_tree import ROOT

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE
from tidegauge.checker.cli.gate import command as gate

ACTION: Final = yaml.safe_load((ROOT / "action.yml").read_text(encoding="utf-8"))
HOOKS: Final = yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_text(encoding="utf-8"))
JOB: Final = yaml.safe_load((ROOT / "docs/gitlab-ci.yml").read_text(encoding="utf-8"))[".tidegauge"]

#: How GitHub runs `shell: bash`.
BASH: Final = ("bash", "--noprofile", "--norc", "-e", "-o", "pipefail")
EXPRESSION: Final = re.compile(r"\$\{\{\s*(.*?)\s*\}\}")

#: What somebody might put into an input to have it run.
EVIL: Final = (
    '"; touch pwned; "',
    "$(touch pwned)",
    "`touch pwned`",
    "' ; touch pwned ; '",
    "*",
    "$HOME",
    "a && touch pwned",
)

RECORDER: Final = f"""#!{sys.executable}
import json, os, sys
with open(os.environ["RECORD"], "w", encoding="utf-8") as file:
    json.dump(sys.argv[1:], file)
sys.exit(int(os.environ.get("CODE", "0")))
"""


def steps() -> dict[str, dict[str, Any]]:
    return {step["name"]: step for step in ACTION["runs"]["steps"]}


def scripts() -> dict[str, tuple[str, str]]:
    """Every script with the shell it is written for."""
    found = {name: (step["shell"], step["run"]) for name, step in steps().items() if "run" in step}
    return {**found, "GitLab": ("sh", "\n".join(JOB["script"])), "before": ("sh", "\n".join(JOB["before_script"]))}


@dataclass(frozen=True)
class Runner:
    """A folder to run scripts in, with a `tidegauge` that writes down what it is given."""

    folder: Path

    def __post_init__(self) -> None:
        for name in ("bin", "temp", "work"):
            (self.folder / name).mkdir()
        self.program("tidegauge", RECORDER)

    def program(self, name: str, text: str) -> None:
        path = self.folder / "bin" / name
        path.write_text(text, encoding="utf-8")
        path.chmod(0o755)

    def run(self, shell: tuple[str, ...], script: str, settings: Mapping[str, str]) -> subprocess.CompletedProcess[str]:
        path = self.folder / "script.sh"
        path.write_text(script, encoding="utf-8")
        surroundings = {
            "PATH": f"{self.folder / 'bin'}:{os.environ['PATH']}",
            "HOME": str(self.folder),
            "RECORD": str(self.folder / "record.json"),
            "RUNNER_TEMP": str(self.folder / "temp"),
            "RUNNER_OS": "Linux",
            "GITHUB_OUTPUT": str(self.folder / "output"),
            "GITHUB_PATH": str(self.folder / "path"),
        }
        return subprocess.run(
            [*shell, str(path)],
            cwd=self.folder / "work",
            env={**surroundings, **settings},
            capture_output=True,
            text=True,
            timeout=300,
            check=False,
        )

    def action(self, name: str, inputs: Mapping[str, str], code: int = 0) -> subprocess.CompletedProcess[str]:
        """Run a step of the action with these inputs, and its own settings for the others."""
        step = steps()[name]
        given = {key: inputs.get(key, each.get("default", "")) for key, each in ACTION["inputs"].items()}
        settings = {key: self._filled_in(value, given) for key, value in step["env"].items()}
        return self.run(BASH, step["run"], {**settings, "CODE": str(code)})

    def _filled_in(self, text: str, inputs: Mapping[str, str]) -> str:
        known = {
            **{f"inputs.{name}": value for name, value in inputs.items()},
            "runner.temp": str(self.folder / "temp"),
            "github.action_path": str(ROOT),
            "steps.python.outputs.python-path": sys.executable,
        }
        return EXPRESSION.sub(lambda found: known[found[1]], text)

    @property
    def arguments(self) -> list[str]:
        """What tidegauge was given."""
        found: list[str] = json.loads((self.folder / "record.json").read_text(encoding="utf-8"))
        return found

    @property
    def was_called(self) -> bool:
        return (self.folder / "record.json").exists()

    @property
    def output(self) -> str:
        return (self.folder / "output").read_text(encoding="utf-8")


@pytest.fixture
def runner(tmp_path: Path) -> Runner:
    return Runner(tmp_path)


REPORTS: Final = ["--junit", "tidegauge.junit.xml", "--sarif", "tidegauge.sarif", "--report", "tidegauge-report"]


# The action: its form


def test_every_input_is_used_and_no_other() -> None:
    used = set(re.findall(r"inputs\.([\w-]+)", json.dumps([ACTION["runs"], ACTION["outputs"]])))
    assert used == {name for name, each in ACTION["inputs"].items() if "deprecationMessage" not in each}


@pytest.mark.parametrize("kind", ["inputs", "outputs"])
def test_every_input_and_output_is_documented(kind: str) -> None:
    assert [name for name, each in ACTION[kind].items() if not each.get("description")] == []
    assert all(each["description"] for each in ACTION[kind].values())


def test_only_what_has_a_default_may_be_left_out() -> None:
    for name, each in ACTION["inputs"].items():
        assert each.get("required", False) is ("default" not in each), name
        assert isinstance(each.get("default", ""), str), f"{name}: YAML would make {each['default']!r} of it"


def test_no_input_is_part_of_a_script() -> None:
    for name, step in steps().items():
        assert "${{" not in step.get("run", ""), f"{name}: hand it over in env"
        assert ("run" in step) == ("shell" in step), name
    for line in (*JOB["script"], *JOB["before_script"]):
        assert "${{" not in line


@pytest.mark.parametrize("name", scripts())
def test_scripts_are_clean(name: str) -> None:
    if shutil.which("shellcheck") is None:
        pytest.skip("shellcheck is not installed")
    shell, text = scripts()[name]
    ended = subprocess.run(
        ["shellcheck", f"--shell={shell}", "-"], input=text, capture_output=True, text=True, timeout=60, check=False
    )
    assert ended.returncode == 0, ended.stdout


# The action: its steps


def test_the_gate_with_nothing_but_specs(runner: Runner) -> None:
    ended = runner.action("Check the specs", {"specs": "specs"})
    assert ended.returncode == 0, ended.stderr
    assert runner.arguments == ["gate", "--annotations", "github", *REPORTS, "--", "specs"]
    assert runner.output == "exit-code=0\n"


def test_the_gate_with_everything(runner: Runner) -> None:
    inputs = {
        "time-limit": "10m",
        "changed-since": "origin/main",
        "shard": "2/5",
        "junit": "a b.xml",
        "sarif": "",
        "report": "out/pages",
        "cache": "false",
    }
    runner.action("Check the specs", {"specs": "specs/one.toml\r\n\n  more specs \nlast", **inputs})
    options = ["--time-limit", "10m", "--changed-since", "origin/main", "--shard", "2/5", "--junit", "a b.xml"]
    expected = [*options, "--report", "out/pages", "--no-cache", "--", "specs/one.toml", "more specs", "last"]
    assert runner.arguments == ["gate", "--annotations", "github", *expected]


@pytest.mark.parametrize("code", [0, 1, 2, 3, 70])
def test_the_gate_ends_as_tidegauge_does(runner: Runner, code: int) -> None:
    assert runner.action("Check the specs", {"specs": "specs"}, code).returncode == code
    assert runner.output == f"exit-code={code}\n"


@pytest.mark.parametrize("specs", ["", "\n  \n", "\r\n"])
def test_without_specs_nothing_is_judged_and_that_is_an_error(runner: Runner, specs: str) -> None:
    ended = runner.action("Check the specs", {"specs": specs})
    assert (ended.returncode, runner.was_called, runner.output) == (2, False, "exit-code=2\n")
    assert ended.stdout == "::error::the input 'specs' names no spec and no folder of specs\n"


TEXTS: Final = ("specs", "time-limit", "changed-since", "shard", "junit", "sarif", "report")


@pytest.mark.parametrize("text", EVIL)
@pytest.mark.parametrize("name", TEXTS)
def test_an_input_is_never_run(runner: Runner, name: str, text: str) -> None:
    ended = runner.action("Check the specs", {"specs": "specs", name: text})
    assert ended.returncode == 0, ended.stderr
    assert text in runner.arguments
    assert list((runner.folder / "work").iterdir()) == []


def test_a_spec_is_never_an_option(runner: Runner) -> None:
    runner.action("Check the specs", {"specs": "--update\n--yes"})
    assert runner.arguments[-3:] == ["--", "--update", "--yes"]


FAKE_PYTHON: Final = """#!/bin/sh
echo "$0 $*" >>"$RECORD"
if [ "$2" = venv ]; then mkdir -p "$3/bin" && cp "$0" "$3/bin/python"; fi
"""


def test_the_installation(runner: Runner) -> None:
    runner.program("python", FAKE_PYTHON)
    step = steps()["Install tidegauge"]
    settings = {"PYTHON": str(runner.folder / "bin/python"), "SOURCE": "/with space"}
    assert set(settings) == set(step["env"])
    ended = runner.run(BASH, step["run"], settings)
    assert ended.returncode == 0, ended.stderr
    home = runner.folder / "temp/tidegauge"
    options = "--quiet --disable-pip-version-check --constraint /with space/constraints.txt"
    assert (runner.folder / "record.json").read_text(encoding="utf-8").splitlines() == [
        f"{runner.folder}/bin/python -m venv {home}/environment",
        f"{home}/environment/bin/python -m pip install {options} /with space",
    ]
    assert (runner.folder / "path").read_text(encoding="utf-8") == f"{home}/bin\n"


def test_the_action_s_python_finds_its_library_without_changing_the_job(runner: Runner) -> None:
    python = runner.folder / "tool cache/bin/python"
    python.parent.mkdir(parents=True)
    needs_library = f'case "$LD_LIBRARY_PATH" in "{python.parent.parent}/lib"*) ;; *) exit 127 ;; esac\n'
    python.write_text(FAKE_PYTHON.replace("\n", f"\n{needs_library}", 1) + 'cp "$0" "${0%/*}/tidegauge"\n')
    python.chmod(0o755)
    ended = runner.run(BASH, steps()["Install tidegauge"]["run"], {"PYTHON": str(python), "SOURCE": "."})
    assert ended.returncode == 0, ended.stderr
    runner.run(BASH, '"$RUNNER_TEMP/tidegauge/bin/tidegauge" gate "a b"', {})
    assert (runner.folder / "record.json").read_text(encoding="utf-8").endswith("environment/bin/tidegauge gate a b\n")
    assert steps()["Set up Python"]["with"]["update-environment"] is False


@pytest.mark.parametrize("name", ["specs", "shard", "working-directory"])
def test_each_selection_of_specs_restores_its_own_cache(runner: Runner, name: str) -> None:
    for value in ("a,\nb", "a,\nb", "a,\nc"):
        runner.action("Name the cache", {name: value})
    first, repeated, other = runner.output.splitlines()
    assert re.fullmatch(r"checksum=\d+", first)
    assert repeated == first
    assert other != first
    (cache,) = (step["with"] for step in ACTION["runs"]["steps"] if step.get("id") == "cache")
    assert cache["restore-keys"].endswith("${{ steps.selection.outputs.checksum }}-")
    assert cache["key"].startswith(cache["restore-keys"])
    assert "${CI_JOB_NAME_SLUG}" in JOB["cache"]["key"]


def test_a_branch_on_gitlab_saves_its_own_cache_and_starts_from_that_of_the_default_branch() -> None:
    key = JOB["cache"]["key"]
    assert "$CI_COMMIT_REF_SLUG" in key
    assert JOB["cache"]["fallback_keys"] == [key.replace("$CI_COMMIT_REF_SLUG", "$CI_DEFAULT_BRANCH_SLUG")]


def test_every_template_keeps_the_cache_after_a_failed_gate() -> None:
    workflow = yaml.safe_load((ROOT / "checker/commands/new/skeleton/workflow.yml.txt").read_text(encoding="utf-8"))
    for listed in (ACTION["runs"]["steps"], workflow["jobs"]["tidegauge"]["steps"]):
        restore, save = (at for at, step in enumerate(listed) if step.get("uses", "").startswith("actions/cache/"))
        assert any("tidegauge gate" in step.get("run", "") for step in listed[restore:save])
        assert listed[save]["if"].startswith("always()")
        assert listed[save]["with"]["path"] == listed[restore]["with"]["path"]
    assert JOB["cache"]["when"] == "always"


def test_the_sample_workflow_may_upload_sarif_in_a_private_repository() -> None:
    blocks = re.findall(r"(?s)```yaml\n(.*?)```", (ROOT / "docs/ci.md").read_text(encoding="utf-8"))
    (workflow,) = (yaml.safe_load(block) for block in blocks if "upload-sarif" in block)
    assert workflow["permissions"] == {"contents": "read", "security-events": "write", "actions": "read"}
    optional_steps = [step["uses"] for step in workflow["jobs"]["tidegauge"]["steps"] if step.get("continue-on-error")]
    assert ["upload-sarif" in action for action in optional_steps] == [True]


def test_windows_gets_a_clear_error(runner: Runner) -> None:
    ended = runner.run(BASH, steps()["Install tidegauge"]["run"], {"RUNNER_OS": "Windows", "PYTHON": "", "SOURCE": ""})
    assert ended.returncode == 2
    assert ended.stdout.startswith("::error::tidegauge does not run on Windows")


@pytest.mark.slow
def test_a_real_installation(runner: Runner) -> None:
    """The versions of constraints.txt, and one command on the path."""
    names = ("PIP_INDEX_URL", "PIP_EXTRA_INDEX_URL", "PIP_CONFIG_FILE", "PIP_FIND_LINKS", "PIP_CERT")
    here = {name: os.environ[name] for name in names if name in os.environ}
    ended = runner.run(
        BASH,
        steps()["Install tidegauge"]["run"],
        {"PYTHON": sys.executable, "SOURCE": str(ROOT), "HOME": os.environ["HOME"], **here},
    )
    assert ended.returncode == 0, ended.stderr
    folder = Path((runner.folder / "path").read_text(encoding="utf-8").strip())
    assert [path.name for path in folder.iterdir()] == ["tidegauge"]
    listed = subprocess.run([folder / "tidegauge", "list"], capture_output=True, text=True, timeout=60, check=True)
    assert "published/kip-320" in listed.stdout


# pre-commit


def test_the_hook(runner: Runner) -> None:
    (hook,) = HOOKS
    assert set(hook) == {
        "id", "name", "description", "entry", "args", "language", "files", "pass_filenames", "require_serial",
        "always_run", "stages", "minimum_pre_commit_version",
    }  # fmt: skip
    assert hook["stages"] == ["pre-commit", "manual"]
    assert hook["always_run"] is True
    assert (hook["language"], hook["pass_filenames"], hook["require_serial"]) == ("python", False, True)
    ended = runner.run(BASH, shlex.join([*shlex.split(hook["entry"]), *hook["args"]]), {})
    assert (ended.returncode, runner.arguments) == (0, ["gate", "specs"])
    changed = ("specs/lock.toml", "specs/study/brokers/mine.toml", "specs/policy.py", "src/policy.py", "pyproject.toml")
    assert [name for name in changed if re.search(hook["files"], name)] == list(changed[:3])


# GitLab


def gitlab(runner: Runner, shell: str, code: int = 0, **variables: str) -> subprocess.CompletedProcess[str]:
    """The variables are top-level ones, which those of a job override."""
    script = "\n".join(JOB["script"])
    own = {name: value for name, value in JOB["variables"].items() if "$" not in value}
    return runner.run((shell, "-e"), script, {**variables, **own, "CODE": str(code)})


@pytest.mark.parametrize("shell", ["sh", "bash"])
def test_the_job_for_gitlab(runner: Runner, shell: str) -> None:
    assert gitlab(runner, shell).returncode == 0
    assert runner.arguments == ["gate", *REPORTS, "--", "specs"]
    variables = {
        "TIDEGAUGE_SPECS": "one.toml\nmore specs\n--update",
        "TIDEGAUGE_TIME_LIMIT": "10m",
        "TIDEGAUGE_CHANGED_SINCE": "$(touch pwned)",
        "CI_NODE_INDEX": "2",
        "CI_NODE_TOTAL": "5",
        "CI_JOB_NAME": "specs 2/5",
    }
    assert gitlab(runner, shell, 3, **variables).returncode == 3
    options = ["--time-limit", "10m", "--changed-since", "$(touch pwned)", "--shard", "2/5"]
    assert runner.arguments == ["gate", *REPORTS, *options, "--", "one.toml", "more specs", "--update"]
    assert list((runner.folder / "work").iterdir()) == []


@pytest.mark.parametrize("name", ["specs: [second]", "specs: [a, 2/5]", "specs 12/5", "specs 2/5: [a]", ""])
def test_a_job_of_a_gitlab_matrix_checks_all_its_specs(runner: Runner, name: str) -> None:
    assert gitlab(runner, "sh", CI_JOB_NAME=name, CI_NODE_INDEX="2", CI_NODE_TOTAL="5").returncode == 0
    assert runner.arguments == ["gate", *REPORTS, "--", "specs"]


@pytest.mark.parametrize("value", ["true", "false"])
def test_the_input_strict_changes_nothing(runner: Runner, value: str) -> None:
    runner.action("Check the specs", {"specs": "specs"})
    arguments = runner.arguments
    assert runner.action("Check the specs", {"specs": "specs", "strict": value}).returncode == 0
    assert runner.arguments == arguments


def test_the_job_for_gitlab_wants_specs(runner: Runner) -> None:
    ended = gitlab(runner, "sh", TIDEGAUGE_SPECS=" \n")
    assert (ended.returncode, runner.was_called) == (2, False)
    assert ended.stderr == "TIDEGAUGE_SPECS names no spec and no folder of specs\n"


@pytest.mark.parametrize(
    ("package", "code"),
    [("git+https://example.org/somebody/tidegauge@0123abc", 0), ("tidegauge", 2), ("tidegauge==0.1.0", 2), ("", 2)],
)
def test_the_job_for_gitlab_installs_nothing_by_its_name_alone(runner: Runner, package: str, code: int) -> None:
    runner.program("python", "#!/bin/sh\n")
    ended = runner.run(("sh", "-e"), "\n".join(JOB["before_script"]), {"TIDEGAUGE_PACKAGE": package})
    assert ended.returncode == code, ended.stderr


@pytest.mark.slow
def test_nothing_recommends_installing_an_unclaimed_package_name() -> None:
    """Neither a page nor a script: `pip install tidegauge` would install whatever somebody uploads under it."""
    named = re.compile(
        r"\b(?:pipx?\b[^\n|`]*\b(?:install|run)|uv tool \w+|uvx)\b[^\n|`]*(?<![\w/.-])tidegauge(?![\w/@-])"
    )
    files = [path for ending in ("md", "yml", "yaml", "txt") for path in ROOT.glob(f"**/*.{ending}")]
    ours = [path for path in files if not any(part.startswith(".venv") for part in path.parts)]
    assert [path.name for path in ours if named.search(path.read_text(encoding="utf-8"))] == []


def test_the_job_for_gitlab_keeps_what_the_gate_writes() -> None:
    kept = [JOB["artifacts"]["reports"]["junit"], *JOB["artifacts"]["paths"]]
    assert kept == REPORTS[1::2]
    assert JOB["artifacts"]["when"] == "always"


def test_every_variable_for_gitlab_is_documented() -> None:
    listed = re.findall(r"(?m)^# +(TIDEGAUGE_\w+) ", (ROOT / "docs/gitlab-ci.yml").read_text(encoding="utf-8"))
    read = re.findall(r"TIDEGAUGE_\w+", "".join(JOB["before_script"] + JOB["script"]))
    assert set(listed) == set(read)


# The real gate


def options_used() -> Iterator[str]:
    for _, text in scripts().values():
        yield from (option for option in re.findall(r"(?<=[ (])--[a-z-]+", text) if not _is_of_pip(option))


def _is_of_pip(option: str) -> bool:
    return option in ("--quiet", "--disable-pip-version-check", "--constraint")


def test_the_gate_knows_every_option() -> None:
    known = {option for parameter in gate.params for option in parameter.opts}
    assert set(options_used()) <= known


@pytest.mark.slow
@pytest.mark.parametrize(("text", "code"), [(PASSING, 0), (FAILING, 1)])
def test_the_step_with_the_real_gate(runner: Runner, text: str, code: int, tmp_path_factory: Any) -> None:
    runner.program("tidegauge", f'#!/bin/sh\nexec "{sys.executable}" -m tidegauge.checker.cli "$@"\n')
    work = runner.folder / "work"
    (work / "specs").mkdir()
    (work / "specs" / "mine.toml").write_text(text, encoding="utf-8")
    step = steps()["Check the specs"]
    settings = dict.fromkeys(step["env"], "") | {"SPECS": "specs", "CACHE": "true", "PYTHONPATH": str(ROOT)}
    settings |= {"JUNIT": "out.xml", "SARIF": "out.sarif", "REPORT": "pages"}
    settings[DIRECTORY_VARIABLE] = str(shared_cache(tmp_path_factory))
    ended = runner.run(BASH, step["run"], {**settings, "GITHUB_ACTIONS": "true"})
    assert ended.returncode == code, ended.stdout + ended.stderr
    assert runner.output == f"exit-code={code}\n"
    assert {"out.xml", "out.sarif", "pages"} <= {path.name for path in work.iterdir()}
    assert ("::error file=specs/mine.toml," in ended.stdout) is (code == 1)
