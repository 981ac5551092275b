"""What `tidegauge gate` has found of each spec, as its reports read it. This code is trusted."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from tidegauge.checker.core.result.finding_kinds import Effect, Finding
from tidegauge.checker.core.result.result import Result, choose_gravest, select_surprises
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode
from tidegauge.model.language.protocol import Predicate


@dataclass(frozen=True, slots=True)
class GatedSpec:
    """One file of a gate. It has no `spec` if it could not be loaded, and no `result` if its check did not finish."""

    name: str
    file: str
    spec: Spec | None = None
    result: Result | None = None
    failures: tuple[Finding, ...] = ()  # why there is no result
    counterexamples: Mapping[str, Trace] = field(default_factory=dict)  # the unexpected ones, by property
    predicates: Mapping[str, Predicate] = field(default_factory=dict)  # what the spec's names mean
    counted: Mapping[str, int] = field(default_factory=dict)  # the numbers of states that `--update` may write
    seconds: float = 0.0

    @property
    def judgements(self) -> tuple[Finding, ...]:
        return self.result.judgements if self.result else self.failures

    @property
    def surprises(self) -> tuple[Finding, ...]:
        return select_surprises(self.judgements)

    @property
    def findings(self) -> tuple[Finding, ...]:
        """What is as expected, and what is not, in the order of the spec."""
        surprises = self.surprises
        return tuple(finding for finding in self.judgements if finding.effect is Effect.PASSES or finding in surprises)

    @property
    def notices(self) -> tuple[Finding, ...]:
        """What is reported without failing the spec."""
        return tuple(finding for finding in self.judgements if finding.effect is Effect.WARNS)

    @property
    def is_cached(self) -> bool:
        return self.result is not None and self.result.is_cached

    @property
    def exit_code(self) -> ExitCode:
        return choose_gravest(finding.exit_code for finding in self.judgements)


@dataclass(frozen=True, slots=True)
class Gate:
    """Every spec that was to be judged. `skipped` files are no specs, and `remarks` say what else is left out."""

    specs: tuple[GatedSpec, ...]
    skipped: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()
    selection: tuple[str, ...] = ()  # identifies what was checked, if options have left out specs or properties

    @property
    def results(self) -> list[Result]:
        return [gated.result for gated in self.specs if gated.result]

    @property
    def exit_code(self) -> ExitCode:
        return choose_gravest(gated.exit_code for gated in self.specs)
