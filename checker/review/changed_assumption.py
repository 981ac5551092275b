"""Asks a solver which suspicious lines of an edit can really run.

A step weakens a check if it does what no real broker can, such as read another broker's log. `knowledge/` and `rules/`
list such lines, each with the states in which it would do so.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.result.difference import WEAKENS, Cause, Difference
from tidegauge.checker.core.result.finding_kinds import Requirement
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, Step


class ChangedAssumption(NamedTuple):
    """A way in which an action may change the assumptions. It really does so if any state satisfies `states`.

    For example, only the records in the variable `acknowledged` must survive. If an edited commit no longer sets it,
    no loss counts. `description` completes the sentence "This lets the action …".
    """

    action: str
    rule: str  # identifies the rule that is broken, whatever the wording
    variable: str
    description: str
    place: SourceLocation
    states: Expr
    is_remote: bool = False  # The action uses a variable of another node.
    requirement: Requirement = Requirement.RULES
    remedy: str = ""  # how to keep the rule, without a full stop
    cause: Cause | None = None
    # For an example: the step, and a further condition on the state. No verdict depends on them.
    step: Step | None = None
    example_states: Expr = ex.TRUE


def find_broken_assumptions(design: Protocol, candidates: Iterable[ChangedAssumption]) -> list[Difference]:
    """Return for each action, variable and rule the first candidate that the solver does not rule out.

    A candidate says that an action does something unrealistic with a variable, if the condition `states` holds. It
    `is_remote` if the variable is another broker's or the controller's.

    Candidates also count as different if they differ in what could dismiss them, or cover them by another name.
    """
    state = arbitrary(design.cells)
    first_by_key: dict[tuple[object, ...], Difference] = {}
    with SatSolver(state) as solver:
        for candidate in candidates:
            rule = candidate.rule if candidate.requirement is Requirement.RULES else ""
            key = candidate.action, candidate.variable, rule, candidate.cause
            if key not in first_by_key and not isinstance(solver.prove(-state.holds(candidate.states)), Proved):
                first_by_key[key] = Difference(
                    candidate.action,
                    WEAKENS,
                    candidate.place,
                    candidate.variable,
                    candidate.description,
                    is_remote=candidate.is_remote,
                    requirements=(candidate.requirement,),
                    rule=candidate.rule,
                    remedy=candidate.remedy,
                    cause=candidate.cause,
                )
    return list(first_by_key.values())
