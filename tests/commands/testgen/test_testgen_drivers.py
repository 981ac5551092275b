"""A generated driver builds with its language's real tools, passes correct code, and explains a planted bug."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker._commands.testgen import search

pytestmark = pytest.mark.usefixtures("elsewhere")

DATA = ROOT / "tests/data/testgen"
COMMANDS = {
    "java": ["mvn", "--batch-mode", "--quiet", "test"],
    "go": ["go", "test"],
    "python": [sys.executable, "-B", "-m", "pytest", "-q", "--tb=short", "--disable-plugin-autoload"],
}
NEW_ACTION = "@action\ndef forget(state: State) -> None:\n    state.hidden = False\n\n@invariant"


def generate(project, folder, *flags, code=0):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(search, "ROUNDS", 1)
        result = tidegauge("testgen", str(project), "-o", str(folder), "--steps", "300", *flags)
    assert result.code == code, result.err
    return result


def run_driver(language, *, passes, **variables):
    # A short build needs no optimising compiler in the JVM.
    environment = {"JDK_JAVA_OPTIONS": "-XX:TieredStopAtLevel=1", **os.environ, **variables}
    result = subprocess.run(
        COMMANDS[language], cwd=f"out/{language}", env=environment, capture_output=True, text=True, timeout=600
    )
    output = result.stdout + result.stderr
    assert (result.returncode == 0) == passes, output
    return output


def edit_file(path, old, new):
    path = Path(path)
    path.write_text(path.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")


def check_driver(language, user_file):
    shutil.copytree(DATA, "project")
    generate("project", "out", "--driver", language)
    assert "fill in Driver." in run_driver(language, passes=False)

    user_path = Path("out", language, user_file)
    shutil.copy(DATA / user_path.name, user_path)
    run_driver(language, passes=True)
    failures = run_driver(language, passes=False, PLANT_BUG="1")
    assert re.search(r"\d{5}\.itf\.json, step \d+, init\(func=[AB]\):\s+(class_|len\(log\)) is", failures)
    assert re.search(r"design\.py:\d+:\s+state\.class_ is None\n", failures)
    assert re.search(r"\n +\d+ init\(func=[AB]\)\n", failures)  # the earlier step that explains the refusal

    edit_file(user_path, '"hidden"', '"hidden", "class_", "seen_by", "seenBy", "log", "net.note", "net.option"')
    assert "ignores every field" in run_driver(language, passes=False)
    shutil.copy(DATA / user_path.name, user_path)

    edit_file("project/design.py", "@invariant", NEW_ACTION)
    edit_file("project/design.py", "actions=[", "actions=[forget, ")
    generate("project", "out", "--driver", language)
    assert user_path.read_bytes() == (DATA / user_path.name).read_bytes()
    errors = run_driver(language, passes=False)
    assert "forget" in errors.lower()
    assert ".itf.json" not in errors  # no trace has run


@pytest.mark.slow
@pytest.mark.peers
@pytest.mark.skipif(not shutil.which("mvn"), reason="needs Maven")
def test_the_java_driver():
    check_driver("java", "src/test/java/conformance/Driver.java")


@pytest.mark.slow
@pytest.mark.peers
@pytest.mark.skipif(not shutil.which("go"), reason="needs Go")
def test_the_go_driver():
    check_driver("go", "driver.go")


@pytest.mark.slow
def test_the_python_driver():
    check_driver("python", "driver.py")


@pytest.fixture(scope="module")
def python_suite(tmp_path_factory):
    folder = tmp_path_factory.mktemp("suite")
    generate(DATA, folder, "--driver", "python", "--steps", "1")
    shutil.copy(DATA / "driver.py", folder / "python")
    return folder


@pytest.mark.parametrize(
    ("file", "old", "new", "hint"),
    [
        ("python/driver.py", '"hidden"', '"hiden"', "hiden"),
        ("00000.itf.json", '"varTypes":{', '"varTypes":{"added":"Int",', "--driver"),
    ],
)
def test_a_field_that_the_driver_does_not_know_fails_the_test(python_suite, file, old, new, hint):
    shutil.copytree(python_suite, "out")
    edit_file(f"out/{file}", old, new)
    assert hint in run_driver("python", passes=False)


def test_a_comment_names_the_parameters_of_a_message(python_suite):
    interface = (python_suite / "python/actions.py").read_text(encoding="utf-8")
    assert "m_sender, m_receiver, m_overtakes" in " ".join(interface.split())


def test_a_users_file_with_a_generated_name_is_kept(python_suite):
    shutil.copytree(python_suite, "out")
    Path("out/python/actions.py").write_text("mine")
    assert "actions.py" in generate(DATA, "out", "--driver", "python", code=2).err
    assert Path("out/python/actions.py").read_text() == "mine"


def test_a_go_driver_joins_the_module_around_it():
    Path("go.mod").write_text("module mine\n")
    generate(DATA, "out", "--driver", "go", "--steps", "1")
    assert not Path("out/go/go.mod").exists()
