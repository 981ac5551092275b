"""Completes a machine with what the checker needs to prove and explain it.

The user's file stays short by leaving out Kafka's lemmas, its fairness (which actions must eventually run) and the
sentences for traces. The description of its original, `pair.base`, has those. For example, a user edits
`advance_high_watermark` and weakens `Durability`. The result has the edited action, but Kafka's own `Durability` and
lemmas, and a warning that says so.

`as_variant` builds that result, and `with_claims` is a cheaper version for induction alone. If a proof fails,
`list_lemma_variants` offers other lemmas, and `terms_in` names the helper functions of a lemma (its terms) that the
user could redefine.

`adding(protocol, functions, mechanisms)` states Python functions about a protocol's variables, with these keyword
arguments. `auxiliaries` are extra variables and lemmas that only a proof uses.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import groupby
from typing import Any, Final, TypeVar, cast

from tidegauge.checker.core.prove.guesses import Auxiliaries
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import list_assignment_invariants, stage_assignment
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.kafka.machine.comparison.cells import cells_of
from tidegauge.checker.kafka.machine.comparison.edited_invariants import list_edited_invariants
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.harsher.undoing import undo_shortcuts
from tidegauge.checker.kafka.machine.loading.claims import (
    build_mechanisms,
    describe_variables,
    list_lemmas,
    list_main_claims,
    list_spare_lemmas,
)
from tidegauge.checker.kafka.machine.loading.cut_text import describe_cut
from tidegauge.checker.kafka.machine.loading.sentences import INVARIANT_PARTS, describe_edited_step, name_participants
from tidegauge.checker.kafka.machine.originals.description import MACHINE_POLICY, MAIN_WITNESS, Original, Treatment
from tidegauge.checker.kafka.machine.proofs.history import auxiliary_lemmas, with_history
from tidegauge.checker.kafka.machine.proofs.visible import VISIBLE, make_record_domain, with_visible
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.internal.seen import Caution
from tidegauge.model.kafka.display.epoch_lookup import with_lookup
from tidegauge.model.kafka.display.lanes import lanes
from tidegauge.model.kafka.display.network import in_flight
from tidegauge.model.kafka.display.shipped import hide_custom_variables
from tidegauge.model.kafka.display.whereabouts import whereabouts
from tidegauge.model.kafka.layout import SELECTED, view_state
from tidegauge.model.kafka.lemmas.crashes import one_candidate_is_intact, stopped_brokers_are_recovering
from tidegauge.model.kafka.lemmas.restated import MAY_LACK, TERMS, Terms
from tidegauge.model.kafka.lemmas.terms import Rules
from tidegauge.model.kafka.lemmas.variants import FURTHER, readings
from tidegauge.model.kafka.properties import describe_crash_limit, record_acknowledged
from tidegauge.model.kafka.recovery.recoverability import with_recoverability
from tidegauge.model.language import any_of
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import StepRole, get_written_name
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.parts import Fairness
from tidegauge.model.language.protocol import Action, Cell, Predicate, Protocol, Step
from tidegauge.model.language.recovery import RECOVERABILITY, RecoveryCondition
from tidegauge.model.language.staging.functions import adding
from tidegauge.model.language.staging.step_invariants import over_steps

#: What the name of a lemma gains in its weaker form.
WEAKENED: Final = " (weakened)"

_PredicateT = TypeVar("_PredicateT", bound=Predicate)


def as_variant(
    pair: MachinePair,
    location: SourceLocation | None,
    source_diff: SourceDiff,
    auxiliaries: Auxiliaries,
    undone: Sequence[str] = (),
) -> Protocol:
    """Return the copy as a variant of Kafka. Unless shortcuts are `undone`, its steps do what they did.

    A property that has the name of one of Kafka's is replaced by that, so that an edit cannot weaken it.
    """
    if VISIBLE in pair.copy.variables:
        raise ModelError(f"{VISIBLE} is the name of a variable that proofs add", where=location, instead="Rename yours")
    stage_assignment(pair)  # this refuses a term that reads what it must not
    mechanisms = _build_mechanisms(pair.copy, pair.base, pair.bounds, auxiliaries)
    lemmas = list_lemmas(pair.base)
    reserved_names = {MAIN_WITNESS, RECOVERABILITY, *pair.base.invariants}
    without_claims = _add_all_but_claims(pair, mechanisms, reserved_names, source_diff)
    without_claims = undo_shortcuts(pair, without_claims, undone)
    if Treatment.LOSE_MESSAGES in undone:
        without_claims = replace(
            without_claims, _presentation=replace(without_claims._presentation, cut_step=partial(describe_cut, pair))
        )
    if auxiliaries.has_history:
        without_claims = with_history(without_claims)
    # Add Kafka's lemmas and invariants first, and then the user's.
    with_lemmas = adding(without_claims, [*lemmas, record_acknowledged], mechanisms)
    full_protocol = _add_further_claims(with_lemmas, pair.copy, pair.base, mechanisms, auxiliaries)
    user_invariants = _drop_reserved(pair.copy.invariants, reserved_names)
    if Treatment.LOSE_MESSAGES in undone:  # an invariant of a step was staged without the steps that were just added
        user_invariants = over_steps(user_invariants, full_protocol.steps)
    return replace(
        full_protocol,
        invariants=(*full_protocol.invariants, *user_invariants),
        # These give other lemmas to try if the proof fails, so they are staged lazily.
        _further_lemmas=replace(
            full_protocol._further_lemmas,
            weaker=cache(partial(_stage_weaker_lemmas, with_lemmas, lemmas, mechanisms)),
            variants=cache(partial(_stage_lemma_variants, without_claims, pair, mechanisms, full_protocol)),
            spare=lambda: adding(without_claims, list_spare_lemmas(pair.base), mechanisms).lemmas,
            theorem_files=pair.base.theorem_files,
        ),
    )


def _add_all_but_claims(
    pair: MachinePair, mechanisms: Mapping[str, object], reserved_names: set[str], source_diff: SourceDiff
) -> Protocol:
    """Return the copy with Kafka's fairness and its ways to describe a trace, but without any invariant or lemma."""
    # Kafka's lemmas read `visible`, the record that was first committed at each offset.
    copy = with_visible(pair.copy, pair.bounds)
    user_variables = _variable_names(pair.added_cells) - _variable_names(pair.original.cells)
    kafka_actions = pair.original.action_named
    actions = (
        _inherit_from_original(action, pair, user_variables) if action.name in kafka_actions else action
        for action in copy.actions
    )
    # Kafka's fairness replaces the file's. It covers the prompt step of an action with `await`, and not its start.
    actions = (
        replace(action, fairness=None)
        if action._role is StepRole.START and get_written_name(action.name) in kafka_actions
        else action
        for action in actions
    )
    conditions = [liveness for liveness in copy.progress if isinstance(liveness, RecoveryCondition)]
    # Recoverability must know which variables and steps are the user's. It finds those steps by comparing the pair.
    min_isr = pair.bounds["min_insync"]
    recoverable = partial(
        with_recoverability,
        min_insync=min_isr,
        host=pair.original,
        added=user_variables,
        twins=lambda: pair,
        _conditions=conditions,
    )
    return replace(
        copy,
        actions=tuple(actions),
        steps=tuple(_steps_with_fairness(pair, copy, mechanisms)),
        invariants=(),
        witnesses=_drop_reserved(copy.witnesses, reserved_names),
        progress=_drop_reserved(copy.progress, reserved_names | {condition.name for condition in conditions}),
        lemma_sources=(),
        draws_state=copy.draws_state or partial(lanes, custom=user_variables, _actors=_name_lanes(pair)),
        # `_including` skips a property that has an entry here, so the user's must go for Kafka's to be added.
        _stagers={name: stager for name, stager in copy._stagers.items() if name not in reserved_names},
        _cautions=(*copy._cautions, *_warn_of_replacements(pair, reserved_names, source_diff)),
        _on_request={RECOVERABILITY: recoverable},
        # Properties that are added later, such as a query, need the layout too.
        _context={SELECTED: pair.base.layout},
        _assumes=FaultModel(pair).describe_assumptions(describe_crash_limit(min_isr)),
        _presentation=replace(
            copy._presentation,
            meanings={**describe_variables(pair.base), **copy._presentation.meanings},
            records=cache(partial(whereabouts, copy, make_record_domain(pair.bounds), mechanisms)),
            in_flight=partial(in_flight, custom=user_variables),
            edited_step=partial(describe_edited_step, pair),
            participant_names=name_participants(pair),
            invariant_parts=INVARIANT_PARTS,
        ),
    )


