"""What an attempt at an inductive proof found, as `tidegauge certify` reports it."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.suggestion import Suggestion
from tidegauge.checker._core.restrictions.design import Findings, findings_of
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
    """A step from a state that satisfies the induction hypothesis to one in which `predicate` is false.

    The first state may be unreachable. If the step leaves a domain instead, there is a `fault`, but no `predicate` and
    no state `after`.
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
    steps: int = 0
    steps_checked: int = 0  # the others follow by symmetry
    group: str = "trivial"  # of that symmetry
    cause: str = ""
    counterexample: InductionCounterexample | None = None
    search: SmallSearch | None = None
    stopped: Stopped | None = None
    phases: Mapping[str, float] = field(default_factory=dict)
    suggestion: Suggestion | None = None  # only for a spec with custom code
    #: Of a proof for all sizes: the bounds that it leaves unknown. `spec` then has the small values at which it began.
    any_size: tuple[str, ...] = ()
    obstacle: str = ""  # why such a proof does not show that values stay in their domains
    #: The bounds, such as `crashes`, that stay fixed because they do in the proof of the spec that this one extends.
    inherited: tuple[str, ...] = field(default=(), kw_only=True)
    _learned: int = field(default=0, kw_only=True)  # the number of learned lemmas
    _is_deep: bool = field(default=False, kw_only=True)  # an invariant is false at `spec`'s bounds, beyond the `search`
    #: Actions with custom code that never run, and those that were only not seen to.
    _idle: tuple[str, ...] = field(default=(), kw_only=True)
    _unseen: tuple[str, ...] = field(default=(), kw_only=True)
    #: A sentence for each number in a user's comparison that is beyond the bounds.
    _thresholds: tuple[str, ...] = field(default=(), kw_only=True)
    _review: tuple[str, ...] = field(default=(), kw_only=True)  # of a machine: lines on what to write next

    @property
    def _refutation(self) -> Trace | None:
        """A trace that violates an invariant, or else the lemma on which the proof failed."""
        claims = (*self.invariants, *(each for each in self.lemmas if each.name == self.cause))
        return next((each.trace for each in claims if each.trace), None)

    @cached_property
    def _design(self) -> Findings:
        """What the user's code restricts or assumes, and the other caveats."""
        return findings_of(self.spec, self.stopped, self.any_size)

    @property
    def _warnings(self) -> list[str]:
        """Sentences on how the claim differs from what the user asked for."""
        stay_bounded = "As in the proof of its base, {0} stay bounded. To try any number, add --{0} unbounded."
        left_out = []
        if RECOVERABILITY in self.spec.document.data.get(PROGRESS, ()):
            left_out.append(f"certify leaves out {RECOVERABILITY}; check and gate decide it.")
        return [*left_out, *self._thresholds, *map(stay_bounded.format, self.inherited), *self._design.warnings]

    @property
    def unproved(self) -> tuple[Claim, ...]:
        return tuple(each for each in self.invariants if not each.is_proved)

    @property
    def is_proved(self) -> bool:
        return self.in_domains and not self.unproved

    @property
    def exit_code(self) -> ExitCode:
        return ExitCode.PASSED if self.is_proved else ExitCode.INCONCLUSIVE
