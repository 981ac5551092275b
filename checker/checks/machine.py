"""The state of the check of a machine.

The plan `MACHINE` fills in a `MachineCheck`, and `outcome/sizes.py` turns it into verdicts. The invariants are first
checked at the base bounds. The plan then tries a proof for all sizes, if possible in any cluster. A counterexample from
a subcheck at any bounds refutes the invariant, but only a proof in which the bounds are symbolic makes it hold.

If that fails, the verdict claims only the base bounds, and larger ones are searched for a counterexample.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import agreeing, listed
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.constants import find_largest_constant
from tidegauge.checker.checks.diagnostics import SizeStepFailed
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.spec_variants import (
    BOUNDS_ERRORS,
    bounds_table_of,
    derive_spec,
)
from tidegauge.checker.core.prove.guesses import Auxiliaries
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import Evidence, judged
from tidegauge.checker.core.result.meaning import scope_text
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.lowered import lower_numbers
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.bounds_table import BoundsTable, least_bound_above
from tidegauge.checker.spec.lowered_bounds import LARGEST_SEARCHED
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.symbolic import fixed_fault_counts, lifted_bounds
from tidegauge.model.errors import SourceLocation

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


#: The longest logs with which a harsher version of a design is searched.
MAX_SEARCHED_SIZE: Final = least_bound_above(LARGEST_SEARCHED)


@dataclass
class MachineCheck(Group):
    """The check of a machine's invariants."""

    spec: Spec
    invariant_names: Sequence[str]
    options: Options
    clock: Clock
    command: Command
    #: The checks at fixed bounds whose evidence this check has adopted.
    subchecks: list[BoundedCheck] = field(default_factory=list, init=False)
    # The check at the base bounds. Its `notes` say which lemmas its proof needed.
    base_check: BoundedCheck = field(kw_only=True)

    # The question

    @property
    def bounds_table(self) -> BoundsTable:
        """The bounds to try, which depend on the protocol."""
        return bounds_table_of(self.spec)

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
        return find_largest_constant(self.spec, self.clock)

    @property
    def largest_constant(self) -> int:
        """The largest constant in the actions. If that is unknown, the table supplies a large number to assume."""
        return (
            self.largest_constant_and_line[0]
            if self.largest_constant_and_line
            else self.bounds_table.DEFAULT_LARGEST_CONSTANT
        )

    # What is known

    @property
    def last_subcheck(self) -> BoundedCheck | None:
        return self.subchecks[-1] if self.subchecks else None

    @property
    def written_lemmas_suffice(self) -> bool:
        """Whether the handwritten lemmas alone prove the invariants at the base bounds."""
        notes = self.base_check.notes
        return not (self.base_check.unproved_invariants or notes.learned or notes.has_history)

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

    def adopt_evidence(self, subcheck: BoundedCheck) -> Iterator[Evidence]:
        """Yield the evidence of a finished subcheck, and then raise the limit or error that ended it, if any."""
        if self.is_refuted:  # a counterexample at other bounds was found while the subcheck ran
            return
        self.subchecks.append(subcheck)
        yield from subcheck.evidence
        self.raise_if_aborted(subcheck)

    def raise_if_aborted(self, subcheck: BoundedCheck) -> None:
        """Raise the resource limit or the model error, such as a value out of range, that has ended a subcheck."""
        subcheck.raise_if_stopped()
        if subcheck.violated_invariants:  # a counterexample stands, even if another run has a model error
            return
        if subcheck.model_error and not subcheck.is_refuted_elsewhere:
            raise (subcheck.spec or self.spec).rephrase(subcheck.model_error)

    # The edit

    @cached_property
    def edits(self) -> MachineEdits:
        """How the user's copy differs from the shipped machine. Every machine's spec has this."""
        return get_edits(self.spec)

    @cached_property
    def largest_edited_constant(self) -> int:
        """The largest number in the edited lines, or in what the actions compute. For `offset - 2 > 3`, it is 5."""
        largest_written = self.edits.largest_number()
        if self.largest_constant_and_line is None:  # the code cannot be translated to formulas with symbolic bounds
            largest_computed = 0
        else:
            largest_computed, _line = self.largest_constant_and_line
        return max(largest_written, largest_computed)

    @property
    def largest_threshold(self) -> int:
        """The largest number that the edit itself brings in, or 0. The original's own code computes with up to 2."""
        if self.largest_edited_constant > 2:
            return self.largest_edited_constant
        return self.edits.largest_number(with_queues=False)

    @cached_property
    def lowered(self) -> MachineCheck | None:
        """The check of a copy with lowered numbers, if searches reach only those. It just supplies specs."""
        with suppress(*BOUNDS_ERRORS):
            if (spec := lower_numbers(self.spec)) and self.largest_threshold > LARGEST_SEARCHED:
                lowered = replace(self, spec=spec)
                return lowered if lowered.largest_threshold <= LARGEST_SEARCHED else None
        return None

    @cached_property
    def size_for_paths(self) -> int:
        """The least size at which a search can take every path of the edited steps, or 0 if the base bounds suffice.

        The numbers alone do not show it: `a >= 3 and b - a > 3` needs a log of 7. If no size that a search can afford
        is enough, this is the next one. Code without a symbolic form gets no verdict for all sizes, and so needs none.
        """
        from tidegauge.checker.kafka.differences.edited_steps import EditedSteps, stage_edited_actions

        if self.edits.is_unedited or self.largest_threshold > LARGEST_SEARCHED:
            return 0
        base_bounds = self.spec.all_bounds()
        small_size = self.bounds_table.SMALL["log_size"]
        # A path that needs a smaller bound, such as a full log of one record, calls for no larger search.
        smaller = (bounds for bounds in self.bounds_table.for_thresholds(self.symbolic_bounds) if bounds)
        candidates = [(0, base_bounds)]
        candidates += ((0, {**base_bounds, **bounds}) for bounds in smaller if max(bounds.values()) < small_size)
        # Nor does one that compares two bounds.
        candidates += ((0, {**base_bounds, name: base_bounds[name] + 1}) for name in self.symbolic_bounds)
        for size in range(max(small_size, self.size_above_numbers), MAX_SEARCHED_SIZE + 1):
            candidates.append((size, self.spec_at_least(size).all_bounds()))
        with suppress(*BOUNDS_ERRORS), self.clock.phase("staging"), prints_aside():
            selection = self.fixed_bounds, {*self.spec.vocabulary().actions} - {*self.edits.actions()}
            steps = EditedSteps(self.spec, stage_edited_actions(self.spec, *selection), *selection)
            position = steps.find_last_needed([bounds for _, bounds in candidates])
            return MAX_SEARCHED_SIZE + 1 if position is None else candidates[position][0]
        return 0

    @property
    def size_above_numbers(self) -> int:
        return least_bound_above(self.largest_threshold)

    def list_search_sizes(self) -> list[int]:
        """Return the sizes beyond the base bounds that the edit's numbers and paths call for, in ascending order."""
        sizes = {self.size_for_paths, self.size_above_numbers if self.largest_threshold > 1 else 0}
        return sorted(sizes - {0})

    def spec_at_least(self, size: int) -> Spec:
        return self.search_spec_at(self.bounds_table.at_least(size))

    @property
    def spec_for_paths(self) -> Spec:
        """The spec at a size above the edit's numbers, which also reaches its paths as far as a search can afford."""
        return self.spec_at_least(max(self.size_above_numbers, min(self.size_for_paths, MAX_SEARCHED_SIZE)))

    def generate_walk_specs(self) -> Iterator[Spec]:
        """Yield the spec at the bounds at which random walks may look for deep bugs, the largest first.

        The walks take the first spec whose states they can store. This is lazy, since most checks never walk.
        """
        yield from map(self.search_spec_at, self.bounds_table.for_walks(self.largest_edited_constant))

    @property
    def min_isr_fits_replicas(self) -> bool:
        """Whether its min ISR is at most its number of replicas, as a proof for any cluster assumes."""
        replicas, min_isr = (self.spec.all_bounds()[name] for name in CLUSTER)
        return min_isr <= replicas

    @property
    def auxiliaries(self) -> Auxiliaries:
        """What the checker added to the user's file for the proof at the base bounds, to be reused for all sizes.

        If lemmas were missing, the checker either guessed them from templates or learned them from sampled states.
        """
        if learned_lemmas := self.base_check.notes.suggestion:
            python_source = learned_lemmas.declaration
            # `guesses` takes the source of any added lemmas, also learned ones. History variables are added
            # only if the user's own lemmas or definitions mention them.
            return Auxiliaries(has_history=self.edits.reads_history(), guesses=python_source)
        return self.base_check.notes.auxiliaries

    def note_unedited(self, actions: Collection[str]) -> None:
        """Note what the first proof for all sizes finds to be unedited. That proof covers the most clusters."""
        if self.base_check.notes.unedited_actions is None:
            self.base_check.update_notes(unedited_actions=frozenset(actions))

    def note_proved(self, question: str, scope: Scope) -> None:
        """Note what the lemmas of a proof for all sizes show besides the invariants, for the last phase to read."""
        self.base_check.update_notes(safe_shortcuts=(*self.base_check.notes.safe_shortcuts, (question, scope.bounds)))
