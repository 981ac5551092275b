"""Builds the expressions with which an explanation of a trace follows a record from state to state.

For each record they say whether it is acknowledged, whether it is committed, which replicas store it and which are
down. They use the same rule `is_stored` as the invariants, so that the explanation agrees with the verdict.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tidegauge.model.kafka.conditions import is_down
from tidegauge.model.kafka.layout import layout, view_state
from tidegauge.model.language import Number, Protocol, Truth, any_of
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.records import Whereabouts


def whereabouts(protocol: Protocol, records: Scalar, rules: Mapping[str, Any]) -> dict[str, Whereabouts]:
    """Return the expressions by record name. Without deletion there is no `is_stored`, and every entry counts."""
    is_stored = rules.get("is_stored")

    def stores(replica: Any, record: Number, is_committed: bool = False) -> Truth:
        broker = state.replicas[replica]
        return any_of(
            (is_stored(state, replica, offset) if is_stored else broker.log.has(offset))
            & (broker.log[offset].id == record)
            & (offset < broker.high_watermark if is_committed else True)
            for offset in broker.log.offsets
        )

    def locate_record(record: Number) -> Whereabouts:
        # `any_of` with one argument turns a plain bool into an expression.
        return Whereabouts(
            any_of(layout.has_acknowledgements and state.acknowledged[record].is_some).expr,
            any_of(stores(replica, record, is_committed=True) for replica in state.replicas).expr,
            {repr(replica): stores(replica, record).expr for replica in state.replicas},
            {repr(replica): any_of(is_down(state, replica)).expr for replica in state.replicas},
        )

    with view_state(protocol, rules) as state:
        return {records.show(record.expr.value): locate_record(record) for record in records}
