"""Remembers the actions in which `locality.py` has found no foreign use, so that a recheck skips the unchanged ones.

This code is trusted: a key must have everything that the checks of reads and writes consult. A finding is never stored,
so each is reported at a line of the current file.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Final

from tidegauge.checker._base.cache import IN_USE, key_of, source_hash
from tidegauge.checker._core.prove.step_cache import ExprDigests
from tidegauge.checker._kafka.machine.cells import assignments_of, has_no_error
from tidegauge.checker._kafka.machine.in_flight import MessageSlot
from tidegauge.checker._kafka.machine.original import MachinePair
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Step

_CACHE_KIND: Final = "locality"


class LocalityCache:
    """The arguments are what the checks derive from the whole copy, which an edit of another action can change."""

    def __init__(
        self,
        pair: MachinePair,
        slots: Iterable[MessageSlot],
        relevant_cells: Collection[int],
        influential_cells: Collection[int],
        is_possible: Expr,
    ) -> None:
        self._pair = pair
        self._cache = IN_USE.get()
        self._digests = ExprDigests(pair.copy.cells)
        self._context = key_of(
            source_hash(),
            pair.original.content_hash,
            repr([(str(cell.path), cell.domain, pair.find_owner(cell)) for cell in pair.copy.cells]),
            repr([*map(self._describe_slot, slots)]),
            repr(sorted(relevant_cells)),
            repr(sorted(influential_cells)),
            self._digests.of_expr(is_possible),
        )

    def _describe_slot(self, slot: MessageSlot) -> object:
        ends = {end: self._digests.of_expr(condition) for end, condition in slot.ends.items()}
        return ends, len(slot.channel), sorted(slot.hidden_fields)

    def _describe_step(self, step: Step) -> object:
        return (
            (step.action, step.arguments),
            self._pair.participants(step),
            self._pair.get_role(step),
            self._pair.copy.action_named[step.action]._is_fault,
            self._digests.of_step(step.enabled, assignments_of(step)),
            self._digests.of_expr(has_no_error(step)),
        )

    def _make_key(self, steps: Iterable[Step]) -> str:
        return key_of(self._context, repr([*map(self._describe_step, steps)]))

    def has_passed(self, steps: Iterable[Step]) -> bool:
        return self._cache.load(_CACHE_KIND, self._make_key(steps)) is not None

    def store_pass(self, steps: Iterable[Step]) -> None:
        self._cache.store(_CACHE_KIND, self._make_key(steps), b"")
