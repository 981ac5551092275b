"""Derives variants of the user's spec, for the searches and proofs that a check runs on the side.

For example, a check may look for a bug with fewer replicas, where a search is cheaper, or retry a proof with added
lemmas. Each function leaves the given spec unchanged. A machine is a user's edited copy of a shipped state machine.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker.core.prove.circuit import TooWide
from tidegauge.checker.core.prove.guesses import Auxiliaries
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.kafka.copies import find_edits, get_edits
from tidegauge.checker.kafka.machine.originals.description import Treatment
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.bounds_table import BoundsTable
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.proof import ALL_SIZES, CLUSTER
from tidegauge.model.errors import ModelError, SpecError, UsageError
from tidegauge.model.language.protocol import Predicate

#: The errors with which the user's code, a search or the solver refuses bounds.
BOUNDS_ERRORS: Final = (ModelError, SpecError, UsageError, TooWide)


def bounds_table_of(spec: Spec) -> BoundsTable:
    """Return the table of bounds to try. The spec must be of a shipped protocol, or of a copy of one."""
    # `traits_of` answers what depends on the kind of model. A custom protocol has no table.
    table = traits_of(spec.protocol_source).bounds_table()
    assert table is not None
    return table


def derive_spec(spec: Spec, bounds: Mapping[str, int], property_names: Sequence[str]) -> Spec:
    """Return the spec with these bounds and properties. Its expectations are dropped, so that they do not steer a
    check.
    """
    spec = spec._resized({name: value for name, value in bounds.items() if name in spec.used_bounds()})
    return replace(spec, invariants=tuple(property_names), expect={}, counts=None, proof=None)


def add_auxiliaries(spec: Spec, auxiliaries: Auxiliaries) -> Spec:
    """Return a machine's spec with what a proof needs added: guessed lemmas, and history variables about past
    epochs.
    """
    edits = get_edits(spec)
    return replace(spec, protocol_source=edits.with_auxiliaries(auxiliaries))


def with_fewest_replicas(spec: Spec) -> Spec:
    return spec._resized(bounds_table_of(spec).fewest_replicas(spec.all_bounds()))


def for_search_only(spec: Spec) -> Spec:
    """Return a cheaper spec, for a search whose trace is not shown.

    It has no reachability goals. A machine is built without its shipped original, which only a report needs.
    """
    # None keeps all actions.
    return replace(spec, protocol_source=traits_of(spec.protocol_source).for_induction(None), reachable=())


def states_cluster(spec: Spec) -> bool:
    """Whether the spec states its replicas or min ISR, so that other clusters are of no interest."""
    return any(("bounds", name) in spec.document.lines for name in CLUSTER)


def list_edited_actions(spec: Spec, notes: Account) -> list[str]:
    """Return a machine's actions, apart from those known to have the original's formulas at the verdict's sizes.

    The file's text can only add to this list.
    """
    edits = get_edits(spec)
    actions = spec.vocabulary().actions
    unedited_actions = {*actions} - {*edits.actions()}
    if notes.unedited_actions is not None:
        unedited_actions &= notes.unedited_actions
    elif spec.method == ALL_SIZES and not edits.is_unedited:  # nothing has compared them at larger sizes
        unedited_actions.clear()
    return [name for name in actions if name not in unedited_actions]


def may_rely_on_shortcuts(spec: Spec, edited_actions: Collection[str]) -> bool:
    """Whether a machine has an edit or a further property. The project's tests cover one that has neither."""
    edits = find_edits(spec)
    if not edits:
        return False
    return bool(spec.user_invariants or spec.queries or edited_actions) or not edits.is_unedited


def list_proved_undoings(spec: Spec, edited_actions: Collection[str], needed: Collection[Treatment] = ()) -> list[str]:
    """Return the shortcuts that a proof of this spec must undo. A policy is a question about the model with them."""
    if not may_rely_on_shortcuts(spec, edited_actions) or get_edits(spec).is_policy:
        return []
    undoings = get_edits(spec).list_provable_undoings(list_user_properties(spec), edited_actions, needed)
    return [undoing.bound for undoing in undoings if undoing.declaration not in spec._declared_shortcuts]


def list_user_properties(spec: Spec) -> list[Predicate]:
    """Return the selected invariants that are not tidegauge's own. A query has no place."""
    return [invariant for invariant in spec.protocol().invariants if not (invariant.place and invariant.place.is_ours)]
