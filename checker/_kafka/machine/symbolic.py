"""A copy in symbolic form: its file, run with unknown bounds, and Kafka's properties, lemmas and hints."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from tidegauge.checker._kafka.machine.original import full_model, truncates_on_fetch
from tidegauge.checker._kafka.machine.source import MachineSource
from tidegauge.checker._kafka.machine.variant import MAIN
from tidegauge.checker._kafka.machine.visible import VISIBLE, noting_visible
from tidegauge.model._internal.switches import UNSTAGED, switched
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._staging.symbolic import symbolic_kafka, unknown_bounds
from tidegauge.model.language._internal.variables import variables_of
from tidegauge.model.language._symbolic import Form, bound
from tidegauge.model.language.marks import Role


class _Unstaged:
    """Takes the place of `protocol`. It also notes if the file needs a bound's value, even if the file catches that."""

    refusal: ModelError | None = None

    def __call__(self, variables: Any, start: Any, actions: Any, claims: Any, domains: Any, rules: Any) -> Form:
        if self.refusal:
            raise self.refusal
        return Form(variables_of(variables), start, [*actions], claims, domains or {}, rules or {})


def symbolic_machine(source: MachineSource, fixed: Collection[str]) -> tuple[Form, dict[str, int]]:
    """The bounds that the copy adds keep their values. Raises `ModelError` if its declarations need a bound's value."""
    base, size = source.lines().original, Bounds(**source.size)
    unknown = unknown_bounds(full_model(base, size).variant, size, fixed)
    with switched(UNSTAGED, _Unstaged()):
        copy: Form = source.called({name: bound(name, least) for name, least in unknown.items()})
    on_fetch = truncates_on_fetch({each.function.__name__ for each in copy.action_functions})
    kafka = symbolic_kafka(full_model(base, size, on_fetch).variant, size, unknown, requested=MAIN)
    theirs = [each for each in kafka.functions if each.role is Role.LEMMA or each.name in MAIN]
    return Form(
        {**copy.variables, VISIBLE: kafka.variables[VISIBLE]},
        copy.start,
        [noting_visible(each, base.is_typed) for each in copy.action_functions],
        [*theirs, *(each for each in copy.functions if each.name not in MAIN)],
        {**kafka.domains, **copy.domains},
        {**kafka.mechanisms, **copy.mechanisms},
        kafka.meanings,
        kafka.hint_functions,
    ), unknown
