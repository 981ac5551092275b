"""Checks that a proof for all sizes does not succeed merely because the user's edit switches behaviour off.

A user edits a copy of a shipped Kafka model (the original). An edit that forbids runs makes the invariants easier to
keep, so the report lists what it forbids, as assumptions. But that list is made at small fixed sizes. The new guard
`len(own.isr) <= 3` forbids nothing with three replicas, yet a proof for any number of replicas would rely on it. This
module finds such unreported assumptions after a proof. It is trusted: nothing checks its answer.

`find_blocked_actions` asks a solver whether the edit simulates the original: wherever an original step can run, the
edited step must be able to run too. Ownership settles the other requirements for many steps. The rest can be checked
only at fixed sizes, whose silence counts if they reach every number and every path condition of the step. If the
report's sizes do not, further sizes and clusters are compared. If no affordable one does, the requirement is open.

A `System` is a model as formulas in which the sizes are unknowns. Each of its steps has `arguments`, a `guard` that
says when it can run, and the next state `after`. In a formula, a `CELL` reads the state, a `BOUND` is an unknown size,
and a `VARIABLE` is a parameter or is quantified.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, partial
from itertools import chain, product
from typing import TYPE_CHECKING, Any, Final, cast

from tidegauge.checker.base.text import listed
from tidegauge.checker.checks.checklist import COMPARING
from tidegauge.checker.checks.diagnostics import ClusterAssumption
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.audit import LARGEST_CONSTANT
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.lowering import domain_limits, trees_equal
from tidegauge.checker.core.prove.all_sizes.proof import Induction
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.core.prove.all_sizes.trees import LENGTH, Tree, leaves
from tidegauge.checker.core.result.difference import BLOCKS, REMOVES, Difference, Key
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.finding_kinds import (
    COMPARED_REQUIREMENTS,
    Finding,
    FindingKind,
    Requirement,
    leave_open,
)
from tidegauge.checker.core.result.meaning import cluster_text, scope_text
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.differences.edited_steps import EditedSteps, stage_edited_actions
from tidegauge.checker.kafka.lowered import lower_for_requirements
from tidegauge.checker.review.comparison.breaching_states import get_step_rule
from tidegauge.checker.review.comparison.design import describe_assumptions, design_of, find_further_assumptions
from tidegauge.checker.review.comparison.dismissals import (
    Dismissible,
    add_guesses,
    list_dismissible,
    may_be_excluded,
)
from tidegauge.checker.review.comparison.ownership import Ownership
from tidegauge.checker.review.disk.crash_guard import has_other_limit_on_crashes
from tidegauge.checker.review.scopes import raise_bounds_above_constants
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import START
from tidegauge.checker.spec.lowered_bounds import is_reading
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.model.language.calls.roles import get_written_name
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND

if TYPE_CHECKING:
    from tidegauge.checker.checks.machine import MachineCheck

#: The solver's budget for one step. What it does not show within that counts as a difference.
_SOLVER_BUDGET: Final = 1_000_000
#: The most replicas with which the edit is compared.
_MAX_REPLICAS: Final = 5


class AssumptionCheck:
    """The comparison of an edited machine with its original, over all the sizes that one proof covers.

    `encodings` has the edited machine twice: as a `system` with unknown sizes, and as a `protocol` at small sizes.
    """

    def __init__(self, check: MachineCheck, encodings: EncodingPair, unedited_actions: Collection[str]) -> None:
        self._check = check
        self._encodings = encodings
        self._unedited_actions = unedited_actions
        self._edited_actions = [action for action in encodings.system.actions if action.name not in unedited_actions]
        self._reported_assumptions: dict[Key, str] = {}
        if self._edited_actions:
            with check.clock.phase(COMPARING):
                # The report's own comparison raises the bounds above the constants in the actions, so do the same.
                reported_spec = raise_bounds_above_constants(check.spec, check.symbolic_bounds)
                self._reported_assumptions = describe_assumptions(reported_spec)
                self._tested_sizes = [reported_spec.all_bounds()]

    def _match_clusters(self, spec: Spec) -> Spec:
        """Return the spec for any cluster, if that is what the proof covers."""
        source = get_edits(spec).in_any_cluster() if self._encodings.system.is_parameterized else spec.protocol_source
        assert source is not None
        return replace(spec, protocol_source=source)

    @cached_property
    def _steps(self) -> EditedSteps:
        spec = self._match_clusters(self._check.spec)
        return EditedSteps(spec, self._encodings.system, self._check.fixed_bounds, self._unedited_actions)

    @cached_property
    def _lowered_steps(self) -> EditedSteps | None:
        """The steps with lowered numbers, if that copy may stand in for the real numbers."""
        if not (lowered_spec := lower_for_requirements(self._check.spec)):
            return None
        spec = self._match_clusters(lowered_spec)
        selection = self._check.fixed_bounds, self._unedited_actions
        return EditedSteps(spec, stage_edited_actions(spec, *selection), *selection)

    @cached_property
    def _reported_effects(self) -> dict[str, list[str]]:
        """For each action, the variables on which the report says that it has another effect."""
        return design_of(self._check.spec, any_size=self._check.symbolic_bounds).effects

    def find_blocked_actions(self) -> list[str]:
        """Return the actions that the edit may block or weaken at some size, beyond what the report already says."""
        if not self._edited_actions:
            return []
        prover = None
        reported_actions = {key.action for key in self._reported_assumptions if key.kind in (BLOCKS, REMOVES)}
        blocked_actions: list[str] = []
        with self._check.clock.phase(COMPARING):
            # A step has a case for each way in which its replica arguments may be equal to each other.
            for original_step in (case for step in self._steps.original.steps for case in step.cases()):
                if original_step.action.name in blocked_actions:
                    continue
                is_simulated = self._simulation_formula(original_step, original_step.action.name in reported_actions)
                # The guard implies it, without a solver.
                if {*f.conjuncts(is_simulated)} <= {*f.conjuncts(original_step.guard)}:
                    continue
                # The prover gets no lemmas, so the simulation must hold in unreachable states too.
                prover = prover or Induction(self._encodings, SolverContext(budget=_SOLVER_BUDGET), (), symmetry=False)
                if not prover.step_implies_guard(original_step, is_simulated):
                    blocked_actions.append(original_step.action.name)
        return blocked_actions

    def note_excluded(self, induction: Induction, scope: Scope) -> None:
        """Note each reported restriction that the claims of this finished proof rule out."""
        check = self._check
        spec = add_guesses(check.spec, check.auxiliaries)
        for restriction in list_dismissible(check.spec, self._reported_assumptions):
            with suppress(*BOUNDS_ERRORS), check.clock.phase(COMPARING), solver_tuning():
                # Most restrictions are real, which SAT shows far sooner.
                if may_be_excluded(spec, restriction) and self._is_excluded(induction, restriction):
                    check.note_proved(restriction.key.question, scope)

    def _is_excluded(self, induction: Induction, restriction: Dismissible) -> bool:
        edits = self._check.edits
        key = restriction.key
        if restriction.is_blocking:
            premise = _state_spare_epoch(self._encodings.system) if restriction.elects else f.TRUE
            steps = (step for step in self._steps.original.steps if step.action.name == key.action)
            return all(
                induction.follows_in_step(
                    case, premise, self._simulation_formula(case, False, restriction.needs_effect)
                )
                for step in steps
                for case in step.cases()
            )
        twins = [(step, twin) for step, twin in self._steps.twins.items() if step.action.name == key.action]
        if not twins:
            return False
        rule = get_step_rule(edits.source.base, key.rule)
        if rule is None:
            return all(
                twin
                and induction.follows_in_step(step, twin.guard, self._same_effects_formula(step, twin, [key.variable]))
                for step, twin in twins
            )
        # No step is blamed for a rule where it does what the original's does.
        return all(
            twin
            and induction.follows_in_step(
                step, f.TRUE, f.and_(twin.guard, self._same_effects_formula(step, twin, edits.variables()))
            )
            for step, twin in twins
        ) or induction.proves_rule(key.action, rule, exemption=rule)  # that exempts only steps which keep the rule

    def _simulation_formula(self, original_step: Step, is_reported: bool, needs_effect: bool = False) -> Formula:
        """Return the formula that some edited step can run in place of the original's step, with the same effects.

        An action that is reported as blocked need not run. If the edit lacks the action and that is not reported, the
        action was renamed, so any new action may take its place. With `needs_effect`, the edited step may leave the
        original's variables as they are only if the original's step does.
        """
        action_names = {original_step.action.name}
        if original_step.action.name not in self._encodings.protocol.action_named and not is_reported:
            action_names = {action.name for action in self._edited_actions} - {
                action.name for action in self._steps.original.actions
            }
        enabled = []  # for each matching step, the formula that it is enabled
        enabled_and_equal = []  # and the formula that it also has the same effects
        for step in self._encodings.system.steps:
            if step.action.name in action_names and _accepts_arguments_of(step, original_step):
                pairs = zip(step.arguments, original_step.arguments, strict=False)
                # Put the original's arguments in place of the step's variables.
                edited_step = step.with_arguments(
                    {
                        variable: cast("Formula", argument)
                        for variable, argument in pairs
                        if isinstance(variable, Formula)
                    }
                )
                enabled.append(_quantify_extra_parameters(edited_step.guard, edited_step, original_step))
                simulates = f.and_(edited_step.guard, self._same_effects_formula(edited_step, original_step))
                if needs_effect:
                    is_no_op = partial(trees_equal, self._steps.original.record, self._steps.original.before)
                    simulates = f.and_(simulates, f.implies(is_no_op(edited_step.after), is_no_op(original_step.after)))
                enabled_and_equal.append(_quantify_extra_parameters(simulates, edited_step, original_step))
        if not is_reported:
            return f.or_(*enabled_and_equal)
        # The report admits that the action is blocked, so demand equal effects only where it still runs. If no effect
        # differs, the two lists are equal, and the solver is spared.
        return f.TRUE if enabled == enabled_and_equal else f.implies(f.or_(*enabled), f.or_(*enabled_and_equal))

    def _same_effects_formula(
        self, edited_step: Step, original_step: Step, reported_variables: Collection[str] = ()
    ) -> Formula:
        """Return the formula that the steps have no unreported difference in a variable that could hide a violation.

        The `reported_variables` are compared whatever is reported. A next state is a tree of variables,
        fields and indices, whose leaves are formulas.
        """
        action = original_step.action.name
        is_renamed = edited_step.action.name != action
        compares_all = is_renamed or self._encodings.protocol.action_named[action]._is_fault
        edited_values = dict(leaves(edited_step.after))
        base = self._check.edits.source.base

        def merge_edited_values(original: Tree, path: tuple[Any, ...]) -> Tree:
            """Return the original's next state, with the edited step's value in each relevant leaf."""
            if not isinstance(original, Formula):
                return {key: merge_edited_values(part, (*path, key)) for key, part in original.items()}
            fields = [segment for segment in path if isinstance(segment, str) and segment != LENGTH]
            variable = ".".join(fields[:2])  # such as `replicas.log`
            leaf = edited_values.get(path, original)
            # Every variable counts in a crash or a renamed action. Other actions may change their effects, except on
            # variables that give the verdict its meaning, such as the record of acknowledged writes.
            is_relevant = compares_all or variable in (*base.history, *base.protections)
            if variable in reported_variables:
                return leaf
            # If the edit has turned a Boolean into a number, say, no equation can relate the two, so none is tested.
            if leaf is original or leaf.sort != original.sort or not is_relevant:
                return original
            return original if variable in self._reported_effects.get(action, ()) else leaf

        # The merged state equals the original's exactly if the two steps agree on all that counts.
        return trees_equal(
            self._steps.original.record, original_step.after, merge_edited_values(original_step.after, ())
        )

    def list_findings(self) -> Iterator[Difference | Finding | ClusterAssumption]:
        """Yield what the edit assumes beyond the report, what stays open, and how each requirement was checked.

        A `ClusterAssumption` says that the edit assumes more in another cluster. It voids a proof for any cluster.
        """
        notes = dict.fromkeys(COMPARED_REQUIREMENTS, "The comparison of steps is a proof.")
        if self._edited_actions:
            with self._check.clock.phase(COMPARING):
                unsettled = self._find_unsettled_steps()
                findings = [*self._test_at_fixed_sizes(unsettled), *self._find_erased_paths()]
            yield from (*findings, *self._describe_blocked_actions())
            sizes = listed([scope_text(bounds.items()) for bounds in self._tested_sizes])
            for requirement in notes:
                names = (get_written_name(step.action.name) for step in unsettled if requirement in unsettled[step])
                if actions := [*dict.fromkeys(names)]:
                    notes[requirement] = f"For {listed(actions)}, the comparison is only a test {sizes}."
        yield from (Finding(FindingKind.CHECKED, note, requirement) for requirement, note in notes.items())

    def _describe_blocked_actions(self) -> Iterator[Finding | ClusterAssumption]:
        edits = self._check.edits
        actions = self.find_blocked_actions()
        if not self._encodings.system.is_parameterized:
            for action in actions:
                problem = f"At some larger size, the edit may block or weaken {action}. That can hide a loss."
                caveat = leave_open([Requirement.RESTRICTIONS], action, problem, edits.responsible_edit(action, None))
                yield caveat._replace(kind=FindingKind.LARGER_BOUNDS)
        elif actions:
            yield ClusterAssumption(f"in others, the edit may block or weaken {listed(actions)}.")
        elif has_other_limit_on_crashes(edits, self._encodings.system, self._steps.original):
            yield ClusterAssumption(
                "in others, the condition on recovering in lose_power, or in another crash, may not be Kafka's."
            )

    def _find_unsettled_steps(self) -> dict[Step, list[Requirement]]:
        """Return the edited steps that ownership does not settle, each with the requirements that it may break."""
        steps = self._steps
        edits = self._check.edits
        if edits.unreviewable:
            return {step: [*COMPARED_REQUIREMENTS] for step in steps.twins}
        ownership = Ownership(edits.pair, self._encodings.system, steps.paths.is_impossible)
        requirements = {
            step: [*ownership.list_unsettled(step, twin, steps.original.changes(twin) if twin else {})]
            for step, twin in steps.twins.items()
        }
        return {step: names for step, names in requirements.items() if names}

    def _test_at_fixed_sizes(
        self, unsettled: dict[Step, list[Requirement]]
    ) -> Iterator[Difference | Finding | ClusterAssumption]:
        """Compare the edit with the original at each further size that reaches another path of these steps."""
        edits = self._check.edits
        lowered = self._lowered_steps if unsettled and any(map(is_reading, self._tested_sizes[0])) else None
        too_large = [step for step in unsettled if step.action.largest[0] > LARGEST_CONSTANT and not lowered]
        others = [step for step in unsettled if step not in too_large]
        unreached = self._steps.find_unreached_paths(others, self._tested_sizes[0], lowered)
        crashes = edits.fault_model().crash_actions() & {action.name for action in self._steps.original.actions}
        for sizes in self._generate_sizes():
            if not unreached:
                break
            # The original lets fewer than min ISR replicas crash at once, so with 1 it has no crash to compare with.
            skipped_actions = {*self._unedited_actions}
            if sizes[MIN_ISR_BOUND] == 1:
                skipped_actions |= crashes
            remaining = (lowered or self._steps).paths.select_unreached(unreached, sizes)
            remaining |= {step: paths for step, paths in unreached.items() if step.action.name in skipped_actions}
            if remaining != unreached:
                try:
                    yield from self._compare_at(sizes, skipped_actions)
                except BOUNDS_ERRORS:
                    break
                self._tested_sizes.append(sizes)
                unreached = remaining
        for step in (*too_large, *unreached):
            action = step.action
            name = START if action is self._encodings.system.actions[0] else get_written_name(action.name)
            problem = f"No size that was checked reaches all of {name}, so it may do what no real broker can."
            yield leave_open(unsettled[step], name, problem, edits.responsible_edit(action.name, action.largest[1]))

    def _find_erased_paths(self) -> Iterator[Finding]:
        """Leave open what rests on searches of the lowered copy, if that copy lacks a case of the real design."""
        check = self._check
        if check.lowered and self._lowered_steps:
            all_sizes = chain([check.lowered.spec_for_paths.all_bounds()], self._generate_sizes())
            steps = self._steps.list_erased_steps(self._lowered_steps, all_sizes)
            for action in {step.action.name: step.action for step in steps}.values():
                name = START if action is self._encodings.system.actions[0] else get_written_name(action.name)
                problem = f"Lowering the numbers removes a case of {name}, so no search has tried that case."
                line = check.edits.responsible_edit(action.name, action.largest[1])
                yield leave_open([Requirement.SHORTCUTS, Requirement.CLUSTERS], name, problem, line)

    def _generate_sizes(self) -> Iterator[dict[str, int]]:
        """Yield the sizes at which to look for a path: those of the spec's cluster first, and then the cheapest."""
        check = self._check
        # The sizes are the spec's, but any lowered numbers are those of the first comparison.
        own_bounds = self._tested_sizes[0] | {name: check.spec.all_bounds()[name] for name in check.symbolic_bounds}
        clusters = [tuple(own_bounds[name] for name in CLUSTER)]
        if self._encodings.system.is_parameterized:
            clusters += ((count, min_isr) for count in range(1, _MAX_REPLICAS + 1) for min_isr in range(count, 0, -1))
        lengths = [{}, *check.bounds_table.for_thresholds(check.symbolic_bounds)]
        for bounds, cluster in (*product(lengths, clusters[:1]), *product(lengths, clusters[1:])):
            yield {**own_bounds, **bounds, **dict(zip(CLUSTER, cluster, strict=True))}

    def _compare_at(
        self, sizes: dict[str, int], skipped_actions: Collection[str]
    ) -> Iterator[Difference | Finding | ClusterAssumption]:
        """Yield the edit's assumptions at these sizes that the report lacks."""
        spec = self._check.spec
        # Build the model without the skipped actions, which is quicker.
        partial_spec = replace(spec, protocol_source=self._check.edits.without_steps_of(skipped_actions))
        assumptions = describe_assumptions(partial_spec._resized(sizes), skipped_actions)
        sentence = next(
            (sentence for key, sentence in assumptions.items() if key not in self._reported_assumptions), None
        )
        cluster = [sizes[name] for name in CLUSTER]
        if sentence and cluster == [spec.all_bounds()[name] for name in CLUSTER]:
            yield from find_further_assumptions(spec._resized(sizes), self._reported_assumptions)
            self._reported_assumptions |= assumptions
        elif sentence:
            yield ClusterAssumption(f"with {cluster_text(*cluster)}, it would need a further declaration. {sentence}")


