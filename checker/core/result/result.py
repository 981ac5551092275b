"""The finished result of a check, which every command only lays out. This code is trusted.

That every property holds is not enough for a pass. A leader may read what it cannot know, an action may never run, or
four replicas may lose a record. Each of those is one of the `judgements`, and the table `FindingKind` gives its effect.
`decide/finish.py` builds a result, and does all the work that needs a solver.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import filterfalse
from typing import Final

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.certify.result import Certification
from tidegauge.checker.core.result.certify.round import LemmaRound
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.outcome import Outcome, surprise
from tidegauge.checker.core.result.requirements import RequirementRow
from tidegauge.checker.core.trace.trace_file import crashes_used
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode

#: The gravest first: an internal error, a spec that could not be judged, an unexpected result, an open question.
PRECEDENCE: Final = (
    ExitCode.INTERNAL_ERROR,
    ExitCode.MISTAKE,
    ExitCode.FAILED,
    ExitCode.INCONCLUSIVE,
    ExitCode.PASSED,
)


def choose_gravest(codes: Iterable[ExitCode]) -> ExitCode:
    return min(codes, key=PRECEDENCE.index, default=ExitCode.PASSED)


def select_surprises(judgements: Iterable[Finding]) -> tuple[Finding, ...]:
    """Return the findings that keep a spec from passing. An unmet requirement is left out if another says more."""
    surprises = tuple(finding for finding in judgements if finding.exit_code)
    return tuple(finding for finding in surprises if finding.kind is not FindingKind.UNMET) or surprises


@dataclass(frozen=True)
class Result:
    """The verdicts of one spec, with all that qualifies them."""

    spec: Spec
    outcome: Outcome
    findings: Findings
    requirements: tuple[RequirementRow, ...] = ()
    #: The findings that have an effect on a pass. A mere question, such as that of `compare` or `--reach`, has none.
    judgements: tuple[Finding, ...] = ()
    #: The texts of the counterexamples by property, if the outcome comes from another process and so lacks its traces.
    traces: Mapping[str, str] = field(default_factory=dict)
    is_cached: bool = False
    proof: Certification | None = None  # what became of each claim, after `certify`
    lemma_round: LemmaRound | None = None  # what is left to write, after `lemmas`

    @property
    def checked_spec(self) -> Spec:
        """The spec with the bounds and rules that the check has chosen, as for a bug that needs longer logs."""
        return self.outcome._spec or self.spec

    def omit_judgements(self, is_excused: Callable[[Finding], bool]) -> Result:
        return replace(self, judgements=tuple(filterfalse(is_excused, self.judgements)))

    @property
    def objections(self) -> tuple[Finding, ...]:
        """What keeps the design from passing, and is not shown by the verdicts of its properties. Gravest first."""
        if self.outcome.verdict is Verdict.VIOLATED:
            return ()
        objections = (
            finding
            for finding in select_surprises(self.judgements)
            if finding.kind.summary and not (finding.is_inconclusive and self.outcome._is_undecided)
        )
        return tuple(sorted(objections, key=lambda finding: PRECEDENCE.index(finding.exit_code)))

    @property
    def verdict(self) -> Verdict:
        """The verdict on the design, which is `holds` only for a pass."""
        if any(objection.kind is FindingKind.OTHER_CLUSTER for objection in self.objections):
            return Verdict.VIOLATED
        return Verdict.INCONCLUSIVE if self.objections else self.outcome.verdict

    @property
    def exit_code(self) -> ExitCode:
        return self.objections[0].exit_code if self.objections else self.outcome.exit_code

    @property
    def is_unexpected(self) -> bool:
        """Whether some verdict differs from the spec's `[expect]`. Nothing is expected of a spec that flags change."""
        return any(surprise(self.spec, invariant) for invariant in self.outcome.invariants)

    @cached_property
    def crashes(self) -> Mapping[str, int]:
        """The number of crashes in each of the `traces`."""
        return {name: crashes_used(text) for name, text in self.traces.items()}
