"""The tests notice a broken prover: each fault of `mutants.txt` is put into a copy of the sources."""

import os
import shutil
import subprocess
import sys

import pytest
from prover_mutants import list_changed_files, mutants
from source_tree import ROOT

MUTANTS = list(mutants())


@pytest.mark.required
def test_every_mutant_still_applies_and_names_a_test():
    assert len({each.name for each in MUTANTS}) == len(MUTANTS)
    for each in MUTANTS:
        each.applied_to((ROOT / each.file).read_text(encoding="utf-8"))
        file, _, test = each.test.partition("::")
        assert f"def {test.partition('[')[0]}(" in (ROOT / "tests" / file).read_text(encoding="utf-8"), each.name


def test_no_mutant_uses_a_name_that_is_gone(tmp_path):
    """The mutant's own run would show that too, but only in its shard."""
    for number, each in enumerate(MUTANTS):
        source = each.applied_to((ROOT / each.file).read_text(encoding="utf-8"))
        (tmp_path / f"mutant_{number}.py").write_text(source, encoding="utf-8")
    command = [
        sys.executable,
        "-m",
        "ruff",
        "check",
        "--isolated",
        "--no-cache",
        "--select=F821",
        "--target-version=py311",
    ]
    ended = subprocess.run([*command, tmp_path], capture_output=True, text=True)
    assert ended.returncode == 0, ended.stdout + ended.stderr


def test_a_file_counts_as_changed_until_the_shard_advances(tmp_path):
    def commit(*names):
        for name in names:
            with (tmp_path / name).open("a") as file:
                file.write("1")
        git = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
        for arguments in (["init"], ["add", "."], ["commit", "--message=Change"]):
            subprocess.run([*git, *arguments], cwd=tmp_path, capture_output=True, check=True)

    (tmp_path / ".ci").mkdir()
    commit(".ci/shard", "earlier.py", "edited.py")
    commit(".ci/shard", "earlier.py")
    commit("later.py")
    (tmp_path / "edited.py").write_text("2")
    (tmp_path / "new.py").touch()
    assert list_changed_files(tmp_path) == {"later.py", "edited.py", "new.py"}
    assert list_changed_files(tmp_path, "HEAD") == {"edited.py", "new.py"}


def run_tests(copy, *tests, max_failures=1):
    """Python looks in the working directory first, so these tests import the copy."""
    options = "-q", f"--maxfail={max_failures}", "--tb=line", "--assert=plain"
    command = [sys.executable, "-m", "pytest", *options, *(f"tests/{test}" for test in tests)]
    environment = {**os.environ, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": ""}
    environment.pop("TIDEGAUGE_TEST_CACHE", None)  # a mutant must neither reuse a proof nor leave a wrong one
    return subprocess.run(command, cwd=copy, env=environment, capture_output=True, text=True, timeout=1_800)


@pytest.fixture(scope="module")
def copy(tmp_path_factory, request):
    """The sources and tests, in which the tests that the selected mutants name all pass."""
    folder = tmp_path_factory.mktemp("mutated")
    for name in ("tidegauge", "checker", "model", "specs", "counterexamples", "docs", "tests"):
        shutil.copytree(ROOT / name, folder / name, symlinks=True, ignore=shutil.ignore_patterns("__pycache__", "data"))
    (folder / "tests/data").symlink_to(ROOT / "tests/data")
    shutil.copy(ROOT / "pyproject.toml", folder)
    selected = [item for item in request.session.items if item.path == request.path and "mutant" in item.fixturenames]
    tests = sorted({item.callspec.params["mutant"].test for item in selected})
    ended = run_tests(folder, *tests, max_failures=len(tests))  # one run shows every test that needs mending
    assert ended.returncode == pytest.ExitCode.OK, ended.stdout + ended.stderr
    return folder


def rewrite(path, text):
    path.write_text(text, encoding="utf-8")
    for compiled in (path.parent / "__pycache__").glob(f"{path.stem}.*"):  # Python misses edits within one second
        compiled.unlink()


@pytest.mark.slow
@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda each: each.name)
@pytest.mark.required(
    "core/prove/induction:the-last-step-is-skipped",
    "core/result/evidence/verdict:a-proof-counts-although-values-may-leave-their-domains",
)
def test_the_named_test_fails_under_the_mutant(mutant, copy):
    path = copy / mutant.file
    original = path.read_text(encoding="utf-8")
    try:
        rewrite(path, mutant.applied_to(original))
        ended = run_tests(copy, mutant.test)
    finally:
        rewrite(path, original)
    assert ended.returncode == pytest.ExitCode.TESTS_FAILED, ended.stdout + ended.stderr
    assert "1 failed" in ended.stdout
    assert "NameError" not in ended.stdout, "the mutant refers to a name that is gone"
