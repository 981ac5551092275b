"""The epoch that a follower requests and the leader's response. No variable stores them, so the policy is run again."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from tidegauge.model.kafka._display.replication import WITH_LOOKUP
from tidegauge.model.language import Protocol, Record
from tidegauge.model.language._internal.containers import view
from tidegauge.model.language._internal.draft import Draft, being_staged
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.parts import Action
from tidegauge.model.language.show import Snapshot


def with_lookup(action: Action, protocol: Protocol, rules: Mapping[str, Any]) -> Action:
    """The action, with those values in its sentence and arrows if it exchanges them."""

    def bound(function: Any) -> Any:
        return partial(function, _lookup=partial(_lookup, protocol, rules)) if function in WITH_LOOKUP else function

    return replace(action, describe=bound(action.describe), draws=bound(action.draws))


def _lookup(protocol: Protocol, rules: Mapping[str, Any], before: Snapshot, follower: str, leader: str) -> list[int]:
    draft = Draft([cell.read() for cell in protocol.cells])
    draft.mechanisms = rules
    policy = rules["truncation_policy"]
    state: Any = view(Record(**protocol.variables), draft, 0)
    with being_staged(draft):
        replicas = {repr(each): state.replicas[each] for each in state.replicas}
        asked = policy.epoch_asked_by(replicas[follower])
        end = policy.answered_by(replicas[leader], asked)
    read = {f"replicas[{leader}].log.length": len(before.replicas[leader].log)}  # all that a policy is given
    for name in (follower, leader):
        read |= {f"replicas[{name}].epoch_cache[{e}]": at for e, at in before.replicas[name].epoch_cache.items()}
    codes = tuple(c.domain.code_of(read[str(c.path)]) if str(c.path) in read else c.domain.low for c in protocol.cells)
    return [
        each if isinstance(each, int) else evaluate(each.expr, codes) for each in (asked, end.epoch, end.end_offset)
    ]
