"""Digests by which the symbolic forms of two protocols are compared. This code is trusted."""

from __future__ import annotations

from typing import NamedTuple

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.lowering import limits
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._core.prove.all_sizes.trees import leaves


class Outline(NamedTuple):
    """Digests of what a system says of its variables, and of each action."""

    types: list[str]
    actions: dict[str, str]

    @classmethod
    def of(cls, system: System) -> Outline:
        digest, actions = system.stored.of, {}
        for action in system.actions:
            cases = [case for each in (*system.starts, *system.steps) if each.action is action for case in each.cases()]
            meanings = [[str(e), e.guard, e.is_safe, e.has_no_error, system.changes(e)] for e in cases]
            parameters = [[each.domain.sort, *limits(each.domain)] for each in action.parameters]
            actions[action.name] = digest(parameters, meanings, action.largest[0], action.most_members)
        types = *(leaf for _, leaf in leaves(system.before)), *f.conjuncts(system.in_domains(system.before))
        return cls([*map(digest, types)], actions)
