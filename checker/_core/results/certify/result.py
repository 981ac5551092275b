"""The result of an attempt to prove a spec's invariants by induction, as `tidegauge certify` reports it.

A `Certification` has a status for each invariant and lemma. If the proof failed, it may also have a counterexample to
induction, and the result of a small search that tested whether the unproved claims are false.

The fields with an underscore are for tidegauge's own reports, and are no part of the public API. A learned lemma is one
that the checker found by itself, and custom code is Python that the user has added to the model.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker._core.restrictions.design import Findings, collect_findings
from tidegauge.checker._core.trace import Trace
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.toml_file import PROGRESS
from tidegauge.model.errors import ExitCode
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step


class Status(enum.Enum):
    """What became of an invariant or a lemma. Only `PROVED` is a verdict."""

    PROVED = "proved"
    NOT_INDUCTIVE = "not inductive"
    FALSE = "false"  # in an initial state, or in one that a search reached
    UNKNOWN = "unknown"  # the solver's budget or a limit ran out
    LIVENESS = "liveness"  # induction does not decide such a property


@dataclass(frozen=True, slots=True)
class Claim:
    """The result for an invariant or a lemma. `step` did not preserve it, and `trace` leads to where it is false."""

    name: str
    status: Status
    summary: str = ""
    step: str = ""
    trace: Trace | None = field(default=None, repr=False)
    reason: str = ""  # why it is unknown in a proof for all sizes

    @property
    def is_proved(self) -> bool:
        return self.status is Status.PROVED


@dataclass(frozen=True, slots=True)
class InductionCounterexample:
    """A step from a state that satisfies the induction hypothesis to a state in which `predicate` is false.

    The state `before` may be unreachable. If the step instead takes a variable out of its domain, `fault` describes
    that error, and there is no `predicate` and no state `after`.
    """

    protocol: Protocol
    step: Step
    before: State
    after: State | None = None
    predicate: Predicate | None = None
    fault: str = ""


@dataclass(frozen=True, slots=True)
class SmallSearch:
    """The search that tested what was not proved. `fault` is a model error that it reached."""

    spec: Spec
    states: int
    complete: bool
    fault: str = ""


@dataclass(frozen=True)
class Certification:
    """The result of `certify` for the selected `invariants`. `cause` names the claim at the root of a failed proof."""

    spec: Spec
    invariants: tuple[Claim, ...]
    lemmas: tuple[Claim, ...] = ()
    in_domains: bool = False  # whether it is proved that no step leaves a variable's domain
    searchable: bool = True  # whether a state is small enough for a search to store
    # the number of the protocol's steps, each an action with its arguments
    steps: int = 0
    steps_checked: int = 0  # the others follow by symmetry
    group: str = "trivial"  # the name of the symmetry group
    cause: str = ""
    counterexample: InductionCounterexample | None = None
    search: SmallSearch | None = None
    # the limit or interruption that ended the attempt
    stopped: Stopped | None = None
    # seconds, by phase
    phases: Mapping[str, float] = field(default_factory=dict)
    suggestion: Suggestion | None = None  # learned lemmas as Python, only for a spec with custom code
    #: In a proof for all sizes, the bounds that are symbolic. `spec` then has the small values at which it began.
    any_size: tuple[str, ...] = ()
    obstacle: str = ""  # why such a proof does not show that values stay in their domains
    #: The bounds, such as `crashes`, that stay fixed because they do in the proof of the spec that this one extends.
    inherited: tuple[str, ...] = field(default=(), kw_only=True)
    _learned: int = field(default=0, kw_only=True)  # the number of learned lemmas
    _is_deep: bool = field(default=False, kw_only=True)  # an invariant is false at `spec`'s bounds, beyond the `search`
    #: Actions with custom code: `_idle` ones never run, and `_unseen` ones were only not seen to run.
    _idle: tuple[str, ...] = field(default=(), kw_only=True)
    _unseen: tuple[str, ...] = field(default=(), kw_only=True)
    #: A sentence for each number in a user's comparison that is beyond the bounds.
    _thresholds: tuple[str, ...] = field(default=(), kw_only=True)
    _review: tuple[str, ...] = field(default=(), kw_only=True)  # advice on which lemma to write next

    @property
    def _refutation(self) -> Trace | None:
        """A trace that violates an invariant, or else the lemma on which the proof failed."""
        claims = (*self.invariants, *(claim for claim in self.lemmas if claim.name == self.cause))
        return next((claim.trace for claim in claims if claim.trace), None)

    @cached_property
    def _design(self) -> Findings:
        """What the user's code restricts or assumes, and the other caveats."""
        # This compares the user's code with the shipped protocol, which may need the solver, so it is done on demand.
        return collect_findings(self.spec, self.stopped, self.any_size)

    @property
    def _warnings(self) -> list[str]:
        """Sentences on how the statement that was proved differs from what the user asked for."""
        bounded_template = "As in the proof of its base, {0} stay bounded. To try any number, add --{0} unbounded."
        omissions = []
        # `PROGRESS` is the key under which a spec lists its liveness properties.
        if RECOVERABILITY in self.spec.document.data.get(PROGRESS, ()):
            omissions.append(f"certify leaves out {RECOVERABILITY}; check and gate decide it.")
        return [*omissions, *self._thresholds, *map(bounded_template.format, self.inherited), *self._design.warnings]

    @property
    def unproved(self) -> tuple[Claim, ...]:
        return tuple(claim for claim in self.invariants if not claim.is_proved)

    @property
    def is_proved(self) -> bool:
        # The induction covers only steps that stay within the domains, so that must be proved too.
        return self.in_domains and not self.unproved

    @property
    def exit_code(self) -> ExitCode:
        return ExitCode.PASSED if self.is_proved else ExitCode.INCONCLUSIVE
