"""Code that users wrote against the drivers of 0919f64b keeps working, whether or not they run `testgen` again."""

import re
import shutil
import subprocess
import tarfile

import pytest
from generated_drivers import COMMANDS, generate, run_driver
from source_tree import ROOT

from tidegauge.checker.commands.testgen.design import Design
from tidegauge.checker.commands.testgen.driver import render_driver
from tidegauge.checker.spec import load_spec

#: The files that users write code against, and the types that a released driver expects of a trace.
INTERFACES = {
    "java": ["src/test/java/conformance/Actions.java", "src/test/java/conformance/Design.java"],
    "go": ["actions.go"],
    "python": ["actions.py", "design.json"],
}
TINY = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}


@pytest.fixture(autouse=True)
def unpack_release(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with tarfile.open(ROOT / "tests/data/releases/0919f64b/files.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall()
    shutil.copytree("projects/drivers/traces", "out")


def strip_comments(source):
    return re.sub(r'(?s)""".*?"""|/\*.*?\*/|(//|# )[^\n]*', "", source).split()


@pytest.mark.slow
@pytest.mark.required
@pytest.mark.parametrize("name", ["drivers/design.toml", "machine/machine.toml", "messages/machine.toml"])
def test_a_driver_keeps_its_names_and_types(name):
    spec = load_spec(f"projects/{name}")
    design = Design(spec.changed(TINY) if "machine" in name else spec)
    for language, files in INTERFACES.items():
        folder = spec.path.parent / "traces" / language
        texts = render_driver(design, language, folder)
        for file in files:
            assert strip_comments(texts[folder / file]) == strip_comments((folder / file).read_text("utf-8"))


def needing(program):
    return [pytest.mark.peers, pytest.mark.skipif(not shutil.which(program), reason=f"needs {program}")]


@pytest.mark.slow
@pytest.mark.required("python")
@pytest.mark.parametrize(
    "language", ["python", pytest.param("go", marks=needing("go")), pytest.param("java", marks=needing("mvn"))]
)
def test_a_finished_driver_runs_new_traces_and_with_new_generated_files(language):
    generate("projects/drivers", "out")
    run_driver(language, passes=True)
    generate("projects/drivers", "out", "--driver", language)
    run_driver(language, passes=True)


@pytest.mark.slow
def test_a_released_suite_does_not_take_the_driver_of_a_new_suite():
    generate("projects/drivers", "new", "--driver", "python", "--steps", "1")
    output = subprocess.run([*COMMANDS["python"], "-rA", "new", "out"], capture_output=True, text=True).stdout
    assert "FAILED new/" in output
    assert "PASSED out/" in output
    assert "FAILED out/" not in output