def _name_lanes(pair: MachinePair) -> dict[str, list[str]]:
    return {field: actor.list_parties() for field, actor in pair.declared_actors.items()}


def _drop_reserved(predicates: tuple[_PredicateT, ...], reserved_names: set[str]) -> tuple[_PredicateT, ...]:
    """Return those of the copy's predicates that none of Kafka's replaces."""
    return tuple(predicate for predicate in predicates if predicate.name not in reserved_names)


def _add_further_claims(
    full_protocol: Protocol, copy: Protocol, base: Original, mechanisms: Mapping[str, Any], auxiliaries: Auxiliaries
) -> Protocol:
    """Add Kafka's invariants, and the auxiliary and the user's lemmas, which can read all that Kafka's lemmas can."""
    claims = [*list_main_claims(base, mechanisms), *base.further_invariants, *list_assignment_invariants(copy._terms)]
    full_protocol = adding(full_protocol, claims, mechanisms)
    # These are the user's lemmas as Python functions, with their keyword arguments.
    user_lemmas, user_mechanisms = copy._as_given
    return adding(
        full_protocol, [*auxiliary_lemmas(auxiliaries, copy._terms), *user_lemmas], {**mechanisms, **user_mechanisms}
    )


def _variable_names(cells: Iterable[Cell]) -> set[str]:
    """Return the names of the cells' variables, to two levels: `replicas` and `replicas.log` for a cell of a log."""
    return {".".join(cell.path._variable.split(".")[:depth]) for cell in cells for depth in (1, 2)}


