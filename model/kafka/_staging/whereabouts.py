"""Where each record is, by the same rule `is_stored` as the invariants use."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tidegauge.model.kafka._extension.context import features
from tidegauge.model.kafka._protocol.controller import is_down
from tidegauge.model.language import Number, Protocol, Record, Truth, any_of
from tidegauge.model.language._internal.containers import view
from tidegauge.model.language._internal.draft import Draft, being_staged
from tidegauge.model.language._internal.records import Whereabouts
from tidegauge.model.language.domains import Scalar


def whereabouts(protocol: Protocol, records: Scalar, rules: Mapping[str, Any]) -> dict[str, Whereabouts]:
    """By the record's name. Without deletion there is no rule, and a log stores all its entries."""
    draft = Draft([cell.read() for cell in protocol.cells])
    draft.mechanisms = rules
    is_stored = rules.get("is_stored")
    state: Any = view(Record(**protocol.variables), draft, 0)

    def stores(replica: Any, record: Number, is_committed: bool = False) -> Truth:
        own = state.replicas[replica]
        return any_of(
            (is_stored(state, replica, offset) if is_stored else own.log.has(offset))
            & (own.log[offset].id == record)
            & (offset < own.high_watermark if is_committed else True)
            for offset in own.log.offsets
        )

    def of(record: Number) -> Whereabouts:
        return Whereabouts(
            any_of(features.acks != "unobserved" and state.acknowledged[record].is_some).expr,
            any_of(stores(replica, record, is_committed=True) for replica in state.replicas).expr,
            {repr(replica): stores(replica, record).expr for replica in state.replicas},
            {repr(replica): any_of(is_down(state, replica)).expr for replica in state.replicas},
        )

    with being_staged(draft):
        return {records.show(record.expr.value): of(record) for record in records}
