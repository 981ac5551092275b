"""Gives a copy what Kafka's model has beyond its steps: properties, lemmas, fairness, sentences and pictures."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from itertools import groupby
from typing import Final, TypeVar, cast

from tidegauge.checker._kafka.machine.lines import Lines
from tidegauge.checker._kafka.machine.original import Pair, full_model, truncates_on_fetch
from tidegauge.checker._kafka.machine.sentences import edited_step
from tidegauge.checker._kafka.machine.stamps import Original
from tidegauge.checker._kafka.machine.visible import VISIBLE, with_visible
from tidegauge.checker._kafka.machine.world import World
from tidegauge.checker._kafka.spec.source import KafkaSource
from tidegauge.model._internal.seen import Caution
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._display.lanes import lanes
from tidegauge.model.kafka._display.network import in_flight
from tidegauge.model.kafka._display.shipped import told_without
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._proofs.lemmas.known_commits import spare
from tidegauge.model.kafka._proofs.lemmas.readings import FURTHER, readings
from tidegauge.model.kafka._proofs.lemmas.restated import TERMS, Terms
from tidegauge.model.kafka._proofs.lemmas.terms import Rules
from tidegauge.model.kafka._staging.build import assemble, marked, stage
from tidegauge.model.kafka._staging.whereabouts import whereabouts
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language._internal.twins import moved
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.marks import ActionFunction, PredicateFunction, Role
from tidegauge.model.language.protocol import Action, Predicate, Protocol, Step
from tidegauge.model.language.staging import adding

MAIN: Final = ("Durability", "Agreement")
WITNESS: Final = "RecordAcknowledged"

_Named = TypeVar("_Named", bound=Predicate)


def as_variant(pair: Pair, place: SourceLocation | None, lines: Lines) -> Protocol:
    """The copy's guards, and what its steps do to its own variables, stay as they are."""
    if VISIBLE in pair.copy.variables:
        raise ModelError(f"{VISIBLE} is the name of a variable that proofs add", where=place, instead="Rename yours")
    model = _assembled(pair.kafka, pair.copy)
    # Of Kafka's steps, only the conditions of fairness are needed.
    conditional = {
        each.function.__name__ for each in model.parts if isinstance(each, ActionFunction) and each.fair_where
    }
    kafka = stage(model, _only={step_text(pair.original, e) for e in pair.original.steps if e.action in conditional})
    ours, copy = {WITNESS, *kafka._on_request}, with_visible(pair.copy, kafka, pair.base.is_typed)
    custom = {".".join(cell.path._variable.split(".")[:depth]) for cell in pair.added for depth in (1, 2)}
    custom -= {".".join(cell.path._variable.split(".")[:depth]) for cell in kafka.cells for depth in (1, 2)}
    actions = {_short(each.name): each for each in kafka.actions}
    recoverable = partial(kafka._on_request[RECOVERABILITY], added=custom, twins=lambda: pair)

    def own(predicates: tuple[_Named, ...]) -> tuple[_Named, ...]:
        return tuple(each for each in predicates if each.name not in ours)

    bare = replace(
        copy,
        actions=tuple(_like(actions[e.name], e, pair, custom) if e.name in actions else e for e in copy.actions),
        steps=tuple(_fair_steps(pair, copy, kafka)),
        invariants=(),
        witnesses=own(copy.witnesses),
        progress=own(copy.progress),
        lemma_sources=(),
        draws_state=copy.draws_state or partial(lanes, custom=custom),
        _stagers={name: each for name, each in copy._stagers.items() if name not in ours},
        _meanings={**kafka._meanings, **copy._meanings},
        _cautions=(*copy._cautions, *_overruled(pair, ours, lines)),
        _records=cache(partial(whereabouts, copy, model.record, model.rules)),
        _in_flight=partial(in_flight, custom=custom),
        _edited_step=partial(edited_step, pair),
        _on_request={**kafka._on_request, RECOVERABILITY: recoverable},
        _context=kafka._context,
        _assumes=World(pair).assumptions(kafka._assumes),
    )
    witness = [each for each in marked(model, Role.WITNESS) if each.name == WITNESS]
    whole = adding(bare, [*marked(model, Role.LEMMA), *witness], model.rules)._including(MAIN)
    return replace(
        whole,
        invariants=(*whole.invariants, *own(copy.invariants)),
        lemma_sources=(*whole.lemma_sources, *copy.lemma_sources),
        _readings=cache(partial(_readings, bare, pair, model, whole)),
        _spare_lemmas=lambda: adding(bare, spare(model), model.rules).lemmas,
    )


def with_claims(copy: Protocol, base: Original, bounds: Bounds) -> Protocol:
    """Only the steps, invariants and lemmas of `as_variant`. They need no staging of the original."""
    full = full_model(base, bounds, truncates_on_fetch(copy.action_named))
    kafka = stage(model := _assembled(full, copy), _only=set())
    bare = replace(
        with_visible(copy, kafka, base.is_typed),
        invariants=(),
        _stagers={},
        _on_request=kafka._on_request,
        _context=kafka._context,
    )
    whole = adding(bare, [*marked(model, Role.LEMMA)], model.rules)._including(MAIN)
    return replace(whole, invariants=(*whole.invariants, *(each for each in copy.invariants if each.name not in MAIN)))


