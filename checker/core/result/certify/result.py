"""The result of an attempt to prove a spec's invariants by induction, as `tidegauge certify` reports it.

A `Certification` has a status for each invariant and lemma. Suppose that a step breaks a lemma which `Durability`
needs. That lemma is the `cause`, and the step is the `counterexample`. But the step may start in an unreachable state,
so a `search` at small bounds tests the unproved claims. A claim that it violates is `FALSE`, and has a trace.

`certify` answers only "proved" or "not proved". So even a `FALSE` invariant exits as inconclusive, and the report
suggests the `tidegauge check` command that gives the verdict "violated".
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.checker.core.result.finding_kinds import Finding
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.spec import Spec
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
    verdict: InvariantOutcome | None = None  # what `judged` has said, for the runs without a model error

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
    steps: int = 0  # the number of the protocol's steps, each an action with its arguments
    steps_checked: int = 0  # the others follow by symmetry
    group: str = "trivial"  # the name of the symmetry group
    cause: str = ""
    counterexample: InductionCounterexample | None = None
    search: SmallSearch | None = None
    stopped: Stopped | None = None  # the limit or interruption that ended the attempt
    phases: Mapping[str, float] = field(default_factory=dict)  # seconds, by phase
    suggestion: Suggestion | None = None  # lemmas that the checker found for a user's code, as Python

    # Only in a proof for all sizes:
    #: The bounds, such as `log_size`, of which it covers every value. `spec` has the small values at which it began.
    any_size: tuple[str, ...] = ()
    obstacle: str = ""  # why it does not show that values stay in their domains
    #: A spec may extend a base spec that is proved only for, say, one crash. If `crashes` stays fixed for that reason,
    #: it is listed here, and the user gets a warning.
    inherited: tuple[str, ...] = field(default=(), kw_only=True)

    # Only for the wording of reports:
    _learned: int = field(default=0, kw_only=True)  # the number of lemmas that the checker found by itself
    #: Whether a violation was found only at `spec`'s bounds, so that the report must not name those of `search`.
    _is_deep: bool = field(default=False, kw_only=True)
    _idle: tuple[str, ...] = field(default=(), kw_only=True)  # actions with the user's code that can never run
    _unseen: tuple[str, ...] = field(default=(), kw_only=True)  # those that may be able to, but were not seen to run
    #: A warning for each test such as `offset > 5`, if the proof's logs are too short for it ever to be true.
    _thresholds: tuple[str, ...] = field(default=(), kw_only=True)
    _review: tuple[str, ...] = field(default=(), kw_only=True)  # advice on which lemma to write next
    _findings: tuple[Finding, ...] = field(default=(), kw_only=True)  # of the searches of harsher versions

    @property
    def _refutation(self) -> Trace | None:
        """A trace that violates an invariant, or else the lemma on which the proof failed."""
        claims = (*self.invariants, *(claim for claim in self.lemmas if claim.name == self.cause))
        return next((claim.trace for claim in claims if claim.trace), None)

    @property
    def unproved(self) -> tuple[Claim, ...]:
        return tuple(claim for claim in self.invariants if not claim.is_proved)

    @property
    def is_proved(self) -> bool:
        # The induction covers only steps that stay within the domains, so that must be proved too.
        return self.in_domains and not self.unproved