def with_claims(copy: Protocol, base: Original, bounds: Mapping[str, int], auxiliaries: Auxiliaries) -> Protocol:
    """Return the copy with only the steps, invariants and lemmas of `as_variant`. That needs no staged original."""
    mechanisms = _build_mechanisms(copy, base, bounds, auxiliaries)
    # Clear the copy's invariants and lemmas, so that Kafka's come first.
    without_claims = replace(
        with_visible(copy, bounds),
        invariants=(),
        progress=tuple(liveness for liveness in copy.progress if not isinstance(liveness, RecoveryCondition)),
        lemma_sources=(),
        _stagers={},
        _context={SELECTED: base.layout},
    )
    if auxiliaries.has_history:
        without_claims = with_history(without_claims)
    full_protocol = adding(without_claims, list_lemmas(base), mechanisms)
    full_protocol = _add_further_claims(full_protocol, copy, base, mechanisms, auxiliaries)
    return replace(
        full_protocol,
        invariants=(
            *full_protocol.invariants,
            *(invariant for invariant in copy.invariants if invariant.name not in base.invariants),
        ),
    )


def _build_mechanisms(
    copy: Protocol, base: Original, bounds: Mapping[str, int], auxiliaries: Auxiliaries
) -> dict[str, Any]:
    return build_mechanisms(base, bounds, Terms(copy._terms), auxiliaries.has_history)


def build_lemma_mechanisms(pair: MachinePair, auxiliaries: Auxiliaries) -> dict[str, object]:
    """Return the keyword arguments with which the copy's own lemmas are staged."""
    _, mechanisms = pair.copy._as_given
    return {**_build_mechanisms(pair.copy, pair.base, pair.bounds, auxiliaries), **mechanisms}


