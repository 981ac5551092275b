"""An unchecked proof that a protocol can recover once faults stop, in a form that can be stored.

`engine.py` finds such a proof, and `methods/` caches it and has it checked. It consists of lemmas and of plans,
which are sequences of fault-free steps that bring a state nearer to recovery. Steps and variables are stored by name,
so that the proof can be tried again after an edit to the protocol.

The recovery property consists of clauses, each with a list of subgoals to reach in order. A plan for rank 1 leads from
states that meet only the first subgoal to states that meet more. A step's name is as in traces: `write(leader=A)`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from tidegauge.checker.base.shapes import has_shape, read_object
from tidegauge.checker.core.prove.recovery_proof import Plans
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.recovery import recovery_of


@dataclass(frozen=True)
class CandidateProof:
    # The key is the number of a clause of the recovery property, and a rank: how many of its subgoals are met.
    plans: Mapping[tuple[int, int], Sequence[Sequence[str]]] = field(default_factory=dict)
    lemmas: object = None  # The lemmas as JSON, in the format of `learn/lemmas.py`.
    # Whether each clause applied to some reachable state, so that the proof is not vacuous.
    has_qualifying: bool = field(default=False, compare=False)
    # What each rank fails to reach. Unlike the rank's number, that is the same at all bounds.
    summaries: Mapping[tuple[int, int], str] = field(default_factory=dict, compare=False)
    guesses: Sequence[str] = ()  # pieces of Python source, with those of the lemmas that come from templates
    renewals: frozenset[str] = frozenset()  # the actions that these plans take first, to give the leader a new epoch

    @classmethod
    def from_plans(cls, protocol: Protocol, plans: Plans, lemmas: object) -> CandidateProof:
        """Build the storable form from plans that refer to the protocol's steps by number."""
        names = [step_text(protocol, step) for step in protocol.steps]
        named_plans = {
            key: [[names[step] for step in plan] for plan in rank_plans] for key, rank_plans in plans.items()
        }
        clauses = recovery_of(protocol).clauses
        summaries = {(clause, rank): clauses[clause].milestones[rank].summary for clause, rank in plans}
        return cls(named_plans, lemmas, summaries=summaries, renewals=recovery_of(protocol).renewals)

    @classmethod
    def read(cls, path: Path) -> CandidateProof:
        """Read a JSON file. A missing or damaged file gives an empty proof, and the lemmas are validated only when
        used.
        """
        stored = read_object(path)
        # JSON has no tuples as keys, so each entry is stored as `[clause, rank, summary, plans]`.
        if not has_shape(stored.get("plans"), list[tuple[int, int, str, list[list[str]]]]):
            return cls()
        plans = {(clause, rank): rank_plans for clause, rank, _, rank_plans in stored["plans"]}
        summaries = {(clause, rank): summary for clause, rank, summary, _ in stored["plans"]}
        return cls(plans, stored.get("lemmas"), summaries=summaries)

    def plans_in(self, protocol: Protocol) -> Plans:
        """Return the plans as step numbers of this protocol, leaving out any step that it lacks.

        The plans are checked before they count, so a plan that loses a step can only make the proof fail.
        """
        numbers = {step_text(protocol, step): step.number for step in protocol.steps}
        return {
            key: [tuple(numbers[name] for name in plan if name in numbers) for plan in rank_plans]
            for key, rank_plans in self.plans.items()
        }
