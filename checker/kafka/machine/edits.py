"""Says what a user has changed in a copy of a machine.

The checker compares the copy with its original for three purposes: to reuse the original's proofs, to blame a
counterexample on an edited line, and to notice an edit that makes an invariant hold only by changing the assumptions,
for example by forbidding crashes. Both are compared at the spec's bounds, such as logs of 3 records.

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
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Final, cast

from tidegauge.checker.core.prove.guesses import Auxiliaries, LemmaTemplate
from tidegauge.checker.core.result.finding_kinds import Finding, Requirement
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import ENOUGH_ASSIGNED
from tidegauge.checker.kafka.machine.assumptions.changed_assumptions import (
    PROTECTED,
    find_changed_assumptions,
)
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.kafka.machine.assumptions.shortcuts import Shortcut, list_shortcuts
from tidegauge.checker.kafka.machine.assumptions.storage_rules import find_properties_on_padding
from tidegauge.checker.kafka.machine.comparison.cells import cells_of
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
from tidegauge.checker.kafka.machine.originals.description import Role, Treatment, Undoing
from tidegauge.checker.kafka.machine.originals.rules import DROPS_REQUEST
from tidegauge.checker.kafka.machine.proofs.history import load_guessed_lemmas
from tidegauge.checker.kafka.machine.proofs.template_values import DISTINCT_BOUNDS
from tidegauge.checker.kafka.machine.proofs.visible import VISIBLE, repeats_acknowledged
from tidegauge.checker.kafka.restrictions.steps import ChangedAssumption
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
from tidegauge.model.language import expr as ex
from tidegauge.model.language import invariant
from tidegauge.model.language.domains import Domain, Part, Range
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.messages.messages import COPIES, networks
from tidegauge.model.language.protocol import Cell, Predicate, Protocol, State, Step

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.examples import Example

#: Longer than any log that a search has, so that two of the largest numbers that it reaches fit together.
_LONG_LOG_SIZE: Final = 16


class MachineEdits:
    """How a copy differs from its original. In the examples, the user has added `offset > 5` to an action."""

    def __init__(self, source: MachineSource) -> None:
        self._source = source
        self._source_diff = source.source_diff()
        # These parts of the interface are only passed on.
        self.as_written = source.as_written
        self.is_policy = source.given_policy is not None
        self.is_edited = self._source_diff.is_edited
        self.leads_to_edit = self._source_diff.leads_to_edit
        self.diff = self._source_diff.diff
        self.locate_largest_number = self._source_diff.locate_largest_number
        self.load_guesses: Callable[[str], list[PredicateFunction]] = load_guessed_lemmas
        self.quote = self._source_diff.quote
        # These files ship with the original to give the copy's check a head start: candidate proofs of recovery, the
        # quantifier instances that its proof needed, and counterexamples to deliberately broken versions.
        self.recovery_proof_file = self._source_diff.original.sketch
        self.instantiations_file = self._source_diff.original.records
        self.recovery_instantiations_file = self._source_diff.original.recovery_records
        self.lagging_replica_runs: Sequence[tuple[str, ...]] = [source.base.lagging_run]
        self.original_name = self._source_diff.original.name
        self.original_file = self._source_diff.original.path
        self.standard_invariants: Sequence[str] = (*source.base.invariants, ENOUGH_ASSIGNED)
        self.declarable_shortcuts: Sequence[str] = [
            shortcut.declaration for shortcut in source.base.shortcuts if shortcut.promise
        ]

    @property
    def _pair(self) -> MachinePair:
        """The staged copy and original. They are staged on first use, since some questions need only the text."""
        return self._source.pair()

    def describe_implementation(self) -> Implementation:
        from tidegauge.checker.kafka.machine.implementation import describe_implementation

        return describe_implementation(self._pair)

    # What is edited

    @property
    def is_unedited(self) -> bool:
        """Whether the copy has exactly the statements of the original, and its formulas at these bounds."""
        return self._source_diff.is_empty and not self._pair.edited_actions

    def actions(self) -> Collection[str]:
        """Return the actions that run an edited line or differ at these bounds. Others may differ at larger ones."""
        pair = self._pair
        return [
            name
            for name in pair.copy.action_named
            if name in pair.edited_actions or self._source_diff.reaches_edit(name)
        ]

    def new_actions(self) -> Collection[str]:
        pair = self._pair
        return [name for name in pair.copy.action_named if name not in pair.original.action_named]

    def unchanged_actions(self) -> Collection[str]:
        """Return the actions that have exactly the original's steps, at these bounds."""
        pair = self._pair
        # The actions with a step that only one of the two has. A missing step does not count as edited.
        differing = {action for action, _ in pair.copy.step_numbers.keys() ^ pair.original.step_numbers.keys()}
        return pair.original.action_named.keys() - pair.edited_actions - differing

    def largest_number(self, with_queues: bool = True) -> int:
        """Return the largest number that the edit brings in, so that the checker can choose bounds above it.

        For example, a new guard `offset > 5` is never true in a short log, so a check there would miss what it does.
        Without `with_queues`, the sizes of queues and of flags do not count.
        """
        standard_bounds = self._source.size
        # Begin with the numbers in the edited text, and the values of the bounds that the user has added.
        numbers = [self._source_diff.largest_number(with_queues)]
        if self._is_lowered:  # its bounds have what the larger numbers of the text are read as
            numbers = [number for number in self._source_diff.edited_numbers if number < LEAST_LOWERED]
        numbers += self._source.added_sizes.values()

        # Add the top of each new variable's range, and of the keys on its path. Ranges that the original has too are
        # skipped, since they grow with the bounds.
        original_domains = {cell.domain.without_none for cell in self._pair.original.cells}
        for cell in self._pair.added_cells:
            domains = (cell.domain, *(getattr(part, "domain", cell.domain) for part in self._list_written_parts(cell)))
            limits = (domain.high for domain in domains if domain.without_none not in original_domains)
            numbers += (limit for limit in limits if with_queues or limit > 1)  # 1 is the limit of a flag or a slot

        # The constants in edited comparisons, which may be computed or come from another file.
        # Staging records each in `_margins`, with its two operands as the first and third item.
        comparisons = (use for sites in self._pair.copy._margins.values() for uses in sites.values() for use in uses)
        for left_side, _, right_side, _ in comparisons:
            constants = (abs(operand.value) for operand in (left_side, right_side) if operand.is_constant)
            # Smaller ones are mostly the bounds.
            numbers += (constant for constant in constants if constant > max(standard_bounds.values()))
        return max(numbers)

    def _list_written_parts(self, cell: Cell) -> list[Part]:
        """Return the parts of the cell's path, without a call's place in its queue, which is no number of the edit."""
        parts = [*cell.path.parts]
        network = networks(self._pair.copy.variables).get(cell.path.names[0])
        if network and (kind := network._kinds[cell.path.names[1]]).is_derived:
            del parts[1 + len(kind.keys)]  # the last key, after the variable and the kind
        return parts

    @property
    def _is_lowered(self) -> bool:
        return any(map(is_reading, self._source.bounds()))

    def choose_lowered_bounds(self) -> dict[str, int]:
        """Return the bounds under which the edit's large numbers are read as small ones, if it has any."""
        if self._is_lowered:
            return {}
        parameters = self._source.added_sizes
        bounds = choose_lowered_bounds(self._source_diff.edited_numbers, parameters)
        if not bounds or self._source_diff.computes_number_from(parameters):
            return {}
        from tidegauge.checker.kafka.machine.loading.large_numbers import has_unwritten_number

        written = frozenset({*self._source_diff.edited_numbers, *parameters.values()})
        return {} if has_unwritten_number(self._source, self._source._definition(), written) else bounds

    def state_recovery(self, encodings: Any, renewals: Collection[str]) -> Any:
        """Return `Recoverability` as a `RecoveryQuestion` about the symbolic form in this `EncodingPair`."""
        from tidegauge.checker.kafka.machine.proofs.recovery_question import QuestionBuilder

        return QuestionBuilder(self._pair, encodings).build(renewals)

    def may_count(self) -> bool:
        """Return whether the edit adds a numeric variable. Even one that no step reads at these bounds counts."""
        cells = (cell for cell in self._pair.added_cells if cell.path.names[-1] != COPIES)
        return any(isinstance(cell.domain.without_none, Range) for cell in cells)

    # Other versions of the copy, for proofs and searches

    def in_any_cluster(self) -> MachineSource | None:
        """Return the copy with an unknown number of brokers, or None if even its original has no proof for that."""
        return replace(self._source, is_any_cluster=True) if self._source_diff.original.has_any_cluster_proof else None

    def with_auxiliaries(self, auxiliaries: Auxiliaries) -> MachineSource:
        """Return the copy with the history variables and auxiliary lemmas that a proof adds."""
        return replace(self._source, auxiliaries=auxiliaries)

    def without_steps_of(self, actions: Collection[str]) -> MachineSource:
        """Return the copy without the steps of these actions, unless they stop a broker.

        Those stay because the assumptions about faults are read off their steps.
        """
        remaining_actions = self._pair.copy.action_named.keys() - actions
        return replace(
            self._source,
            only_actions=frozenset(remaining_actions | self.fault_model().crash_actions() | {*self._source.base.stops}),
        )

    def trusting_unedited(self) -> MachineSource:
        """Return the copy for a search at other bounds, which takes its unedited actions to be the original's."""
        return replace(self._source, unedited_actions=frozenset(self.unchanged_actions()).difference(self.actions()))

    def with_action_at(self, location: SourceLocation) -> Protocol:
        """Stage only the action whose function has this line, or all actions if it is in no action's."""
        owner = self._source_diff.owner_of(location)
        part = replace(self._source, only_actions=frozenset([owner])).as_written()
        return part if owner in part.action_named else self.as_written()

    def with_lossy_messages(self, kinds: Collection[str]) -> MachineSource:
        """Return the copy on a network that also loses these kinds of message."""
        return replace(self._source, lossy_kinds=tuple(kinds))

    def with_one_more_per_pair(self) -> UserSource:
        """Return the copy with room for one more message in each queue between two actors."""
        extra = self._source.bounds().get(EXTRA_PER_PAIR, 0)
        return self._source.with_bounds({EXTRA_PER_PAIR: extra + 1}, self._source.name)

    # Lemmas and history variables, for a proof that has failed

    def reads_history(self) -> bool:
        """Whether the user's own lemmas or definitions mention history variables, so that a proof must add those."""
        return self._source.reads_history

    def can_use_history(self) -> bool:
        """Whether history variables exist for this original, have new state to explain, and clash with no name."""
        pair = self._pair
        return (
            pair.base.has_epoch_history and bool(pair.added_cells) and VARIABLES.keys().isdisjoint(pair.copy.variables)
        )

    def lemma_templates(self, is_extended: bool = False, wants_record_facts: bool = False) -> list[LemmaTemplate]:
        """Return what lemmas may be guessed about, such as each new kind of message."""
        from tidegauge.checker.kafka.machine.proofs.lemma_templates import LemmaTemplates

        source = self._source
        mechanisms = build_lemma_mechanisms(self._pair, source.auxiliaries)
        types = self._find_distinct_types()
        return [*LemmaTemplates(self._pair, types, source.protocol(), mechanisms, is_extended, wants_record_facts)]

    def copies_records(self) -> bool:
        """Whether a new variable or message holds a record."""
        from tidegauge.checker.kafka.machine.proofs.lemma_templates import copies_records

        return copies_records(self._pair, self._find_distinct_types())

    def _find_distinct_types(self) -> Mapping[str, Domain]:
        """Return the variables' types at bounds at which epochs, offsets and record ids have different ranges."""
        from tidegauge.checker.kafka.machine.loading.symbolic import unstaged_copy

        return unstaged_copy(self._source, DISTINCT_BOUNDS).variables

    def terms_in(self, lemma: str) -> list[str]:
        """Return the helpers that a lemma calls, such as `electable`. If it fails, the user may redefine those."""
        return terms_in(self._pair, self._source.protocol(), lemma)

    def plain_history(self) -> Expr:
        """Return the condition under which a report can leave out `visible`, since `acknowledged` says the same.

        Proofs add that variable, which has the record that was first committed at each offset.
        """
        return repeats_acknowledged(self._source.protocol())

    def history(self, _state: State, /) -> Mapping[str, str]:
        """Return what a report calls each variable that proofs add."""
        names = {VISIBLE: "first committed"}
        return names | VARIABLES if self._source.auxiliaries.has_history else names

    # What a pass may hide

    def fault_model(self) -> FaultModel:
        """Return what the copy assumes of crashes, the disk and the network."""
        return FaultModel(self._pair)

    def assumption_changes(self) -> Iterator[ChangedAssumption]:
        """Return the edits that could make a pass misleading, at these bounds."""
        source = replace(self._source, auxiliaries=self._source.auxiliaries._replace(guesses=""))  # they change no step
        return iter(_cached_changed_assumptions(source, source._definition()))

    def _find_changed_assumptions(self) -> Iterator[ChangedAssumption]:
        """Yield the edits that change what a verdict means, and the edits that use what their actor cannot know."""
        from tidegauge.checker.kafka.machine.assumptions.locality import find_non_local_uses
        from tidegauge.checker.kafka.machine.assumptions.party_rules import PartyRules

        yield from find_changed_assumptions(self._pair, self._source_diff)
        yield from find_non_local_uses(PartyRules, self._pair, self._source_diff)
        yield from self._find_padding_in_properties()
        # `per_pair` limits how many messages can be in flight from one sender to one receiver.
        if self.fault_model().per_pair():
            # A loss is also looked for with room for one more message between two actors, so check the edits there too.
            # With room for only one, to take a message back and send another looks just like sending.
            edited_actions = frozenset(self.actions())
            with_room = replace(cast("MachineSource", self.with_one_more_per_pair()), only_actions=edited_actions)
            for finding in find_non_local_uses(PartyRules, with_room.pair(), self._source_diff, has_spare_slot=True):
                yield finding._replace(step=None)  # its cells have other numbers, so it can give no example

    def _find_padding_in_properties(self) -> Iterator[ChangedAssumption]:
        """Test the file's own properties at these bounds, and in logs that are longer than its numbers add up to."""
        source = self._source
        if source.base.list_variables(Role.LOG_START) and list_own_properties(self._pair.copy, source.base):
            yield from find_properties_on_padding(self._pair.copy, source.base)
            bounds = self.choose_lowered_bounds() | dict.fromkeys(("log_size", "records"), _LONG_LOG_SIZE)
            larger = cast("MachineSource", source.with_bounds(bounds, source.name))
            yield from find_properties_on_padding(larger.stage_properties(), source.base)

    def analyse_ownership(self, system: Any, is_impossible: Any) -> Callable[..., Iterator[Requirement]]:
        """Return a function that tells which requirements a step of the symbolic `system` may break at some size."""
        from tidegauge.checker.kafka.machine.assumptions.ownership import Ownership

        return Ownership(self._pair, system, is_impossible).list_unsettled

    def changed_assumption(self, system: Any, original: Any) -> str:
        """Say why a proof does not carry over to other clusters, or return "" if crashes are no obstacle to that.

        An edited crash guard `len(recovering) < 2` equals the original's with min ISR 2, but assumes more with 3. The
        text follows "The proof is for one cluster: ".
        """
        from tidegauge.checker.kafka.machine.assumptions.crash_guard import has_original_guard

        fault_model = self.fault_model()
        if fault_model.has_original_assumption() and not has_original_guard(
            system, original, fault_model.crash_actions(), self._source.base.crashes
        ):
            return "in others, the condition on recovering in lose_power, or in another crash, may not be Kafka's."
        return ""

    def list_shortcuts(self) -> Iterator[Shortcut]:
        """Yield the checks that the copy neither erases a valid ISR request nor reads an erased announcement."""
        from tidegauge.checker.kafka.restrictions.steps import find_broken_assumptions

        findings = self.assumption_changes() if _may_drop_request(self._source, self._pair) else ()
        candidates = (finding for finding in findings if finding.variable == "replicas.proposal")
        suspects = [
            difference.action
            for difference in find_broken_assumptions(self._pair.copy, candidates)
            if difference.rule == DROPS_REQUEST
        ]
        return list_shortcuts(self._pair, suspects, is_edited=not self.is_unedited)

    def list_undoings(self, further_properties: Iterable[Predicate] = ()) -> list[Undoing]:
        """Return the shortcuts without which this copy must be checked too, with any properties from other files."""
        return [*list_undoings(self._pair, further_properties)]

    def list_provable_undoings(
        self, properties: Iterable[Predicate], edited_actions: Collection[str], needed: Collection[Treatment] = ()
    ) -> list[Undoing]:
        return list_provable_undoings(self._pair, properties, edited_actions, needed)

    def find_needed_undoings(self, system: Any, invariants: Any, edited_actions: Collection[str]) -> list[Treatment]:
        """Return the shortcuts on which this symbolic form and these formulas depend."""
        from tidegauge.checker.kafka.machine.harsher.larger_sizes import find_needed_undoings

        return [*find_needed_undoings(self._pair, system, invariants, edited_actions)]

    def add_faults(self, variant: Protocol, undone: Collection[str]) -> Protocol:
        return add_proved_faults(self._pair, variant, undone)

    def stage_faults_of(self, actions: Collection[str], undone: Collection[str]) -> tuple[Protocol, Sequence[Step]]:
        """Stage only these actions, and return that protocol with the steps of the faults that stem from them."""
        others = frozenset(self._source.base.actions).difference(actions)
        source = replace(self._source, only_actions=frozenset(actions), unedited_actions=others)
        variant = source.protocol()
        faults = add_proved_faults(source.pair(), variant, undone).steps[len(variant.steps) :]
        return variant, [fault for fault in faults if fault.action.startswith((*actions,))]

    def find_unchecked_parts(self, further_properties: Iterable[Predicate]) -> Iterator[Finding]:
        """Yield each message that lacks an end, and each unchecked shortcut that an edit or a property touches."""
        from tidegauge.checker.kafka.machine.harsher.unchecked import (
            find_erased_reads,
            find_touched_shortcuts,
            find_unnamed_ends,
        )

        if self.is_policy:
            return
        yield from find_erased_reads(self._pair, further_properties)
        if self.is_unedited:
            return
        yield from find_unnamed_ends(self._pair, self._source_diff)
        yield from find_touched_shortcuts(self._pair, self._source_diff)

    def watch_stability(self, variant: Protocol, excused_actions: Collection[str]) -> Protocol | None:
        """Return the variant with the one invariant that a recovered partition stays so, or None if that is proved."""
        from tidegauge.checker.kafka.machine.assumptions.stability import watch_stability

        return watch_stability(self._pair, variant, excused_actions)

    def find_blocking_states(self, action: str, needs_effect: bool, elects: bool) -> Expr:
        """Return the states in which the copy lacks one of the original's steps of this action, or its effect.

        If the action `elects`, the states without a spare epoch are left out.
        """
        pair = self._pair
        twins = (twin for twin in pair.twins() if twin.action == action)
        is_blocked = ex.disjunction(pair.find_blocking_states(twin, needs_effect) for twin in twins)
        (next_epoch,) = cells_of(pair.copy, "next_epoch")
        has_spare_epoch = ex.less(next_epoch.read(), ex.constant(next_epoch.domain.high))
        return ex.conjunction((is_blocked, has_spare_epoch if elects else ex.TRUE))

    def state_spare_epoch(self, system: Any) -> Any:
        """Return the formula that a state of this symbolic form has a spare epoch."""
        from tidegauge.checker.core.prove.all_sizes import formulas as f

        next_epoch = system.before["next_epoch"]
        _, end = system.limits[next_epoch.value]
        return f.less(f.add(next_epoch, f.constant(1)), end)

    def is_dismissible(self, action: str, rule: str, is_provisional: bool) -> bool:
        """Return whether lemmas may dismiss a `ChangedAssumption`: it is about one state, and can be proved away."""
        if rule in (PROTECTED, ELECTION):  # a crash is compared where the original's guard is false too
            return action not in self._source.base.crashes
        if rule == DROPS_REQUEST:  # `list_shortcuts` has the last word on this
            return is_provisional
        return self.get_step_rule(rule) is not None

    def find_breaching_states(self, action: str, rule: str, variable: str) -> Expr:
        """Return the states of all such findings."""
        return ex.disjunction(
            finding.states
            for finding in self.assumption_changes()
            if (finding.action, finding.rule, finding.variable) == (action, rule, variable)
        )

    def get_step_rule(self, rule: str) -> PredicateFunction | None:
        """Return a dismissible rule as an invariant of steps, or None if it asks for the original's effect."""
        return next((invariant(function) for function in self._source.base.rules if function.__name__ == rule), None)

    def describe_example(self, action: str, rule: str, variable: str, place: SourceLocation | None) -> Example | None:
        """Return sentences on a state in which this restriction occurs, or None if there is none at these bounds."""
        from tidegauge.checker.kafka.machine.examples import ExampleFinder

        finder = ExampleFinder(self._pair, self._source_diff, self._source.protocol())
        return finder.describe_example(action, rule, variable, place, self.assumption_changes())

    def affects_assumptions(self, variable: str) -> bool:
        """Whether a verdict's meaning rests on this variable, as it does on `acknowledged`."""
        return variable in (*self._source.base.history, *self._source.base.protections)

    def list_property_names(self) -> Collection[str]:
        """Return the names of the file's invariants, witnesses and goals, which a `ChangedAssumption` can name too."""
        return [predicate.name for predicate in list_own_properties(self._pair.copy, self._source.base)]

    def variables(self) -> Collection[str]:
        """Return the names that a spec may write as `ACTION:NAME` under `restricts`, to accept a finding.

        Besides variables, `MERGED_REQUEST` accepts that a new action is a request and its response in one step.
        """
        causes = MERGED_REQUEST, ELECTION, CONTROLLER_STATE, THIRD_PARTY, UNDOES_RECOVERY, DELETED_ENTRIES
        return dict.fromkeys((*map(declared_name, self._pair.copy.cells), *causes))

    # Which edit to blame

    def responsible_edit(self, action: str, location: SourceLocation | None) -> SourceLocation:
        """Return the edited line to blame for a difference that shows at this line of the action."""
        return self._source_diff.blame_line(action, [location])

    def crash_line(self) -> SourceLocation:
        """Return the edited line to blame when the copy rules out a crash."""
        return self.responsible_edit(self._source.base.crashes[0], None)

    def find_deviations(self, steps: Sequence[Step], states: Sequence[State]) -> Iterator[Deviation]:
        """Yield each edit by which a step of a trace departs from the original."""
        return find_deviations(self._pair, self._source_diff, steps, states)

    def quote_cuts(self, steps: Sequence[Step], states: Sequence[State]) -> dict[int, list[str]]:
        """Return the paragraphs that show how lost messages have cut steps of a trace, by the step's number."""
        is_cut_by_rule = Treatment.LOSE_MESSAGES in self._source.undone
        return quote_cuts(self._pair, self._source_diff, steps, states) if is_cut_by_rule else {}

    def removed_actions_enabled_in(self, state: State) -> list[str]:
        """Return the actions that the copy has removed, and that the original could take in this state."""
        pair = self._pair
        removed_steps = (step for step in pair.twins() if step.action not in pair.copy.action_named)
        return [*dict.fromkeys(step.action for step in removed_steps if evaluate(step.enabled, state))]


@lru_cache(maxsize=16)
def _cached_changed_assumptions(source: MachineSource, _function: object) -> list[ChangedAssumption]:
    """Cache the findings, since both a proof and the report ask. `_function` is in the key: an edit gives another."""
    return [*MachineEdits(source)._find_changed_assumptions()]


@lru_cache(maxsize=4)
def _may_drop_request(source: MachineSource, pair: MachinePair) -> bool:
    """Test one rule alone, which spares most designs the costly checks of what their actors know."""
    from tidegauge.checker.kafka.restrictions.steps import find_broken_assumptions

    findings = find_changed_assumptions(pair, source.source_diff())
    return any(find_broken_assumptions(pair.copy, (finding for finding in findings if finding.rule == DROPS_REQUEST)))
