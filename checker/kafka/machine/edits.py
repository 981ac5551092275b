"""Says what a user has changed in a copy of a machine.

The checker compares the copy with its original for three purposes: to reuse the original's proofs, to blame a
counterexample on an edited line, and to let `review/` notice an edit that makes an invariant hold only by changing the
assumptions, for example by forbidding crashes. Both are compared at the spec's bounds, such as logs of 3 records.

Most methods only consult one of three objects:

    source        An immutable recipe for building the copy. `replace` gives a variation, such as one with
                  fewer actions. Its `base` describes the original.
    source_diff   The comparison of the two files' texts, which finds the edited line to blame.
    pair          The `copy` and the `original` after staging, which turns Python into guarded steps over
                  cells, the integers of a state. `shared_cells` are in both, and `added_cells` only in the
                  copy. A step's `twin` is the original's step with the same action and arguments.

History variables are added by proofs to remember earlier epochs.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from tidegauge.checker.core.prove.guesses import Auxiliaries, LemmaTemplate
from tidegauge.checker.core.result.finding_kinds import Finding
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import ENOUGH_ASSIGNED
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.kafka.machine.comparison.pair import (
    MachinePair,
    declared_name,
)
from tidegauge.checker.kafka.machine.comparison.relevance import list_own_properties
from tidegauge.checker.kafka.machine.deviations import Deviation, find_deviations
from tidegauge.checker.kafka.machine.harsher.undoing import add_proved_faults, list_provable_undoings, list_undoings
from tidegauge.checker.kafka.machine.implementation import Implementation
from tidegauge.checker.kafka.machine.loading.cut_text import quote_cuts
from tidegauge.checker.kafka.machine.loading.source import MachineSource
from tidegauge.checker.kafka.machine.loading.variant import build_lemma_mechanisms, terms_in
from tidegauge.checker.kafka.machine.originals.description import Treatment, Undoing
from tidegauge.checker.kafka.machine.proofs.history import load_guessed_lemmas
from tidegauge.checker.kafka.machine.proofs.template_values import DISTINCT_BOUNDS
from tidegauge.checker.kafka.machine.proofs.visible import VISIBLE, repeats_acknowledged
from tidegauge.checker.spec.keys import (
    CONTROLLER_STATE,
    DELETED_ENTRIES,
    ELECTION,
    MERGED_REQUEST,
    THIRD_PARTY,
    UNDOES_RECOVERY,
)
from tidegauge.checker.spec.lowered_bounds import LEAST_LOWERED, choose_lowered_bounds, is_reading
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR, UserSource
from tidegauge.model.errors import SourceLocation
from tidegauge.model.kafka.history import VARIABLES
from tidegauge.model.language.domains import Domain, Part, Range
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.messages.messages import COPIES, networks
from tidegauge.model.language.protocol import Cell, Predicate, Protocol, State, Step


class MachineEdits:
    """How a copy differs from its original. In the examples, the user has added `offset > 5` to an action."""

    #: Set if the copy's steps cannot be reviewed. An edited copy then gets this finding in place of those reviews.
    unreviewable: Finding | None = None

    def __init__(self, source: MachineSource) -> None:
        self.source = source
        self.source_diff = source.source_diff()
        # These parts of the interface are only passed on.
        self.as_written = source.as_written
        self.is_policy = source.given_policy is not None
        self.is_edited = self.source_diff.is_edited
        self.leads_to_edit = self.source_diff.leads_to_edit
        self.diff = self.source_diff.diff
        self.locate_largest_number = self.source_diff.locate_largest_number
        self.load_guesses: Callable[[str], list[PredicateFunction]] = load_guessed_lemmas
        self.quote = self.source_diff.quote
        # These files ship with the original to give the copy's check a head start: candidate proofs of recovery, the
        # quantifier instances that its proof needed, and counterexamples to deliberately broken versions.
        self.recovery_proof_file = self.source_diff.original.sketch
        self.instantiations_file = self.source_diff.original.records
        self.recovery_instantiations_file = self.source_diff.original.recovery_records
        self.lagging_replica_runs: Sequence[tuple[str, ...]] = [source.base.lagging_run]
        self.original_name = self.source_diff.original.name
        self.original_file = self.source_diff.original.path
        self.standard_invariants: Sequence[str] = (*source.base.invariants, ENOUGH_ASSIGNED)
        self.declarable_shortcuts: Sequence[str] = [
            shortcut.declaration for shortcut in source.base.shortcuts if shortcut.promise
        ]

    @property
    def pair(self) -> MachinePair:
        """The staged copy and original. They are staged on first use, since some questions need only the text."""
        return self.source.pair()

    def describe_implementation(self) -> Implementation:
        from tidegauge.checker.kafka.machine.implementation import describe_implementation

        return describe_implementation(self.pair)

    # What is edited

    @property
    def is_unedited(self) -> bool:
        """Whether the copy has exactly the statements of the original, and its formulas at these bounds."""
        return self.source_diff.is_empty and not self.pair.edited_actions

    def actions(self) -> Collection[str]:
        """Return the actions that run an edited line or differ at these bounds. Others may differ at larger ones."""
        pair = self.pair
        return [
            name
            for name in pair.copy.action_named
            if name in pair.edited_actions or self.source_diff.reaches_edit(name)
        ]

    def new_actions(self) -> Collection[str]:
        pair = self.pair
        return [name for name in pair.copy.action_named if name not in pair.original.action_named]

    def unchanged_actions(self) -> Collection[str]:
        """Return the actions that have exactly the original's steps, at these bounds."""
        pair = self.pair
        # The actions with a step that only one of the two has. A missing step does not count as edited.
        differing = {action for action, _ in pair.copy.step_numbers.keys() ^ pair.original.step_numbers.keys()}
        return pair.original.action_named.keys() - pair.edited_actions - differing

    def largest_number(self, with_queues: bool = True) -> int:
        """Return the largest number that the edit brings in, so that the checker can choose bounds above it.

        For example, a new guard `offset > 5` is never true in a short log, so a check there would miss what it does.
        Without `with_queues`, the sizes of queues and of flags do not count.
        """
        standard_bounds = self.source.size
        # Begin with the numbers in the edited text, and the values of the bounds that the user has added.
        numbers = [self.source_diff.largest_number(with_queues)]
        if self._is_lowered:  # its bounds have what the larger numbers of the text are read as
            numbers = [number for number in self.source_diff.edited_numbers if number < LEAST_LOWERED]
        numbers += self.source.added_sizes.values()

        # Add the top of each new variable's range, and of the keys on its path. Ranges that the original has too are
        # skipped, since they grow with the bounds.
        original_domains = {cell.domain.without_none for cell in self.pair.original.cells}
        for cell in self.pair.added_cells:
            domains = (cell.domain, *(getattr(part, "domain", cell.domain) for part in self._list_written_parts(cell)))
            limits = (domain.high for domain in domains if domain.without_none not in original_domains)
            numbers += (limit for limit in limits if with_queues or limit > 1)  # 1 is the limit of a flag or a slot

        # The constants in edited comparisons, which may be computed or come from another file.
        # Staging records each in `_margins`, with its two operands as the first and third item.
        comparisons = (use for sites in self.pair.copy._margins.values() for uses in sites.values() for use in uses)
        for left_side, _, right_side, _ in comparisons:
            constants = (abs(operand.value) for operand in (left_side, right_side) if operand.is_constant)
            # Smaller ones are mostly the bounds.
            numbers += (constant for constant in constants if constant > max(standard_bounds.values()))
        return max(numbers)

    def _list_written_parts(self, cell: Cell) -> list[Part]:
        """Return the parts of the cell's path, without a call's place in its queue, which is no number of the edit."""
        parts = [*cell.path.parts]
        network = networks(self.pair.copy.variables).get(cell.path.names[0])
        if network and (kind := network._kinds[cell.path.names[1]]).is_derived:
            del parts[1 + len(kind.keys)]  # the last key, after the variable and the kind
        return parts

    @property
    def _is_lowered(self) -> bool:
        return any(map(is_reading, self.source.bounds()))

    def choose_lowered_bounds(self) -> dict[str, int]:
        """Return the bounds under which the edit's large numbers are read as small ones, if it has any."""
        if self._is_lowered:
            return {}
        parameters = self.source.added_sizes
        bounds = choose_lowered_bounds(self.source_diff.edited_numbers, parameters)
        if not bounds or self.source_diff.computes_number_from(parameters):
            return {}
        from tidegauge.checker.kafka.machine.loading.large_numbers import has_unwritten_number

        written = frozenset({*self.source_diff.edited_numbers, *parameters.values()})
        return {} if has_unwritten_number(self.source, self.source._definition(), written) else bounds

    def state_recovery(self, encodings: Any, renewals: Collection[str]) -> Any:
        """Return `Recoverability` as a `RecoveryQuestion` about the symbolic form in this `EncodingPair`."""
        from tidegauge.checker.kafka.machine.proofs.recovery_question import QuestionBuilder

        return QuestionBuilder(self.pair, encodings).build(renewals)

    def may_count(self) -> bool:
        """Return whether the edit adds a numeric variable. Even one that no step reads at these bounds counts."""
        cells = (cell for cell in self.pair.added_cells if cell.path.names[-1] != COPIES)
        return any(isinstance(cell.domain.without_none, Range) for cell in cells)

    # Other versions of the copy, for proofs and searches

    def in_any_cluster(self) -> MachineSource | None:
        """Return the copy with an unknown number of brokers, or None if even its original has no proof for that."""
        return replace(self.source, is_any_cluster=True) if self.source_diff.original.has_any_cluster_proof else None

    def with_auxiliaries(self, auxiliaries: Auxiliaries) -> MachineSource:
        """Return the copy with the history variables and auxiliary lemmas that a proof adds."""
        return replace(self.source, auxiliaries=auxiliaries)

    def without_steps_of(self, actions: Collection[str]) -> MachineSource:
        """Return the copy without the steps of these actions, unless they stop a broker.

        Those stay because the assumptions about faults are read off their steps.
        """
        remaining_actions = self.pair.copy.action_named.keys() - actions
        return replace(
            self.source,
            only_actions=frozenset(remaining_actions | self.fault_model().crash_actions() | {*self.source.base.stops}),
        )

    def trusting_unedited(self) -> MachineSource:
        """Return the copy for a search at other bounds, which takes its unedited actions to be the original's."""
        return replace(self.source, unedited_actions=frozenset(self.unchanged_actions()).difference(self.actions()))

    def with_action_at(self, location: SourceLocation) -> Protocol:
        """Stage only the action whose function has this line, or all actions if it is in no action's."""
        owner = self.source_diff.owner_of(location)
        part = replace(self.source, only_actions=frozenset([owner])).as_written()
        return part if owner in part.action_named else self.as_written()

    def with_lossy_messages(self, kinds: Collection[str]) -> MachineSource:
        """Return the copy on a network that also loses these kinds of message."""
        return replace(self.source, lossy_kinds=tuple(kinds))

    def with_one_more_per_pair(self) -> UserSource:
        """Return the copy with room for one more message in each queue between two actors."""
        extra = self.source.bounds().get(EXTRA_PER_PAIR, 0)
        return self.source.with_bounds({EXTRA_PER_PAIR: extra + 1}, self.source.name)

    # Lemmas and history variables, for a proof that has failed

    def reads_history(self) -> bool:
        """Whether the user's own lemmas or definitions mention history variables, so that a proof must add those."""
        return self.source.reads_history

    def can_use_history(self) -> bool:
        """Whether history variables exist for this original, have new state to explain, and clash with no name."""
        pair = self.pair
        return (
            pair.base.has_epoch_history and bool(pair.added_cells) and VARIABLES.keys().isdisjoint(pair.copy.variables)
        )

    def lemma_templates(self, is_extended: bool = False, wants_record_facts: bool = False) -> list[LemmaTemplate]:
        """Return what lemmas may be guessed about, such as each new kind of message."""
        from tidegauge.checker.kafka.machine.proofs.lemma_templates import LemmaTemplates

        source = self.source
        mechanisms = build_lemma_mechanisms(self.pair, source.auxiliaries)
        types = self._find_distinct_types()
        return [*LemmaTemplates(self.pair, types, source.protocol(), mechanisms, is_extended, wants_record_facts)]

    def copies_records(self) -> bool:
        """Whether a new variable or message holds a record."""
        from tidegauge.checker.kafka.machine.proofs.lemma_templates import copies_records

        return copies_records(self.pair, self._find_distinct_types())

    def _find_distinct_types(self) -> Mapping[str, Domain]:
        """Return the variables' types at bounds at which epochs, offsets and record ids have different ranges."""
        from tidegauge.checker.kafka.machine.loading.symbolic import unstaged_copy

        return unstaged_copy(self.source, DISTINCT_BOUNDS).variables

    def terms_in(self, lemma: str) -> list[str]:
        """Return the helpers that a lemma calls, such as `electable`. If it fails, the user may redefine those."""
        return terms_in(self.pair, self.source.protocol(), lemma)

    def plain_history(self) -> Expr:
        """Return the condition under which a report can leave out `visible`, since `acknowledged` says the same.

        Proofs add that variable, which has the record that was first committed at each offset.
        """
        return repeats_acknowledged(self.source.protocol())

    def history(self, _state: State, /) -> Mapping[str, str]:
        """Return what a report calls each variable that proofs add."""
        names = {VISIBLE: "first committed"}
        return names | VARIABLES if self.source.auxiliaries.has_history else names

    # Assumptions, shortcuts and declarations

    def fault_model(self) -> FaultModel:
        """Return what the copy assumes of crashes, the disk and the network."""
        return FaultModel(self.pair)

    def list_undoings(self, further_properties: Iterable[Predicate] = ()) -> list[Undoing]:
        """Return the shortcuts without which this copy must be checked too, with any properties from other files."""
        return [*list_undoings(self.pair, further_properties)]

    def list_provable_undoings(
        self, properties: Iterable[Predicate], edited_actions: Collection[str], needed: Collection[Treatment] = ()
    ) -> list[Undoing]:
        return list_provable_undoings(self.pair, properties, edited_actions, needed)

    def add_faults(self, variant: Protocol, undone: Collection[str]) -> Protocol:
        return add_proved_faults(self.pair, variant, undone)

    def stage_faults_of(self, actions: Collection[str], undone: Collection[str]) -> tuple[Protocol, Sequence[Step]]:
        """Stage only these actions, and return that protocol with the steps of the faults that stem from them."""
        others = frozenset(self.source.base.actions).difference(actions)
        source = replace(self.source, only_actions=frozenset(actions), unedited_actions=others)
        variant = source.protocol()
        faults = add_proved_faults(source.pair(), variant, undone).steps[len(variant.steps) :]
        return variant, [fault for fault in faults if fault.action.startswith((*actions,))]

    def list_property_names(self) -> Collection[str]:
        """Return the names of the file's invariants, witnesses and goals, which a `ChangedAssumption` can name too."""
        return [predicate.name for predicate in list_own_properties(self.pair.copy, self.source.base)]

    def variables(self) -> Collection[str]:
        """Return the names that a spec may write as `ACTION:NAME` under `restricts`, to accept a finding.

        Besides variables, `MERGED_REQUEST` accepts that a new action is a request and its response in one step.
        """
        causes = MERGED_REQUEST, ELECTION, CONTROLLER_STATE, THIRD_PARTY, UNDOES_RECOVERY, DELETED_ENTRIES
        return dict.fromkeys((*map(declared_name, self.pair.copy.cells), *causes))

    # Which edit to blame

    def responsible_edit(self, action: str, location: SourceLocation | None) -> SourceLocation:
        """Return the edited line to blame for a difference that shows at this line of the action."""
        return self.source_diff.blame_line(action, [location])

    def find_deviations(self, steps: Sequence[Step], states: Sequence[State]) -> Iterator[Deviation]:
        """Yield each edit by which a step of a trace departs from the original."""
        return find_deviations(self.pair, self.source_diff, steps, states)

    def quote_cuts(self, steps: Sequence[Step], states: Sequence[State]) -> dict[int, list[str]]:
        """Return the paragraphs that show how lost messages have cut steps of a trace, by the step's number."""
        is_cut_by_rule = Treatment.LOSE_MESSAGES in self.source.undone
        return quote_cuts(self.pair, self.source_diff, steps, states) if is_cut_by_rule else {}

    def removed_actions_enabled_in(self, state: State) -> list[str]:
        """Return the actions that the copy has removed, and that the original could take in this state."""
        pair = self.pair
        removed_steps = (step for step in pair.twins() if step.action not in pair.copy.action_named)
        return [*dict.fromkeys(step.action for step in removed_steps if evaluate(step.enabled, state))]
