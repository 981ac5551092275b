"""Leaves open the variables that may be an object store, and the writes to disk that a crash could tear."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Final

from tidegauge.checker._kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker._kafka.machine.comparison.relevance import find_relevant_cells
from tidegauge.checker._kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker._kafka.machine.originals.description import Simplification, Treatment
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind, Requirement
from tidegauge.checker.spec._internal.keys import HISTORY, RESTRICTS
from tidegauge.compat._guessing.object_stores import ObjectStores
from tidegauge.compat._guessing.parties import Parties
from tidegauge.compat._guessing.torn_writes import TornWrites
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Step

_PROMPT_DISK: Final = Simplification(
    "prompt-disk",
    Treatment.STATED_IN_VERDICT,
    "The machine never crashes within a step. "
    "For two writes, assign a whole struct or use two actions. Write before you send, respond or acknowledge.",
    promise="your brokers make all such steps atomic, or complete them when they restart",
)


def find_undeclared_history(pair: MachinePair, source_diff: SourceDiff) -> Iterator[Caveat]:
    """Leave open each variable that may be an object store, although the harsher machine treats it as history."""
    uploads: dict[str, tuple[Step, int]] = {}
    for step, number in ObjectStores(Parties(pair, pair.copy)).find_apparent_history():
        uploads.setdefault(declared_name(pair.copy.cells[number]), (step, number))
    for variable, (step, number) in uploads.items():
        name = f"{HISTORY}:{variable}"
        text = (
            f"Only properties depend on {variable}, so {step.action} never fails to assign it. "
            f'If it is history, add "{name}" to {RESTRICTS}. '
            "If it is a real store, let a guard or a broker's log depend on it. Its uploads can then fail."
        )
        place = source_diff.blame_effect(step, pair.twin(step), [number])
        yield Caveat(CaveatKind.OPEN, text, name, place, (Requirement.SHORTCUTS,))


def find_torn_writes(
    pair: MachinePair, source_diff: SourceDiff, declared_shortcuts: Collection[str]
) -> Iterator[Caveat]:
    """Leave open each write to disk that a crash could prevent. What may be history has a declaration of its own."""
    history = {cell.number for cell in pair.added_cells} - find_relevant_cells(pair)
    caveats: dict[tuple[str, SourceLocation], Caveat] = {}
    for step, first, second in TornWrites(pair).find():
        text = f"{step.action} changes {declared_name(first)}, and then writes {declared_name(second)} to disk. "
        text += _PROMPT_DISK.explanation
        name = _PROMPT_DISK.declaration
        suspects = [
            declared_name(cell) for cell in (first, second) if cell.number in history and pair.base.find_owner(cell)
        ]
        if suspects and name not in declared_shortcuts:
            name = f"{HISTORY}:{suspects[0]}"
            text += f' If {suspects[0]} is history, add "{name}" instead.'
        place = source_diff.blame_effect(step, pair.twin(step), [second.number])
        caveats.setdefault((name, place), Caveat(CaveatKind.OPEN, text, name, place, (Requirement.SHORTCUTS,)))
    yield from caveats.values()