def terms_in(pair: MachinePair, full_protocol: Protocol, lemma: str) -> list[str]:
    """Return the terms that one of Kafka's lemmas uses, which a copy could restate."""
    if lemma in (stopped_brokers_are_recovering.name, one_candidate_is_intact.name):
        return [MAY_LACK, "electable"]  # these two only show that some candidate has lost nothing
    terms = Terms()
    lemmas = (*list_lemmas(pair.base), *list_main_claims(pair.base, pair.bounds))
    without_claims = replace(full_protocol, lemma_sources=(), invariants=())
    # Reading `.lemmas` stages the lemma, and `terms.used` then has each term that it asked for.
    _ = adding(
        without_claims,
        [candidate for candidate in lemmas if candidate.name == lemma.partition(" (")[0]],
        build_mechanisms(pair.base, pair.bounds, terms, has_history=False),
    ).lemmas
    return [term for term in TERMS if term in terms.used]


def list_lemma_variants(
    pair: MachinePair, lemmas: Sequence[PredicateFunction], mechanisms: Mapping[str, object]
) -> Iterator[tuple[str, PredicateFunction, Mapping[str, object]]]:
    """Yield variants of Kafka's lemmas that may hold if a design changes what a crash destroys.

    Each is a name, a lemma, and the mechanisms to stage it with. One such variant counts a broker's log only up to a
    new offset, such as the offset that it has flushed.
    """
    # Find the user's new offsets: fields `replicas[r].name` that have the range of a high watermark, and that a crash
    # keeps or reads.
    domains = {cell.domain for cell in cells_of(pair.copy, "replicas.high_watermark")}
    on_disk = FaultModel(pair).durable_variables()
    fields = (cell for cell in pair.added_cells if cell.path.names[0] == "replicas" and len(cell.path.names) == 3)
    offsets = dict.fromkeys(
        cell.path.names[2] for cell in fields if cell.domain.without_none in domains and cell.path._variable in on_disk
    )
    # Each reading is another set of definitions for the lemmas, with a suffix for their names.
    for suffix, rules in readings(cast("Rules", mechanisms["rules"]), [*offsets]):
        # `FURTHER` has lemmas that Kafka's own proof lacks. Under the usual rules (no suffix), only they are new.
        for lemma in (*lemmas, *FURTHER) if suffix else FURTHER:
            yield lemma.name + suffix, lemma, {**mechanisms, "rules": rules}


def weaken_rules(mechanisms: Mapping[str, object]) -> dict[str, object]:
    """Return the keyword arguments with which Kafka's lemmas claim only what the argument needs."""
    return {**mechanisms, "rules": replace(cast("Rules", mechanisms["rules"]), _is_weakened=True)}


def _stage_weaker_lemmas(
    with_lemmas: Protocol, lemmas: Sequence[PredicateFunction], mechanisms: Mapping[str, object]
) -> dict[str, Predicate]:
    weakened = adding(replace(with_lemmas, lemma_sources=()), lemmas, weaken_rules(mechanisms))
    return {
        lemma._declared_name: replace(weaker_lemma, name=lemma._declared_name + WEAKENED)
        for lemma, weaker_lemma in zip(with_lemmas.lemmas, weakened.lemmas, strict=True)
        if weaker_lemma.expr is not lemma.expr
    }


def _stage_lemma_variants(
    without_claims: Protocol, pair: MachinePair, usual_mechanisms: Mapping[str, object], full_protocol: Protocol
) -> list[Predicate]:
    """Stage the variants of Kafka's lemmas, and return those that say something new."""
    existing_exprs = {ex.TRUE, *(lemma.expr for lemma in full_protocol.lemmas)}
    by_expr: dict[ex.Expr, Predicate] = {}
    variants = list_lemma_variants(pair, list_lemmas(pair.base), usual_mechanisms)
    for mechanisms, group in groupby(variants, lambda variant: variant[2]):  # one staging for equal mechanisms
        names, lemmas, _ = zip(*group, strict=True)
        for name, lemma in zip(names, adding(without_claims, lemmas, mechanisms).lemmas, strict=True):
            by_expr.setdefault(lemma.expr, replace(lemma, name=name))
    taken_names = pair.copy._collect_property_names() | {lemma.name for lemma in full_protocol.lemmas}
    return [lemma._avoid_names(taken_names) for expr, lemma in by_expr.items() if expr not in existing_exprs]


