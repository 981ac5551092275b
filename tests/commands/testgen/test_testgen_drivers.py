"""A generated driver builds with its language's real tools, passes correct code, and explains a planted bug."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest
from generated_drivers import COMMANDS, generate, run_driver
from source_tree import ROOT

pytestmark = pytest.mark.usefixtures("elsewhere")

DATA = ROOT / "tests/data/testgen"
NEW_ACTION = "@action\ndef forget(state: State) -> None:\n    state.hidden = False\n\n@invariant"


def edit_file(path, old, new):
    path = Path(path)
    path.write_text(path.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")


def check_driver(language, user_file):
    shutil.copytree(DATA, "project")
    generate("project", "out", "--driver", language)
    unfilled = run_driver(language, passes=False)
    assert "fill in Driver." in unfilled
    assert set(re.findall(r"(\d{5})\.itf\.json, step", unfilled)) == {"00000"}  # the other traces are skipped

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
    report = Path("out/java/target/surefire-reports/TEST-conformance.TracesTest.xml").read_text(encoding="utf-8")
    assert re.search(r'<testcase name="[^"]*00000\.itf\.json', report)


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


@pytest.mark.parametrize("name", ["go.mod", "driver.go"])
def test_the_target_of_a_users_link_is_kept(name):
    Path("shared").write_text("mine")
    Path("out/go").mkdir(parents=True)
    Path("out/go", name).symlink_to("../../shared")
    generate(DATA, "out", "--driver", "go", "--steps", "1")
    assert Path("shared").read_text() == "mine"


IMPORTS_LATE = """
    def close(self):
        import actions, helper
        assert isinstance(self, actions.Actions)
        assert helper.SUITE == {0!r}
        open("closed-{0}", "w").close()
"""


@pytest.mark.parametrize(
    "options", [[], ["--import-mode=importlib"], ["second/python/test_traces.py", "first"], ["--import-mode=append"]]
)
def test_each_suite_in_one_run_of_pytest_has_its_own_modules(python_suite, options):
    for suite in ("first", "second"):
        shutil.copytree(python_suite, suite)
        Path(suite, "python/helper.py").write_text(f"SUITE = {suite!r}")
        edit_file(f"{suite}/python/driver.py", "(Actions):", "(Actions):" + IMPORTS_LATE.format(suite))
    result = subprocess.run([*COMMANDS["python"], *options], capture_output=True, text=True)
    assert result.returncode == 0, result.stdout
    assert Path("closed-first").exists()
    assert Path("closed-second").exists()


def test_a_users_fixture_configures_the_driver_under_test(python_suite):
    shutil.copytree(python_suite, "out")
    Path("out/python/conftest.py").write_text(
        "import pytest\n@pytest.fixture(autouse=True, scope='session')\n"
        "def configure():\n    import driver\n    driver.IGNORED = {'hidden'}\n"
    )
    edit_file("out/python/driver.py", '{"hidden"}', "IGNORED")
    run_driver("python", passes=True)
