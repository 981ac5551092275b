"""Lists the candidates for all that an edit may do and no real broker can, under `knowledge/` and `rules/` alike."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Final, cast

from tidegauge.checker.kafka.machine.comparison.relevance import list_own_properties
from tidegauge.checker.kafka.machine.edits import MachineEdits
from tidegauge.checker.kafka.machine.loading.source import MachineSource
from tidegauge.checker.kafka.machine.originals.description import Role
from tidegauge.checker.review.changed_assumption import ChangedAssumption
from tidegauge.checker.review.knowledge.locality import find_non_local_uses
from tidegauge.checker.review.knowledge.party_rules import PartyRules
from tidegauge.checker.review.rules.changed_assumptions import find_changed_assumptions
from tidegauge.checker.review.rules.storage_rules import find_properties_on_padding

#: Longer than any log that a search has, so that two of the largest numbers that it reaches fit together.
_LONG_LOG_SIZE: Final = 16


def list_changed_assumptions(edits: MachineEdits) -> Sequence[ChangedAssumption]:
    """Return the edits that could make a pass misleading, at the copy's bounds."""
    if edits.unreviewable:
        return ()
    source = replace(edits.source, auxiliaries=edits.source.auxiliaries._replace(guesses=""))  # they change no step
    return _find_once(source, source._definition())


@lru_cache(maxsize=16)
def _find_once(source: MachineSource, _function: object) -> tuple[ChangedAssumption, ...]:
    """Cache the findings, since both a proof and the report ask. `_function` is in the key: an edit gives another."""
    return (*_find_at_own_bounds(MachineEdits(source)),)


def _find_at_own_bounds(edits: MachineEdits) -> Iterator[ChangedAssumption]:
    """Yield the edits that change what a verdict means, and the edits that use what their actor cannot know."""
    yield from find_changed_assumptions(edits.pair, edits.source_diff)
    yield from find_non_local_uses(PartyRules, edits.pair, edits.source_diff)
    yield from _find_padding_in_properties(edits)
    # `per_pair` limits how many messages can be in flight from one sender to one receiver.
    if edits.fault_model().per_pair():
        # A loss is also looked for with room for one more message between two actors, so check the edits there too.
        # With room for only one, to take a message back and send another looks just like sending.
        edited_actions = frozenset(edits.actions())
        with_room = replace(cast("MachineSource", edits.with_one_more_per_pair()), only_actions=edited_actions)
        for finding in find_non_local_uses(PartyRules, with_room.pair(), edits.source_diff, has_spare_slot=True):
            yield finding._replace(step=None)  # its cells have other numbers, so it can give no example


def _find_padding_in_properties(edits: MachineEdits) -> Iterator[ChangedAssumption]:
    """Test the file's own properties at these bounds, and in logs that are longer than its numbers add up to."""
    source = edits.source
    if source.base.list_variables(Role.LOG_START) and list_own_properties(edits.pair.copy, source.base):
        yield from find_properties_on_padding(edits.pair.copy, source.base)
        bounds = edits.choose_lowered_bounds() | dict.fromkeys(("log_size", "records"), _LONG_LOG_SIZE)
        larger = cast("MachineSource", source.with_bounds(bounds, source.name))
        yield from find_properties_on_padding(larger.stage_properties(), source.base)
