"""The manual's implementations pass their suite through itf-py and Quint Connect, and a planted bug does not."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import itf_py
import pytest
from command_line import tidegauge
from source_tree import ROOT

pytestmark = pytest.mark.usefixtures("elsewhere")


def generate_example(*flags: str) -> None:
    shutil.copytree(ROOT / "docs/testgen", "example", ignore=shutil.ignore_patterns("traces", "target"))
    result = tidegauge("testgen", "example", "-o", "example/traces", "--steps", "200", *flags)
    assert result.code == 0, result.err


@pytest.mark.slow
def test_the_python_driver_passes_and_catches_the_planted_bug():
    generate_example()
    command = [sys.executable, "-B", "-m", "pytest", "-xq", "--disable-plugin-autoload", "example"]
    correct = subprocess.run(command, capture_output=True, text=True, timeout=120)
    assert correct.returncode == 0, correct.stdout

    code = Path("example/journal.py")
    code.write_text(code.read_text().replace("if epoch != self", "if epoch > self"))
    faulty = subprocess.run(command, capture_output=True, text=True, timeout=120)
    assert faulty.returncode == 1
    assert "AssertionError: step" in faulty.stdout


@pytest.mark.slow
@pytest.mark.peers
@pytest.mark.skipif(not shutil.which("mvn"), reason="needs Maven")
def test_the_java_driver_fails_as_the_manual_shows():
    generate_example("--driver", "java")
    faulty_code = Path("example/Driver.java").read_text().replace("epoch ==", "epoch <=")
    Path("example/traces/java/src/test/java/conformance/Driver.java").write_text(faulty_code)
    command = ["mvn", "--batch-mode", "--quiet", "test"]
    result = subprocess.run(command, cwd="example/traces/java", capture_output=True, text=True, timeout=600)
    manual = (ROOT / "docs/testgen.md").read_text(encoding="utf-8")
    assert manual.split("```text\n")[1].split("```")[0] in result.stdout


def unwrap_option(entry):
    if entry.keys() != {"tag", "value"}:
        return entry
    return entry["value"] if entry["tag"] == "Some" else None


def test_itf_py_reads_an_export_once_its_options_are_unwrapped():
    assert tidegauge("export", "strong-policy-kip-101-Durability", "--mbt", "-o", "trace.itf.json").code == 0
    text = Path("trace.itf.json").read_text(encoding="utf-8")
    trace = itf_py.trace_from_json(json.loads(text, object_hook=unwrap_option))
    picks = [set(state.values["mbt::nondetPicks"]) for state in trace.states]
    assert picks[0] == {None}
    assert picks[1] & {"A", "B", "C"}


@pytest.mark.slow
@pytest.mark.skipif(not shutil.which("cargo"), reason="needs cargo")
def test_quint_connect_passes_a_suite_and_an_export_and_rejects_a_wrong_state():
    generate_example()
    assert tidegauge("check", "example/design.toml", "--reach", "state.log_end[A] == 2", "--workers", "1").code == 0
    (trace,) = Path("tidegauge-out").glob("*.json")
    exported = Path("example/traces/exported.itf.json")
    assert tidegauge("export", str(trace), "--spec", "example/design.toml", "--mbt", "-o", str(exported)).code == 0
    crate = Path("example/rust").resolve()
    environment = {**os.environ, "PATH": f"{crate / 'bin'}{os.pathsep}{os.environ['PATH']}"}

    def run_driver():
        command = ["cargo", "test", "--lib"]
        return subprocess.run(command, cwd=crate, env=environment, capture_output=True, text=True, timeout=900)

    correct = run_driver()
    assert "1 passed" in correct.stdout, correct.stdout + correct.stderr
    # A changed trace needs no second build.
    exported.write_text(exported.read_text().replace('"#bigint": "2"', '"#bigint": "3"'))
    assert "State invariant failed" in run_driver().stdout
