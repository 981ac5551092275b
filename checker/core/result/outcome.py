"""The result of a check: a verdict for each property, the search's counts, and the exit code that follows.

`decide` builds an `Outcome`. Users' programs read it, and reports get it as part of a `Result`.

Three things turn `holds` into `inconclusive`: a limit that was hit, a state space without steps, and a witness that was
not reached. Nothing turns `violated` into anything else.

The user chooses one of three methods. `search` is breadth-first search alone. `auto` tries a proof first, and its
search stops as `SETTLED` once nothing is left to decide. `quick` also samples long runs, so its traces need not be the
shortest.

Members with an underscore are read by tidegauge's own reports, and are no part of the public API.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Final, NamedTuple

from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict, blame_stop
from tidegauge.checker.core.result.account import KNOWN, LAST, SCENARIO, Account
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import Extent, classify_bounds, unused_action_caveats
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.options import QUICK, SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode, ModelFault, SourceLocation

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.reductions.certificate import ReductionResult
    from tidegauge.checker.core.result.coverage import Coverage, VacuityReport

#: The method of an invariant that induction settled.
PROOF: Final = "proof"
#: The remark on a liveness property whose turn never came.
SKIPPED: Final = "not checked"


@dataclass(frozen=True, slots=True)
class Explored:
    """How much a search explored."""

    distinct: int  # stored states, up to symmetry if that was used
    generated: int  # successors
    depth: int  # levels, of which the initial states are the first
    stopped: Stopped | None  # what ended it, if it is not complete
    seconds: float
    steps_taken: dict[str, int] = field(default_factory=dict)  # successors by action
    single: bool = False  # the whole space is one state, and not merely one up to symmetry
    kept: int = 0  # the states that an earlier search had stored

    @property
    def complete(self) -> bool:
        """Whether every reachable state was found and expanded."""
        return self.stopped is None

    @property
    def is_sufficient(self) -> bool:
        """Whether it is complete, or `auto` needed no more."""
        return self.stopped in (None, Stopped.SETTLED)

    @property
    def was_interrupted(self) -> bool:
        return self.stopped is Stopped.INTERRUPTED

    @property
    def states_per_second(self) -> int:
        return round((self.distinct - self.kept) / self.seconds) if self.seconds > 0 else 0


@dataclass(frozen=True, slots=True)
class SymmetryUsed:
    """The group of permutations that pruned the search."""

    group: str
    order: int
    proved: bool  # false only for the trivial group, which prunes nothing
    notes: tuple[str, ...] = ()  # what was refuted or left open, in words


@dataclass(frozen=True, slots=True)
class Exercise:
    """Whether an invariant that holds was put to the test, or may hold only vacuously.

    An invariant declares the situations that it is about, such as "a record is acknowledged". Unless all were
    `reached`, `situation` is the first that is missing, and `bound` the bound to raise.
    """

    reached: bool
    situation: str = ""
    bound: str = ""
    #: The line of a test such as `offset > 5`, if the bounds are too small for it ever to be true.
    _threshold: str = field(default="", repr=False, kw_only=True)

    @property
    def text(self) -> str:
        """The verdict of an invariant that holds, qualified if need be."""
        return "holds" if self.reached else f"holds, {self._shortfall}"

    @property
    def _shortfall(self) -> str:
        text = "not exercised at these bounds"
        if self.bound:
            text += f" (raise {self.bound})"
        if self._threshold:
            text += f": the threshold at {self._threshold} is out of reach"
            if not self.bound:
                text += ", so scale it down"
        return text


class Proviso(NamedTuple):
    """A sentence that qualifies `holds`."""

    text: str
    is_inherited: bool = False  # Every proof of recovery for Kafka has it, so a short report need not repeat it.


@dataclass(frozen=True, slots=True)
class InvariantOutcome:
    """The verdict on one invariant or progress property."""

    name: str
    verdict: Verdict
    trace: Trace | None = None  # only if it is violated
    #: The number of steps, in place of the trace. A trace holds the whole protocol, so it stays in its process.
    counted: int | None = None
    #: For a violated progress property, the number of stored states to which every run is confined after the trace.
    trap: int | None = None
    is_about_runs: bool = False  # it is a progress (liveness) property
    remark: str = ""  # what else was noticed, in a clause
    exercise: Exercise | None = None  # only if it holds and declares situations
    method: str = SEARCH  # or `proof`; or `quick`, whose counterexample need not be a shortest one
    # A check for all sizes may decide each invariant at other bounds, such as `(("log_size", 4), …)`. If the verdict is
    # inconclusive, these are the bounds up to which the invariant is known to hold.
    _bounds: tuple[tuple[str, int | str], ...] = field(default=(), repr=False, kw_only=True)
    _provisos: tuple[Proviso, ...] = field(default=(), repr=False, kw_only=True)

    def __post_init__(self) -> None:
        if self.trace and self.method == QUICK:  # the flag is on the trace, so that it is saved with it
            object.__setattr__(self, "trace", replace(self.trace, _may_be_long=True))

    @property
    def _is_stall(self) -> bool:
        """Whether a trace would end in a state that cannot recover. No method finds the shortest such trace."""
        # Of the liveness properties, only recovery from faults is refuted by sampling.
        return self.is_about_runs and self.method == QUICK

    @property
    def _extent(self) -> Extent:
        return classify_bounds(self._bounds)

    @property
    def unexercised(self) -> Exercise | None:
        """What is missing, if it holds without having been put to the test."""
        return self.exercise if self.exercise is not None and not self.exercise.reached else None

    @property
    def steps(self) -> int | None:
        """The length of its counterexample, if it has one."""
        return len(self.trace.steps) if self.trace else self.counted

    def without_trace(self) -> InvariantOutcome:
        return replace(self, trace=None, counted=self.steps)


@dataclass(frozen=True, slots=True)
class Endings:
    """All shortest counterexamples of an invariant. Those that differ only in the names of replicas count as one."""

    ways: int  # how many there are
    states: int  # in how many states they end
    examples: tuple[Ending, ...]  # some of those states


@dataclass(frozen=True, slots=True)
class Ending:
    """A state in which shortest counterexamples end, up to the names of replicas."""

    trace: Trace  # one of them
    ways: int  # how many there are that differ in more than names


class ScenarioResult(NamedTuple):
    """The result of replaying a scenario, which is a run that a spec lists as a test."""

    name: str
    trace: Trace  # as far as it got
    place: SourceLocation | None
    failure: str  # what is wrong with the line at `place`, if anything
    remark: str = ""  # why a scenario that has not failed has tested less than it says
    is_skipped: bool = False

    @property
    def status(self) -> str:
        """Such as "passed", or "skipped: Durability is not selected"."""
        if self.failure:
            return "failed"
        word = "skipped" if self.is_skipped else "passed"
        return f"{word}: {self.remark}" if self.remark else word


@dataclass(frozen=True, slots=True)
class Outcome:
    """Everything that one check found."""

    explored: Explored
    symmetry: SymmetryUsed
    invariants: tuple[InvariantOutcome, ...]
    # Every witness, with the number of steps to it, or None if it was not reached.
    witnesses: dict[str, int | None]
    never_enabled: tuple[str, ...]  # actions that could have been taken but never were, except those the spec allows
    never_written: tuple[str, ...] = ()  # variables that have one value for ever
    cannot_fail: tuple[str, ...] = ()  # invariants that are true in every state, reachable or not
    phases: dict[str, float] = field(default_factory=dict)  # seconds: staging, proof, compile, search, replay
    # Reasons for `inconclusive` that do not come from the search. The property `reasons` has both kinds.
    reservations: tuple[InconclusiveReason, ...] = ()
    coverage: Coverage | None = None  # if it was asked for
    # which invariants fail if a rule is weakened, if that was asked for
    threats: VacuityReport | None = None
    endings: Mapping[str, Endings] = field(default_factory=dict)  # by invariant, if they were asked for
    fault: ModelFault | None = None  # a model error that ended the search, after an invariant was violated
    reached: tuple[Trace, ...] = ()  # a shortest trace to each witness; `without_traces` drops them
    # The witnesses that the user asked about. If one is unreachable, that is the answer, not a sign of a vacuous model.
    sought: tuple[str, ...] = ()
    reductions: tuple[ReductionResult, ...] = ()  # the state-space reductions that were tried
    method: str = SEARCH  # or `auto` or `quick`
    # The spec as it was really checked. It differs from the user's if, say, a bug was found only with longer logs.
    _spec: Spec | None = field(default=None, repr=False, compare=False)
    _advice: str = field(default="", repr=False, compare=False)  # follows the reason why the search is not complete
    # Of the actions that `auto` looked for, `_seen` ones ran. `_unseen` ones neither ran nor were proved dead.
    _seen: tuple[str, ...] = field(default=(), repr=False)
    _unseen: tuple[str, ...] = field(default=(), repr=False)
    # Notes for the report on how the verdict was reached.
    _account: Account = field(default_factory=Account, repr=False, compare=False, kw_only=True)
    # Reports read the next two only through `Result.findings`, which merges them.
    #: What the spec and its code show by themselves, such as "your edit blocks elect". None until the check has ended.
    _code_findings: Findings | None = field(default=None, repr=False, compare=False, kw_only=True)
    #: What searches and proofs noticed on the way, such as a violation with another number of replicas.
    _search_findings: tuple[Finding | Difference, ...] = field(default=(), repr=False, compare=False, kw_only=True)
    #: Whether the check set out to prove the invariants for all sizes, however far it got.
    _tried_all_sizes: bool = field(default=False, repr=False, compare=False, kw_only=True)
    _scenarios: tuple[ScenarioResult, ...] = field(default=(), repr=False, compare=False, kw_only=True)
    #: The verdict and the exit code of the `Result`, in an outcome that is handed to a user's program.
    _judgement: tuple[Verdict, ExitCode] | None = field(default=None, repr=False, compare=False, kw_only=True)

    def _vacuity_caveats(self) -> Iterator[Finding]:
        """Yield a caveat for each of the public fields that can make `holds` vacuous."""
        if names := [invariant.name for invariant in self.invariants if invariant.unexercised]:
            text = f"{listed(names)} {agreeing(len(names), 'are')} not exercised at these bounds."
            yield Finding(FindingKind.UNEXERCISED, text)
        # These are for the actions that never run, and for those that were only not seen to run.
        yield from unused_action_caveats(self.never_enabled, self._unseen)
        if self.never_written:
            yield Finding(FindingKind.NEVER_WRITTEN, f"no step changes {listed(self.never_written)}.")
        if self.cannot_fail:
            names_text = listed(self.cannot_fail)
            yield Finding(FindingKind.CANNOT_FAIL, f"{names_text} cannot fail, whatever the state.", names_text)

    @property
    def _lowered_traces(self) -> dict[str, str]:
        """The files of the runs with lowered numbers, by their names."""
        runs = (finding.run for finding in self._search_findings if isinstance(finding, Finding))
        return {run.trace_name: run.trace_text for run in runs if run}

    def _with_findings(self, *caveats: Finding | Difference) -> Outcome:
        """Return the outcome with these further findings, apart from caveats without a text."""
        findings = (caveat for caveat in caveats if caveat.text or isinstance(caveat, Difference))
        return replace(self, _search_findings=(*self._search_findings, *findings))

    def without_traces(self) -> Outcome:
        """Return the outcome without its traces, so that it can be sent to another process."""
        invariants = tuple(invariant.without_trace() for invariant in self.invariants)
        account = replace(self._account, counterexample=None)
        return replace(self, invariants=invariants, reached=(), endings={}, _account=account)

    @property
    def verdict(self) -> Verdict:
        """The verdict of the whole check. A failed scenario or an unreachable condition is a violation too."""
        if self._judgement:
            return self._judgement[0]
        is_refuted = self.unreachable or any(scenario.failure for scenario in self._scenarios)
        if is_refuted or any(invariant.verdict is Verdict.VIOLATED for invariant in self.invariants):
            return Verdict.VIOLATED
        return Verdict.INCONCLUSIVE if self._is_undecided else Verdict.HOLDS

    @property
    def _is_undecided(self) -> bool:
        return any(invariant.verdict is Verdict.INCONCLUSIVE for invariant in self.invariants) or bool(self.reasons)

    @property
    def _is_reusable(self) -> bool:
        """Whether a later run may take this outcome from a cache. Learned lemmas are always proved again."""
        return not (self._is_undecided or self.fault or self._account.learned)

    def _is_sampled(self, name: str) -> bool:
        """Whether this trace's length is accidental, so that it must not be written to the spec as the expected one.

        A trace to a stuck state is exempt. No search would give a better length, and `surprise` accepts any.
        """
        searched_only_a_sample = bool(self._account.sampling)
        # These are a shipped counterexample, the one from the user's last check, and a scenario of the spec.
        replayed_a_stored_run = self._account.replayed in (KNOWN, LAST, SCENARIO)
        sampled_names = (
            invariant.name for invariant in self.invariants if invariant.method == QUICK and not invariant._is_stall
        )
        return (searched_only_a_sample or replayed_a_stored_run) and name in sampled_names

    @property
    def unreachable(self) -> tuple[str, ...]:
        """The requested conditions that are true in no reachable state."""
        return tuple(name for name in self.sought if self.explored.complete and self.witnesses[name] is None)

    @property
    def is_answered(self) -> bool:
        """Whether everything that was asked for has been reached, and nothing else was asked."""
        reached = [self.witnesses.get(name) is not None for name in self.sought]
        return bool(reached) and not self.invariants and all(reached)

    @property
    def reasons(self) -> tuple[InconclusiveReason, ...]:
        """The reasons why the verdict cannot be `holds`."""
        return (*self._search_reasons(), *self.reservations)

    def _search_reasons(self) -> tuple[InconclusiveReason, ...]:
        """Return the reasons that the search gives: it is not complete, nothing can happen, or a witness is missing."""
        stopped = self.explored.stopped
        # A search that stopped because it had its answer is incomplete on purpose.
        if self.is_answered or stopped is Stopped.SETTLED:
            return ()
        if stopped is not None:
            return (blame_stop(ReasonKind.SEARCH, "The search is not complete", stopped, self._advice),)
        if self.explored.single:
            explanation = "The state space is a single state: nothing can happen, so nothing was checked."
            return (InconclusiveReason(ReasonKind.SEARCH, explanation),)
        if self.explored.generated == 0:
            explanation = "No step can be taken in any of the initial states, so nothing was checked."
            return (InconclusiveReason(ReasonKind.SEARCH, explanation),)
        missing_witnesses = [
            name for name, steps in self.witnesses.items() if steps is None and name not in self.sought
        ]
        explanation = "was not reached: the model may be vacuous."
        return tuple(
            InconclusiveReason(ReasonKind.WITNESS, f"The witness {name} {explanation}") for name in missing_witnesses
        )

    def or_fault(self) -> Outcome:
        """Return the outcome, or raise its model error if no violation was found before that."""
        if self.fault is not None and self.verdict is Verdict.INCONCLUSIVE:
            raise self.fault
        return self

    def with_reason(self, reason: InconclusiveReason) -> Outcome:
        """Return the outcome with one more reason why the verdict cannot be `holds`."""
        return replace(self, reservations=(*self.reservations, reason))

    @property
    def is_reduced(self) -> bool:
        """Whether the counts are those of a search with more reductions than symmetry."""
        return any(reduction.is_used for reduction in self.reductions)

    @property
    def was_interrupted(self) -> bool:
        return any(reason.stopped is Stopped.INTERRUPTED for reason in self.reasons)

    @property
    def exit_code(self) -> ExitCode:
        return self._judgement[1] if self._judgement else self.verdict.exit_code


def unfinished(invariants: Iterable[str], why: Stopped, phases: Mapping[str, float] | None = None) -> Outcome:
    """Return the outcome of a check that ended before it could search."""
    explored = Explored(distinct=0, generated=0, depth=0, stopped=why, seconds=0.0)
    open_verdicts = tuple(InvariantOutcome(name, Verdict.INCONCLUSIVE) for name in invariants)
    no_symmetry = SymmetryUsed("trivial", order=1, proved=False)
    return Outcome(explored, no_symmetry, open_verdicts, witnesses={}, never_enabled=(), phases=dict(phases or {}))


def surprise(spec: Spec, found: InvariantOutcome) -> str:
    """Return the spec's expectation as text if the result `found` contradicts it, and otherwise "".

    An inconclusive result contradicts nothing, since a longer search may still end as expected.
    """
    expected = spec.expect.get(found.name)
    if expected is None or found.verdict is Verdict.INCONCLUSIVE:
        return ""
    if expected._run and found.verdict is Verdict.VIOLATED:  # a listed run need not be a shortest one
        return ""
    # A trace from `quick` may be longer than the shortest. If it ends in a stuck state, any length is accepted.
    if found.method == QUICK and expected.steps:
        length = found.steps or 0  # it has no trace if it holds
        if found._is_stall or expected.steps <= length:
            return ""
    if expected.verdict == found.verdict and expected.steps == found.steps:
        return ""
    return expected.text
