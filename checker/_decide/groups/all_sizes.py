"""The state of a check whose invariants must hold for all sizes: any length of the logs, and any number of epochs.

`chosen_bounds.py` creates an `AllSizesCheck` and runs a plan on it. The plan starts several subchecks at fixed bounds.
One is at small bounds, and finds the lemmas with which the proof for all sizes begins. The others are at larger bounds,
and look for a bug.

A counterexample from a subcheck refutes the invariant for all sizes. But only a proof in which the bounds are symbolic
makes the invariant hold.

How large the subchecks must be depends on the user's code: a bug behind `if offset > 5` never shows in a log of three
records. So `largest_constant` finds that 5, and `opaque_line` says when the number cannot be relied on. Both stage the
spec.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, judged
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.diagnostics import SizeStepFailed
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker._decide.groups.liveness import LivenessCheck
from tidegauge.checker._decide.groups.spec_variants import bounds_table_of, derive_spec, with_fewest_replicas
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.bounds_table import BoundsTable
from tidegauge.checker.spec._internal.guesses import NO_AUXILIARIES, Aids
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.spec._internal.symbolic import fixed_fault_counts, lifted_bounds, symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model._internal.switches import OPAQUE, switched
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._symbolic import Refused


@dataclass
class AllSizesCheck(Group):
    """The check of a spec's invariants for all sizes. Its temporal properties are left to `liveness_check`."""

    spec: Spec
    invariant_names: Sequence[str]
    options: Options
    clock: Clock
    command: Command
    #: The checks at fixed bounds whose evidence this check has adopted.
    subchecks: list[BoundedCheck] = field(default_factory=list, init=False)
    #: The check of the temporal properties, or None before their turn.
    liveness_check: LivenessCheck | None = field(default=None, init=False)
    _small_bounds_check: BoundedCheck | None = field(default=None, init=False)

    # The question

    @property
    def bounds_table(self) -> BoundsTable:
        """The bounds to try, which depend on the protocol."""
        return bounds_table_of(self.spec)

    @property
    def temporal_names(self) -> list[str]:
        return [name for name in self.spec.invariants if name not in self.invariant_names]

    @cached_property
    def symbolic_bounds(self) -> tuple[str, ...]:
        """The names of the bounds that may have any value in a proof for all sizes."""
        # Numbers of crashes and losses that the user has stated stay fixed.
        return lifted_bounds(self.spec, fixed_fault_counts(self.spec))

    @property
    def fixed_bounds(self) -> set[str]:
        """The names of the bounds that keep their values in a proof for all sizes."""
        return {*self.spec.all_bounds()} - {*self.symbolic_bounds}

    @cached_property
    def largest_constant_and_line(self) -> tuple[int, SourceLocation | None] | None:
        """The largest constant that an action combines or compares with an offset or an epoch, and its line.

        That is 5 for `offset > 5`, and also for `offset - 2 > 3`. None for code without a symbolic form."""
        with suppress(ModelError), self.clock.phase("staging"), prints_aside():
            # Only offsets and epochs matter here, so only their bounds (`SIZES`) are symbolic. Few replicas cost less.
            form, _ = symbolic_form(with_fewest_replicas(self.spec), {*self.spec.all_bounds()} - {*SIZES})
            constants = (action.largest for action in form.actions())  # each is a number and its line
            return max(constants, key=lambda constant: constant[0])
        return None

    @property
    def largest_constant(self) -> int:
        """The largest constant in the actions. If that is unknown, the table supplies a large number to assume."""
        return (
            self.largest_constant_and_line[0]
            if self.largest_constant_and_line
            else self.bounds_table.DEFAULT_LARGEST_CONSTANT
        )

    @cached_property
    def opaque_line(self) -> SourceLocation | None:
        """A line that does more with a bound, an offset or an epoch than add and compare, if there is such a line.

        Its behaviour may change at a size that `largest_constant` does not show. That matters for every bound that the
        verdict should cover, including the number of crashes, so all `symbolic_bounds` are symbolic here.
        """
        # Symbolic staging appends each such line to `OPAQUE`. The actions are staged one at a time.
        with switched(OPAQUE, []) as lines, self.clock.phase("staging"), prints_aside():
            try:
                form, _ = symbolic_form(self.spec, self.fixed_bounds)
                for action in form.action_functions:
                    with suppress(Refused):  # one refusal must not hide the other actions
                        replace(form, action_functions=[action]).actions()
            except ModelError as error:  # then no action was inspected, so blame the user's line or else the whole file
                is_in_user_code = error.where and Path(error.where.file).resolve() in map(Path.resolve, self.spec.code)
                lines.append(error.where if is_in_user_code else SourceLocation(str(self.spec.code[0]), 0))
        return next(filter(None, lines), None)

    # What is known

    @property
    def last_subcheck(self) -> BoundedCheck | None:
        return self.subchecks[-1] if self.subchecks else None

    @property
    def small_bounds_check(self) -> BoundedCheck | None:
        """The subcheck with which the proof begins: the first that was adopted at the small bounds."""
        return self._small_bounds_check

    @property
    def written_lemmas_suffice(self) -> bool:
        """Whether the handwritten lemmas alone prove the invariants at the small bounds."""
        subcheck = self.small_bounds_check
        return subcheck is not None and not (
            subcheck.unproved_invariants or subcheck.notes.learned or subcheck.notes.has_history
        )

    @property
    def auxiliaries(self) -> Aids:
        """The auxiliaries that the checker had to add for the proof at the small bounds."""
        return self.small_bounds_check.notes.aids if self.small_bounds_check else NO_AUXILIARIES

    @property
    def suspect_action(self) -> str | None:
        """The last action at which the induction for all sizes has failed, if that suggests a bug."""
        failure = self.latest(SizeStepFailed)
        return failure.action if failure and failure.suggests_bug else None

    @property
    def verdicts(self) -> list[InvariantOutcome]:
        """What the evidence shows for all sizes. A proof at fixed bounds is inconclusive here."""
        if self.last_subcheck is None:
            return [InvariantOutcome(name, Verdict.INCONCLUSIVE) for name in self.invariant_names]
        scope = Scope.of_any(self.symbolic_bounds, self.spec)
        return [judged(scope, invariant, self.evidence) for invariant in self.last_subcheck.protocol.invariants]

    @property
    def is_refuted(self) -> bool:
        return any(invariant.trace for invariant in self.verdicts)

    @property
    def is_undecided(self) -> bool:
        """Whether some invariant has neither a proof for all sizes nor a counterexample."""
        return not self.is_refuted and any(invariant.verdict is Verdict.INCONCLUSIVE for invariant in self.verdicts)

    def get_interim_verdicts(self) -> list[InvariantOutcome]:
        return self.verdicts

    def describe_bounded_proofs(self) -> str:
        """Return sentences for the report that say within which bounds each invariant is proved."""
        names_by_scope: dict[str, list[str]] = {}
        for invariant in self.verdicts:
            if invariant._bounds:
                names_by_scope.setdefault(scope_text(invariant._bounds), []).append(invariant.name)
        lemma_remark = ", by learned lemmas" if self.last_subcheck and self.last_subcheck.notes.learned else ""
        return " ".join(
            f"{listed(names)} {agreeing(len(names), 'are')} proved {scope}{lemma_remark}."
            for scope, names in names_by_scope.items()
        )

    # Subchecks. A caller makes one with `new_subcheck`, runs a plan on it, and ends with `adopt_evidence` or
    # `raise_if_aborted`.

    def spec_at(self, bounds: Mapping[str, int]) -> Spec:
        """Return the spec with its symbolic bounds set to these values. Its other bounds stay."""
        return derive_spec(self.spec, {name: bounds[name] for name in self.symbolic_bounds}, self.invariant_names)

    def search_spec_at(self, bounds: Mapping[str, int]) -> Spec:
        """Return `spec_at(bounds)` without reachability goals, for a subcheck that only looks for a bug or a proof."""
        return replace(self.spec_at(bounds), reachable=())

    def new_subcheck(self, spec: Spec, method: str = QUICK, **options: Any) -> BoundedCheck:
        """Stage a check at the bounds of this spec."""
        # A subcheck needs no shortest trace, and cannot rely on a search that the command has made at other bounds.
        command = replace(self.command, compares_lengths=False, has_searched=False)
        subcheck = BoundedCheck.from_spec(spec, replace(self.options, method=method, **options), self.clock, command)
        # A caller may have changed more than the sizes, say to two replicas for a cheaper search. The verdicts are then
        # not about the user's question, and must not be shown.
        differs_only_in_size = spec.protocol_source == self.spec_at(spec.all_bounds()).protocol_source
        return replace(subcheck, is_announced=self.is_announced and differs_only_in_size)

    def start_liveness_check(self) -> LivenessCheck:
        """Build `liveness_check`. That waits for its turn, since the largest constant is costly to find."""
        self.liveness_check = LivenessCheck(
            self.spec, self.temporal_names, self.options, self.clock, self.largest_constant
        )
        return self.liveness_check

    def adopt_evidence(self, subcheck: BoundedCheck, is_at_small_bounds: bool = False) -> Iterator[Evidence]:
        """Yield the evidence of a finished subcheck, and then raise the limit or error that ended it, if any."""
        if self.is_refuted:  # a counterexample at other bounds was found while the subcheck ran
            return
        self.subchecks.append(subcheck)
        if is_at_small_bounds and self._small_bounds_check is None:
            self._small_bounds_check = subcheck
        yield from subcheck.evidence
        self.raise_if_aborted(subcheck)

    def raise_if_aborted(self, subcheck: BoundedCheck) -> None:
        """Raise the resource limit or the model error, such as a value out of range, that has ended a subcheck."""
        subcheck.raise_if_stopped()
        if subcheck.violated_invariants:  # a counterexample stands, even if another run has a model error
            return
        if subcheck.model_error and not subcheck.is_refuted_elsewhere:
            raise (subcheck.spec or self.spec).rephrase(subcheck.model_error)
