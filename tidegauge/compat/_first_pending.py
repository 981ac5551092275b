"""A replica's `pending` in the first release: the follower that its `proposal` adds or removes."""

from __future__ import annotations

from functools import cache, partial, wraps
from types import SimpleNamespace
from typing import Any, cast

from tidegauge.model.errors import ModelError
from tidegauge.model.language import Option, RecordValue, SetValue, declares, empty_set, first, full_set, none, where
from tidegauge.model.language._internal import source_location
from tidegauge.model.language._internal.draft import draft_of, drafts
from tidegauge.model.language._internal.methods import strict
from tidegauge.model.language._internal.trees import Fields
from tidegauge.model.language.scalars import Member, lift

_INCLUDING, _UNDECLARED, _IS_LANGUAGE = SetValue.including, RecordValue._undeclared, source_location.is_language


class _Pending(Member):
    """Where it is none, `including` adds nothing, as in the first release."""

    __slots__ = ()


@wraps(_INCLUDING)
def _including(self: SetValue, item: object) -> SetValue:
    if isinstance(item, _Pending):
        return self.union(empty_set(self._domain.element)._including(self._element_of(item)))
    return _INCLUDING(self, item)


def _undeclared(own: RecordValue, name: str, *assigned: object) -> Any:
    if not first_declares(own, name):
        return _UNDECLARED(own, name)
    return _write(own, *assigned) if assigned else _read(own)


def _applies(fields: Any) -> bool:
    """Mechanisms and separate messages came later. With them, one request may remove several followers."""
    if drafts and getattr(drafts[-1].mechanisms.get("selected features"), "has_mechanisms", False):
        return False
    return {*fields} & {"isr", "proposal", "pending", "isr_response"} == {"isr", "proposal"}


def _read(own: Any) -> Any:
    asked, _ = own.proposal.isr, own.proposal.stands  # both may be assigned again once they are read
    changed = asked.minus(own.isr).union(own.isr.minus(asked))
    found = first(((~asked.is_empty & changed.is_just(each), each) for each in asked.members()), otherwise=none)
    return _Pending(lift(found, domain := Option(asked._domain.element)), domain)


def _write(own: Any, follower: Any) -> None:
    draft: Any = draft_of("pending")
    quorum, changed = RecordValue(draft._variables, draft, 0).quorum, full_set(own.isr._domain.element)
    changed = changed.filter(lambda each: follower is not none and follower is not None and each == follower)
    own.proposal.isr = where(changed.is_empty, changed, own.isr.minus(changed).union(changed.minus(own.isr)))
    own.proposal.stands = ~changed.is_empty & (own.leader_epoch == quorum.leader_epoch) & (own.isr == quorum.isr)
    if follower is not none and follower is not None:
        draft.store = partial(_store, draft.store, own.isr)


def _store(usual: Any, isr: Any, leaf: int, *given: Any) -> None:
    """A later change of the ISR would silently change `pending` too."""
    if any(0 <= leaf - each < isr._domain.element.size for each in isr._source._addresses(isr._base)):
        raise ModelError("isr is changed after pending", where=source_location.here(), instead="Change isr first")
    usual(leaf, *given)


class _Snapshot(SimpleNamespace):
    pending = property(lambda own: min({*own.isr} ^ {*(own.proposal.isr or own.isr)}, default=None))


@strict
def first_declares(value: RecordValue, name: str) -> bool:
    return declares(value, name) or (name == "pending" and _applies(value._domain.fields))


first_declares.__name__, _Snapshot.__name__ = "declares", "namespace"  # as programs write and print them
cast(Any, RecordValue)._undeclared, vars(SetValue)["including"]._function = _undeclared, _including
source_location.is_language = cache(lambda file: file == __file__ or _IS_LANGUAGE(file))  # errors name the user's line
cast(Any, Fields).namespace = property(lambda fields: _Snapshot if _applies(fields) else SimpleNamespace)
