"""The unedited machine beside a copy. The two share the original's variables, but may number their cells otherwise."""

from __future__ import annotations

import ast
from collections.abc import Container, Mapping
from dataclasses import replace
from functools import lru_cache, partial
from typing import Any, Final, cast

from tidegauge.checker._kafka.machine.actors import parties, want_actors
from tidegauge.checker._kafka.machine.lines import FUNCTION
from tidegauge.checker._kafka.machine.staging import with_kept_steps
from tidegauge.checker._kafka.machine.stamps import Original
from tidegauge.checker._kafka.policy import POLICIES
from tidegauge.checker._kafka.spec.source import KafkaSource, kafka_source
from tidegauge.checker.spec.table import Table
from tidegauge.checker.spec.toml_file import Document, load_document
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._extension.loader import load_policy
from tidegauge.model.language._internal.twins import Twins
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Cell, Protocol, State, Step
from tidegauge.model.user_code import run, written_in_language

POLICY: Final = "kip-279"
WITH_MESSAGES: Final = "strong/fixed-release"


def spec_of(base: Original, on_fetch: bool = False) -> Document:
    return load_document(WITH_MESSAGES if base.has_messages else POLICIES[f"{POLICY}-on-fetch" if on_fetch else POLICY])


@lru_cache(maxsize=8)
def full_model(base: Original, bounds: Bounds, on_fetch: bool = False) -> KafkaSource:
    """The rules of Kafka's model that the machine equals."""
    document = spec_of(base, on_fetch)
    return replace(kafka_source(Table(document, (), dict(document.data))), size=bounds)


@lru_cache(maxsize=3)
def definition_of(base: Original) -> Any:
    """The function that stages it. The file is ours and frozen, so it needs no inspection."""
    return run(base.path, written_in_language("machine", ""), ast.parse(base.path.read_bytes()))[FUNCTION]


def run_original(base: Original, on_fetch: bool, bounds: Mapping[str, Any]) -> Any:
    switches = {} if base.has_messages else {"on_fetch": on_fetch}
    return definition_of(base)(policy=load_policy(POLICY), **switches, **bounds)


@lru_cache(maxsize=4)
def _original(base: Original, on_fetch: bool, **bounds: int) -> Protocol:
    run = partial(run_original, base, on_fetch, bounds)
    return with_kept_steps(run, base, on_fetch, bounds) if base.is_typed else cast("Protocol", run())


def truncates_on_fetch(actions: Container[str]) -> bool:
    return "fetch_diverging" in actions and "ask_and_truncate" not in actions


def declared_as(cell: Cell) -> str:
    """`replicas.log`, for any part of a log."""
    return ".".join(cell.path._variable.split(".")[:2])


class Pair(Twins):
    """Raises `ModelError` unless the copy has every variable of the original, with its domain."""

    def __init__(self, copy: Protocol, base: Original, bounds: dict[str, int], place: SourceLocation | None) -> None:
        on_fetch = truncates_on_fetch(copy.action_named)
        self.copy, self.base, self.kafka = copy, base, full_model(base, Bounds(**bounds), on_fetch)
        super().__init__(copy, _original(base, on_fetch, **bounds))
        #: The copy's number for each cell of the original.
        self.shared = _shared(self.original, copy, place)
        self.edited = {each.action for each in copy.steps if self.is_custom(each)}
        self.added = [cell for cell in copy.cells if cell.number not in self.shared]
        if base.is_typed:
            want_actors(copy, self.original)
        for action in (each for each in copy.actions if each._by and not base.is_typed):
            instead = "Move your edits to a file from tidegauge new NAME --machine, or remove by="
            raise ModelError("the actors of this copy cannot be checked", where=action.place, instead=instead)

    def parties(self, step: Step) -> dict[str, str]:
        machine = self.copy if step.action in self.copy.action_named else self.original
        return parties(machine, self.original, step) if self.base.is_typed else {}

    def effect(self, step: Step, before: State, after: State) -> State | None:
        """Where the original's step would lead if it were enabled, with the copy's new variables from `after`. None
        if it has no such step, or would leave a domain."""
        if (twin := self.twin(step)) is None:
            return None
        values = {cell: before[cell] for cell in self.shared}
        values |= {each.cell: int(evaluate(each.value, before)) for each in twin.updates}
        is_valid = all(value in self.copy.cells[cell].domain.codes() for cell, value in values.items())
        return tuple(values.get(cell, value) for cell, value in enumerate(after)) if is_valid else None


def _shared(original: Protocol, copy: Protocol, place: SourceLocation | None) -> list[int]:
    numbers = {(cell.path, cell.domain): cell.number for cell in copy.cells}
    why = "Kafka's properties and lemmas read the original's variables"
    for name in (cell.path._variable for cell in original.cells if (cell.path, cell.domain) not in numbers):
        what = "changes the domain of" if any(each.path._variable == name for each in copy.cells) else "lacks"
        instead = "Declare it as the original does, even if it is unused. You may add others"
        raise ModelError(f"the machine {what} the variable {name}", where=place, why=why, instead=instead)
    for action in (each for each in copy.actions if each.name in original.action_named):
        usual = [each.name for each in original.action_named[action.name].parameters]
        if [each.name for each in action.parameters[: len(usual)]] != usual:
            instead = f"Start them with state, {', '.join(usual)}, or give the action another name"
            raise ModelError(f"{action.name} lacks the original's parameters", where=action.place, instead=instead)
    return [numbers[cell.path, cell.domain] for cell in original.cells]
