"""A replica's `pending` in the first release: the follower that its `proposal` adds or removes."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any, cast

from tidegauge.model.language import Option, RecordValue, declares, first, full_set, none, where
from tidegauge.model.language._internal.containers import DERIVED
from tidegauge.model.language._internal.draft import draft_of
from tidegauge.model.language._internal.methods import strict
from tidegauge.model.language._internal.sets import MemberOrNobody
from tidegauge.model.language._internal.trees import Fields
from tidegauge.model.language.scalars import lift


def _applies(fields: Any) -> bool:
    """With separate messages, which came later, one request may remove several followers."""
    return {*fields} & {"isr", "proposal", "pending", "isr_response"} == {"isr", "proposal"}


def _read(own: Any) -> Any:
    asked = own.proposal.isr
    changed = asked.minus(own.isr).union(own.isr.minus(asked))
    found = first(((~asked.is_empty & changed.is_just(each), each) for each in asked.members()), otherwise=none)
    return MemberOrNobody(lift(found, domain := Option(asked._domain.element)), domain)


def _write(own: Any, follower: Any) -> None:
    draft: Any = draft_of("pending")
    quorum, changed = RecordValue(draft._variables, draft, 0).quorum, full_set(own.isr._domain.element)
    changed = changed.filter(lambda each: follower is not none and follower is not None and each == follower)
    own.proposal.isr = where(changed.is_empty, changed, own.isr.minus(changed).union(changed.minus(own.isr)))
    own.proposal.stands = ~changed.is_empty & (own.leader_epoch == quorum.leader_epoch) & (own.isr == quorum.isr)


class _Snapshot(SimpleNamespace):
    pending = property(lambda own: min({*own.isr} ^ {*(own.proposal.isr or own.isr)}, default=None))


@strict
def first_declares(value: RecordValue, name: str) -> bool:
    return declares(value, name) or (name == "pending" and _applies(value._domain.fields))


first_declares.__name__, _Snapshot.__name__ = "declares", "namespace"  # as programs write and print them
DERIVED["pending"] = _applies, _read, _write
cast(Any, Fields).namespace = property(lambda fields: _Snapshot if _applies(fields) else SimpleNamespace)
