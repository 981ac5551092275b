"""Answers the generic checker's questions about a spec of a machine, such as what to check by default.

`edits.py` says what the user has changed.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from tidegauge.checker.base.text import count_text
from tidegauge.checker.kafka.bounds_table import KafkaBounds, choose_stretched_bounds, list_smaller_bounds
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import ENOUGH_ASSIGNED
from tidegauge.checker.kafka.machine.comparison.edited_invariants import (
    find_unlisted_properties,
    list_edited_invariants,
    refuse_unlisted_forms,
)
from tidegauge.checker.kafka.machine.edits import MachineEdits
from tidegauge.checker.kafka.machine.loading.source import MachineSource
from tidegauge.checker.migrations.spec_keys import list_retired_restrictions
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.keys import (
    DELETED_ENTRIES,
    DURABLE,
    LARGER_SIZES,
    RESTRICTS,
    SHORTCUT,
    START,
)
from tidegauge.checker.spec.proof import ALL_SIZES, SIZES
from tidegauge.checker.spec.sweep import SWEEP
from tidegauge.checker.spec.table import Table
from tidegauge.checker.spec.toml_file import COUNTS, EXPECT, INVARIANTS, PROGRESS, Document
from tidegauge.checker.spec.traits import KeyLocator, Traits
from tidegauge.model.errors import SourceLocation
from tidegauge.model.kafka.display.abridged import abridged
from tidegauge.model.kafka.display.meanings import INVARIANT_SUMMARIES
from tidegauge.model.kafka.fixed_bugs import BUG_SUMMARIES
from tidegauge.model.kafka.lemmas.restated import ASSIGNED
from tidegauge.model.language.recovery import RECOVERABILITY


class MachineTraits(Traits):
    """The answers for a spec whose protocol is a copy of a machine."""

    source: MachineSource
    is_machine = True
    invariant_summaries = INVARIANT_SUMMARIES
    abridge_sentence = staticmethod(abridged)

    def stretched_bounds(self) -> dict[str, str]:
        """Return the bounds that `--stretch` raises."""
        return choose_stretched_bounds(self.source.size)

    def bounds_table(self) -> KafkaBounds:
        return KafkaBounds()

    def smaller_bounds(self) -> list[dict[str, int]]:
        """Return cheaper bounds at which to look for a counterexample first."""
        return list_smaller_bounds(self.source.size, self.source.size["min_insync"])

    def merged_steps(self) -> list[str]:
        """List the steps of real Kafka that the machine merges into one, although that can hide a loss."""
        return [*self.source.base.merged_steps]

    def unreleased_fixes(self) -> dict[str, str]:
        """List the fixes that the original has, but no release of Kafka."""
        return {name: BUG_SUMMARIES[name] for name in self.source.base.fixes}

    def without_code(self, _document: Document) -> MachineSource:
        """Return the unedited machine."""
        return replace(self.source, is_original=True)

    def for_induction(self, actions: Collection[str] | None, /) -> MachineSource:
        """Return a form that is quicker to stage, with only the invariants, the lemmas and these actions (or all)."""
        return replace(self.source, is_for_induction=True, only_actions=None if actions is None else frozenset(actions))

    def symbolic_form(self, fixed: Collection[str], _requested: Collection[str], _place: KeyLocator) -> tuple[Any, Any]:
        """Return the copy with unknown bounds apart from those in `fixed`, and the least value of each unknown."""
        from tidegauge.checker.kafka.machine.loading.symbolic import symbolic_machine

        return symbolic_machine(self.source, fixed)

    def require_all_sizes_support(self) -> None:
        """Accept any copy for the method `all-sizes`: code without a symbolic form gets a bounded verdict."""

    def edits(self) -> MachineEdits:
        return MachineEdits(self.source)

    def with_edited_invariants(self) -> MachineSource:
        source_diff = self.source.source_diff()
        if source_diff.is_empty:
            return self.source
        copy = self.source.stage_properties()
        refuse_unlisted_forms(source_diff, copy)
        if location := next(find_unlisted_properties(source_diff, copy), None):
            from tidegauge.checker.kafka.machine.loading.symbolic import require_fixed_properties

            require_fixed_properties(self.source, location)
        return replace(self.source, edited_invariants=list_edited_invariants(source_diff, copy))

    def with_edited_forms(self, names: Sequence[str]) -> Sequence[str]:
        return [*names, *filter(self.source.vocabulary().invariants.__contains__, map(self.source.rename, names))]

    def with_default_keys(self, document: Document) -> Document:
        """Fill in the spec's defaults: each property of the file is checked and must hold, and nothing is declared."""
        vocabulary = self.source.vocabulary()
        # The default is a proof for all sizes, unless one of these keys shows that the spec is about certain sizes.
        size_keys = (*(("bounds", name) for name in SIZES), (SWEEP,), (EXPECT, COUNTS))
        is_for_all_sizes = not any(key in document.lines for key in size_keys)
        defaults = {
            "title": f"The state machine in {self.source.path.name}",
            "method": ALL_SIZES if is_for_all_sizes else QUICK,
            INVARIANTS: [*vocabulary.invariants],
            PROGRESS: [RECOVERABILITY, *vocabulary.progress],
            "reachable": [*vocabulary.witnesses],
            "never_enabled": [name for name in self.source.base.idle_actions if name in vocabulary.actions],
            RESTRICTS: [],
        }
        data = {**defaults, **document.data}
        # A value of another type is left as it is, for the loader to report.
        if isinstance(invariants := data[INVARIANTS], list):  # naming one's own must not drop Durability
            required = [*self.source.base.invariants, *map(self.source.rename, self.source.edited_invariants)]
            if ASSIGNED in self.source.as_written()._terms:
                required.append(ENOUGH_ASSIGNED)
            missing = (name for name in required if name in vocabulary.invariants and name not in invariants)
            data[INVARIANTS] = [*invariants, *missing]
        liveness = data[PROGRESS]
        if isinstance(liveness, list) and liveness and RECOVERABILITY not in liveness:  # only [] leaves it out
            data[PROGRESS] = [*liveness, RECOVERABILITY]
        # Every selected property is expected to hold, unless the spec says otherwise.
        lists = (data[key] for key in (INVARIANTS, PROGRESS) if isinstance(data[key], list))
        if isinstance(expectations := data.get(EXPECT, {}), dict):
            data[EXPECT] = {str(name): "holds" for names in lists for name in names} | expectations
        # Place the inherited list in the original, so that messages about it point there.
        original = SourceLocation(str(self.source.base.path), 0)
        return replace(document, data=data, lines={("never_enabled",): original, **document.lines})

    def list_declarations(self, actions: Collection[str], plain_names: Sequence[str]) -> list[str]:
        edits = self.edits()
        variables = edits.variables()
        return [
            *(f"{prefix}:{name}" for prefix in (*actions, START) for name in variables),
            *(f"{name}:{LARGER_SIZES}" for name in (*plain_names, RECOVERABILITY, SHORTCUT)),
            *edits.declarable_shortcuts,
            *list_retired_restrictions(variables),
            *(f"{name}:{DELETED_ENTRIES}" for name in edits.list_property_names()),
        ]

    def drop_unfitting_assumptions(self, document: Document, inherited: Collection[str]) -> Document:
        if DURABLE not in inherited:
            return document
        variables = self.edits().fault_model().broker_variables()
        durable = [name for name in document.data[DURABLE] if name in variables]
        return replace(document, data={**document.data, DURABLE: durable})

    def validate_assumption(self, root_table: Table, key: str) -> None:
        fault_model = self.edits().fault_model()
        if key == DURABLE:
            names = fault_model.broker_variables()
            # A variable may be written `replicas.flushed` or just `flushed`.
            root_table.names(key, [*names, *(name.partition(".")[2] for name in names)], "new variable of a broker", [])
            return
        kinds = root_table.names(key, fault_model.message_kinds(), "message kind", [])
        # `per_pair` limits the queue between two nodes, and a full queue drops its oldest message.
        for kind in filter(fault_model.per_pair().__contains__, kinds):
            problem = f"{kind} cannot be reliable, since per_pair loses messages"
            raise root_table.error(problem, key, instead="Remove it from the list, and let its sender send it again")

    def describe_limits(self) -> tuple[str, str]:
        fault_model = self.edits().fault_model()
        call_count = fault_model.count_waiting_calls()
        return fault_model.describe_queues(), count_text(call_count, "waiting calls") if call_count else ""