def _inherit_from_original(action: Action, pair: MachinePair, user_variables: set[str]) -> Action:
    """Give the copy's action the original's fairness, and its sentence and arrows unless it has some of its own."""
    # If the user has added parameters, the action must eventually run for each value of Kafka's parameters
    # (`fair_each`), with any value of the new ones. Kafka's sentence would omit the new ones, so it is not used then.
    parameters = pair.original.action_named[action.name].parameters
    fair_each = None if action.parameters == parameters else tuple(parameter.name for parameter in parameters)
    fairness = None if action.name in pair.base.unfair_actions else Fairness.WEAK
    action = replace(action, fairness=fairness, fair_each=fair_each, _is_copied=True)
    if action.describe or action.draws or fair_each:
        return action
    sentence = pair.base.sentences[action.name]
    action = replace(action, describe=sentence.describe, draws=sentence.draws)
    # An edit may truncate in another way than by the policy, unless the policy is the edit.
    if action.name not in pair.edited_actions or pair.base.policy.name != MACHINE_POLICY:
        action = with_lookup(action, pair.original, {"truncation_policy": pair.base.policy})
    return hide_custom_variables(user_variables, action)


def _steps_with_fairness(pair: MachinePair, copy: Protocol, mechanisms: Mapping[str, object]) -> Iterator[Step]:
    """Yield the copy's steps, each with the condition under which Kafka's step is fair. A new action keeps its own."""
    for step in copy.steps:
        # The twin is the original's step with the same action and arguments, if it has one.
        twin = pair.twin(step)
        condition = pair.base.fair_where.get(step.action)
        if twin and condition:
            yield replace(step, fair_where=_stage_fairness(copy, mechanisms, condition, twin.arguments))
        elif twin:
            yield replace(step, fair_where=ex.TRUE)
        elif condition:  # no condition is known for arguments that the original never takes
            yield replace(step, fair_where=ex.FALSE)
        else:
            yield step


def _stage_fairness(
    copy: Protocol, mechanisms: Mapping[str, object], condition: Callable[..., Any], brokers: Sequence[int]
) -> ex.Expr:
    with view_state(copy, mechanisms) as state:
        names = [*state.replicas]
        return any_of(condition(state, *(names[broker] for broker in brokers))).expr


def _warn_of_replacements(pair: MachinePair, reserved_names: set[str], source_diff: SourceDiff) -> Iterator[Caution]:
    """Yield a warning for each property and each fairness of the copy that Kafka's replaces."""
    copy = pair.copy
    original = pair.original
    # `moved` rewrites an expression to the copy's cells. Equal expressions are then one object.
    original_exprs = {
        predicate.name: pair.moved(predicate.expr) for predicate in (*original.invariants, *original.witnesses)
    }
    for predicate in (*copy.invariants, *copy.witnesses, *copy.progress):
        if not predicate.place:
            continue
        # Do not warn about a main property whose source is unedited. Its formula may still differ, if the user has
        # added a field to log entries.
        if predicate.name in pair.base.invariants and predicate.name not in list_edited_invariants(source_diff, copy):
            continue
        if predicate.name in reserved_names and predicate.expr is not original_exprs.get(predicate.name):
            yield Caution(
                predicate.place, f"Kafka's {predicate.name} is checked in place of this one. To check both, rename it."
            )
    for action in copy.actions:
        if action.fairness and action.place and action.name in original.action_named:
            yield Caution(action.place, f"{action.name} keeps the fairness that it has in Kafka's model.")