def _assembled(kafka: KafkaSource, copy: Protocol) -> Model:
    model = assemble(kafka.variant, kafka.size)
    model.rules |= with_terms(model.rules, Terms(copy._terms))
    return model


def with_terms(rules: Mapping[str, object], terms: Terms) -> dict[str, object]:
    """No property asks for `rules`, so the terms reach only lemmas."""
    return {**rules, "rules": replace(cast("Rules", rules["rules"]), terms=terms)}


def terms_in(pair: Pair, whole: Protocol, lemma: str) -> list[str]:
    """Those that one of Kafka's lemmas uses."""
    model, terms = assemble(pair.kafka.variant, pair.kafka.size), Terms()
    lemmas = (*marked(model, Role.LEMMA), *model._on_request["Durability"])
    bare = replace(whole, lemma_sources=(), invariants=())
    _ = adding(bare, [each for each in lemmas if each.name == lemma], with_terms(model.rules, terms)).lemmas
    return [term for term in TERMS if term in terms.used]


def _short(action: str) -> str:
    return action.removesuffix("_if_matching")


def other_readings(
    pair: Pair, lemmas: Sequence[PredicateFunction], mechanisms: Mapping[str, object]
) -> Iterator[tuple[str, PredicateFunction, Mapping[str, object]]]:
    """Each with its name and its mechanisms. A new offset is a new field of a broker with the domain of its high
    watermark, which a crash keeps or reads."""
    marks = {cell.domain for cell in pair.copy.cells if cell.path._variable == "replicas.high_watermark"}
    fields = (cell for cell in pair.added if cell.path.names[0] == "replicas" and len(cell.path.names) == 3)
    on_disk, own = World(pair).on_disk(), cast("Rules", mechanisms["rules"])
    offsets = {e.path.names[2]: None for e in fields if e.domain.without_none in marks and e.path._variable in on_disk}
    for suffix, rules in readings(own, [*offsets]):
        for each in (*lemmas, *FURTHER) if suffix else FURTHER:
            yield each.name + suffix, each, {**mechanisms, "rules": rules}


def _readings(bare: Protocol, pair: Pair, model: Model, usual: Protocol) -> list[Predicate]:
    known, found = {ex.TRUE, *(each.expr for each in usual.lemmas)}, dict[ex.Expr, Predicate]()
    for _, same in groupby(other_readings(pair, [*marked(model, Role.LEMMA)], model.rules), lambda each: each[2]):
        names, lemmas, mechanisms = zip(*same, strict=True)
        for name, each in zip(names, adding(bare, lemmas, mechanisms[0]).lemmas, strict=True):
            found.setdefault(each.expr, replace(each, name=name))
    return [each for expr, each in found.items() if expr not in known]


def _like(usual: Action, own: Action, pair: Pair, custom: set[str]) -> Action:
    """With further parameters, fairness is for some choice of them, and the usual sentence would omit them."""
    fair_each = None if own.parameters == usual.parameters else tuple(each.name for each in usual.parameters)
    own = replace(own, fairness=usual.fairness, fair_each=fair_each, _is_copied=True)
    if own.describe or own.draws or fair_each:
        return own
    describe, draws = usual.describe, usual.draws
    if own.name in pair.edited:  # it may ask the leader something else than the original's policy would
        describe, draws = getattr(describe, "func", describe), getattr(draws, "func", draws)
    return told_without(custom, replace(own, describe=describe, draws=draws))


def _fair_steps(pair: Pair, copy: Protocol, kafka: Protocol) -> Iterator[Step]:
    usual = {(each.action, each.arguments): each.fair_where for each in kafka.steps}
    conditional = {action for (action, _), where in usual.items() if where is not ex.TRUE}
    on_copy = moved(usual.values(), kafka, copy)
    for step in copy.steps:
        if step.action in conditional:  # no condition is known for arguments that the original never takes
            twin = pair.twin(step)
            yield replace(step, fair_where=on_copy(usual[twin.action, twin.arguments]) if twin else ex.FALSE)
        else:
            yield replace(step, fair_where=ex.TRUE) if pair.twin(step) else step


def _overruled(pair: Pair, ours: set[str], lines: Lines) -> Iterator[Caution]:
    copy, original = pair.copy, pair.original
    usual = {each.name: pair.moved(each.expr) for each in (*original.invariants, *original.witnesses)}
    for each in (*copy.invariants, *copy.witnesses, *copy.progress):
        if (
            each.name in MAIN
            and each.place
            and not (lines.is_edited(each.place) or lines.reaches_edit(each.name.lower()))
        ):
            continue  # it may differ all the same, by a new field of an entry
        if each.name in ours and each.place and each.expr is not usual.get(each.name):
            yield Caution(each.place, f"Kafka's {each.name} is checked in place of this one. To check both, rename it.")
    for action in copy.actions:
        if action.fairness and action.place and action.name in original.action_named:
            yield Caution(action.place, f"{action.name} keeps the fairness that it has in Kafka's model.")
