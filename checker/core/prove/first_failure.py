"""Finds counterexamples to induction (CTIs) without running a whole proof.

A CTI is a state in which all claims (lemmas and invariants) hold, with a step that makes one of them false. The state
may be unreachable, so a CTI only suggests a bug. `rounds.py` uses a CTI to give up early, and `methods/` to
choose bounds for a search. Nothing here proves a claim.
"""

from __future__ import annotations

from collections.abc import Sequence

from tidegauge.checker.core.prove.induction import IN_DOMAINS, Dropped, Reason
from tidegauge.checker.core.prove.inductive_step import DOMAINS, Problem, StepPool
from tidegauge.checker.core.prove.normal_form import normal_form
from tidegauge.checker.core.prove.sat import BUDGET
from tidegauge.model.language.expr import conjunction
from tidegauge.model.language.protocol import Predicate, Protocol, Step


def find_cti(
    protocol: Protocol, claims: Sequence[Predicate], steps: Sequence[Step], assumed: Sequence[Predicate] = ()
) -> Dropped | None:
    """Return the first claim that one of the steps may break, from a state in which the claims and `assumed` hold.

    The result has the claim's name, the state and the step. It has no state if the solver gave up.
    """
    # The normal form says that the unused slots of sequences hold the lowest value.
    assumptions = conjunction((normal_form(protocol.cells), *(predicate.expr for predicate in assumed)))
    # `BUDGET` limits the SAT conflicts of each question. The pool has one worker, so it asks in this process.
    problem = Problem.of(protocol.cells, steps, assumptions, claims, BUDGET)
    with StepPool(problem, 1) as pool:
        for step in steps:
            # `kept` has the indices of the claims to assume and to check, which here are all of them.
            broken_claims = pool.check([step.number], kept=tuple(range(len(claims))))
            for index, state in broken_claims.items():
                # The index `DOMAINS` means that the step assigns a value outside a variable's range.
                name = IN_DOMAINS if index == DOMAINS else claims[index].name
                reason = Reason.UNKNOWN if state is None else Reason.NOT_INDUCTIVE
                # The last field is the hypothesis that the state satisfies. `problem.known` is the `assumptions`.
                return Dropped(name, reason, state, step.number, (problem.known, *problem.claims))
    return None