def _quantify_extra_parameters(formula: Formula, edited_step: Step, original_step: Step) -> Formula:
    """Quantify a formula existentially over the parameters that the edit has added to a step.

    The solver does not try sums as values. So the sums that the original assigns are spelled out as likely arguments,
    such as `high_watermark + 1` for the end of a commit of several records.
    """
    shared_count = len(original_step.arguments)
    assigned_terms = f.walk(leaf for _, leaf in leaves(original_step.after))
    # A sum with free variables belongs under a quantifier, and cannot serve as an argument.
    sums = [term for term in assigned_terms if term.kind is f.ADD and not term.free]
    for parameter, variable in zip(
        edited_step.action.parameters[shared_count:], edited_step.arguments[shared_count:], strict=True
    ):
        if isinstance(variable, Formula):
            # A variable that ranges up to the number of replicas is a replica, for which a sum makes no sense.
            _identifier, upper_bound_name = variable.value
            is_number = upper_bound_name != REPLICAS_BOUND
            # A sum needs no range check here, since the guard keeps it in range.
            likely_instances = (f.substitute(formula, variable, term) for term in sums if is_number)
            # "For some value" is written as "not false for all values".
            for_none = f.bind(f.ALL, variable, *domain_limits(parameter.domain), f.negate(formula))
            formula = f.or_(*likely_instances, f.negate(for_none))
    return formula


def _accepts_arguments_of(step: Step, original_step: Step) -> bool:
    """Return whether the step can take the original step's arguments, as far as both have parameters."""
    for index, (argument, original_argument) in enumerate(zip(step.arguments, original_step.arguments, strict=False)):
        if step.action.parameters[index].domain.sort != original_step.action.parameters[index].domain.sort:
            return False
        # An `int` is a fixed argument, which only matches itself.
        if argument != original_argument and (isinstance(argument, int) or isinstance(original_argument, int)):
            return False
    return True


def _state_spare_epoch(system: System) -> Formula:
    next_epoch = cast("Formula", system.before["next_epoch"])
    _, end = system.limits[next_epoch.value]
    return f.less(f.add(next_epoch, f.constant(1)), end)
