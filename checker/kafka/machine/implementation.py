"""Tells `tidegauge testgen` how real brokers differ from a machine. No verdict depends on this file.

The original lets some steps read what their actor cannot know: `propose` requires that the leader's view is current.
`locality.py` allows an edit to keep such a condition. Real code cannot check it, so nothing is exempt here.
"""

from __future__ import annotations

import tomllib
from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from importlib.resources import files
from typing import NamedTuple

from tidegauge.checker.kafka.machine.comparison.in_flight import list_slots
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Step


class Implementation(NamedTuple):
    """How real code differs from a model, for `testgen`. The defaults are for a model that names no actors."""

    #: Whether those who take a step can see the cell with this number.
    can_see: Callable[[Step, int], bool] = lambda _step, _cell: True
    #: Fields that real code lacks, such as `replicas.proposal.stands`.
    hidden_fields: Collection[str] = ()
    #: By action, the paragraphs that a generated driver adds to its documentation.
    notes: Mapping[str, Sequence[str]] = {}
    #: Reasons why correct code may fail the suite.
    warnings: Sequence[str] = ()


def describe_implementation(pair: MachinePair) -> Implementation:
    """Return what each step's participants cannot see, and the notes for the author of a driver."""
    observers = {cell.number: {pair.find_owner(cell)} for cell in pair.copy.cells}
    hidden_fields: set[str] = set()
    for slot in list_slots(pair):
        hidden_fields.update(slot.hidden_fields)
        # Who sees a message does not depend on whose record stores it.
        observers |= {cell.number: set() for cell in slot.cells}
        for actor in pair.parties:
            for is_seen, cell in slot.cells_visible_to([actor], read_by_original=()):
                if is_seen is not ex.FALSE:
                    observers[cell.number].add(actor)
    return Implementation(
        can_see=lambda step, cell: not observers[cell].isdisjoint(pair.participants(step)),
        hidden_fields=hidden_fields,
        notes=_read_notes(pair.base.driver_notes),
    )


def _read_notes(machine: str) -> dict[str, list[str]]:
    tables = tomllib.loads(files(__package__).joinpath("driver_notes.toml").read_text(encoding="utf-8"))
    notes = defaultdict(list)
    for table in (*tables["inherits"][machine], machine):
        for note in tables[table]:
            for action in note["actions"]:
                notes[action].append(note["text"])
    return notes
