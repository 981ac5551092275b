"""The results of mutation testing a model."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field

from tidegauge.checker._commands.analysis.equivalents import Equivalent
from tidegauge.checker._core.results.mutants import Mutant
from tidegauge.model.errors import ExitCode


class MutantStatus(enum.Enum):
    """What became of a mutant."""

    KILLED = "caught"  # as readers and documents have it
    SURVIVES = "survives"
    UNDECIDED = "undecided"  # no spec killed it, and one of the searches met a limit


@dataclass(frozen=True, slots=True)
class MutantResult:
    """`spec` is the one that kills the mutant (or met the limit), `how` it does so in words. Of a mutant that
    survives, `spec` is the first one whose model has other states with it, if any has. `equivalent` is what was written
    down of the mutant, killed or not."""

    mutant: Mutant
    status: MutantStatus = MutantStatus.SURVIVES
    spec: str = ""
    how: str = ""
    equivalent: Equivalent | None = None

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
    _assumes: Mapping[str, str] = field(default_factory=dict, kw_only=True)  # by spec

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
