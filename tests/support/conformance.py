"""Which models the lowerings are compared on, and how to walk through one.

The list keeps itself up to date: the named variants, the variants of all shipped specs, some combinations, and as few
further variants as it takes for every rule of every feature to be in one of them.
"""

from __future__ import annotations

import dataclasses
import random
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final, TypeAlias

from native_calls import Calls
from shipped import CURRENT_SPECS, KAFKA_SPECS
from spec_files import variant_of

from tidegauge.checker.base.cache import user_cache
from tidegauge.checker.core.prove.group import Component, Group
from tidegauge.checker.core.search.explore.breadth_first import Exploration, Limits, NativeFunctions, explore
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Variant, kafka
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Protocol, State

Rule: TypeAlias = tuple[str, str]  # a feature and one of its choices

COMBINATIONS: Final[tuple[dict[str, str], ...]] = (
    {"crash": "process"},
    {"crash": "power", "flush": "background"},
    {"crash": "process", "election": "eligible", "restart": "leaves-isr-and-elr"},
    {"isr_change": "in-flight", "commit_waits_for": "maximal-isr"},
)
"""Changes of brokers/kip-320."""


@dataclass(frozen=True)
class Model:
    """A variant, to be staged at whatever bounds a test can afford."""

    name: str
    variant: Variant

    def __str__(self) -> str:
        return self.name

    @property
    def is_symmetric(self) -> bool:
        """Whether no rule prefers one replica to another."""
        return self.variant.election_order != "assignment"

    def at(self, replicas: int, log_size: int, records: int, epochs: int, crashes: int = 1) -> Protocol:
        """With crashes only where brokers can crash; min.insync.replicas is 2 where the high watermark waits for it."""
        used = 0 if "crashes" in self.variant.unused_bounds else crashes
        min_insync = 2 if self.variant.commit_allowed == "min-insync" else 1
        return kafka(self.variant, Bounds(replicas, log_size, records, epochs, used, min_insync))


def models() -> list[Model]:
    """No two of them have the same rules."""
    named = [named_model(name) for name in NAMED_VARIANTS]
    shipped = [Model(f"{spec.name}{'.toml' * (spec.name in NAMED_VARIANTS)}", variant_of(spec)) for spec in KAFKA_SPECS]
    shipped += [Model(spec.name, variant_of(spec)) for spec in CURRENT_SPECS if spec.name.startswith("current/kafka")]
    found: dict[Variant, Model] = {}
    for model in (*named, *shipped, *map(changed_model, COMBINATIONS)):
        found.setdefault(model.variant, model)
    for number, variant in enumerate(covering(every_rule() - rules_of(found)), start=1):
        found[variant] = Model(f"further-rules-{number}", variant)
    return list(found.values())


def named_model(name: str) -> Model:
    return Model(name, NAMED_VARIANTS[name])


def changed_model(changes: dict[str, str]) -> Model:
    """One that does not do everything that brokers/kip-320 does."""
    text = "+".join(f"{feature}={choice}" for feature, choice in changes.items())
    return Model(f"brokers/kip-320+{text}", NAMED_VARIANTS["brokers/kip-320"].changed(changes))


def few_of(models: Iterable[Model]) -> list[Model]:
    """Every rule that any of them has, in as few variants as it takes: a model that has new ones gives them to another,
    if that can have them beside its own."""
    chosen: list[tuple[Variant, set[Rule]]] = []  # with the rules that it is there for
    for model in models:
        new = rules_of([model.variant]) - {rule for _, rules in chosen for rule in rules}
        for place, (other, rules) in enumerate(chosen):
            changed = _changed(other, dict(new))
            if rules | new <= rules_of([changed]):
                chosen[place] = changed, rules | new
                break
        else:
            chosen.append((model.variant, new))
    return [Model(f"combined-{number}", variant) for number, (variant, _) in enumerate(chosen, start=1)]


def with_every_rule(variants: Iterable[Variant]) -> Iterator[Variant]:
    """Few of these variants, unchanged, that together have every rule that any of them has."""
    rules = {variant: rules_of([variant]) for variant in variants}
    missing = rules_of(rules)
    while missing:
        yield (best := max(rules, key=lambda variant: len(rules[variant] & missing)))
        missing -= rules[best]


def every_rule() -> set[Rule]:
    return {(feature.name, choice) for feature in dataclasses.fields(Variant) for choice in feature.metadata["choices"]}


def rules_of(variants: Iterable[Variant]) -> set[Rule]:
    return {(each.name, getattr(variant, each.name)) for variant in variants for each in dataclasses.fields(variant)}


def covering(missing: set[Rule]) -> Iterator[Variant]:
    """Variants that have these rules, each as many of them as go together."""
    while missing:
        filled = (with_rules(NAMED_VARIANTS[name], missing) for name in reversed(NAMED_VARIANTS))
        variant = next((each for each in filled if rules_of([each]) & missing), None)
        assert variant is not None, f"no variant has any of {sorted(missing)}: add one to COMBINATIONS"
        yield variant
        missing = missing - rules_of([variant])


def with_rules(variant: Variant, wanted: set[Rule]) -> Variant:
    """The variant with one rule after the other, and a second one that it may need, as long as that gains something."""
    for feature, choice in sorted(wanted):
        for needed in ({}, *({name: rule} for name, rule in sorted(every_rule()))):
            changed = _changed(variant, {**needed, feature: choice})
            if len(rules_of([changed]) & wanted) > len(rules_of([variant]) & wanted):
                variant = changed
                break
    return variant


def _changed(variant: Variant, changes: dict[str, str]) -> Variant:
    try:
        return variant.changed(changes)
    except UsageError:
        return variant


# Looking at a model


def whole_group(protocol: Protocol) -> Group:
    """Every permutation of every scalarset's members, harmless or not."""
    parts = (Component(each.name, tuple(range(each.count))) for each in protocol.scalarsets if each.count > 1)
    return Group(tuple(parts), protocol.scalarsets)


def walk(protocol: Protocol, seed: str, length: int) -> list[State]:
    """The states met in `length` steps, each once; the same for the same seed. Rare actions are taken as often as
    frequent ones. Where nothing new is met, the walk goes on from some state that it has been in."""
    rng, state = random.Random(seed), protocol.initial[0]
    found = [state]
    for _ in range(length):
        steps = list(successors(protocol, state))
        action = rng.choice(sorted({step.action for step, _ in steps} or {""}))
        state = rng.choice([after for step, after in steps if step.action == action] or found)
        if state in found:
            state = rng.choice(found)
        else:
            found.append(state)
    return found


def searched(calls: Calls, symmetric: bool, most_states: int | None = None) -> Exploration:
    """What the fast search finds, with the compiled group or without any."""
    protocol, native = calls.protocol, calls.native
    functions = NativeFunctions(
        words=native.words,
        max_successors=native.max_successors,
        steps=len(protocol.steps),
        expand=native.expand,
        violated=native.violated,
        canonical=native.canonical if symmetric else 0,
        code=native.loaded,
    )
    initial = [calls.packing.pack(state) for state in protocol.initial]
    predicates = len(protocol.invariants) + len(protocol.witnesses)
    limits = Limits(max_states=most_states)
    return explore(functions, initial, predicates=predicates, limits=limits, cache=user_cache())


def states_of(calls: Calls, found: Exploration) -> Iterator[State]:
    """In the order in which they were found."""
    return (calls.packing.unpack(words.tolist()) for words in next(found.store.blocks()))
