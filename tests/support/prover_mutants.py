"""Reads the table of deliberate faults in the provers."""

from typing import NamedTuple

from source_tree import ROOT

TABLE = ROOT / "tests/core/prove/mutants.txt"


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
