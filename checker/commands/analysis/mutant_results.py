"""The results of `tidegauge mutate`, which `mutation.py` computes and `report/mutate.py` prints.

A mutant is the model with one small change. It is killed if some spec notices the change. A survivor is explained if
the file of equivalent mutants gives a reason why the change is harmless.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from tidegauge.checker.commands.analysis.equivalents import Equivalent
from tidegauge.checker.core.result.mutants import Mutant
from tidegauge.model.errors import ExitCode


class MutantStatus(enum.Enum):
    """What became of a mutant."""

    KILLED = "caught"  # the word that reports and JSON use
    SURVIVES = "survives"
    UNDECIDED = "undecided"  # no spec killed it, and one of the searches met a limit


@dataclass(frozen=True, slots=True)
class MutantResult:
    """The result for one mutant. `spec` names the spec that killed it or hit a limit, and `how` says what happened.
    For a survivor, `spec` is the first spec whose state counts it changes, if any. `equivalent` is its entry in the
    file of equivalent mutants, even if it was killed.
    """

    mutant: Mutant
    status: MutantStatus = MutantStatus.SURVIVES
    spec: str = ""
    how: str = ""
    equivalent: Equivalent | None = None
    # A mutant of a machine's edit is a project of its own. These are its spec, and its counterexample if it has one.
    _spec_file: Path | None = field(default=None, kw_only=True)
    _trace_file: Path | None = field(default=None, kw_only=True)
    _steps: tuple[str, ...] = field(default=(), kw_only=True)

    @property
    def is_explained(self) -> bool:
        return self.status is MutantStatus.SURVIVES and self.equivalent is not None

    @property
    def is_killed(self) -> bool:
        return self.status is MutantStatus.KILLED


@dataclass(frozen=True, slots=True)
class MutationReport:
    """The result of every mutant, in the order of the specs and their steps. `stale` are entries of the file of
    equivalents that no longer match any mutant; known only if every spec took part. `broken` are, by spec, the
    invariants that are violated without any mutation: they cannot judge one."""

    specs: tuple[str, ...]
    results: tuple[MutantResult, ...]
    stale: tuple[Equivalent, ...] = ()
    was_interrupted: bool = False
    broken: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    # what each spec's verdicts assume
    _assumes: Mapping[str, str] = field(default_factory=dict, kw_only=True)
    # whether the project's files have changed since
    _is_outdated: bool = field(default=False, kw_only=True)

    @property
    def refuted(self) -> tuple[MutantResult, ...]:
        """Mutants that are written down as equivalent, and are killed."""
        return tuple(result for result in self.results if result.is_killed and result.equivalent is not None)

    @property
    def unexplained(self) -> tuple[MutantResult, ...]:
        """Mutants that survive without an explanation."""
        return tuple(
            result for result in self.results if result.status is MutantStatus.SURVIVES and not result.is_explained
        )

    @property
    def explained(self) -> tuple[MutantResult, ...]:
        return tuple(result for result in self.results if result.is_explained)

    @property
    def killed(self) -> tuple[MutantResult, ...]:
        return tuple(result for result in self.results if result.is_killed)

    @property
    def undecided(self) -> tuple[MutantResult, ...]:
        return tuple(result for result in self.results if result.status is MutantStatus.UNDECIDED)

    @property
    def exit_code(self) -> ExitCode:
        """Failure if a mutant survives unexplained, or an explanation is wrong or matches no mutant; inconclusive if
        some are undecided."""
        if self.unexplained or self.refuted or self.stale:
            return ExitCode.FAILED
        return ExitCode.INCONCLUSIVE if self.undecided or self.was_interrupted else ExitCode.PASSED
