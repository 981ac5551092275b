"""Reads the table of deliberate faults in the provers.

`prover_mutants.py [--since REVISION] [PYTEST OPTIONS]` runs the mutants of each file that differs from that revision,
by default the last commit that advanced the shard. Uncommitted changes count.
"""

import argparse
import subprocess
import sys
from typing import NamedTuple

from source_tree import ROOT

TABLE = ROOT / "tests/core/prove/mutants.txt"
TEST = "tests/core/prove/test_prover_mutants.py::test_the_named_test_fails_under_the_mutant"


class Mutant(NamedTuple):
    file: str
    fault: str
    test: str
    old: str
    new: str

    @property
    def name(self):
        return f"{self.file.removeprefix('checker/').removesuffix('.py')}:{self.fault}".replace(" ", "-")

    def applied_to(self, text):
        assert text.count(self.old) == 1, f"update {TABLE.name}: {self.old!r} must occur once in {self.file}"
        return text.replace(self.old, self.new)


def mutants():
    lines = iter(line for line in TABLE.read_text(encoding="utf-8").splitlines() if line and not line.startswith("#"))
    file = None
    for line in lines:
        if line.startswith("@ "):
            file = line[2:]
            continue
        fault, _, test = line.partition(" | ")
        old, new = next(lines), next(lines)
        assert (old[0], new[0]) == ("-", "+"), line
        yield Mutant(file, fault, test, *(each[2:].replace("\\n", "\n") for each in (old, new)))


def _run_git(root, *arguments):
    return subprocess.run(["git", *arguments], cwd=root, stdout=subprocess.PIPE, text=True, check=True).stdout


def list_changed_files(root, revision=None):
    revision = revision or _run_git(root, "log", "-1", "--format=%H", "--", ".ci/shard").strip()
    changed = _run_git(root, "diff", "--name-only", revision, "--")
    untracked = _run_git(root, "ls-files", "--others", "--exclude-standard")
    return {*changed.splitlines(), *untracked.splitlines()}


def run_changed_mutants():
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--since", metavar="REVISION")
    options, pytest_options = parser.parse_known_args()
    files = list_changed_files(ROOT, options.since)
    cases = [f"{TEST}[{mutant.name}]" for mutant in mutants() if mutant.file in files]
    if not cases:
        sys.stdout.write("No changed file has a mutant.\n")
        return 0
    return subprocess.run([sys.executable, "-m", "pytest", *pytest_options, *cases], cwd=ROOT).returncode


if __name__ == "__main__":
    sys.exit(run_changed_mutants())
