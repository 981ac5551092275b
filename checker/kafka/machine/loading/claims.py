"""Gives what a copy must prove, whatever its own file says: Kafka's invariants, with the lemmas for them.

These are Python functions of the state. A function may ask for keyword arguments, which the language calls mechanisms.
All of this serves both stagings, so a bound may be a number or an unknown.
"""

from __future__ import annotations

import functools
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from tidegauge.checker.kafka.machine.originals.description import ActionKind, Original, Role
from tidegauge.model.kafka.deletion import EXCUSE, from_log_start, has_deleted, is_in_log
from tidegauge.model.kafka.display.meanings import MEANINGS
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.kafka.lemmas.crashes import some_replica_keeps_each_commit
from tidegauge.model.kafka.lemmas.known_commits import leaders_have_known_commits, needs_known_commits
from tidegauge.model.kafka.lemmas.restated import Terms
from tidegauge.model.kafka.lemmas.terms import Rules
from tidegauge.model.kafka.properties import agreement, durability
from tidegauge.model.kafka.truncation import is_user_policy
from tidegauge.model.language.marks import PredicateFunction


def build_mechanisms(base: Original, bounds: Mapping[str, Any], terms: Terms, has_history: bool) -> dict[str, Any]:
    """Return the keyword arguments of Kafka's properties and lemmas.

    The user's redefinitions (`terms`) are in the argument `rules`. Only lemmas take that, so no redefinition can weaken
    a property.
    """
    rules = Rules(
        base.policy,
        smallest_isr=bounds["min_insync"],
        durable=_loses_nothing(bounds),
        flushes_first=False,
        late_fetches=len(base.list_actions(ActionKind.DELAY)),
        checkpoints=bool(base.list_variables(Role.CHECKPOINT)),
        has_history=has_history,
        terms=terms,
    )
    mechanisms = {**bounds, SELECTED: base.layout, "rules": rules}
    if base.layout.has_retention:
        mechanisms |= {"is_stored": from_log_start(is_in_log), "_may_lack": has_deleted}
    return mechanisms


def _loses_nothing(bounds: Mapping[str, Any]) -> bool:
    return (bounds["losses"] == 0) is True  # of an unknown, the comparison gives a formula


def list_main_claims(base: Original, bounds: Mapping[str, Any]) -> list[PredicateFunction]:
    """Return `Durability` and `Agreement`, with the lemma that the first needs where no crash loses a record."""
    invariants = [durability, agreement]
    if base.layout.excuses_deleted:
        invariants = [*map(_mention_deletion, invariants)]
    return [*invariants, some_replica_keeps_each_commit] if _loses_nothing(bounds) else invariants


def _mention_deletion(invariant: PredicateFunction) -> PredicateFunction:
    @functools.wraps(invariant.function)
    def restated(state: Any) -> Any:
        return invariant.function(state)

    restated.__doc__ = f"{invariant.function.__doc__} {EXCUSE}"
    return replace(invariant, function=restated)


@functools.lru_cache(maxsize=4)
def list_lemmas(base: Original) -> tuple[PredicateFunction, ...]:
    if is_user_policy(base.policy.name) and needs_known_commits(base.policy):
        return (*base.lemmas, leaders_have_known_commits)
    return (*base.lemmas,)


def list_spare_lemmas(base: Original) -> list[PredicateFunction]:
    """Return the lemmas that the learner tries on an edit."""
    return [] if leaders_have_known_commits in list_lemmas(base) else [leaders_have_known_commits]


def describe_variables(base: Original) -> dict[str, str]:
    names = {"visible", *base.variables, *(name.partition(".")[0] for name in base.variables)}
    return {name: meaning for name, meaning in MEANINGS.items() if name in names}
